// Each run has its own process, which leaves its record in the spool. One job is the default, so that a run
// has the whole machine.
#include "cli/tester/real_runs.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <tuple>

#include "base/escape.h"
#include "base/io/programs.h"
#include "base/ranges.h"
#include "base/text.h"
#include "cli/common/build.h"
#include "cli/common/date.h"
#include "cli/common/documents.h"
#include "cli/common/interruption.h"
#include "cli/common/output.h"
#include "cli/common/results_file.h"
#include "cli/common/run_one.h"
#include "cli/common/scenario_edits.h"
#include "cli/common/shrinking.h"
#include "cli/tester/reproduced_run.h"
#include "harness/reader/reader.h"
#include "harness/reader/real_section.h"
#include "harness/suite/pool.h"
#include "harness/suite/verdict.h"
#include "reports/answers/search_document.h"
#include "reports/answers/terminal.h"
#include "reports/gate/baseline.h"
#include "reports/text/words.h"
#include "reports/verdict/verdict.h"
#include "tester/application/duplicated_input.h"
#include "tester/application/known_failures.h"
#include "tester/host/prerequisites.h"
#include "tester/judge/full_timeline.h"
#include "tester/judge/judge.h"
#include "tester/real_keys.h"
#include "tester/record/file.h"
#include "tester/reference/keeper.h"
#include "tester/run/kept_brokers.h"
#include "tester/run/model_jobs.h"
#include "tester/run/preparation.h"
#include "tester/run/virtual_time.h"
#include "tester/samples/redaction.h"
#include "tester/search/control_runs.h"
#include "tester/search/exact_seed.h"
#include "tester/search/progress_file.h"
#include "wavetank/hash.h"

namespace wavetank::cli {
namespace {

constexpr Duration kRealShrinkBudget = 600_s;

std::optional<tester::RealOptions> given_real_options;

bool failed_to_start(const harness::RunResult& run) { return harness::has_no_result(run.outcome); }

uint64_t spool_key(const harness::RunResult& run) {
  return hash_name(fmt::format("{}\n{}\n{}", run.scenario, run.path, run.seed));
}

std::string shrink_time_text(const ShrinkSettings& shrink) {
  if (shrink.budget == "auto") return format_option(kRealShrinkBudget);
  return shrink.budget.empty() ? "1min" : shrink.budget;
}

std::string record_beside(const std::string& reproducer) {
  return std::filesystem::path(reproducer).replace_extension().string() + std::string(tester::kRecordEnding);
}

std::string real_options_text(const RealRequest& request) {
  return fmt::format("{}{}{}", request.kafka_home.empty() ? "" : " --kafka-home " + escape::shell(request.kafka_home),
                     request.isolated ? "" : " --no-isolation",
                     request.deterministic ? " --deterministic"
                     : request.wall_time   ? " --wall-time"
                                           : "");
}

}  // namespace

int real_failure(const Error& error) {
  end_status();
  if (was_interrupted()) return kInterrupted;
  print_error("{}", escape::terminal(error.message));
  for (const std::string& line : lines_of(error.hint))
    fmt::print(stderr, "  {}\n", escape::log_commands(escape::terminal(line)));
  return error.code == ErrorCode::kInputOutput ? kOwnFailure : kUsageError;
}

void use_real_options(tester::RealOptions options) { given_real_options = std::move(options); }

std::optional<tester::KafkaInstallation> check_machine(const RealRequest& request, bool with_kafka) {
  if (given_real_options) return given_real_options->kafka;
  std::vector<Error> missing;
  const Result<std::string> java = with_kafka ? tester::find_java() : std::string();
  if (!java) missing.push_back(java.error());
  Result<tester::KafkaInstallation> kafka =
      with_kafka ? tester::find_kafka(request.kafka_home) : tester::KafkaInstallation();
  if (!kafka) missing.push_back(kafka.error());
  if (!missing.empty())
    missing.back().hint +=
        "\nAn application that does not use Kafka needs none of this with `kafka: {enabled: false}`.";
  if (request.isolated &&
      io::find_program("ip", fmt::format("{}:/usr/sbin:/sbin", io::environment_variable("PATH"))).empty())
    missing.push_back({ErrorCode::kInvalid, "a real run needs the program `ip`", "sudo apt-get install iproute2"});
  if (request.isolated && ::access("/etc/hosts", F_OK) != 0)
    missing.push_back({ErrorCode::kInvalid, "a real run needs the file /etc/hosts", "sudo apt-get install netbase"});
  if (const Result<void> possible = request.isolated ? tester::check_namespaces() : Result<void>(); !possible)
    missing.push_back(possible.error());
  if (request.deterministic && missing.empty())
    if (const Result<void> possible = tester::check_virtual_time(); !possible)
      missing.push_back(
          {ErrorCode::kInvalid, possible.error().message,
           "This machine can test only in wall time: add `time: wall` to the scenario, or pass --wall-time."});
  for (const Error& error : missing) real_failure(error);
  if (!missing.empty()) return std::nullopt;
  kafka->java = *java;
  return std::move(*kafka);
}

std::unique_ptr<tester::Experiment> experiment_of(const harness::Scenario& scenario,
                                                  const tester::ApplicationRun& run) {
  return tester::application_of(scenario) != nullptr ? tester::application_experiment(scenario, run)
                                                     : tester::model_jobs().experiment(scenario);
}

harness::ScenarioResult asked_of_real(const harness::Scenario& scenario) {
  harness::ScenarioResult asked = harness::asked_of(scenario);
  tester::ask_of_real_runs(asked);
  tester::add_duplicate_faults(scenario, asked);
  if (scenario.expect.recovery_time.calm && !scenario.expect.recovery_time.max && !scenario.faults.faults.empty())
    asked.invariants.push_back({.invariant = "recovery-time", .required = true});
  if (tester::application_of(scenario) != nullptr)
    asked.text = harness::without_env_values(
        harness::write_scenario(scenario, std::filesystem::absolute(scenario.path).parent_path()));
  return asked;
}

RealRuns::RealRuns(const CheckRequest& request, std::vector<std::string> settings)
    : request_(request),
      settings_(std::move(settings)),
      failures_(request.failures, settings_),
      terminal_(::fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0)),
      began_(harness::wall_clock()) {}

