// Reading the log, as a user's own consumer would.
#include "engine/common/adapter/run/console_client.h"

#include <algorithm>
#include <map>
#include <optional>

#include "engine/common/adapter/verdict/sent_input.h"
#include "engine/common/model/checksums.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/log/directory.h"
#include "engine/common/model/log/reader.h"
#include "engine/common/model/retry/deadlines.h"
#include "wavetank/env.h"

namespace wavetank::adapter {
namespace {

using engine::PartitionId;
using engine::PartitionReader;

/// As Kafka's consumers commit every five seconds.
constexpr Duration kCommitInterval = 1_s;
/// A log keeps the bytes of its first records, because each check would otherwise generate them again.
constexpr uint64_t kRecordsInMemory = 100'000;

class ConsoleClient final : public Actor {
 public:
  ConsoleClient(const engine::Plan& plan, const engine::EngineConfig& config, const engine::Layout& layout,
                ConsoleLogs logs, std::vector<std::unique_ptr<Actor>> companions)
      : plan_(plan),
        config_(config),
        directory_(layout),
        tail_(logs.tail),
        whole_(logs.whole),
        archive_(logs.archive),
        warm_up_(logs.warm_up),
        sent_(logs.sent),
        companions_(std::move(companions)) {}

  void start(Env& env) override {
    env_ = &env;
    for (std::unique_ptr<Actor>& companion : companions_) env.spawn(std::move(companion));
    for (const engine::TopicPlan& topic : plan_.topics)
      if (!topic.input) follow(topic, tail_);
    if (config_.retention.bounded()) {
      for (const engine::TopicPlan& topic : plan_.topics) follow(topic, archive_);
      env.arm(kCommit, env.now() + kCommitInterval);
    }
    work_on_all();
  }

  void receive(Address from, Message message) override {
    directory_.answered(from.node);
    switch (message.type) {
      case type_of<ReadEverything>:
        read_everything();
        return work_on_all();
      case type_of<engine::ControlReply>:
        return take_control(message);
      case type_of<engine::FetchReply>:
        return take_fetched(from.node, message);
      case type_of<engine::NotLeading>:
        if (!follow_redirection(directory_, *env_, from, message)) return;
        return take_fetched(from.node, message);
      default:
        return;
    }
  }

  void unreachable(NodeId peer, uint32_t /*incarnation*/) override { directory_.lost(peer, env_->now()); }

  void wake(TimerId timer) override {
    if (timer == kCommit) return commit_offsets();
    due_.clear();
    wakes_.for_each_due(env_->now(), [&](size_t place) { due_.push_back(place); });
    for (const size_t place : due_) work_on(place);
    arm();
  }

 private:
  Time run_time() const { return std::max(env_->now() - warm_up_, Time{}); }

  enum Timer : TimerId { kRead, kCommit };
  struct Reading {
    ClientLog* log;
    ReadPartition* into;
    PartitionReader reader;
    bool committed_only;
  };

  void follow(const engine::TopicPlan& topic, ClientLog& log) {
    for (uint32_t p = 0; p < topic.partitions; ++p) {
      const PartitionId id{topic.topic, p};
      ReadPartition& into = log.partitions[id];
      readers_of_[id].push_back(readings_.size());
      readings_.push_back({&log, &into, new_reader(log, id, !topic.input, into.next_offset), !topic.input});
      if (&log != &tail_ && !topic.input) into.reads_control = true;
    }
  }

  PartitionReader new_reader(const ClientLog& log, PartitionId id, bool committed_only, uint64_t offset) const {
    engine::ReaderOptions options{.partition = id, .committed_only = committed_only, .request = config_.request};
    // A reader that begins anew forgets how late answers come, and on a slow link would ask faster than they do.
    options.request.delivery_timeout =
        std::max(options.request.delivery_timeout, engine::RequestConfig{}.delivery_timeout);
    // The other readers wait for an empty reply, which tells them that they have reached the end.
    if (&log == &tail_) options.max_wait = config_.request.fetch_wait;
    options.max_bytes /= config_.weight.record_bytes();
    PartitionReader reader(options);
    reader.seek(offset);
    return reader;
  }

