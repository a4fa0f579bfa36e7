// Calls: the exchanges of a record as requests with their replies, and the questions that explanations ask of them.
#pragma once

#include <functional>
#include <vector>

#include "real/record/record.h"

namespace wavetank::real {

/// One process of a node.
struct Incarnation {
  NodeId node = kNoNode;
  uint32_t number = 0;
  friend auto operator<=>(const Incarnation&, const Incarnation&) = default;
};

struct Call {
  const Exchange* request = nullptr;
  const Exchange* reply = nullptr;  ///< null: none came
  Incarnation by;

  const std::string& api() const { return request->api; }
  Time sent() const { return request->at; }
  /// When the server has acted, as far as that is known.
  Time done() const { return reply != nullptr ? reply->at : request->at + request->delay; }
  /// The server got the request.
  bool arrived() const;
  /// It arrived, and the server itself has reported no error.
  bool accepted() const;
  /// The client got a reply without an error.
  bool acknowledged() const;
};

/// Null if the exchange is null or says nothing of the partition.
const PartitionEntry* entry_for(const Exchange* exchange, const TopicPartition& partition);

class Calls {
 public:
  using Test = std::function<bool(const Call&)>;

  /// `record` must outlive it.
  explicit Calls(const Record& record);

  const Record& record() const { return record_; }
  const std::string& name(NodeId node) const { return record_.header.nodes[node].name; }
  /// In the order of their requests.
  const std::vector<Call>& all() const { return calls_; }
  /// Of the calls of `api` that pass `test`; null if there is none.
  const Call* first(std::string_view api, const Test& test) const;
  const Call* last(std::string_view api, const Test& test) const;

  /// The fetches whose reply has brought this input record to a process.
  std::vector<const Call*> deliveries(const InputEntry& input) const;
  /// The first accepted commit of an offset beyond the input record, within a transaction or not; null if none.
  const Call* commit_beyond(const InputEntry& input, const Test& test = {}) const;
  /// The write that has put a record into a topic; null if no reply shows that.
  const Call* writer_of(const TopicPartition& partition, int64_t offset) const;
  /// The first event of this kind of a process; null if there is none.
  const ProcessEvent* event_of(Incarnation process, ProcessEvent::Kind kind, Time from) const;
  /// The event with which a process has stopped working; null if it has not.
  const ProcessEvent* end_of(Incarnation process) const;

 private:
  const Record& record_;
  std::vector<Call> calls_;
  std::vector<Incarnation> event_owners_;  // as Record::events
};

inline TopicPartition partition_of(const InputEntry& input) { return {input.topic, input.partition}; }

}  // namespace wavetank::real
