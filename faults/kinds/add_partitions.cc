// add_partitions. The input is a function of the seed and the plan, so at run time the fault only enters the ledger.
#include <fmt/format.h>

#include "faults/kind.h"
#include "faults/load_faults.h"

namespace wavetank::faults {
namespace {

class AddPartitionsEffect final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override {
    const Fault& fault = check.fault();
    if (settings_.count == 0) check.mistake("count", "`count` must be at least 1");
    if (fault.trigger.kind != Trigger::Kind::kTime || fault.trigger.jitter != Duration{} ||
        fault.trigger.cycle_phase.waits() || fault.until || fault.anchor)
      check.mistake("",
                    "`add_partitions` changes the input, which is fixed before the run: schedule it with `at` only");
  }
  Standstill standstill() const override { return Standstill::kNever; }
  void start(Injection& injection) override {
    injection.describe(
        fmt::format("{} more in {}", settings_.count, settings_.source.empty() ? "every source" : settings_.source));
    injection.harmless(0_s);
    // A system without named tasks has no job, and so no sources.
    if (!injection.roster().tasks.empty()) injection.touched();
  }

 private:
  AddPartitions settings_;
};

}  // namespace

FaultKind add_partitions_kind() {
  static const OptionTable options(
      "add_partitions",
      {option("count", &AddPartitions::count, "Number of partitions to add.").must_be_given(),
       option("source", &AddPartitions::source, "The source whose topic grows. Default: every source.")});
  return {"add_partitions",
          "Add partitions to an input topic. Its producers use them at once.",
          &options,
          "count",
          "",
          make_effect<AddPartitionsEffect>};
}

std::optional<AddPartitions> added_partitions_of(const Fault& fault) {
  AddPartitions settings;
  if (fault.kind != "add_partitions" ||
      !apply_settings(*find_fault_kind(fault.kind)->arguments, &settings, fault.arguments))
    return {};
  return settings;
}

}  // namespace wavetank::faults
