// A damaged result is followed upstream until a topic has its record intact. The programs behind that topic are then
// explained like a whole application whose input it is.
#include "tester/outputs/hops.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>

#include "base/check.h"
#include "base/ranges.h"
#include "tester/cause/cause.h"
#include "tester/outputs/consequences.h"
#include "tester/outputs/input_index.h"
#include "tester/samples/decoder.h"

namespace wavetank::tester {
namespace {

/// The records of a topic between programs, by the input record that they name. Empty if they name none.
struct TracedHop {
  using Records = std::multimap<size_t, const StoredRecord*>;
  Records found;
  Records expected;  ///< in the run without faults
};

/// The id is the field that names an input record most often, and of equal ones, the one that has kept its name. A
/// plain number under another name is left out, because it may be a serial number.
TracedHop trace_hop(const Stream& observed, const Stream& reference, const Record& record, const InputIndex& input) {
  const RecordDecoder decoder({&reference, &observed}, record.header);
  std::map<std::pair<std::string, std::string>, TracedHop> candidates;  // by field and input column
  const auto keeps_name = [](const std::string& field, const std::string& column) {
    return field.ends_with(column.substr(column.rfind('.') + 1));
  };
  for (const Stream* stream : {&observed, &reference})
    for (const StoredRecord& each : stream->records)
      for (const auto& [path, value] : decoder.decode(each))
        for (const auto& [column, values] : input.values())
          if (const std::optional<size_t> index = input.record_with(column, value.text);
              index && (keeps_name(path, column) || !number_in(value.text))) {
            TracedHop& hop = candidates[{column_of(path), column}];
            (stream == &observed ? hop.found : hop.expected).emplace(*index, &each);
          }
  const auto best = std::ranges::max_element(candidates, {}, [&](const auto& entry) {
    return std::pair(entry.second.found.size(), keeps_name(entry.first.first, entry.first.second));
  });
  return best != candidates.end() && best->second.found.size() * 2 >= observed.records.size() ? best->second
                                                                                              : TracedHop();
}

enum class Passage : uint8_t { kBypassed, kIntact, kUnknown, kCopied, kMissing };  // from best to worst

/// How the record of one input has passed a topic on its way to a result of this kind.
Passage passage_of(size_t input, const TracedHop& hop, DamagedResult::Kind kind) {
  using enum DamagedResult::Kind;
  const size_t found = hop.found.count(input);
  const size_t expected = hop.expected.count(input);
  if (found < expected && kind != kDuplicated) return Passage::kMissing;
  if (found == 0 || expected == 0) return found == 0 ? Passage::kBypassed : Passage::kUnknown;
  if (found > expected && (kind == kDuplicated || kind == kWrong)) return Passage::kCopied;
  const bool same = hop.found.lower_bound(input)->second->value == hop.expected.lower_bound(input)->second->value;
  return same || kind == kLost || kind == kDuplicated ? Passage::kIntact : Passage::kUnknown;
}

/// The programs whose processes or requests a fault has hit. None if it has hit a server, and so all its clients.
Flow::Names touched_programs(const Record& record) {
  const std::vector<RecordedNode>& nodes = record.header.nodes;
  Flow::Names touched;
  for (const ProcessEvent& event : record.events) {
    if (event.node == kNoNode || event.at < Time{}) continue;
    if (!nodes[event.node].in_pipeline) return {};
    touched.insert(nodes[event.node].role);
  }
  for (const Exchange& each : record.exchanges)
    if (each.treatment != Treatment::kPassed) touched.insert(nodes[each.client].role);
  return touched;
}

struct TracedPipeline {
  TracedPipeline(const Record& record, Flow flow) : record(record), flow(std::move(flow)) {
    const InputIndex input(record);
    for (const Stream& observed : record.hops)
      for (const Stream& reference : record.hops)
        if (observed.reference == 0 && reference.reference != 0 && observed.name == reference.name &&
            observed.unreadable.empty())
          hops[observed.name] = trace_hop(observed, reference, record, input);
  }

