// Connects the fault-free runs, the kept reference and the search to the command line.
#include "cli/tester/application_test.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <numeric>

#include "base/escape.h"
#include "base/ranges.h"
#include "cli/common/build.h"
#include "cli/common/commands.h"
#include "cli/common/output.h"
#include "cli/tester/import_measurements.h"
#include "cli/tester/previous_version.h"
#include "cli/tester/real_search.h"
#include "harness/reader/name.h"
#include "harness/suite/retrial.h"
#include "tester/application/duplicated_input.h"
#include "tester/application/known_failures.h"
#include "tester/real_keys.h"
#include "tester/reference/runtime.h"
#include "tester/run/problems.h"
#include "tester/run/virtual_time.h"

namespace wavetank::cli {
namespace {

constexpr std::string_view kReferenceNote =
    "Results are compared with runs without faults, so a bug that needs no fault goes unnoticed.\n";

class ApplicationTest {
 public:
  /// `number` counts the scenarios of the command from 1.
  ApplicationTest(const CheckRequest& request, harness::Scenario scenario, size_t number, RealRuns& runs)
      : request_(request), scenario_(std::move(scenario)), runs_(runs) {
    keeper_ = std::make_unique<tester::ReferenceKeeper>(
        reference_home(number), fmt::format("{}/{}", build_identity(), runs.options().kafka.version), print_progress);
  }
  ApplicationTest(const ApplicationTest&) = delete;
  ApplicationTest& operator=(const ApplicationTest&) = delete;
  ~ApplicationTest() { runs_.on_reproducer(nullptr); }

  /// Fails if a record or the reference cannot be read, or `keep` fails.
  Result<harness::SuiteResult> run(const KeepScenario& keep, std::string& remark, std::string& next_step) {
    if (const Result<void> usable = check_search_options(); !usable) return std::unexpected(usable.error());
    if (const Result<void> prepared = prepare(); !prepared) return std::unexpected(prepared.error());
    if (!request_.replay) withdraw_measured_verdict(scenario_);
    Result<tester::FaultFreeOutcome> made =
        tester::run_without_faults(scenario_, fault_free_settings(archives_ ? &*archives_ : nullptr), *keeper_);
    if (!made) return std::unexpected(made.error());
    fault_free_ = std::move(*made);
    remark += fault_free_.remark;
    if (!fault_free_.learning) return fault_free_.suite;
    runs_.use_learning(*fault_free_.learning);
    clear_status();
    std::ranges::for_each(tester::findings_of(fault_free_, request_.verbose), print_progress);
    if (keep) {
      Result<harness::Scenario> kept = keep(tester::with_learning(fault_free_.scenario, runs_.learning()));
      if (!kept) return std::unexpected(kept.error());
      fault_free_.scenario = std::move(*kept);
    }
    if (const Result<void> compared = compare_with_previous(remark); !compared)
      return std::unexpected(compared.error());
    scenario_ = fault_free_.scenario;
    for (harness::RunResult& run : fault_free_.suite.runs) run.command = origin();
    Result<harness::SuiteResult> suite =
        fault_free_.remark.empty() ? inject_faults(fault_free_.suite, remark) : fault_free_.suite;
    if (suite && fault_free_.remark.empty() && !request_.replay)
      next_step += leave_measurements(scenario_, fault_free_.records.steady.front(), *suite);
    if (suite && comparison_) return harness::joined(std::move(*suite), std::move(*comparison_));
    return suite;
  }

 private:
  /// Null for the scenario of a job.
  tester::ApplicationSpec* spec() { return tester::application_of(scenario_); }
  bool sends_duplicates() const { return tester::has_duplicated_input(scenario_); }
  /// The reproducer of a failure that duplicates alone cause has no faults either.
  bool searches() const {
    return scenario_.faults.faults.empty() && (!sends_duplicates() || scenario_.reproduces.mode.empty());
  }

  tester::ReferenceHome reference_home(size_t number) const {
    if (!request_.real.reference.empty()) return {request_.real.reference, /*named=*/true, /*writable=*/true};
    if (!searches()) return {tester::reference_beside(scenario_.path)};
    if (request_.real.resume.empty()) return {};
    return {.path = fmt::format("{}{}{}", request_.real.resume, number > 1 ? fmt::format(".{}", number) : "",
                                tester::kReferenceEnding),
            .writable = true};
  }

  std::string origin() const {
    const bool by_default = defaults_to_virtual_time(scenario_);
    const tester::ApplicationSpec* const application = tester::application_of(scenario_);
    const bool has_previous = application != nullptr && !application->previous.empty();
    return fmt::format("wavetank test {}{}{}", escape::shell(scenario_.path),
                       has_previous ? " --previous " + escape::shell(application->previous) : "",
                       request_.real.wall_time                      ? " --wall-time"
                       : request_.real.deterministic && !by_default ? " --deterministic"
                                                                    : "");
  }

