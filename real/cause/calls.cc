// A reply belongs to the request with its connection and correlation id. A service has no such id, so there it belongs
// to the latest request.
#include "real/cause/calls.h"

#include <algorithm>
#include <map>

namespace wavetank::real {

bool Call::arrived() const {
  return request->treatment != Treatment::kDropped && request->treatment != Treatment::kRejected;
}

bool Call::accepted() const {
  return arrived() && (reply == nullptr || reply->any_error() == 0 || reply->treatment == Treatment::kRejected);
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

/// A batch can begin before the offset that was asked for, and the client skips those records.
std::vector<const Call*> Calls::deliveries(const InputEntry& input) const {
  std::vector<const Call*> found;
  std::map<Incarnation, int64_t> positions;
  const TopicPartition partition = partition_of(input);
  for (const Call& call : calls_) {
    if (call.api() != "Fetch") continue;
    if (const PartitionEntry* const asked = entry_for(call.request, partition)) positions[call.by] = asked->offset;
    const PartitionEntry* const got = entry_for(call.reply, partition);
    if (got != nullptr && call.reply->treatment != Treatment::kDropped &&
        input.offset >= std::max(got->offset, positions[call.by]) && input.offset < got->offset + got->records)
      found.push_back(&call);
  }
  return found;
}

const Call* Calls::commit_beyond(const InputEntry& input, const Test& test) const {
  const auto found = std::ranges::find_if(calls_, [&](const Call& call) {
    const PartitionEntry* const entry =
        call.api().ends_with("OffsetCommit") ? entry_for(call.request, partition_of(input)) : nullptr;
    return entry != nullptr && entry->offset > input.offset && call.accepted() && (!test || test(call));
  });
  return found == calls_.end() ? nullptr : &*found;
}

const Call* Calls::writer_of(const TopicPartition& partition, int64_t offset) const {
  return first("Produce", [&](const Call& call) {
    const PartitionEntry* const sent = entry_for(call.request, partition);
    const PartitionEntry* const placed = entry_for(call.reply, partition);
    return sent != nullptr && placed != nullptr && placed->offset >= 0 && offset >= placed->offset &&
           offset < placed->offset + sent->records;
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
