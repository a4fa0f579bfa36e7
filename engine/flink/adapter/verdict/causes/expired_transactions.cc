// Lost output that is exactly the content of transactions which expired before the job could commit them.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "base/ranges.h"
#include "engine/common/adapter/invariants/invariants.h"
#include "engine/common/adapter/spec/guarantee.h"
#include "engine/common/model/events/events.h"
#include "engine/common/oracle/rows/row_difference.h"
#include "engine/flink/adapter/evidence/transaction_history.h"
#include "engine/flink/adapter/invariants/invariants.h"
#include "engine/flink/adapter/verdict/causes/blame.h"
#include "engine/flink/adapter/verdict/covered_input.h"
#include "engine/flink/adapter/verdict/newer_output.h"

namespace wavetank::flink {
namespace {

/// What a task wrote between two of its snapshots.
struct WrittenTransaction {
  int64_t checkpoint = 0;    ///< of the second snapshot
  uint64_t fingerprint = 0;  ///< the sum over its records
  Time earliest_start;       ///< the first snapshot
  Time skipped;              ///< when the sink gave up its commit; Time{} if it never did
};

/// Reconstructs the transactions of all sink tasks from their snapshots, and the periods without a running job.
class TransactionContents {
 public:
  using Key = std::pair<int64_t, uint64_t>;  ///< task and transaction number

  explicit TransactionContents(const faults::History& history) {
    for (size_t i = 0; i < history.size(); ++i) observe(history[i]);
  }

  TransactionHistory outcomes;
  std::map<Key, WrittenTransaction> written;
  std::vector<Interval> downtime;
  Duration longest_checkpoint;

 private:
  struct Writer {
    uint64_t emitted = 0;
    uint64_t transactions = 0;
    Time since;
  };

  void observe(const Event& event) {
    outcomes.observe(event);
    const bool down = !downtime.empty() && downtime.back().ended == Time::never();
    switch (engine::kind_of(event)) {
      case engine::EventKind::kTaskDeployed:
        writers_[{event.attempt, engine::task_of(event)}].since = event.at;
        break;
      case engine::EventKind::kSnapshotFlow:
        snapshot(event, engine::read<engine::events::SnapshotFlow>(event));
        break;
      case engine::EventKind::kCommitSkipped: {
        const auto skipped = engine::read<engine::events::CommitSkipped>(event);
        const auto found = written.find({skipped.task, static_cast<uint64_t>(skipped.transaction)});
        if (found != written.end() && found->second.skipped == Time{}) found->second.skipped = event.at;
        break;
      }
      case engine::EventKind::kCheckpointCompleted:
        longest_checkpoint = std::max(longest_checkpoint,
                                      Duration{engine::read<engine::events::CheckpointCompleted>(event).duration_ns});
        break;
      case engine::EventKind::kCoordinatorStarted:
      case engine::EventKind::kJobFailing:
        if (!down) downtime.push_back({event.at});
        break;
      case engine::EventKind::kJobRunning:
        if (down) downtime.back().ended = event.at;
        break;
      default:
        break;
    }
  }

  /// A sink opens a transaction only for records, and numbers those of an attempt from 1.
  void snapshot(const Event& event, const engine::events::SnapshotFlow& flow) {
    Writer& writer = writers_[{event.attempt, flow.task}];
    const auto emitted = static_cast<uint64_t>(flow.emitted);
    if (emitted != writer.emitted)
      written[{flow.task, (uint64_t{event.attempt} << 32) + ++writer.transactions}] = {
          .checkpoint = flow.checkpoint, .fingerprint = emitted - writer.emitted, .earliest_start = writer.since};
    writer.emitted = emitted;
    writer.since = event.at;
  }

