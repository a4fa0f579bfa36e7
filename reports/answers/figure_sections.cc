// A table shows its worst rows, and counts the others.
#include "reports/answers/figure_sections.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/counted.h"
#include "base/ranges.h"
#include "harness/accounting.h"
#include "reports/answers/run_details.h"
#include "reports/answers/shown_run.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/figures/takeover_kinds.h"
#include "reports/figures/worst_run.h"
#include "reports/text/drops.h"
#include "reports/text/scale.h"

namespace wavetank::reports {
namespace {

using doc::Tone;
using harness::RunResult;

constexpr size_t kMostSectionRows = 12;
constexpr size_t kMostWaivers = 5;

doc::Text count_cell(uint64_t count, Tone tone = Tone::kNeutral) {
  return count == 0 ? "–" : doc::toned(tone, doc::count(count));
}

/// `lead`, and the first rows of `table`; nothing without rows.
doc::Blocks worst_rows(const std::string& lead, doc::Table table) {
  const size_t all = table.rows.size();
  if (all == 0) return {};
  table.rows.resize(std::min(all, kMostSectionRows));
  doc::Blocks blocks{doc::note(lead), table};
  if (all > kMostSectionRows)
    blocks.push_back(
        doc::note(doc::text("Not shown: {} more. The worst are listed first.", doc::count(all - kMostSectionRows))));
  return blocks;
}

struct CheckRow {
  const faults::Finding* first;
  CheckCounts counts = {};
  std::vector<std::string> waivers = {};  ///< each reason once
};

std::vector<CheckRow> check_rows(const harness::SuiteResult& suite) {
  std::vector<CheckRow> rows;
  for (const RunResult& run : suite.runs)
    for (const faults::Finding& finding : run.findings) {
      const auto known =
          ranges::find_if(rows, [&](const CheckRow& row) { return row.first->invariant == finding.invariant; });
      CheckRow& row = known != rows.end() ? *known : rows.emplace_back(CheckRow{&finding});
      row.counts.add(finding.verdict);
      for (const faults::Finding::Waiver& waiver : finding.waivers)
        if (ranges::count(row.waivers, waiver.text) == 0) row.waivers.push_back(waiver.text);
    }
  ranges::stable_sort(rows, std::ranges::greater{},
                      [](const CheckRow& row) { return std::pair(row.counts.violated > 0, row.counts.waived > 0); });
  return rows;
}

doc::Text check_description(const CheckRow& row) {
  std::vector<doc::Text> parts{doc::toned(Tone::kQuiet, doc::prose(row.first->sentence))};
  for (size_t i = 0; i < std::min(row.waivers.size(), kMostWaivers); ++i)
    parts.push_back(doc::toned(Tone::kDoubt, doc::prose("Waived: " + row.waivers[i] + ".")));
  if (row.waivers.size() > kMostWaivers)
    parts.push_back(doc::text("And {}.", doc::count(row.waivers.size() - kMostWaivers, "more reason")));
  return doc::join(parts, " ");
}

doc::Text stall_causes(const harness::ConsumerView& view) {
  const std::string& gap = view.longest_gap.cause;
  const std::string& latency = view.latency.cause;
  return doc::join({doc::prose(gap.empty() ? "" : "Cause of the gap: " + gap),
                    doc::prose(latency.empty() || latency == gap ? "" : "Cause of the maximum latency: " + latency)},
                   ". ");
}

}  // namespace

doc::Section checks_section(const harness::SuiteResult& suite) {
  doc::Table table{
      "Number of runs by check and result",
      {{"check"}, {"meaning"}, {"held", true}, {"violated", true}, {"waived", true}, {"not exercised", true}}};
  CheckCounts checks;
  for (const CheckRow& row : check_rows(suite)) {
    const CheckCounts& runs = row.counts;
    table.rows.push_back(
        {{row.first->invariant, check_description(row), count_cell(runs.held), count_cell(runs.violated, Tone::kBad),
          count_cell(runs.waived), count_cell(runs.not_exercised)}});
    checks.violated += runs.violated > 0;
    checks.waived += runs.waived > 0;
  }
  std::vector<std::string> caveats;
  for (const harness::ScenarioResult& scenario : suite.scenarios)
    for (const harness::Caveat& caveat : scenario.caveats)
      if (ranges::count(caveats, caveat.text) == 0) caveats.push_back(caveat.text);
  return {.id = "checks",
          .title = "Checks and caveats",
          .blocks = {table, doc::Section{.title = "Caveats", .blocks = {sentence_list(caveats)}}},
          .closed = true,
          .hint = fmt::format("{}: {} violated and {} waived in at least one run", counted(table.rows.size(), "check"),
                              checks.violated, checks.waived)};
}

doc::Section consumer_section(const harness::SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  doc::Table table{"Output gap and end-to-end latency by scenario",
                   {{"scenario"},
                    {"output gap", true},
                    {"latency p50", true},
                    {"latency p99", true},
                    {"latency max", true},
                    {"cause"}}};
  for (const ScenarioFigures& one : all) {
    const RunResult* const run = headline_run(suite, one);
    const ScenarioFigures shown = shown_figures(suite, one);
    if (run == nullptr || !run->consumer || shown.find("output_gap") == nullptr) continue;
    std::vector<doc::Text> cells{one.scenario->name};
    for (const char* key : {"output_gap", "latency_p50", "latency_p99", "latency_max"})
      cells.push_back(doc::toned(tone_named(shown.find(key)->tone()), shown.find(key)->text));
    cells.push_back(stall_causes(*run->consumer));
    table.rows.push_back({cells});
  }
  return {.id = "consumer",
          .title = "Output gap and latency",
          .blocks = worst_rows("What a consumer of the committed output sees. Latency includes waiting for watermarks "
                               "and commits. The figures are those of the run that is shown above.",
                               table),
          .closed = true};
}

doc::Section takeovers_section(const harness::SuiteResult& suite) {
  // The faults of a search differ from run to run.
  if (suite.exploration || suite.sweep) return {};
  doc::Table table{"Failovers by role",
                   {{"lost leader"},
                    {"count", true},
                    {"detect", true},
                    {"elect", true},
                    {"take over", true},
                    {"median", true},
                    {"longest", true},
                    {"outcome of the longest"}}};
  const auto phase = [](Duration length) { return length == 0_s ? doc::Text("–") : length; };
  const auto total = [](const harness::Takeover& takeover) {
    return doc::toned(takeover.censored ? Tone::kBad : Tone::kNeutral, length_of(takeover));
  };
  for (const TakeoverKind& kind : takeover_kinds(suite)) {
    const harness::Takeover& typical = kind.typical();
    table.rows.push_back(
        {{doc::join({suite.scenarios.size() > 1 ? kind.scenario : "", kind.role()}, ": "), doc::count(kind.all.size()),
          phase(typical.detect), phase(typical.elect), phase(typical.take_over), total(typical), total(kind.longest()),
          doc::prose(kind.longest().outcome)}});
  }
  return {.id = "takeovers",
          .title = "Leader failover",
          .blocks = worst_rows("The time from the loss of a leader until a new leader is serving. Phases are shown for "
                               "the median failover.",
                               table),
          .closed = true};
}

doc::Section scale_section(const harness::SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  std::map<std::string, const harness::ScaleReport*> scales;
  for (const ScenarioFigures& one : all)
    if (const RunResult* const run = headline_run(suite, one); run != nullptr && run->scale)
      scales.emplace(run->scenario, &*run->scale);
  doc::Section section{
      .id = "scale", .title = "Scale", .closed = true, .hint = "how the simulation stands for the real job"};
  for (const auto& [name, scale] : scales) {
    doc::Table table{"Asked and reached figures of " + name, {{"figure"}, {"asked"}, {"reached"}}};
    for (const harness::ReachedFigure& figure : scale->figures)
      table.rows.push_back({{figure.name, figure.asked.empty() ? "–" : figure.asked, figure.reached}});
    doc::Blocks blocks{doc::paragraph(doc::prose(scale_sentences(*scale))), table};
    doc::append(blocks, sentence_blocks(scale->notes));
    section.blocks.emplace_back(doc::Section{.title = suite.scenarios.size() > 1 ? name : "", .blocks = blocks});
  }
  return section;
}

doc::Section accounting_section(const harness::SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  using harness::AccountedCount;
  std::vector<std::pair<const ScenarioFigures*, const RunResult*>> runs;
  Accounting sum;
  for (const ScenarioFigures& one : all)
    if (const RunResult* const run = headline_run(suite, one); run != nullptr && run->accounting) {
      runs.emplace_back(&one, run);
      harness::add_accounting(accounting_of(*run), sum);
    }
  if (sum.input == 0) return {};
  doc::Table table{"Input by outcome", {{"scenario"}, {"input", true}}};
  std::vector<const AccountedCount*> counts;
  for (const AccountedCount& each : harness::accounted_counts()) {
    if (sum.*each.count == 0 && each.count != &Accounting::delivered) continue;
    counts.push_back(&each);
    table.columns.push_back({std::string(each.label), true});
  }
  for (const auto& [one, run] : runs) {
    const Accounting accounting = accounting_of(*run);
    std::vector<doc::Text> cells{
        doc::join({one->scenario->name, one->all_runs().size() > 1 ? run_label(*one, *run) : ""}),
        doc::count(accounting.input, accounting.unit)};
    for (const AccountedCount* each : counts) {
      const bool missing = each->kind == AccountedCount::Kind::kDrop || each->count == &Accounting::lost;
      const Tone tone = missing && !harness::limit_on(*each, *one->scenario) ? Tone::kDoubt : Tone::kNeutral;
      cells.push_back(each->count == &Accounting::delivered ? doc::count(accounting.delivered)
                                                            : count_cell(accounting.*each->count, tone));
    }
    table.rows.push_back({cells});
  }
  const char* const lead = suite.runs.size() > suite.scenarios.size()
                               ? "What became of the input in the run that is shown above."
                               : "What became of the input.";
  return {.id = "accounting", .title = "Accounting", .blocks = {doc::note(lead), table}, .closed = true};
}

}  // namespace wavetank::reports
