// The Kafka spout: reads its partitions, emits and replays tuples, and commits offsets.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "engine/storm/executor.h"
#include "engine/storm/offset_log.h"
#include "engine/storm/spout_ledger.h"

namespace wavetank::storm {
namespace {

constexpr size_t kMaxPollRecords = 500;
constexpr Duration kFirstCommitDelay = 500_ms;

class Spout final : public Executor {
 public:
  explicit Spout(ExecutorContext context)
      : Executor(std::move(context)),
        partitions_(engine::partitions_of(component().partitions, subtask(), component().tasks)),
        ledger_(0, 0, 0),
        progress_(partitions_.size()) {}

  std::string inspect() const override {
    return fmt::format("{}: {} tuples pending", setup().topology.task_name(task()), ledger_.pending());
  }

 private:
  void open() override {
    const uint32_t limit = config().acking ? config().max_spout_pending : 0;
    const uint32_t weight = setup().engine.weight.record;
    ledger_ = SpoutLedger(partitions_.size(), draw_root(), (limit + weight - 1) / weight);
    offsets_ = std::make_unique<OffsetLog>(engine::PartitionId{setup().topology.offsets_topic, 0},
                                           setup().engine.request, env().random());
    next_rotation_ = now() + config().message_timeout;
    next_commit_ = now() + kFirstCommitDelay;
  }

  void execute(const Input& input) override {
    size_t settled = 0;
    for (const Anchor& anchor : input.anchors())
      if (input.type == kTreesAcked ? ledger_.ack(anchor.root) : ledger_.fail(anchor.root, now())) ++settled;
    if (settled != 0) env().report((input.type == kTreesAcked ? kSpoutAcked : kSpoutFailed)(task(), settled));
    if (input.type == kTreesAcked && settled != input.envelope.count)
      env().report(kSpoutAckedLate(task(), input.envelope.count - settled));
  }

  void reply(const Message& message) override {
    for (uint32_t i = 0; i < readers_.size(); ++i)
      if (const std::optional<engine::Fetched> fetched = readers_[i].receive(message)) return add(i, *fetched);
    for (const auto& [id, offset] : offsets_->receive(message)) {
      env().report(kOffsetCommitted(task(), id.partition, offset));
      send_to_log(id, make_message(engine::CommitOffset{id, engine::Consumer::kJob, offset}), true);
    }
  }

  Time poll() override {
    if (readers_.empty() && offsets_->fetched()) seek_committed();
    Time next = Time::never();
    if (!readers_.empty()) {
      rotate();
      emit_next();
      report_progress();
      commit();
      next = std::min({fetch(), next_emission(), next_rotation_, offsets_->committing() ? next : next_commit_});
    }
    for (Message& message : offsets_->poll(now(), env().random()))
      send_to_log(offsets_->partition(), std::move(message));
    return std::min(next, offsets_->next_wake());
  }

  End ended() const override { return finished_ ? End::kFinished : all_emitted() ? End::kRead : End::kNone; }

  engine::PartitionId id_of(uint32_t i) const { return {component().topic, partitions_[i]}; }

  uint64_t committed(uint32_t i) const {
    const auto place = offsets_->committed().find(id_of(i));
    return place == offsets_->committed().end() ? 0 : place->second;
  }

  engine::PartitionReader reader_at(uint32_t i, uint64_t offset) {
    engine::ReaderOptions options{.partition = id_of(i), .request = setup().engine.request};
    options.max_bytes /= setup().engine.weight.record * static_cast<uint32_t>(partitions_.size());
    engine::PartitionReader reader(options);
    reader.seek(offset);
    ledger_.seek(i, offset);
    return reader;
  }

  void seek_committed() {
    for (uint32_t i = 0; i < partitions_.size(); ++i) readers_.push_back(reader_at(i, committed(i)));
    env().report(kSpoutOpened(task()));
  }

  void add(uint32_t i, const engine::Fetched& fetched) {
    const std::byte* rows = fetched.records.data();
    for (const engine::FetchedRun& run : fetched.reply.runs) {
      const engine::Batch batch(rows, run.count, run.width);
      ledger_.add(i, run.offset, batch);
      rows += batch.size_bytes();
    }
  }

