// Assessment: figures with their confidence intervals, limits met or broken, and who is better than whom.
#pragma once

#include <optional>
#include <vector>

#include "scenarios/result.h"
#include "tuning/contender.h"
#include "tuning/expression.h"

namespace wavetank::tuning {

/// Draws behind every interval.
constexpr size_t kDraws = 400;

/// Chance has two sources: which failures there were, and the seeds of worlds without any, which say what checkpoints
/// cost.
enum class Chance : uint8_t { kAll, kFailures };

/// The same interval, as wide as all chance makes it and as wide as failures alone do.
struct Doubt {
  Estimate all;
  Estimate by_failures;
};

/// The size of a sample that would narrow the interval down until it does not hold 0, if things go on like this: the
/// source that makes it wider is sampled twice as often, again and again. Nothing if that takes more than it is worth.
std::optional<SampleSize> enough(SampleSize have, const Doubt& doubt);

/// The metrics of one contender, for all its observations and for each draw of them.
class Assessment {
 public:
  Assessment(const Contender& contender, const Design& design);

  /// The value of a formula with its interval.
  template <class Formula>
  Estimate estimate(const Formula& formula, Chance chance = Chance::kAll) const {
    std::vector<double> drawn;
    for (const Values& values : draws(chance)) drawn.push_back(formula(values));
    return interval(formula(values_), std::move(drawn));
  }
  /// The difference of a formula from another contender's, draw by draw: both have met the same chance. Both must
  /// have samples of the same size.
  template <class Formula>
  Estimate difference(const Assessment& other, const Formula& formula, Chance chance = Chance::kAll) const {
    std::vector<double> drawn;
    for (size_t i = 0; i < draws(chance).size(); ++i)
      drawn.push_back(formula(draws(chance)[i]) - formula(other.draws(chance)[i]));
    return interval(formula(values_) - formula(other.values_), std::move(drawn));
  }
  /// The same of what a tuning minimises. What is a metric is not below zero, however wide its interval.
  Estimate objective(const Expression& formula) const;
  LimitCheck check(const Limit& limit) const;
  /// The size of a sample that would decide an undecided limit; nothing if none that is worth it would.
  std::optional<SampleSize> decides(const Limit& limit) const;
  std::vector<Metric> metrics() const;
  const Values& values() const { return values_; }

 private:
  const std::vector<Values>& draws(Chance chance) const { return chance == Chance::kAll ? draws_ : other_failures_; }
  Estimate interval(double value, std::vector<double> drawn) const;
  scenarios::LimitVerdict judge(const Limit::QuantileBound& bound) const;
  Estimate quantile_estimate(uint32_t percent) const;

  SampleSize size_;
  Values values_;
  std::vector<Values> draws_;
  std::vector<Values> other_failures_;  ///< draws in which only failures fell otherwise, and no seed
  std::vector<double> recoveries_;      ///< ascending

  double student_ = 1;  ///< how much wider Student's interval is for the number of pairs behind it
};

/// How a contender stands with all limits.
struct Standing {
  bool broken = false;
  bool met = true;
  SampleSize needed;  ///< decides those that are undecided; nothing if no sample that is worth it would
};

Standing standing(const Assessment& assessment, const std::vector<Limit>& limits);

/// What is to be simulated next of a sample that should have `wanted`: no more than twice as much at once, for by then
/// it may be decided.
SampleSize next_size(SampleSize have, SampleSize wanted);

/// A limit for a job whose output has stalled, so that latency and output gap grow without bound.
LimitCheck check_when_stalled(const Limit& limit);

}  // namespace wavetank::tuning
