// The options of real runs, the way from a request to its runs, and judging a record again for `wavetank report`.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "base/calendar.h"
#include "base/check.h"
#include "base/escape.h"
#include "base/ranges.h"
#include "base/text.h"
#include "cli/common/build.h"
#include "cli/common/commands.h"
#include "cli/common/date.h"
#include "cli/common/files.h"
#include "cli/common/plan.h"
#include "cli/tester/application_test.h"
#include "cli/tester/commands.h"
#include "cli/tester/real_runs.h"
#include "harness/reader/reader.h"
#include "harness/scenario.h"
#include "harness/suite/verdict.h"
#include "tester/application/known_failures.h"
#include "tester/application/without_kafka.h"
#include "tester/judge/judge.h"
#include "tester/record/file.h"
#include "tester/record/gzip_file.h"
#include "tester/record/record.h"
#include "tester/run/model_jobs.h"
#include "tester/run/problems.h"
#include "tester/samples/redaction.h"

namespace wavetank::cli {
namespace {

/// The clock of a run in virtual time shows no real date, so that of its file counts.
std::string date_of_record(const std::string& path, const tester::RecordHeader& header) {
  if (!header.digest.empty() && dates_are_fixed()) return date_of_run();
  const int64_t seconds = header.digest.empty() ? header.began_unix_ms / 1000 : tester::time_of_writing(path);
  return to_iso8601(seconds * 1'000'000'000);
}

/// The command that runs the faults of `record` again, which was read from `path`; `scenario` is from its header. It
/// runs the reproducer beside the record if there is one, which states its own seed and kind of time. Otherwise it runs
/// the file that was tested, and takes both from the record.
std::string command_for_record(const std::string& path, const tester::Record& record,
                               const harness::Scenario& scenario) {
  if (const size_t ending = path.rfind(".record."); ending != std::string::npos) {
    const std::string reproducer = path.substr(0, ending) + ".yaml";
    if (std::error_code ignored; std::filesystem::is_regular_file(reproducer, ignored))
      return "wavetank test " + escape::shell(reproducer);
  }
  const tester::RecordHeader& header = record.header;
  std::string command = "wavetank test " + escape::shell(header.path);
  // The seed of a search's run is not that of the search.
  if (!scenario.faults.faults.empty() && header.seed != 1) command += fmt::format(" --seed {}", header.seed);
  if (!header.digest.empty()) return command + " --deterministic";
  return header.flink_version.empty() ? command : command + " --wall-time";
}

Result<harness::SuiteResult> judge_stored(const std::string& path, const tester::Record& record, bool patterns) {
  const std::string& text = record.header.scenario;
  harness::ReadResult read = harness::read_scenario_text(systems_for(path, text), path, text);
  if (!read.scenario ||
      (tester::application_of(*read.scenario) == nullptr && !tester::model_jobs().can_run(*read.scenario)))
    return make_error(ErrorCode::kCorrupt,
                      fmt::format("{}: the record's scenario is not one of a real run{}", path,
                                  read.problems.empty() ? "" : ": " + read.problems.front().message));
  read.scenario->path = record.header.path;
  const tester::ApplicationRun stored;
  harness::SuiteResult suite{this_build(), date_of_record(path, record.header)};
  harness::RunResult& run = suite.runs.emplace_back(tester::judge(*experiment_of(*read.scenario, stored), record));
  tester::accept_known_failures(*read.scenario, run);
  // Known failures are accepted by their patterns, so only the explanation is replaced.
  if (!patterns && run.real) {
    const harness::RealRun bare =
        tester::judge(*experiment_of(*read.scenario, stored), record, patterns).real.value_or(harness::RealRun());
    run.real->causes = bare.causes;
  }
  if (!read.scenario->faults.faults.empty())
    for (std::string& line : lines_of(tester::unused_known_failures(*read.scenario, suite.runs)))
      run.caveats.push_back({.id = "unused-known-failure", .text = std::move(line)});
  run.command = command_for_record(path, record, *read.scenario);
  if (run.real) run.real->record = path;
  suite.scenarios.push_back(harness::judge(asked_of_real(*read.scenario), {&run}, true));
  // The faults of a search are in no scenario.
  if (suite.scenarios.back().subject.faults.empty() && !run.ledger.empty())
    suite.scenarios.back().subject.faults = {"the faults of a search"};
  suite.planned = 1;
  return suite;
}

CLI::Option* add_show_values(CLI::App& command) {
  return command.add_flag_callback("--show-values", tester::show_all_values,
                                   "Show the values of an application's records in all reports, except secrets");
}

}  // namespace

void add_real_options(CLI::App& command, RealRequest& request, std::vector<CLI::Option*>& options) {
  const auto add = [&](const char* name, const char* type, std::string& value, const char* help) {
    options.push_back(command.add_option(name, value, help)->type_name(type));
  };
  add("--kafka-home", "DIR", request.kafka_home,
      "Kafka's folder (default: $KAFKA_HOME, or the one of --install-kafka)");
  add("--keep", "DIR", request.keep, "Keep each run's logs, data and record in a new folder below this one");
  if (command.get_name() == "test") options.push_back(add_show_values(command));
  options.insert(options.end(),
                 {command.add_flag_callback(
                      "--no-isolation", [&request] { request.isolated = false; },
                      "Run on this machine's own network, without namespaces and without network faults"),
                  command.add_flag("--deterministic", request.deterministic,
                                   "Run in virtual time, so that the same seed gives the same run"),
                  command.add_flag("--wall-time", request.wall_time,
                                   "Run in wall time, although a Flink job or a reproducer defaults to virtual time")});
  if (command.get_name() == "test") {
    add("--budget", "TIME", request.budget,
        "Stop trying faults this long after the first (default: 2h for the standard set, 10min for more)");
    options.push_back(command.add_flag(
        "--quick", request.quick,
        "Try about 25 faults of every kind, and more if they are cheap; or only deploys and bad records"));
    add("--resume", "FILE", request.resume,
        "Keep the search's progress in this file, and skip the faults that passed before");
    add("--reference", "FILE", request.reference,
        "Keep the fault-free runs in this file, so that a later test or another shard needs only one");
    add("--longest-error", "TIME", request.longest_error,
        "Let an error or a delay last up to this long (default: 60s)");
    add("--longest-outage", "TIME", request.longest_outage,
        "The longest outage to survive, which a search in virtual time tries (default: 20min; 0s: none)");
    add("--outage-budget", "TIME", request.outage_budget,
        "Time for the long outages, in addition to --budget (default: 15min)");
  }
  for (CLI::Option* option : options) option->group("Real processes");
}

void describe_records(CLI::App& report) { add_show_values(report); }

void describe_real(CLI::App& command, CheckRequest& request) {
  CLI::Option* const wanted = command.add_flag(
      "--real", request.real_processes,
      "Run the commands of the scenario's section `real` on a real Kafka, and compare with the simulation. One "
      "run at a time, unless -j says otherwise");
  wanted->group("Real processes");
  std::vector<CLI::Option*> options = {
      add_scenario_output(command, "--calibrate", request.real.calibrate,
                          "Write a copy of the scenario with the measured start-up time and cost")};
  add_real_options(command, request.real, options);
  // CLI11's own excludes() and needs() would repeat themselves in the help of each option.
  command.parse_complete_callback([&command, wanted, options] {
    for (const CLI::Option* option : options)
      if (option->count() > 0 && wanted->count() == 0) throw CLI::ValidationError(option->get_name() + " needs --real");
    for (const char* name : {"--anchored", "--digest-payloads", "--probe", "--trace", "--rows", "--no-fork",
                             "--from-start", "--usual-failures", "--remedies", "--accept-setting"})
      if (const CLI::Option* const option = command.get_option_no_throw(name);
          option != nullptr && option->count() > 0 && wanted->count() > 0)
        throw CLI::ValidationError(fmt::format("{} applies only to a simulation, not to --real", name));
  });
}

int run_on_real_processes(const CheckRequest& asked, ModelCommand run_models) {
  CheckRequest request = asked;
  request.seeds_given = true;  // a simulation's reproducer is a scenario like any other here
  request.real_processes = true;
  const Plan plan = make_plan(request, request);
  if (plan.exit_code != kHeld) return plan.exit_code;
  request.seeds_given = asked.seeds_given;
  const bool exact = ranges::any_of(plan.scenarios, defaults_to_virtual_time);
  request.real.deterministic |= exact && request.check_determinism > Probability::never();
  if (request.replay) {
    if (request.replay->step || plan.scenarios.front().faults.faults.empty())
      return real_failure({ErrorCode::kInvalid,
                           "a replay of real programs needs a scenario with faults, and has no --step",
                           "run it with `wavetank test`"});
    request.real.deterministic = true;
    request.seeds.resize(1);
    request.failures.clear();
  }
  const std::string& copy = request.real.calibrate;
  const bool application = ranges::any_of(
      plan.scenarios, [](const harness::Scenario& each) { return tester::application_of(each) != nullptr; });
  if (!copy.empty() && (plan.scenarios.size() != 1 || application))
    return real_failure({ErrorCode::kInvalid, "--calibrate takes one scenario of a simulated job"});
  if (!copy.empty() && !spares_other_scenario(copy, fmt::format("# {}", kCalibrationComment))) return kUsageError;
  for (const harness::Scenario& scenario : plan.scenarios) {
    if (complain({.problems = experiment_of(scenario, {})->problems(request.real.isolated)})) return kUsageError;
    const bool wall_time = !request.real.deterministic && !application && !exact;  // or else test_scenarios() decides
    if (wall_time && complain({.problems = tester::wall_time_problems(scenario)})) return kUsageError;
  }
  const auto runs = RealRuns::open(request, plan.settings, ranges::any_of(plan.scenarios, tester::needs_kafka));
  if (!runs) return runs.error();
  if (application || request.real.testing || (exact && copy.empty()))
    return test_scenarios(request, plan.scenarios, **runs);
  CHECK(run_models != nullptr, "only `test` and applications run without the models");
  return run_models(request, plan, **runs);
}

std::optional<Result<harness::SuiteResult>> judge_record_file(const std::string& path, bool patterns) {
  if (!tester::is_record_file(path)) return std::nullopt;
  return tester::read_record(path).and_then(
      [&](const tester::Record& record) { return judge_stored(path, record, patterns); });
}

}  // namespace wavetank::cli
