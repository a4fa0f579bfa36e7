// Topics of a running Kafka, read with librdkafka. Nothing is written, and no consumer group is joined.
// Retriable errors are retried until KafkaOptions::timeout.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "base/io/records/control.h"
#include "base/io/records/kafka_options.h"
#include "base/io/records/messages.h"
#include "base/ranges.h"

struct rd_kafka_message_s;

namespace wavetank::records {

struct KafkaAddress {
  std::string brokers;  ///< "host:9092,other:9092"
  std::string topic;
};

inline bool is_kafka_address(std::string_view location) { return location.starts_with("kafka://"); }
/// Reads kafka://BROKERS/TOPIC. An error never quotes `location`, which may hold a password.
Result<KafkaAddress> parse_kafka_address(std::string_view location);

/// The committed records that the topic has now, from its earliest offsets. `control` must outlive the reader.
/// Only with `detect_transactions`, which takes a second connection, can its origin() rule transactions out.
Result<std::unique_ptr<Messages>> open_topic(const KafkaAddress& address, const KafkaOptions& options, Control& control,
                                             bool detect_transactions = false);
/// librdkafka's form of the record that a reader from open_topic() has just returned. It has the headers.
const rd_kafka_message_s* latest_message(const Messages& topic);

/// The next offset to consume, by topic and partition. The topic "" stands for any.
using GroupOffsets = std::map<std::pair<std::string, int64_t>, int64_t>;
/// The offset of a partition for which the group has committed none, so that all its records are pending.
inline constexpr int64_t kNotCommitted = -1;
inline bool has_commit(const GroupOffsets& offsets) {
  return ranges::any_of(offsets, [](const auto& entry) { return entry.second != kNotCommitted; });
}
/// What `options.group` has committed. Fails if that is nothing for this topic.
Result<GroupOffsets> fetch_group_offsets(const KafkaAddress& address, const KafkaOptions& options, Control& control);

}  // namespace wavetank::records
