// The first screen: the verdict against the objective, each key figure once, the lag over time and the best remedy.
#include <fmt/format.h>

#include <algorithm>

#include "reports/answer.h"
#include "reports/changes.h"
#include "reports/contract_text.h"
#include "reports/coverage_table.h"
#include "reports/drops.h"
#include "reports/gate.h"
#include "reports/ink.h"
#include "reports/objective.h"
#include "reports/page/fault_section.h"
#include "reports/page/sections.h"
#include "reports/real_text.h"
#include "reports/remedy_text.h"
#include "reports/search_text.h"
#include "reports/summary.h"
#include "reports/usual_failures.h"
#include "reports/verdict.h"
#include "reports/words.h"
#include "scenarios/time_limits.h"

namespace wavetank::reports {
namespace {

using scenarios::RunResult;
using scenarios::SuiteResult;

constexpr size_t kReasonsInLead = 2;

/// Where a run has failed, that is the reason for the verdict, and the others only add to it.
std::string reason_sentence(const scenarios::ScenarioResult& scenario, const std::string& reason) {
  return (scenario.failing > 0 ? "Also: " : "Reason: ") + reason;
}

/// A search has a scenario for each plan of faults that it tried.
bool is_search(const SuiteResult& suite) { return suite.exploration || suite.sweep || !suite.real_searches.empty(); }

/// Whether the key figures show all that is wrong with the first failing run.
bool fails_only_limits(const SuiteResult& suite) {
  const auto run = std::ranges::find_if(suite.runs, [&](const RunResult& one) { return failing(suite, one); });
  if (run == suite.runs.end() || run->outcome != scenarios::Outcome::kViolated) return false;
  return std::ranges::all_of(scenarios::violated_by(*run), scenarios::is_time_limit);
}

/// What explains the verdict, the most important first.
std::vector<std::string> lead_of(const Contents& page, const std::vector<ScenarioFigures>& all) {
  const SuiteResult& suite = page.suite;
  const bool single = all.size() == 1;
  const bool cut_short = suite.runs.empty() || suite.interrupted || suite.stopped_at_max_fail;
  std::vector<std::string> lead{is_search(suite) || cut_short ? failures_sentence(suite)
                                                              : objective_sentence(all, subject_of(suite))};
  if (single && !cut_short && !is_search(suite) && suite.runs.size() > 1 && all.front().scenario->failing > 0)
    lead.push_back(failures_sentence(suite));
  if (!fails_only_limits(suite)) lead.push_back(first_failure_sentence(suite));
  const std::vector<std::string> changes = changes_of(page);
  const bool undecided = page.comparison && is_inconclusive(*page.comparison) &&
                         scenarios::exit_code(suite) == scenarios::exit_codes::kHeld;
  lead.insert(undecided || (single && all.front().regressed) ? lead.begin() : lead.end(), changes.begin(),
              changes.end());
  for (size_t i = 0; single && i < std::min(all.front().scenario->reasons.size(), kReasonsInLead); ++i)
    lead.push_back(reason_sentence(*all.front().scenario, all.front().scenario->reasons[i]));
  if (all.size() > 1 && !is_search(suite) && !all.front().scenario->reasons.empty())
    lead.push_back(fmt::format("`{}`: {}", all.front().scenario->name, all.front().scenario->reasons.front()));
  std::erase(lead, "");
  return lead;
}

void write_lead(Html& html, const Contents& page, const std::vector<ScenarioFigures>& all,
                const SuiteVerdict& verdict) {
  std::vector<std::string> lead = lead_of(page, all);
  // A remark in the heading explains the verdict already.
  const bool explained = !verdict.but.empty() && all.size() == 1;
  if (lead.empty() && !explained)
    lead.push_back(all.size() == 1 && verdict.tone == "good" && !has_time_limit(*all.front().scenario)
                       ? "No check failed. The scenario sets no time limit."
                       : failures_sentence(page.suite));
  for (size_t i = 0; i < lead.size(); ++i) html.prose("p", {{"class", i == 0 ? "sentence" : "explanation"}}, lead[i]);
}

/// The page is sent on to people who have never heard of the program.
std::string setting_text(const SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  const bool real = has_real_runs(suite);
  std::string text = real ? "These are real runs." : "These results come from a simulation.";
  if (all.size() == 1 && !is_search(suite) && !all.front().scenario->subject.system.empty())
    text = setting_sentence(all.front().scenario->name, all.front().scenario->subject, real);
  const auto fewer_runs = [](const ScenarioFigures& a, const ScenarioFigures& b) {
    return a.runs.size() < b.runs.size();
  };
  if (all.size() == 1 || is_search(suite))
    return suite.runs.size() < 2 ? text
                                 : text + " Each figure is the worst of " + counted(suite.runs.size(), "run") + ".";
  if (all.empty()) return text;
  text += " The worst scenario comes first";
  return text + (std::ranges::max_element(all, fewer_runs)->runs.size() > 1
                     ? ", and each figure is the worst over its seeds."
                     : ".");
}

/// The sentences below the heading, and the figures in the form that suits the suite.
void write_verdict_figures(Html& html, const Contents& page, const std::vector<ScenarioFigures>& all,
                           const SuiteVerdict& verdict) {
  const SuiteResult& suite = page.suite;
  const std::vector<FailureTable> usual = failure_tables(suite);
  std::string setting = setting_text(suite, all);
  if (usual.size() == 1 && !page.comparison && !suite.interrupted) {
    const std::vector<std::string> sentences = failure_sentences(suite, usual.front());
    html.prose("p", {{"class", "sentence"}}, sentences.at(0) + " " + sentences.at(1));
    setting.clear();
  } else {
    write_lead(html, page, all, verdict);
  }
  if (!setting.empty()) html.prose("p", {{"class", "setting"}}, setting);
  if (!usual.empty())
    write_usual_failures(html, page);
  else if (all.size() > 1 && !is_search(suite))
    write_key_table(html, suite, all);
  else
    write_key_tiles(html, worst_figures(all));
  if (usual.empty() && all.size() == 1 && !is_search(suite)) write_fault_table(html, all.front());
}

/// The figures of such a suite are those of its runs without faults, which would mislead here.
void write_search_lead(Html& html, const SuiteResult& suite) {
  for (const scenarios::RealSearch& search : joined_searches(suite))
    html.prose("p", {{"class", "sentence"}}, search_sentence(search));
  if (const std::string failure = first_failure_sentence(suite); !failure.empty())
    html.prose("p", {{"class", "explanation"}}, failure);
  for (const scenarios::ScenarioResult& scenario : suite.scenarios)
    for (const std::string& reason : scenario.reasons)
      html.prose("p", {{"class", "explanation"}}, reason_sentence(scenario, reason));
}

void write_best_remedy(Html& html, const RunResult& run, bool name_scenario) {
  const scenarios::Remedy* const remedy = best_remedy(run);
  if (remedy == nullptr && !run.remedies_tried) return;
  const Element div(html, "div", {{"class", "panel best-remedy"}});
  const std::string title = remedy == nullptr ? "No remedy" : remedy->trial ? "Best remedy" : "Remedy to try";
  html.element("h2", name_scenario ? title + " for " + run.scenario : title);
  remedy != nullptr ? write_remedies(html, {*remedy}) : html.element("p", remedy_answer(run));
}

void write_footnotes(Html& html, const SuiteResult& suite, const std::vector<ScenarioFigures>& all) {
  const RunResult* const dropped = most_dropped(suite);
  std::string phases;
  if (!all.empty() && !all.front().scenario->usual_failure) phases = all.front().scenario->phases_tried;
  if (!phases.empty() && all.size() > 1) phases.insert(0, fmt::format("`{}`: ", all.front().scenario->name));
  std::string basis = has_real_runs(suite) ? real_run_note(suite.runs) : "Nothing here was measured on a real cluster.";
  const auto has_basis = [](const ScenarioFigures& one) { return !basis_note(one.scenario->subject).empty(); };
  if (all.size() == 1 && has_basis(all.front()))
    basis += " " + basis_note(all.front().scenario->subject);
  else if (std::ranges::any_of(all, has_basis))
    basis += " Some figures rest on guessed values, or on behaviour that was not measured on the real system.";
  for (const std::string& note : {phases, stall_advice(all), dropped ? drops_advice(suite, *dropped) : "", basis})
    if (!note.empty()) html.prose("p", {{"class", "footnote"}}, note);
}

/// It names its run, because the chart above can show another seed.
std::string time_spent_of(const SuiteResult& suite, const RunResult& run, bool name_scenario) {
  if (name_scenario) return fmt::format("`{}`: {}", run.scenario, time_spent_sentence(run));
  if (suite.runs.size() == 1) return time_spent_sentence(run);
  return fmt::format("With seed {}, the recovery spent {}.", run.seed, time_spent_clause(run));
}

void write_first_screen(Html& html, const Contents& page, const std::vector<ScenarioFigures>& all,
                        const RunResult* run) {
  const SuiteResult& suite = page.suite;
  const SuiteVerdict verdict = verdict_of(page);
  const bool several = all.size() > 1;
  const VerdictSection section(html);
  const char* const mark = verdict.tone == "good" ? "✓" : verdict.tone == "bad" ? "✗" : verdict.but.empty() ? "?" : "!";
  const std::string title =
      verdict.scope.empty() ? std::string(verdict.word) : fmt::format("{} ({})", verdict.word, verdict.scope);
  write_verdict_title(html, std::string(verdict.tone), mark, title, verdict.but);
  if (all.size() == 1 && !has_real_runs(suite) && !all.front().scenario->summary.empty())
    html.element("p", {{"class", "explanation"}}, all.front().scenario->summary);
  const RunResult* const explained = explained_run(suite);
  if (explained != nullptr) write_cause(html, suite, *explained);
  if (explained != nullptr && explained->real && !explained->real->acceptance.empty()) {
    html.element("p", {{"class", "setting"}}, kHowToAccept);
    write_copyable_lines(html, explained->real->acceptance);
  }
  if (suite.real_searches.empty())
    for (const std::string& known : known_failure_sentences(suite)) html.prose("p", {{"class", "explanation"}}, known);
  if (suite.real_searches.empty())
    write_verdict_figures(html, page, all, verdict);
  else if (explained == nullptr)
    write_search_lead(html, suite);
  if (run != nullptr) {
    const Element div(html, "div", {{"class", "panels"}});
    write_run_lag(html, suite, all.front(), several);
    write_best_remedy(html, *run, several);
  }
  if (run != nullptr && !run->time_spent.empty())
    html.prose("p", {{"class", "explanation"}}, time_spent_of(suite, *run, several));
  write_footnotes(html, suite, all);
}

}  // namespace

void write_verdict(Html& html, const Contents& page) {
  const std::vector<ScenarioFigures> all = worst_first(page.suite, page.comparison);
  const RunResult* const run = all.empty() || is_search(page.suite) ? nullptr : worst_run(page.suite, all.front());
  write_first_screen(html, page, all, run);
  if (run == nullptr || run->remedies.empty()) return;
  const auto others = run->remedies.begin() + (best_remedy(*run) != nullptr ? 1 : 0);
  if (others == run->remedies.end()) return;
  const PageSection section(html, "remedies", "Other remedies", fmt::format("For {}.", run_name(*run)));
  write_remedies(html, {others, run->remedies.end()});
}

}  // namespace wavetank::reports
