// The runs without faults come first. They give an application its reference, and show what the search may vary.
#include "program/application_test.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <numeric>

#include "cli/commands.h"
#include "env/escape.h"
#include "program/real_search.h"
#include "real/application/duplicated_input.h"
#include "real/application/known_failures.h"
#include "real/application/without_kafka.h"
#include "real/flink/analysis/account.h"
#include "real/flink/analysis/events.h"
#include "real/flink/cluster.h"
#include "real/flink/installation.h"
#include "real/run/problems.h"
#include "real/run/virtual_time.h"
#include "real/search/enough_input.h"
#include "scenarios/suite/retrial.h"
#include "scenarios/suite/verdict.h"
#include "scenarios/text/name.h"

namespace wavetank::cli {
namespace {

constexpr std::string_view kReferenceNote =
    "The reference is the application's own output without faults. It finds what faults change, not what is always "
    "wrong.\n";

void tell(const std::string& line) { fmt::print(stderr, "{}\n", escape::terminal(line)); }

bool runs_flink_cluster(const scenarios::Scenario& scenario) {
  return real::application_of(scenario) != nullptr && real::application_of(scenario)->flink.given();
}

class ApplicationTest {
 public:
  ApplicationTest(const Request& request, scenarios::Scenario scenario, RealRuns& runs)
      : request_(request), scenario_(std::move(scenario)), runs_(runs) {
    if (request.command == Command::kExplore) scenario_.faults = {};
  }

  /// Fails if a record cannot be read again, or `keep` fails.
  Result<scenarios::SuiteResult> run(const KeepScenario& keep, std::string& remark) {
    if (const Result<void> prepared = is_flink() ? prepare_flink() : Result<void>(); !prepared)
      return tl::unexpected(prepared.error());
    runs_.begin_test();
    runs_.keep_brokers(searches());
    scenarios::SuiteResult suite;
    Result<bool> learnt = run_and_learn(suite, remark);
    while (learnt && adjust(suite, *learnt)) learnt = run_and_learn(suite, remark);
    if (!learnt) return tl::unexpected(learnt.error());
    if (!*learnt) return suite;
    tell_findings(suite.runs.front());
    if (keep) {
      Result<scenarios::Scenario> kept = keep(real::with_learning(scenario_, runs_.learning()));
      if (!kept) return tl::unexpected(kept.error());
      scenario_ = std::move(*kept);
    }
    if (spec() != nullptr && std::ranges::none_of(runs_.learning().outputs, can_show_loss)) {
      remark += "No fault was injected, because no output can be judged.\n";
      return suite;
    }
    if (std::ranges::any_of(records_.steady, drops_late_records)) {
      remark += "No fault was injected, because the job drops late records without one.\n";
      return suite;
    }
    if (sends_duplicates()) {
      if (const Result<void> comparable = real::check_offsets_in_results(*spec(), records_.steady.front()); !comparable)
        return tl::unexpected(comparable.error());
      if (searches() && !passes_with_duplicates(suite)) return suite;
    }
    if (searches()) return run_search(request_, subject(), origin(), runs_, std::move(suite));
    scenarios::SuiteResult faulty =
        runs_.run({.scenarios = {scenario_}, .seeds = request_.seeds, .max_fail = request_.max_fail});
    remark += real::unused_known_failures(scenario_, faulty.runs);
    // Each shard has made its own runs without faults, and merging would take them for one run with two results.
    return request_.shard.index > 1 && scenarios::exit_code(suite) == kHeld
               ? faulty
               : scenarios::joined(std::move(suite), std::move(faulty));
  }

 private:
  static bool can_show_loss(const real::LearntOutput& output) { return output.doubt.empty() && !output.dead_letters; }
  /// Null for the scenario of a job.
  const real::ApplicationSpec* spec() const { return real::application_of(scenario_); }
  bool is_flink() const { return runs_flink_cluster(scenario_); }
  bool sends_duplicates() const { return real::has_duplicated_input(scenario_); }
  /// The reproducer of a failure that duplicates alone cause has no faults either.
  bool searches() const {
    return scenario_.faults.faults.empty() && (!sends_duplicates() || scenario_.reproduces.mode.empty());
  }

