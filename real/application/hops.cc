// A damaged result is followed upstream until a topic has its record intact. The programs behind that topic are then
// explained like a whole application whose input it is.
#include "real/application/hops.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <map>

#include "real/application/decoder.h"
#include "real/application/input_index.h"
#include "real/cause/cause.h"
#include "real/cause/history.h"
#include "real/cause/known_patterns.h"

namespace wavetank::real {
namespace {

/// The records of a topic between programs, by the input record that they name. Empty if they name none.
struct TracedHop {
  using Records = std::multimap<size_t, const StoredRecord*>;
  Records found;
  Records expected;  ///< in the run without faults
};

/// The id is the field that names an input record most often, and of equal ones, the one that has kept its name. A
/// plain number under another name is left out, because it may be a serial number.
TracedHop trace_hop(const Stream& own, const Stream& reference, const Record& record, const InputIndex& input) {
  const RecordDecoder decoder({&reference, &own}, record.header);
  std::map<std::pair<std::string, std::string>, TracedHop> candidates;  // by field and input column
  const auto keeps_name = [](const std::string& field, const std::string& column) {
    return field.ends_with(column.substr(column.rfind('.') + 1));
  };
  for (const Stream* stream : {&own, &reference})
    for (const StoredRecord& each : stream->records)
      for (const auto& [path, value] : decoder.decode(each))
        for (const auto& [column, values] : input.values())
          if (const std::optional<size_t> index = input.record_with(column, value.text);
              index && (keeps_name(path, column) || !number_in(value.text))) {
            TracedHop& hop = candidates[{column_of(path), column}];
            (stream == &own ? hop.found : hop.expected).emplace(*index, &each);
          }
  const auto best = std::ranges::max_element(candidates, {}, [&](const auto& entry) {
    return std::pair(entry.second.found.size(), keeps_name(entry.first.first, entry.first.second));
  });
  return best != candidates.end() && best->second.found.size() * 2 >= own.records.size() ? best->second : TracedHop();
}

class HopSearch {
 public:
  HopSearch(const Record& record, const Flow& flow, const DamagedResult& result)
      : record_(record), flow_(flow), result_(result), target_(result.output) {
    const InputIndex input(record);
    for (const Stream& own : record.hops)
      for (const Stream& reference : record.hops)
        if (own.reference == 0 && reference.reference != 0 && own.name == reference.name && own.unreadable.empty())
          hops_[own.name] = trace_hop(own, reference, record, input);
  }

  /// Finds the first damaged place, the programs before it, and the intact topics that they read.
  void walk_back(const Flow::Names& writers) {
    if (damaged_.empty()) last_writers_ = writers;
    damaged_.insert(target_);
    suspects_.clear();
    sources_.clear();
    std::vector<std::string> open(writers.begin(), writers.end());
    for (size_t next = 0; next < open.size(); ++next) {
      const std::string program = open[next];
      if (!suspects_.insert(program).second) continue;
      const Flow::Links& links = flow_.programs.at(program);
      for (const std::string& topic : links.reads) {
        const Passage passage = damaged_.contains(topic) ? Passage::kBypassed : passage_through(topic);
        const Flow::Names earlier = flow_.with(&Flow::Links::writes, topic);
        if (passage == Passage::kMissing || passage == Passage::kCopied) {
          target_ = topic;
          return walk_back(earlier);
        }
        if (passage == Passage::kIntact) sources_.insert(topic);
        if (passage == Passage::kUnknown) open.insert(open.end(), earlier.begin(), earlier.end());
      }
      for (const auto& [other, own] : flow_.programs)
        if (may_feed(other, program)) open.push_back(other);
    }
  }

  /// Of several programs that may write the output and had the record, one that no fault has touched did not lose it.
  void clear_untouched() {
    if (result_.kind != DamagedResult::Kind::kLost || target_ != result_.output || suspects_ != last_writers_) return;
    const std::vector<RecordedNode>& nodes = record_.header.nodes;
    Flow::Names touched;
    for (const ProcessEvent& event : record_.events) {
      if (event.node == kNoNode || event.at < Time{}) continue;
      if (!nodes[event.node].in_pipeline) return;  // the fault of a server touches all its clients
      touched.insert(nodes[event.node].role);
    }
    for (const Exchange& each : record_.exchanges)
      if (each.treatment != Treatment::kPassed) touched.insert(nodes[each.client].role);
    std::erase_if(touched, [&](const std::string& role) { return !suspects_.contains(role); });
    if (!touched.empty()) walk_back(touched);
  }

