// All that the reader knows of the scenario files of earlier releases.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/reader/section_reader.h"
#include "harness/scenario.h"

namespace wavetank::harness {

/// The format that Wavetank writes. It reads every earlier one in the same way.
inline constexpr uint32_t kNewestVersion = 2;

/// If a release up to 0.6 wrote `file` to repeat a run, as a reproducer or an entry of a corpus, adds the keys that
/// stand for that release's defaults to `root`, which is its tree. Any other file stays as it is.
void migrate_stored_run(const Document& file, const SystemKind& kind, Node& root);

/// Removes the keys that no longer exist from `root`. Returns a note for each whose value no longer applies.
std::vector<Problem> remove_retired_keys(Node& root, SectionReader& reader);

/// `written`, a result of write_scenario(), as release 0.6 spelled the same settings. The folders of a corpus are named
/// after this text.
std::string in_first_spelling(std::string written, const Scenario& scenario);

/// For a file of an earlier format: a note for each default that it relies on, and that was different in release 0.6.
std::vector<Problem> changed_defaults(const Scenario& scenario);

}  // namespace wavetank::harness