  /// Adds the run in which duplicates are the only fault. The search that follows sends each record once.
  bool passes_with_duplicates(scenarios::SuiteResult& suite) {
    if (request_.shard.index > 1) return true;
    scenarios::Scenario own = scenario_;
    own.name = scenarios::as_scenario_name(own.name + " with duplicates");
    suite = scenarios::joined(
        std::move(suite),
        runs_.run({.scenarios = {own}, .seeds = {request_.seeds.empty() ? 1 : request_.seeds.front()}}));
    return scenarios::exit_code(suite) == kHeld;
  }

  std::string origin() const {
    return fmt::format("wavetank {} {}{}", request_.command == Command::kExplore ? "explore --real" : "test",
                       escape::shell(scenario_.path),
                       request_.real.wall_time                      ? " --wall-time"
                       : request_.real.deterministic && !is_flink() ? " --deterministic"
                                                                    : "");
  }

  scenarios::Scenario without_faults() const {
    scenarios::Scenario calm = real::without_faults_and_limits(scenario_);
    if (!searches()) calm.name = scenarios::as_scenario_name(calm.name + " without faults");
    calm.reproduces = {.environment = scenario_.reproduces.environment};  // results may depend on it
    calm.summary = "The runs without faults.";
    return calm;
  }

  RealBatch fault_free_batch(const scenarios::Scenario& calm) const {
    RealBatch batch{.scenarios = {calm}, .origin = origin(), .preparatory = true, .checked = searches()};
    batch.inputs[1] = InputVariant::kAsGiven;
    if (spec() != nullptr) batch.inputs[2] = second_input_;
    if (spec() == nullptr || (!spec()->backlog && !is_flink())) batch.inputs[3] = InputVariant::kBurst;
    for (const auto& [seed, variant] : batch.inputs) batch.seeds.push_back(seed);
    return batch;
  }

  Result<void> prepare_flink() const {
    real::RealOptions options = runs_.options();
    options.progress = tell;
    return real::find_flink(spec()->flink.version).and_then([&](const real::FlinkInstallation& flink) {
      return real::prepare_flink(flink, options);
    });
  }

  /// Changes the scenario if the runs without faults have shown a reason to repeat them; otherwise returns false.
  bool adjust(const scenarios::SuiteResult& suite, bool learnt) {
    if (is_flink() && !adopted_settings_ && adopt_settings_of_code(suite)) return adopted_settings_ = true;
    if (second_input_ == InputVariant::kReordered && abandon_reordering()) return true;
    // A very short input shows too little of the application's capacity, so it may be extended a second time.
    return learnt && extensions_++ < 2 && extend_input();
  }

  /// False unless the runs have ended because the job's code overrides its configuration.
  bool adopt_settings_of_code(const scenarios::SuiteResult& suite) {
    const std::vector<std::string> wanted =
        real::flink_properties_in(suite.runs.empty() ? "" : suite.runs.front().trouble);
    if (wanted.empty()) return false;
    tell(fmt::format(
        "The job's code overrides its configuration, so the runs begin again with these in flink.properties: {}",
        fmt::join(wanted, ", ")));
    real::ApplicationSpec& own = *real::application_of(scenario_);
    own.flink.properties.insert(own.flink.properties.end(), wanted.begin(), wanted.end());
    own.flink.taskmanagers = own.flink.facts.taskmanagers;
    real::configure_flink_job(own);
    return true;
  }

  static bool drops_late_records(const real::Record& record) {
    return !real::late_records_text(real::flink_events(record)).empty();
  }

  /// False unless only our reordering of the partitions has made records late.
  bool abandon_reordering() {
    if (records_.steady.size() != 2 || drops_late_records(records_.steady[0]) ||
        !drops_late_records(records_.steady[1]))
      return false;
    tell(
        fmt::format("When the partitions took turns in another order, Flink dropped {}. The runs begin again in the "
                    "sample's order.",
                    real::late_records_text(real::flink_events(records_.steady[1]))));
    second_input_ = InputVariant::kAsGiven;
    return true;
  }

  /// False if the input stays as it is.
  bool extend_input() {
    std::optional<scenarios::Scenario> longer =
        searches() && !is_flink() ? real::with_enough_input(scenario_, subject()) : std::nullopt;
    if (!longer) return false;
    scenario_ = std::move(*longer);
    for (const real::InputSpec& input : spec()->inputs)
      if (!input.unique.empty())
        tell(fmt::format("The search needs more input, so {} gets `records: {}`.", input.name, input.records));
    return true;
  }

