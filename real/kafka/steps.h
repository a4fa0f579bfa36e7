// Protocol steps: Kafka's requests under the names of the simulator's messages, so that one fault plan runs both ways.
#pragma once

#include <string_view>
#include <vector>

#include "real/kafka/protocol.h"
#include "wavetank/vocabulary.h"

namespace wavetank::real {

struct ProtocolStep {
  Api api;
  std::string_view request;
  std::string_view reply;  ///< "": the simulator has no such message
  bool swept;              ///< `sweep` tries it by default
};

/// The steps for which a system has names, each API once, the commit protocol first.
std::vector<ProtocolStep> protocol_steps(const Vocabulary& vocabulary);

}  // namespace wavetank::real
