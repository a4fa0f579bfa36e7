// The runs without faults come first. They give an application its reference, and show what the search may vary.
#include "program/application_test.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

#include "env/escape.h"
#include "program/real_search.h"
#include "real/application/verdict.h"
#include "real/judge/client_facts.h"
#include "real/judge/judge.h"
#include "real/judge/strict.h"
#include "scenarios/suite/retrial.h"
#include "scenarios/suite/verdict.h"
#include "scenarios/text/name.h"

namespace wavetank::cli {
namespace {

constexpr std::string_view kReferenceNote =
    "The reference is the application's own output without faults. It finds what faults change, not what is always "
    "wrong.\n";

void tell(const std::string& line) { fmt::print(stderr, "{}\n", escape::terminal(line)); }

class ApplicationTest {
 public:
  ApplicationTest(const Request& request, scenarios::Scenario scenario, RealRuns& runs)
      : request_(request), scenario_(std::move(scenario)), runs_(runs) {
    if (request.command == Command::kExplore) scenario_.faults = {};
  }

  /// Fails if a record cannot be read again, or `keep` fails.
  Result<scenarios::SuiteResult> run(const KeepScenario& keep, std::string& remark) {
    runs_.application = {};
    runs_.begin_test();
    const scenarios::Scenario calm = without_faults();
    scenarios::SuiteResult suite = runs_.run(fault_free_batch(calm));
    if (spec() != nullptr) set_burst_aside(calm, suite);
    if (suite.interrupted) return suite;
    if (refuse_unfinished(suite)) {
      if (scenarios::exit_code(suite) != kUsageError)
        remark += "No fault was injected, because the runs without faults did not pass.\n";
      return suite;
    }
    if (Result<void> learnt = learn(calm, suite); !learnt) return tl::unexpected(learnt.error());
    if (spec() != nullptr && refuse_silent(suite)) return suite;
    tell_findings(suite.runs.front());
    if (keep) {
      Result<scenarios::Scenario> kept = keep(learnt_scenario(suite.runs.front()));
      if (!kept) return tl::unexpected(kept.error());
      scenario_ = std::move(*kept);
    }
    if (spec() != nullptr && std::ranges::none_of(outputs_, can_show_loss)) {
      remark += "No fault was injected, because no output can be judged.\n";
      return suite;
    }
    if (searches()) return run_search(request_, subject(), origin(), runs_, std::move(suite));
    scenarios::SuiteResult faulty =
        runs_.run({.scenarios = {scenario_}, .seeds = request_.seeds, .max_fail = request_.max_fail});
    // Each shard has made its own runs without faults, and merging would take them for one run with two results.
    return request_.shard.index > 1 && scenarios::exit_code(suite) == kHeld
               ? faulty
               : scenarios::joined(std::move(suite), std::move(faulty));
  }

 private:
  static bool can_show_loss(const real::LearntOutput& output) {
    return output.doubt.empty() && !output.spec.dead_letters;
  }
  /// Null for the scenario of a job.
  const real::ApplicationSpec* spec() const { return real::application_of(scenario_); }
  bool searches() const { return scenario_.faults.faults.empty(); }
  std::string origin() const {
    return fmt::format("wavetank {} {}", request_.command == Command::kExplore ? "explore --real" : "test",
                       escape::shell(scenario_.path));
  }

  scenarios::Scenario without_faults() const {
    scenarios::Scenario calm = real::without_faults_and_limits(scenario_);
    if (!searches()) calm.name = scenarios::as_scenario_name(calm.name + " without faults");
    calm.summary = "The runs without faults.";
    return calm;
  }

  RealBatch fault_free_batch(const scenarios::Scenario& calm) const {
    RealBatch batch{.scenarios = {calm}, .seeds = {1}, .origin = origin(), .preparatory = true, .varies_input = true};
    if (spec() != nullptr) batch.seeds.push_back(kReorderedSeed);
    if (spec() == nullptr || !spec()->backlog) batch.seeds.push_back(kBurstSeed);
    return batch;
  }

