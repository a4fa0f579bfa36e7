// Network: carries parcels between nodes: latency, bandwidth, loss, duplication, reordering, streams, and message
// rules.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/kernel.h"
#include "wavetank/cluster.h"

namespace wavetank::sim {

struct NodeStatus {
  NodeState state = NodeState::kDown;
  bool host_up = true;            ///< false after a power failure, until the next start: nobody answers for its process
  uint16_t pauses = 0;            ///< how many are over, in its low bits
  uint32_t incarnation = 0;       ///< counts starts of the process; 0: never started
  uint32_t boot = 1;              ///< grows with each power failure
  uint32_t second_processes = 0;  ///< that have displaced another: connections and cores stay as they are
  Duration cpu_time = {};         ///< that spawned actors have spent

  uint32_t processes() const { return incarnation + second_processes; }  ///< as Env::incarnation
};

/// As Wakeup::flags have it.
inline uint8_t incarnation_flags(const NodeStatus& status) {
  return static_cast<uint8_t>(status.incarnation * Wakeup::kIncarnation);
}

/// Which machines there are and in what state, for every part of a world to read.
struct NodeTable {
  std::vector<NodeSpec> specs;
  std::vector<NodeStatus> status;

  bool has(NodeId node) const { return node < status.size(); }
  bool runs(NodeId node) const { return status[node].state != NodeState::kDown; }
};

/// Actors in the order in which they were added. A node that spawns one for each task has very many.
struct ActorSet {
  void add(ActorId actor);

  std::vector<ActorId> in_order;
  std::vector<std::pair<uint32_t, uint64_t>> known;  ///< a sparse bitmap: (id / 64, bits), ascending
};

/// A directed link between two nodes, made when first used. What every message touches comes first.
struct alignas(64) Link {
  /// How the link behaves, with the bandwidth as a time per byte in units of 2^-32 ns.
  struct Terms {
    LinkOptions options;
    uint64_t scaled_ns_per_byte = 0;
    bool calm = true;  ///< no loss, duplication or reordering
  };
  /// The ordered side of a link: parcels wait behind one that must be sent again.
  struct Stream {
    uint32_t connection;
    uint32_t first_blocked = kNoSlot;
    uint32_t last_blocked = kNoSlot;
    uint32_t attempts = 0;  ///< of the first blocked parcel
    bool retrying = false;  ///< a retransmission is in the queue
    Time last_arrival;
  };
  /// Which actors use one end of the link: they are told when a process dies. Those with low numbers, and so nearly
  /// all, are bits.
  enum End : uint8_t { kSpeakers, kListeners };
  void add_talker(End end, ActorId actor) {
    if (actor < kFewActors)
      few_talkers[end] |= 1u << actor;
    else
      add_other_talker(end, actor);
  }
  void add_other_talker(End end, ActorId actor);
  void clear_talkers(End end) {
    few_talkers[end] = 0;
    other_talkers[end].reset();
  }
  template <class Visit>
  void for_each_talker(End end, const Visit& visit) const {
    for (uint32_t left = few_talkers[end]; left != 0; left &= left - 1)
      visit(static_cast<ActorId>(std::countr_zero(left)));
    if (other_talkers[end]) std::ranges::for_each(other_talkers[end]->in_order, visit);
  }
  static constexpr ActorId kFewActors = 32;

  explicit Link(KeyedRandom chance) : weather(chance) {}

  KeyedRandom weather;
  const Terms* terms = nullptr;
  Time free_at;  ///< when the last bit of what was sent so far has left
  /// Of the datagram with the number `drawn_for`. It is drawn one message ahead, so that sending need not wait for it.
  Duration latency;
  uint32_t drawn_for = 0;
  uint32_t sequence = 0;
  uint32_t rules_version = 0;
  bool ruled = false;  ///< `rules` is not empty
  uint16_t cuts = 0;   ///< how often its connection was reset: datagrams sent before a reset do not arrive after it
  std::array<uint32_t, 2> few_talkers{};
  NodeId from = kNoNode;
  NodeId to = kNoNode;

  std::array<std::unique_ptr<ActorSet>, 2> other_talkers;
  std::unique_ptr<Stream> stream;
  std::vector<MessageRule*> rules;
};
static_assert(sizeof(Link) == 128);

/// All links of a world, by number; they stay where they are.
class LinkPool {
 public:
  LinkPool() = default;
  LinkPool(const LinkPool&) = delete;
  LinkPool& operator=(const LinkPool&) = delete;
  ~LinkPool() {
    for (uint32_t i = 0; i < count_; ++i) std::destroy_at(&(*this)[i]);
  }
  Link& operator[](uint32_t number) { return chunks_[number >> kChunkBits][number & ((1u << kChunkBits) - 1)]; }
  /// The number of a new link.
  uint32_t add(KeyedRandom chance) {
    if (count_ == chunks_.size() << kChunkBits) chunks_.push_back(static_cast<Link*>(regions_.emplace_back().place()));
    std::construct_at(&(*this)[count_], chance);
    return count_++;
  }

 private:
  static constexpr uint32_t kChunkBits = 9;
  static_assert(sizeof(Link) << kChunkBits == MemoryRegion::kBytes);

  std::vector<Link*> chunks_;
  std::vector<MemoryRegion> regions_;
  uint32_t count_ = 0;
};

/// What all rules of a link together do to one message.
struct Fate {
  bool dropped = false;
  bool corrupted = false;
  Duration delay;                    ///< all delays together
  std::span<const Duration> copies;  ///< how much later than the message each arrives; until the next judgement
  /// It never arrives.
  bool lost() const { return dropped || delay.ns > Time::never().ns / 2; }
};

class Network {
 public:
  Network(Kernel& kernel, const NodeTable& nodes, const WorldOptions& options);

