// One value of each figure for each seed; a time that never ended counts as longer than any.
#include "reports/gate/figure_change.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/math/distributions/binomial.hpp>
#include <limits>
#include <numeric>
#include <optional>

#include "base/ranges.h"
#include "reports/history/history.h"
#include "reports/text/scale.h"
#include "reports/text/terminal_style.h"

namespace wavetank::reports {
namespace {

using harness::RunResult;

constexpr int64_t kUnendedTime = std::numeric_limits<int64_t>::max() / 4;
constexpr int64_t kNegligibleLag = 10;

struct GatedFigure {
  enum class Kind : uint8_t { kTime, kLag, kDefects };
  std::string_view key;
  std::string_view name;
  Kind kind;
  std::optional<int64_t> (*of)(const RunResult&);
};

std::optional<int64_t> gated_gap(const RunResult& run) {
  if (!run.consumer) return std::nullopt;
  return run.consumer->longest_gap.censored ? kUnendedTime : run.consumer->longest_gap.length.ns;
}

std::optional<int64_t> gated_latency(const RunResult& run, Duration faults::OutputLatency::*value, bool censored) {
  if (run.consumer->latency.results == 0) return std::nullopt;
  return censored ? kUnendedTime : (run.consumer->latency.*value).ns;
}

/// Findings count simulated records.
int64_t found_by_checks(const RunResult& run, uint64_t Finding::*count) {
  uint64_t most = 0;
  for (const Finding& finding : run.findings) most = std::max(most, finding.*count);
  return static_cast<int64_t>(most * record_weight(run));
}

constexpr GatedFigure kGatedFigures[] = {
    {"losses", "lost or dropped records", GatedFigure::Kind::kDefects,
     [](const RunResult& run) -> std::optional<int64_t> {
       const uint64_t accounted = run.accounting ? run.accounting->lost + run.accounting->dropped() : 0;
       return accounted > 0 ? static_cast<int64_t>(accounted) : found_by_checks(run, &Finding::lost);
     }},
    {"duplicates", "duplicates", GatedFigure::Kind::kDefects,
     [](const RunResult& run) -> std::optional<int64_t> {
       return std::max(found_by_checks(run, &Finding::doubled),
                       static_cast<int64_t>(run.accounting ? run.accounting->started_twice : 0));
     }},
    {"output_gap", "output gap", GatedFigure::Kind::kTime, gated_gap},
    {"latency_p50", "latency p50", GatedFigure::Kind::kTime,
     [](const RunResult& run) {
       return run.consumer ? gated_latency(run, &faults::OutputLatency::p50, run.consumer->latency.p50_censored)
                           : std::nullopt;
     }},
    {"latency_p99", "latency p99", GatedFigure::Kind::kTime,
     [](const RunResult& run) {
       return run.consumer ? gated_latency(run, &faults::OutputLatency::p99, run.consumer->latency.p99_censored)
                           : std::nullopt;
     }},
    {"latency_max", "latency max", GatedFigure::Kind::kTime,
     [](const RunResult& run) {
       return run.consumer ? gated_latency(run, &faults::OutputLatency::max, run.consumer->latency.censored > 0)
                           : std::nullopt;
     }},
    {"peak_lag", "peak lag in records", GatedFigure::Kind::kLag,
     [](const RunResult& run) {
       return run.peak_lag ? std::optional(static_cast<int64_t>(*run.peak_lag)) : std::nullopt;
     }},
};

using ValuesBySeed = std::map<uint64_t, int64_t>;

ValuesBySeed gated_values(const GatedFigure& figure, const RunsBySeed& runs) {
  ValuesBySeed values;
  for (const auto& [seed, run] : runs)
    if (const std::optional<int64_t> value = figure.of(*run); value && !harness::has_no_result(run->outcome))
      values.emplace(seed, *value);
  return values;
}

std::vector<int64_t> ascending_values(const ValuesBySeed& values) {
  std::vector<int64_t> sorted;
  for (const auto& [seed, value] : values) sorted.push_back(value);
  ranges::stable_sort(sorted);
  return sorted;
}

int64_t mean_value(const std::vector<int64_t>& sorted) {
  if (sorted.back() == kUnendedTime) return kUnendedTime;
  const auto count = static_cast<int64_t>(sorted.size());
  return (std::accumulate(sorted.begin(), sorted.end(), int64_t{0}) + count - 1) / count;
}

int64_t typical_value(const GatedFigure& figure, const std::vector<int64_t>& sorted) {
  return figure.kind == GatedFigure::Kind::kTime ? sorted[(sorted.size() - 1) / 2] : mean_value(sorted);
}

bool pairs_show_rise(const ValuesBySeed& low, const ValuesBySeed& high) {
  size_t pairs = 0;
  size_t rose = 0;
  size_t fell = 0;
  for (const auto& [seed, value] : high)
    if (const auto other = low.find(seed); other != low.end()) {
      ++pairs;
      rose += value > other->second ? 1 : 0;
      fell += value < other->second ? 1 : 0;
    }
  if (pairs < kFewestPairs || rose == 0) return false;
  const boost::math::binomial by_chance(static_cast<double>(rose + fell), 0.5);
  return rose == pairs || boost::math::cdf(by_chance, static_cast<double>(fell)) <= kGateSignificance;
}

/// Whether `high`, whose typical value is the larger, lies significantly above `low`.
bool is_significant_rise(const ValuesBySeed& low, const ValuesBySeed& high) {
  if (pairs_show_rise(low, high)) return true;
  const std::vector<int64_t> lows = ascending_values(low);
  const std::vector<int64_t> highs = ascending_values(high);
  if (std::min(lows.size(), highs.size()) < kFewestRuns) return false;
  return highs.front() > lows.back() || rank_sum_chance(lows, highs) / 2 <= kGateSignificance;
}

FigureChange change_between(const GatedFigure& figure, int64_t from, int64_t to) {
  const auto ended = [](int64_t value) { return value == kUnendedTime ? std::nullopt : std::optional(value); };
  return {std::string(figure.key), figure.kind == GatedFigure::Kind::kTime ? "ns" : "records", ended(from), ended(to),
          RecoveryChange::Kind::kWithinNoise};
}

FigureChange change_of_figure(const GatedFigure& figure, const ValuesBySeed& before, const ValuesBySeed& now,
                              const NoiseFloor& floor) {
  using Kind = RecoveryChange::Kind;
  const int64_t from = typical_value(figure, ascending_values(before));
  const int64_t to = typical_value(figure, ascending_values(now));
  const bool timed = figure.kind == GatedFigure::Kind::kTime;
  FigureChange change = change_between(figure, from, to);
  change.statistic = timed ? FigureChange::Statistic::kMedian : FigureChange::Statistic::kMean;
  const int64_t absolute = timed ? floor.absolute.ns : figure.kind == GatedFigure::Kind::kLag ? kNegligibleLag : 0;
  const int64_t noise = std::max(absolute, std::min(from, to) / 100 * floor.percent);
  const bool paired =
      std::ranges::equal(before, now, {}, &ValuesBySeed::value_type::first, &ValuesBySeed::value_type::first);
  const bool appeared = figure.kind == GatedFigure::Kind::kDefects && paired && std::min(from, to) == 0;
  if (to - from > noise && (appeared || is_significant_rise(before, now)))
    change.change = Kind::kRegressed;
  else if (from - to > noise && (appeared || is_significant_rise(now, before)))
    change.change = Kind::kImproved;
  else if (std::min(before.size(), now.size()) < kFewestRuns)
    change.change = Kind::kTooFew;
  return change;
}

std::optional<int64_t> gated_recovery(const RunResult& run) {
  int64_t longest = 0;
  for (const faults::Recovery& episode : run.episodes)
    longest = std::max(longest, episode.censored ? kUnendedTime : episode.total().ns);
  return longest;
}

/// By more than `percent`, and by more than an amount that nobody would notice after a failure.
bool rose_by(const FigureChange& change, uint32_t percent) {
  if (!change.before || !change.now) return change.before.has_value();
  const int64_t negligible = change.unit == "ns"             ? (250_ms).ns
                             : change.figure == "peak_lag"   ? kNegligibleLag
                             : change.figure == "duplicates" ? 2
                                                             : 0;
  const auto before = static_cast<double>(*change.before);
  return static_cast<double>(*change.now) - before > std::max(static_cast<double>(negligible), before * percent / 100);
}

FigureChange paired_change(const GatedFigure& figure, const ValuesBySeed& before, const ValuesBySeed& now,
                           const NoiseFloor& floor) {
  constexpr double kTrialSignificance = 0.02;
  const std::vector<int64_t> lows = ascending_values(before);
  const std::vector<int64_t> highs = ascending_values(now);
  FigureChange change = change_between(figure, mean_value(lows), mean_value(highs));
  change.statistic = FigureChange::Statistic::kMean;
  size_t rose = 0;
  size_t fell = 0;
  size_t leapt = 0;
  for (const auto& [seed, value] : now)
    if (const auto old = before.find(seed); old != before.end()) {
      rose += rose_by(change_between(figure, old->second, value), floor.percent) ? 1 : 0;
      fell += rose_by(change_between(figure, value, old->second), floor.percent) ? 1 : 0;
      leapt += is_much_worse(change_between(figure, old->second, value), floor) ? 1 : 0;
    }
  if (rose == 0 || (change.before && !rose_by(change, floor.percent))) return change;
  const bool new_loss = figure.key == "losses" && lows.back() == 0;
  // Counts vary too much from run to run for a verdict from four seeds, unless the two sides do not overlap.
  const bool evident = now.size() >= kFewestRuns && leapt == now.size() &&
                       (figure.kind == GatedFigure::Kind::kTime || highs.front() > lows.back());
  const boost::math::binomial by_chance(static_cast<double>(rose + fell), 0.5);
  if (new_loss || evident || boost::math::cdf(by_chance, static_cast<double>(fell)) <= kTrialSignificance)
    change.change = RecoveryChange::Kind::kRegressed;
  else if (now.size() < kFewestPairs ||
           (is_much_worse(change, floor) &&
            (now.size() < kEnoughSeeds || fell * 3 <= rose || rose_by(change, std::max(floor.percent, 100U)))))
    change.change = RecoveryChange::Kind::kTooFew;
  return change;
}

std::string_view statistic_remark(FigureChange::Statistic statistic) {
  if (statistic == FigureChange::Statistic::kMedian) return " (median)";
  return statistic == FigureChange::Statistic::kMean ? " (mean)" : "";
}

}  // namespace

std::vector<FigureChange> figure_changes(const RunsBySeed& before, const RunsBySeed& now, const NoiseFloor& floor) {
  std::vector<FigureChange> changes;
  for (const GatedFigure& figure : kGatedFigures) {
    const ValuesBySeed earlier = gated_values(figure, before);
    const ValuesBySeed later = gated_values(figure, now);
    if (!earlier.empty() && !later.empty()) changes.push_back(change_of_figure(figure, earlier, later, floor));
  }
  return changes;
}

std::vector<FigureChange> paired_changes(const RunsBySeed& before, const RunsBySeed& now, const NoiseFloor& floor) {
  const auto named = [](std::string_view key) { return *ranges::find(kGatedFigures, key, &GatedFigure::key); };
  const GatedFigure recovery{"recovery", "recovery", GatedFigure::Kind::kTime, gated_recovery};
  std::vector<FigureChange> changes;
  for (const GatedFigure& figure :
       {named("losses"), recovery, named("duplicates"), named("output_gap"), named("latency_max")}) {
    const ValuesBySeed earlier = gated_values(figure, before);
    const ValuesBySeed later = gated_values(figure, now);
    if (!earlier.empty() && !later.empty()) changes.push_back(paired_change(figure, earlier, later, floor));
  }
  return changes;
}

bool exceeds_noise(const FigureChange& change, const NoiseFloor& floor) { return rose_by(change, floor.percent); }

bool is_much_worse(const FigureChange& change, const NoiseFloor& floor) {
  return rose_by(change, std::max(floor.percent, 25U));
}

std::string too_few_seeds_text(const FigureChange& change, uint64_t seeds) {
  if (seeds >= kEnoughSeeds) return figure_change_text(change) + ", but in too few of the runs for a test";
  return fmt::format("{}, which {} cannot confirm or rule out; use {} seeds on both sides", figure_change_text(change),
                     counted(seeds, "seed"), kEnoughSeeds);
}

doc::Text figure_values(const FigureChange& change) {
  const auto quantity = [&](int64_t value) {
    return change.unit == "ns" ? doc::duration(Duration{value}) : doc::count(static_cast<uint64_t>(value));
  };
  const auto side = [&](const std::optional<int64_t>& value) -> doc::Text {
    if (!value) return "unfinished";
    // A time of zero was not measured, or there was nothing to recover from.
    if (*value == 0 && change.unit == "ns") return "none";
    return quantity(*value);
  };
  return doc::Change{side(change.before), side(change.now),
                     change.limit ? std::optional(quantity(*change.limit)) : std::nullopt};
}

std::string figure_change_text(const FigureChange& change) {
  const auto figure = ranges::find(kGatedFigures, change.figure, &GatedFigure::key);
  return fmt::format("{} {}{}", figure == std::end(kGatedFigures) ? std::string_view(change.figure) : figure->name,
                     doc::plain(figure_values(change)), statistic_remark(change.statistic));
}

const FigureChange* figure_named(const std::vector<FigureChange>& figures, std::string_view name) {
  const auto found = ranges::find(figures, name, &FigureChange::figure);
  return found == figures.end() ? nullptr : &*found;
}

bool same_seeds(const RunsBySeed& before, const RunsBySeed& now) {
  return std::ranges::equal(before, now, {}, &RunsBySeed::value_type::first, &RunsBySeed::value_type::first);
}

}  // namespace wavetank::reports
