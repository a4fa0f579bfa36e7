// Routes messages, disk completions and the timer to partitions.
#include "engine/kafka/model/broker/broker.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "base/ranges.h"
#include "engine/common/model/log/append_log.h"
#include "engine/common/model/log/replication.h"
#include "engine/common/model/retry/deadlines.h"
#include "engine/kafka/model/broker/broker_partition.h"
#include "engine/kafka/model/service/broker_service.h"

namespace wavetank::engine {
namespace {

constexpr TimerId kTimer = 0;

/// Its sender need not be told who leads.
bool asks_all(const PrepareTransactionsRequest& request) { return request.renewal.has_value(); }
bool asks_all(const auto& /*request*/) { return false; }

class Broker final : public Actor, private LocalPartitions {
 public:
  explicit Broker(BrokerOptions options)
      : config_(options.config),
        topics_(std::move(options.topics)),
        service_(std::move(options.service)),
        replicator_(std::move(options.replicator)),
        appends_(options.appends) {
    std::ranges::sort(options.partitions, {}, &HostedPartition::id);
    for (HostedPartition& hosted : options.partitions) {
      ids_.push_back(hosted.id);
      ends_.push_back({.followed = appends_ != nullptr && appends_->follows(hosted.id.topic)});
      if (replicator_)
        partitions_.emplace_back(hosted.id, *replicator_, options.config);
      else
        partitions_.emplace_back(hosted.id, std::move(hosted.replicas), options.config, windows_);
      if (hosted.keeps_pending_commits) partitions_.back().disable_expiry();
      if (!hosted.input || !options.config.retention.waits_for_job)
        partitions_.back().commit_offset(Consumer::kJob, ~uint64_t{0});
    }
    operations_.resize(partitions_.size());
    led_.resize(partitions_.size());
    wakes_ = Deadlines(partitions_.size());
  }

  void start(Env& env) override {
    env_ = &env;
    if (replicator_) replicator_->start(env);
    if (service_) service_->start(env, *this);
    for (size_t place = 0; place < partitions_.size(); ++place) {
      partitions_[place].start(env);
      note(place);
    }
    arm();
  }

  void receive(Address from, Message message) override {
    const auto bytes = static_cast<int64_t>(message.body.weighted_size());
    env_->spend(config_.costs.per_message + config_.costs.per_byte_serialised * bytes);
    switch (message.type) {
      case type_of<ProduceRequest>:
        return produce(from, message);
      case type_of<InitProducerRequest>:
        return route<InitProducerRequest, InitProducerReply>(
            from, message, [&](BrokerPartition& to, const auto& request) { to.init_producer(from, request); });
      case type_of<PrepareTransactionsRequest>:
        return route<PrepareTransactionsRequest, PrepareTransactionsReply>(
            from, message, [&](BrokerPartition& to, const auto& request) { to.prepare_transactions(from, request); });
      case type_of<KeepTransactionsRequest>:
        if (const auto request = decode<KeepTransactionsRequest>(message.head)) keep_transactions(from, *request);
        return;
      case type_of<EndTransactionRequest>:
        return route<EndTransactionRequest, EndTransactionReply>(
            from, message, [&](BrokerPartition& to, const auto& request) { to.end_transaction(from, request); });
      case type_of<FetchRequest>:
        return route<FetchRequest, FetchReply>(
            from, message, [&](BrokerPartition& to, const auto& request) { to.fetch(from, request, message.body); });
      case type_of<ResumeProducer>:
        return route<ResumeProducer, ProduceReply>(
            from, message, [&](BrokerPartition& to, const auto& request) { to.resume_producer(from, request); });
      case type_of<ControlRequest>:
        return route<ControlRequest, ControlReply>(
            from, message, [&](BrokerPartition& to, const auto& request) { to.read_control(from, request); });
      case type_of<CommitOffset>:
        if (const auto said = decode<CommitOffset>(message.head)) commit_offset(*said);
        return;
      case type_of<LeaderUnreached>:
        if (const auto said = decode<LeaderUnreached>(message.head)) leader_unreached(from.node, *said);
        return;
      default:
        if (replicator_ && replicator_->receive(from, message)) return arm();
        if (service_ && service_->receive(from, message)) return arm();
        if (const auto said = from_replica(message)) hear_replica(from.node, *said);
    }
  }

