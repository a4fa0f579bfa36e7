// ImportCheck runs of an imported scenario, compared with the real job.
#include "engine/flink/imports/import_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "base/ranges.h"
#include "engine/common/imports/rounding.h"
#include "engine/flink/adapter/reader/state_size.h"
#include "engine/flink/adapter/reader/utilisation.h"
#include "engine/flink/adapter/spec/observed_checkpoints.h"
#include "engine/flink/imports/usual_checkpoint.h"
#include "harness/run/run.h"
#include "harness/suite/suite.h"
#include "wavetank/option.h"

namespace wavetank::imports {
namespace {

bool far_apart(double one, double other) { return std::max(one, other) > 1.25 * std::min(one, other); }

Comparison compared(std::string what, std::optional<Duration> simulated, std::optional<Duration> reported,
                    std::string reason, std::string_view measured) {
  Comparison row{.what = std::move(what), .reason = std::move(reason)};
  row.simulated = simulated ? for_people(*simulated) : "none";
  if (!reported) return row;
  row.reported = for_people(*reported);
  row.differs = !simulated || imports::far_apart(*simulated, *reported);
  row.measured = fmt::format("{}={}ms", measured, *reported / 1_ms);
  return row;
}

Comparison compared_restart(const FlinkJob& job, const Mapping& mapping, const ImportCheck& trial) {
  if (mapping.restart)
    return compared("restart after a failure", trial.restart, mapping.restart,
                    "see engine.startup and failures.restart_after", "restart");
  // A job that has never failed has only started once. That is no restart, so `tune` does not get it.
  std::optional<Duration> real;
  for (const FlinkVertex& vertex : job.vertices) real = std::max(real, vertex.starting);
  const Duration simulated = adapter::engine_of(mapping.scenario).startup.first_tasks + trial.restore.value_or(0_s);
  Comparison row = compared("task start-up", simulated, real, "see engine.startup.first_tasks", "");
  row.measured.clear();
  return row;
}

Comparison compared_state(const FlinkJob& job, const Mapping& mapping, const ImportCheck& trial) {
  const uint64_t simulated = flink::mean_state_bytes(mapping.scenario).value_or(trial.state_bytes);
  Comparison row{.what = "state size", .simulated = size_text(simulated)};
  if (!job.checkpoints || job.checkpoints->state_bytes == 0 || state_size_is_partial(job)) return row;
  const uint64_t real = job.checkpoints->state_bytes;
  row.reported = size_text(real);
  row.differs = far_apart(static_cast<double>(simulated), static_cast<double>(real));
  row.reason = "see job.state";
  row.measured = "state=" + row.reported;
  return row;
}

Comparison compared_load(std::string what, double simulated, std::optional<double> real, std::string reason) {
  Comparison row{.what = std::move(what), .simulated = fmt::format("{} % busy", std::lround(100 * simulated))};
  if (!real) return row;
  const long percent = std::lround(100 * *real);
  row.reported = fmt::format("{} % busy", percent);
  row.differs = far_apart(simulated, *real);
  row.reason = std::move(reason);
  if (percent > 0 && percent <= 100) row.measured = fmt::format("utilisation={}%", percent);
  return row;
}

/// Compaction makes every fourth checkpoint large, so each phase of that cycle counts alike, with its median.
void add_checkpoint_means(const harness::Scenario& scenario, const std::vector<harness::CheckpointRow>& rows,
                          ImportCheck& trial) {
  const uint32_t cycle = flink::checkpoints_per_cycle(scenario);
  std::vector<harness::CheckpointRow> typical;
  for (uint32_t phase = 0; phase < cycle; ++phase) {
    std::vector<harness::CheckpointRow> alike;
    for (const harness::CheckpointRow& row : rows)
      if (row.checkpoint % cycle == phase && row.triggered > Time{}) alike.push_back(row);
    ranges::stable_sort(alike, {}, &harness::CheckpointRow::duration);
    if (!alike.empty()) typical.push_back(alike[alike.size() / 2]);
  }
  for (const harness::CheckpointRow& row : typical) {
    trial.checkpoint = trial.checkpoint.value_or(0_s) + row.duration / std::ssize(typical);
    trial.uploaded_bytes += row.uploaded_bytes / typical.size();
  }
  trial.unreproduced = flink::unreproduced_checkpoints(scenario, typical);
}

}  // namespace

bool far_apart(Duration one, Duration other) {
  return far_apart(static_cast<double>(one.ns), static_cast<double>(other.ns));
}

ImportCheck try_out(const harness::Scenario& scenario, uint64_t seeds, uint32_t jobs) {
  // Of several runs of a scenario a suite keeps the checkpoints of the slowest alone: so each seed has one of its own.
  std::vector<harness::Scenario> copies(seeds, scenario);
  harness::SuiteOptions options{.jobs = jobs};
  for (uint64_t seed = 1; seed <= seeds; ++seed) {
    copies[seed - 1].name += fmt::format("-{}", seed);
    options.chosen_seeds.push_back({seed});
  }
  const auto run_one = [](const harness::Scenario& one, uint64_t seed) { return harness::run(one, seed, {}); };
  harness::SuiteObserver nobody;
  const harness::SuiteResult suite = harness::run_suite(copies, options, run_one, nobody);
  ImportCheck trial;
  std::vector<harness::CheckpointRow> undisturbed;
  std::vector<uint64_t> sizes;
  std::vector<Duration> restarts;
  std::vector<Duration> restores;
  std::vector<Duration> recoveries;
  bool caught_up = true;
  for (const harness::RunResult& run : suite.runs) {
    const auto recovering = [&](const harness::CheckpointRow& row) {
      return ranges::any_of(run.episodes, [&](const faults::Recovery& episode) {
        return row.triggered < episode.ended && episode.began < row.triggered + row.duration;
      });
    };
    for (const harness::CheckpointRow& row : run.chronicle.checkpoints)
      if (row.status == harness::CheckpointStatus::kCompleted && !row.final && !recovering(row)) {
        undisturbed.push_back(row);
        sizes.push_back(row.bytes);
      }
    for (const faults::Recovery& episode : run.episodes) {
      const faults::RecoveryPhases& phases = episode.phases;
      caught_up = caught_up && !episode.censored;
      if (episode.censored) continue;
      restarts.push_back(phases.detect + phases.restart + phases.wait_for_slots + phases.restore);
      restores.push_back(phases.restore);
      recoveries.push_back(episode.total());
    }
    if (run.outcome != harness::Outcome::kHeld && trial.trouble.empty()) {
      const std::vector<std::string> violated = harness::violated_by(run);
      trial.trouble = violated.empty() ? run.trouble : fmt::format("{} is violated", violated.front());
      if (trial.trouble.empty()) trial.trouble = "the job did not catch up";
    }
  }
  add_checkpoint_means(scenario, undisturbed, trial);
  // How full a window is when a barrier comes is chance.
  if (!sizes.empty()) trial.state_bytes = std::accumulate(sizes.begin(), sizes.end(), uint64_t{0}) / sizes.size();
  trial.restart = median(restarts);
  trial.restore = median(restores);
  if (caught_up) trial.recovery = median(recoveries);
  if (!caught_up && trial.trouble.empty()) trial.trouble = "the job did not catch up before its input ended";
  return trial;
}

std::vector<Comparison> compare(const FlinkJob& job, const Mapping& mapping, const ImportCheck& trial) {
  std::vector<Comparison> rows;
  const std::optional<UsualCheckpoint> usual = job.checkpoints ? usual_checkpoint(*job.checkpoints) : std::nullopt;
  rows.push_back(compared(
      "checkpoint duration", trial.checkpoint, usual ? std::optional(usual->duration) : std::nullopt,
      trial.unreproduced.empty() ? "see engine.checkpoint.observed" : trial.unreproduced, "checkpoint_duration"));
  if (const ByteSize size = adapter::engine_of(mapping.scenario).checkpoint.observed.size; size.bytes != 0)
    rows.push_back({.what = "checkpoint size",
                    .simulated = size_text(trial.uploaded_bytes),
                    .reported = size_text(size.bytes),
                    .differs = far_apart(static_cast<double>(trial.uploaded_bytes), static_cast<double>(size.bytes)),
                    .reason = trial.unreproduced.empty() ? "see engine.checkpoint.observed" : trial.unreproduced});
  rows.push_back(compared_state(job, mapping, trial));
  const flink::Utilisation load = flink::utilisation_of(mapping.scenario);
  rows.push_back(compared_load("busiest tasks", load.task, mapping.utilisation, "see engine.costs.per_record"));
  if (load.limited_by_cores()) {
    // `validate` and `tune` report whichever of the two limits the job.
    rows.back().measured.clear();
    rows.push_back(
        compared_load("cores of a worker", load.worker, mapping.core_utilisation, "see cluster.workers.cores"));
  }
  rows.push_back(compared_restart(job, mapping, trial));
  return rows;
}

}  // namespace wavetank::imports
