// The adapter between the Paxos store and Wavetank: settings, nodes and invariants.
#include <fmt/format.h>
#include <wavetank/wavetank.h>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "client.h"
#include "protocol.h"
#include "replica.h"

namespace paxos {
namespace {

/// A command is chosen once a majority has accepted it in one ballot, even if no replica learns of that.
class Agreement final : public Invariant {
 public:
  explicit Agreement(uint32_t replicas) : quorum_(majority(replicas)) {}

  void observe(const Event& event) override {
    const Slot slot = event.values[0];
    const int64_t command = event.values[1];
    if (kApplied.matches(event)) {
      decide(event.at, slot, command, fmt::format("applied by replica-{}", event.node + 1));
    } else if (kAccepted.matches(event)) {
      const Ballot ballot = event.values[2];
      std::set<NodeId>& acceptors = acceptors_[{slot, command, ballot}];
      if (acceptors.insert(event.node).second && acceptors.size() == quorum_)
        decide(event.at, slot, command, fmt::format("chosen in ballot {}", ballot));
    }
  }

  Finding finish(const Availability& availability) override { return checker_.finding(availability); }

 private:
  struct Decision {
    int64_t command;
    std::string how;
  };

  void decide(Time at, Slot slot, int64_t command, const std::string& how) {
    const Decision& first = decisions_.try_emplace(slot, Decision{command, how}).first->second;
    if (first.command == command) return checker_.pass();
    checker_.fail(fmt::format("{}: in slot {}, command {} was {}, but command {} was {}", to_string(at), slot, command,
                              how, first.command, first.how));
  }

  size_t quorum_;
  std::map<std::array<int64_t, 3>, std::set<NodeId>> acceptors_;
  std::map<Slot, Decision> decisions_;
  Checker checker_;
};

class PaxosInstance final : public Instance {
 public:
  PaxosInstance(const Settings& settings, Run& run) : settings_(settings), run_(run), applied_(settings.replicas) {}

  std::unique_ptr<Actor> boot(const NodePlace& node) override {
    if (node.role == "client") return std::make_unique<Client>(node.name, settings_, history_);
    applied_[node.index] = 0;
    return std::make_unique<Replica>(settings_);
  }

  std::vector<NamedInvariant> invariants() override {
    std::vector<NamedInvariant> all;
    all.push_back({"agreement", "At most one command is chosen for each slot, and no replica applies another one.",
                   std::make_unique<Agreement>(settings_.replicas)});
    all.push_back(linearizability(history_));
    return all;
  }

  void observe(const Event& event) override {
    if (!kApplied.matches(event)) return;
    applied_[event.node] = event.values[0];
    highest_ = std::max(highest_, event.values[0]);
  }

  /// Liveness: after the faults have ended, every running replica must apply a new slot.
  Status status(Stage stage) override {
    if (stage != Stage::kConverge) return {};
    if (target_ == 0) target_ = highest_ + 1;
    if (highest_ < target_) return Status::waiting("no new slot was decided");
    for (NodeId node = 0; node < settings_.replicas; ++node)
      if (run_.cluster().state(node) == NodeState::kUp && applied_[node] < target_)
        return Status::waiting(fmt::format("replica-{} has applied {} of {} slots", node + 1, applied_[node], target_));
    return Status::done();
  }

  void describe(Details& details) const override { details.counters.push_back({"decided slots", highest_}); }

 private:
  const Settings& settings_;
  Run& run_;
  ClientHistory history_;
  std::vector<Slot> applied_;  // by replica
  Slot highest_ = 0;
  Slot target_ = 0;
};

class Paxos final : public System, public SettingRules {
 public:
  std::vector<SettingRule> setting_rules() const override { return {{.key = "paxos.bug", .reason = "it adds a bug"}}; }

  std::vector<Section> sections() override {
    static const OptionTable table(
        "paxos", {option("replicas", &Settings::replicas, "The number of replicas."),
                  option("clients", &Settings::clients, "The number of clients."),
                  option("keys", &Settings::keys, "The number of keys that the clients use."),
                  option("duration", &Settings::duration, "For how long faults are injected."),
                  option("election_timeout", &Settings::election_timeout, "The shortest wait for a silent leader."),
                  option("bug", &Settings::bug, "A bug to enable.")
                      .one_of({"none", "unsynced-promise", "reused-ballot", "stale-read"})});
    return {{.key = "paxos", .options = &table, .values = &settings_, .summary = "The Paxos store and its clients."}};
  }

  std::vector<SettingProblem> validate() const override {
    std::vector<SettingProblem> problems;
    if (settings_.replicas < 1 || settings_.replicas > 9) problems.push_back({"paxos.replicas", "must be from 1 to 9"});
    if (settings_.clients < 1) problems.push_back({"paxos.clients", "must be at least 1"});
    if (settings_.keys < 1) problems.push_back({"paxos.keys", "must be at least 1"});
    if (settings_.election_timeout < 60_ms) problems.push_back({"paxos.election_timeout", "must be at least 60ms"});
    return problems;
  }

  Roster roster() const override {
    return Roster()
        .add({.name = "replica", .count = settings_.replicas, .redundancy = Redundancy::kQuorum})
        .add({.name = "client", .count = settings_.clients, .client = true});
  }

  Duration duration() const override { return settings_.duration; }

  SearchHints hints() const override { return {.timeout = 2 * settings_.election_timeout}; }

  std::unique_ptr<Instance> deploy(Run& run) const override { return std::make_unique<PaxosInstance>(settings_, run); }

 private:
  Settings settings_;
};

}  // namespace
}  // namespace paxos

int main(int argc, char** argv) {
  using namespace paxos;
  const SystemKind kind = system_kind<Paxos>(
      "paxos", {kCampaigning, kPromised, kElected, kAccepted, kApplied},
      message_names<Prepare, Promise, Accept, Accepted, Heartbeat, CatchUp, Chosen, Request, Reply, Redirect>());
  return wavetank::main(argc, argv, {kind});
}
