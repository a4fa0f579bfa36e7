// The default output model: the reference evaluator over the final input log.
#include "engine/common/adapter/verdict/output_model.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "base/ranges.h"
#include "engine/common/adapter/invariants/invariants.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/adapter/verdict/late_records.h"
#include "engine/common/adapter/verdict/output_findings.h"
#include "engine/common/adapter/verdict/sink_rows.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/common/oracle/reference/ways.h"
#include "engine/common/oracle/rows/row_difference.h"

namespace wavetank::adapter {
namespace {

/// The dropped records of the operators before `sink`, or of all if the job has no such sink.
uint64_t late_before(const engine::JobSpec& job, const std::string& sink,
                     const std::vector<const engine::TaskAttempt::NotedRows*>& late) {
  const bool whole_job = ranges::count(job.vertices, sink, &engine::VertexSpec::name) == 0;
  const std::map<std::string, uint64_t> upstream =
      whole_job ? std::map<std::string, uint64_t>() : oracle::ways_to(job, sink);
  uint64_t records = 0;
  for (const engine::TaskAttempt::NotedRows* noted : late)
    if (whole_job || upstream.contains(job.vertices[noted->vertex].name)) records += noted->rows.size();
  return records;
}

/// The dropped rows without the second copies that a recovery made. A record is late only if it never counted.
std::vector<engine::TaskAttempt::NotedRows> without_second_copies(const engine::JobSpec& job,
                                                                  const engine::RunWitness::Surviving& surviving) {
  std::map<uint32_t, std::multiset<std::pair<int64_t, uint64_t>>> copies;  // by the vertex that drops rows
  std::vector<engine::TaskAttempt::NotedRows> late;
  for (const engine::TaskAttempt::NotedRows* noted : surviving.late) {
    const auto [known, first] = copies.try_emplace(noted->vertex);
    if (first) {
      const std::map<std::string, uint64_t> upstream = oracle::ways_to(job, job.vertices[noted->vertex].name);
      for (const engine::TaskAttempt::NotedRows* again : surviving.reprocessed)
        if (again->vertex == noted->vertex || upstream.contains(job.vertices[again->vertex].name))
          for (const engine::Record& row : again->rows.batch()) known->second.emplace(row.time_ns, row.fingerprint);
    }
    late.push_back({noted->vertex, noted->input, engine::Rows(noted->rows.width())});
    for (const engine::Record& row : noted->rows.batch())
      if (known->second.extract({row.time_ns, row.fingerprint}).empty()) late.back().rows.push_row(row);
  }
  return late;
}

/// The committed rows that are not expected. Unless `may_repeat`, further copies of an expected row count too.
std::vector<oracle::OutputRow> surplus_rows(const oracle::OutputEvidence& output, bool may_repeat) {
  const auto content = [](const oracle::OutputRow& row) {
    return std::tuple(row.key, row.time_ns, row.value, row.fingerprint);
  };
  std::vector<oracle::OutputRow> expected = output.expected;
  ranges::stable_sort(expected, {}, content);
  std::vector<oracle::OutputRow> surplus;
  if (may_repeat) {
    for (const oracle::OutputRow& row : output.committed)
      if (!std::ranges::binary_search(expected, content(row), {}, content)) surplus.push_back(row);
  } else {
    std::vector<oracle::OutputRow> committed = output.committed;
    ranges::stable_sort(committed, {}, content);
    std::ranges::set_difference(committed, expected, std::back_inserter(surplus), {}, content, content);
  }
  return surplus;
}

void reject_surplus(const oracle::OutputEvidence& output, bool may_repeat, Finding& finding) {
  const std::vector<oracle::OutputRow> surplus = surplus_rows(output, may_repeat);
  if (surplus.empty()) return;
  for (const oracle::OutputRow& row : surplus)
    if (finding.witnesses.size() < Violations::kKept)
      finding.witnesses.push_back(oracle::to_string({oracle::RowMismatch::Kind::kExtra, {}, row}, output));
  const std::string summary = quantity(surplus.size(), "result") + " unexpected";
  finding.summary = finding.verdict == Verdict::kViolated ? finding.summary + "; " + summary : summary;
  finding.verdict = Verdict::kViolated;
  finding.violations += surplus.size();
}

class ReferenceModel final : public OutputModel {
 public:
  ReferenceModel(const Deployment& deployment, std::shared_ptr<const Gathered> gathered, ReplayedRows replayed,
                 OutputScope scope)
      : deployment_(deployment), gathered_(std::move(gathered)), replayed_(replayed), scope_(std::move(scope)) {}

  Finding judge(oracle::Guarantee promised) const override {
    Finding finding = judge_sinks(guarantee_description(promised), check_guarantee, gathered_->outputs, scope_.waivers);
    if (finding.verdict == Verdict::kViolated) finding.summary += scope_.text;
    if (scope_.waivers.empty()) judge_replays(promised, finding);
    return finding;
  }

