// hold: the proxy of a real run keeps requests or replies back until the fault ends.
#include "faults/message_match.h"

namespace wavetank::faults {

FaultKind hold_kind();

namespace {

struct HoldSettings : MessageMatch {
  bool disconnect = false;
};

const OptionTable& hold_options() {
  static const OptionTable table(
      "hold", match_options<HoldSettings>(
                  {option("disconnect", &HoldSettings::disconnect,
                          "Also reset the client's connection, so that the request arrives after its own retry.")}));
  return table;
}

class Hold final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override {
    check_match(settings_, check);
    if (settings_.type.empty()) check.mistake("", "`hold` needs the requests or replies as `type`");
  }
  void start(Injection& injection) override {
    install_proxy_match(injection, settings_, {.disconnect = settings_.disconnect});
  }

 private:
  HoldSettings settings_;
};

}  // namespace

FaultKind hold_kind() {
  return {"hold",          "Keep requests or replies back until the fault ends. Only on real processes.",
          &hold_options(), "link",
          "for",           [] { return std::unique_ptr<FaultEffect>(std::make_unique<Hold>()); }};
}

}  // namespace wavetank::faults
