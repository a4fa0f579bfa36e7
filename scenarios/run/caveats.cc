// A timing caveat is compared with each time limit of the scenario and the time that the run measured for it.
#include "scenarios/run/caveats.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "env/check.h"
#include "scenarios/adviser.h"
#include "scenarios/text/review.h"
#include "wavetank/system.h"

namespace wavetank::scenarios {
namespace {

struct MeasuredLimit {
  std::string_view key;
  Duration limit;
  Duration measured;

  /// Whether the real system's time can be on the other side of the limit.
  bool within_reach_of(const Details::TimingCaveat& caveat) const {
    return measured <= limit ? caveat.slower > limit - measured : caveat.faster >= measured - limit;
  }
};

std::vector<MeasuredLimit> measured_limits(const Scenario& scenario, const Convergence& convergence,
                                           const RunResult& result) {
  std::vector<MeasuredLimit> limits;
  const auto add = [&](std::string_view key, std::optional<Duration> limit, Duration measured) {
    if (limit) limits.push_back({key, *limit, measured});
  };
  const Duration recovery = longest_recovery(result);
  const RecoveryLimits& recovery_time = scenario.expect.recovery_time;
  add("recovery_time.max", recovery_time.max, recovery);
  add("recovery_time.p99", recovery_time.p99, recovery);
  add("recovery_time.p90", recovery_time.p90, recovery);
  add("recovery_time.p50", recovery_time.p50, recovery);
  // The default, or a longer time, only bounds the simulation.
  if (scenario.expect.converge_within < Expectations().converge_within && convergence.checked &&
      convergence.converged != Time::never())
    add("converge_within", scenario.expect.converge_within, convergence.converged - convergence.healed);
  const ReviewExtension* const review = review_extension_of(scenario);
  if (review == nullptr || !result.consumer) return limits;
  const SystemExpectations own = review->expectations();
  add("output_gap", own.output_gap, result.consumer->longest_gap.length);
  add("latency.max", own.latency.max, result.consumer->latency.max);
  add("latency.p99", own.latency.p99, result.consumer->latency.p99);
  add("latency.p50", own.latency.p50, result.consumer->latency.p50);
  return limits;
}

}  // namespace

void classify_caveats(const Scenario& scenario, const Convergence& convergence, RunResult& result) {
  const SystemKind& kind = scenario.system.kind();
  const auto check_declared = [&](const std::string& name) {
    CHECK(std::ranges::count(kind.differences, name, &DifferenceName::name) != 0,
          "the difference `{}` is not in SystemKind::differences of {}", name, kind.name);
  };
  const auto add_note = [&](const std::string& text) {
    if (std::ranges::count(result.caveats, text) == 0) result.caveats.push_back(text);
  };
  const auto add_difference = [&](const std::string& name, const std::string& text) {
    add_note(text);
    const ReachedDifference reached{name, text, std::ranges::count(scenario.expect.accept, name) != 0};
    if (std::ranges::count(result.differences, reached) == 0) result.differences.push_back(reached);
  };
  const auto ruled_out = [&](const auto& caveat) { return std::ranges::count(scenario.ruled_out, caveat.name) != 0; };
  std::erase_if(result.details.differences, ruled_out);
  std::erase_if(result.details.timing_caveats, ruled_out);
  for (const std::string& text : std::exchange(result.details.caveats, {})) add_note(text);
  for (const Details::Difference& difference : std::exchange(result.details.differences, {})) {
    check_declared(difference.name);
    add_difference(difference.name, difference.text);
  }
  for (const std::string& setting : scenario.unresolved)
    if (const std::string name = setting.substr(0, setting.find(' '));
        kind.adviser == nullptr || kind.adviser->may_depend_on(scenario, result, setting))
      add_difference(name, fmt::format("A real setting is not simulated: {}.", setting));
    else
      add_note(fmt::format("The unresolved setting {} has no bearing on this run.", name));
  const std::vector<MeasuredLimit> limits = measured_limits(scenario, convergence, result);
  for (const Details::TimingCaveat& caveat : std::exchange(result.details.timing_caveats, {})) {
    check_declared(caveat.name);
    const auto reached =
        std::ranges::find_if(limits, [&](const MeasuredLimit& limit) { return limit.within_reach_of(caveat); });
    if (reached == limits.end())
      add_note(caveat.text);
    else
      add_difference(caveat.name, fmt::format("{} That can decide expect.{} ({}).", caveat.text, reached->key,
                                              format_option(reached->limit)));
  }
}

}  // namespace wavetank::scenarios
