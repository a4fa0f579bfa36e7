// The rule behind every fault of messages.
#include "faults/message_match.h"

#include <algorithm>
#include <utility>

#include "faults/wire.h"
#include "wavetank/check.h"

namespace wavetank::faults {
namespace {

class MatchRule final : public LinkRule {
 public:
  MatchRule(Injection& injection, const MessageMatch& match, MessageDecision decide, std::optional<LinkLimit> limit)
      : injection_(injection),
        links_(injection, match.link),
        match_(match),
        decide_(std::move(decide)),
        limit_(limit),
        share_(injection.random().child("share")),
        amount_(injection.random().child("amount")) {
    for (const std::string& type : match.type) types_.push_back(message_type(type));
    injection.only_hits_messages();
    if (match.share <= kOrdinaryLoss) injection.harmless(0_s);
  }

  bool covers(NodeId from, NodeId to) const override { return links_.covers(from, to); }
  std::optional<LinkLimit> limit() const override { return limit_; }
  void note_traffic() override { injection_.touched(); }

  /// From now on, a loss or a delay of a message that `wire` carries also affects the rest of its connection.
  void use(Wire& wire) { wire_ = &wire; }

  RuleAction judge(const MessageInFlight& flight) override {
    if (!types_.empty() && std::find(types_.begin(), types_.end(), flight.message.type) == types_.end()) return {};
    if (weighted_size(flight.message) < match_.size_at_least.bytes) return {};
    const uint64_t lane = lane_of(flight);
    const auto sent = static_cast<uint64_t>(flight.sent.ns);
    if (match_.share < Probability::always() &&
        Random::scale(share_.draw(sent, lane), Probability::always().ppb) >= match_.share.ppb)
      return {};
    ++seen_;
    if (match_.nth != 0 && seen_ != match_.nth) return {};
    if (match_.first != 0 && seen_ > match_.first) return {};
    const RuleAction verdict = decide_(flight, amount_.draw(sent, lane));
    if (verdict.kind != RuleAction::Kind::kPass) injection_.hit(verdict);
    const bool on_wire = wire_ != nullptr && wire_->carries(flight);
    if (on_wire && verdict.kind == RuleAction::Kind::kDrop) {
      silenced_ = true;
      injection_.silences_connection();
      return wire_->lose(flight, &injection_);
    }
    if (seen_ == std::max(match_.nth, match_.first) && !silenced_) injection_.harmless(verdict.delay);
    return on_wire ? wire_->delay(flight, verdict.delay) : verdict;
  }

 private:
  /// Tells apart the messages that leave in the same nanosecond: by their ends, and then by their order.
  uint64_t lane_of(const MessageInFlight& flight) {
    repeated_ = flight.sent == last_sent_ ? repeated_ + 1 : 0;
    last_sent_ = flight.sent;
    const uint64_t ends = (uint64_t{flight.from.node} << 32) | flight.to.node;
    return mix64(ends) + repeated_;
  }

  Injection& injection_;
  LinkSet links_;
  MessageMatch match_;
  MessageDecision decide_;
  std::optional<LinkLimit> limit_;
  KeyedRandom share_;
  KeyedRandom amount_;
  std::vector<MessageType> types_;
  Wire* wire_ = nullptr;
  bool silenced_ = false;
  uint64_t seen_ = 0;
  Time last_sent_{-1};
  uint64_t repeated_ = 0;
};

/// The match counts each selected message as a lost one.
class ProxyRule final : public LinkRule {
 public:
  ProxyRule(Injection& injection, const MessageMatch& match, ProxyAction action)
      : match_(injection, match, lose, {}), action_(std::move(action)), wire_(injection.wire()) {}

  bool covers(NodeId from, NodeId to) const override { return match_.covers(from, to); }
  RuleAction judge(const MessageInFlight& flight) override {
    if (wire_ == nullptr || !action_.rejection || !wire_->carries(flight) || !selects(flight)) return {};
    return wire_->reject(flight, *action_.rejection);
  }
  std::optional<LinkLimit> limit() const override { return {}; }
  void note_traffic() override {}
  const ProxyAction* proxy_action() const override { return &action_; }
  bool selects(const MessageInFlight& flight) override { return match_.judge(flight).kind != RuleAction::Kind::kPass; }

 private:
  static RuleAction lose(const MessageInFlight& /*flight*/, uint64_t /*draw*/) { return {RuleAction::Kind::kDrop, {}}; }

  MatchRule match_;
  ProxyAction action_;
  Wire* wire_;
};

}  // namespace

void install_connection_match(Injection& injection, const MessageMatch& match, MessageDecision decide) {
  auto rule = std::make_unique<MatchRule>(injection, match, std::move(decide), std::nullopt);
  if (Wire* const wire = injection.wire(); wire != nullptr && !match.type.empty() && match.share > kOrdinaryLoss) {
    wire->open();
    rule->use(*wire);
  }
  injection.install(std::move(rule));
}

void install_proxy_match(Injection& injection, const MessageMatch& match, ProxyAction action) {
  if (Wire* const wire = injection.wire()) wire->open();
  injection.install(std::make_unique<ProxyRule>(injection, match, std::move(action)));
}

void MessageMatch::check(SettingsCheck& check) const {
  check.link("link", link);
  for (const std::string& name : type) check.message_type("type", name);
  if (share == Probability::never()) check.mistake("share", "`share` must be greater than 0");
  if (nth != 0 && first != 0) check.mistake("first", "`nth` and `first` cannot be combined");
}

void install_match(Injection& injection, const MessageMatch& match, MessageDecision decide,
                   std::optional<LinkLimit> limit) {
  injection.install(std::make_unique<MatchRule>(injection, match, std::move(decide), limit));
}

}  // namespace wavetank::faults
