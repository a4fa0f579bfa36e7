// Kafka records, from a broker or from the dump of a command-line consumer. Those of Kinesis have the same form.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/io/records/text/text.h"

namespace wavetank::records {

/// Valid until the next call of Messages::next.
struct KafkaRecord {
  std::string_view topic;  ///< "": unknown
  int64_t partition = -1;  ///< -1: unknown
  int64_t offset = -1;
  int64_t timestamp_ms = -1;
  bool log_append_time = false;
  std::optional<std::string_view> key;
  std::optional<std::string_view> value;  ///< none: a tombstone
  uint64_t line = 0;                      ///< of a dump
  std::string_view problem;               ///< not empty: the lines at `line` are malformed
  std::string_view headers = {};          ///< only from the console consumer: NAME:VALUE,NAME:VALUE or NO_HEADERS
};

struct MessageOrigin {
  std::string format;                 ///< "kcat dump"
  bool live = false;                  ///< read from a broker, with read_committed
  int64_t held_back = 0;              ///< offsets behind an open transaction, or written during the reading
  bool may_have_transactions = true;  ///< false only if the source rules them out
};

class Messages {
 public:
  virtual ~Messages() = default;
  /// Overwrites `record`; false at the end.
  virtual Result<bool> next(KafkaRecord& record) = 0;
  /// Complete once everything has been read.
  virtual MessageOrigin origin() const = 0;
  /// Whether a binary value is returned byte for byte.
  virtual bool keeps_bytes() const { return false; }
};

/// A reader for the output of `kcat -J` or `rpk topic consume`; nullptr if `text` starts like neither. Reads from
/// `text`, which must outlive it.
std::unique_ptr<Messages> json_dump(Text& text);
/// The same for kafka-console-consumer with at least one `print.…` property. Its plain output is JSON lines.
std::unique_ptr<Messages> console_dump(Text& text);

/// The same for Kinesis: each line of `text` is a record with its data in base64, or has a list of them as `Records`.
std::unique_ptr<Messages> kinesis_dump(Text& text);

/// Whether `line` is one that these tools print besides records, such as "% Reached end of topic".
bool is_tool_message(std::string_view line);
/// The first line of `text` that is neither blank nor a tool's message, and everything after it.
std::string_view from_first_record(std::string_view text);

}  // namespace wavetank::records
