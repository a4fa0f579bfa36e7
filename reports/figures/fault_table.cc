// A cell spans the seeds and the phases of the cycle: each run contributes its longest time for that fault.
#include "reports/figures/fault_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>

#include "base/ranges.h"
#include "reports/document/quantity.h"
#include "reports/text/slowdown_text.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

struct SeedSpan {
  Duration least;
  Duration most;
  bool censored = false;        ///< `most` is a lower bound
  bool may_meet_limit = false;  ///< each lower bound is of a recovery that is understated, and not unfinished
};

void widen(std::optional<SeedSpan>& range, Duration time, bool censored, bool understated = false) {
  if (!range) range = {time, time};
  if (censored) range->may_meet_limit = understated && (range->may_meet_limit || !range->censored);
  range->least = std::min(range->least, time);
  range->most = std::max(range->most, time);
  range->censored |= censored;
}

struct FaultTimes {
  std::optional<SeedSpan> recovery;
  std::optional<SeedSpan> gap;
  std::set<std::string> shared_with;  ///< the other faults of its recoveries
  bool projected = false;
  bool restarted = false;  ///< in any of its recoveries
  bool only_late = false;  ///< one of them took no restart, in a system that has restarts
  Duration slowed = {};    ///< the longest of its slowdowns that count by their delay
};

bool is_recovery_from(const faults::Recovery& episode, const std::string& id) {
  return id.empty() ? episode.faults.empty() : ranges::count(episode.faults, id, written_fault_id) != 0;
}

void add_recoveries(const harness::RunResult& run, const std::string& id, FaultTimes& times) {
  bool affected = ranges::any_of(run.ledger, [&](const faults::LedgerEntry& entry) {
    return written_fault_id(entry.id) == id && entry.touched > 0;
  });
  Duration longest;
  bool censored = false;
  bool unfinished = false;
  for (const faults::Recovery& episode : run.episodes) {
    if (!is_recovery_from(episode, id)) continue;
    affected = true;
    longest = std::max(longest, episode.total());
    censored |= episode.censored;
    unfinished |= episode.censored && !episode.understated;
    times.restarted |= !episode.disturbance;
    times.only_late |= episode.disturbance && run.counts.of_checkpoints;
    if (episode.slowdown && episode.slowdown->counts_delay)
      times.slowed = std::max(times.slowed, episode.slowdown->length);
    times.projected |= episode.outlasted_input && !episode.censored;
    for (const std::string& other : episode.faults)
      if (written_fault_id(other) != id) times.shared_with.insert(written_fault_id(other));
  }
  if (affected) widen(times.recovery, longest, censored, !unfinished);
}

void add_gaps(const harness::RunResult& run, const std::string& id, FaultTimes& times) {
  if (!run.consumer) return;
  std::optional<SeedSpan> own;
  for (const faults::FaultGap& gap : run.consumer->fault_gaps)
    if (written_fault_id(gap.fault) == id) widen(own, gap.length, gap.censored);
  if (own) widen(times.gap, own->most, own->censored);
}

FaultTimes times_of_fault(const ScenarioFigures& one, const std::string& id) {
  FaultTimes times;
  for (const harness::RunResult* run : one.all_runs()) {
    add_recoveries(*run, id, times);
    add_gaps(*run, id, times);
  }
  return times;
}

FaultCell fault_cell(const std::optional<SeedSpan>& range, std::optional<Duration> limit) {
  if (!range) return {};
  doc::Quantity times = doc::durations(range->least, range->most);
  times.is_lower_bound = range->censored;
  FaultCell cell{.text = range->most == 0_s ? "none" : doc::format(times),
                 .is_range = for_people(range->least) != for_people(range->most)};
  if (limit && (range->most > *limit || !range->may_meet_limit))
    cell.status = range->censored || range->most > *limit ? FaultCell::Status::kMissed : FaultCell::Status::kMet;
  return cell;
}

