// reorder: messages overtake each other within a window.
#include "faults/message_match.h"

namespace wavetank::faults {
namespace {

struct ReorderSettings : MessageMatch {
  Duration window = 20_ms;
};

class Reorder final : public EffectOn<ReorderSettings> {
 public:
  void start(Injection& injection) override {
    install_match(injection, settings_, [this](const MessageInFlight&, uint64_t draw) {
      const auto within = static_cast<uint64_t>(settings_.window.ns);
      return RuleAction{RuleAction::Kind::kDelay, Duration{static_cast<int64_t>(Random::scale(draw, within + 1))}};
    });
  }
};

}  // namespace

FaultKind reorder_kind() {
  static const OptionTable options(
      "reorder", match_options<ReorderSettings>(
                     {option("window", &ReorderSettings::window, "Maximum random delay of a message.")}));
  return {"reorder", "Reorder messages.", &options, "link", "for", make_effect<Reorder>};
}

}  // namespace wavetank::faults
