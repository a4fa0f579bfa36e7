// The report ends with what matters most, because that is where a terminal stops scrolling.
#include "reports/answers/run_details.h"

#include <fmt/format.h>

#include <utility>

#include "base/ranges.h"
#include "harness/accounting.h"
#include "reports/answers/cause_blocks.h"
#include "reports/answers/run_blocks.h"
#include "reports/answers/run_history.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/text/caveats.h"
#include "reports/text/consumer_text.h"
#include "reports/text/copies_table.h"
#include "reports/text/margin_text.h"
#include "reports/text/measures.h"
#include "reports/text/real_text.h"
#include "reports/text/scale.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using harness::RunResult;

doc::Table table_block(const Details::Table& source) {
  doc::Table table{source.title, {}};
  for (const std::string& name : source.columns) table.columns.push_back({name});
  for (const std::vector<std::string>& row : source.rows) table.rows.push_back({{row.begin(), row.end()}});
  return table;
}

doc::Section check_section(const RunResult& run) {
  doc::Section section{.title = "Checks"};
  for (const faults::Finding& finding : run.findings) {
    using faults::Verdict;
    const auto [tone, word] = finding.verdict == Verdict::kHolds      ? std::pair(doc::Tone::kGood, "held")
                              : finding.verdict == Verdict::kViolated ? std::pair(doc::Tone::kBad, "violated")
                              : finding.verdict == Verdict::kWaived   ? std::pair(doc::Tone::kWaived, "waived")
                                                                      : std::pair(doc::Tone::kSkipped, "not exercised");
    doc::Blocks details{doc::note(doc::join({word, doc::prose(finding.summary)}, ": "))};
    for (const faults::Finding::Waiver& waiver : finding.waivers)
      if (waiver.text != finding.summary) details.push_back(doc::note(doc::prose(waiver.text)));
    section.blocks.emplace_back(
        doc::Finding{tone, doc::strong(finding.invariant) + "  " + doc::prose(finding.sentence), details});
  }
  return section;
}

/// The figures of a run as named lines.
class RunFigures {
 public:
  explicit RunFigures(const RunResult& run) : run_(run) {}

  /// `verbose` adds the figures that only a developer needs. With `violations`, it names the violated checks.
  doc::Figures figures(bool verbose, bool violations) {
    if (run_.consumer) add_output(*run_.consumer);
    if (run_.peak_lag && (run_.scale || verbose)) add("Peak lag", counted(*run_.peak_lag, "record") + " not yet read");
    add_records(verbose);
    add_region_restarts();
    add("Counters", counters_text(run_.details.counters));
    add("Times", measures_text(run_.details.measures));
    if (verbose && !run_.real) add_simulation();
    CheckCounts counts;
    for (const faults::Finding& finding : run_.findings) counts.add(finding.verdict);
    add("Checks", counts.text() + (verbose ? "" : " (--verbose lists them)"));
    if (violations && counts.violated > 0) {
      const auto first = ranges::find(run_.findings, faults::Verdict::kViolated, &faults::Finding::verdict);
      add("Violated", joined(harness::violated_by(run_)) + (counts.violated == 1 ? ": " + first->summary : ""));
    }
    if (verbose && (!run_.real || run_.real->deterministic)) add("Digest", to_string(run_.digest));
    if (run_.real) {
      for (const auto& [label, fact] : real_run_facts(*run_.real)) add(label, fact);
      add("Note", real_run_note({&run_, 1}));
    }
    return std::move(figures_);
  }

 private:
  void add(const std::string& name, const std::string& value) {
    if (!value.empty()) figures_.figures.push_back({name, doc::prose(value)});
  }

  void add_output(const harness::ConsumerView& view) {
    harness::OutputGap gap = view.longest_gap;
    const std::string cause = std::exchange(gap.cause, {});
    add("Output gap", gap_text(gap));
    if (!cause.empty()) add("", "cause: " + cause);
    add("Latency", latency_text(view.latency));
    if (view.latency.censored > 0 && !gap.censored && !view.latency.cause.empty())
      add("", "cause: " + view.latency.cause);
  }

  void add_records(bool verbose) {
    add("Records", counts_text(run_.counts, ""));
    // The line above is enough for a job that has delivered everything.
    if (run_.accounting && (!run_.counts.of_records || verbose || run_.accounting->delivered != run_.accounting->input))
      add("Input", harness::input_text(*run_.accounting));
    // Duplicates that the guarantee allows are in no violation, which would show them.
    for (const faults::Finding& finding : run_.findings)
      if (finding.verdict != faults::Verdict::kViolated && finding.doubled > 0)
        add("Duplicates",
            fmt::format("{}, allowed by {}", grouped(finding.doubled * record_weight(run_)), finding.invariant));
  }

