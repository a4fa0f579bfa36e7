// misread_disk: what is read has a flipped bit.
#include "faults/disk_match.h"

namespace wavetank::faults {

FaultKind misread_disk_kind();

namespace {

const OptionTable& misread_disk_options() {
  static const OptionTable table(
      "misread_disk", {option("nodes", &DiskMatch::nodes, "The nodes whose disks are affected.").must_be_given(),
                       option("file", &DiskMatch::file, "Affect only files whose name starts with this prefix."),
                       option("share", &DiskMatch::share, "Fraction of the matching reads to affect.")});
  return table;
}

class MisreadDisk final : public FaultEffect {
 public:
  MisreadDisk() { settings_.operation = {"read"}; }
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override { check_disk(settings_, check); }
  void start(Injection& injection) override {
    install_disk(injection, settings_, [](uint64_t draw) {
      DiskAction action;
      action.misread = std::max<uint64_t>(draw, 1);
      return action;
    });
  }

 private:
  DiskMatch settings_;
};

}  // namespace

FaultKind misread_disk_kind() {
  return {"misread_disk",
          "Flip a bit in the data that reads return. The stored data stays intact.",
          &misread_disk_options(),
          "nodes",
          "for",
          [] { return std::unique_ptr<FaultEffect>(new MisreadDisk()); }};
}

}  // namespace wavetank::faults
