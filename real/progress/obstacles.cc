// The requests show who owns and fetches what. How far the work has come is taken from the brokers.
#include "real/progress/obstacles.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace wavetank::real {
namespace {

constexpr Duration kGroupSettles = 1_s;
/// Longer than two heartbeats of the consumer protocol, which a partition takes to move.
constexpr Duration kStandbyGrace = 12_s;
/// A program of a pipeline that has sent nothing for so long connects only once it has work.
constexpr Duration kSilentStartGrace = 90_s;

const std::string& name_of_node(const Activity& activity, NodeId node) { return activity.nodes()[node].name; }

std::vector<NodeId> workers_of(const Activity& activity) {
  std::vector<NodeId> workers;
  for (NodeId node = 0; node < activity.nodes().size(); ++node)
    if (activity.nodes()[node].is_program()) workers.push_back(node);
  return workers;
}

/// The node that fetches a partition and has come furthest in it; kNoNode if there is none.
NodeId reader_of(const Activity& activity, const TopicPartition& partition, TimeSpan period) {
  NodeId reader = kNoNode;
  int64_t furthest = INT64_MIN;
  for (NodeId node = 0; node < activity.nodes().size(); ++node)
    if (const Activity::Read* const read = activity.current_read(node, partition, period);
        read != nullptr && read->position > furthest) {
      reader = node;
      furthest = read->position;
    }
  return reader;
}

NodeId last_owner_of(const Activity& activity, const TopicPartition& partition) {
  const std::vector<NodeId> workers = workers_of(activity);
  const auto owner = std::ranges::find_if(
      workers, [&](NodeId node) { return activity.process(node).last_partitions.contains(partition); });
  return owner != workers.end() ? *owner : workers.empty() ? kNoNode : workers.front();
}

/// A member that has not fetched a partition since it got it.
std::optional<Obstacle> idle_owner(const Activity& activity, const Activity::Group& group, TimeSpan period) {
  for (const Activity::Member* member : activity.live_members(group, period)) {
    std::set<TopicPartition> idle = activity.partitions_in(member->assignment);
    std::erase_if(idle, [&](const TopicPartition& partition) {
      return names_changelog(partition.topic) ||
             activity.current_read(member->node, partition, {std::max(period.from, member->assigned), period.to});
    });
    if (!idle.empty())
      return Obstacle{fmt::format("{} owns {} but does not fetch {}", name_of_node(activity, member->node),
                                  partition_names(idle), idle.size() == 1 ? "it" : "them"),
                      member->node};
  }
  return std::nullopt;
}

std::optional<Obstacle> ownerless_partitions(const Activity& activity, const std::string& name, TimeSpan period) {
  const Activity::Group& group = activity.groups().at(name);
  std::set<TopicPartition> ownerless = activity.partitions_in(group.ever_assigned);
  for (const Activity::Member* member : activity.live_members(group, period))
    for (const TopicPartition& partition : activity.partitions_in(member->assignment)) ownerless.erase(partition);
  if (ownerless.empty()) return std::nullopt;
  return Obstacle{fmt::format("no member of the group '{}' owns {}", name, partition_names(ownerless)),
                  last_owner_of(activity, *ownerless.begin())};
}

/// Under the consumer protocol, a member learns of a change only with its next heartbeat.
std::optional<Obstacle> unsettled_group(const Activity& activity, Time now) {
  for (NodeId node = 0; node < activity.nodes().size(); ++node)
    if (const std::set<std::string>& joining = activity.process(node).joining; !joining.empty())
      return Obstacle{fmt::format("{} is still joining the group '{}'", name_of_node(activity, node), *joining.begin()),
                      node};
  for (const auto& [name, group] : activity.groups()) {
    const std::vector<const Activity::Member*> live = activity.live_members(group, {group.changed, now});
    for (const auto& [id, member] : group.members)
      if (member.confirmed + group.session_timeout >= now && std::ranges::count(live, &member) == 0)
        return Obstacle{fmt::format("the group '{}' keeps rebalancing", name), member.node};
  }
  return std::nullopt;
}

/// What may only be late: a standby never takes part, and an application need not read every partition.
std::optional<Obstacle> latecomer(const Activity& activity, const std::set<TopicPartition>& unread, Time now) {
  for (const NodeId node : workers_of(activity))
    if (!activity.takes_part(node, until(now)))
      return Obstacle{
          name_of_node(activity, node) + (activity.nodes()[node].passive
                                              ? " has sent no request; if it waits for work, give it `port` or `ready`"
                                              : " neither fetches nor is in a consumer group"),
          node};
  for (const auto& [name, group] : activity.groups()) {
    if (group.members.empty()) continue;
    if (std::optional<Obstacle> found = ownerless_partitions(activity, name, until(now))) return found;
    if (std::optional<Obstacle> found = idle_owner(activity, group, until(now))) return found;
  }
  if (unread.empty()) return std::nullopt;
  return Obstacle{"no process fetches " + partition_names(unread), last_owner_of(activity, *unread.begin())};
}

/// A service is no code under test. One that a permanent fault keeps down matters only if the application is `stuck`.
std::optional<Obstacle> unavailable_service(const Activity& activity, const Survey& survey, bool stuck) {
  constexpr Duration kStableAfter = 10_s;
  for (NodeId node = 0; node < activity.nodes().size(); ++node) {
    const RecordedNode& own = activity.nodes()[node];
    const Activity::Process& process = activity.process(node);
    const bool absent = std::ranges::count(survey.absent, node) != 0;
    if (own.kind() != NodeKind::kService || (absent && !stuck)) continue;
    const std::string state = absent                  ? "is down or cut off permanently"
                              : !process.exit.empty() ? process.exit
                              : process.exits > 1 && survey.at < process.started + kStableAfter ? "keeps exiting"
                              : process.running && own.announces && !process.ready ? "has not become ready again"
                                                                                   : "";
    if (!state.empty())
      return Obstacle{.text = own.name + " " + state, .node = node, .blame = Blame::kService, .service = own.role};
  }
  return std::nullopt;
}

class EndReview {
 public:
  EndReview(const Activity& activity, const Survey& survey, Time healed)
      : activity_(activity), survey_(survey), period_{healed, survey.at} {}

