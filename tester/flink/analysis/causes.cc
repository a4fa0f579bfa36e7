// Why a Flink job failed. Its checkpoints decide what is replayed, so the patterns of committed offsets do not apply.
#include "tester/flink/analysis/causes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "base/ranges.h"
#include "base/text.h"
#include "tester/cause/known_patterns.h"
#include "tester/kafka/causes/patterns.h"

namespace wavetank::tester {
namespace {

/// "checkpoint 7" or "savepoint 7".
std::string snapshot_name(const FlinkEvent& event) {
  return fmt::format("{} {}", event.name.substr(0, event.name.find('.')), event.number);
}

/// Holds one explanation. A pattern adds to it only if it applies.
class FlinkCause {
 public:
  /// `restore` is a job.deploying among `events`, or null.
  FlinkCause(const Calls& calls, const FlinkCauses::Facts& facts, const FlinkEvent* restore, TopicPartition subject)
      : calls_(calls),
        events_(facts.events),
        expired_(facts.expired),
        restore_(restore),
        explanation_(calls, std::move(subject)) {
    describe_recovery();
  }

  /// Needs a restore.
  std::optional<Diagnosis> of_damage(const RelatedRequests& related) {
    if (was_written_before_restore(related)) return std::nullopt;
    if (restore_->number == 0 && completed_ != nullptr)
      return was_published_before_faults(related) ? std::nullopt : end(related, kNoHighAvailability);
    if (related.is(DamagedResult::Kind::kDuplicated))
      return was_written_again(related) ? end(related, kAtLeastOnceSink) : std::nullopt;
    if (restore_->number == 0 && skipped_input(related)) return end(related, kLatestOffset);
    if (const FlinkCauses::Expiry* const expiry = expiry_of(related)) {
      describe_expiry(*expiry);
      return end(related, kExpiredTransaction);
    }
    // A result that was sent had not been dropped as late.
    const bool sent = related.is(DamagedResult::Kind::kLost) && !related.batches().empty();
    if (const FlinkEvent* const late = sent ? nullptr : first_named(events_, "window.late", {restore_->at})) {
      explanation_.note({late->at, late->node, late->detail + " drops late records", CauseEvent::kLateRecords}, true)
          .add_text(fmt::format("Flink then dropped {}.", late_records_text(events_)));
      return end(related, kLateRecords);
    }
    if (restore_->number == 0) return std::nullopt;
    if (related.is(DamagedResult::Kind::kLost))
      return was_buffered(related) ? end(related, kUnflushedBuffer) : std::nullopt;
    const std::vector<StoredRecord>& found = related.result().found;
    if (found.empty() || found.back().written < restore_->at || first_named(events_, "window.late") != nullptr)
      return std::nullopt;
    explanation_.show(related.batches().empty() ? nullptr : related.batches().back(), true)
        .add_text("Flink counted no late record, yet the restored job computed other values than without the fault.");
    return end(related, kUncheckpointedState);
  }

  std::optional<Diagnosis> of_stall() {
    constexpr int kFewestLoopRestarts = 3;
    for (const harness::ProcessLog& log : record_.logs)
      for (const harness::LogLine& line : log.lines)
        if (const size_t at = line.text.find("Cannot map checkpoint/savepoint state"); at != std::string::npos)
          return explanation_.add_text(fmt::format("{} logged: {}", log.node, line.text.substr(at))).as(kUnmappedState);
    if (const std::string missing = missing_local_file(); !missing.empty())
      return explanation_.add_text(missing).as(kLocalCheckpoints);
    const FlinkEvent* const failed = last_named(events_, "job.failed");
    const auto restarts = ranges::count_if(events_, [&](const FlinkEvent& each) {
      return each.name == "job.restarting" && each.at > record_.ending.healed;
    });
    if (failed == nullptr && restarts < kFewestLoopRestarts) return std::nullopt;
    const bool expired = !expired_.empty();
    if (expired) describe_expiry(expired_.front());
    explanation_.add_text(failed != nullptr
                              ? "The job then failed permanently."
                              : fmt::format("The job restarted {} times after the last fault.", restarts));
    const FlinkEvent* last = failed;
    for (const FlinkEvent& each : events_)
      if (failed == nullptr && (each.name == "task.failed" || each.name == "checkpoint.aborted")) last = &each;
    if (last != nullptr)
      explanation_.note({last->at, last->node, last->name, CauseEvent::kJobFailure}, !expired)
          .add_text(fmt::format("The last exception was `{}`.", last->detail));
    return explanation_.as(expired ? kExpiredTransaction : failed != nullptr ? kJobFailed : kRestartLoop);
  }

