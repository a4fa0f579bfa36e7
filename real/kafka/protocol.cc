// A request begins with its size (4 bytes), API key (2), version (2) and correlation id (4); a reply with its size and
// correlation id. Source: the Kafka protocol guide.
#include "real/kafka/protocol.h"

#include <algorithm>

namespace wavetank::real {
namespace {

/// A produce request with acks=0 is never answered.
constexpr size_t kMostUnanswered = 100'000;

uint32_t big_endian(std::string_view bytes) {
  uint32_t value = 0;
  for (const char byte : bytes) value = (value << 8) | static_cast<uint8_t>(byte);
  return value;
}

}  // namespace

std::optional<std::vector<Frame>> Conversation::read(bool from_broker, std::string_view bytes) {
  std::string& buffer = unfinished_[from_broker ? 1 : 0];
  std::string_view rest = buffer.append(bytes);
  std::vector<Frame> frames;
  while (rest.size() >= 4) {
    const size_t size = size_t{4} + big_endian(rest.substr(0, 4));
    if (size < (from_broker ? 8U : 12U) || size > kLargestFrame) return std::nullopt;
    if (rest.size() < size) break;
    frames.push_back(
        {from_broker ? match_reply(rest) : note_request(rest), from_broker, std::string(rest.substr(0, size))});
    rest.remove_prefix(size);
  }
  buffer.erase(0, buffer.size() - rest.size());
  return frames;
}

Api Conversation::note_request(std::string_view frame) {
  if (unanswered_.size() == kMostUnanswered) unanswered_.pop_front();
  return unanswered_.emplace_back(big_endian(frame.substr(8, 4)), static_cast<Api>(big_endian(frame.substr(4, 2))))
      .second;
}

Api Conversation::match_reply(std::string_view frame) {
  const auto request = std::ranges::find(unanswered_, big_endian(frame.substr(4, 4)), &std::pair<uint32_t, Api>::first);
  if (request == unanswered_.end()) return Api::kUnknown;
  const Api api = request->second;
  unanswered_.erase(unanswered_.begin(), request + 1);  // replies come in order
  return api;
}

}  // namespace wavetank::real