  std::map<std::pair<uint32_t, int64_t>, Writer> writers_;  ///< by attempt and task
};

/// The transactions that a completed checkpoint covers and that brokers aborted because of their age.
struct ExpiredOutput {
  std::map<std::string, uint64_t> fingerprints;  ///< their sum, by sink
  std::map<std::string, uint64_t> covered;       ///< the same sum over all covered transactions, expired or not
  uint64_t transactions = 0;
  int64_t last_checkpoint = 0;
  Duration longest_wait;  ///< from the start of one until the job tried to commit it
};

class ExpirySearch {
 public:
  explicit ExpirySearch(const JudgedRun& run)
      : run_(run), contents_(run.context.history), covered_(covered_inputs(run.context.history)) {}

  /// Of the output up to `checkpoint`; 0 for all of it.
  ExpiredOutput up_to(int64_t checkpoint) const {
    ExpiredOutput expired;
    if (covered_.empty()) return expired;
    if (checkpoint == 0) checkpoint = covered_.back().checkpoint;
    const std::map<int64_t, uint64_t> producers =
        sink_producers(adapter::job_of(run_.scenario), run_.context.deployment.plan);
    for (const auto& [key, transaction] : contents_.written) {
      const auto producer = producers.find(key.first);
      if (producer == producers.end() || !covers(checkpoint, key)) continue;
      expired.covered[sink_of(key.first)] += transaction.fingerprint;
      const Time aborted = contents_.outcomes.aborted(producer->second, key.second);
      if (aborted == Time::never() || !timed_out(transaction, aborted)) continue;
      expired.fingerprints[sink_of(key.first)] += transaction.fingerprint;
      ++expired.transactions;
      expired.last_checkpoint = std::max(expired.last_checkpoint, transaction.checkpoint);
      expired.longest_wait =
          std::max(expired.longest_wait, std::max(aborted, transaction.skipped) - transaction.earliest_start);
    }
    return expired;
  }

 private:
  bool covers(int64_t checkpoint, TransactionContents::Key key) const {
    const auto chain = contents_.outcomes.chain_of(checkpoint, key.first);
    return chain && ranges::any_of(*chain, [&](const TransactionHistory::Range& range) {
             return range.first <= key.second && key.second <= range.last;
           });
  }

  /// An abort before the timeout, or after the job had healthy time to commit, is a defect of the engine.
  bool timed_out(const WrittenTransaction& transaction, Time aborted) const {
    const bool clocks_drift = ranges::any_of(run_.context.injector->ledger(), [](const auto& entry) {
      return entry.kind == "clock_drift" && entry.touched > 0;
    });
    if (!clocks_drift && aborted - transaction.earliest_start < adapter::engine_of(run_.scenario).transaction_timeout)
      return false;
    const auto covering = std::ranges::lower_bound(covered_, transaction.checkpoint, {}, &CoveredInput::checkpoint);
    if (covering == covered_.end() || covering->completed >= aborted) return true;
    const Uptime able = uptime_of(run_.availability, std::array{service::kRequests}, {.except = contents_.downtime});
    return able.longest({covering->completed, aborted}) <= run_.delivery.delivery_limit + contents_.longest_checkpoint;
  }

  const std::string& sink_of(int64_t task) const {
    const engine::Plan& plan = run_.context.deployment.plan;
    const auto own = ranges::find(plan.tasks, static_cast<uint32_t>(task), &engine::TaskPlan::task);
    return adapter::job_of(run_.scenario).vertices[plan.chains[own->chain].vertices.back()].name;
  }

