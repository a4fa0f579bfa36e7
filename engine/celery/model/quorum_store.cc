// The store of a quorum queue. Each broker forwards its clients' commands to the Raft leader, applies the committed
// log to its own replica, and serves its own connections from it. A connection therefore survives a change of leader.
#include <algorithm>
#include <numeric>
#include <utility>

#include "engine/celery/model/events.h"
#include "engine/celery/model/protocol.h"
#include "engine/celery/model/store.h"
#include "engine/common/model/consensus/consensus_member.h"

namespace wavetank::celery {

BOOST_DESCRIBE_STRUCT(Command, (), (kind, reason, count, broker, connection, at, task))

namespace {

constexpr Duration kQuorumTick = 100_ms;
constexpr Duration kForwardTimeout = 1_s;
constexpr Duration kNetTickTime = 60_s;  // after which Erlang declares a silent node down
constexpr size_t kMaxBatchCommands = 1000;

/// One log entry. A broker has one in flight, and resends it until it has applied it.
struct Forward {
  static constexpr std::string_view kName = "queue.forward";
  NodeId broker = 0;
  uint32_t incarnation = 0;
  uint64_t sequence = 0;
  std::vector<Command> commands = {};
};
BOOST_DESCRIBE_STRUCT(Forward, (), (broker, incarnation, sequence, commands))

std::vector<NodeId> first_nodes(uint32_t count) {
  std::vector<NodeId> nodes(count);
  std::iota(nodes.begin(), nodes.end(), 0);
  return nodes;
}

class QuorumStore final : public Store {
 public:
  explicit QuorumStore(const Config& config)
      : queue_(rules_of(config.celery.broker)),
        member_(0, "consensus", first_nodes(config.cluster.brokers), {}),
        latest_(config.cluster.brokers) {}

  void open(Env& env, StoreListener& listener) override {
    env_ = &env;
    listener_ = &listener;
    member_.open(env, [this](NodeId to, const engine::RaftMessage& message) {
      env_->send({to}, engine::encode_raft(message), Delivery::kStream);
    });
    // The first entry of an incarnation closes the consumers of the previous one, so it is sent even if it is empty.
    in_flight_ = encode(Forward{env.self().node, env.incarnation(), ++sequence_});
    env.arm(0, env.now() + kQuorumTick);
  }
  bool ready() const override { return member_.raft() != nullptr; }
  bool leads() const override { return ready() && member_.raft()->leads(); }
  const Queue& queue() const override { return queue_; }
  void submit(const Command& command) override { waiting_.push_back(command); }

  void work() override {
    if (!ready()) return;
    do {
      const engine::Raft::Ready ready = member_.work();
      for (const engine::LogEntry& entry : ready.committed) {
        replaying_ = entry.term != member_.raft()->term();
        if (!entry.content.empty()) apply(decode<Forward>(entry.content).value());
      }
    } while (forward());
  }

  void wake(TimerId /*timer*/) override {
    member_.tick();
    env_->arm(0, std::clamp(member_.next_wake(), env_->now() + 1_ms, env_->now() + kQuorumTick));
    if (!leads() || !in_flight_.empty()) return;
    for (const NodeId peer : member_.members()) {
      const bool silent =
          peer != env_->self().node && member_.raft()->progress(peer).answered + kNetTickTime < env_->now();
      if (silent && queue_.has_consumers_at(peer)) unreachable(peer, latest_[peer].first);
    }
  }

  void completed(DiskOperation operation, const Result<Bytes>& outcome) override {
    const bool was_ready = ready();
    member_.completed(operation, outcome);
    if (was_ready || !ready()) return;
    // Declaring a queue triggers its first election.
    if (env_->self().node == 0 && env_->incarnation() == 1)
      member_.raft()->receive(0, engine::TimeoutNow{}, env_->now());
    for (const auto& [from, message] : std::exchange(early_, {})) receive(from, message);
  }

  void receive(NodeId from, const Message& message) override {
    if (!ready()) {
      early_.emplace_back(from, message);
      return;
    }
    if (message.type == type_of<Forward>) return propose(message.head);
    if (const auto decoded = engine::decode_raft(message)) member_.raft()->receive(from, *decoded, env_->now());
  }

  void unreachable(NodeId peer, uint32_t incarnation) override {
    if (peer < latest_.size())
      submit({.kind = Command::kBrokerDown, .count = incarnation, .broker = peer, .at = env_->now()});
  }

 private:
  void propose(const Bytes& entry) {
    if (leads()) member_.raft()->propose(entry);
  }

  /// Returns true if Raft has new work.
  bool forward() {
    if (in_flight_.empty() && !waiting_.empty()) {
      const auto end = waiting_.begin() + static_cast<ptrdiff_t>(std::min(waiting_.size(), kMaxBatchCommands));
      in_flight_ = encode(Forward{env_->self().node, env_->incarnation(), ++sequence_, {waiting_.begin(), end}});
      waiting_.erase(waiting_.begin(), end);
      resend_at_ = {};
    }
    const engine::Raft& raft = *member_.raft();
    // A new leader accepts entries once it has committed one of its own term.
    const bool led = raft.leader() != kNoNode && raft.log().term_at(raft.committed()) == raft.term();
    if (in_flight_.empty() || !led || (raft.term() == sent_in_term_ && env_->now() < resend_at_)) return false;
    sent_in_term_ = raft.term();
    resend_at_ = env_->now() + kForwardTimeout;
    const bool local = raft.leader() == env_->self().node;
    if (local)
      propose(in_flight_);
    else
      env_->send({raft.leader()}, {type_of<Forward>, in_flight_, {}}, Delivery::kStream);
    return local;
  }

  void apply(const Forward& entry) {
    const std::pair position(entry.incarnation, entry.sequence);
    if (position <= latest_[entry.broker]) return;
    if (std::exchange(latest_[entry.broker], position).first != entry.incarnation)
      apply({.kind = Command::kBrokerDown, .count = entry.incarnation, .broker = entry.broker});
    if (entry.broker == env_->self().node && position == std::pair(env_->incarnation(), sequence_)) in_flight_ = {};
    for (const Command& command : entry.commands) apply(command);
  }

  void apply(const Command& command) {
    // The report of a broker's death may arrive after the entries of its next incarnation.
    if (command.kind == Command::kBrokerDown && command.count < latest_[command.broker].first) return;
    steps_.clear();
    queue_.apply(command, steps_);
    for (const Step& step : steps_) {
      if (step.kind <= Step::kDropped) {
        Event event = event_of(step, !leads() || replaying_);
        event.attempt = ++step_number_;
        env_->report(event);
      }
      listener_->applied(step);
    }
    if (command.kind == Command::kPublish && command.count != 0)
      listener_->secured(command.connection, command.task.message);
  }

  Queue queue_;
  engine::ConsensusMember member_;
  std::vector<std::pair<uint32_t, uint64_t>> latest_;  // by broker: incarnation and sequence of its last applied entry
  Env* env_ = nullptr;
  StoreListener* listener_ = nullptr;
  std::vector<std::pair<NodeId, Message>> early_;  // arrived before the disk was read
  std::vector<Command> waiting_;
  Bytes in_flight_;
  uint64_t sequence_ = 0;
  uint64_t sent_in_term_ = 0;
  Time resend_at_;
  std::vector<Step> steps_;
  uint32_t step_number_ = 0;  // the same on all replicas
  bool replaying_ = false;    // the entry is from an earlier term
};

}  // namespace

std::unique_ptr<Store> make_quorum_store(const Config& config) { return std::make_unique<QuorumStore>(config); }

}  // namespace wavetank::celery
