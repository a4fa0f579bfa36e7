// Every answer has the same frame: its own blocks, the trends, the terminal's verdict and the page's sections.
#include "reports/answers/suite_document.h"

#include <utility>

#include "base/ranges.h"
#include "base/text.h"
#include "reports/answers/gate_document.h"
#include "reports/answers/page_sections.h"
#include "reports/answers/real_run_blocks.h"
#include "reports/answers/scenario_blocks.h"
#include "reports/answers/search_document.h"
#include "reports/answers/suite_blocks.h"
#include "reports/answers/trend_text.h"
#include "reports/answers/usual_failures_document.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/answers/verification_answer.h"
#include "reports/figures/fault_table.h"
#include "reports/gate/changes.h"
#include "reports/text/format_remarks.h"
#include "reports/text/load_age.h"
#include "reports/text/margin_text.h"
#include "reports/text/real_text.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using harness::SuiteResult;

/// The views, as a union of doc::Shown, in which the suite is told as its only scenario. The others have a table.
unsigned views_of_one_scenario(const Contents& contents, const TerminalOptions& options) {
  const SuiteResult& suite = contents.suite;
  if (suite.scenarios.size() != 1 || suite.sweep || suite.exploration) return 0;
  const harness::ScenarioResult& scenario = suite.scenarios.front();
  if (runs_of_scenario(suite, scenario).empty()) return 0;
  if (scenario.usual_failure || !scenario.standing.empty()) return doc::kPage;
  if (suite.planned <= 1 || scenario.automatic_seeds) return doc::kAlways;
  // Whoever names the seeds wants the tallies over them, and not the details of one.
  return has_real_runs(suite) || options.all_timeline ? doc::kPage : doc::kBriefAndPage;
}

/// "orders, seeds 1..3".
doc::Text scenario_subject(const Contents& contents) {
  std::vector<uint64_t> seeds;
  seeds.reserve(contents.suite.runs.size());
  for (const harness::RunResult& run : contents.suite.runs) seeds.push_back(run.seed);
  ranges::stable_sort(seeds);
  return doc::strong(contents.suite.scenarios.front().name) + ", " + seeds_text(seeds);
}

/// "orders, 3 runs". The details of a real run follow, so its seed is named.
doc::Text brief_subject(const Contents& contents) {
  const SuiteResult& suite = contents.suite;
  if (has_real_runs(suite)) return scenario_subject(contents);
  return doc::join({doc::strong(suite.scenarios.front().name),
                    suite.runs.size() > 1 ? doc::Text(doc::count(suite.runs.size(), "run")) : doc::Text()});
}

/// Of many sentences only the last, which lists the assumed keys. The rows have each scenario's own.
doc::Blocks page_margins(const SuiteResult& suite) {
  constexpr size_t kMostSentences = 3;
  std::vector<std::string> sentences = suite_margin_sentences(suite);
  if (sentences.size() > kMostSentences) sentences.erase(sentences.begin(), sentences.end() - 1);
  return only_in(doc::kPage, sentence_blocks(sentences));
}

/// What the runs say by themselves.
doc::Blocks blocks_of_runs(const Contents& contents, const std::vector<ScenarioFigures>& all,
                           const TerminalOptions& options) {
  const unsigned as_one = views_of_one_scenario(contents, options);
  const unsigned as_table = doc::kAlways & ~as_one;
  doc::Blocks blocks;
  if (as_one != 0) {
    const bool is_full = has_real_runs(contents.suite) || options.all_timeline;
    blocks = only_in(as_one, scenario_blocks(contents, all.front(), options, is_full ? doc::kTerminal : doc::kVerbose));
  }
  if (as_table == 0) return blocks;
  doc::append(blocks, only_in(as_table, suite_blocks(contents, all, options)));
  doc::append(blocks, only_in(as_table, page_margins(contents.suite)));
  doc::append(blocks, only_in(as_table, suite_summary_blocks(contents.suite, all)));
  return blocks;
}

doc::Document plain_document(const Contents& contents, const std::vector<ScenarioFigures>& all,
                             const TerminalOptions& options) {
  doc::Blocks blocks{{page_verdict_block(contents), doc::kPage}};
  doc::append(blocks, only_in(doc::kPage, real_finding_blocks(contents.suite)));
  if (const unsigned terminal = views_of_one_scenario(contents, options) & doc::kTerminal; terminal != 0) {
    const doc::Verdict whole = verdict_block(contents, scenario_subject(contents));
    // The last line has what qualifies the verdict, so that the short answer says it once.
    doc::append(blocks, only_in(terminal, {{doc::Verdict{whole.tone, whole.word, brief_subject(contents)}, doc::kBrief},
                                           {whole, doc::kVerbose}}));
  }
  doc::append(blocks, blocks_of_runs(contents, all, options));
  return {.blocks = std::move(blocks)};
}

/// Without the verdict that ends it in the terminal.
doc::Document own_document(const Contents& contents, const std::vector<ScenarioFigures>& all,
                           const TerminalOptions& options) {
  const bool searched = !contents.suite.real_searches.empty();
  if (contents.comparison == nullptr && !searched && !is_recovery_report(contents))
    return plain_document(contents, all, options);
  doc::Document document = contents.comparison != nullptr && !searched ? gate_document(contents)
                           : searched                                  ? search_document(contents, options)
                                                                       : usual_failures_document(contents);
  if (std::holds_alternative<doc::Verdict>(document.blocks.back().content)) document.blocks.pop_back();
  if (searched && contents.comparison != nullptr)
    doc::append(document.blocks,
                only_in(doc::kTerminal, sentence_blocks(changes_of({contents.suite, contents.comparison}))));
  if (!searched) document.blocks.push_back(set_apart(only_in(doc::kVerbose, blocks_of_runs(contents, all, options))));
  return document;
}

}  // namespace

doc::Document suite_answer(const Contents& contents, const TerminalOptions& options) {
  const std::vector<ScenarioFigures> all = worst_first(contents.suite, contents.comparison);
  doc::Document document = own_document(contents, all, options);
  if (document.title.empty()) document.title = title_of(contents.suite);
  if (!contents.title.empty()) document.title = contents.title;
  doc::Blocks& blocks = document.blocks;
  if (contents.trends != nullptr) {
    doc::append(blocks, only_in(doc::kTerminal, trend_blocks(*contents.trends)));
    doc::append(blocks, sentence_blocks(changes_of({contents.suite, nullptr, contents.trends})));
  }
  doc::append(blocks, only_in(doc::kTerminal, sentence_blocks(lines_of(options.remark))));
  blocks.push_back(doc::paragraph(doc::toned(doc::Tone::kDoubt, doc::prose(old_load_sentence(contents.suite)))));
  blocks.emplace_back(verdict_block(contents), doc::kTerminal);
  return document;
}

doc::Document suite_document(const Contents& contents) {
  const std::vector<ScenarioFigures> all = worst_first(contents.suite, contents.comparison);
  doc::Document document = suite_answer(contents);
  // A recovery report has these notes above its decision.
  if (!is_recovery_report(contents)) doc::append(document.blocks, footnote_blocks(contents.suite, all));
  doc::append(document.blocks, page_sections(contents, all));
  return document;
}

doc::Document answer_of(const Contents& contents) {
  return contents.verification != nullptr ? verification_document(contents) : suite_answer(contents);
}

}  // namespace wavetank::reports