  void completed(DiskOperation operation, Result<Bytes> outcome) override {
    const auto place = static_cast<size_t>(ranges::find(operations_, operation) - operations_.begin());
    if (place == operations_.size() && replicator_) {
      replicator_->completed(operation, outcome);
      return arm();
    }
    if (place == operations_.size()) return;
    partitions_[place].completed(outcome);
    note(place);
    arm();
  }

  void wake(TimerId timer) override {
    if (timer == kReplicatorTimer) {
      replicator_->wake();
      return arm();
    }
    if (timer == kServiceTimer) {
      service_->wake();
      return arm();
    }
    armed_ = Time::never();
    due_.clear();
    wakes_.for_each_due(env_->now(), [&](size_t place) { due_.push_back(place); });
    for (const size_t place : due_) {
      partitions_[place].wake();
      note(place);
    }
    arm();
  }

  void unreachable(NodeId peer, uint32_t /*incarnation*/) override {
    for (size_t place = 0; place < partitions_.size(); ++place) {
      partitions_[place].forget(peer);
      note(place);
    }
    disconnected(peer);
  }

  void disconnected(NodeId peer) override {
    if (!replicator_) return;
    replicator_->connection_lost(peer);
    arm();
  }

  /// As Kafka's controlled shutdown.
  void terminating() override {
    if (replicator_) replicator_->terminating();
    for (size_t place = 0; place < partitions_.size(); ++place) {
      partitions_[place].leave();
      note(place);
    }
    arm();
  }

  std::string inspect() const override {
    std::string text = replicator_ ? replicator_->inspect() : "";
    for (const BrokerPartition& partition : partitions_)
      text += fmt::format("{}: {}\n", name_of(partition.id()), partition.inspect());
    return service_ ? text + service_->inspect() : text;
  }

 private:
  const PartitionLog* log(PartitionId id) const override {
    const size_t place = find(id);
    return place == partitions_.size() ? nullptr : &partitions_[place].log();
  }

  std::optional<LogStatus> refusal(PartitionId id) override {
    const size_t place = find(id);
    if (place == partitions_.size()) return LogStatus::kUnknownPartition;
    partitions_[place].check();
    note(place);
    return partitions_[place].refusal();
  }

  void redirect(PartitionId id, Address client, uint64_t request) override {
    if (const size_t place = find(id); place < partitions_.size()) partitions_[place].redirect(client, request);
  }

  void append(PartitionId id, const std::optional<BatchHeader>& batch, const Bytes& body, uint64_t token) override {
    const size_t place = find(id);
    partitions_.at(place).append(batch, body, token, outcomes_);
    note(place);
  }

  void append_early(PartitionId id, const std::optional<BatchHeader>& batch, const Bytes& body,
                    uint64_t token) override {
    const size_t place = find(id);
    partitions_.at(place).append_early(batch, body, token, outcomes_);
    note(place);
  }

  void compact(PartitionId id, uint64_t offset) override {
    const size_t place = find(id);
    partitions_.at(place).compact(offset);
    note(place);
  }

  /// Delivers what has happened to the service, which may cause more.
  void notify_service() {
    while (!leader_changes_.empty() || !outcomes_.empty()) {
      if (!leader_changes_.empty()) {
        const auto [id, leads] = leader_changes_.front();
        leader_changes_.pop_front();
        service_->leadership_changed(id, leads);
      } else {
        const auto [token, status] = outcomes_.front();
        outcomes_.pop_front();
        service_->appended(token, status);
      }
    }
  }

  /// A request that does not decode was damaged on its way: its sender will repeat it.
  template <class Request, class Reply, class Handler>
  void route(Address from, const Message& message, Handler handler) {
    const auto request = decode<Request>(message.head);
    if (!request) return;
    const size_t place = find(request->partition);
    if (place < partitions_.size()) {
      partitions_[place].check();
      handler(partitions_[place], *request);
      if (!asks_all(*request)) partitions_[place].redirect(from, request->request);
      note(place);
      return arm();
    }
    Reply reply;
    reply.request = request->request;
    reply.partition = request->partition;
    reply.status = LogStatus::kUnknownPartition;
    env_->send(from, make_message(reply));
  }