  /// A fault that is added to the scenario of a CI job must not silently replace its search.
  Result<void> check_search_options() const {
    if (searches() || !scenario_.reproduces.mode.empty()) return {};
    if (request_.real.quick)
      return make_error(
          ErrorCode::kInvalid,
          fmt::format("--quick searches for faults, but {} has its own; remove `faults` or --quick", scenario_.path));
    if (request_.shard.count > 1)
      print_progress(fmt::format(
          "warning: {} has its own faults, so --shard divides its seeds and nothing is searched.", scenario_.path));
    return {};
  }

  Result<void> prepare() {
    tester::RealOptions options = runs_.options();
    options.progress = print_progress;
    if (spec() != nullptr)
      if (Result<void> prepared = tester::runtime_of(scenario_).prepare(*spec(), options); !prepared) return prepared;
    runs_.begin_test();
    runs_.keep_brokers(searches());
    // The scenario's own faults may measure a restart, and a run in virtual time must depend on nothing but its seed.
    if (searches() && !options.deterministic && !tester::runtime_of(scenario_).defaults_to_virtual_time())
      archives_.emplace(runs_.experiment(scenario_)->setup().roles);
    return {};
  }

  /// Leaves a remark in `fault_free_` if no fault may follow.
  Result<void> compare_with_previous(std::string& remark) {
    if (spec() == nullptr || !spec()->previous_scenario || !fault_free_.remark.empty()) return {};
    PreviousVersion& previous = previous_.emplace(request_, runs_, origin());
    if (Result<void> learnt = previous.learn(fault_free_, fault_free_settings(nullptr)); !learnt) return learnt;
    if (fault_free_.remark.empty() && scenario_.reproduces.mode.empty()) {
      harness::SuiteResult compared = previous.compare(fault_free_);
      if (compared.scenarios.front().failing > 0 && request_.max_fail <= 1)
        fault_free_.remark = "No deploy was tried, because the results differ.\n";
      // Merging would take the comparisons of two shards for one run with two results.
      if (request_.shard.index == 1 || !fault_free_.remark.empty()) comparison_ = std::move(compared);
    }
    remark += fault_free_.remark;
    return {};
  }

  /// `archives` may be null.
  tester::FaultFreeSettings fault_free_settings(const tester::ClassArchives* archives) {
    const auto run = [this, archives](const tester::FaultFreeBatch& wanted) {
      RealBatch batch{.scenarios = {wanted.scenario},
                      .origin = origin(),
                      .preparatory = true,
                      .inputs = wanted.inputs,
                      .checked = searches(),
                      .longest_work = wanted.longest_work,
                      .archives = archives};
      for (const auto& [seed, variant] : batch.inputs) batch.seeds.push_back(seed);
      show_status("Running the application without faults, to learn its results.");
      return runs_.run(batch);
    };
    return {.run = run,
            .record_of = [this](const harness::RunResult& result) { return runs_.record_of(result); },
            .asked_of = asked_of_real,
            .report_progress = print_progress,
            .searches = searches(),
            .quick = request_.real.quick,
            .virtual_time = runs_.options().deterministic};
  }

  /// `suite` has the runs without faults.
  Result<harness::SuiteResult> inject_faults(harness::SuiteResult suite, std::string& remark) {
    if (spec() != nullptr)
      runs_.on_reproducer([this](const std::string& path, const harness::Scenario& reproducer) {
        keeper_->save_beside(path, reproducer, fault_free_.records);
      });
    // A reproducer measures the commit interval again, and its digest must not depend on that.
    if (spec() != nullptr && runs_.options().deterministic && scenario_.reproduces.mode.empty())
      spec()->settle = std::max(spec()->settle, 1_s * (runs_.learning().run.commit_interval * 4 / 3_s + 1));
    if (sends_duplicates()) {
      if (const Result<void> comparable = tester::check_offsets_in_results(*spec(), fault_free_.records.steady.front());
          !comparable)
        return std::unexpected(comparable.error());
      if (searches() && !passes_with_duplicates(suite)) return suite;
    }
    if (searches()) return search(std::move(suite));
    harness::SuiteResult faulty =
        runs_.run({.scenarios = {scenario_}, .seeds = request_.seeds, .max_fail = request_.max_fail});
    remark += tester::unused_known_failures(scenario_, faulty.runs);
    // Each shard has made its own runs without faults, and merging would take them for one run with two results.
    return request_.shard.index > 1 && harness::exit_code(suite) == kHeld
               ? faulty
               : harness::joined(std::move(suite), std::move(faulty));
  }

