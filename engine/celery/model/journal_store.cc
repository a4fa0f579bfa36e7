// The store of a single broker: the queue changes in memory first, and its steps are appended to a file in batches.
#include <deque>
#include <utility>

#include "engine/celery/model/events.h"
#include "engine/celery/model/protocol.h"
#include "engine/celery/model/store.h"
#include "engine/common/model/frames.h"

namespace wavetank::celery {

BOOST_DESCRIBE_STRUCT(Step, (), (kind, count, at, task))

namespace {

constexpr std::string_view kJournalFile = "queue";
constexpr Duration kClassicSyncInterval = 200_ms;  // of RabbitMQ's queue process
constexpr Duration kRedisSyncInterval = 1_s;
constexpr Duration kDiskRetry = 20_ms;

/// A classic queue buffers its steps until the next sync, which a pending confirm brings forward. Redis with `everysec`
/// writes at once and syncs later. Redis with `always`, and SQS, sync every write.
class JournalStore final : public Store {
 public:
  JournalStore(const CeleryConfig& config, engine::TimerPhases timers)
      : queue_(rules_of(config.broker)),
        timers_(timers),
        buffers_(config.broker.rabbitmq()),
        syncs_always_(!buffers_ && config.durable_confirms()),
        confirms_unsynced_(!buffers_ && !syncs_always_) {}

  void open(Env& env, StoreListener& listener) override {
    env_ = &env;
    listener_ = &listener;
    begin(Phase::kRead);
  }
  bool ready() const override { return ready_; }
  bool leads() const override { return ready_; }
  const Queue& queue() const override { return queue_; }
  void close() override { sync_due_ = true; }

  void submit(const Command& command) override {
    steps_.clear();
    queue_.apply(command, steps_);
    for (const Step& step : steps_) {
      if (step.kind <= Step::kDropped) {
        env_->report(event_of(step, false));
        unwritten_.push_back(step);
      }
      listener_->applied(step);
    }
    if (command.kind != Command::kPublish || command.count == 0) return;
    unconfirmed_.emplace_back(command.connection, command.task.message);
    sync_due_ |= buffers_;
  }

  void work() override {
    if (!ready_ || (unwritten_.empty() && !unsynced_)) return;
    const Duration interval = buffers_ ? kClassicSyncInterval : kRedisSyncInterval;
    if (!std::exchange(sync_timer_armed_, true))
      env_->arm(kSyncTimer, env_->now() + std::exchange(timers_, {}).first_tick("sync", interval));
    if (phase_ != Phase::kIdle) return;
    const bool sync = sync_due_ || syncs_always_;
    if (!sync && (buffers_ || unwritten_.empty())) return;
    sync_due_ = false;
    batch_ = {.cut = env_->now(), .confirms = unconfirmed_.size(), .sync = sync};
    if (unwritten_.empty()) return begin(Phase::kSync);
    batch_.bytes = engine::frame(unwritten_, {kJournalFile, file_size_});
    unwritten_.clear();
    begin(Phase::kAppend);
  }

  void wake(TimerId timer) override {
    if (timer == kRetryTimer) return begin(phase_);
    sync_timer_armed_ = false;
    sync_due_ = unsynced_ || !unwritten_.empty() || phase_ == Phase::kAppend;
  }

  void completed(DiskOperation /*operation*/, const Result<Bytes>& outcome) override {
    if (!outcome && outcome.error().code == ErrorCode::kNotFound && phase_ == Phase::kRead) {
      disk_lost_ = env_->replacement();
      return serve();
    }
    if (!outcome) return env_->arm(kRetryTimer, env_->now() + kDiskRetry);
    if (phase_ == Phase::kRead) return read(*outcome);
    if (phase_ == Phase::kTruncate) return begin(Phase::kSync);
    if (!ready_) return serve();
    if (phase_ == Phase::kAppend) return written();
    unsynced_ = false;
    phase_ = Phase::kIdle;
    env_->report(event_of(kQueueSynced, batch_.cut.ns));
    confirm();
  }

 private:
  enum class Phase : uint8_t { kIdle, kRead, kTruncate, kAppend, kSync };
  enum Timer : TimerId { kSyncTimer, kRetryTimer };
  struct Batch {
    Time cut;
    size_t confirms = 0;  // the first so many of unconfirmed_
    bool sync = false;
    Bytes bytes = {};
  };

  void begin(Phase phase) {
    phase_ = phase;
    Disk& disk = env_->disk();
    if (phase == Phase::kRead) disk.read(kJournalFile, 0, UINT64_MAX);
    if (phase == Phase::kTruncate) disk.truncate(kJournalFile, file_size_);
    if (phase == Phase::kAppend) disk.append(kJournalFile, batch_.bytes);
    if (phase == Phase::kSync) disk.sync(kJournalFile);
  }

  void read(const Bytes& file) {
    for (const auto& batch : engine::read_frames<std::vector<Step>>(file, kJournalFile, file_size_))
      steps_.insert(steps_.end(), batch.begin(), batch.end());
    disk_lost_ = file_size_ < file.size() && !engine::torn_frame(file, {kJournalFile, file_size_});
    begin(Phase::kTruncate);
  }

  void serve() {
    for (const Step& step : queue_.recover(steps_)) {
      Event event = event_of(kMessageRecovered, step.task.number, step.task.message, step.kind, step.count, step.at.ns);
      event.attempt = env_->incarnation();
      env_->report(event);
    }
    phase_ = Phase::kIdle;
    ready_ = true;
    Event event = event_of(kQueueRecovered, queue_.length(), disk_lost_);
    event.attempt = env_->incarnation();
    env_->report(event);
  }

  void written() {
    file_size_ += batch_.bytes.size();
    unsynced_ = true;
    if (confirms_unsynced_) confirm();
    begin(batch_.sync ? Phase::kSync : Phase::kIdle);
  }

  void confirm() {
    for (; batch_.confirms > 0; --batch_.confirms) {
      listener_->secured(unconfirmed_.front().first, unconfirmed_.front().second);
      unconfirmed_.pop_front();
    }
  }

  Queue queue_;
  engine::TimerPhases timers_;  // until the first sync
  bool buffers_;
  bool syncs_always_;
  bool confirms_unsynced_;
  Env* env_ = nullptr;
  StoreListener* listener_ = nullptr;
  Phase phase_ = Phase::kIdle;  // one disk operation is outstanding at a time
  bool ready_ = false;
  bool disk_lost_ = false;
  bool unsynced_ = false;
  bool sync_due_ = false;
  bool sync_timer_armed_ = false;
  uint64_t file_size_ = 0;
  Batch batch_;
  std::vector<Step> steps_;  // of the journal during recovery, and then of one command
  std::vector<Step> unwritten_;
  std::deque<std::pair<ConnectionId, MessageId>> unconfirmed_;
};

}  // namespace

std::unique_ptr<Store> make_journal_store(const Config& config) {
  return std::make_unique<JournalStore>(config.celery, config.timers);
}

}  // namespace wavetank::celery
