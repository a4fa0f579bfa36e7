// Why the result of an input record is missing.
#include <fmt/format.h>

#include <algorithm>

#include "real/cause/patterns.h"
#include "real/proxy/protocol.h"

namespace wavetank::real {
namespace {

constexpr Pattern kOffsetReset{
    "offset-reset", "A partition without a committed offset was started at its end",
    "Set `auto.offset.reset` to `earliest`, or commit the starting offsets before the first record is processed."};
constexpr Pattern kNoAcks{"no-acks", "A write without acknowledgements was lost",
                          "Set `acks` to `all`, so that the producer learns of a lost write and sends it again."};
constexpr Pattern kEarlyCommit{
    "early-commit", "An offset was committed before its result was safe",
    "Commit an offset only after the results of all earlier records are acknowledged. Turn off commits in the "
    "background (`enable.auto.commit`), and wait for the sends or flush the producer before each commit."};
constexpr Pattern kIgnoredSendFailure{"ignored-send-failure", "A send failed, and its offset was committed anyway",
                                      "Treat a failed send as fatal for its record: retry it, exit, or write it to a "
                                      "dead-letter topic before the commit."};
constexpr Pattern kIncompleteTransaction{
    kIgnoredSendFailure.name, "A transaction was committed although one of its writes had failed",
    "Wait for the result of each send before the commit, and abort the transaction if one has failed. Most clients do "
    "that by themselves."};
constexpr Pattern kSkippedOnReplay{
    "skipped-on-replay", "A record was interrupted between two calls to a service, and skipped when it came again",
    "Write the mark that a record is done and the record's effect in one transaction."};

class LossReview {
 public:
  LossReview(const Calls& calls, const InputEntry& input, const std::vector<TracedResult>& results)
      : calls_(calls),
        input_(input),
        results_(results),
        partition_(partition_of(input)),
        deliveries_(calls.deliveries(input)),
        story_(calls, partition_) {}

  Explanation explain() {
    if (Explanation found = offset_reset()) return found;
    commit_ = calls_.commit_beyond(input_, [&](const Call& call) { return delivery_before(call) != nullptr; });
    if (commit_ == nullptr) return std::nullopt;
    delivery_ = delivery_before(*commit_);
    if (Explanation found = no_acks()) return found;
    if (Explanation found = skipped_on_replay()) return found;
    if (Explanation found = incomplete_transaction()) return found;
    if (Explanation found = ignored_failure()) return found;
    return early_commit();
  }

 private:
  const Call* delivery_before(const Call& call) const {
    const auto found = std::find_if(deliveries_.rbegin(), deliveries_.rend(), [&](const Call* each) {
      return each->by == call.by && each->done() <= call.sent();
    });
    return found == deliveries_.rend() ? nullptr : *found;
  }

  const Call* first_fetch(Time from, const Calls::Test& test) const {
    return calls_.first("Fetch", [&](const Call& call) {
      return call.sent() >= from && entry_for(call.request, partition_) != nullptr && test(call);
    });
  }

  int64_t offset_in(const Call& call) const { return entry_for(call.request, partition_)->offset; }
  const std::string& worker() const { return calls_.name(commit_->by.node); }
  bool is_later_write(const Call& call) const { return call.by == commit_->by && call.sent() >= delivery_->done(); }

  Explanation offset_reset() {
    const Call* resumed = nullptr;
    const Call* const asked = calls_.last("OffsetFetch", [&](const Call& call) {
      const PartitionEntry* const entry = entry_for(call.reply, partition_);
      if (entry == nullptr || entry->offset >= 0 || !call.acknowledged()) return false;
      resumed = first_fetch(call.done(), [&](const Call& fetch) { return fetch.by == call.by; });
      return resumed != nullptr && offset_in(*resumed) > input_.offset;
    });
    // An application that keeps its offsets elsewhere seeks to them, and lists none.
    const Call* const listed = asked == nullptr ? nullptr : calls_.last("ListOffsets", [&](const Call& call) {
      const PartitionEntry* const entry = entry_for(call.reply, partition_);
      return call.by == asked->by && call.sent() >= asked->sent() && entry != nullptr &&
             entry->offset == offset_in(*resumed);
    });
    if (listed == nullptr) return std::nullopt;
    if (!deliveries_.empty()) {
      const ProcessEvent* const end = calls_.end_of(deliveries_.front()->by);
      story_.show(deliveries_.front()).show(end);
      story_.say(fmt::format("{} fetched {}, and {} before any offset of that partition was committed.",
                             calls_.name(deliveries_.front()->by.node), place_text(input_),
                             end != nullptr ? ending_text(*end) : "lost it"));
    }
    return story_.show(asked)
        .show(listed, true)
        .show(resumed)
        .say(fmt::format("{} found no committed offset for {}, and started at {}. Nobody processed offset {}.",
                         calls_.name(asked->by.node), partition_name(partition_), offset_in(*resumed), input_.offset))
        .as(kOffsetReset);
  }

