// The input gets the length that a search needs before the first run. The runs are repeated with less only if the
// application turns out not to cope with that.
#include "tester/reference/fault_free_runs.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/ranges.h"
#include "base/text.h"
#include "harness/reader/name.h"
#include "harness/suite/verdict.h"
#include "tester/judge/judge.h"
#include "tester/record/flow.h"
#include "tester/reference/renewal.h"
#include "tester/reference/runtime.h"
#include "tester/run/model_jobs.h"
#include "tester/samples/redaction.h"
#include "tester/samples/sample.h"
#include "tester/search/enough_input.h"

namespace wavetank::tester {
namespace {

using harness::Outcome;

/// Even the slowest application gets so many, because a fault needs records before it and after it.
constexpr uint64_t kFewestRecords = 20;

/// Each bad record has a run of its own, which needs only some neighbours in each partition.
constexpr uint64_t kRecordsAroundBadOne = 60;

/// Less input cannot help an application that has failed before its first result, or cannot bind or connect.
bool is_set_up_error(const harness::RunResult& run) {
  if (run.outcome != Outcome::kSetUpFailed) return false;
  return breakdown_of(run).kind != RunError::Kind::kFailedAfterResults ||
         mentions_any(lower_case(run.trouble), {"address already in use", "eaddrinuse", "connection refused",
                                                "econnrefused", "name resolution", "name or service not known"});
}

bool has_no_results(const Record& record) {
  return ranges::all_of(record.streams, [](const Stream& stream) {
    return stream.kind == Stream::Kind::kInput || stream.records.empty();
  });
}

class FaultFreeRuns {
 public:
  FaultFreeRuns(const harness::Scenario& given, const FaultFreeSettings& settings, ReferenceKeeper& keeper)
      : given_(given), settings_(settings), keeper_(keeper), runtime_(runtime_of(given)), outcome_{given} {
    if (spec() == nullptr || !settings.searches || runtime_.paces_input()) return;
    needs_ = input_needs(*spec(), settings.quick);
    if (settings.quick && spec()->bad_records && spec()->previous.empty())
      needs_.records = std::min(needs_.records, kRecordsAroundBadOne);
    extend_input(needs_);
  }

  Result<FaultFreeOutcome> run() {
    if (const Result<void> loaded = load_reference(); !loaded) return std::unexpected(loaded.error());
    do {
      if (const Result<void> made = run_and_learn(); !made) return std::unexpected(made.error());
    } while (!suite_.interrupted && adjust());
    if (spec() != nullptr) conclude_for_application();
    if (!outcome_.learning && !suite_.interrupted && harness::exit_code(suite_) != harness::exit_codes::kUsageError)
      outcome_.remark = "No fault was injected, because the runs without faults did not pass.\n";
    return std::move(outcome_);
  }

 private:
  /// Null for the scenario of a job.
  const ApplicationSpec* spec() const { return application_of(outcome_.scenario); }

  void extend_input(const InputNeeds& needs) {
    std::optional<harness::Scenario> longer = with_enough_input(given_, needs);
    needed_records_ = longer ? needs.records : 0;
    outcome_.scenario = std::move(longer).value_or(given_);
  }

  /// Of the inputs that can be repeated.
  uint64_t extended_records() const {
    uint64_t sum = 0;
    for (const InputSpec& input : spec()->inputs) sum += input.unique.empty() || input.preload ? 0 : input.records;
    return sum;
  }

  Result<void> load_reference() {
    if (spec() == nullptr) return {};
    Result<std::optional<KeptReference>> kept = keeper_.load(outcome_.scenario, settings_.virtual_time);
    if (!kept) return std::unexpected(kept.error());
    kept_ = std::move(*kept);
    if (kept_ && kept_->needed_records < needed_records_) extend_input({kept_->needed_records, needs_.longest});
    if (needed_records_ != 0) report_input("Input must flow before, during and after each fault");
    return {};
  }

  void report_input(const std::string& reason) const {
    if (needed_records_ == 0)
      return settings_.report_progress(reason + ", so the runs begin again with the scenario's own input.");
    for (const InputSpec& input : spec()->inputs)
      if (!input.unique.empty())
        settings_.report_progress(fmt::format("{}, so {} gets `records: {}`.", reason, input.name, input.records));
  }

  FaultFreeBatch next_batch() const {
    FaultFreeBatch batch{without_faults_and_limits(outcome_.scenario), {{1, InputVariant::kAsGiven}}};
    harness::Scenario& fault_free = batch.scenario;
    if (!settings_.searches) fault_free.name = harness::as_scenario_name(fault_free.name + " without faults");
    fault_free.reproduces = {.environment = given_.reproduces.environment};  // results may depend on it
    fault_free.summary = "The runs without faults.";
    if (can_shorten_to(kFewestRecords)) batch.longest_work = needs_.longest;
    if (kept_) return batch;
    if (spec() != nullptr) batch.inputs[2] = second_input_;
    if (spec() == nullptr || (!spec()->backlog && !runtime_.paces_input())) batch.inputs[3] = InputVariant::kBurst;
    return batch;
  }

