// Messages of any size on a connection, as Spark's RPC, its shuffle service and its file system client send them.
#pragma once

#include <map>
#include <optional>

#include "wavetank/env.h"

namespace wavetank::spark {

/// Sends `message` on the connection to `to`, in chunks if it is large.
void send_on_connection(Env& env, Address to, Message message);

/// Puts chunks together again.
class Reassembly {
 public:
  /// The message itself if it is no chunk, the whole message for its last chunk, and otherwise nothing. A message of
  /// which a chunk was lost with its connection is dropped.
  std::optional<Message> receive(Address from, Message message);

 private:
  std::map<Address, BytesBuilder> bodies_;
};

}  // namespace wavetank::spark
