// A new candidate goes before the second round of one that has passed its first, because it is more likely to fail.
#include "tester/search/candidates.h"

#include <fmt/format.h>

#include <tuple>

#include "base/ranges.h"
#include "tester/judge/judge.h"
#include "tester/search/campaign.h"

namespace wavetank::tester {
namespace {

constexpr uint32_t kMostRunsOfCandidate = 7;
constexpr Duration kLongestAttempt = 3600_s;

}  // namespace

void Candidates::add(size_t trial) {
  auto entry = ranges::find(entries_, trial, &Entry::trial);
  if (entry == entries_.end()) entry = entries_.insert(entry, Entry{trial});
  if (!context_.agenda.outcome(trial).proven || entry->is_confirmed() || has_enough()) return;
  take_witness(*entry, trial);
  if (entry->witness) announce(*entry);
  const bool settled = entry->witness ? context_.subject.costly : entry->known.has_value();
  if (!settled) return;
  end(*entry);
  entries_.erase(entry);
}

bool Candidates::has_begun() const {
  return ranges::any_of(entries_, [](const Entry& entry) { return entry.confirmation != nullptr; });
}

bool Candidates::has_likely() const { return ranges::any_of(entries_, &Entry::is_likely); }

void Candidates::poll(bool may_begin) {
  const bool serial = context_.options.parallel_runs == 1;
  bool second_round = false;
  for (Entry& entry : entries_) {
    const bool is_turn = serial ? &entry == &entries_.front() : !has_likely();
    if (!entry.confirmation && may_begin && is_turn && (!has_enough() || entry.witness)) begin(entry);
    if (!entry.confirmation) continue;
    if (entry.is_likely() || (is_turn && !std::exchange(second_round, true))) start_attempts(entry);
    for (const harness::ChildEnding& ending : entry.runs->wait(0_s)) take_attempt(entry, ending);
  }
  std::erase_if(entries_, [&](Entry& entry) {
    const bool late = harness::wall_clock() > deadline_of(entry) &&
                      (entry.is_confirmed() || (entry.confirmation && !entry.is_likely() && entry.runs->idle()));
    const bool ends =
        late || (entry.confirmation && entry.confirmation->is_done()) || (has_enough() && !entry.is_confirmed());
    if (ends) end(entry);
    return ends;
  });
}

void Candidates::finish() {
  for (Entry& entry : entries_) end(entry);
  entries_.clear();
}

void Candidates::begin(Entry& entry) {
  const Agenda& agenda = context_.agenda;
  const FaultTrial& trial = agenda.trials()[entry.trial];
  const TrialOutcome& outcome = agenda.outcome(entry.trial);
  if (!entry.witness)
    context_.show_status(
        fmt::format("Candidate: {} ({}). Repeating it with real waiting.", trial.description, outcome.reason));
  std::optional<std::pair<FaultTrial, Duration>> previous;
  if (const auto before = static_cast<size_t>(outcome.previous); outcome.previous >= 0)
    previous.emplace(agenda.trials()[before], agenda.outcome(before).length);
  entry.confirmation = std::make_unique<Confirmation>(context_.subject, trial, outcome, std::move(previous));
  entry.runs = std::make_unique<harness::ProcessPool>(
      harness::PoolOptions{std::min(context_.options.parallel_runs, kMostRunsOfCandidate), kLongestAttempt});
}

void Candidates::start_attempts(Entry& entry) {
  while (const auto attempt = entry.runs->full() ? std::nullopt : entry.confirmation->next_attempt()) {
    const uint64_t token = next_token_++;
    entry.attempts[token] = *attempt;
    ++context_.result.summary.runs;
    entry.runs->start(token, [&, this_attempt = *attempt] {
      const Confirmation::Plan& plan = entry.confirmation->plan(this_attempt.plan);
      const TrialOutcome& outcome = context_.agenda.outcome(entry.trial);
      const double position = plan.replayed.size() > 1
                                  ? context_.agenda.outcome(static_cast<size_t>(outcome.previous)).position
                                  : outcome.position;
      const RealOutcome run = plan.replayed.empty() ? run_real(*context_.settings.experiment_of(plan.scenario),
                                                               this_attempt.seed, context_.options)
                                                    : replay_trials(context_, plan.replayed, position, token);
      if (run.record && run.result.outcome != harness::Outcome::kHeld)
        std::ignore = context_.spool.add(token, *run.record);
      return encode(run.result);
    });
  }
}

void Candidates::take_attempt(Entry& entry, const harness::ChildEnding& ending) {
  if (context_.is_interrupted()) return;  // which has ended the run, so it is no repetition
  const Confirmation::Attempt attempt = entry.attempts.at(ending.token);
  const harness::RunResult died = set_up_failure(entry.confirmation->plan(attempt.plan).scenario, attempt.seed,
                                                 {ErrorCode::kInputOutput, ending.trouble});
  const bool known = entry.is_confirmed();
  harness::RunResult run = decode<harness::RunResult>(ending.answer).value_or(died);
  note_if_known(entry, entry.confirmation->plan(attempt.plan).scenario, run);
  const bool has_time = harness::wall_clock() + ending.wall_time < deadline_of(entry);
  entry.confirmation->finish(attempt, std::move(run), has_time && (entry.is_confirmed() || !entry.known));
  const Confirmation::Plan& plan = entry.confirmation->plan(attempt.plan);
  if (!entry.is_confirmed() && has_failed(plan.runs.back())) take_witness(entry, ending.token);
  if (!known && entry.is_confirmed()) announce(entry);
}

void Candidates::take_witness(Entry& entry, uint64_t key) {
  Result<Record> record = context_.spool.find(key);
  if (!record) return;
  const FaultTrial& trial = context_.agenda.trials()[entry.trial];
  const TrialOutcome& outcome = context_.agenda.outcome(entry.trial);
  FoundFailure found{scenario_with(context_.subject, trial, outcome.length)};
  found.run = outcome.position < 0 ? judge(*context_.settings.experiment_of(found.scenario), *record)
                                   : judge_campaign(context_, trial.shape, *record);
  found.run.scenario = found.scenario.name;
  found.trial = trial;
  note_if_known(entry, found.scenario, found.run);
  found.record = std::move(*record);
  if (has_failed(found.run)) entry.witness = std::move(found);
}

void Candidates::note_if_known(Entry& entry, const harness::Scenario& scenario, harness::RunResult& run) const {
  accept_known_failures(scenario, faults_of_trial(context_.agenda.trials()[entry.trial]), run);
  if (run.real && !run.real->known.empty()) entry.known = verdict_of_run(scenario, run);
}

/// A candidate's record can be too short to show its cause. If it does show one that is not accepted, repetitions with
/// a known failure do not explain it.
bool Candidates::has_other_cause(const Entry& entry) const {
  const Result<Record> record = context_.spool.find(entry.trial);
  if (!record) return false;
  const FaultTrial& trial = context_.agenda.trials()[entry.trial];
  harness::RunResult run = judge_campaign(context_, trial.shape, *record);
  if (!run.real) return false;
  std::erase_if(run.real->causes,
                [](const harness::FailureCause& cause) { return cause.pattern == kUnknownCause.name; });
  std::erase_if(run.findings, [&](const Finding& finding) {
    const auto explains = [&](const auto& cause) { return ranges::count(cause.checks, finding.invariant) != 0; };
    return ranges::none_of(run.real->causes, explains);
  });
  accept_known_failures(context_.subject.scenario, faults_of_trial(trial), run);
  return !run.real->acceptance.empty();
}

void Candidates::announce(Entry& entry) {
  ++confirmed_;
  if (const std::optional<FoundFailure> failure = failure_of(entry))
    entry.deadline = context_.announce(*failure, /*shrinks=*/!context_.subject.costly);
  entry.confirmed_at = harness::wall_clock();
}

void Candidates::end(Entry& entry) {
  using enum harness::SearchedFault::State;
  entry.runs.reset();
  const std::string reason = context_.agenda.outcome(entry.trial).reason;
  if (std::optional<FoundFailure> failure = failure_of(entry)) {
    failure->shrunk_for = harness::wall_clock() - entry.confirmed_at;
    context_.result.failures.push_back(std::move(*failure));
    return context_.agenda.conclude(entry.trial, kFailed, reason);
  }
  if (entry.known && !has_other_cause(entry))
    return context_.agenda.conclude(entry.trial, entry.known->state, entry.known->reason, entry.known->known);
  std::string sequel = "the search ended before that was confirmed";
  if (entry.confirmation && entry.confirmation->is_done()) {
    const auto [held, runs] = entry.confirmation->passed_runs();
    context_.show_status(fmt::format("Not confirmed: {} passed {} of {} runs.",
                                     context_.agenda.trials()[entry.trial].description, held, runs));
    sequel = fmt::format("then passed {} of {} runs of its own", held, runs);
  }
  context_.agenda.leave_unconfirmed(entry.trial, sequel);
  if (Result<Record> record = context_.spool.find(entry.trial); record && !has_enough())
    context_.result.unconfirmed.push_back(std::move(*record));
}

std::optional<FoundFailure> Candidates::failure_of(const Entry& entry) const {
  if (const Confirmation::Plan* const plan = entry.failed_plan()) return failure_of_plan(entry, *plan);
  if (entry.witness) return failure_of_witness(entry, *entry.witness);
  return std::nullopt;
}

FoundFailure Candidates::failure_of_witness(const Entry& entry, FoundFailure witness) const {
  const uint32_t original_runs = context_.agenda.outcome(entry.trial).position < 0 ? 1 : 0;
  if (std::optional<harness::RealRun>& real = witness.run.real) {
    real->failed_repeats = original_runs;
    real->repeats =
        original_runs + static_cast<uint32_t>(entry.confirmation ? entry.confirmation->plan(0).runs.size() : 0);
  }
  if (original_runs == 0)
    witness.run.caveats.push_back(
        {.id = "reduced-reproducer",
         .text =
             "This run of the search took no shortcut. Its reproducer has only the last fault, and a steady input."});
  return witness;
}

FoundFailure Candidates::failure_of_plan(const Entry& entry, const Confirmation::Plan& plan) const {
  FoundFailure found{plan.scenario, *plan.first_failure()};
  if (found.run.real)
    std::tie(found.run.real->repeats, found.run.real->failed_repeats) =
        std::pair(static_cast<uint32_t>(plan.runs.size()), plan.failures());
  found.trial = context_.agenda.trials()[entry.trial];
  found.run.shrunk = entry.confirmation->shrunk();
  for (const auto& [token, attempt] : entry.attempts)
    if (&entry.confirmation->plan(attempt.plan) == &plan && attempt.seed == found.run.seed)
      if (Result<Record> record = context_.spool.find(token)) found.record = std::move(*record);
  return found;
}

}  // namespace wavetank::tester