  const Record& record;
  Flow flow;
  Flow::Names touched = touched_programs(record);
  std::map<std::string, TracedHop> hops;
};

/// Where a result of `output` was damaged.
struct DamagedHop {
  std::string output;
  std::string target;  ///< the first place that is known to be damaged
  Flow::Names last_writers = {};
  Flow::Names suspects = {};  ///< the programs before that place
  Flow::Names sources = {};   ///< the intact topics that they read
  friend auto operator<=>(const DamagedHop&, const DamagedHop&) = default;
};

class HopSearch {
 public:
  /// `result` must have an input.
  HopSearch(const TracedPipeline& pipeline, const DamagedResult& result)
      : pipeline_(pipeline), flow_(pipeline.flow), result_(result), target_(result.output) {}

  DamagedHop find(const Flow::Names& writers) {
    walk_back(writers);
    clear_untouched();
    return {result_.output, target_, last_writers_, suspects_, sources_};
  }

 private:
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
      for (const auto& [other, other_links] : flow_.programs)
        if (may_feed(other, program)) open.push_back(other);
    }
  }

  /// Of several programs that may write the output and had the record, one that no fault has touched did not lose it.
  void clear_untouched() {
    if (result_.kind != DamagedResult::Kind::kLost || target_ != result_.output || suspects_ != last_writers_) return;
    Flow::Names touched = pipeline_.touched;
    std::erase_if(touched, [&](const std::string& role) { return !suspects_.contains(role); });
    if (!touched.empty()) walk_back(touched);
  }

  /// A program without a topic to read gets its work through a store. Any program can get it by a call.
  bool may_feed(const std::string& other, const std::string& program) const {
    const Flow::Links& program_links = flow_.programs.at(program);
    const Flow::Names& calls = flow_.programs.at(other).calls;
    return !flow_.hops_before(other).contains(target_) &&
           (calls.contains(program) ||
            (program_links.reads.empty() &&
             (program_links.calls.empty() || std::ranges::find_first_of(calls, program_links.calls) != calls.end())));
  }

  Passage passage_through(const std::string& topic) const {
    const auto hop = pipeline_.hops.find(topic);
    if (hop == pipeline_.hops.end())
      return topic == pipeline_.record.input[result_.inputs.back()].topic ? Passage::kIntact : Passage::kUnknown;
    if (hop->second.expected.empty()) return Passage::kUnknown;
    Passage worst = Passage::kBypassed;
    for (const size_t input : result_.inputs) worst = std::max(worst, passage_of(input, hop->second, result_.kind));
    return worst;
  }

  const TracedPipeline& pipeline_;
  const Flow& flow_;
  const DamagedResult& result_;
  std::string target_;
  Flow::Names damaged_;  // the target and the places after it
  Flow::Names last_writers_;
  Flow::Names suspects_;
  Flow::Names sources_;
};

/// The suspects of one hop as an application of their own.
class HopStage {
 public:
  HopStage(const TracedPipeline& pipeline, const DamagedHop& hop, std::vector<TracedResult> results)
      : pipeline_(pipeline),
        hop_(hop),
        stage_(narrowed_to(pipeline.record, hop.suspects)),
        results_(std::move(results)) {
    if (hop.sources.size() == 1 && pipeline.hops.contains(*hop.sources.begin())) take_as_input(*hop.sources.begin());
  }

  /// One cause for each of `damaged`.
  std::vector<Diagnosis> explain(const std::vector<DamagedResult>& damaged) {
    if (hop_.target != hop_.output) return explain_upstream(damaged);
    std::vector<Diagnosis> causes = explain_within(damaged);
    for (Diagnosis& cause : causes) name_hop(cause);
    return causes;
  }

 private:
  std::vector<Diagnosis> explain_within(const std::vector<DamagedResult>& damaged) const {
    const Calls calls(stage_);
    // The patterns assume that the process which fetched a record also writes its result.
    const auto was_fetched = [&](const DamagedResult& each) {
      return !calls.deliveries(stage_.input[each.inputs.back()]).empty();
    };
    if (hop_.suspects.size() == 1 || ranges::none_of(damaged, was_fetched))
      return explain_each(calls, damaged, results_);
    return std::vector<Diagnosis>(damaged.size());
  }

