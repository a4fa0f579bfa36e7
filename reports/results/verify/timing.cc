// Feeding the timeline to the measurement that `verify` shares with simulations and real runs.
#include "reports/results/verify/timing.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/calendar.h"
#include "base/ranges.h"
#include "faults/latency_histogram.h"
#include "faults/output_recovery.h"
#include "faults/output_series.h"
#include "faults/recovery_outage.h"
#include "reports/results/verify/timeline.h"

namespace wavetank::verify {
namespace {

/// Kafka Streams and Flink put the event time or the input's timestamp into CreateTime, which is never later than the
/// input. A producer that stamps the time of writing is later for most records and earlier for almost none.
bool create_time_is_written(const Latencies& latencies) {
  const uint64_t sample = sample_size(latencies);
  return sample > 0 && latencies.negative * 100 <= sample && quantile(latencies, 50) > 0_s;
}

faults::OutputLatency latency_of(const OutputResult& output) {
  faults::LatencyHistogram histogram;
  for (const faults::LatencyBin& bin : output.timeline.latencies) histogram.add(bin.largest, bin.results);
  const Latencies& coarse = output.latencies;
  if (faults::OutputLatency latency = histogram.latency(); latency.results == sample_size(coarse)) return latency;
  return {sample_size(coarse), quantile(coarse, 50), quantile(coarse, 99), coarse.max};
}

Time last_input_of(const Timeline& timeline) {
  Time last;
  for (const Bucket& bucket : timeline.buckets)
    if (bucket.input > 0) last = bucket.start;
  return last;
}

/// The timeline tells only in which bucket the input resumed after a pause, so each assumption gives another gap.
enum class InputResumed : uint8_t { kEarliest, kLatest };

faults::OutputGap longest_output_gap(const OutputResult& output, InputResumed assumption) {
  const Timeline& timeline = output.timeline;
  const bool latest = assumption == InputResumed::kLatest;
  const Duration shortest_pause = latest ? 1_s : std::max(timeline.width * 2, 1_s);
  const bool has_input = last_input_of(timeline) != Time{};
  // If every result has a latency, a bucket without one holds only duplicates.
  const bool all_timed = output.counts.matched > 0 && sample_size(output.latencies) == output.counts.matched;
  faults::GapMeter gaps(output.source.name);
  Time input_resumed = Time::never();
  for (const Bucket& bucket : timeline.buckets) {
    if (bucket.input > 0) input_resumed = std::min(input_resumed, bucket.start + (latest ? timeline.width : 0_s));
    if (bucket.output == 0 || (all_timed && bucket.latency < 0_s)) continue;
    if (gaps.since() != Time::never() && has_input) {
      // A pause of the input is no gap of the output, unless a backlog was waiting.
      Time waiting = input_resumed;
      if (bucket.latency >= 0_s) waiting = std::min(waiting, bucket.last_output - bucket.latency);
      if (waiting > gaps.since() + shortest_pause) gaps.begin_at(std::min(waiting, bucket.first_output));
    }
    gaps.add(bucket.first_output);
    gaps.begin_at(bucket.last_output);
    input_resumed = Time::never();
  }
  if (output.counts.lost_at_end > 0) gaps.add_missing(last_input_of(timeline));
  return gaps.longest();
}

/// The end of a fault is not known, so each can explain what happens until the next.
std::vector<faults::LedgerEntry> ledger_of(std::span<const Time> times) {
  std::vector<faults::LedgerEntry> ledger;
  for (const Time at : times) {
    if (!ledger.empty()) ledger.back().end = std::max(ledger.back().first_effect, at - faults::kRecoveryHold);
    ledger.push_back({.id = to_iso8601(at.ns), .first_effect = at});
  }
  return ledger;
}

/// Results that were lost have no delay, so only the silence shows that outage.
std::vector<faults::Recovery> outages_with_loss(const OutputResult& output, const faults::SinkOutput& sink,
                                                const faults::OutputGap& gap,
                                                std::span<const faults::LedgerEntry> ledger) {
  const Time first_fault = ledger.front().first_effect;
  if (output.counts.lost_at_end > 0 && (gap.censored || sink.buckets.back().last <= ledger.back().first_effect))
    return {faults::unfinished_recovery(ledger, last_input_of(output.timeline))};
  const Time resumed = gap.began + gap.length;
  if (output.counts.lost == 0 || resumed <= first_fault || gap.length <= sink.usual.pause * 2 + faults::kWriteSlack)
    return {};
  return {{.began = std::max(gap.began, first_fault), .ended = resumed}};
}

/// As faults::censor_if_shortened(), whose times count from the start of the input.
void censor_at_input_end(const Timeline& timeline, std::vector<faults::Recovery>& recoveries) {
  const Duration origin = timeline.buckets.front().start - Time{};
  const auto shift = [&](Duration by) {
    for (faults::Recovery& episode : recoveries) {
      episode.began += by;
      episode.ended += by;
    }
  };
  std::vector<faults::ProgressCurve::Point> written;
  int64_t total = 0;
  for (const Bucket& bucket : timeline.buckets)
    if (bucket.output > 0)
      written.push_back({bucket.last_output - origin, total += static_cast<int64_t>(bucket.output)});
  shift(0_s - origin);
  faults::censor_if_shortened(faults::ProgressCurve(std::move(written)),
                              {.input_ended = last_input_of(timeline) + timeline.width - origin}, {}, recoveries);
  shift(origin);
}

faults::OutputSeries series_of(const Timeline& timeline) {
  faults::OutputSeries series;
  for (const Bucket& bucket : timeline.buckets)
    if (bucket.latency >= 0_s && bucket.output > 0)
      series.add({bucket.first_output, bucket.last_output,
                  bucket.least_latency < 0_s ? bucket.latency : bucket.least_latency, bucket.latency});
  return series;
}

/// `sink` without usual noise, and with the peak delay of its calmest part. That part is long enough to have outliers.
faults::SinkOutput at_its_calmest(faults::SinkOutput sink, const Timeline& timeline) {
  constexpr Duration kShortestPart = 16_s;
  TimelineRecorder parts;
  parts.add({std::max(timeline.width, kShortestPart), timeline.buckets});
  const Duration peak = faults::SinkOutput(series_of(parts.timeline()), Time{}).usual.delay.peak;
  sink.usual.delay = {.peak = std::min(peak, sink.usual.delay.peak)};
  return sink;
}

std::vector<faults::Recovery> recoveries_of(const OutputResult& output, const faults::SinkOutput& sink,
                                            const faults::OutputGap& gap, std::span<const Time> times) {
  const std::vector<faults::LedgerEntry> ledger = ledger_of(times);
  std::vector<faults::Recovery> recoveries;
  for (faults::Recovery& episode :
       faults::output_recoveries({&sink, 1}, ledger, outages_with_loss(output, sink, gap, ledger))) {
    const bool unrelated = !recoveries.empty() && !episode.censored && recoveries.back().faults == episode.faults &&
                           episode.began - recoveries.back().ended > faults::kFaultReach;
    if (!unrelated && !episode.faults.empty()) recoveries.push_back(std::move(episode));
  }
  censor_at_input_end(output.timeline, recoveries);
  // `disturbance` would claim that the job did not restart.
  for (faults::Recovery& episode : recoveries) episode.disturbance = false, episode.phases = {};
  for (const faults::LedgerEntry& fault : ledger)
    if (ranges::none_of(recoveries, [&](const auto& one) { return ranges::count(one.faults, fault.id) != 0; }))
      recoveries.push_back({{fault.id}, fault.first_effect, fault.first_effect, false, true});
  ranges::stable_sort(recoveries, {}, &faults::Recovery::began);
  return recoveries;
}

void add_recoveries(const Verification& verification, const OutputResult& output, const faults::OutputGap& gap,
                    OutputTiming& timing) {
  if (verification.faults.empty()) return;
  if (ranges::none_of(output.timeline.buckets, [&](const Bucket& bucket) {
        return bucket.latency >= 0_s && bucket.last_output <= verification.faults.front();
      })) {
    timing.remarks.emplace_back("Recovery time was not measured: no latency is known from before the first fault.");
    return;
  }
  const Time end = time_span(verification).value_or(std::pair<Time, Time>()).second;
  std::vector<Time> times;
  for (const Time fault : verification.faults) {
    if (fault < end)
      times.push_back(fault);
    else
      timing.remarks.push_back(fmt::format("The data ends before the fault at {}.", to_iso8601(fault.ns)));
  }
  if (times.empty()) return;
  const faults::SinkOutput sink(series_of(output.timeline), times.front());
  timing.recoveries = recoveries_of(output, sink, gap, times);
  const faults::Recovery longest = longest_recovery(timing.recoveries);
  if (const Duration error = timing.resolution_error;
      longest.total() > 0_s && error > std::max(1_s, longest.total() / 10))
    timing.remarks.push_back(fmt::format(
        "The recovery time may be up to {} too long, because the data covers a long time. --from refines it.",
        for_people(std::min(error, longest.total()))));
  // An outage of an earlier test is taken for the job's usual behaviour, and so hides a recovery of the same length.
  const faults::Recovery strict =
      longest_recovery(recoveries_of(output, at_its_calmest(sink, output.timeline), gap, times));
  if (longest.censored || (!strict.censored && strict.total() <= longest.total())) return;
  timing.discounted_recovery = strict;
  if (strict.censored || strict.total() > longest.total() + faults::kRecoveryHold)
    timing.remarks.push_back(
        fmt::format("The recovery time leaves out delays like those before the fault. With them, it is {}{}.",
                    strict.censored ? "more than " : "", for_people(strict.total())));
}

}  // namespace

faults::Recovery longest_recovery(std::span<const faults::Recovery> recoveries) {
  faults::Recovery longest;
  bool censored = false;
  for (const faults::Recovery& episode : recoveries) {
    if (episode.total() > longest.total()) longest = episode;
    censored |= episode.censored;
  }
  longest.censored = censored;
  return longest;
}

OutputTiming timing_of(const Verification& verification, const OutputResult& output) {
  OutputTiming timing;
  const Latencies& latencies = output.latencies;
  const bool assumed = output.clock == OutputClock::kCreateTime && create_time_is_written(latencies) &&
                       verification.method == Method::kId;
  if (output.clock != OutputClock::kWritten && !assumed) return timing;
  if (assumed) timing.remarks.emplace_back("The output's CreateTime was taken as its time of writing.");
  if (sample_size(latencies) + latencies.negative > 0 && latencies.max == 0_s) {
    timing.remarks.emplace_back(
        "No result's time of writing is later than its input, so that field seems to hold the event time.");
    return timing;
  }
  if (latencies.negative > 0)
    timing.remarks.push_back(fmt::format(
        "{} results were written before they were due and have no latency; check the clocks and the time zone.",
        latencies.negative));
  if (output.source.skipped_offsets > 0 || output.source.hidden_commits == HiddenCommits::kTransactions)
    timing.remarks.emplace_back("Times of writing do not include the wait until the transaction is committed.");
  const faults::OutputGap gap = longest_output_gap(output, InputResumed::kEarliest);
  timing.consumer = {gap, latency_of(output)};
  timing.resolution_error = output.timeline.width * 2;
  timing.shortest_gap = longest_output_gap(output, InputResumed::kLatest).length;
  if (gap.length < output.timeline.width) {
    // Gaps within one bucket are not recorded.
    timing.consumer->longest_gap.length = output.timeline.width;
    timing.consumer->longest_gap.cause = "an upper bound: the resolution of the timeline";
  }
  add_recoveries(verification, output, gap, timing);
  return timing;
}

}  // namespace wavetank::verify
