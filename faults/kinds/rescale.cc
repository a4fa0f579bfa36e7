// rescale: a real Flink job is stopped with a savepoint, and resumes from it at another parallelism.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

struct RescaleSettings {
  uint32_t parallelism = 1;
};

class Rescale final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override {
    if (settings_.parallelism == 0 || settings_.parallelism > 128)
      check.mistake("parallelism", "`parallelism` must be between 1 and 128");
  }
  void start(Injection& injection) override {
    for (const NodeId node : choose_all(injection, {"coordinator-1"})) {
      injection.cluster().post({node, kRoleActor}, {message_type("flink.rescale"), encode(settings_.parallelism), {}});
      injection.touched();
    }
    injection.describe("to parallelism " + std::to_string(settings_.parallelism));
  }

 private:
  RescaleSettings settings_;
};

}  // namespace

FaultKind rescale_kind() {
  static const OptionTable options(
      "rescale",
      {option("parallelism", &RescaleSettings::parallelism, "The job's new default parallelism.").must_be_given()});
  return {"rescale", "Stop a real Flink job with a savepoint, and resume it at another parallelism.",
          &options,  "parallelism",
          "",        make_effect<Rescale>};
}

}  // namespace wavetank::faults
