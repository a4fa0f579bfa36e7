// The table and the checks cover all runs. The tiles, the reason and the command are those of the headline's run.
#include "reports/answers/scenario_blocks.h"

#include <fmt/format.h>

#include <utility>
#include <vector>

#include "base/ranges.h"
#include "reports/answers/advice_blocks.h"
#include "reports/answers/brevity.h"
#include "reports/answers/check_findings.h"
#include "reports/answers/run_blocks.h"
#include "reports/answers/run_details.h"
#include "reports/answers/shown_run.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/document/render.h"
#include "reports/figures/fault_table.h"
#include "reports/figures/objective.h"
#include "reports/figures/worst_run.h"
#include "reports/text/caveats.h"
#include "reports/text/contract_text.h"
#include "reports/text/drops.h"
#include "reports/text/margin_text.h"
#include "reports/text/reservations.h"
#include "reports/text/run_text.h"
#include "reports/text/search_text.h"
#include "reports/text/words.h"
#include "reports/verdict/verdict.h"

namespace wavetank::reports {
namespace {

using harness::RunResult;

// The lengths of the brief answer, with the verdict's lines above and below these blocks.
constexpr size_t kLinesOfPass = 14;
constexpr size_t kMostLines = 22;
constexpr size_t kVerdictLines = 2;

doc::Chart scenario_chart(std::string id, const Contents& contents, const ScenarioFigures& one) {
  return {.id = std::move(id), .index = static_cast<size_t>(one.scenario - contents.suite.scenarios.data())};
}

doc::Text judged_cell(const FaultCell& cell) {
  if (cell.status == FaultCell::Status::kNotJudged) return cell.text;
  return cell.status == FaultCell::Status::kMet ? "✓ " + cell.text : doc::toned(doc::Tone::kBad, "✗ " + cell.text);
}

/// The brief view keeps the rows that miss a limit, and then those with the longest recovery. A page adds bars.
doc::Chart fault_chart(const Contents& contents, const ScenarioFigures& one, Brevity brevity = Brevity::kNone) {
  const FaultTable faults = fault_table(one);
  const bool has_ids = faults.needs_ids || brevity == Brevity::kNone;
  const size_t listed = brevity < Brevity::kFewFaults ? 8 : 3;
  doc::Table table{"Each fault",
                   {{has_ids ? "fault" : ""},
                    {.name = has_ids ? "" : "fault", .fit = doc::Table::Fit::kShorten},
                    {faults.recovery_title},
                    {faults.gap_title},
                    {""}}};
  std::vector<size_t> order;
  for (const FaultRow& row : faults.rows) {
    order.push_back(table.rows.size());
    table.rows.push_back({{has_ids ? row.id : "", doc::prose(row.description), judged_cell(row.recovery),
                           faults.gap_title.empty() ? "" : judged_cell(row.output_gap), row.remark}});
  }
  ranges::stable_sort(order, std::greater(),
                      [&](size_t i) { return std::pair(faults.rows[i].misses_limit(), faults.rows[i].longest); });
  for (size_t rank = listed; rank < order.size(); ++rank) table.rows[order[rank]].shown = doc::kDetail;
  doc::Chart chart = scenario_chart("faults", contents, one);
  chart.fallback = {table};
  if (order.size() > listed)
    chart.fallback.push_back(
        doc::paragraph(doc::text("… and {} more (--verbose)", doc::count(order.size() - listed)), doc::kBrief));
  return chart;
}

doc::Block margin_paragraph(const harness::ScenarioResult& scenario) {
  std::vector<doc::Text> sentences;
  for (const std::string& sentence : margin_sentences(scenario))
    sentences.push_back(sentences.empty() && scenario.margin ? doc::strong(doc::prose(sentence))
                                                             : doc::prose(sentence));
  return doc::paragraph(doc::join(sentences, " "));
}

class ScenarioAnswer {
 public:
  ScenarioAnswer(const Contents& contents, const ScenarioFigures& one, const TerminalOptions& options)
      : contents_(contents),
        suite_(contents.suite),
        options_(options),
        one_(one),
        scenario_(*one.scenario),
        run_(*headline_run(suite_, one)) {}

