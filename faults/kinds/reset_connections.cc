// reset_connections: the connections between nodes are cut once; what was on its way between them is lost.
// forget_connections does the same without telling either end.
#include "faults/forget_connections.h"
#include "faults/kind.h"
#include "wavetank/codec.h"

namespace wavetank::faults {
namespace {

struct ResetConnectionsSettings {
  std::string link = "all";
};

template <bool kSilently>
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
        if constexpr (kSilently)
          injection.cluster().post({a, kRoleActor}, {message_type(kForgetConnections), encode(b), {}});
        else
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
  return {"reset_connections",
          "Reset connections once. Data in flight is lost.",
          &options,
          "link",
          "",
          make_effect<ResetConnections<false>>};
}

FaultKind forget_connections_kind() {
  static const OptionTable options(
      kForgetConnections, {option("link", &ResetConnectionsSettings::link,
                                  "The affected links: `A <-> B`, or a node selector for all links of those nodes.")
                               .without_secrets()});
  return {kForgetConnections,
          "Let the connections of a real application die silently, as when a load balancer restarts. An end is reset "
          "only when it sends.",
          &options,
          "link",
          "",
          make_effect<ResetConnections<true>>};
}

}  // namespace wavetank::faults
