// The fault and the decisive step stand between the log lines, so that the reader sees what came before and after.
#include "reports/page/moment_section.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/ranges.h"

namespace wavetank::reports {
namespace {

constexpr Duration kReachOfMoment = 2_s;
constexpr size_t kLinesOfNode = 6;
constexpr size_t kNodesOfMoment = 3;

struct MomentLine {
  Duration at;
  std::string node;
  std::string text;
  bool is_logged = true;  ///< false: Wavetank describes an event
};

/// The decisive steps, and the start of the last fault before the cause's steps end.
std::vector<MomentLine> events_of_moment(const harness::RunResult& run, const harness::FailureCause& cause) {
  const faults::LedgerEntry* last = nullptr;
  for (const faults::LedgerEntry& fault : run.ledger) {
    const bool is_in_time = cause.steps.empty() || fault.start <= cause.steps.back().at;
    if (fault.touched > 0 && is_in_time && (last == nullptr || fault.start > last->start)) last = &fault;
  }
  std::vector<MomentLine> events;
  if (last != nullptr) {
    // This place does not show the fault's trigger.
    const bool names_target = !last->what.empty() && !last->at_trigger;
    events.push_back({last->start - Time{}, "fault", last->kind + (names_target ? ": " + last->what : ""), false});
  }
  for (const harness::DiagramStep& step : cause.steps)
    if (step.decisive) events.push_back({step.at - Time{}, step.from, step.text, false});
  return events;
}

/// Those that are nearest to one of the `times`, in their own order. `with_last` adds the last line, which often
/// says why a program is stuck.
std::vector<MomentLine> nearest_log_lines(const harness::ProcessLog& log, const std::vector<Duration>& times,
                                          bool with_last) {
  std::vector<std::pair<Duration, size_t>> near;
  for (size_t i = 0; i < log.lines.size(); ++i) {
    Duration distance = kReachOfMoment;
    for (const Duration time : times)
      distance = std::min(distance, std::max(log.lines[i].at - time, time - log.lines[i].at));
    if (distance < kReachOfMoment && !log.lines[i].text.empty()) near.emplace_back(distance, i);
  }
  ranges::stable_sort(near);
  near.resize(std::min(near.size(), kLinesOfNode));
  if (const size_t last = log.lines.size() - 1; with_last && !log.lines.empty() && log.lines[last].at > 0_s &&
                                                ranges::count(near, last, &std::pair<Duration, size_t>::second) == 0)
    near.emplace_back(0_s, last);
  ranges::stable_sort(near, {}, &std::pair<Duration, size_t>::second);
  std::vector<MomentLine> lines;
  lines.reserve(near.size());
  for (const auto& [distance, i] : near) lines.push_back({log.lines[i].at, log.node, log.lines[i].text});
  return lines;
}

/// The node of the cause comes first, and then those of its diagram. Kafka's own logs are long, and explain little.
std::vector<const harness::ProcessLog*> logs_by_relevance(const harness::RealRun& real,
                                                          const harness::FailureCause& cause) {
  std::vector<const harness::ProcessLog*> logs;
  for (const harness::ProcessLog& log : real.logs)
    if (!log.node.starts_with("broker-") && !log.node.starts_with("controller-")) logs.push_back(&log);
  ranges::stable_sort(logs, {}, [&](const harness::ProcessLog* log) {
    const auto takes_part = [&](const auto& step) { return step.from == log->node || step.to == log->node; };
    return std::pair(log->node != cause.node, ranges::none_of(cause.steps, takes_part));
  });
  return logs;
}

}  // namespace

void write_moment(Html& html, const harness::RunResult& run, const harness::FailureCause& cause) {
  std::vector<MomentLine> lines = events_of_moment(run, cause);
  if (!run.real || lines.empty()) return;
  std::vector<Duration> times;
  times.reserve(lines.size() + cause.steps.size());
  for (const MomentLine& event : lines) times.push_back(event.at);
  for (const harness::DiagramStep& step : cause.steps) times.push_back(step.at - Time{});
  size_t nodes = 0;
  for (const harness::ProcessLog* log : logs_by_relevance(*run.real, cause)) {
    const std::vector<MomentLine> own = nearest_log_lines(*log, times, run.outcome == harness::Outcome::kNotConverged);
    lines.insert(lines.end(), own.begin(), own.end());
    if (!own.empty() && ++nodes == kNodesOfMoment) break;
  }
  if (nodes == 0) {
    html.element("p", {{"class", "setting"}},
                 fmt::format("The record has no log line within {} s of this moment.", kReachOfMoment / 1_s));
    return;
  }
  ranges::stable_sort(lines, {}, &MomentLine::at);
  size_t width = 0;
  for (const MomentLine& line : lines) width = std::max(width, line.node.size());
  html.element("p", {{"class", "setting"}}, "The log lines nearest to this moment:");
  const Element pre(html, "pre", {{"class", "log-excerpt"}, {"tabindex", "0"}});
  for (const MomentLine& line : lines)
    html.element(line.is_logged ? "span" : "strong",
                 fmt::format("{} {:>10}  {:<{}}  {}\n", line.is_logged ? ' ' : '>', to_string(Time{} + line.at, 3),
                             line.node, width, line.text));
}

}  // namespace wavetank::reports
