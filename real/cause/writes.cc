// Failures of the producer's protocol: a late EndTxn, a reused offset, and a retry that is overtaken.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "real/cause/patterns.h"

namespace wavetank::real {
namespace {

constexpr Pattern kLateTransactionEnd{
    "late-end-txn", "A late EndTxn ended the next transaction",
    "Use a client that implements version 2 of Kafka's transactions (KIP-890) with Kafka 4, where each transaction has "
    "its own epoch. The flaw is in version 1 of the protocol (KAFKA-17754), not in the application."};
constexpr Pattern kReusedSequence{
    "reused-sequence", "The producer gave one sequence number to different records",
    "This is a bug of the client's idempotent producer. Upgrade the client, send one request at a time, or turn "
    "idempotence off."};
constexpr Pattern kUnreplicatedWrite{"unreplicated-write", "An acknowledged write was lost with its leader",
                                     "Set `acks` to `all`, and `min.insync.replicas` to at least 2."};
constexpr Pattern kOvertakenRetry{
    "overtaken-retry", "A later write overtook the retry of a failed one",
    "Turn on the idempotent producer, which keeps the order across retries, or wait for each write to a partition "
    "before the next one is sent."};

}  // namespace

bool may_have_failed(const Call& call) {
  return !call.acknowledged() || call.done() + call.reply->delay > call.sent() + 1_s;
}

Explanation explain_late_transaction_end(const Calls& calls, const InputEntry& input, const std::string& consequence) {
  const std::vector<const Call*> deliveries = calls.deliveries(input);
  const Call* retry = nullptr;
  const Call* write = nullptr;
  const Call* const late = calls.first("EndTxn", [&](const Call& call) {
    if (call.request->delay == 0_s || !call.accepted() || deliveries.empty()) return false;
    const auto overtakes = [&](const Call& other) {
      return other.by == call.by && other.sent() > call.sent() && other.sent() < call.sent() + call.request->delay &&
             other.accepted() && other.request->producer_epoch == call.request->producer_epoch;
    };
    retry = calls.first("EndTxn", overtakes);
    const auto begins = [&](const Call& other) { return overtakes(other) && other.sent() > retry->sent(); };
    write = retry != nullptr ? calls.last("Produce", begins) : nullptr;
    // The record must belong to the transaction that it hit.
    return write != nullptr && std::ranges::any_of(deliveries, [&](const Call* each) {
             return each->by == call.by && calls.first("EndTxn", [&](const Call& end) {
               return end.by == call.by && end.sent() > write->sent() && end.sent() < each->done();
             }) == nullptr;
           });
  });
  if (late == nullptr) return std::nullopt;
  const std::string& worker = calls.name(late->by.node);
  const Call* const next =
      calls.first("EndTxn", [&](const Call& call) { return call.by == late->by && call.sent() > write->sent(); });
  return Story(calls, partition_of(input))
      .note(late->sent(), late->by.node, "sends an EndTxn that is delayed")
      .show(retry)
      .show(write)
      .show(late, true)
      .show(next)
      .say(fmt::format("An EndTxn of {0} was delayed by {1}. {0} repeated it, began the next transaction with the same "
                       "epoch, and wrote records in it. Then the first EndTxn arrived, and the broker {2} that part of "
                       "the next transaction.",
                       worker, for_people(late->request->delay),
                       late->request->field("Committed") == "1" ? "committed" : "aborted"))
      .say(consequence)
      .as(kLateTransactionEnd);
}

Explanation explain_reused_offset(const Calls& calls, const InputEntry& input, const std::string& consequence) {
  const std::vector<const Call*> deliveries = calls.deliveries(input);
  const Call* const commit = calls.commit_beyond(input);
  const auto may_carry = [&](const Call& write) {
    return (commit == nullptr || write.sent() <= commit->sent()) &&
           std::ranges::any_of(deliveries,
                               [&](const Call* each) { return each->by == write.by && each->done() <= write.sent(); });
  };
  std::map<std::pair<TopicPartition, int64_t>, const Call*> writers;
  for (const Call& call : calls.all()) {
    if (call.api() != "Produce" || call.reply == nullptr || deliveries.empty()) continue;
    for (const PartitionEntry& placed : call.reply->partitions) {
      const TopicPartition output{placed.topic, placed.partition};
      if (placed.error != 0 || placed.offset < 0) continue;
      const Call* const first = writers.try_emplace({output, placed.offset}, &call).first->second;
      const PartitionEntry* const one = entry_for(first->request, output);
      const PartitionEntry* const other = entry_for(call.request, output);
      if (one == nullptr || other == nullptr || one->digest == other->digest || !(may_carry(*first) || may_carry(call)))
        continue;
      Story story(calls, output);
      story.show(first).show(&call, true);
      const std::string& worker = calls.name(first->by.node);
      if (call.request->producer_id >= 0 && call.request->producer_id == first->request->producer_id &&
          one->sequence == other->sequence)
        return story
            .say(fmt::format(
                "A Produce of {0} with sequence {1} was written to {2}{3}. {0} then sent other records with "
                "the same sequence. The broker took them for a retry, and acknowledged them without "
                "writing them.",
                worker, one->sequence, partition_name(output),
                may_have_failed(*first) ? ", but " + failure_text(*first) : ""))
            .say(consequence)
            .as(kReusedSequence);
      if (first->request->field("Acks") == "1" && first->request->server != call.request->server)
        return story
            .say(fmt::format(
                "{} acknowledged a write of {} at offset {} of {} with acks=1. The next leader, {}, did not "
                "have it, and gave that offset to other records.",
                calls.name(first->request->server), worker, placed.offset, partition_name(output),
                calls.name(call.request->server)))
            .say(consequence)
            .as(kUnreplicatedWrite);
    }
  }
  return std::nullopt;
}

Explanation explain_reordering(const Calls& calls, const ResultPair& pair) {
  const InputEntry& late = calls.record().input[pair.second.input];
  const std::vector<const Call*> deliveries = calls.deliveries(late);
  const Call* const overtaking = calls.writer_of(pair.first.output, pair.first.offset);
  if (overtaking == nullptr || deliveries.empty()) return std::nullopt;
  const Call* const failed = calls.last("Produce", [&](const Call& call) {
    return call.by == overtaking->by && call.sent() >= deliveries.front()->done() && call.sent() < overtaking->sent() &&
           entry_for(call.request, pair.second.output) != nullptr &&
           (!call.accepted() || call.done() > overtaking->done());
  });
  if (failed == nullptr) return std::nullopt;
  return Story(calls, pair.second.output)
      .show(failed)
      .show(overtaking, true)
      .show(calls.writer_of(pair.second.output, pair.second.offset))
      .say(
          fmt::format("A Produce of {} to {} {}. A later one succeeded before it was repeated, so the result of offset "
                      "{} of {} stands before that of offset {}.",
                      calls.name(failed->by.node), partition_name(pair.second.output), failure_text(*failed),
                      calls.record().input[pair.first.input].offset, partition_name(partition_of(late)), late.offset))
      .as(kOvertakenRetry);
}

}  // namespace wavetank::real
