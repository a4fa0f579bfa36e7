// hold: the proxy of a real run keeps requests or replies back until the fault ends.
#include "faults/message_match.h"

namespace wavetank::faults {
namespace {

struct HoldSettings : MessageMatch {
  bool disconnect = false;
};

class Hold final : public EffectOn<HoldSettings> {
 public:
  void check(SettingsCheck& check) const override {
    settings_.check(check);
    if (settings_.type.empty()) check.mistake("", "`hold` needs the requests or replies as `type`");
  }
  void start(Injection& injection) override {
    install_proxy_match(injection, settings_, {.disconnect = settings_.disconnect});
  }
};

}  // namespace

FaultKind hold_kind() {
  static const OptionTable options(
      "hold", match_options<HoldSettings>(
                  {option("disconnect", &HoldSettings::disconnect,
                          "Also reset the client's connection, so that the request arrives after its own retry.")}));
  return {"hold",   "Keep requests or replies back until the fault ends. Only on real processes.",
          &options, "link",
          "for",    make_effect<Hold>};
}

}  // namespace wavetank::faults
