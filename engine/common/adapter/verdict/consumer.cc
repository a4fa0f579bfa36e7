// Comparing when each result was due with when it became readable.
#include "engine/common/adapter/verdict/consumer.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "base/nearest_rank.h"
#include "base/ranges.h"
#include "engine/common/adapter/scale/streams.h"
#include "engine/common/adapter/verdict/committed_results.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/kafka_config.h"
#include "engine/common/oracle/reference/reference.h"
#include "engine/common/oracle/reference/ways.h"
#include "faults/fault_gaps.h"
#include "faults/latency_histogram.h"
#include "faults/output_series.h"
#include "harness/run/phased_faults.h"
#include "wavetank/availability.h"

namespace wavetank::adapter {
namespace {

using engine::Record;

/// The quantiles of a larger run come from every nth result, at least this many. Counts and the maximum are exact.
constexpr uint64_t kLatencySample = 20'000;

/// Results that became readable together, or that never did.
struct ResultBatch {
  Time readable;
  Time due = Time::never();  ///< of the oldest one
  Record oldest{};
  bool censored = false;  ///< `readable` is when observation or the input ended
};

oracle::ReferenceOutput expected_by(const Deployment& deployment, Time until) {
  std::vector<engine::Rows> records;
  std::vector<oracle::InputPartition> input;
  for (const SourceInput& source : deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p) {
      engine::Rows& arrived = records.emplace_back(source.workload.width());
      if (const uint64_t count = source.workload.arrived_by(p, until); count != 0)
        source.workload.fill_rows(p, 0, count, &arrived.extend(count));
      input.push_back({source.source, p, arrived});
    }
  return oracle::evaluate(deployment.job, input, {});
}

/// An input record that waited in its producer until it timed out, and never reached the log.
struct AbandonedInput {
  Time arrival;
  Time given_up;
  Record record{};
};

/// That of the sources before `sink`, in the order of arrival.
std::vector<AbandonedInput> abandoned_input(const Deployment& deployment, const std::string& sink, Time until) {
  std::vector<AbandonedInput> abandoned;
  if (deployment.layout.kafka == nullptr) return abandoned;
  for (const auto& [id, progress] : deployment.ingest_before_reading) {
    if (progress.timed_out.empty()) continue;
    const SourceInput& source = *ranges::find(deployment.inputs.sources, id.topic, &SourceInput::topic);
    if (!oracle::ways_to(deployment.job, sink).contains(source.source)) continue;
    std::set<uint64_t> logged;
    for (const ClientLog* log : {&deployment.whole, &deployment.archive})
      if (const auto partition = log->partitions.find(id); partition != log->partitions.end())
        for (const ReadRun& run : partition->second.runs)
          for (const Record& record : run.span()) logged.insert(record.fingerprint);
    for (const auto& [first, end] : progress.timed_out)
      for (uint64_t index = first; index < end; ++index)
        if (const Arrival input = source.workload.at(id.partition, index); !logged.contains(input.record.fingerprint))
          abandoned.push_back({input.arrival,
                               std::min(input.arrival + deployment.layout.kafka->delivery_timeout, until),
                               input.record});
  }
  std::ranges::stable_sort(abandoned, {}, &AbandonedInput::arrival);
  return abandoned;
}

/// The age of the oldest result that is due and not yet readable, over time.
class OutputLag {
 public:
  explicit OutputLag(Time until) : step_{until.ns / kSteps + 1} {}

  /// Results may be added in any order.
  void add(Time due, Time readable) {
    Step& step = steps_[static_cast<size_t>(std::clamp<int64_t>(readable.ns / step_.ns, 0, kSteps - 1))];
    step.oldest = std::min(step.oldest, due);
    step.peak = std::max(step.peak, readable - due);
  }

  /// The largest lag within each step, in milliseconds, at the end of the step. Ends with the last result.
  std::vector<Details::Point> points() const {
    std::vector<Details::Point> points;
    Time waiting = Time::never();
    for (size_t i = steps_.size(); i-- > 0;) {
      const Time end = Time{} + step_ * static_cast<int64_t>(i + 1);
      const Duration lag = std::max(steps_[i].peak, end - std::min(waiting, end));
      waiting = std::min(waiting, steps_[i].oldest);
      if (waiting != Time::never()) points.push_back({end, lag.ns / 1'000'000});
    }
    std::ranges::reverse(points);
    return points;
  }

 private:
  static constexpr int64_t kSteps = 120;

  /// Of the results that became readable within it.
  struct Step {
    Time oldest = Time::never();
    Duration peak = {};
  };

