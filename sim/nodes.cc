// How actors get cores and mailboxes are emptied.
#include "sim/nodes.h"

#include "base/check.h"

namespace wavetank::sim {

Nodes::~Nodes() {
  for (NodeId node = 0; node < nodes_.size(); ++node) end_process(node);
}

void Nodes::add_node() {
  nodes_.emplace_back();
  nodes_.back().cores = parts_.table.specs[nodes_.size() - 1].cores;
  nodes_.back().speed_permille = parts_.table.specs[nodes_.size() - 1].speed_permille;
}

void Nodes::give_back(uint32_t slot) {
  const Wakeup& wakeup = parts_.kernel.pool[slot];
  if (wakeup.kind == Wakeup::Kind::kDiskDone || wakeup.kind == Wakeup::Kind::kDiskStart)
    parts_.disks.give_back(wakeup.disk.request);
  parts_.kernel.pool.give_back(slot);
}

[[gnu::always_inline]] inline void Nodes::handle_parcel(ActorCell& cell, Wakeup& wakeup, uint32_t slot) {
  const Address from = wakeup.parcel.from;
  cell.actor_->receive(from, parts_.kernel.pool.take_message(wakeup, slot));
}

[[gnu::always_inline]] inline void Nodes::handle_timer(ActorCell& cell, Wakeup& wakeup, uint32_t slot) {
  Kernel& kernel = parts_.kernel;
  const TimerId timer = wakeup.timer.timer;
  const bool fires = cell.timers_.taken(kernel, wakeup.timer);
  kernel.pool.give_back(wakeup, slot);
  if (!fires) return;
  kernel.digest.stepped(TraceStep::Kind::kTimer, kernel.now, cell.self_, timer);
  cell.actor_->wake(timer);
}

void Nodes::handle_disk(ActorCell& cell, Wakeup& wakeup, uint32_t slot) {
  DiskJob& job = parts_.disks[wakeup.disk.request];
  const DiskOperation number = job.number;
  Result<Bytes> outcome = std::move(job.outcome);
  give_back(slot);
  parts_.kernel.digest.stepped(TraceStep::Kind::kDisk, parts_.kernel.now, cell.self_, number);
  cell.actor_->completed(number, std::move(outcome));
}

template <Nodes::Handler kHandler>
[[gnu::always_inline]] inline void Nodes::run(ActorCell& cell, Wakeup& wakeup, uint32_t slot) {
  const uint32_t incarnation = parts_.table.status[cell.self_.node].incarnation;
  cell.running_ = true;
  cell.spent_ = {};
  cell.last_leaving_ = kNoSlot;
  (this->*kHandler)(cell, wakeup, slot);
  cell.running_ = false;
  if (cell.spent_.ns != 0 || !cell.mailbox_.empty() || ended_) finish_turn(cell, incarnation);
}

template <Nodes::Handler kHandler>
[[gnu::always_inline]] inline void Nodes::put(ActorCell& cell, Wakeup& wakeup, uint32_t slot) {
  const NodeId id = cell.self_.node;
  Node& node = nodes_[id];
  if (!node.spending.empty()) settle(id);
  const bool idle = !cell.busy_ && !cell.ready_;
  if (idle && may_run(node, cell) && parts_.table.status[id].state == NodeState::kUp)
    return run<kHandler>(cell, wakeup, slot);
  enqueue(cell, slot);
}

void Nodes::deliver(Wakeup& wakeup, uint32_t slot) {
  if (!parts_.network.arrives(wakeup, slot)) return;
  Kernel& kernel = parts_.kernel;
  const Parcel& parcel = wakeup.parcel;
  ActorCell* cell = find(parcel.to);
  if (cell == nullptr) return parts_.network.drop(slot, DropReason::kNoReceiver);
  // Wake-ups of equal time are shuffled, but an actor must be started before it receives anything.
  if (!cell->started_) [[unlikely]]
    return kernel.schedule(kernel.now + 1_ns, slot);
  const auto size = static_cast<uint32_t>(parcel.size_bytes());
  const auto identity = [&] { return MessageIdentity{parcel.from, parcel.to, parcel.type, size, parcel.sequence}; };
  kernel.digest.delivered(kernel.now, identity());
  if (kernel.digest_payloads) [[unlikely]]
    kernel.received(parcel);
  ++kernel.counters.messages_delivered;
  kernel.counters.bytes_delivered += size;
  if (kernel.sink) [[unlikely]]
    kernel.sink->delivered(kernel.now, identity());
  put<&Nodes::handle_parcel>(*cell, wakeup, slot);
}

void Nodes::timer_due(Wakeup& wakeup, uint32_t slot) {
  ActorCell* cell = find(wakeup.timer.cell);
  if (cell != nullptr && cell->timers_.due(parts_.kernel, wakeup, slot))
    return put<&Nodes::handle_timer>(*cell, wakeup, slot);
  parts_.kernel.pool.give_back(wakeup, slot);
}

void Nodes::disk_done(uint32_t slot) {
  const DiskDue& due = parts_.kernel.pool[slot].disk;
  ActorCell* cell = find(due.cell);
  if (cell == nullptr || cell->displaced_) return give_back(slot);
  parts_.disks.finish(due.request);
  put<&Nodes::handle_disk>(*cell, parts_.kernel.pool[slot], slot);
}

void Nodes::hint(uint32_t slot) {
  const Hint& hint = parts_.kernel.pool[slot].hint;
  const NodeStatus& status = parts_.table.status[hint.to.node];
  ActorCell* cell = nullptr;
  if (status.state != NodeState::kDown && status.incarnation == hint.incarnation) cell = find(hint.to);
  if (cell == nullptr) return give_back(slot);
  put<&Nodes::handle_any>(*cell, parts_.kernel.pool[slot], slot);
}

void Nodes::start_actor(uint32_t slot) {
  ActorCell* cell = find(parts_.kernel.pool[slot].cell);
  if (cell == nullptr) return give_back(slot);
  cell->started_ = true;
  put<&Nodes::handle_any>(*cell, parts_.kernel.pool[slot], slot);
}

NodeId Nodes::node_of_leaving(uint32_t slot) {
  const Wakeup& wakeup = parts_.kernel.pool[slot];
  if (wakeup.kind == Wakeup::Kind::kDepart) return wakeup.parcel.from.node;
  if (wakeup.kind == Wakeup::Kind::kCoreFree) return wakeup.core.node;
  return parts_.disks[wakeup.disk.request].node;
}

Duration Nodes::stood_still(NodeId node, Wakeup& wakeup) {
  const uint16_t pauses = parts_.table.status[node].pauses;
  const auto since = static_cast<uint16_t>(pauses - std::exchange(wakeup.stamp, pauses));
  const std::vector<Duration>& stood = nodes_[node].stood;
  return stood.back() - stood[stood.size() - 1 - since];
}

void Nodes::leave(uint32_t slot) {
  const NodeId node = node_of_leaving(slot);
  const NodeStatus& status = parts_.table.status[node];
  if (status.state == NodeState::kPaused) return nodes_[node].held.push_back({parts_.kernel.now, slot});
  if (parts_.kernel.pool[slot].stamp != status.pauses) [[unlikely]] {
    parts_.kernel.schedule(parts_.kernel.now + stood_still(node, parts_.kernel.pool[slot]), slot);
    return;
  }
  while (slot != kNoSlot) {
    const uint32_t next = parts_.kernel.pool[slot].next;
    switch (parts_.kernel.pool[slot].kind) {
      case Wakeup::Kind::kDepart:
        depart(slot);
        break;
      case Wakeup::Kind::kDiskStart:
        disk_start(slot);
        break;
      default:
        core_free(slot);
    }
    slot = next;
  }
}

void Nodes::depart(uint32_t slot) {
  Wakeup& wakeup = parts_.kernel.pool[slot];
  const NodeStatus& status = parts_.table.status[wakeup.parcel.from.node];
  // A process that died while it was still working on this never sent it.
  if (status.state == NodeState::kDown || incarnation_flags(status) != (wakeup.flags & ~Wakeup::kStream))
    return give_back(slot);
  parts_.network.send(wakeup, slot);
}

void Nodes::disk_start(uint32_t slot) {
  const DiskDue due = parts_.kernel.pool[slot].disk;
  ActorCell* cell = find(due.cell);
  if (cell == nullptr) return give_back(slot);
  parts_.kernel.pool.give_back(slot);
  parts_.disks.begin(due.request, cell->disk_order_);
}

void Nodes::core_free(uint32_t slot) {
  const CoreFree core = parts_.kernel.pool[slot].core;
  parts_.kernel.pool.give_back(slot);
  const NodeStatus& status = parts_.table.status[core.node];
  if (status.state == NodeState::kDown || status.incarnation != core.incarnation) return;
  ActorCell* cell = find(core.cell);
  if (cell == nullptr || !is_role(*cell)) --nodes_[core.node].busy_cores;
  if (cell != nullptr) {
    cell->busy_ = false;
    if (!cell->mailbox_.empty()) make_ready(nodes_[core.node], *cell);
  }
  dispatch(core.node);
}

void Nodes::continue_jobs(const std::vector<uint32_t>& jobs) {
  for (uint32_t job : jobs)
    if (ActorCell* cell = find(parts_.disks[job].cell)) cell->disk_order_.stalled = 0;
  for (uint32_t job : jobs) {
    ActorCell* cell = find(parts_.disks[job].cell);
    if (cell != nullptr)
      parts_.disks.begin(job, cell->disk_order_);
    else
      parts_.disks.give_back(job);
  }
}

void Nodes::enqueue(ActorCell& cell, uint32_t slot) {
  const NodeId id = cell.self_.node;
  cell.mailbox_.push(parts_.kernel.pool, slot);
  if (!cell.busy_ && !cell.ready_) make_ready(nodes_[id], cell);
  dispatch(id);
  await_ends(id);
}

bool Nodes::may_run(const Node& node, const ActorCell& cell) const {
  return is_role(cell) || (node.first_ready == nullptr && node.busy_cores < node.cores);
}

void Nodes::make_ready(Node& node, ActorCell& cell) {
  cell.ready_ = true;
  if (is_role(cell)) return;  // next_to_run() looks at it first
  cell.next_ready_ = nullptr;
  if (node.first_ready == nullptr)
    node.first_ready = &cell;
  else
    node.last_ready->next_ready_ = &cell;
  node.last_ready = &cell;
}

void Nodes::leave_ready(Node& node, ActorCell& cell) {
  if (!std::exchange(cell.ready_, false) || is_role(cell)) return;
  ActorCell* before = nullptr;
  for (ActorCell* c = node.first_ready; c != &cell; c = c->next_ready_) before = c;
  (before == nullptr ? node.first_ready : before->next_ready_) = cell.next_ready_;
  if (node.last_ready == &cell) node.last_ready = before;
}

ActorCell* Nodes::next_to_run(Node& node) {
  if (node.role && node.role->ready_) return node.role.get();
  for (const auto& role : node.displaced)
    if (role->ready_) return role.get();
  if (node.first_ready == nullptr || node.busy_cores >= node.cores) return nullptr;
  return std::exchange(node.first_ready, node.first_ready->next_ready_);
}

void Nodes::dispatch(NodeId id) {
  settle(id);
  // Handlers may change everything: nothing is kept from one turn of the loop to the next.
  while (parts_.table.status[id].state == NodeState::kUp) {
    ActorCell* cell = next_to_run(nodes_[id]);
    if (cell == nullptr) return;
    cell->ready_ = false;
    const uint32_t slot = cell->mailbox_.pop(parts_.kernel.pool);
    run<&Nodes::handle_any>(*cell, parts_.kernel.pool[slot], slot);
  }
}

/// `incarnation` is that of the node when the handler began.
void Nodes::finish_turn(ActorCell& cell, uint32_t incarnation) {
  const NodeId id = cell.self_.node;
  const NodeStatus& status = parts_.table.status[id];
  const bool same_process = status.state != NodeState::kDown && status.incarnation == incarnation;
  if (same_process && cell.spent_.ns != 0) {
    spend(cell);
  } else if (cell.alive_ && !cell.mailbox_.empty()) {
    make_ready(nodes_[id], cell);
  }
  if (ended_) end(std::move(ended_));
}

/// The handler has returned; its core stays busy for what it spent.
void Nodes::spend(ActorCell& cell) {
  const NodeId id = cell.self_.node;
  Node& node = nodes_[id];
  if (!is_role(cell)) ++node.busy_cores;
  cell.busy_ = true;
  const bool something_leaves = cell.last_leaving_ != kNoSlot && cell.leaving_at_ == cell.now();
  if (something_leaves || !cell.mailbox_.empty() || node.first_ready != nullptr) {
    const uint32_t free = parts_.kernel.pool.take(Wakeup::Kind::kCoreFree);
    parts_.kernel.pool[free].core = {id, parts_.table.status[id].incarnation, cell.reference_};
    cell.leave_at_now(free);
  } else {
    node.spending.push_back({cell.now(), cell.reference_, is_role(cell)});
  }
  cell.spent_ = {};
}

/// Ends what is over by now.
void Nodes::settle(NodeId id) {
  Node& node = nodes_[id];
  // While it stands still nothing comes to its end.
  if (node.spending.empty() || parts_.table.status[id].state == NodeState::kPaused) return;
  std::erase_if(node.spending, [&](const Spending& spending) {
    if (spending.until > parts_.kernel.now) return false;
    if (!spending.role) --node.busy_cores;
    if (ActorCell* cell = find(spending.cell)) cell->busy_ = false;
    return true;
  });
}

/// Somebody waits for an actor of this node or for a core.
void Nodes::await_ends(NodeId id) {
  if (parts_.table.status[id].state == NodeState::kPaused) return;  // resume() does it
  for (const Spending& spending : nodes_[id].spending) {
    const uint32_t free = parts_.kernel.pool.take(Wakeup::Kind::kCoreFree);
    parts_.kernel.pool[free].core = {id, parts_.table.status[id].incarnation, spending.cell};
    parts_.kernel.pool[free].stamp = parts_.table.status[id].pauses;
    parts_.kernel.schedule(spending.until, free);
  }
  nodes_[id].spending.clear();
}

void Nodes::handle_any(ActorCell& cell, Wakeup& wakeup, uint32_t slot) {
  Kernel& kernel = parts_.kernel;
  switch (wakeup.kind) {
    case Wakeup::Kind::kDeliver:
      return handle_parcel(cell, wakeup, slot);
    case Wakeup::Kind::kTimer:
      return handle_timer(cell, wakeup, slot);
    case Wakeup::Kind::kDiskDone:
      return handle_disk(cell, wakeup, slot);
    case Wakeup::Kind::kHint: {
      const NodeId peer = wakeup.hint.peer;
      const uint32_t died = wakeup.hint.died;
      const bool cut = (wakeup.flags & Wakeup::kDisconnected) != 0;
      kernel.pool.give_back(slot);
      kernel.digest.stepped(cut ? TraceStep::Kind::kDisconnected : TraceStep::Kind::kHint, kernel.now, cell.self_,
                            peer);
      return cut ? cell.actor_->disconnected(peer) : cell.actor_->unreachable(peer, died);
    }
    default:
      CHECK(wakeup.kind == Wakeup::Kind::kStart, "a wake-up of kind {} in a mailbox", static_cast<int>(wakeup.kind));
      kernel.pool.give_back(slot);
      return cell.actor_->start(cell);
  }
}

}  // namespace wavetank::sim
