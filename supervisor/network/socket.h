// Socket: the state of one virtual TCP socket.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "io/descriptor.h"
#include "wavetank/time.h"

namespace wavetank::supervisor {

/// In host byte order.
struct Endpoint {
  uint32_t address = 0;
  uint16_t port = 0;
};

struct Socket {
  enum class State { kNew, kListening, kConnecting, kEstablished, kClosed };

  uint32_t id = 0;  ///< from 1, in order of creation
  uint32_t node = 0;
  State state = State::kNew;
  Endpoint local;
  Endpoint remote;
  int error = 0;                               ///< the next call reports it, once
  bool connect_reported = false;               ///< connect() has returned its result
  std::map<std::pair<int, int>, int> options;  ///< by level and name
  bool resets_on_close = false;                ///< SO_LINGER with a time of 0
  std::vector<Socket*> unaccepted;             ///< of a listener, oldest first

  io::Descriptor wire;
  Socket* peer = nullptr;
  uint32_t step_name = 0;

  std::string unsent;
  size_t in_flight = 0;
  size_t unacknowledged = 0;  ///< sent while the way back was cut
  bool fin_queued = false;
  bool fin_sent = false;
  bool retransmitting = false;
  Time last_arrival;  ///< of what it has sent

  std::string received;  ///< for which the wire has no room yet
  bool fin_received = false;
  Time last_heard;
  uint32_t keepalive_generation = 0;

  /// Linux's default if the program has not set it.
  int option(int level, int name) const;
};

}  // namespace wavetank::supervisor
