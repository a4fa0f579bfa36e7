// A remedy is proposed only where the run shows the cost that it addresses.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "engine/operators/keyed_types.h"
#include "engine/operators/log_source.h"
#include "scenarios/accounting.h"
#include "systems/advice/remedies.h"
#include "systems/pipeline/machines.h"

namespace wavetank::systems {
namespace {

/// A shorter phase is not worth a change.
constexpr Duration kNotablePhase = 5_s;
/// Ranks wrong output and failing checkpoints above any delay.
constexpr Duration kUrgent{INT64_MAX};
constexpr size_t kMostRemedies = 3;

class StreamRemedies {
 public:
  StreamRemedies(const ScenarioSettings& settings, const scenarios::RunResult& run) : settings_(settings), run_(run) {
    if (!run.episodes.empty()) episode_ = std::ranges::max(run.episodes, {}, &faults::Episode::total);
    for (const faults::LedgerEntry& entry : run.ledger)
      if (std::ranges::count(episode_.faults, entry.id) != 0 && entry.what.starts_with("worker-")) loss_ = &entry;
  }

  std::vector<scenarios::Remedy> find() {
    const std::string_view system = settings_.system();
    if (system != "kafka-streams") late_records();
    if (system == "barrier") unaligned_checkpoints();
    if (system == "storm") pending_tuples();
    // The phases of a recovery that never ended do not show its cause.
    if (!episode_.censored || episode_.outlasted_input) recovery(system);
    std::vector<scenarios::Remedy> remedies;
    for (auto& [cost, remedy] : found_)
      if (cost >= std::max(kNotablePhase, episode_.total() / 10) && remedies.size() < kMostRemedies)
        remedies.push_back(std::move(remedy));
    return remedies;
  }

 private:
  scenarios::Remedy& add(Duration cost, std::string purpose, std::string change) {
    return found_.emplace(cost, scenarios::Remedy{std::move(purpose), std::move(change)})->second;
  }
  Duration time(std::string_view key) const { return settings_.get<Duration>(key); }
  void halve(scenarios::Remedy& remedy, std::string_view key) const {
    settings_.set(remedy, key, format_option(time(key) / 2));
  }
  scenarios::Remedy& detect_sooner(Duration cost, std::string_view what) {
    return add(cost, "notice a lost worker sooner", fmt::format("halve the {}, at the risk of false alarms", what));
  }

  void recovery(std::string_view system) {
    if (system == "barrier") checkpoint_interval();
    if (loss_ == nullptr) return;
    if (system == "barrier") flink_worker_loss();
    if (system == "kafka-streams") streams_deploy();
    if (system == "kafka-streams") group_member_loss("streams");
    if (system == "kafka-consumer") group_member_loss("consumer");
    if (system == "kafka-streams" && settings_.text("streams.standbys") == "0" && workers() > 1)
      settings_.set(add(phases_.restore - time("streams.startup.first_tasks"), "shorten the restore",
                        "keep a standby replica of each store"),
                    "streams.standbys", "1");
    if (system == "spark" && phases_.detect * 2 > time("spark.network_timeout") &&
        time("spark.network_timeout") > time("spark.heartbeat_interval") * 4) {
      scenarios::Remedy& remedy = detect_sooner(phases_.detect, "network timeout");
      halve(remedy, "spark.network_timeout");
      halve(remedy, "spark.timeout_check_interval");
    }
  }

  void late_records() {
    if (run_.counts.late_inputs == 0 || pipeline::expected_output(settings_.scenario()).late) return;
    if (run_.counts.late_by == 0_s) return;
    const Duration more = 1_s * ((run_.counts.late_by + 1_s - 1_ns) / 1_s);
    scenarios::Remedy& remedy = add(kUrgent, std::string(scenarios::kIncludeLateRecords),
                                    fmt::format("delay the watermark by another {}", format_option(more)));
    for (const engine::VertexSpec& vertex : pipeline::job_of(settings_.scenario()).vertices) {
      if (vertex.kind != engine::VertexKind::kSource) continue;
      const Duration delay = engine::settings_from<engine::LogSourceSettings>(vertex).out_of_order;
      settings_.set(remedy, fmt::format("job.sources.{}.out_of_order", vertex.name), format_option(delay + more));
    }
  }

