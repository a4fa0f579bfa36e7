// Each rests on a lower bound, so that no job that might work is blamed.
#include "engine/flink/adapter/run/listed_hazards.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "base/ranges.h"
#include "base/text.h"
#include "engine/common/adapter/scale/busy.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/model/operators/registry.h"
#include "engine/flink/adapter/spec/hazard_names.h"
#include "faults/pods.h"
#include "harness/reader/roster.h"

namespace wavetank::flink {
namespace {

using harness::Hazard;

Hazard listed_hazard(const DifferenceName& name, std::string text, std::string remedy, std::string_view keys) {
  return {.name = std::string(name.name),
          .text = std::move(text),
          .remedy = std::move(remedy),
          .only_listed = true,
          .keys = words_of(keys)};
}

/// From the loss of a node until a process of `role` runs again.
Duration downtime_of(std::string_view role, const harness::Scenario& scenario) {
  for (const Role& each : harness::roster_of(scenario).roles)
    if (each.name == role && each.pod) return faults::node_loss_downtime(*each.pod);
  return 0_s;
}

bool has_lone_job_manager(const harness::Scenario& scenario) {
  return adapter::engine_of(scenario).kubernetes.used() && adapter::machines_of(scenario).coordinators == 1 &&
         !ranges::contains(scenario.guessed, "cluster.coordinators");
}

std::optional<Hazard> without_standby(const harness::Scenario& scenario) {
  if (!has_lone_job_manager(scenario)) return {};
  Hazard hazard =
      listed_hazard(kFlinkNoStandby,
                    fmt::format("There is no standby JobManager, so the loss of its node stops the job for over {}.",
                                for_people(downtime_of("coordinator", scenario))),
                    adapter::pipeline_of(scenario).flink_high_availability == "disabled"
                        ? "Enable high availability, and set `jobManager.replicas: 2`."
                        : "Set `jobManager.replicas: 2`.",
                    "cluster.coordinators spec.jobManager.replicas kubernetes.jobmanager.replicas");
  hazard.failure = "silent-coordinator";
  return hazard;
}

/// The other strategies forget earlier failures.
std::optional<Hazard> without_restarts(const harness::Scenario& scenario) {
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  const bool never = config.restart.strategy == "none";
  if (config.kubernetes.restart_failed ||
      (!never && (config.restart.strategy != "fixed" || config.restart.attempts == 0)))
    return {};
  return listed_hazard(kFlinkNoRestart,
                       never ? "There is no restart strategy, so the first failure ends the job."
                             : fmt::format("The strategy fixed-delay never resets its count, so failure number {} ends "
                                           "the job, however long it has run.",
                                           uint64_t{config.restart.attempts} + 1),
                       "Set `restart-strategy.type: exponential-delay`.",
                       "engine.restart.strategy engine.restart.attempts restart-strategy restart-strategy.type "
                       "restart-strategy.fixed-delay.attempts kubernetes.operator.job.restart.failed");
}

/// A transaction is an interval old when its checkpoint completes, and a failure just then delays its commit.
std::optional<Hazard> expiring_transactions(const harness::Scenario& scenario) {
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  if (config.transaction_renewal || !engine::has_kafka_transactions(adapter::job_of(scenario).vertices)) return {};
  const Duration outage =
      std::max(config.kubernetes.used() ? downtime_of("worker", scenario) : config.heartbeat.timeout,
               has_lone_job_manager(scenario) ? downtime_of("coordinator", scenario) : 0_s);
  const Duration interval = std::max(config.checkpoint.interval, config.checkpoint.min_pause);
  // Brokers allow no longer timeout by default, so only a stated one can be longer.
  const bool is_stated = ranges::count(scenario.stated, "engine.transaction_timeout") != 0;
  const Duration timeout = is_stated ? config.transaction_timeout : std::min(config.transaction_timeout, 15_min);
  if (interval + outage <= timeout) return {};
  return listed_hazard(
      kFlinkTransactionTimeout,
      fmt::format("The loss of a node can lose output: transactions expire after {}, but one stays open for {} between "
                  "checkpoints, and the outage lasts at least {}.",
                  for_people(timeout), for_people(interval), for_people(outage)),
      "Raise the sink's transaction.timeout.ms, and transaction.max.timeout.ms on the brokers.",
      "engine.transaction_timeout *transaction.timeout.ms *checkpoint*.interval *checkpoint*.min?pause "
      "*heartbeat.timeout *tolerationSeconds engine.kubernetes.* cluster.coordinators *anager.replicas "
      "*sink.delivery-guarantee job.sinks.*.mode");
}

std::optional<Hazard> plain_sink(const harness::Scenario& scenario) {
  if (adapter::expected_output(scenario).guarantee != GuaranteeSetting::kExactlyOnce) return {};
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).vertices)
    if (vertex.kind == engine::VertexKind::kSink && engine::sink_settings(vertex).mode == engine::SinkMode::kPlain)
      return listed_hazard(
          kFlinkPlainSink,
          fmt::format("The scenario expects exactly-once output, but the sink '{}' repeats results after a restart.",
                      vertex.name),
          "Give the sink the delivery guarantee `exactly-once` (`mode: transactional`).",
          "job.sinks.*.mode *sink.delivery-guarantee *sink.semantic");
  return {};
}

std::optional<Hazard> overload(const harness::Scenario& scenario) {
  const adapter::PipelineSpec& spec = adapter::pipeline_of(scenario);
  if (spec.job.busy.ppb == 0 || spec.flink_autoscaler_window != 0_s || !spec.rescale.empty()) return {};
  const double load = adapter::cpu_load_of(scenario).value_or(0);
  // The cost of a record is rounded down, so twice 50 % is a little less than all.
  if (load < 0.995) return {};
  return listed_hazard(kFlinkOverload,
                       fmt::format("The job needs {:.0f} % of its CPU, so it never catches up.", 100 * load),
                       "Add slots or CPU, or correct job.busy.",
                       fmt::format("{} spec.taskManager.*.cpu kubernetes.taskmanager.cpu*", kSizeKeys));
}

}  // namespace

bool has_keyed_state(const harness::Scenario& scenario) {
  return ranges::any_of(adapter::job_of(scenario).vertices,
                        [](const engine::VertexSpec& vertex) { return engine::type_of_vertex(vertex).keyed; });
}

std::vector<Hazard> listed_hazards(const harness::Scenario& scenario) {
  std::vector<Hazard> hazards = scenario.linked_hazards;
  for (const auto find : {overload, without_restarts, expiring_transactions, without_standby, plain_sink})
    if (std::optional<Hazard> hazard = find(scenario)) hazards.push_back(std::move(*hazard));
  return hazards;
}

}  // namespace wavetank::flink
