// `wavetank run --real` and `wavetank sweep --real`. Runs go one after the other, so that each has the whole machine.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <sstream>

#include "cli/build.h"
#include "cli/commands.h"
#include "cli/date.h"
#include "cli/documents.h"
#include "cli/failure_folder.h"
#include "cli/files.h"
#include "cli/interruption.h"
#include "cli/output.h"
#include "cli/plan.h"
#include "cli/results_file.h"
#include "cli/run_one.h"
#include "cli/sweep_command.h"
#include "env/escape.h"
#include "io/output_file.h"
#include "program/commands.h"
#include "real/prediction.h"
#include "real/run/plan.h"
#include "real/sweep.h"
#include "reports/baseline.h"
#include "reports/ink.h"
#include "reports/terminal.h"
#include "reports/verdict.h"
#include "reports/words.h"
#include "scenarios/suite/pool.h"
#include "scenarios/suite/reproducer.h"

namespace wavetank::cli {
namespace {

constexpr std::string_view kCalibrationComment = "Calibrated by a real run";

int real_failure(const Error& error) {
  if (was_interrupted()) return kInterrupted;
  print_error("{}", escape::terminal(error.message));
  std::istringstream hint(error.hint);
  for (std::string line; std::getline(hint, line);)
    fmt::print(stderr, "  {}\n", escape::log_commands(escape::terminal(line)));
  return error.code == ErrorCode::kInputOutput ? kOwnFailure : kUsageError;
}

Result<scenarios::search::SweepOptions> real_sweep_options(const Request& request) {
  constexpr std::string_view kKinds[] = {"kill", "stop", "pause", "replace", "partition"};
  scenarios::search::SweepOptions options;
  if (std::string wrong = understand_sweep(request, options); !wrong.empty())
    return make_error(ErrorCode::kInvalid, std::move(wrong));
  for (const scenarios::search::SweptFault& fault : options.faults)
    if (std::ranges::count(kKinds, fault.kind) == 0 || fault.lasting <= 0_s)
      return make_error(ErrorCode::kInvalid, fmt::format("with --real, --fault takes one of {}, and a time above 0s",
                                                         fmt::join(kKinds, ", ")));
  return options;
}

class RealSuite {
 public:
  RealSuite(const Request& request, const Plan& plan, real::RealOptions options)
      : request_(request), plan_(plan), options_(std::move(options)), failures_(request, plan.settings) {
    suite_.settings = plan.settings;
  }

  Result<void> run_all() {
    suite_.planned = plan_.runs;
    options_.progress = [](const std::string& stage) { fmt::print(stderr, "  {}\n", escape::terminal(stage)); };
    for (size_t i = 0; i < plan_.scenarios.size(); ++i)
      if (Result<void> done =
              run(plan_.scenarios[i], plan_.chosen_seeds.empty() ? request_.seeds : plan_.chosen_seeds[i]);
          !done)
        return done;
    return request_.real.calibrate.empty() ? Result<void>() : calibrate();
  }

  Result<void> sweep() {
    Duration budget;
    if (const Result<void> read = parse_option(request_.real.budget, budget); !read)
      return make_error(ErrorCode::kInvalid, "--budget: " + read.error().message);
    const auto options = real_sweep_options(request_);
    if (!options) return tl::unexpected(options.error());
    const scenarios::Scenario base = real::sweep_base(plan_.scenarios.front());
    suite_.planned = 1;
    // If the fault-free run does not pass, its report is the answer.
    if (Result<void> done = run(base, request_.seeds); !done || scenarios::exit_code(suite_) != kHeld) return done;
    const std::vector<real::SweptStep> steps = real::swept_steps(base, latest_, *options);
    if (steps.empty()) return make_error(ErrorCode::kInvalid, "the workers took no protocol step that matches --at");
    suite_.planned += steps.size() * options->faults.size();
    scenarios::Sweep& table = suite_.sweep.emplace(scenarios::Sweep{options->seed});
    for (const auto& fault : options->faults) table.faults.push_back(fault.kind + " " + format_option(fault.lasting));
    for (const real::SweptStep& step : steps)
      table.rows.push_back({step.name, 1, std::vector<scenarios::SweptPlaces>(step.runs.size())});
    for (size_t row = 0; row < steps.size(); ++row)
      for (size_t fault = 0; fault < options->faults.size() && !enough_failed(); ++fault) {
        const scenarios::Scenario& scenario = steps[row].runs[fault];
        if (scenarios::wall_clock() + latest_.result.wall_time > began_ + budget) return end_at_budget(scenario);
        if (Result<void> done = run(scenario, request_.seeds); !done) return done;
        table.rows[row].faults[fault] = swept_cell(suite_.scenarios.back());
      }
    return {};
  }

  bool has_results() const { return !suite_.runs.empty(); }

