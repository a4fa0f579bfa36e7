// A page lists the scenarios as rows that open; the terminal has a table with the same figures.
#include "reports/answers/suite_blocks.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/counted.h"
#include "base/ranges.h"
#include "harness/accounting.h"
#include "reports/answers/advice_blocks.h"
#include "reports/answers/figure_sections.h"
#include "reports/answers/real_run_blocks.h"
#include "reports/answers/run_blocks.h"
#include "reports/answers/run_details.h"
#include "reports/answers/shown_run.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/figures/failure_groups.h"
#include "reports/figures/objective.h"
#include "reports/figures/worst_run.h"
#include "reports/text/caveats.h"
#include "reports/text/contract_text.h"
#include "reports/text/drops.h"
#include "reports/text/exploration_text.h"
#include "reports/text/margin_text.h"
#include "reports/text/real_text.h"
#include "reports/text/remedy_text.h"
#include "reports/text/reservations.h"
#include "reports/text/scale.h"
#include "reports/text/sweep_table.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using doc::Tone;
using harness::RunResult;
using harness::ScenarioResult;
using harness::SuiteResult;
using Conclusion = ScenarioResult::Conclusion;

/// Of the failing runs of a scenario, so many are named.
constexpr size_t kListedSeeds = 10;
/// Of a larger suite, the worst so many are listed, and all that did not pass. Also limits a group of like failures.
constexpr size_t kListedScenarios = 20;
constexpr size_t kFailuresOfPage = 20;
constexpr size_t kParticularCaveats = 3;

Tone scenario_tone(const ScenarioFigures& one) {
  const Conclusion conclusion = one.scenario->conclusion;
  if (one.regressed || conclusion == Conclusion::kFailed) return Tone::kBad;
  if (conclusion == Conclusion::kPassed) return one.is_clean() ? Tone::kGood : Tone::kWarning;
  return conclusion == Conclusion::kInconclusive ? Tone::kDoubt : Tone::kSkipped;
}

doc::Text median_recovery_cell(const ScenarioResult& scenario) {
  if (scenario.recovery.quantiles.empty()) return "–";
  const harness::RecoveryQuantile& median = scenario.recovery.quantiles.front();
  return doc::duration(median.value, median.unbounded);
}

doc::Text shown_run_cell(const SuiteResult& suite, const ScenarioFigures& one) {
  const RunResult* const run = headline_run(suite, one);
  if (run == nullptr) return "–";
  return fmt::format("seed {}{}", run->seed, one.is_phase_run(*run) ? ", other phase" : "");
}

/// The columns after the recovery. A count has one only if a scenario has any; the peak lag would make lines too long.
std::vector<KeyFigure> figure_columns(const std::vector<ScenarioFigures>& all) {
  std::vector<KeyFigure> columns = worst_figures(all);
  std::erase_if(columns, [](const KeyFigure& figure) {
    if (figure.key.starts_with("recovery_time") || figure.key == "peak_lag") return true;
    return !figure.is_time() && figure.value.value_or(0) == 0;
  });
  return columns;
}

/// The number of scenarios in the brief view.
size_t listed_count(const std::vector<ScenarioFigures>& all) {
  size_t count = all.size();
  while (count > kListedScenarios && all[count - 1].scenario->conclusion == Conclusion::kPassed &&
         !all[count - 1].regressed)
    --count;
  return count;
}