  /// Fails if a record cannot be read again.
  Result<void> run_and_learn() {
    const FaultFreeBatch batch = next_batch();
    const auto is_burst = [&](const harness::RunResult& run) {
      return batch.inputs.at(run.seed) == InputVariant::kBurst;
    };
    records_ = {};
    outcome_.learning.reset();
    affordable_.reset();
    suite_ = settings_.run(batch);
    std::string unreadable;
    for (const harness::RunResult& run : suite_.runs) {
      if (const harness::Breakdown breakdown = breakdown_of(run);
          !affordable_ && breakdown.kind == RunError::Kind::kTooSlowForInput)
        affordable_ = breakdown.affordable_records;
      if (Result<Record> record = settings_.record_of(run))
        (is_burst(run) ? records_.burst.emplace() : records_.steady.emplace_back()) = std::move(*record);
      else if (spec() == nullptr || !is_burst(run))
        unreadable = record.error().message;
    }
    // An application's output may depend on its rate, so the burst is no reference, and need not succeed.
    if (spec() != nullptr && std::erase_if(suite_.runs, is_burst) > 0) {
      --suite_.planned;
      judge_again(batch.scenario);
    }
    if (suite_.interrupted || affordable_ || suite_.runs.size() != (kept_ ? 1 : 2) ||
        harness::exit_code(suite_) != harness::exit_codes::kHeld)
      return {};
    if (!unreadable.empty()) return make_error(ErrorCode::kInputOutput, unreadable);
    if (spec() == nullptr)
      outcome_.learning = Learning{strict_in_all(*model_jobs().experiment(batch.scenario), records_)};
    else if (kept_)
      renew(batch.scenario);
    else
      adopt(batch.scenario, learn_application(batch.scenario, records_));
    return {};
  }

  void judge_again(const harness::Scenario& fault_free) {
    std::vector<const harness::RunResult*> runs;
    for (const harness::RunResult& run : suite_.runs) runs.push_back(&run);
    suite_.scenarios = {harness::judge(settings_.asked_of(fault_free), runs, true)};
  }

  /// The steady runs get the results that both references give them.
  void adopt(const harness::Scenario& fault_free, Learning learning) {
    for (size_t i = 0; i < suite_.runs.size(); ++i) {
      const harness::RunResult observed = std::exchange(suite_.runs[i], learning.results.at(i));
      suite_.runs[i].path = observed.path;
      suite_.runs[i].wall_time = observed.wall_time;
      suite_.runs[i].options = observed.options;
    }
    judge_again(fault_free);
    // The wait at the end of a run follows from this, and only the first run is the same with a kept reference.
    if (const Record& first = records_.steady.front(); !given_.reproduces.mode.empty())
      learning.run.commit_interval = std::max(Activity::replay(first).commit_interval(), polling_period(first));
    // A short input can pass its burst by luck, and what the longer one has shown still holds.
    if (needs_low_rate_) learning.any_rate = learning.divisible = false;
    learning.run.controls.insert(learning.run.controls.end(), failed_controls_.begin(), failed_controls_.end());
    outcome_.learning = std::move(learning);
  }

  /// Learns nothing if the kept reference no longer holds.
  void renew(const harness::Scenario& fault_free) {
    auto renewed = renew_reference(fault_free, kept_.value().runs, records_.steady.front());
    if (!renewed) {
      staleness_ = renewed.error();
      return;
    }
    settings_.report_progress(fmt::format("The reference in {} still holds.", keeper_.path()));
    records_ = std::move(renewed->runs);
    suite_.runs.push_back({.path = fault_free.path, .options = suite_.runs.front().options});
    ++suite_.planned;
    adopt(fault_free, std::move(renewed->learning));
    suite_.runs.back().caveats.push_back(
        {.id = "kept-reference", .text = fmt::format("This run is an earlier one, from {}.", keeper_.path())});
  }

  /// Changes the next runs if the last ones have shown a reason to repeat them; otherwise returns false.
  bool adjust() {
    if (spec() == nullptr || (kept_ && outcome_.learning)) return false;
    if (adopt_settings()) return true;
    if (!staleness_.empty()) return forget_reference();
    return abandon_reordering() || shorten_input();
  }

  bool adopt_settings() {
    if (adopted_settings_ || suite_.runs.empty()) return false;
    const std::string change =
        runtime_.adopt_settings(breakdown_of(suite_.runs.front()).settings, *application_of(outcome_.scenario));
    if (!change.empty()) settings_.report_progress(change);
    return adopted_settings_ = !change.empty();
  }

  bool forget_reference() {
    settings_.report_progress(fmt::format("The reference in {} no longer holds, because {}. The test learns it anew.",
                                          keeper_.path(), std::exchange(staleness_, "")));
    kept_.reset();
    return true;
  }

  /// False unless only our reordering of the partitions has made records late.
  bool abandon_reordering() {
    if (second_input_ != InputVariant::kReordered || records_.steady.size() != 2) return false;
    const std::string late = runtime_.late_input(records_.steady[1]);
    if (late.empty() || !runtime_.late_input(records_.steady[0]).empty()) return false;
    settings_.report_progress(fmt::format(
        "When the partitions took turns in another order, {}. The runs begin again in the sample's order.", late));
    second_input_ = InputVariant::kAsGiven;
    return true;
  }