  Explanation no_acks() {
    const Call* const lost = calls_.first("Produce", [&](const Call& call) {
      return is_later_write(call) && call.sent() <= commit_->done() + 1_s && !call.arrived() &&
             call.request->field("Acks") == "0";
    });
    if (lost == nullptr) return std::nullopt;
    return story_.show(delivery_)
        .show(lost, true)
        .show(commit_)
        .say(fmt::format(
            "{} fetched {}, and sent a Produce with acks=0, which was lost. Such a request has no reply, so "
            "{} noticed nothing and committed offset {}.",
            worker(), place_text(input_), worker(), offset_in(*commit_)))
        .as(kNoAcks);
  }

  const Call* service_call(Incarnation by, Time from, bool last) const {
    const Calls::Test test = [&](const Call& call) { return call.by == by && call.sent() >= from; };
    return last ? calls_.last(kServiceApi, test) : calls_.first(kServiceApi, test);
  }

  /// Otherwise the process that has committed may have ignored a failure of the service.
  bool is_undisturbed(NodeId service) const {
    const auto disturbs = [&](const ProcessEvent& event) {
      return event.node == service && event.at > deliveries_.front()->done() && event.at < commit_->sent();
    };
    return std::ranges::none_of(calls_.record().events, disturbs) && calls_.first(kServiceApi, [&](const Call& call) {
      return call.by == commit_->by && call.sent() >= delivery_->done() && call.sent() < commit_->sent() &&
             may_have_failed(call);
    }) == nullptr;
  }

  Explanation skipped_on_replay() {
    const Call* const earlier = deliveries_.front();
    const ProcessEvent* const end = earlier->by != commit_->by ? calls_.end_of(earlier->by) : nullptr;
    const Call* const interrupted = end != nullptr ? service_call(earlier->by, earlier->done(), true) : nullptr;
    const Call* const repeated = service_call(commit_->by, delivery_->done(), false);
    if (interrupted == nullptr || repeated == nullptr || repeated->sent() > commit_->sent()) return std::nullopt;
    if (!is_undisturbed(interrupted->request->server)) return std::nullopt;
    const std::string& service = calls_.name(interrupted->request->server);
    return story_.show(earlier)
        .show(service_call(earlier->by, earlier->done(), false))
        .show(interrupted)
        .show(end, true)
        .show(delivery_)
        .show(repeated)
        .show(commit_)
        .say(fmt::format("{} fetched {}, began to exchange requests with {}, and {} before it had committed.",
                         calls_.name(earlier->by.node), place_text(input_), service, ending_text(*end)))
        .say(fmt::format("{} fetched the record again, asked {}, and committed offset {}, but the result was never "
                         "written.",
                         worker(), service, offset_in(*commit_)))
        .as(kSkippedOnReplay);
  }

  /// A failed write of the committing process whose records it has never written successfully.
  const Call* abandoned_write(Time before) const {
    return calls_.last("Produce", [&](const Call& call) {
      return is_later_write(call) && call.sent() <= before && !call.accepted() &&
             calls_.first("Produce", [&](const Call& retry) {
               return retry.by == call.by && retry.sent() > call.sent() && has_same_records(retry, call) &&
                      (retry.accepted() || retry.sent() > before);
             }) == nullptr;
    });
  }

  static bool has_same_records(const Call& one, const Call& other) {
    return std::ranges::any_of(one.request->partitions, [&](const PartitionEntry& entry) {
      const PartitionEntry* const same = entry_for(other.request, {entry.topic, entry.partition});
      return same != nullptr && same->digest == entry.digest;
    });
  }

