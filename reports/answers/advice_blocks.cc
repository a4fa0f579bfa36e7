// A page shows the reason and the remedy as two panels.
#include "reports/answers/advice_blocks.h"

#include <fmt/format.h>

#include <vector>

#include "base/ranges.h"
#include "harness/remedies.h"
#include "harness/time_limits.h"
#include "reports/answers/run_blocks.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/figures/fault_table.h"
#include "reports/figures/worst_run.h"
#include "reports/text/remedy_text.h"
#include "reports/text/run_text.h"
#include "reports/text/slowdown_text.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

class RunAdvice {
 public:
  RunAdvice(const harness::SuiteResult& suite, const ScenarioFigures& one, const harness::RunResult& run,
            const TerminalOptions& options, Brevity brevity)
      : suite_(suite),
        options_(options),
        brevity_(brevity),
        one_(one),
        scenario_(*one.scenario),
        run_(run),
        tried_(*worst_run(suite, one)) {}

  doc::Blocks blocks() const {
    if (fails_by_settings()) return {};
    return {
        doc::Chart{.id = "advice",
                   .fallback = {doc::Section{.blocks = why()}, doc::Section{.id = "best-remedy", .blocks = remedy()}}}};
  }

 private:
  /// The runs then say nothing about the failure, and the hazard has its own remedy.
  bool fails_by_settings() const {
    return scenario_.failing == 0 && ranges::any_of(scenario_.subject.named_hazards, [](const auto& hazard) {
             return hazard.triggered && !hazard.accepted;
           });
  }

  /// The first unexpected violation that is not just a time over its limit; null if there is none.
  const faults::Finding* wrong_behaviour() const {
    if (one_.is_phase_run(run_) && !scenario_.failed_over_suite) return nullptr;
    for (const std::string& name : harness::violated_by(run_, scenario_.expected_violations))
      if (!harness::is_time_limit(name)) return &*ranges::find(run_.findings, name, &faults::Finding::invariant);
    return nullptr;
  }

  /// As the table of faults calls them.
  std::vector<std::string> fault_names(const faults::Recovery& episode) const {
    std::vector<std::string> names = episode.faults;
    const FaultTable table = fault_table(one_);
    if (brevity_ == Brevity::kNone || table.needs_ids) return names;
    for (std::string& name : names)
      if (const auto row = ranges::find(table.rows, written_fault_id(name), &FaultRow::id); row != table.rows.end())
        name = row->description;
    return names;
  }

  /// The cause of the figure that is over its limit, or else the longest phases of the longest recovery.
  std::string time_explanation() const {
    const std::vector<std::string> violated = harness::violated_by(run_, scenario_.expected_violations);
    const faults::Recovery* const episode = harness::slowest_episode(run_);
    if (episode != nullptr && episode->censored && episode->outlasted_input)
      return fmt::format(
          "the job caught up only because the input ended.{} A longer `workload.duration` shows whether and when it "
          "would recover under load.",
          run_.time_spent.empty() ? "" : " " + time_spent_sentence(run_));
    if (run_.consumer && ranges::count(violated, "recovery-time") == 0) {
      const faults::OutputGap& gap = run_.consumer->longest_gap;
      if (!gap.cause.empty() && (ranges::count(violated, "output-gap") != 0 || gap.censored || episode == nullptr))
        return fmt::format("during the output gap, {}.", gap.cause);
      if (ranges::count(violated, "latency") != 0 && !run_.consumer->latency.cause.empty())
        return fmt::format("while the slowest result waited, {}.", run_.consumer->latency.cause);
    }
    if (episode != nullptr && episode->slowdown) return slowdown_explanation(*episode);
    const bool passed = scenario_.conclusion == harness::ScenarioResult::Conclusion::kPassed;
    const std::string phases = time_spent_clause(run_, !passed || brevity_ < Brevity::kPlainPass);
    if (phases.empty() || episode == nullptr) return {};
    const bool ambiguous = scenario_.faults.size() > 1 && !episode->faults.empty();
    return fmt::format("{}the recovery {}spent {}.", trigger_clause(run_),
                       ambiguous ? "from " + in_prose(fault_names(*episode), 3) + " " : "", phases);
  }