  std::optional<Obstacle> first_obstacle() const {
    if (!survey_.input_complete)
      return Obstacle{"the brokers have not acknowledged all input", kNoNode, Blame::kBroker};
    if (activity_.flink().failed) return Obstacle{"the job has failed, and Flink does not restart it", job_manager()};
    if (std::optional<Obstacle> found = stopped_process()) return found;
    if (!survey_.waiting_requests.empty()) return Obstacle{survey_.waiting_requests, survey_.awaited_server};
    if (has_finished() || activity_.flink().finished) return unfinished_output();
    if (std::optional<Obstacle> found = absent_worker(activity_, survey_.absent, period_)) return found;
    if (std::optional<Obstacle> found = unowned_input()) return found;
    if (!survey_.unanswered_groups.empty())
      return Obstacle{fmt::format("the offsets of the group '{}' are not available", survey_.unanswered_groups.front()),
                      kNoNode, Blame::kBroker};
    std::optional<Obstacle> other = unfetched_input();
    if (std::string text = activity_.flink().unfinished(period_.from); !other && !text.empty())
      return Obstacle{std::move(text), job_manager()};
    if (!other) other = unfinished_output();
    std::optional<Obstacle> uncommitted = uncommitted_input();
    if (uncommitted) uncommitted->only_commits = !other;
    return uncommitted ? uncommitted : other;
  }

 private:
  bool is_absent(NodeId node) const { return std::ranges::count(survey_.absent, node) != 0; }

  NodeId job_manager() const {
    const std::vector<RecordedNode>& nodes = activity_.nodes();
    return static_cast<NodeId>(std::ranges::find(nodes, NodeKind::kCoordinator, &RecordedNode::kind) - nodes.begin());
  }

  /// A batch application has nothing left to do once its workers have exited with 0.
  bool has_finished() const {
    const std::vector<NodeId> workers = workers_of(activity_);
    const auto finished = [&](NodeId node) { return activity_.process(node).finished; };
    return std::ranges::any_of(workers, finished) &&
           std::ranges::all_of(workers, [&](NodeId node) { return finished(node) || is_absent(node); });
  }

  std::optional<Obstacle> stopped_process() const {
    for (NodeId node = 0; node < activity_.nodes().size(); ++node) {
      const Activity::Process& process = activity_.process(node);
      const RecordedNode& own = activity_.nodes()[node];
      if (is_absent(node)) continue;
      if (!process.exit.empty())
        return Obstacle{own.name + " " + process.exit, node,
                        is_broker_or_controller(own.kind()) ? Blame::kBroker : Blame::kApplication};
      if (process.running && own.announces && !process.ready)
        return Obstacle{own.name + " has not become ready again", node};
    }
    return std::nullopt;
  }