  /// Offsets in a transaction count only from its end, so the failure may follow the TxnOffsetCommit.
  Explanation incomplete_transaction() {
    const auto of_transaction = [&](const Call& call) {
      return call.by == commit_->by && call.request->transaction == commit_->request->transaction;
    };
    const Call* const end = calls_.first("EndTxn", [&](const Call& call) {
      return of_transaction(call) && call.sent() >= commit_->sent() && call.accepted();
    });
    if (end == nullptr || end->request->field("Committed") != "1") return std::nullopt;
    const Call* const failed = abandoned_write(end->sent());
    if (failed == nullptr || !of_transaction(*failed) || failed->done() > end->sent()) return std::nullopt;
    const Call* const own_end = calls_.first("EndTxn", [&](const Call& call) {
      return of_transaction(call) && call.sent() >= failed->sent() && call.accepted();
    });
    if (own_end != end) return std::nullopt;  // the write belongs to an earlier transaction
    return story_.show(delivery_)
        .show(failed)
        .show(commit_)
        .show(end, true)
        .say(fmt::format("{0} fetched {1}. A Produce that followed {2}. {0} did not send those records again, and "
                         "committed the transaction with offset {3}.",
                         worker(), place_text(input_), failure_text(*failed), offset_in(*commit_)))
        .as(kIncompleteTransaction);
  }

  /// The process must have known of the failure, and have gone on working after its commit.
  Explanation ignored_failure() {
    const Call* const failed = abandoned_write(commit_->sent());
    const Call* const later = calls_.first("Produce", [&](const Call& call) {
      return call.by == commit_->by && call.sent() > commit_->sent() && call.acknowledged();
    });
    const bool known = failed != nullptr && (failed->reply != nullptr ? failed->done() <= commit_->sent()
                                                                      : failed->sent() + 1_s <= commit_->sent());
    if (!known || (later == nullptr && calls_.end_of(commit_->by) != nullptr)) return std::nullopt;
    return story_.show(delivery_)
        .show(failed)
        .show(commit_, true)
        .say(
            fmt::format("{} fetched {}. A Produce that followed {}. {} did not send those records again, and committed "
                        "offset {}.",
                        worker(), place_text(input_), failure_text(*failed), worker(), offset_in(*commit_)))
        .as(kIgnoredSendFailure);
  }

  /// The write with which the committing process stored the result of the next record.
  const Call* next_write() const {
    for (const TracedResult& result : results_) {
      const InputEntry& other = calls_.record().input[result.input];
      if (partition_of(other) != partition_ || other.offset != input_.offset + 1) continue;
      const Call* const writer = calls_.writer_of(result.output, result.offset);
      if (writer != nullptr && writer->by == commit_->by) return writer;
    }
    return nullptr;
  }

  bool has_failed_write_until(Time until) const {
    return calls_.first("Produce", [&](const Call& call) {
      return is_later_write(call) && call.sent() <= until && !call.accepted();
    }) != nullptr;
  }

  Explanation early_commit() {
    const Call* const failed = abandoned_write(Time::never());
    const ProcessEvent* const end = calls_.end_of(commit_->by);
    if (failed == nullptr && end == nullptr) return std::nullopt;
    // A process that stored the next result, and had no failed write until shortly after, has skipped this record.
    if (const Call* const next = next_write();
        next != nullptr && (failed == nullptr || !has_failed_write_until(next->sent() + 1_s)))
      return std::nullopt;
    story_.show(delivery_).show(failed).show(commit_, true);
    story_.say(fmt::format("{} committed offset {} of {} before the result of offset {} was acknowledged.", worker(),
                           offset_in(*commit_), partition_name(partition_), input_.offset));
    if (failed != nullptr) story_.say(fmt::format("A Produce that it had sent {}.", failure_text(*failed)));
    const Call* const resumed =
        end == nullptr ? nullptr : first_fetch(end->at, [&](const Call& call) { return call.by != commit_->by; });
    if (resumed != nullptr)
      story_.show(end).show(resumed).say(fmt::format("{} {}, and {} resumed at {}.",
                                                     failed != nullptr ? worker() : "It", ending_text(*end),
                                                     calls_.name(resumed->by.node), offset_in(*resumed)));
    return story_.as(kEarlyCommit);
  }

  const Calls& calls_;
  const InputEntry& input_;
  const std::vector<TracedResult>& results_;
  TopicPartition partition_;
  std::vector<const Call*> deliveries_;
  Story story_;
  const Call* commit_ = nullptr;    // the first beyond the input, by a process that had fetched it
  const Call* delivery_ = nullptr;  // to that process
};

}  // namespace

Explanation explain_loss(const Calls& calls, const InputEntry& input, const std::vector<TracedResult>& results) {
  const std::string consequence = fmt::format("The result of {} is missing.", place_text(input));
  if (Explanation found = explain_late_transaction_end(calls, input, consequence)) return found;
  if (Explanation found = explain_reused_offset(calls, input, consequence)) return found;
  return LossReview(calls, input, results).explain();
}

}  // namespace wavetank::real
