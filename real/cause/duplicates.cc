// Why the result of an input record was written twice, or has a wrong value.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "real/cause/patterns.h"
#include "real/proxy/protocol.h"

namespace wavetank::real {
namespace {

constexpr Pattern kPlainRetry{"retry-without-idempotence", "A write was repeated after the broker had accepted it",
                              "Turn on the idempotent producer, and leave retries to the client."};
constexpr Pattern kUnfencedZombie{
    "unfenced-zombie", "A worker that had lost its partitions could still commit its transaction",
    "Send the offsets with the consumer's group metadata, not only the group's name, so that the coordinator can "
    "fence an old generation (KIP-447). That may need a newer client."};
constexpr Pattern kForgetfulZombie{
    kUnfencedZombie.name, kUnfencedZombie.title,
    "The client had named its generation before, and dropped it when it left the group. Do not begin a transaction "
    "if the consumer's group metadata has no generation; poll again instead."};
constexpr Pattern kUnstableOffsets{
    "unstable-offsets", "A new owner read the committed offset while a transaction was about to change it",
    "Let the consumer ask for stable offsets (KIP-447), which may need a newer client or an option, or make the "
    "transaction timeout shorter than the session timeout."};
constexpr Pattern kOffsetOutsideTransaction{
    "offset-outside-transaction", "A result became visible without its input offset",
    "Write results in a transaction, and commit the offsets of all their input in that same transaction. Otherwise "
    "expect at-least-once, and let readers drop duplicates."};
constexpr Pattern kRepeatedEffect{
    "repeated-effect", "A replay repeated a write to a service",
    "Make the write idempotent, as with a unique key, or store the offset in the same transaction as the effect."};
constexpr Pattern kStaleState{
    "stale-state", "A partition returned to a process that may still have held its old state",
    "Discard what the process has cached for a partition when it is revoked or lost, and load it again when it is "
    "assigned."};

class DuplicateReview {
 public:
  DuplicateReview(const Calls& calls, const ResultPair& copies)
      : calls_(calls),
        copies_(copies),
        input_(calls.record().input[copies.first.input]),
        partition_(partition_of(input_)),
        deliveries_(calls.deliveries(input_)),
        writers_{calls.writer_of(copies.first.output, copies.first.offset),
                 calls.writer_of(copies.second.output, copies.second.offset)},
        story_(calls, partition_) {}

  Explanation explain() {
    if (deliveries_.size() < 2) return deliveries_.empty() ? std::nullopt : plain_retry();
    if (copies_.first.output.partition < 0) return repeated_effect();
    if (writers_[0] == nullptr || writers_[1] == nullptr) return std::nullopt;
    // A zombie's copy may be the later one, so the order is that of the fetches.
    std::array<const Call*, 2> fetches{delivery_for(*writers_[0]), delivery_for(*writers_[1])};
    if (fetches[0] == nullptr || fetches[1] == nullptr) return std::nullopt;
    if (fetches[0] == fetches[1]) return plain_retry();
    if (fetches[1]->done() < fetches[0]->done()) {
      std::swap(fetches[0], fetches[1]);
      std::swap(writers_[0], writers_[1]);
    }
    fetches_ = fetches;
    if (Explanation found = replay()) return found;
    return late_zombie();
  }

 private:
  const std::string& name_of_writer(size_t which) const { return calls_.name(writers_[which]->by.node); }

  const Call* delivery_for(const Call& writer) const {
    const auto found = std::find_if(deliveries_.rbegin(), deliveries_.rend(), [&](const Call* each) {
      return each->by == writer.by && each->done() <= writer.sent();
    });
    return found == deliveries_.rend() ? nullptr : *found;
  }

  Explanation plain_retry() {
    const Call* const second = writers_[1];
    const Call* const first = calls_.last("Produce", [&](const Call& call) {
      return second != nullptr && &call != second && call.by == second->by &&
             call.sent() >= deliveries_.front()->done() && call.sent() <= second->done() && call.accepted() &&
             may_have_failed(call) && (writers_[0] == nullptr || &call == writers_[0]);
    });
    if (first == nullptr) return std::nullopt;
    return story_.show(deliveries_.front())
        .show(first)
        .show(second, true)
        .say(fmt::format(
            "{0} fetched {1} once. The Produce with its result {2}, although the broker had written it. {0} "
            "sent it again {3}, and the broker wrote it again.",
            name_of_writer(1), place_text(input_), failure_text(*first),
            second->request->producer_id < 0 ? "without a producer id" : "as a new write"))
        .as(kPlainRetry);
  }