  Duration step_;
  std::vector<Step> steps_ = std::vector<Step>(kSteps);
};

class ConsumerMeter {
 public:
  ConsumerMeter(const Deployment& deployment, const faults::History& history, JobCourse job, Time until)
      : deployment_(deployment), history_(history), job_(std::move(job)), until_(until) {
    const bool delayed = ranges::any_of(history.marks(), [&](const faults::FaultMark& mark) {
      return mark.kind == faults::FaultMark::Kind::kFirstEffect && mark.at <= job_.running;
    });
    if (job_.running != Time::never() && !delayed) started_ = job_.running;
    if (deployment.scenario->in_warm_up(job_.running)) started_ = Time{} - deployment.scenario->warm_up;
    if (!job_.finished || !deployment.whole.complete()) expected_ = expected_by(deployment, until);
    const std::vector<ReadGrowth>& growth = deployment.tail.growth;
    stride_ = std::max<uint64_t>(
        growth.empty() ? 0 : (growth.back().records - deployment.tail.records_at(Time{})) / kLatencySample, 1);
  }

  harness::ConsumerEvidence measure() {
    for (const engine::TopicPlan& topic : deployment_.plan.topics)
      if (!topic.input) add_sink(topic);
    evidence_.view.fault_gaps = fault_gaps_.gaps();
    faults::OutputLatency& latency = evidence_.view.latency;
    if (latency.results == 0) return evidence_;
    evidence_.lag = lag_.points();
    add_omitted_results();
    const faults::OutputLatency sample = latencies_.latency();
    latency.p50 = sample.p50;
    latency.p99 = sample.p99;
    latency.p50_censored = nearest_rank(50, latency.results) > latency.results - latency.censored;
    latency.p99_censored = nearest_rank(99, latency.results) > latency.results - latency.censored;
    return evidence_;
  }

 private:
  void add_sink(const engine::TopicPlan& topic) {
    const ResultClock clock(deployment_, topic.vertex, until_);
    weight_ = latency_weight(*deployment_.scenario, topic.vertex);
    last_before_start_.reset();
    quickest_ = until_ - Time{};
    std::optional<Time> history_due;
    evidence_.longest_window = std::max(evidence_.longest_window, clock.longest_window());
    evidence_.out_of_order = std::max(evidence_.out_of_order, clock.out_of_order());
    const CommittedResults results(deployment_, topic, job_.rewrites);
    std::vector<ResultBatch> batches;
    ResultBatch held{.readable = clock.input_end(), .censored = true};
    for (const CommittedRun& committed : results.runs()) {
      const ReadRun* const run = committed.read;
      size_t number = committed.first;
      ResultBatch batch{.readable = run->readable};
      const auto measure = [&](const Record& row) {
        const ResultClock::Due due = clock.due(row);
        if (due.release == ResultClock::Release::kInput || run->readable <= clock.input_end())
          count(row, due.at, batch);
        else if (due.release == ResultClock::Release::kHeldBack)
          count(row, due.at, held);
      };
      uint64_t previous = UINT64_MAX;
      const bool warm_up = deployment_.scenario->in_warm_up(run->readable);
      // The history was committed at once. A running job would have committed its last result no later than this.
      if (warm_up && !run->span().empty()) {
        const Time due = clock.due(run->span().back()).at;
        history_due = std::max(history_due.value_or(due), due);
        last_before_start_ = std::max<std::optional<Time>>(
            last_before_start_, std::min(run->at, due + clock.out_of_order() + job_.commit_wait));
      }
      for (const Record& result : run->span()) {
        if (results.is_duplicate(number++) || warm_up) continue;
        if (job_.rows_in_update) {
          const std::span<const Record> rows = job_.rows_in_update(result);
          for (const Record& row : rows) measure(row);
          if (!rows.empty()) continue;
        }
        const uint64_t id = engine::id_of(result.fingerprint);
        const bool follows = follows_in_partition(previous, id);
        previous = id;
        if (follows && to_skip_ > 0 && clock.longest_window() == 0_s) {
          --to_skip_;
          ++evidence_.view.latency.results;
          continue;
        }
        measure(result);
      }
      batches.push_back(batch);
    }
    batches.push_back(held);
    if (expected_) batches.push_back(overdue(clock, expected_->sinks.at(topic.vertex), results));
    std::erase_if(batches, [](const ResultBatch& batch) { return batch.due == Time::never(); });
    std::ranges::stable_sort(batches, {}, &ResultBatch::readable);
    if (!batches.empty()) find_slowest(clock, batches);
    if (!expected_) add_lost_end(clock, topic.vertex, batches);
    for (const ResultBatch& batch : batches) lag_.add(batch.due, batch.readable);
    abandoned_ = abandoned_input(deployment_, topic.vertex, until_);
    add_final_wait(batches);
    if (history_due) delay_last_of_history(*history_due);
    if (!batches.empty()) find_gaps(clock, topic.vertex, batches);
    find_usual_gap(batches);
  }

