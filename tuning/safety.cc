// Transaction timeouts and restart attempts against the failures that were simulated.
#include "tuning/safety.h"

#include <fmt/format.h>

#include <algorithm>

#include "systems/barrier/spec.h"
#include "systems/barrier/text/lints.h"

namespace wavetank::tuning {

Duration longest_downtime(const Sample& sample) {
  Duration longest;
  for (const auto* cycles : {&sample.cycles, &sample.pauses})
    for (const CycleObservation& cycle : *cycles) longest = std::max(longest, Duration{cycle.outage_ns});
  return longest;
}

namespace {

Duration longest_open_transaction(const engine::EngineConfig& engine, Duration downtime) {
  const engine::CheckpointConfig& checkpoint = engine.checkpoint;
  const Duration open = std::max(checkpoint.interval, checkpoint.min_pause) + checkpoint.timeout + downtime;
  return std::max(open, barrier::longest_transaction(engine));
}

}  // namespace

Duration required_transaction_timeout(const engine::EngineConfig& engine, Duration downtime) {
  return whole_minutes(longest_open_transaction(engine, downtime));
}

std::string data_loss_risk(const engine::EngineConfig& engine, Duration downtime) {
  if (engine.transaction_renewal) return {};
  const Duration required = required_transaction_timeout(engine, downtime);
  if (engine.transaction_timeout >= longest_open_transaction(engine, downtime)) return {};
  return fmt::format("can lose output: engine.transaction_timeout is {}, but a downtime of {} requires {}",
                     format_option(engine.transaction_timeout), for_people(downtime), format_option(required));
}

std::string data_loss_risk(const Contender& contender) {
  if (!contender.transactions_bounded) return {};
  return data_loss_risk(pipeline::engine_of(*contender.scenario), longest_downtime(contender.sample));
}

std::optional<double> time_until_attempts_run_out(const Contender& contender) {
  const engine::RestartConfig& restart = pipeline::engine_of(*contender.scenario).restart;
  const std::vector<CycleObservation>& cycles = contender.sample.cycles;
  if (restart.strategy != "fixed" || restart.attempts == 0 || cycles.empty()) return std::nullopt;
  double restarts = 0;
  double failures = 0;
  for (const CycleObservation& cycle : cycles) {
    restarts += static_cast<double>(cycle.restarts);
    failures += static_cast<double>(std::max<uint64_t>(cycle.failures, 1));
  }
  const Figures figures = contender.figures();
  const double per_second = restarts / failures / figures.mtbf() + figures.pause_rate();
  if (per_second <= 0) return std::nullopt;
  return (restart.attempts + 1.0) / per_second;
}

}  // namespace wavetank::tuning
