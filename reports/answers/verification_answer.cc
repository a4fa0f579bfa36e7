// What was read, what was found, what could not be seen, and the verdict. The details list every problem.
#include "reports/answers/verification_answer.h"

#include <fmt/format.h>

#include <span>
#include <utility>

#include "base/calendar.h"
#include "base/ranges.h"
#include "reports/answers/gate_test_section.h"
#include "reports/answers/trend_text.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/document/render.h"
#include "reports/figures/key_figures.h"
#include "reports/gate/changes.h"
#include "reports/results/verify/text.h"
#include "reports/results/verify/timing.h"

namespace wavetank::reports {
namespace {

/// One output with its verdict.
struct VerifiedOutput {
  const verify::Verification& verification;
  const verify::OutputResult& output;
  const harness::ScenarioResult& scenario;
  const harness::RunResult& run;
  size_t index;

  doc::Tone tone_of(std::string_view check) const {
    return violates(scenario, check) ? doc::Tone::kBad : doc::Tone::kNeutral;
  }
};

doc::Figures verified_inputs(const Contents& contents) {
  doc::Figures facts{{}, true};
  for (const verify::SourceSummary& input : contents.verification->inputs)
    facts.figures.push_back({"Input", source_text(input)});
  if (const std::string span = verify::Clock(*contents.verification).span(); !span.empty())
    facts.figures.push_back({"Time", span});
  if (!contents.suite.shard.empty())
    facts.figures.push_back(
        {"Shard", doc::text("{}; merge the --json files of all with `wavetank report`", contents.suite.shard)});
  return facts;
}

doc::Finding verified_check(const faults::Finding& finding) {
  const doc::Tone tone = finding.verdict == faults::Verdict::kViolated ? doc::Tone::kBad
                         : finding.verdict == faults::Verdict::kHolds  ? doc::Tone::kGood
                                                                       : doc::Tone::kDoubt;
  // The witnesses are a selection from the tables of the details.
  doc::Blocks details{{doc::Code{finding.witnesses, false}, doc::kBrief}};
  details.push_back(labelled_sentence("Advice:", finding.advice));
  return {tone, doc::strong(finding.invariant) + ": " + finding.summary, std::move(details)};
}

doc::Figures verified_counts(const VerifiedOutput& one) {
  const verify::Counts& counts = one.output.counts;
  const bool by_id = one.verification.method == verify::Method::kId;
  const std::string unit = by_id ? "record" : "row";
  doc::Figures tiles;
  const auto add = [&](const char* name, uint64_t number, const doc::Text& note, bool allowed) {
    tiles.figures.push_back(
        {name, doc::count(number), allowed && number > 0 ? "allowed by the guarantee" : note,
         number > 0 && !allowed ? one.tone_of(verify::guarantee_name(one.output.guarantee)) : doc::Tone::kNeutral});
  };
  add(by_id ? "Lost" : "Missing", counts.lost, doc::text("of {}", doc::count(counts.expected, unit)),
      one.output.guarantee == verify::Guarantee::kAtMostOnce);
  add("Duplicated", counts.duplicated, doc::count(counts.extra_copies, "extra " + unit),
      one.output.guarantee == verify::Guarantee::kAtLeastOnce);
  add("Unexpected", counts.unexpected, "in the output only", false);
  if (one.output.compared.empty()) return tiles;
  const doc::Text directions =
      doc::text("{} too small, {} too large", doc::count(counts.too_small), doc::count(counts.too_large));
  add(by_id ? "Changed" : "Wrong", counts.wrong(), by_id ? "in a compared field" : directions, false);
  return tiles;
}

doc::Figures verified_times(const VerifiedOutput& one) {
  const verify::OutputTiming timing = verify::timing_of(one.verification, one.output);
  const verify::Clock clock(one.verification);
  doc::Figures times;
  if (!timing.consumer) return times;
  const faults::OutputGap& gap = timing.consumer->longest_gap;
  if (gap.length > 0_s)
    times.figures.push_back({"Output gap", doc::duration(gap.length, gap.censored),
                             gap.cause.empty() ? "from " + clock.text(gap.began, true) : "at most",
                             one.tone_of("output-gap")});
  if (const auto& latency = timing.consumer->latency; latency.results > 0)
    times.figures.push_back({"Latency p99", doc::duration(latency.p99, latency.p99_censored),
                             doc::text("p50 {}, max {}", doc::duration(latency.p50, latency.p50_censored),
                                       doc::duration(latency.max, latency.censored > 0)),
                             one.tone_of("latency-p99")});
  for (const faults::Recovery& episode : timing.recoveries) {
    const bool is_longest = episode.counts() && episode.total() == one.scenario.recovery.max;
    const bool at_fault = episode.faults.front() == to_iso8601(episode.began.ns);
    times.figures.push_back(
        {"Recovery", episode.counts() ? doc::duration(episode.total(), episode.censored) : doc::Text("no delay"),
         fmt::format("{}{} {}", episode.counts() && episode.censored ? "unfinished, " : "",
                     at_fault ? "after the fault at" : "from", clock.text(episode.began, true)),
         is_longest ? one.tone_of("recovery-time") : doc::Tone::kNeutral});
  }
  return times;
}

doc::Blocks verified_output_blocks(const VerifiedOutput& one) {
  doc::Blocks blocks;
  for (const faults::Finding& finding : one.run.findings) blocks.emplace_back(verified_check(finding));
  blocks.emplace_back(verified_counts(one), doc::kPage);
  blocks.emplace_back(verified_times(one));
  const auto add_list = [&](const char* title, const std::vector<std::string>& items) {
    blocks.emplace_back(
        doc::Section{.id = "", .title = title, .blocks = {sentence_list(items)}, .on_first_sheet = true});
  };
  add_list("Not a loss", counted_apart(one.verification, one.output));
  add_list("Caveats", sentences_of(one.run.caveats));
  return blocks;
}

doc::Table damaged_ranges_table(const verify::OutputResult& output, const verify::Clock& clock) {
  doc::Table table{"Ranges",
                   {{"problem"},
                    {"source"},
                    {"partition", true},
                    {"place"},
                    {"records", true},
                    {"from"},
                    {"until"},
                    {"first id"},
                    {"last id"}}};
  for (const verify::Range& range : output.ranges) {
    const auto time = [&](Time at) { return range.from == Time::never() ? "–" : clock.text(at, true); };
    table.rows.push_back(
        {{problem_text(range, output.guarantee), range.source,
          range.partition < 0 ? "–" : std::to_string(range.partition), place_text(range), doc::count(range.records),
          time(range.from), time(range.until), range.first_id, range.last_id}});
  }
  return table;
}

doc::Section verified_output_details(const VerifiedOutput& one) {
  const verify::Clock clock(one.verification);
  doc::List windows;
  for (const verify::WindowTally& window : one.output.windows) windows.items.emplace_back(window_text(window, clock));
  doc::Table rows{"Rows", {{"key"}, {"problem"}, {"values"}, {"last output"}}};
  for (const verify::RowDifference& row : one.output.rows)
    rows.rows.push_back({{key_text(row), kind_text(row), values_text(row), row.place}});
  const auto title = [](const char* whole, const char* noun, size_t listed, size_t most) {
    return listed == most ? "The first " + format(doc::count(listed, noun)) : whole;
  };
  return {fmt::format("output-{}", one.index + 1),
          one.scenario.name,
          {doc::Chart{.id = "verification", .index = one.index},
           doc::Section{"", "Ranges", {damaged_ranges_table(one.output, clock)}},
           doc::Section{"", title("Windows", "window", windows.items.size(), verify::kMostWindows), {windows}},
           doc::Section{"", title("Rows", "row", rows.rows.size(), verify::kMostRowDifferences), {rows}}}};
}

/// The run of the output at `index`; null if it has none.
const harness::RunResult* run_of_output(const harness::SuiteResult& suite, size_t index) {
  if (suite.scenarios[index].runs == 0) return nullptr;
  const auto before = ranges::count_if(std::span(suite.scenarios).first(index),
                                       [](const harness::ScenarioResult& one) { return one.runs > 0; });
  return &suite.runs[static_cast<size_t>(before)];
}

doc::Blocks verification_provenance(const Contents& contents) {
  const verify::Verification& verification = *contents.verification;
  const doc::Text took =
      doc::join({verification.wall_time > 0_s ? doc::text("{} wall time", verification.wall_time) : "",
                 doc::text("{} spilled to disk", doc::bytes(static_cast<double>(verification.spilled_bytes)))});
  return {{doc::Command{verification.command}, doc::kPage},
          doc::note("These results come from the records of a real pipeline, not from a simulation.", doc::kPage),
          doc::note(doc::join({contents.suite.date, contents.suite.build.version, took}, " · "), doc::kPage),
          doc::apart(doc::note(took, doc::kVerbose))};
}

}  // namespace

doc::Document verification_document(const Contents& contents) {
  const verify::Verification& verification = *contents.verification;
  const doc::Verdict verdict = verdict_block(contents);
  doc::Blocks blocks{{verdict, doc::kPage}};
  doc::Figures facts = verified_inputs(contents);
  for (size_t index = 0; index < contents.suite.scenarios.size(); ++index) {
    const harness::ScenarioResult& scenario = contents.suite.scenarios[index];
    if (index < verification.outputs.size()) {
      facts.figures.push_back({"Output", source_text(verification.outputs[index].source)});
      facts.figures.push_back({"Verified", method_text(verification, verification.outputs[index])});
    }
    blocks.emplace_back(std::exchange(facts, {{}, true}));
    if (const harness::RunResult* const run = run_of_output(contents.suite, index)) {
      const VerifiedOutput one{verification, verification.outputs[index], scenario, *run, index};
      doc::append(blocks, verified_output_blocks(one));
      blocks.emplace_back(verified_output_details(one), doc::kDetail);
    }
    for (const harness::Reason& reason : scenario.reasons)
      blocks.push_back(doc::apart(doc::Finding{doc::Tone::kDoubt, doc::prose(reason.text)}));
  }
  blocks.push_back(set_apart(sentence_blocks(changes_of(contents))));
  if (contents.comparison != nullptr)
    blocks.emplace_back(gate_test_section(contents.suite, *contents.comparison), doc::kDetail);
  if (contents.trends != nullptr) doc::append(blocks, only_in(doc::kTerminal, trend_blocks(*contents.trends)));
  doc::append(blocks, verification_provenance(contents));
  blocks.push_back(doc::apart({verdict, doc::kTerminal}));
  return {"verify", std::move(blocks)};
}

std::string render_verification(const Contents& contents, const TerminalOptions& options) {
  return to_terminal(verification_document(contents).blocks, {options.color, options.verbose, options.width()});
}

}  // namespace wavetank::reports
