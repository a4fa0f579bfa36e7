// Looking up, changing and creating metadata images.
#include "engine/kafka/model/replication/metadata.h"

namespace wavetank::kafka {

const BrokerRegistration* Metadata::broker(NodeId node) const {
  const auto found = ranges::find(brokers, node, &BrokerRegistration::node);
  return found == brokers.end() ? nullptr : &*found;
}

const PartitionState* Metadata::partition(PartitionId id) const {
  const auto found = std::ranges::lower_bound(partitions, id, {}, &PartitionState::id);
  return found == partitions.end() || found->id != id ? nullptr : &*found;
}

void Metadata::apply(const Metadata& change) {
  offset = change.offset;
  brokers = change.brokers;
  for (const PartitionState& changed : change.partitions) {
    const auto found = std::ranges::lower_bound(partitions, changed.id, {}, &PartitionState::id);
    if (found != partitions.end() && found->id == changed.id) *found = changed;
  }
}

Metadata Metadata::changes_since(uint64_t since) const {
  Metadata change{offset, brokers, {}};
  if (since >= offset) return change;
  for (const PartitionState& state : partitions)
    if (state.changed_at > since) change.partitions.push_back(state);
  return change;
}

Metadata initial_metadata(const std::vector<NodeId>& brokers, std::vector<PartitionState> partitions) {
  Metadata image{1, {}, std::move(partitions)};
  for (const NodeId node : brokers) image.brokers.push_back({node, broker_incarnation(1, 0), image.offset});
  std::ranges::sort(image.partitions, {}, &PartitionState::id);
  for (PartitionState& state : image.partitions) {
    state.in_sync = state.replicas;
    state.leader = state.replicas.at(0);
    state.changed_at = image.offset;
  }
  return image;
}

}  // namespace wavetank::kafka
