// The framing and the headers of Kafka's protocol, as far as they identify a request and its reply.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace wavetank::real {

enum class Api : int16_t {
  kUnknown = -1,
  kProduce = 0,
  kFetch = 1,
  kOffsetCommit = 8,
  kOffsetFetch = 9,
  kJoinGroup = 11,
  kHeartbeat = 12,
  kLeaveGroup = 13,
  kSyncGroup = 14,
  kInitProducerId = 22,
  kAddPartitionsToTxn = 24,
  kEndTxn = 26,
  kTxnOffsetCommit = 28,
  kConsumerGroupHeartbeat = 68,
};

struct Frame {
  Api api = Api::kUnknown;  ///< of a reply: that of its request
  bool reply = false;
  std::string bytes;  ///< with the size prefix
};

/// Splits both byte streams of one connection into frames.
class Conversation {
 public:
  static constexpr size_t kLargestFrame = size_t{256} << 20;

  /// The frames that `bytes` complete. Nothing if the stream is not Kafka's protocol; the connection is then unusable.
  std::optional<std::vector<Frame>> read(bool from_broker, std::string_view bytes);

 private:
  Api note_request(std::string_view frame);
  Api match_reply(std::string_view frame);

  std::array<std::string, 2> unfinished_;
  std::deque<std::pair<uint32_t, Api>> unanswered_;  // by correlation id, oldest first
};

}  // namespace wavetank::real
