// A fetch links a program to its topic even if it brings no record.
#include "tester/record/flow.h"

#include <algorithm>
#include <vector>

#include "base/ranges.h"
#include "tester/record/operation.h"

namespace wavetank::tester {

Flow::Names Flow::with(Names Links::*links, const std::string& name) const {
  Names found;
  for (const auto& [program, program_links] : programs)
    if ((program_links.*links).contains(name)) found.insert(program);
  return found;
}

Flow::Names Flow::hops() const {
  Names topics;
  for (const auto& [program, program_links] : programs)
    for (const std::string& topic : program_links.writes)
      if (const Names readers = with(&Links::reads, topic); readers.size() > readers.count(program))
        topics.insert(topic);
  return topics;
}

Flow::Names Flow::hops_before(const std::string& program) const {
  const Names all = hops();
  Names topics;
  std::vector<std::string> readers{program};
  for (size_t next = 0; next < readers.size(); ++next)
    for (const std::string& topic : programs.at(readers[next]).reads)
      if (all.contains(topic) && topics.insert(topic).second)
        for (const std::string& writer : with(&Links::writes, topic)) readers.push_back(writer);
  return topics;
}

bool Flow::is_fed_through(const std::string& topic, const Names& trusted) const {
  return ranges::all_of(with(&Links::writes, topic), [&](const std::string& writer) {
    return !programs.at(writer).reads.empty() && std::ranges::includes(trusted, hops_before(writer));
  });
}

Flow flow_of(const Record& record) {
  const std::vector<RecordedNode>& nodes = record.header.nodes;
  Flow flow;
  for (const RecordedNode& node : nodes)
    if (node.in_pipeline) flow.programs[node.role];
  for (const Exchange& each : record.exchanges) {
    if (each.reply || !nodes[each.client].in_pipeline || each.server >= nodes.size()) continue;
    Flow::Links& program_links = flow.programs[nodes[each.client].role];
    if (nodes[each.server].kind() != NodeKind::kBroker) program_links.calls.insert(nodes[each.server].role);
    const Operation operation = operation_of(each);
    if (operation != Operation::kWrite && operation != Operation::kFetch && operation != Operation::kReceive) continue;
    for (const PartitionEntry& entry : each.partitions)
      if (!entry.topic.empty())
        (operation == Operation::kWrite ? program_links.writes : program_links.reads).insert(entry.topic);
  }
  return flow;
}

Flow::Names polling_programs(const Record& record) {
  const Flow flow = flow_of(record);
  const std::vector<RecordedNode>& nodes = record.header.nodes;
  Flow::Names pollers;
  for (const auto& [name, links] : flow.programs)
    if (links.reads.empty() && flow.with(&Flow::Links::calls, name).empty()) pollers.insert(name);
  for (const InputEntry& each : record.input)
    if (each.request && each.request->server < nodes.size()) pollers.erase(nodes[each.request->server].role);
  return pollers;
}

namespace {

/// The times of a program's exchanges with services, by connection, because a driver's heartbeats have their own.
std::map<uint64_t, std::vector<Time>> polls_of(const Record& record, const std::string& program) {
  const std::vector<RecordedNode>& nodes = record.header.nodes;
  std::map<uint64_t, std::vector<Time>> polls;
  for (const Exchange& each : record.exchanges)
    if (each.server < nodes.size() && nodes[each.server].kind() != NodeKind::kBroker &&
        nodes[each.client].role == program)
      polls[each.connection].push_back(each.at);
  return polls;
}

/// Whether a connection has been in use just after each input record, and has then fallen silent. Such a program waits
/// for a broker to push its work, as a task queue's does, and no further round will come.
bool follows_input(const Record& record, const std::vector<Time>& exchanges) {
  constexpr Duration kPromptness = 500_ms;
  const std::vector<InputEntry>& input = record.input;
  // A round of polling can coincide with the end of a short input.
  if (input.empty() || input.back().sent - input.front().sent < kPromptness * 2) return false;
  const auto is_followed = [&](const InputEntry& each) {
    const auto next = std::ranges::lower_bound(exchanges, each.sent);
    return next != exchanges.end() && *next - kPromptness <= each.acknowledged;
  };
  std::vector<Time> later(std::ranges::lower_bound(exchanges, input.back().sent), exchanges.end());
  later.push_back(record.ending.survey.at);
  const auto is_silence = [&](Time from, Time to) { return to - from > kPromptness * 2; };
  return std::ranges::adjacent_find(later, is_silence) != later.end() && ranges::all_of(input, is_followed);
}

}  // namespace

Duration polling_period(const Record& record) {
  Duration longest;
  const auto measure = [&](const std::vector<Time>& times) {
    for (size_t i = 1; i < times.size(); ++i)
      if (times[i] >= Time{}) longest = std::max(longest, times[i] - times[i - 1]);
  };
  for (const std::string& program : polling_programs(record)) {
    std::vector<Time> all;
    for (const auto& [connection, times] : polls_of(record, program)) {
      measure(times);
      all.insert(all.end(), times.begin(), times.end());
    }
    ranges::stable_sort(all);
    measure(all);
  }
  return longest;
}

bool awaits_polling_round(const Record& record) {
  return ranges::any_of(polling_programs(record), [&](const std::string& program) {
    Time busy = record.ending.caught_up;
    for (const Exchange& each : record.exchanges)
      if (operation_of(each) == Operation::kWrite && record.header.nodes[each.client].role == program)
        busy = std::max(busy, each.at + 1_s);
    const auto polls = polls_of(record, program);
    if (ranges::any_of(polls, [&](const auto& entry) { return follows_input(record, entry.second); })) return false;
    const auto is_new = [&](const auto& entry) { return entry.second.front() > busy; };
    const auto is_idle = [&](const auto& entry) { return entry.second.back() <= busy; };
    return polls.empty() || (ranges::none_of(polls, is_new) && ranges::any_of(polls, is_idle));
  });
}

size_t flowing_inputs(const Record& record) {
  return static_cast<size_t>(ranges::count_if(
      record.input, [&](const InputEntry& each) { return ranges::count(record.header.preloaded, each.topic) == 0; }));
}

Record narrowed_to(Record record, const Flow::Names& programs) {
  std::vector<RecordedNode>& nodes = record.header.nodes;
  std::erase_if(record.exchanges, [&](const Exchange& each) {
    return nodes[each.client].in_pipeline && !programs.contains(nodes[each.client].role);
  });
  for (RecordedNode& node : nodes) node.in_pipeline &= programs.contains(node.role);
  return record;
}

}  // namespace wavetank::tester
