// reset_connections: the connections between nodes are cut once; what was on its way between them is lost.
#include "faults/kind.h"

namespace wavetank::faults {
namespace {

struct ResetConnectionsSettings {
  std::string link = "all";
};

class ResetConnections final : public FaultEffect {
 public:
  void* settings() override { return &settings_; }
  void check(SettingsCheck& check) const override { check.link("link", settings_.link); }
  void start(Injection& injection) override {
    const LinkSet links(injection, settings_.link);
    const auto count = static_cast<NodeId>(injection.cluster().nodes().size());
    for (NodeId a = 0; a < count; ++a)
      for (NodeId b = a + 1; b < count; ++b) {
        if (!links.covers(a, b) && !links.covers(b, a)) continue;
        injection.cluster().reset_connections(a, b);
        injection.touched();
      }
  }

 private:
  ResetConnectionsSettings settings_;
};

}  // namespace

FaultKind reset_connections_kind() {
  static const OptionTable options(
      "reset_connections", {option("link", &ResetConnectionsSettings::link,
                                   "The affected links: `A <-> B`, or a node selector for all links of those nodes.")});
  return {"reset_connections",          "Reset connections once. Data in flight is lost.", &options, "link", "",
          make_effect<ResetConnections>};
}

}  // namespace wavetank::faults
