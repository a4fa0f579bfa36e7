// A new candidate goes before the second round of one that has passed its first, because it is more likely to fail.
#include "real/search/candidates.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "real/judge/judge.h"

namespace wavetank::real {
namespace {

constexpr uint32_t kMostRunsOfCandidate = 6;
constexpr Duration kLongestAttempt = 3600_s;

}  // namespace

void SearchContext::tell(const std::string& text) const {
  settings.tell(fmt::format("{:3}:{:02}  {}", elapsed() / 60_s, elapsed() / 1_s % 60, text));
}

bool Candidates::has_begun() const {
  return std::ranges::any_of(entries_, [](const Entry& entry) { return entry.confirmation != nullptr; });
}

bool Candidates::needs_cores() const {
  return context_.options.parallel_runs == 1 ? !empty() : std::ranges::any_of(entries_, &Entry::is_likely);
}

void Candidates::poll(bool may_begin) {
  const bool serial = context_.options.parallel_runs == 1;
  bool second_round = false;
  for (Entry& entry : entries_) {
    const bool is_turn = serial ? &entry == &entries_.front() : !needs_cores();
    if (!entry.confirmation && may_begin && is_turn && !has_enough()) begin(entry);
    if (!entry.confirmation) continue;
    if (entry.is_likely() || (is_turn && !std::exchange(second_round, true))) start_attempts(entry);
    for (const scenarios::ChildEnding& ending : entry.runs->wait(0_s)) take_attempt(entry, ending);
  }
  std::erase_if(entries_, [&](Entry& entry) {
    const bool ends = (entry.confirmation && entry.confirmation->is_done()) || (has_enough() && !entry.is_confirmed());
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
  const Trial& trial = agenda.trials()[entry.trial];
  const TrialOutcome& outcome = agenda.outcome(entry.trial);
  context_.tell(
      fmt::format("Candidate: {} ({}). Repeating it alone, with real waiting.", trial.description, outcome.reason));
  std::optional<std::pair<Trial, Duration>> previous;
  if (const auto before = static_cast<size_t>(outcome.previous); outcome.previous >= 0)
    previous.emplace(agenda.trials()[before], agenda.outcome(before).length);
  entry.confirmation = std::make_unique<Confirmation>(context_.subject, trial, outcome, std::move(previous));
  entry.runs = std::make_unique<scenarios::ProcessPool>(
      scenarios::PoolOptions{std::min(context_.options.parallel_runs, kMostRunsOfCandidate), kLongestAttempt});
}

void Candidates::start_attempts(Entry& entry) {
  while (const auto attempt = entry.runs->full() ? std::nullopt : entry.confirmation->next_attempt()) {
    const uint64_t token = next_token_++;
    entry.attempts[token] = *attempt;
    ++context_.result.summary.runs;
    entry.runs->start(token, [&, own = *attempt] {
      const RealOutcome run = run_real(*context_.settings.experiment_of(entry.confirmation->plan(own.plan).scenario),
                                       own.seed, context_.options);
      if (run.record && run.result.outcome != scenarios::Outcome::kHeld)
        std::ignore = context_.spool.add(token, *run.record);
      return encode(run.result);
    });
  }
}

void Candidates::take_attempt(Entry& entry, const scenarios::ChildEnding& ending) {
  const Confirmation::Attempt attempt = entry.attempts.at(ending.token);
  const scenarios::RunResult died = set_up_failure(entry.confirmation->plan(attempt.plan).scenario, attempt.seed,
                                                   {ErrorCode::kInputOutput, ending.trouble});
  const bool known = entry.is_confirmed();
  entry.confirmation->finish(attempt, decode<scenarios::RunResult>(ending.answer).value_or(died),
                             scenarios::wall_clock() + ending.wall_time < context_.settings.deadline);
  if (known || !entry.is_confirmed()) return;
  ++confirmed_;
  if (!context_.result.summary.found_after) context_.result.summary.found_after = context_.elapsed();
  context_.tell(fmt::format("Confirmed: {}. Shrinking and repeating the plan.",
                            entry.confirmation->plan(attempt.plan).trial.description));
}

void Candidates::end(Entry& entry) {
  using enum scenarios::SearchedFault::State;
  entry.runs.reset();
  const std::string reason = context_.agenda.outcome(entry.trial).reason;
  if (entry.is_confirmed()) {
    keep_failure(entry, *entry.confirmation->failed_plan());
    return context_.agenda.conclude(entry.trial, kFailed, reason);
  }
  if (!entry.confirmation || !entry.confirmation->is_done())
    return context_.agenda.conclude(
        entry.trial, kDoubtful,
        fmt::format("it failed once ({}), and the search ended before that was confirmed", reason));
  const auto [held, runs] = entry.confirmation->passed_runs();
  context_.tell(fmt::format("Not confirmed: {} passed {} of {} runs.",
                            context_.agenda.trials()[entry.trial].description, held, runs));
  context_.agenda.conclude(
      entry.trial, kDoubtful,
      fmt::format("it failed once ({}), and then passed {} of {} runs of its own", reason, held, runs));
  if (Result<Record> record = context_.spool.find(entry.trial))
    context_.result.unconfirmed.push_back(std::move(*record));
}

void Candidates::keep_failure(const Entry& entry, const Confirmation::Plan& plan) {
  FoundFailure& found = context_.result.failures.emplace_back(FoundFailure{plan.scenario, *plan.first_failure()});
  if (found.run.real)
    std::tie(found.run.real->repeats, found.run.real->failed_repeats) =
        std::pair(static_cast<uint32_t>(plan.runs.size()), plan.failures());
  found.run.shrunk = entry.confirmation->shrunk();
  for (const auto& [token, attempt] : entry.attempts)
    if (&entry.confirmation->plan(attempt.plan) == &plan && attempt.seed == found.run.seed)
      if (Result<Record> record = context_.spool.find(token)) found.record = std::move(*record);
}

}  // namespace wavetank::real
