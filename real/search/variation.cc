// Generated input can have any rate and length. The user's own records can only be spread over more or less time.
#include "real/search/variation.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "real/application/sample.h"
#include "real/application/spec.h"
#include "real/sweep.h"
#include "scenarios/text/name.h"
#include "systems/pipeline/machines.h"
#include "systems/pipeline/spec.h"
#include "wavetank/system.h"

namespace wavetank::real {
namespace {

constexpr Duration kLongestFaultFreeInput = 12_s;
constexpr Duration kEndlessInput = 1800_s;
constexpr Duration kLongestFastInput = 8_s;
/// Records a second, of an input that a campaign must make last.
constexpr double kSparingRate = 8;

std::vector<pipeline::WorkloadSpec*> workloads_of(scenarios::Scenario& scenario) {
  pipeline::PipelineSpec& spec = pipeline::pipeline_of(scenario);
  std::vector<pipeline::WorkloadSpec*> all{&spec.workload};
  for (pipeline::SourceWorkload& source : spec.source_workloads) all.push_back(&source.workload);
  return all;
}

bool has_generated_input(scenarios::Scenario& scenario) {
  return application_of(scenario) == nullptr &&
         std::ranges::all_of(workloads_of(scenario),
                             [](const pipeline::WorkloadSpec* each) { return each->file.empty(); });
}

Rate scaled_rate(double per_hour) { return {std::max<uint64_t>(static_cast<uint64_t>(per_hour / 60 + 0.5), 1) * 60}; }

void generate_input(scenarios::Scenario& scenario, double factor, Duration duration) {
  for (pipeline::WorkloadSpec* workload : workloads_of(scenario)) {
    workload->rate = scaled_rate(static_cast<double>(workload->rate.per_hour) * factor);
    workload->duration = duration;
  }
}

void spread_input(ApplicationSpec& spec, Duration duration) {
  for (InputSpec& input : spec.inputs)
    if (const auto sample = read_sample(input))
      input.rate = scaled_rate(static_cast<double>(sample->size()) * 3600e9 / static_cast<double>(duration.ns));
}

/// An open transaction of a dead process blocks readers until its timeout, and that is no fault of the application.
scenarios::Scenario with_shape(const SearchSubject& subject, ClusterShape shape) {
  scenarios::Scenario scenario = subject.scenario;
  const Profile& profile = subject.profile;
  scenario.expect.converge_within =
      std::max(scenario.expect.converge_within, std::max(profile.session, profile.transaction_timeout) + 15_s);
  if (ApplicationSpec* const application = application_of(scenario)) {
    std::tie(application->workers.count, application->kafka.brokers) = std::pair(shape.workers, shape.brokers);
    return scenario;
  }
  pipeline::pipeline_of(scenario).real.predict = false;
  pipeline::MachinesSpec& machines = pipeline::machines_of(scenario);
  machines.workers.count = shape.workers;
  if (std::exchange(machines.brokers, shape.brokers) == shape.brokers) return scenario;
  machines.replicas = std::min(shape.brokers, 3U);
  machines.min_in_sync = machines.replicas / 2 + 1;
  machines.replication = "kafka";
  machines.controllers = 1;
  return scenario;
}

}  // namespace

scenarios::Scenario without_faults_and_limits(scenarios::Scenario scenario) {
  const scenarios::Expectations expect{.converge_within = scenario.expect.converge_within,
                                       .accept = scenario.expect.accept,
                                       .exits = scenario.expect.exits};
  if (ApplicationSpec* const application = application_of(scenario)) {
    application->output_gap.reset();
    application->latency = {};
  } else {
    scenario = sweep_base(std::move(scenario));
    for (pipeline::WorkloadSpec* workload : workloads_of(scenario))
      workload->duration = std::min(workload->duration, kLongestFaultFreeInput);
  }
  scenario.faults = {};
  scenario.expect = expect;
  return scenario;
}

CampaignScenario campaign_scenario(const SearchSubject& subject, ClusterShape shape) {
  CampaignScenario made{with_shape(subject, shape)};
  const Profile& profile = subject.profile;
  if (has_generated_input(made.scenario))
    generate_input(made.scenario, profile.usual_rate() / profile.rate, kEndlessInput);
  else
    made.speed = std::min(profile.rate, kSparingRate) / profile.rate;
  return made;
}

scenarios::Scenario scenario_with(const SearchSubject& subject, const Trial& trial, Duration length) {
  scenarios::Scenario scenario = with_shape(subject, trial.shape);
  const Profile& profile = subject.profile;
  ApplicationSpec* const application = application_of(scenario);
  const double rate = trial.fast ? profile.high_rate() : profile.usual_rate();
  Duration start = trial.fresh ? 0_s : 1_s * (std::min(profile.first_commit, 60_s) / 1_s + 2);
  Duration last_start;
  for (const faults::Fault& fault : trial.faults) last_start = std::max(last_start, fault.trigger.since);
  const Duration rest = 1_s * ((trial.fast ? std::min(length, last_start + kLongestFastInput) : length) / 1_s + 3);
  if (has_generated_input(scenario)) {
    generate_input(scenario, rate / profile.rate, start + rest);
  } else if (application != nullptr && !subject.keeps_rate && !trial.fast) {
    spread_input(*application, start + rest);
  } else {
    Duration whole = scenario.system->duration();
    if (application != nullptr && !subject.keeps_rate)
      spread_input(
          *application,
          whole = std::max(Duration{static_cast<int64_t>(static_cast<double>(whole.ns) * profile.rate / rate)}, 2_s));
    start = application != nullptr && application->backlog ? 0_s : std::min(start, 100_ms * (whole / 400_ms));
  }
  scenario.faults.faults = shifted(trial.faults, start);
  // A backlog may be worked off before a trial's lead has passed.
  if (application != nullptr && application->backlog)
    for (faults::Fault& fault : scenario.faults.faults) fault.trigger.since = 0_s;
  scenario.name = scenarios::as_scenario_name(fmt::format("{} {}", scenario.name, trial.faults.back().kind));
  scenario.summary = trial.description + ".";
  scenario.summary.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(scenario.summary.front())));
  return scenario;
}

}  // namespace wavetank::real
