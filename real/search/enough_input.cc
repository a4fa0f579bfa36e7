// The runs without faults must work off the whole input, so a slow application or a low rate limits it.
#include "real/search/enough_input.h"

#include <algorithm>
#include <cmath>

#include "real/samples/sample.h"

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

/// Of each sample that is repeated. It changes when an id outgrows its width.
std::vector<size_t> longest_repeated_records(const ApplicationSpec& spec, const std::vector<Sample>& samples) {
  std::vector<size_t> longest(samples.size());
  for (size_t i = 0; i < samples.size(); ++i)
    for (uint64_t index = 0; index < samples[i].size() && !spec.inputs[i].unique.empty(); ++index) {
      const InputRecord record = samples[i].at(index);
      longest[i] = std::max(longest[i], record.key.value_or("").size() + record.value.value_or("").size());
    }
  return longest;
}

}  // namespace

std::optional<scenarios::Scenario> with_enough_input(scenarios::Scenario scenario, const SearchSubject& subject) {
  ApplicationSpec* const spec = application_of(scenario);
  if (spec == nullptr || subject.keeps_rate) return std::nullopt;
  const std::vector<Sample> samples = read_input(*spec).value_or(std::vector<Sample>());
  double records = 0;
  double growth = kRecordsOfCampaign;
  for (size_t i = 0; i < samples.size(); ++i) {
    if (spec->inputs[i].unique.empty() || spec->inputs[i].preload) continue;
    records += static_cast<double>(samples[i].size());
    if (spec->inputs[i].rate)
      growth = std::min(growth, kLongestReferenceSeconds * 1e9 / static_cast<double>(duration_of({samples[i]}).ns + 1));
  }
  if (records == 0) return std::nullopt;
  double wanted = subject.divisible && subject.profile.capacity > 0 ? kRecordsOfCampaign : kRecordsOfSingleFault;
  if (subject.profile.capacity > 0)
    wanted = std::min(wanted, std::max(subject.profile.capacity * kLongestReferenceSeconds, kFewestRecordsForCapacity));
  // An id may have too few values for all that is wanted. It outgrows its width only if that allows hardly any input.
  growth = std::min(growth, wanted / records);
  std::optional<scenarios::Scenario> with_wider_ids;
  while (growth >= kLeastInputGrowth && (!with_wider_ids || records * growth >= 2 * kRecordsOfSingleFault)) {
    for (size_t i = 0; i < samples.size(); ++i)
      if (!spec->inputs[i].unique.empty())
        spec->inputs[i].records = static_cast<uint64_t>(std::llround(static_cast<double>(samples[i].size()) * growth));
    const Result<std::vector<Sample>> longer = read_input(*spec);
    if (longer && longest_repeated_records(*spec, *longer) == longest_repeated_records(*spec, samples)) return scenario;
    if (longer && !with_wider_ids) with_wider_ids = scenario;
    growth /= 2;
  }
  return records < 2 * kRecordsOfSingleFault ? with_wider_ids : std::nullopt;
}

}  // namespace wavetank::real