  void read_everything() {
    if (!reading_everything_) {
      reading_everything_ = true;
      for (const engine::TopicPlan& topic : plan_.topics) follow(topic, whole_);
    }
    // Whoever wants everything says so until it is there: what was lost is asked for again.
    for (const auto& [id, partition] : whole_.partitions) ask_for_control(whole_, id);
    for (Reading& reading : readings_)
      if (reading.log == &whole_ && !reading.into->complete) reading.reader.resume();
  }

  /// Brokers may remove what all its readers have.
  void commit_offsets() {
    for (const auto& [id, archived] : archive_.partitions) {
      uint64_t offset = archived.next_offset;
      if (archived.reads_control) offset = std::min({offset, archived.next_control, tail_.partitions[id].next_offset});
      env_->report(
          engine::make_event(engine::events::OffsetCommitted{id.topic, id.partition, static_cast<int64_t>(offset)}));
      directory_.route({id, make_message(engine::CommitOffset{id, engine::Consumer::kConsole, offset}), true},
                       env_->now(), [&](Address to, Message message) { env_->send(to, std::move(message)); });
      ask_for_control(archive_, id);
    }
    env_->arm(kCommit, env_->now() + kCommitInterval);
  }

  /// A late answer to the archive's question would name an end that is long past.
  uint64_t control_request(const ClientLog& log, const ReadPartition& partition) const {
    return 2 * partition.next_control + (&log == &archive_ ? 1 : 0);
  }

  void ask_for_control(const ClientLog& log, PartitionId id) {
    if (const ReadPartition& partition = log.partitions.at(id); partition.reads_control)
      env_->send(directory_.leader(id, env_->now()),
                 make_message(engine::ControlRequest{control_request(log, partition), id, partition.next_control}));
  }

  void take_control(const Message& message) {
    const auto reply = decode<engine::ControlReply>(message.head);
    if (!reply) return;
    if (ReadPartition* const archived = awaiting(*reply, archive_); archived && reply->status == engine::LogStatus::kOk)
      archived->add_control(reply->records, reply->next_offset);
    ReadPartition* const partition = awaiting(*reply, whole_);
    if (partition == nullptr) return;
    if (reply->status == engine::LogStatus::kOutOfRange) {
      if (!partition->take_control_from(archive_.partitions[reply->partition], reply->next_offset)) return;
    } else if (reply->status == engine::LogStatus::kOk) {
      partition->add_control(reply->records, reply->next_offset);
      partition->reads_control = reply->next_offset < reply->end_offset;
    } else {
      return;
    }
    ask_for_control(whole_, reply->partition);
  }

  /// The partition of `log` whose next control records these are, if any.
  ReadPartition* awaiting(const engine::ControlReply& reply, ClientLog& log) const {
    const auto found = log.partitions.find(reply.partition);
    if (found == log.partitions.end()) return nullptr;
    return found->second.reads_control && reply.request == control_request(log, found->second) ? &found->second
                                                                                               : nullptr;
  }

  void take_fetched(NodeId broker, const Message& message) {
    const std::optional<PartitionId> id = engine::partition_of(message);
    const auto readers = id ? readers_of_.find(*id) : readers_of_.end();
    if (readers == readers_of_.end()) return;
    for (const size_t place : readers->second)
      if (const auto fetched = readings_[place].reader.receive(message)) {
        take(readings_[place], *fetched);
        if (ReadPartition& read = *readings_[place].into; read.complete) read.completed_by = broker;
        break;
      }
    for (const size_t place : readers->second) work_on(place);
    arm();
  }

