// The limits that depend on the application come first.
#include "real/search/limits.h"

#include <fmt/format.h>

#include <algorithm>

namespace wavetank::real {

std::vector<std::string> limits_of(const SearchSubject& subject, const RealOptions& options, Duration longest_error) {
  const Profile& profile = subject.profile;
  std::vector<std::string> limits;
  if (subject.keeps_rate)
    limits.emplace_back("The input kept its rate, so it may have ended before a fault had its effect.");
  else if (!subject.divisible)
    limits.emplace_back(
        "Each fault needed a run of its own. If each result has the id of its input, one run takes many faults.");
  if (!profile.in_group && profile.unsupported_group.empty())
    limits.emplace_back("The workers form no consumer group, so no partition was moved between them.");
  for (const std::string& service : subject.services)
    if (std::ranges::count(profile.steps, service, &Profile::Step::peer) == 0)
      limits.push_back(fmt::format(
          "No request of a worker to {} was seen, so it got no fault. It needs a `ready` text or a `port`.", service));
  if (!options.isolated) limits.emplace_back("Without isolation, no worker was cut off or replaced.");
  if (options.strict.ordered.empty())
    limits.emplace_back(
        "The order of results was not checked. That needs a topic whose results have a key, name their input, and keep "
        "its order without faults.");
  limits.push_back(
      fmt::format("Not tried: errors and timeouts beyond {}, rare error codes, the loss of several brokers, power loss "
                  "(so a missing fsync goes unnoticed), failing disks, wrong clocks and limits on time.",
                  format_option(longest_error)));
  return limits;
}

}  // namespace wavetank::real
