// Timeline and caveats. None of it changes a verdict.
#include "tester/judge/account.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/escape.h"
#include "base/ranges.h"
#include "harness/silent_exit.h"
#include "tester/judge/review.h"
#include "tester/progress/exits.h"
#include "tester/progress/obstacles.h"

namespace wavetank::tester {
namespace {

constexpr Duration kNoticeableInputDelay = 1_s;
/// Half of what a recovery tolerates.
constexpr Duration kNoticeableStall = 250_ms;

void add_timing_caveats(const Record& record, std::vector<harness::Caveat>& all) {
  Duration delay;
  for (const InputEntry& each : record.input) delay = std::max(delay, each.sent - each.due);
  if (delay > kNoticeableInputDelay)
    all.push_back({.id = "late-input",
                   .text = fmt::format(
                       "Input was sent up to {} late, which counts as latency. The machine was overloaded{}.",
                       for_people(delay), has_brokers(record.header.nodes) ? ", or the brokers did not take it" : "")});
  if (record.header.longest_stall > kNoticeableStall)
    all.push_back(
        {.id = "stalled-proxy",
         .text = fmt::format("Wavetank's proxy stood still for up to {}, which delayed the application's requests.",
                             for_people(record.header.longest_stall))});
  if (record.header.parallel_runs > 1 && record.header.digest.empty())
    all.push_back(
        {.id = "shared-machine", .text = "Several runs shared this machine, so the times include waiting for a core."});
}

void add_exit_caveats(const Record& record, std::vector<harness::Caveat>& all) {
  const std::vector<harness::ProcessExit> exits = exits_of(record);
  if (exits.empty()) return;
  const auto is_silent = [&](const harness::ProcessExit& exit) {
    const auto node = ranges::find(record.header.nodes, exit.node, &RecordedNode::name);
    return node->is_program() && exit.at >= record.first_fault() && harness::claims_success(exit);
  };
  if (const auto silent = ranges::find_if(exits, is_silent); silent != exits.end())
    all.push_back({.id = "silent-exit",
                   .text = fmt::format("Warning: {} exited with code 0 at {}, after a fault. {}", silent->node,
                                       to_string(silent->at, 3), harness::kSilentExitWarning)});
  const harness::ProcessExit& first = exits.front();
  all.push_back(
      {.id = "exits",
       .text = fmt::format("Processes exited by themselves and were restarted (exits: {}; the first was {} at {}{}{}).",
                           exits.size(), first.node, to_string(first.at, 3),
                           first.last_error.empty() ? "" : ", after logging: ", first.last_error)});
}

void add_process_caveats(const Record& record, const Activity& activity, std::vector<harness::Caveat>& all) {
  // With a backlog, time 0 is the first fetch of any worker.
  if (record.ending.input_ended == Time{} || !has_brokers(record.header.nodes)) return;
  for (NodeId node = 0; node < record.header.nodes.size(); ++node)
    if (record.header.nodes[node].is_program() && !record.header.nodes[node].in_pipeline &&
        !activity.process(node).took_part)
      all.push_back(
          {.id = "standby",
           .text = fmt::format("{} neither fetched nor was in a group when the input began, and counts as a standby.",
                               record.header.nodes[node].name)});
  std::set<TopicPartition> unread;
  for (const InputEntry& each : record.input)
    if (const TopicPartition partition{each.topic, each.partition};
        each.partition >= 0 && each.sent >= Time{} && !activity.read_at_start().contains(partition))
      unread.insert(partition);
  if (!unread.empty())
    all.push_back({.id = "unread-partitions",
                   .text = fmt::format("No process fetched {} when the input began.", partition_names(unread))});
}

}  // namespace

void add_timeline(const Record& record, const Activity& activity, harness::RunResult& run) {
  using Kind = harness::LineFact::Kind;
  const auto add = [&](const std::string& text, const harness::LineFact& fact) {
    run.timeline.push_back({fmt::format("{}  {}", to_string(fact.at, 3), escape::terminal(text)), fact});
  };
  for (const faults::LedgerEntry& fault : record.faults.ledger) {
    if (fault.started) add(fmt::format("fault {} started", fault.id), {Kind::kFault, fault.start});
    if (fault.ended) add(fmt::format("fault {} ended", fault.id), {Kind::kFault, fault.end});
  }
  const std::vector<std::string_view> frequent = review_of(record).notes(record.header).frequent_events;
  for (const Activity::Note& note : activity.notes()) {
    const std::string& node = record.header.nodes[note.node].name;
    const std::string event = note.text.substr(0, note.text.find(' '));
    if (ranges::none_of(frequent, [&](std::string_view start) { return event.starts_with(start); }))
      add(fmt::format("{:<13} {}", node, note.text), {Kind::kEvent, note.at, node, event});
  }
  ranges::stable_sort(run.timeline, {}, [](const harness::ToldLine& line) { return line.fact.at; });
}

std::vector<harness::Caveat> caveats_of(const harness::Scenario& scenario, const Record& record,
                                        const Activity& activity) {
  std::vector<harness::Caveat> all;
  add_exit_caveats(record, all);
  const AccountNotes notes = review_of(record).notes(record.header);
  if (!notes.settings.empty()) all.push_back({.id = "settings", .text = notes.settings});
  add_timing_caveats(record, all);
  add_process_caveats(record, activity, all);
  const auto is_refused = [](const InputEntry& each) { return !each.request && each.acknowledged == Time::never(); };
  if (const auto refused = ranges::count_if(record.input, is_refused); refused > 0)
    all.push_back({.id = "unacknowledged-input",
                   .text = fmt::format("The brokers did not acknowledge {} of the input records.", refused)});
  if (record.ending.survey.offsets.empty() && record.ending.caught_up != Time::never())
    all.push_back({.id = "caught-up-by-silence",
                   .text = has_brokers(record.header.nodes)
                               ? "No consumer group had committed offsets, so only fetches and silence showed that the "
                                 "application had caught "
                                 "up."
                               : "Only the silence of its outputs showed that the application had caught up."});
  for (const faults::Fault& fault : scenario.faults.faults) {
    const auto entry = ranges::find(record.faults.ledger, fault.id, &faults::LedgerEntry::id);
    if (fault.trigger.cycle_phase.waits())
      all.push_back({.id = "one-phase",
                     .text = fmt::format(
                         "Fault {} was tried at one phase only, because a real run does not see the commit cycle. "
                         "`wavetank test --set 'faults=[]'` tries other moments.",
                         fault.id)});
    const auto selects_owner = [](const Setting& argument) {
      return ranges::any_of(argument.values,
                            [](const std::string& text) { return text.find("owner-of(") != std::string::npos; });
    };
    if (entry != record.faults.ledger.end() && entry->touched == 0 && !notes.reads_events &&
        (entry->started ? ranges::any_of(fault.arguments, selects_owner) : !fault.trigger.event.empty()))
      all.push_back(
          {.id = "no-events",
           .text = fmt::format("Fault {} had no effect. {}`owner-of` needs lines such as `WAVETANK owns "
                               "orders/3` in the application's output, and `event` always needs `WAVETANK event NAME`.",
                               fault.id, has_brokers(record.header.nodes) ? "Without a consumer group, " : "")});
  }
  return all;
}

}  // namespace wavetank::tester
