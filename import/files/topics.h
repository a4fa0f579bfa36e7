// The output of `kafka-topics --describe`.
#pragma once

#include <map>
#include <set>
#include <string>

#include "import/files/syntax.h"

namespace wavetank::imports {

struct KafkaTopics {
  /// By topic: "PartitionCount", "ReplicationFactor" and the topic's configuration.
  std::map<std::string, Properties> by_name;
  std::set<std::string> brokers;  ///< the ids of those that hold a replica
};

void read_topics(const TextFile& file, KafkaTopics& topics);

/// Chooses the partitions of `vertex` ("job.sources.clicks"), and for a source the brokers and their replication.
/// Returns whether `topic` is described.
bool choose_topic(const KafkaTopics& topics, const std::string& topic, const std::string& vertex, Choices& choices);

}  // namespace wavetank::imports
