// slow_disk: disk operations take longer.
#include "faults/disk_match.h"

namespace wavetank::faults {

FaultKind slow_disk_kind();

namespace {

struct SlowDiskSettings : DiskMatch {
  Distribution add;
};

const OptionTable& slow_disk_options() {
  static const OptionTable table(
      "slow_disk", disk_options<SlowDiskSettings>(
                       {option("add", &SlowDiskSettings::add, "The added latency, as a duration or a distribution.")
                            .must_be_given()}));
  return table;
}

class SlowDisk final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override { check_disk(settings_, check); }
  void start(Injection& injection) override {
    injection.only_delays(settings_.add.quantile(~uint64_t{0}) * kOperationsPerAnswer);
    install_disk(injection, settings_, [this](uint64_t draw) {
      return DiskAction{settings_.add.quantile(draw), false, ErrorCode::kInputOutput};
    });
  }

 private:
  /// An answer may wait for several operations, one after the other.
  static constexpr int64_t kOperationsPerAnswer = 10;

  SlowDiskSettings settings_;
};

}  // namespace

FaultKind slow_disk_kind() {
  return {"slow_disk", "Add latency to disk operations.", &slow_disk_options(), "nodes", "for", [] {
            return std::unique_ptr<FaultEffect>(new SlowDisk());
          }};
}

}  // namespace wavetank::faults
