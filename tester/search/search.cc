// The stages of a search, and its summary. wall_search.cc and branch_search.cc try the faults, each in its kind of
// time.
#include "tester/search/search.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/counted.h"
#include "base/ranges.h"
#include "harness/coverage.h"
#include "tester/search/branch_search.h"
#include "tester/search/limits.h"
#include "tester/search/outages.h"
#include "tester/search/trial_verdict.h"
#include "tester/search/wall_search.h"

namespace wavetank::tester {
namespace {

using State = harness::SearchedFault::State;

constexpr uint32_t kRunsPerCore = 10;
constexpr uint32_t kMostRuns = 64;

uint32_t most_runs(const SearchSubject& subject, const SearchSettings& settings) {
  if (!settings.options.isolated) return 1;
  if (settings.jobs != 0) return settings.jobs;
  // A run in virtual time never waits, and a costly one needs a core to keep its timeouts.
  return std::min(settings.cores * (settings.options.deterministic || subject.costly ? 1 : kRunsPerCore), kMostRuns);
}

/// Of all shards.
FaultSet faults_of_search(const SearchSubject& subject, const SearchSettings& settings) {
  const RealOptions& options = settings.options;
  const SearchScope scope{
      .usual = {subject.profile.workers, std::min(subject.profile.brokers, 1U)},
      .isolated = options.isolated,
      .virtual_time = options.deterministic,
      .longest_error = settings.longest_error,
      .longest_outage = options.deterministic && settings.shards == 1 ? settings.longest_outage : 0_s};
  return generate_faults(subject, scope, settings.quick ? SearchDepth::kQuick : SearchDepth::kStandard);
}

/// `settings` must outlive it.
Result<SearchContext> open_search(const SearchSubject& subject, const SearchSettings& settings, FaultSet set) {
  Result<TrialBoard> board = TrialBoard::create();
  if (!board) return std::unexpected(board.error());
  Result<Spool> spool = Spool::create();
  if (!spool) return std::unexpected(spool.error());
  RealOptions options = settings.options;
  options.parallel_runs = most_runs(subject, settings);
  Agenda agenda(std::move(set), subject.profile, settings.seed + settings.shard);
  return SearchContext{subject, settings, std::move(options), std::move(*spool), std::move(*board), std::move(agenda)};
}

/// Adds to the result of `standard`, and returns what has become of each outage.
Result<std::vector<harness::SearchedFault>> search_outages(SearchContext& standard) {
  SearchSettings settings = standard.settings;
  settings.deadline = harness::wall_clock() + settings.outage_budget;
  settings.max_fail -= std::min<uint64_t>(settings.max_fail, standard.result.failures.size());
  settings.options.combinations = false;
  const std::vector<FaultTrial>& tried = standard.agenda.trials();
  std::vector<FaultTrial> trials;
  size_t number = 0;
  for (FaultTrial& trial : outage_trials(standard.subject, settings.longest_outage)) {
    const auto same = ranges::find(tried, trial.description, &FaultTrial::description);
    const bool is_done = same != tried.end() &&
                         standard.agenda.outcome(static_cast<size_t>(same - tried.begin())).state != State::kNotTried;
    if (number++ % settings.shards == settings.shard - 1 && !is_done) trials.push_back(std::move(trial));
  }
  Result<SearchContext> outages = open_search(standard.subject, settings, {std::move(trials)});
  if (!outages) return std::unexpected(outages.error());
  outages->refusals = standard.refusals;
  outages->has_told_refusal = standard.has_told_refusal;
  if (settings.max_fail > 0 && outages->agenda.standard_count() > 0)
    outages->report_progress(fmt::format("Trying {}, for up to {}.",
                                         quantity(outages->agenda.standard_count(), "long outage"),
                                         format_option(settings.outage_budget)));
  const std::optional<Duration> standard_time = standard.result.summary.standard_time;
  std::swap(outages->result, standard.result);
  BranchSearch(*outages).run();
  std::swap(outages->result, standard.result);
  standard.result.summary.standard_time = standard_time;
  std::vector<harness::SearchedFault> faults = outages->agenda.summary().faults;
  const bool interrupted = outages->is_interrupted();
  faults.resize(outages->agenda.standard_count());
  for (harness::SearchedFault& fault : faults)
    if (fault.state == State::kNotTried && standard.result.failures.empty()) {
      fault.standard = false;
      fault.reason =
          interrupted ? "the search was interrupted" : "no time was left; raise --outage-budget, or use --resume";
    }
  return faults;
}

/// The long outages come between the standard set and the tree, and do not count against the budget. `settings` are
/// those of `context`. Returns what has become of each outage.
Result<std::vector<harness::SearchedFault>> search_in_virtual_time(SearchContext& context, SearchSettings& settings) {
  const bool with_outages = settings.longest_outage > 0_s && !settings.quick;
  const bool combines_later = with_outages && std::exchange(context.options.combinations, false);
  BranchSearch search(context);
  search.run();
  if (!with_outages) return {};
  const Duration left = settings.deadline - harness::wall_clock();
  Result<std::vector<harness::SearchedFault>> outages = search_outages(context);
  if (outages && combines_later && context.result.failures.size() < settings.max_fail) {
    settings.deadline = harness::wall_clock() + left;
    context.options.combinations = true;
    search.run();
  }
  return outages;
}

/// The long outages have their own budget, so they are one cell beside the standard set.
void add_outage_cell(const SearchSubject& subject, const SearchSettings& settings, harness::RealSearch& summary) {
  const harness::CoverageCell empty{harness::CoverageCell::Section::kEngine, kOutageRow, kOutageColumn};
  // An adapter may have put one outage into the standard set, and thus this cell into the table.
  std::erase_if(summary.cells,
                [&](const harness::CoverageCell& each) { return CellName::of(each) == CellName::of(empty); });
  harness::CoverageCell& cell = summary.cells.emplace_back(empty);
  if (harness::state_of_cell(summary, cell)) return;
  if (settings.longest_outage == 0_s) {
    harness::omit_cell(cell, Omission::kImpossible, "--longest-outage is 0s");
  } else if (outage_trials(subject, settings.longest_outage).empty()) {
    cell.applies = !settings.options.isolated && !subject.services.empty();
    harness::omit_cell(
        cell, Omission::kImpossible,
        cell.applies ? "it cannot be combined with --no-isolation" : "no program calls a server steadily");
  } else if (!settings.options.deterministic) {
    harness::omit_cell(cell, Omission::kImpossible, kNeedsVirtualTime);
  } else if (settings.shards > 1 && !settings.quick) {
    harness::leave_to_another_shard(cell);
  } else {
    harness::leave_beyond_the_set(cell);
  }
}

}  // namespace

Result<SearchResult> search_for_failure(const SearchSubject& given, SearchSettings settings) {
  const SearchSubject subject = completed(given);
  const FaultSet whole = faults_of_search(subject, settings);
  // Only virtual time counts the work that limits a quick search.
  if (settings.quick)
    settings.options.combinations &=
        settings.options.deterministic && !subject.costly && ranges::none_of(whole.trials, &FaultTrial::requested);
  Result<SearchContext> context = open_search(subject, settings, shard_of(whole, settings.shard, settings.shards));
  if (!context) return std::unexpected(context.error());
  SearchResult& result = context->result;
  settings.report_progress(
      fmt::format("Searching. {} {} set has {}{}.", settings.shards > 1 ? "This shard of the" : "The",
                  settings.quick ? "quick" : "standard", quantity(context->agenda.standard_count(), "fault"),
                  settings.options.deterministic ? ", in virtual time" : ""));
  Result<std::vector<harness::SearchedFault>> outages;
  if (settings.options.deterministic)
    outages = search_in_virtual_time(*context, settings);
  else
    search_in_wall_time(*context);
  if (!outages) return std::unexpected(outages.error());
  harness::RealSearch& summary = result.summary;
  const harness::RealSearch tried = context->agenda.summary();
  summary.scenario = subject.scenario.name;
  summary.faults = tried.faults;
  summary.orders = tried.orders;
  summary.cells = tried.cells;
  summary.whole_set = tried.whole_set;
  summary.quick = settings.quick;
  for (const harness::SearchedFault& outage : *outages) {
    // The agenda lists every failure of an earlier search.
    std::erase_if(summary.faults,
                  [&](const harness::SearchedFault& each) { return each.description == outage.description; });
    summary.faults.push_back(outage);
  }
  add_outage_cell(subject, settings, summary);
  if (!settings.quick) {
    summary.known_not_seen = known_failures_not_seen(subject.scenario, context->agenda.trials(), summary.faults);
    for (harness::SearchLimit& limit :
         untried_outages(subject, settings.longest_outage, settings.options.deterministic))
      harness::add_limit(summary, std::move(limit));
  }
  if (result.failures.empty())
    report_time_limits(subject.time_limits, whole.trials, settings.options.deterministic, summary);
  for (harness::SearchLimit& limit : limits_of(context->subject, context->options, settings.longest_error))
    harness::add_limit(summary, std::move(limit));
  result.interrupted = context->is_interrupted();
  return std::move(result);
}

}  // namespace wavetank::tester
