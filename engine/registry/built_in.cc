// Completes the declared systems with their adviser, and with what each needs to know of the others.
#include "engine/registry/built_in.h"

#include <deque>
#include <memory>

#include "engine/common/adapter/advice/adviser.h"
#include "engine/common/adapter/spec/traits.h"
#include "engine/common/fidelity.h"

namespace wavetank::registry {
namespace {

/// The keys of docs/model/scenarios.md, in the order in which `explain`, the schema and the reference lead with them.
constexpr std::string_view kCommonKeys[] = {
    // The top level
    "version", "name", "system", "extends", "flink_version", "flink_high_availability", "flink_state_backend",
    "settings_from",
    // The input
    "workload.rate", "workload.duration", "workload.record_size", "workload.keys.count", "workload.keys.skew",
    "workload.out_of_order", "workload.columns", "workload.file", "workload.key", "workload.time", "workload.value",
    // The job
    "job.state", "job.busy", "job.sources.NAME.partitions", "job.sources.NAME.parallelism",
    "job.sources.NAME.out_of_order", "job.sources.NAME.idle_timeout", "job.operators.NAME.from",
    "job.operators.NAME.filter", "job.operators.NAME.compute", "job.operators.NAME.key_by", "job.operators.NAME.window",
    "job.operators.NAME.sliding_window", "job.operators.NAME.session_window", "job.operators.NAME.running_aggregate",
    "job.operators.NAME.deduplicate", "job.operators.NAME.interval_join", "job.operators.NAME.lookup",
    "job.sinks.NAME.from", "job.sinks.NAME.mode", "job.sinks.NAME.connector",
    // The cluster
    "cluster.workers.count", "cluster.workers.slots", "cluster.workers.cores", "cluster.coordinators",
    "cluster.brokers", "cluster.replicas", "cluster.object_store.per_client",
    // Flink's settings
    "engine.checkpoint.interval", "engine.checkpoint.timeout", "engine.checkpoint.incremental", "engine.protocol",
    "engine.heartbeat.timeout", "engine.restart.strategy", "engine.restart.attempts", "engine.transaction_timeout",
    "engine.kubernetes.mode", "engine.kubernetes.upgrade_mode", "engine.kubernetes.pod_start",
    // Faults
    "faults[].at", "faults[].every", "faults[].for", "faults[].phase", "faults[].crash", "faults[].power_off",
    "faults[].pause", "faults[].partition", "faults[].delay", "faults[].resend", "faults[].surge", "faults[].deploy",
    // Expectations
    "expect.exactly_once", "expect.at_least_once", "expect.at_most_once", "expect.guarantee", "expect.recovery_time",
    "expect.output_gap", "expect.latency", "expect.late", "expect.converge_within",
    // The settings of the other systems
    "streams.processing_guarantee", "streams.commit_interval", "streams.session_timeout", "streams.standbys",
    "consumer.client", "consumer.commit", "consumer.session_timeout", "consumer.startup", "spark.trigger",
    "storm.acking", "storm.message_timeout", "storm.worker.startup", "celery.acks_late", "celery.reject_on_worker_lost",
    "celery.confirm_publish", "celery.task.duration", "celery.task.idempotency_key", "pulsar.ensemble_size",
    "pulsar.write_quorum", "pulsar.ack_quorum", "client.session_timeout", "client.fencing"};

std::vector<adapter::OwnedSection> stream_sections() {
  std::vector<adapter::OwnedSection> sections;
  for (const SystemKind& kind : declared_systems())
    if (const adapter::StreamTraits& stream = adapter::traits_of(kind).stream;
        !stream.section.empty() && !stream.owns_engine_section())
      sections.push_back({stream.section, kind.name});
  return sections;
}

}  // namespace

std::span<const SystemKind> built_in_systems() {
  static std::deque<adapter::Traits> traits;
  static const std::unique_ptr<harness::Adviser> kAdviser = adapter::make_built_in_adviser(kCommonKeys);
  static const std::vector<SystemKind> kSystems = [] {
    std::vector<SystemKind> kinds(declared_systems().begin(), declared_systems().end());
    for (SystemKind& kind : kinds) {
      traits.push_back(adapter::traits_of(kind));
      traits.back().stream.all_sections = stream_sections();
      kind.traits = &traits.back();
      kind.fidelity = fidelity_text(kind.name);
      kind.adviser = kAdviser.get();
    }
    return kinds;
  }();
  return kSystems;
}

}  // namespace wavetank::registry