  std::optional<Obstacle> unowned_input() const {
    for (const std::string& name : activity_.groups_in_use())
      if (activity_.groups().contains(name))
        if (std::optional<Obstacle> found = ownerless_partitions(activity_, name, period_)) return found;
    std::set<TopicPartition> unread = activity_.read_at_start();
    std::erase_if(unread, [&](const TopicPartition& each) {
      const NodeId owner = last_owner_of(activity_, each);
      return reader_of(activity_, each, period_) != kNoNode ||
             (owner != kNoNode && activity_.nodes()[owner].in_pipeline && activity_.process(owner).finished);
    });
    if (unread.empty()) return std::nullopt;
    const NodeId node = last_owner_of(activity_, *unread.begin());
    if (node == kNoNode || !activity_.process(node).running)
      return Obstacle{"no process fetches " + partition_names(unread), node};
    return Obstacle{fmt::format("{} no longer fetches {}", name_of_node(activity_, node), partition_names(unread)),
                    node};
  }

  std::optional<Obstacle> uncommitted_input() const {
    for (const std::string& group : activity_.groups_in_use())
      if (std::optional<Obstacle> found =
              stalled(lags_of(group), fmt::format("not committed in the group '{}'", group)))
        return found;
    return std::nullopt;
  }

  std::optional<Obstacle> unfetched_input() const {
    std::map<TopicPartition, int64_t> unfetched;
    for (const PartitionState& state : survey_.partitions)
      if (const Activity::Read* const read = read_of(state.partition);
          read != nullptr && !state.output &&
          (!names_changelog(state.partition.topic) || activity_.read_at_start().contains(state.partition)) &&
          read->position >= 0 && read->position < state.data_end)
        unfetched[state.partition] = state.data_end - read->position;
    return stalled(unfetched, "not fetched");
  }

  const Activity::Read* read_of(const TopicPartition& partition) const {
    const NodeId reader = reader_of(activity_, partition, period_);
    return reader == kNoNode ? nullptr : activity_.current_read(reader, partition, period_);
  }

  /// In the topics that the group commits, and in those that the application writes for the group to read.
  std::map<TopicPartition, int64_t> lags_of(const std::string& group) const {
    std::map<TopicPartition, int64_t> committed;
    std::set<std::string> topics;
    for (const GroupOffset& each : survey_.offsets)
      if (each.group == group) {
        committed[each.partition] = each.offset;
        topics.insert(each.partition.topic);
      }
    if (const auto found = activity_.groups().find(group); found != activity_.groups().end() && !topics.empty())
      for (const TopicPartition& partition : activity_.partitions_in(found->second.ever_assigned))
        if (activity_.written().contains(partition) && !names_changelog(partition.topic))
          topics.insert(partition.topic);
    std::map<TopicPartition, int64_t> lags;
    bool commits_last_offset = true;
    for (const PartitionState& state : survey_.partitions) {
      if (!topics.contains(state.partition.topic) || state.data_end == 0) continue;
      const auto offset = committed.find(state.partition);
      const int64_t lag = state.data_end - (offset == committed.end() ? 0 : offset->second);
      commits_last_offset &= offset != committed.end() && lag == 1;
      // A consumer that has skipped to the end has nothing in hand that it could still commit.
      const Activity::Read* const read = read_of(state.partition);
      if (lag > 0 && (read == nullptr || read->delivered || read->position < state.data_end))
        lags[state.partition] = lag;
    }
    // Some applications commit the offset of the last record in place of the next one's.
    if (commits_last_offset) lags.clear();
    return lags;
  }

  std::optional<Obstacle> stalled(const std::map<TopicPartition, int64_t>& lags, const std::string& state) const {
    if (lags.empty()) return std::nullopt;
    const auto owner_of = [&](const TopicPartition& partition) {
      const NodeId reader = reader_of(activity_, partition, period_);
      return reader != kNoNode ? reader : last_owner_of(activity_, partition);
    };
    const NodeId node = owner_of(lags.begin()->first);
    std::set<TopicPartition> partitions;
    int64_t sum = 0;
    for (const auto& [partition, lag] : lags)
      if (owner_of(partition) == node) {
        partitions.insert(partition);
        sum += lag;
      }
    return Obstacle{
        fmt::format("{} has stalled: {} {} of {} {} {}",
                    node == kNoNode ? "the application" : name_of_node(activity_, node), sum,
                    sum == 1 ? "offset" : "offsets", partition_names(partitions), sum == 1 ? "is" : "are", state),
        node};
  }