  /// Makes the runs without faults, which become `suite`. False if they end the test.
  Result<bool> run_and_learn(scenarios::SuiteResult& suite, std::string& remark) {
    runs_.use_learning({});
    records_ = {};
    const scenarios::Scenario calm = without_faults();
    const RealBatch batch = fault_free_batch(calm);
    const auto is_burst = [&](const scenarios::RunResult& run) {
      return batch.input_of(run.seed) == InputVariant::kBurst;
    };
    suite = runs_.run(batch);
    std::string unreadable;
    for (const scenarios::RunResult& run : suite.runs) {
      if (Result<real::Record> record = runs_.record_of(run))
        (is_burst(run) ? records_.burst.emplace() : records_.steady.emplace_back()) = std::move(*record);
      else if (spec() == nullptr || !is_burst(run))
        unreadable = record.error().message;
    }
    // An application's output may depend on its rate, so the burst is no reference, and need not succeed.
    if (spec() != nullptr && std::erase_if(suite.runs, is_burst) > 0) {
      --suite.planned;
      judge_again(calm, suite);
    }
    if (suite.interrupted) return false;
    if (refuse_unfinished(suite)) {
      if (scenarios::exit_code(suite) != kUsageError)
        remark += "No fault was injected, because the runs without faults did not pass.\n";
      return false;
    }
    if (!unreadable.empty()) return make_error(ErrorCode::kInputOutput, unreadable);
    if (spec() != nullptr) return learn_reference(calm, suite);
    runs_.use_learning({real::strict_in_all(*runs_.experiment(calm), records_)});
    return true;
  }

  static void judge_again(const scenarios::Scenario& calm, scenarios::SuiteResult& suite) {
    std::vector<const scenarios::RunResult*> runs;
    for (const scenarios::RunResult& run : suite.runs) runs.push_back(&run);
    suite.scenarios = {scenarios::judge(asked_of_real(calm), runs, true)};
  }

  /// Whatever goes wrong without a fault is a matter of the set-up, and no verdict on the application.
  bool refuse_unfinished(scenarios::SuiteResult& suite) const {
    for (scenarios::RunResult& run : suite.runs)
      if (run.outcome == scenarios::Outcome::kNotConverged && spec() != nullptr) {
        run.outcome = scenarios::Outcome::kSetUpFailed;
        run.trouble = "a run without faults did not finish, so there is no reference\n" + run.trouble +
                      "If the application is only slow, raise expect.converge_within. If an output never falls silent, "
                      "give it `guarantee: none` under `outputs`.\n";
      }
    return suite.runs.size() != 2 || scenarios::exit_code(suite) != kHeld;
  }

  /// False if the application has no result.
  bool learn_reference(const scenarios::Scenario& calm, scenarios::SuiteResult& suite) {
    runs_.use_learning(real::learn_application(calm, records_));
    for (size_t i = 0; i < suite.runs.size(); ++i) {
      const scenarios::RunResult observed = std::exchange(suite.runs[i], runs_.learning().results.at(i));
      suite.runs[i].wall_time = observed.wall_time;
      suite.runs[i].options = observed.options;
      suite.runs[i].command = origin();
    }
    judge_again(calm, suite);
    const std::string trouble = real::lack_of_results(runs_.learning(), records_.steady.front());
    if (trouble.empty()) return true;
    for (scenarios::RunResult& run : suite.runs) {
      run.outcome = scenarios::Outcome::kSetUpFailed;
      run.trouble = trouble;
    }
    return false;
  }

  real::SearchSubject subject() const {
    const real::Learning& learning = runs_.learning();
    const real::Setup setup = runs_.experiment(scenario_)->setup();
    real::SearchSubject subject{
        .scenario = real::without_faults_and_limits(scenario_),
        .profile = real::profile_of(records_.steady.front(),
                                    records_.burst && learning.any_rate ? *records_.burst : real::Record(),
                                    setup.failure_timeout),
        .divisible = learning.divisible,
        .keeps_rate = !learning.any_rate};
    for (const real::RoleSetup& role : setup.roles)
      if (role.is_service()) subject.services.push_back(role.role);
    subject.timeouts = real::client_timeouts(records_.steady.front(), setup.roles);
    return subject;
  }

