// Wavetank's own Kafka clients. They exist only inside a sandbox and end with it, because closing a client can wait for
// a dead broker.
#pragma once

#include <librdkafka/rdkafka.h>

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/job/plan.h"
#include "wavetank/message.h"

namespace wavetank::real {

using Topics = std::vector<engine::TopicPlan>;
using ClientProperties = std::map<std::string, std::string>;

/// How far the application has come, according to the brokers.
struct Consumption {
  bool commits_offsets = false;  ///< some group has an offset for an input partition
  int64_t committed = 0;         ///< the sum of all offsets of all groups
  std::string unfinished = {};   ///< why it has not caught up; "": it has
};

/// Its calls block for up to a few seconds.
class Admin {
 public:
  Admin(const std::string& servers, Topics topics);

  size_t live_brokers() const;
  /// Output topics stamp each record with the time of its arrival.
  void create_topics() const;
  /// Of the first partition of the first topic; kNoNode while any partition has no leader.
  NodeId leader() const;
  Consumption consumption();

 private:
  bool discover_groups();
  void add_group(const std::string& group, Consumption& consumption, std::map<std::string, int64_t>& unread) const;

  std::string servers_;
  Topics topics_;
  rd_kafka_t* uncommitted_;
  rd_kafka_t* committed_;
  std::map<std::string, rd_kafka_t*> groups_;  // clients that read a group's offsets and never join it
};

struct InputRecord {
  const engine::TopicPlan* topic = nullptr;
  int32_t partition = 0;
  int64_t timestamp_ms = 0;
  std::string key = {};
  std::string value = {};
};

class Producer {
 public:
  Producer(const std::string& servers, ClientProperties properties, const Topics& topics);

  /// False if its buffer is full.
  bool send(const InputRecord& record);
  /// Takes the delivery reports.
  void poll();

  bool idle() const { return pending_ == 0; }
  uint64_t failed() const { return failed_; }
  /// By topic.
  const std::map<std::string, uint64_t>& acknowledged() const { return acknowledged_; }
  /// As Admin::leader(), by the latest acknowledgement.
  NodeId leader() const { return leader_; }

 private:
  rd_kafka_t* client_;
  rd_kafka_queue_t* reports_;
  std::string first_topic_;
  std::map<std::string, uint64_t> acknowledged_;
  uint64_t pending_ = 0;
  uint64_t failed_ = 0;
  NodeId leader_ = kNoNode;
};

/// Follows the output topics with read_committed.
class OutputReader {
 public:
  using Receive = std::function<void(const char* topic, std::string_view value, int64_t written_unix_ms)>;

  OutputReader(const std::string& servers, const Topics& topics);
  /// Does not wait.
  void poll(const Receive& receive);

 private:
  rd_kafka_queue_t* records_;
};

}  // namespace wavetank::real
