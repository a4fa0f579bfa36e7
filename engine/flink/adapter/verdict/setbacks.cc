// Failed attempts and checkpoints, and the settings under which they are to be expected.
#include "engine/flink/adapter/verdict/setbacks.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "base/check.h"
#include "base/ranges.h"
#include "engine/common/model/events/events.h"
#include "engine/flink/adapter/verdict/circumstances.h"
#include "wavetank/codec.h"

namespace wavetank::flink {
namespace {

using EncodedSetbacks = std::pair<std::vector<std::pair<Time, std::string>>, std::vector<adapter::WaiverReason>>;

/// `longest` is the longest duration of a completed checkpoint.
std::vector<adapter::WaiverReason> reasons_to_expect_failures(const harness::Scenario& scenario, Duration longest) {
  std::vector<adapter::WaiverReason> reasons;
  const Duration timeout = adapter::engine_of(scenario).checkpoint.timeout;
  // Where checkpoints take about as long as they may, some expire.
  if (longest * 2 > timeout) reasons.push_back(adapter::WaiverReason::kSlowCheckpoints);
  // Where channels carry less than comes in, barriers wait behind records.
  const auto overloads_channel = [&](const engine::VertexSpec& vertex) {
    return vertex.kind == engine::VertexKind::kSource &&
           passing_time(scenario, adapter::workload_of(scenario, vertex.name).rate.per_hour / 3600) > 1_s;
  };
  if (ranges::any_of(adapter::job_of(scenario).vertices, overloads_channel))
    reasons.push_back(adapter::WaiverReason::kSlowChannels);
  if (scenario.cluster.network.loss == Probability::never()) return reasons;
  // A checkpoint takes several exchanges in sequence, and each may need retries.
  const engine::RequestConfig& request = adapter::engine_of(scenario).request;
  if (answer_limit(scenario) + 2 * request.timeout + longest > timeout)
    reasons.push_back(adapter::WaiverReason::kSlowRetries);
  // The network sometimes loses all of so few tries.
  if (request.delivery_timeout < 4 * request.timeout) reasons.push_back(adapter::WaiverReason::kFewRetries);
  return reasons;
}

}  // namespace

Setbacks setbacks_in(const harness::Scenario& scenario, const faults::History& undisturbed) {
  std::vector<Setback> setbacks;
  Duration longest;  // that a checkpoint took
  // A network that loses messages at any time loses a worker's heartbeats in a row, sooner or later: but not twice.
  const bool lossy = scenario.cluster.network.loss > Probability::never();
  std::optional<uint32_t> unlucky;   // the attempt
  std::optional<uint32_t> thrown;    // the last attempt that user code failed
  std::optional<uint32_t> rescaled;  // the last one that was stopped for a rescale
  for (size_t i = 0; i < undisturbed.size(); ++i) {
    const Event& event = undisturbed[i];
    const engine::EventKind kind = engine::kind_of(event);
    if (kind == engine::EventKind::kCheckpointCompleted)
      longest = std::max(longest, Duration{engine::read<engine::events::CheckpointCompleted>(event).duration_ns});
    if (lossy && !unlucky && engine::fails_for(engine::FailureReason::kWorkerLost, event)) unlucky = event.attempt;
    if (engine::fails_for(engine::FailureReason::kUserCode, event)) thrown = event.attempt;
    if (engine::fails_for(engine::FailureReason::kRescale, event)) rescaled = event.attempt;
    if (unlucky == event.attempt || thrown == event.attempt || rescaled == event.attempt) continue;
    if (kind == engine::EventKind::kJobFailing)
      setbacks.push_back({event.at, fmt::format("attempt {} failed", event.attempt)});
    if (kind == engine::EventKind::kCheckpointAborted &&
        engine::read<engine::events::CheckpointAborted>(event).reason !=
            static_cast<int64_t>(engine::AbortReason::kSubsumed))
      setbacks.push_back({event.at, fmt::format("checkpoint {} was aborted", engine::checkpoint_of(event))});
  }
  Setbacks result{.failures = std::move(setbacks), .waivers = reasons_to_expect_failures(scenario, longest)};
  if (!result.waivers.empty()) result.failures.clear();
  if (unlucky) result.waivers.push_back(adapter::WaiverReason::kHeartbeatsLost);
  if (thrown) result.waivers.push_back(adapter::WaiverReason::kUserCodeThrows);
  return result;
}

Bytes encode_setbacks(const Setbacks& setbacks) {
  EncodedSetbacks encoded{{}, setbacks.waivers};
  for (const Setback& setback : setbacks.failures) encoded.first.emplace_back(setback.at, setback.what);
  return encode(encoded);
}

Setbacks decode_setbacks(const Bytes& bytes) {
  const Result<EncodedSetbacks> encoded = decode<EncodedSetbacks>(bytes);
  CHECK(encoded.has_value(), "the summary of the fault-free run cannot be decoded");
  Setbacks setbacks{.failures = {}, .waivers = encoded->second};
  for (const auto& [at, what] : encoded->first) setbacks.failures.push_back({at, what});
  return setbacks;
}

}  // namespace wavetank::flink
