// The rounds of a race, and their shares of the budget.
#include "tuning/race.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "tuning/assessment.h"
#include "tuning/longest.h"
#include "tuning/measure/job.h"
#include "tuning/paste.h"

namespace wavetank::tuning {
namespace {

struct RaceRound {
  size_t failures;
  double margin;  ///< a candidate takes part unless it is further behind the leader, as a share of the objective
  double budget;  ///< the share that may be spent at its end
};
constexpr RaceRound kRounds[] = {{3, 0.3, 0.65}, {9, 0.15, 0.4}, {27, 0.08, 0.15}};
/// Up to this share of the budget, every candidate takes part in the round of three failures.
constexpr double kCheapShare = 0.2;
constexpr double kFirstRoundShare = 0.5;
/// A walk along a parameter ends at a value that is this far behind the leader.
constexpr double kWalkMargin = 0.1;
/// PlainRun::work for each second of `--budget`. A slow core does nearly twice as much.
constexpr double kWorkPerSecond = 180e3;
/// Beyond every seed of the rounds.
constexpr uint64_t kConfirmationSeeds = 100;

size_t fault_free_runs_for(size_t failures) { return std::min<size_t>((failures + 1) / 2, 9); }

/// The cheapest run is one that did not have to be repeated with more input.
double work_of_next(const Sample::Runs& runs, double otherwise) {
  if (runs.empty()) return otherwise;
  return static_cast<double>(std::ranges::min(runs, {}, &PlainRun::work)->work);
}

}  // namespace

Race::Race(const TunePlan& plan, const TuneOptions& options, Laboratory& laboratory)
    : plan_(plan), options_(options), laboratory_(laboratory), sampler_(plan, options, laboratory) {
  const bool own_faults = uses_own_faults(plan.base);
  for (const Candidate& candidate : plan.candidates)
    samples_.push_back(candidate.trouble.empty() ? sampler_.read(choice_of(plan, candidate), own_faults)
                                                 : Sample{.trouble = candidate.trouble});
  current_ = sampler_.read({}, own_faults);
}

bool Race::measure(const Field& field, size_t failures) {
  return sampler_.add_fault_free(field, fault_free_runs_for(failures)) && sampler_.add_failures(field, failures);
}

bool Race::affordable(const Field& field, size_t failures, double share) const {
  auto runs = static_cast<double>(laboratory_.runs());
  auto work = static_cast<double>(sampler_.work());
  const double mean_work = work / std::max(runs, 1.0);
  const auto add = [&](const Sample::Runs& done, size_t wanted) {
    const auto more = static_cast<double>(wanted - std::min(wanted, done.size()));
    runs += more;
    work += more * work_of_next(done, mean_work);
  };
  for (const Sample* sample : field) {
    if (!sample->obstacle().empty()) continue;
    add(sample->fault_free, fault_free_runs_for(failures));
    add(sample->failures, failures);
  }
  if (options_.most_runs > 0) return runs <= share * static_cast<double>(options_.most_runs);
  return work <= share * kWorkPerSecond * to_seconds(options_.budget);
}

double Race::objective(const Sample* sample) const { return plan_.objective->evaluate(sample->values()); }

std::optional<size_t> Race::current_place() const {
  const auto current = std::ranges::find(plan_.candidates, true, &Candidate::current);
  if (current == plan_.candidates.end()) return std::nullopt;
  return static_cast<size_t>(current - plan_.candidates.begin());
}

void Race::expect_recoveries(const Sample& pilot) {
  if (!pilot.obstacle().empty()) return;
  for (Sample& sample : samples_)
    if (sample.subject)
      sample.expected_recovery = from_seconds(pilot.value("recovery_time.max")) +
                                 std::max(commit_cycle(sample.scenario()) - commit_cycle(pilot.scenario()), 0_s) / 2 +
                                 std::max(expected_outage(sample.scenario()) - expected_outage(pilot.scenario()), 0_s);
}

Race::Field Race::leaders() {
  Field field;
  size_t most = 1;
  for (Sample& sample : samples_)
    if (is_eligible(plan_, sample)) field.push_back(&sample);
  for (const Sample* sample : field) most = std::max(most, sample->failures.size());
  std::erase_if(field, [&](const Sample* sample) { return sample->failures.size() < most; });
  std::ranges::stable_sort(field, {}, [&](const Sample* sample) { return objective(sample); });
  return field;
}

bool Race::first_round() {
  Field field;
  for (Sample& sample : samples_) {
    // Pause failovers are computed, so a limit on them rejects a candidate without a run.
    const auto violated = [&](const Limit& limit) { return limit.margin(sample.values()) <= 0; };
    if (sample.subject && std::ranges::none_of(plan_.limits, violated)) field.push_back(&sample);
  }
  if (field.empty()) return true;
  // One candidate first: it shows what a run costs, and how much input a recovery needs.
  Sample* pilot = field[(field.size() - 1) / 2];
  for (Sample* sample : field)
    if (plan_.candidates[place_of(sample)].current) pilot = sample;
  sampler_.begin("running the first candidate", 1);
  if (!measure({pilot}, 1)) return false;
  expect_recoveries(*pilot);
  sampler_.begin("running the other candidates", options_.most_runs > 0 ? 1 : 0.85);
  const bool listed = options_.parameters.size() == 1;
  by_parameter_ = !affordable(field, 1, listed ? 1 : kFirstRoundShare);
  if (by_parameter_ && !vary_each_parameter(field, pilot)) return false;
  by_parameter_ = by_parameter_ && !leaders().empty();
  if (by_parameter_) return true;
  // In small batches, so that a budget that ends leaves whole candidates.
  const auto batch = static_cast<std::ptrdiff_t>(affordable(field, 1, 1)  ? field.size()
                                                 : options_.most_runs > 0 ? 1
                                                                          : options_.jobs);
  for (std::ptrdiff_t from = 0; from < std::ssize(field); from += batch)
    if (!measure({field.begin() + from, field.begin() + std::min(from + batch, std::ssize(field))}, 1)) return false;
  return true;
}

bool Race::find_longest() {
  const size_t start = current_place().value_or((samples_.size() - 1) / 2);
  sampler_.begin("searching for the longest value", options_.most_runs > 0 ? 1 : 0.85);
  while (true) {
    std::vector<Trial> trials;
    for (const Sample& sample : samples_) {
      const bool open = sample.subject && sample.failures.empty() && sample.obstacle().empty();
      trials.push_back(open ? Trial::kOpen : is_eligible(plan_, sample) ? Trial::kMeets : Trial::kMisses);
    }
    const std::optional<size_t> next = next_longest_trial(trials, start);
    if (!next) return true;
    if (!measure({&samples_[*next]}, 1)) return false;
    if (*next == start) expect_recoveries(samples_[start]);
  }
}

bool Race::walk(const Field& line, const Sample* start) {
  const auto promising = [&](const Sample* sample) {
    const Field best = leaders();
    return best.empty() ||
           (is_eligible(plan_, *sample) &&
            objective(sample) <= objective(best.front()) + kWalkMargin * std::abs(objective(best.front())));
  };
  const auto from = std::ranges::find(line, start);
  for (auto at = from; at != line.begin() && promising(*at);)
    if (!measure({*--at}, 1)) return false;
  for (auto at = from; at + 1 != line.end() && promising(*at);)
    if (!measure({*++at}, 1)) return false;
  return true;
}

bool Race::vary_each_parameter(const Field& field, const Sample* start) {
  for (size_t parameter = 0; parameter < plan_.parameters.size(); ++parameter) {
    const auto other_values = [&](const Sample* sample) {
      std::vector<std::string> values = plan_.candidates[place_of(sample)].values;
      values[parameter].clear();
      return values;
    };
    Field line = field;
    std::erase_if(line, [&](const Sample* sample) { return other_values(sample) != other_values(start); });
    if (plan_.parameters[parameter].parameter.named ? !measure(line, 1) : !walk(line, start)) return false;
    if (const Field best = leaders(); !best.empty()) start = best.front();
  }
  return true;
}

void Race::further_rounds() {
  for (const RaceRound& round : kRounds) {
    Field field = leaders();
    if (field.empty()) return;
    const double best = objective(field.front());
    if (&round != kRounds || !affordable(field, round.failures, kCheapShare))
      std::erase_if(field,
                    [&](const Sample* sample) { return objective(sample) > best + round.margin * std::abs(best); });
    // Candidates that tie must not be told apart by their order.
    while (field.size() > 1 && !affordable(field, round.failures, round.budget)) {
      if (objective(field.back()) <= best + kTieShare * std::abs(best)) return;
      field.pop_back();
    }
    if (field.size() < 2) return;
    sampler_.begin(fmt::format("running {} failures for {} candidates", round.failures, field.size()), 0.7);
    // An unfinished round would compare different failures.
    std::vector<Sample> before = samples_;
    if (measure(field, round.failures)) continue;
    for (size_t place = 0; place < samples_.size(); ++place)
      if (is_eligible(plan_, samples_[place])) samples_[place] = before[place];
    return;
  }
}

std::optional<size_t> Race::choose() {
  Field field = leaders();
  if (field.empty()) return std::nullopt;
  if (plan_.longest) return place_of(std::ranges::max(field));
  const double best = objective(field.front());
  std::erase_if(field, [&](const Sample* sample) { return objective(sample) > best + kTieShare * std::abs(best); });
  const auto rank = [&](const Sample* sample) {
    // The objective of other systems has no term for what a standby or a short commit interval costs.
    const double cost = barrier::is_barrier(plan_.base)
                            ? sample->value("recovery_time.mean")
                            : mean_of(figure_of(sample->figures.fault_free, &RunFigures::traffic));
    return std::pair(!plan_.candidates[place_of(sample)].current, cost);
  };
  return place_of(std::ranges::min(field, {}, rank));
}

void Race::decide_limits(Sample& fresh) {
  sampler_.begin("confirming the limits", 1);
  for (const Limit& limit : plan_.limits)
    if (is_eligible(plan_, fresh)) sampler_.add_fault_free({&fresh}, fault_free_runs_needed(limit, fresh));
  while (is_eligible(plan_, fresh)) {
    uint64_t needed = 0;
    for (const Limit& limit : plan_.limits) needed = std::max(needed, check_limit(limit, fresh).needed);
    if (needed == 0 || !affordable({&fresh}, needed, 1) || !sampler_.add_failures({&fresh}, needed)) break;
  }
}

bool Race::confirm() {
  const uint64_t seed = options_.seed + kConfirmationSeeds;
  const std::optional<size_t> incumbent = current_place();
  Sample fresh = samples_[*winner_].with_seeds_from(seed);
  Sample current = current_.with_seeds_from(seed);
  Field pair{&fresh};
  if (!plan_.candidates[*winner_].current) pair.push_back(&current);
  // The current setting was not selected for its result, so its runs from the search will do.
  const bool reused = current_.failures.size() == 1 && !affordable(pair, 1, 1);
  if (reused) current = current_;
  // The smallest confirmation may exceed --runs.
  sampler_.begin("confirming with new seeds", options_.most_runs > 0 ? HUGE_VAL : 1);
  if (!measure(pair, 1)) return true;
  if (is_eligible(plan_, fresh) && affordable(pair, 3, 1)) measure(pair, 3);
  if (is_eligible(plan_, fresh) && affordable(pair, 9, 0.8)) measure(pair, 9);
  const bool rivals = !plan_.longest && pair.size() == 2 && incumbent && is_eligible(plan_, samples_[*incumbent]) &&
                      is_eligible(plan_, fresh) && is_eligible(plan_, current);
  const std::optional<size_t> challenger = winner_;
  if (rivals && objective_behind(plan_, current, fresh).value <= kTieShare * std::abs(objective(&fresh))) {
    winner_ = incumbent;
    pair.erase(pair.begin());
  }
  Sample& chosen = *pair.front();
  decide_limits(chosen);
  current_ = *pair.back();
  const bool confirmed = is_eligible(plan_, chosen);
  if (confirmed && winner_ != challenger) overruled_ = challenger;
  if (confirmed) {
    samples_[*challenger].include_in_maxima(fresh);
    if (incumbent && incumbent != challenger) samples_[*incumbent].include_in_maxima(current);
  }
  (confirmed ? confirmation_.emplace() : samples_[*winner_]) = std::move(chosen);
  return confirmed;
}

void Race::run() {
  complete_ = plan_.longest || first_round();
  do {
    if (plan_.longest)
      complete_ &= find_longest();
    else
      further_rounds();
    if (const std::optional<size_t> place = current_place(); place && samples_[*place].subject)
      current_ = samples_[*place];
    winner_ = choose();
  } while (winner_ && !confirm());
}

void Race::measure_rejected() {
  Field field;
  const auto rejects = [&](const Sample& sample) {
    return std::ranges::any_of(plan_.limits, [&](const Limit& limit) { return limit.margin(sample.values()) <= 0; });
  };
  for (Sample& sample : samples_)
    if (sample.subject && sample.failures.empty() && rejects(sample)) field.push_back(&sample);
  sampler_.begin("running the rejected candidates", 1);
  if (affordable(field, 1, 1)) measure(field, 1);
}

Sample Race::measure_beside_winner(const std::vector<std::string>& settings) {
  std::vector<std::string> choice = choice_of(plan_, plan_.candidates[winner_.value()]);
  choice.insert(choice.end(), settings.begin(), settings.end());
  Sample beside = sampler_.read(choice, uses_own_faults(plan_.base));
  beside.first_seed = confirmation_.value().first_seed;
  beside.expected_recovery = from_seconds(confirmation_->value("recovery_time.max"));
  const size_t failures = std::min<size_t>(confirmation_->failures.size(), 3);
  sampler_.begin("trying shorter heartbeats and restart delays", 1);
  if (affordable({&beside}, failures, 1)) measure({&beside}, failures);
  return beside;
}

}  // namespace wavetank::tuning
