// Logs into evidence: what came in, what should have come out, what did.
#include "engine/common/adapter/verdict/gathering.h"

#include <algorithm>
#include <set>

#include "base/calendar.h"
#include "base/ranges.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/adapter/spec/spec.h"
#include "engine/common/adapter/verdict/key_order.h"
#include "engine/common/adapter/verdict/late_records.h"
#include "engine/common/adapter/verdict/output_counts.h"
#include "engine/common/adapter/verdict/sink_rows.h"
#include "engine/common/model/operators/fallible_operator.h"
#include "engine/common/model/operators/flat_map.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/registry.h"
#include "engine/common/model/record/dictionary.h"
#include "engine/common/oracle/reference/ways.h"
#include "wavetank/decimal.h"

namespace wavetank::adapter {
namespace {

using engine::PartitionId;
using engine::Record;

const ReadPartition& read_of(const Deployment& deployment, PartitionId id) {
  return deployment.whole.partitions.at(id);
}

/// Copies, which only the case of a late record needs.
std::vector<oracle::Records> input_logs(const Deployment& deployment) {
  std::vector<oracle::Records> logs;
  for (const SourceInput& source : deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p)
      logs.push_back(read_of(deployment, {source.topic, p}).results());
  return logs;
}

/// Whether some operator before the sink has logged an arrival.
bool follows_arrivals(const Deployment& deployment, const std::string& sink) {
  const std::map<std::string, uint64_t> before = oracle::ways_to(deployment.job, sink);
  return ranges::any_of(deployment.arrivals, [&](const engine::ArrivalTrace& trace) {
    return !trace.ids.empty() && before.contains(deployment.job.vertices[trace.vertex].name);
  });
}

oracle::OutputRow row_of(const Record& record, bool late) {
  return {record.key, record.time_ns, record.value, record.fingerprint, late};
}

/// The decimals with which people know values at a vertex: those of their columns; a count has none. What was `seen`
/// before adds nothing.
int shown_decimals(const Deployment& deployment, const std::string& vertex, std::set<std::string>& seen) {
  if (!seen.insert(vertex).second) return 0;
  for (const SourceInput& source : deployment.inputs.sources)
    if (source.source == vertex) return source.workload.value_decimals();
  const engine::VertexSpec& spec = deployment.job.vertex(vertex);
  if (engine::makes_counts(spec)) return 0;
  int most = 0;
  for (const std::string& input : spec.inputs) most = std::max(most, shown_decimals(deployment, input, seen));
  return most;
}

/// What was `seen` before has no window.
Duration last_window(const engine::JobSpec& job, const std::string& name, std::set<std::string>& seen) {
  if (!seen.insert(name).second) return 0_s;
  const auto vertex = ranges::find(job.vertices, name, &engine::VertexSpec::name);
  Duration last = engine::window_length(*vertex);
  for (const std::string& input : vertex->inputs)
    if (last == 0_s) last = last_window(job, input, seen);
  return last;
}

void note_sink_mode(const Deployment& deployment, const std::string& sink, oracle::OutputEvidence& output) {
  const engine::JobSpec& job = deployment.job;
  const engine::LogSinkSettings settings = engine::sink_settings(job.vertex(sink));
  output.rewrites = settings.mode != engine::SinkMode::kTransactional;
  output.latest_by_key = settings.primary_key == "key";
  output.dead_letters = ranges::any_of(job.vertices, engine::is_fallible);
  // A record that one attempt refused and the next accepted is written behind its successors.
  if ((output.rewrites || output.reprocessed != 0) && output.committed.size() > output.partition_ends.back())
    output.order = oracle::KeyOrder::kAny;
  // The same for a window that only a later attempt has, because another stateful operator saw another arrival order.
  if (output.rewrites && output.order == oracle::KeyOrder::kWindowEnds && keyed_operators_before(job, sink) > 1)
    output.order = oracle::KeyOrder::kAny;
  // judge_sink_rows() then checks the final rows.
  if (output.latest_by_key && output.order == oracle::KeyOrder::kAny && has_one_writer_per_key(deployment, sink))
    output.latest_by_key = false;
}

/// The columns of a committed row of `sink` whose folded value is `value`. Of a row that was only expected, the checks
/// have nothing but that hash.
std::string folded_columns(const Deployment& deployment, const std::string& sink, int64_t value) {
  const engine::Schema& schema = deployment.job.vertex(sink).schema;
  for (const auto& [id, partition] : deployment.whole.partitions)
    for (const ReadRun& run : partition.runs) {
      if (deployment.plan.topics[id.topic].vertex != sink || run.run.lane != engine::Lane::kResults) continue;
      for (const Record& row : run.span()) {
        if (engine::folded(row, run.run.width).value != value) continue;
        std::vector<std::string> cells;
        for (uint32_t i = 0; i < schema.width(); ++i) {
          const int64_t cell = engine::columns_of(row)[i];
          const engine::Column& column = schema.columns[i];
          cells.push_back(column.name + "=" +
                          (cell == engine::kNull                      ? "null"
                           : column.type == engine::ColumnType::kTime ? to_iso8601(cell)
                                                                      : engine::format_cell(column, cell)));
        }
        return fmt::format("({})", fmt::join(cells, ", "));
      }
    }
  return fmt::format("(columns with the hash {:016x})", static_cast<uint64_t>(value));
}

}  // namespace

std::string name_record(const Deployment& deployment, uint64_t fingerprint) {
  const uint64_t id = engine::id_of(fingerprint);
  for (const SourceInput& source : deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p) {
      const uint64_t number = id - engine::record_id(source.topic, p, 0);
      const uint64_t index = source.workload.index_of(p, number);
      if (index >= source.workload.count(p)) continue;
      const Record record = source.workload.at(p, index).record;
      return fmt::format("{}/{} record {} (key {}, value {})", source.source, p, number,
                         source.workload.key_text(record.key), source.workload.value_text(record.value));
    }
  return {};
}

std::optional<oracle::RecordPlace> place_of(const Deployment& deployment, uint64_t fingerprint) {
  constexpr uint64_t kIdsOfPartition = engine::record_id(0, 1, 0);
  const uint64_t id = engine::id_of(fingerprint);
  uint32_t number = 0;
  for (const SourceInput& source : deployment.inputs.sources) {
    const uint64_t in_topic = id - engine::record_id(source.topic, 0, 0);
    const uint64_t partition = in_topic / kIdsOfPartition;
    if (const auto p = static_cast<uint32_t>(partition); partition < source.workload.partitions())
      if (const uint64_t index = source.workload.index_of(p, in_topic % kIdsOfPartition);
          index < source.workload.count(p))
        return oracle::RecordPlace{number + p, index};
    number += source.workload.partitions();
  }
  return {};
}

std::function<std::string(uint64_t key)> key_names(const Deployment& deployment) {
  return [&deployment](uint64_t key) {
    std::string number = std::to_string(key);
    for (const SourceInput& source : deployment.inputs.sources)
      if (std::string text = source.workload.key_text(key); text != number) return text;
    const std::string_view text = engine::text_of(static_cast<int64_t>(key));
    return text.empty() ? number : std::string(text);
  };
}

std::function<std::string(int64_t value)> value_names(const Deployment& deployment, const std::string& vertex) {
  if (deployment.job.vertex(vertex).schema.width() != 0)
    return [&deployment, vertex](int64_t value) { return folded_columns(deployment, vertex, value); };
  std::set<std::string> seen;
  return [decimals = deployment.job.decimals, shown = shown_decimals(deployment, vertex, seen)](int64_t value) {
    return decimal_text(value, decimals, shown);
  };
}

Duration last_window_before(const engine::JobSpec& job, const std::string& sink) {
  std::set<std::string> seen;
  return last_window(job, sink, seen);
}

oracle::ReferenceOutput reference_of(const Deployment& deployment, const engine::JobSpec& job,
                                     const oracle::LateRecords& late, std::span<const oracle::ExtraInput> extra) {
  std::vector<oracle::InputPartition> input;
  for (const SourceInput& source : deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p)
      for (const ReadRun& run : read_of(deployment, {source.topic, p}).runs) {
        if (run.run.lane != engine::Lane::kResults) continue;
        if (run.in_memory())
          input.push_back({source.source, p, run.span()});
        else
          input.push_back(
              {source.source, p, {}, [&run](engine::Rows& buffer) { return run.view(buffer); }, run.run.count});
      }
  const oracle::RecordedSchedule schedule(deployment.arrivals);
  return oracle::evaluate(job, input, late, {.schedule = &schedule, .extra = extra});
}

oracle::ReferenceOutput evaluate_run(const Deployment& deployment, const engine::JobSpec& job) {
  return reference_of(deployment, job, find_late_records(deployment, Replays(deployment, 0)), {});
}

Gathered pair_outputs(const Deployment& deployment, oracle::ReferenceOutput reference) {
  Gathered gathered;
  gathered.name_record = [&deployment](uint64_t fingerprint) { return name_record(deployment, fingerprint); };
  gathered.windows = std::move(reference.windows);
  gathered.claims = std::move(reference.claims);
  for (const auto& [name, records] : reference.truncated)
    gathered.notes.push_back(
        {"flat-map-limit",
         fmt::format("The flat_map '{}' cut the output of {} record{} to the limit of {} copies each.", name, records,
                     records == 1 ? "" : "s", engine::FlatMapSettings::kMaxCopies)});
  for (const engine::TopicPlan& topic : deployment.plan.topics) {
    if (topic.input) continue;
    oracle::OutputEvidence& output = gathered.outputs[topic.vertex];
    const size_t rows = reference.sinks.at(topic.vertex).size() + reference.late.at(topic.vertex).size();
    output.expected.reserve(rows);
    for (const Record& record : reference.sinks.at(topic.vertex)) output.expected.push_back(row_of(record, false));
    reference.sinks.erase(topic.vertex);
    output.committed.reserve(rows);
    for (const Record& record : reference.late.at(topic.vertex)) output.expected.push_back(row_of(record, true));
    for (uint32_t p = 0; p < topic.partitions; ++p) {
      for (const Record& record : read_of(deployment, {topic.topic, p}).results())
        output.committed.push_back(row_of(record, false));
      output.partition_ends.push_back(output.committed.size());
    }
    gathered.totals.output_records += output.committed.size();
    for (uint32_t p = 0; p < topic.partitions; ++p)
      for (const Record& record : read_of(deployment, {topic.topic, p}).late())
        output.committed.push_back(row_of(record, true));
    output.follows_arrivals = follows_arrivals(deployment, topic.vertex);
    output.name_record = gathered.name_record;
    output.name_key = key_names(deployment);
    output.name_value = value_names(deployment, topic.vertex);
    output.guarantee = judged_guarantee(*deployment.scenario);
    // A table holds each result once, however often it was written.
    if (output.guarantee == oracle::Guarantee::kExactlyOnce &&
        engine::sink_settings(deployment.job.vertex(topic.vertex)).mode == engine::SinkMode::kUpsert)
      output.guarantee = oracle::Guarantee::kUpsert;
    output.place_of = [&deployment](uint64_t fingerprint) { return place_of(deployment, fingerprint); };
  }
  const OutputCounts counts = count_output(deployment);
  gathered.totals.late_records = counts.late;
  gathered.totals.dead_letters = counts.dead_letters;
  gathered.totals.sizes = expected_sizes(deployment);
  return gathered;
}

Gathered gather(const Deployment& deployment, uint64_t checkpoint) {
  const engine::JobSpec& job = deployment.job;
  const Replays replays(deployment, checkpoint);
  const oracle::Guarantee guarantee = judged_guarantee(*deployment.scenario);
  const bool allows_reprocessing = guarantee == oracle::Guarantee::kAtLeastOnce ||
                                   (guarantee == oracle::Guarantee::kUpsert &&
                                    claimed_guarantee(*deployment.scenario) == oracle::Guarantee::kUpsert);
  const oracle::LateRecords late = find_late_records(deployment, replays);
  oracle::ReferenceOutput reference = reference_of(
      deployment, job, late, allows_reprocessing ? replays.extra_input() : std::span<const oracle::ExtraInput>());
  std::vector<LateEvidence> verdicts;
  if (!reference.claims.empty())
    verdicts = claim_evidence(deployment, reference, input_logs(deployment));
  else if (reference.windows.causes.empty() && ranges::any_of(late, [](const auto& of) { return !of.second.empty(); }))
    verdicts = late_evidence(deployment, late, input_logs(deployment));
  Gathered gathered = pair_outputs(deployment, std::move(reference));
  gathered.late = std::move(verdicts);
  gathered.refused = late;
  std::set<uint64_t> refused;
  for (const LateEvidence& one : gathered.late) {
    if (one.of_input) refused.insert(one.fingerprint);
    if (one.watermark_ns < one.window_end_ns) continue;  // as for the first record of an added partition
    gathered.totals.late_by = std::max(gathered.totals.late_by, Duration{one.watermark_ns - one.window_end_ns + 1});
  }
  gathered.totals.late_inputs = refused.size();
  for (auto& [sink, output] : gathered.outputs) {
    if (allows_reprocessing) output.reprocessed = replays.reprocessed_before(sink);
    output.order = key_order_of(job, deployment.plan, sink);
    note_sink_mode(deployment, sink, output);
  }
  return gathered;
}

ptrdiff_t keyed_operators_before(const engine::JobSpec& job, const std::string& sink) {
  return ranges::count_if(oracle::ways_to(job, sink), [&](const auto& upstream) {
    return engine::type_of_vertex(job.vertex(upstream.first)).keyed;
  });
}

}  // namespace wavetank::adapter