  /// The history's last commit took no time. In a running job, its last result takes as long as the quickest one.
  void delay_last_of_history(Time due) {
    const Time first_fault = history_.marks().empty() ? Time::never() : history_.marks().front().at;
    if (quickest_ <= job_.commit_wait)
      last_before_start_ = std::max<std::optional<Time>>(last_before_start_, std::min(due + quickest_, first_fault));
  }

  /// The silence after the last result of a finished job is a gap if the results that were due in it are lost.
  void add_lost_end(const ResultClock& clock, const std::string& sink, std::vector<ResultBatch>& batches) const {
    const Time last = batches.empty() ? Time{} : batches.back().readable;
    const Time owed = clock.input_end() - clock.out_of_order() - job_.commit_wait * 2;
    if (last >= owed || !job_.has_lost_results || !job_.has_lost_results()) return;
    ResultBatch lost{.readable = clock.input_end(), .censored = true};
    const oracle::ReferenceOutput expected = expected_by(deployment_, until_);
    for (const Record& result : expected.sinks.at(sink))
      if (const ResultClock::Due due = clock.due(result);
          due.release == ResultClock::Release::kInput && due.at > last && due.at < std::min(lost.due, owed)) {
        lost.due = due.at;
        lost.oldest = result;
      }
    if (lost.due != Time::never()) batches.push_back(lost);
  }

  /// The silence after the last result is a gap for as long as input waits in its producer.
  void add_final_wait(std::vector<ResultBatch>& batches) const {
    const Time last = batches.empty() ? Time{} : batches.back().readable;
    const auto oldest = std::ranges::upper_bound(abandoned_, last, {}, &AbandonedInput::given_up);
    if (oldest == abandoned_.end()) return;
    batches.push_back({abandoned_.back().given_up, oldest->arrival, oldest->record, abandoned_.back().arrival > last});
  }

  /// For how much of [from, until) a producer held input that it later gave up.
  Duration abandoned_wait(Time from, Time until) const {
    Duration wait;
    for (const AbandonedInput& input : abandoned_) {
      const Time begin = std::max(from, input.arrival);
      const Time end = std::min(until, input.given_up);
      if (begin >= end) continue;
      wait = wait + (end - begin);
      from = end;
    }
    return wait;
  }

  void count(const Record& result, Time due, ResultBatch& batch) {
    // The job's first start is no latency: a real job reads from the moment it runs.
    due = std::min(std::max(due, started_), batch.readable);
    quickest_ = std::min(quickest_, batch.readable - due);
    if (to_skip_ == 0) latencies_.add(batch.readable - due, weight_);
    if (to_skip_ == 0 && job_.omitted_input > 0_s && is_usual(due, batch.readable))
      usual_latencies_.add(batch.readable - due, weight_);
    to_skip_ = (to_skip_ == 0 ? stride_ : to_skip_) - 1;
    ++evidence_.view.latency.results;
    evidence_.view.latency.censored += batch.censored;
    if (due >= batch.due) return;
    batch.due = due;
    batch.oldest = result;
  }

  /// The whole commit cycles between the last recovery and the end of the input, if there is one. A part of a cycle has
  /// only the results that wait longest, or shortest.
  std::optional<Interval> usual_cycles() const {
    const Duration cycle = harness::cycle_of(*deployment_.scenario).value_or(faults::Cycle()).length;
    if (job_.omitted_input == 0_s || job_.recoveries.empty() || cycle == 0_s) return {};
    const Time from = job_.recoveries.back().ended;
    const int64_t cycles = (deployment_.inputs.end() - from) / cycle;
    return cycles > 0 ? std::optional(Interval{from, from + cycle * cycles}) : std::nullopt;
  }

  /// The input ends early only after faults, and after the last recovery from them.
  bool is_usual(Time due, Time readable) const {
    if (usual_cycles_) return due >= usual_cycles_->began && due < usual_cycles_->ended;
    return job_.recoveries.empty() || readable < job_.recoveries.front().began || due >= job_.recoveries.back().ended;
  }

