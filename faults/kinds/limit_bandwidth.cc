// limit_bandwidth: links carry only so many bits a second; what is more waits its turn.
#include <map>
#include <utility>

#include "faults/leaky_queue.h"
#include "faults/message_match.h"

namespace wavetank::faults {
namespace {

struct LimitSettings : MessageMatch {
  Bandwidth to;
  Duration longest = 10_s;
};

class LimitBandwidth final : public EffectOn<LimitSettings> {
 public:
  void check(SettingsCheck& check) const override {
    settings_.check(check);
    if (settings_.to.bits_per_second == 0) check.mistake("to", "`to` must be a finite bandwidth greater than 0");
  }
  void start(Injection& injection) override {
    const auto decide = [this](const MessageInFlight& flight, uint64_t) {
      using Action = RuleAction::Kind;
      const auto [queue, first] =
          queues_.try_emplace({flight.from.node, flight.to.node}, settings_.to.bits_per_second, 0);
      const auto wait = queue->second.join(flight.sent, weighted_size(flight.message) * kByte, settings_.longest);
      return wait ? RuleAction{Action::kDelay, *wait} : RuleAction{Action::kDrop, {}};
    };
    install_match(injection, settings_, decide, LinkLimit{settings_.to.bits_per_second, settings_.longest});
  }

 private:
  /// As the limit is per second, a bit is as many parts as a second has nanoseconds.
  static constexpr uint64_t kByte = 8'000'000'000;

  std::map<std::pair<NodeId, NodeId>, LeakyQueue> queues_;
};

}  // namespace

FaultKind limit_bandwidth_kind() {
  static const OptionTable options(
      "limit_bandwidth",
      match_options<LimitSettings>({
          option("to", &LimitSettings::to, "Remaining bandwidth of each link per direction, such as 1Mbit/s.")
              .must_be_given(),
          option("longest", &LimitSettings::longest, "Drop a message that would queue for longer than this."),
      }));
  return {"limit_bandwidth", "Limit the bandwidth of links.", &options, "link", "for", make_effect<LimitBandwidth>};
}

}  // namespace wavetank::faults