  bool can_shorten_to(uint64_t records) const { return needed_records_ > records && extended_records() > records; }

  /// Of the input that the last runs had.
  double share_of_shortest_input() const {
    const harness::Scenario shortest = with_enough_input(given_, {kFewestRecords, needs_.longest}).value_or(given_);
    uint64_t records = 0;
    for (const Sample& sample : read_input(*application_of(shortest)).value_or(std::vector<Sample>()))
      records += sample.size();
    return static_cast<double>(records) /
           static_cast<double>(std::max<size_t>(records_.steady.front().input.size(), 1));
  }

  /// False if the input stays as it is. It never gets shorter than the scenario has it.
  bool shorten_input() {
    const auto shorten = [&](uint64_t records, const std::string& reason) {
      if (!can_shorten_to(records)) return false;
      kept_.reset();
      extend_input({records, needs_.longest});
      report_input(reason);
      return true;
    };
    if (affordable_)
      return shorten(std::clamp(*affordable_, kFewestRecords, std::max(extended_records() / 2, kFewestRecords)),
                     "The application is slow");
    if (!outcome_.learning) {
      if (ranges::any_of(suite_.runs, is_set_up_error) || ranges::any_of(records_.steady, has_no_results)) return false;
      if (!shorten(kFewestRecords, "The run has failed, perhaps because of that much input")) return false;
      return needs_low_rate_ = true;
    }
    std::vector<ControlRun> controls;
    for (const LearntOutput& output : outcome_.learning->outputs)
      if (!output.doubt.empty() && output.helpful_share >= share_of_shortest_input())
        controls.push_back({ControlRun::Kind::kBurst, false, output.spec.name});
    if (!controls.empty()) {
      if (!shorten(kFewestRecords, "An output cannot be judged with that much input")) return false;
      failed_controls_ = std::move(controls);
      return needs_low_rate_ = true;
    }
    // A test that cannot pass will be repeated with other settings, so three more runs would only delay its answer.
    const auto has_doubt = [](const LearntOutput& output) { return !output.doubt.empty(); };
    if (outcome_.learning->divisible || ranges::any_of(outcome_.learning->outputs, has_doubt)) return false;
    const Profile profile = subject_of(outcome_, Setup()).profile;
    return profile.capacity > 0 && profile.capacity < profile.rate &&
           shorten(kRecordsOfSingleFault, "Each fault needs a run with the whole input, and the application is slow");
  }

  /// Whatever goes wrong without a fault is a matter of the set-up, and no verdict on the application.
  void conclude_for_application() {
    const std::string lack =
        outcome_.learning ? lack_of_results(*outcome_.learning, redacted_record(*spec(), records_.steady.front())) : "";
    for (harness::RunResult& run : suite_.runs) {
      if (lack.empty() && run.outcome != Outcome::kNotConverged) continue;
      run.outcome = Outcome::kSetUpFailed;
      run.trouble = !lack.empty() ? lack
                                  : "a run without faults did not finish, so there is no reference\n" + run.trouble +
                                        "If the application is only slow, raise expect.converge_within. If an output "
                                        "never falls silent, give it `guarantee: none` under `outputs`.\n";
    }
    if (!lack.empty()) outcome_.learning.reset();
    if (!outcome_.learning) return;
    const auto drops_input = [&](const Record& record) { return !runtime_.late_input(record).empty(); };
    if (ranges::none_of(outcome_.learning->outputs, &LearntOutput::can_fail))
      outcome_.remark = "No fault was injected, because no output can be judged.\n";
    else if (ranges::any_of(records_.steady, drops_input))
      outcome_.remark = "No fault was injected, because the job drops late records without one.\n";
    else if (!kept_ && !needs_low_rate_)  // the records do not show that
      keeper_.save(needed_records_, records_);
  }

  const harness::Scenario& given_;
  const FaultFreeSettings& settings_;
  ReferenceKeeper& keeper_;
  const Runtime& runtime_;
  FaultFreeOutcome outcome_;
  harness::SuiteResult& suite_ = outcome_.suite;
  FaultFreeRecords& records_ = outcome_.records;
  InputNeeds needs_;
  uint64_t needed_records_ = 0;         // as in KeptReference
  std::optional<uint64_t> affordable_;  // records, if the last runs were abandoned as too slow
  std::optional<KeptReference> kept_;   // while it may hold
  std::string staleness_;               // why it does not
  InputVariant second_input_ = InputVariant::kReordered;
  bool adopted_settings_ = false;
  bool needs_low_rate_ = false;              // as runs with a longer input have shown
  std::vector<ControlRun> failed_controls_;  // the outputs that could not be judged in those runs
};

}  // namespace

Result<FaultFreeOutcome> run_without_faults(const harness::Scenario& scenario, const FaultFreeSettings& settings,
                                            ReferenceKeeper& keeper) {
  return FaultFreeRuns(scenario, settings, keeper).run();
}

}  // namespace wavetank::tester
