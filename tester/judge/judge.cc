// The checks are the simulation's own, as far as they need only what is visible from outside.
#include "tester/judge/judge.h"

#include <fmt/format.h>

#include <algorithm>
#include <cinttypes>
#include <cstdio>
#include <iterator>

#include "base/check.h"
#include "base/ranges.h"
#include "faults/judge.h"
#include "faults/recovery_outage.h"
#include "faults/waiver.h"
#include "harness/reader/review.h"
#include "harness/run/accounting_check.h"
#include "harness/run/assessment.h"
#include "harness/run/consumer_evidence.h"
#include "harness/run/standard_checks.h"
#include "harness/suite/verdict.h"
#include "tester/cause/fault_accounts.h"
#include "tester/cause/input_path.h"
#include "tester/cause/required_evidence.h"
#include "tester/host/host_access.h"
#include "tester/judge/account.h"
#include "tester/judge/causes.h"
#include "tester/judge/charts.h"
#include "tester/judge/client_facts.h"
#include "tester/judge/controls.h"
#include "tester/judge/review.h"
#include "tester/judge/strict.h"
#include "tester/judge/unknown_calls.h"
#include "tester/progress/exits.h"
#include "tester/real_keys.h"
#include "wavetank/system.h"

namespace wavetank::tester {
namespace {

/// The output is compared with the input topics, so only this check notices input that the brokers have lost.
Finding check_input_count(const Record& record) {
  Finding finding{"ingest", "The input topics hold as many records as were acknowledged."};
  uint64_t logged = 0;
  for (const std::string& topic : record.header.inputs) {
    const Stream* const stream = record.stream(topic, true);
    if (stream == nullptr || !stream->unreadable.empty()) return finding;
    logged += stream->records.size();
  }
  const auto acknowledged = static_cast<uint64_t>(ranges::count_if(
      record.input, [](const InputEntry& each) { return !each.request && each.acknowledged != Time::never(); }));
  finding.violations = finding.lost = acknowledged - std::min(acknowledged, logged);
  finding.verdict = finding.lost > 0 ? Verdict::kViolated : Verdict::kHolds;
  finding.summary = fmt::format("{} acknowledged, {} in the topics", acknowledged, logged);
  return finding;
}

/// With `complete` output, no consumer is still waiting, even if a worker has not returned.
void measure_times(const harness::Scenario& scenario, const TimedRun& timing, bool complete, harness::RunResult& run) {
  run.episodes = recoveries(timing);  // an unfinished one needs no times of results
  if (timing.sinks.empty()) return;
  run.consumer =
      consumer_view({timing.sinks, timing.ledger, timing.input_ended, timing.ended, timing.converged || complete});
  // A backlog has no rate at which it would have gone on.
  if (timing.input_ended > Time{})
    faults::censor_if_shortened(result_progress(timing.sinks, &ResultTimes::written),
                                {.observed_until = timing.ended, .input_ended = timing.input_ended},
                                scenario.expect.recovery_time.max, run.episodes);
}

void check_time_limits(const harness::Scenario& scenario, harness::RunResult& run, Duration slack = 0_s) {
  const harness::ReviewExtension* const review = harness::review_extension_of(scenario);
  CHECK(review != nullptr, "the system of a real run must state its limits");
  harness::SystemExpectations expect = review->expectations();
  for (std::optional<Duration>* limit :
       {&expect.output_gap, &expect.latency.p50, &expect.latency.p99, &expect.latency.max})
    if (*limit) **limit += slack;
  const harness::ConsumerEvidence consumer{
      run.consumer.value_or(faults::ConsumerView{}), {}, expect.output_gap, expect.latency};
  std::vector<NamedInvariant> limits;
  if (expect.output_gap) limits.push_back(harness::check_output_gap(consumer));
  if (expect.latency != faults::LatencyLimits{}) limits.push_back(harness::check_latency(consumer));
  std::ranges::move(faults::judge(limits, {}, {}), std::back_inserter(run.findings));
}

Finding check_real_recoveries(const harness::Scenario& scenario, const Record& record, const harness::RunResult& run) {
  std::vector<Interval> faulty;
  for (const TimeSpan& span : record.faults.disrupted) faulty.push_back({span.from, span.to});
  Finding finding = harness::check_recovery_time({.episodes = run.episodes,
                                                  .limits = scenario.expect.recovery_time,
                                                  .calm = {{run.episodes, Uptime(std::move(faulty))}}});
  finding.advice.clear();  // it is for the longest phase, which is not known
  if (record.first_fault() != Time::never() && run.episodes.empty()) {
    finding.verdict = run.consumer ? Verdict::kHolds : Verdict::kNotExercised;
    finding.summary = run.consumer ? "the output did not fall behind" : "not measured";
  }
  return finding;
}

/// A recovery that may be understated can still break a limit, but meets none.
void doubt_recovery_time(Finding& finding, harness::RunResult& run) {
  run.caveats.push_back(
      {harness::Caveat::Kind::kNotMeasured, "usual-delay",
       "The recovery time may be too short, because the run does not show the usual delay of its results. Inject the "
       "first fault later, and let the input outlast the recovery."});
  if (finding.verdict != Verdict::kHolds) return;
  finding.verdict = Verdict::kWaived;
  finding.waivers = {
      {.kind = Finding::Waiver::Kind::kLowerBound, .text = "the run does not show the usual delay of its results"}};
}

/// The limits on times that the run breaks by more than the supervisor's drawn stalls can explain.
std::vector<std::string> clearly_broken_limits(harness::Scenario scenario, const Record& record,
                                               const harness::RunResult& run) {
  constexpr Duration kDrawnStalls = 1_s;
  for (std::optional<Duration>* limit : {&scenario.expect.recovery_time.max, &scenario.expect.recovery_time.calm})
    if (*limit) **limit += kDrawnStalls;
  harness::RunResult lenient;
  lenient.consumer = run.consumer;
  check_time_limits(scenario, lenient, kDrawnStalls);
  lenient.findings.push_back(check_real_recoveries(scenario, record, run));
  std::vector<std::string> broken;
  for (const Finding& finding : lenient.findings)
    if (finding.verdict == Verdict::kViolated) broken.push_back(finding.invariant);
  return broken;
}

/// Computing takes almost no virtual time, so a run in it can break a limit on a time, but meets none.
void note_virtual_time(const harness::Scenario& scenario, const Record& record, harness::RunResult& run) {
  run.real->deterministic = true;
  std::sscanf(record.header.digest.c_str(), "%16" SCNx64 "%16" SCNx64, &run.digest.high, &run.digest.low);
  run.caveats.push_back(
      {.id = "virtual-time",
       .text =
           "This run was in virtual time. Timeouts and back-offs are true, but start-up, restore and catch-up are too "
           "short."});
  const std::vector<std::string> broken = clearly_broken_limits(scenario, record, run);
  const faults::RecoveryLimits& recovery = scenario.expect.recovery_time;
  for (Finding& finding : run.findings) {
    const bool limited = finding.invariant == "output-gap" || finding.invariant == "latency" ||
                         (finding.invariant == "recovery-time" && (recovery.max || recovery.calm));
    const bool narrow = finding.verdict == Verdict::kViolated && ranges::count(broken, finding.invariant) == 0;
    if (!limited || (finding.verdict != Verdict::kHolds && !narrow)) continue;
    faults::waive_finding(
        finding, fmt::format("virtual time cannot show that a limit on a time is {}; check it with --wall-time",
                             narrow ? "missed by less than a second" : "met"));
  }
}

/// Nothing that an outage explains counts against the application. What it wrote wrongly before still does.
void excuse_outage(const Obstacle& obstacle, const Record& record, harness::RunResult& run) {
  constexpr std::string_view kExplained[] = {"convergence", "recovery-time", "output-gap",
                                             "latency",     "accounting",    "exits"};
  const std::string reason = obstacle.outage() + " after the faults: " + obstacle.text;
  for (Finding& finding : run.findings) {
    const bool explained = finding.verdict == Verdict::kViolated && ranges::count(kExplained, finding.invariant) != 0;
    if (explained || finding.verdict == Verdict::kWaived)
      finding = {.invariant = finding.invariant,
                 .sentence = finding.sentence,
                 .verdict = Verdict::kWaived,
                 .summary = reason,
                 .waivers = {{.kind = Finding::Waiver::Kind::kNotCheckable, .text = reason}}};
  }
  if (run.consumer && run.consumer->longest_gap.censored) run.consumer->longest_gap.cause = obstacle.outage();
  run.trouble = reason + ".\nThe application is not to blame for what is missing.\n";
  if (obstacle.blame == Blame::kService)
    run.trouble +=
        "A service must start again on the data that a kill leaves. Code under test belongs in `programs`.\n" +
        record.log_tail(obstacle.node);
}

/// A fault that was milder than on Linux proves no pass. A failure under it stands, because that network is legal too.
void doubt_differences(const Record& record, harness::RunResult& run) {
  if (record.header.differences.empty() || harness::outcome_of(run.findings) != harness::Outcome::kHeld) return;
  for (Finding& finding : run.findings)
    if (finding.verdict == Verdict::kHolds) faults::waive_finding(finding, record.header.differences.front());
}

struct CheckedData {
  OutputJudgement output;
  Damage damage = {};
  std::vector<std::string> checks = {};  ///< those of the output
};

/// Adds every finding about the input and the output to `run`.
Result<CheckedData> check_data(const OutputJudge& experiment, const Calls& calls, bool caught_up,
                               harness::RunResult& run) {
  Result<OutputJudgement> output = experiment.judge_output(calls.record(), caught_up, run);
  if (!output) return std::unexpected(output.error());
  CheckedData data{std::move(*output)};
  review_of(calls.record()).doubt_damage(calls.record(), data.output.damaged, run);
  data.damage = judge_strictly(experiment.scenario(), calls, data.output, run);
  experiment.judge_versions(calls, data.output, run);
  for (const Finding& finding : run.findings) data.checks.push_back(finding.invariant);
  if (!calls.record().header.inputs.empty()) run.findings.push_back(check_input_count(calls.record()));
  return data;
}

}  // namespace

std::optional<Obstacle> final_obstacle(const Record& record, const Activity& activity) {
  const Ending& ending = record.ending;
  if (ending.caught_up != Time::never()) return std::nullopt;
  std::optional<Obstacle> latest = obstacle_to_end(activity, ending.survey, ending.healed);
  if (latest && latest->is_outage()) return latest;
  // A rebalance that begins after the last survey would make a healthy worker look stalled.
  const Activity surveyed = Activity::replay(record, ending.survey.at);
  if (std::optional<Obstacle> found = obstacle_to_end(surveyed, ending.survey, ending.healed))
    return found->only_commits ? review_of(record).blame_stall(record, *found) : *found;
  if (latest) return latest;
  Time last_result;
  for (const Stream& stream : record.streams)
    for (const StoredRecord& each : stream.records)
      if (stream.reference == 0 && each.seen != Time::never()) last_result = std::max(last_result, each.seen);
  if (last_result > activity.last_change()) return Obstacle{"the output does not end"};
  return Obstacle{"processes keep restarting or rebalancing",
                  activity.notes().empty() ? kNoNode : activity.notes().back().node};
}

DataVerdict judge_data(const OutputJudge& experiment, const Record& whole_record) {
  const Record record = experiment.redacted(whole_record);
  harness::RunResult run;
  const Result<CheckedData> data = check_data(experiment, Calls(record), true, run);
  if (!data) return {.doubt = data.error().message};
  DataVerdict verdict{.missing = data->output.missing, .is_held = are_lost_inputs_held(record, data->output.damaged)};
  for (const Finding& finding : run.findings) {
    if (finding.verdict == Verdict::kViolated && verdict.violation.empty())
      verdict.violation = finding.invariant + ": " + finding.summary;
    if (finding.verdict != Verdict::kWaived || finding.waivers.empty()) continue;
    verdict.doubt = finding.waivers.front().text;
    verdict.waiver = finding.waivers.front().id;
  }
  return verdict;
}

harness::RunResult judge(const OutputJudge& experiment, const Record& whole_record, bool patterns) {
  const Record record = experiment.redacted(whole_record);
  const harness::Scenario& scenario = experiment.scenario();
  const RecordHeader& header = record.header;
  const Ending& ending = record.ending;
  const Review& review = review_of(record);
  const Activity activity = Activity::replay(record);
  const std::optional<Obstacle> obstacle = final_obstacle(record, activity);
  harness::RunResult run{
      .scenario = scenario.name, .path = header.path, .seed = header.seed, .virtual_time = ending.ended - Time{}};
  run.system = scenario.system.kind().name;
  run.recovery_rule = harness::kRecoveryRule;
  run.ledger = record.faults.ledger;
  add_timeline(record, activity, run);
  run.caveats = caveats_of(scenario, record, activity);
  for (const std::string& path : ending.refused_sockets)
    run.caveats.insert(run.caveats.begin(),
                       {.id = "refused-socket", .text = refused_socket_text(path, key_prefix_of(scenario))});
  run.chronicle.lanes = lanes_of_nodes(record);
  run.counts = {.input_records = record.input.size(),
                .of_checkpoints = false,
                .machines = static_cast<uint32_t>(record.logs.size())};
  run.real = {.began_unix_ms = header.began_unix_ms,
              .kafka_version = header.kafka_version,
              .logs = record.logs,
              .clients = client_facts(record, activity),
              .longest_stall = header.longest_stall,
              .parallel_runs = header.parallel_runs,
              .exits = exits_of(record)};
  const Calls calls(record);
  const Result<CheckedData> data = check_data(experiment, calls, !obstacle, run);
  if (!data) return set_up_failure(scenario, header.seed, data.error());
  const OutputJudgement& output = data->output;
  judge_exits(scenario, run.real->exits.size(), run);
  const TimedRun timing{output.times,
                        run.ledger,
                        ending.input_ended,
                        ending.ended,
                        !obstacle,
                        &output.times_without_faults,
                        pace_of(scenario).given()};
  measure_times(scenario, timing, output.missing == 0 && !run.counts.unread, run);
  add_charts(record, output, run);
  if (output.missing > 0 && !obstacle && run.consumer)
    run.caveats.push_back({harness::Caveat::Kind::kNotMeasured, "missing-results",
                           "Recovery time, output gap and latency cover only the results that came."});
  check_time_limits(scenario, run);
  run.findings.push_back(harness::check_convergence(
      {ending.healed, ending.caught_up, scenario.expect.converge_within, obstacle ? obstacle->text : "", true}));
  run.findings.push_back(check_real_recoveries(scenario, record, run));
  if (lacks_usual_delay(timing)) doubt_recovery_time(run.findings.back(), run);
  if (std::optional<Finding> finding = harness::check_accounting(run.accounting, scenario.expect.accounting))
    run.findings.push_back(std::move(*finding));
  if (obstacle && obstacle->is_outage())
    excuse_outage(*obstacle, record, run);
  else if (obstacle)
    run.trouble =
        fmt::format("The application did not catch up: {}.\n{}", obstacle->text, record.log_tail(obstacle->node));
  review.excuse_faults(record, run);
  doubt_unknown_calls(record, run);
  doubt_differences(record, run);
  review.describe(record, run);
  if (!header.digest.empty()) note_virtual_time(scenario, record, run);
  conclude_with_controls(header.controls, run);
  run.real->causes = causes_of(
      {experiment, calls, output.results, data->damage, data->checks, obstacle, patterns, output.missing}, run);
  if (patterns) explain_half_open(calls, output.damaged, run.real->causes);
  explain_bad_records(calls, output.damaged, run.real->causes);
  experiment.explain_versions(calls, run);
  withdraw_unproven_causes(calls, run.real->causes);
  advise_waiting(output.awaited, run);
  return run;
}

harness::RunResult set_up_failure(const harness::Scenario& scenario, uint64_t seed, const RunError& error) {
  harness::RunResult run{.scenario = scenario.name, .path = scenario.path, .seed = seed};
  run.outcome = error.code == ErrorCode::kInputOutput ? harness::Outcome::kCrashed : harness::Outcome::kSetUpFailed;
  run.system = scenario.system.kind().name;
  run.trouble = error.message + "\n" + error.hint;
  run.real.emplace().breakdown = error.breakdown;
  return run;
}

harness::Breakdown breakdown_of(const harness::RunResult& run) {
  return run.real && run.real->breakdown ? *run.real->breakdown : harness::Breakdown();
}

void ask_of_real_runs(harness::ScenarioResult& asked) {
  asked.without_effect.clear();
  asked.subject.guessed.clear();
  asked.subject.unmeasured.clear();
  // A run in which Kafka stayed unavailable must not pass, whatever the scenario expects of the output.
  if (asked.guarantees.empty()) asked.guarantees.emplace_back("convergence");
}

harness::ScenarioResult judge_real(const harness::Scenario& scenario,
                                   const std::vector<const harness::RunResult*>& runs, bool complete) {
  harness::ScenarioResult asked = harness::asked_of(scenario);
  ask_of_real_runs(asked);
  return harness::judge(asked, runs, complete);
}

}  // namespace wavetank::tester