  void take(Reading& reading, const engine::Fetched& fetched) {
    ClientLog& log = *reading.log;
    uint64_t records = log.growth.empty() ? 0 : log.growth.back().records;
    size_t place = 0;
    for (const engine::FetchedRun& run : fetched.reply.runs) {
      const size_t bytes = run.count * engine::row_bytes(run.width);
      const Time readable = reading.into->readable_since(run.offset + run.count, run_time());
      ReadRun read{run, fetched.records.slice(place, bytes), env_->now() - warm_up_, readable};
      if (records > kRecordsInMemory) sent_.drop_bytes(reading.reader.partition(), read);
      // The archive keeps the boundaries of batches, for take_runs_from().
      std::vector<ReadRun>& runs = reading.into->runs;
      if (&log == &archive_ || runs.empty() || !join_runs(runs.back(), read)) runs.push_back(std::move(read));
      place += bytes;
      records += run.count;
    }
    if (place != 0) log.growth.push_back({run_time(), records});
    reading.into->next_offset = fetched.reply.next_offset;
    reading.into->note_end(fetched.reply.end_offset, run_time());
    if (fetched.reply.sealed || fetched.reply.next_offset >= fetched.reply.end_offset) reading.into->complete = true;
    if (&log == &whole_ && reading.into->complete) reading.reader.pause();
    if (&log == &tail_ && place != 0) read_back_further(reading);
  }

  /// A request from before the faults ended can append rows after a partition was read back. The next reply completes
  /// the reading again, so rows that the log has lost still show.
  void read_back_further(const Reading& tail) {
    for (const size_t place : readers_of_.at(tail.reader.partition())) {
      Reading& whole = readings_[place];
      if (whole.log != &whole_ || !whole.into->complete || whole.into->next_offset >= tail.into->next_offset) continue;
      whole.into->complete = false;
      whole.reader.resume();
    }
  }

  void work_on_all() {
    wakes_ = engine::Deadlines(readings_.size());
    for (size_t place = 0; place < readings_.size(); ++place) work_on(place);
    arm();
  }

  void work_on(size_t place) {
    const Time now = env_->now();
    Reading& reading = readings_[place];
    std::optional<Message> message = reading.reader.poll(now, env_->random());
    const bool archived =
        reading.reader.failure() == engine::LogStatus::kOutOfRange && reading.log != &archive_ &&
        reading.into->take_runs_from(archive_.partitions[reading.reader.partition()], reading.reader.first_left());
    // A broker may be away for longer than a reader tries; whoever watches the output tries on.
    if (archived || reading.reader.failure() == engine::LogStatus::kTimedOut) {
      reading.reader =
          new_reader(*reading.log, reading.reader.partition(), reading.committed_only, reading.into->next_offset);
      message = reading.reader.poll(now, env_->random());
    }
    if (message) env_->send(directory_.leader(reading.reader.partition(), now), std::move(*message));
    wakes_.set(place, reading.reader.next_wake());
  }

  void arm() {
    if (wakes_.earliest() != Time::never()) env_->arm(kRead, std::max(wakes_.earliest(), env_->now()));
  }

  const engine::Plan& plan_;
  engine::EngineConfig config_;
  engine::Directory directory_;
  ClientLog& tail_;
  ClientLog& whole_;
  ClientLog& archive_;
  Duration warm_up_;
  SentInput sent_;
  std::vector<std::unique_ptr<Actor>> companions_;
  Env* env_ = nullptr;
  std::vector<Reading> readings_;
  std::map<PartitionId, std::vector<size_t>> readers_of_;  ///< places in readings_
  engine::Deadlines wakes_{0};                             ///< of readings_
  std::vector<size_t> due_;
  bool reading_everything_ = false;
};

}  // namespace

std::unique_ptr<Actor> make_console_client(const engine::Plan& plan, const engine::EngineConfig& config,
                                           const engine::Layout& layout, ConsoleLogs logs,
                                           std::vector<std::unique_ptr<Actor>> companions) {
  return engine::behind_checksums(std::make_unique<ConsoleClient>(plan, config, layout, logs, std::move(companions)));
}

}  // namespace wavetank::adapter
