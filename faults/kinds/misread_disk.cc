// misread_disk: what is read has a flipped bit.
#include "faults/disk_match.h"

namespace wavetank::faults {
namespace {

class MisreadDisk final : public EffectOn<DiskMatch> {
 public:
  MisreadDisk() { settings_.operation = {"read"}; }
  void start(Injection& injection) override {
    install_disk(injection, settings_,
                 [](uint64_t draw) { return DiskAction{.misread = std::max<uint64_t>(draw, 1)}; });
  }
};

}  // namespace

FaultKind misread_disk_kind() {
  static const OptionTable options(
      "misread_disk", {nodes_option<DiskMatch>("The nodes whose disks are affected."),
                       option("file", &DiskMatch::file, "Affect only files whose name starts with this prefix."),
                       option("share", &DiskMatch::share, "Fraction of the matching reads to affect.")});
  return {"misread_disk", "Flip a bit in the data that reads return. The stored data stays intact.",
          &options,       "nodes",
          "for",          make_effect<MisreadDisk>};
}

}  // namespace wavetank::faults
