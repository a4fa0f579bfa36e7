// clock_drift: the wall clock of a node runs too fast or too slow.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

struct ClockDriftSettings : NodeMatch {
  Duration per_second;
};

/// A world knows clocks that are off by a constant; the constant is moved on many times a second.
class ClockDrift final : public EffectOn<ClockDriftSettings> {
 public:
  void check(SettingsCheck& check) const override {
    settings_.check(check);
    if (settings_.per_second == 0_s) check.mistake("per_second", "`per_second` must not be 0");
  }
  Standstill standstill() const override { return Standstill::kNever; }
  void start(Injection& injection) override {
    nodes_ = choose_all(injection, settings_.nodes);
    began_ = injection.now();
    if (!nodes_.empty()) injection.again_after(kStep);
  }
  void again(Injection& injection) override {
    const auto gained = static_cast<__int128>((injection.now() - began_).ns) * settings_.per_second.ns / (1_s).ns;
    for (NodeId node : nodes_) injection.skew_clock(node, Duration{static_cast<int64_t>(gained)});
    injection.again_after(kStep);
  }

 private:
  static constexpr Duration kStep = 10_ms;

  std::vector<NodeId> nodes_;
  Time began_;
};

}  // namespace

FaultKind clock_drift_kind() {
  static const OptionTable options("clock_drift", {nodes_option<ClockDriftSettings>(),
                                                   option("per_second", &ClockDriftSettings::per_second,
                                                          "Time that the wall clock gains per second. May be negative.")
                                                       .or_negative()
                                                       .must_be_given()});
  return {"clock_drift", "Make wall clocks run fast or slow.", &options, "nodes", "for", make_effect<ClockDrift>};
}

}  // namespace wavetank::faults
