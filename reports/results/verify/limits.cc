// A limit whose figure is unknown is a doubt, and a lower bound meets no limit.
#include "reports/results/verify/limits.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "base/calendar.h"

namespace wavetank::verify {
namespace {

struct TimingFigure {
  std::string_view check;
  std::string_view name;
  std::optional<Duration> limit;
  bool measured = false;
  Duration value;
  bool lower_bound = false;
};

Remark unmeasured_doubt(const TimingFigure& figure, const Verification& verification,
                        const std::optional<faults::ConsumerView>& consumer) {
  const auto because = [&](std::string_view reason, std::vector<Suggestion> suggestions = {}) {
    return Remark{Remark::Kind::kDoubt, fmt::format("unmeasured-{}", figure.check),
                  fmt::format("The {} has a limit but was not measured: {}.", figure.name, reason),
                  std::move(suggestions)};
  };
  if (!consumer)
    return because("the output does not carry its time of writing",
                   {{"If a field has that time", {{OptionId::kWrittenAt}}}});
  if (figure.check == "output-gap") return because("the limit is below the resolution of the timeline");
  if (consumer->latency.results == 0) return because("it is unknown when the results were due");
  if (verification.faults.empty()) return because("the time of the fault is unknown", {{"", {{OptionId::kFaultAt}}}});
  return because("see the caveats");
}

/// The doubt about a figure that meets its limit, if a reader may have waited for a commit. The data cannot bound that
/// wait: an open transaction blocks all later records, and any later gap in the offsets may be its marker.
std::optional<Remark> commit_doubt(const TimingFigure& figure, const SourceSummary& output) {
  const auto because = [&](const std::string& reason) {
    return Remark{Remark::Kind::kDoubt, fmt::format("uncommitted-{}", figure.check),
                  fmt::format("The {} meets its limit only by the times of writing. {}", figure.name, reason)};
  };
  switch (output.hidden_commits) {
    case HiddenCommits::kNone:
      break;
    case HiddenCommits::kTransactions:
      return because(fmt::format(
          "The offsets of {} suggest transactions, and a consumer waits for their commit. To measure that, copy the "
          "topic with a read_committed consumer during the test, and verify the copy.",
          output.name));
    case HiddenCommits::kDump:
      return because(fmt::format(
          "{} is a dump, which does not show whether a consumer waited for the commit of a transaction. Verify the "
          "topic itself (kafka://), or a copy that a read_committed consumer has written during the test.",
          output.name));
    case HiddenCommits::kSink:
      return because(fmt::format(
          "A reader sees a sink's files or rows only after their commit, whose time {} does not record. To measure "
          "that, let a reader log each record and its time of arrival to one file during the test, and verify that "
          "file.",
          output.name));
  }
  return std::nullopt;
}

}  // namespace

LimitVerdicts judge_limits(const Verification& verification, const SourceSummary& output,
                           const std::optional<faults::ConsumerView>& consumer,
                           std::span<const faults::Episode> recoveries) {
  if (verification.shards > 1) return {};
  const Limits& limits = verification.limits;
  TimingFigure recovery{"recovery-time", "recovery time", limits.recovery_time};
  // The faults are ascending, and those after the end of the data are not judged.
  const std::string last_fault = verification.faults.empty() ? "" : to_iso8601(verification.faults.back().ns);
  for (const faults::Episode& episode : recoveries) {
    recovery.measured |= std::ranges::count(episode.faults, last_fault) != 0;
    recovery.value = std::max(recovery.value, episode.total());
    recovery.lower_bound |= episode.censored;
  }
  const faults::ConsumerView view = consumer.value_or(faults::ConsumerView{});
  const faults::OutputGap& gap = view.longest_gap;
  // A gap with a cause is only an upper bound.
  const bool too_coarse = limits.output_gap && !gap.cause.empty() && gap.length > *limits.output_gap;
  const bool sampled = view.latency.results > 0;
  const TimingFigure figures[] = {
      recovery,
      {"output-gap", "output gap", limits.output_gap, consumer && !too_coarse, gap.length, gap.censored},
      {"latency-p50", "median latency", limits.latency_p50, sampled, view.latency.p50},
      {"latency-p99", "p99 latency", limits.latency_p99, sampled, view.latency.p99},
      {"latency-max", "largest latency", limits.latency_max, sampled, view.latency.max}};
  LimitVerdicts verdicts;
  for (const TimingFigure& figure : figures) {
    if (!figure.limit) continue;
    const std::string limit = for_people(*figure.limit);
    Finding& finding = verdicts.findings.emplace_back(
        Finding{std::string(figure.check), fmt::format("The {} is at most {}.", figure.name, limit)});
    if (!figure.measured) {
      finding.summary = "not measured";
      verdicts.doubts.push_back(unmeasured_doubt(figure, verification, consumer));
      continue;
    }
    finding.violations = figure.value > *figure.limit || figure.lower_bound ? 1 : 0;
    finding.verdict = finding.violations > 0 ? Verdict::kViolated : Verdict::kHolds;
    finding.summary =
        fmt::format("{} {}{}, limit {}", figure.name, figure.lower_bound ? "> " : "", for_people(figure.value), limit);
    if (finding.violations > 0) continue;
    if (std::optional<Remark> doubt = commit_doubt(figure, output)) {
      finding.verdict = Verdict::kNotExercised;
      verdicts.doubts.push_back(std::move(*doubt));
    }
  }
  return verdicts;
}

}  // namespace wavetank::verify
