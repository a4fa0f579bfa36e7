// stall_disk: disk operations do not end before the fault does.
#include "faults/disk_match.h"

namespace wavetank::faults {
namespace {

class StallDisk final : public EffectOn<DiskMatch> {
 public:
  void start(Injection& injection) override {
    install_disk(injection, settings_,
                 [&injection](uint64_t) { return DiskAction{Time::never() - injection.cluster().now()}; });
  }
};

}  // namespace

FaultKind stall_disk_kind() {
  static const OptionTable options("stall_disk", disk_options<DiskMatch>({}));
  return {"stall_disk",          "Block disk operations until the fault ends.", &options, "nodes", "for",
          make_effect<StallDisk>};
}

}  // namespace wavetank::faults
