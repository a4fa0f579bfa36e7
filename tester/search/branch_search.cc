// A round costs one start for each kind of cluster, so there are few: the quick set, the rest of the standard set, and
// then the levels of the tree.
#include "tester/search/branch_search.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/ranges.h"
#include "harness/coverage.h"
#include "harness/reader/reader.h"
#include "tester/run/machines.h"
#include "tester/search/confirmation.h"
#include "tester/search/narrowing.h"
#include "tester/search/trial_maker.h"
#include "tester/search/trial_verdict.h"

namespace wavetank::tester {
namespace {

using State = harness::SearchedFault::State;

constexpr size_t kParentsPerRound = 6;
constexpr size_t kBranchesPerParent = 10;
/// Fewer would mostly measure the starts.
constexpr uint64_t kTimelinesOfEstimate = 15;
constexpr Duration kBranchProgressPeriod = 3_s;
/// Of a whole quick search, in steps of the supervisor. A small program gets about as many further faults as its
/// quick set has, which should keep its test within two minutes on two cores.
constexpr uint64_t kQuickBudget = 5'000'000;

std::string first_line_of(const std::string& text) { return text.substr(0, text.find('\n')); }

bool is_own_shape(ClusterShape shape, const Profile& profile) {
  return shape.workers == profile.workers && shape.brokers == profile.brokers;
}

/// A permanent fault counts with its start.
Time last_end_of_fault(const Record& record, Time earliest) {
  for (const faults::LedgerEntry& fault : record.faults.ledger)
    if (fault.started) earliest = std::max(earliest, fault.ended ? fault.end : fault.start);
  return earliest;
}

}  // namespace

BranchSearch::BranchSearch(SearchContext& context) : context_(context) { context.resume(); }

void BranchSearch::run() {
  while (!has_enough() && !context_.is_interrupted() && goes_on()) {
    std::vector<size_t> round = next_round();
    if (round.empty()) break;
    try_round(std::move(round));
  }
  report_status();
}

bool BranchSearch::goes_on() {
  report_status();
  const bool only_combines = agenda_.standard_tried() == agenda_.standard_count();
  return harness::wall_clock() <= context_.settings.deadline - (only_combines ? context_.settings.reserve : 0_s);
}

void BranchSearch::report_status() {
  std::optional<Duration>& standard_time = context_.result.summary.standard_time;
  const size_t count = agenda_.standard_count();
  if (!standard_time && agenda_.standard_tried() == count) {
    standard_time = context_.elapsed();
    if (!has_enough() && context_.options.combinations && !context_.settings.quick)
      context_.report_progress("The standard set is complete. Further faults get the rest of the budget.");
  }
  if (context_.elapsed() < next_progress_ || has_enough()) return;
  next_progress_ = context_.elapsed() + kBranchProgressPeriod;
  const auto is_standard = [&](const auto& each) { return agenda_.trials()[each.first].standard; };
  const auto waiting = static_cast<size_t>(ranges::count_if(tried_, is_standard));
  const size_t done = agenda_.standard_tried() + waiting;
  const size_t further = agenda_.further_tried() + tried_.size() - waiting;
  std::string text = context_.progress_text(done, further);
  if (done < count && timelines_ >= kTimelinesOfEstimate && agenda_.trials().front().outage == 0_s) {
    const Duration each = (context_.elapsed() - began_) / static_cast<int64_t>(timelines_);
    text += context_.estimate_text(context_.elapsed() + each * static_cast<int64_t>(count - done));
  }
  context_.show_status(text);
}

std::vector<size_t> BranchSearch::next_round() {
  const auto untried = [&](const auto& belongs) {
    std::vector<size_t> round;
    for (size_t index = 0; index < agenda_.trials().size(); ++index)
      if (agenda_.outcome(index).state == State::kNotTried && belongs(agenda_.trials()[index])) round.push_back(index);
    return round;
  };
  for (size_t index = 0; index < agenda_.generated_count(); ++index)
    if (agenda_.outcome(index).state == State::kNotTried && agenda_.trials()[index].standard)
      agenda_.skip_if_pointless(index);
  // A cluster that only a few faults need is started in one round only.
  std::vector<size_t> round = untried([](const FaultTrial& trial) {
    return trial.standard && trial.rank == kFirst && !trial.shape.own_brokers && !has_disk_faults(trial.faults);
  });
  if (round.empty()) round = untried([](const FaultTrial& trial) { return trial.standard; });
  if (!round.empty() || !context_.options.combinations) return round;
  if (context_.settings.quick) return agenda_.add_round_within(kQuickBudget);
  // A costly application first gets the generated trials that its standard set has left out.
  const auto any = [](const FaultTrial& /*trial*/) { return true; };
  if (untried(any).empty()) agenda_.add_branches(kParentsPerRound, kBranchesPerParent);
  return untried(any);
}

BatchEntry BranchSearch::entry_of(size_t index) const {
  const uint32_t further = further_seeds_.contains(index) ? further_seeds_.at(index) : 0;
  return {branch_scenario(context_.subject, agenda_.trials()[index]), context_.settings.seed + further};
}

/// A trial may have to be tried again, and the first failure ends the round early, so this takes several batches.
void BranchSearch::try_round(std::vector<size_t> round) {
  for (bool is_last = false; !round.empty() && !has_enough() && !is_last;) {
    std::vector<size_t> missing;
    std::vector<BatchEntry> entries;
    uint64_t failures = found_;
    for (const size_t index : round) {
      const FaultTrial& trial = agenda_.trials()[index];
      if (failures >= context_.settings.max_fail) break;
      if (tried_.contains(index)) {
        failures += tried_.at(index).outcome.state == State::kFailed ? 1 : 0;
      } else if (trial.idle && !is_paced(context_.subject, trial)) {
        tried_[index] = {{.trial = static_cast<uint32_t>(index)}};
      } else if (broken_.contains(trial.shape)) {
        tried_[index] = {{.trial = static_cast<uint32_t>(index), .state = State::kDoubtful}};
      } else {
        missing.push_back(index);
        entries.push_back(entry_of(index));
      }
    }
    RunBatch batch(context_, entries);
    const auto take = [&](size_t entry, RealOutcome run) {
      take_run(missing[entry], entries[entry], std::move(run));
      uint64_t so_far = found_;
      for (const auto& [index, tried] : tried_)
        if (tried.outcome.state == State::kFailed && ++so_far == context_.settings.max_fail)
          batch.end_before(static_cast<size_t>(std::ranges::upper_bound(missing, index) - missing.begin()));
    };
    batch.run(take, [&] { return goes_on(); });

    // At the end of the budget, a trial no longer waits for the untried ones before it.
    is_last = context_.is_interrupted() || !goes_on();
    bool is_blocked = false;
    std::erase_if(round, [&](size_t index) {
      const bool is_settled = !is_blocked && !has_enough() && tried_.contains(index) && settle(index);
      is_blocked |= !is_settled && !is_last;
      return is_settled;
    });
  }
  forget_unsettled();
}

void BranchSearch::take_run(size_t index, const BatchEntry& entry, RealOutcome run) {
  ++timelines_;
  FaultTrial& trial = agenda_.trial(index);
  TrialOutcome outcome{
      .trial = static_cast<uint32_t>(index), .state = State::kDoubtful, .position = -1, .steps = run.trace.count};
  if (!run.record || !run.result.real) {
    outcome.reason = first_line_of(run.result.trouble);
    tried_[index] = {std::move(outcome), std::move(run)};
    return;
  }
  const std::optional<MissedMoment> missed = judge_single_run(entry.scenario, trial, run, outcome);
  if (missed && missed->by_luck && further_seeds_[index] + 1 < kTriesOfMoment) {
    ++further_seeds_[index];
    return context_.show_status(fmt::format("Again with another seed: {} ({}).", trial.description, missed->reason));
  }
  // A pass counts only if input has followed the faults.
  const Time began = Time{} + start_of_faults(context_.subject, trial);
  const Time healed = last_end_of_fault(*run.record, began);
  const bool ran_dry = run.record->input.empty() || run.record->input.back().sent < healed;
  if (is_paced(context_.subject, trial) && ran_dry && outcome.state != State::kFailed) {
    trial.alone = true;
    ran_dry_.push_back(index);
    return;
  }
  outcome.length = healed - began;
  outcome.orders = orders_in(*run.record, began);
  context_.note_if_passed(outcome);
  if (outcome.state == State::kFailed)
    context_.show_status(fmt::format("A branch has failed: {}. Any earlier faults go first.", trial.description));
  const bool has_passed = outcome.state == State::kPassed;
  tried_[index] = {std::move(outcome), has_passed ? std::nullopt : std::optional(std::move(run))};
}

/// The fault-free runs had the scenario's own cluster and input, so a trial with others needs a run without its faults.
/// A paced input trickles or pauses in it for as long as it may have done under them.
BranchSearch::Control BranchSearch::control_of(const FaultTrial& trial, const TrialOutcome& outcome) {
  const SearchSubject& subject = context_.subject;
  if (trial.outage > 0_s || (is_own_shape(trial.shape, subject.profile) && !is_paced(subject, trial))) return {};
  BatchEntry entry{branch_scenario(subject, trial), context_.settings.seed};
  entry.scenario.name = subject.scenario.name;
  entry.scenario.summary.clear();
  entry.scenario.faults = {};
  if (is_paced(subject, trial))
    pace_of(entry.scenario).patience = whole_seconds(outcome.length + subject.profile.absence());
  const auto [known, is_new] = controls_.try_emplace(harness::write_scenario(entry.scenario));
  Control& control = known->second;
  if (!is_new) return control;
  const RealOutcome run = run_fresh(context_, entry);
  if (run.record && has_failed(run.result)) control.problem = verdict_of_run(entry.scenario, run.result).reason;
  if (!run.record) control.problem = first_line_of(run.result.trouble);
  const RunError::Kind kind = breakdown_of(run.result).kind;
  const bool is_own_failure = kind == RunError::Kind::kTester || kind == RunError::Kind::kNoSnapshot;
  control.is_judged = run.record || (!context_.is_interrupted() && !is_own_failure);
  return control;
}

/// What the runs of later trials have decided depends on how far each had got by now.
void BranchSearch::forget_unsettled() {
  tried_.clear();
  further_seeds_.clear();
  for (const size_t index : std::exchange(ran_dry_, {})) agenda_.trial(index).alone = false;
}

/// For a trial whose run fails without its faults too. Returns whether it is to be tried in another way.
bool BranchSearch::tries_otherwise(const Tried& tried, const std::string& problem) {
  SearchSubject& subject = context_.subject;
  const ClusterShape shape = agenda_.trials()[tried.outcome.trial].shape;
  if (broken_.contains(shape)) return false;
  FaultTrial in_own_shape = agenda_.trials()[tried.outcome.trial];
  in_own_shape.shape = {subject.profile.workers, subject.profile.brokers};
  forget_unsettled();
  if (is_paced(subject, in_own_shape) &&
      (is_own_shape(shape, subject.profile) || !control_of(in_own_shape, tried.outcome).problem.empty())) {
    subject.divisible = false;
    harness::add_limit(
        context_.result.summary,
        {"input-cannot-pause",
         fmt::format("Each fault got the whole input, because with a pause in the input, {}.", problem)});
    return true;
  }
  broken_[shape] = problem;
  context_.note_broken_shape(shape, problem);
  if (shape.brokers >= subject.profile.brokers) return false;
  for (size_t other = 0; other < agenda_.trials().size(); ++other)
    if (agenda_.trials()[other].shape == shape) agenda_.trial(other).shape.brokers = subject.profile.brokers;
  return true;
}

/// Returns false if the trial must be tried again.
bool BranchSearch::settle(size_t index) {
  Tried tried = std::move(tried_.extract(index).mapped());
  const FaultTrial& trial = agenda_.trials()[index];
  const State state = tried.outcome.state;
  if (state == State::kNotTried) {
    agenda_.excuse(index, kNeedsPauses);
    return true;
  }
  Control control;
  if (broken_.contains(trial.shape))
    control.problem = broken_.at(trial.shape);
  else if (state == State::kFailed || (tried.run && !tried.run->record))
    control = control_of(trial, tried.outcome);
  if (!control.is_judged && state == State::kFailed) {
    leave_unconfirmed(std::move(tried), "the run without the fault had no verdict: " + control.problem);
  } else if (control.is_judged && !control.problem.empty()) {
    if (tries_otherwise(tried, control.problem)) return false;
    context_.conclude_broken_shape(index, control.problem);
    if (index < agenda_.generated_count()) agenda_.find_substitute(index);
  } else if (state == State::kFailed) {
    settle_failure(index, std::move(tried));
  } else {
    note(std::move(tried.outcome));
  }
  return true;
}

void BranchSearch::leave_unconfirmed(Tried tried, const std::string& reason) {
  TrialOutcome& outcome = tried.outcome;
  outcome.leave_unconfirmed(context_.is_interrupted() ? "the search ended before that was confirmed" : reason);
  context_.result.unconfirmed.push_back(std::move(*tried.run->record));
  note(std::move(outcome));
}

void BranchSearch::note(TrialOutcome outcome) {
  const size_t index = outcome.trial;
  const State state = outcome.state;
  if (state == State::kKnown)
    context_.show_status(
        fmt::format("Known failure: {} ({}).", agenda_.trials()[index].description, outcome.known.at(0).name));
  agenda_.note(std::move(outcome));
  if (state == State::kNoEffect && index < agenda_.generated_count()) agenda_.find_substitute(index);
}

/// Only a fresh run can report a failure, so that no fault of a snapshot is taken for one of the application.
void BranchSearch::settle_failure(size_t index, Tried tried) {
  const FaultTrial& trial = agenda_.trials()[index];
  BatchEntry entry = entry_of(index);
  context_.show_status(
      fmt::format("Candidate: {} ({}). Repeating it in a fresh run.", trial.description, tried.outcome.reason));
  RealOutcome fresh = run_fresh(context_, entry);
  TrialOutcome outcome = tried.outcome;
  if (!fresh.record || !has_failed(fresh.result))
    return leave_unconfirmed(std::move(tried), "then did not fail in a fresh run with the same seed");
  const bool is_same = fresh.record->header.digest == tried.run->record->header.digest;
  context_.add_controls(entry.scenario, trial, fresh);
  judge_single_run(entry.scenario, trial, fresh, outcome);
  note(outcome);
  if (outcome.state != State::kFailed) return;

  ++found_;
  FoundFailure failure{std::move(entry.scenario), std::move(fresh.result), std::move(fresh.record), trial};
  if (!is_same)
    failure.run.caveats.push_back(
        {.id = "branch-differed", .text = "The branch that found this failure differed from this fresh run."});
  const bool narrows = trial.outage == 0_s && goes_on();
  const Time deadline = context_.announce(failure, narrows);
  if (narrows) narrow_failure(context_, failure, deadline);
  context_.result.failures.push_back(std::move(failure));
}

}  // namespace wavetank::tester
