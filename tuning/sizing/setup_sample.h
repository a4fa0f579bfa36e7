// SetupSample: one setup's scenario and everything that was simulated of it, and the metrics and score that follow.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tuning/expression.h"
#include "tuning/sizing/setup.h"
#include "tuning/sizing/setup_runs.h"

namespace wavetank::tuning {

struct SetupSample {
  std::vector<std::string> settings;            ///< that turn the user's scenario into this one
  std::optional<scenarios::Scenario> scenario;  ///< none: the settings are invalid, and `trouble` says why
  std::string trouble;                          ///< a reason against the setup that no single run shows
  std::vector<FaultFreeObservation> fault_free;
  std::vector<CycleObservation> failures;
  bool falls_behind = false;  ///< its latency grows in a long run
  bool screened = false;      ///< it has enough runs for its score
  enum class Confirmation : uint8_t { kNotTried, kConfirmed, kFailed } confirmation = Confirmation::kNotTried;

  /// NaN for what was not measured. Latencies are those of the worst run, except the median.
  Values values() const;
  /// The lowest of any run, as a share of the input rate.
  double throughput() const;
  /// Why it cannot be recommended whatever the limits are; "" if it can.
  std::string obstacle() const;
  /// A limit on a metric that needs failures is ignored until some were simulated.
  SetupScore score(std::span<const Limit> limits) const;
};

/// The metrics that SetupSample::values() measures.
std::span<const std::string_view> sizing_metric_names();
/// Whether the limit uses no others.
bool is_sizing_limit(const Limit& limit);

}  // namespace wavetank::tuning
