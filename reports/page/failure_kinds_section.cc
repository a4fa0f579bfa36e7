// Recovery time by fault: what people ask first who live with the system.
#include <set>

#include "reports/failure_kinds.h"
#include "reports/ink.h"
#include "reports/page/sections.h"
#include "reports/real_text.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

constexpr size_t kMostKinds = 8;

/// So few have room for a sentence each, also on paper.
constexpr size_t kFewKinds = 4;

/// `told`: with the scenario's summary.
void write_kind(Html& html, const FailureKind& kind, bool name_scenario, bool told) {
  const Element tr(html, "tr");
  html.in("th", {{"scope", "row"}}, [&] {
    html.text(name_scenario ? kind.scenario->name + " " : kind.faults);
    if (name_scenario) html.element("span", {{"class", "detail"}}, kind.faults);
    if (name_scenario && told) html.element("span", {{"class", "summary on-paper"}}, kind.scenario->summary);
  });
  const auto cell = [&](const std::string& text, const char* tone = "") {
    html.element("td", {{"class", fmt::format("number {}", tone)}}, text);
  };
  if (kind.recoveries == 0) {
    for (const char* text : {"no recovery needed", "–", "–", "–"}) cell(text);
    return;
  }
  cell((2 * kind.unfinished > kind.recoveries ? "> " : "") + for_people(kind.typical));
  cell((kind.unfinished > 0 ? "> " : "") + for_people(kind.longest));
  const std::optional<Duration>& limit = kind.scenario->recovery_limit;
  cell(or_dash(limit));
  cell(limit ? fmt::format("{} of {}", kind.over, kind.recoveries) : "–", kind.over > 0 && limit ? "bad" : "");
}

}  // namespace

void write_failure_kinds(Html& html, const Contents& page) {
  // The faults of an exploration are others in each run.
  if (page.suite.exploration || page.suite.sweep) return;
  const std::vector<FailureKind> kinds = failure_kinds(page.suite);
  // With one fault in each scenario, the table would repeat the key figures.
  std::set<const scenarios::ScenarioResult*> scenarios;
  for (const FailureKind& kind : kinds) scenarios.insert(kind.scenario);
  if (kinds.size() == scenarios.size()) return;
  const PageSection section(html, "kinds", "Recovery time by fault",
                            !has_real_runs(page.suite) && processes_records(page.suite)
                                ? "The time from the first effect of a fault until the output is on time again."
                                : "The time from the first effect of a fault until the system has recovered.");
  PageTable table(html, {"Table of faults", "Recovery time by fault"},
                  {text_columns({"Fault"}), number_columns({"Median", "Longest", "Limit", "Over the limit"})});
  for (size_t i = 0; i < std::min(kinds.size(), kMostKinds); ++i)
    write_kind(html, kinds[i], page.suite.scenarios.size() > 1, kinds.size() <= kFewKinds);
  table.close();
  if (kinds.size() > kMostKinds)
    write_note(html, fmt::format("Not shown: {}, none of them closer to its limit.",
                                 counted(kinds.size() - kMostKinds, "more fault")));
}

}  // namespace wavetank::reports
