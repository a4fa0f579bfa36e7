// corrupt_disk: a block of what a disk holds is wrong from now on.
#include "faults/disk_match.h"

namespace wavetank::faults {
namespace {

struct CorruptDiskSettings : DiskMatch {
  std::string block = "flipped";
};

class CorruptDisk final : public EffectOn<CorruptDiskSettings> {
 public:
  void start(Injection& injection) override {
    using Kind = DiskDamage::Kind;
    const Kind kind = settings_.block == "flipped" ? Kind::kFlipped
                      : settings_.block == "torn"  ? Kind::kTorn
                                                   : Kind::kMisdirected;
    for (NodeId node : choose_all(injection, settings_.nodes))
      if (const uint64_t files =
              injection.cluster().corrupt_disk(node, {kind, settings_.file, settings_.share}, injection.random()))
        injection.touched(files);
  }
};

}  // namespace

FaultKind corrupt_disk_kind() {
  using S = CorruptDiskSettings;
  static const OptionTable options(
      "corrupt_disk",
      {nodes_option<S>("The nodes whose disks are affected."),
       option<S, std::string>("file", &S::file, "Affect only files whose name starts with this prefix."),
       option<S, Probability>("share", &S::share, "Fraction of the matching files to damage, in one 4 KiB block each."),
       option("block", &S::block,
              "The kind of damage. `flipped`: one bit is inverted. `torn`: the block ends in zeros. `misdirected`: the "
              "block holds another block's data.")
           .one_of({"flipped", "torn", "misdirected"})});
  return {"corrupt_disk", "Permanently damage blocks on disk.", &options, "nodes", "", make_effect<CorruptDisk>};
}

}  // namespace wavetank::faults
