// Figures with a mark on those that are lower bounds.
#include "reports/text/consumer_text.h"

#include <fmt/format.h>

#include "reports/document/quantity.h"

namespace wavetank::reports {
namespace {

constexpr const char* kNothingDue = "not measured: no result was due while input arrived";

std::string at_least(bool lower_bound, Duration value) { return doc::format(doc::duration(value, lower_bound)); }

}  // namespace

std::string gap_length(const harness::OutputGap& gap) {
  return gap.length == 0_s ? "–" : at_least(gap.censored, gap.length);
}

std::string gap_text(const harness::OutputGap& gap) {
  if (gap.length == 0_s) return kNothingDue;
  // The last output before a gap can be in the history of a warm run.
  const std::string start =
      gap.began < Time{} ? for_people(Time{} - gap.began) + " before the start" : to_string(gap.began);
  return fmt::format("{} at sink {}, from {}{}", gap_length(gap), gap.sink, start,
                     gap.cause.empty() ? "" : ": " + gap.cause);
}

std::string latency_p99(const harness::OutputLatency& latency) {
  return latency.results == 0 ? "–" : at_least(latency.p99_censored, latency.p99);
}

std::string latency_text(const harness::OutputLatency& latency) {
  if (latency.results == 0) return kNothingDue;
  return fmt::format("p50 {}, p99 {}, max {}", at_least(latency.p50_censored, latency.p50), latency_p99(latency),
                     at_least(latency.censored > 0, latency.max));
}

}  // namespace wavetank::reports
