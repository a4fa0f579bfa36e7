// The state store's background task: snapshots bound the deltas that a recovery reads.

#include "base/ranges.h"
#include "engine/spark/model/events.h"
#include "engine/spark/model/links.h"
#include "engine/spark/model/task.h"

namespace wavetank::spark {
namespace {

/// How soon the state of a running task is looked at again.
constexpr Duration kBusyStateDelay = 50_ms;

class Maintenance final : public Actor {
 public:
  Maintenance(std::shared_ptr<ExecutorMemory> memory, engine::TimerPhases timers)
      : memory_(std::move(memory)), config_(memory_->application.config), timers_(timers) {}

  void start(Env& env) override {
    env_ = &env;
    links_ = std::make_unique<Links>(env, memory_->application, memory_->directory);
    const Time preloaded = config_.preload.value_or(Preload{}).snapshot;
    const Time first_round = env.now() + timers_.first_tick("maintenance", config_.state.maintenance_interval);
    env.arm(kRound, env.now() < preloaded ? preloaded : first_round);
  }
  void receive(Address from, Message message) override {
    links_->receive(from, std::move(message));
    poll();
  }
  void wake(TimerId timer) override {
    if (timer == kRound) {
      env_->arm(kRound, env_->now() + config_.state.maintenance_interval);
      due_.clear();
      for (const auto& [unit, state] : memory_->states)
        if (memory_->application.stages.of(unit).stateful) due_.push_back(unit);
    }
    poll();
  }
  void unreachable(NodeId peer, uint32_t /*incarnation*/) override { disconnected(peer); }
  void disconnected(NodeId peer) override {
    links_->disconnected(peer);
    poll();
  }

 private:
  enum Timer : TimerId { kPoll, kRound };

  void poll() {
    links_->poll_files();
    if (const std::optional<FileResult> result = links_->files().take()) {
      if (result->status == FileStatus::kOk) stored();
      writing_ = false;
    }
    std::erase_if(due_, [&](uint32_t unit) { return !writing_ && maintain(unit); });
    if (!writing_ && !due_.empty()) links_->wake_by(env_->now() + kBusyStateDelay);
    links_->poll_files();
    links_->arm(kPoll);
  }

  /// False if a task is using the unit's state.
  bool maintain(uint32_t unit) {
    const auto held = memory_->states.find(unit);
    if (held == memory_->states.end()) return true;
    if (!held->second) return false;
    VersionedState& state = *held->second;
    const bool preloaded = config_.preload && state.snapshot_version() == 0;
    if (!preloaded && state.version() - state.snapshot_version() <= config_.state.min_deltas_for_snapshot) return true;
    Bytes snapshot = state.snapshot();
    file_ = {.id = {unit, FileKind::kSnapshot, state.version()}, .size_bytes = snapshot.weighted_size()};
    env_->spend(memory_->application.costs.per_snapshot_byte * static_cast<int64_t>(file_.size_bytes));
    links_->files().write(memory_->run, file_.id, std::move(snapshot), env_->now());
    writing_ = true;
    return true;
  }

  /// The files before a snapshot are needed until all retained versions can be built from it.
  void stored() {
    const FileId& id = file_.id;
    report(*env_, memory_->run, kStateSnapshot(id.unit, id.version, file_.size_bytes));
    std::vector<uint64_t>& versions = snapshots_[id.unit];
    versions.push_back(id.version);
    const auto retained =
        ranges::find_if(versions, [&](uint64_t each) { return each + config_.min_batches_to_retain > id.version; });
    if (retained == versions.begin()) return;
    links_->files().purge(memory_->run, id.unit, retained[-1]);
    versions.erase(versions.begin(), retained);
  }

  std::shared_ptr<ExecutorMemory> memory_;
  const Config& config_;
  engine::TimerPhases timers_;
  Env* env_ = nullptr;
  std::unique_ptr<Links> links_;
  std::vector<uint32_t> due_;  ///< units that this round has not looked at yet
  bool writing_ = false;
  FileInfo file_;
  std::map<uint32_t, std::vector<uint64_t>> snapshots_;  ///< by unit: the versions that this executor has stored
};

}  // namespace

std::unique_ptr<Actor> make_maintenance(std::shared_ptr<ExecutorMemory> memory, engine::TimerPhases timers) {
  return std::make_unique<Maintenance>(std::move(memory), timers);
}

}  // namespace wavetank::spark
