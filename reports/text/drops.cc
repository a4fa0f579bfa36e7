// From the accounting of runs, and the limits of their scenarios.
#include "reports/text/drops.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/ranges.h"
#include "harness/remedies.h"
#include "reports/text/terminal_style.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using harness::AccountedCount;

bool is_expected_drop(const AccountedCount& count, const harness::ScenarioResult* scenario,
                      const harness::RunResult& run) {
  // A violated invariant reports the losses itself.
  const bool missing = count.count == &Accounting::lost || count.count == &Accounting::deleted;
  if (missing && run.outcome != harness::Outcome::kHeld) return true;
  if (ranges::count(harness::violated_by(run), "accounting") != 0) return true;
  if (scenario == nullptr) return false;
  if (count.count != &Accounting::late) return scenario->searched || harness::limit_on(count, *scenario).has_value();
  const bool wrong_size = ranges::any_of(run.findings, [](const faults::Finding& finding) {
    return finding.invariant == "output-size" && finding.verdict == faults::Verdict::kViolated;
  });
  return scenario->late_expected && !wrong_size;
}

double dropped_share(const harness::SuiteResult& suite, const harness::RunResult& run) {
  const Accounting accounting = accounting_of(run);
  uint64_t dropped = 0;
  for (const AccountedCount* each : unexpected_drops(suite, run)) dropped += accounting.*each->count;
  return static_cast<double>(dropped) / static_cast<double>(std::max<uint64_t>(accounting.input, 1));
}

std::string late_advice(const harness::RunResult& run, const std::string& limit) {
  const Duration late_by = run.counts.late_by;
  const std::string dropped =
      fmt::format("{} of {} arrived after their windows had closed and are missing from the results.",
                  grouped(accounting_of(run).late), counted(accounting_of(run).input, "record"));
  if (const std::string own = harness::late_records_advice(run); !own.empty())
    return fmt::format("{} {} Or accept them with {}.", dropped, own, limit);
  std::vector<std::string> keys;
  for (const harness::Remedy& remedy : run.remedies)
    for (const std::string& setting : remedy.settings)
      if (remedy.id == harness::kLaterWatermarkRemedy)
        keys.push_back(fmt::format("`{}`", setting.substr(0, setting.find('='))));
  if (keys.empty()) keys.emplace_back("the sources' `out_of_order`");
  return fmt::format("{} Raise {}{} to include them, or accept them with {}.", dropped, fmt::join(keys, " and "),
                     late_by > Duration{} ? " by " + for_people(late_by) : "", limit);
}

}  // namespace

Accounting accounting_of(const harness::RunResult& run) {
  return run.accounting.value_or(Accounting{.input = run.counts.input_records, .late = run.counts.late_inputs});
}

std::vector<const AccountedCount*> unexpected_drops(const harness::SuiteResult& suite, const harness::RunResult& run) {
  const Accounting accounting = accounting_of(run);
  std::vector<const AccountedCount*> drops;
  for (const AccountedCount& each : harness::accounted_counts())
    if ((each.kind == AccountedCount::Kind::kDrop || each.count == &Accounting::lost) && accounting.*each.count != 0 &&
        !is_expected_drop(each, scenario_of(suite, run), run))
      drops.push_back(&each);
  return drops;
}

bool has_unexpected_drops(const harness::SuiteResult& suite, const harness::RunResult& run) {
  return !unexpected_drops(suite, run).empty();
}

const harness::RunResult* most_dropped(const harness::SuiteResult& suite, const harness::ScenarioResult* scenario) {
  const harness::RunResult* most = nullptr;
  double largest = 0;
  for (const harness::RunResult& run : suite.runs) {
    const double share = dropped_share(suite, run);
    if (share <= largest || (scenario != nullptr && scenario_of(suite, run) != scenario)) continue;
    most = &run;
    largest = share;
  }
  return most;
}

std::string drops_text(const harness::SuiteResult& suite, const harness::RunResult& run) {
  const Accounting accounting = accounting_of(run);
  std::vector<std::string> parts;
  for (const AccountedCount* each : unexpected_drops(suite, run))
    parts.push_back(harness::share_text(*each, accounting, parts.empty()));
  return fmt::format("{}", fmt::join(parts, ", and "));
}

std::string drops_advice(const harness::SuiteResult& suite, const harness::RunResult& run) {
  const Accounting accounting = accounting_of(run);
  std::vector<std::string> sentences;
  for (const AccountedCount* each : unexpected_drops(suite, run)) {
    const std::string limit = fmt::format("`expect: {{{}}}`", harness::allowing_limit(*each, run));
    sentences.push_back(run.counts.of_records && each->count == &Accounting::late
                            ? late_advice(run, limit)
                            : fmt::format("{}. Accept that with {}.", harness::share_text(*each, accounting), limit));
  }
  return fmt::format("In scenario `{}`, {}", run.scenario, fmt::join(sentences, " "));
}

}  // namespace wavetank::reports