  doc::Blocks blocks(unsigned full) const {
    doc::Blocks blocks = only_in(full | doc::kPage, full_blocks());
    if ((full & doc::kBrief) == 0) doc::append(blocks, only_in(doc::kBrief, brief_blocks()));
    return blocks;
  }

  doc::Blocks row_blocks(const doc::Block& timeline) const {
    doc::Blocks blocks = check_findings(one_, run_);
    doc::append(blocks, {doc::note(shown_run_sentence()), scenario_chart("key-figures", contents_, one_),
                         fault_chart(contents_, one_), margin_paragraph(scenario_), timeline});
    doc::append(blocks, advice_blocks(suite_, one_, run_, options_));
    blocks.emplace_back(doc::Command{reproduce_command(run_, settings_of(suite_, run_)), command_label()});
    doc::append(blocks, worse_run_blocks(suite_, one_));
    return blocks;
  }

 private:
  /// Says as much as fits.
  doc::Blocks brief_blocks() const {
    const bool passed = scenario_.conclusion == harness::ScenarioResult::Conclusion::kPassed;
    for (Brevity brevity = Brevity::kNoSeeds;; brevity = static_cast<Brevity>(std::to_underlying(brevity) + 1)) {
      doc::Blocks blocks = brief_blocks(brevity);
      const std::string text = doc::to_terminal(blocks, {.width = kReportColumns});
      const size_t lines = static_cast<size_t>(ranges::count(text, '\n')) + kVerdictLines;
      const size_t most = passed && brevity < Brevity::kPlainPass ? kLinesOfPass : kMostLines;
      if (lines <= most || brevity == Brevity::kNoTable) return blocks;
    }
  }

  doc::Blocks brief_blocks(Brevity brevity) const {
    const bool is_roomy = brevity < Brevity::kKeysOnly;
    doc::Blocks blocks{doc::paragraph(doc::prose(setting_sentence(scenario_)))};
    if (brevity < Brevity::kNoTable)
      blocks = {doc::paragraph(simulation_sentence()),
                doc::paragraph(doc::prose(brevity < Brevity::kNoMargin ? scenario_.summary : "")),
                fault_chart(contents_, one_, brevity)};
    blocks.push_back(set_apart(check_findings(one_, run_, brevity)));
    doc::Blocks ending = remarks();
    doc::append(ending, advice_blocks(suite_, one_, run_, options_, brevity));
    ending.push_back(doc::paragraph(caveat_count(suite_)));
    doc::append(ending, commands());
    blocks.emplace_back(doc::Section{.blocks = std::move(ending)});
    blocks.back().apart = is_roomy;
    return blocks;
  }

  /// For a page, and for a terminal that shows the details of the worst run.
  doc::Blocks full_blocks() const {
    const doc::Blocks checks = check_findings(one_, run_);
    doc::Blocks blocks = only_in(doc::kPage, page_lead());
    doc::append(blocks, only_in(doc::kPage, checks));
    blocks.push_back(doc::paragraph(simulation_sentence(), doc::kTerminal));
    blocks.push_back(doc::paragraph(doc::prose(scenario_.summary), run_.real ? doc::kTerminal : doc::kAlways));
    blocks.push_back(doc::note(doc::prose(setting()), doc::kPage));
    blocks.emplace_back(scenario_chart("key-figures", contents_, one_));
    doc::append(blocks, only_in(doc::kPage, worse_run_blocks(suite_, one_)));
    doc::append(blocks, only_in(run_.real ? doc::kPage : doc::kAlways, {fault_chart(contents_, one_)}));
    blocks.push_back(set_apart(only_in(doc::kTerminal, run_.real ? sentence_blocks({harm_sentence()}) : checks)));
    doc::append(blocks, only_in(doc::kPage, {margin_paragraph(scenario_)}));
    blocks.emplace_back(scenario_chart("timeline", contents_, one_));
    doc::append(blocks, only_in(doc::kTerminal, details()));

    doc::Blocks ending = only_in(doc::kTerminal, remarks());
    doc::append(ending, only_in(run_.real ? doc::kTerminal : 0, real_remarks()));
    doc::append(ending, only_in(doc::kPage, advice_blocks(suite_, one_, run_, options_)));
    doc::append(ending, commands());
    blocks.push_back(set_apart(std::move(ending)));
    return blocks;
  }

