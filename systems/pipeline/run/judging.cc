// Judging the committed output of a stream engine, and completing its result.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "engine/operators/keyed_types.h"
#include "engine/operators/log_sink.h"
#include "oracle/reference/ways.h"
#include "oracle/rows/row_difference.h"
#include "scenarios/run/simulation.h"
#include "scenarios/run/standard_checks.h"
#include "systems/barrier/evidence/invariant.h"
#include "systems/kafka/replication/log.h"
#include "systems/pipeline/checks/consumer.h"
#include "systems/pipeline/checks/ingest_evidence.h"
#include "systems/pipeline/checks/late_records.h"
#include "systems/pipeline/checks/output_findings.h"
#include "systems/pipeline/checks/readings.h"
#include "systems/pipeline/checks/rows.h"
#include "systems/pipeline/guarantee.h"
#include "systems/pipeline/run/instance.h"
#include "systems/pipeline/stream_system.h"

namespace wavetank::pipeline {
namespace {

/// For the messages and disk writes of a commit.
constexpr Duration kCommitAllowance = 500_ms;

const StreamSystem& stream_system_of(const scenarios::Scenario& scenario) {
  return dynamic_cast<const StreamSystem&>(*scenario.system.get());
}

bool is_stateless_before(const engine::JobSpec& job, const std::string& sink) {
  return std::ranges::none_of(oracle::ways_to(job, sink), [&](const auto& upstream) {
    return engine::type_of_vertex(*std::ranges::find(job.vertices, upstream.first, &engine::VertexSpec::name)).keyed;
  });
}

/// The dropped records of the operators before `sink`, or of all if the job has no such sink.
uint64_t late_before(const engine::JobSpec& job, const std::string& sink,
                     const std::vector<const engine::TaskAttempt::NotedRows*>& late) {
  const bool whole_job = std::ranges::count(job.vertices, sink, &engine::VertexSpec::name) == 0;
  const std::map<std::string, uint64_t> upstream =
      whole_job ? std::map<std::string, uint64_t>() : oracle::ways_to(job, sink);
  uint64_t records = 0;
  for (const engine::TaskAttempt::NotedRows* noted : late)
    if (whole_job || upstream.contains(job.vertices[noted->vertex].name)) records += noted->rows.size();
  return records;
}

/// Without state, a replay writes the same rows again, so at-least-once allows no row that is not expected.
void reject_unexpected_rows(const oracle::OutputEvidence& output, Finding& finding) {
  const auto content = [](const oracle::OutputRow& row) {
    return std::tuple(row.key, row.time_ns, row.value, row.fingerprint);
  };
  std::vector<oracle::OutputRow> expected = output.expected;
  std::ranges::sort(expected, {}, content);
  uint64_t unexpected = 0;
  for (const oracle::OutputRow& row : output.committed) {
    if (std::ranges::binary_search(expected, content(row), {}, content)) continue;
    ++unexpected;
    if (finding.witnesses.size() < barrier::Violations::kKept)
      finding.witnesses.push_back(oracle::to_string({oracle::RowMismatch::Kind::kExtra, {}, row}, output));
  }
  if (unexpected == 0) return;
  const std::string summary = barrier::quantity(unexpected, "result") + " unexpected";
  finding.summary = finding.verdict == Verdict::kViolated ? finding.summary + "; " + summary : summary;
  finding.verdict = Verdict::kViolated;
  finding.violations += unexpected;
}

std::string cause_of_wait(const barrier::ResultWait& wait, const std::vector<faults::Episode>& episodes) {
  if (wait.input.place.source != nullptr && wait.input.arrival == Time::never())
    return fmt::format("idle partition {} held back the watermark", wait.input.place.partition_name());
  for (const faults::Episode& episode : episodes)
    if (episode.began < wait.until && episode.began + episode.total() > wait.from)
      return fmt::format("the job was recovering from a fault at {}", to_string(episode.began));
  return {};
}

/// The shared checks advise on the barrier engine's checkpoints.
void replace_advice(const StreamSystem& system, std::vector<Finding>& findings) {
  for (Finding& finding : findings) {
    if (finding.advice.empty() || (finding.invariant != "latency" && finding.invariant != "output-gap")) continue;
    finding.advice = system.commit_interval_key().empty()
                         ? ""
                         : fmt::format(
                               "No recovery was under way. A result waits for its window and then for the next "
                               "commit ({} is {}).",
                               system.commit_interval_key(), format_option(system.commit_interval()));
  }
}

/// Replaces the counts of commits by those of records.
void sample_records(const Deployment& deployment, std::vector<scenarios::ProgressSample>& samples) {
  const std::vector<ReadGrowth>& growth = deployment.tail.growth;
  for (scenarios::ProgressSample& sample : samples) {
    const auto next = std::ranges::upper_bound(growth, sample.at, {}, &ReadGrowth::at);
    sample.committed = next == growth.begin() ? 0 : std::prev(next)->records;
    sample.committed_without_faults = 0;
    sample.offered = 0;
    for (const SourceInput& source : deployment.inputs.sources)
      for (uint32_t p = 0; p < source.workload.partitions(); ++p)
        sample.offered += source.workload.arrived_by(p, sample.at);
  }
}

}  // namespace

Gathered StreamInstance::gather_output(scenarios::RunCounts& counts) {
  const engine::JobSpec& job = deployment_.job;
  engine::RunWitness::Surviving surviving = witness_.surviving();
  std::ranges::move(surviving.arrivals, std::back_inserter(deployment_.arrivals));
  const bool rewrites = claimed_guarantee(scenario()) != "exactly_once";
  const bool side_outputs = surviving.late.empty();
  oracle::LateRecords late;
  if (side_outputs) late = find_late_records(deployment_, Replays(deployment_, 0));
  std::set<uint64_t> dropped;
  for (const engine::TaskAttempt::NotedRows* noted : surviving.late) {
    const engine::VertexSpec& vertex = job.vertices[noted->vertex];
    if (engine::is_plain_window(vertex)) engine::append_folded(noted->rows, late[vertex.name]);
    counts.late_records += noted->rows.size();
    for (const engine::Record& row : noted->rows.batch()) dropped.insert(row.fingerprint);
  }
  for (auto& [window, records] : late) {
    std::ranges::sort(records, oracle::by_content);
    if (side_outputs && rewrites) records.erase(std::unique(records.begin(), records.end()), records.end());
    for (const engine::Record& row : records) dropped.insert(row.fingerprint);
  }
  counts.late_inputs = dropped.size();
  const bool exact = judged_guarantee(scenario()) == "exactly_once";
  std::vector<oracle::ExtraInput> extra;
  for (const engine::TaskAttempt::NotedRows* noted : surviving.reprocessed)
    if (!exact) extra.push_back({noted->vertex, noted->input, noted->rows});

  oracle::ReferenceOutput reference = reference_of(deployment_, job, late, extra);
  for (auto& [sink, rows] : reference.late)
    if (!side_outputs) rows.clear();
  Gathered gathered = pair_outputs(deployment_, std::move(reference));
  for (auto& [sink, output] : gathered.outputs) {
    const std::map<std::string, uint64_t> upstream = oracle::ways_to(job, sink);
    for (const oracle::ExtraInput& rows : extra)
      if (const std::string& name = job.vertices[rows.vertex].name; name == sink || upstream.contains(name))
        output.reprocessed += rows.rows.size();
    output.rewrites = rewrites;
    review_output(sink, output);
  }
  if (side_outputs) counts.late_records = gathered.late_records;
  for (SizeEvidence& size : gathered.sizes)
    if (!side_outputs && size.what == "late records") size.count = late_before(job, size.where, surviving.late);
  counts.output_records = gathered.output_records;
  return gathered;
}

void StreamInstance::judge_output(Gathered* gathered, const scenarios::Measurements& measured,
                                  scenarios::RunResult& result) {
  const StreamSystem& system = stream_system_of(scenario());
  const scenarios::RunDriver& driver = simulation_.driver();
  const ConsumerEvidence consumer =
      measure_consumer(deployment_, simulation_.history(),
                       {.running = first_served_,
                        .finished = !driver.gave_up(),
                        .rewrites = system.guarantee() != "exactly_once",
                        .commit_wait = system.commit_interval() + kCommitAllowance,
                        .cause = [&](const barrier::ResultWait& wait) { return cause_of_wait(wait, result.episodes); }},
                       measured.end);
  result.consumer = consumer.view;
  barrier::Evidence evidence;
  evidence.consumer = &consumer;
  evidence.ingest = gather_ingest(deployment_);
  if (deployment_.whole.complete())
    evidence.readings = gather_readings(deployment_, driver.gave_up() ? driver.reading_since() : Time::never());
  else
    evidence.waivers.push_back(WaiverReason::kLogUnreadable);
  if (gathered != nullptr) evidence.sizes = gathered->sizes;

  std::vector<Finding> findings;
  for (const std::string_view name : kOutputInvariants)
    findings.push_back(barrier::judge(*barrier::find_invariant(name), faults::History(), evidence));
  const std::string promise = invariant_of(judged_guarantee(scenario()));
  forget_other_promises(expected_output(scenario()), promise, findings);
  if (gathered != nullptr) {
    judge_outputs(promise, *gathered, evidence.waivers, findings);
    for (const auto& [sink, output] : gathered->outputs)
      if (promise == "at-least-once" && is_stateless_before(deployment_.job, sink))
        reject_unexpected_rows(output, finding_of(promise, findings));
  } else if (deployment_.whole.complete()) {
    for (Finding& finding : findings)
      if (finding.invariant == promise || finding.invariant == "output-size")
        apply({WaiverReason::kUnfinished, ""}, finding);
  }
  replace_advice(system, findings);
  result.findings.insert(result.findings.begin(), findings.begin(), findings.end());
}

void StreamInstance::complete(const scenarios::Measurements& measured, scenarios::RunResult& result) {
  std::optional<Gathered> gathered;
  if (deployment_.whole.complete() && !simulation_.driver().gave_up()) gathered = gather_output(result.counts);
  judge_output(gathered ? &*gathered : nullptr, measured, result);
  result.counts.of_records = true;
  result.counts.input_records = input_records();
  result.counts.unread = !gathered;
  sample_records(deployment_, result.progress);
  for (const std::string& feature : scenario().not_simulated) result.caveats.push_back("Not simulated: " + feature);
  if (gathered) std::ranges::move(gathered->caveats, std::back_inserter(result.caveats));
  if (!rows_file_.empty()) result.trouble = write_rows(deployment_, rows_file_);
  annotate(gathered ? &*gathered : nullptr, result);
  const kafka::LogRun log{deployment_.layout, deployment_.plan, simulation_.history()};
  if (simulation_.driver().gave_up() && std::ranges::count(result.findings, "convergence", &Finding::invariant) == 0)
    result.findings.push_back(scenarios::check_convergence(simulation_.driver().convergence()));
  kafka::explain_by_log(log, result.findings);
  std::ranges::move(kafka::log_caveats(log), std::back_inserter(result.caveats));
}

}  // namespace wavetank::pipeline