  void hear_replica(NodeId from, const ReplicaMessage& message) {
    const size_t place = find(message.partition);
    if (place == partitions_.size()) return;
    partitions_[place].hear_replica(from, message.said);
    note(place);
    while (const std::optional<PartitionId> next = windows_.at(from).next_turn()) {
      const size_t turn = find(*next);
      partitions_[turn].check();
      note(turn);
    }
    arm();
  }

  void leader_unreached(NodeId from, const LeaderUnreached& said) {
    const size_t place = find(said.partition);
    if (place == partitions_.size()) return;
    partitions_[place].leader_unreached(from, said);
    note(place);
    arm();
  }

  void commit_offset(const CommitOffset& said) {
    const size_t place = find(said.partition);
    if (place == partitions_.size()) return;
    partitions_[place].commit_offset(said.consumer, said.offset);
    partitions_[place].trim();
    note(place);
    arm();
  }

  void keep_transactions(Address from, const KeepTransactionsRequest& request) {
    const size_t place = find(request.partition);
    if (place == partitions_.size()) return;
    partitions_[place].check();
    partitions_[place].keep_transactions(from, request);
    note(place);
    arm();
  }

  void produce(Address from, const Message& message) {
    route<ProduceRequest, ProduceReply>(from, message, [&](BrokerPartition& to, const ProduceRequest& request) {
      if (PartitionLog::well_formed(request.batch, message.body)) to.produce(from, request, message.body);
    });
  }

  /// Its place in partitions_; their number if it is not here.
  size_t find(const PartitionId& id) const {
    const auto found = std::ranges::lower_bound(ids_, id);
    return found != ids_.end() && *found == id ? static_cast<size_t>(found - ids_.begin()) : ids_.size();
  }

  std::string name_of(const PartitionId& id) const {
    return fmt::format("{}/{}", id.topic < topics_.size() ? topics_[id.topic] : std::to_string(id.topic), id.partition);
  }

  /// After whatever a partition has done: what it waits for now.
  void note(size_t place) {
    operations_[place] = partitions_[place].operation();
    wakes_.set(place, partitions_[place].next_wake());
    if (ends_[place].followed) note_appends(place);
    if (!service_ || led_[place] == partitions_[place].leads()) return;
    led_[place] = !led_[place];
    leader_changes_.emplace_back(ids_[place], partitions_[place].leads());
  }

  /// What a log gains by replication, or by reading its file back, was written earlier.
  void note_appends(size_t place) {
    const LogEnd now{true, partitions_[place].leads(), partitions_[place].log().end_offset()};
    const LogEnd before = std::exchange(ends_[place], now);
    if (before.led && now.led && now.offset > before.offset) appends_->add(ids_[place], before.offset, now.offset);
  }

  void check_replicas() {
    while (const std::optional<size_t> place = replicator_->next_changed()) {
      partitions_[*place].check();
      note(*place);
    }
  }

  // The timer only ever moves forward in time when it fires, so that a busy broker does not re-arm with every message.
  void arm() {
    if (replicator_) check_replicas();
    if (service_) notify_service();
    if (replicator_) replicator_->send();
    if (wakes_.earliest() >= armed_) return;
    armed_ = wakes_.earliest();
    env_->arm(kTimer, armed_);
  }

  struct LogEnd {
    bool followed = false;  ///< by `appends_`
    bool led = false;
    uint64_t offset = 0;
  };

  EngineConfig config_;
  std::vector<std::string> topics_;
  std::shared_ptr<BrokerService> service_;
  std::shared_ptr<Replicator> replicator_;
  AppendLog* appends_;
  std::vector<LogEnd> ends_;                                 ///< of each partition, as of the last note()
  AppendOutcomes outcomes_;                                  ///< that the service has yet to get
  std::deque<std::pair<PartitionId, bool>> leader_changes_;  ///< likewise
  std::vector<bool> led_;                                    ///< of each partition, as of the last leader change
  Env* env_ = nullptr;
  CongestionWindows windows_;
  std::deque<BrokerPartition> partitions_;  ///< by id
  std::vector<PartitionId> ids_;            ///< of each of them
  std::vector<DiskOperation> operations_;   ///< that each of them waits for; together, for there may be thousands
  Deadlines wakes_{0};                      ///< when each of them has something to do
  std::vector<size_t> due_;
  Time armed_ = Time::never();
};

}  // namespace

std::unique_ptr<Actor> make_broker(BrokerOptions options) { return std::make_unique<Broker>(std::move(options)); }

}  // namespace wavetank::engine
