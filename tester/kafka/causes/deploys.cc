// A program that never asks for its offsets commits them only for monitoring, and may rightly read from below them.
#include "tester/kafka/causes/deploys.h"

#include <set>

#include "tester/record/analysis.h"
#include "tester/record/versions.h"

namespace wavetank::tester {
namespace {

class DeployedOffsets {
 public:
  explicit DeployedOffsets(const Calls& calls) : calls_(calls), changes_(version_changes(calls.record())) {
    for (const ClientCall* call : calls.of("OffsetFetch")) asked_.emplace(call->by, call->request->group);
  }

  bool has_asked(Incarnation process, const ClientCall& commit) const {
    return asked_.contains({process, commit.request->group});
  }

  /// Whether the sender of `later` runs the same program as that of `earlier`, and took over in a deploy.
  bool succeeds(const ClientCall& later, const ClientCall& earlier) const {
    const std::vector<RecordedNode>& nodes = calls_.record().header.nodes;
    const VersionChange* const own = change_before(later);
    const VersionChange* const other = change_before(earlier);
    return own != nullptr && own != other && nodes[later.by.node].role == nodes[earlier.by.node].role &&
           (own->to != (other != nullptr ? other->to : Version::kPrevious) || earlier.done() <= own->event->at);
  }

 private:
  const VersionChange* change_before(const ClientCall& call) const {
    const VersionChange* latest = nullptr;
    for (const VersionChange& change : changes_)
      if (change.event->node == call.by.node && change.event->at <= call.sent()) latest = &change;
    return latest;
  }

  const Calls& calls_;
  std::vector<VersionChange> changes_;
  std::set<std::pair<Incarnation, std::string>> asked_;  // the groups whose offsets each process has asked for
};

}  // namespace

std::map<size_t, DeployReplay> replays_at_deploy(const Calls& calls) {
  const Record& record = calls.record();
  const DeployedOffsets offsets(calls);
  // An engine commits only what a checkpoint covers.
  const bool by_engine = analysis_of(record.header).job_steps(record).has_value();
  std::map<size_t, DeployReplay> replays;
  for (size_t index = 0; index < record.input.size(); ++index) {
    const std::vector<const ClientCall*> deliveries = calls.deliveries(record.input[index]);
    for (size_t later = 1; later < deliveries.size(); ++later) {
      const ClientCall& delivery = *deliveries[later];
      const auto was_ignored = [&](const ClientCall& commit) {
        return offsets.succeeds(delivery, commit) &&
               (by_engine ? commit.done() <= delivery.sent()
                          : offsets.has_asked(commit.by, commit) && !offsets.has_asked(delivery.by, commit) &&
                                commit.done() <= delivery.done());
      };
      if (const ClientCall* const commit = calls.commit_beyond(record.input[index], was_ignored))
        replays.try_emplace(index, DeployReplay{commit, &delivery});
    }
  }
  return replays;
}

std::optional<GroupChange> group_change_in(const Calls& calls) {
  const DeployedOffsets offsets(calls);
  for (const ClientCall* lookup : calls.of("OffsetFetch")) {
    const auto is_abandoned = [&](const ClientCall& commit) {
      return commit.accepted() && commit.done() <= lookup->sent() && offsets.succeeds(*lookup, commit) &&
             !offsets.has_asked(lookup->by, commit);
    };
    for (const char* api : {"OffsetCommit", "TxnOffsetCommit"})
      if (const ClientCall* const commit = calls.last(api, is_abandoned)) return GroupChange{commit, lookup};
  }
  return std::nullopt;
}

}  // namespace wavetank::tester
