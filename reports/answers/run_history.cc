// The lists of faults, failovers, recoveries and events.
#include "reports/answers/run_history.h"

#include <fmt/format.h>

#include <map>
#include <span>
#include <vector>

#include "base/counted.h"
#include "base/ranges.h"
#include "reports/answers/recovery_bar.h"
#include "reports/figures/run_counts.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using doc::Tone;
using harness::LineFact;
using harness::RunResult;
using harness::ToldLine;

constexpr size_t kBriefEntries = 10;
constexpr uint32_t kBarCells = 40;
constexpr size_t kTimelineLines = 20;
constexpr size_t kStoryLinesOfPage = 60;
/// Up to so many routine events in a row are shown, since a line in their place would save nothing.
constexpr size_t kFewSteps = 2;

/// With milliseconds, as in timelines.
std::string moment(Time time) { return time == Time::never() ? "–" : to_string(time, 3); }

doc::Block left_out(size_t all) {
  return doc::paragraph(
      all > kBriefEntries ? doc::text("… and {} more (--verbose lists all)", doc::count(all - kBriefEntries)) : "",
      doc::kBrief);
}

/// A block for each of `all`. The brief view has the longest ones, and first those that never ended.
template <class Timed, class Describe>
doc::Blocks longest_entries(const std::vector<Timed>& all, Describe&& describe) {
  doc::Blocks blocks;
  std::vector<size_t> order;
  for (const Timed& one : all) {
    order.push_back(blocks.size());
    blocks.emplace_back(describe(one));
  }
  ranges::stable_sort(order, std::greater(), [&](size_t i) { return std::pair(all[i].censored, all[i].total()); });
  for (size_t rank = kBriefEntries; rank < order.size(); ++rank) blocks[order[rank]].shown = doc::kDetail;
  blocks.push_back(left_out(all.size()));
  return blocks;
}

doc::Finding failover_finding(const harness::Takeover& takeover) {
  const doc::Text outcome = doc::text("after {}, {}", doc::strong(takeover.total()), doc::prose(takeover.outcome));
  doc::Finding finding{.text = doc::text("{} lost at {}: {}", takeover.node, moment(takeover.began),
                                         takeover.censored ? doc::toned(Tone::kBad, outcome) : outcome)};
  if (!takeover.censored)
    finding.details.push_back(doc::paragraph(
        doc::text("detect {}  elect {}  take over {}", takeover.detect, takeover.elect, takeover.take_over)));
  if (takeover.kept_in_sync > 0_s)
    finding.details.push_back(doc::paragraph(
        doc::text("writes to the partitions that it followed waited {} for it to leave the in-sync replicas",
                  takeover.kept_in_sync)));
  return finding;
}

doc::Text recovery_outcome(const RunResult& run, const faults::Recovery& episode) {
  doc::Text text = doc::strong(episode.total()) + (episode.outlasted_input ? " (projected)" : "");
  if (episode.censored)
    text =
        doc::toned(Tone::kBad, doc::text("not recovered after {}{}", episode.total(),
                                         episode.outlasted_input ? " (caught up only because the input ended)" : ""));
  if (const uint64_t restarts = restarts_during(run, episode); restarts > 0)
    return text + ", " + doc::count(restarts, "restart");
  return text + (run.counts.of_records && !run.real ? ", no restart" : "");
}

doc::Finding recovery_finding(const RunResult& run, const faults::Recovery& episode, Duration longest) {
  constexpr size_t kNamedFaults = 3;
  std::string blamed = episode.faults.empty() ? "failure without a fault" : joined(episode.faults);
  if (episode.faults.size() > kNamedFaults) blamed = in_prose(episode.faults, kNamedFaults + 1);
  const std::vector<RecoveryPart> parts = parts_of(run, episode);
  return {
      .text = doc::text("{} at {}: {}", blamed, moment(episode.began), recovery_outcome(run, episode)),
      .details = {doc::paragraph(recovery_bar(parts, longest, kBarCells)), doc::paragraph(recovery_figures(parts))}};
}

/// Checkpoint steps; in a system without checkpoints, the events that would fill the excerpt by themselves.
std::vector<bool> routine_lines(const RunResult& run) {
  std::map<std::string_view, size_t> counts;
  for (const auto& [text, fact] : run.timeline) ++counts[fact.event];
  std::vector<bool> routine;
  for (const auto& [text, fact] : run.timeline)
    routine.push_back(run.counts.of_checkpoints
                          ? fact.event == "checkpoint.triggered" || fact.event == "checkpoint.completed"
                          : fact.kind == LineFact::Kind::kEvent && !fact.event.empty() &&
                                counts[fact.event] > kTimelineLines);
  return routine;
}

