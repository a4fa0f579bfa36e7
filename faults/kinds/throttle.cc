// throttle: only so many messages a second get through to a node; the others wait their turn.
#include <map>

#include "faults/leaky_queue.h"
#include "faults/message_match.h"

namespace wavetank::faults {
namespace {

struct ThrottleSettings : MessageMatch {
  Rate rate;
  uint32_t burst = 1;
  Duration longest = 10_s;
};

class Throttle final : public EffectOn<ThrottleSettings> {
 public:
  void check(SettingsCheck& check) const override {
    settings_.check(check);
    if (settings_.rate.per_hour == 0)
      check.mistake("rate", "`rate` must be greater than 0; use `drop` to block all messages");
    if (settings_.burst == 0 || settings_.burst > kMostBurst)
      check.mistake("burst", "`burst` must be between 1 and 1M");
  }
  void start(Injection& injection) override {
    install_match(injection, settings_, [this](const MessageInFlight& flight, uint64_t) { return turn_of(flight); });
  }

 private:
  /// As a rate is kept per hour, a message is as many parts as an hour has nanoseconds.
  static constexpr uint64_t kMessage = 3'600'000'000'000;
  static constexpr uint32_t kMostBurst = 1'000'000;

  RuleAction turn_of(const MessageInFlight& flight) {
    using Action = RuleAction::Kind;
    const auto [queue, first] =
        queues_.try_emplace(flight.to.node, settings_.rate.per_hour, kMessage * settings_.burst);
    const auto wait = queue->second.join(flight.sent, kMessage, settings_.longest);
    if (!wait) return {Action::kDrop, {}};
    return *wait == 0_s ? RuleAction{} : RuleAction{Action::kDelay, *wait};
  }

  std::map<NodeId, LeakyQueue> queues_;
};

}  // namespace

FaultKind throttle_kind() {
  static const OptionTable options(
      "throttle",
      match_options<ThrottleSettings>({
          option("rate", &ThrottleSettings::rate, "Message rate allowed per receiving node, such as 5/s.")
              .must_be_given(),
          option("burst", &ThrottleSettings::burst, "Number of messages that may pass at once after an idle period."),
          option("longest", &ThrottleSettings::longest, "Drop a message that would queue for longer than this."),
      }));
  return {"throttle",           "Limit the rate of messages to a node; excess messages queue.", &options, "link", "for",
          make_effect<Throttle>};
}

}  // namespace wavetank::faults
