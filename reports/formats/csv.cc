// The columns of a recovery, then those of its run.
#include "reports/formats/csv.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <vector>

#include "env/escape.h"
#include "reports/recovery_parts.h"

namespace wavetank::reports {
namespace {

/// Released columns keep their places: add new ones at the end.
constexpr std::string_view kCsvHeader =
    "scenario,path,seed,episode,restart,finished,faults,attempts,began_s,ended_s,total_s,detect_s,elect_s,restart_s,"
    "wait_for_slots_s,restore_s,replay_s,while_fault_lasts_s,catch_up_s,kind,"
    "output_gap_s,output_gap_finished,output_gap_cause,latency_p50_s,latency_p99_s,latency_max_s,"
    "latency_unfinished_results,waived_checks,caveats\r\n";

std::string exact_seconds(Duration length) {
  const int64_t whole = length.ns / 1'000'000'000;
  const int64_t rest = length.ns % 1'000'000'000;
  return fmt::format("{}{}.{:09}", length.ns < 0 ? "-" : "", whole < 0 ? -whole : whole, rest < 0 ? -rest : rest);
}

std::string joined_cell(const std::vector<std::string>& texts) {
  return escape::csv(fmt::format("{}", fmt::join(texts, " ")));
}

std::string recovery_cells(const scenarios::RunResult& run, const faults::Episode& episode) {
  const faults::RecoveryPhases& phases = episode.phases;
  const Duration waited = wait_for_fault(run, episode);
  std::string cells = fmt::format("{},{},{},{}", episode.disturbance ? "no" : "yes", episode.censored ? "no" : "yes",
                                  joined_cell(episode.faults), episode.attempts);
  for (const Duration length :
       {episode.began - Time{}, episode.ended - Time{}, episode.total(), phases.detect, phases.elect, phases.restart,
        phases.wait_for_slots, phases.restore, phases.replay, waited, phases.catch_up - waited})
    cells += "," + exact_seconds(length);
  return cells + (episode.disturbance ? ",disturbance" : ",recovery");
}

/// What was not measured stays empty.
std::string consumer_cells(const std::optional<scenarios::ConsumerView>& consumer) {
  if (!consumer) return ",,,,,,";
  const scenarios::OutputGap& gap = consumer->longest_gap;
  const scenarios::OutputLatency& latency = consumer->latency;
  const auto measured = [&](Duration length) { return latency.results > 0 ? exact_seconds(length) : ""; };
  return fmt::format("{},{},{},{},{},{},{}", exact_seconds(gap.length), gap.censored ? "no" : "yes",
                     escape::csv(gap.cause), measured(latency.p50), measured(latency.p99), measured(latency.max),
                     latency.censored);
}

std::string run_cells(const scenarios::RunResult& run) {
  std::vector<std::string> waived;
  for (const faults::Finding& finding : run.findings)
    if (finding.verdict == faults::Verdict::kWaived) waived.push_back(finding.invariant);
  return fmt::format("{},{},{}", consumer_cells(run.consumer), joined_cell(waived), joined_cell(run.caveats));
}

}  // namespace

std::string to_csv(const scenarios::SuiteResult& suite) {
  std::string text(kCsvHeader);
  for (const scenarios::RunResult& run : suite.runs)
    for (size_t i = 0; i < run.episodes.size(); ++i)
      text += fmt::format("{},{},{},{},{},{}\r\n", escape::csv(run.scenario), escape::csv(run.path), run.seed, i + 1,
                          recovery_cells(run, run.episodes[i]), run_cells(run));
  return text;
}

}  // namespace wavetank::reports