 private:
  std::optional<Diagnosis> end(const RelatedRequests& related, const Pattern& pattern) {
    return explanation_.add_outcome(related.consequence()).as(pattern);
  }

  /// A sentence with the first file on a node's own disk that Flink did not find; "" if there is none.
  std::string missing_local_file() const {
    const auto is_local = [](const Replacement& each) { return each.now.starts_with("node:/"); };
    if (ranges::none_of(record_.header.replacements, is_local)) return {};
    const auto names_missing_file = [](const std::string& text) {
      return mentions_any(text, {"FileNotFoundException", "NoSuchFileException"}) &&
             mentions_any(text, {"/checkpoints/", "/savepoints/", "/high-availability/", "/changelog/"});
    };
    for (const FlinkEvent& each : events_)
      if (names_missing_file(each.detail)) return fmt::format("The restore failed with `{}`.", each.detail);
    for (const harness::ProcessLog& log : record_.logs)
      for (const harness::LogLine& line : log.lines)
        if (names_missing_file(line.text)) return fmt::format("{} logged: {}", log.node, line.text);
    return {};
  }

  void describe_recovery() {
    using enum ProcessEvent::Kind;
    const Time until = restore_ != nullptr ? restore_->at : record_.ending.healed;
    for (const FlinkEvent& each : events_)
      if (each.name.ends_with("point.completed") && each.at < (restore_ != nullptr ? until : record_.first_fault()))
        completed_ = &each;
    const std::string saved = completed_ == nullptr ? "" : snapshot_name(*completed_);
    if (completed_ != nullptr)
      explanation_.note({completed_->at, completed_->node, "completes " + saved, CauseEvent::kCheckpoint})
          .add_text(fmt::format("Flink completed {} at {}.", saved, for_people(completed_->at - Time{})));
    for (const ProcessEvent& event : record_.events)
      if ((event.kind == kEnded || event.kind == kPaused) && event.at <= until &&
          (completed_ == nullptr || event.at >= completed_->at))
        explanation_.show(&event).add_text(fmt::format("{} was {} at {}.", calls_.name(event.node),
                                                       event.kind == kEnded ? "killed" : "paused",
                                                       for_people(event.at - Time{})));
    if (restore_ == nullptr) return;
    explanation_.triggered_by(CauseEvent::kJobRestart, until);
    const std::string source = restore_->number == 0 ? "without a checkpoint"
                               : completed_ != nullptr && completed_->number == restore_->number
                                   ? "from " + saved
                                   : fmt::format("from checkpoint {}", restore_->number);
    explanation_
        .note({until, restore_->node, "restarts the job " + source, CauseEvent::kJobRestart},
              restore_->number == 0 && completed_ != nullptr)
        .add_text(fmt::format("At {}, the job restarted {}.", for_people(until - Time{}), source));
  }

  /// Whether a fault-free run has published a lost result by the time of the first fault. No restart undoes a commit.
  bool was_published_before_faults(const RelatedRequests& related) const {
    const std::optional<StoredRecord>& expected = related.result().expected;
    return related.is(DamagedResult::Kind::kLost) && expected && expected->seen < record_.first_fault();
  }

  bool was_written_before_restore(const RelatedRequests& related) const {
    const std::vector<StoredRecord>& found = related.result().found;
    return !related.is(DamagedResult::Kind::kLost) && !found.empty() &&
           ranges::all_of(found, [&](const StoredRecord& each) { return each.written < restore_->at; });
  }

  bool was_replayed(const InputEntry& input) const {
    const std::vector<const ClientCall*> fetches = calls_.deliveries(input);
    return !fetches.empty() && fetches.back()->sent() >= restore_->at;
  }

  bool was_written_again(const RelatedRequests& related) {
    const std::vector<StoredRecord>& copies = related.result().found;
    const Stream* const output = record_.stream(related.result().output, false);
    const auto earlier = ranges::count_if(copies, [&](const StoredRecord& each) { return each.seen < restore_->at; });
    if (output == nullptr || output->transactional || earlier == 0 || earlier == std::ssize(copies)) return false;
    for (const Batch* batch : related.batches()) explanation_.show(batch, batch == related.batches().back());
    explanation_.add_text(
        "The sink had already made a result visible without a transaction, and the replay wrote it again.");
    return true;
  }

  bool skipped_input(const RelatedRequests& related) {
    for (const size_t index : related.result().inputs) {
      // A skipped record also lowers the results of later ones, so look at the first of its partition.
      const InputEntry first{
          .topic = record_.input[index].topic, .partition = record_.input[index].partition, .offset = 0};
      const ClientCall* const listed =
          was_replayed(first) ? nullptr : calls_.first("ListOffsets", [&](const ClientCall& call) {
            const PartitionEntry* const entry = entry_for(call.reply, partition_of(first));
            return call.sent() >= restore_->at && entry != nullptr && entry->offset > 0;
          });
      if (listed == nullptr) continue;
      explanation_.show(listed, true)
          .add_text(fmt::format("The source started at the end of {}, offset {}, and skipped the records before it.",
                                partition_name(partition_of(first)),
                                entry_for(listed->reply, partition_of(first))->offset));
      return true;
    }
    return false;
  }

