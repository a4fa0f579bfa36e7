// slow_disk: disk operations take longer.
#include "faults/disk_match.h"

namespace wavetank::faults {
namespace {

struct SlowDiskSettings : DiskMatch {
  Distribution add;
};

class SlowDisk final : public EffectOn<SlowDiskSettings> {
 public:
  void start(Injection& injection) override {
    injection.only_delays(settings_.add.quantile(~uint64_t{0}) * kOperationsPerAnswer);
    install_disk(injection, settings_, [this](uint64_t draw) { return DiskAction{settings_.add.quantile(draw)}; });
  }

 private:
  /// An answer may wait for several operations, one after the other.
  static constexpr int64_t kOperationsPerAnswer = 10;
};

}  // namespace

FaultKind slow_disk_kind() {
  static const OptionTable options(
      "slow_disk", disk_options<SlowDiskSettings>(
                       {option("add", &SlowDiskSettings::add, "The added latency, as a duration or a distribution.")
                            .must_be_given()}));
  return {"slow_disk", "Add latency to disk operations.", &options, "nodes", "for", make_effect<SlowDisk>};
}

}  // namespace wavetank::faults
