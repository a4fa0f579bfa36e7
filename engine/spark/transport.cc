// Chunks arrive in order, so each sender has at most one incomplete message.
#include "engine/spark/transport.h"

#include <algorithm>

#include "engine/spark/messages.h"

namespace wavetank::spark {

void send_on_connection(Env& env, Address to, Message message) {
  constexpr size_t kChunkBytes = kMaxMessageBytes / 2;
  const size_t total = message.body.size();
  if (total <= kChunkBytes) return env.send(to, std::move(message), Delivery::kStream);
  for (size_t offset = 0; offset < total; offset += kChunkBytes)
    env.send(to,
             make_message(Chunk{message.type, message.head, offset, total},
                          message.body.slice(offset, std::min(kChunkBytes, total - offset))),
             Delivery::kStream);
}

std::optional<Message> Reassembly::receive(Address from, Message message) {
  if (message.type != type_of<Chunk>) return message;
  const auto chunk = head_of<Chunk>(message);
  BytesBuilder& body = bodies_[from];
  if (chunk.offset == 0) body = BytesBuilder(chunk.total);
  if (chunk.offset != body.size()) {
    bodies_.erase(from);
    return {};
  }
  body.append(message.body.data(), message.body.size());
  if (body.size() < chunk.total) return {};
  Message whole{chunk.type, chunk.head, body.freeze()};
  whole.body.weigh(message.body.weight());
  bodies_.erase(from);
  return whole;
}

}  // namespace wavetank::spark
