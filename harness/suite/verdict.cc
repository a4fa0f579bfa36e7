// Folding a scenario's runs into what can be said of them together.
#include "harness/suite/verdict.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <optional>

#include "base/counted.h"
#include "base/ranges.h"
#include "harness/accounting.h"
#include "harness/reader/real_section.h"
#include "harness/reader/review.h"
#include "harness/reader/vocabulary.h"
#include "harness/reader/without_effect.h"
#include "harness/run/accounting_check.h"
#include "harness/suite/doubts.h"
#include "harness/suite/failure_model.h"
#include "harness/suite/order_statistics.h"
#include "harness/suite/phases_tried.h"
#include "harness/suite/recovery_sample.h"
#include "harness/suite/seed_plan.h"
#include "harness/suite/subject.h"
#include "harness/worst_times.h"
#include "wavetank/system.h"

namespace wavetank::harness {
namespace {

using Runs = std::vector<const RunResult*>;

std::vector<InvariantTally> tally_invariants(const ScenarioResult& asked, const Runs& runs) {
  std::vector<InvariantTally> tallies;
  const auto tally_of = [&](const std::string& name) -> InvariantTally& {
    const auto found = ranges::find(tallies, name, &InvariantTally::invariant);
    if (found != tallies.end()) return *found;
    tallies.emplace_back().invariant = name;
    return tallies.back();
  };
  for (const RunResult* run : runs) {
    for (const faults::Finding& finding : run->findings) {
      InvariantTally& tally = tally_of(finding.invariant);
      tally.sentence = finding.sentence;
      tally.held += finding.verdict == faults::Verdict::kHolds;
      tally.violated += finding.verdict == faults::Verdict::kViolated;
      tally.not_exercised += finding.verdict == faults::Verdict::kNotExercised;
      tally.waived += finding.verdict == faults::Verdict::kWaived;
    }
  }
  for (const InvariantTally& invariant : asked.invariants) {
    if (!invariant.required && !invariant.expected_violated) continue;
    InvariantTally& tally = tally_of(invariant.invariant);
    tally.required = invariant.required;
    tally.expected_violated = invariant.expected_violated;
  }
  return tallies;
}

/// A periodic fault is many in a run: "F3" has done what "F3#1", "F3#2" did.
bool belongs_to(std::string_view entry, std::string_view fault) {
  return entry.starts_with(fault) && (entry.size() == fault.size() || entry[fault.size()] == '#');
}

std::vector<FaultTally> tally_faults(const ScenarioResult& asked, const Runs& runs, bool complete) {
  std::vector<FaultTally> tallies;
  for (const FaultTally& fault : asked.faults) {
    FaultTally& tally = tallies.emplace_back();
    tally.id = fault.id;
    tally.kind = fault.kind;
    tally.must_touch = fault.must_touch;
    uint64_t alive = 0;
    for (const RunResult* run : runs) {
      uint64_t touched = 0;
      bool started = false;
      for (const faults::LedgerEntry& entry : run->ledger) {
        if (!belongs_to(entry.id, fault.id)) continue;
        touched += entry.touched;
        started |= entry.started;
      }
      alive += !has_no_result(run->outcome);
      tally.runs_started += started;
      tally.runs_touched += touched > 0;
      tally.touched += touched;
    }
    tally.vacuous = fault.must_touch && complete && alive > 0 && tally.runs_touched == 0;
  }
  return tallies;
}

/// Such a run counts as a recovery that took no time.
bool was_hit_without_delay(const RunResult* run) {
  const auto finding = ranges::find(run->findings, "recovery-time", &faults::Finding::invariant);
  return run->episodes.empty() && finding != run->findings.end() && finding->verdict == faults::Verdict::kHolds;
}

bool has_understated_recovery(const RunResult* run) {
  return ranges::any_of(run->episodes, &faults::Recovery::understated);
}

/// Whether a difference may have caused each recovery that exceeds `limit`.
bool are_excused_beyond(Duration limit, const Runs& runs) {
  return ranges::all_of(runs, [&](const RunResult* run) {
    const bool within = longest_recovery(*run) <= limit && ranges::none_of(run->episodes, &faults::Recovery::censored);
    return within || ranges::any_of(run->differences, &ReachedDifference::excuses);
  });
}

/// The ending of a sentence about a limit on a time, for real runs that could not measure it; otherwise "".
std::string why_unmeasured(const Runs& runs) {
  const bool unmeasured = ranges::all_of(runs, [](const RunResult* run) { return run->real && !run->consumer; });
  return unmeasured ? ": no result could be matched with its input, so its times were not measured (see the caveats)"
                    : "";
}

/// Why no run had anything to recover from, and how to change that.
std::string why_no_recovery(const Runs& runs) {
  if (std::string unmeasured = why_unmeasured(runs); !unmeasured.empty()) return unmeasured;
  for (const RunResult* run : runs)
    for (const faults::LedgerEntry& entry : run->ledger)
      if (entry.idle && entry.touched > 0)
        return fmt::format(
            ": fault {} hit a worker without a task; the target `any 1 of owner-of(*)` always picks a busy one",
            entry.id);
  return ": there was nothing to recover from; add a fault that affects the job, or remove `expect.recovery_time`";
}

/// The estimate of a quantile that `runs` leave open, and the option that would decide it.
std::string open_quantile_summary(const LimitVerdict& limit, const RecoveryStatistics& recovery, const Runs& runs) {
  const auto quantile = ranges::find(recovery.quantiles, limit.percent, &RecoveryQuantile::percent);
  const std::string estimate =
      quantile == recovery.quantiles.end() ? "0 s" : (quantile->unbounded ? "over " : "") + for_people(quantile->value);
  return fmt::format("is estimated at {} (limit {}) from {}, too few for 95 % confidence; use --seeds {}", estimate,
                     for_people(limit.limit), counted(runs.size(), "run"), seeds_to_decide(limit, runs.size()));
}

std::vector<LimitVerdict> judge_limits(const ScenarioResult& result, const RecoverySample& sample, const Runs& runs) {
  using Kind = LimitVerdict::Kind;
  const uint64_t have = sample.independent() + static_cast<uint64_t>(ranges::count_if(runs, was_hit_without_delay));
  std::vector<LimitVerdict> verdicts;
  for (const LimitVerdict& asked : result.limits) {
    LimitVerdict& limit =
        verdicts.emplace_back(judge_limit(asked.percent, asked.limit, have, sample.independent_over(asked.limit)));
    const auto conclude = [&](Kind verdict, std::string summary) {
      limit.verdict = verdict;
      limit.summary = std::move(summary);
    };
    if (runs.front()->real && runs.front()->real->deterministic)
      conclude(Kind::kInconclusive, "cannot be judged in virtual time");
    else if (ranges::any_of(runs, has_understated_recovery))
      conclude(Kind::kInconclusive, "cannot be judged, because a recovery is only a lower bound");
    else if (limit.verdict == Kind::kViolated && are_excused_beyond(asked.limit, runs))
      conclude(Kind::kInconclusive, "exceeds its limit, perhaps only because of a difference from the real system");
    else if (have == 0 && result.usual_failure && !result.usual_failure->is_own())
      conclude(Kind::kHolds, "holds: there was nothing to recover from");
    else if (have == 0)
      conclude(Kind::kInconclusive, "was never exercised" + why_no_recovery(runs));
    else if (limit.verdict == Kind::kInconclusive)
      limit.summary = open_quantile_summary(limit, result.recovery, runs);
  }
  return verdicts;
}

/// Why a check that the scenario asks for never held and was never violated; "" if that leaves no question open.
std::string why_unchecked(const ScenarioResult& result, const InvariantTally& tally, const Runs& runs) {
  std::string waiver;
  for (const RunResult* run : runs) {
    const auto finding = ranges::find(run->findings, tally.invariant, &faults::Finding::invariant);
    if (finding == run->findings.end() || finding->verdict != faults::Verdict::kWaived) continue;
    // The output of a job that is expected never to finish cannot be checked in full.
    if (ranges::contains(result.expected_violations, "convergence")) return {};
    if (waiver.empty() && !finding->waivers.empty()) waiver = finding->waivers.front().text;
  }
  if (tally.waived > 0) return fmt::format("{} was waived ({})", tally.invariant, waiver);
  if (result.no_delivery_expected && ranges::contains(result.guarantees, tally.invariant)) return {};
  std::string reason;
  if (tally.invariant == "recovery-time") reason = why_no_recovery(runs);
  if (tally.invariant == kAccountingCheck.name) reason = ": the system does not account for its input";
  if (tally.invariant == "convergence") reason = ": the system does not say when it is healthy (Instance::status)";
  const bool of_output = tally.invariant == "latency" || tally.invariant == "output-gap";
  if (of_output) reason = why_unmeasured(runs);
  if (of_output && tally.not_exercised > 0 && reason.empty())
    reason = ": no result was due while input arrived; a filter may drop all records, or a window outlast the input";
  return fmt::format("{} was never exercised{}", tally.invariant, reason);
}

/// An exploration or a shard with so many runs has had the chance to exercise each invariant.
constexpr size_t kEnoughRunsForChecks = 10;

/// A system that does not say which invariants are required passes only if one of its own was judged, and none was
/// waived wherever it applied. An invariant may still have had nothing to examine.
std::vector<Reason> unchecked_own_invariants(const ScenarioResult& result, const Runs& runs) {
  if (ranges::any_of(runs, [](const RunResult* run) { return run->counts.of_records; })) return {};
  std::vector<Reason> questions;
  bool any_own = false;
  bool own_judged = false;
  bool any_judged = false;
  for (const InvariantTally& tally : result.invariants) {
    const bool judged = tally.held + tally.violated > 0;
    any_judged |= judged;
    if (ranges::count(standard_invariants(), tally.invariant, &InvariantName::name) != 0) continue;
    any_own = true;
    own_judged |= judged;
    const bool excused = ranges::contains(result.guarantees, tally.invariant) && !result.expected_violations.empty();
    if (!judged && tally.waived > 0 && !excused)
      questions.push_back(
          {Reason::Kind::kWaived, tally.invariant,
           fmt::format("{} was waived and never held in any run (--verbose gives the reason)", tally.invariant)});
  }
  if (questions.empty() && !(any_own ? own_judged : any_judged))
    questions.push_back({Reason::Kind::kNotExercised, "", "none of the system's invariants was exercised in any run"});
  return questions;
}

/// The checks that never got the verdict which the scenario asks for.
std::vector<Reason> reasons_of_checks(const ScenarioResult& result, const Runs& runs, bool complete) {
  std::vector<Reason> reasons;
  for (const InvariantTally& tally : result.invariants) {
    if (!complete) break;
    if (tally.expected_violated && tally.violated == 0)
      reasons.push_back(
          {.kind = Reason::Kind::kNotViolated,
           .id = tally.invariant,
           .text = fmt::format("{} is listed in `expect.violated`, but no run violated it", tally.invariant),
           .fails = true});
    else if (tally.required && tally.held + tally.violated == 0)
      if (std::string question = why_unchecked(result, tally, runs); !question.empty())
        reasons.push_back({tally.waived > 0 ? Reason::Kind::kWaived : Reason::Kind::kNotExercised, tally.invariant,
                           std::move(question)});
  }
  const bool has_question = !ranges::all_of(reasons, &Reason::fails);
  if (!has_question && result.failing == 0 && (complete || runs.size() >= kEnoughRunsForChecks))
    std::ranges::move(unchecked_own_invariants(result, runs), std::back_inserter(reasons));
  return reasons;
}

/// The verdicts over all runs together, failures first.
std::vector<Reason> reasons_over_runs(const ScenarioResult& result, const Runs& runs, bool complete) {
  std::vector<Reason> reasons = reasons_of_checks(result, runs, complete);
  for (const LimitVerdict& limit : result.limits) {
    const bool exceeded = limit.verdict == LimitVerdict::Kind::kViolated;
    if (exceeded || limit.verdict == LimitVerdict::Kind::kInconclusive)
      reasons.push_back({.kind = exceeded ? Reason::Kind::kLimitExceeded : Reason::Kind::kLimitUndecided,
                         .id = fmt::format("expect.recovery_time.p{}", limit.percent),
                         .text = fmt::format("recovery p{} {}", limit.percent, limit.summary),
                         .fails = exceeded});
  }
  for (const FaultTally& fault : result.faults)
    if (fault.vacuous)
      reasons.push_back({Reason::Kind::kFaultWithoutEffect, fault.id,
                         fmt::format("fault {} ({}) had no effect in any run", fault.id, fault.kind)});
  for (const Hazard& hazard : result.subject.named_hazards)
    if (hazard.triggered && !hazard.accepted)
      reasons.push_back({.kind = Reason::Kind::kHazard,
                         .id = hazard.name,
                         .text = fmt::format("{} {} To accept this, set `expect: {{accept: [{}]}}`.", hazard.text,
                                             hazard.remedy, hazard.name),
                         .fails = !hazard.assumed});
  std::stable_partition(reasons.begin(), reasons.end(), [](const Reason& reason) { return reason.fails; });
  return reasons;
}

/// What the rules on drops, undelivered input and waived guarantees need to know of the scenario.
void ask_of_accounting(const Scenario& scenario, const SystemExpectations& own, ScenarioResult& asked) {
  const AccountingLimits& limits = scenario.expect.accounting;
  asked.limited_counts = limit_texts(limits);
  std::ranges::move(limit_texts(own.limits), std::back_inserter(asked.limited_counts));
  asked.late_expected = limits.late || own.limits.late;
  asked.no_delivery_expected = own.no_delivery_expected || (limits.delivered && limits.delivered->contains(0));
  asked.guarantees = own.guarantees;
  if (scenario.system.get() == nullptr) return;
  for (const InvariantName& invariant : scenario.system.kind().invariants)
    if (invariant.guarantee) asked.guarantees.emplace_back(invariant.name);
}

void add_counters(const std::vector<Details::Counter>& counters, ScenarioResult& result) {
  for (const Details::Counter& counter : counters) {
    auto sum = ranges::find(result.counters, counter.name, &Details::Counter::name);
    if (sum == result.counters.end()) sum = result.counters.insert(sum, {counter.name});
    sum->value += counter.value;
  }
}

void add_differences(const std::vector<ReachedDifference>& differences, ScenarioResult& result) {
  for (const ReachedDifference& difference : differences)
    if (ranges::count(result.differences, difference.name, &ReachedDifference::name) == 0)
      result.differences.push_back(difference);
}

void add_run_figures(const RunResult& run, ScenarioResult& result) {
  if (run.consumer) add_consumer(*run.consumer, result.consumer ? *result.consumer : result.consumer.emplace());
  if (run.accounting)
    add_accounting(*run.accounting, result.accounting ? *result.accounting : result.accounting.emplace());
  for (const Caveat& caveat : run.caveats) add_caveat(result, caveat);
  add_differences(run.differences, result);
}

std::optional<StatedFailures> stated_failures(const Scenario& scenario) {
  const FailureModel model(scenario);
  if (model.never()) return std::nullopt;
  return StatedFailures{.every = {std::llround(model.mtbf() * 1e9)}, .words = model.rate_in_words()};
}

}  // namespace

ScenarioResult asked_of(const Scenario& scenario) {
  ScenarioResult asked;
  asked.name = scenario.name;
  if (scenario.system.get() != nullptr) asked.system = scenario.system.kind().name;
  asked.path = scenario.path;
  asked.summary = scenario.summary;
  asked.without_effect = without_effect(scenario);
  asked.subject = subject_of(scenario);
  asked.text = without_env_values(scenario.text);
  asked.usual_failure = scenario.usual_failure;
  asked.restart_fit = scenario.restart_fit;
  asked.linked_settings = scenario.linked_settings;
  asked.expected_violations = scenario.expect.violated;
  asked.stated_failures = stated_failures(scenario);
  const ReviewExtension* const review = review_extension_of(scenario);
  SystemExpectations own = review != nullptr ? review->expectations() : SystemExpectations();
  ask_of_accounting(scenario, own, asked);
  if (scenario.expect.accounting != AccountingLimits{}) own.required_invariants.emplace_back(kAccountingCheck.name);
  // A usual failure that leaves nothing to recover from meets the limit.
  const bool has_own_faults = !scenario.usual_failure || scenario.usual_failure->is_own();
  if ((scenario.expect.recovery_time.max || scenario.expect.recovery_time.calm) && has_own_faults)
    own.required_invariants.emplace_back("recovery-time");
  if (ranges::contains(scenario.stated, "expect.converge_within")) own.required_invariants.emplace_back("convergence");
  for (const std::string& name : own.required_invariants) {
    InvariantTally& invariant = asked.invariants.emplace_back();
    invariant.invariant = name;
    invariant.required = true;
    invariant.expected_violated = ranges::contains(scenario.expect.violated, name);
  }
  for (const std::string& name : scenario.expect.violated) {
    if (ranges::find(asked.invariants, name, &InvariantTally::invariant) != asked.invariants.end()) continue;
    InvariantTally& invariant = asked.invariants.emplace_back();
    invariant.invariant = name;
    invariant.expected_violated = true;
  }
  for (const faults::Fault& fault : scenario.faults.faults) {
    FaultTally& tally = asked.faults.emplace_back();
    tally.id = fault.id;
    tally.kind = fault.kind;
    tally.must_touch = fault.must_touch;
  }
  // A limit that is meant to be broken is not held against the scenario.
  if (ranges::contains(scenario.expect.violated, "recovery-time")) return asked;
  const RecoveryLimits& limits = scenario.expect.recovery_time;
  asked.recovery_limit = limits.max;
  // A reproducer asks about one run, which is no sample.
  if (!scenario.reproduces.build.empty()) return asked;
  for (const auto& [percent, limit] : {std::pair{50u, limits.p50}, {90u, limits.p90}, {99u, limits.p99}})
    if (limit) asked.limits.push_back({.percent = percent, .limit = *limit});
  return asked;
}

ScenarioResult judge(const ScenarioResult& asked, const Runs& runs, bool complete) {
  ScenarioResult result;
  result.name = asked.name;
  result.model = asked.model;
  result.linked_settings = asked.linked_settings;
  result.gated_settings = asked.gated_settings;
  result.linked_keys = asked.linked_keys;
  result.accepted = asked.accepted;
  result.system = asked.system;
  result.path = asked.path;
  result.summary = asked.summary;
  result.without_effect = asked.without_effect;
  result.expected_violations = asked.expected_violations;
  result.invariants = asked.invariants;
  result.faults = asked.faults;
  result.limits = asked.limits;
  result.recovery_limit = asked.recovery_limit;
  result.stated_failures = asked.stated_failures;
  result.subject = asked.subject;
  result.text = asked.text;
  result.late_expected = asked.late_expected;
  result.limited_counts = asked.limited_counts;
  result.no_delivery_expected = asked.no_delivery_expected;
  result.guarantees = asked.guarantees;
  result.searched = asked.searched;
  result.automatic_seeds = asked.automatic_seeds;
  if (runs.size() < asked.folded_runs) result.folded_runs = asked.folded_runs;
  result.usual_failure = asked.usual_failure;
  result.restart_fit = asked.restart_fit;
  result.assumptions = asked.assumptions;
  result.phase_runs = asked.phase_runs;
  // The margin of one shard says nothing of the seeds of another.
  if (asked.runs == runs.size()) result.margin = asked.margin;
  if (!result.searched) result.phases_tried = phases_tried(runs);
  result.runs = runs.size();
  result.complete = complete;
  for (const RunResult* run : runs) add_counters(run->details.counters, result);
  if (runs.empty()) return result;
  for (const RunResult* run : runs)
    if (is_failure(*run, asked.expected_violations)) result.failing_seeds.push_back(run->seed);
  result.failing = result.failing_seeds.size();
  for (const RunResult* run : runs) add_run_figures(*run, result);
  result.invariants = tally_invariants(asked, runs);
  result.faults = tally_faults(asked, runs, complete);
  RecoverySample sample;
  for (const RunResult* run : runs) sample.add(*run);
  result.recovery = sample.statistics();
  result.limits = judge_limits(result, sample, runs);
  for (Reason& reason : reasons_over_runs(result, runs, complete)) result.reasons.push_back(std::move(reason));
  for (std::string& failure : phase_failures(runs))
    result.reasons.push_back({.kind = Reason::Kind::kOtherPhase, .text = std::move(failure), .fails = true});
  result.failed_over_suite = ranges::any_of(result.reasons, &Reason::fails);
  // The runs do not show what a search has changed in the scenario, so merged shards keep these doubts.
  for (const Reason& doubt : asked.reasons)
    if (result.searched && (doubt.kind == Reason::Kind::kSearch || doubt.kind == Reason::Kind::kNothingDelivered))
      result.reasons.push_back(doubt);
  if (result.failing == 0 && !result.searched)
    for (Reason& doubt : doubts_about(result, runs)) result.reasons.push_back(std::move(doubt));
  using Conclusion = ScenarioResult::Conclusion;
  result.conclusion = Conclusion::kPassed;
  if (!result.reasons.empty()) result.conclusion = Conclusion::kInconclusive;
  if (result.failing > 0 || result.failed_over_suite) result.conclusion = Conclusion::kFailed;
  return result;
}

void add_passing_runs(const ScenarioResult& more, ScenarioResult& result) {
  result.runs += more.runs;
  for (const InvariantTally& tally : more.invariants) {
    auto sum = ranges::find(result.invariants, tally.invariant, &InvariantTally::invariant);
    if (sum == result.invariants.end()) sum = result.invariants.insert(sum, {tally.invariant, tally.sentence});
    sum->held += tally.held;
    sum->not_exercised += tally.not_exercised;
    sum->waived += tally.waived;
  }
  add_counters(more.counters, result);
  if (more.consumer) add_consumer(*more.consumer, result.consumer ? *result.consumer : result.consumer.emplace());
  if (more.accounting)
    add_accounting(*more.accounting, result.accounting ? *result.accounting : result.accounting.emplace());
  add_differences(more.differences, result);
  // Many caveats contain a count, so their number has no other bound.
  constexpr size_t kMostCaveats = 500;
  for (const Caveat& caveat : more.caveats)
    if (result.caveats.size() < kMostCaveats) add_caveat(result, caveat);
}

}  // namespace wavetank::harness
