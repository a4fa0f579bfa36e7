// Input counts as read when its batch is committed. A query that retries tasks serves again only then.
#include "engine/spark/adapter/query_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "base/ranges.h"

namespace wavetank::spark {
namespace {

constexpr size_t kMaxTableRows = 200;
constexpr size_t kMaxPoints = 400;

constexpr std::array<std::string_view, 8> kFailures = {
    "a task failed too often",       "shuffle files were lost too often",
    "the checkpoint storage failed", "the source's offsets could not be fetched",
    "the sink's commit failed",      "another driver took over",
    "too many executors failed",     "Spark refuses the query"};

}  // namespace

std::string_view failure_text(int64_t reason) { return kFailures.at(static_cast<size_t>(reason)); }

uint64_t QueryHistory::Batch::rows() const {
  uint64_t sum = 0;
  for (const auto& [partition, range] : ranges) sum += range.rows;
  return sum;
}

QueryHistory::QueryHistory(const Application& application, std::vector<uint32_t> partition_units)
    : application_(application),
      partition_units_(std::move(partition_units)),
      owners_(application.stages.units + 1, kNoNode) {}

QueryHistory::Batch& QueryHistory::batch(int64_t number) {
  batches_.resize(std::max(batches_.size(), static_cast<size_t>(number) + 1));
  return batches_[static_cast<size_t>(number)];
}

void QueryHistory::follow(const Event& event, std::vector<Milestone>& out) {
  ++counts_[event.kind];
  began_anew_ |= kQueryStarted.matches(event) && event.values[0] == 0 && committed_ != 0;
  overlapped_ |= kQueryFailed.matches(event) && event.values[1] == static_cast<int64_t>(QueryFailure::kFenced);
  timed_out_ |= kExecutorLost.matches(event) && event.values[2] == static_cast<int64_t>(ExecutorLoss::kTimedOut);
  if (kRangeRead.matches(event)) {
    const auto [number, unit, from, to, rows] = event.values;
    const uint32_t partition = application_.stages.input_partition_of(static_cast<uint32_t>(unit));
    if (!batch(number).ranges.insert_or_assign(partition, Range{to, static_cast<uint64_t>(rows)}).second)
      reread_rows_ += static_cast<uint64_t>(rows);
  } else if (kDriverStarting.matches(event) && application_.coordinators.size() == 1) {
    running_ = false;
    fail(out);
  } else if (event.attempt >= run_ || (event.attempt == 0 && !running_)) {
    follow_driver(event, out);
    follow_tasks(event, out);
  }
}

void QueryHistory::leave_out(const Event& event) {
  unreported_ = committed_;
  if (kStateSnapshot.matches(event)) --counts_[event.kind];
}

void QueryHistory::fail(std::vector<Milestone>& out) {
  if (!finished_) out.push_back({Milestone::kDetected, 0, run_});
  serving_ = false;
}

void QueryHistory::lose_driver(std::vector<Milestone>& out) {
  running_ = false;
  if (std::exchange(gave_up_, true)) return;
  fail(out);
  out.push_back({Milestone::kGaveUp, 0, run_});
}

void QueryHistory::serve(std::vector<Milestone>& out) {
  retrying_ = false;
  if (!std::exchange(serving_, true)) out.push_back({Milestone::kServing, 0, run_});
}

void QueryHistory::follow_driver(const Event& event, std::vector<Milestone>& out) {
  if (kQueryStarted.matches(event)) {
    if (run_ != 0 && serving_) fail(out);
    restarts_ += run_ != 0 ? 1 : 0;
    run_ = event.attempt;
    running_ = true;
    gave_up_ = false;
    std::ranges::fill(owners_, kNoNode);
    out.push_back({Milestone::kLeads, 0, run_});
    out.push_back({Milestone::kRestarting, 0, run_});
    commit_up_to(static_cast<size_t>(event.values[0]), out);
  } else if (kQueryFailed.matches(event)) {
    running_ = false;
    gave_up_ = event.values[2] == 0;
    failure_ = static_cast<QueryFailure>(event.values[1]);
    failures_ += failure_ == QueryFailure::kFenced ? 0 : 1;
    fail(out);
    if (gave_up_) out.push_back({Milestone::kGaveUp, 0, run_});
  } else if (kExecutorLost.matches(event) && committed_ == batches_.size()) {
    out.push_back({Milestone::kSuspected, 0, run_});  // no batch is running
  } else if (kExecutorLost.matches(event) || kStageFailed.matches(event)) {
    fail(out);
    retrying_ = true;
    // Tasks are placed again at once. Epoch 1 is not counted as a restart.
    if (!finished_) out.push_back({Milestone::kRestarting, 0, 1});
  } else if (kTriggerIdle.matches(event)) {
    serve(out);
  } else if (kBatchStarted.matches(event)) {
    Batch& started = batch(event.values[0]);
    // A query that lost its checkpoint uses the same numbers for other batches.
    if (began_anew_ && started.committed != Time::never()) started.started = started.committed = Time::never();
    started.started = std::min(started.started, event.at);
    ++started.runs;
    out.push_back({Milestone::kSaving, 0, run_});
  } else if (kBatchCommitted.matches(event)) {
    batch(event.values[0]).committed = event.at;
    serve(out);
    commit_up_to(static_cast<size_t>(event.values[0]) + 1, out);
    const Time began = event.at - Duration{event.values[3]};
    out.push_back({Milestone::kSaved, 0, run_, event.values[0] + 1, began});
    out.push_back({Milestone::kCommitted, 0, run_, event.values[0] + 1, began});
  } else if (kQueryFinished.matches(event)) {
    finished_ = true;
    out.push_back({Milestone::kFinished, 0, run_});
  }
}

void QueryHistory::follow_tasks(const Event& event, std::vector<Milestone>& out) {
  if (kTaskLaunched.matches(event)) {
    const auto unit = static_cast<uint32_t>(event.values[1]);
    if (std::exchange(owners_[unit], event.node) != event.node) out.push_back({Milestone::kAssigned, unit, run_});
  } else if (kStateLoading.matches(event)) {
    out.push_back({Milestone::kRestoring, static_cast<uint32_t>(event.values[0]), run_});
  } else if (kTaskCompleted.matches(event) && running_ && !retrying_ &&
             application_.stages.of(static_cast<uint32_t>(event.values[1])).sink) {
    serve(out);
  }
}

void QueryHistory::commit_up_to(size_t batches, std::vector<Milestone>& out) {
  for (; committed_ < std::min(batches, batches_.size()); ++committed_) {
    has_rows_ = has_rows_ || batches_[committed_].rows() != 0;
    for (const auto& [partition, range] : batches_[committed_].ranges)
      if (has_rows_) out.push_back({Milestone::kRead, partition_units_[partition], run_, range.end});
  }
}

uint64_t QueryHistory::committed_rows() const {
  uint64_t rows = 0;
  for (size_t i = 0; i < committed_; ++i) rows += batches_[i].rows();
  return rows;
}

std::string QueryHistory::standstill() const {
  if (running_) return {};
  if (!failure_) return "the driver has not started the query";
  return fmt::format("the query {} in batch {}: {}", gave_up_ ? "stopped" : "last failed", committed_,
                     failure_text(static_cast<int64_t>(*failure_)));
}

int64_t QueryHistory::count(const EventType& type) const {
  const auto found = counts_.find(type.kind);
  return found == counts_.end() ? 0 : found->second;
}

bool QueryHistory::abandoned_tasks() const { return restarts_ != 0 || count(kTaskAttemptFailed) != 0; }

std::vector<Interval> QueryHistory::batch_spans() const {
  std::vector<Interval> spans;
  for (const Batch& each : std::span(batches_).subspan(unreported_))
    if (each.runs != 0 && each.committed != Time::never()) spans.push_back({each.started, each.committed});
  return spans;
}

std::vector<Duration> QueryHistory::batch_durations() const {
  std::vector<Duration> durations;
  for (const Interval& span : batch_spans()) durations.push_back(span.ended - span.began);
  ranges::stable_sort(durations);
  return durations;
}

Duration QueryHistory::median_batch() const {
  const std::vector<Duration> durations = batch_durations();
  return durations.empty() ? 0_s : durations[durations.size() / 2];
}

void QueryHistory::describe(Details& details, uint32_t weight) const {
  uint64_t largest = 0;
  int64_t repeated = 0;
  for (const Batch& each : std::span(batches_).subspan(unreported_)) {
    largest = std::max(largest, each.rows() * weight);
    repeated += each.runs > 1 ? 1 : 0;
  }
  details.counters.insert(details.counters.end(), {{"batches", static_cast<int64_t>(committed_ - unreported_)},
                                                   {"repeated batches", repeated},
                                                   {"rows in the largest batch", static_cast<int64_t>(largest)},
                                                   {"failed tasks", count(kTaskAttemptFailed)},
                                                   {"lost executors", count(kExecutorLost)},
                                                   {"query failures", failures_},
                                                   {"state loads", count(kStateLoaded)},
                                                   {"state snapshots", count(kStateSnapshot)}});
  describe_batches(details, weight);
}

void QueryHistory::describe_batches(Details& details, uint32_t weight) const {
  Details::Table table{"Batches", {"batch", "started", "took", "input rows", "runs"}, {}, "batches"};
  Details::Series sizes{"batch size", "rows"};
  const size_t stride = batches_.size() / kMaxPoints + 1;
  for (size_t i = unreported_; i < batches_.size(); ++i) {
    const Batch& each = batches_[i];
    if (each.runs == 0) continue;
    const bool timed = each.committed != Time::never();
    if (i % stride == 0 || sizes.points.empty()) sizes.points.push_back({each.started, 0});
    sizes.points.back().value = std::max(sizes.points.back().value, static_cast<int64_t>(each.rows() * weight));
    if (i >= unreported_ + kMaxTableRows && each.runs == 1) continue;
    table.rows.push_back({std::to_string(i), to_string(each.started),
                          timed ? for_people(each.committed - each.started) : "-", std::to_string(each.rows() * weight),
                          std::to_string(each.runs)});
  }
  if (batches_.size() > unreported_ + kMaxTableRows)
    table.title = fmt::format("The first {} batches, and repeated ones", kMaxTableRows);
  const std::vector<Duration> durations = batch_durations();
  if (durations.empty()) return;
  details.measures.push_back({"median batch duration", median_batch()});
  details.measures.push_back({"longest batch duration", durations.back()});
  details.tables.push_back(std::move(table));
  details.series.push_back(std::move(sizes));
}

}  // namespace wavetank::spark