  /// `complete`: no error has ended the runs.
  int report(const std::optional<scenarios::SuiteResult>& baseline, bool complete) {
    suite_.build = this_build();
    suite_.date = date_of_run();
    suite_.wall_time = scenarios::wall_clock() - began_;
    suite_.interrupted = was_interrupted() || (!complete && suite_.runs.size() < suite_.planned);
    suite_.stopped_at_max_fail = enough_failed() && suite_.runs.size() < suite_.planned;
    reports::TerminalOptions terminal{.color = colors(request_),
                                      .all_timeline = request_.timeline,
                                      .verbose = request_.verbose,
                                      .columns = columns(request_)};
    terminal.remark = remark_;
    std::optional<reports::Comparison> comparison;
    if (baseline) comparison = reports::compare(*baseline, suite_, request_.report.noise_floor);
    const reports::Contents contents{suite_, comparison ? &*comparison : nullptr};
    say(suite_.planned == 1 ? reports::render_run(contents, terminal) : reports::render_suite(contents, terminal),
        columns(request_));
    const bool told = request_.format != OutputFormat::kGithub || tell_github(contents);
    return write_documents(request_, contents) && told && failures_.all_written()
               ? reports::verdict_of(contents).exit_code
               : kOwnFailure;
  }

 private:
  bool sweeping() const { return request_.command == Command::kSweep; }
  bool enough_failed() const {
    return request_.max_fail != 0 ? failing_ >= request_.max_fail : sweeping() && failing_ > 0;
  }

  Result<void> run(const scenarios::Scenario& scenario, const std::vector<uint64_t>& seeds) {
    const size_t first = suite_.runs.size();
    Result<void> done;
    for (const uint64_t seed : seeds)
      if (done && !enough_failed()) done = run_seed(scenario, seed);
    std::vector<const scenarios::RunResult*> runs;
    for (const scenarios::RunResult& result : std::span(suite_.runs).subspan(first)) runs.push_back(&result);
    if (!runs.empty()) suite_.scenarios.push_back(real::judge_real(scenario, runs, runs.size() == seeds.size()));
    return done;
  }

  Result<void> run_seed(const scenarios::Scenario& scenario, uint64_t seed) {
    fmt::print(stderr, "real run{}: {}, seed {}{}\n",
               suite_.planned > 1 ? fmt::format(" {} of {}", suite_.runs.size() + 1, suite_.planned) : "",
               escape::terminal(scenario.name), seed, scenario.faults.faults.empty() ? ", without faults" : "");
    Result<real::Measurement> measured = real::run_real(scenario, seed, options_);
    if (!measured) return tl::unexpected(measured.error());
    latest_ = std::move(*measured);
    scenarios::RunResult& result = suite_.runs.emplace_back(latest_.result);
    const std::string& home = request_.real.kafka_home;
    result.options = home.empty() ? "--real" : "--real --kafka-home " + escape::shell(home);
    if (result.real && !sweeping() && pipeline::pipeline_of(scenario).real.predict)
      result.real->prediction = real::predict(scenario, result, options_);
    if (!scenarios::is_failure(result, scenario.expect.violated)) return {};
    ++failing_;
    const std::string origin = sweeping() ? origin_of_sweep(request_) + " " + result.options : "";
    result.reproducer = failures_.keep(scenario, result, origin);
    if (sweeping())
      result.command = result.reproducer.empty() ? origin
                                                 : fmt::format("wavetank run {} --seed {} {}",
                                                               escape::shell(result.reproducer), seed, result.options);
    return {};
  }

  /// A run that proves nothing counts as not done.
  scenarios::SweptPlaces swept_cell(const scenarios::ScenarioResult& result) {
    if (result.conclusion != scenarios::ScenarioResult::Conclusion::kInconclusive)
      return {1, result.failing, result.recovery.max};
    for (const std::string& reason : result.reasons)
      remark_ += escape::terminal(fmt::format("? {}: {}", result.name, reason)) + "\n";
    return {};
  }

  Result<void> end_at_budget(const scenarios::Scenario& next) {
    const std::string reason =
        fmt::format("The budget of {} ended with {} left; raise --budget, or shorten workload.duration.",
                    request_.real.budget, reports::counted(suite_.planned - suite_.runs.size(), "run"));
    suite_.scenarios.push_back({.name = next.name,
                                .path = next.path,
                                .conclusion = scenarios::ScenarioResult::Conclusion::kInconclusive,
                                .reasons = {reason}});
    remark_ += reason + "\n";
    return {};
  }

