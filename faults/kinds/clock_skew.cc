// clock_skew: the wall clock of a node is wrong by a constant.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

struct ClockSkewSettings : NodeMatch {
  Duration offset;
};

class ClockSkew final : public EffectOn<ClockSkewSettings> {
 public:
  void check(SettingsCheck& check) const override {
    settings_.check(check);
    if (settings_.offset == 0_s) check.mistake("offset", "`offset` must not be 0");
  }
  Standstill standstill() const override { return Standstill::kNever; }
  void start(Injection& injection) override {
    for (NodeId node : choose_all(injection, settings_.nodes)) injection.skew_clock(node, settings_.offset);
  }
};

}  // namespace

FaultKind clock_skew_kind() {
  static const OptionTable options(
      "clock_skew", {nodes_option<ClockSkewSettings>(),
                     option("offset", &ClockSkewSettings::offset, "Offset added to the wall clock. May be negative.")
                         .or_negative()
                         .must_be_given()});
  return {"clock_skew", "Shift wall clocks by a constant offset.", &options, "nodes", "for", make_effect<ClockSkew>};
}

}  // namespace wavetank::faults
