// The events, messages and invariants that all stream engines share.
#include "systems/barrier/world/vocabulary.h"

#include <algorithm>

#include "systems/barrier/spec.h"
#include "systems/kafka/replication/log.h"
#include "systems/pipeline/run/instance.h"
#include "systems/pipeline/stream_system.h"

namespace wavetank::pipeline {
namespace {

/// Prefixes of the events and messages of brokers and their clients.
constexpr std::string_view kLogNames[] = {"broker.",         "client.",  "consensus.",   "console.",    "ingest.",
                                          "journal.damaged", "log.",     "message.",     "partition.",  "producer.",
                                          "queue.",          "retries.", "transaction.", "controller.", "follower."};

}  // namespace

void add_shared_vocabulary(SystemKind& kind, const std::vector<std::string_view>& borrowed) {
  const auto shared = [&](std::string_view name) {
    const auto starts = [&](std::string_view prefix) { return name.starts_with(prefix); };
    return std::ranges::any_of(kLogNames, starts) || std::ranges::any_of(borrowed, starts);
  };
  std::vector<EventType> events(kind.vocabulary.events().begin(), kind.vocabulary.events().end());
  for (const EventType& type : barrier::barrier_vocabulary().events())
    if (shared(type.name)) events.push_back(type);
  std::vector<MessageName> messages(kind.vocabulary.messages().begin(), kind.vocabulary.messages().end());
  for (const MessageName& type : barrier::barrier_vocabulary().messages())
    if (shared(type.name)) messages.push_back(type);
  kind.vocabulary = Vocabulary(std::move(events), std::move(messages));
  for (const InvariantName& invariant : barrier::barrier_kind().invariants)
    if (std::ranges::count(kOutputInvariants, invariant.name) != 0)
      kind.invariants.push_back({invariant.name, invariant.sentence});
  for (const InvariantName& invariant : kafka::log_invariant_names()) kind.invariants.push_back(invariant);
}

}  // namespace wavetank::pipeline
