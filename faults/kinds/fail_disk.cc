// fail_disk: disk operations fail and have no effect.
#include "faults/disk_match.h"

namespace wavetank::faults {
namespace {

struct FailDiskSettings : DiskMatch {
  std::string reason = "io";
};

class FailDisk final : public EffectOn<FailDiskSettings> {
 public:
  void start(Injection& injection) override {
    install_disk(injection, settings_, [full = settings_.reason == "full"](uint64_t) {
      return DiskAction{{}, true, full ? ErrorCode::kFull : ErrorCode::kInputOutput};
    });
  }
};

}  // namespace

FaultKind fail_disk_kind() {
  static const OptionTable options(
      "fail_disk", disk_options<FailDiskSettings>(
                       {option("reason", &FailDiskSettings::reason, "The error to return: an I/O error, or disk full.")
                            .one_of({"io", "full"})}));
  return {"fail_disk",          "Fail disk operations; a failed operation has no effect.", &options, "nodes", "for",
          make_effect<FailDisk>};
}

}  // namespace wavetank::faults
