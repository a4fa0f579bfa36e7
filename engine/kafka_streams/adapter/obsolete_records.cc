// The log cleaner spares the active segment, and waits until the closed segments hold as much new data as compacted
// data. Windows have keys of their own, so only retention removes them. A failure can come just before either happens.
#include "engine/kafka_streams/adapter/obsolete_records.h"

#include <algorithm>

#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/kafka_streams/adapter/scale.h"

namespace wavetank::kafka_streams {
namespace {

/// The defaults of segment.ms and windowstore.changelog.additional.retention.ms.
constexpr Duration kSegmentAge = 7 * 24 * 60_min;
constexpr Duration kWindowRetention = 24 * 60_min;

/// Of one changelog topic, in real units.
struct ChangelogLoad {
  double entries = 0;
  double writes = 0;    ///< records a second
  double expiries = 0;  ///< entries a second
};

ChangelogLoad operator_store_load(const engine::JobSpec& job, const adapter::Scale& scale,
                                  std::span<const double> rates, Duration commit_interval,
                                  const Subtopology& subtopology) {
  ChangelogLoad sum;
  for (const OperatorNode& node : subtopology.operators) {
    if (node.entry_widths.empty()) continue;
    const engine::VertexSpec& vertex = job.vertices[node.vertex];
    const adapter::VertexLoad& load = scale.loads[node.vertex];
    const auto weight =
        static_cast<double>(std::max<uint64_t>(scale.key_weights[node.vertex], subtopology.changelogs.front().weight));
    const double entries = piloted_entries(load) * weight;
    const double updates = rates[node.vertex] * adapter::windows_per_record(vertex);
    double expiries = 0;
    if (!adapter::keeps_every_key(vertex))
      expiries = node.kind == OperatorNode::kAggregate ? std::min(load.output_rate * weight, updates) : updates;
    sum.entries += entries;
    sum.expiries += expiries;
    // The record cache writes a changed entry once in each commit.
    sum.writes += node.cached ? std::min(updates, entries / adapter::seconds_in(commit_interval) + expiries) : updates;
  }
  return sum;
}

ChangelogLoad preloaded_store_load(std::span<const double> rates, PreloadConfig preload,
                                   const Subtopology& subtopology) {
  ChangelogLoad sum{.entries = static_cast<double>(preload.entries) * subtopology.initial_tasks};
  for (const TopicInput& input : subtopology.inputs) sum.writes += input.is_source() ? rates[input.vertex] : 0;
  return sum;
}

/// In a partition with this `share` of the load.
double obsolete_in_partition(ChangelogLoad load, double share, double segment_records, Duration age) {
  const double writes = load.writes * share;
  const double active_segment = std::min(segment_records, writes * adapter::seconds_in(kSegmentAge));
  const double expired = load.expiries * share * adapter::seconds_in(kWindowRetention);
  return std::min(active_segment + load.entries * share + expired, writes * adapter::seconds_in(age));
}

}  // namespace

std::map<TaskId, uint64_t> obsolete_records(const harness::Scenario& scenario, const adapter::Scale& scale,
                                            const StreamsConfig& config, const Topology& topology) {
  const std::vector<double> rates = adapter::real_rates(scenario, scale);
  const auto segment_bytes = static_cast<double>(adapter::kafka_of(scenario).segment_size.bytes);
  std::map<TaskId, uint64_t> records;
  for (const Subtopology& subtopology : topology.subtopologies)
    for (const Changelog& changelog : subtopology.changelogs) {
      const bool preloaded = subtopology.has_preloaded_store && &changelog == &subtopology.changelogs.back();
      const ChangelogLoad load =
          preloaded ? preloaded_store_load(rates, config.preload, subtopology)
                    : operator_store_load(topology.job, scale, rates, config.effective_commit_interval(), subtopology);
      const double segment_records = segment_bytes / static_cast<double>(changelog.record_bytes);
      const std::vector<double> shares = task_shares(scenario, subtopology);
      for (uint32_t partition = 0; partition < subtopology.initial_tasks; ++partition)
        records[subtopology.first_task + partition] += static_cast<uint64_t>(
            obsolete_in_partition(load, shares[partition], segment_records, config.changelog_age));
    }
  return records;
}

Duration time_for_obsolete_records(const harness::Scenario& scenario, const StreamsConfig& config) {
  const Topology topology = make_topology(adapter::job_of(scenario), config, 0);
  double records = 0;
  for (const auto& [task, count] : obsolete_records(scenario, adapter::sketch_scale(scenario), config, topology))
    records += static_cast<double>(count);
  const uint32_t restorers = std::min(config.threads, adapter::machines_of(scenario).workers.cores);
  return adapter::of_seconds(records * static_cast<double>(config.costs.restore.ps) / 1e12 / restorers);
}

}  // namespace wavetank::kafka_streams
