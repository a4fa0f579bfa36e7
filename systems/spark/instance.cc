// One run of Spark on the shared log.
#include "systems/pipeline/run/instance.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "engine/checksums.h"
#include "engine/operators/keyed_types.h"
#include "engine/operators/log_sink.h"
#include "engine/spark/events.h"
#include "engine/spark/file_store.h"
#include "systems/pipeline/checks/gathering.h"
#include "systems/spark/invariants.h"
#include "systems/spark/query_history.h"
#include "systems/spark/system.h"

namespace wavetank::spark {
namespace {

/// The limit on a batch is given in real records, like the workload's rate.
Config in_simulated_records(Config config, uint32_t weight) {
  uint64_t& limit = config.max_offsets_per_trigger;
  if (limit != 0) limit = (limit - 1) / weight + 1;
  return config;
}

Application application_of(const pipeline::Deployment& deployment, const Roster& roster, const Config& config,
                           StateWitness* witness) {
  const engine::EngineConfig& shared = pipeline::engine_of(*deployment.scenario);
  return {.config = in_simulated_records(config, shared.weight.record),
          .stages = make_stages(deployment.job, config.shuffle.partitions),
          .layout = deployment.layout,
          .coordinators = roster.nodes_of("coordinator"),
          .workers = roster.nodes_of("worker"),
          .stores = roster.nodes_of("store"),
          .cores = pipeline::machines_of(*deployment.scenario).workers.cores,
          .costs = shared.costs,
          .weight = shared.weight,
          .request = shared.request,
          .witness = witness};
}

std::vector<uint32_t> partition_units(const Stages& stages) {
  std::vector<uint32_t> units;
  for (const Source& source : stages.sources)
    for (uint32_t p = 0; p < source.partitions; ++p) units.push_back(pipeline::partition_unit({source.topic, p}));
  return units;
}

/// How many committed rows are not expected; unless `may_repeat`, further copies of an expected row count too.
uint64_t surplus_rows(const oracle::OutputEvidence& output, bool may_repeat) {
  const auto sorted = [](const std::vector<oracle::OutputRow>& rows) {
    std::vector<std::tuple<uint64_t, int64_t, int64_t, uint64_t>> contents;
    for (const oracle::OutputRow& row : rows) contents.emplace_back(row.key, row.time_ns, row.value, row.fingerprint);
    std::ranges::sort(contents);
    return contents;
  };
  const auto expected = sorted(output.expected);
  auto committed = sorted(output.committed);
  if (may_repeat) committed.erase(std::unique(committed.begin(), committed.end()), committed.end());
  decltype(committed) surplus;
  std::ranges::set_difference(committed, expected, std::back_inserter(surplus));
  return surplus.size();
}

class SparkInstance final : public pipeline::StreamInstance {
 public:
  SparkInstance(Run& run, const Config& config)
      : StreamInstance(run),
        state_witness_{&witness(), {}},
        application_(application_of(deployment(), roster(), config, &state_witness_)),
        history_(application_, partition_units(application_.stages)) {}

  /// Without a trigger interval, the batches of two runs do not end at the same times.
  void adjust(faults::RecoveryOptions& options) const override {
    StreamInstance::adjust(options);
    options.slack = std::max(options.slack, application_.config.batch_overhead * 2 + 100_ms);
  }

  void describe(Details& details) const override { history_.describe(details); }

  std::string event_text(const Event& event) const override {
    constexpr std::string_view kLosses[] = {"it exited", "its connection broke", "its heartbeats stopped"};
    constexpr std::string_view kOutcomes[] = {"",
                                              "its executor was lost",
                                              "a shuffle fetch failed",
                                              "the source failed",
                                              "the state store failed",
                                              "the sink failed"};
    const auto [first, second, third, fourth, fifth] = event.values;
    const auto node = [&](int64_t id) { return roster().nodes.at(static_cast<size_t>(id)).name; };
    const auto task = [&](int64_t unit) { return application_.stages.name_of(static_cast<uint32_t>(unit)); };
    if (kExecutorRegistered.matches(event)) return fmt::format("executor {} registered on {}", second, node(first));
    if (kExecutorLost.matches(event))
      return fmt::format("executor {} on {} lost: {}", second, node(first), kLosses[third]);
    if (kQueryStarted.matches(event))
      return fmt::format("query started at batch {}{}", first, second != 0 ? ", which it repeats" : "");
    if (kQueryFailed.matches(event)) return fmt::format("query failed in batch {}: {}", first, failure_text(second));
    if (kTaskAttemptFailed.matches(event))
      return fmt::format("task {} failed in batch {}: {}", task(second), first, kOutcomes[third]);
    if (kStageFailed.matches(event)) return fmt::format("batch {} lost the shuffle files of {}", first, node(third));
    if (kStateLoading.matches(event)) return fmt::format("task {} loads state version {}", task(first), second);
    if (kStateLoaded.matches(event))
      return fmt::format("task {} loaded state version {}: {} deltas, {} bytes", task(first), second, third, fourth);
    if (kSinkSkipped.matches(event))
      return fmt::format("the sink already has batch {} of task {}: {} rows ignored", first, task(second), third);
    return {};
  }

