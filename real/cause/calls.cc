// A reply belongs to the request with its connection and correlation id. A service has no such id, so there it belongs
// to the latest request.
#include "real/cause/calls.h"

#include <algorithm>

#include "real/kafka/batches.h"

namespace wavetank::real {

bool Call::arrived() const {
  return request->treatment != Treatment::kDropped && request->treatment != Treatment::kRejected;
}

bool Call::accepted() const {
  return arrived() && (reply == nullptr || reply->any_error() == 0 || reply->treatment == Treatment::kRejected);
}

bool Call::accepted(const TopicPartition& partition) const {
  const PartitionEntry* const answer = entry_for(reply, partition);
  return accepted() || (arrived() && answer != nullptr && answer->error == 0 && reply->error == 0);
}

bool Call::acknowledged() const {
  return reply != nullptr && reply->any_error() == 0 && reply->treatment != Treatment::kDropped;
}

const PartitionEntry* entry_for(const Exchange* exchange, const TopicPartition& partition) {
  if (exchange == nullptr) return nullptr;
  const auto found = std::ranges::find_if(exchange->partitions, [&](const PartitionEntry& each) {
    return each.partition == partition.partition && each.topic == partition.topic;
  });
  return found == exchange->partitions.end() ? nullptr : &*found;
}

bool Batch::holds(const StoredRecord& record) const {
  const uint32_t key = digest_of(record.key.value_or(""));
  const uint32_t value = digest_of(record.value.value_or(""));
  for (size_t i = 0; is_unpacked() && i < sent->values.size(); ++i)
    if (sent->keys[i] == key && sent->values[i] == value) return true;
  return false;
}

bool same_producer(const Call& one, const Call& other) {
  return one.by == other.by && one.request->transaction == other.request->transaction &&
         one.request->producer_id == other.request->producer_id &&
         one.request->producer_epoch == other.request->producer_epoch;
}

Calls::Calls(const Record& record) : record_(record) {
  std::vector<std::vector<Time>> starts(record.header.nodes.size());
  for (const ProcessEvent& event : record.events) {
    const bool of_node = event.node < starts.size();
    if (of_node && event.kind == ProcessEvent::Kind::kStarted) starts[event.node].push_back(event.at);
    event_owners_.push_back({event.node, of_node ? static_cast<uint32_t>(starts[event.node].size()) : 0});
  }
  std::map<uint32_t, Incarnation> owners;  // by connection
  std::map<std::pair<uint32_t, int32_t>, size_t> waiting;
  for (const Exchange& exchange : record.exchanges) {
    const std::pair key(exchange.connection, exchange.correlation);
    if (exchange.server >= starts.size()) continue;
    if (exchange.reply) {
      if (const auto asked = waiting.extract(key)) calls_[asked.mapped()].reply = &exchange;
      continue;
    }
    const std::vector<Time>& own = starts[exchange.client];
    const auto number = static_cast<uint32_t>(std::ranges::upper_bound(own, exchange.at) - own.begin());
    waiting[key] = calls_.size();
    calls_.push_back({&exchange, nullptr,
                      owners.try_emplace(exchange.connection, Incarnation{exchange.client, number}).first->second});
  }
  index_records();
}

/// A batch can begin before the offset that was asked for, and the client skips those records.
void Calls::index_records() {
  std::map<std::pair<Incarnation, TopicPartition>, int64_t> positions;
  for (const Call& call : calls_) {
    for (const PartitionEntry& asked : call.request->partitions) {
      const TopicPartition partition{asked.topic, asked.partition};
      if (call.api() == "Produce") batches_.push_back({&call, partition, &asked, entry_for(call.reply, partition)});
      if (call.api() == "Fetch") positions[{call.by, partition}] = asked.offset;
    }
    if (call.api() != "Fetch" || call.reply == nullptr || call.reply->treatment == Treatment::kDropped) continue;
    for (const PartitionEntry& got : call.reply->partitions)
      if (const TopicPartition partition{got.topic, got.partition}; got.records > 0)
        deliveries_[partition].push_back(
            {&call, std::max(got.offset, positions[{call.by, partition}]), got.offset + got.records});
  }
}

const Call* Calls::first(std::string_view api, const Test& test) const {
  const auto found = std::ranges::find_if(calls_, [&](const Call& call) { return call.api() == api && test(call); });
  return found == calls_.end() ? nullptr : &*found;
}

const Call* Calls::last(std::string_view api, const Test& test) const {
  const auto found =
      std::find_if(calls_.rbegin(), calls_.rend(), [&](const Call& call) { return call.api() == api && test(call); });
  return found == calls_.rend() ? nullptr : &*found;
}

std::vector<const Call*> Calls::deliveries(const InputEntry& input) const {
  std::vector<const Call*> found;
  if (const auto known = deliveries_.find(partition_of(input)); known != deliveries_.end())
    for (const Delivery& each : known->second)
      if (input.offset >= each.from && input.offset < each.to) found.push_back(each.fetch);
  return found;
}

const Call* Calls::delivery_to(Incarnation process, const InputEntry& input, Time until) const {
  const Call* latest = nullptr;
  for (const Call* each : deliveries(input))
    if (each->by == process && each->done() <= until) latest = each;
  return latest;
}

const Call* Calls::commit_beyond(const InputEntry& input, const Test& test) const {
  const auto found = std::ranges::find_if(calls_, [&](const Call& call) {
    const PartitionEntry* const entry =
        call.api().ends_with("OffsetCommit") ? entry_for(call.request, partition_of(input)) : nullptr;
    return entry != nullptr && entry->offset > input.offset && call.accepted(partition_of(input)) &&
           (!test || test(call));
  });
  return found == calls_.end() ? nullptr : &*found;
}

const Call* Calls::writer_of(const TopicPartition& partition, int64_t offset) const {
  const auto found = std::ranges::find_if(
      batches_, [&](const Batch& batch) { return batch.covers(offset) && batch.partition == partition; });
  return found == batches_.end() ? nullptr : found->call;
}

const Call* Calls::transaction_end(const Call& call) const {
  return first("EndTxn", [&](const Call& end) {
    return end.sent() >= call.sent() && same_producer(end, call) && end.accepted();
  });
}

const ProcessEvent* Calls::event_of(Incarnation process, ProcessEvent::Kind kind, Time from) const {
  for (size_t i = 0; i < record_.events.size(); ++i)
    if (const ProcessEvent& event = record_.events[i];
        event_owners_[i] == process && event.kind == kind && event.at >= from)
      return &event;
  return nullptr;
}

const ProcessEvent* Calls::end_of(Incarnation process) const {
  using enum ProcessEvent::Kind;
  const ProcessEvent* earliest = nullptr;
  for (const ProcessEvent::Kind kind : {kStopping, kExited, kEnded})
    if (const ProcessEvent* const event = event_of(process, kind, Time{INT64_MIN});
        event != nullptr && (earliest == nullptr || event->at < earliest->at))
      earliest = event;
  return earliest;
}

}  // namespace wavetank::real