  /// Adds the run in which duplicates are the only fault. The search that follows sends each record once.
  bool passes_with_duplicates(harness::SuiteResult& suite) {
    if (request_.shard.index > 1) return true;
    harness::Scenario own = scenario_;
    own.name = harness::as_scenario_name(own.name + " with duplicates");
    suite = harness::joined(
        std::move(suite),
        runs_.run({.scenarios = {own}, .seeds = {request_.seeds.empty() ? 1 : request_.seeds.front()}}));
    return harness::exit_code(suite) == kHeld;
  }

  Result<harness::SuiteResult> search(harness::SuiteResult suite) {
    if (archives_) {
      if (const std::vector<std::string> programs = archives_->create(); !programs.empty())
        print_progress(
            fmt::format("In the search, the JVMs of {} start from a class archive.", fmt::join(programs, " and ")));
      runs_.share_classes(*archives_);
    }
    return run_search(request_, tester::subject_of(fault_free_, runs_.experiment(scenario_)->setup()), origin(), runs_,
                      std::move(suite));
  }

  const CheckRequest& request_;
  harness::Scenario scenario_;
  RealRuns& runs_;
  std::unique_ptr<tester::ReferenceKeeper> keeper_;
  std::optional<tester::ClassArchives> archives_;
  tester::FaultFreeOutcome fault_free_{scenario_};
  std::optional<PreviousVersion> previous_;
  std::optional<harness::SuiteResult> comparison_;
};

/// The recorded seed comes first. After a change of the program, that seed is another run, and its pass proves little.
CheckRequest with_mode_of(const harness::Scenario& scenario, CheckRequest request) {
  const size_t seeds = tester::runtime_of(scenario).reproducer_seeds();
  if (request.real.wall_time || !defaults_to_virtual_time(scenario)) return request;
  if (const Result<void> possible = request.real.isolated
                                        ? tester::check_virtual_time()
                                        : make_error(ErrorCode::kInvalid, "virtual time needs isolation");
      !possible) {
    print_progress(fmt::format("warning: {} runs in wall time, where no run repeats exactly: {}", scenario.path,
                               possible.error().message));
    return request;
  }
  request.real.deterministic = true;
  if (request.seeds_given || scenario.reproduces.mode.empty()) return request;
  request.seeds.resize(request.replay ? 1 : seeds);
  std::iota(request.seeds.begin(), request.seeds.end(), scenario.reproduces.seed);
  request.max_fail = std::max<uint64_t>(request.max_fail, 1);
  return request;
}

}  // namespace

bool defaults_to_virtual_time(const harness::Scenario& scenario) {
  const std::string key = tester::time_key_of(scenario);
  if (!scenario.reproduces.mode.empty() || key == "virtual") return true;
  return key != "wall" && tester::runtime_of(scenario).defaults_to_virtual_time();
}

int test_scenarios(const CheckRequest& request, const std::vector<harness::Scenario>& scenarios, RealRuns& runs,
                   const KeepScenario& keep) {
  if (!request.real.reference.empty() &&
      (scenarios.size() != 1 || tester::application_of(scenarios.front()) == nullptr))
    return real_failure({ErrorCode::kInvalid, "--reference takes one scenario, with `system: application`"});
  std::optional<harness::SuiteResult> whole;
  size_t number = 0;
  std::string remark;
  std::string next_step;
  bool by_reference = false;
  for (const harness::Scenario& scenario : scenarios) {
    const bool application = tester::application_of(scenario) != nullptr;
    by_reference |= application;
    const CheckRequest own = with_mode_of(scenario, request);
    if (!own.real.deterministic && complain({.problems = tester::wall_time_problems(scenario)})) return kUsageError;
    runs.use_virtual_time(own.real.deterministic);
    runs.use_learning({});
    Result<harness::SuiteResult> part =
        application || request.real.testing
            ? ApplicationTest(own, scenario, ++number, runs).run(keep, remark, next_step)
            : runs.run({.scenarios = {scenario}, .seeds = own.seeds, .max_fail = own.max_fail});
    if (!part) return real_failure(part.error());
    whole = whole ? harness::joined(std::move(*whole), std::move(*part)) : std::move(*part);
    if (const int code = harness::exit_code(*whole); code == kInterrupted || code == kUsageError) break;
  }
  harness::SuiteResult suite = std::move(whole).value_or(harness::SuiteResult());
  const bool has_failure = ranges::any_of(suite.scenarios, [](const auto& each) { return each.failing > 0; });
  if (by_reference && !has_failure && request.verbose) remark += kReferenceNote;
  const int code = runs.report(std::move(suite), remark);
  if (code == kHeld && !next_step.empty()) say(next_step);
  return code;
}

}  // namespace wavetank::cli
