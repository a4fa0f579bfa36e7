// Nodes: runs actors on the cores of their machines, and ends them when a machine crashes.
//
// Spawned actors take turns on the cores. The role actor answers heartbeats and gives orders: as its thread hardly ever
// works, an operating system runs it at once when it wakes, however busy the others are. So it needs no free core.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/actor_cell.h"

namespace wavetank::sim {

class Nodes {
 public:
  explicit Nodes(Parts& parts) : parts_(parts) {}
  ~Nodes();
  Nodes(const Nodes&) = delete;
  Nodes& operator=(const Nodes&) = delete;

  void add_node();
  /// Boots the role actor; it starts in its own turn.
  void start(NodeId node);
  /// All actors end at once. The one whose handler is running is destroyed when that returns.
  void end_process(NodeId node);
  /// As in Cluster. The role actor that is to take over is booted.
  void start_second(NodeId node);
  void end_displaced(NodeId node);
  /// To be called while it still runs.
  void pause(NodeId node);
  /// What a handler was working on is over later by the length of the pause.
  void resume(NodeId node);
  void slow_cpu(NodeId node, uint32_t percent);
  uint32_t cpu_percent(NodeId node) const { return nodes_[node].cpu_percent; }
  uint32_t speed_permille(NodeId node) const { return nodes_[node].speed_permille; }
  void skew_clock(NodeId node, Duration offset) { nodes_[node].clock_offset = offset; }
  Duration clock_offset(NodeId node) const { return nodes_[node].clock_offset; }

  ActorId spawn(NodeId node, std::unique_ptr<Actor> actor);
  void stop(NodeId node, ActorId actor);
  std::vector<ActorId> children(NodeId node) const;
  /// Of the running actor that has spent most.
  Duration most_cpu_time(NodeId id) const;

  // What a wake-up will need is fetched before its turn, in steps, each of which finds what the one before fetched.
  void prefetch_node(const Wakeup& wakeup) const {
    if (wakeup.kind == Wakeup::Kind::kDeliver) {
      prefetch_line(wakeup.parcel.head.data());
      prefetch_line(wakeup.parcel.body.data());
      prefetch_line(&nodes_[wakeup.parcel.to.node]);
      parts_.network.prefetch(wakeup.parcel.to.node);
    } else if (wakeup.kind == Wakeup::Kind::kTimer) {
      if (const ActorCell* cell = find(wakeup.timer.cell)) cell->timers_.prefetch(wakeup.timer.timer);
    }
  }
  void prefetch_cell(const Wakeup& wakeup) const {
    if (wakeup.kind != Wakeup::Kind::kDeliver) return;
    const Address to = wakeup.parcel.to;
    const Node& node = nodes_[to.node];
    if (to.actor == kRoleActor)
      prefetch(node.role.get());
    else if (to.actor - node.first_spawned < node.spawned.size())
      prefetch_line(&node.spawned[to.actor - node.first_spawned]);
    parts_.network.prefetch_table(to.node);
  }
  void prefetch_actor(const Wakeup& wakeup) const {
    const ActorCell* cell = nullptr;
    if (wakeup.kind == Wakeup::Kind::kDeliver) cell = find(wakeup.parcel.to);
    if (wakeup.kind == Wakeup::Kind::kTimer) cell = find(wakeup.timer.cell);
    if (cell == nullptr) return;
    if (wakeup.kind == Wakeup::Kind::kDeliver && wakeup.parcel.to.actor != kRoleActor) return prefetch(cell);
    prefetch_line(cell->actor_.get());
  }
  /// So many that they do not lie in the cache.
  bool many_actors() const { return cells_.size() >= kManyActors; }

  // Wake-ups that concern actors; each ends its slot or puts it into a mailbox.
  void deliver(Wakeup& wakeup, uint32_t slot);
  void timer_due(Wakeup& wakeup, uint32_t slot);
  void disk_done(uint32_t slot);
  void hint(uint32_t slot);
  /// What a handler asked for after spending, linked in the order of its calls: parcels, disk operations, the core.
  void leave(uint32_t slot);
  void start_actor(uint32_t slot);
  void dispatch(NodeId node);
  /// Disk jobs that a withdrawn rule had stalled.
  void continue_jobs(const std::vector<uint32_t>& jobs);

  std::string inspect(NodeId node) const;