  void add_node();
  void add_rule(MessageRule* rule);
  void remove_rule(MessageRule* rule);

  /// The parcel in `slot` leaves now. The slot is the network's from here on.
  void send(Wakeup& wakeup, uint32_t slot);
  /// A parcel has come to the end of its way: true if its node may have it, else its slot has been given back.
  bool arrives(const Wakeup& wakeup, uint32_t slot) {
    const Parcel& parcel = wakeup.parcel;
    const bool plain_datagram = !any_cut_ && parcel.from.node != parcel.to.node && !(wakeup.flags & Wakeup::kStream);
    return (plain_datagram && nodes_.runs(parcel.to.node)) || passes_arrival_checks(slot);
  }
  /// A stream tries again; ends `slot`.
  void retransmit(uint32_t slot);
  /// Ends a parcel and says why.
  void drop(uint32_t slot, DropReason reason);

  /// The process on `node` is gone and its host resets the connections: peers get a hint.
  void process_died(NodeId node);
  /// The host itself is gone: nobody is told.
  void host_died(NodeId node);
  /// What is on its way between the two, datagrams too, does not arrive; both are told, if the network lets it through.
  void reset_connections(NodeId a, NodeId b);

  /// `from` is about to send something.
  void prefetch(NodeId from) const { prefetch_line(&outgoing_[from]); }
  /// The same a little later, when what prefetch() fetched is there.
  void prefetch_table(NodeId from) const {
    const Outgoing& out = outgoing_[from];
    const size_t slots = std::min<size_t>(out.hash.size(), kPrefetchedSlots);
    for (size_t i = 0; i < slots; i += 64 / sizeof(out.hash[0])) prefetch_line(&out.hash[i]);
  }

 private:
  struct Connection {
    uint32_t epoch = 0;
    NodeId lower = 0;
    uint32_t incarnations[2] = {0, 0};  // of the lower and of the higher node; 0: not connected
    uint32_t& incarnation_of(NodeId node) { return incarnations[node == lower ? 0 : 1]; }
  };
  /// The links of one sending node: a row by peer number for low numbers, a small hash table beyond.
  struct alignas(64) Outgoing {
    std::vector<uint32_t> row;                      // link number + 1
    std::vector<std::pair<NodeId, uint32_t>> hash;  // open addressing; link number + 1
    uint32_t hashed = 0;
    uint32_t loopback_sequence = 0;
    std::vector<NodeId> peers;  // in the order of first contact, in either direction
    Time last_loopback;
  };
  static constexpr NodeId kRowLimit = 128;
  static constexpr size_t kPrefetchedSlots = 64;

  Link* find_link(NodeId from, NodeId to) {
    const Outgoing& out = outgoing_[from];
    const uint32_t number = to < out.row.size() ? out.row[to] : find_hashed(out, to);
    return number == 0 ? nullptr : &links_[number - 1];
  }
  /// The link number + 1; 0 if there is none.
  static uint32_t find_hashed(const Outgoing& out, NodeId to);
  Link& link_between(NodeId from, NodeId to) {
    Link* link = find_link(from, to);
    return link != nullptr ? *link : make_link(from, to);
  }
  Link& make_link(NodeId from, NodeId to);
  void remember(NodeId from, NodeId to, uint32_t number);
  const Link::Terms* terms_of(NodeId from, NodeId to);
  void refresh_rules(Link& link);

  bool passes_arrival_checks(uint32_t slot);
  void loop_back(uint32_t slot);
  void send_datagram(Link& link, Wakeup& wakeup, uint32_t slot);
  /// `left` is when its last bit has left, and `arrival` when it would arrive on a calm link without rules.
  [[gnu::noinline]] void send_with_faults(Link& link, uint32_t slot, Time left, Time arrival);
  void meet(const Fate& fate, Link& link, uint32_t slot, Time arrival);
  void copy_to_arrive_at(Time at, uint32_t slot);
  void corrupt(const Link& link, Parcel& parcel);
  Fate judge(Link& link, const Parcel& parcel);
  Time transmitted(Link& link, uint64_t size_bytes);
  void deliver_at(Time at, uint32_t slot);

  Link::Stream& stream_of(Link& link);
  void send_on_stream(Link& link, uint32_t slot);
  bool try_on_stream(Link& link, uint32_t slot);
  void schedule_retransmission(Link& link);
  bool stream_arrives(uint32_t slot);
  void reset_connection(NodeId a, NodeId b);
  void drop_blocked(Link* link);
  enum class HintOf : uint8_t { kProcess, kConnection };
  void send_hints(NodeId receiver, NodeId peer, uint32_t died, Duration delay, HintOf what);
  void hint_through_network(NodeId receiver, NodeId peer, uint32_t died, HintOf what);

  Kernel& kernel_;
  const NodeTable& nodes_;
  WorldOptions options_;
  Random chance_;
  std::deque<Link::Terms> terms_;
  LinkPool links_;
  std::vector<Outgoing> outgoing_;
  std::vector<Connection> connections_;
  std::vector<MessageRule*> rules_;
  std::vector<Duration> copies_;  // of the message that was judged last
  uint32_t rules_version_ = 0;
  bool any_cut_ = false;  ///< some link has been cut: until then no arrival need look
};

}  // namespace wavetank::sim