  const JudgedRun& run_;
  TransactionContents contents_;
  std::vector<CoveredInput> covered_;
};

/// True if `output` lacks records whose fingerprints add up to `lost`, and differs in nothing else. A lost late record
/// shows in its window's result, because the reference then counts it there.
bool lacks_exactly(const oracle::OutputEvidence& output, uint64_t lost) {
  using Kind = oracle::RowMismatch::Kind;
  uint64_t missing = 0;
  for (const oracle::RowMismatch& mismatch : oracle::compare_rows(output)) {
    const uint64_t difference = mismatch.expected.fingerprint - mismatch.actual.fingerprint;
    const bool lacking =
        mismatch.kind == Kind::kMissing || mismatch.kind == Kind::kLost || mismatch.kind == Kind::kAltered;
    if (!lacking || difference == 0) return false;
    missing += difference;
  }
  return missing == lost;
}

bool has_late_records(const faults::History& history) {
  for (size_t i = 0; i < history.size(); ++i)
    if (engine::kind_of(history[i]) == engine::EventKind::kLateRecords) return true;
  return false;
}

/// True if the same seed keeps its guarantee when no transaction expires.
bool holds_without_expiry(const JudgedRun& run) {
  harness::Scenario changed = run.scenario;
  adapter::engine_of(changed).transaction_timeout += 2 * (run.availability.end() - Time{});
  const RunContext context(changed, run.seed, {}, true, nullptr, run.context.deployment.copy);
  context.driver->run(true);
  if (context.driver->gave_up()) return false;
  return ranges::none_of(adapter::gather(context.deployment).outputs,
                         [&](const auto& sink) { return is_violated(adapter::check_guarantee(sink.second)); });
}

bool explains_output(const JudgedRun& run, ExpiredOutput expired) {
  const auto only_lacks_expired = [&](const auto& sink) {
    return lacks_exactly(sink.second, expired.fingerprints[sink.first]);
  };
  if (ranges::all_of(run.gathered.outputs, only_lacks_expired)) return true;
  // The reference learns from the committed output which records were late. If some of those were lost too, it is
  // wrong about their windows and about everything downstream, so compare with what the sinks wrote.
  const auto has_all_the_rest = [&](const auto& sink) {
    uint64_t sum = expired.fingerprints[sink.first];
    for (const oracle::OutputRow& row : sink.second.committed) sum += row.fingerprint;
    return sum == expired.covered[sink.first];
  };
  return has_late_records(run.context.history) && ranges::all_of(run.gathered.outputs, has_all_the_rest) &&
         holds_without_expiry(run);
}

/// True if each count that is out of range would be in range with the lost records.
bool explains_sizes(const JudgedRun& run) {
  uint64_t lost = 0;
  for (const auto& [sink, output] : run.gathered.outputs)
    lost += output.expected.size() - std::min(output.expected.size(), output.committed.size());
  return ranges::all_of(run.gathered.totals.sizes, [&](const adapter::SizeEvidence& size) {
    return size.count <= size.expected.most && size.count + lost >= size.expected.least;
  });
}

bool explains_deliveries(const JudgedRun& run, const ExpiredOutput& expired) {
  DeliveryInputs rest = run.delivery;
  std::erase_if(rest.deliveries, [&](const DeliveryEvidence& delivery) {
    return delivery.missing && delivery.checkpoint <= expired.last_checkpoint;
  });
  return !is_violated(check_delivery(std::move(rest)), run.context.history, run.availability);
}

}  // namespace

void blame_expired_transactions(const JudgedRun& run, Blame& blame) {
  const engine::EngineConfig& config = adapter::engine_of(run.scenario);
  if (config.transaction_renewal) return;
  const ExpirySearch search(run);
  const ExpiredOutput expired = search.up_to(0);
  if (expired.transactions == 0) return;
  const SettingCause cause =
      transaction_timeout_cause(run.scenario, expired.longest_wait,
                                fmt::format("Output was lost because {} expired after {}, before the job could commit.",
                                            quantity(expired.transactions, "pre-committed transaction"),
                                            format_option(config.transaction_timeout)));
  if (explains_deliveries(run, expired)) blame.assign("delivery", cause);
  if (!explains_output(run, search.up_to(run.settled))) return;
  blame.assign(adapter::guarantee_invariant(run.scenario), cause);
  if (explains_sizes(run)) blame.assign("output-size", cause);
}

}  // namespace wavetank::flink