  /// The damaged records of the target are explained, and each result then follows from those of its inputs.
  std::vector<Diagnosis> explain_upstream(const std::vector<DamagedResult>& damaged) {
    std::map<size_t, size_t> places;  // in `origins`, by input
    std::vector<DamagedResult> origins;
    std::vector<size_t> first_origins;  // as `damaged`
    for (const DamagedResult& each : damaged) {
      std::optional<size_t> first;
      for (const size_t input : each.inputs)
        if (std::optional<DamagedResult> origin = origin_of(each, input)) {
          const auto [place, added] = places.try_emplace(input, origins.size());
          if (added) origins.push_back(std::move(*origin));
          first = first.value_or(place->second);
        }
      CHECK(first.has_value(), "a damaged hop lacks or repeats an input of the result");
      first_origins.push_back(first.value_or(0));
    }
    take_as_output(places);
    std::vector<Diagnosis> known = explain_within(origins);
    for (size_t i = 0; i < known.size(); ++i) describe_sequel(origins[i].kind, name_hop(known[i]));
    std::vector<Diagnosis> causes;
    for (size_t i = 0; i < damaged.size(); ++i) {
      const size_t origin = first_origins[i];
      Diagnosis& cause = causes.emplace_back(known[origin]);
      if (!cause.known() || (damaged[i].inputs.size() == 1 && damaged[i].kind == origins[origin].kind)) continue;
      // The cause of the record may not explain all that is wrong with the result.
      cause = Diagnosis();
      name_hop(cause);
    }
    adopt_causes(pipeline_.record, {origins, known}, damaged, causes);
    return causes;
  }

  /// Nothing if the target has the record of that input.
  std::optional<DamagedResult> origin_of(const DamagedResult& result, size_t input) const {
    const TracedHop& hop = pipeline_.hops.at(hop_.target);
    const Passage passage = passage_of(input, hop, result.kind);
    if (passage != Passage::kMissing && passage != Passage::kCopied) return std::nullopt;
    const bool lost = passage == Passage::kMissing;
    DamagedResult origin{lost ? DamagedResult::Kind::kLost : DamagedResult::Kind::kDuplicated,
                         hop_.target,
                         result.text,
                         {input},
                         *hop.expected.lower_bound(input)->second};
    for (auto copy = hop.found.lower_bound(input); !lost && copy != hop.found.upper_bound(input); ++copy)
      origin.found.push_back(*copy->second);
    return origin;
  }

  void take_as_input(const std::string& topic) {
    const TracedHop::Records& found = pipeline_.hops.at(topic).found;
    for (auto each = found.rbegin(); each != found.rend(); ++each) {
      InputEntry& input = stage_.input[each->first];
      input = {topic, input.due, input.sent, input.sent, each->second->partition, each->second->offset};
    }
    for (const Stream& hop : pipeline_.record.hops)
      if (hop.name == topic && hop.reference == 0) stage_.streams.emplace_back(hop).kind = Stream::Kind::kInput;
  }

  void take_as_output(const std::map<size_t, size_t>& damaged_inputs) {
    // The other results of a request show whether it took effect in part.
    std::erase_if(results_, [&](const TracedResult& each) {
      return !damaged_inputs.contains(each.input) || !stage_.input[each.input].request ||
             each.output.topic == hop_.target;
    });
    for (const auto& [index, each] : pipeline_.hops.at(hop_.target).found)
      results_.push_back({{hop_.target, each->partition}, each->offset, index, 0, each->key.has_value()});
    ranges::stable_sort(results_, {}, [](const TracedResult& each) { return std::pair(each.output, each.offset); });
    stage_.streams.insert(stage_.streams.end(), pipeline_.record.hops.begin(), pipeline_.record.hops.end());
  }

  Diagnosis& name_hop(Diagnosis& cause) const {
    cause.hop = {{hop_.suspects.begin(), hop_.suspects.end()}, {hop_.sources.begin(), hop_.sources.end()}, hop_.target};
    return cause;
  }

  void describe_sequel(DamagedResult::Kind kind, Diagnosis& cause) const {
    if (kind == DamagedResult::Kind::kLost) {
      cause.add_text(fmt::format("The record never reached {}, so {} lacks it too.", hop_.target, hop_.output));
      return;
    }
    cause.title += fmt::format(", and {} did not remove the copy", fmt::join(hop_.last_writers, " or "));
    cause.add_text(
        fmt::format("No later program removed the copy in {} before it reached {}.", hop_.target, hop_.output));
    cause.cure += fmt::format("{}A copy in {} is harmless if a later program drops it by its id.",
                              cause.cure.empty() ? "" : " ", hop_.target);
  }

