// delay: messages arrive later.
#include "faults/message_match.h"

namespace wavetank::faults {
namespace {

struct DelaySettings : MessageMatch {
  Distribution add;
};

class Delay final : public EffectOn<DelaySettings> {
 public:
  void start(Injection& injection) override {
    install_connection_match(injection, settings_, [this](const MessageInFlight&, uint64_t draw) {
      return RuleAction{RuleAction::Kind::kDelay, settings_.add.quantile(draw)};
    });
  }
};

}  // namespace

FaultKind delay_kind() {
  static const OptionTable options(
      "delay",
      match_options<DelaySettings>(
          {option("add", &DelaySettings::add, "The added delay, as a duration or a distribution.").must_be_given()}));
  return {"delay",
          "Delay messages. With the `type` of a Kafka request or reply, later ones on its connection wait behind it.",
          &options,
          "link",
          "for",
          make_effect<Delay>};
}

}  // namespace wavetank::faults