/// The figures behind the column `shown run` are those of that run.
doc::Table scenario_table(const SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  using Fit = doc::Table::Fit;
  const std::vector<KeyFigure> columns = figure_columns(all);
  const bool limits = ranges::any_of(all, [](const auto& one) { return one.scenario->recovery_limit.has_value(); });
  const bool several_runs = ranges::any_of(all, [](const auto& one) { return one.all_runs().size() > 1; });
  const size_t listed = listed_count(all);
  doc::Table table{"Each scenario", {{"scenario"}, {"runs", true}, {"failing", true}}};
  if (several_runs)
    table.columns.insert(table.columns.end(),
                         {{.name = "recovery p50", .fit = Fit::kOmit}, {.name = "shown run", .shown = doc::kDetail}});
  table.columns.push_back({"recovery"});
  if (limits) table.columns.push_back({"limit"});
  for (const KeyFigure& column : columns)
    table.columns.push_back(
        {.name = in_small_letters(column.name), .fit = column.key.starts_with("latency") ? Fit::kOmit : Fit::kKeep});
  for (const ScenarioFigures& one : all) {
    const ScenarioResult& scenario = *one.scenario;
    const ScenarioFigures shown = shown_figures(suite, one);
    std::vector<doc::Text> cells{scenario.name, doc::count(scenario.runs), doc::count(scenario.failing)};
    if (several_runs) cells.insert(cells.end(), {median_recovery_cell(scenario), shown_run_cell(suite, one)});
    cells.emplace_back(shown.find("recovery_time")->text);
    if (limits) cells.emplace_back(or_dash(scenario.recovery_limit));
    for (const KeyFigure& column : columns) {
      const KeyFigure* const figure = shown.find(column.key);
      cells.emplace_back(figure != nullptr ? figure->text : "–");
    }
    table.rows.push_back({cells, scenario_tone(one), table.rows.size() < listed ? doc::kAlways : doc::kVerbose});
  }
  return table;
}

/// Every check of a scenario with how often it had which verdict, and what its runs rest on.
doc::Blocks check_tallies(const ScenarioFigures& one) {
  const ScenarioResult& scenario = *one.scenario;
  doc::Blocks blocks;
  for (const harness::InvariantTally& tally : scenario.invariants) {
    std::set<std::string> waivers;
    for (const RunResult* run : one.runs)
      for (const faults::Finding& finding : run->findings)
        if (finding.invariant == tally.invariant)
          for (const faults::Finding::Waiver& waiver : finding.waivers) waivers.insert(waiver.text);
    const CheckCounts counts{tally.held, tally.violated, tally.waived, tally.not_exercised};
    blocks.emplace_back(doc::Finding{.text = tally.invariant + ": " + counts.text(),
                                     .details = sentence_blocks({waivers.begin(), waivers.end()})});
  }
  std::vector<std::string> lines;
  const RunResult* run = worst_accounting(one.runs);
  if (run == nullptr && !one.runs.empty()) run = one.runs.front();
  if (run != nullptr && run->accounting)
    lines.push_back(fmt::format("seed {}: {}", run->seed, harness::input_text(*run->accounting)));
  if (run != nullptr && !run->details.counters.empty())
    lines.push_back(fmt::format("seed {}: {}", run->seed, counters_text(run->details.counters)));
  for (const std::string& line : assumption_lines(scenario)) lines.push_back("assumed: " + line);
  for (const harness::Caveat& caveat : scenario.caveats) lines.push_back("caveat: " + caveat.text);
  doc::append(blocks, sentence_blocks(lines));
  return blocks;
}

/// What the table has no column for. Only the scenario of the `quoted` run is explained.
doc::Section scenario_notes(const SuiteResult& suite, const ScenarioFigures& one, const RunResult* quoted) {
  const bool alone = suite.scenarios.size() == 1;
  const ScenarioResult& scenario = *one.scenario;
  doc::Blocks blocks{doc::paragraph(doc::prose(scenario.standing))};
  for (const harness::Reason& reason : scenario.reasons)
    if (reason.text != scenario.standing)
      blocks.push_back(doc::paragraph(doc::toned(Tone::kDoubt, doc::prose(reason.text))));
  for (const harness::LimitVerdict& limit : scenario.limits)
    if (limit.verdict == harness::LimitVerdict::Kind::kHolds)
      blocks.push_back(doc::note(fmt::format("recovery p{} {}", limit.percent, limit.summary)));
  if (ranges::contains(one.runs, quoted)) doc::append(blocks, short_advice_blocks(suite, one));
  const RunResult* const shown = headline_run(suite, one);
  if (shown != nullptr)
    doc::append(blocks, only_in(alone ? doc::kTerminal : doc::kVerbose, sentence_blocks(scale_lines(*shown))));
  doc::append(blocks, only_in(doc::kVerbose, check_tallies(one)));
  // A scenario that fails only at another phase has no failing run below the table.
  if (shown != nullptr && one.all_runs().size() > 1)
    blocks.emplace_back(doc::Command{reproduce_command(*shown, settings_of(suite, *shown)), "Repeat the shown run:"},
                        scenario.failed_over_suite && !scenario.phase_runs.empty() ? doc::kAlways : doc::kVerbose);
  doc::append(blocks, worse_run_blocks(suite, one));
  return {.title = scenario.name, .blocks = blocks};
}