/// "checkpoint" if the names of all the events begin with "checkpoint.".
std::string common_subject(std::span<const ToldLine> events) {
  const auto subject = [](const ToldLine& line) { return line.fact.event.substr(0, line.fact.event.find('.')); };
  return ranges::count(events, subject(events[0]), subject) == std::ssize(events) ? subject(events[0]) : "routine";
}

/// A line, and how many events it stands for.
struct ShownSteps {
  std::string line;
  size_t steps = 1;
};

std::vector<std::string> shortened_timeline(const RunResult& run) {
  const std::vector<ToldLine>& timeline = run.timeline;
  const std::vector<bool> routine = routine_lines(run);
  std::vector<ShownSteps> shown;
  for (size_t i = 0; i < timeline.size();) {
    size_t end = i;
    while (end < timeline.size() && routine[end]) ++end;
    if (end - i > kFewSteps)
      shown.push_back(
          {fmt::format("… {} {} events …", end - i, common_subject(std::span(timeline).subspan(i, end - i))), end - i});
    else
      for (size_t step = i; step < end; ++step) shown.push_back({timeline[step].text});
    if (end < timeline.size()) shown.push_back({timeline[end].text});
    i = end + 1;
  }
  std::vector<std::string> lines;
  size_t first = 0;
  if (shown.size() > kTimelineLines) {
    // The line that says so takes the place of one.
    size_t earlier = 0;
    while (shown.size() - first > kTimelineLines - 1) earlier += shown[first++].steps;
    lines.push_back(fmt::format("… {} …", counted(earlier, "earlier event")));
  }
  for (; first < shown.size(); ++first) lines.push_back(shown[first].line);
  return lines;
}

}  // namespace

doc::Section faults_section(const RunResult& run) {
  doc::Table table{"Faults injected in this run", {{"fault"}, {"kind"}, {"from", true}, {"until", true}, {"affected"}}};
  for (const faults::LedgerEntry& entry : run.ledger) {
    std::vector<doc::Text> cells{entry.id, entry.kind, "–", "–",
                                 doc::join({doc::toned(Tone::kDoubt, "never started"), doc::prose(entry.what)}, ": ")};
    if (entry.started)
      cells = {entry.id, entry.kind, moment(entry.start), entry.end == Time::never() ? "the end" : moment(entry.end),
               entry.touched == 0 ? doc::toned(Tone::kDoubt, "had no effect") : doc::prose(entry.what)};
    table.rows.push_back({.cells = cells, .shown = table.rows.size() < kBriefEntries ? doc::kAlways : doc::kDetail});
  }
  return {.title = "Faults", .blocks = {table, left_out(run.ledger.size())}};
}

doc::Section failovers_section(const RunResult& run) {
  return {.title = "Failovers", .blocks = longest_entries(run.takeovers, failover_finding)};
}

doc::Section recoveries_section(const RunResult& run) {
  const Duration longest = harness::longest_recovery(run);
  const auto describe = [&](const faults::Recovery& episode) { return recovery_finding(run, episode, longest); };
  return {.title = "Recoveries", .blocks = longest_entries(run.episodes, describe)};
}

doc::Section story_section(const RunResult& run) {
  std::vector<doc::Finding> stories;
  for (const auto& [text, fact] : run.story) {
    if (stories.empty() || fact.kind == LineFact::Kind::kHeadline || fact.kind == LineFact::Kind::kNote)
      stories.push_back({.text = doc::prose(text)});
    else
      stories.back().details.push_back(doc::note(doc::prose(text)));
  }
  doc::Section section{.title = "History of a wrong result"};
  size_t lines = 0;
  size_t beyond_page = 0;
  for (const doc::Finding& story : stories) {
    beyond_page += lines >= kStoryLinesOfPage;
    section.blocks.emplace_back(story, lines == 0 ? doc::kAlways : beyond_page == 0 ? doc::kDetail : doc::kVerbose);
    lines += 1 + story.details.size();
  }
  if (stories.size() > 1) section.blocks.push_back(doc::note("--verbose shows more.", doc::kBrief));
  if (beyond_page > 0)
    section.blocks.push_back(doc::note(doc::text("… and {} more", doc::count(beyond_page)), doc::kPage));
  return section;
}

doc::Section timeline_section(const RunResult& run, bool whole) {
  const std::vector<std::string> lines = whole ? sentences_of(run.timeline) : shortened_timeline(run);
  std::string title = "Timeline";
  if (lines.size() < run.timeline.size())
    title += fmt::format(" (--timeline shows all {})", counted(run.timeline.size(), "event"));
  return {.title = title, .blocks = {doc::Code{lines, false}}};
}

}  // namespace wavetank::reports