  /// Without the usual results that the rest of the input would have had, an outage would weigh more in the quantiles.
  void add_omitted_results() {
    const uint64_t usual = usual_latencies_.latency().results;
    if (usual == 0) return;
    const Duration input = deployment_.inputs.end() - Time{};
    const __int128 omitted = __int128{latencies_.latency().results} * job_.omitted_input.ns / input.ns;
    uint64_t seen = 0;
    uint64_t added = 0;
    for (const faults::LatencyBin& bin : usual_latencies_.bins()) {
      seen += bin.results;
      const auto until_here = static_cast<uint64_t>(omitted * seen / usual);
      if (until_here > added) latencies_.add(bin.largest, until_here - std::exchange(added, until_here));
    }
  }

  /// The results that an unfinished job has owed for longer than a commit takes.
  ResultBatch overdue(const ResultClock& clock, const std::vector<Record>& expected, const CommittedResults& results) {
    // Not by fingerprint: that of a window differs if it has refused late records.
    std::vector<std::pair<uint64_t, int64_t>> committed;
    for (const CommittedRun& run : results.runs())
      for (const Record& result : run.read->span()) committed.emplace_back(result.key, result.time_ns);
    std::ranges::sort(committed);
    const Time owed = until_ - clock.out_of_order() - job_.commit_wait * 2;
    const bool input_over = clock.input_end() < until_;
    // A job that is stuck never gets to close the last windows either.
    const bool owes_all = input_over && !job_.finished;
    ResultBatch batch{.readable = until_, .censored = true};
    for (const Record& result : expected) {
      if (std::ranges::binary_search(committed, std::pair(result.key, result.time_ns))) continue;
      const ResultClock::Due due = clock.due(result);
      if (owes_all || (due.release != ResultClock::Release::kEndOfInput && (input_over || due.at < owed)))
        count(result, due.at, batch);
    }
    return batch;
  }

  /// New input pushes results out of a full cache, but the last ones wait for the commit. A job that waits for every
  /// commit has shown that gap in its earlier cycles.
  bool waits_for_last_commit(Time input_end, Time first_result, Interval gap) const {
    return job_.writes == SinkWrites::kAtCommit && first_result + job_.commit_wait * 2 <= input_end &&
           gap.began + 1_s >= input_end && gap.ended <= input_end + job_.commit_wait;
  }

  /// The tasks of a sink commit at about the same time, so the median is that of the time, and not of the pauses.
  void find_usual_gap(const std::vector<ResultBatch>& batches) {
    const Time first_fault = history_.marks().empty() ? Time::never() : history_.marks().front().at;
    Time recovered = history_.marks().empty() ? Time{} : history_.marks().back().at;
    for (const faults::Recovery& recovery : job_.recoveries) recovered = std::max(recovered, recovery.ended);
    std::vector<Duration> pauses;
    for (const auto& [batch, next] : std::views::pairwise(batches))
      if (!next.censored && (next.readable < first_fault || batch.readable >= recovered))
        pauses.push_back(next.readable - batch.readable);
    std::ranges::sort(pauses);
    Duration rest = std::ranges::fold_left(pauses, 0_s, std::plus()) / 2;
    const auto median = ranges::find_if(pauses, [&](Duration pause) { return (rest -= pause) <= 0_s; });
    if (median != pauses.end()) evidence_.view.usual_gap = std::max(evidence_.view.usual_gap.value_or(0_s), *median);
  }

  void find_gaps(const ResultClock& clock, const std::string& sink, const std::vector<ResultBatch>& batches) {
    // The oldest result that is still to come after each batch is the one that a gap before that batch holds up.
    std::vector<const ResultBatch*> waiting(batches.size());
    for (size_t i = batches.size(); i-- > 0;)
      waiting[i] = i + 1 < batches.size() && waiting[i + 1]->due < batches[i].due ? waiting[i + 1] : &batches[i];
    Time start = last_before_start_.value_or(waiting.front()->due);
    if (!abandoned_.empty()) start = std::min(start, abandoned_.front().arrival + clock.longest_window());
    faults::GapMeter all(sink);
    faults::GapMeter open(sink);
    all.begin_at(start);
    const ResultBatch* oldest = nullptr;
    const ResultBatch* oldest_missing = nullptr;
    for (size_t i = 0; i < batches.size(); ++i) {
      const ResultBatch& batch = batches[i];
      if (!batch.censored) {
        if (waits_for_last_commit(clock.input_end(), batches.front().readable, {all.since(), batch.readable}))
          all.begin_at(batch.readable);
        fault_gaps_.add({all.since(), batch.readable}, false);
        if (all.add(batch.readable)) oldest = waiting[i];
        continue;
      }
      fault_gaps_.add({all.since(), batch.readable}, true);
      open.begin_at(all.since());
      if (all.add_missing(batch.readable)) oldest = &batch;
      if (open.add_missing(batch.readable)) oldest_missing = &batch;
    }
    if (oldest != nullptr && all.longest().length > evidence_.view.longest_gap.length)
      evidence_.view.longest_gap = explained(clock, all.longest(), *oldest);
    if (oldest_missing != nullptr && open.longest().length > (evidence_.open_gap ? evidence_.open_gap->length : 0_s))
      evidence_.open_gap = explained(clock, open.longest(), *oldest_missing);
  }

