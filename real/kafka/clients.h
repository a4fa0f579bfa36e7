// Wavetank's own Kafka clients. They exist only inside a sandbox and end with it, because closing a client can wait for
// a dead broker.
#pragma once

#include <librdkafka/rdkafka.h>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "real/record/record.h"

namespace wavetank::real {

using ClientProperties = std::map<std::string, std::string>;

struct TopicSetup {
  std::string name;
  uint32_t partitions = 1;
  bool input = false;
  bool log_append_time = false;  ///< the brokers stamp each record with the time of its arrival
};

/// Its calls block for up to a few seconds.
class Admin {
 public:
  explicit Admin(const std::string& servers);

  size_t live_brokers() const;
  /// "" or why the topic does not exist afterwards.
  std::string create_topic(const TopicSetup& topic) const;
  /// Of the first partition; kNoNode while any of them has no leader.
  NodeId leader(const std::vector<TopicPartition>& partitions) const;
  /// Fills in the ends of the survey's partitions, the offsets that `groups` have in them, and Kafka's outage.
  void complete(Survey& survey, const std::set<std::string>& groups, uint32_t min_in_sync);

 private:
  void add_offsets(Survey& survey, const std::string& group);

  std::string servers_;
  rd_kafka_t* uncommitted_;
  rd_kafka_t* committed_;
  std::map<std::string, rd_kafka_t*> groups_;  // clients that read a group's offsets and never join it
};

struct InputRecord {
  std::string topic;
  int32_t partition = -1;  ///< -1: by the hash of the key, as Kafka's Java producer chooses it
  std::optional<std::string> key = {};
  std::optional<std::string> value = {};
  std::vector<std::pair<std::string, std::optional<std::string>>> headers = {};
  int64_t timestamp_ms = 0;
  int64_t event_time_ms = 0;
};

/// The partition that Kafka's Java producer chooses for a key.
int32_t partition_of_key(std::string_view key, uint32_t partitions);

class Producer {
 public:
  struct Delivery {
    size_t index = 0;  ///< as given to send()
    int32_t partition = -1;
    int64_t offset = -1;
    NodeId broker = kNoNode;
    std::string error = {};  ///< "": it was acknowledged
  };

  Producer(const std::string& servers, ClientProperties properties, const std::vector<std::string>& topics);

  /// False if its buffer is full. Otherwise poll() will return a delivery for `index`.
  bool send(const InputRecord& record, size_t index);
  std::vector<Delivery> poll();
  bool idle() const { return pending_ == 0; }

 private:
  rd_kafka_t* client_;
  rd_kafka_queue_t* reports_;
  std::vector<Delivery> refused_;
  uint64_t pending_ = 0;
};

/// Follows partitions from their start, with read_committed.
class Follower {
 public:
  explicit Follower(const std::string& servers);

  /// Does nothing for a partition that it follows already. The partition need not exist yet.
  void follow(const TopicPartition& partition);
  /// Calls `receive` with each new record, which has its key and value only `with_content`. Does not wait.
  void poll(bool with_content, const std::function<void(const TopicPartition&, StoredRecord)>& receive);
  /// With `read` and `data_end`.
  const std::map<TopicPartition, PartitionState>& positions() const { return positions_; }

 private:
  rd_kafka_t* client_;
  rd_kafka_queue_t* records_;
  std::map<TopicPartition, PartitionState> positions_;
};

}  // namespace wavetank::real