  void add_region_restarts() {
    const auto table = ranges::find(run_.details.tables, "region-restarts", &Details::Table::id);
    if (table == run_.details.tables.end()) return;
    for (const std::vector<std::string>& row : table->rows)
      if (row.size() == 4)
        add(&row == table->rows.data() ? "Restarted" : "",
            fmt::format("{} at {} ({}); kept running: {}", row[2], row[0], row[1], row[3]));
  }

  void add_simulation() {
    const harness::RunCounts& counts = run_.counts;
    std::string network = counted(counts.messages, "message") + ", " + counted(counts.message_bytes, "byte");
    if (counts.of_checkpoints)
      network += fmt::format("; {} retransmitted, {} discarded", counted(counts.frames_resent, "frame"),
                             grouped(counts.frames_discarded));
    add("Network", network);
    add("Time", fmt::format("{} simulated, {} real, {}", for_people(run_.virtual_time), for_people(run_.wall_time),
                            counted(counts.wakeups, "wake-up")));
  }

  const RunResult& run_;
  doc::Figures figures_{.is_minor = true};
};

doc::Section titled_list(std::string title, const std::vector<std::string>& sentences) {
  return {.title = std::move(title), .blocks = {sentence_list(sentences)}};
}

/// The differences that explain the verdict are among the scenario's reasons.
std::vector<std::string> caveat_sentences(const harness::ScenarioResult& scenario, const RunResult& run) {
  std::vector<std::string> lines;
  for (const harness::ReachedDifference& difference : run.differences)
    if (!is_a_reason(difference, scenario)) lines.push_back(difference_text(difference));
  for (std::string& note : notes_of(run)) lines.push_back(std::move(note));
  return lines;
}

}  // namespace

doc::Blocks run_details(const harness::SuiteResult& suite, const harness::ScenarioResult& scenario,
                        const RunResult& run, const TerminalOptions& options) {
  const bool fails = failing(suite, run);
  const doc::Shown of_failure = fails ? doc::kTerminal : doc::kVerbose;
  doc::Blocks blocks;
  if (!harness::has_no_result(run.outcome)) {
    blocks = {faults_section(run), failovers_section(run), recoveries_section(run)};
    if (fails || options.all_timeline) blocks.emplace_back(timeline_section(run, options.all_timeline));
    doc::append(blocks, {{story_section(run), of_failure},
                         {check_section(run), doc::kVerbose},
                         doc::Section{.title = "Copies", .blocks = {table_block(copies_table(run))}},
                         titled_list("Scale", scale_lines(run)),
                         titled_list("Assumed", assumption_lines(scenario)),
                         titled_list("Caveats", caveat_sentences(scenario, run)),
                         {RunFigures(run).figures(false, !fails), doc::kBrief},
                         {RunFigures(run).figures(true, false), doc::kVerbose}});
  }
  doc::append(blocks, {titled_list("Ignored", sentences_of(scenario.without_effect)), doc::apart(trouble_block(run)),
                       set_apart(only_in(of_failure, violation_blocks(run, options))), set_apart(cause_blocks(run))});
  return blocks;
}

doc::Section prediction_section(const harness::SuiteResult& suite) {
  doc::Section section{.id = "prediction", .title = "Prediction beside measurement"};
  for (const RunResult& run : suite.runs) {
    if (!run.real || !run.real->prediction) continue;
    doc::Blocks blocks{table_block(prediction_table(run))};
    for (const std::string& reason : run.real->prediction->reasons)
      blocks.push_back(labelled_sentence("In the simulation:", reason));
    section.blocks.emplace_back(doc::Section{
        .title = suite.runs.size() > 1 ? fmt::format("{}, seed {}", run.scenario, run.seed) : "", .blocks = blocks});
  }
  if (!section.blocks.empty())
    section.blocks.push_back(doc::note(
        "The same scenario and seed in the simulator. Only the measurement decides the verdict.", doc::kPage));
  return section;
}

void CheckCounts::add(faults::Verdict verdict) {
  held += verdict == faults::Verdict::kHolds;
  violated += verdict == faults::Verdict::kViolated;
  waived += verdict == faults::Verdict::kWaived;
  not_exercised += verdict == faults::Verdict::kNotExercised;
}

std::string CheckCounts::text() const {
  return fmt::format("{} held, {}{}{} not exercised", grouped(held),
                     violated == 0 ? "" : grouped(violated) + " violated, ",
                     waived == 0 ? "" : grouped(waived) + " waived, ", grouped(not_exercised));
}

}  // namespace wavetank::reports