doc::Blocks scenario_list(const SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  const size_t listed = listed_count(all);
  doc::Blocks blocks{scenario_table(suite, all)};
  if (listed < all.size())
    blocks.emplace_back(doc::Finding{Tone::kGood, doc::text("{} passed (--verbose lists them)",
                                                            doc::count(all.size() - listed, "other scenario"))},
                        doc::kBrief);
  const RunResult* const quoted = quoted_run(suite);
  for (size_t i = 0; i < all.size(); ++i)
    blocks.emplace_back(scenario_notes(suite, all[i], quoted), i < listed ? doc::kAlways : doc::kVerbose);
  return blocks;
}

/// In place of the scenarios, of which a sweep has one for each cell.
doc::Blocks sweep_blocks(const harness::Sweep& sweep, const std::vector<ScenarioResult>& scenarios) {
  doc::Table table{"Results by fault and crash point", {{"event"}, {"points", true}}};
  for (const std::string& fault : sweep.faults) table.columns.push_back({fault});
  for (const SweepLine& line : sweep_table(sweep)) {
    table.rows.push_back({{line.event, line.places}});
    for (const SweepCell& cell : line.faults) {
      const Tone tone = cell.tone.empty() ? Tone::kDoubt : tone_named(cell.tone);
      table.rows.back().cells.push_back(doc::toned(tone, doc::mark_of(tone)) + " " + cell.text);
    }
  }
  doc::Blocks blocks{table};
  doc::append(blocks, sentence_blocks(sweep_sentences(sweep)));
  std::set<std::string_view> seen;
  for (const ScenarioResult& scenario : scenarios)
    for (const harness::Reason& reason : scenario.reasons)
      if (seen.insert(reason.text).second)
        blocks.push_back(doc::paragraph(doc::toned(Tone::kDoubt, doc::prose(reason.text))));
  return blocks;
}

/// The runs of the group by scenario and seed.
doc::Finding group_members(const FailureGroup& group) {
  doc::Finding finding{.text = doc::strong(doc::prose(group.title()))};
  for (const FailingScenario& scenario : group.scenarios)
    finding.details.push_back(doc::paragraph(scenario.name + ", " + scenario.seeds(kListedSeeds),
                                             finding.details.size() < kListedScenarios ? doc::kAlways : doc::kDetail));
  if (group.scenarios.size() > kListedScenarios)
    finding.details.push_back(
        doc::paragraph(doc::text("… and {} more", doc::count(group.scenarios.size() - kListedScenarios)), doc::kBrief));
  return finding;
}

/// So that the failure below the table is the run whose figures the table has.
FailureGroup with_runs_first(FailureGroup group, const std::set<const RunResult*>& first) {
  for (FailingScenario& scenario : group.scenarios)
    std::ranges::stable_partition(scenario.runs, [&](const RunResult* run) { return first.contains(run); });
  return group;
}

/// The most important sentence comes first, and the last says what the figures are.
doc::Blocks lead_of_suite(const SuiteResult& suite, const std::vector<ScenarioFigures>& all, doc::Shown lead_views) {
  const bool searched = suite.exploration || suite.sweep;
  const bool cut_short = suite.runs.empty() || suite.interrupted || suite.stopped_at_max_fail;
  std::string setting = has_real_runs(suite) ? "These are real runs." : "These results come from a simulation.";
  const bool has_seeds = ranges::any_of(all, [](const ScenarioFigures& one) { return one.runs.size() > 1; });
  if (searched && suite.runs.size() > 1)
    setting += " Each figure is the worst of " + counted(suite.runs.size(), "run") + ".";
  else if (!searched && all.size() > 1)
    setting += has_seeds ? " The worst scenario comes first. Each row shows one run, and names it when opened."
                         : " The worst scenario comes first.";
  const std::string lead =
      searched || cut_short ? failures_sentence(suite) : objective_sentence(all, subject_of(suite));
  return {doc::lead(doc::prose(lead), lead_views),
          doc::paragraph(doc::prose(searched ? first_failure_sentence(suite) : ""), doc::kPage),
          doc::note(setting, doc::kPage)};
}