  /// Whether tasks were blocked by backpressure for most of the checkpoint.
  bool under_backpressure(const scenarios::CheckpointRow& row) const {
    int balance = 0;
    for (const scenarios::ProgressSample& sample : run_.progress)
      if (sample.at > row.triggered && sample.at <= row.triggered + row.duration)
        balance += sample.blocked_permille >= 100 ? 1 : -1;
    return balance > 0;
  }

  void unaligned_checkpoints() {
    // Flink has unaligned checkpoints only in this mode, and one at a time.
    if (settings_.text("engine.protocol") != "aligned" || settings_.text("engine.checkpoint.mode") != "exactly_once" ||
        settings_.text("engine.checkpoint.max_concurrent") != "1")
      return;
    Duration cost;
    int slow = 0;
    for (const scenarios::CheckpointRow& row : run_.chronicle.checkpoints) {
      const Duration queued = row.duration - row.async.value_or(0_s) - row.sync.value_or(0_s);
      const bool expired = row.cause == "expired";
      if (!expired && (row.status != scenarios::CheckpointStatus::kCompleted || queued < kNotablePhase)) continue;
      if (queued * 2 < row.duration || !under_backpressure(row)) continue;
      cost = std::max(cost, expired ? kUrgent : queued);
      ++slow;
    }
    // A single one may have waited for a node that was away.
    if (slow > 1)
      settings_.set(add(cost, "complete checkpoints under backpressure", "enable unaligned checkpoints"),
                    "engine.protocol", "unaligned");
  }

  void checkpoint_interval() {
    const Duration interval = time("engine.checkpoint.interval");
    Duration took;
    int64_t completed = 0;
    for (const scenarios::CheckpointRow& row : run_.chronicle.checkpoints) {
      if (row.status != scenarios::CheckpointStatus::kCompleted) continue;
      took += row.duration;
      ++completed;
    }
    if (episode_.attempts == 0 || completed == 0 || !run_.consumer ||
        took / completed + time("engine.checkpoint.min_pause") > interval / 2)
      return;
    const Duration commit_wait = std::min(run_.consumer->longest_gap.length - episode_.total(), interval / 2);
    halve(
        add(std::max(phases_.replay, commit_wait), "replay less and commit sooner", "take checkpoints twice as often"),
        "engine.checkpoint.interval");
  }

  uint32_t workers() const { return pipeline::machines_of(settings_.scenario()).workers.count; }

  void flink_worker_loss() {
    // Until heartbeats have failed, Flink restarts the job on the dead worker's slots.
    const bool restarts_in_vain = settings_.is_flink() && episode_.attempts > 1 && episode_.faults.size() == 1;
    const Duration unnoticed = phases_.detect + (restarts_in_vain ? phases_.restart : 0_s);
    if (phases_.wait_for_slots >= kNotablePhase) {
      // Without free slots, noticing the loss sooner would only lengthen the wait.
      spare_workers();
    } else if (time("engine.heartbeat.timeout") >= 10_s && episode_.attempts > 0 && workers() > needed_workers()) {
      scenarios::Remedy& remedy = detect_sooner(unnoticed, "heartbeat interval and timeout");
      halve(remedy, "engine.heartbeat.interval");
      halve(remedy, "engine.heartbeat.timeout");
    }
    if (settings_.text("engine.local_recovery") == "false" && workers() > 1)
      settings_.set(add(phases_.restore - time("engine.startup.first_tasks") - time("engine.startup.tasks"),
                        "download less state", "enable local recovery; tasks that move still download theirs"),
                    "engine.local_recovery", "true");
  }

  uint32_t needed_workers() const {
    uint32_t parallelism = 1;
    for (const scenarios::TopologyVertex& vertex : run_.chronicle.topology.vertices)
      parallelism = std::max(parallelism, vertex.parallelism);
    return (parallelism - 1) / pipeline::machines_of(settings_.scenario()).workers.slots + 1;
  }

