// Intervals from half-samples and order statistics.
#include "tuning/assessment.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/math/distributions/students_t.hpp>
#include <cmath>
#include <limits>

#include "scenarios/suite/order_statistics.h"

namespace wavetank::tuning {
namespace {

constexpr double kTail = 0.025;
constexpr double kNormalQuantile = 1.959964;
/// Enough to see how much of an interval's width comes from failures.
constexpr size_t kFewDraws = 100;
/// A mean that a larger sample would have to decide is too near to say.
constexpr SampleSize kLargest{32, 128};

/// No metric can be below zero; where noise makes one so nevertheless, that shows.
Estimate not_below_zero(Estimate estimate) {
  if (estimate.value >= 0) estimate.low = std::max(estimate.low, 0.0);
  return estimate;
}

Duration duration(double seconds) { return {std::llround(std::min(seconds, 9e9) * 1e9)}; }

/// Student's quantile for a 95 % interval.
double student(size_t degrees_of_freedom) {
  const boost::math::students_t distribution(static_cast<double>(std::max<size_t>(degrees_of_freedom, 1)));
  return quantile(complement(distribution, kTail));
}

/// The variance of a mean of twice as many values, as a share of what it was, as an interval tells it.
double halved(size_t degrees_before, size_t degrees_then) {
  return std::pow(student(degrees_then) / student(degrees_before), 2) / 2;
}

}  // namespace

std::optional<SampleSize> enough(SampleSize have, const Doubt& doubt) {
  const double value = doubt.all.value;
  const auto towards_zero = [value](const Estimate& estimate) {
    return std::pow(value > 0 ? estimate.value - estimate.low : estimate.high - estimate.value, 2);
  };
  double failures = towards_zero(doubt.by_failures);
  double seeds = std::max(towards_zero(doubt.all) - failures, 0.0);
  SampleSize size = have;
  do {
    if (seeds >= failures) {
      seeds *= halved(size.seeds - 1, 2 * size.seeds - 1);
      size.seeds *= 2;
    } else {
      failures *= halved(size.cycles / 2, size.cycles);
      size.cycles *= 2;
    }
    if (size.seeds > kLargest.seeds || size.cycles > kLargest.cycles) return std::nullopt;
  } while (seeds + failures >= value * value);
  return size;
}

Assessment::Assessment(const Contender& contender, const Design& design) {
  const Figures figures = contender.figures();
  values_ = figures.values();
  const size_t cycles = figures.cycles();
  size_ = {std::max(contender.sample.capacity.size(), kSteadySeeds), cycles};
  for (const Draw& draw : make_draws(design, size_, kDraws)) draws_.push_back(figures.values(draw));
  for (Draw draw : make_draws(design, size_, kFewDraws)) {
    draw.deviations.clear();
    other_failures_.push_back(figures.values(draw));
  }
  recoveries_ = figures.recoveries();

  std::sort(recoveries_.begin(), recoveries_.end());
  if (cycles >= 4) student_ = student(cycles / 2) / kNormalQuantile;
}

Estimate Assessment::interval(double value, std::vector<double> drawn) const {
  if (!std::isfinite(value)) return unmeasured();
  std::sort(drawn.begin(), drawn.end());
  const auto at = [&](double share) {
    return drawn[std::min(static_cast<size_t>(share * static_cast<double>(drawn.size())), drawn.size() - 1)];
  };
  Estimate estimate{value, value, value, true, recoveries_.size()};
  if (drawn.empty()) return estimate;
  estimate.low = value - std::max(value - at(kTail), 0.0) * student_;
  estimate.high = value + std::max(at(1 - kTail) - value, 0.0) * student_;
  return estimate;
}

/// Distribution-free, from order statistics.
Estimate Assessment::quantile_estimate(uint32_t percent) const {
  const size_t sample = recoveries_.size();
  if (sample == 0) return unmeasured();
  Estimate estimate{recoveries_[scenarios::nearest_rank(percent, sample) - 1], recoveries_.front(), recoveries_.back(),
                    false, sample};
  if (const std::optional<uint64_t> rank = scenarios::upper_bound_rank(percent, sample)) {
    estimate.high = recoveries_[*rank - 1];
    estimate.bounded = true;
  }
  if (const std::optional<uint64_t> rank = scenarios::upper_bound_rank(100 - percent, sample))
    estimate.low = recoveries_[sample - *rank];
  return estimate;
}

std::vector<Metric> Assessment::metrics() const {
  std::vector<Metric> metrics;
  for (size_t i = 0; i < metric_kinds().size(); ++i) {
    const MetricKind& kind = metric_kinds()[i];
    const Estimate found = kind.percent != 0
                               ? quantile_estimate(kind.percent)
                               : not_below_zero(estimate([i](const Values& values) { return values[i]; }));
    if (found.measured()) metrics.push_back({std::string(kind.name), std::string(kind.sentence), kind.unit, found});
  }
  return metrics;
}

Estimate Assessment::objective(const Expression& formula) const {
  const Estimate found = estimate([&](const Values& values) { return formula.evaluate(values); });
  return formula.metric() ? not_below_zero(found) : found;
}

scenarios::LimitVerdict Assessment::judge(const Limit::QuantileBound& bound) const {
  uint64_t over = 0;
  for (const double recovery : recoveries_) over += recovery >= bound.seconds;
  return scenarios::judge_limit(metric_kinds()[bound.metric].percent, duration(bound.seconds), recoveries_.size(),
                                over);
}

std::optional<SampleSize> Assessment::decides(const Limit& limit) const {
  if (!std::isfinite(limit.margin(values_))) return std::nullopt;
  if (const auto bound = limit.quantile_bound()) return SampleSize{size_.seeds, judge(*bound).needed};
  const auto margin = [&](const Values& values) { return limit.margin(values); };
  return enough(size_, {estimate(margin), estimate(margin, Chance::kFailures)});
}

LimitCheck Assessment::check(const Limit& limit) const {
  LimitCheck check{limit.text(), LimitCheck::Kind::kUndecided, "not measured", recoveries_.size(), 0};
  if (!std::isfinite(limit.margin(values_))) return check;
  if (const auto bound = limit.quantile_bound()) {
    const scenarios::LimitVerdict verdict = judge(*bound);
    if (verdict.verdict == scenarios::LimitVerdict::Kind::kHolds) check.kind = LimitCheck::Kind::kMet;
    if (verdict.verdict == scenarios::LimitVerdict::Kind::kViolated) check.kind = LimitCheck::Kind::kBroken;
    if (check.kind == LimitCheck::Kind::kUndecided) check.needed = verdict.needed;
    const bool maximum = scenarios::is_maximum(metric_kinds()[bound->metric].percent, recoveries_.size());
    check.reason = fmt::format("{}{}; {}", maximum ? fmt::format("max of {}: ", recoveries_.size()) : "",
                               in_words(Unit::kSeconds, values_[bound->metric]), verdict.summary);
    return check;
  }
  const Estimate margin = estimate([&](const Values& values) { return limit.margin(values); });
  if (margin.low > 0) check.kind = LimitCheck::Kind::kMet;
  if (margin.high < 0) check.kind = LimitCheck::Kind::kBroken;
  if (check.kind == LimitCheck::Kind::kUndecided)
    if (const std::optional<SampleSize> size = decides(limit)) check.needed = size->cycles;
  const bool left = !limit.smaller().constant();
  const Expression& side = left ? limit.smaller() : limit.larger();
  const Estimate value = estimate([&](const Values& values) { return side.evaluate(values); });
  check.reason = fmt::format("{}, 95 % interval {} to {}", in_words(side.unit(), value.value),
                             in_words(side.unit(), value.low), in_words(side.unit(), value.high));
  return check;
}

Standing standing(const Assessment& assessment, const std::vector<Limit>& limits) {
  Standing standing;
  for (const Limit& limit : limits) {
    const LimitCheck check = assessment.check(limit);
    standing.broken |= check.kind == LimitCheck::Kind::kBroken;
    if (check.kind != LimitCheck::Kind::kUndecided) continue;
    standing.met = false;
    const SampleSize needed = assessment.decides(limit).value_or(SampleSize{});
    standing.needed = {std::max(standing.needed.seeds, needed.seeds), std::max(standing.needed.cycles, needed.cycles)};
  }
  return standing;
}

SampleSize next_size(SampleSize have, SampleSize wanted) {
  return {std::clamp(wanted.seeds, have.seeds, 2 * have.seeds),
          std::clamp(wanted.cycles, have.cycles, 2 * have.cycles)};
}

LimitCheck check_when_stalled(const Limit& limit) {
  Values values(metric_kinds().size(), unmeasured().value);
  for (size_t i = 0; i < values.size(); ++i)
    if (metric_kinds()[i].name.starts_with("latency") || metric_kinds()[i].name.starts_with("output_gap"))
      values[i] = std::numeric_limits<double>::infinity();
  if (limit.margin(values) < 0) return {limit.text(), LimitCheck::Kind::kBroken, "results wait indefinitely"};
  return {limit.text(), LimitCheck::Kind::kUndecided, "not measured"};
}

}  // namespace wavetank::tuning
