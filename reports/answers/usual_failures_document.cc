// The first sheet is forwarded to people who have never heard of the program, so it explains its own terms.
#include "reports/answers/usual_failures_document.h"

#include <algorithm>
#include <map>

#include "base/ranges.h"
#include "reports/answers/fleet_table.h"
#include "reports/answers/shown_run.h"
#include "reports/answers/usual_decision_blocks.h"
#include "reports/answers/usual_findings.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/figures/worst_run.h"
#include "reports/text/caveats.h"
#include "reports/text/drops.h"
#include "reports/text/reservations.h"
#include "reports/text/restart_fit_text.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

doc::Text failure_time(Duration time, bool censored) {
  return time == 0_s && !censored ? doc::Text("no delay") : doc::Text(doc::duration(time, censored));
}

doc::Tone failure_tone(const FailureRow& row) {
  if (row.failed()) return doc::Tone::kBad;
  return row.is_open() ? doc::Tone::kDoubt : doc::Tone::kGood;
}

doc::Text limited_time(Duration time, bool censored, std::optional<Duration> limit) {
  const doc::Text text = failure_time(time, censored);
  return limit && time > *limit ? doc::strong(doc::toned(doc::Tone::kBad, text)) : text;
}

/// A row for each failure, and a last one with the limits.
doc::Table figure_table(const FailureTable& table, const std::vector<FailureColumn>& columns, bool with_typical) {
  doc::Table figures{"Usual failures of " + table.job, {{"failure"}}};
  doc::Table::Row limits{{"limit"}};
  for (const FailureColumn& column : columns) {
    figures.columns.push_back({column.name, true});
    limits.cells.push_back(column.limit ? doc::Text(*column.limit) : "not set");
    if (with_typical) figures.columns.push_back({"typical", true});
    if (with_typical) limits.cells.emplace_back();
  }
  for (const FailureRow& row : table.failures) {
    std::vector<doc::Text> cells{row.title};
    for (const FailureColumn& column : columns) {
      const std::optional<FailureFigure>& figure = row.*column.figure;
      cells.push_back(worst_cell(row, column));
      if (with_typical) cells.push_back(figure ? failure_time(figure->typical, figure->typical_censored) : "–");
    }
    figures.rows.push_back({cells, failure_tone(row)});
  }
  figures.rows.push_back(limits);
  return figures;
}

/// What a page shows as rows with bars.
doc::Blocks failures_as_text(const harness::SuiteResult& suite, const FailureTable& table) {
  const std::vector<ScenarioFigures> all = worst_first(suite);
  const auto figures_of = [&](const FailureRow& row) -> const ScenarioFigures& {
    return *ranges::find(all, &scenario_of(suite, row), &ScenarioFigures::scenario);
  };
  std::vector<FailureColumn> columns = failure_columns(table);
  std::erase_if(columns, [](const FailureColumn& column) { return !column.is_main; });
  doc::Blocks blocks{figure_table(table, columns, false)};
  constexpr size_t kLongProblem = 100;
  std::map<std::string, std::string> told;  // the title of the row that has each problem first
  for (const FailureRow& row : table.failures) {
    doc::Finding finding{failure_tone(row), doc::text("{}: {}", doc::strong(row.title), doc::prose(row.description))};
    std::vector<std::string> earlier_rows;  // whose problems it shares
    for (const std::string& problem : row.problems) {
      // The text of a reason begins with the runs in which it arose.
      const std::string story = problem.substr(std::min(problem.find("): "), problem.size()));
      const auto [first, fresh] = told.try_emplace(story.empty() ? problem : story, row.title);
      if (fresh || problem.size() <= kLongProblem)
        finding.details.push_back(doc::paragraph(doc::prose(problem)));
      else if (!ranges::contains(earlier_rows, first->second))
        earlier_rows.push_back(first->second);
    }
    for (const std::string& title : earlier_rows)
      finding.details.push_back(doc::paragraph(doc::text("It shares a problem with the {}, above.", title)));
    if (const harness::RunResult* const run = headline_run(suite, figures_of(row)))
      finding.details.emplace_back(
          doc::Command{reproduce_command(*run, settings_of(suite, *run)), "Repeat the worst run:"}, doc::kVerbose);
    doc::append(finding.details, only_in(doc::kVerbose, worse_run_blocks(suite, figures_of(row))));
    blocks.emplace_back(std::move(finding));
  }
  return blocks;
}

