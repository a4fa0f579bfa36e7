// The sections of a page, top down. Each is one file; each writes nothing when it has nothing to say.
#pragma once

#include <string>
#include <vector>

#include "reports/answer.h"
#include "reports/key_figures.h"
#include "reports/page/elements.h"
#include "reports/page/page.h"
#include "scenarios/result.h"
#include "tuning/result/sizing.h"

namespace wavetank::reports {

/// Writes the verdict, the key figures and the best remedy, and then a section with the other remedies.
void write_verdict(Html& html, const Contents& page);
/// Writes a table for each job, within the verdict's section.
void write_usual_failures(Html& html, const Contents& page);
void write_basis(Html& html, const Contents& page);
void write_failure_kinds(Html& html, const Contents& page);
void write_consumer_view(Html& html, const Contents& page);
void write_accounting(Html& html, const Contents& page);
void write_takeovers(Html& html, const Contents& page);
void write_year(Html& html, const Contents& page);
void write_failures(Html& html, const Contents& page);
void write_scenarios(Html& html, const Contents& page);
void write_checks(Html& html, const Contents& page);
void write_recovery(Html& html, const Contents& page);
void write_comparison(Html& html, const Contents& page);
void write_history(Html& html, const Contents& page);
void write_coverage(Html& html, const Contents& page);
void write_appendix(Html& html, const Contents& page);
/// The story of a real run's failure, its sequence diagram, its cure and its command.
void write_cause(Html& html, const scenarios::SuiteResult& suite, const scenarios::RunResult& run);
void write_real_searches(Html& html, const scenarios::SuiteResult& suite);
void write_predictions(Html& html, const scenarios::SuiteResult& suite);

/// The verdict of one scenario, or the remark that qualifies its pass.
void write_key_badge(Html& html, const ScenarioFigures& one);
void write_key_tiles(Html& html, const std::vector<KeyFigure>& figures);
/// A row for each scenario, in the given order.
void write_key_table(Html& html, const scenarios::SuiteResult& suite, const std::vector<ScenarioFigures>& all);
/// A heading and the chart, for the worst run of the scenario that has kept its course. Writes nothing if none has.
/// `name_scenario`: the page has several.
void write_run_lag(Html& html, const scenarios::SuiteResult& suite, const ScenarioFigures& scenario,
                   bool name_scenario);

/// Of a tuning: the answer above, then what it rests on.
void write_answer(Html& html, const tuning::Tuning& tuning, const std::string& build);
void write_tuning_curve(Html& html, const tuning::Tuning& tuning);
void write_candidates(Html& html, const tuning::Tuning& tuning);
void write_tuning_costs(Html& html, const tuning::Tuning& tuning);
/// Whether the tuning has one numeric parameter, and a limit whose figure was measured for two of its values.
bool has_limit_charts(const tuning::Tuning& tuning);
/// Plots each limited figure against the parameter, with its limit.
void write_limit_charts(Html& html, const tuning::Tuning& tuning);
/// The whole page of `tune --size`.
void write_sizing(Html& html, const tuning::Sizing& sizing, const std::string& build);

void write_opening(Html& html, const Opening& opening);
void write_remedies(Html& html, const std::vector<scenarios::Remedy>& remedies);
/// For the first run of each scenario with `scale: auto`.
void write_scale(Html& html, const scenarios::SuiteResult& suite);

/// The whole page of `compare`.
void write_variants(Html& html, const VariantTable& table, const std::string& build);
/// Writes nothing if no variant has a lag.
void write_lag_chart(Html& html, const VariantTable& table);

/// One run: lanes, charts, recoveries, checkpoints, topology. `id` begins the ids of its elements.
void write_depth(Html& html, const Contents& page, const scenarios::RunResult& run, const std::string& id, bool open);
/// The runs to show so, the most telling first.
std::vector<const scenarios::RunResult*> runs_in_depth(const scenarios::SuiteResult& suite);
/// What page.js draws of them, as JSON; `ids` as they were given to write_depth.
std::string chart_data(const std::vector<const scenarios::RunResult*>& runs, const std::vector<std::string>& ids);

/// Parts of a run in depth.
void write_lanes(Html& html, const scenarios::RunResult& run);
void write_episodes(Html& html, const scenarios::RunResult& run);
void write_checkpoints(Html& html, const scenarios::RunResult& run);
void write_charts(Html& html, const scenarios::RunResult& run, const std::string& id);
void write_topology(Html& html, const scenarios::RunResult& run);
void write_process_logs(Html& html, const scenarios::RunResult& run);
/// A table without its heading.
void write_rows(Html& html, const Details::Table& table, const scenarios::RunResult& run);

/// Below a table of scenarios, on paper alone: "Showing 8 of 17 scenarios. …"; nothing when it has all.
void write_rest_of_paper(Html& html, size_t on_paper, size_t all);

/// What the whole is about: the only scenario's name, or how many there are.
std::string title_of(const scenarios::SuiteResult& suite);
/// What tells parts of this run from those of others, by name: "smoke, seed 7".
std::string run_name(const scenarios::RunResult& run);

/// "12.000 s" since the run began; "–" for never.
std::string clock_text(Time time);
/// A badge: "✓ passed".
void write_conclusion(Html& html, scenarios::ScenarioResult::Conclusion conclusion);
/// A count of bytes: "12.3 kB".
std::string size_text(uint64_t bytes);

}  // namespace wavetank::reports
