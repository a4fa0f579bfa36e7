// delay: messages arrive later.
#include "faults/message_match.h"

namespace wavetank::faults {

FaultKind delay_kind();

namespace {

struct DelaySettings : MessageMatch {
  Distribution add;
};

const OptionTable& delay_options() {
  static const OptionTable table(
      "delay",
      match_options<DelaySettings>(
          {option("add", &DelaySettings::add, "The added delay, as a duration or a distribution.").must_be_given()}));
  return table;
}

class Delay final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override { check_match(settings_, check); }
  void start(Injection& injection) override {
    install_connection_match(injection, settings_, [this](const MessageInFlight&, uint64_t draw) {
      return RuleAction{RuleAction::Kind::kDelay, settings_.add.quantile(draw)};
    });
  }

 private:
  DelaySettings settings_;
};

}  // namespace

FaultKind delay_kind() {
  return {"delay",
          "Delay messages. With the `type` of a Kafka request or reply, later ones on its connection wait behind it.",
          &delay_options(),
          "link",
          "for",
          [] { return std::unique_ptr<FaultEffect>(new Delay()); }};
}

}  // namespace wavetank::faults
