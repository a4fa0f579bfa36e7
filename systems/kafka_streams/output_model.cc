// One reference output for each set of interrupted writes, and for each result the one that was committed.
#include "systems/kafka_streams/output_model.h"

#include <algorithm>
#include <map>

#include "oracle/rows/row_difference.h"
#include "systems/kafka_streams/duplicates.h"
#include "systems/pipeline/guarantee.h"

namespace wavetank::kafka_streams {
namespace {

/// Each combination of a task's first so many interrupted writes is evaluated. Later ones go with the last of these.
constexpr uint32_t kCombinedWrites = 3;

using OutputCell = std::tuple<bool, uint64_t, int64_t>;
using OutputCells = std::map<OutputCell, std::vector<oracle::OutputRow>>;

OutputCells cells_of(const std::vector<oracle::OutputRow>& rows) {
  OutputCells cells;
  for (const oracle::OutputRow& row : rows) cells[oracle::cell_of(row)].push_back(row);
  return cells;
}

bool has_all(const std::vector<oracle::OutputRow>& committed, const std::vector<oracle::OutputRow>& expected) {
  return std::ranges::all_of(expected, [&](const auto& row) { return std::ranges::count(committed, row) != 0; });
}

/// Takes the rows of `other` for each cell in which they are committed and those of `output` are not.
void adopt_committed(oracle::OutputEvidence& output, const oracle::OutputEvidence& other) {
  OutputCells committed = cells_of(output.committed);
  OutputCells alternative = cells_of(other.expected);
  const OutputCells expected = cells_of(std::exchange(output.expected, {}));
  for (const auto& [cell, own] : expected) {
    const std::vector<oracle::OutputRow>& others = alternative[cell];
    const bool adopts = !others.empty() && !has_all(committed[cell], own) && has_all(committed[cell], others);
    for (const oracle::OutputRow& row : adopts ? others : own) output.expected.push_back(row);
    if (adopts) output.reprocessed = std::max(output.reprocessed, other.reprocessed);
  }
}

std::vector<uint32_t> topological_order(const pipeline::Deployment& deployment) {
  std::vector<uint32_t> order;
  for (const engine::ChainPlan& chain : deployment.plan.chains)
    order.insert(order.end(), chain.vertices.begin(), chain.vertices.end());
  return order;
}

std::vector<oracle::InputPartition> input_logs(const pipeline::Deployment& deployment) {
  std::vector<oracle::InputPartition> logs;
  for (const pipeline::SourceInput& source : deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p)
      for (const pipeline::ReadRun& read : deployment.whole.partitions.at({source.topic, p}).runs)
        logs.push_back({source.source, p, read.span()});
  return logs;
}

std::shared_ptr<const pipeline::Gathered> gather_history(pipeline::Deployment& deployment,
                                                         engine::RunWitness::Surviving history, bool repeats) {
  engine::RunWitness witness;
  engine::Chain none({});
  engine::TaskAttempt& attempt = witness.begin(0, 0, none);
  for (const engine::TaskAttempt::NotedRows* late : history.late)
    attempt.note_late({{}, {{engine::late_lane(late->vertex), late->rows}}});
  if (repeats)
    for (const auto& rows :
         find_duplicates(deployment.job, topological_order(deployment), input_logs(deployment), history))
      attempt.note_reprocessed(rows.vertex, rows.input, rows.rows);
  deployment.arrivals = std::move(history.arrivals);
  return pipeline::gather_witnessed(deployment, witness);
}

}  // namespace

std::unique_ptr<pipeline::OutputModel> make_output_model(pipeline::Deployment& deployment,
                                                         const Application& application,
                                                         const engine::RunWitness& taken, bool restarted) {
  const bool repeats = restarted && !application.config.exactly_once();
  // A record can count and its duplicate be late, which only the arrival order tells apart.
  if (repeats) deployment.job = application.topology.job;
  engine::RunWitness::Surviving history = taken.surviving();
  const uint32_t writes = std::min(history.interrupted_saves, kCombinedWrites);
  std::shared_ptr<const pipeline::Gathered> gathered = gather_history(deployment, std::move(history), repeats);
  if (repeats && writes != 0 && pipeline::judged_guarantee(*deployment.scenario) == oracle::Guarantee::kAtLeastOnce) {
    const auto merged = std::make_shared<pipeline::Gathered>(*gathered);
    for (uint32_t chosen = 1; chosen < 1U << writes; ++chosen) {
      const uint64_t later = (chosen >> (writes - 1)) != 0 ? UINT64_MAX << writes : 0;
      const auto other = gather_history(deployment, taken.surviving(chosen | later), true);
      for (auto& [sink, output] : merged->outputs) adopt_committed(output, other->outputs.at(sink));
    }
    gathered = merged;
  }
  return pipeline::reference_model(deployment, std::move(gathered), pipeline::ReplayedRows::kOfAnyState);
}

}  // namespace wavetank::kafka_streams
