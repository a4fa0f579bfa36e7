// Choosing a cause from the commit mode and from what interrupted the members.
#include "systems/kafka_consumer/causes.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/kafka_consumer/events.h"

namespace wavetank::kafka_consumer {
namespace {

Cause unawaited_sends(std::string_view what_happened) {
  return {"consumer.await_sends",
          fmt::format("{}, and the offsets were committed all the same. Call flush() and check each send before the "
                      "next poll or commit (consumer.await_sends: true), or use a transactional.id.",
                      what_happened),
          "true"};
}

}  // namespace

Cause cause_of_eviction() {
  return {.setting = "consumer.max_poll_records",
          .advice =
              "A member needed longer than max.poll.interval.ms for the records of one poll. It left the group "
              "and could not commit, so the next owner gets the same records, which can cause a rebalance storm. "
              "Lower consumer.max_poll_records (max.poll.records), or raise consumer.max_poll_interval.",
          .symptom = "members are evicted before they can commit"};
}

std::optional<Cause> cause_of_loss(const Application& application, const GroupHistory& history) {
  const ConsumerConfig& config = application.config;
  const GroupHistory::Totals& totals = history.totals();
  if (totals.failed_sends != 0) return unawaited_sends("Sends failed after delivery.timeout.ms");
  if (totals.restarts == 0 || config.commit_mode() == CommitMode::kTransaction) return {};
  if (config.commit_mode() == CommitMode::kBefore)
    return Cause{"consumer.commit",
                 "A member stopped between its commit and the processing of those records. Call commitSync() after "
                 "processing, with enable.auto.commit=false (consumer.commit: after_processing).",
                 "after_processing"};
  if (config.handoff_queue != 0)
    return Cause{"consumer.handoff_queue",
                 "Offsets were committed while their records still waited for another thread, and the member then "
                 "stopped. Process records in the poll loop (consumer.handoff_queue: 0), or set "
                 "enable.auto.commit=false and commit only the offsets of finished records.",
                 "0"};
  if (config.commit_mode() == CommitMode::kAuto && config.close_on_error && totals.exceptions != 0)
    return Cause{"consumer.commit",
                 "An exception ended the poll loop, and close() committed the whole poll, including its unfinished "
                 "records. Set enable.auto.commit=false and commit after processing (consumer.commit: "
                 "after_processing).",
                 "after_processing"};
  if (!config.await_sends) return unawaited_sends("A member stopped with unsent results in its producer");
  return {};
}

std::optional<Cause> cause_of_repetition(const Application& application, const GroupHistory& history) {
  const ConsumerConfig& config = application.config;
  const std::map<Interruption, uint64_t>& repeated = history.totals().repeated_after;
  if (repeated.empty() || config.commit_mode() == CommitMode::kBefore) return {};
  const Interruption usual =
      std::ranges::max_element(repeated, {}, [](const auto& each) { return each.second; })->first;
  if (usual == Interruption::kEviction) return cause_of_eviction();
  if (usual == Interruption::kRevocation && config.commit_mode() == CommitMode::kAuto && !config.commit_on_revoke)
    return Cause{"consumer.commit_on_revoke",
                 "A member released partitions in a rebalance without committing them. Call commitSync() in "
                 "ConsumerRebalanceListener.onPartitionsRevoked() (consumer.commit_on_revoke: true).",
                 "true"};
  if (!application.layout.tables.empty())
    return Cause{"consumer.commit",
                 "A partition's next owner repeats everything since the last commit, and no client property fences "
                 "writes to a database. Make each write idempotent and conditional on its offset or version. Only "
                 "consumer.commit: before_processing prevents the repetition, and it can lose records."};
  if (config.commit_mode() == CommitMode::kTransaction) return {};
  return Cause{"consumer.commit",
               "A partition's next owner repeats everything since the last commit. Set transactional.id and commit the "
               "offsets with sendOffsetsToTransaction() (consumer.commit: transaction); readers need "
               "isolation.level=read_committed.",
               "transaction"};
}

std::optional<Cause> cause_of_standstill(const Application& application, const GroupHistory& history) {
  const std::optional<Event>& thrown = history.last_exception();
  if (thrown && static_cast<Exception>(thrown->values[0]) == Exception::kRecord) {
    const std::string& function = application.job.vertices.at(static_cast<size_t>(thrown->values[1])).name;
    const std::string setting = fmt::format("job.operators.{}.function.on_error", function);
    return Cause{setting,
                 fmt::format("'{}' threw at offset {} of {}, and each restart polls that record again. No client "
                             "property skips a poison record: catch the exception and write the record to a dead "
                             "letter topic ({}: dead_letter).",
                             function, thrown->values[4],
                             application.name_of(
                                 {static_cast<uint32_t>(thrown->values[2]), static_cast<uint32_t>(thrown->values[3])}),
                             setting),
                 "dead_letter", "a poison record ends every member that polls it"};
  }
  if (thrown && static_cast<Exception>(thrown->values[0]) == Exception::kNoOffset)
    for (const auto& [topic, input] : application.inputs)
      if (input.reset == engine::OffsetReset::kNone)
        return Cause{fmt::format("job.sources.{}.offset_reset", application.topics[topic].vertex),
                     "A partition has no committed offset, so poll() throws with auto.offset.reset=none.", "earliest",
                     "the members find no committed offset"};
  if (history.totals().evictions > 1) return cause_of_eviction();
  return {};
}

}  // namespace wavetank::kafka_consumer
