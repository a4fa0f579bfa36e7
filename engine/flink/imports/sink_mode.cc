// Kafka's sink has a committer whatever its guarantee, but only an exactly-once writer gives it anything to commit. A
// legacy sink shows nothing, because it can commit without a committer.
#include "engine/flink/imports/sink_mode.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include "base/ranges.h"
#include "engine/common/model/operators/connectors.h"
#include "engine/flink/imports/choice.h"
#include "engine/flink/imports/connectors.h"
#include "engine/flink/imports/flink_text.h"

namespace wavetank::imports {
namespace {

constexpr std::string_view kWriterSuffix = ": Writer";

std::string mode_key_of(const std::string& sink) { return "job.sinks." + sink + ".mode"; }

std::optional<double> sink_counter(const FlinkVertex& vertex, const std::string& metric) {
  const auto found = vertex.sink_counters.find(metric);
  return found == vertex.sink_counters.end() ? std::nullopt : std::optional(found->second);
}

/// The counters start again with each restart.
bool has_checkpointed_output(const FlinkJob& job, const FlinkVertex& vertex, const std::string& writer) {
  if (!job.checkpoints || job.checkpoints->history.empty()) return false;
  const FlinkCheckpoints& real = *job.checkpoints;
  const Duration cycle = std::max(real.interval, real.min_pause + real.history.front().duration);
  return vertex.running > cycle * 2 && sink_counter(vertex, writer_counter_of(writer)).value_or(0) > 0;
}

/// Sinks for files and tables, such as Iceberg's, commit in operators of their own and end in a writer that discards.
bool may_commit_upstream(const FlinkJob& job, const FlinkOperator& writer) {
  const auto is_own_committer = [](const FlinkOperator& op) {
    return op.name.find("Committer") != std::string::npos && !op.name.ends_with(": Committer");
  };
  return writer.name == "end: Writer" || ranges::any_of(job.vertices, [&](const FlinkVertex& vertex) {
           return ranges::any_of(vertex.operators, is_own_committer);
         });
}

/// The names in `vertex` and in the two vertices before it, over which a table's writer and committer can be spread.
std::string operators_before_sink(const FlinkJob& job, const FlinkVertex& vertex) {
  std::string names;
  const FlinkVertex* current = &vertex;
  for (int step = 0; step < 3 && current != nullptr; ++step) {
    for (const FlinkOperator& op : current->operators) names += op.name + "\n";
    if (current->inputs.size() != 1) break;
    const std::string& input = current->inputs.front().id;
    const auto reads_it = [&](const FlinkVertex& each) {
      return ranges::contains(each.inputs, input, &FlinkInput::id);
    };
    const auto before = ranges::find(job.vertices, input, &FlinkVertex::id);
    // A vertex with several readers can have the writer of another sink.
    current = before != job.vertices.end() && ranges::count_if(job.vertices, reads_it) == 1 ? &*before : nullptr;
  }
  return names;
}

/// Kafka's guarantee is the job's choice, and the other connectors have a default that few jobs change.
bool has_connector_with_mode(const std::string& sink, const Choices& choices) {
  const auto name = choices.value_of<std::string>("job.sinks." + sink + ".connector", "");
  return !engine::connector_named(name).is_kafka;
}

}  // namespace

void choose_sink_mode(const FlinkJob& job, const FlinkVertex& vertex, const std::string& sink, Choices& choices) {
  choose_connector_of_operators(operators_before_sink(job, vertex), sink, choices);
  if (has_connector_with_mode(sink, choices)) return;
  const auto first = ranges::find_if(vertex.operators, is_sink);
  if (first == vertex.operators.end()) return guess_sink_mode(sink, choices);
  const bool has_writer = first->name.ends_with(kWriterSuffix);
  const std::string committer =
      has_writer ? first->name.substr(0, first->name.size() - kWriterSuffix.size()) + ": Committer" : first->name;
  const std::optional<double> committables = sink_counter(vertex, committer_counter_of(committer));
  const auto is_materializer = [](const FlinkOperator& op) { return op.name.starts_with("SinkMaterializer"); };
  const bool upserts = ranges::any_of(vertex.operators, is_materializer);
  const bool lacks_committer = has_writer && ranges::count(vertex.operators, committer, &FlinkOperator::name) == 0;
  const bool commits_nothing = committables && has_writer && has_checkpointed_output(job, vertex, first->name);
  const auto derive = [&](const char* mode, const char* reason) {
    choices.choose(mode_key_of(sink), mode, config::Basis::kDerived, reason);
  };
  if (lacks_committer && !may_commit_upstream(job, *first))
    derive(upserts ? "upsert" : "plain", "it has no committer");
  else if (committables.value_or(0) > 0)
    derive("transactional", "its committer has received transactions (totalCommittables)");
  else if (commits_nothing && upserts)
    derive("upsert", "it has written records, and committed nothing (totalCommittables)");
  else if (commits_nothing)
    choices.guess(mode_key_of(sink), "plain", "it commits nothing, so its guarantee is at least once or none");
  else
    guess_sink_mode(sink, choices);
}

void guess_sink_mode(const std::string& sink, Choices& choices) {
  const std::string key = mode_key_of(sink);
  if (choices.has(key) || choices.given(key) || has_connector_with_mode(sink, choices)) return;
  choices.guess(key, "transactional", "`plain` unless the sink is exactly-once");
  if (!choices.given("expect.exactly_once"))
    choices.guess("expect.guarantee", "at_least_once", "the mode of a sink is a guess");
}

}  // namespace wavetank::imports
