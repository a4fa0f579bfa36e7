// Each run has a process of its own. Runs mostly wait, so their number follows the load, not the number of cores.
#include "real/search/search.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>

#include "env/counted.h"
#include "real/host/load.h"
#include "real/judge/judge.h"
#include "real/search/campaign.h"
#include "real/search/candidates.h"
#include "real/search/control_runs.h"
#include "real/search/limits.h"
#include "real/search/outages.h"
#include "real/search/trial_verdict.h"
#include "scenarios/coverage.h"
#include "scenarios/suite/pool.h"

namespace wavetank::real {
namespace {

using State = scenarios::SearchedFault::State;

constexpr uint32_t kRunsPerCore = 10;
constexpr uint32_t kMostRuns = 64;
/// Below the first share of the cores, a run is added. Above the second, runs begin only trials that mostly wait.
constexpr double kBusyShare = 0.75;
constexpr double kOverloadedShare = 0.95;
constexpr uint64_t kMemoryOfRun = uint64_t{3} << 29;
constexpr Duration kLoadPeriod = 1_s;
constexpr double kLoadDecay = 0.95;
constexpr Duration kShortestRun = 20_s;
constexpr Duration kProgressPeriod = 30_s;
constexpr Duration kLongestRun = 3600_s;
constexpr size_t kCombinationsPerRun = 12;
constexpr uint32_t kTriesOfMoment = 3;

uint32_t most_runs(const SearchSubject& subject, const SearchSettings& settings) {
  if (!settings.options.isolated) return 1;
  if (settings.jobs != 0) return settings.jobs;
  // A run in virtual time never waits, and a costly one needs a core to keep its timeouts.
  return std::min(settings.cores * (settings.options.deterministic || subject.costly ? 1 : kRunsPerCore), kMostRuns);
}

FaultSet faults_of_search(const SearchSubject& subject, const SearchSettings& settings) {
  const RealOptions& options = settings.options;
  const SearchScope scope{
      .usual = {subject.profile.workers, std::min(subject.profile.brokers, 1U)},
      .isolated = options.isolated,
      .virtual_time = options.deterministic,
      .longest_error = settings.longest_error,
      .longest_outage = options.deterministic && settings.shards == 1 ? settings.longest_outage : 0_s};
  return shard_of(generate_faults(subject, scope, settings.quick ? SearchDepth::kQuick : SearchDepth::kStandard),
                  settings.shard, settings.shards);
}

class Search {
 public:
  explicit Search(SearchContext& context) : context_(context) { resume(); }

