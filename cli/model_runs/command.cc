// Runs the scenarios of models on real processes, and calibrates a model from the last run.
#include "cli/model_runs/command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdlib>
#include <filesystem>

#include "base/escape.h"
#include "base/io/checksum.h"
#include "base/io/output_file.h"
#include "cli/common/commands.h"
#include "cli/common/plan.h"
#include "cli/common/run_one.h"
#include "cli/model_runs/prediction.h"
#include "cli/tester/real_runs.h"
#include "harness/reader/reader.h"
#include "tester/measurement.h"

namespace wavetank::cli {
namespace {

/// Returns what to tell the user.
Result<std::string> calibrate(const harness::Scenario& scenario, const tester::Record& measured,
                              const std::string& path, const tester::RealOptions& options) {
  fmt::print(stderr, "real run: a burst of input, to measure the capacity\n");
  const auto settings = tester::calibrate(scenario, measured, options);
  const auto copy = settings.and_then([&](const auto& values) { return tester::calibrated(scenario, values); });
  if (!copy) return std::unexpected(copy.error());
  const std::string note = fmt::format("{}: {}", kCalibrationComment, fmt::join(*settings, ", "));
  const Result<void> written = io::write_file(
      path,
      io::with_checksum(fmt::format("# {}\n{}", escape::terminal(note),
                                    harness::write_scenario(*copy, std::filesystem::absolute(path).parent_path()))));
  if (!written) return std::unexpected(written.error());
  std::string remark = escape::terminal(fmt::format("Wrote {} with {}.", path, fmt::join(*settings, " and "))) + "\n";
  if (double load = 0; ::getloadavg(&load, 1) == 1 && load > processors())
    remark += fmt::format("The load average was {:.1f} on {} cores, so these values include waiting for a core.\n",
                          load, processors());
  if (!tester::worker_startup(measured)) remark += "The start-up time was not measured: set real.worker.ready.\n";
  return remark;
}

}  // namespace

int run_models_on_real_processes(const CheckRequest& request, const Plan& plan, RealRuns& runs) {
  harness::SuiteResult suite = runs.run({.scenarios = plan.scenarios,
                                         .seeds = request.seeds,
                                         .chosen_seeds = plan.chosen_seeds,
                                         .max_fail = request.max_fail});
  Result<std::string> remark;
  if (!request.real.calibrate.empty() && !suite.runs.empty() && !suite.interrupted &&
      !harness::has_no_result(suite.runs.back().outcome))
    remark = runs.record_of(suite.runs.back()).and_then([&](const tester::Record& record) {
      return calibrate(plan.scenarios.front(), record, request.real.calibrate, runs.options());
    });
  const int code = runs.report(std::move(suite), remark.value_or(""));
  return remark ? code : real_failure(remark.error());
}

}  // namespace wavetank::cli