 private:
  /// A handler that has returned, and whose CPU time is not over. Nobody waits for its end yet: only when somebody
  /// does, that becomes a wake-up, which most ends need not be.
  struct Spending {
    Time until;
    CellReference cell;
    bool role;
  };
  struct alignas(64) Node {
    std::unique_ptr<ActorCell> role;
    std::vector<Spending> spending;  // every wake-up looks at it: in the first cache line
    ActorId next_actor = 1;
    ActorId first_spawned = 1;                        // of this incarnation
    std::vector<std::unique_ptr<ActorCell>> spawned;  // by number - first_spawned; null once stopped
    uint32_t cores = 1;
    uint32_t busy_cores = 0;
    uint32_t cpu_percent = 100;
    uint32_t speed_permille = 1000;
    Duration clock_offset;
    ActorCell* first_ready = nullptr;
    ActorCell* last_ready = nullptr;
    std::vector<std::pair<Time, uint32_t>> held;  // wake-ups that came during a pause, and when
    Time paused_at;
    std::vector<Duration> stood;  // how long it has stood still in all, after each pause; before the first: 0
    std::vector<std::unique_ptr<ActorCell>> displaced;  // role actors
    ActorId displaced_below = 0;                        // what they have spawned
  };
  struct CellEntry {
    ActorCell* cell = nullptr;
    uint32_t generation = 0;
  };

  static constexpr size_t kManyActors = 256;

  static void prefetch(const ActorCell* cell) {
    if (cell == nullptr) return;
    const auto* bytes = reinterpret_cast<const char*>(cell);
    for (size_t line = 0; line < sizeof(ActorCell); line += 64) prefetch_line(bytes + line);
  }
  static bool is_role(const ActorCell& cell) { return cell.self_.actor == kRoleActor; }
  ActorCell* find(CellReference reference) const {
    const CellEntry& entry = cells_[reference.index];
    return entry.generation == reference.generation ? entry.cell : nullptr;
  }
  ActorCell* find(Address address) const {
    const Node& node = nodes_[address.node];
    if (address.actor == kRoleActor) return node.role.get();
    const ActorId index = address.actor - node.first_spawned;
    return address.actor >= node.first_spawned && index < node.spawned.size() ? node.spawned[index].get() : nullptr;
  }
  std::unique_ptr<ActorCell> make_cell(Address self, std::unique_ptr<Actor> actor);
  void schedule_start(const ActorCell& cell);
  void end(std::unique_ptr<ActorCell> cell);
  void clear_mailbox(ActorCell& cell);
  void give_back(uint32_t slot);
  NodeId node_of_leaving(uint32_t slot);
  /// For how long the node has stood still since the wake-up was scheduled; asked once.
  Duration stood_still(NodeId node, Wakeup& wakeup);
  void depart(uint32_t slot);
  void disk_start(uint32_t slot);
  void core_free(uint32_t slot);

  /// Passes the wake-up in `slot` to the actor and ends the slot. A template argument, so that a caller who knows the
  /// kind of the wake-up gets that handler inlined.
  using Handler = void (Nodes::*)(ActorCell& cell, Wakeup& wakeup, uint32_t slot);
  template <Handler kHandler>
  void put(ActorCell& cell, Wakeup& wakeup, uint32_t slot);
  bool may_run(const Node& node, const ActorCell& cell) const;
  ActorCell* next_to_run(Node& node);
  void make_ready(Node& node, ActorCell& cell);
  void leave_ready(Node& node, ActorCell& cell);
  template <Handler kHandler>
  void run(ActorCell& cell, Wakeup& wakeup, uint32_t slot);
  // Not inlined: the way of a message to an idle actor would save registers for them.
  [[gnu::noinline]] void enqueue(ActorCell& cell, uint32_t slot);
  [[gnu::noinline]] void spend(ActorCell& cell);
  void settle(NodeId id);
  void await_ends(NodeId id);
  [[gnu::noinline]] void finish_turn(ActorCell& cell, uint32_t incarnation);
  void handle_any(ActorCell& cell, Wakeup& wakeup, uint32_t slot);
  void handle_parcel(ActorCell& cell, Wakeup& wakeup, uint32_t slot);
  void handle_timer(ActorCell& cell, Wakeup& wakeup, uint32_t slot);
  void handle_disk(ActorCell& cell, Wakeup& wakeup, uint32_t slot);

  Parts& parts_;
  std::vector<Node> nodes_;
  std::vector<CellEntry> cells_;
  std::vector<uint32_t> free_cells_;
  std::unique_ptr<ActorCell> ended_;  // the running actor, if its end came inside its own handler
};

}  // namespace wavetank::sim
