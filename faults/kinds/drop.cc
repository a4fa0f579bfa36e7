// drop: messages are lost.
#include "faults/message_match.h"

namespace wavetank::faults {
namespace {

class Drop final : public EffectOn<MessageMatch> {
 public:
  void start(Injection& injection) override {
    install_connection_match(injection, settings_, [](const MessageInFlight&, uint64_t) {
      return RuleAction{RuleAction::Kind::kDrop, {}};
    });
  }
};

}  // namespace

FaultKind drop_kind() {
  static const OptionTable options("drop", match_options<MessageMatch>({}));
  return {"drop",
          "Drop messages. With the `type` of a Kafka request or reply, its connection stays silent until the client "
          "times out or the fault ends.",
          &options,
          "link",
          "for",
          make_effect<Drop>};
}

}  // namespace wavetank::faults
