// One run of Spark on the shared log.

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "engine/checksums.h"
#include "engine/operators/keyed_types.h"
#include "engine/operators/log_sink.h"
#include "engine/spark/events.h"
#include "engine/spark/file_store.h"
#include "scenarios/run/spontaneous_failures.h"
#include "systems/pipeline/checks/gathering.h"
#include "systems/pipeline/run/pipeline_run.h"
#include "systems/spark/caveats.h"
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
    for (uint32_t p = 0; p < source.partitions; ++p) units.push_back(pipeline::input_unit({source.topic, p}));
  return units;
}

class SparkEngine final : public pipeline::StreamEngine {
 public:
  SparkEngine(pipeline::PipelineContext& context, const Config& config)
      : StreamEngine(context),
        state_witness_{&witness(), {}},
        application_(application_of(deployment(), roster(), config, &state_witness_)),
        history_(application_, partition_units(application_.stages)),
        failures_(context.simulation, config.network_timeout + config.timeout_check_interval + config.storage_timeout +
                                          config.driver_timeout) {}

  /// Without a trigger interval, the batches of two runs do not end at the same times.
  void adjust(faults::RecoveryOptions& options) const override {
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
  std::unique_ptr<Actor> boot(const NodePlace& node) override {
    if (node.role == "store") return engine::behind_checksums(make_file_store());
    return engine::behind_checksums(node.role == "worker" ? make_executor(application_) : make_driver(application_));
  }

  void translate(const Event& event, std::vector<Milestone>& out) override {
    history_.follow(event, out);
    if (kExecutorLost.matches(event))
      failures_.add(event.at, {event_text(event),
                               {"spark.network_timeout",
                                "An executor's heartbeats took too long. Raise spark.network_timeout."}});
    else if (kQueryFailed.matches(event) || kTaskAttemptFailed.matches(event))
      failures_.add(event.at, {event_text(event),
                               {"spark.storage_timeout",
                                "A read or write took too long. Raise spark.storage_timeout for the checkpoint "
                                "storage, or engine.request.delivery_timeout for the brokers."}});
  }

  std::string missing(wavetank::Stage stage) override {
    if (history_.finished()) return {};
    if (std::string reason = history_.standstill(); !reason.empty()) return reason;
    if (const uint64_t rows = history_.committed_rows(); rows < input_records())
      return fmt::format("committed batches cover {} of {} records", rows, input_records());
    return stage == wavetank::Stage::kDrain ? "the last batch has not been committed" : "";
  }

  std::vector<NamedInvariant> invariants(const pipeline::ReadBack& /*run*/) override {
    WatermarkEvidence evidence{.complete = deployment().whole.complete()};
    for (const Source& source : application_.stages.sources)
      for (uint32_t p = 0; p < source.partitions && evidence.complete; ++p) {
        std::vector<InputRun>& runs = evidence.input.emplace_back();
        for (const pipeline::ReadRun& read : deployment().whole.partitions.at({source.topic, p}).runs)
          runs.push_back({read.run.offset, read.span()});
      }
    for (const engine::TaskAttempt::NotedRows* late : witness().surviving().late)
      evidence.dropped.push_back({late->vertex, late->rows});
    std::vector<NamedInvariant> all = make_invariants(application_, std::move(evidence));
    all.push_back(failures_.invariant());
    return all;
  }

  void report(const pipeline::ReadBack& /*run*/, std::span<const Finding> /*findings*/,
              scenarios::RunReport& out) override {
    out.counts.reread_records = history_.reread_rows();
    out.counts.restarts = history_.restarts();
    if (out.counts.late_records != 0)
      out.caveats.emplace_back(
          "Spark drops late rows, and has no side output for them. Its watermark follows the fastest partition.");
    add_operator_caveats(deployment(), !out.counts.unread, out.details);
  }

  /// Spark's state is exact, so a repeated batch writes the same rows again.
  std::unique_ptr<pipeline::OutputModel> output_model(const pipeline::ReadBack& run) override {
    if (!run.finished) return nullptr;
    return pipeline::reference_model(deployment(), pipeline::gather_witnessed(deployment(), witness()),
                                     pipeline::ReplayedRows::kOfExactState);
  }

  std::optional<Cause> explain(const Finding& violation) const override {
    if (std::optional<Cause> cause = failures_.explain(violation)) return cause;
    if (violation.invariant == "exactly-once" && violation.lost == 0 && violation.doubled != 0)
      return explain_duplicates();
    if (violation.invariant == "upsert" && history_.abandoned_tasks()) return explain_overwrites();
    if (violation.invariant != "convergence" || !history_.gave_up()) return {};
    return Cause{
        .setting = "spark.supervise",
        .advice = "Spark does not restart a failed query. Run the driver under a supervisor (spark.supervise: true).",
        .symptom = history_.standstill()};
  }

  std::optional<Cause> explain_overwrites() const {
    for (const engine::VertexSpec& vertex : deployment().job.vertices) {
      if (vertex.kind != engine::VertexKind::kSink || engine::sink_settings(vertex).primary_key != "key") continue;
      const std::string setting = fmt::format("job.sinks.{}.primary_key", vertex.name);
      return Cause{setting,
                   fmt::format("Nothing fences a task that the driver has declared lost, so its writes can replace "
                               "those of a later batch. Set {}: key_and_time, or let the merge keep the newer row.",
                               setting)};
    }
    return {};
  }

  std::optional<Cause> explain_duplicates() const {
    for (const engine::VertexSpec& vertex : deployment().job.vertices) {
      if (vertex.kind != engine::VertexKind::kSink || engine::is_transactional(vertex)) continue;
      const std::string setting = fmt::format("job.sinks.{}.mode", vertex.name);
      return Cause{
          setting,
          fmt::format("Spark runs an unfinished batch or task again, and its Kafka sink writes those rows twice. Use a "
                      "sink that is idempotent by batch number ({}: transactional), or remove duplicates downstream.",
                      setting)};
    }
    return {};
  }

  StateWitness state_witness_;
  Application application_;
  QueryHistory history_;
  scenarios::SpontaneousFailures failures_;
};

}  // namespace

std::unique_ptr<Instance> make_instance(Run& run, const Config& config) {
  return pipeline::deploy_pipeline<SparkEngine>(run, config);
}

}  // namespace wavetank::spark