  std::optional<Obstacle> unfinished_output() const {
    for (const PartitionState& state : survey_.partitions) {
      const std::string name = partition_name(state.partition);
      if (state.end < 0)
        return Obstacle{fmt::format("the leader of {} does not answer", name), kNoNode, Blame::kBroker};
      if (state.stable < state.end) return Obstacle{name + " has an open transaction"};
      if (state.read < state.stable) return Obstacle{name + " is still being written"};
    }
    return std::nullopt;
  }

  const Activity& activity_;
  const Survey& survey_;
  TimeSpan period_;
};

}  // namespace

std::optional<Obstacle> obstacle_to_start(const Activity& activity, const std::vector<TopicPartition>& inputs,
                                          Time now) {
  std::set<TopicPartition> unread;
  std::set<std::string> topics;
  for (const TopicPartition& partition : inputs) {
    topics.insert(partition.topic);
    if (reader_of(activity, partition, until(now)) == kNoNode) unread.insert(partition);
  }
  const NodeId first_worker = last_owner_of(activity, {});
  if (!inputs.empty() && unread.size() == inputs.size())
    return Obstacle{fmt::format("no process has read from Kafka's topic {}; use the brokers in KAFKA_BOOTSTRAP_SERVERS",
                                fmt::join(topics, " or ")),
                    first_worker};
  for (const NodeId node : workers_of(activity)) {
    const RecordedNode& own = activity.nodes()[node];
    const Activity::Process& process = activity.process(node);
    if (own.in_pipeline && !own.passive && !own.announces && process.running && !process.has_called &&
        now < process.started + kSilentStartGrace)
      return Obstacle{own.name + " has sent no request; if it waits for work, give it `port` or `ready`", node};
  }
  if (std::optional<Obstacle> found = unsettled_group(activity, now)) return found;
  if (now < activity.last_change() + kGroupSettles) return Obstacle{"the application keeps rebalancing", first_worker};
  // A worker may take as long again as the others took.
  const Duration startup = activity.last_change() - activity.process(first_worker).started;
  return now < activity.last_change() + kStandbyGrace + std::min(startup, kStandbyGrace)
             ? latecomer(activity, unread, now)
             : std::nullopt;
}

std::optional<Obstacle> obstacle_to_end(const Activity& activity, const Survey& survey, Time healed) {
  std::optional<Obstacle> found = EndReview(activity, survey, healed).first_obstacle();
  if (found && !survey.outage.empty()) return Obstacle{survey.outage, kNoNode, Blame::kBroker};
  if (std::optional<Obstacle> service = unavailable_service(activity, survey, found.has_value())) return service;
  return found;
}

std::optional<Obstacle> absent_worker(const Activity& activity, const std::vector<NodeId>& excused, TimeSpan period) {
  // A standby may have taken the place of an absent worker, so only their number counts.
  std::vector<NodeId> absent;
  std::map<std::string, int> substitutes;  // by program
  for (const NodeId node : workers_of(activity)) {
    const Activity::Process& process = activity.process(node);
    if (std::ranges::count(excused, node) != 0 || process.finished) continue;
    const bool present = activity.takes_part(node, period);
    if (process.took_part && !present) absent.push_back(node);
    if (!process.took_part && present) ++substitutes[activity.nodes()[node].role];
  }
  for (const NodeId node : absent) --substitutes[activity.nodes()[node].role];
  std::erase_if(absent, [&](NodeId node) { return substitutes[activity.nodes()[node].role] >= 0; });
  if (absent.empty()) return std::nullopt;
  const Activity::Process& process = activity.process(absent.front());
  std::string text = name_of_node(activity, absent.front());
  text += activity.nodes()[absent.front()].passive ? " has not resumed its work"
          : process.last_group.empty()             ? " does not fetch again"
                                       : fmt::format(" has not rejoined the group '{}'", process.last_group);
  if (!process.last_partitions.empty()) text += "; it last had " + partition_names(process.last_partitions);
  return Obstacle{text, absent.front()};
}

bool names_changelog(std::string_view topic) {
  return topic.ends_with("-changelog") || topic.starts_with("changelog__");
}

std::string partition_names(const std::set<TopicPartition>& partitions) {
  constexpr size_t kMostNames = 6;
  std::vector<std::string> names;
  for (const TopicPartition& partition : partitions) names.push_back(partition_name(partition));
  if (names.size() > kMostNames) {
    names.resize(kMostNames);
    names.back() = fmt::format("{} more", partitions.size() - kMostNames + 1);
  }
  if (names.size() < 2) return names.empty() ? "" : names.front();
  return fmt::format("{} and {}", fmt::join(names.begin(), names.end() - 1, ", "), names.back());
}

}  // namespace wavetank::real
