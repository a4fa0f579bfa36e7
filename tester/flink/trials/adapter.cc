// A Flink job gets the faults of any application, with Flink's timeouts, and those at its own moments besides.
#include "tester/flink/trials/adapter.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/ranges.h"
#include "harness/reader/fault_text.h"
#include "tester/search/control_runs.h"

namespace wavetank::tester {
namespace {

/// Null if the scenario has none.
const FlinkSpec* searched_job(const harness::Scenario& scenario) {
  const ApplicationSpec* const spec = application_of(scenario);
  return spec != nullptr && spec->flink.given() ? &spec->flink : nullptr;
}

void set_task_managers(harness::Scenario& scenario, uint32_t count) {
  FlinkSpec& job = application_of(scenario)->flink;
  job.taskmanagers = count;
  job.properties.push_back(fmt::format("taskmanager.numberOfTaskSlots={}", job.facts.slots));
  configure_flink_job(*application_of(scenario));
}

std::vector<harness::SearchLimit> flink_limits(const ApplicationSpec& spec) {
  std::vector<harness::SearchLimit> limits{
      {"flink-messages",
       "The messages between Flink's own processes got no faults of their own; isolation cuts them all."},
      {"flink-empty-buffers",
       "A buffer that the job empties more often than input arrives is empty at most checkpoints, so a missing flush "
       "may need more records."}};
  if (const Duration interval = spec.flink.facts.checkpoint_interval;
      interval > 0_s && interval < kShortestIntervalForStart)
    limits.push_back(
        {"flink-first-checkpoint", "No fault came before the first checkpoint, because that may precede the input."});
  if (other_parallelism(spec) == 0)
    limits.push_back({"flink-not-rescaled", "The job was not rescaled, because an input has one partition."});
  return limits;
}

class FlinkFaultAdapter final : public FaultAdapter {
 public:
  void complete(SearchSubject& subject) const override {
    const FlinkSpec* const job = searched_job(subject.scenario);
    if (job == nullptr) return;
    subject.costly = true;
    subject.set_workers = set_task_managers;
    subject.limits = flink_limits(*application_of(subject.scenario));
    subject.profile.session = job->facts.heartbeat_timeout;
    // Flink aborts open transactions as it restores, so nothing waits for their timeout, which is usually an hour.
    subject.profile.transaction_timeout = 0_s;
    if (Profile::Role* const store = subject.profile.role("store"))
      for (const char* kind : {column::kStop, column::kIsolation, column::kPower, column::kDisk})
        store->exempt[kind] = "it stands for an object store, whose operations can only fail or hang";
  }

  void add_trials(const SearchSubject& subject, FaultTable& table) const override {
    if (searched_job(subject.scenario) == nullptr) return;
    // Any fault restarts the job from a checkpoint, so Flink's own moments find most.
    for (FaultTrial& trial : table.trials()) trial.rank = std::max(trial.rank, kLikely);
    add_flink_moments(subject, table);
  }

  bool add_deploys(const SearchSubject& subject, const DeployRow& row) const override {
    if (searched_job(subject.scenario) == nullptr) return false;
    add_flink_deploys(subject, row);
    return true;
  }

  /// The TaskManagers start with the slots for each `rescale`.
  std::string effect_on_start(const harness::Scenario& scenario) const override {
    std::string text;
    for (const faults::Fault& fault : scenario.faults.faults)
      if (fault.kind == "rescale") text += harness::fault_text({.kind = fault.kind, .arguments = fault.arguments});
    return text;
  }

  /// The fault-free runs of a job have no burst, so nothing else shows whether its results depend on processing time.
  void control(const harness::Scenario& scenario, const SearchSettings& settings, RealOutcome& run) const override {
    const auto has_more_than_duplicates = [](const Finding& finding) {
      return finding.invariant.ends_with("-once") && finding.violations > finding.doubled;
    };
    if (searched_job(scenario) == nullptr || scenario.faults.faults.empty() || !run.record ||
        ranges::none_of(run.result.findings, has_more_than_duplicates))
      return;
    settings.report_progress("A fault has changed the results. Checking whether a burst of input alone does that.");
    SearchSettings burst = settings;
    burst.options.burst = true;
    const bool passed = passes_without_faults(without_faults_and_limits(scenario), burst, run.result.seed);
    add_control(*settings.experiment_of(scenario), {ControlRun::Kind::kBurst, passed}, run.result, *run.record);
  }
};

}  // namespace

const FaultAdapter& flink_fault_adapter() {
  static const FlinkFaultAdapter kAdapter;
  return kAdapter;
}

}  // namespace wavetank::tester
