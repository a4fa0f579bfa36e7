// Which worlds are made to measure a contender, and what becomes of their answers.
#include "tuning/measurement.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <memory>

#include "scenarios/text/roster.h"
#include "systems/barrier/spec.h"
#include "tuning/pauses.h"
#include "tuning/probe.h"
#include "tuning/safety.h"
#include "tuning/trial.h"

namespace wavetank::tuning {
namespace {

/// Input beyond capacity when capacity is measured.
constexpr double kOverload = 1.25;
constexpr Duration kMostPatience = 4 * 3600_s;
/// In one world: of more, none has an answer within a minute, and its logs would fill the memory.
constexpr double kMostRecords = 20e6;
/// Two pairs of neighbours in phase: of fewer failures nobody can say how sure their mean is.
constexpr size_t kFewestInPairs = 4;
/// Pause failovers that are simulated for a contender.
constexpr size_t kPauseCycles = 4;
constexpr const char* kCapacityUnknown = "the budget ran out before the job's capacity was measured";

/// What a child answered; where it died, an observation that says so.
template <class T>
T observation(const scenarios::ChildEnding& ending) {
  T seen;
  if (ending.answered) {
    if (Result<T> decoded = decode<T>(ending.answer)) return std::move(*decoded);
    seen.trouble = "the simulation returned an unreadable result";
  } else {
    seen.trouble = ending.trouble.substr(0, ending.trouble.find('\n'));
  }
  return seen;
}

/// What stands in place of an observation until there is one.
constexpr const char* kNotSimulated = "not simulated";

std::string text_of(const CycleQuestion& question, uint64_t seed) {
  // By all its members, whose number the compiler checks.
  const auto& [failures, window_phase, phase, cycle, first_warm, first_trigger, checkpoint, usual_lag, mean_lag,
               saturated, patience, lasting, eligible, victim] = question;
  std::string text = fmt::format("cycle {} {} {} {} {} {} {} {} {} {}", seed, window_phase, phase, cycle.ns, first_warm,
                                 checkpoint.ns, usual_lag, mean_lag, saturated, patience.ns);
  text += fmt::format(" {} {} {} {}", lasting.ns, fmt::join(eligible, ","), victim, first_trigger.ns);
  for (const scenarios::PlannedFailure& failure : failures)
    text += fmt::format(" {} {} {}", failure.after.ns, failure.kind, failure.node);
  return text;
}

/// Fills `into`, and counts a run of whoever it is for.
template <class T>
Experiment experiment(const scenarios::Scenario& scenario, std::string question, std::function<T()> world, T& into,
                      uint64_t* runs = nullptr) {
  into.trouble = kNotSimulated;
  return {&scenario, std::move(question), [world = std::move(world)] { return encode(world()); },
          [&into, runs](const scenarios::ChildEnding& ending) {
            into = observation<T>(ending);
            if (runs != nullptr) ++*runs;
          }};
}

/// How many of them there are up to the first that is missing.
template <class T>
size_t simulated(const std::vector<T>& observations) {
  const auto missing = std::find_if(observations.begin(), observations.end(),
                                    [](const T& seen) { return seen.trouble == kNotSimulated; });
  return static_cast<size_t>(missing - observations.begin());
}

/// The same up to the first that is missing, or could not be observed.
template <class T>
size_t untroubled(const std::vector<T>& observations) {
  const auto troubled =
      std::find_if(observations.begin(), observations.end(), [](const T& seen) { return !seen.trouble.empty(); });
  return static_cast<size_t>(troubled - observations.begin());
}

template <class T>
std::string first_trouble(const std::vector<T>& observations) {
  for (const T& seen : observations)
    if (!seen.trouble.empty()) return seen.trouble;
  return {};
}

std::vector<double> capacities(const std::vector<BaselineObservation>& worlds) {
  std::vector<double> all;
  for (const BaselineObservation& one : worlds)
    all.push_back(std::max(static_cast<double>(one.rate_milli) / 1000, 1e-9));
  return all;
}

int64_t mean_cycle(const Sample& sample) {
  int64_t sum = 0;
  for (const SteadyObservation& seen : sample.steady) sum += seen.cycle_ns;
  return std::max<int64_t>(sum / static_cast<int64_t>(std::max<size_t>(sample.steady.size(), 1)), 1);
}

/// Whether it keeps up; if not, the contender is dropped, unless more than it can take is what is asked of it.
void judge_load(Contender& contender) {
  const double capacity = contender.figures().values()[metric_place("capacity")];
  const double offered = contender.load.offered * contender.load.weight;
  if (offered <= kMostUtilisation * capacity) return;
  const double without = contender.reference->records_a_second();
  contender.saturated = contender.backfill && offered > kMostUtilisation * without;
  if (contender.saturated) return;
  if (offered > kMostUtilisation * without) return contender.cannot_keep_up();
  contender.give_up(fmt::format("cannot keep up: the input rate is {}, and the capacity with checkpoints is {}",
                                rate_in_words(offered), rate_in_words(capacity)));
}

/// The multiple of a load that saturates the job.
double overload_of(const Reference& reference, const Load& load) {
  return reference.overload / (load.offered * load.weight);
}

Experiment without_checkpoints(const scenarios::Scenario& scenario, uint64_t seed,
                               std::pair<double, double> load_and_phase, Time until, BaselineObservation& into) {
  const double load = load_and_phase.first;
  const double phase = load_and_phase.second;
  return experiment<BaselineObservation>(
      scenario, fmt::format("baseline {} {} {} {}", seed, load, phase, until.ns),
      [&scenario, seed, load, phase, until] { return observe_baseline(scenario, seed, load, phase, until); }, into);
}

Experiment failing(Contender& contender, uint64_t seed, const CycleQuestion& question, CycleObservation& into) {
  const scenarios::Scenario& scenario = *contender.scenario;
  return experiment<CycleObservation>(
      scenario, text_of(question, seed),
      [&scenario, seed, question] { return observe_cycle(scenario, seed, question); }, into, &contender.sample.runs);
}

std::string candidates_text(size_t count) { return fmt::format("{} candidate{}", count, count == 1 ? "" : "s"); }

}  // namespace

bool Measurement::find_load(Reference& reference, std::string& trouble) {
  for (double load = 1.5; load < 500; load *= 4) {
    BaselineObservation seen[2];
    std::vector<Experiment> pair;
    for (int i = 0; i < 2; ++i)
      pair.push_back(
          without_checkpoints(*reference.scenario, design_.steady_seed(0), {load * (1 + i), 0}, {}, seen[i]));
    if (!laboratory_.run("finding the maximum throughput", std::move(pair))) {
      trouble = kCapacityUnknown;
      return false;
    }
    for (const BaselineObservation& one : seen) {
      trouble = one.trouble;
      if (!trouble.empty()) return false;
      if (one.keeps_up) continue;
      reference.overload = kOverload * static_cast<double>(one.rate_milli) / 1000 * reference.weight;
      return true;
    }
  }
  trouble =
      "the job's capacity is more than 500 times its input rate; set a realistic workload.rate and "
      "engine.costs.per_record";
  return false;
}

Experiment Measurement::baseline(Reference& reference, size_t number) {
  const scenarios::Scenario& scenario = *reference.scenario;
  return without_checkpoints(scenario, design_.steady_seed(number),
                             {overload_of(reference, load_of(scenario)), design_.window_phase(number)}, reference.ends,
                             reference.worlds[number]);
}

Experiment Measurement::saturated(Contender& contender, size_t number) {
  const scenarios::Scenario& scenario = *contender.scenario;
  const uint64_t seed = design_.steady_seed(number);
  const double load = overload_of(*contender.reference, contender.load);
  const double phase = design_.window_phase(number);
  return experiment<CapacityObservation>(
      scenario, fmt::format("capacity {} {} {}", seed, load, phase),
      [&scenario, seed, load, phase] { return observe_capacity(scenario, seed, load, phase); },
      contender.sample.capacity[number], &contender.sample.runs);
}

bool Measurement::reference(Reference& reference, std::string& trouble) {
  const Load own = load_of(*reference.scenario);
  reference.weight = own.weight;
  if (reference.overload == 0 && !find_load(reference, trouble)) return false;
  const double records = reference.overload / own.weight * (static_cast<double>(reference.ends.ns) / 1e9);
  if (records > kMostRecords) {
    const double times = overload_of(reference, own) / kOverload;
    const double per_record =
        static_cast<double>(pipeline::engine_of(*reference.scenario).costs.per_record.ps) / 1000;  // ns
    trouble = fmt::format(
        "the job's capacity is {:.0f} times its input rate, which is too much to simulate; engine.costs.per_record: {} "
        "would make the job 40 % busy",
        times, format_option(Duration{static_cast<int64_t>(0.4 * times * per_record)}));
    return false;
  }
  reference.worlds.assign(kSteadySeeds, {});
  std::vector<Experiment> experiments;
  for (size_t i = 0; i < kSteadySeeds; ++i) experiments.push_back(baseline(reference, i));
  const bool finished = laboratory_.run("measuring the capacity without checkpoints", std::move(experiments));
  trouble = finished ? first_trouble(reference.worlds) : kCapacityUnknown;
  reference.capacity = capacities(reference.worlds);
  return trouble.empty();
}

bool Measurement::steady(const std::vector<Contender*>& contenders) {
  std::vector<Experiment> experiments;
  for (Contender* contender : contenders) {
    Sample& sample = contender->sample;
    sample.steady.resize(kSteadySeeds);
    sample.capacity.resize(kSteadySeeds);
    const scenarios::Scenario& scenario = *contender->scenario;
    for (size_t i = 0; i < kSteadySeeds; ++i) {
      const uint64_t seed = design_.steady_seed(i);
      const double phase = design_.window_phase(i);
      experiments.push_back(experiment<SteadyObservation>(
          scenario, fmt::format("steady {} {}", seed, phase),
          [&scenario, seed, phase] { return observe_steady(scenario, seed, phase); }, sample.steady[i], &sample.runs));
      experiments.push_back(saturated(*contender, i));
    }
  }
  const bool finished =
      laboratory_.run("measuring checkpoints of " + candidates_text(contenders.size()), std::move(experiments));
  for (Contender* contender : contenders) {
    Sample& sample = contender->sample;
    if (const auto stall = std::ranges::find_if(sample.steady, &SteadyObservation::stalled);
        stall != sample.steady.end()) {
      contender->stalled = true;
      contender->give_up(stall->trouble);
      continue;
    }
    if (simulated(sample.steady) < kSteadySeeds || simulated(sample.capacity) < kSteadySeeds) {
      sample.steady.clear();
      sample.capacity.clear();
      contender->leave_unmeasured("its checkpoints were simulated");
      continue;
    }
    std::string trouble = first_trouble(contender->sample.steady);
    if (trouble.empty()) trouble = first_trouble(contender->sample.capacity);
    if (trouble.empty())
      judge_load(*contender);
    else
      contender->give_up(std::move(trouble));
  }
  return finished;
}

CycleQuestion Measurement::question_for(const Contender& contender, size_t number) const {
  const scenarios::Scenario& scenario = *contender.scenario;
  CycleQuestion question;
  question.cycle = Duration{mean_cycle(contender.sample)};
  for (const SteadyObservation& seen : contender.sample.steady) {
    for (const int64_t duration : seen.durations_ns)
      question.checkpoint = std::max(question.checkpoint, Duration{duration});
    question.usual_lag = std::max(question.usual_lag, seen.lag_max);
    question.mean_lag += seen.lag_mean / static_cast<int64_t>(kSteadySeeds);
    question.first_warm = std::max(question.first_warm, seen.first_warm);
  }
  question.first_trigger = early_checkpoint(scenario);
  question.saturated = contender.saturated;
  const double utilisation = contender.figures().values()[metric_place("utilisation")];
  const double headroom = std::max(1 - utilisation, 0.03);
  const engine::EngineConfig& engine = pipeline::engine_of(scenario);
  const Duration starting = engine.startup.process + engine.startup.first_tasks + engine.failover.lease +
                            std::max(engine.restart.initial, engine.restart.max);
  const Duration alone = scenario.failures.restart_after + 3 * engine.heartbeat.timeout + starting + question.cycle +
                         2 * question.checkpoint + 60_s;
  question.patience = std::min(Duration{std::llround(3 * static_cast<double>(alone.ns) / headroom)},
                               std::max(kMostPatience, 3 * alone));
  const scenarios::FailurePoint point = design_.failure(number);
  question.window_phase = point.window;
  question.phase = contender.model.phase(point.phase, static_cast<double>(question.cycle.ns) / 1e9);
  question.victim = point.victim;
  return question;
}

Experiment Measurement::cycle(Contender& contender, size_t number) {
  CycleQuestion question = question_for(contender, number);
  const uint64_t seed = design_.cycle_seed(number);
  const bool several = contender.sample.several_failures;
  question.failures = contender.model.draw(design_.failure(number), seed, several, question.patience);
  question.lasting = contender.scenario->failures.restart_after;
  // Among several failures, the loss of a spare worker matters too.
  if (!several) question.eligible = contender.model.nodes();
  return failing(contender, seed, question, contender.sample.cycles[number]);
}

Experiment Measurement::pause(Contender& contender, size_t number) {
  const scenarios::Scenario& scenario = *contender.scenario;
  CycleQuestion question = question_for(contender, number);
  const double share = (static_cast<double>(number) + 0.5) / kPauseCycles;
  question.lasting =
      pause_longer_than(scenario.failures.pauses, pipeline::engine_of(scenario).heartbeat.timeout, share);
  question.patience += question.lasting;
  for (const faults::NodePlace& node : scenarios::roster_of(scenario).nodes)
    if (node.role == "worker") question.eligible.push_back(node.name);
  question.failures = {{{}, "pause", question.eligible.front()}};
  return failing(contender, design_.cycle_seed(number), question, contender.sample.pauses[number]);
}

void Measurement::pauses(const std::vector<Contender*>& contenders, double within) {
  std::vector<Contender*> affected;
  std::ranges::copy_if(contenders, std::back_inserter(affected), &Contender::pauses_matter);
  if (affected.empty()) return;
  std::vector<Experiment> experiments;
  for (Contender* contender : affected) {
    contender->sample.pauses.assign(kPauseCycles, {});
    for (size_t number = 0; number < kPauseCycles; ++number) experiments.push_back(pause(*contender, number));
  }
  laboratory_.run("simulating GC pauses for " + candidates_text(affected.size()), std::move(experiments), within);
  for (Contender* contender : affected) {
    std::vector<CycleObservation>& pauses = contender->sample.pauses;
    if (simulated(pauses) < kPauseCycles) pauses.clear();
    if (const std::string trouble = first_trouble(pauses); !trouble.empty())
      contender->give_up("with GC pauses, " + trouble);
  }
}

bool Measurement::further_seeds(const std::vector<Contender*>& contenders, size_t count, double within) {
  std::vector<std::pair<Reference*, size_t>> references;  // each with the number of seeds that it had
  std::vector<size_t> had;
  for (Contender* contender : contenders) {
    Reference* const reference = contender->reference.get();
    if (std::ranges::none_of(references, [&](const auto& known) { return known.first == reference; }))
      references.emplace_back(reference, reference->worlds.size());
    reference->worlds.resize(std::max(count, reference->worlds.size()));
    had.push_back(contender->sample.capacity.size());
    contender->sample.capacity.resize(std::max(count, had.back()));
  }
  std::vector<Experiment> experiments;
  for (size_t number = 0; number < count; ++number) {
    for (const auto& [reference, known] : references)
      if (number >= known) experiments.push_back(baseline(*reference, number));
    for (size_t i = 0; i < contenders.size(); ++i)
      if (number >= had[i]) experiments.push_back(saturated(*contenders[i], number));
  }
  bool finished = laboratory_.run(
      fmt::format("measuring checkpoints of {} with {} seeds", candidates_text(contenders.size()), count),
      std::move(experiments), within);
  // A seed counts where both the world with checkpoints and the one without are known.
  for (const auto& [reference, known] : references) {
    reference->worlds.resize(std::max(untroubled(reference->worlds), known));
    reference->capacity = capacities(reference->worlds);
  }
  for (size_t i = 0; i < contenders.size(); ++i) {
    std::vector<CapacityObservation>& capacity = contenders[i]->sample.capacity;
    capacity.resize(std::max(std::min(untroubled(capacity), contenders[i]->reference->worlds.size()), had[i]));
    finished &= capacity.size() >= count;
  }
  return finished;
}

bool Measurement::enlarge(const std::vector<Contender*>& contenders, SampleSize size, double within) {
  const auto smaller = [&](size_t SampleSize::*part) {
    std::vector<Contender*> some;
    std::ranges::copy_if(contenders, std::back_inserter(some),
                         [&](const Contender* one) { return one->size().*part < size.*part; });
    return some;
  };
  const std::vector<Contender*> few_seeds = smaller(&SampleSize::seeds);
  if (!few_seeds.empty() && !further_seeds(few_seeds, size.seeds, within)) return false;
  const std::vector<Contender*> few_cycles = smaller(&SampleSize::cycles);
  return few_cycles.empty() || cycles(few_cycles, size.cycles, within);
}

bool Measurement::cycles(std::vector<Contender*> contenders, size_t count, double within) {
  std::vector<size_t> had;
  for (Contender* contender : contenders) {
    had.push_back(contender->sample.cycles.size());
    contender->sample.cycles.resize(std::max(count, had.back()));
  }
  // Number by number, so that an interruption leaves every contender with as many.
  std::vector<Experiment> experiments;
  for (size_t number = 0; number < count; ++number)
    for (size_t i = 0; i < contenders.size(); ++i)
      if (number >= had[i]) experiments.push_back(cycle(*contenders[i], number));
  const bool finished =
      laboratory_.run(fmt::format("simulating {} failures for {}", count, candidates_text(contenders.size())),
                      std::move(experiments), within);
  for (size_t i = 0; i < contenders.size(); ++i) {
    Contender& contender = *contenders[i];
    const size_t have = simulated(contender.sample.cycles);
    contender.sample.cycles.resize(have < kFewestInPairs ? had[i] : have);
    if (contender.sample.cycles.empty() && count > 0) {
      contender.leave_unmeasured("its failures were simulated");
      continue;
    }
    std::string trouble = first_trouble(contender.sample.cycles);
    if (trouble.empty()) trouble = data_loss_risk(contender);
    if (!trouble.empty()) contender.give_up(std::move(trouble));
  }
  return finished;
}

}  // namespace wavetank::tuning
