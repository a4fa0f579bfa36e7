// clog: links hold what is sent, and release it in order when the fault ends.
#include <map>
#include <utility>

#include "faults/message_match.h"

namespace wavetank::faults {
namespace {

struct ClogSettings : MessageMatch {
  Duration apart = 100_us;
};

/// A message is judged once, as it leaves: its release must be known then, and with it the fault's end.
class Clog final : public EffectOn<ClogSettings> {
 public:
  void check(SettingsCheck& check) const override {
    settings_.check(check);
    if (!check.fault().lasting)
      check.mistake("for", "`clog` needs `for`, the time after which it releases the held messages");
    if (check.fault().until) check.mistake("until", "`clog` does not take `until`; use `for`");
  }
  void start(Injection& injection) override {
    const Time end = injection.now() + *injection.fault().lasting;
    install_match(injection, settings_, [this, end](const MessageInFlight& flight, uint64_t) {
      const int64_t ahead = held_[{flight.from.node, flight.to.node}]++;
      return RuleAction{RuleAction::Kind::kDelay, end - flight.sent + settings_.apart * ahead};
    });
  }

 private:
  std::map<std::pair<NodeId, NodeId>, int64_t> held_;
};

}  // namespace

FaultKind clog_kind() {
  static const OptionTable options(
      "clog", match_options<ClogSettings>(
                  {option("apart", &ClogSettings::apart, "Interval between the released messages on each link.")}));
  return {"clog",   "Hold messages back and deliver them in order when the fault ends.",
          &options, "link",
          "for",    make_effect<Clog>};
}

}  // namespace wavetank::faults