  /// The expired transaction that held a missing result or update. If no batch is known to have carried that, the
  /// expired transactions must have had a record for each damaged result.
  const FlinkCauses::Expiry* expiry_of(const RelatedRequests& related) const {
    const bool sent = related.is(DamagedResult::Kind::kLost) && !related.batches().empty();
    const FlinkCauses::Expiry* first = nullptr;
    int64_t records = 0;
    for (const FlinkCauses::Expiry& expiry : expired_) {
      if (sent && ranges::any_of(related.batches(),
                                 [&](const Batch* each) { return same_producer(*each->call, *expiry.write); }))
        return &expiry;
      const auto output_records = expiry.records.find(related.result().output);
      if (output_records == expiry.records.end()) continue;
      records += output_records->second;
      if (first == nullptr) first = &expiry;
    }
    if (sent || first == nullptr) return nullptr;
    return ranges::count(related.evidence().damaged, related.result().output, &DamagedResult::output) <= records
               ? first
               : nullptr;
  }

  void describe_expiry(const FlinkCauses::Expiry& expiry) {
    const ClientCall& refused = *expiry.refused;
    explanation_.show(expiry.write)
        .show(&refused, true)
        .add_detail(fmt::format("The sink's commit of the transaction {} {}: it came {} after the first write, and "
                                "`transaction.timeout.ms` is {}.",
                                refused.request->transaction, failure_text(refused),
                                for_people(refused.sent() - expiry.write->sent()), for_people(expiry.timeout)));
  }

  bool was_buffered(const RelatedRequests& related) {
    if (!related.names_input() || ranges::any_of(related.batches(), &Batch::accepted)) return false;
    const std::vector<const ClientCall*> fetches = calls_.deliveries(related.input());
    if (fetches.empty() || was_replayed(related.input())) return false;
    explanation_.show(fetches.back(), true)
        .add_text(fmt::format(
            "The checkpoint covers {}, so the source did not read it again, but its result had not been written.",
            place_text(related.input())));
    return true;
  }

