// Duplicates follow from the guarantee that a system claims for its settings, and each engine knows its own losses.
#include "engine/common/adapter/verdict/replay_exposure.h"

#include <fmt/format.h>

#include <set>

#include "base/ranges.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/log/append_log.h"
#include "engine/common/model/operators/log_sink.h"
#include "harness/run/aimed_crash.h"

namespace wavetank::adapter {
namespace {

using oracle::Guarantee;

struct Exposure {
  const engine::TopicPlan* sink = nullptr;
  std::string reason;  ///< a clause
  Cause remedy;
  bool by_checkpoints = false;  ///< the sink's writes are safe, but a snapshot can hold records that are read again
  std::vector<LossExposure::Moment> moments = {};
  bool certain = true;
};

engine::SinkMode mode_of(const Deployment& deployment, const engine::TopicPlan& sink) {
  return engine::sink_settings(deployment.job.vertex(sink.vertex)).mode;
}

/// The first sink in `mode` that has output; null if there is none.
const engine::TopicPlan* writing_sink(const Deployment& deployment, engine::SinkMode mode) {
  for (const auto& [id, partition] : deployment.tail.partitions)
    if (const engine::TopicPlan& topic = deployment.plan.topics[id.topic];
        !topic.input && !partition.runs.empty() && mode_of(deployment, topic) == mode)
      return &topic;
  return nullptr;
}

/// Barriers need no alignment in a task with one input channel, so such jobs are exactly-once in either mode.
bool merges_channels(const engine::Plan& plan) {
  return ranges::any_of(plan.tasks, [](const engine::TaskPlan& task) { return task.inputs.size() > 1; });
}

std::optional<Exposure> exposure_to_duplicates(const Deployment& deployment) {
  const harness::Scenario& scenario = *deployment.scenario;
  const Guarantee asked = judged_guarantee(scenario);
  const Guarantee claimed = claimed_guarantee(scenario);
  const bool forbids_duplicates = asked == Guarantee::kExactlyOnce || asked == Guarantee::kAtMostOnce;
  if (!forbids_duplicates || claimed != Guarantee::kAtLeastOnce) return {};
  const auto remedy = [](std::string_view change) {
    return Cause{"expect.guarantee", fmt::format("{}, or expect `at_least_once: true`.", change)};
  };
  const engine::TopicPlan* sink = writing_sink(deployment, engine::SinkMode::kPlain);
  if (sink != nullptr)
    return Exposure{sink, fmt::format("the sink '{}' has no transactions", sink->vertex),
                    remedy("Write in transactions (`mode: transactional`) or to a table (`mode: upsert`)")};
  for (const engine::SinkMode mode : {engine::SinkMode::kTransactional, engine::SinkMode::kUpsert})
    if (sink == nullptr) sink = writing_sink(deployment, mode);
  if (sink == nullptr) return {};
  if (!engine_of(scenario).checkpoint.aligns()) {
    if (!merges_channels(deployment.plan)) return {};
    return Exposure{sink, fmt::format("at-least-once checkpoints can repeat records for the sink '{}'", sink->vertex),
                    remedy("Set `engine.checkpoint.mode: exactly_once`"), true};
  }
  // Then only sinks without output are exposed.
  if (claimed_guarantee(deployment.job, true) == claimed) return {};
  return Exposure{sink, fmt::format("the job writes to the sink '{}' at least once", sink->vertex),
                  remedy("Use transactions that include the input's offsets, if the system has them")};
}

std::optional<Exposure> exposure_of(const Deployment& deployment, const std::optional<LossExposure>& loss) {
  if (std::optional<Exposure> duplicates = exposure_to_duplicates(deployment)) return duplicates;
  const harness::Scenario& scenario = *deployment.scenario;
  if (!loss || expected_output(scenario).guarantee == GuaranteeSetting::kNone ||
      judged_guarantee(scenario) == Guarantee::kAtMostOnce)
    return {};
  for (const engine::SinkMode mode :
       {engine::SinkMode::kPlain, engine::SinkMode::kTransactional, engine::SinkMode::kUpsert})
    if (const engine::TopicPlan* const sink = writing_sink(deployment, mode))
      return Exposure{.sink = sink,
                      .reason = loss->reason,
                      .remedy = loss->remedy,
                      .moments = loss->moments,
                      .certain = loss->certain};
  return {};
}

/// The writer has not heard of an append yet, so no checkpoint or commit covers it.
std::set<Time> write_times(const Deployment& deployment, const engine::TopicPlan& sink) {
  std::set<Time> times;
  for (const auto& [id, partition] : deployment.tail.partitions)
    for (const ReadRun& read : partition.runs)
      if (const std::optional<Time> at = deployment.appends->written_at(id, read.run.offset, read.readable);
          at && id.topic == sink.topic)
        times.insert(*at);
  return times;
}

/// When checkpoints completed that hold records from behind their barriers.
std::set<Time> inexact_checkpoint_times(const faults::History& history) {
  std::set<int64_t> inexact;
  std::set<Time> times;
  for (size_t i = 0; i < history.size(); ++i) {
    const Event& event = history[i];
    if (engine::kind_of(event) == engine::EventKind::kBarrierOvertaken)
      inexact.insert(engine::read<engine::events::BarrierOvertaken>(event).checkpoint);
    if (engine::kind_of(event) == engine::EventKind::kCheckpointCompleted &&
        inexact.contains(engine::read<engine::events::CheckpointCompleted>(event).checkpoint))
      times.insert(event.at);
  }
  return times;
}

}  // namespace

void judge_replay_exposure(const Deployment& deployment, const std::optional<LossExposure>& loss, Finding& guarantee) {
  const harness::Scenario& scenario = *deployment.scenario;
  // A scenario that is meant to break the guarantee has to do so with its own faults.
  if (scenario.faults.faults.empty() || ranges::count(scenario.expect.violated, guarantee_invariant(scenario)) != 0)
    return;
  // A reproducer of another failure repeats only that one.
  const harness::Reproduction& repeated = scenario.reproduces;
  if (!repeated.build.empty() && !ranges::contains(repeated.violated, guarantee_invariant(scenario))) return;
  const std::optional<Exposure> exposure = exposure_of(deployment, loss);
  if (!exposure) return;
  if (!exposure->certain)
    guarantee.violated_parts.emplace_back(harness::kPossibleLoss);
  else
    guarantee = {.verdict = Verdict::kViolated,
                 .summary = "a crash at another moment breaks it, because " + exposure->reason,
                 .violations = 1,
                 .violated_parts = {std::string(harness::kMissedMoment)}};
}

std::optional<Cause> explain_replay_exposure(const Deployment& deployment, const std::optional<LossExposure>& loss,
                                             const Finding& violation) {
  const std::optional<Exposure> exposure = exposure_of(deployment, loss);
  if (!exposure || ranges::count(violation.violated_parts, harness::kMissedMoment) == 0) return {};
  return exposure->remedy;
}

std::vector<harness::AimedCrash> find_replay_moments(const Deployment& deployment,
                                                     const std::optional<LossExposure>& loss,
                                                     const faults::History& history) {
  const std::optional<Exposure> exposure = exposure_of(deployment, loss);
  if (!exposure) return {};
  std::vector<harness::AimedCrash> moments;
  const auto add = [&](Time at, const std::string& node) {
    if (at > Time{})
      moments.push_back({.sink = exposure->sink->vertex, .node = node, .at = at, .reason = exposure->reason});
  };
  for (const auto& [at, worker] : exposure->moments) add(at, worker == kNoNode ? "" : deployment.node_names.at(worker));
  if (!moments.empty()) return moments;
  for (const Time at :
       exposure->by_checkpoints ? inexact_checkpoint_times(history) : write_times(deployment, *exposure->sink))
    add(at, "");
  return moments;
}

}  // namespace wavetank::adapter
