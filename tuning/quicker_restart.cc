// What shorter heartbeats and restart delays would do for the recommended setting: where they do more than any
// interval, that is the better advice.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "systems/barrier/spec.h"
#include "tuning/pauses.h"
#include "tuning/recommendation.h"

namespace wavetank::tuning {
namespace {

constexpr Duration kHeartbeat = 2_s;
constexpr Duration kHeartbeatTimeouts[] = {10_s, 15_s, 20_s, 30_s};
constexpr Duration kFirstDelay = 1_s;
constexpr Duration kLongestDelay = 10_s;
/// A recovery that is shorter by less is not worth a change.
constexpr double kMuch = 0.25;
/// Pause failovers that a suggested timeout may cause for each failure.
constexpr double kAcceptedPauseShare = 0.1;

/// The shortest of the usual timeouts that pauses rarely exceed; the present one if there is none.
Duration shortest_safe_timeout(const scenarios::Scenario& scenario, engine::HeartbeatConfig heartbeat) {
  const Duration present = heartbeat.timeout;
  const double mtbf = scenarios::FailureModel(scenario).mtbf();
  for (const Duration timeout : kHeartbeatTimeouts) {
    heartbeat.timeout = timeout;
    const double rate =
        pause_timeout_rate(scenario.failures.pauses, heartbeat) * pipeline::machines_of(scenario).workers.count;
    if (rate * mtbf <= kAcceptedPauseShare) return timeout;
  }
  return present;
}

}  // namespace

std::vector<std::string> quicker_settings(const TunePlan& plan, engine::EngineConfig& engine) {
  std::vector<std::string> settings;
  const auto shorten = [&](Duration& value, Duration to, const char* key) {
    if (value <= to) return;
    value = to;
    settings.push_back(fmt::format("{}={}", key, format_option(to)));
  };
  if (!plan.tunes("engine.heartbeat.")) {
    shorten(engine.heartbeat.interval, kHeartbeat, "engine.heartbeat.interval");
    shorten(engine.heartbeat.timeout, shortest_safe_timeout(plan.base, engine.heartbeat), "engine.heartbeat.timeout");
  }
  if (engine.restart.strategy == "exponential" && engine.restart.multiplier_percent > 100 &&
      !plan.tunes("engine.restart.")) {
    shorten(engine.restart.initial, kFirstDelay, "engine.restart.initial");
    shorten(engine.restart.max, kLongestDelay, "engine.restart.max");
  }
  return settings;
}

std::optional<std::string> quicker_words(const Contender& recommended, const Contender& quicker,
                                         const std::vector<std::string>& settings) {
  if (!quicker.measured()) return {};
  Contender same = recommended;  // the same failures: chance is the same for both
  same.sample.cycles.resize(std::min(same.sample.cycles.size(), quicker.sample.cycles.size()));
  const Values before = same.figures().values();
  const Values after = quicker.figures().values();
  const size_t median = metric_place("recovery_time.p50");
  const size_t yearly = metric_place("recovery_per_year");
  if (!(after[median] < (1 - kMuch) * before[median]) || !(after[yearly] < before[yearly])) return {};
  return fmt::format(
      "Also set {}: the median recovery time drops from {} to {} ({} failures simulated). GC pauses then cause {:.1f} "
      "failovers per year.",
      fmt::join(settings, ", "), in_words(Unit::kSeconds, before[median]), in_words(Unit::kSeconds, after[median]),
      quicker.sample.cycles.size(), after[metric_place("pause_failovers_per_year")]);
}

}  // namespace wavetank::tuning