  scenarios::FailureCause explain(Damage damage, std::vector<TracedResult> results) {
    Record stage = narrowed_to(record_, suspects_);
    if (sources_.size() == 1 && hops_.contains(*sources_.begin())) take_as_input(*sources_.begin(), stage);
    const DamagedResult result = target_ == result_.output ? result_ : take_as_output(stage, results);
    damage.reordered.clear();
    std::erase_if(damage.results,
                  [&](const DamagedResult& each) { return each.output != target_ || each.kind != result.kind; });
    if (damage.results.empty()) damage.results.push_back(result);
    const Calls calls(stage);
    const Evidence evidence{calls, results, damage.results};
    const Trail trail(evidence, result);
    // The patterns assume that the process which fetched a record also writes its result.
    scenarios::FailureCause cause = suspects_.size() > 1 && !calls.deliveries(trail.input()).empty()
                                        ? history_of(trail, trail.consequence()).as(kUnknownCause)
                                        : explain_failure(calls, damage, results, std::nullopt);
    name_hop(result.kind, cause);
    return cause;
  }

 private:
  enum class Passage : uint8_t { kBypassed, kIntact, kUnknown, kCopied, kMissing };  // from best to worst

  /// A program without a topic to read gets its work through a store. Any program can get it by a call.
  bool may_feed(const std::string& other, const std::string& program) const {
    const Flow::Links& own = flow_.programs.at(program);
    const Flow::Names& calls = flow_.programs.at(other).calls;
    return !flow_.hops_before(other).contains(target_) &&
           (calls.contains(program) ||
            (own.reads.empty() && (own.calls.empty() || std::ranges::find_first_of(calls, own.calls) != calls.end())));
  }

  Passage passage_of(size_t input, const TracedHop& hop) const {
    using enum DamagedResult::Kind;
    const size_t found = hop.found.count(input);
    const size_t expected = hop.expected.count(input);
    if (found < expected && result_.kind != kDuplicated) return Passage::kMissing;
    if (found == 0 || expected == 0) return found == 0 ? Passage::kBypassed : Passage::kUnknown;
    if (found > expected && (result_.kind == kDuplicated || result_.kind == kWrong)) return Passage::kCopied;
    const bool same = hop.found.lower_bound(input)->second->value == hop.expected.lower_bound(input)->second->value;
    return same || result_.kind == kLost || result_.kind == kDuplicated ? Passage::kIntact : Passage::kUnknown;
  }

  size_t worst_input(const TracedHop& hop) const {
    return std::ranges::max(result_.inputs, {}, [&](size_t input) { return passage_of(input, hop); });
  }

  Passage passage_through(const std::string& topic) const {
    const auto hop = hops_.find(topic);
    if (hop != hops_.end() && !hop->second.expected.empty()) return passage_of(worst_input(hop->second), hop->second);
    return hop == hops_.end() && topic == record_.input[result_.inputs.back()].topic ? Passage::kIntact
                                                                                     : Passage::kUnknown;
  }

  void take_as_input(const std::string& topic, Record& stage) const {
    const TracedHop::Records& found = hops_.at(topic).found;
    for (auto each = found.rbegin(); each != found.rend(); ++each) {
      InputEntry& input = stage.input[each->first];
      input = {topic, input.due, input.sent, input.sent, each->second->partition, each->second->offset};
    }
    for (const Stream& hop : record_.hops)
      if (hop.name == topic && hop.reference == 0) stage.streams.emplace_back(hop).kind = Stream::Kind::kInput;
  }

