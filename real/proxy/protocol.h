// Protocol: splits the two byte streams of one connection into frames, and describes them.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "faults/kafka_errors.h"
#include "real/record/steps.h"

namespace wavetank::real {

struct Frame {
  std::string bytes;
  /// Its `api` is "" for a frame that only continues the one before it.
  Exchange exchange;
  const void* behind = nullptr;  ///< the cause for which an earlier frame of its direction is held
  bool orphaned = false;         ///< a reply whose client has closed the connection
};

class Protocol {
 public:
  virtual ~Protocol() = default;
  /// The frames that `bytes` complete. Nothing if the stream is not of this protocol; the connection is then unusable.
  virtual std::optional<std::vector<Frame>> read(bool from_server, std::string_view bytes) = 0;
  /// Makes `error` the reply to a request that read() has just returned. May replace the request's bytes.
  virtual void reject(Frame& /*request*/, const faults::KafkaError& /*error*/) {}
};

}  // namespace wavetank::real
