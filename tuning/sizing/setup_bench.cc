// Screening with short simulations, and confirmation with plain runs.
#include "tuning/sizing/setup_bench.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "scenarios/suite/order_statistics.h"
#include "scenarios/text/reader.h"
#include "systems/barrier/text/lints.h"
#include "systems/built_in.h"
#include "tuning/safety.h"
#include "tuning/sizing/setup_settings.h"

namespace wavetank::tuning {
namespace {

constexpr size_t kConfirmationRuns = 32;
constexpr size_t kConfirmationBatch = 8;
/// A confirmation may grow to this multiple of the runs that its quantile needs at best.
constexpr uint64_t kMostConfirmationGrowth = 3;
/// Channel buffers hide a slight overload from the sources, so two runs are this many times as long.
constexpr int64_t kLongRunStretch = 8;
constexpr size_t kOwnFaultRuns = 4;

/// The experiment that stores what `simulate` returns in `into`; if the child dies, how it died.
template <class T>
Experiment setup_experiment(const scenarios::Scenario& scenario, std::string question, std::function<T()> simulate,
                            T& into) {
  return {&scenario, std::move(question), [simulate = std::move(simulate)] { return encode(simulate()); },
          [&into](const scenarios::ChildEnding& ending) {
            Result<T> seen = decode<T>(ending.answer);
            if (ending.answered && seen)
              into = std::move(*seen);
            else
              into.trouble = "a simulation failed: " + ending.trouble.substr(0, ending.trouble.find('\n'));
          }};
}

Duration from_seconds(double seconds) { return Duration{std::isfinite(seconds) ? std::llround(seconds * 1e9) : 0}; }

/// How much input a plain run needs after its failure, in most cases.
Duration expected_recovery(const SetupSample& sample) {
  const double median = sample.values()[metric_place("recovery_time.p50")];
  return std::isnan(median) ? 1_min : from_seconds(1.5 * median) + 10_s;
}

bool is_one_worker_failure(const std::vector<faults::Fault>& plan) {
  if (plan.size() != 1) return false;
  const faults::Fault& fault = plan.front();
  if ((fault.kind != "kill" && fault.kind != "power_off") || !fault.lasting || fault.arguments.size() != 1 ||
      fault.arguments.front().values.size() != 1 || fault.trigger.kind == faults::Trigger::Kind::kPeriod)
    return false;
  const std::string& nodes = fault.arguments.front().values.front();
  const bool named = nodes.starts_with("worker-") && nodes.find_first_not_of("0123456789", 7) == std::string::npos;
  return named || nodes == "any 1 of workers" || nodes.starts_with("any 1 of owner-of(");
}

/// Keeps only what judges the engine. The user's limits replace those of `expect`, and the setup replaces `rescale`.
void keep_only_guarantee(const scenarios::Scenario& base, scenarios::Scenario& scenario) {
  pipeline::expected_output(scenario).guarantee = pipeline::expected_output(base).guarantee;
  scenario.expect.converge_within = std::max(base.expect.converge_within, 10_min);
}

}  // namespace

scenarios::FailureSpec sized_failures(const scenarios::Scenario& scenario) {
  scenarios::FailureSpec failures = scenario.failures;
  if (failures.mtbf > 0_s || !is_one_worker_failure(scenario.faults.faults)) return failures;
  const faults::Fault& fault = scenario.faults.faults.front();
  failures.kinds = {};
  (fault.kind == "kill" ? failures.kinds.kill : failures.kinds.power_off) = Probability::always();
  failures.restart_after = *fault.lasting;
  return failures;
}

bool uses_own_faults(const scenarios::Scenario& scenario) {
  const std::vector<faults::Fault>& plan = scenario.faults.faults;
  return scenario.failures.mtbf == 0_s && !plan.empty() && !is_one_worker_failure(plan);
}

SetupSample SetupBench::read(std::vector<std::string> settings, bool own_faults) const {
  const auto read_with = [&](const std::vector<std::string>& chosen) {
    std::vector<std::string> all = options_.settings;
    all.emplace_back("expect={}");
    if (!own_faults) all.emplace_back("faults=[]");
    if (!pipeline::pipeline_of(plan_.base).rescale.empty()) all.emplace_back("rescale=[]");
    all.insert(all.end(), chosen.begin(), chosen.end());
    return systems::read_scenario(plan_.base.path, all);
  };
  scenarios::ReadResult result = read_with(settings);
  // Keyed state must stay in one copy.
  if (!result.scenario && !settings.empty() && settings.front().starts_with("copies.count=")) {
    settings.insert(settings.begin() + 1, "copies.balance=by_key");
    result = read_with(settings);
  }
  SetupSample sample;
  sample.settings = std::move(settings);
  if (!result.scenario) {
    sample.trouble = result.problems.front().message;
    return sample;
  }
  keep_only_guarantee(plan_.base, *result.scenario);
  result.scenario->failures = sized_failures(plan_.base);
  engine::EngineConfig& engine = pipeline::engine_of(*result.scenario);
  if (const Duration needed = whole_minutes(barrier::longest_transaction(engine));
      engine.transaction_timeout < barrier::longest_transaction(engine) && !plan_.transactions_bounded) {
    engine.transaction_timeout = needed;
    sample.settings.push_back("engine.transaction_timeout=" + format_option(needed));
  }
  sample.scenario = std::move(result.scenario);
  return sample;
}

SetupSample& SetupBench::sample_for(const std::vector<std::string>& settings) {
  const auto known = samples_.find(settings);
  if (known != samples_.end()) return known->second;
  return samples_.emplace(settings, read(settings, uses_own_faults(plan_.base))).first->second;
}

SetupSample& SetupBench::variant_of(const SetupSample& sample,
                                    const std::function<void(scenarios::Scenario&)>& change) {
  SetupSample& variant = variants_.emplace_back();
  variant.settings = sample.settings;
  change(variant.scenario.emplace(*sample.scenario));
  return variant;
}

Design SetupBench::fresh_design() {
  return Design(Random(options_.seed).child("confirmation").child(fresh_designs_++).seed());
}

CycleQuestion SetupBench::question_for(const SetupSample& sample, const Design& design, size_t number) const {
  const scenarios::Scenario& scenario = *sample.scenario;
  const engine::EngineConfig& engine = pipeline::engine_of(scenario);
  CycleQuestion question;
  Duration usual_checkpoint;
  for (const FaultFreeObservation& seen : sample.fault_free) {
    usual_checkpoint = std::max(usual_checkpoint, Duration{seen.checkpoint_p50_ns});
    question.checkpoint = std::max(question.checkpoint, Duration{seen.checkpoint_max_ns});
    question.usual_lag = std::max(question.usual_lag, seen.lag_max);
    question.mean_lag = std::max(question.mean_lag, seen.lag_mean);
  }
  question.cycle = std::max(engine.checkpoint.interval,
                            usual_checkpoint / int64_t{engine.checkpoint.max_concurrent} + engine.checkpoint.min_pause);
  question.first_warm = static_cast<uint64_t>(fill_time(scenario) / question.cycle) + 2;
  question.lasting = scenario.failures.restart_after;
  question.patience =
      4 * (question.lasting + engine.heartbeat.timeout + question.cycle + 2 * question.checkpoint + 1_min);
  for (const Limit& limit : plan_.limits)
    if (limit.larger().constant() && limit.smaller().unit() == Unit::kSeconds)
      question.patience = std::max(question.patience, from_seconds(2 * std::min(*limit.larger().constant(), 7200.0)));
  if (!scenario.faults.faults.empty()) return question;
  const scenarios::FailureModel model(scenario);
  const scenarios::FailurePoint point = design.failure(number);
  question.window_phase = point.window;
  question.phase = model.never() ? point.phase : model.phase(point.phase, static_cast<double>(question.cycle.ns) / 1e9);
  question.victim = point.victim;
  question.eligible = model.nodes();
  question.failures = model.draw(point, design.cycle_seed(number), !model.never(), question.patience);
  return question;
}

bool SetupBench::add_fault_free(SetupSample& sample, const Design& design, size_t count, int64_t stretch) {
  const size_t had = sample.fault_free.size();
  if (had >= count) return true;
  sample.fault_free.resize(count);
  const scenarios::Scenario& scenario = *sample.scenario;
  std::vector<Experiment> experiments;
  for (size_t number = had; number < count; ++number) {
    const uint64_t seed = design.steady_seed(number);
    const double phase = design.window_phase(number);
    experiments.push_back(setup_experiment<FaultFreeObservation>(
        scenario, fmt::format("fault-free {} {} {}", seed, phase, stretch),
        [&scenario, seed, phase, stretch] { return run_fault_free(scenario, seed, phase, stretch); },
        sample.fault_free[number]));
  }
  if (laboratory_.run("", std::move(experiments), within_) && !laboratory_.interrupted()) return true;
  sample.fault_free.resize(had);
  return false;
}

bool SetupBench::add_failures(SetupSample& sample, const Design& design, size_t count, Duration expected) {
  const size_t had = sample.failures.size();
  if (had >= count) return true;
  const scenarios::Scenario& scenario = *sample.scenario;
  // A probe follows one job through failures of the model.
  if (expected == 0_s && (!scenario.faults.faults.empty() || setup_of(scenario).size.copies > 1))
    expected = expected_recovery(sample);
  sample.failures.resize(count);
  std::vector<Experiment> experiments;
  for (size_t number = had; number < count; ++number) {
    const uint64_t seed = design.cycle_seed(number);
    CycleQuestion question = question_for(sample, design, number);
    // The failure of a worker without tasks is not a recovery.
    if (expected > 0_s && !question.failures.empty() &&
        question.failures.front().node.find("worker") != std::string::npos)
      question.failures.front().node = "any 1 of owner-of(*)";
    const auto simulate = [&scenario, seed, question, expected] {
      return expected > 0_s ? run_with_failure(scenario, seed, question, expected)
                            : observe_cycle(scenario, seed, question);
    };
    experiments.push_back(setup_experiment<CycleObservation>(
        scenario,
        fmt::format("sizing {} {} {} {} {} {}", seed, expected.ns, question.patience.ns, question.cycle.ns,
                    question.checkpoint.ns, question.usual_lag),
        simulate, sample.failures[number]));
  }
  if (!laboratory_.run("", std::move(experiments), within_) || laboratory_.interrupted()) {
    sample.failures.resize(had);
    return false;
  }
  const engine::EngineConfig& engine = pipeline::engine_of(scenario);
  const Duration downtime{std::ranges::max(sample.failures, {}, &CycleObservation::outage_ns).outage_ns};
  if (plan_.transactions_bounded) sample.trouble = data_loss_risk(engine, downtime);
  return true;
}

bool SetupBench::screen(SetupSample& sample) {
  if (sample.screened || !sample.scenario) return true;
  for (const size_t count : {2, 4})
    if ((count == 2 || sample.score(plan_.limits).tier <= SetupScore::kMissed) &&
        !add_fault_free(sample, design_, count))
      return false;
  for (const size_t count : {2, 8, 16}) {
    // One long recovery does not decide a quantile. Only overlapping failures make it much longer than the others.
    SetupSample rest = sample;
    const auto longest = std::ranges::max_element(rest.failures, {}, &CycleObservation::recovery_ns);
    const bool overlapping = longest != rest.failures.end() && longest->failures > 1;
    if (longest != rest.failures.end()) rest.failures.erase(longest);
    if (!sample.obstacle().empty() || !rest.score(plan_.limits).met()) break;
    if (count == 16 && (!overlapping || sample.score(plan_.limits).met())) break;
    if (!add_failures(sample, design_, count, 0_s)) return false;
  }
  sample.screened = true;
  return true;
}

bool SetupBench::measure(SetupSample& sample, size_t failures) {
  if (!sample.scenario) return true;
  for (const size_t count : {2, 4})
    if (sample.obstacle().empty() && !add_fault_free(sample, design_, count)) return false;
  return !sample.obstacle().empty() || add_failures(sample, design_, failures, 0_s);
}

/// 0 if so many recoveries exceed a limit on a quantile that no affordable number would confirm it.
size_t SetupBench::failures_needed(const SetupSample& sample) const {
  uint64_t needed = kConfirmationRuns;
  for (const Limit& limit : plan_.limits) {
    const std::optional<Limit::QuantileBound> bound = limit.quantile_bound();
    if (!bound) continue;
    const auto exceeds = [&](const CycleObservation& seen) {
      return seen.censored || seen.recovery_ns >= from_seconds(bound->seconds).ns;
    };
    const uint32_t percent = metric_kinds()[bound->metric].percent;
    const auto over = static_cast<uint64_t>(std::ranges::count_if(sample.failures, exceeds));
    if (over > 1 && 100 * over > (100 - percent) * sample.failures.size()) return 0;
    needed = std::max(needed, scenarios::sample_needed(percent, over));
    if (needed > kMostConfirmationGrowth * std::max<uint64_t>(scenarios::sample_needed(percent, 0), kConfirmationRuns))
      return 0;
  }
  return needed;
}

bool SetupBench::confirm_fault_free(SetupSample& fresh, const Design& design) {
  for (const size_t count : {kConfirmationBatch, kConfirmationRuns - 2})
    if (fresh.fault_free.empty() || fresh.score(plan_.limits).met())
      if (!add_fault_free(fresh, design, count)) return false;
  if (!fresh.score(plan_.limits).met()) return true;
  const auto most = [&](int64_t FaultFreeObservation::*member) {
    return std::ranges::max(fresh.fault_free, {}, member).*member;
  };
  const int64_t latency = most(&FaultFreeObservation::latency_p99_ns);
  const int64_t snapshot = most(&FaultFreeObservation::snapshot_max_ns);
  if (!add_fault_free(fresh, design, kConfirmationRuns, kLongRunStretch)) return false;
  // Growing state makes checkpoints longer, which delays output too but is no backlog.
  const int64_t explained = 2 * (most(&FaultFreeObservation::snapshot_max_ns) - snapshot);
  fresh.falls_behind = most(&FaultFreeObservation::latency_p99_ns) > latency + latency / 4 + explained + (2_s).ns;
  return true;
}

bool SetupBench::confirm(SetupSample& sample) {
  const Design design = fresh_design();
  const Duration expected = expected_recovery(sample);
  SetupSample& fresh = variant_of(sample, [](scenarios::Scenario&) {});
  if (!confirm_fault_free(fresh, design)) return false;
  size_t needed = fresh.score(plan_.limits).met() ? kConfirmationRuns : 0;
  while (fresh.failures.size() < needed && fresh.obstacle().empty()) {
    const size_t batch = std::max(kConfirmationBatch, fresh.failures.size() / 2);
    if (!add_failures(fresh, design, std::min(fresh.failures.size() + batch, needed), expected)) return false;
    needed = failures_needed(fresh);
  }
  const bool confirmed = needed > 0 && fresh.score(plan_.limits).met();
  sample.confirmation = confirmed ? SetupSample::Confirmation::kConfirmed : SetupSample::Confirmation::kFailed;
  sample.trouble = fresh.trouble;
  sample.falls_behind = fresh.falls_behind;
  sample.fault_free = fresh.fault_free;
  if (!fresh.failures.empty()) sample.failures = fresh.failures;
  return true;
}

SetupSample SetupBench::with_own_faults(const SetupSample& sample) {
  SetupSample& own = variants_.emplace_back(read(sample.settings, true));
  own.fault_free = sample.fault_free;
  if (own.scenario) add_failures(own, fresh_design(), kOwnFaultRuns, expected_recovery(sample));
  return own;
}

}  // namespace wavetank::tuning