  DamagedResult take_as_output(Record& stage, std::vector<TracedResult>& results) const {
    const TracedHop& hop = hops_.at(target_);
    const size_t input = worst_input(hop);
    const bool lost = passage_of(input, hop) == Passage::kMissing;
    DamagedResult result{lost ? DamagedResult::Kind::kLost : DamagedResult::Kind::kDuplicated,
                         target_,
                         result_.text,
                         {input},
                         *hop.expected.lower_bound(input)->second};
    // The other results of a request show whether it took effect in part.
    std::erase_if(results, [&](const TracedResult& each) {
      return each.input != input || !stage.input[input].request || each.output.topic == target_;
    });
    for (const auto& [index, each] : hop.found) {
      results.push_back({{target_, each->partition}, each->offset, index, 0, each->key.has_value()});
      if (index == input && !lost) result.found.push_back(*each);
    }
    std::ranges::sort(results, {}, [](const TracedResult& each) { return std::pair(each.output, each.offset); });
    stage.streams.insert(stage.streams.end(), record_.hops.begin(), record_.hops.end());
    return result;
  }

  void name_hop(DamagedResult::Kind kind, scenarios::FailureCause& cause) const {
    const std::string source = sources_.empty() ? "the input" : fmt::to_string(fmt::join(sources_, " or "));
    cause.title.front() = static_cast<char>(std::tolower(static_cast<unsigned char>(cause.title.front())));
    cause.title =
        fmt::format("In {}, between {} and {}: {}", fmt::join(suspects_, " or "), source, target_, cause.title);
    if (target_ == result_.output) return;
    if (kind == DamagedResult::Kind::kLost) {
      cause.story += fmt::format(" The record never reached {}, so {} lacks it too.", target_, result_.output);
    } else {
      cause.title += fmt::format(", and {} did not remove the copy", fmt::join(last_writers_, " or "));
      cause.story +=
          fmt::format(" No later program removed the copy in {} before it reached {}.", target_, result_.output);
      cause.cure += fmt::format("{}A copy in {} is harmless if a later program drops it by its id.",
                                cause.cure.empty() ? "" : " ", target_);
    }
  }

  const Record& record_;
  const Flow& flow_;
  const DamagedResult& result_;
  std::map<std::string, TracedHop> hops_;
  std::string target_;   // the first place that is known to be damaged
  Flow::Names damaged_;  // that place and those after it
  Flow::Names last_writers_;
  Flow::Names suspects_;
  Flow::Names sources_;
};

}  // namespace

Flow::Names possible_writers(const ApplicationSpec& spec, const Flow& flow, const std::string& output) {
  const OutputSpec own = spec.output(output);
  Flow::Names writers = flow.with(spec.is_topic(own) ? &Flow::Links::writes : &Flow::Links::calls, output);
  const std::string address = fmt::format("{} {} ", own.database, fmt::join(own.command, " "));
  for (const ServiceSpec& service : spec.services)
    for (const std::string& word : {" " + service.name + " ", "@" + service.name + "/",
                                    fmt::format(":{}/", service.port), fmt::format(" {} ", service.port)})
      if (address.find(word) != std::string::npos) writers.merge(flow.with(&Flow::Links::calls, service.name));
  if (!writers.empty()) return writers;
  // If there is one store, it is the only place where a consumer that writes no topic can leave its results.
  const bool one_store =
      std::ranges::count_if(spec.outputs, [&](const OutputSpec& each) { return !spec.is_topic(each); }) <= 1;
  Flow::Names all;
  for (const auto& [program, links] : flow.programs) {
    all.insert(program);
    if (one_store && !links.reads.empty() && links.writes.empty() && (own.file.empty() || links.calls.empty()))
      writers.insert(program);
  }
  return writers.empty() ? all : writers;
}

std::optional<scenarios::FailureCause> cause_at_hop(const ApplicationSpec& spec, const Record& record,
                                                    const Damage& damage, const std::vector<TracedResult>& results) {
  const Flow flow = flow_of(record);
  std::vector<DamagedResult> damaged = damaged_results(damage, results, record);
  std::erase_if(damaged, [](const DamagedResult& each) { return each.inputs.empty(); });
  if (flow.programs.size() < 2 || damaged.empty()) return std::nullopt;
  const DamagedResult& first = *std::ranges::min_element(
      damaged, {}, [](const DamagedResult& each) { return std::pair(each.kind, each.inputs.front()); });
  HopSearch search(record, flow, first);
  search.walk_back(possible_writers(spec, flow, first.output));
  search.clear_untouched();
  return search.explain(damage, results);
}

}  // namespace wavetank::real
