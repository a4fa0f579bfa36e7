// A Kafka sink has a committer whatever its guarantee, so the graph cannot show its mode. Its requests do.
#include "engine/flink/imports/tested_ends.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/counted.h"
#include "base/ranges.h"
#include "engine/common/imports/operator_name.h"
#include "engine/flink/imports/flink_text.h"
#include "engine/flink/imports/stateful.h"

namespace wavetank::imports {
namespace {

using TestedStreams = std::vector<const TestedStream*>;

bool is_tested_source(const TestedChain& chain) { return chain.vertex.inputs.empty(); }

/// A legacy Kafka source names no topic, so it is recognised by its number of records.
TestedStreams inputs_of_source(const TestedJob& tested, const TestedChain& source) {
  TestedStreams found;
  for (const TestedStream& input : tested.inputs)
    if (source.topics.empty() ? input.records == source.records_in : ranges::count(source.topics, input.name) != 0)
      found.push_back(&input);
  return source.topics.empty() && found.size() > 1 ? TestedStreams() : found;
}

/// The outputs that the sink may have written: any if it is the only sink, else those with its number of records.
TestedStreams outputs_of_sink(const TestedJob& tested, const TestedChain& sink) {
  const bool only = ranges::count_if(tested.chains, [](const TestedChain& each) { return each.sink.has_value(); }) == 1;
  const std::string& guarantee = sink.sink.value().guarantee;
  TestedStreams found;
  for (const TestedStream& output : tested.outputs) {
    const bool contradicts =
        output.is_topic && !guarantee.empty() && output.transactional != (guarantee == "EXACTLY_ONCE");
    if (output.records > 0 && (only || (output.records == sink.records_out && !contradicts))) found.push_back(&output);
  }
  return found;
}

void choose_tested_sink_mode(const TestedEnd& end, const TestedStreams& outputs, Choices& choices) {
  const std::string key = "job.sinks." + end.name + ".mode";
  const TestedSink& sink = end.chain.sink.value();
  const auto is_like_first = [&](const TestedStream* each) {
    return each->is_topic && each->transactional == outputs.front()->transactional;
  };
  const bool updates = outputs.size() == 1 && outputs.front()->updated;
  const char* const at_once = updates ? "upsert" : "plain";
  if (!outputs.empty() && ranges::all_of(outputs, is_like_first)) {
    const bool transactional = outputs.front()->transactional;
    choices.choose(key, transactional ? "transactional" : "plain", config::Basis::kMeasured,
                   fmt::format("it wrote to Kafka {} transactions", transactional ? "in" : "without"));
  } else if (!sink.guarantee.empty()) {
    choices.choose(key, sink.guarantee == "EXACTLY_ONCE" ? "transactional" : at_once, config::Basis::kRead,
                   "the delivery guarantee of its connector");
  } else if (sink.has_committer) {
    choices.choose(key, "transactional", config::Basis::kDerived, "it has a committer");
    const std::string connector = "job.sinks." + end.name + ".connector";
    if (!outputs.empty() && ranges::none_of(outputs, &TestedStream::is_topic) && !choices.has(connector))
      choices.choose(connector, "other", config::Basis::kMeasured, "it wrote to no Kafka topic");
  } else if (sink.notified) {
    choices.ask(key, "transactional", "`plain` if the sink's results are visible before their checkpoint completes");
  } else {
    choices.choose(key, at_once, config::Basis::kDerived,
                   updates ? "it commits nothing, and updated rows" : "it commits nothing");
  }
}

bool waits_for_watermarks(const TestedChain& chain) {
  const std::optional<StatefulOperator> op = find_stateful(chain.vertex);
  return op && (op->span > 0_s || op->is_join());
}

void choose_tested_partitions(const TestedJob& tested, const TestedEnd& source, uint32_t partitions, Choices& choices) {
  const std::string key = "job.sources." + source.name + ".partitions";
  if (partitions == 0 || choices.has(key) || choices.given(key)) return;
  if (partitions < source.parallelism && ranges::any_of(tested.chains, waits_for_watermarks))
    return choices.guess(
        key, std::to_string(source.parallelism),
        fmt::format("one for each task; with the test's {}, idle tasks would hold back the watermark", partitions));
  // The few readers of the test's topic could be overloaded at production's rate, where production's are not.
  const auto has_cost = [](const TestedChain& chain) { return chain.cost.has_value(); };
  if (partitions < source.parallelism && ranges::any_of(tested.chains, has_cost))
    return choices.guess(key, std::to_string(source.parallelism),
                         fmt::format("one for each task; with the test's {}, too few tasks would read", partitions));
  choices.choose(key, std::to_string(partitions), config::Basis::kMeasured, "the test's topic");
  if (partitions < source.parallelism)
    choices.remark(fmt::format(
        "With the test's {}, only {} of the {} tasks of '{}' can read. If production has more, add the output of "
        "`kafka-topics --describe`, or --set {}=N.",
        counted(partitions, "partition"), partitions, source.parallelism, source.name, key));
}

}  // namespace

std::string tested_source_name(const TestedJob& tested, const TestedChain& source) {
  const TestedStreams inputs = inputs_of_source(tested, source);
  return inputs.size() == 1 ? inputs.front()->name : short_name(source.vertex.operators.front().name);
}

std::string tested_sink_name(const TestedJob& tested, const TestedChain& sink) {
  const TestedStreams outputs = outputs_of_sink(tested, sink);
  return short_name(outputs.size() == 1 ? outputs.front()->name : sink.vertex.operators.back().name);
}

void choose_tested_source(const TestedJob& tested, const TestedEnd& source, const KafkaTopics& topics,
                          Choices& choices) {
  const TestedStreams inputs = inputs_of_source(tested, source.chain);
  TestedStream all;
  for (const TestedStream* input : inputs) {
    all.records += input->records;
    all.bytes += input->bytes;
    all.partitions += input->partitions;
  }
  if (inputs.size() == 1) choose_topic(topics, inputs.front()->name, "job.sources." + source.name, choices);
  choose_tested_partitions(tested, source, all.partitions, choices);
  if (all.records == 0 || choices.given("workload.record_size")) return;
  // The first source's size also stands for the sources that the test has not fed.
  const bool shared = ranges::count_if(tested.chains, is_tested_source) == 1 || !choices.has("workload.record_size");
  choices.choose(
      shared ? "workload.record_size" : "workload.sources." + source.name + ".record_size",
      fmt::format("{:.0f}B", std::max(1.0, all.bytes / all.records)), config::Basis::kMeasured,
      fmt::format("the mean of {} of {}", counted(static_cast<uint64_t>(all.records), "record"), source.name));
}

void choose_tested_sink(const TestedJob& tested, const TestedEnd& sink, const KafkaTopics& topics, Choices& choices) {
  const TestedStreams outputs = outputs_of_sink(tested, sink.chain);
  choose_tested_sink_mode(sink, outputs, choices);
  if (outputs.size() != 1 || choose_topic(topics, outputs.front()->name, "job.sinks." + sink.name, choices)) return;
  if (outputs.front()->partitions != 0)
    choices.choose("job.sinks." + sink.name + ".partitions", std::to_string(outputs.front()->partitions),
                   config::Basis::kMeasured, "the test's topic");
}

}  // namespace wavetank::imports
