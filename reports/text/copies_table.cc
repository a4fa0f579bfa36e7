// Formatting the results of the copies.
#include "reports/text/copies_table.h"

#include <fmt/format.h>

#include "reports/text/consumer_text.h"
#include "reports/text/measures.h"

namespace wavetank::reports {
namespace {

/// "coordinator-2, worker-3 to worker-4, broker-2".
std::string nodes_of_copy(const std::vector<std::string>& nodes) {
  const auto role = [&](size_t node) { return nodes[node].substr(0, nodes[node].rfind('-')); };
  std::string text;
  for (size_t i = 0; i < nodes.size(); ++i) {
    if (i == 0 || role(i - 1) != role(i))
      text += (i == 0 ? "" : ", ") + nodes[i];
    else if (i + 1 == nodes.size() || role(i + 1) != role(i))
      text += " to " + nodes[i];
  }
  return text;
}

}  // namespace

Details::Table copies_table(const harness::RunResult& run) {
  Details::Table table{"Copies", {"copy", "in", "out", "p99 latency", "longest gap", "restarts", "unhealthy", "nodes"}};
  for (const harness::CopyResult& copy : run.copies)
    table.rows.push_back({std::to_string(copy.copy), grouped(copy.input_records),
                          run.counts.unread ? "?" : grouped(copy.output_records), latency_p99(copy.consumer.latency),
                          gap_length(copy.consumer.longest_gap), grouped(copy.restarts),
                          copy.unhealthy == 0_s ? "–" : for_people(copy.unhealthy), nodes_of_copy(copy.nodes)});
  return table;
}

std::string checkpoint_name(const harness::CheckpointRow& row) {
  return row.copy == 0 ? std::to_string(row.checkpoint) : fmt::format("{} of copy {}", row.checkpoint, row.copy);
}

}  // namespace wavetank::reports
