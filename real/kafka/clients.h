// KafkaAccess: Wavetank's own Kafka clients, and the protocol in which the relay sees the application's requests.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "real/record/record.h"

namespace wavetank::real {

class Definitions;
class Loop;
class Protocol;

using ClientProperties = std::map<std::string, std::string>;

struct TopicSetup {
  std::string name;
  uint32_t partitions = 1;
  bool input = false;
  bool log_append_time = false;  ///< the brokers stamp each record with the time of its arrival
};

/// Its calls block for up to a few seconds, so they go through Loop::offload().
class Admin {
 public:
  virtual ~Admin() = default;

  virtual size_t live_brokers() = 0;
  /// "" or why the topic does not exist afterwards.
  virtual std::string create_topic(const TopicSetup& topic) = 0;
  /// The leader of the first partition; kNoNode while any of the partitions has none.
  virtual NodeId leader(const std::vector<TopicPartition>& partitions) = 0;
  /// Fills in the ends of the survey's partitions, the offsets that `groups` have in them, and Kafka's outage.
  virtual Survey complete(Survey survey, const std::set<std::string>& groups, uint32_t min_in_sync) = 0;
  /// Fills in the committed records of the topic that `stream` names, by partition and offset.
  virtual Stream read_topic(Stream stream) = 0;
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

/// It wakes the loop when poll() has deliveries.
class Producer {
 public:
  struct Delivery {
    size_t index = 0;  ///< as given to send()
    int32_t partition = -1;
    int64_t offset = -1;
    NodeId broker = kNoNode;
    std::string error = {};  ///< "": it was acknowledged
  };

  virtual ~Producer() = default;
  /// False if its buffer is full. Otherwise poll() will return a delivery for `index`.
  virtual bool send(const InputRecord& record, size_t index) = 0;
  virtual std::vector<Delivery> poll() = 0;
  virtual bool idle() const = 0;
};

/// Follows partitions from their start, with read_committed. It wakes the loop when poll() has records.
class Follower {
 public:
  using Receive = std::function<void(const TopicPartition&, StoredRecord)>;

  virtual ~Follower() = default;
  /// Does nothing for a partition that it follows already. The partition need not exist yet.
  virtual void follow(const TopicPartition& partition) = 0;
  /// Calls `receive` with each new record, which has its key, value and headers only `with_content`. Does not wait.
  virtual void poll(bool with_content, const Receive& receive) = 0;
  /// With `read` and `data_end`.
  virtual const std::map<TopicPartition, PartitionState>& positions() const = 0;
};

class KafkaAccess {
 public:
  virtual ~KafkaAccess() = default;

  virtual std::shared_ptr<Admin> admin(const std::string& servers) = 0;
  virtual std::unique_ptr<Producer> producer(const std::string& servers, const ClientProperties& properties,
                                             const std::vector<std::string>& topics) = 0;
  virtual std::unique_ptr<Follower> follower(const std::string& servers) = 0;

  /// For one connection. This object must outlive it.
  virtual std::unique_ptr<Protocol> protocol() = 0;
  /// The request with which the member that `seen` names leaves its group; "" if there is none.
  virtual std::string eviction(const Exchange& seen) = 0;
};

/// Only inside a sandbox. The clients are never closed, because that can wait for a dead broker, so `loop` must last as
/// long as the process. `definitions` must outlive the result.
std::unique_ptr<KafkaAccess> apache_kafka(Loop& loop, const Definitions& definitions);

}  // namespace wavetank::real
