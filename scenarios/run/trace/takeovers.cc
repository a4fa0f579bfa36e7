// From the loss of a leader to the work of the next, in each group.
#include "scenarios/run/trace/takeovers.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "engine/events/events.h"
#include "engine/roles/vocabulary.h"

namespace wavetank::scenarios {
namespace {

using engine::EventKind;
namespace events = engine::events;

/// After it is back: a process that has restarted at once leads no more, and is missed only later.
constexpr Duration kToBeMissed = 5_s;

class TakeoverWalk {
 public:
  TakeoverWalk(const std::vector<faults::NodeAway>& away, const std::vector<std::string>& node_names,
               const std::vector<std::string>& task_names)
      : away_(away), node_names_(node_names), task_names_(task_names) {}

  void observe(const Event& event) {
    switch (engine::kind_of(event)) {
      case EventKind::kElectionBegun:
        groups_[engine::read<events::ElectionBegun>(event).group].campaigns.push_back(event.at);
        return;
      case EventKind::kLeaderElected:
        return elected(event, engine::read<events::LeaderElected>(event));
      case EventKind::kPartitionLed: {
        const auto led = engine::read<events::PartitionLed>(event);
        return at_work(event, (led.topic + 1) << 32 | led.partition, "serves the last of its partitions");
      }
      case EventKind::kJobTakenOver:
        return at_work(event, 0, "goes on with the job");
      case EventKind::kJobFailing:
        return at_work(event, 0, "restarts the job: " + why(engine::read<events::JobFailing>(event)));
      case EventKind::kJobDeploying:
        return at_work(event, 0, "starts the job");
      default:
        return;
    }
  }

  /// Not of a broker one of whose partitions nobody has served again.
  std::vector<Takeover> takeovers() {
    for (const auto& [number, group] : groups_)
      if (const faults::NodeAway* loss = group.open ? group.loss : loss_of(group, Time::never()))
        slowest_.erase(loss - away_.data());
    std::vector<Takeover> all;
    for (const auto& [loss, takeover] : slowest_) all.push_back(takeover);
    return all;
  }

 private:
  struct Group {
    NodeId leader = kNoNode;
    int64_t term = 0;
    Time since;
    std::vector<Time> campaigns;  ///< since then
    std::optional<Takeover> open;
    const faults::NodeAway* loss = nullptr;  ///< that it is for
  };

  /// The last time that its leader went away, unless it was back long before anybody wanted its place.
  const faults::NodeAway* loss_of(const Group& group, Time until) const {
    const faults::NodeAway* last = nullptr;
    for (const faults::NodeAway& each : away_)
      if (each.node == group.leader && each.span.began >= group.since && each.span.began <= until) last = &each;
    return last != nullptr && missed(group, last->span.began, until) - kToBeMissed <= last->span.ended ? last : nullptr;
  }

  static Time missed(const Group& group, Time since, Time until) {
    const auto campaign = std::ranges::lower_bound(group.campaigns, since);
    return campaign == group.campaigns.end() ? until : *campaign;
  }

  /// A leader that is lost before it is at work belongs to the election of the next.
  void elected(const Event& event, const events::LeaderElected& leader) {
    Group& group = groups_[leader.group];
    if (leader.term < group.term) return;  // its votes came late
    if (const faults::NodeAway* loss = loss_of(group, event.at); loss != nullptr && !group.open) {
      const Time began = loss->span.began;
      group.open = Takeover{node_names_.at(group.leader), began, missed(group, began, event.at) - began};
      group.loss = loss;
    }
    if (group.open) group.open->elect = event.at - group.open->began - group.open->detect;
    group.leader = event.node;
    group.term = leader.term;
    group.since = event.at;
    group.campaigns.clear();
  }

  void at_work(const Event& event, int64_t number, const std::string& what) {
    Group& group = groups_[number];
    if (!group.open || event.node != group.leader) return;
    Takeover takeover = *std::exchange(group.open, std::nullopt);
    takeover.take_over = event.at - group.since;
    takeover.outcome = fmt::format("{} {}", node_names_.at(event.node), what);
    slowest_[group.loss - away_.data()] = std::move(takeover);
  }

  std::string why(const events::JobFailing& failing) const {
    const std::string task = failing.task == 0 ? "a task" : task_names_.at(static_cast<size_t>(failing.task));
    switch (static_cast<engine::FailureReason>(failing.reason)) {
      case engine::FailureReason::kTaskGone:
        return task + " does not run any more";
      case engine::FailureReason::kTaskSilent:
        return task + " has not answered";
      default:
        return std::string(engine::reason_name(EventKind::kJobFailing, failing.reason));
    }
  }

  const std::vector<faults::NodeAway>& away_;
  const std::vector<std::string>& node_names_;
  const std::vector<std::string>& task_names_;
  std::map<int64_t, Group> groups_;
  std::map<ptrdiff_t, Takeover> slowest_;  ///< by place in `away`
};

}  // namespace

std::vector<Takeover> find_takeovers(const faults::History& history, const std::vector<faults::NodeAway>& away,
                                     const std::vector<std::string>& node_names,
                                     const std::vector<std::string>& task_names) {
  TakeoverWalk walk(away, node_names, task_names);
  for (size_t i = 0; i < history.size(); ++i) walk.observe(history[i]);
  return walk.takeovers();
}

}  // namespace wavetank::scenarios