std::expected<std::unique_ptr<RealRuns>, int> RealRuns::open(const CheckRequest& request,
                                                             std::vector<std::string> settings, bool with_kafka) {
  const auto refuse = [](const std::string& message) {
    return std::unexpected(real_failure({ErrorCode::kInvalid, message}));
  };
  set_up_progress(request);
  std::unique_ptr<RealRuns> runs(new RealRuns(request, std::move(settings)));
  for (const auto& [flag, text, time] :
       {std::tuple("--budget: ", request.real.budget.empty() ? "0s" : request.real.budget, &runs->budget_),
        std::tuple("--outage-budget: ", request.real.outage_budget, &runs->outage_budget_),
        std::tuple("--shrink: ", shrink_time_text(request.shrink), &runs->shrink_time_),
        std::tuple("--longest-outage: ", request.real.longest_outage, &runs->longest_outage_)})
    if (const Result<void> read = parse_option(text, *time); !read || *time < 0_s)
      return refuse(flag + (read ? "it must not be negative" : read.error().message));
  if (runs->longest_outage_ > 86'400_s) return refuse("--longest-outage: it must be at most 24h");
  if (const Result<void> read = parse_option(request.real.longest_error, runs->longest_error_);
      !read || runs->longest_error_ < 2_s)
    return refuse("--longest-error: " + (read ? "it must be at least 2s" : read.error().message));
  if (const Result<void> read =
          request.timeout.empty() ? Result<void>() : parse_option(request.timeout, runs->timeout_);
      !read)
    return refuse("--timeout: " + read.error().message);
  if (request.replay && !request.replay->until.empty() && !parse_option(request.replay->until, runs->replay_until_))
    return refuse("--until: a replay of real programs takes a time, such as 12.5s");
  if (request.real.deterministic && request.real.wall_time)
    return refuse("--wall-time cannot be combined with --deterministic or --check-determinism");
  if (request.real.deterministic && !request.real.isolated)
    return refuse("--deterministic cannot be combined with --no-isolation, because its randomness is predictable");
  if (request.real.deterministic && !request.real.calibrate.empty())
    return refuse("--calibrate measures wall time, so it cannot be combined with --deterministic");
  if (!request.real.deterministic && request.check_determinism > Probability::never())
    return refuse("--check-determinism applies only to a simulation, or with --deterministic");
  if (!request.real.isolated && request.jobs > 1)
    return refuse("--no-isolation cannot be combined with -j, because the runs would share their ports");
  if (const auto progress = tester::ProgressFile::read(request.real.resume); !progress)
    return refuse(progress.error().message);
  Result<std::optional<harness::SuiteResult>> baseline = read_baseline(request);
  if (!baseline) return refuse(baseline.error().message);
  runs->baseline_ = std::move(*baseline);
  std::optional<tester::KafkaInstallation> kafka = check_machine(request.real, with_kafka);
  if (!kafka) return std::unexpected(kUsageError);
  Result<tester::Spool> spool = tester::Spool::create();
  if (!spool) return refuse(spool.error().message);
  runs->spool_ = std::move(*spool);
  tester::RealOptions& options = runs->options_ = given_real_options.value_or(tester::RealOptions{std::move(*kafka)});
  options.stop = watch_for_interruption();
  options.keep = request.real.keep;
  options.isolated = request.real.isolated;
  options.whole_logs = request.replay.has_value();
  runs->use_virtual_time(request.real.deterministic);
  if (!request.real.isolated)
    print_progress(
        "warning: the application is not isolated. It can reach this machine's network and sockets, and change your "
        "files.");
  return runs;
}

void RealRuns::use_virtual_time(bool wanted) {
  if (std::exchange(options_.deterministic, wanted) == wanted || given_real_options) return;
  tester::RealOptions with_progress = options_;
  with_progress.progress = print_progress;
  options_.kafka.prepared = wanted ? tester::prepare_for_virtual_time(with_progress) : "";
}

void RealRuns::use_learning(tester::Learning learning) {
  learning_ = std::move(learning);
  options_.strict = learning_.strict;
  // One of these runs may come from a kept reference.
  for (const harness::RunResult& result : learning_.results)
    if (result.real) std::ranges::copy(result.real->unknown_calls, std::back_inserter(options_.usual_calls));
}

std::unique_ptr<tester::Experiment> RealRuns::experiment(const harness::Scenario& scenario) const {
  return experiment_of(scenario, learning_.run);
}

Result<tester::Record> RealRuns::record_of(const harness::RunResult& run) const { return spool_.find(spool_key(run)); }

harness::RunResult RealRuns::run_one(const harness::Scenario& scenario, uint64_t seed, const RealBatch& batch) const {
  tester::ApplicationRun seed_run = learning_.run;
  seed_run.reordered = batch.input_of(seed) == tester::InputVariant::kReordered;
  seed_run.longest_work = batch.longest_work;
  const std::unique_ptr<tester::Experiment> experiment = experiment_of(scenario, seed_run);
  // Shrinking makes up plans that real processes may not be able to carry out.
  if (const std::vector<harness::Problem> problems = experiment->problems(options_.isolated); !problems.empty())
    return tester::set_up_failure(scenario, seed, {ErrorCode::kInvalid, problems.front().message});
  tester::RealOptions options = options_;
  options.parallel_runs =
      static_cast<uint32_t>(std::clamp<size_t>(batch.scenarios.size() * batch.seeds.size(), 1, jobs_for(batch)));
  options.burst = batch.input_of(seed) == tester::InputVariant::kBurst;
  if (batch.archives != nullptr && seed == batch.seeds.back())
    options.platforms.wall_time = batch.archives->observing(options.platforms.wall_time);
  options.minimal_environment = scenario.reproduces.environment == "minimal";
  const std::string title = escape::terminal(fmt::format("{}, seed {}", scenario.name, seed));
  const bool prints_stages = batch.origin.empty() || request_.verbose || !request_.real.keep.empty();
  // A test shows a status for its own runs.
  if (prints_stages || (batch.inputs.empty() && !batch.is_control))
    ::dprintf(terminal_.number(), "%sreal run: %s%s\n", status_eraser(), title.c_str(),
              options.burst ? ", without faults, with a burst of input"
              : scenario.faults.faults.empty() && !tester::has_duplicated_input(scenario) ? ", without faults"
                                                                                          : "");
  if (prints_stages)
    options.progress = [&, label = options.parallel_runs > 1 ? title + ": " : ""](const std::string& stage) {
      ::dprintf(terminal_.number(), "%s  %s%s\n", status_eraser(), label.c_str(), escape::terminal(stage).c_str());
    };
  options.keep_steps =
      request_.check_determinism > Probability::never() && batch.checked &&
      (batch.seeds.empty() || seed == batch.seeds.front() || Random(seed).chance(request_.check_determinism));
  tester::RealOutcome outcome = tester::run_real(*experiment, seed, options);
  harness::RunResult& result = outcome.result;
  // The failure of an exact reproducer has had this check.
  if (batch.origin.empty() && scenario.reproduces.mode.empty())
    tester::add_control_runs(scenario,
                             {.experiment_of = [&](const auto& each) { return experiment_of(each, seed_run); },
                              .report_progress = options.progress,
                              .options = options},
                             outcome);
  tester::accept_known_failures(scenario, result);
  const bool replays = request_.replay.has_value();
  const bool has_failed = batch.origin.empty() && !replays && harness::is_failure(result, scenario.expect.violated);
  const bool needs_reproducer = has_failed && scenario.reproduces.mode.empty() && !request_.failures.empty();
  if (options.keep_steps ||
      (has_failed && !(needs_reproducer && tester::adopt_minimal_run(*experiment, options, result, outcome.record))))
    tester::check_exactness(*experiment, options, outcome.trace, result, outcome.record);
  // A second replay catches more of the rare differences, and costs far less than a second test.
  if (request_.check_determinism > Probability::never() && result.real && result.real->exact)
    tester::check_exactness(*experiment, options, outcome.trace, result, outcome.record);
  if (has_failed || options.keep_steps) tester::accept_known_failures(scenario, result);  // it was judged again
  if (const harness::Reproduction& kept = scenario.reproduces;
      outcome.record && options.deterministic && !kept.mode.empty() && kept.seed == seed) {
    const std::string text = relation_to(kept, *experiment, options, outcome.trace);
    options.progress(text);
    result.caveats.insert(result.caveats.begin(), {.id = "relation-to-reproducer", .text = text});
  }
  if (replays && !batch.preparatory && scenario.reproduces.mode.empty())
    result.caveats.push_back(
        {.id = "new-run",
         .text = "The file records no exact run, so this is a new run of its faults in virtual time."});
  if (outcome.record && (batch.preparatory || replays || !request_.real.calibrate.empty() ||
                         harness::is_failure(result, scenario.expect.violated)))
    if (const Result<void> written = spool_.add(spool_key(result), *outcome.record); !written)
      result.caveats.push_back(
          {.id = "record-not-kept", .text = "The record was not kept: " + written.error().message});
  // A test with a kept reference makes only the first run.
  if (batch.preparatory && seed == 1 && result.real && options.deterministic && !request_.real.resume.empty())
    result.real->files_read = fmt::format("{:x}", tester::hash_of_files_read(outcome.trace.host_files));
  if (result.real && !failed_to_start(result) && batch.origin.empty() && tester::application_of(scenario) == nullptr &&
      !options.deterministic)
    result.real->prediction = tester::model_jobs().predict(scenario, result, options);
  return std::move(result);
}

uint32_t RealRuns::jobs_for(const RealBatch& batch) const {
  if (request_.jobs != 0) return request_.jobs;
  if (options_.deterministic && batch.inputs.empty()) return batch.max_fail == 1 ? 1 : processors();
  return !batch.inputs.empty() && options_.isolated ? static_cast<uint32_t>(batch.seeds.size()) : 1;
}

void RealRuns::begin_test() {
  test_began_ = harness::wall_clock();
  set_up_progress(request_);
  if (!options_.kafka.java.empty() && !options_.deterministic)
    options_.kafka.prepared = tester::prepared_folder(options_.kafka);
  options_.relay_services = true;
  options_.usual_calls.clear();
}

void RealRuns::keep_brokers(bool keep) {
  if (given_real_options) return;
  options_.platforms.wall_time =
      keep && !options_.deterministic ? tester::with_kept_brokers() : tester::Platform(tester::on_host);
}

harness::SuiteOptions RealRuns::suite_options(const RealBatch& batch) const {
  harness::SuiteOptions options{.seeds = batch.seeds, .chosen_seeds = batch.chosen_seeds};
  if (!batch.preparatory) {
    options.shard = request_.shard.index;
    options.shards = request_.shard.count;
  }
  options.jobs = jobs_for(batch);
  options.max_fail = batch.max_fail;
  options.watchdog = timeout_;
  options.stop = options_.stop;
  options.run_options = "--real" + real_options_text(request_.real);
  options.settings = settings_;
  options.asked_of = asked_of_real;
  return options;
}

harness::SuiteResult RealRuns::run(const RealBatch& batch) {
  if (!batch.preparatory && !batch.is_control) show_status("Running the scenario.");
  harness::SuiteObserver silent;
  const auto run = [&](const harness::Scenario& scenario, uint64_t seed) { return run_one(scenario, seed, batch); };
  harness::SuiteResult suite = harness::run_suite(batch.scenarios, suite_options(batch), run, silent);
  for (const harness::RunResult& result : suite.runs)
    if (result.real && !result.real->files_read.empty()) files_read_.insert(result.real->files_read);
  if (batch.is_control) return suite;
  if (request_.replay && !batch.preparatory && !suite.runs.empty())
    if (const Result<tester::Record> record = record_of(suite.runs.front())) {
      end_status();
      fmt::print("{}\n",
                 tester::full_timeline(experiment(batch.scenarios.front())->redacted(*record), Time{} + replay_until_));
    }
  for (const harness::RunResult& result : suite.runs)
    if (batch.preparatory && result.real)
      std::ranges::copy(result.real->unknown_calls, std::back_inserter(options_.usual_calls));
  if (batch.preparatory && !suite.runs.empty()) warn_of_refusals(batch.scenarios.front(), suite.runs.front());
  uint64_t failing = 0;
  for (harness::RunResult& result : suite.runs)
    for (const harness::Scenario& scenario : batch.scenarios)
      if (scenario.name == result.scenario && scenario.path == result.path && !failed_to_start(result) &&
          harness::is_failure(result, scenario.expect.violated)) {
        const Result<tester::Record> record = record_of(result);
        keep_failure(scenario, result, batch.origin, record ? &*record : nullptr);
        ++failing;
      }
  suite.stopped_at_max_fail &= batch.max_fail != 0 && failing >= batch.max_fail;
  std::erase_if(suite.scenarios, [](const harness::ScenarioResult& each) {
    return each.conclusion == harness::ScenarioResult::Conclusion::kNotRun;
  });
  if (request_.shrink.wanted() && !batch.preparatory && !suite.interrupted) shrink(batch, suite);
  return suite;
}

/// A refusal often explains why the runs without faults give no reference, and that error has no caveats.
void RealRuns::warn_of_refusals(const harness::Scenario& scenario, const harness::RunResult& run) {
  const Result<tester::Record> record = record_of(run);
  if (!record) return;
  for (const std::string& path : record->ending.refused_sockets)
    if (refused_sockets_.insert(path).second)
      print_progress("warning: " + tester::refused_socket_text(path, tester::key_prefix_of(scenario)));
}

uint64_t RealRuns::files_read() const {
  uint64_t sum = 0;
  for (const std::string& fact : files_read_) sum += hash_name(fact);
  return sum;
}

void RealRuns::keep_failure(const harness::Scenario& scenario, harness::RunResult& run, const std::string& origin,
                            const tester::Record* record) {
  std::optional<tester::Record> reviewed;
  if (const std::optional<tester::ControlRun> control = on_failure_ ? on_failure_(scenario, run) : std::nullopt;
      control && record != nullptr) {
    record = &reviewed.emplace(*record);
    reviewed->header.controls.push_back(*control);
  }
  write_failure(scenario, run, origin, record);
}

void RealRuns::write_failure(const harness::Scenario& scenario, harness::RunResult& run, const std::string& origin,
                             const tester::Record* record) {
  clear_status();
  const bool tested = tester::application_of(scenario) != nullptr || request_.real.testing;
  const auto test_command = [&](const std::string& path) {
    return fmt::format("wavetank test {}{}", escape::shell(path), real_options_text(request_.real));
  };
  const std::string draft = run.reproducer;
  run.reproducer =
      failures_.keep(scenario, run, origin, tested ? FailureFolder::Reproduce(test_command) : nullptr, draft);
  if (!origin.empty()) run.command = origin;
  if (run.reproducer.empty()) {
    if (!tested) return;
    if (origin.empty()) run.command = fmt::format("{} --seed {}", test_command(run.path), run.seed);
    for (const std::string& setting : settings_) run.command += " --set " + escape::shell(setting);
    return;
  }
  if (std::error_code ignored; draft != run.reproducer && failures_.is_own(draft))
    for (const std::string& file : {draft, record_beside(draft), tester::reference_beside(draft)})
      std::filesystem::remove(file, ignored);
  if (on_reproducer_) on_reproducer_(run.reproducer, scenario);
  if (tested)
    run.command = test_command(run.reproducer);
  else if (!origin.empty())
    run.command = fmt::format("wavetank run {} --seed {} {}", escape::shell(run.reproducer), run.seed, run.options);
  const std::string path = record_beside(run.reproducer);
  if (record != nullptr && run.real && write_or_complain(path, tester::record_bytes(*record))) run.real->record = path;
  const tester::ApplicationSpec* const spec = tester::application_of(scenario);
  if (spec != nullptr && !tester::shows_all_values(*spec) && run.real) record_with_hidden_values_ = run.real->record;
}

void RealRuns::shrink(const RealBatch& batch, harness::SuiteResult& suite) {
  const RealBatch trials{
      .scenarios = batch.scenarios, .seeds = std::vector<uint64_t>(std::max(request_.jobs, 1U)), .origin = "shrink"};
  show_status("Shrinking the failures.");
  clear_status();
  FailureShrinker shrinker(request_, {}, options_.stop);
  shrinker.use_real_runs(
      [&](const harness::Scenario& scenario, uint64_t seed) { return run_one(scenario, seed, trials); },
      kRealShrinkBudget, timeout_);
  shrinker.understand();
  written_ &= shrinker.shrink_all(batch.scenarios, suite);
}

int RealRuns::report(harness::SuiteResult suite, const std::string& remark) {
  end_status();
  suite.build = this_build();
  suite.date = date_of_run();
  suite.settings = settings_;
  suite.wall_time = harness::wall_clock() - began_;
  suite.interrupted |= was_interrupted();
  reports::TerminalOptions terminal{.color = colors(request_),
                                    .all_timeline = request_.timeline,
                                    .verbose = request_.verbose,
                                    .columns = columns(request_)};
  terminal.remark = remark;
  if (!record_with_hidden_values_.empty())
    terminal.remark +=
        fmt::format("Hidden values: wavetank report {} --show-values\n", escape::shell(record_with_hidden_values_));
  std::optional<reports::BaselineComparison> comparison;
  if (baseline_) {
    comparison = reports::compare(*baseline_, suite, request_.noise_floor);
    add_scenario_edits(*baseline_, suite, *comparison);
  }
  const reports::Contents contents{suite, comparison ? &*comparison : nullptr};
  const auto unstarted = ranges::find(suite.runs, harness::Outcome::kSetUpFailed, &harness::RunResult::outcome);
  if (!printed_.empty() && !comparison)
    say(reports::render_searches(contents, terminal, printed_), columns(request_));
  else if (unstarted == suite.runs.end() || !ranges::all_of(suite.runs, failed_to_start))
    say(reports::render_suite(contents, terminal), columns(request_));
  if (unstarted != suite.runs.end())
    real_failure({ErrorCode::kInvalid, reports::first_line(unstarted->trouble),
                  unstarted->trouble.substr(unstarted->trouble.find('\n') + 1)});
  const bool told = request_.format != OutputFormat::kGithub || tell_github(contents);
  const bool written = write_documents(request_, contents) && told && written_ && failures_.all_written();
  return harness::exit_code(reports::exit_facts(contents) | harness::ExitFacts{.own_failure = !written});
}

}  // namespace wavetank::cli