  /// An application's output may depend on its rate, so that run is no reference, and it need not succeed.
  void set_burst_aside(const scenarios::Scenario& calm, scenarios::SuiteResult& suite) {
    const auto burst = std::ranges::find(suite.runs, kBurstSeed, &scenarios::RunResult::seed);
    if (burst == suite.runs.end()) return;
    if (Result<real::Record> record = runs_.record_of(*burst)) burst_ = std::move(*record);
    suite.runs.erase(burst);
    --suite.planned;
    judge_again(calm, suite);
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
                      "If the application is only slow, raise expect.converge_within. If a topic never falls silent, "
                      "give it `guarantee: none` under `outputs`.\n";
      }
    return suite.runs.size() != 2 || scenarios::exit_code(suite) != kHeld;
  }

  bool refuse_silent(scenarios::SuiteResult& suite) const {
    if (std::ranges::any_of(
            runs_.application.references,
            [](const real::Stream& each) { return !each.records.empty() || !each.unreadable.empty(); }) &&
        std::ranges::any_of(outputs_, [](const real::LearntOutput& each) { return !each.spec.dead_letters; }))
      return false;
    const real::Record& first = records_.front();
    const auto worker = std::ranges::find(first.header.nodes, "worker", &real::RecordedNode::role);
    const std::set<std::string> internal = real::internal_topics(first);
    const std::string trouble = fmt::format(
        "the application read its input, but wrote no result{}\nIf it writes to a table, a file{}, name that under "
        "`outputs`.\n{}",
        outputs_.empty() ? "" : " outside its dead letters",
        internal.empty() ? " or an HTTP service"
                         : fmt::format(" or to {}, which it seems to keep for itself", fmt::join(internal, ", ")),
        first.log_tail(static_cast<NodeId>(worker - first.header.nodes.begin())));
    for (scenarios::RunResult& run : suite.runs)
      std::tie(run.outcome, run.trouble) = std::pair(scenarios::Outcome::kSetUpFailed, trouble);
    return true;
  }

  Result<void> learn(const scenarios::Scenario& calm, scenarios::SuiteResult& suite) {
    for (const scenarios::RunResult& run : suite.runs) {
      Result<real::Record> record = runs_.record_of(run);
      if (!record) return make_error(ErrorCode::kInputOutput, record.error().message);
      records_.push_back(std::move(*record));
    }
    if (spec() != nullptr)
      learn_reference(calm, suite);
    else
      burst_ = records_.back();
    learn_strict_checks(calm);
    return {};
  }

  void learn_reference(const scenarios::Scenario& calm, scenarios::SuiteResult& suite) {
    real::ApplicationRun& learnt = runs_.application;
    for (size_t i = 0; i < records_.size(); ++i) {
      learnt.commit_interval = std::max(learnt.commit_interval, real::Activity::replay(records_[i]).commit_interval());
      std::ranges::move(real::references_in(records_[i], static_cast<uint32_t>(i) + 1),
                        std::back_inserter(learnt.references));
    }
    const auto judge = [&](real::Record& record) {
      record.streams.insert(record.streams.end(), learnt.references.begin(), learnt.references.end());
      return real::judge(*experiment_of(calm, learnt), record);
    };
    for (size_t i = 0; i < records_.size(); ++i) {
      scenarios::RunResult again = judge(records_[i]);
      std::tie(again.wall_time, again.options, again.command) =
          std::tuple(suite.runs[i].wall_time, suite.runs[i].options, origin());
      suite.runs[i] = std::move(again);
    }
    judge_again(calm, suite);
    outputs_ = real::learnt_outputs(*spec(), records_.front());
    learnt.origins = real::reference_origins(*spec(), records_.front()).value_or(real::ReferenceOrigins());
    if (!burst_) return;
    const scenarios::RunResult burst = judge(*burst_);
    records_.push_back(*burst_);
    if (real::judge_real(calm, {&burst}, true).conclusion != scenarios::ScenarioResult::Conclusion::kPassed)
      burst_.reset();
  }

