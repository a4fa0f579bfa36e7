// transactions-ended: when the job is over, none of its transactions is open.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "engine/events/events.h"
#include "faults/invariant.h"
#include "faults/quiet.h"

namespace wavetank::faults {

InvariantKind transactions_ended_invariant();

namespace {

/// For an abort to be written and replicated.
constexpr Duration kToAbort = 5_s;

/// An open transaction holds back all readers of committed data, for as long as the broker lets it live. Judged by what
/// stands in the log after the job has finished or failed for good, and not by what anybody says of it.
class TransactionsEnded final : public Invariant {
 public:
  void observe(const Event& event) override {
    if (engine::kind_of(event) == engine::EventKind::kJobFailed) failed_ = std::min(failed_, event.at);
    if (engine::kind_of(event) == engine::EventKind::kPartitionLed) renewed_.push_back({event.at, event.at + 1_ns});
  }

  Finding finish(const Evidence& evidence) override {
    Violations violations;
    if (!evidence.convergence || (evidence.convergence->converged == Time::never() && failed_ == Time::never()))
      return violations.finding(false, "the job did not come to its end");
    if (failed_ != Time::never() && !must_have_expired(evidence))
      return violations.finding(false, "what the failed job has left open need not have expired yet");
    std::map<std::tuple<std::string_view, uint64_t, uint64_t>, const ControlEvidence*> open;
    uint64_t begun = 0;
    for (const ControlEvidence& control : evidence.controls) {
      if (control.kind == ControlEvidence::Kind::kEpoch) continue;
      const std::tuple transaction(std::string_view(control.partition), control.producer, control.transaction);
      if (control.kind == ControlEvidence::Kind::kBegin) {
        ++begun;
        open[transaction] = &control;
      } else {
        open.erase(transaction);
      }
    }
    for (const auto& [transaction, begin] : open)
      violations.add(fmt::format("{} offset {}: transaction {} of producer {} begins here and does not end",
                                 begin->partition, begin->offset,
                                 engine::transaction_name(static_cast<int64_t>(begin->transaction)),
                                 engine::producer_name(static_cast<int64_t>(begin->producer))));
    return violations.finding(begun > 0,
                              fmt::format("{} transactions in the output, {} without an end", begun, open.size()));
  }

 private:
  /// Its tasks have ended when they have heard nothing for long. A broker that had asked one of them to come again
  /// waits for a second timeout.
  bool must_have_expired(const Evidence& evidence) const {
    const Time read = evidence.convergence->healed + evidence.convergence->limit;
    Time ended = failed_;
    // What a fault has held back may still begin a transaction.
    for (const NodeAway& away : evidence.away)
      if (away.span.ended != Time::never()) ended = std::max(ended, away.span.ended);
    for (const TroubleSpan& span : evidence.trouble)
      if (span.ended != Time::never()) ended = std::max(ended, span.ended);
    ended += evidence.silence.value_or(0_s);
    std::vector<TroubleSpan> excused = evidence.trouble;
    excused.insert(excused.end(), renewed_.begin(), renewed_.end());
    return ended < read &&
           longest_quiet(std::move(excused), ended, read) >= 2 * evidence.transaction_timeout + kToAbort;
  }

  Time failed_ = Time::never();       ///< for good
  std::vector<TroubleSpan> renewed_;  ///< a new leader begins each timeout anew
};

}  // namespace

InvariantKind transactions_ended_invariant() {
  return {
      .name = "transactions-ended",
      .sentence = "When the job is over, none of its transactions is open.",
      .checks =
          "The output's log, read after the job has finished: every transaction that begins there is committed or "
          "aborted there. The same after a job has failed for good, if nothing was wrong for twice "
          "`engine.transaction_timeout` since.",
      .witness = "Names the partition and offset at which the transaction begins, its number and its producer.",
      .causes =
          "A sink that writes after its last checkpoint, a batch that comes after its transaction has ended and opens "
          "it anew, a new epoch that does not abort what the older ones left, a broker that lets none expire.",
      .make = [] { return std::unique_ptr<Invariant>(new TransactionsEnded()); }};
}

}  // namespace wavetank::faults
