// The order of the sections, and those that are about the runs as a whole.
#include "reports/answers/page_sections.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/counted.h"
#include "base/ranges.h"
#include "reports/answers/figure_sections.h"
#include "reports/answers/run_blocks.h"
#include "reports/answers/run_details.h"
#include "reports/answers/suite_blocks.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/figures/objective.h"
#include "reports/figures/worst_run.h"
#include "reports/text/caveats.h"
#include "reports/text/drops.h"
#include "reports/text/exploration_text.h"
#include "reports/text/margin_text.h"
#include "reports/text/real_text.h"
#include "reports/text/remedy_text.h"
#include "reports/text/reservations.h"
#include "reports/text/run_text.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using harness::RunResult;
using harness::ScenarioResult;
using harness::SuiteResult;

doc::Chart drawn_section(std::string id) { return {.id = std::move(id), .is_section = true}; }

doc::Section failures_section(const SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  doc::List reasons;
  for (const ScenarioResult& scenario : suite.scenarios)
    for (const harness::Reason& reason : scenario.reasons)
      reasons.items.push_back(doc::strong(scenario.name) + ": " + doc::prose(reason.text));
  const doc::Blocks groups = failure_group_blocks(suite, all, {});
  doc::Blocks blocks{doc::Section{.title = "Checks across all runs of a scenario", .blocks = {reasons}}};
  doc::append(blocks, groups);
  const bool fails =
      ranges::count(suite.scenarios, ScenarioResult::Conclusion::kFailed, &ScenarioResult::conclusion) > 0;
  // A search has no other place for its findings.
  return {.id = "failures",
          .title = fails ? "Failures in detail" : "Inconclusive results",
          .blocks = blocks,
          .closed = !suite.exploration && !suite.sweep};
}

doc::Section other_remedies(const Contents& contents, const std::vector<ScenarioFigures>& all) {
  const SuiteResult& suite = contents.suite;
  const bool searched = suite.exploration || suite.sweep || !suite.real_searches.empty();
  const RunResult* const run = all.empty() || searched ? nullptr : worst_run(suite, all.front());
  if (run == nullptr || !shows_remedy(suite, *run)) return {};
  // The first sheet of a gate does not have the best one.
  const bool best_is_shown = best_remedy(*run) != nullptr && (contents.comparison == nullptr || all.size() > 1);
  return {.id = "remedies",
          .title = "Other remedies",
          .blocks = remedy_blocks({run->remedies.begin() + (best_is_shown ? 1 : 0), run->remedies.end()}),
          .closed = true,
          .hint = fmt::format("{}, seed {}", run->scenario, run->seed)};
}

std::string seeds_of_suite(const SuiteResult& suite) {
  std::set<uint64_t> seeds;
  for (const RunResult& run : suite.runs) seeds.insert(run.seed);
  if (seeds.empty()) return "none";
  const uint64_t first = *seeds.begin();
  const uint64_t last = *seeds.rbegin();
  if (first == last) return std::to_string(first);
  return last - first + 1 == seeds.size() ? fmt::format("{} to {}", first, last)
                                          : fmt::format("{} between {} and {}", seeds.size(), first, last);
}

doc::Figures suite_facts(const SuiteResult& suite) {
  Duration longest;
  for (const RunResult& run : suite.runs) longest = std::max(longest, run.virtual_time);
  std::set<std::string> systems;
  size_t phase_runs = 0;
  for (const ScenarioResult& scenario : suite.scenarios) {
    systems.insert(scenario.system);
    phase_runs += scenario.phase_runs.size();
  }
  const uint64_t done = runs_done(suite);
  const char* const length = suite.runs.size() > 1  ? "Longest run"
                             : has_real_runs(suite) ? "Measured time"
                                                    : "Simulated time";
  std::vector<doc::Figures::Figure> facts{
      {"Date", suite.date},
      {"Build", suite.build.version},
      {"System", processes_records(suite) ? "" : joined({systems.begin(), systems.end()})},
      {"Scenarios", suite.scenarios.size() == 1 ? suite.scenarios.front().name : grouped(suite.scenarios.size())},
      {"Runs", suite.planned == done ? grouped(done) : fmt::format("{} of {}", grouped(done), grouped(suite.planned))},
      {"Runs at other phases", phase_runs == 0 ? "" : grouped(phase_runs)},
      {"Seeds", seeds_of_suite(suite)},
      {"Determinism checked on", suite.repeated == 0 ? "" : counted(suite.repeated, "run")},
      {length, longest > 0_s ? for_people(longest) : ""},
      {"Wall time", suite.wall_time > 0_s ? for_people(suite.wall_time) : ""},
      {"Overrides", joined(suite.settings)}};
  std::erase_if(facts, [](const doc::Figures::Figure& fact) { return fact.value.empty(); });
  return {facts, true};
}

doc::Section basis_section(const SuiteResult& suite) {
  std::vector<std::string> reservations = reservations_of(suite);
  for (std::string& caveat : listed_caveats(suite)) reservations.push_back(std::move(caveat));
  doc::Blocks blocks{suite_facts(suite), sentence_list(reservations)};
  if (suite.scenarios.size() == 1)
    blocks.emplace_back(
        doc::Section{.title = "Assumptions", .blocks = {sentence_list(assumption_lines(suite.scenarios[0]))}});
  blocks.emplace_back(doc::Chart{.id = "summary-to-copy"});
  return {.id = "basis", .title = "About these results", .blocks = blocks, .closed = true};
}

}  // namespace

doc::Blocks footnote_blocks(const SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  const RunResult* const dropped = most_dropped(suite);
  std::string phases;
  if (!all.empty() && !all.front().scenario->usual_failure) phases = all.front().scenario->phases_tried;
  if (!phases.empty() && all.size() > 1) phases.insert(0, fmt::format("`{}`: ", all.front().scenario->name));
  std::string basis = has_real_runs(suite) ? real_run_note(suite.runs) : "Nothing here was measured on a real cluster.";
  const auto has_basis = [](const ScenarioFigures& one) { return !basis_note(one.scenario->subject).empty(); };
  if (all.size() == 1 && has_basis(all.front()))
    basis += " " + basis_note(all.front().scenario->subject);
  else if (ranges::any_of(all, has_basis))
    basis += " Some figures rest on guessed values, or on behaviour that was not measured on the real system.";
  doc::Blocks blocks;
  for (const std::string& note : {phases, stall_advice(all), dropped ? drops_advice(suite, *dropped) : "", basis})
    blocks.push_back(doc::note(doc::prose(note), doc::kPage));
  return blocks;
}

doc::Blocks page_sections(const Contents& contents, const std::vector<ScenarioFigures>& all) {
  const SuiteResult& suite = contents.suite;
  return only_in(
      doc::kPage,
      {prediction_section(suite), drawn_section("history"), failures_section(suite, all), other_remedies(contents, all),
       checks_section(suite), drawn_section("depth"), consumer_section(suite, all), takeovers_section(suite),
       drawn_section("year"), drawn_section("scenarios"), drawn_section("recovery"), scale_section(suite, all),
       accounting_section(suite, all), drawn_section("coverage"), basis_section(suite), drawn_section("appendix")});
}

}  // namespace wavetank::reports
