// The top of the page: the verdict in a word and a few sentences that can be sent on, key figures, and what was run.
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "reports/answer.h"
#include "reports/consumer_text.h"
#include "reports/drops.h"
#include "reports/ink.h"
#include "reports/over_limit.h"
#include "reports/page/recovery_share.h"
#include "reports/page/sections.h"
#include "reports/real_text.h"
#include "reports/scale.h"
#include "reports/summary.h"
#include "reports/verdict.h"
#include "reports/words.h"
#include "scenarios/accounting.h"

namespace wavetank::reports {
namespace {

using scenarios::RunResult;
using scenarios::ScenarioResult;
using scenarios::SuiteResult;

uint64_t scenarios_that(const SuiteResult& suite, ScenarioResult::Conclusion conclusion) {
  return static_cast<uint64_t>(std::ranges::count(suite.scenarios, conclusion, &ScenarioResult::conclusion));
}

uint64_t failing_runs(const SuiteResult& suite) {
  uint64_t sum = 0;
  for (const ScenarioResult& scenario : suite.scenarios) sum += scenario.failing;
  return sum;
}

std::string seeds_of(const SuiteResult& suite) {
  std::vector<uint64_t> seeds;
  for (const RunResult& run : suite.runs) seeds.push_back(run.seed);
  std::ranges::sort(seeds);
  seeds.erase(std::unique(seeds.begin(), seeds.end()), seeds.end());
  if (seeds.empty()) return "none";
  if (seeds.size() == 1) return std::to_string(seeds.front());
  const bool range = seeds.back() - seeds.front() + 1 == seeds.size();
  return range ? fmt::format("{} to {}", seeds.front(), seeds.back())
               : fmt::format("{} between {} and {}", seeds.size(), seeds.front(), seeds.back());
}

std::string systems_of(const SuiteResult& suite) {
  std::set<std::string> names;
  for (const ScenarioResult& scenario : suite.scenarios) names.insert(scenario.system);
  return fmt::to_string(fmt::join(names, ", "));
}

void write_facts(Html& html, const Contents& page) {
  const SuiteResult& suite = page.suite;
  Duration virtual_time;
  for (const RunResult& run : suite.runs) virtual_time += run.virtual_time;
  const auto fact = [&](std::string_view name, const std::string& value) {
    if (value.empty()) return;
    html.in("div", {}, [&] {
      html.element("dt", name);
      html.element("dd", value);
    });
  };
  html.in("dl", {{"class", "facts"}}, [&] {
    fact("Date", suite.date);
    fact("Build", suite.build.version);
    if (!processes_records(suite)) fact("System", systems_of(suite));
    fact("Scenarios", suite.scenarios.size() == 1 ? suite.scenarios.front().name : grouped(suite.scenarios.size()));
    fact("Runs", suite.planned == suite.runs.size()
                     ? grouped(suite.runs.size())
                     : fmt::format("{} of {}", grouped(suite.runs.size()), grouped(suite.planned)));
    fact("Seeds", seeds_of(suite));
    fact("Determinism checked on", suite.repeated == 0 ? "" : counted(suite.repeated, "run"));
    fact(has_real_runs(suite) ? "Measured time" : "Simulated time", about(static_cast<double>(virtual_time.ns) / 1e9));
    fact("Wall time", suite.wall_time > Duration{} ? for_people(suite.wall_time) : "");
    std::string settings;
    for (const std::string& setting : suite.settings) settings += (settings.empty() ? "" : ", ") + setting;
    fact("Overrides", settings);
  });
  if (has_real_runs(suite)) return html.element("p", {{"class", "quiet"}}, kRealRunNote);
  // The page is sent on to people who have never heard of the program.
  html.element("p", {{"class", "quiet"}},
               fmt::format("These results come from a simulation{}. Nothing here was measured on a real cluster.",
                           processes_records(suite) ? " of a stream engine" : ""));
}

struct Tile {
  std::string name;
  std::string figure;
  std::string note;
  const char* tone;  ///< "" : plain
};

Tile worst_tile(const SuiteResult& suite) {
  const ScenarioResult* worst = worst_recovery(suite);
  if (!worst) return {"Worst recovery", "–", "no recovery was needed", ""};
  const bool over = worst->recovery_limit && worst->recovery.max > *worst->recovery_limit;
  const std::string limit =
      worst->recovery_limit ? fmt::format("limit {}", for_people(*worst->recovery_limit)) : "no limit set";
  return {"Worst recovery", longest_of(worst->recovery), fmt::format("{}, {}", limit, worst->name), over ? "bad" : ""};
}

/// The measured scenario for which `figure` is largest; nullptr if none was measured.
const ScenarioResult* worst_for_consumers(const SuiteResult& suite,
                                          Duration (*figure)(const scenarios::ConsumerView&)) {
  const ScenarioResult* worst = nullptr;
  for (const ScenarioResult& scenario : suite.scenarios)
    if (scenario.consumer && (!worst || figure(*scenario.consumer) > figure(*worst->consumer))) worst = &scenario;
  return worst;
}

const char* tone_of_check(const SuiteResult& suite, std::string_view invariant) {
  const auto violated = [&](const ScenarioResult& scenario) { return violates(scenario, invariant); };
  return std::ranges::any_of(suite.scenarios, violated) ? "bad" : "";
}

Tile gap_tile(const SuiteResult& suite) {
  const ScenarioResult* worst =
      worst_for_consumers(suite, [](const scenarios::ConsumerView& view) { return view.longest_gap.length; });
  if (!worst || !worst->consumer) return {"Output gap", "–", "not measured", ""};
  return {"Output gap", gap_length(worst->consumer->longest_gap), "longest, in " + worst->name,
          tone_of_check(suite, "output-gap")};
}

Tile latency_tile(const SuiteResult& suite) {
  const ScenarioResult* worst =
      worst_for_consumers(suite, [](const scenarios::ConsumerView& view) { return view.latency.p99; });
  if (!worst || !worst->consumer) return {"Latency p99", "–", "not measured", ""};
  const char* tone = tone_of_check(suite, "latency");
  const scenarios::OutputLatency& latency = worst->consumer->latency;
  if (latency.results == 0) return {"Latency p99", "–", "no result was due", tone};
  return {"Latency p99", (latency.p99_censored ? "> " : "") + for_people(latency.p99), "end to end, in " + worst->name,
          tone};
}

bool output_is_unverified(const RunResult& run) { return run.counts.unread || scenarios::has_no_result(run.outcome); }

std::vector<Tile> tiles_of(const SuiteResult& suite) {
  const uint64_t passed = scenarios_that(suite, ScenarioResult::Conclusion::kPassed);
  const uint64_t failing = failing_runs(suite);
  uint64_t vacuous = 0;
  uint64_t faults = 0;
  uint64_t lost = 0;
  uint64_t doubled = 0;
  bool duplicates_allowed = true;
  for (const ScenarioResult& scenario : suite.scenarios) {
    faults += scenario.faults.size();
    vacuous += static_cast<uint64_t>(std::ranges::count(scenario.faults, true, &scenarios::FaultTally::vacuous));
  }
  for (const RunResult& run : suite.runs)
    for (const faults::Finding& finding : run.findings) {
      lost += finding.lost * record_weight(run);
      doubled += finding.doubled * record_weight(run);
      duplicates_allowed &= finding.doubled == 0 || finding.verdict != faults::Verdict::kViolated;
    }
  Accounting input;
  for (const RunResult& run : suite.runs) scenarios::add_accounting(accounting_of(run), input);
  const auto unread = static_cast<uint64_t>(std::ranges::count_if(suite.runs, output_is_unverified));
  // Where nothing could be compared, to have found nothing says nothing.
  const auto found = [&](const char* name, uint64_t records, std::string what, const char* tone) {
    if (records > 0 || unread == 0) return Tile{name, grouped(records), std::move(what), records > 0 ? "bad" : tone};
    return Tile{name, unread == suite.runs.size() ? "?" : "0",
                fmt::format("output not verified in {}", counted(unread, "run")), "doubt"};
  };
  std::vector<Tile> tiles{
      {"Passed", grouped(passed), fmt::format("of {}", counted(suite.scenarios.size(), "scenario")),
       passed == suite.scenarios.size() && passed > 0 ? "good" : ""},
      {"Failing", grouped(failing), fmt::format("of {}", counted(suite.runs.size(), "run")), failing > 0 ? "bad" : ""},
      {"Ineffective faults", grouped(vacuous),
       faults == 0    ? "no faults were injected"
       : vacuous == 0 ? "every fault took effect"
                      : fmt::format("of {} never took effect", counted(faults, "fault")),
       vacuous > 0 ? "doubt" : ""},
      worst_tile(suite)};
  if (input.dropped() > 0)
    tiles.push_back({"Drops", grouped(input.dropped()), "of " + counted(input.input, "input") + " in all runs",
                     most_dropped(suite) != nullptr ? "doubt" : ""});
  if (!processes_records(suite)) return tiles;
  tiles.insert(tiles.end(),
               {gap_tile(suite), latency_tile(suite),
                doubled > 0 && duplicates_allowed ? Tile{"Duplicates", grouped(doubled), "allowed by the guarantee", ""}
                                                  : found("Duplicates", doubled, "records or results duplicated", ""),
                found("Losses", lost, "records or results lost", "")});
  return tiles;
}

/// The sentences, and a button that copies them with the verdict, to be sent on.
void write_summary(Html& html, const Contents& page, const SuiteVerdict& verdict) {
  const std::vector<std::string> sentences = summary_of(page);
  std::string sent = fmt::format("{}: {}.", title_of(page.suite), verdict.in_a_sentence());
  const Opening opening = opening_of(page.suite);
  for (const std::string& line : opening.lines()) sent += "\n" + line;
  write_opening(html, opening);
  for (const std::string& sentence : sentences) sent += "\n" + sentence;
  html.in("div", {{"class", "in-short"}}, [&] {
    for (size_t i = 0; i < sentences.size(); ++i)
      html.in("p", i == 0 && opening.sentences.empty() ? Html::Attributes{{"class", "sentence"}} : Html::Attributes{},
              [&] { html.prose(sentences[i]); });
    html.element("button", {{"type", "button"}, {"class", "copy"}, {"data-copy", sent}, {"hidden", ""}},
                 "Copy this summary");
  });
}

}  // namespace

void write_verdict(Html& html, const Contents& page) {
  const SuiteVerdict verdict = verdict_of(page);
  const std::string tone(verdict.tone);
  html.in("section", {{"class", "verdict"}, {"id", "verdict"}, {"aria-labelledby", "verdict-title"}}, [&] {
    html.in("h1", {{"id", "verdict-title"}, {"class", tone}}, [&] {
      html.element("span", {{"class", "mark"}, {"aria-hidden", "true"}},
                   tone == "good"        ? "✓"
                   : tone == "bad"       ? "✗"
                   : verdict.but.empty() ? "?"
                                         : "!");
      html.text(verdict.word);
      if (!verdict.but.empty()) html.element("span", {{"class", "but"}}, verdict.but);
    });
    write_summary(html, page, verdict);
    html.in("ul", {{"class", "tiles"}, {"aria-label", "Key figures"}}, [&] {
      for (const Tile& tile : tiles_of(page.suite))
        html.in("li", {{"class", fmt::format("tile {}", tile.tone)}}, [&] {
          html.element("span", explained(tile.name, {{"class", "name"}}), tile.name);
          html.element("span", {{"class", "figure"}}, tile.figure);
          html.element("span", {{"class", "note"}}, tile.note);
        });
    });
    write_recovery_share(html, page.suite);
    write_facts(html, page);
  });
  const RunResult* const run = quoted_run(page.suite);
  if (run == nullptr || run->remedies.empty()) return;
  html.in("section", {{"id", "remedies"}, {"aria-labelledby", "remedies-title"}}, [&] {
    write_heading(html, "remedies", "Remedies",
                  fmt::format("For {}. They have not been simulated yet.", run_name(*run)));
    write_remedies(html, run->remedies);
  });
}

}  // namespace wavetank::reports
