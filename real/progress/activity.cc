// A reply that the proxy dropped is no evidence, because its client never learnt of it.
#include "real/progress/activity.h"

#include <algorithm>
#include <cstdlib>

#include "real/progress/obstacles.h"

namespace wavetank::real {
namespace {

constexpr size_t kMostNotes = 400;
constexpr int16_t kUnknownTopicError = 3;
/// A consumer that works on a batch does not fetch meanwhile.
constexpr Duration kFetchPause = 10_s;

/// ConsumerGroupHeartbeat, and its relatives for share groups and Kafka Streams: each both joins and confirms.
bool is_group_heartbeat(const Exchange& exchange) { return exchange.api.ends_with("GroupHeartbeat"); }
bool is_fetch(const Exchange& exchange) { return exchange.api == "Fetch" || exchange.api == "ShareFetch"; }
bool is_commit(const Exchange& exchange) {
  return exchange.api == "OffsetCommit" || exchange.api == "TxnOffsetCommit" || exchange.api == "EndTxn";
}

}  // namespace

Activity::Activity(const RecordHeader& header)
    : nodes_(header.nodes),
      inputs_(header.inputs.begin(), header.inputs.end()),
      processes_(nodes_.size()),
      is_flink_(!header.flink_version.empty()),
      flink_{header.checkpoint_interval > 0_s} {
  // An application may read a table once, or again after each start.
  for (const std::string& name : header.preloaded) inputs_.erase(name);
}

Activity Activity::replay(const Record& record, Time until) {
  Activity activity(record.header);
  auto event = record.events.begin();
  for (const Exchange& exchange : record.exchanges) {
    if (exchange.at > until) break;
    for (; event != record.events.end() && event->at <= exchange.at; ++event) activity.apply(*event);
    activity.apply(exchange);
  }
  for (; event != record.events.end() && event->at <= until; ++event) activity.apply(*event);
  return activity;
}

void Activity::note(Time at, NodeId node, std::string text) {
  if (input_began_ && notes_.size() < kMostNotes) notes_.push_back({at, node, std::move(text)});
}

void Activity::apply(const ProcessEvent& event) {
  using enum ProcessEvent::Kind;
  if (event.kind == kInputBegan) return begin_input(event.at);
  Process& process = processes_.at(event.node);
  if (event.kind == kMarked && is_flink_) flink_.apply(event);
  // Flink's producers take turns, so each of their connections shows only some of the commits.
  if (flink_.checkpoints && event.text.starts_with("checkpoint.completed")) commits_[{}].push_back(event.at);
  if (event.kind == kStarted && nodes_[event.node].role == "coordinator") flink_.failed = flink_.finished = false;
  if (event.kind == kMarked) return note(event.at, event.node, event.text);
  if (event.kind == kStopping || event.kind == kPaused || event.kind == kResumed) return;
  change(event.at);
  if (event.kind == kReady) {
    process.ready = true;
    return;
  }
  const uint32_t exits = event.kind == kEnded ? 0 : process.exits + (event.kind == kExited ? 1 : 0);
  end_process(event.node);
  process.exits = exits;
  process.running = event.kind == kStarted;
  process.finished = event.kind == kFinished;
  if (event.kind == kStarted) process.started = event.at;
  if (event.kind == kExited) process.exit = event.text;
  if (event.kind != kEnded) note(event.at, event.node, event.kind == kStarted ? "started" : event.text);
}

void Activity::end_process(NodeId node) {
  Process& process = processes_[node];
  process = {
      .last_group = process.last_group, .last_partitions = process.last_partitions, .took_part = process.took_part};
  for (auto& [name, group] : groups_)
    std::erase_if(group.members, [&](const auto& entry) { return entry.second.node == node; });
}

void Activity::begin_input(Time at) {
  input_began_ = true;
  for (NodeId node = 0; node < processes_.size(); ++node) {
    processes_[node].took_part = takes_part(node, until(at));
    for (const auto& [partition, read] : processes_[node].reads)
      if (inputs_.contains(partition.topic)) read_at_start_.insert(partition);
  }
  for (auto& [name, group] : groups_) group.ended_before_input = !group.ever_assigned.empty() && group.members.empty();
}

void Activity::apply(const Exchange& exchange) {
  Process& process = processes_.at(exchange.client);
  process.has_called |= process.running && !exchange.reply;
  if (!exchange.decoded || !process.running || exchange.treatment == Treatment::kDropped) return;
  if (!exchange.group.empty()) process.groups.insert(exchange.group);
  apply_topics(exchange);
  if (is_fetch(exchange)) return exchange.reply ? apply_fetched(exchange) : apply_fetch(exchange);
  if (is_commit(exchange) && !exchange.reply && !flink_.checkpoints)
    commits_[{exchange.connection, exchange.api}].push_back(exchange.at);
  if (!exchange.group.empty()) exchange.reply ? apply_group_reply(exchange) : apply_group_request(exchange);
}

void Activity::apply_topics(const Exchange& exchange) {
  for (const PartitionEntry& entry : exchange.partitions) {
    if (entry.topic.empty()) continue;
    if (!entry.topic_id.empty()) topic_names_[entry.topic_id] = entry.topic;
    if (exchange.api == "CreateTopics") created_topics_.insert(entry.topic);
    const bool listed = exchange.api == "Metadata" && exchange.reply;
    if (listed && entry.error == kUnknownTopicError) unknown_topics_.try_emplace(entry.topic, exchange.at);
    if ((listed && entry.partition >= 0) || created_topics_.contains(entry.topic)) unknown_topics_.erase(entry.topic);
    if (exchange.api != "Produce" || exchange.reply) continue;
    written_.insert({entry.topic, entry.partition});
    if (!exchange.transaction.empty()) transactional_.insert(entry.topic);
    if (!input_began_) written_early_.insert(entry.topic);
  }
}

/// A session belongs to the broker, so a client may continue it on another connection, as franz-go does.
std::set<TopicPartition>& Activity::fetch_session_of(const Exchange& exchange) {
  std::set<TopicPartition>& session = fetch_sessions_[exchange.connection];
  if (const std::string id = exchange.field("SessionId"); !id.empty() && id != "0") {
    uint32_t& connection = session_connections_.try_emplace({exchange.client, id}, exchange.connection).first->second;
    if (connection != exchange.connection) session = fetch_sessions_[std::exchange(connection, exchange.connection)];
  }
  return session;
}

/// A fetch within a session (KIP-227) lists only the partitions that have changed.
void Activity::apply_fetch(const Exchange& exchange) {
  Process& process = processes_[exchange.client];
  std::set<TopicPartition>& session = fetch_session_of(exchange);
  const std::string epoch = exchange.field(exchange.api == "Fetch" ? "SessionEpoch" : "ShareSessionEpoch");
  if (epoch.empty() || epoch == "0" || epoch == "-1") session.clear();
  for (const TopicPartition& partition : partitions_in(exchange.forgotten)) session.erase(partition);
  for (const PartitionEntry& entry : exchange.partitions) {
    const TopicPartition partition{entry.topic, entry.partition};
    if (process.reads.empty()) note(exchange.at, exchange.client, "began to fetch");
    if (inputs_.contains(entry.topic) && !process.reads.contains(partition)) {
      change(exchange.at);
      if (process.last_group.empty()) process.last_partitions.insert(partition);
    }
    process.reads[partition].position = entry.offset;
    session.insert(partition);
    fetched_topics_.insert(entry.topic);
  }
  const Duration max_wait = exchange.milliseconds("MaxWaitMs");
  for (const TopicPartition& partition : session) {
    process.reads[partition].at = exchange.at;
    process.reads[partition].max_wait = max_wait;
  }
}

void Activity::apply_fetched(const Exchange& exchange) {
  if (const std::string id = exchange.field("SessionId"); !id.empty())
    session_connections_.try_emplace({exchange.client, id}, exchange.connection);
  Process& process = processes_[exchange.client];
  for (const PartitionEntry& entry : exchange.partitions) {
    const auto found = process.reads.find({entry.topic, entry.partition});
    if (entry.records <= 0 || found == process.reads.end()) continue;
    Read& read = found->second;
    const int64_t from = std::max(entry.offset, read.position);  // a batch can begin before the requested offset
    read.delivered = true;
    read.refetches = std::exchange(read.delivered_from, from) == from ? read.refetches + 1 : 0;
    const RecordedNode& reader = nodes_[exchange.client];
    if (!inputs_.contains(entry.topic) && (!reader.in_pipeline || names_changelog(entry.topic))) continue;
    int64_t& end = delivered_[{reader.in_pipeline ? reader.role : "", found->first}];
    replayed_ |= from < end;
    flink_.changed = exchange.at;
    end = std::max(end, entry.offset + entry.records);
  }
}

void Activity::apply_group_request(const Exchange& exchange) {
  Process& process = processes_[exchange.client];
  const bool joins = exchange.api == "JoinGroup";
  if (!joins && exchange.api != "LeaveGroup" && !(is_group_heartbeat(exchange) && exchange.epoch < 0)) return;
  Group& group = groups_[exchange.group];
  group.members.erase(exchange.member);
  change(group.changed = exchange.at);
  if (!joins) {
    process.joining.erase(exchange.group);
    return note(exchange.at, exchange.client, "left its group");
  }
  group.session_timeout = exchange.milliseconds("SessionTimeoutMs");
  process.joining.insert(exchange.group);
  if (!std::exchange(process.rebalancing, true)) note(exchange.at, exchange.client, "began to rebalance");
}

void Activity::apply_group_reply(const Exchange& exchange) {
  const bool admits = exchange.api == "SyncGroup" || (is_group_heartbeat(exchange) && exchange.epoch > 0);
  if (!admits && exchange.api != "Heartbeat" && !is_group_heartbeat(exchange)) return;
  Process& process = processes_[exchange.client];
  Group& group = groups_[exchange.group];
  if (admits && exchange.error == 0 && !group.members.contains(exchange.member)) {
    group.members[exchange.member] = {.node = exchange.client, .assigned = exchange.at};
    change(group.changed = exchange.at);
    process.joining.erase(exchange.group);
    process.rebalancing = false;
    process.last_group = exchange.group;
    note(exchange.at, exchange.client, "joined its group");
  }
  const auto found = group.members.find(exchange.member);
  if (found == group.members.end()) return;
  Member& member = found->second;
  member.stable = exchange.error == 0;
  if (!member.stable) return;
  member.confirmed = exchange.at;
  if (std::exchange(member.epoch, exchange.epoch) != exchange.epoch) change(exchange.at);
  if (!exchange.assignment) return;
  member.assignment = *exchange.assignment;
  change(member.assigned = exchange.at);
  if (std::set<TopicPartition> owned = partitions_in(member.assignment); !owned.empty())
    process.last_partitions = std::move(owned);
  for (const PartitionEntry& entry : member.assignment)
    if (std::ranges::none_of(group.ever_assigned, [&](const PartitionEntry& known) {
          return known.topic == entry.topic && known.topic_id == entry.topic_id && known.partition == entry.partition;
        }))
      group.ever_assigned.push_back(entry);
}

std::set<std::string> Activity::groups_in_use() const {
  std::set<std::string> names;
  for (const Process& process : processes_) names.insert(process.groups.begin(), process.groups.end());
  std::erase_if(names, [&](const std::string& name) {
    const auto group = groups_.find(name);
    return group != groups_.end() && group->second.ended_before_input;
  });
  return names;
}

std::vector<const Activity::Member*> Activity::live_members(const Group& group, TimeSpan period) const {
  std::vector<const Member*> live;
  int32_t latest = -1;
  for (const auto& [id, member] : group.members) {
    if (member.confirmed + group.session_timeout < period.to) continue;
    latest = std::max(latest, member.epoch);
    if (member.stable && member.confirmed >= period.from) live.push_back(&member);
  }
  std::erase_if(live, [&](const Member* member) { return member->epoch != latest; });
  return live;
}

std::set<TopicPartition> Activity::partitions_in(const std::vector<PartitionEntry>& entries) const {
  std::set<TopicPartition> partitions;
  for (const PartitionEntry& entry : entries) {
    const auto name = topic_names_.find(entry.topic_id);
    if (entry.partition >= 0 && (!entry.topic.empty() || name != topic_names_.end()))
      partitions.insert({entry.topic.empty() ? name->second : entry.topic, entry.partition});
  }
  return partitions;
}

const Activity::Read* Activity::current_read(NodeId node, const TopicPartition& partition, TimeSpan period) const {
  const auto found = processes_[node].reads.find(partition);
  if (found == processes_[node].reads.end()) return nullptr;
  const Read& read = found->second;
  return read.at >= period.from && read.at + read.max_wait * 2 + kFetchPause >= period.to ? &read : nullptr;
}

bool Activity::takes_part(NodeId node, TimeSpan period) const {
  const Process& process = processes_[node];
  const RecordedNode& own = nodes_[node];
  if (own.passive) return own.announces ? process.ready : process.has_called;
  // A program may open its port long before it subscribes to the topic of another.
  if (process.last_group.empty())
    return own.announces && !own.in_pipeline ? process.ready
                                             : std::ranges::any_of(process.reads, [&](const auto& entry) {
                                                 return current_read(node, entry.first, period) != nullptr;
                                               });
  return std::ranges::any_of(groups_, [&](const auto& entry) {
    return std::ranges::count(live_members(entry.second, period), node, &Member::node) != 0;
  });
}

Duration Activity::commit_interval() const {
  Duration longest;
  for (const auto& [committer, times] : commits_) {
    std::vector<Duration> gaps;
    for (size_t i = 1; i < times.size(); ++i) gaps.push_back(times[i] - times[i - 1]);
    std::ranges::sort(gaps);
    if (!gaps.empty()) longest = std::max(longest, gaps[(gaps.size() - 1) / 2]);
  }
  return longest;
}

}  // namespace wavetank::real
