// Where the model differs from ZooKeeper, and whether a run got there.
#pragma once

#include <map>

#include "wavetank/system.h"

namespace wavetank::zookeeper {

inline constexpr DifferenceName kDamagedLog{"zookeeper-damaged-log",
                                            "A ZooKeeper server repaired a lost or corrupt log by itself. A real one "
                                            "does not start, or votes with an empty log."};
inline constexpr DifferenceName kDiskError{
    "zookeeper-disk-error",
    "A ZooKeeper server retried after a disk error and kept its role. A real "
    "one leaves its role and disconnects its clients, and may not serve again until it is restarted."};
inline constexpr DifferenceName kSlowFollower{
    "zookeeper-slow-follower",
    "A ZooKeeper server took longer than zookeeper.init_limit to catch up, or longer than zookeeper.sync_limit to "
    "write "
    "a transaction. A real leader drops such a follower, and resigns if that costs it the quorum."};
inline constexpr DifferenceName kStaleSync{
    "zookeeper-stale-sync",
    "A client was still connected to a deposed leader after its successor had acknowledged a write. A real leader "
    "answers sync() without asking a quorum, so the next read can be stale."};

/// The differences of the servers, in any system that has an ensemble.
class ServerDifferences {
 public:
  /// Takes only the events of servers.
  void observe(const Event& event);
  void describe(Details& details) const;

 private:
  bool damaged_ = false;
  bool failed_ = false;
  bool overdue_ = false;
};

/// Finds the moments at which a real deposed leader could have answered a sync.
class DeposedLeaders {
 public:
  /// `cluster` outlives this. `first_server` is the node zookeeper-1.
  DeposedLeaders(const Cluster& cluster, NodeId first_server) : cluster_(cluster), first_server_(first_server) {}

  /// Must be called while the run is at the event.
  void observe(const Event& event);
  void describe(Details& details) const;

 private:
  /// A server's term or a client's server, valid during one incarnation.
  struct Role {
    int64_t value = 0;
    uint32_t incarnation = 0;
  };

  bool holds(const std::map<NodeId, Role>& roles, NodeId node, int64_t value) const;
  void inspect();

  const Cluster& cluster_;
  NodeId first_server_;
  std::map<int64_t, NodeId> leaders_;  // by term
  std::map<NodeId, Role> terms_;       // of the servers that serve
  std::map<NodeId, Role> servers_;     // of the connected clients
  int64_t written_term_ = 0;           // the latest in which a write was acknowledged
  bool outlived_ = false;
  bool had_client_ = false;
};

}  // namespace wavetank::zookeeper
