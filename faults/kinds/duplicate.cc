// duplicate: messages arrive twice.
#include "faults/message_match.h"

namespace wavetank::faults {
namespace {

struct DuplicateSettings : MessageMatch {
  Distribution after = Distribution::uniform(0_ms, 10_ms);
};

class Duplicate final : public EffectOn<DuplicateSettings> {
 public:
  Standstill standstill() const override { return Standstill::kNever; }
  void start(Injection& injection) override {
    install_match(injection, settings_, [this](const MessageInFlight&, uint64_t draw) {
      return RuleAction{RuleAction::Kind::kDuplicate, settings_.after.quantile(draw)};
    });
  }
};

}  // namespace

FaultKind duplicate_kind() {
  static const OptionTable options(
      "duplicate", match_options<DuplicateSettings>(
                       {option("after", &DuplicateSettings::after, "Delay between a message and its duplicate.")}));
  return {"duplicate", "Deliver messages twice.", &options, "link", "for", make_effect<Duplicate>};
}

}  // namespace wavetank::faults
