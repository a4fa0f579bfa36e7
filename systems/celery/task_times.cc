// A task is a result that is due when the application submits it.
#include "systems/celery/task_times.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "engine/celery/events.h"
#include "faults/recovery_outage.h"
#include "faults/simulated_recovery.h"
#include "scenarios/run/simulation.h"

namespace wavetank::celery {
namespace {

/// The usual delay is the peak over the time of about so many rounds of tasks.
constexpr int64_t kRoundsPerCycle = 5;

/// Between the shortest time and the 99th percentile.
Duration spread_of_times(const Distribution& times) {
  return times.is_constant() ? 0_s : times.quantile(UINT64_MAX / 100 * 99) - times.smallest();
}

Duration mean_of_times(const Distribution& times) {
  constexpr uint64_t kSamples = 100;
  if (times.is_constant()) return times.smallest();
  Duration sum;
  for (uint64_t i = 0; i < kSamples; ++i) sum += times.quantile(UINT64_MAX / (2 * kSamples) * (2 * i + 1));
  return sum / static_cast<int64_t>(kSamples);
}

/// Only the wait of the last task shows a queue. An earlier task that waits for its redelivery holds up no other.
std::optional<faults::MissingInput> missing_tasks(const Config& config, const faults::TimedStep& finishing) {
  const auto arrivals = static_cast<int64_t>(config.workload.tasks() - config.workload.backlog);
  if (finishing.buckets.empty() || arrivals == 0) return std::nullopt;
  const faults::WrittenResults last = std::ranges::max(finishing.buckets, {}, &faults::WrittenResults::newest_due);
  const Duration wait = last.least_delay - finishing.allowance.for_results(last).peak;
  if (wait <= finishing.slack) return std::nullopt;
  const Duration task = mean_of_times(config.celery.task.duration) + mean_of_times(config.celery.service.latency);
  const int64_t children = int64_t{config.cluster.workers.count} * config.cluster.workers.concurrency;
  return faults::MissingInput{wait, config.workload.duration, task / children * arrivals};
}

}  // namespace

TaskTimes::TaskTimes(const Config& config, Run& run)
    : config_(config), run_(run), timed_(config.workload.tasks() + 1) {}

void TaskTimes::observe(const Event& event) {
  // Random errors hit other tasks than in the fault-free run, so the wait for a retry is then no effect of a fault.
  const bool random_retry = event.kind == kTaskRetried && config_.celery.service.errors.ppb != 0;
  if (event.kind != kTaskFinished && !random_retry) return;
  const auto task = static_cast<uint32_t>(event.values[0]);
  if (timed_.at(task)) return;
  timed_[task] = true;
  const Time due = std::min(config_.workload.arrival(task) + config_.workload.countdown, event.at);
  series_.add(faults::WrittenResults::one(due, event.at, event.at));
}

Bytes TaskTimes::output_times() { return encode(series_.buckets()); }

scenarios::TimedRecoveries TaskTimes::recoveries(const scenarios::RecoveryEvidence& evidence) {
  auto& simulation = dynamic_cast<scenarios::Simulation&>(run_);
  const std::vector<faults::LedgerEntry> faults = faults::disrupting_faults(simulation.injector()->ledger());
  const auto fault_free = decode<std::vector<faults::WrittenResults>>(evidence.fault_free_output);
  if (faults.empty() || !fault_free || fault_free->empty()) return {evidence.by_progress};
  // After a fault, a task waits behind other tasks than in the fault-free run, which may be longer ones.
  const Distribution& duration = config_.celery.task.duration;
  const Duration spread = spread_of_times(duration) + spread_of_times(config_.celery.service.latency);
  const faults::TimedStep finishing{
      series_.buckets(), {*fault_free, (duration.smallest() + spread) * kRoundsPerCycle}, faults::kWriteSlack + spread};
  faults::KnownOutages known{evidence.by_progress, evidence.by_progress};
  if (simulation.driver().gave_up()) known.gave_up_at = evidence.options.observed_until;
  scenarios::TimedRecoveries found{faults::simulated_recoveries({&finishing, 1}, faults, std::move(known))};
  if (const std::optional<faults::MissingInput> rest = missing_tasks(config_, finishing);
      rest && !found.episodes.empty() && !found.episodes.back().censored &&
      found.episodes.back().ended > evidence.options.input_ended)
    faults::project_recovery(*rest, simulation.scenario().expect.recovery_time.max, found.episodes.back());
  found.stays_slower_by = faults::lasting_slowdown(finishing.buckets, *fault_free, faults, found.episodes);
  return found;
}

}  // namespace wavetank::celery
