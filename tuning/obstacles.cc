// Why a tuning recommends nothing, and what would change that.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "systems/barrier/spec.h"
#include "tuning/recommendation.h"
#include "tuning/sizing/setup_settings.h"

namespace wavetank::tuning {
namespace {

/// A job that uses so much of its capacity can catch up in useful time; the default of Flink's autoscaler.
constexpr double kTargetLoad = 0.7;
/// Improvements beyond this factor are no advice.
constexpr double kMostImprovement = 10;

/// What it would take for a job whose load is `load` times its capacity to be able to catch up.
std::string relief(double load, const scenarios::Scenario& scenario) {
  const CpuTime cost = pipeline::engine_of(scenario).costs.per_record;
  const pipeline::WorkersSpec& workers = pipeline::machines_of(scenario).workers;
  std::string text = fmt::format(
      "To run at {:.0f} % utilisation, the job needs {:.1f} times its capacity. Raise the parallelism and the number "
      "of cores, or lower engine.costs.per_record if a record takes less than {}.",
      kTargetLoad * 100, load / kTargetLoad, format_option(cost));
  const uint32_t idle = workers.cores / std::max(workers.slots, 1u);
  if (idle > 1)
    text += fmt::format(
        " Each worker has {} cores and {}. If one simulated task stands for {} real subtasks, set "
        "engine.costs.per_record to {}.",
        workers.cores, workers.slots == 1 ? "1 slot" : fmt::format("{} slots", workers.slots), idle,
        format_option(CpuTime{cost.ps / idle}));
  return text;
}

std::vector<std::string> overload(const TunePlan& plan, const Search& search) {
  const Contender& measured =
      *std::ranges::find_if(search.contenders(), [](const Contender& one) { return one.reference != nullptr; });
  const double offered = measured.load.offered * measured.load.weight;
  const double capacity = measured.reference->records_a_second();
  return {fmt::format("The job cannot keep up at any checkpoint interval: the input rate is {}, and the capacity "
                      "without checkpoints is {}.",
                      rate_in_words(offered), rate_in_words(capacity)),
          relief(offered / capacity, plan.base),
          "To search for a cluster that is large enough, use --size with --subject-to.",
          "To tune a job that processes a backlog and does not need to catch up, use --backfill."};
}

/// "No candidate meets recovery_time.p90 < 2min. The closest is 1min, with 390 s (270 s off)."
std::string shortfall(const TunePlan& plan, const Limit& limit, const Search& search) {
  const Contender* nearest = nullptr;
  double least = 0;
  Values best;
  for (const Contender& contender : search.contenders()) {
    if (contender.fate == Candidate::Fate::kBroken || contender.sample.steady.empty()) continue;
    const Values values = contender.figures().values();
    const double excess = -limit.margin(values);
    if (!std::isfinite(excess) || (nearest != nullptr && excess >= least)) continue;
    nearest = &contender;
    least = excess;
    best = values;
  }
  if (nearest == nullptr) return fmt::format("{} was not measured.", limit.text());
  const Expression& side = limit.smaller().constant() ? limit.larger() : limit.smaller();
  const std::string with = label_of(plan, plan.candidates[nearest->place]);
  const std::string found = in_words(side.unit(), side.evaluate(best));
  if (least <= 0) return fmt::format("{} meets {} ({}), but violates another limit.", with, limit.text(), found);
  return fmt::format("No candidate meets {}. The closest is {}, with {} ({} off).", limit.text(), with, found,
                     in_words(side.unit(), least));
}

/// One thing that could be better, by a factor, and how that reads of a contender.
struct Remedy {
  CostFactors (*at)(double factor);
  std::string (*words)(double factor, const Values& now, const Values& then);
};

constexpr Remedy kRemedies[] = {
    {[](double factor) {
       return CostFactors{1, 1 / factor, 1 / factor, 1};
     },
     [](double, const Values& now, const Values& then) {
       const size_t place = metric_place("downtime");
       return fmt::format("a downtime of {} instead of {}", in_words(Unit::kSeconds, then[place]),
                          in_words(Unit::kSeconds, now[place]));
     }},
    {[](double factor) {
       return CostFactors{1 / factor, 1 / factor, 1, 1};
     },
     [](double factor, const Values&, const Values& then) {
       return fmt::format("checkpoint storage that is {:.1f} times as fast, for checkpoints of {}", factor,
                          in_words(Unit::kSeconds, then[metric_place("checkpoint_duration.p50")]));
     }},
    {[](double factor) {
       return CostFactors{1, 1, 1, factor};
     },
     [](double factor, const Values& now, const Values&) {
       const double load = now[metric_place("utilisation")];
       return fmt::format("{:.3g} times the capacity, for a utilisation of {:.3g} % instead of {:.3g} %", factor,
                          100 * load / factor, 100 * load);
     }},
};

/// Each thing that would be enough alone, by the least factor that is, and with which setting.
std::vector<std::string> remedies(const TunePlan& plan, const Search& search) {
  std::vector<std::string> enough;
  // A job that is never level has no catching up that could be faster.
  if (search.contenders().front().saturated) return enough;
  for (const Remedy& remedy : kRemedies) {
    std::optional<SensitivityRow> row = best_at(plan, search, remedy.at(kMostImprovement));
    if (!row) continue;
    double low = 1;
    double high = kMostImprovement;
    while (high / low > 1.02) {
      const double middle = std::sqrt(low * high);
      std::optional<SensitivityRow> there = best_at(plan, search, remedy.at(middle));
      (there ? high : low) = middle;
      if (there) row = std::move(there);
    }
    const auto contender =
        std::find_if(search.contenders().begin(), search.contenders().end(),
                     [&](const Contender& one) { return plan.candidates[one.place].values == row->values; });
    enough.push_back(fmt::format(
        "{} (with {})", remedy.words(high, contender->figures().values(), contender->figures(remedy.at(high)).values()),
        label_of(plan, plan.candidates[contender->place])));
  }
  return enough;
}

}  // namespace

std::string label_of(const TunePlan& plan, const Candidate& candidate) {
  if (plan.parameters.size() == 1) return candidate.values.front();
  std::vector<std::string> parts;
  for (size_t i = 0; i < plan.parameters.size(); ++i) {
    const std::string& key = plan.parameters[i].parameter.key;
    parts.push_back(key.substr(key.rfind('.') + 1) + "=" + candidate.values[i]);
  }
  return fmt::format("{}", fmt::join(parts, " "));
}

std::vector<std::string> troubles(const TunePlan& plan, const Tuning& tuning) {
  std::vector<std::pair<std::string, std::vector<std::string>>> reasons;
  for (const Candidate& candidate : tuning.candidates) {
    if (candidate.trouble.empty()) continue;
    auto known = std::find_if(reasons.begin(), reasons.end(),
                              [&](const auto& reason) { return reason.first == candidate.trouble; });
    if (known == reasons.end()) known = reasons.insert(reasons.end(), {candidate.trouble, {}});
    known->second.push_back(label_of(plan, candidate));
  }
  std::vector<std::string> sentences;
  for (const auto& [reason, values] : reasons)
    sentences.push_back(fmt::format("{}: {}.", fmt::join(values, ", "), reason));
  return sentences;
}

std::vector<std::string> obstacles(const TunePlan& plan, const Search& search, const Tuning& tuning) {
  if (search.overloaded()) return overload(plan, search);
  std::vector<std::string> sentences;
  const bool limited = std::any_of(tuning.candidates.begin(), tuning.candidates.end(),
                                   [](const Candidate& one) { return one.fate == Candidate::Fate::kUnfit; });
  if (limited) {
    for (const Limit& limit : plan.limits) sentences.push_back(shortfall(plan, limit, search));
    const std::vector<std::string> enough = remedies(plan, search);
    if (!enough.empty())
      sentences.push_back(
          fmt::format("Any one of these changes is estimated to be enough: {}.", fmt::join(enough, "; ")));
    else if (std::all_of(plan.limits.begin(), plan.limits.end(), [](const Limit& one) { return one.quantile_bound(); }))
      sentences.emplace_back("Faster restarts, faster checkpoint storage or more capacity alone would not be enough.");
    sentences.push_back(
        fmt::format("Add --size to also search {}parallelism, copies, checkpoint mode and heartbeats.",
                    setup_of(plan.base).size.spares == 0 ? "spare workers (this cluster has none), " : "workers, "));
    sentences.emplace_back("Run without --subject-to to get the best of these candidates.");
  }
  const auto stalled = std::ranges::find_if(search.contenders(), &Contender::stalled);
  if (!limited && stalled != search.contenders().end())
    for (const LimitCheck& limit : tuning.candidates[stalled->place].limits)
      if (limit.kind == LimitCheck::Kind::kBroken)
        sentences.push_back(fmt::format("{} is violated: {}.", limit.text, limit.reason));
  for (std::string& sentence : troubles(plan, tuning)) sentences.push_back(std::move(sentence));
  return sentences;
}

}  // namespace wavetank::tuning
