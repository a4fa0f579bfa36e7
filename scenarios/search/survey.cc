// Counting the events and effects of a fault-free run.
#include "scenarios/search/survey.h"

#include <algorithm>
#include <map>

#include "faults/disk_match.h"
#include "scenarios/run/simulation.h"
#include "scenarios/suite/pool.h"
#include "wavetank/system.h"

namespace wavetank::scenarios::search {
namespace {

/// The times at which each thing happened, by name and detail.
using TimesByName = std::map<std::pair<std::string, std::string>, std::vector<Time>>;

class Surveyor final : public Observer {
 public:
  Surveyor(const Vocabulary& vocabulary, const Roster& roster) : vocabulary_(vocabulary), roster_(roster) {}

  void observe(const Event& /*event*/) override {}
  void about_to(const Effect& effect) override {
    if (effect.message == 0) {
      if (!roster_.role_of(effect.node).client)
        disk_operations[{std::string(faults::name_of(effect.operation)), roster_.nodes[effect.node].role}].push_back(
            effect.at);
    } else if (const MessageName* const type = vocabulary_.find_message(effect.message)) {
      messages[{std::string(type->name), roster_.nodes.at(effect.node).role}].push_back(effect.at);
    }
  }

  TimesByName messages;
  TimesByName disk_operations;

 private:
  const Vocabulary& vocabulary_;
  const Roster& roster_;
};

std::vector<Occurrences> count_before(const TimesByName& all, Time end) {
  const Time middle = Time{} + (end - Time{}) / 2;
  std::vector<Occurrences> counted;
  for (const auto& [name, times] : all) {
    const auto last = std::ranges::lower_bound(times, end);
    const auto late = std::ranges::lower_bound(times, middle);
    if (last != times.begin())
      counted.push_back(
          {name.first, name.second, static_cast<uint32_t>(last - times.begin()), static_cast<uint32_t>(last - late)});
  }
  return counted;
}

Survey run_survey(const Scenario& scenario) {
  const Vocabulary& vocabulary = scenario.system.kind().vocabulary;
  Simulation simulation(scenario, 1, {.faults = false});
  const Roster& roster = simulation.roster();
  Surveyor surveyor(vocabulary, roster);
  simulation.cluster().watch_effects(&surveyor);
  simulation.run();
  const faults::History& history = simulation.history();
  TimesByName events;
  for (size_t i = 0; i < history.size(); ++i) {
    const Event& event = history[i];
    if (simulation.scenario().in_warm_up(event.at)) continue;
    const EventType& type = vocabulary.type_of(event);
    events[{std::string(type.name), std::string(type.phases.empty() ? "" : type.phases.at(event.phase))}].push_back(
        event.at);
  }
  const Time end = simulation.healed_at();
  Survey survey{end - Time{},
                count_before(events, end),
                count_before(surveyor.messages, end),
                count_before(surveyor.disk_operations, end),
                {},
                simulation.driver().gave_up()};
  const faults::History& milestones = history.milestones();
  for (size_t i = 0; i < milestones.size(); ++i) {
    const Event& step = milestones[i];
    if (step.kind != Milestone::kLeads) continue;
    const std::string& role = roster.nodes.at(step.node).role;
    if (std::ranges::count(survey.leading_roles, role) == 0) survey.leading_roles.push_back(role);
  }
  return survey;
}

}  // namespace

Survey survey_of(const Scenario& scenario) {
  constexpr Duration kWatchdog = 120_s;
  ProcessPool pool({1, kWatchdog});
  pool.start(0, [&] { return encode(run_survey(scenario)); });
  std::vector<ChildEnding> endings;
  while (endings.empty()) endings = pool.wait(kWatchdog);
  if (endings.front().answered)
    if (Result<Survey> survey = decode<Survey>(endings.front().answer)) return std::move(*survey);
  // The runs of the search will die in the same way, and report it.
  Survey nothing;
  nothing.load = scenario.system->duration();
  return nothing;
}

}  // namespace wavetank::scenarios::search