  void spare_workers() {
    if (workers() != needed_workers() || loss_->touched != 1) return;
    scenarios::Remedy& remedy = add(phases_.wait_for_slots, "avoid the wait for a replacement", "keep a spare worker");
    settings_.set(remedy, "cluster.workers.count", format_option(workers() + 1));
    if (!settings_.is_flink()) return;
    // On native Kubernetes and YARN, Flink releases a TaskManager that is merely idle.
    remedy.configuration = {settings_.text("engine.slots.provider") == "on_demand"
                                ? "slotmanager.redundant-taskmanager-num: 1"
                                : fmt::format("# Run {} TaskManagers.", workers() + 1)};
  }

  /// By default, a stopped instance stays in its group until its session expires.
  void streams_deploy() {
    if (std::ranges::count(settings_.scenario().faults.faults, "rolling_deploy", &faults::Fault::kind) == 0 ||
        settings_.text("streams.leave_on_close") == "true" || settings_.text("streams.static_membership") == "true" ||
        workers() < 2)
      return;
    scenarios::Remedy& remedy = add(episode_.total(), "move tasks at once in a deploy",
                                    "let a stopping instance leave its group, and keep a standby");
    settings_.set(remedy, "streams.leave_on_close", "true");
    if (settings_.text("streams.standbys") == "0") settings_.set(remedy, "streams.standbys", "1");
  }

  void group_member_loss(const std::string& section) {
    const Duration session = time(section + ".session_timeout");
    if (phases_.detect * 2 < session) return;
    const bool returns_in_time =
        loss_->kind != "pause" && loss_->end != Time::never() &&
        loss_->end - loss_->start + time(section + ".startup.process") + kNotablePhase < session;
    if (returns_in_time && settings_.text(section + ".static_membership") == "false")
      settings_.set(add(phases_.detect, "resume as soon as an instance is back", "use static group membership"),
                    section + ".static_membership", "true");
    else if (!returns_in_time && workers() > 1 && settings_.text(section + ".group_protocol") != "consumer" &&
             session >= std::max(18_s, time(section + ".heartbeat_interval") * 6))
      halve(detect_sooner(phases_.detect, "session timeout"), section + ".session_timeout");
  }

  /// For tuples that time out in queues. After a crash they time out anyway, and a limit can stall a window.
  void pending_tuples() {
    const auto timeouts = std::ranges::find(run_.details.counters, "tuples timed out", &Details::Counter::name);
    const bool only_overload = std::ranges::all_of(run_.ledger, [](const faults::LedgerEntry& entry) {
      return entry.kind == "slow_cpu" || entry.kind == "load" || entry.kind == "limit_bandwidth";
    });
    const bool diagnosed = std::ranges::count(run_.findings, "storm.message_timeout", &Finding::setting) != 0;
    if (timeouts == run_.details.counters.end() || timeouts->value == 0 || !(only_overload || diagnosed)) return;
    uint64_t spouts = 1;
    for (const engine::VertexSpec& vertex : pipeline::job_of(settings_.scenario()).vertices) {
      if (engine::window_length(vertex) > 0_s) return;
      if (vertex.kind != engine::VertexKind::kSource) continue;
      const uint32_t partitions = engine::settings_from<engine::LogSourceSettings>(vertex).partitions;
      spouts = std::max<uint64_t>(spouts, vertex.parallelism != 0 ? vertex.parallelism : partitions);
    }
    // A spout's input in an eighth of the timeout.
    uint64_t pending = pipeline::workload_of(settings_.scenario()).rate.per_hour / 3600 *
                       static_cast<uint64_t>(time("storm.message_timeout") / 1_s) / 8 / spouts;
    if (const auto now = settings_.get<uint64_t>("storm.max_spout_pending"); now != 0)
      pending = std::min(pending, now / 2);
    if (pending > 0)
      settings_.set(add(kUrgent, "keep tuples from timing out in queues", "allow fewer pending tuples"),
                    "storm.max_spout_pending", format_option(pending));
  }

  const ScenarioSettings& settings_;
  const scenarios::RunResult& run_;
  faults::Episode episode_;  // the longest recovery
  const faults::RecoveryPhases& phases_ = episode_.phases;
  const faults::LedgerEntry* loss_ = nullptr;  // its fault on a worker
  std::multimap<Duration, scenarios::Remedy, std::greater<>> found_;
};

}  // namespace

std::vector<scenarios::Remedy> stream_remedies(const ScenarioSettings& settings, const scenarios::RunResult& run) {
  return StreamRemedies(settings, run).find();
}

}  // namespace wavetank::systems
