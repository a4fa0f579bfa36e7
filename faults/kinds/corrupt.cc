// corrupt: messages arrive with flipped bits.
#include "faults/message_match.h"

namespace wavetank::faults {
namespace {

class Corrupt final : public EffectOn<MessageMatch> {
 public:
  void start(Injection& injection) override {
    install_match(injection, settings_, [](const MessageInFlight&, uint64_t) {
      return RuleAction{RuleAction::Kind::kCorrupt, {}};
    });
  }
};

}  // namespace

FaultKind corrupt_kind() {
  static const OptionTable options("corrupt", match_options<MessageMatch>({}));
  return {"corrupt", "Flip a bit in messages.", &options, "link", "for", make_effect<Corrupt>};
}

}  // namespace wavetank::faults
