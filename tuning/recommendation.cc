// The answer in sentences.
#include "tuning/recommendation.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "systems/barrier/spec.h"

namespace wavetank::tuning {
namespace {

const Estimate* figure(const Candidate& candidate, const std::string& name) {
  const Metric* found = find_metric(candidate, name);
  return found ? &found->estimate : nullptr;
}

bool is_about_interval(const TunePlan& plan) {
  return plan.parameters.size() == 1 && plan.parameters.front().parameter.key == "engine.checkpoint.interval";
}
bool is_about_lost_capacity(const TunePlan& plan) { return plan.objective->text() == "capacity_lost"; }

/// "0.27 % (0.25 to 0.29 %) of capacity lost", "lag.max 20.1 s (19.8 to 20.3 s)".
std::string objective_in_words(const TunePlan& plan, const Tuning& tuning, const Candidate& candidate) {
  const std::string value = in_words(tuning.objective_unit, candidate.objective, " to ");
  return is_about_lost_capacity(plan) ? value + " of capacity lost" : plan.objective->text() + " " + value;
}

/// "Checkpoint every 45s", "Set engine.channel.credits=16".
std::string choice(const TunePlan& plan, const Candidate& candidate) {
  if (is_about_interval(plan)) return "Checkpoint every " + candidate.values.front();
  std::vector<std::string> settings = choice_of(plan, candidate);
  settings.resize(plan.parameters.size());
  return fmt::format("Set {}", fmt::join(settings, ", "));
}

bool undecided(const LimitCheck& limit) { return limit.kind == LimitCheck::Kind::kUndecided; }

/// "recovery_time.p90 < 10min is undecided after 32 failures: it needs at least 46 (raise --budget or --runs)".
std::string undecided_text(const TunePlan& plan, const LimitCheck& limit) {
  if (limit.reason == "not measured") return fmt::format("{} was not measured", limit.text);
  const std::string start = fmt::format("{} is undecided after {} failures", limit.text, limit.have);
  if (limit.needed == 0) return start + ": the value is too close to the limit";
  const bool of_quantile = std::ranges::any_of(
      plan.limits, [&](const Limit& one) { return one.text() == limit.text && one.quantile_bound(); });
  const std::string needed = of_quantile ? fmt::format("at least {} failures", limit.needed) : "more simulations";
  return fmt::format("{}: it needs {} (raise --budget or --runs)", start, needed);
}

/// What else is as good, and why it is not chosen.
void add_equals(const TunePlan& plan, const Tuning& tuning, const Candidate& best, std::vector<std::string>& words) {
  const Estimate* const recovery = figure(best, "recovery_per_year");
  std::vector<std::string> later;
  std::vector<std::string> others;
  for (const Candidate& candidate : tuning.candidates) {
    if (!candidate.indistinguishable) continue;
    const Estimate* const its = figure(candidate, "recovery_per_year");
    const bool is_later = recovery && its && its->value > recovery->value;
    const auto open = std::ranges::find_if(candidate.limits, undecided);
    if (!is_later && open != candidate.limits.end())
      words.push_back(fmt::format("{} is about as good and recovers faster, but its limit {}.",
                                  label_of(plan, candidate), undecided_text(plan, *open)));
    else
      (is_later ? later : others).push_back(label_of(plan, candidate));
  }
  if (!later.empty())
    words.push_back(fmt::format("About the same {}, but more time in recovery: {}.",
                                is_about_lost_capacity(plan) ? "lost capacity" : plan.objective->text(),
                                fmt::join(later, ", ")));
  if (!others.empty()) words.push_back(fmt::format("No significant difference: {}.", fmt::join(others, ", ")));
}

void add_undecided_limits(const TunePlan& plan, const Tuning& tuning, std::vector<std::string>& words) {
  for (const LimitCheck& limit : tuning.recommendation.fresh.limits)
    if (undecided(limit)) words.push_back(undecided_text(plan, limit) + ".");
  const Candidate& best = tuning.candidates[tuning.recommendation.candidate];
  for (const Candidate& other : tuning.candidates) {
    if (other.fate != Candidate::Fate::kMeasured || !(other.objective.value < best.objective.value)) continue;
    const auto open = std::find_if(other.limits.begin(), other.limits.end(), undecided);
    if (open == other.limits.end() || !(other.behind.value < 0)) continue;
    words.push_back(fmt::format("{} may be better ({} {}), but its limit {}.", label_of(plan, other), tuning.objective,
                                in_words(tuning.objective_unit, other.objective.value), undecided_text(plan, *open)));
  }
}

std::string recovery_text(const Candidate& told) {
  const Estimate* median = figure(told, "recovery_time.p50");
  const Estimate* longest = figure(told, "recovery_time.max");
  if (!median || !longest) return {};
  return fmt::format("Recovery time: median {}, longest {} in {} recoveries.", in_words(Unit::kSeconds, median->value),
                     in_words(Unit::kSeconds, longest->value), median->samples);
}

/// What a reader of the committed output sees.
std::string consumer_text(const Candidate& told) {
  const Estimate* latency = figure(told, "latency.p99");
  const Estimate* gap = figure(told, "output_gap");
  if (!latency || !gap) return {};
  return fmt::format("End-to-end latency: {} (p99, fault-free). Longest output gap: {}.",
                     in_words(Unit::kSeconds, latency->value), in_words(Unit::kSeconds, gap->value));
}

std::string time_behind(const TunePlan& plan, const Candidate& told) {
  const Estimate* minutes = figure(told, "minutes_over_limit");
  if (!minutes || minutes->samples == 0) return {};
  const std::string limit = format_option(plan.base.failures.lag_limit);
  const int64_t failures = std::llround(figure(told, "failures_per_year")->value);
  if (minutes->value <= 0) return fmt::format("The source lag stayed below {} in every simulated failure.", limit);
  return fmt::format("With {} failures per year, the source lag exceeds {} for {}.", failures, limit,
                     in_words(Unit::kMinutesPerYear, minutes->value));
}

std::string pause_text(const TunePlan& plan, const Candidate& told) {
  constexpr double kWorthAWarning = 0.1;  // pause failovers for each failure
  const Estimate* pauses = figure(told, "pause_failovers_per_year");
  if (!pauses || !(pauses->value > 0)) return {};
  const bool many = pauses->value > kWorthAWarning * figure(told, "failures_per_year")->value;
  if (!many && !plan.tunes("engine.heartbeat.")) return {};
  return fmt::format(
      "GC pauses that exceed the heartbeat timeout cause additional failovers: {}.{}",
      in_words(Unit::kPerYear, pauses->value),
      many ? " Consider a longer engine.heartbeat.timeout, or set failures.pauses from your GC logs." : "");
}

/// "Current interval (10min): 0.25 % of capacity lost, median recovery 590 s."
std::string beside_today(const TunePlan& plan, const Tuning& tuning, const Candidate& best) {
  if (!is_about_interval(plan)) return {};
  const std::string today = format_option(pipeline::engine_of(plan.base).checkpoint.interval);
  const auto own = std::ranges::find_if(tuning.candidates, [&](const Candidate& candidate) {
    const bool known = candidate.fate != Candidate::Fate::kBroken && candidate.fate != Candidate::Fate::kUnmeasured;
    return known && candidate.values.front() == today;
  });
  if (own == tuning.candidates.end() || &*own == &best) return {};
  const Estimate* p50 = figure(*own, "recovery_time.p50");
  return fmt::format("Current interval ({}): {}{}.", today, objective_in_words(plan, tuning, *own),
                     p50 ? fmt::format(", median recovery {}", in_words(Unit::kSeconds, p50->value)) : "");
}

std::string at_the_edge(const TunePlan& plan, const Candidate& best) {
  for (size_t i = 0; i < plan.parameters.size(); ++i) {
    const ParameterRange& range = plan.parameters[i];
    const bool lowest = best.values[i] == range.values.front();
    if (range.parameter.named || range.values.size() == 1 || (!lowest && best.values[i] != range.values.back()))
      continue;
    // A checkpoint that takes longer than the interval makes it no matter how short that is.
    const Estimate* cycle = figure(best, "checkpoint_cycle");
    const bool idle =
        range.parameter.key == "engine.checkpoint.interval" && cycle && cycle->value > kLate * best.positions[i];
    // Ever shorter heartbeats would rest on the assumed pauses alone.
    if (lowest && (idle || best.positions[i] <= 0 || range.parameter.key.starts_with("engine.heartbeat."))) continue;
    return fmt::format("{} is the {} value tried. To search further: --param {}", best.values[i],
                       lowest ? "lowest" : "highest", widened(range, lowest));
  }
  return {};
}

/// "At 2s and below checkpoints take longer than the interval (3.2 s): the store is the bottleneck."
std::string bottleneck(const TunePlan& plan, const Tuning& tuning) {
  if (!is_about_interval(plan)) return {};
  for (auto candidate = tuning.candidates.rbegin(); candidate != tuning.candidates.rend(); ++candidate) {
    const Estimate* cycle = figure(*candidate, "checkpoint_cycle");
    if (!cycle || cycle->value < kLate * candidate->positions.front()) continue;
    const std::pair<const char*, const char*> parts[] = {{"checkpoint.serialise", "barrier alignment and snapshots"},
                                                         {"checkpoint.store", "uploading state"},
                                                         {"checkpoint.finish", "completion by the coordinator"}};
    const auto longest = std::max_element(std::begin(parts), std::end(parts), [&](const auto& a, const auto& b) {
      return figure(*candidate, a.first)->value < figure(*candidate, b.first)->value;
    });
    return fmt::format(
        "At {} and below, checkpoints outlast the interval and start every {}. The slowest part is {} ({}).",
        candidate->values.front(), in_words(Unit::kSeconds, cycle->value), longest->second,
        in_words(Unit::kSeconds, figure(*candidate, longest->first)->value));
  }
  return {};
}

}  // namespace

std::vector<std::string> words(const TunePlan& plan, const Tuning& tuning) {
  std::vector<std::string> words;
  const Candidate& best = tuning.candidates[tuning.recommendation.candidate];
  const Candidate& told = tuning.recommendation.fresh.metrics.empty() ? best : tuning.recommendation.fresh;
  words.push_back(fmt::format("{}: {}.", choice(plan, best), objective_in_words(plan, tuning, told)));
  const auto add = [&words](std::initializer_list<std::string> sentences) {
    std::ranges::copy_if(sentences, std::back_inserter(words), [](const std::string& text) { return !text.empty(); });
  };
  add({recovery_text(told), consumer_text(told), time_behind(plan, told), pause_text(plan, told),
       beside_today(plan, tuning, best)});
  add_equals(plan, tuning, best, words);
  add_undecided_limits(plan, tuning, words);
  add({at_the_edge(plan, best), bottleneck(plan, tuning)});
  std::ranges::move(troubles(plan, tuning), std::back_inserter(words));
  return words;
}

}  // namespace wavetank::tuning
