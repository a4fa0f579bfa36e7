// The nodes and search hints of `system: pulsar`.
#include "engine/pulsar/adapter/system.h"

#include "engine/pulsar/adapter/differences.h"
#include "engine/pulsar/adapter/invariants.h"
#include "engine/pulsar/adapter/settings.h"
#include "engine/pulsar/model/events.h"
#include "harness/reader/protocol_model_effects.h"
#include "harness/resend_extension.h"
#include "harness/run/spontaneous_failures.h"
#include "wavetank/rare_state.h"

namespace wavetank::pulsar {
namespace {

constexpr std::string_view kExample =
    R"(summary: The broker that owns the topic crashes, and its successor redelivers messages.
cluster: {brokers: {count: 3}, bookies: {count: 3}}
pulsar: {ensemble_size: 2, write_quorum: 2, ack_quorum: 2}
workload: {rate: 100/s, duration: 20s}
faults:
  - {at: 8s, crash: owner-of(topic/0), for: 5s}
expect: {at_least_once: true}
)";

class Pulsar final : public System,
                     public RareStates,
                     public harness::ProtocolModelEffects,
                     public harness::GuaranteeExtension,
                     public harness::AcceptsResend {
 public:
  std::vector<Section> sections() override { return sections_of(settings_); }
  const harness::ExpectedGuarantee& expected_guarantee() const override { return settings_.expect; }
  std::vector<SettingProblem> validate() const override { return problems_of(settings_); }
  std::vector<SettingProblem> advice() const override { return advice_on(settings_); }
  Duration duration() const override { return settings_.workload.duration; }
  std::vector<RareState> rare_states() const override {
    return {
        {.name = "recovery-interrupted",
         .sentence = "The recovery of a ledger begins a second time.",
         .on = {"ledger.recovering"},
         .after = {"ledger.recovering"},
         .until = {"ledger.closed"},
         .per = "ledger"},
        {.name = "changed-ensemble-recovered",
         .sentence = "A ledger is recovered after its ensemble changed.",
         .on = {"ledger.recovering"},
         .after = {"ledger.ensemble-changed"},
         .per = "ledger"},
        {.name = "confirmed-during-recovery",
         .sentence = "The old owner confirms an entry of a ledger that is being recovered.",
         .on = {"ledger.confirmed"},
         .after = {"ledger.recovering"},
         .until = {"ledger.closed"},
         .per = "ledger"},
        {.name = "fenced-bookie-restarts",
         .sentence = "A bookie restarts after it has fenced a ledger.",
         .on = {"bookie.started"},
         .after = {"bookie.fenced"},
         .per = "node"},
    };
  }
  std::unique_ptr<Instance> deploy(Run& run) const override { return make_instance(settings_, run); }

  Roster roster() const override {
    const Settings::Nodes& nodes = settings_.cluster;
    Roster roster;
    // Searches aim their failover patterns at the first of the largest roles that have a leader.
    roster.add({.name = "broker", .count = nodes.brokers.count, .redundancy = Redundancy::kInterchangeable})
        .add({.name = "bookie", .count = nodes.bookies.count})
        .add({.name = zookeeper::kServerRole, .count = nodes.zookeepers.count, .redundancy = Redundancy::kQuorum})
        .add({.name = "producer", .count = settings_.workload.producers, .client = true})
        .add({.name = "consumer", .client = true})
        .add({.name = "auditor", .client = true, .observer = true});
    roster.tasks.emplace_back();
    for (uint32_t partition = 0; partition < settings_.pulsar.partitions; ++partition)
      roster.tasks.push_back({"topic", fmt::format("topic/{}", partition)});
    return roster;
  }

  SearchHints hints() const override {
    const Config& config = settings_.pulsar;
    const Duration timeout = std::max(settings_.session_timeout(), config.bookie_timeout);
    SearchHints hints{.timeout = timeout, .longest_fault = 3 * timeout};
    std::erase(hints.excluded_faults, "corrupt");  // TCP's checksum turns it into loss
    const auto spare = [&](const char* role, uint32_t count, bool expendable) {
      for (uint32_t node = 1; expendable && node <= count; ++node)
        hints.expendable.push_back(fmt::format("{}-{}", role, node));
    };
    const Settings::Nodes& nodes = settings_.cluster;
    spare(zookeeper::kServerRole, nodes.zookeepers.count, nodes.zookeepers.count >= 3);
    spare("bookie", nodes.bookies.count, config.ack_quorum > 1 && nodes.bookies.count > config.ensemble_size);
    spare("broker", nodes.brokers.count, nodes.brokers.count > 1);
    return hints;
  }

 private:
  Settings settings_;
};

}  // namespace

SystemKind pulsar_kind() {
  SystemKind kind = system_kind<Pulsar>("pulsar", pulsar_events(), pulsar_messages());
  kind.summary = "Pulsar brokers that store a topic in BookKeeper ledgers and own its partitions through ZooKeeper.";
  kind.invariants = invariant_names();
  kind.differences = difference_names();
  kind.invariants.push_back(harness::SpontaneousFailures::kInvariant);
  kind.traits = &system_traits();
  kind.example = kExample;
  return kind;
}

}  // namespace wavetank::pulsar
