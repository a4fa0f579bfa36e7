// corrupt_disk: a block of what a disk holds is wrong from now on.
#include "faults/disk_match.h"

namespace wavetank::faults {

FaultKind corrupt_disk_kind();

namespace {

struct CorruptDiskSettings : DiskMatch {
  std::string block = "flipped";
};

const OptionTable& corrupt_disk_options() {
  using S = CorruptDiskSettings;
  static const OptionTable table(
      "corrupt_disk",
      {option<S, std::vector<std::string>>("nodes", &S::nodes, "The nodes whose disks are affected.").must_be_given(),
       option<S, std::string>("file", &S::file, "Affect only files whose name starts with this prefix."),
       option<S, Probability>("share", &S::share, "Fraction of the matching files to damage, in one 4 KiB block each."),
       option("block", &S::block,
              "The kind of damage. `flipped`: one bit is inverted. `torn`: the block ends in zeros. `misdirected`: the "
              "block holds another block's data.")
           .one_of({"flipped", "torn", "misdirected"})});
  return table;
}

class CorruptDisk final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override { check_disk(settings_, check); }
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

 private:
  CorruptDiskSettings settings_;
};

}  // namespace

FaultKind corrupt_disk_kind() {
  return {"corrupt_disk", "Permanently damage blocks on disk.", &corrupt_disk_options(), "nodes", "", [] {
            return std::unique_ptr<FaultEffect>(new CorruptDisk());
          }};
}

}  // namespace wavetank::faults