doc::Text measured_text(const harness::SuiteResult& suite, const FailureTable& table) {
  size_t fewest = SIZE_MAX;
  size_t most = 0;
  const harness::FaultPhase* phase = nullptr;
  for (const FailureRow& row : table.failures) {
    const std::vector<const harness::RunResult*> runs = all_runs_of(suite, row);
    fewest = std::min(fewest, runs.size());
    most = std::max(most, runs.size());
    for (const harness::RunResult* run : runs)
      if (run->phase && (phase == nullptr || run->phase->worst)) phase = &*run->phase;
  }
  doc::Quantity runs = doc::count(fewest, "run");
  if (most > fewest) runs.up_to = static_cast<double>(most);
  doc::Text text = most == 1 ? doc::Text("each failure ran once") : doc::text("each row is the worst of {}", runs);
  if (phase != nullptr)
    text += doc::text(", {} the phase of the {} cycle that loses the most work", phase->worst ? "including" : "without",
                      phase->cycle);
  const auto is_proposed = [&](const FailureRow& row) { return scenario_of(suite, row).folded_runs > 0; };
  if (ranges::any_of(table.failures, is_proposed)) text += "; a folded job chose the seeds where it left no doubt";
  const bool stops_early = phase != nullptr && ranges::any_of(table.failures, [](const FailureRow& row) {
                             return !row.failed_checks.empty();
                           });
  return doc::text(
      "in a simulation, and not on a real cluster; {}.{}", text,
      stops_early ? " A failure that breaks a limit is tried at no further phase, and can take longer." : "");
}

void add_once(std::vector<std::string>& items, const std::string& item) {
  if (ranges::count(items, item) == 0) items.push_back(item);
}

/// The assumptions, guesses and unmeasured behaviour of all failures.
doc::Blocks basis_blocks(const harness::SuiteResult& suite, const FailureTable& table) {
  std::vector<std::string> keys;
  std::vector<std::string> assumed;
  std::vector<std::string> unmeasured;
  for (const FailureRow& row : table.failures) {
    const harness::ScenarioResult& scenario = scenario_of(suite, row);
    for (const harness::Assumption& assumption : scenario.assumptions) {
      if (ranges::count(keys, assumption.key) != 0) continue;
      keys.push_back(assumption.key);
      assumed.push_back(assumption.description + " (`" + assumption.key + "`)");
    }
    for (const std::string& behaviour : scenario.subject.unmeasured) add_once(unmeasured, behaviour);
  }
  for (const std::string& key : scenario_of(suite, table.failures.front()).subject.guessed)
    if (ranges::count(keys, key) == 0) assumed.push_back("the guessed value of `" + key + "`");
  assumed.emplace_back("the downtimes above (`failures.restart_after`)");
  const auto fact = [](const char* name, const doc::Text& text) {
    return doc::note(doc::text("{} {}", doc::strong(name), text));
  };
  doc::Blocks blocks{doc::apart(fact("Measured:", measured_text(suite, table))),
                     fact("Assumed:", doc::prose(in_prose(assumed) + "."))};
  if (const auto& fit = scenario_of(suite, table.failures.front()).restart_fit)
    blocks.push_back(doc::note(doc::prose(restart_fit_text(*fit))));
  if (!table.decision.command.empty())
    blocks.emplace_back(doc::Command{table.decision.command, "To simulate the change:"}, doc::kPage);
  if (!unmeasured.empty())
    blocks.push_back(fact("Not compared with the real system:", doc::prose(in_prose(unmeasured) + ".")));
  return blocks;
}

/// What else qualifies the verdict, of all jobs.
doc::Blocks reservation_blocks(const harness::SuiteResult& suite) {
  doc::Blocks blocks;
  for (const std::string& sentence : reservations_of(suite))
    blocks.push_back(doc::note(doc::prose(sentence), doc::kBriefAndPage));
  if (const harness::RunResult* const dropped = most_dropped(suite))
    blocks.push_back(doc::note(doc::prose(drops_advice(suite, *dropped)), doc::kBriefAndPage));
  blocks.push_back(doc::note(doc::prose(caveat_count(suite)), doc::kBrief));
  return blocks;
}

doc::Blocks job_blocks(const harness::SuiteResult& suite, const FailureTable& table, size_t place, bool is_alone) {
  const std::vector<std::string> sentences = failure_sentences(suite, table);
  doc::Blocks blocks{doc::apart(doc::lead(doc::prose(sentences.front()))),
                     doc::paragraph(doc::prose(joined({sentences.begin() + 1, sentences.end()}, " ")))};
  doc::append(blocks, data_safety_blocks(suite, table));
  for (const std::string& hazard : table.hazards)
    blocks.emplace_back(doc::Finding{doc::Tone::kBad, doc::prose(hazard)});
  blocks.emplace_back(doc::Chart{.id = "usual-failures", .index = place, .fallback = failures_as_text(suite, table)});
  blocks.push_back(doc::note(
      "Recovery is the time until the job has caught up. The output gap is the longest time without new results.",
      doc::kPage));
  blocks.push_back(doc::apart(doc::paragraph(usual_gap_sentence(suite, table))));
  blocks.push_back(doc::paragraph(turning_point_sentence(suite, table)));
  blocks.push_back(doc::note(doc::prose(bounded_settings_sentence(suite, table))));
  const std::optional<harness::RestartFit>& fit = scenario_of(suite, table.failures.front()).restart_fit;
  if (fit) blocks.push_back(doc::note(doc::prose(restart_fit_text(*fit)), doc::kBrief));
  blocks.push_back(doc::note("These figures come from a simulation, and not from a real cluster.", doc::kBriefAndPage));
  if (is_alone) doc::append(blocks, only_in(doc::kTerminal, reservation_blocks(suite)));
  doc::Blocks decision = decision_blocks(table);
  const auto estimated = ranges::count_if(table.failures, [&](const FailureRow& row) {
    const std::optional<harness::UsualFailure>& failure = scenario_of(suite, row).usual_failure;
    return failure && failure->changed && failure->changed->estimated;
  });
  if (estimated > 0)
    decision.push_back(
        doc::note(doc::text("The change was tried on a smaller copy of the job in {} that passed without it.",
                            doc::count(static_cast<uint64_t>(estimated), "failure"))));
  blocks.emplace_back(doc::Section{.id = place == 0 ? "decision" : "decision-" + std::to_string(place + 1),
                                   .title = "Decision",
                                   .blocks = std::move(decision),
                                   .on_first_sheet = true});
  return blocks;
}

