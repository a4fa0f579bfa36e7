// MessageMatch: which messages a fault means: the link, the type, a share of them, or only the nth.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "faults/kind.h"
#include "faults/link_rule.h"
#include "wavetank/cluster.h"
#include "wavetank/option.h"
#include "wavetank/random.h"

namespace wavetank::faults {

/// The settings that every fault of messages has; a kind's own settings derive from it.
struct MessageMatch {
  std::string link = "all";
  std::vector<std::string> type;  ///< names of message types; a reply is picked by its own type. Empty: every type
  Probability share = Probability::always();
  uint32_t nth = 0;    ///< only the nth matching message; 0: all
  uint32_t first = 0;  ///< only the first so many; 0: all
  ByteSize size_at_least;

  /// Names the link and refuses what cannot match.
  void check(SettingsCheck& check) const;
};

/// Networks lose so much at any time: of a million exchanges hardly one fails three times in a row.
constexpr Probability kOrdinaryLoss{1'000'000};

/// What a message weighs on its way.
inline uint64_t weighted_size(const Message& message) {
  return sizeof(MessageType) + message.head.size() + message.body.weighted_size();
}

/// The keys of MessageMatch, for the table of settings S, followed by the kind's own.
template <class S>
std::vector<Option> match_options(std::vector<Option> own) {
  std::vector<Option> options;
  options.push_back(option<S, std::string>(
      "link", &S::link, "The affected links: `A -> B`, `A <-> B`, or a node selector for all links of those nodes."));
  options.push_back(option<S, std::vector<std::string>>(
      "type", &S::type,
      "Affect only these message types, such as log.produced. `wavetank list --messages` lists them."));
  options.push_back(option<S, Probability>("share", &S::share, "Fraction of the matching messages to affect."));
  options.push_back(option<S, uint32_t>("nth", &S::nth, "Affect only the nth matching message. 0 means all."));
  options.push_back(option<S, uint32_t>("first", &S::first, "Affect only the first N matching messages. 0 means all."));
  options.push_back(
      option<S, ByteSize>("size_at_least", &S::size_at_least, "Affect only messages of at least this size."));
  for (Option& more : own) options.push_back(std::move(more));
  return options;
}

/// What to do with a message that is hit; `draw` is uniform over 64 bits and belongs to that message.
using MessageDecision = std::function<RuleAction(const MessageInFlight& flight, uint64_t draw)>;

/// Installs a rule that counts what it hits. Chance is keyed by link and time of sending, so that one message more or
/// less elsewhere changes nothing here.
void install_match(Injection& injection, const MessageMatch& match, MessageDecision decide,
                   std::optional<LinkLimit> limit = {});
/// The same for losses and delays. If `match` names types, they act on the connection of a Kafka client's message.
void install_connection_match(Injection& injection, const MessageMatch& match, MessageDecision decide);
/// The same for what only a proxy can do. Of that, a simulation carries out rejections.
void install_proxy_match(Injection& injection, const MessageMatch& match, ProxyAction action);

}  // namespace wavetank::faults