  void tell_findings(const scenarios::RunResult& run) const {
    if (is_flink()) tell(real::flink_settings_text(records_.steady.front().header));
    tell("Without faults:");
    if (is_flink())
      tell(fmt::format("  parallelism.default: {}; TaskManagers: {}", spec()->flink.facts.parallelism,
                       spec()->flink.facts.taskmanagers));
    for (const real::LearntOutput& output : runs_.learning().outputs)
      tell(fmt::format("  {}: {}", output.spec.name,
                       output.doubt.empty() ? output.summary : "cannot be judged: " + output.doubt));
    if (const std::set<std::string> internal = real::internal_topics(records_.steady.front()); !internal.empty())
      tell(fmt::format("  not judged: {}", fmt::join(internal, ", ")));
    for (const scenarios::ClientFact& fact : run.real.value_or(scenarios::RealRun()).clients)
      tell(fmt::format("  {}: {}", fact.name, fact.value));
    if (spec() == nullptr) return;
    if (const std::string unused = real::unused_kafka_remark(*spec(), records_.steady.front()); !unused.empty())
      tell(unused);
  }

  const Request& request_;
  scenarios::Scenario scenario_;
  RealRuns& runs_;
  real::FaultFreeRecords records_;
  InputVariant second_input_ = InputVariant::kReordered;
  bool adopted_settings_ = false;
  int extensions_ = 0;
};

/// The recorded seed comes first. After a change of the program, that seed is another run, and its pass proves little.
Request with_mode_of(const scenarios::Scenario& scenario, Request request) {
  const size_t seeds = runs_flink_cluster(scenario) ? 3 : 20;
  if (request.real.wall_time || !defaults_to_virtual_time(scenario)) return request;
  if (const Result<void> possible = request.real.isolated
                                        ? real::check_virtual_time()
                                        : make_error(ErrorCode::kInvalid, "virtual time needs isolation");
      !possible) {
    tell(fmt::format("warning: {} runs in wall time, where its failure may not repeat: {}", scenario.path,
                     possible.error().message));
    return request;
  }
  request.real.deterministic = true;
  if (request.seeds_given || scenario.reproduces.mode.empty()) return request;
  request.seeds.resize(request.command == Command::kReplay ? 1 : seeds);
  std::iota(request.seeds.begin(), request.seeds.end(), scenario.reproduces.seed);
  request.max_fail = std::max<uint64_t>(request.max_fail, 1);
  return request;
}

}  // namespace

bool defaults_to_virtual_time(const scenarios::Scenario& scenario) {
  return !scenario.reproduces.mode.empty() || runs_flink_cluster(scenario);
}

int test_scenarios(const Request& request, const std::vector<scenarios::Scenario>& scenarios, RealRuns& runs,
                   const KeepScenario& keep) {
  std::optional<scenarios::SuiteResult> whole;
  std::string remark;
  bool by_reference = false;
  for (const scenarios::Scenario& scenario : scenarios) {
    const bool application = real::application_of(scenario) != nullptr;
    by_reference |= application;
    const Request own = with_mode_of(scenario, request);
    if (!own.real.deterministic && request.command != Command::kExplore &&
        complain({.problems = real::wall_time_problems(scenario)}))
      return kUsageError;
    runs.use_virtual_time(own.real.deterministic);
    runs.use_learning({});
    Result<scenarios::SuiteResult> part =
        application || request.real.testing
            ? ApplicationTest(own, scenario, runs).run(keep, remark)
            : runs.run({.scenarios = {scenario}, .seeds = own.seeds, .max_fail = own.max_fail});
    if (!part) return real_failure(part.error());
    whole = whole ? scenarios::joined(std::move(*whole), std::move(*part)) : std::move(*part);
    if (const int code = scenarios::exit_code(*whole); code == kInterrupted || code == kUsageError) break;
  }
  return runs.report(std::move(whole).value_or(scenarios::SuiteResult()),
                     remark + std::string(by_reference ? kReferenceNote : ""));
}

}  // namespace wavetank::cli
