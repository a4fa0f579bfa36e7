// Kafka's requests by their own names, and the errors that a broker can answer them with.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "wavetank/vocabulary.h"

namespace wavetank::faults {

struct WireStep {
  std::string_view request;
  std::string_view reply;
};

/// Kafka's, the commit protocol first, and last those of any other service.
std::span<const WireStep> wire_steps();
/// A step that the proxy infers: a client no longer waits for a request or a reply that the fault `hold` keeps back.
inline constexpr std::string_view kAbandonedStep = "request.abandoned";
/// Likewise: a Fetch names a changelog, so its client restores state.
inline constexpr std::string_view kRestoreStep = "changelog.fetch";
/// Likewise: a Produce is answered while `hold` keeps back an EndTxn of the same transactional id.
inline constexpr std::string_view kNextWriteStep = "transaction.next-write";
inline constexpr std::string_view kInferredSteps[] = {kAbandonedStep, kRestoreStep, kNextWriteStep};
/// `vocabulary` with the names of all of these.
Vocabulary with_wire_steps(const Vocabulary& vocabulary);

/// A request of Kafka by its name in the models.
struct ModelledRequest {
  std::string_view name;     ///< "producer.produce"
  std::string_view request;  ///< "Produce"
  bool answered = true;      ///< false: no simulated client waits for its reply, so only a real run can reject it
};
std::span<const ModelledRequest> modelled_requests();

/// An error that leaves the broker in a state that a real one could be in with that reply. Errors that state a fact
/// about a group or a producer, such as PRODUCER_FENCED, are not among them.
struct KafkaError {
  /// What the request must have for a broker to answer so.
  enum class Needs : uint8_t { kNothing, kAcks, kAllAcks, kTransaction, kStableOffsets };
  std::string_view request;
  std::string_view name;
  int16_t code = 0;
  bool acted = false;          ///< the broker has carried out the request
  bool per_partition = false;  ///< the reply has it for each partition
  Needs needs = Needs::kNothing;
  int16_t since_version = 0;
};

/// For each request, the most usual error comes first.
std::span<const KafkaError> kafka_errors();
/// Null if a broker cannot answer so.
const KafkaError* find_kafka_error(std::string_view request, std::string_view name, bool acted);
/// "NOT_COORDINATOR", or "" for a code that is rare.
std::string_view kafka_error_name(int16_t code);

}  // namespace wavetank::faults