  Explanation repeated_effect() {
    const auto served = [&](const Call* fetch) {
      return calls_.first(kServiceApi,
                          [&](const Call& call) { return call.by == fetch->by && call.sent() >= fetch->done(); });
    };
    const Call* const first = deliveries_.front();
    const Call* const again = deliveries_.back();
    if (served(first) == nullptr || served(again) == nullptr) return std::nullopt;
    return story_.show(first)
        .show(served(first))
        .show(calls_.end_of(first->by))
        .show(again)
        .show(served(again), true)
        .say(
            fmt::format("{} fetched {} and wrote to {}, but its offset was not committed. {} fetched it again, and the "
                        "result was written a second time.",
                        calls_.name(first->by.node), place_text(input_), calls_.name(served(first)->request->server),
                        calls_.name(again->by.node)))
        .as(kRepeatedEffect);
  }

  /// The EndTxn that has committed a write, and the request that has added the input's offset to it; each may be null.
  std::pair<const Call*, const Call*> commit_of(const Call& write) const {
    const auto of_transaction = [&](const Call& call) {
      return call.by == write.by && call.request->transaction == write.request->transaction && call.accepted();
    };
    const Call* const end = calls_.first("EndTxn", [&](const Call& call) {
      return of_transaction(call) && call.sent() >= write.sent() && call.request->field("Committed") == "1";
    });
    const Call* const offsets = calls_.commit_beyond(input_, [&](const Call& call) {
      return of_transaction(call) && call.api() == "TxnOffsetCommit" && end != nullptr && call.sent() <= end->sent();
    });
    return {end, offsets};
  }

  void show_pause(Incarnation process, Time from) {
    const ProcessEvent* const pause = calls_.event_of(process, ProcessEvent::Kind::kPaused, from);
    if (pause != nullptr) story_.show(pause).show(calls_.event_of(process, ProcessEvent::Kind::kResumed, pause->at));
  }

  Explanation replay() {
    const Call& write = *writers_[0];
    const auto [end, offsets] = commit_of(write);
    const Call* const asked = calls_.last("OffsetFetch", [&](const Call& call) {
      return call.by == fetches_[1]->by && call.done() <= fetches_[1]->done() && call.sent() > fetches_[0]->done() &&
             entry_for(call.reply, partition_) != nullptr;
    });
    story_.show(fetches_[0]).show(&write).show(fetches_[1]).show(writers_[1]);
    show_pause(write.by, fetches_[0]->done());
    if (write.request->transaction.empty() || (end != nullptr && offsets == nullptr)) return without_offset(end, asked);
    if (end == nullptr || asked == nullptr || asked->done() > end->done()) return std::nullopt;
    if (offsets->done() > asked->done()) return zombie(0, *offsets, end, asked);
    if (asked->request->field("RequireStable") == "1") return std::nullopt;
    return story_.show(offsets)
        .show(asked, true)
        .show(end)
        .say(fmt::format("{} had added offset {} of {} to its transaction, but had not ended it when it lost the "
                         "partition.",
                         name_of_writer(0), entry_for(offsets->request, partition_)->offset,
                         partition_name(partition_)))
        .say(fmt::format(
            "{} asked for the committed offset without waiting for open transactions, got an older one, and "
            "processed offset {} again. Both transactions were committed.",
            name_of_writer(1), input_.offset))
        .as(kUnstableOffsets);
  }

  /// A zombie may also fetch the record after the new owner has.
  Explanation late_zombie() {
    const Call& write = *writers_[1];
    const std::pair<const Call*, const Call*> commit = commit_of(write);
    if (commit.second == nullptr) return std::nullopt;
    const Call* const assigned = calls_.last("SyncGroup", [&](const Call& call) {
      return call.acknowledged() && call.done() <= commit.second->sent() && call.reply->assignment &&
             std::ranges::any_of(*call.reply->assignment, [&](const PartitionEntry& each) {
               return TopicPartition{each.topic, each.partition} == partition_;
             });
    });
    if (assigned == nullptr || assigned->by == write.by) return std::nullopt;
    show_pause(write.by, Time{});
    return zombie(1, *commit.second, commit.first, nullptr);
  }