  doc::Blocks why() const {
    const faults::Finding* const finding = wrong_behaviour();
    std::string text = time_explanation();
    if (finding != nullptr) text = finding->witnesses.empty() ? "" : "for example, " + finding->witnesses.front() + ".";
    const bool explained = finding == nullptr && !text.empty();
    if (!text.empty() && one_.all_runs().size() > 1 && brevity_ == Brevity::kNone)
      text.insert(0, fmt::format("with {}, ", run_label(one_, run_)));
    doc::Blocks blocks{labelled_sentence(finding != nullptr ? "Evidence:" : "Why:", capitalized(text))};
    const harness::Remedy* const best = best_remedy(tried_);
    if (explained || tried_.remedies_tried || !needs_remedy(suite_, tried_) || best == nullptr) return blocks;
    // A recovery that was only too slow for the run has its cause in its phases.
    const bool only_slow = finding != nullptr && finding->invariant == "convergence" && !run_.time_spent.empty() &&
                           best->shortens != harness::Remedy::Figure::kNone;
    blocks.push_back(labelled_sentence("Why:", only_slow ? time_spent_sentence(run_) : advice()));
    return blocks;
  }

  /// What the first violated check advises, with its place in the scenario.
  std::string advice() const {
    for (const std::string& name : harness::violated_by(run_, scenario_.expected_violations)) {
      const faults::Finding& finding = *ranges::find(run_.findings, name, &faults::Finding::invariant);
      if (finding.advice.empty()) continue;
      const std::string place = options_.place_of ? options_.place_of(run_, finding) : "";
      return capitalized(finding.advice) + (place.empty() ? "" : fmt::format(" ({})", place));
    }
    return {};
  }

  doc::Blocks remedy() const {
    if (!shows_remedy(suite_, tried_)) return {};
    const harness::Remedy* const best = best_remedy(tried_);
    doc::Blocks blocks;
    if (best == nullptr) {
      const bool only_slow = tried_.remedies_tried || (wrong_behaviour() == nullptr && !remedy_answer(tried_).empty());
      blocks.push_back(labelled_sentence("Remedy:", only_slow ? remedy_answer(tried_) : advice()));
    } else {
      std::string text = remedy_sentence(*best);
      if (const std::string worth = gain_and_price(*best); !worth.empty()) text += " " + worth;
      if (best->trial && best->trial->runs == 1 && &tried_ != &run_ && !one_.is_phase_run(run_))
        text += fmt::format(" The gain is that of seed {}.", tried_.seed);
      if (best->trial && !best->trial->after.violated.empty()) text.insert(0, "No tried change is enough. ");
      blocks.push_back(labelled_sentence("Remedy:", text));
      doc::append(blocks, remedy_setting_blocks(*best));
      // A failure can need several changes, such as one against losses and one against duplicates.
      if (const auto others = ranges::count_if(tried_.remedies, harness::is_worth_advising) - 1;
          others > 0 && brevity_ < Brevity::kNoMargin)
        blocks.push_back(doc::paragraph(fmt::format("--verbose lists {} more.", others), doc::kTerminal));
    }
    if (!tried_.remedies_tried) return blocks;
    // Whoever asks for all remedies gets their list in the terminal. A page has a section for it.
    blocks = only_in(doc::kPage, blocks);
    doc::append(blocks, only_in(doc::kTerminal, {labelled_sentence("Remedy:", remedy_answer(tried_)),
                                                 remedy_section(tried_.remedies)}));
    return blocks;
  }

  const harness::SuiteResult& suite_;
  const TerminalOptions& options_;
  Brevity brevity_;
  const ScenarioFigures& one_;
  const harness::ScenarioResult& scenario_;
  const harness::RunResult& run_;
  const harness::RunResult& tried_;
};

}  // namespace

doc::Blocks advice_blocks(const harness::SuiteResult& suite, const ScenarioFigures& one, const harness::RunResult& run,
                          const TerminalOptions& options, Brevity brevity) {
  return RunAdvice(suite, one, run, options, brevity).blocks();
}

doc::Blocks short_advice_blocks(const harness::SuiteResult& suite, const ScenarioFigures& one) {
  const harness::RunResult& tried = *worst_run(suite, one);
  doc::Blocks blocks = sentence_blocks(
      {time_spent_sentence(*headline_run(suite, one)), shows_remedy(suite, tried) ? remedy_answer(tried) : ""});
  if (!one.scenario->usual_failure)
    doc::append(blocks, only_in(doc::kVerbose,
                                sentence_blocks({one.scenario->phases_tried, basis_note(one.scenario->subject)})));
  return only_in(doc::kTerminal, blocks);
}

}  // namespace wavetank::reports