  const Calls& calls_;
  const Record& record_ = calls_.record();
  const std::vector<FlinkEvent>& events_;
  const std::vector<FlinkCauses::Expiry>& expired_;
  const FlinkEvent* restore_;
  const FlinkEvent* completed_ = nullptr;  // the last checkpoint or savepoint before it
  Explanation explanation_;
};

/// The restores after which the job ran. Flink also logs some that come to nothing: the search for a checkpoint before
/// it reads a savepoint, and attempts that then get no TaskManager.
std::vector<const FlinkEvent*> effective_restores(const std::vector<FlinkEvent>& events) {
  std::vector<const FlinkEvent*> restores;
  const FlinkEvent* latest = nullptr;
  for (const FlinkEvent& each : events) {
    if (each.name == "job.deploying" && each.at >= Time{}) latest = &each;
    if (each.name == "task.restoring" && latest != nullptr) restores.push_back(std::exchange(latest, nullptr));
  }
  return restores;
}

/// Flink repeats commits after a restore, so a refusal matters only if no attempt has succeeded.
std::vector<FlinkCauses::Expiry> expired_transactions(const Calls& calls) {
  std::vector<FlinkCauses::Expiry> expired;
  for (const ClientCall* refused : calls.of("EndTxn")) {
    if (!commits_transaction(refused) || refused->reply == nullptr || refused->accepted()) continue;
    const auto is_own = [&](const ClientCall& call) {
      return call.request->transaction == refused->request->transaction;
    };
    const ClientCall* const begun = calls.last(
        "InitProducerId", [&](const ClientCall& call) { return is_own(call) && call.sent() < refused->sent(); });
    if (begun == nullptr) continue;
    const auto follows = [&](const ClientCall& call) {
      return is_own(call) && call.sent() > begun->sent() && call.accepted();
    };
    FlinkCauses::Expiry expiry{calls.first("Produce", follows), refused,
                               begun->request->milliseconds("TransactionTimeoutMs")};
    if (expiry.write == nullptr || calls.first("EndTxn", follows) != nullptr ||
        refused->sent() < expiry.write->sent() + expiry.timeout ||
        ranges::count(expired, expiry.write, &FlinkCauses::Expiry::write) != 0)
      continue;
    for (const Batch& batch : calls.batches())
      if (same_producer(*batch.call, *expiry.write) && batch.accepted())
        expiry.records[batch.partition.topic] += batch.sent->records;
    expired.push_back(std::move(expiry));
  }
  return expired;
}

/// The first checkpoint that was triggered after `at` and then completed; null if there is none.
const FlinkEvent* checkpoint_after(const std::vector<FlinkEvent>& events, Time at) {
  std::set<int64_t> triggered;
  for (const FlinkEvent& each : events) {
    if (each.at >= at && each.name.ends_with("point.triggered")) triggered.insert(each.number);
    if (each.name.ends_with("point.completed") && triggered.contains(each.number)) return &each;
  }
  return nullptr;
}

}  // namespace

FlinkCauses::FlinkCauses(const Calls& calls) : calls_(calls), facts_{flink_events(calls.record())} {
  if (facts_.events.empty()) return;
  facts_.expired = expired_transactions(calls);
  restores_ = effective_restores(facts_.events);
}

std::optional<Diagnosis> FlinkCauses::of_damage(const RelatedRequests& related) const {
  const bool traced = !related.result().inputs.empty();
  if (auto found = swallowed_send(related)) return with_connectors(*found);
  // A record is lost by the first restore that passes it, and a value is changed by the last one before it.
  std::vector<const FlinkEvent*> suspects = restores_;
  if (!related.is(DamagedResult::Kind::kLost)) std::ranges::reverse(suspects);
  for (const FlinkEvent* restore : suspects)
    if (auto found = FlinkCause(calls_, facts_, restore, traced ? partition_of(related.input()) : TopicPartition())
                         .of_damage(related))
      return found;
  if (!traced) return std::nullopt;
  if (auto found = explain_late_transaction_end(related)) return with_connectors(*found);
  const std::optional<Diagnosis> copied = explain_duplicate(related);
  return copied && copied->pattern == kPlainRetry.name ? std::optional(with_connectors(*copied)) : std::nullopt;
}

/// Every attempt has failed, and the job has gone on: it did not restart before a later checkpoint covered the record.
std::optional<Diagnosis> FlinkCauses::swallowed_send(const RelatedRequests& related) const {
  const std::vector<const Batch*>& attempts = related.batches();
  if (!related.is(DamagedResult::Kind::kLost) || attempts.empty() || attempts.back()->accepted()) return std::nullopt;
  const Batch& last = *attempts.back();
  const FlinkEvent* const covering = checkpoint_after(facts_.events, last.call->sent());
  if (covering == nullptr || first_named(facts_.events, "job.deploying", {last.call->sent(), covering->at}) != nullptr)
    return std::nullopt;
  const bool unacknowledged = last.call->request->field("Acks") == "0";
  const auto retries =
      ranges::count_if(attempts, [&](const Batch* each) { return each->call->by == last.call->by; }) - 1;
  const bool fetched = related.names_input();
  Explanation explanation(calls_, fetched ? partition_of(related.input()) : TopicPartition());
  explanation.about(last.call->by.node)
      .triggered_by_fault_before(last.call->sent())
      .show(fetched ? calls_.delivery_to(last.call->by, related.input(), last.call->sent()) : nullptr)
      .show(attempts.front())
      .show(&last)
      .note({covering->at, covering->node, "completes " + snapshot_name(*covering), CauseEvent::kCheckpoint}, true)
      .add_text(fmt::format("The sink in {} sent the {} in a Produce that {}.", calls_.name(last.call->by.node),
                            related.name(), failure_text(last)));
  if (unacknowledged)
    explanation.add_detail("With acks=0 there is no reply, so the sink noticed nothing.");
  else
    explanation.add_text(fmt::format("Its producer gave up after {} {}, but the job did not fail.", retries,
                                     retries == 1 ? "retry" : "retries"));
  return explanation
      .add_text(fmt::format("Flink completed {} at {}, so no restore reads that record again.",
                            snapshot_name(*covering), for_people(covering->at - Time{})))
      .as(unacknowledged ? kNoAcks : kSwallowedSend);
}

Diagnosis FlinkCauses::with_connectors(Diagnosis cause) const {
  std::vector<std::string> versions;
  for (const harness::ClientFact& fact : calls_.record().header.flink_facts)
    versions.push_back(fact.name + " " + fact.value);
  if (!versions.empty()) cause.cure += fmt::format(" This job has {}.", fmt::join(versions, " and "));
  return cause;
}

std::optional<Diagnosis> FlinkCauses::of_stall() const {
  if (auto found = FlinkCause(calls_, facts_, first_restore(), {}).of_stall()) return found;
  return explain_crash_loop(calls_);
}

}  // namespace wavetank::tester
