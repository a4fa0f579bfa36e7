// Running one scenario under several settings with the same seeds, for `compare` and `tune`.
#pragma once

#include <string>
#include <vector>

#include "cli/command_line.h"
#include "reports/variants.h"
#include "scenarios/scenario.h"
#include "scenarios/suite/suite.h"

namespace wavetank::cli {

struct PlannedVariant {
  std::vector<std::string> varied;    ///< what reports call the variant
  std::vector<std::string> settings;  ///< everything that was set, for its reproduce command
  scenarios::Scenario scenario;
  std::vector<std::string> notes = {};  ///< sentences on how it was set up
};

/// The options for `seeds`, with the request's number of jobs. Watches for an interruption.
scenarios::SuiteOptions variant_options(const Request& request, std::vector<uint64_t> seeds);

/// Whether each varied key has an effect in some variant. Prints one that has none.
bool varies_something(const std::vector<PlannedVariant>& variants);

/// Runs the variant with its faults and without them.
reports::VariantRuns run_variant(PlannedVariant variant, scenarios::SuiteOptions options,
                                 scenarios::SuiteObserver& observer);

/// Writes the files that have a name. False if one could not be written, which is printed.
bool write_variant_files(const reports::VariantTable& table, const std::string& json, const std::string& html);

}  // namespace wavetank::cli