  /// A reader that has failed is replaced. After retention it resumes at the earliest offset.
  Time fetch() {
    Time next = Time::never();
    for (uint32_t i = 0; i < readers_.size(); ++i) {
      engine::PartitionReader& reader = readers_[i];
      if (ledger_.unemitted(i) != 0) continue;
      if (reader.failure()) {
        const bool deleted = reader.failure() == engine::LogStatus::kOutOfRange;
        if (deleted) env().report(kSpoutSkipped(task(), partitions_[i], reader.position(), reader.first_left()));
        reader = reader_at(i, deleted ? reader.first_left() : reader.position());
      }
      if (std::optional<Message> request = reader.poll(now(), env().random()))
        send_to_log(id_of(i), std::move(*request));
      next = std::min(next, reader.failure() ? now() : reader.next_wake());
    }
    return next;
  }

  void rotate() {
    if (now() < next_rotation_) return;
    next_rotation_ = now() + config().message_timeout;
    if (const size_t failed = ledger_.rotate(now()); failed != 0) env().report(kSpoutTimedOut(task(), failed));
  }

  void emit_next() {
    if (!may_emit() || backpressured()) return;
    if (!ledger_.emit(now(), setup().engine.weight.batch(kMaxPollRecords), emission_)) return;
    charge(emission_.rows, 1);
    uint64_t root = emission_.first_root;
    for (const engine::Record& row : emission_.rows) {
      track(kAckInit, {root, emit(row, emission_.rows.width(), root)});
      if (!config().acking) ledger_.ack(root);
      ++root;
    }
    env().report(kSpoutEmitted(task(), partitions_[emission_.partition], emission_.lowest_offset, emission_.rows.size(),
                               emission_.replay));
  }

  /// At most once: a record is emitted only after an offset beyond it is committed.
  bool may_emit() const { return config().acking || uncommitted().empty(); }

  Time next_emission() const {
    const Time next = may_emit() ? ledger_.next_emission() : Time::never();
    return next <= now() && backpressured() ? now() + kBackpressureCheck : next;
  }

  Offsets uncommitted() const {
    Offsets offsets;
    for (uint32_t i = 0; i < partitions_.size(); ++i) {
      const uint64_t offset = config().acking ? ledger_.committable(i) : ledger_.position(i);
      if (offset > committed(i)) offsets[id_of(i)] = offset;
    }
    return offsets;
  }

  void commit() {
    const bool done = all_emitted() && ledger_.all_acked();
    if (offsets_->committing() || (config().acking && !done && now() < next_commit_)) return;
    next_commit_ = now() + config().offset_commit_period;
    if (Offsets offsets = uncommitted(); !offsets.empty()) return offsets_->commit(std::move(offsets));
    if (done && !std::exchange(finished_, true)) env().report(kExecutorFinished(task()));
  }

  void report_progress() {
    for (uint32_t i = 0; i < partitions_.size(); ++i)
      if (const uint64_t offset = ledger_.committable(i); std::exchange(progress_[i], offset) != offset)
        env().report(kSpoutProgress(task(), partitions_[i], offset));
  }

  bool all_emitted() const {
    for (uint32_t i = 0; i < readers_.size(); ++i)
      if (!readers_[i].sealed() || ledger_.unemitted(i) != 0) return false;
    return !readers_.empty();
  }

  std::vector<uint32_t> partitions_;
  SpoutLedger ledger_;
  SpoutLedger::Emission emission_;
  std::unique_ptr<OffsetLog> offsets_;
  std::vector<engine::PartitionReader> readers_;  // empty until the committed offsets are known
  std::vector<uint64_t> progress_;
  Time next_rotation_;
  Time next_commit_;
  bool finished_ = false;
};

}  // namespace

std::unique_ptr<Actor> make_spout(ExecutorContext context) { return std::make_unique<Spout>(std::move(context)); }

}  // namespace wavetank::storm