/// A check can fail or stay open for a reason that no row shows, and then no row may claim to meet its limit.
void withdraw_unproven(const harness::ScenarioResult& scenario, std::string_view check, FaultCell FaultRow::*column,
                       std::vector<FaultRow>& rows) {
  const auto tally = ranges::find(scenario.invariants, check, &harness::InvariantTally::invariant);
  if (tally == scenario.invariants.end()) return;
  const bool explained =
      ranges::any_of(rows, [&](const FaultRow& row) { return (row.*column).status == FaultCell::Status::kMissed; });
  if (tally->waived == 0 && (tally->violated == 0 ? tally->held > 0 : explained)) return;
  for (FaultRow& row : rows)
    if ((row.*column).status == FaultCell::Status::kMet) (row.*column).status = FaultCell::Status::kNotJudged;
}

std::string fault_remark(const FaultTimes& times) {
  if (!times.recovery) return "no effect";
  if (!times.shared_with.empty())
    return "shared with " + in_prose({times.shared_with.begin(), times.shared_with.end()}, 4);
  if (times.projected) return "projected";
  if (times.slowed > 0_s) return slowed_for(times.slowed);
  return times.only_late && !times.restarted ? "no restart" : "";
}

std::string column_title(std::string_view figure, std::optional<Duration> limit) {
  return limit ? fmt::format("{} (limit {})", figure, for_people(*limit)) : std::string(figure);
}

/// The rows without their figures. Results of the first releases do not describe their faults.
std::vector<FaultRow> described_faults(const harness::ScenarioResult& scenario) {
  const bool described = scenario.subject.faults.size() == scenario.faults.size();
  std::vector<FaultRow> rows;
  for (size_t i = 0; i < scenario.faults.size(); ++i)
    rows.push_back({scenario.faults[i].id, described ? scenario.subject.faults[i] : scenario.faults[i].kind});
  return rows;
}

}  // namespace

std::string written_fault_id(const std::string& id) { return id.substr(0, id.find('#')); }

FaultTable fault_table(const ScenarioFigures& one) {
  const harness::ScenarioResult& scenario = *one.scenario;
  const auto has_result = [](const harness::RunResult* run) { return !harness::has_no_result(run->outcome); };
  if (ranges::none_of(one.runs, has_result)) return {};
  FaultTable table{column_title("recovery", scenario.recovery_limit), "", described_faults(scenario)};
  if (ranges::any_of(one.runs, [](const harness::RunResult* run) { return run->aimed && run->aimed->moved.empty(); }))
    table.rows.push_back({"aimed", "an added crash at the worst moment"});
  if (times_of_fault(one, "rescale").recovery && !ranges::contains(table.rows, "rescale", &FaultRow::id))
    table.rows.push_back({"rescale", "a savepoint and a restart"});
  if (times_of_fault(one, "").recovery) table.rows.push_back({"", "a failure without a fault"});

  table.needs_ids = !scenario.reasons.empty();
  for (size_t i = 0; i < scenario.faults.size(); ++i)
    table.needs_ids |= scenario.faults[i].id != fmt::format("F{}", i + 1);
  for (FaultRow& row : table.rows) {
    const FaultTimes times = times_of_fault(one, row.id);
    table.needs_ids |= !times.shared_with.empty();
    row.recovery = fault_cell(times.recovery, scenario.recovery_limit);
    row.output_gap = fault_cell(times.gap, scenario.subject.output_gap_limit);
    row.remark = fault_remark(times);
    row.longest = times.recovery.value_or(SeedSpan{}).most;
    if (times.gap) table.gap_title = column_title("output gap", scenario.subject.output_gap_limit);
  }
  withdraw_unproven(scenario, "recovery-time", &FaultRow::recovery, table.rows);
  withdraw_unproven(scenario, "output-gap", &FaultRow::output_gap, table.rows);
  return table;
}

std::string seeds_text(const std::vector<uint64_t>& seeds) {
  if (seeds.size() == 1) return fmt::format("seed {}", seeds.front());
  if (seeds.size() > 2 && seeds.back() - seeds.front() + 1 == seeds.size())
    return fmt::format("seeds {}..{}", seeds.front(), seeds.back());
  std::vector<std::string> numbers;
  numbers.reserve(seeds.size());
  for (const uint64_t seed : seeds) numbers.push_back(std::to_string(seed));
  return "seeds " + in_prose(numbers, 5);
}

}  // namespace wavetank::reports