 private:
  std::unique_ptr<Actor> boot_engine(const NodePlace& node) override {
    if (node.role == "store") return engine::behind_checksums(make_file_store());
    return engine::behind_checksums(node.role == "worker" ? make_executor(application_) : make_driver(application_));
  }

  void follow(const Event& event, std::vector<Milestone>& out) override { history_.follow(event, out); }

  std::string missing(wavetank::Stage stage) override {
    if (history_.finished()) return {};
    if (std::string reason = history_.standstill(); !reason.empty()) return reason;
    if (const uint64_t rows = history_.committed_rows(); rows < input_records())
      return fmt::format("committed batches cover {} of {} records", rows, input_records());
    return stage == wavetank::Stage::kDrain ? "the last batch has not been committed" : "";
  }

  std::vector<NamedInvariant> engine_invariants() override {
    WatermarkEvidence evidence{.complete = deployment().whole.complete()};
    for (const Source& source : application_.stages.sources)
      for (uint32_t p = 0; p < source.partitions && evidence.complete; ++p) {
        std::vector<InputRun>& runs = evidence.input.emplace_back();
        for (const pipeline::ReadRun& read : deployment().whole.partitions.at({source.topic, p}).runs)
          runs.push_back({read.run.offset, read.span()});
      }
    for (const engine::TaskAttempt::NotedRows* late : witness().surviving().late)
      evidence.dropped.push_back({late->vertex, late->rows});
    return make_invariants(application_, std::move(evidence));
  }

  void annotate(const pipeline::Gathered* gathered, scenarios::RunResult& result) override {
    result.counts.reread_records = history_.reread_rows();
    result.counts.restarts = history_.restarts();
    if (result.counts.late_records != 0)
      result.caveats.emplace_back(
          "Spark drops late rows, and has no side output for them. Its watermark follows the fastest partition.");
    for (const engine::VertexSpec& vertex : deployment().job.vertices)
      if (vertex.type == "deduplicate" && engine::settings_from<engine::DeduplicateSettings>(vertex).within != 0_s)
        result.caveats.push_back(fmt::format(
            "{} also emits rows that are behind the watermark. Spark's dropDuplicatesWithinWatermark drops them.",
            vertex.name));
    for (Finding& finding : result.findings) {
      if (finding.invariant == "exactly-once") explain_duplicates(finding);
      if (finding.invariant == "upsert") explain_overwrites(finding);
      if (finding.invariant == "at-least-once" && gathered != nullptr) reject_surplus(*gathered, finding);
    }
    if (history_.gave_up()) result.findings.push_back(stopped_query());
  }

  Finding stopped_query() const {
    return {
        .invariant = "convergence",
        .sentence = "After the faults have ended, the query runs and processes all input.",
        .verdict = Verdict::kViolated,
        .summary = history_.standstill(),
        .violations = 1,
        .setting = "spark.supervise",
        .advice = "Spark does not restart a failed query. Run the driver under a supervisor (spark.supervise: true)."};
  }

  void explain_overwrites(Finding& finding) const {
    if (finding.verdict != Verdict::kViolated || !history_.abandoned_tasks()) return;
    for (const engine::VertexSpec& vertex : deployment().job.vertices)
      if (vertex.kind == engine::VertexKind::kSink && engine::sink_settings(vertex).primary_key == "key") {
        finding.setting = fmt::format("job.sinks.{}.primary_key", vertex.name);
        finding.advice = fmt::format(
            "Nothing fences a task that the driver has declared lost, so its writes can replace those of a later "
            "batch. Set "
            "{}: key_and_time, or let the merge keep the newer row.",
            finding.setting);
      }
  }

  const engine::VertexSpec& vertex_named(const std::string& name) const {
    return *std::ranges::find(deployment().job.vertices, name, &engine::VertexSpec::name);
  }

  /// Spark's state is exact, so a repeated batch writes the same rows again, and only to sinks that are not idempotent.
  void reject_surplus(const pipeline::Gathered& gathered, Finding& finding) const {
    if (finding.verdict == Verdict::kViolated) return;
    for (const auto& [sink, output] : gathered.outputs)
      if (const uint64_t rows = surplus_rows(output, !engine::is_transactional(vertex_named(sink))); rows != 0) {
        finding.verdict = Verdict::kViolated;
        finding.violations += rows;
        finding.summary = fmt::format("{} has {} rows that no repeated batch explains", sink, rows);
        finding.witnesses.push_back(finding.summary);
      }
  }

  void explain_duplicates(Finding& finding) const {
    if (finding.verdict != Verdict::kViolated || finding.lost != 0 || finding.doubled == 0) return;
    for (const engine::VertexSpec& vertex : deployment().job.vertices)
      if (vertex.kind == engine::VertexKind::kSink && !engine::is_transactional(vertex)) {
        finding.setting = fmt::format("job.sinks.{}.mode", vertex.name);
        finding.advice = fmt::format(
            "Spark runs an unfinished batch or task again, and its Kafka sink writes those rows twice. Use a sink that "
            "is idempotent by batch number ({}: transactional), or remove duplicates downstream.",
            finding.setting);
      }
  }

  StateWitness state_witness_;
  Application application_;
  QueryHistory history_;
};

}  // namespace

std::unique_ptr<Instance> make_instance(Run& run, const Config& config) {
  return std::make_unique<SparkInstance>(run, config);
}

}  // namespace wavetank::spark