  const OutputTotals& totals() const override { return gathered_->totals; }
  AbsentRows absent_rows(bool may_lack) const override {
    AbsentRows absent{.late = gathered_->dropped_late};
    for (const auto& [sink, output] : gathered_->outputs)
      if (may_lack) absent.compare(output);
    return absent;
  }
  WaiverReasons waivers() const override { return scope_.waivers; }
  std::vector<Details::Note> notes() const override { return gathered_->notes; }
  oracle::ReferenceOutput evaluate(const Deployment& deployment, std::span<const oracle::InputPartition> input,
                                   const oracle::Schedule& schedule) const override {
    return oracle::evaluate(deployment.job, input, gathered_->refused, {.schedule = &schedule});
  }

 private:
  void judge_replays(oracle::Guarantee promised, Finding& finding) const {
    if (replayed_ == ReplayedRows::kOfFailedAttempts) {
      if (claimed_guarantee(*deployment_.scenario) != oracle::Guarantee::kExactlyOnce)
        judge_sink_rows(deployment_, *gathered_, finding);
      return;
    }
    if (promised != oracle::Guarantee::kAtLeastOnce) return;
    const engine::JobSpec& job = deployment_.job;
    for (const auto& [sink, output] : gathered_->outputs)
      if (replayed_ == ReplayedRows::kOfExactState)
        reject_surplus(output, !engine::is_transactional(job.vertex(sink)), finding);
      else if (keyed_operators_before(job, sink) == 0)
        reject_surplus(output, true, finding);
  }

  const Deployment& deployment_;
  std::shared_ptr<const Gathered> gathered_;
  ReplayedRows replayed_;
  OutputScope scope_;
};

}  // namespace

oracle::ReferenceOutput OutputModel::evaluate(const Deployment& deployment,
                                              std::span<const oracle::InputPartition> input,
                                              const oracle::Schedule& schedule) const {
  return oracle::evaluate(deployment.job, input, find_late_records(deployment, Replays(deployment, 0)),
                          {.schedule = &schedule});
}

std::unique_ptr<OutputModel> reference_model(const Deployment& deployment, std::shared_ptr<const Gathered> gathered,
                                             ReplayedRows replayed, OutputScope scope) {
  return std::make_unique<ReferenceModel>(deployment, std::move(gathered), replayed, std::move(scope));
}

std::shared_ptr<const Gathered> gather_witnessed(Deployment& deployment, engine::RunWitness& witness) {
  const engine::JobSpec& job = deployment.job;
  engine::RunWitness::Surviving surviving = witness.surviving();
  std::ranges::move(surviving.arrivals, std::back_inserter(deployment.arrivals));
  const bool rewrites = claimed_guarantee(*deployment.scenario) != oracle::Guarantee::kExactlyOnce;
  const bool side_outputs = surviving.late.empty();
  oracle::LateRecords late;
  if (side_outputs) late = find_late_records(deployment, Replays(deployment, 0));
  std::set<uint64_t> dropped;
  uint64_t dropped_rows = 0;
  for (const engine::TaskAttempt::NotedRows* noted : surviving.late) {
    const engine::VertexSpec& vertex = job.vertices[noted->vertex];
    if (engine::is_plain_window(vertex)) engine::append_folded(noted->rows, late[vertex.name]);
  }
  const std::vector<engine::TaskAttempt::NotedRows> never_counted = without_second_copies(job, surviving);
  surviving.late.clear();
  for (const engine::TaskAttempt::NotedRows& noted : never_counted) surviving.late.push_back(&noted);
  for (const engine::TaskAttempt::NotedRows* noted : surviving.late) {
    dropped_rows += noted->rows.size();
    for (const engine::Record& row : noted->rows.batch()) dropped.insert(row.fingerprint);
  }
  for (auto& [window, records] : late) {
    ranges::stable_sort(records, oracle::by_content);
    if (side_outputs && rewrites) records.erase(std::unique(records.begin(), records.end()), records.end());
    for (const engine::Record& row : records) dropped.insert(row.fingerprint);
  }
  const bool exact = judged_guarantee(*deployment.scenario) == oracle::Guarantee::kExactlyOnce;
  std::vector<oracle::ExtraInput> extra;
  for (const engine::TaskAttempt::NotedRows* noted : surviving.reprocessed)
    if (!exact) extra.push_back({noted->vertex, noted->input, noted->rows});

  oracle::ReferenceOutput reference = reference_of(deployment, job, late, extra);
  for (auto& [sink, rows] : reference.late)
    if (!side_outputs) rows.clear();
  Gathered gathered = pair_outputs(deployment, std::move(reference));
  for (auto& [sink, output] : gathered.outputs) {
    const std::map<std::string, uint64_t> upstream = oracle::ways_to(job, sink);
    for (const oracle::ExtraInput& rows : extra)
      if (const std::string& name = job.vertices[rows.vertex].name; name == sink || upstream.contains(name))
        output.reprocessed += rows.rows.size();
    output.rewrites = rewrites;
  }
  gathered.refused = std::move(late);
  gathered.totals.late_inputs = dropped.size();
  for (const engine::TaskAttempt::NotedRows* noted : surviving.late)
    engine::append_folded(noted->rows, gathered.dropped_late);
  if (!side_outputs) gathered.totals.late_records = dropped_rows;
  for (SizeEvidence& size : gathered.totals.sizes)
    if (!side_outputs && size.kind == SizeEvidence::Kind::kLate)
      size.count = late_before(job, size.sink, surviving.late);
  return std::make_shared<Gathered>(std::move(gathered));
}

}  // namespace wavetank::adapter
