// The parts of a page that are drawn, and not built from the blocks of a document. Each writes nothing without data.
#pragma once

#include <string>

#include "harness/result.h"
#include "reports/document/document.h"
#include "reports/figures/key_figures.h"
#include "reports/page/elements.h"
#include "reports/page/page.h"

namespace wavetank::reports {

void write_year(Html& html, const Contents& page);
void write_scenarios(Html& html, const Contents& page);
void write_recovery(Html& html, const Contents& page);
void write_history(Html& html, const Contents& page);
void write_coverage(Html& html, const Contents& page);
void write_appendix(Html& html, const Contents& page);
/// The sequence diagram of a real run's failure.
void write_cause_chart(Html& html, const Contents& page, const doc::Chart& chart);

/// The run that the scenario's timeline shows, if it has kept its details; null otherwise.
const harness::RunResult* run_in_depth(const harness::SuiteResult& suite, const ScenarioFigures& one);
/// The details of one run, below headings of the third level.
void write_depth(Html& html, const harness::RunResult& run);

/// Parts of a run in depth.
void write_node_states(Html& html, const harness::RunResult& run);
void write_metric_samples(Html& html, const harness::RunResult& run);
void write_episodes(Html& html, const harness::RunResult& run);
void write_checkpoints(Html& html, const harness::RunResult& run);
void write_topology(Html& html, const harness::RunResult& run);
/// A table without its heading.
void write_rows(Html& html, const Details::Table& table, const harness::RunResult& run);

/// What tells parts of this run from those of others, by name: "smoke, seed 7".
std::string run_name(const harness::RunResult& run);

/// "12.000 s" since the run began; "–" for never.
std::string clock_text(Time time);
/// A badge: "✓ passed".
void write_conclusion(Html& html, harness::ScenarioResult::Conclusion conclusion);
/// A count of bytes: "12.3 kB".
std::string size_text(uint64_t bytes);

}  // namespace wavetank::reports
