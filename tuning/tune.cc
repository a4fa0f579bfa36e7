// From a plan to an answer: search, measure the winner again, say what it means.
#include "tuning/tune.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "systems/barrier/spec.h"
#include "systems/barrier/text/expense.h"
#include "tuning/flink_config.h"
#include "tuning/pauses.h"
#include "tuning/recommendation.h"
#include "tuning/safety.h"
#include "tuning/search.h"

namespace wavetank::tuning {
namespace {

/// Failures on which the winner is measured again.
constexpr size_t kFreshCycles = 32;
/// Of these so many show what shorter heartbeats would do: a difference that matters is a large one.
constexpr size_t kQuickerCycles = 8;
/// Seconds; no job runs longer without being redeployed.
constexpr double kLongestJobLife = 10 * 365.25 * 86400;
/// Apart from every seed a search uses.
constexpr uint64_t kFreshSeeds = 0x5EED'0F1B'D6A3'77C1ull;

/// The winner once more.
struct Again {
  Contender contender;
  std::vector<LimitCheck> limits;
  bool broken() const {
    return std::any_of(limits.begin(), limits.end(),
                       [](const LimitCheck& limit) { return limit.kind == LimitCheck::Kind::kBroken; });
  }
};

Again measure_again(const TunePlan& plan, Search& search, size_t place, const Design& fresh) {
  Again again{search.measure_again(place, fresh, kFreshCycles), {}};
  if (!again.contender.measured()) return again;
  const Assessment assessment(again.contender, fresh);
  for (const Limit& limit : plan.limits) again.limits.push_back(assessment.check(limit));
  return again;
}

/// Searches until a winner keeps its limits when it is measured again, too; a limit that was met in the search by luck
/// is no answer. Nothing if nobody wins, or nothing may be measured any more.
std::optional<Again> search_and_confirm(const TunePlan& plan, const Design& fresh, const Laboratory& laboratory,
                                        Search& search, Tuning& tuning) {
  search.run();
  while (search.best() && !laboratory.interrupted()) {
    const size_t place = *search.best();
    Again again = measure_again(plan, search, place, fresh);
    if (again.contender.fate == Candidate::Fate::kBroken) {
      search.reject(place, again.contender.trouble);
      continue;
    }
    if (!again.broken()) return again;
    tuning.notes.push_back(
        fmt::format("{} violated no limit in the search, but did in the confirmation with new seeds.",
                    label_of(plan, plan.candidates[place])));
    search.exclude(place, std::move(again.limits));
  }
  return std::nullopt;
}

/// One estimate from two, each by the inverse of its variance; wider where they agree less than chance allows (Birge
/// 1932).
Estimate together(const Estimate& a, const Estimate& b) {
  const auto variance = [](const Estimate& one) { return std::max(std::pow((one.high - one.low) / 2, 2), 1e-18); };
  const double weight_a = 1 / variance(a);
  const double weight_b = 1 / variance(b);
  Estimate both = a;
  both.value = (a.value * weight_a + b.value * weight_b) / (weight_a + weight_b);
  constexpr double kInterval = 1.96;  // standard deviations
  const double apart = kInterval * std::abs(a.value - b.value) / std::sqrt(variance(a) + variance(b));
  const double half = std::max(apart, 1.0) / std::sqrt(weight_a + weight_b);
  both.low = a.low >= 0 ? std::max(both.value - half, 0.0) : both.value - half;
  both.high = both.value + half;
  both.samples = a.samples + b.samples;
  return both;
}

void describe_fresh(const TunePlan& plan, const Again& again, const Design& fresh, Tuning& tuning) {
  Candidate& told = tuning.recommendation.fresh;
  if (!again.contender.measured()) {
    told = tuning.candidates[tuning.recommendation.candidate];
    told.trouble = again.contender.trouble;
    tuning.notes.emplace_back(
        "The recommendation was not confirmed with new seeds, so its figures may be slightly optimistic.");
    return;
  }
  told = plan.candidates[tuning.recommendation.candidate];
  told.runs = again.contender.sample.runs;
  const Assessment assessment(again.contender, fresh);
  told.metrics = assessment.metrics();
  told.objective =
      together(tuning.candidates[tuning.recommendation.candidate].objective, assessment.objective(*plan.objective));
  for (const CycleObservation& cycle : again.contender.sample.cycles) told.failures += cycle.failures;
  told.limits = again.limits;
}

/// What can be said beside an answer, and where there is none: of the recommended contender, or of the nearest.
void compare(const TunePlan& plan, const TuneOptions& options, const Search& search, Tuning& tuning) {
  const std::optional<size_t> looked_at = search.best() ? search.best() : search.nearest();
  if (!looked_at) return;
  const Contender& contender = search.contenders()[*looked_at];
  tuning.closed_forms = closed_forms(plan, search, contender);
  tuning.sensitivity = sensitivity(plan, search);
  tuning.sensitivity_method = "estimated by scaling the costs in the same simulations";
  tuning.calibration = calibrate(options.measured, contender);
  if (std::optional<SensitivityRow> row = with_measured(plan, search, tuning.calibration))
    tuning.sensitivity.push_back(std::move(*row));
}

/// Looks whether heartbeats and restart delays matter more than what was tuned. If so, `scenario` gets the shorter
/// ones.
void try_quicker(const TunePlan& plan, const Design& fresh, Search& search, const Contender& confirmed,
                 scenarios::Scenario& scenario, Recommendation& recommendation) {
  if (confirmed.sample.cycles.size() < kQuickerCycles) return;
  scenarios::Scenario changed = scenario;
  const std::vector<std::string> settings = quicker_settings(plan, pipeline::engine_of(changed));
  if (settings.empty()) return;
  const Contender quicker = search.measure_beside(confirmed, changed, fresh, kQuickerCycles);
  const auto words = quicker_words(confirmed, quicker, settings);
  if (!words) return;
  recommendation.words.push_back(*words);
  recommendation.quicker = settings;
  scenario = changed;
}

/// The worst of the search and the confirmation.
ObservedTimes observed_times(const Contender& searched, const Contender& confirmed) {
  const auto duration = [](double seconds) {
    return Duration{std::isfinite(seconds) ? std::llround(seconds * 1e9) : 0};
  };
  ObservedTimes times;
  for (const Contender* contender : {&searched, &confirmed}) {
    const Values values = contender->figures().values();
    times.longest_checkpoint =
        std::max(times.longest_checkpoint, duration(values[metric_place("checkpoint_duration.max")]));
    times.longest_downtime = std::max(times.longest_downtime, longest_downtime(contender->sample));
    times.mean_downtime = duration(values[metric_place("downtime")]);
  }
  return times;
}

void recommend(const TunePlan& plan, const Design& fresh, Search& search, const std::optional<Again>& again,
               Tuning& tuning) {
  Recommendation& recommendation = tuning.recommendation;
  const size_t place = recommendation.candidate;
  const Contender& searched = search.contenders()[place];
  const bool was_confirmed = again && again->contender.measured();
  const Contender& confirmed = was_confirmed ? again->contender : searched;
  scenarios::Scenario scenario = plan.scenarios[place];
  const ObservedTimes times = observed_times(searched, confirmed);
  recommendation.choice = choice_of(plan, tuning.candidates[place]);
  cover_downtime(plan, scenario, times.longest_downtime, recommendation.choice);
  recommendation.words = words(plan, tuning);
  if (const std::optional<double> life = time_until_attempts_run_out(confirmed); life && *life < kLongestJobLife)
    recommendation.words.push_back(
        fmt::format("The job fails permanently after about {}, because fixed-delay never resets its {} restart "
                    "attempts. Use another restart strategy.",
                    in_words(Unit::kSeconds, *life), pipeline::engine_of(scenario).restart.attempts));
  if (was_confirmed) try_quicker(plan, fresh, search, confirmed, scenario, recommendation);
  std::ranges::move(load_words(plan, confirmed), std::back_inserter(recommendation.words));
  std::vector<std::string> all = recommendation.choice;
  all.insert(all.end(), recommendation.quicker.begin(), recommendation.quicker.end());
  recommendation.engine_lines = engine_lines(all);
  recommendation.flink_lines = flink_lines(all, scenario, times);
  recommendation.flink_version = flink_version_text(scenario);
}

/// How much more it takes where the budget did not last for an answer; "" where it did.
std::string more_budget(const TunePlan& plan, const Search& search, Laboratory& laboratory) {
  const bool some_left = std::any_of(search.contenders().begin(), search.contenders().end(),
                                     [](const Contender& one) { return one.fate == Candidate::Fate::kUnmeasured; });
  if (!some_left || laboratory.interrupted()) return {};
  const uint64_t needed = std::max(search.fewest_worlds(), laboratory.runs() + 1);
  const std::vector<std::string> cheaper = barrier::cheaper_ways(plan.base);
  return fmt::format(
      "The budget ran out after {1} simulations, and comparing all candidates takes at least {0}. Use {2}, or try "
      "fewer values.{3}{4}{5}",
      needed, laboratory.runs(), laboratory.option_for(needed), cheaper.empty() ? "" : " To simulate faster, use ",
      fmt::join(cheaper, "; "), cheaper.empty() ? "" : ".");
}

void note(const Search& search, const Laboratory& laboratory, Tuning& tuning) {
  if (search.failures_meet())
    tuning.notes.emplace_back(
        "Failures overlap often at this failure rate, so the simulations include further failures during recovery.");
  if (search.capacities_differ() && tuning.objective == "capacity_lost")
    tuning.notes.emplace_back(
        "Lost capacity is relative to each candidate's own capacity. To compare the capacities themselves, use "
        "--objective utilisation.");
  if (tuning.interrupted)
    tuning.notes.emplace_back("Interrupted: the results are partial.");
  else if (laboratory.spent() && search.best())
    tuning.notes.emplace_back("The budget ran out. Raise --budget or --runs for narrower confidence intervals.");
}

}  // namespace

Tuning tune(const TunePlan& plan, const TuneOptions& options, TuneObserver& observer) {
  Tuning tuning;
  tuning.scenario = plan.base.name;
  tuning.path = plan.base.path;
  tuning.summary = plan.base.summary;
  tuning.seed = options.seed;
  tuning.settings = options.settings;
  for (const ParameterRange& range : plan.parameters) tuning.parameters.push_back(range.parameter);
  tuning.objective = plan.objective->text();
  tuning.objective_unit = plan.objective->unit();
  tuning.limits = options.limits;
  tuning.failure_model = scenarios::FailureModel(plan.base).words();
  if (plan.base.failures.mtbf > 0_s) tuning.pause_model = pause_words(plan.base.failures.pauses);
  Laboratory laboratory(options, observer);
  Search search(plan, options, laboratory);
  const Design fresh(options.seed ^ kFreshSeeds);
  const std::optional<Again> again = search_and_confirm(plan, fresh, laboratory, search, tuning);
  tuning.candidates = search.results();
  mark_pareto_front(tuning.candidates);
  if (search.best()) {
    Recommendation& recommendation = tuning.recommendation;
    recommendation.given = true;
    recommendation.candidate = *search.best();
    recommendation.separated = search.separated();
    recommendation.fresh = tuning.candidates[recommendation.candidate];
    if (again) describe_fresh(plan, *again, fresh, tuning);
    recommend(plan, fresh, search, again, tuning);
  } else {
    std::vector<std::string>& words = tuning.recommendation.words;
    words = obstacles(plan, search, tuning);
    if (std::string more = more_budget(plan, search, laboratory); !more.empty()) words.insert(words.begin(), more);
  }
  compare(plan, options, search, tuning);
  tuning.interrupted = laboratory.interrupted();
  tuning.budget_spent = laboratory.spent();
  note(search, laboratory, tuning);
  tuning.runs = laboratory.runs();
  tuning.wall_time = laboratory.elapsed();
  return tuning;
}

}  // namespace wavetank::tuning
