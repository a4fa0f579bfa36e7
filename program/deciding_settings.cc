// The settings that decide when output is committed, when a failure is noticed, and how soon work resumes.
#include "program/deciding_settings.h"

#include <fmt/format.h>

#include <algorithm>

#include "program/compared_systems.h"
#include "systems/advice/settings.h"
#include "systems/pipeline/system.h"

namespace wavetank::cli {
namespace {

struct DecidingKey {
  std::string_view system;
  std::string_view key;
  std::string_view assumed = {};  ///< why its default is not the real system's
  std::string_view zero = {};     ///< the meaning of 0
};

constexpr DecidingKey kDecidingKeys[] = {
    {"barrier", "engine.checkpoint.interval", "Flink has no default"},
    {"barrier", "engine.heartbeat.interval"},
    {"barrier", "engine.heartbeat.timeout"},
    {"barrier", "engine.startup.process"},
    {"kafka-streams", "streams.commit_interval", "", "30s"},
    {"kafka-streams", "streams.session_timeout"},
    {"kafka-streams", "streams.standbys"},
    {"kafka-streams", "streams.startup.process", "a real process takes longer"},
    {"kafka-consumer", "consumer.session_timeout"},
    {"kafka-consumer", "consumer.max_poll_interval"},
    {"spark", "spark.trigger", "", "0s (batches run back to back)"},
    {"spark", "spark.network_timeout"},
    {"spark", "spark.batch_overhead", "an estimate"},
    {"spark", "spark.startup.executor", "an estimate"},
    {"storm", "storm.message_timeout"},
    {"storm", "storm.max_spout_pending", "", "unlimited"},
    {"storm", "storm.nimbus.task_timeout"},
    {"storm", "storm.worker.startup", "a real process takes longer"},
    {"active-replicas", "replicas.copies"},
    {"active-replicas", "replicas.round_interval"},
    {"celery", "celery.acks_late"},
    {"celery", "celery.reject_on_worker_lost"},
    {"celery", "celery.prefetch_multiplier"},
};

}  // namespace

std::vector<std::string> deciding_settings(const scenarios::Scenario& scenario,
                                           const std::vector<std::string>& overrides) {
  const systems::ScenarioSettings settings(scenario);
  const scenarios::Scenario unchanged(scenario.system.kind());
  const systems::ScenarioSettings defaults(unchanged);
  std::vector<std::string> lines;
  for (const auto& [system, key, assumed, zero] : kDecidingKeys) {
    if (system != settings.system()) continue;
    const std::string real = settings.real_name(key);
    std::string value = settings.text(key);
    const bool given = value != defaults.text(key) || is_given(scenario, overrides, key) ||
                       (!real.empty() && is_given(scenario, overrides, real));
    if (!zero.empty() && (value == "0" || value == "0s"))
      value = settings.text("streams.processing_guarantee") == "exactly_once_v2" ? "100ms" : zero;
    if (!given && !assumed.empty() && (system != "barrier" || settings.is_flink()))
      value += fmt::format(" (assumed; {})", assumed);
    lines.push_back(fmt::format("{}: {}", real.empty() ? key : real, value));
  }
  return lines;
}

std::string transactional_sink(const scenarios::Scenario& scenario) {
  const auto* const system = dynamic_cast<const pipeline::PipelineSystem*>(scenario.system.get());
  if (system == nullptr || std::ranges::none_of(system->pipeline.job.vertices, [](const engine::VertexSpec& vertex) {
        const std::string mode = systems::given_value(vertex.settings, "mode");
        return vertex.kind == engine::VertexKind::kSink && (mode.empty() || mode == "transactional");
      }))
    return {};
  const systems::ScenarioSettings settings(scenario);
  if (settings.system() == "spark") return "a table such as Delta Lake (Spark cannot write to Kafka exactly once)";
  if (settings.system() == "storm" || settings.text("streams.processing_guarantee") == "at_least_once")
    return "Kafka without transactions";
  return "Kafka with exactly-once writes";
}

}  // namespace wavetank::cli