  faults::OutputGap explained(const ResultClock& clock, faults::OutputGap gap, const ResultBatch& oldest) const {
    const Time end = gap.began + gap.length;
    if (abandoned_wait(gap.began, end) * 2 > gap.length) {
      gap.cause = "input waited in its producer until it timed out";
      return gap;
    }
    const Time from = std::clamp(oldest.due, gap.began, end);
    gap.cause = cause_of(clock, oldest.oldest, from, end);
    if (waits_for_end(clock, oldest.oldest)) return gap;
    const Duration idle = from - gap.began;
    const std::string stall = gap.cause.empty() ? "" : "; " + gap.cause;
    if (idle > clock.longest_window() + job_.commit_wait)
      gap.cause = fmt::format("the input produced {} for {}{}",
                              has_dead_letters(gap.began, from) ? "dead letters but no result" : "no result",
                              for_people(idle), stall);
    else if (!stall.empty() && clock.longest_window() > 0_s && idle * 5 > gap.length)
      gap.cause = fmt::format("the next window ended after {}{}", for_people(idle), stall);
    return gap;
  }

  bool has_dead_letters(Time from, Time until) const {
    const faults::History& outline = history_.outline();
    for (size_t i = 0; i < outline.size(); ++i)
      if (const Event& event = outline[i]; engine::kind_of(event) == engine::EventKind::kRecordFailed &&
                                           event.phase == engine::events::RecordFailed::kDeadLetter &&
                                           event.at >= from && event.at <= until)
        return true;
    return false;
  }

  void find_slowest(const ResultClock& clock, const std::vector<ResultBatch>& batches) {
    faults::OutputLatency& latency = evidence_.view.latency;
    const auto rank = [](const ResultBatch& batch) { return std::pair(batch.censored, batch.readable - batch.due); };
    for (const ResultBatch& batch : batches) latency.max = std::max(latency.max, batch.readable - batch.due);
    const ResultBatch& slowest = *std::ranges::max_element(batches, {}, rank);
    if (rank(slowest) <= slowest_) return;
    slowest_ = rank(slowest);
    latency.cause = cause_of(clock, slowest.oldest, slowest.due, slowest.readable);
  }

  bool waits_for_end(const ResultClock& clock, const Record& result) const {
    return !job_.finished && clock.due(result).release == ResultClock::Release::kEndOfInput;
  }

  std::string cause_of(const ResultClock& clock, const Record& result, Time from, Time until) const {
    if (waits_for_end(clock, result)) return "the job never finished its input, so its last windows stayed open";
    return job_.cause({from, until, clock.last_input(result), clock.out_of_order()});
  }

  const Deployment& deployment_;
  const faults::History& history_;
  JobCourse job_;
  Time until_;
  std::optional<Interval> usual_cycles_ = usual_cycles();
  OutputLag lag_{until_};
  faults::FaultGapMeter fault_gaps_{history_.marks(), job_.recoveries};
  Time started_;                                     // when the job first ran, unless a fault came before that
  std::optional<oracle::ReferenceOutput> expected_;  // only if results may be missing
  faults::LatencyHistogram latencies_;               // of every `stride_`th result
  faults::LatencyHistogram usual_latencies_;         // of those outside the recoveries, if input was omitted
  std::vector<AbandonedInput> abandoned_;            // of the sink that is being measured
  std::optional<Time> last_before_start_;            // its last output in a warm-up; negative
  Duration quickest_;                                // its least latency
  uint64_t weight_ = 1;                              // that of its results in the quantiles
  uint64_t stride_ = 1;
  uint64_t to_skip_ = 0;
  std::pair<bool, Duration> slowest_;  // whether censored, and how long
  harness::ConsumerEvidence evidence_;
};

}  // namespace

harness::ConsumerEvidence measure_consumer(const Deployment& deployment, const faults::History& history,
                                           const JobCourse& job, Time until) {
  harness::ConsumerEvidence evidence = ConsumerMeter(deployment, history, job, until).measure();
  const harness::Scenario& scenario = *deployment.scenario;
  evidence.gap_limit = expected_output(scenario).output_gap;
  evidence.latency_limits = expected_output(scenario).latency;
  return evidence;
}

}  // namespace wavetank::adapter