  Explanation zombie(size_t which, const Call& offsets, const Call* end, const Call* asked) {
    if (offsets.request->epoch >= 0) return std::nullopt;
    const Call* const with_generation = calls_.first(
        "TxnOffsetCommit", [&](const Call& call) { return call.by == offsets.by && call.request->epoch >= 0; });
    return story_.show(asked)
        .show(&offsets, true)
        .show(end)
        .say(fmt::format(
            "{0} had lost {1} to {2}, and both processed offset {3}. {0} still committed its transaction: "
            "its TxnOffsetCommit named no generation and no member, so the coordinator could not refuse it.",
            name_of_writer(which), partition_name(partition_), name_of_writer(1 - which), input_.offset))
        .as(with_generation != nullptr ? kForgetfulZombie : kUnfencedZombie);
  }

  Explanation without_offset(const Call* end, const Call* asked) {
    const Call& write = *writers_[0];
    const bool transactional = !write.request->transaction.empty();
    const ProcessEvent* const ended = write.by != fetches_[1]->by ? calls_.end_of(write.by) : nullptr;
    if (transactional) story_.show(end, true);
    return story_.show(ended != nullptr && ended->at < fetches_[1]->done() ? ended : nullptr, !transactional)
        .show(asked)
        .say(fmt::format("{} wrote the result of {} {}.", name_of_writer(0), place_text(input_),
                         transactional ? "in a transaction, and committed that without the record's offset"
                                       : "outside any transaction, so it was visible before its offset was committed"))
        .say(fmt::format("{} fetched the record again, and wrote the result a second time.", name_of_writer(1)))
        .as(kOffsetOutsideTransaction);
  }

  const Calls& calls_;
  const ResultPair& copies_;
  const InputEntry& input_;
  TopicPartition partition_;
  std::vector<const Call*> deliveries_;
  std::array<const Call*, 2> writers_;
  std::array<const Call*, 2> fetches_{};  // that led to the writes
  Story story_;
};

}  // namespace

Explanation explain_duplicate(const Calls& calls, const ResultPair& copies) {
  const InputEntry& input = calls.record().input[copies.first.input];
  const std::string consequence = fmt::format("The result of {} is there twice.", place_text(input));
  if (Explanation found = explain_late_transaction_end(calls, input, consequence)) return found;
  if (Explanation found = explain_reused_offset(calls, input, consequence)) return found;
  return DuplicateReview(calls, copies).explain();
}

Explanation explain_wrong_result(const Calls& calls, const InputEntry& input) {
  const TopicPartition partition = partition_of(input);
  const auto brings_records = [&](const Call& call) {
    const PartitionEntry* const entry = entry_for(call.reply, partition);
    return entry != nullptr && entry->records > 0 && call.acknowledged();
  };
  const std::vector<const Call*> deliveries = calls.deliveries(input);
  if (deliveries.empty()) return std::nullopt;
  const Call* const own = deliveries.back();
  const Call* const other = calls.last("Fetch", [&](const Call& call) {
    return call.by != own->by && call.done() < own->done() && brings_records(call);
  });
  const Call* const before = other == nullptr ? nullptr : calls.last("Fetch", [&](const Call& call) {
    return call.by == own->by && call.done() < other->done() && brings_records(call);
  });
  if (before == nullptr) return std::nullopt;
  const std::string& worker = calls.name(own->by.node);
  const ProcessEvent* const pause = calls.event_of(own->by, ProcessEvent::Kind::kPaused, before->sent());
  return Story(calls, partition)
      .show(before)
      .show(pause)
      .show(pause != nullptr ? calls.event_of(own->by, ProcessEvent::Kind::kResumed, pause->at) : nullptr)
      .show(other)
      .show(own, true)
      .say(fmt::format("{0} processed {1}, then {2} did, and then the partition returned to {0}, which had not been "
                       "restarted. The results were right until then, and the first wrong one is that of offset {3}.",
                       worker, partition_name(partition), calls.name(other->by.node), input.offset))
      .as(kStaleState);
}

}  // namespace wavetank::real
