// The table of protocol steps.
#include "real/kafka/steps.h"

#include <algorithm>

namespace wavetank::real {
namespace {

/// The names that begin with "log." are those of systems without Kafka's coordinators, such as the model of Flink.
constexpr ProtocolStep kProtocolSteps[] = {
    {Api::kEndTxn, "transaction.end", "transaction.ended", true},
    {Api::kEndTxn, "log.end-transaction", "log.transaction-ended", true},
    {Api::kOffsetCommit, "group.commit-offsets", "group.offsets-committed", true},
    {Api::kTxnOffsetCommit, "group.commit-offsets", "group.offsets-committed", true},
    {Api::kOffsetCommit, "log.commit-offset", "", true},
    {Api::kProduce, "producer.produce", "producer.produced", true},
    {Api::kProduce, "log.produce", "log.produced", true},
    {Api::kJoinGroup, "group.join", "group.joined", true},
    {Api::kSyncGroup, "group.sync", "group.synced", true},
    {Api::kHeartbeat, "group.heartbeat", "group.heartbeat-reply", true},
    {Api::kConsumerGroupHeartbeat, "group.consumer-heartbeat", "group.consumer-assignment", true},
    {Api::kLeaveGroup, "group.leave", "group.left", false},
    {Api::kOffsetFetch, "group.fetch-offsets", "group.offsets", false},
    {Api::kInitProducerId, "transaction.init-producer-id", "transaction.producer-id", false},
    {Api::kInitProducerId, "log.init-producer", "log.producer-ready", false},
    {Api::kAddPartitionsToTxn, "transaction.add-partition", "transaction.partition-added", false},
    {Api::kFetch, "log.fetch", "log.fetched", false},
};

}  // namespace

std::vector<ProtocolStep> protocol_steps(const Vocabulary& vocabulary) {
  std::vector<ProtocolStep> steps;
  for (const ProtocolStep& step : kProtocolSteps)
    if (vocabulary.find_message(message_type(step.request)) != nullptr &&
        std::ranges::count(steps, step.api, &ProtocolStep::api) == 0)
      steps.push_back(step);
  return steps;
}

}  // namespace wavetank::real