/// A search has no table of figures.
doc::Chart worst_figures_chart(const std::vector<ScenarioFigures>& all) {
  doc::Figures times;
  for (const KeyFigure& figure : worst_figures(all))
    if (figure.is_time() && figure.value) times.figures.push_back({figure.name, "at worst " + figure.text});
  return {.id = "worst-figures", .fallback = {times}};
}

/// Each check once, by its worst result in any run.
CheckCounts distinct_checks(const SuiteResult& suite) {
  using faults::Verdict;
  std::map<std::string_view, std::set<Verdict>> verdicts;
  for (const RunResult& run : suite.runs)
    for (const faults::Finding& finding : run.findings) verdicts[finding.invariant].insert(finding.verdict);
  CheckCounts counts;
  constexpr Verdict kWorstFirst[] = {Verdict::kViolated, Verdict::kWaived, Verdict::kHolds, Verdict::kNotExercised};
  for (const auto& [name, seen] : verdicts) counts.add(*std::ranges::find_first_of(kWorstFirst, seen));
  return counts;
}

/// Whether an application has passed under the faults of its scenario. The runs without faults are a scenario too.
bool is_passed_test(const SuiteResult& suite) {
  const auto is_of_application = [](const RunResult& run) { return run.real && !run.real->contract.empty(); };
  return suite.scenarios.size() > 1 && !suite.runs.empty() && ranges::all_of(suite.runs, is_of_application) &&
         ranges::all_of(suite.scenarios,
                        [](const ScenarioResult& each) { return each.conclusion == Conclusion::kPassed; });
}

/// A caveat that the runs without faults have too says nothing about the faults, unless it limits what was judged.
doc::Blocks particular_caveats(const SuiteResult& suite) {
  std::set<std::string> omitted;
  for (const RunResult& run : suite.runs)
    for (const harness::Caveat& caveat : run.caveats)
      if (run.ledger.empty() && !limits_judgement(caveat)) omitted.insert(caveat.text);
  std::vector<std::string> sentences;
  for (const std::string& note : notes_of(suite))
    if (!omitted.contains(note) && sentences.size() < kParticularCaveats) sentences.push_back("Caveat: " + note);
  return sentence_blocks(sentences);
}

doc::Text totals(const SuiteResult& suite) {
  uint64_t failing_runs = 0;
  for (const ScenarioResult& scenario : suite.scenarios) failing_runs += scenario.failing;
  const uint64_t done = runs_done(suite);
  return doc::join({doc::count(suite.scenarios.size(), "scenario"), doc::count(done, "run"),
                    doc::text("{} failing", doc::count(failing_runs)),
                    done < suite.planned ? doc::text("{} not run", doc::count(suite.planned - done)) : "",
                    suite.repeated > 0 ? doc::text("{} repeated to check determinism", doc::count(suite.repeated)) : "",
                    doc::text("in {}", suite.wall_time)});
}

}  // namespace