  const TracedPipeline& pipeline_;
  const DamagedHop& hop_;
  Record stage_;
  std::vector<TracedResult> results_;
};

std::vector<Diagnosis> causes_in_pipeline(const ApplicationSpec& spec, const TracedPipeline& pipeline,
                                          const Calls& calls, const std::vector<DamagedResult>& damaged,
                                          const std::vector<TracedResult>& results) {
  std::vector<Diagnosis> causes(damaged.size());
  std::map<std::optional<DamagedHop>, std::vector<size_t>> groups;  // no hop: the results name no input
  std::map<std::string, Flow::Names> writers;
  for (size_t i = 0; i < damaged.size(); ++i) {
    const DamagedResult& each = damaged[i];
    if (!writers.contains(each.output)) writers[each.output] = possible_writers(spec, pipeline.flow, each.output);
    std::optional<DamagedHop> hop;
    if (!each.inputs.empty()) hop = HopSearch(pipeline, each).find(writers[each.output]);
    groups[hop].push_back(i);
  }
  for (const auto& [hop, members] : groups) {
    std::vector<DamagedResult> member_results;
    for (const size_t member : members) member_results.push_back(damaged[member]);
    std::vector<Diagnosis> found =
        hop ? HopStage(pipeline, *hop, results).explain(member_results) : explain_each(calls, member_results, results);
    for (size_t i = 0; i < members.size(); ++i) causes[members[i]] = std::move(found[i]);
  }
  return causes;
}

}  // namespace

Flow::Names possible_writers(const ApplicationSpec& spec, const Flow& flow, const std::string& output) {
  const OutputSpec output_spec = spec.output(output);
  Flow::Names writers = flow.with(spec.is_topic(output_spec) ? &Flow::Links::writes : &Flow::Links::calls, output);
  const std::string address =
      fmt::format("{} {} {} ", output_spec.database, output_spec.service, fmt::join(output_spec.command, " "));
  for (const ServiceSpec& service : spec.services)
    for (const std::string& word : {" " + service.name + " ", "@" + service.name + "/",
                                    fmt::format(":{}/", service.port), fmt::format(" {} ", service.port)})
      if (address.find(word) != std::string::npos) writers.merge(flow.with(&Flow::Links::calls, service.name));
  if (!writers.empty()) return writers;
  // If there is one store, it is the only place where a consumer that writes no topic can leave its results.
  const bool one_store =
      ranges::count_if(spec.outputs, [&](const OutputSpec& each) { return !spec.is_topic(each); }) <= 1;
  Flow::Names all;
  for (const auto& [program, links] : flow.programs) {
    all.insert(program);
    if (one_store && !links.reads.empty() && links.writes.empty() && (output_spec.file.empty() || links.calls.empty()))
      writers.insert(program);
  }
  return writers.empty() ? all : writers;
}

std::vector<TracedResult> results_at_hops(const Record& record) {
  if (record.hops.empty()) return {};
  const TracedPipeline pipeline(record, flow_of(record));
  std::vector<TracedResult> results;
  for (const auto& [topic, hop] : pipeline.hops)
    for (const auto& [input, each] : hop.found) results.push_back({{topic, each->partition}, each->offset, input});
  return results;
}

std::vector<Diagnosis> causes_at_hops(const ApplicationSpec& spec, const Calls& calls,
                                      const std::vector<DamagedResult>& damaged,
                                      const std::vector<TracedResult>& results) {
  const Record& record = calls.record();
  Flow flow = flow_of(record);
  std::vector<Diagnosis> causes =
      flow.programs.size() < 2
          ? explain_each(calls, damaged, results)
          : causes_in_pipeline(spec, TracedPipeline(record, std::move(flow)), calls, damaged, results);
  const std::vector<Diagnosis> direct = causes;
  adopt_causes(record, {damaged, direct}, damaged, causes);
  return causes;
}

}  // namespace wavetank::tester
