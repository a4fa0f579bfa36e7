// In a terminal the answer begins with the failures, because their accounts may stand just above it.
#include "reports/answers/search_document.h"

#include <fmt/format.h>

#include <array>

#include "base/counted.h"
#include "base/ranges.h"
#include "base/text.h"
#include "harness/coverage.h"
#include "reports/answers/real_run_blocks.h"
#include "reports/answers/search_coverage.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/document/render.h"
#include "reports/figures/coverage_table.h"
#include "reports/figures/objective.h"
#include "reports/text/contract_text.h"
#include "reports/text/search_text.h"
#include "reports/text/words.h"
#include "reports/verdict/verdict.h"

namespace wavetank::reports {
namespace {

/// A search of at most so many faults also lists the first that passed with a remark.
constexpr size_t kFewFaults = 20;
constexpr size_t kListedRemarks = 2;
constexpr size_t kNamedInUntried = 3;

std::string outcome_sentence(const harness::RealSearch& search) {
  using enum harness::SearchedFault::State;
  const std::array outcomes{std::pair(kPassed, "passed"), std::pair(kKnown, "failed in a known way"),
                            std::pair(kDoubtful, "stayed in doubt"), std::pair(kNoEffect, "had no effect")};
  std::vector<std::string> parts;
  uint64_t tried = 0;
  for (const auto& [state, words] : outcomes) {
    const auto count = ranges::count(search.faults, state, &harness::SearchedFault::state);
    if (count > 0) parts.push_back(fmt::format("{} {}", count, words));
    tried += static_cast<uint64_t>(count);
  }
  if (parts.size() == 1 && tried > 1) parts.front().insert(0, "all ");
  return fmt::format("The search of `{}` tried {}{}{}.", search.scenario, counted(tried, "fault"),
                     parts.empty() ? "" : ": ", joined(parts));
}

/// Untried cells with the same reason share a sentence, as they share a letter in the table.
std::vector<std::string> untried_sentences(const harness::RealSearch& search) {
  struct Untried {
    std::string reason;
    std::vector<std::string> kinds = {};
    std::vector<std::string> targets = {};
  };
  const auto add_once = [](std::vector<std::string>& names, const std::string& name) {
    if (ranges::count(names, name) == 0) names.push_back(name);
  };
  std::vector<Untried> groups;
  for (const harness::CoverageCell& cell : search.cells) {
    if (!harness::is_untried(cell)) continue;
    auto group = ranges::find(groups, cell.omission, &Untried::reason);
    if (group == groups.end()) group = groups.insert(group, Untried{cell.omission});
    add_once(group->kinds, cell.kind);
    add_once(group->targets, '"' + cell.target + '"');
  }
  std::vector<std::string> sentences;
  sentences.reserve(groups.size());
  for (const Untried& group : groups)
    sentences.push_back(fmt::format("Not tried on {}: {} ({}).", in_prose(group.targets, kNamedInUntried),
                                    joined(group.kinds), group.reason));
  return sentences;
}

/// The faults by their outcomes, and the remarks on those that passed.
doc::Finding outcome_of_search(const harness::RealSearch& search) {
  doc::Finding outcome{.text = doc::prose(unconfirmed_sentences(search) + outcome_sentence(search))};
  if (search.faults.size() > kFewFaults) return outcome;
  size_t remarks = 0;
  for (const harness::SearchedFault& fault : search.faults)
    if (fault.state == harness::SearchedFault::State::kPassed && !fault.reason.empty() && remarks++ < kListedRemarks)
      outcome.details.push_back(doc::paragraph(fault.description + ": " + fault_result_text(fault)));
  if (remarks > kListedRemarks)
    outcome.details.push_back(
        doc::paragraph(doc::text("… and {} more with a remark", doc::count(remarks - kListedRemarks))));
  return outcome;
}

/// What the search has not judged of this application. The verdict's line counts the untried kinds of fault.
doc::Blocks reservations_of_search(const harness::SuiteResult& suite, const harness::RealSearch& search) {
  doc::Blocks blocks;
  if (const auto run = ranges::find(suite.runs, search.scenario, &harness::RunResult::scenario);
      run != suite.runs.end())
    for (const harness::Caveat& caveat : run->caveats)
      if (caveat.kind == harness::Caveat::Kind::kNotJudged)
        blocks.push_back(
            doc::paragraph(doc::prose(caveat.text), limits_judgement(caveat) ? doc::kAlways : doc::kDetail));
  doc::append(blocks, only_in(doc::kDetail, sentence_blocks(untried_sentences(search))));
  for (const harness::SearchLimit& limit : search.limits)
    if (!limit.general) blocks.push_back(doc::paragraph(doc::prose(limit.text), doc::kBriefAndPage));
  blocks.push_back(doc::paragraph(silent_exit_warning(search), doc::kBriefAndPage));
  return blocks;
}

/// After a failure, its cause is the answer, so the short report says nothing else of that search.
doc::Blocks search_outcomes(const harness::SuiteResult& suite) {
  doc::Blocks blocks;
  for (const harness::RealSearch& search : joined_searches(suite)) {
    if (search.found_after) continue;
    const doc::Finding outcome = outcome_of_search(search);
    blocks.push_back(doc::apart({outcome, doc::kBrief}));
    blocks.push_back(doc::lead(outcome.text, doc::kPage));
    if (search.scenario == suite.real_searches.front().scenario)
      doc::append(blocks, only_in(has_guessed_contract(suite) ? doc::kBriefAndPage : doc::kPage,
                                  sentence_blocks(contract_sentences(suite))));
    doc::append(blocks, reservations_of_search(suite, search));
  }
  return blocks;
}

/// The heading of a page, and the failure that explains it.
doc::Blocks search_page_opening(const Contents& contents) {
  doc::Blocks blocks{page_verdict_block(contents)};
  doc::append(blocks, real_finding_blocks(contents.suite));
  if (explained_run(contents.suite) == nullptr)
    blocks.push_back(doc::lead(doc::prose(first_failure_sentence(contents.suite))));
  return only_in(doc::kPage, blocks);
}

doc::Blocks search_reasons(const harness::SuiteResult& suite) {
  doc::Blocks blocks;
  for (const harness::ScenarioResult& scenario : suite.scenarios)
    for (const harness::Reason& reason : scenario.reasons)
      blocks.emplace_back(doc::Finding{doc::Tone::kDoubt, doc::prose(reason.text)});
  return blocks;
}

}  // namespace

doc::Document search_document(const Contents& contents, const TerminalOptions& options,
                              const std::vector<PrintedFailure>& printed) {
  const harness::SuiteResult& suite = contents.suite;
  const doc::Blocks failures = search_failure_blocks(suite, printed, options);
  const bool has_failed = !failures.empty() || !printed.empty();
  doc::Blocks blocks = search_page_opening(contents);
  doc::append(blocks, failures);
  doc::append(blocks, search_outcomes(suite));
  doc::append(blocks, search_coverage_blocks(suite));
  doc::append(blocks, only_in(doc::kVerbose, sentence_blocks(contract_sentences(suite))));
  doc::append(blocks, only_in(doc::kTerminal, sentence_blocks(known_failure_sentences(suite))));
  if (is_interrupted_after_failure(suite)) blocks.push_back(doc::paragraph(kInterruptedAfterFailure, doc::kTerminal));
  if (!has_failed)
    blocks.push_back(
        doc::note("--verbose and --html show the faults, and what was not tried or not checked.", doc::kBrief));
  // What rules out a pass does not matter once the only search has failed.
  const bool reasons_matter = !has_failed || suite.real_searches.size() > 1;
  doc::append(blocks, only_in(reasons_matter ? doc::kAlways : doc::kVerbose, search_reasons(suite)));
  blocks.emplace_back(verdict_block(contents), doc::kTerminal);
  return {suite.real_searches.front().scenario, blocks};
}

std::string render_searches(const Contents& contents, const TerminalOptions& options,
                            const std::vector<PrintedFailure>& printed) {
  doc::Blocks blocks = search_document(contents, options, printed).blocks;
  blocks.insert(blocks.end() - 1, doc::Section{.blocks = sentence_blocks(lines_of(options.remark))});
  return doc::to_terminal(blocks, {options.color, options.verbose, options.width()});
}

}  // namespace wavetank::reports
