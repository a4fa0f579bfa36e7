// One failure leaves an entry in the exception history for each restart attempt that fails as well.
#include "engine/flink/imports/failures.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "base/ranges.h"
#include "engine/common/imports/rounding.h"
#include "engine/common/model/config.h"
#include "engine/flink/imports/flink_text.h"

namespace wavetank::imports {
namespace {

/// An attempt that fails this soon after the restart delay has not run: cancelling and deploying each have a 10 s
/// timeout.
constexpr Duration kFailedAttempt = 20_s;
/// An attempt can wait this long for slots or for a dead TaskManager.
constexpr Duration kLongestAttempt = 600_s;
/// A shorter time in SCHEDULED is ordinary scheduling, not a wait for a TaskManager.
constexpr Duration kWaitForWorker = 2_s;

/// A whole number of the largest unit of which there are at least ten.
Duration coarse(Duration time) {
  for (const Duration unit : {1440_min, 60_min, 1_min, 1_s})
    if (time >= unit * 10) return (time + unit / 2) / unit * unit;
  return rounded(time);
}

std::string coarse_text(Duration time) { return time < 600_s ? for_people(time) : format_option(coarse(time)); }

/// The longest restart delay after so many earlier restarts.
Duration restart_delay(const FlinkChoices& choices, int earlier) {
  const Duration initial = choices.value_of("engine.restart.initial", 1_s);
  if (choices.value_of<std::string>("engine.restart.strategy", "") != "exponential") return initial;
  const double factor = choices.value_of("engine.restart.multiplier_percent", 150u) / 100.0;
  const double seconds = std::min(in_seconds(initial) * std::pow(factor, std::min(earlier, 100)),
                                  in_seconds(choices.value_of("engine.restart.max", 60_s)));
  return {std::llround(1.1e9 * seconds)};
}

/// These are thrown only while the job is being deployed.
bool is_deployment_failure(const FlinkException& exception) {
  return exception.name.ends_with("NoResourceAvailableException") ||
         exception.name.ends_with("RecipientUnreachableException");
}

/// The time of each failure's first entry.
std::vector<int64_t> failure_times(const FlinkJob& job, const FlinkChoices& choices) {
  std::vector<int64_t> times;
  int restarts = 0;
  for (size_t i = 0; i < job.exceptions.size(); ++i) {
    const FlinkException& entry = job.exceptions[i];
    const Duration gap = i == 0 ? 0_s : (entry.at_ms - job.exceptions[i - 1].at_ms) * 1_ms;
    const Duration attempt = is_deployment_failure(entry) ? kLongestAttempt : kFailedAttempt;
    if (i == 0 || gap > restart_delay(choices, restarts) + attempt) times.push_back(entry.at_ms);
    restarts = i == 0 || gap > choices.value_of("engine.restart.reset_after", 3600_s) ? 0 : restarts + 1;
  }
  return times;
}

void choose_mtbf(const FlinkJob& job, const std::vector<int64_t>& times, FlinkChoices& choices) {
  const std::string key = "failures.mtbf";
  const auto size = choices.options().take("web.exception-history-size");
  const double kept = (size ? parse_flink_number(size->value) : std::nullopt).value_or(16);
  if (times.empty()) {
    const bool reported = ranges::find(job.missing, "/jobs/ID/exceptions") == job.missing.end();
    return choices.choose(key, "7d", config::Basis::kGuessed,
                          reported ? "/exceptions: no failure in " + coarse_text(job.age) : "/exceptions is missing");
  }
  const auto failures = static_cast<int64_t>(times.size());
  const auto choose = [&](Duration mtbf, config::Basis basis, const std::string& from) {
    choices.choose(key, format_option(coarse(std::max(mtbf, 1_s))), basis, from);
  };
  const std::string apart =
      failures > 1 ? fmt::format(", {} apart", coarse_text((times.back() - times.front()) / (failures - 1) * 1_ms))
                   : "";
  // Flink drops the oldest entries of a full history without setting `truncated`.
  if (!job.exceptions_truncated && static_cast<double>(job.exceptions.size()) < kept)
    return choose(job.age / failures, config::Basis::kDerived,
                  fmt::format("/exceptions: {} failure{} in {}{}", failures, failures == 1 ? "" : "s",
                              coarse_text(job.age), apart));
  const Duration span = (std::max(job.now_ms, job.exceptions.back().at_ms) - times.front()) * 1_ms;
  if (failures == 1)
    return choices.choose(key, "7d", config::Basis::kGuessed,
                          fmt::format("/exceptions keeps only the last failure, {} ago", coarse_text(span)));
  choose(span / (failures - 1), config::Basis::kDerived,
         fmt::format("/exceptions is full: the last {} failures{}", failures, apart));
}

}  // namespace

std::optional<Duration> choose_failures(const FlinkJob& job, FlinkChoices& choices) {
  const std::vector<int64_t> times = failure_times(job, choices);
  choose_mtbf(job, times, choices);
  choices.choose("failures.restart_after", "30s", config::Basis::kGuessed,
                 "Flink does not report when a lost worker returns");
  if (times.empty()) return {};
  // Tasks that started much later than the last entry were restarted for another reason, such as rescaling.
  const Duration since_last_entry = (job.all_running_ms - job.exceptions.back().at_ms) * 1_ms;
  Duration starting;
  for (const FlinkVertex& vertex : job.vertices) starting = std::max(starting, vertex.starting.value_or(0_s));
  if (since_last_entry <= 0_s ||
      since_last_entry > restart_delay(choices, 100) + job.scheduled + starting + kLongestAttempt)
    return {};
  if (job.scheduled > kWaitForWorker) {
    const Duration process =
        engine::settings_of_profile(choices.value_of<std::string>("engine.profile", "flink-2")).startup.process;
    const Duration away = (job.all_deployed_ms - times.back()) * 1_ms - process;
    choices.choose("failures.restart_after", format_option(rounded(std::max(away, 100_ms))), config::Basis::kDerived,
                   fmt::format("after the last failure, tasks waited {} in SCHEDULED", for_people(job.scheduled)));
  }
  return (job.all_running_ms - times.back()) * 1_ms;
}

}  // namespace wavetank::imports
