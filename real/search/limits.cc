// The limits that depend on the application come first.
#include "real/search/limits.h"

#include <fmt/format.h>

#include <algorithm>

#include "real/search/disk_trials.h"
#include "real/search/flink_set.h"
#include "real/spec/application.h"

namespace wavetank::real {

std::vector<std::string> limits_of(const SearchSubject& subject, const RealOptions& options, Duration longest_error) {
  const Profile& profile = subject.profile;
  std::vector<std::string> limits = is_flink_job(subject) ? flink_limits(subject) : std::vector<std::string>();
  if (options.deterministic)
    limits.emplace_back("Virtual time hides data races, and timeouts that slow computing would cause.");
  if (is_flink_job(subject)) return limits;
  if (subject.keeps_rate)
    limits.emplace_back("The input kept its rate, so it may have ended before a fault had its effect.");
  else if (!subject.divisible)
    limits.emplace_back(
        "Each fault needed a run of its own. If each result has the id of its input, one run takes many faults.");
  if (profile.brokers > 0 && !profile.in_group && profile.unsupported_group.empty())
    limits.emplace_back("The workers form no consumer group, so no partition was moved between them.");
  for (const Profile& each : profile.programs) {
    const ApplicationSpec& spec = *application_of(subject.scenario);
    if (each.step("Fetch") != nullptr && each.step("Produce") == nullptr &&
        std::ranges::none_of(spec.services, &ServiceSpec::http) &&
        std::ranges::all_of(spec.outputs, [&](const OutputSpec& output) { return spec.is_topic(output); }))
      limits.push_back(
          fmt::format("{} writes no topic. If its results stay in a store, name that under `outputs` to judge them.",
                      each.program));
    if (!each.in_group && each.workers == 1)
      limits.push_back(
          fmt::format("{} ran as one instance. If production has several, set its `count`.", each.program));
  }
  for (const std::string& service : subject.services)
    if (std::ranges::count(profile.steps, service, &Profile::Step::peer) == 0)
      limits.push_back(fmt::format(
          "No request of a worker to {} was seen, so it got no fault. It needs a `ready` text or a `port`.", service));
  if (const ApplicationSpec* const spec = application_of(subject.scenario);
      spec != nullptr && !std::ranges::all_of(spec->inputs, &InputSpec::is_topic))
    limits.emplace_back("The search sent no failed request again. An input's `duplicate` tests a caller's retry.");
  add_disk_limits(profile, options.deterministic, limits);
  if (!options.isolated) limits.emplace_back("Without isolation, no worker was cut off or replaced.");
  if (profile.brokers == 0) {
    limits.emplace_back(
        "Not tried: the services' error replies, wrong clocks, the order of results and limits on time.");
    return limits;
  }
  if (options.strict.ordered.empty())
    limits.emplace_back(
        "The order of results was not checked. That needs a topic whose results have a key, name their input, and keep "
        "its order without faults.");
  limits.push_back(
      fmt::format("Not tried: error codes that are rare or last beyond {}, the loss of several brokers, wrong clocks "
                  "and limits on time.",
                  format_option(longest_error)));
  return limits;
}

}  // namespace wavetank::real