  doc::Blocks page_lead() const {
    const bool cut_short = suite_.interrupted || suite_.stopped_at_max_fail;
    std::vector<std::string> lead{cut_short ? failures_sentence(suite_)
                                            : objective_sentence({one_}, subject_of(suite_))};
    if (passes_with_expected_violation(suite_))
      lead.insert(lead.begin(), "The scenario is meant to violate a check, and it did.");
    if (!cut_short && scenario_.failing > 0 && (suite_.runs.size() > 1 || lead.front().empty()))
      lead.push_back(failures_sentence(suite_));
    std::erase(lead, "");
    const SuiteVerdict verdict = verdict_of(contents_);
    // A reservation in the heading explains the verdict already.
    if (lead.empty() && verdict.but.empty())
      lead.push_back(verdict.tone == "good" && !has_time_limit(scenario_)
                         ? "No check failed. The scenario sets no time limit."
                         : failures_sentence(suite_));
    doc::Blocks blocks = sentence_blocks(lead);
    if (!lead.empty()) blocks.front() = doc::lead(doc::prose(lead.front()));
    return blocks;
  }

  doc::Text simulation_sentence() const {
    const harness::Subject& subject = scenario_.subject;
    if (subject.system.empty()) return {};
    if (run_.real) return doc::prose(setting_sentence(scenario_.name, subject, true));
    return doc::text("A simulation of {}.",
                     doc::join({subject.system, subject.load, scenario_.faults.empty() ? "without faults" : ""}));
  }

  /// The answer on a real run has no list of checks that would say this.
  std::string harm_sentence() const {
    const std::vector<std::string> harm = harm_clauses(run_);
    const std::string clause = harm.empty() ? harmless_clause(run_) : in_prose(harm);
    return clause.empty() ? "" : capitalized(clause) + ".";
  }

  /// A page is sent on to people who have never heard of the program.
  std::string setting() const {
    std::string text = run_.real ? "These are real runs." : "These results come from a simulation.";
    if (!scenario_.subject.system.empty())
      text = setting_sentence(scenario_.name, scenario_.subject, run_.real.has_value());
    return one_.all_runs().size() < 2 ? text : text + " " + shown_run_sentence();
  }

  std::string shown_run_sentence() const {
    if (one_.all_runs().size() < 2) return {};
    return fmt::format("The figures and the timeline are those of {}.", shown_run_phrase(suite_, one_));
  }

  doc::Blocks details() const {
    doc::Blocks blocks{set_apart(short_advice_blocks(suite_, one_))};
    if (one_.all_runs().size() > 1) {
      blocks.push_back(set_apart(worse_run_blocks(suite_, one_)));
      blocks.push_back(doc::apart(
          doc::paragraph(fmt::format("The details below are those of {}.", shown_run_phrase(suite_, one_)))));
    }
    doc::append(blocks, run_details(suite_, scenario_, run_, options_));
    blocks.emplace_back(remedy_section(worst_run(suite_, one_)->remedies));
    return blocks;
  }

  /// Without faults there is no table, and these figures are the answer.
  std::string usual_figures() const {
    if (!scenario_.faults.empty() || run_.real) return {};
    std::vector<std::string> figures;
    for (const auto& [key, name] : {std::pair{"latency_p99", "p99 latency"}, {"output_gap", "output gap"}})
      if (const KeyFigure* const figure = one_.find(key); figure != nullptr && figure->value && !figure->limit)
        figures.push_back(fmt::format("the {} is {}", name, figure->text));
    return figures.empty() ? "" : capitalized(in_prose(figures)) + ".";
  }

  /// A hazard that decides the verdict stands among the reasons.
  std::string hazard_remark(const harness::Hazard& hazard) const {
    if (hazard.only_listed) return {};
    if (hazard.accepted) return fmt::format("Accepted (`{}`): {}", hazard.name, hazard.text);
    if (hazard.triggered || scenario_.failing > 0 || scenario_.usual_failure || run_.real) return {};
    return hazard.text + " `--usual-failures` includes that failure.";
  }