  /// What each of the runs without faults has met, the burst included.
  void learn_strict_checks(const scenarios::Scenario& calm) {
    std::optional<real::StrictOutputs> all;
    for (const real::Record& record : records_) {
      scenarios::RunResult ignored;
      const real::StrictOutputs own = real::strict_outputs(record, experiment_of(calm, runs_.application)
                                                                       ->judge_output(record, true, ignored)
                                                                       .value_or(real::OutputJudgement()));
      if (!all) all = own;
      for (const auto member : {&real::StrictOutputs::ordered, &real::StrictOutputs::without_duplicates})
        std::erase_if((*all).*member,
                      [&](const std::string& name) { return std::ranges::count(own.*member, name) == 0; });
    }
    // Without that run, nothing shows that the application keeps the order of a backlog.
    if (all && spec() != nullptr && !spec()->backlog && records_.size() < 3) all->ordered.clear();
    runs_.set_strict(all.value_or(real::StrictOutputs()));
  }

  real::SearchSubject subject() const {
    const real::Record& first = records_.front();
    const real::Setup setup = experiment_of(scenario_, runs_.application)->setup();
    real::SearchSubject subject{
        .scenario = real::without_faults_and_limits(scenario_),
        .profile = real::profile_of(first, burst_ ? *burst_ : real::Record(), setup.failure_timeout),
        .divisible = burst_ && (spec() == nullptr || !runs_.application.origins.empty()),
        .keeps_rate = !burst_};
    for (const real::RoleSetup& role : setup.roles)
      if (role.role != "worker" && role.role != "coordinator") subject.services.push_back(role.role);
    return subject;
  }

  void tell_findings(const scenarios::RunResult& run) const {
    tell("Without faults:");
    for (const real::LearntOutput& output : outputs_)
      tell(fmt::format("  {}: {}", output.spec.name,
                       output.doubt.empty() ? output.summary : "cannot be judged: " + output.doubt));
    if (const std::set<std::string> internal = real::internal_topics(records_.front()); !internal.empty())
      tell(fmt::format("  not judged: {}", fmt::join(internal, ", ")));
    for (const scenarios::ClientFact& fact : run.real.value_or(scenarios::RealRun()).clients)
      tell(fmt::format("  {}: {}", fact.name, fact.value));
  }

  scenarios::Scenario learnt_scenario(const scenarios::RunResult& run) const {
    scenarios::Scenario learnt = scenario_;
    real::ApplicationSpec& own = *real::application_of(learnt);
    for (const real::LearntOutput& output : outputs_) {
      const auto known = std::ranges::find(own.outputs, output.spec.name, &real::OutputSpec::name);
      (known == own.outputs.end() ? own.outputs.emplace_back() : *known) = output.spec;
    }
    for (const scenarios::ClientFact& fact : real::lasting_facts(run.real.value_or(scenarios::RealRun()).clients))
      own.clients.push_back(fact.name + "=" + fact.value);
    return learnt;
  }

  const Request& request_;
  scenarios::Scenario scenario_;
  RealRuns& runs_;
  std::vector<real::Record> records_;  // without faults; an application's have both references
  std::optional<real::Record> burst_;  // none: the output depends on the rate
  std::vector<real::LearntOutput> outputs_;
};

}  // namespace

int test_scenarios(const Request& request, const std::vector<scenarios::Scenario>& scenarios, RealRuns& runs,
                   const KeepScenario& keep) {
  std::optional<scenarios::SuiteResult> whole;
  std::string remark;
  bool by_reference = false;
  for (const scenarios::Scenario& scenario : scenarios) {
    const bool application = real::application_of(scenario) != nullptr;
    by_reference |= application;
    runs.set_strict({});
    Result<scenarios::SuiteResult> part =
        application || request.real.testing
            ? ApplicationTest(request, scenario, runs).run(keep, remark)
            : runs.run({.scenarios = {scenario}, .seeds = request.seeds, .max_fail = request.max_fail});
    if (!part) return real_failure(part.error());
    whole = whole ? scenarios::joined(std::move(*whole), std::move(*part)) : std::move(*part);
    if (const int code = scenarios::exit_code(*whole); code == kInterrupted || code == kUsageError) break;
  }
  return runs.report(std::move(whole).value_or(scenarios::SuiteResult()),
                     remark + std::string(by_reference ? kReferenceNote : ""));
}

}  // namespace wavetank::cli
