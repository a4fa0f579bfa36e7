// The runs without faults must work off the whole input, so a slow application or a low rate limits it.
#include "real/search/enough_input.h"

#include <algorithm>
#include <cmath>

#include "real/application/sample.h"

namespace wavetank::real {
namespace {

/// A campaign sends up to 8 records a second for three minutes. A single fault needs a few for each partition and
/// second.
constexpr double kRecordsOfCampaign = 1200;
constexpr double kRecordsOfSingleFault = 200;
constexpr double kLongestReferenceSeconds = 30;
/// Less is not worth further runs without faults.
constexpr double kLeastInputGrowth = 1.5;
/// In a burst of fewer records, the application's latency hides its capacity.
constexpr double kFewestRecordsForCapacity = 60;

}  // namespace

std::optional<scenarios::Scenario> with_enough_input(scenarios::Scenario scenario, const SearchSubject& subject) {
  ApplicationSpec* const spec = application_of(scenario);
  if (spec == nullptr || subject.keeps_rate) return std::nullopt;
  const std::vector<Sample> samples = read_input(*spec).value_or(std::vector<Sample>());
  double records = 0;
  double growth = kRecordsOfCampaign;
  for (size_t i = 0; i < samples.size(); ++i) {
    if (spec->inputs[i].unique.empty()) continue;
    records += static_cast<double>(samples[i].size());
    if (spec->inputs[i].rate)
      growth = std::min(growth, kLongestReferenceSeconds * 1e9 / static_cast<double>(duration_of({samples[i]}).ns + 1));
  }
  if (records == 0) return std::nullopt;
  double wanted = subject.divisible && subject.profile.capacity > 0 ? kRecordsOfCampaign : kRecordsOfSingleFault;
  if (subject.profile.capacity > 0)
    wanted = std::min(wanted, std::max(subject.profile.capacity * kLongestReferenceSeconds, kFewestRecordsForCapacity));
  // An id's type may have too few values for all that is wanted.
  growth = std::min(growth, wanted / records);
  while (growth >= kLeastInputGrowth) {
    for (size_t i = 0; i < samples.size(); ++i)
      if (!spec->inputs[i].unique.empty())
        spec->inputs[i].records = static_cast<uint64_t>(std::llround(static_cast<double>(samples[i].size()) * growth));
    if (read_input(*spec)) return scenario;
    growth /= 2;
  }
  return std::nullopt;
}

}  // namespace wavetank::real
