// PartitionStorage: the contract of a partition with what makes its log durable, and with it decides who serves it.
#pragma once

#include <optional>

#include "engine/consensus/messages.h"
#include "engine/log/partition_log.h"
#include "engine/log/replication.h"
#include "env/env.h"

namespace wavetank::engine {

/// One file on a disk is the least that can keep it (PartitionFile); replicas on several brokers are another
/// (PartitionReplica). It reads the log back, takes what was appended to it and says when that is durable.
class PartitionStorage {
 public:
  /// What has come of a call. Whoever is told acts on it, then calls go_on().
  struct News {
    bool taken_back = false;  ///< the log has forgotten what was not durable: its senders are to be told refusal()
    bool durable = false;     ///< more of the log is durable
  };

  virtual ~PartitionStorage() = default;

  /// First, once: begins to read what there is. `env` outlives this.
  virtual void open(Env& env) = 0;
  /// Why nothing can be appended now, if so.
  virtual std::optional<LogStatus> refusal() const = 0;
  /// Why nothing can be read now, if so.
  virtual std::optional<LogStatus> unreadable() const = 0;
  /// Begins what is to be done next. Also to be called after each append.
  virtual void go_on() = 0;

  /// The one disk operation that it waits for; 0: none.
  virtual DiskOperation operation() const = 0;
  virtual News completed(const Result<Bytes>& outcome) = 0;
  /// A request has come: what this broker may promise must be true now.
  virtual News check() { return {}; }
  /// Another replica has said something.
  virtual News receive(NodeId /*from*/, const RaftMessage& /*said*/) { return {}; }
  /// A client does not reach who serves the partition. check() is due.
  virtual void unreached(NodeId /*from*/, const LeaderUnreached& /*said*/) {}
  /// Who serves the partition in this broker's place; kNoNode if that is not known.
  virtual NodeId leader() const { return kNoNode; }
  /// Does what is due.
  virtual News wake() = 0;
  /// When wake() is needed next.
  virtual Time next_wake() const = 0;
};

}  // namespace wavetank::engine
