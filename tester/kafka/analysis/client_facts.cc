// The clients' settings with their names, and the time between their commits.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tester/kafka/analysis/review.h"
#include "tester/kafka/client_settings.h"
#include "tester/progress/activity.h"

namespace wavetank::tester {

std::vector<harness::ClientFact> KafkaReview::client_facts(const Record& record, const Activity& activity) const {
  const SettingValues settings = client_settings(record);
  std::vector<harness::ClientFact> facts;
  for (const auto& [setting, values] : settings)
    facts.push_back({setting_name(setting), fmt::to_string(fmt::join(values, ", "))});
  if (facts.empty() && !has_brokers(record.header.nodes)) return facts;
  if (!settings.contains(ClientSetting::kOffsetCommits))
    facts.push_back({setting_name(ClientSetting::kOffsetCommits), "none"});
  else if (activity.commit_interval() > 0_s)
    facts.push_back({"time between commits", for_people(activity.commit_interval())});
  return facts;
}

}  // namespace wavetank::tester
