// The defaults of a stream engine.
#include "engine/common/adapter/run/stream_engine.h"

#include <fmt/format.h>

#include <iterator>
#include <set>

#include "base/ranges.h"
#include "engine/common/adapter/run/stream_system.h"
#include "engine/common/adapter/spec/transaction_expiry.h"
#include "engine/common/model/log/append_log.h"
#include "engine/common/model/operators/registry.h"

namespace wavetank::adapter {
namespace {

/// For the messages and disk writes of a commit.
constexpr Duration kCommitAllowance = 500_ms;

const StreamSystem& stream_system_of(const harness::Scenario& scenario) {
  return dynamic_cast<const StreamSystem&>(*scenario.system.get());
}

std::string cause_of_wait(const ResultWait& wait, std::span<const faults::Recovery> episodes) {
  if (wait.input.place.source != nullptr && wait.input.arrival == Time::never())
    return fmt::format("idle partition {} held back the watermark", wait.input.place.partition_name());
  for (const faults::Recovery& episode : episodes)
    if (episode.began < wait.until && episode.began + episode.total() > wait.from)
      return fmt::format("the job was recovering from a {} at {}", episode.faults.empty() ? "failure" : "fault",
                         to_string(episode.began));
  return {};
}

/// For each checkpoint that has committed output: when it completed, and the age of its oldest write at that time.
std::map<Time, Duration> transaction_ages(const Deployment& deployment, const faults::History& history) {
  std::set<Time> completed;
  const faults::History& milestones = history.milestones().outline();
  for (size_t i = 0; i < milestones.size(); ++i)
    if (milestones[i].kind == Milestone::kSaved && milestones[i].at > Time{}) completed.insert(milestones[i].at);
  std::map<Time, Duration> ages;
  for (const auto& [id, partition] : deployment.tail.partitions)
    for (const ReadRun& read : partition.runs) {
      const auto later = completed.upper_bound(read.readable);
      if (later == completed.begin()) continue;
      const Time at = *std::prev(later);
      const std::optional<Time> written = deployment.appends->written_at(id, read.run.offset, read.readable);
      if (written && *written < at) ages[at] = std::max(ages[at], at - *written);
    }
  return ages;
}

}  // namespace

std::unique_ptr<OutputModel> StreamEngine::output_model(const ReadBack& run) {
  if (!run.finished) return nullptr;
  return reference_model(deployment(), gather_witnessed(deployment(), witness()), ReplayedRows::kOfAnyState);
}

/// A crash just after a checkpoint has completed delays its commit. Slow checkpoints make the transactions older than
/// the settings say.
std::optional<LossExposure> StreamEngine::loss_exposure() const {
  const engine::EngineConfig& config = engine_of(scenario());
  const std::optional<Duration> timeout =
      dynamic_cast<const harness::CycleExtension&>(*scenario().system.get()).commit_timeout();
  if (!timeout) return {};
  const std::map<Time, Duration> ages = transaction_ages(deployment(), context_.history);
  Duration oldest;
  for (const auto& [completed, age] : ages) oldest = std::max(oldest, age);
  const bool certain = failover_loses_transactions(config);
  if (!certain && *timeout >= oldest + config.heartbeat.timeout + config.startup.process) return {};
  LossExposure exposure{
      .reason = fmt::format("transactions expire after {}, before a silent worker is replaced", for_people(*timeout)),
      .remedy = {.setting = "engine.transaction_timeout",
                 .advice = "Raise engine.transaction_timeout (transaction.timeout.ms) above the checkpoint interval, "
                           "the checkpoint timeout and the longest downtime together."},
      .certain = certain};
  for (const auto& [completed, age] : ages)
    if (age >= oldest - oldest / 10) exposure.moments.push_back({completed});
  return exposure;
}

JobCourse StreamEngine::course(const ReadBack& run) const {
  const StreamSystem& system = stream_system_of(scenario());
  // Caches, rounds and watermark timers hold back only the results of keyed operators.
  const bool stateful = ranges::any_of(
      deployment().job.vertices, [](const engine::VertexSpec& vertex) { return engine::type_of_vertex(vertex).keyed; });
  return {.running = context_.first_served,
          .finished = run.finished,
          .rewrites = system.guarantee() != oracle::Guarantee::kExactlyOnce,
          .commit_wait = system.commit_interval() + kCommitAllowance,
          .cause = [episodes = run.episodes](const ResultWait& wait) { return cause_of_wait(wait, episodes); },
          .writes = stateful ? SinkWrites::kAtCommit : SinkWrites::kAtOnce};
}

std::optional<Cause> StreamEngine::explain_wait(const Finding& violation,
                                                const harness::ConsumerEvidence& consumer) const {
  const StreamSystem& system = stream_system_of(scenario());
  if (!consumer.waited_for_commit(violation.invariant) || system.commit_interval_key().empty()) return {};
  const Duration interval = system.commit_interval();
  Cause cause{.advice = fmt::format(
                  "No recovery was under way. A result waits for its window and then for the next commit ({} is {}).",
                  system.commit_interval_key(), format_option(interval))};
  // Below that, the commit's own duration outweighs the interval.
  if (interval > 2 * kCommitAllowance)
    cause.cure = {fmt::format("{}={}", system.commit_interval_key(), format_option(interval / 2))};
  return cause;
}

}  // namespace wavetank::adapter