  /// Can be called again, with a later deadline or with combinations.
  void run() {
    exhausted_ = false;
    while (!is_stopped() && (!is_over() || candidates_.has_begun() || (has_time() && !candidates_.empty()))) {
      const std::vector<scenarios::ChildEnding> endings = searching_.wait(100_ms);
      for (auto& [run, outcome] : board_.take_reports()) take_report(run, std::move(outcome));
      for (const scenarios::ChildEnding& ending : endings) take_ending(ending);
      const bool serial = options_.parallel_runs == 1;
      candidates_.poll(has_time() && (!serial || searching_.idle()));
      measure_load();
      board_.set_overloaded(!options_.deterministic && load_share_ > kOverloadedShare &&
                            runs_.size() > 2 * settings_.cores);
      if (is_over()) searching_.kill_all();
      if (!is_over() && (!serial || candidates_.empty())) start_run();
      if (searching_.idle()) ::usleep(50'000);
      tell_progress();
    }
    searching_.kill_all();
    candidates_.finish();
  }

 private:
  struct Run {
    size_t trial = 0;  ///< that it has claimed last
    ClusterShape shape;
    bool began = false;
    Time since = scenarios::wall_clock();  ///< its latest report
  };

  bool tries_outages() const { return agenda_.standard_count() > 0 && agenda_.trials().front().outage > 0_s; }
  bool is_stopped() const { return options_.stop != nullptr && *options_.stop != 0; }
  Time deadline() const {
    const bool only_combines = agenda_.standard_tried() == agenda_.standard_count() && candidates_.empty();
    return settings_.deadline - (only_combines ? settings_.reserve : 0_s);
  }
  bool has_time() const { return scenarios::wall_clock() <= deadline(); }
  bool is_over() const { return exhausted_ || candidates_.has_enough() || !has_time(); }

  void resume() {
    agenda_.resume(settings_.earlier);
    // The search itself holds the trials that are not standard, until it wants them tried.
    for (size_t index = 0; index < agenda_.generated_count(); ++index)
      if (agenda_.outcome(index).state != State::kNotTried || !agenda_.trials()[index].standard) board_.claim(index);
    if (agenda_.standard_tried() == 0) return;
    settings_.tell(result_.summary.limits.emplace_back(
        fmt::format("{} faults are taken from earlier searches, which assumes that the application has not changed.",
                    agenda_.standard_tried())));
  }

  /// Each open trial takes its own waiting, and as much besides as the finished ones did.
  std::string estimate() const {
    if (timed_trials_ == 0 || result_.summary.standard_time) return {};
    Duration sum;
    Duration longest;
    for (size_t index = 0; index < agenda_.generated_count(); ++index) {
      if (agenda_.outcome(index).state != State::kNotTried || !agenda_.trials()[index].standard) continue;
      const Duration own = (waiting_of(index) + overhead_ / timed_trials_) / (board_.is_claimed(index) ? 2 : 1);
      sum += own;
      longest = std::max(longest, own);
    }
    // Runs are added until the cores are busy.
    const int64_t runs =
        std::clamp<int64_t>(std::llround(summed_runs_ / std::max(summed_load_, kBusyShare)), 1, options_.parallel_runs);
    const Duration whole = context_.elapsed() + std::max(sum / runs, longest);
    return fmt::format("; the set will take about {} min{}", whole / 60_s + 1,
                       settings_.began + whole > settings_.deadline ? ", so raise --budget or use --resume" : "");
  }

  Duration waiting_of(size_t index) const {
    return options_.deterministic ? 0_s : waiting_time(agenda_.trials()[index]);
  }

  void tell_progress() {
    if (!result_.summary.standard_time && agenda_.standard_tried() == agenda_.standard_count()) {
      result_.summary.standard_time = context_.elapsed();
      if (!is_over() && options_.combinations && scenarios::wall_clock() + kShortestRun < deadline())
        context_.tell("The standard set is complete. Further faults get the rest of the budget.");
    }
    if (!has_time() && candidates_.has_begun() && !std::exchange(told_overtime_, true))
      context_.tell("The budget has ended. Waiting for the runs that repeat a candidate.");
    if (context_.elapsed() < next_progress_ || timed_trials_ == 0 || is_over()) return;
    next_progress_ = context_.elapsed() + kProgressPeriod;
    if (tries_outages())
      return context_.tell(
          fmt::format("{} of {} long outages tried", agenda_.standard_tried(), agenda_.standard_count()));
    context_.tell(
        fmt::format("{} of {} {} faults{} tried; {} at once{}", agenda_.standard_tried(), agenda_.standard_count(),
                    settings_.quick ? "quick" : "standard",
                    agenda_.further_tried() > 0 ? fmt::format(" and {} further ones", agenda_.further_tried()) : "",
                    quantity(runs_.size(), "run"), estimate()));
  }

  void measure_load() {
    const Time now = scenarios::wall_clock();
    if (now < next_measurement_) return;
    next_measurement_ = now + kLoadPeriod;
    load_share_ = load_.cores_in_use(now) / settings_.cores;
    const double busy = std::max(load_share_, load_.machine_share());
    summed_runs_ = summed_runs_ * kLoadDecay + static_cast<double>(runs_.size());
    summed_load_ = summed_load_ * kLoadDecay + busy;
    // A single idle second is often a coincidence.
    may_grow_ = std::exchange(was_idle_, busy < kBusyShare) && was_idle_;
  }

  bool has_room() {
    if (searching_.full() || scenarios::wall_clock() + kShortestRun > deadline()) return false;
    return runs_.size() < size_t{settings_.cores} * (candidates_.has_likely() ? 1 : 2) ||
           (std::exchange(may_grow_, false) && available_memory() > kMemoryOfRun);
  }

  /// One that no running campaign could take comes first, unless its turn is far off.
  std::optional<size_t> next_trial() const {
    const std::vector<Trial>& trials = agenda_.trials();
    std::optional<size_t> first;
    for (size_t index = 0; index < trials.size() && (!first || trials[index].rank <= trials[*first].rank + 1);
         ++index) {
      if (board_.is_claimed(index)) continue;
      const auto could_take = [&](const auto& run) { return run.second.shape == trials[index].shape; };
      const auto takers = std::ranges::count_if(runs_, could_take);
      if (trials[index].fresh || trials[index].alone || takers == 0) return index;
      // A replicated cluster costs four servers, so only a trial that would hold up the others gets a further one.
      const bool replicated = subject_.divisible && trials[index].shape.brokers > usual_brokers_;
      if (!first && (!replicated || takers < settings_.cores / 2 || waiting_time(trials[index]) > 0_s)) first = index;
    }
    return first;
  }

  /// A costly application gets the rest of its generated trials, and any other gets combinations.
  void add_further_trials() {
    const size_t wanted = kCombinationsPerRun * options_.parallel_runs;
    if (!subject_.costly && agenda_.trials().size() + wanted <= TrialBoard::kMostTrials)
      return agenda_.add_combinations(wanted);
    if (std::exchange(released_further_, true)) return;
    for (size_t index = 0; index < agenda_.generated_count(); ++index)
      if (agenda_.outcome(index).state == State::kNotTried && !agenda_.trials()[index].standard)
        board_.give_back(index);
  }

  void start_run() {
    if (!has_room()) return;
    if (options_.combinations && agenda_.standard_tried() == agenda_.standard_count() && !next_trial())
      add_further_trials();
    const std::optional<size_t> index = next_trial();
    exhausted_ = !index && runs_.empty() && candidates_.empty();
    if (!index || !board_.claim(*index)) return;
    const bool in_campaign = subject_.divisible && !agenda_.trials()[*index].alone;
    if (agenda_.trials()[*index].idle && !in_campaign) return agenda_.excuse(*index, kNeedsPauses);
    const uint64_t token = next_token_++;
    runs_[token] = {*index, agenda_.trials()[*index].shape};
    ++result_.summary.runs;
    result_.summary.parallel_runs = std::max(result_.summary.parallel_runs, static_cast<uint32_t>(runs_.size()));
    searching_.start(token, [&] {
      return Bytes::copy_of(in_campaign ? run_campaign(context_, token, *index) : single_run(token, *index));
    });
  }

  /// In its own process. Returns why the run could not go on, or "".
  std::string single_run(uint64_t token, size_t index, uint32_t tries = 0) const {
    const Trial& trial = agenda_.trials()[index];
    TrialOutcome outcome{
        .trial = static_cast<uint32_t>(index), .length = planned_length(trial, subject_.profile), .position = -1};
    const scenarios::Scenario scenario = scenario_with(subject_, trial, outcome.length);
    RealOutcome run = run_real(*settings_.experiment_of(scenario), settings_.seed + tries, options_);
    if (!run.record || !run.result.real) return run.result.trouble.substr(0, run.result.trouble.find('\n'));
    SearchSettings control = settings_;
    control.options = options_;
    control.tell = [&](const std::string& line) { context_.tell(line); };
    add_control_runs(scenario, control, run);
    if (trial.outage > 0_s) control_long_outage(subject_, scenario, control, run);
    accept_known_failures(scenario, faults_of_trial(trial), run.result);
    verdict_of_run(scenario, run.result).enter_into(outcome);
    if (outcome.state == State::kFailed) {
      // A busy machine can cause a stall or an exit, but not in virtual time, which a long outage always has.
      const auto is_damage = [](const std::string& check) { return check != "convergence" && check != "exits"; };
      outcome.proven = std::ranges::any_of(scenarios::violated_by(run.result), is_damage) || trial.outage > 0_s ||
                       (subject_.costly && options_.deterministic);
    } else if (const auto missed = trial.missed_moment != nullptr ? trial.missed_moment(*run.record) : std::nullopt;
               missed && outcome.state != State::kDoubtful && outcome.state != State::kKnown) {
      if (missed->by_luck && tries + 1 < kTriesOfMoment) {
        context_.tell(fmt::format("Again with another seed: {} ({}).", trial.description, missed->reason));
        return single_run(token, index, tries + 1);
      }
      outcome.state = missed->state;
      if (missed->state != State::kPassed) outcome.reason = missed->reason;
    }
    outcome.exits = run.result.real.value_or(scenarios::RealRun()).exits;
    outcome.orders = orders_in(*run.record, Time{});
    if (outcome.state == State::kFailed) std::ignore = context_.spool.add(index, *run.record);
    board_.report(token, outcome);
    return {};
  }

  void take_report(uint64_t token, TrialOutcome outcome) {
    const size_t index = outcome.trial;
    const State state = outcome.state;
    if (const auto run = runs_.find(token); run != runs_.end()) {
      run->second.trial = index;
      run->second.began = true;
      failed_starts_.erase(run->second.shape);
      const Duration taken = scenarios::wall_clock() - std::exchange(run->second.since, scenarios::wall_clock());
      if (state == State::kPassed || state == State::kNoEffect) {
        overhead_ += std::max(taken - waiting_of(index), 0_s);
        ++timed_trials_;
      }
    }
    if (outcome.ran_dry && outcome.previous < 0) agenda_.trial(index).alone = true;
    if (state == State::kNotTried || agenda_.outcome(index).state == State::kFailed) return;
    // A candidate counts as untried until its confirmation has ended.
    if (state == State::kFailed) outcome.state = State::kNotTried;
    if (state == State::kKnown)
      context_.tell(
          fmt::format("Known failure: {} ({}).", agenda_.trials()[index].description, outcome.known.at(0).name));
    agenda_.note(std::move(outcome));
    if (state == State::kFailed) candidates_.add(index);
    if (state == State::kNoEffect) take_no_effect(index);
  }

  void take_no_effect(size_t index) {
    if (const std::optional<size_t> substitute = agenda_.find_substitute(index); substitute && !released_further_)
      board_.give_back(*substitute);
    for (size_t other = 0; other < agenda_.generated_count(); ++other)
      if (!board_.is_claimed(other) && agenda_.is_pointless(other) && board_.claim(other))
        agenda_.conclude(other, State::kNoEffect,
                         fmt::format("a restart does not lead to a {}", agenda_.trials()[other].step));
  }

  void take_ending(const scenarios::ChildEnding& ending) {
    const Run run = runs_.extract(ending.token).mapped();
    const std::string trouble = ending.answered ? std::string(ending.answer.text()) : ending.trouble;
    if (agenda_.outcome(run.trial).state != State::kNotTried || !agenda_.outcome(run.trial).reason.empty()) return;
    if (run.began && !trouble.empty()) return agenda_.conclude(run.trial, State::kDoubtful, trouble);
    board_.give_back(run.trial);
    // A busy machine can keep one run from starting.
    if (!trouble.empty() && ++failed_starts_[run.shape] % 2 == 0) abandon_shape(run.shape, trouble);
  }

  void abandon_shape(ClusterShape shape, const std::string& trouble) {
    const Profile& profile = subject_.profile;
    const bool reduced = shape.brokers < profile.brokers;
    const bool own = shape == ClusterShape{profile.workers, profile.brokers};
    if (own && !tries_outages() && std::exchange(subject_.divisible, false))
      return result_.summary.limits.push_back(
          fmt::format("Each fault needed a run of its own, because with a pause in the input, {}.", trouble));
    // An application may be meant to run only once, as with a fixed transactional id.
    const bool single = !reduced && subject_.set_workers == nullptr && shape.workers > profile.workers;
    if (single && !tries_outages())
      result_.summary.limits.push_back(
          fmt::format("No worker was paused and no partition was moved, because with a second worker, {}.", trouble));
    const std::string reason =
        fmt::format("with {} workers{}, and no fault: {}", shape.workers,
                    shape.brokers == 0 ? "" : fmt::format(" and {} brokers", shape.brokers), trouble);
    for (size_t index = 0; index < agenda_.trials().size(); ++index) {
      if (agenda_.trials()[index].shape != shape) continue;
      const bool held = !agenda_.trials()[index].standard && agenda_.outcome(index).state == State::kNotTried;
      if (reduced)
        agenda_.trial(index).shape.brokers = profile.brokers;
      else if (single && (board_.claim(index) || held))
        agenda_.excuse(index, reason);
      else if (board_.claim(index))
        agenda_.conclude(index, State::kDoubtful, reason);
    }
    for (size_t index = 0; single && index < agenda_.generated_count(); ++index)
      if (agenda_.trials()[index].shape == shape && agenda_.trials()[index].standard) take_no_effect(index);
  }

  SearchContext& context_;
  SearchSubject& subject_ = context_.subject;
  const SearchSettings& settings_ = context_.settings;
  const RealOptions& options_ = context_.options;
  Agenda& agenda_ = context_.agenda;
  SearchResult& result_ = context_.result;
  TrialBoard& board_ = context_.board;
  Candidates candidates_{context_};
  scenarios::ProcessPool searching_{{options_.parallel_runs, kLongestRun}};
  std::map<uint64_t, Run> runs_;  // by token
  uint64_t next_token_ = 0;
  std::map<ClusterShape, uint32_t> failed_starts_;
  uint32_t usual_brokers_ = std::min(subject_.profile.brokers, 1U);
  bool released_further_ = false;
  bool exhausted_ = false;
  bool told_overtime_ = false;
  LoadMeter load_;
  double load_share_ = 0;   // of the cores
  double summed_runs_ = 0;  // over the recent measurements
  double summed_load_ = 0;
  bool was_idle_ = false;
  bool may_grow_ = false;
  Time next_measurement_;
  Duration next_progress_ = 60_s;
  Duration overhead_;  // of the timed trials, beyond their waiting
  int64_t timed_trials_ = 0;
};

/// `settings` must outlive it.
Result<SearchContext> open_search(const SearchSubject& subject, const SearchSettings& settings, FaultSet set) {
  Result<TrialBoard> board = TrialBoard::create();
  if (!board) return tl::unexpected(board.error());
  Result<Spool> spool = Spool::create();
  if (!spool) return tl::unexpected(spool.error());
  RealOptions options = settings.options;
  options.parallel_runs = most_runs(subject, settings);
  Agenda agenda(std::move(set), subject.profile, settings.seed + settings.shard);
  return SearchContext{subject, settings, std::move(options), std::move(*spool), std::move(*board), std::move(agenda)};
}

/// Adds to the result of `standard`, and returns what has become of each outage.
Result<std::vector<scenarios::SearchedFault>> search_outages(SearchContext& standard) {
  SearchSettings settings = standard.settings;
  settings.deadline = scenarios::wall_clock() + settings.outage_budget;
  settings.max_fail -= std::min<uint64_t>(settings.max_fail, standard.result.failures.size());
  settings.options.combinations = false;
  const std::vector<Trial>& tried = standard.agenda.trials();
  std::vector<Trial> trials;
  size_t number = 0;
  for (Trial& trial : outage_trials(standard.subject, settings.longest_outage)) {
    const auto same = std::ranges::find(tried, trial.description, &Trial::description);
    const bool is_done = same != tried.end() &&
                         standard.agenda.outcome(static_cast<size_t>(same - tried.begin())).state != State::kNotTried;
    if (number++ % settings.shards == settings.shard - 1 && !is_done) trials.push_back(std::move(trial));
  }
  Result<SearchContext> own = open_search(standard.subject, settings, {std::move(trials)});
  if (!own) return tl::unexpected(own.error());
  if (settings.max_fail > 0 && own->agenda.standard_count() > 0)
    own->tell(fmt::format("Trying {}, for up to {}.", quantity(own->agenda.standard_count(), "long outage"),
                          format_option(settings.outage_budget)));
  const std::optional<Duration> standard_time = standard.result.summary.standard_time;
  std::swap(own->result, standard.result);
  Search(*own).run();
  std::swap(own->result, standard.result);
  standard.result.summary.standard_time = standard_time;
  std::vector<scenarios::SearchedFault> faults = own->agenda.summary().faults;
  const bool interrupted = settings.options.stop != nullptr && *settings.options.stop != 0;
  faults.resize(own->agenda.standard_count());
  for (scenarios::SearchedFault& fault : faults)
    if (fault.state == State::kNotTried && standard.result.failures.empty()) {
      fault.standard = false;
      fault.reason =
          interrupted ? "the search was interrupted" : "no time was left; raise --outage-budget, or use --resume";
    }
  return faults;
}

/// The long outages have their own budget, so they are one cell beside the standard set.
void add_outage_cell(const SearchSubject& subject, const SearchSettings& settings, scenarios::RealSearch& summary) {
  std::erase_if(summary.cells, [](const scenarios::CoverageCell& cell) { return cell.target == kOutageRow; });
  scenarios::CoverageCell& cell = summary.cells.emplace_back(
      scenarios::CoverageCell{scenarios::CoverageCell::Section::kEngine, kOutageRow, kOutageColumn});
  if (std::ranges::count(summary.faults, kOutageRow, &scenarios::SearchedFault::target) != 0) return;
  cell.omission = scenarios::kBeyondTheSet;
  if (settings.shards > 1 && !settings.quick) cell.omission = scenarios::kInAnotherShard;
  if (!settings.options.deterministic) cell.omission = kNeedsVirtualTime;
  if (settings.longest_outage == 0_s) {
    cell.omission = "--longest-outage is 0s";
  } else if (outage_trials(subject, settings.longest_outage).empty()) {
    cell.omission = "its work depends on no server";
    cell.applies = false;
  }
}

}  // namespace

Result<SearchResult> search_for_failure(const SearchSubject& given, SearchSettings settings) {
  const SearchSubject subject = completed(given);
  settings.options.combinations &= !settings.quick;
  Result<SearchContext> context = open_search(subject, settings, faults_of_search(subject, settings));
  if (!context) return tl::unexpected(context.error());
  SearchResult& result = context->result;
  settings.tell(fmt::format("Searching. {} {} set has {}.", settings.shards > 1 ? "This shard of the" : "The",
                            settings.quick ? "quick" : "standard",
                            quantity(context->agenda.standard_count(), "fault")));
  const bool with_outages = settings.options.deterministic && settings.longest_outage > 0_s && !settings.quick;
  const bool combines_later = with_outages && std::exchange(context->options.combinations, false);
  Search search(*context);
  search.run();
  const Duration left = settings.deadline - scenarios::wall_clock();
  const auto outages = with_outages ? search_outages(*context) : std::vector<scenarios::SearchedFault>();
  if (!outages) return tl::unexpected(outages.error());
  if (combines_later && left > kShortestRun && result.failures.size() < settings.max_fail) {
    settings.deadline = scenarios::wall_clock() + left;
    context->options.combinations = true;
    search.run();
  }
  scenarios::RealSearch& summary = result.summary;
  const scenarios::RealSearch tried = context->agenda.summary();
  summary.scenario = subject.scenario.name;
  summary.faults = tried.faults;
  summary.orders = tried.orders;
  summary.cells = tried.cells;
  summary.whole_set = tried.whole_set;
  summary.quick = settings.quick;
  for (const scenarios::SearchedFault& outage : *outages) {
    // The agenda lists every failure of an earlier search.
    std::erase_if(summary.faults,
                  [&](const scenarios::SearchedFault& each) { return each.description == outage.description; });
    summary.faults.push_back(outage);
  }
  add_outage_cell(subject, settings, summary);
  if (!settings.quick) {
    summary.known_not_seen = known_failures_not_seen(subject.scenario, context->agenda.trials(), summary.faults);
    std::ranges::move(untried_outages(subject, settings.longest_outage, settings.options.deterministic),
                      std::back_inserter(summary.limits));
  }
  std::ranges::move(limits_of(context->subject, context->options, settings.longest_error),
                    std::back_inserter(summary.limits));
  result.interrupted = settings.options.stop != nullptr && *settings.options.stop != 0;
  return std::move(result);
}

}  // namespace wavetank::real