doc::Blocks suite_blocks(const Contents& contents, const std::vector<ScenarioFigures>& all,
                         const TerminalOptions& options) {
  const SuiteResult& suite = contents.suite;
  const RunResult* const quoted = quoted_run(suite);
  const doc::Shown standing = is_passed_test(suite) ? doc::kVerbose : doc::kTerminal;
  doc::Blocks blocks = lead_of_suite(suite, all, static_cast<doc::Shown>(standing | doc::kPage));
  if (suite.sweep || suite.exploration) blocks.emplace_back(worst_figures_chart(all));
  if (suite.sweep)
    doc::append(blocks, sweep_blocks(*suite.sweep, suite.scenarios));
  else if (!all.empty())
    blocks.emplace_back(doc::Chart{.id = "scenario-list", .fallback = scenario_list(suite, all)},
                        suite.exploration ? doc::kTerminal : doc::kAlways);

  doc::Blocks terminal = failure_group_blocks(suite, all, options);
  if (quoted != nullptr && all.size() == 1)
    terminal.emplace_back(remedy_section(quoted->remedies),
                          shows_remedy(suite, *quoted) ? doc::kAlways : doc::kVerbose);
  if (has_real_runs(suite)) {
    terminal.emplace_back(prediction_section(suite));
    doc::append(terminal, only_in(has_guessed_contract(suite) ? doc::kTerminal : standing,
                                  sentence_blocks(contract_sentences(suite))));
    doc::append(terminal, sentence_blocks(known_failure_sentences(suite)));
    const bool has_replay =
        ranges::any_of(suite.runs, [](const RunResult& run) { return run.real && run.real->exact; });
    doc::append(terminal, only_in(has_replay ? doc::kTerminal : standing,
                                  {doc::apart(doc::paragraph(doc::prose(real_run_note(suite.runs))))}));
  }
  doc::append(blocks, only_in(doc::kTerminal, terminal));
  if (suite.exploration)
    blocks.emplace_back(doc::Section{.id = "exploration",
                                     .title = "Exploration",
                                     .blocks = sentence_blocks(exploration_sentences(*suite.exploration))});
  return blocks;
}

doc::Blocks suite_summary_blocks(const SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  const bool is_test = is_passed_test(suite);
  const bool counts_caveats = !suite.sweep && !suite.exploration && (is_test || !has_real_runs(suite));
  const RunResult* const dropped = most_dropped(suite);
  doc::Blocks blocks = sentence_blocks(suite_margin_sentences(suite));
  if (is_test) doc::append(blocks, only_in(doc::kBrief, particular_caveats(suite)));
  doc::append(blocks, sentence_blocks(reservations_of(suite)));
  doc::append(blocks, sentence_blocks({dropped != nullptr ? drops_advice(suite, *dropped) : "", stall_advice(all)}));
  if (counts_caveats) blocks.push_back(doc::paragraph(caveat_count(suite), doc::kBrief));
  doc::Blocks details = sentence_blocks(listed_caveats(suite));
  if (!suite.runs.empty())
    details.push_back(doc::paragraph(doc::text("Checks, by their worst result: {}.", distinct_checks(suite).text())));
  doc::append(blocks, only_in(counts_caveats ? doc::kVerbose : doc::kTerminal, details));
  blocks.emplace_back(takeovers_section(suite), doc::kVerbose);
  // As a note, the wall time stays out of the JSON's `answer`.
  blocks.push_back(doc::note(totals(suite), is_test ? doc::kVerbose : doc::kAlways));
  if (suite.stopped_at_max_fail) blocks.push_back(doc::paragraph("stopped by --max-fail"));
  return only_in(doc::kTerminal, {set_apart(blocks)});
}

doc::Blocks failure_group_blocks(const SuiteResult& suite, const std::vector<ScenarioFigures>& all,
                                 const TerminalOptions& options) {
  std::set<const RunResult*> shown;
  for (const ScenarioFigures& one : all) shown.insert(headline_run(suite, one));
  doc::Blocks blocks;
  size_t failures = 0;
  for (const FailureGroup& group : failure_groups(suite)) {
    const std::vector<const RunResult*> told = with_runs_first(group, shown).told(kWholeFailures);
    for (const RunResult* run : told) {
      const unsigned terminal = run == told.front() ? doc::kTerminal : doc::kVerbose;
      const unsigned page = ++failures <= kFailuresOfPage ? doc::kPage : 0;
      doc::append(blocks, only_in(terminal | page, failure_blocks(*run, settings_of(suite, *run), options)));
    }
    const unsigned page = group.runs() > told.size() || failures > kFailuresOfPage ? doc::kPage : 0;
    const unsigned terminal = group.runs() > told.size() ? doc::kTerminal : group.runs() > 1 ? doc::kBrief : 0;
    doc::append(blocks, only_in(terminal | page, {doc::apart(group_members(group))}));
  }
  return blocks;
}

}  // namespace wavetank::reports
