// Remedies in words: what to change, what that gains and what it costs.
#pragma once

#include <string>
#include <vector>

#include "harness/result.h"

namespace wavetank::reports {

/// Whether `run`, or its scenario at another phase or over all runs, fails. Otherwise only `--remedies` shows a remedy.
bool needs_remedy(const harness::SuiteResult& suite, const harness::RunResult& run);
bool shows_remedy(const harness::SuiteResult& suite, const harness::RunResult& run);
/// Whether any remedy of `run` was simulated.
bool has_tried_remedy(const harness::RunResult& run);

/// The remedy that an answer names. Null if there is none, or if trials have shown that none helps.
const harness::Remedy* best_remedy(const harness::RunResult& run);

/// "To shorten the restore, keep a standby replica of each store."
std::string remedy_sentence(const harness::Remedy& remedy);
/// The best remedy with its simulated gain, or that none helps; "" if there is nothing to say.
std::string remedy_answer(const harness::RunResult& run);
/// The longest phases of the longest recovery, and what decided them; "" for a short recovery.
std::string time_spent_sentence(const harness::RunResult& run);
/// "a failed checkpoint restarted the job (…), and "; "" if the fault explains the restart.
std::string trigger_clause(const harness::RunResult& run);
/// The object of time_spent_sentence(): "11.5 s detecting the failure and 3.52 s restoring state".
std::string time_spent_clause(const harness::RunResult& run, bool with_causes = true);
/// A sentence for each remedy that its trial did not support.
std::vector<std::string> rejected_remedies(const std::vector<harness::Remedy>& remedies);

/// "Gain: …. Price: …."; "" if neither is known. It also says if the run fails in spite of the remedy.
std::string gain_and_price(const harness::Remedy& remedy);

/// The lines of a remedy that go to one place.
struct RemedyLines {
  std::string file;                ///< "": they are for the real system, or only comments
  std::vector<std::string> lines;  ///< below the keys of the YAML maps that take them
};
/// The user's files come first.
std::vector<RemedyLines> remedy_lines(const harness::Remedy& remedy);

/// The options that simulate the remedy, quoted for a shell.
std::string set_options(const harness::Remedy& remedy);

}  // namespace wavetank::reports
