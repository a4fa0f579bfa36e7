// Readers report their skips; only the brokers' own trims show that the records were deleted.
#include "systems/pipeline/checks/unread_input.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "engine/events/events.h"
#include "engine/log/input_reader.h"
#include "systems/pipeline/guarantee.h"

namespace wavetank::pipeline {
namespace {

engine::PartitionId partition_in(const Event& event) {
  return {static_cast<uint32_t>(event.values[0]), static_cast<uint32_t>(event.values[1])};
}

Cause retention_cause(const Deployment& deployment, uint32_t topic, std::string_view consequence) {
  const engine::RetentionConfig& retention = engine_of(*deployment.scenario).retention;
  const std::string setting = retention.time != Duration{} ? "engine.retention.time" : "engine.retention.size";
  const bool both = retention.time != Duration{} && retention.size.bytes != 0;
  return {.setting = setting,
          .advice = fmt::format("The brokers deleted input of '{}' before the job had read it, {}. Raise {}{} to hold "
                                "the input of the longest outage and of the recovery after it.",
                                deployment.plan.topics.at(topic).vertex, consequence, setting,
                                both ? " and engine.retention.size" : ""),
          .symptom = "retention deleted input that the job had not read"};
}

Cause offset_reset_cause(const Deployment& deployment, uint32_t topic, std::string_view problem) {
  const std::string setting = fmt::format("job.sources.{}.offset_reset", deployment.plan.topics.at(topic).vertex);
  return {.setting = setting,
          .advice = fmt::format("A reader without a valid committed offset {}. Set {}: earliest (auto.offset.reset).",
                                problem, setting),
          .value = "earliest"};
}

}  // namespace

std::vector<SkippedRange> skipped_ranges(const faults::History& history) {
  std::vector<SkippedRange> ranges;
  std::map<engine::PartitionId, uint64_t> starts;
  for (size_t i = 0; i < history.size(); ++i) {
    const Event event = history[i];
    if (engine::kind_of(event) == engine::EventKind::kLogTrimmed) {
      uint64_t& start = starts[partition_in(event)];
      start = std::max(start, static_cast<uint64_t>(engine::read<engine::events::LogTrimmed>(event).start_offset));
    } else if (engine::kSourceSkipped.matches(event)) {
      const auto from = static_cast<uint64_t>(event.values[2]);
      const auto to = static_cast<uint64_t>(event.values[3]);
      ranges.push_back({partition_in(event), from, to, std::max(from, std::min(starts[partition_in(event)], to))});
    }
  }
  return ranges;
}

std::optional<Cause> explain_unread_input(const Deployment& deployment, const faults::History& history,
                                          const Finding& violation) {
  constexpr std::string_view kOfStandstill[] = {"convergence", "recovery-time", "output-gap", "latency", "undisturbed"};
  if (std::ranges::count(kOfStandstill, violation.invariant) != 0) {
    for (size_t i = 0; i < history.size(); ++i)
      if (engine::kSourceOutOfRange.matches(history[i]))
        return retention_cause(deployment, partition_in(history[i]).topic, "and its reader fails at that offset");
    return {};
  }
  const bool lacks_rows = violation.invariant == guarantee_invariant(*deployment.scenario) && violation.lost != 0;
  if (!lacks_rows && violation.invariant != "output-size") return {};
  const std::vector<SkippedRange> ranges = skipped_ranges(history);
  for (const SkippedRange& range : ranges)
    if (range.deleted_to > range.from)
      return retention_cause(deployment, range.partition.topic, "and its reader skipped those records");
  if (ranges.empty()) return {};
  return offset_reset_cause(deployment, ranges.front().partition.topic,
                            "started at the end of its partition and skipped the records before it");
}

}  // namespace wavetank::pipeline