  /// What qualifies the figures above. The verbose view has the `brief` remarks in its details.
  doc::Blocks remarks() const {
    std::vector<std::string> brief = ignored_sentences(suite_);
    brief.insert(brief.begin(), usual_figures());
    std::vector<std::string> all{stays_slower_sentence(run_)};
    if (run_.scale && run_.scale->overloaded) all.emplace_back("The job cannot keep up with its input.");
    for (std::string& sentence : weak_fault_sentences(suite_)) all.push_back(std::move(sentence));
    if (suite_.interrupted || suite_.stopped_at_max_fail) all.push_back(failures_sentence(suite_));
    for (const harness::Hazard& hazard : scenario_.subject.named_hazards) all.push_back(hazard_remark(hazard));
    if (!run_.real && !scenario_.subject.system.empty() && scenario_.subject.of_records && scenario_.guarantees.empty())
      all.emplace_back("No delivery guarantee was checked (`expect.guarantee: none`).");
    if (const RunResult* const dropped = most_dropped(suite_)) all.push_back(drops_advice(suite_, *dropped));
    if (scenario_.failing == 0) all.push_back(stall_advice({one_}));
    doc::Blocks blocks = only_in(run_.real ? 0 : doc::kBrief, sentence_blocks(brief));
    doc::append(blocks, sentence_blocks(all));
    if (scenario_.folded_runs > 0)
      blocks.push_back(doc::paragraph(
          doc::text("A folded job ran {} seeds and chose the slowest; `--seeds {}` runs all on the whole job.",
                    doc::count(scenario_.folded_runs), doc::count(scenario_.folded_runs)),
          doc::kVerbose));
    return blocks;
  }

  /// The report on a real run has no list of checks that would give the reasons.
  doc::Blocks real_remarks() const {
    doc::Blocks blocks = {prediction_section(suite_)};
    doc::append(blocks, sentence_blocks(known_failure_sentences(suite_)));
    for (const harness::Reason& reason : scenario_.reasons)
      blocks.emplace_back(
          doc::Finding{scenario_.failed_over_suite ? doc::Tone::kBad : doc::Tone::kDoubt, doc::prose(reason.text)});
    return blocks;
  }

  bool fails() const { return one_.is_phase_run(run_) ? scenario_.failed_over_suite : failing(suite_, run_); }

  std::string command_label() const {
    return fails() ? "Reproduce:" : one_.all_runs().size() > 1 ? "Repeat the worst run:" : "Repeat this run:";
  }

  /// The brief view has a command only for a failure.
  doc::Blocks commands() const {
    doc::Blocks blocks;
    if (fails())
      blocks = only_in(explained_run(suite_) != nullptr ? doc::kTerminal : doc::kAlways,
                       reproduce_blocks(run_, settings_of(suite_, run_)));
    else if (one_.all_runs().size() > 1)
      blocks.emplace_back(doc::Command{reproduce_command(run_, settings_of(suite_, run_)), command_label()},
                          doc::kDetail);
    for (const RunResult* run : one_.runs) doc::append(blocks, only_in(doc::kTerminal, shrunk_blocks(*run)));
    return blocks;
  }

  const Contents& contents_;
  const harness::SuiteResult& suite_;
  const TerminalOptions& options_;
  const ScenarioFigures& one_;
  const harness::ScenarioResult& scenario_;
  const RunResult& run_;
};

}  // namespace

doc::Blocks scenario_blocks(const Contents& contents, const ScenarioFigures& one, const TerminalOptions& options,
                            unsigned full_views) {
  return ScenarioAnswer(contents, one, options).blocks(full_views);
}

doc::Blocks scenario_row_blocks(const Contents& contents, const ScenarioFigures& one, const doc::Block& timeline) {
  const harness::ScenarioResult& scenario = *one.scenario;
  doc::Blocks blocks;
  if (!scenario.subject.system.empty())
    blocks.push_back(doc::note(
        doc::prose(setting_sentence(scenario.name, scenario.subject, !one.runs.empty() && one.runs.front()->real))));
  const TerminalOptions options;
  doc::append(blocks, one.runs.empty() ? sentence_blocks(sentences_of(scenario.reasons))
                                       : ScenarioAnswer(contents, one, options).row_blocks(timeline));
  return blocks;
}

}  // namespace wavetank::reports
