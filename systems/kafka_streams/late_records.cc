// Counting late records, and the advice for them.
#include "systems/kafka_streams/late_records.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace wavetank::kafka_streams {

bool mixes_partitions(const Topology& topology) {
  for (const Subtopology& subtopology : topology.subtopologies)
    for (const OperatorNode& node : subtopology.operators)
      if (node.kind != OperatorNode::kStateless && node.inputs.size() > 1) return true;
  return topology.repartitions();
}

uint64_t count_late(const ExpectedRun& run) {
  std::set<uint64_t> fingerprints;
  for (const auto& [vertex, rows] : run.late)
    for (const engine::Record& row : rows) fingerprints.insert(row.fingerprint);
  return fingerprints.size();
}

Cause LateRecords::cause(const Topology& topology, const faults::History& history) const {
  const std::string remedy =
      fmt::format("Raise streams.grace{} to include them.", late_by > 0_s ? " by " + for_people(late_by) : "");
  if (!mixes_partitions(topology)) return {"streams.grace", "They are out of order in the input. " + remedy};
  const std::string_view mechanism = topology.repartitions()
                                         ? "Behind a repartition topic, stream time follows the fastest upstream task"
                                         : "An operator with several inputs follows the stream time of the fastest";
  if (caused_by_faults() == 0)
    return {"streams.grace",
            fmt::format("{}, so a backlog, such as that of the first rebalance, can be late even if the input is in "
                        "order. {}",
                        mechanism, remedy)};
  std::set<std::string> faults;
  for (const faults::FaultMark& mark : history.marks())
    if (mark.kind == faults::FaultMark::Kind::kFirstEffect) faults.insert(mark.fault);
  return {"streams.grace",
          fmt::format("The fault{} {} caused {} of the late records; the fault-free run has {}. {}, so the backlog of "
                      "a failover is late. {}",
                      faults.size() == 1 ? "" : "s", fmt::join(faults, ", "), caused_by_faults(),
                      records - caused_by_faults(), mechanism, remedy)};
}

}  // namespace wavetank::kafka_streams