doc::Blocks typical_blocks(const FailureTable& table) {
  return {figure_table(table, failure_columns(table), true),
          doc::note("Typical is the median over the seeds, and of two runs the shorter one.")};
}

/// The report of one job, whose last two sections a reader opens.
doc::Blocks job_report(const harness::SuiteResult& suite, const FailureTable& table, size_t place, bool is_alone) {
  doc::Blocks blocks = job_blocks(suite, table, place, is_alone);
  doc::Section basis{.id = "report-basis",
                     .title = "What was measured and assumed",
                     .blocks = basis_blocks(suite, table),
                     .closed = true};
  if (is_alone) doc::append(basis.blocks, only_in(doc::kPage, reservation_blocks(suite)));
  blocks.emplace_back(std::move(basis), doc::kDetail);
  blocks.emplace_back(
      doc::Section{
          .id = "typical", .title = "Worst and typical figures", .blocks = typical_blocks(table), .closed = true},
      doc::kDetail);
  return blocks;
}

doc::Blocks fleet_report(const harness::SuiteResult& suite, const std::vector<FailureTable>& tables) {
  doc::Blocks blocks = fleet_blocks(suite, tables);
  doc::append(blocks, reservation_blocks(suite));
  for (const size_t place : worst_jobs_first(suite, tables))
    blocks.emplace_back(doc::Section{.id = job_section_id(place),
                                     .title = tables[place].job,
                                     .blocks = job_report(suite, tables[place], place, false),
                                     .closed = true,
                                     .hint = job_verdict(tables[place])},
                        doc::kDetail);
  return blocks;
}

}  // namespace

bool is_recovery_report(const Contents& contents) {
  const auto is_usual = [](const harness::ScenarioResult& scenario) { return scenario.usual_failure.has_value(); };
  return contents.comparison == nullptr && !contents.suite.scenarios.empty() &&
         ranges::all_of(contents.suite.scenarios, is_usual);
}

doc::Document usual_failures_document(const Contents& contents) {
  const std::vector<FailureTable> tables = failure_tables(contents.suite);
  doc::Blocks blocks{{verdict_block(contents), doc::kPage}};
  doc::append(blocks, tables.size() == 1 ? job_report(contents.suite, tables.front(), 0, true)
                                         : fleet_report(contents.suite, tables));
  std::vector<std::string> jobs;
  jobs.reserve(tables.size());
  for (const FailureTable& table : tables) jobs.push_back(table.job);
  return {"Recovery report: " + in_prose(jobs, 3), std::move(blocks)};
}

std::vector<FailureColumn> failure_columns(const FailureTable& table) {
  std::vector<FailureColumn> columns;
  for (FailureColumn column :
       {FailureColumn{"recovery", &FailureRow::recovery_time}, FailureColumn{"output gap", &FailureRow::output_gap},
        FailureColumn{"longest latency", &FailureRow::max_latency}}) {
    std::map<std::optional<Duration>, size_t> rows_by_limit;
    for (const FailureRow& row : table.failures)
      if (const std::optional<FailureFigure>& figure = row.*column.figure) ++rows_by_limit[figure->limit];
    if (rows_by_limit.empty()) continue;
    column.limit = std::ranges::max_element(rows_by_limit, {}, [](const auto& entry) { return entry.second; })->first;
    column.is_main = rows_by_limit.rbegin()->first || column.figure != &FailureRow::max_latency;
    columns.push_back(column);
  }
  return columns;
}

doc::Text worst_cell(const FailureRow& row, const FailureColumn& column) {
  const std::optional<FailureFigure>& figure = row.*column.figure;
  if (!figure) return "–";
  doc::Text time = limited_time(figure->worst, figure->worst_censored, figure->limit);
  if (figure->limit == column.limit) return time;
  return figure->limit ? doc::text("{} (limit {})", time, *figure->limit) : doc::text("{} (no limit)", time);
}

std::string failure_description(const FailureRow& row) {
  return row.description.empty() ? "" : capitalized(row.description) + ".";
}

}  // namespace wavetank::reports