  Result<void> calibrate() {
    fmt::print(stderr, "real run: a burst of input, to measure the capacity\n");
    const scenarios::Scenario& scenario = plan_.scenarios.front();
    const auto settings = real::calibrate(scenario, latest_, options_);
    const auto copy = settings.and_then([&](const auto& measured) { return real::calibrated(scenario, measured); });
    if (!copy) return tl::unexpected(copy.error());
    const std::string& path = request_.real.calibrate;
    const std::string note = fmt::format("{}: {}", kCalibrationComment, fmt::join(*settings, ", "));
    return io::write_file(path,
                          scenarios::reproducer_text(*copy, {note}, std::filesystem::absolute(path).parent_path()))
        .map([&] {
          remark_ += escape::terminal(fmt::format("Wrote {} with {}.", path, fmt::join(*settings, " and "))) + "\n";
          if (double load = 0; ::getloadavg(&load, 1) == 1 && load > processors())
            remark_ +=
                fmt::format("The load average was {:.1f} on {} cores, so these values include waiting for a core.\n",
                            load, processors());
          if (!latest_.startup) remark_ += "The start-up time was not measured: set real.worker.ready.\n";
        });
  }

  const Request& request_;
  const Plan& plan_;
  real::RealOptions options_;
  FailureFolder failures_;
  scenarios::SuiteResult suite_;
  real::Measurement latest_;
  std::string remark_;
  uint64_t failing_ = 0;
  Time began_ = scenarios::wall_clock();
};

}  // namespace

void describe_real(CLI::App& command, Request& request) {
  RealRequest& own = request.real;
  const bool sweep = command.get_name() == "sweep";
  CLI::Option* const wanted = command.add_flag(
      "--real", own.wanted,
      sweep ? "Run the scenario's commands on a real Kafka, with a fault before and after each kind of protocol step, "
              "until a run fails"
            : "Run the commands of the scenario's section `real` on a real Kafka, and compare with the simulation");
  std::vector<CLI::Option*> options{
      command.add_option("--kafka-home", own.kafka_home, "Kafka's folder (default: $KAFKA_HOME)")->type_name("DIR"),
      command.add_option("--keep", own.keep, "Keep each run's logs and data in a new folder below this one")
          ->type_name("DIR"),
      sweep
          ? command.add_option("--budget", own.budget, "Start no run that would end after this time (default: 10min)")
                ->type_name("TIME")
          : add_scenario_output(command, "--calibrate", own.calibrate,
                                "Write a copy of the scenario with the measured start-up time and cost")};
  wanted->group("Real processes");
  for (CLI::Option* option : options) option->group("Real processes");
  // CLI11's own excludes() and needs() would repeat themselves in the help of each option.
  command.parse_complete_callback([&command, wanted, options] {
    for (const CLI::Option* option : options)
      if (option->count() > 0 && wanted->count() == 0) throw CLI::ValidationError(option->get_name() + " needs --real");
    for (const char* name : {"--jobs", "--shard", "--anchored", "--check-determinism", "--digest-payloads", "--probe",
                             "--shrink", "--trace", "--rows", "--timeout", "--no-fork", "--from-start"})
      if (const CLI::Option* const option = command.get_option_no_throw(name);
          option != nullptr && option->count() > 0 && wanted->count() > 0)
        throw CLI::ValidationError(fmt::format("{} applies only to a simulation, not to --real", name));
  });
}

int run_on_real_processes(const Request& asked) {
  const volatile std::sig_atomic_t* const stop = watch_for_interruption();
  Request request = asked;
  request.seeds_given = true;  // a simulation's reproducer is a scenario like any other here
  const Result<std::optional<scenarios::SuiteResult>> baseline = read_baseline(request);
  if (!baseline) return real_failure({ErrorCode::kInvalid, baseline.error().message});
  const Plan plan = make_plan(request);
  if (plan.exit_code != kHeld) return plan.exit_code;
  const bool sweep = request.command == Command::kSweep;
  const std::string& copy = request.real.calibrate;
  if ((sweep || !copy.empty()) && plan.scenarios.size() != 1)
    return real_failure({ErrorCode::kInvalid, fmt::format("{} takes one scenario", sweep ? "sweep" : "--calibrate")});
  if (!copy.empty() && !spares_other_scenario(copy, fmt::format("# {}", kCalibrationComment))) return kUsageError;
  for (scenarios::Scenario scenario : plan.scenarios) {
    if (sweep) scenario.faults = {};
    if (complain({.problems = real::obstacles(scenario)})) return kUsageError;
  }
  const Result<real::KafkaInstallation> kafka = real::find_kafka(request.real.kafka_home);
  if (!kafka) return real_failure(kafka.error());

  RealSuite suite(request, plan, {*kafka, stop, request.real.keep});
  const Result<void> done = sweep ? suite.sweep() : suite.run_all();
  const int code = suite.has_results() ? suite.report(*baseline, done.has_value()) : kNothingRan;
  return done ? code : real_failure(done.error());
}

}  // namespace wavetank::cli
