// Output by the transaction that wrote it.
#include "engine/flink/adapter/verdict/newer_output.h"

#include <set>
#include <tuple>

#include "engine/common/adapter/spec/spec.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/operators/log_sink.h"

namespace wavetank::flink {
namespace {

/// Topic, partition, producer and number.
using Transaction = std::tuple<uint32_t, uint32_t, uint64_t, uint64_t>;

/// Where each replicated partition ended when it was first led: what was committed before is told once more then.
std::map<std::pair<int64_t, int64_t>, int64_t> first_ends(const faults::History& history) {
  std::map<std::pair<int64_t, int64_t>, int64_t> ends;
  for (size_t i = 0; i < history.size(); ++i) {
    if (engine::kind_of(history[i]) != engine::EventKind::kPartitionLed) continue;
    const auto [topic, partition, term, end] = engine::read<engine::events::PartitionLed>(history[i]);
    ends.try_emplace({topic, partition}, end);
  }
  return ends;
}

std::set<Transaction> committed_in(const faults::History& history) {
  const std::map<std::pair<int64_t, int64_t>, int64_t> ends = first_ends(history);
  std::set<Transaction> committed;
  for (size_t i = 0; i < history.size(); ++i) {
    const Event& event = history[i];
    if (engine::kind_of(event) != engine::EventKind::kTransactionCommitted) continue;
    const auto [topic, partition, producer, transaction, offset] =
        engine::read<engine::events::TransactionCommitted>(event);
    const auto end = ends.find({topic, partition});
    if (end != ends.end() && offset < end->second) continue;
    committed.emplace(static_cast<uint32_t>(topic), static_cast<uint32_t>(partition), static_cast<uint64_t>(producer),
                      static_cast<uint64_t>(transaction));
  }
  return committed;
}

/// Transactions of one producer: larger than `after`, and no larger than `last`.
struct Newer {
  uint64_t after = 0;
  uint64_t last = 0;
};

std::map<uint64_t, Newer> newer_by_producer(const adapter::Deployment& deployment, const CoveredTransactions& restored,
                                            const CoveredTransactions& newest) {
  const auto chain_of = [&](int64_t task) { return deployment.plan.tasks[static_cast<size_t>(task) - 1].chain; };
  const std::map<int64_t, uint64_t> producers = sink_producers(adapter::job_of(*deployment.scenario), deployment.plan);
  std::set<uint32_t> restored_chains;
  for (const auto& [task, producer] : producers)
    if (restored.contains(task)) restored_chains.insert(chain_of(task));
  std::map<uint64_t, Newer> newer;
  for (const auto& [task, producer] : producers) {
    // In a job that rescales, several tasks have had the same producer.
    Newer& range = newer[producer];
    if (restored.contains(task)) range.after = std::max(range.after, restored.at(task));
    const bool of_another_plan = !restored.empty() && !restored_chains.contains(chain_of(task));
    if (newest.contains(task) && (restored.contains(task) || of_another_plan))
      range.last = std::max(range.last, newest.at(task));
  }
  return newer;
}

}  // namespace

std::map<int64_t, uint64_t> sink_producers(const engine::JobSpec& job, const engine::Plan& plan) {
  std::map<int64_t, uint64_t> producers;
  for (const engine::TaskPlan& task : plan.tasks)
    for (const uint32_t number : plan.chains[task.chain].vertices) {
      const engine::VertexSpec& vertex = job.vertices[number];
      if (vertex.kind == engine::VertexKind::kSink && engine::is_transactional(vertex))
        producers[task.task] = engine::sink_producer(vertex.name, task.subtask);
    }
  return producers;
}

void take_out_newer_output(adapter::Deployment& deployment, const faults::History& history,
                           const CoveredTransactions& restored, const CoveredTransactions& newest) {
  const std::set<Transaction> here = committed_in(history);
  const std::map<uint64_t, Newer> newer = newer_by_producer(deployment, restored, newest);
  for (auto& [id, partition] : deployment.whole.partitions)
    std::erase_if(partition.runs, [&, id = id](const adapter::ReadRun& read) {
      const engine::FetchedRun& run = read.run;
      const auto range = newer.find(run.producer);
      if (range == newer.end()) return false;
      const bool inside = run.transaction > range->second.after && run.transaction <= range->second.last;
      return inside && !here.contains({id.topic, id.partition, run.producer, run.transaction});
    });
}

}  // namespace wavetank::flink
