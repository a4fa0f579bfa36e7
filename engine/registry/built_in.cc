// Completes the declared systems with their adviser, and with what each needs to know of the others.
#include "engine/registry/built_in.h"

#include <deque>
#include <memory>

#include "engine/common/adapter/advice/adviser.h"
#include "engine/common/adapter/spec/traits.h"
#include "engine/common/fidelity.h"

namespace wavetank::registry {
namespace {

/// The keys that most users need, in the order in which `explain` and the reference list them.
constexpr std::string_view kCommonKeys[] = {
    // The scenario and its cluster
    "version", "name", "system", "assume", "extends", "settings_from", "scale", "cluster.workers.count",
    "cluster.workers.slots", "cluster.brokers",
    // The job and its input
    "job.sources.NAME.partitions", "job.sources.NAME.out_of_order", "job.operators.NAME.from",
    "job.operators.NAME.parallelism", "job.operators.NAME.window.tumbling", "job.sinks.NAME.from",
    "job.sinks.NAME.mode", "job.state", "job.busy", "workload.rate", "workload.duration", "workload.record_size",
    "workload.keys.count", "workload.file",
    // Faults and expectations
    "faults[].at", "faults[].phase", "faults[].on", "faults[].for", "faults[].restart_after", "faults[].kill",
    "faults[].power_off", "faults[].pause", "faults[].partition", "faults[].rolling_deploy", "failures.mtbf",
    "expect.guarantee", "expect.recovery_time.max", "expect.latency.p99", "expect.output_gap", "expect.accept",
    // The settings of each system that most affect its guarantee and its recovery
    "engine.profile", "engine.checkpoint.interval", "engine.checkpoint.timeout", "engine.checkpoint.incremental",
    "engine.heartbeat.timeout", "engine.restart.strategy", "engine.startup.process", "engine.transaction_timeout",
    "streams.processing_guarantee", "streams.commit_interval", "streams.standbys", "streams.session_timeout",
    "consumer.client", "consumer.commit", "consumer.session_timeout", "consumer.max_poll_interval", "spark.trigger",
    "spark.max_offsets_per_trigger", "storm.message_timeout", "celery.acks_late", "celery.task.duration",
    "celery.broker.transport"};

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
