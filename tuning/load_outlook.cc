// What the recommended setting would do at a higher load, from the worlds that were simulated at today's.
#include <fmt/format.h>

#include <cmath>

#include "tuning/recommendation.h"

namespace wavetank::tuning {
namespace {

constexpr double kMoreLoads[] = {1.25, 1.5};
/// Nobody plans for more than so many times today's load.
constexpr double kMostLoad = 10;

/// "145,000 records/s": an estimate has three digits.
std::string about(double records_a_second) {
  const double step = std::pow(10, std::floor(std::log10(std::max(records_a_second, 1.0))) - 2);
  return rate_in_words(std::floor(records_a_second / step) * step);
}

/// One setting at other loads, which are multiples of today's. A load that is so many times as large leaves a job as
/// little time to catch up as if it could process so many times less.
class Outlook {
 public:
  explicit Outlook(const Contender& contender) : contender_(contender) {}

  Values at(double load) const { return contender_.figures({.capacity = 1 / load}).values(); }
  std::string in_words(double load) const { return about(contender_.load.offered * contender_.load.weight * load); }
  /// The largest load at which the job keeps up.
  double most() const { return kMostUtilisation / at(1)[metric_place("utilisation")]; }
  /// The largest one up to `most` at which a limit holds that holds today.
  double most(const Limit& limit, double most) const {
    double low = 1;
    double high = most;
    while (high / low > 1.002) {
      const double middle = std::sqrt(low * high);
      (limit.margin(at(middle)) >= 0 ? low : high) = middle;
    }
    return low;
  }

 private:
  const Contender& contender_;
};

}  // namespace

std::vector<std::string> load_words(const TunePlan& plan, const Contender& recommended) {
  if (recommended.saturated || recommended.sample.steady.empty()) return {};
  const Outlook outlook(recommended);
  const double most = outlook.most();
  const double farthest = std::min(most, kMostLoad);
  std::vector<std::string> words;
  std::string headroom = fmt::format("Estimated headroom: the job keeps up with at most {}", outlook.in_words(most));
  for (const double load : kMoreLoads) {
    const double recovery = outlook.at(load)[metric_place("recovery_time.p50")];
    if (most > load && std::isfinite(recovery))
      headroom +=
          fmt::format(load == kMoreLoads[0] ? fmt::runtime("; the median recovery takes {1} at {0:.0f} % more load")
                                            : fmt::runtime(" and {1} at {0:.0f} % more"),
                      (load - 1) * 100, in_words(Unit::kSeconds, recovery));
  }
  words.push_back(headroom + ".");
  for (const Limit& limit : plan.limits)
    if (limit.margin(outlook.at(1)) >= 0 && limit.margin(outlook.at(farthest)) < 0)
      words.push_back(fmt::format("{} is met up to an estimated {}.", limit.text(),
                                  outlook.in_words(outlook.most(limit, farthest))));
  return words;
}

}  // namespace wavetank::tuning
