// The report on one run: what was done to the engine, what stayed true, how it recovered.
#include <algorithm>
#include <string>
#include <vector>

#include "reports/changes.h"
#include "reports/ink.h"
#include "reports/late_records.h"
#include "reports/recovery_bar.h"
#include "reports/shrunk_text.h"
#include "reports/terminal.h"
#include "reports/verdict.h"
#include "reports/words.h"
#include "scenarios/result.h"

namespace wavetank::reports {
namespace {

struct TimelineText {
  std::string title;
  std::string lines;  ///< "" when the run has no timeline
};

constexpr size_t kMostLines = 20;
/// So few checkpoint steps in a row take no more room than the line that stands for them is worth.
constexpr size_t kFewSteps = 2;

bool is_routine(const std::string& line) {
  return line.find(" checkpoint.triggered ") != line.npos || line.find(" checkpoint.completed ") != line.npos;
}

/// A line, and how many steps it stands for.
struct ShownSteps {
  std::string line;
  size_t steps = 1;
};

std::vector<std::string> shortened(const std::vector<std::string>& timeline) {
  std::vector<ShownSteps> shown;
  for (size_t i = 0; i < timeline.size();) {
    size_t end = i;
    while (end < timeline.size() && is_routine(timeline[end])) ++end;
    if (end - i > kFewSteps)
      shown.push_back({fmt::format("… {} steps of checkpoints …", end - i), end - i});
    else
      for (size_t step = i; step < end; ++step) shown.push_back({timeline[step]});
    if (end < timeline.size()) shown.push_back({timeline[end]});
    i = end + 1;
  }
  std::vector<std::string> lines;
  size_t first = 0;
  if (shown.size() > kMostLines) {
    // The line that says so takes the place of one.
    size_t left_out = 0;
    while (shown.size() - first > kMostLines - 1) left_out += shown[first++].steps;
    lines.push_back(fmt::format("… {} before …", counted(left_out, "step")));
  }
  for (; first < shown.size(); ++first) lines.push_back(shown[first].line);
  return lines;
}

/// `all`: every step. Otherwise checkpoints that follow each other without anything between them become one line, and
/// of the rest the end is shown; the title then says how to see all. Lines are indented by `depth`.
TimelineText timeline_text(const scenarios::RunResult& run, bool all, size_t depth) {
  const std::vector<std::string> lines = all ? run.timeline : shortened(run.timeline);
  TimelineText text{.title = "Timeline"};
  if (lines.size() < run.timeline.size())
    text.title += fmt::format(", shortened; --timeline shows all {}", counted(run.timeline.size(), "step"));
  for (const std::string& line : lines) text.lines += fmt::format("{:{}}{}\n", "", depth, printable(line));
  return text;
}

using scenarios::Outcome;
using scenarios::RunResult;

constexpr uint32_t kBarCells = 40;
constexpr size_t kWitnesses = 5;

std::string seconds(Time time) {
  return time == Time::never() ? "–" : to_string(time, 3);  // as timelines have it
}

std::string indented(std::string_view text, size_t depth) {
  std::string lines = std::string(depth, ' ');
  for (const char c : text) {
    lines += c;
    if (c == '\n') lines.append(depth, ' ');
  }
  return lines;
}

/// How a failing run ended.
std::string outcome_word(const RunResult& run) {
  switch (run.outcome) {
    case Outcome::kCrashed:
      return "CRASHED";
    case Outcome::kTooSlow:
      return "TOO SLOW";
    case Outcome::kNondeterministic:
      return "NOT DETERMINISTIC";
    case Outcome::kViolated:
      return "FAILED";
    case Outcome::kNotConverged:
      return "DID NOT CONVERGE";
    case Outcome::kHeld:
      return "HELD";
  }
  return "?";
}

/// The verdict on a suite of one run, and what of it was expected to go wrong.
std::string verdict_on(const Contents& contents, const RunResult& run, const Ink& ink) {
  const SuiteVerdict verdict = verdict_of(contents);
  std::string text = ink.toned(verdict.tone, verdict.in_capitals());
  if (failing(contents.suite, run)) return text;
  if (run.outcome == Outcome::kViolated) text += ", violated as expected";
  if (run.outcome == Outcome::kNotConverged) text += ", did not converge, as expected";
  return text;
}

std::string ledger(const RunResult& run, const Ink& ink) {
  if (run.ledger.empty()) return "  no faults\n";
  size_t id_width = 0;
  size_t kind_width = 0;
  for (const faults::LedgerEntry& entry : run.ledger) {
    id_width = std::max(id_width, entry.id.size());
    kind_width = std::max(kind_width, entry.kind.size());
  }
  std::string text;
  for (const faults::LedgerEntry& entry : run.ledger) {
    text += fmt::format("  {:<{}}  {:<{}}  ", entry.id, id_width, entry.kind, kind_width);
    if (!entry.started) {
      text += ink.doubt("never started") + (entry.what.empty() ? "" : ": " + printable(entry.what)) + "\n";
      continue;
    }
    const std::string until = entry.end == Time::never() ? "to the end" : "– " + seconds(entry.end);
    text += fmt::format("{:>10} {:<12}  ", seconds(entry.start), until);
    text += entry.touched == 0 ? ink.doubt("touched nothing") : printable(entry.what);
    text += "\n";
  }
  return text;
}

std::string witnesses(const faults::Finding& finding, size_t depth) {
  std::string text;
  const size_t shown = std::min(finding.witnesses.size(), kWitnesses);
  for (size_t i = 0; i < shown; ++i) text += fmt::format("{:{}}- {}\n", "", depth, printable(finding.witnesses[i]));
  const uint64_t all = std::max<uint64_t>(finding.violations, finding.witnesses.size());
  if (shown > 0 && all > shown) text += fmt::format("{:{}}  and {} more\n", "", depth, grouped(all - shown));
  return text;
}

std::string findings(const RunResult& run, const Ink& ink) {
  size_t width = 0;
  for (const faults::Finding& finding : run.findings) width = std::max(width, finding.invariant.size());
  std::string text;
  for (const faults::Finding& finding : run.findings) {
    text += fmt::format("  {} {:<{}}  {}\n", ink.mark(finding.verdict), finding.invariant, width, finding.sentence);
    std::string summary = printable(finding.summary);
    if (summary.empty() && finding.verdict == faults::Verdict::kNotExercised) summary = "not exercised";
    if (!summary.empty()) text += fmt::format("    {:{}}  {}\n", "", width, ink.faint(summary));
    if (finding.verdict == faults::Verdict::kViolated) text += witnesses(finding, width + 6);
  }
  return text;
}

std::string blame(const faults::Episode& episode) {
  std::string text;
  for (const std::string& fault : episode.faults) text += (text.empty() ? "" : ", ") + fault;
  return text.empty() ? "no fault known" : text;
}

std::string takeovers(const RunResult& run, const Ink& ink) {
  std::string text;
  for (const scenarios::Takeover& each : run.takeovers) {
    const std::string length = for_people(each.total());
    text += fmt::format("  {} at {}: ", each.node, seconds(each.began));
    text += each.censored ? ink.bad(fmt::format("after {} {}", length, printable(each.outcome))) + "\n"
                          : fmt::format("{}, then {}\n    detect {}  elect {}  take over {}\n", ink.strong(length),
                                        printable(each.outcome), for_people(each.detect), for_people(each.elect),
                                        for_people(each.take_over));
    if (each.kept_in_sync > 0_s)
      text += fmt::format("    where it followed, writes waited until it was out of sync: {}\n",
                          for_people(each.kept_in_sync));
  }
  return text;
}

std::string recoveries(const RunResult& run, const Ink& ink) {
  Duration longest;
  for (const faults::Episode& episode : run.episodes) longest = std::max(longest, episode.total());
  std::string text;
  for (const faults::Episode& episode : run.episodes) {
    std::string fate = for_people(episode.total());
    if (episode.censored) fate = ink.bad(fmt::format("not recovered after {}", fate));
    const std::string attempts = episode.disturbance ? "no restart" : counted(episode.attempts, "restart");
    text += fmt::format("  {} at {}: {}, {}\n", blame(episode), seconds(episode.began), ink.strong(fate), attempts);
    const std::vector<RecoveryPart> parts = parts_of(run, episode);
    text += fmt::format("    {}\n", recovery_bar(parts, longest, kBarCells));
    const std::string figures = recovery_figures(parts);
    if (!figures.empty()) text += fmt::format("    {}\n", figures);
  }
  return text;
}

std::string totals(const RunResult& run) {
  const scenarios::RunCounts& counts = run.counts;
  const std::string out =
      counts.unread ? "and the log could not be read back"
                    : fmt::format("{} out, {} late", grouped(counts.output_records), grouped(counts.late_records));
  std::string text = fmt::format("  records      {} in, {}\n", grouped(counts.input_records), out);
  text += fmt::format("  checkpoints  {} completed, {} aborted\n", grouped(counts.checkpoints),
                      grouped(counts.aborted_checkpoints));
  text += fmt::format("  restarts     {}\n", grouped(counts.restarts));
  text += fmt::format("  network      {}, {}; {} resent, {} discarded\n", counted(counts.messages, "message"),
                      counted(counts.message_bytes, "byte"), counted(counts.frames_resent, "frame"),
                      grouped(counts.frames_discarded));
  text += fmt::format("  time         {} virtual, {} real, {}\n", for_people(run.virtual_time),
                      for_people(run.wall_time), counted(counts.wakeups, "wake-up"));
  return text;
}

std::string story(const RunResult& run, size_t depth) {
  std::string text;
  for (const std::string& line : run.story) {
    // A step begins with its time; a record's headline does not.
    const bool step = !line.empty() && line.front() >= '0' && line.front() <= '9';
    text += fmt::format("{:{}}{}\n", "", depth + (step ? 2 : 0), printable(line));
  }
  return text;
}

}  // namespace

std::string render_run(const Contents& contents, const TerminalOptions& options) {
  const Ink ink(options.color);
  const scenarios::SuiteResult& suite = contents.suite;
  const RunResult& run = suite.runs.front();
  const scenarios::ScenarioResult* scenario = scenario_of(suite, run);
  const bool fails = failing(suite, run);
  std::string text =
      fmt::format("{}, seed {}: {}\n", ink.strong(run.scenario), run.seed, verdict_on(contents, run, ink));
  if (scenario && !scenario->summary.empty()) text += fmt::format("{}\n", scenario->summary);
  if (!run.trouble.empty()) text += "\n" + indented(printable(run.trouble), 2) + "\n";
  if (!scenarios::has_no_result(run.outcome)) {
    text += fmt::format("\n{}\n{}", ink.strong("What went wrong"), ledger(run, ink));
    if (!run.findings.empty()) text += fmt::format("\n{}\n{}", ink.strong("What must stay true"), findings(run, ink));
    if (!run.takeovers.empty()) text += fmt::format("\n{}\n{}", ink.strong("Takeover"), takeovers(run, ink));
    if (!run.episodes.empty()) text += fmt::format("\n{}\n{}", ink.strong("Recovery"), recoveries(run, ink));
    text += fmt::format("\n{}\n{}", ink.strong("Totals"), totals(run));
    text += fmt::format("  digest       {}\n", to_string(run.digest));
  }
  if (!run.story.empty()) text += fmt::format("\n{}\n{}", ink.strong("What became of the records"), story(run, 2));
  if (const auto [title, lines] = timeline_text(run, options.all_timeline, 2);
      (fails || options.all_timeline) && !lines.empty())
    text += fmt::format("\n{}\n{}", ink.strong(title), lines);
  if (scenario && !scenario->reasons.empty()) {
    text += fmt::format("\n{}\n", ink.strong(scenario->failed_over_suite ? "Why it failed" : "What is left open"));
    for (const std::string& reason : scenario->reasons) text += fmt::format("  {}\n", reason);
  }
  if (fails) text += fmt::format("\nSee it again: {}\n", reproduce_command(run, suite.settings));
  if (!run.reproducer.empty()) text += fmt::format("Reproducer:   {}\n", run.reproducer);
  text += shrunk_lines(run, 0, ink) + options.remark + changes_text(contents, options);
  for (const std::string& change : changes_of(contents)) text += change + "\n";
  // Last, where a terminal stands still.
  if (most_late(suite)) text += "\n" + ink.doubt(late_advice(run)) + "\n";
  return text;
}

std::string render_failure(const RunResult& run, const std::vector<std::string>& settings,
                           const TerminalOptions& options) {
  const Ink ink(options.color);
  std::string text =
      fmt::format("{} {}, seed {}: {}\n", ink.bad("✗"), ink.strong(run.scenario), run.seed, ink.bad(outcome_word(run)));
  if (!run.trouble.empty()) text += indented(printable(run.trouble), 4) + "\n";
  for (const faults::Finding& finding : run.findings) {
    if (finding.verdict != faults::Verdict::kViolated) continue;
    text += fmt::format("    {}: {}\n", ink.strong(finding.invariant), printable(finding.summary));
    text += fmt::format("    {}\n", ink.faint(finding.sentence));
    text += witnesses(finding, 6);
  }
  if (!run.story.empty()) text += fmt::format("    What became of the records\n{}", story(run, 6));
  if (const auto [title, lines] = timeline_text(run, options.all_timeline, 6); !lines.empty())
    text += fmt::format("    {}\n{}", title, lines);
  text += fmt::format("    See it again: {}\n", reproduce_command(run, settings));
  if (!run.reproducer.empty()) text += fmt::format("    Reproducer:   {}\n", run.reproducer);
  return text + shrunk_lines(run, 4, ink);
}

std::string render_failure_line(const RunResult& run, const TerminalOptions& options) {
  const Ink ink(options.color);
  return fmt::format("{} {}, seed {}: {}\n", ink.bad("✗"), ink.strong(run.scenario), run.seed,
                     printable(headline(run)));
}

}  // namespace wavetank::reports
