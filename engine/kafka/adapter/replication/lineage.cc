// The tree of leader epochs, and the causes of losses.
#include "engine/kafka/adapter/replication/lineage.h"

#include <fmt/format.h>

#include "base/ranges.h"
#include "engine/kafka/model/replication/events.h"

namespace wavetank::kafka {
namespace {

using LossCause = LostWrites::Cause;

PartitionKey partition_key(const Event& event) { return {event.values[0], event.values[1]}; }

}  // namespace

LogLineage::Position LogLineage::Partition::shared(int64_t epoch, Position position) const {
  Position leader{epoch, INT64_MAX};
  while (leader.epoch != position.epoch && leader.offset != 0 && position.offset != 0) {
    Position& newer = leader.epoch > position.epoch ? leader : position;
    const auto known = epochs.find(newer.epoch);
    if (known == epochs.end() || known->second.start.epoch >= newer.epoch) return {};
    newer = {known->second.start.epoch, std::min(newer.offset, known->second.start.offset)};
  }
  return {position.epoch, std::min(leader.offset, position.offset)};
}

void LogLineage::observe(const Event& event) {
  if (event.kind < 1024) return;
  const auto partition = [&]() -> Partition& { return partitions_[partition_key(event)]; };
  if (kReplicaCommitted.matches(event)) return commit(event, partition());
  if (kAcknowledgedEarly.matches(event)) return acknowledge(event, partition(), false);
  if (kLeaderEpochBegun.matches(event)) return begin_epoch(event, partition());
  if (kInSyncShrunk.matches(event) || kInSyncExpanded.matches(event)) {
    partition().alone = event.values[2] == 1;
    if (event.values[2] >= min_in_sync_) partition().eligible.clear();
  }
  if (kReplicaEligible.matches(event) && !config_->eligible_leader_replicas)
    partition().eligible.insert(static_cast<NodeId>(event.values[2]));
  if (kBrokerFenced.matches(event) || kBrokerRegistered.matches(event) || kBrokerUnfenced.matches(event))
    return follow_broker(event);
  if (kUncleanElection.matches(event)) partition().unclean_epoch = event.attempt;
  if (kPartitionOffline.matches(event)) partition().offline_epoch = event.attempt;
  if (kProducerSkipped.matches(event) && config_->acks == "0")
    unacknowledged_losses.push_back({LossCause::kAcks, event.at, partition_key(event), event.values[2], event.attempt});
  if (!kReplicaLoaded.matches(event)) return;
  Partition& loaded = partition();
  const int64_t boot = event.values[3];
  if (std::exchange(loaded.boots.try_emplace(event.node, boot).first->second, boot) != boot)
    loaded.lost_power.insert(event.node);
  if (event.values[4] != 0) loaded.lost_disk.insert(event.node);
}

void LogLineage::follow_broker(const Event& event) {
  const auto broker = static_cast<NodeId>(event.values[0]);
  if (kBrokerFenced.matches(event)) {
    fenced_.insert(broker);
  } else if (kBrokerUnfenced.matches(event)) {
    fenced_.erase(broker);
    for (LostWrites& loss : losses)
      if (loss.eligible.contains(broker)) loss.cause = LossCause::kNoEligibleLeaders;
  } else if (event.values[2] == 0) {
    for (auto& [key, partition] : partitions_) partition.eligible.erase(broker);
    for (LostWrites& loss : losses) loss.eligible.erase(broker);
  }
}

std::map<PartitionKey, std::pair<NodeId, int64_t>> LogLineage::newest_leaders() const {
  std::map<PartitionKey, std::pair<NodeId, int64_t>> leaders;
  for (const auto& [key, partition] : partitions_)
    if (!partition.epochs.empty())
      leaders[key] = {partition.epochs.rbegin()->second.leader, partition.committed.offset};
  return leaders;
}

bool LogLineage::has_eligible_leader(PartitionKey key) const {
  return ranges::any_of(partitions_.at(key).eligible, [&](NodeId node) { return !fenced_.contains(node); });
}

void LogLineage::begin_epoch(const Event& event, Partition& partition) {
  ++epochs;
  const int64_t epoch = event.attempt;
  const int64_t previous = partition.epochs.empty() ? -1 : partition.epochs.rbegin()->first;
  if (!partition.epochs.try_emplace(epoch, Epoch{{event.values[3], event.values[2]}, event.node}).second)
    second_leaders.push_back({event.at, partition_key(event), fmt::format("leader epoch {} began twice", epoch)});
  if (event.values[4] == static_cast<int64_t>(Election::kUnclean))
    partition.unclean_epoch = std::max(partition.unclean_epoch, epoch);
  if (epoch <= previous) return;
  const Position committed = std::exchange(partition.committed, partition.shared(epoch, partition.committed));
  const Position early = std::exchange(partition.acknowledged, partition.shared(epoch, partition.acknowledged));
  lose(event, cause_of_loss(event, partition, previous, committed), committed.offset - partition.committed.offset,
       epoch);
  lose(event, LossCause::kAcks, early.offset - std::max(partition.acknowledged.offset, committed.offset), epoch);
}

LossCause LogLineage::cause_of_loss(const Event& election, const Partition& partition, int64_t previous_epoch,
                                    Position committed) const {
  if (partition.unclean_epoch > previous_epoch)
    return config_->unclean_election ? LossCause::kUncleanElection : LossCause::kUnexplained;
  if (election.values[4] != static_cast<int64_t>(Election::kLastInSync)) return LossCause::kUnexplained;
  const bool disk = partition.lost_disk.contains(election.node);
  const bool power = partition.lost_power.contains(election.node) && config_->flush_interval > Duration{};
  if (!disk && !power) {
    // Any write of its own would have synced what the leader had found in its page cache.
    const auto previous = partition.epochs.find(previous_epoch);
    const bool only_recovered = previous != partition.epochs.end() && previous->second.leader == election.node &&
                                committed.offset <= previous->second.start.offset;
    return only_recovered && partition.lost_power.contains(election.node) ? LossCause::kUnsyncedRecovery
                                                                          : LossCause::kUnexplained;
  }
  if (partition.committed_alone && replicas_ > 1) return LossCause::kOnlyInSyncReplica;
  if (has_eligible_leader(partition_key(election))) return LossCause::kNoEligibleLeaders;
  return disk ? LossCause::kDiskLoss : LossCause::kPowerLoss;
}

void LogLineage::commit(const Event& event, Partition& partition) {
  const Position position{event.values[3], event.values[2]};
  partition.lost_power.erase(event.node);
  partition.lost_disk.erase(event.node);
  const bool same = partition.digests.try_emplace(position, event.values[4]).first->second == event.values[4];
  if (!same || partition.shared(event.attempt, position).offset != position.offset)
    disagreements.push_back(
        {event.at, partition_key(event),
         fmt::format("a replica's log below its high watermark, {}, differs from that of the leader "
                     "of epoch {}",
                     position.offset, event.attempt)});
  ++(event.phase == 0 ? commits : follower_commits);
  if (event.phase == 0) acknowledge(event, partition, true);
}

/// A deposed leader may still acknowledge writes.
void LogLineage::acknowledge(const Event& event, Partition& partition, bool committed) {
  if (partition.epochs.empty()) return;
  const int64_t newest = partition.epochs.rbegin()->first;
  const Position position{event.values[3], event.values[2]};
  const Position kept = partition.shared(newest, position);
  Position& known = committed ? partition.committed : partition.acknowledged;
  if (kept.offset > known.offset) {
    known = kept;
    if (committed) partition.committed_alone = partition.alone;
  }
  const bool unclean = config_->unclean_election && partition.unclean_epoch > int64_t{event.attempt};
  const LossCause of_commit = unclean ? LossCause::kUncleanElection : LossCause::kUnexplained;
  lose(event, committed ? of_commit : LossCause::kAcks, position.offset - kept.offset, newest);
}

void LogLineage::lose(const Event& event, LossCause cause, int64_t offsets, int64_t epoch) {
  if (offsets <= 0) return;
  LostWrites loss{cause, event.at, partition_key(event), offsets, static_cast<uint32_t>(epoch)};
  if (cause == LossCause::kPowerLoss || cause == LossCause::kDiskLoss)
    loss.eligible = partitions_.at(loss.partition).eligible;
  const auto known = ranges::find_if(losses, [&](const LostWrites& other) {
    return other.partition == loss.partition && other.epoch == loss.epoch && other.cause == cause;
  });
  if (known == losses.end())
    losses.push_back(loss);
  else
    known->offsets = std::max(known->offsets, offsets);
}

std::map<PartitionKey, NodeId> LogLineage::offline() const {
  std::map<PartitionKey, NodeId> found;
  for (const auto& [key, partition] : partitions_)
    if (!partition.epochs.empty() && partition.offline_epoch > partition.epochs.rbegin()->first)
      found[key] = partition.epochs.rbegin()->second.leader;
  return found;
}

}  // namespace wavetank::kafka
