// The commands in the order of the help, with the options of those that have no file of their own.
#include <CLI/CLI.hpp>

#include "base/program_name.h"
#include "cli/common/build.h"
#include "cli/common/commands.h"
#include "cli/common/files.h"
#include "cli/common/options.h"
#include "cli/common/program.h"
#include "cli/common/result_cache.h"
#include "harness/reader/system_alias.h"

namespace wavetank::cli {
namespace {

constexpr const char* kPaths = "Scenario files, directories, or names from `wavetank list`";

int simulate_or_run_real(const RunRequest& request) {
  return request.real_processes ? program().run_real(request) : run_scenarios(request);
}

void describe_run(CLI::App& run, Parser& parser) {
  auto& request = bind_request<RunRequest>(run, parser, simulate_or_run_real, understand_run);
  OptionTexts& texts = parser.texts;
  add_choice(run, request);
  add_text(run, "--seed", texts.seed, "S", "Run with this seed only");
  add_text(run, "--seeds", texts.seeds, "N|A..B",
           "Run with seeds 1 to N, or with a range of seeds (default: 3 to 10 for a time limit, otherwise 1)");
  add_text(run, "--failed", request.failed, "FILE",
           "Rerun the failures in this --json results file, with the same --set values");
  add_jobs(run, request.jobs, "Number of parallel runs (default: one per CPU)");
  add_shard(run, texts);
  add_settings(run, request.settings);
  run.add_flag("--usual-failures", request.usual_failures,
               "Also run the usual failures of the scenario's system, such as a crash, a silent machine and a deploy, "
               "and compare "
               "each with its limits");
  run.add_option("--only", request.only_failures, "With --usual-failures: run only these, such as crash,deploy")
      ->type_name("ID,...")
      ->delimiter(',')
      ->allow_extra_args(false);
  run.add_flag("--anchored", request.anchored,
               "For reproducers: time each fault from the engine event it followed, not by the clock");
  run.add_flag("--remedies", request.remedies, "Simulate and rank more remedies, also for scenarios that pass");
  run.add_flag_callback(
         "--no-remedies", [&request] { request.failure_remedies = false; },
         "Do not simulate the remedies of failing scenarios")
      ->excludes("--remedies");
  run.add_flag_callback(
      "--margins", [&request] { request.margins = Margins::kConfirmed; },
      "Simulate up to which CPU load each scenario meets its time limits, also for a large job, a suite or a gate");
  run.add_flag_callback(
         "--no-margins", [&request] { request.margins = Margins::kNone; }, "Neither estimate nor simulate that load")
      ->excludes("--margins");
  add_text(run, "--check-determinism", texts.check_determinism, "SHARE",
           "Repeat this share of the runs, such as 5%, in another process and compare digests");
  run.add_flag("--digest-payloads", request.digest_payloads,
               "Also compute a digest of all message contents for --json (implied by --check-determinism)");
  add_text(run, "--probe", texts.probe, "restore|restore=all|restore=SHARE|none",
           "Test retained checkpoints by restoring them in a copy of the simulation. restore: at one point of "
           "every run; restore=all: at every checkpoint, commit and store change; restore=20%: in that share "
           "of the runs (default: 10%); none: never");
  add_documents(run, request);
  add_baseline(run, request, texts);
  add_text(run, "--format", texts.format, "human|github",
           "github also prints annotations and writes a summary to GITHUB_STEP_SUMMARY");
  add_text(run, "--failures", request.failures, "DIR",
           "Write a reproducer for each failing run to this directory (default: wavetank-failures; '' for none)");
  run.add_flag(
         "--shrink{auto}", request.shrink.budget,
         "Shrink one run per scenario and kind of failure, for at most TIME each (default: 60s; with --real, 10min)")
      ->type_name("[=TIME]");
  add_output(run, "--trace", request.trace, "Write a trace of every event (one scenario and one seed only)");
  add_output(run, "--rows", request.rows, "Write the committed output as CSV (one scenario and one seed only)");
  run.add_option("--max-fail", request.max_fail, "Stop starting new runs after N failures")->type_name("N");
  add_text(run, "--timeout", request.timeout, "TIME",
           "Abort a run after this much wall-clock time (default: 10 times its estimated CPU time, at least 2m "
           "of CPU time)");
  add_verbose(run, request.verbose);
  run.add_flag("--timeline", request.timeline, "Show the full timeline of the run, step by step");
  add_text(run, "--profile", texts.profile, "local|ci",
           "ci prints plain lines without colours or live progress (default: ci if $CI is set)");
  run.add_flag_callback(
      "--no-fork", [&request] { request.fork = false; }, "Run sequentially in this process, for use with a debugger");
  add_from_start(run, request.from_start);
  add_cache_option(run, request);
  if (program().describe_real) program().describe_real(run, request);
  run.footer(
      "Examples:\n"
      "  wavetank run smoke\n"
      "  wavetank run my-job.yaml --seed 42 --set engine.checkpoint.interval=2s\n"
      "  wavetank run my-job.yaml --usual-failures --html report.html\n"
      "  wavetank run scenarios/ --seeds 200 -j 8 --check-determinism 5% --junit results.xml\n"
      "  wavetank run --tag smoke --filter 'worker-*' --json last.json\n"
      "  wavetank run --failed last.json\n"
      "  wavetank run scenarios/ --seeds 50 --baseline main.json --html report.html\n"
      "  wavetank run smoke --seed 7 --perfetto smoke.perfetto-trace    # open it at ui.perfetto.dev\n"
      "  wavetank run smoke --seeds 100 --shrink=30s\n"
      "  wavetank run wavetank-failures/    # check whether the reproducers still fail\n"
      "\n"
      "Exit codes, in order of precedence:\n"
      "  130  interrupted\n"
      "  2    usage error or invalid scenario\n"
      "  3    internal error, timeout, or an output could not be written\n"
      "  4    a run was not deterministic\n"
      "  1    a check failed, the job did not recover, or a regression against --baseline\n"
      "  5    nothing ran\n"
      "  6    inconclusive\n"
      "  0    passed");
}

std::string understand_replay(const OptionTexts& texts, ReplayRequest& request) {
  const size_t paths = request.paths.size();
  return first_complaint(
      {understand_seeds(texts, request), paths != 1 ? fmt::format("replay takes one scenario, not {}", paths) : ""});
}

void describe_replay(CLI::App& replay, Parser& parser) {
  auto& request = bind_request<ReplayRequest>(replay, parser, replay_run, understand_replay);
  add_required_paths(replay, "PATH", request.paths, "A scenario file or a name from `wavetank list`");
  add_text(replay, "--seed", parser.texts.seed, "S",
           "Replay the run with this seed (default: 1, or a real run's recorded one)");
  add_settings(replay, request.settings);
  add_text(replay, "--until", request.replay.until, "TIME|EVENT[/PHASE][:NTH]",
           "Stop at this time, or after the nth occurrence of this event");
  replay.add_flag("--step", request.replay.step,
                  "Then step through the events interactively; type `help` for the commands");
  replay.footer(
      "A simulation prints the most recent events and the state of every node. `wavetank events` lists all\n"
      "events.\n"
      "\n"
      "Real programs, as in a reproducer of `wavetank test`, repeat their whole run in virtual time. The\n"
      "replay prints their faults, logs and requests in one timeline. It needs a scenario with faults,\n"
      "takes only a time for --until, has no --step, and exits with the code of the run.\n"
      "\n"
      "Examples:\n"
      "  wavetank replay smoke --seed 7 --until 12.5s\n"
      "  wavetank replay my-job.yaml --until checkpoint.completed:3 --step\n"
      "  wavetank replay wavetank-failures/shop-seed-7.yaml --until 4.5s\n"
      "\n"
      "Exit codes:\n"
      "  0 done   1 an application failed   2 usage error or invalid scenario\n  6 the run ended before --until was "
      "reached");
}

void describe_validate(CLI::App& validate, Parser& parser) {
  auto& request = bind_request<ValidateRequest>(validate, parser, validate_scenarios,
                                                [](const OptionTexts& texts, ValidateRequest& given) {
                                                  return understand_format(texts, given.format, /*with_json=*/true);
                                                });
  add_choice(validate, request);
  add_text(validate, "--format", parser.texts.format, "human|json|github",
           "Output format; github prints annotations for a pull request");
  add_settings(validate, request.settings);
  validate.footer(
      "Examples:\n"
      "  wavetank validate my-job.yaml\n"
      "  wavetank validate my-job.yaml --set workload.rate=120k/s\n"
      "  wavetank validate scenarios/ --format github");
}

void describe_list(CLI::App& list, Parser& parser) {
  auto& request = bind_request<ListRequest>(list, parser, list_scenarios);
  add_choice(list, request);
  list.footer(
      "Examples:\n"
      "  wavetank list\n"
      "  wavetank list --all\n"
      "  wavetank list scenarios/ --tag crash\n"
      "  wavetank list --filter 'worker-*'\n"
      "  wavetank list --invariants");
  list.add_flag("--all", request.all, "List the whole catalogue, not only the examples");
  list.add_flag("--invariants", request.invariants, "List the invariants that every run checks");
  list.add_flag("--messages", request.messages, "List the message types that a fault's `type` accepts");
}

void describe_explain(CLI::App& explain, Parser& parser) {
  explain
      .add_option(
          "KEY", bind_request<std::string>(explain, parser, explain_key),
          std::string("A scenario key or its last parts, a command, an option, a system, an event, a check, or a term "
                      "used in reports") +
              (program().built_in ? " (default: list the common keys)" : ""))
      ->required(!program().built_in)
      ->type_name("");
  explain.footer(
      "Examples:\n"
      "  wavetank explain\n"
      "  wavetank explain faults\n"
      "  wavetank explain engine.checkpoint.interval\n"
      "  wavetank explain heartbeat.timeout\n"
      "  wavetank explain exactly-once\n"
      "  wavetank explain --baseline");
}

void describe_diff(CLI::App& diff, Parser& parser) {
  using Paths = std::vector<std::string>;
  auto& traces = bind_request<Paths>(diff, parser, compare_trace_files, [](const OptionTexts&, Paths& paths) {
    return paths.size() != 2 ? fmt::format("diff takes two trace files, not {}", paths.size()) : "";
  });
  add_required_paths(diff, "TRACE", traces, "Two trace files written by `wavetank run --trace`");
  diff.footer(
      "Examples:\n"
      "  wavetank diff before.jsonl after.jsonl\n"
      "\n"
      "Exit codes:\n"
      "  0 identical   1 different   2 usage error or unreadable trace");
}

void describe_init(CLI::App& init, Parser& parser) {
  auto& request =
      bind_request<InitRequest>(init, parser, write_starter_scenario, [](const OptionTexts&, InitRequest& given) {
        return given.paths.size() > 1 ? fmt::format("init takes one file name, not {}", given.paths.size()) : "";
      });
  init.footer("Never overwrites a file.\n\nExamples:\n  wavetank init\n  wavetank init my-job.yaml");
  init.add_option("FILE", request.paths, "The file to create (default: scenario.yaml)")->type_name("");
  const std::vector<std::string> systems = harness::system_names(program().systems);
  if (systems.size() > 1)
    init.add_option("--system", request.system, fmt::format("The system under test: {}", fmt::join(systems, ", ")))
        ->type_name("NAME")
        ->check(CLI::IsMember(systems).description(""));
}

void describe_events(CLI::App& events, Parser& parser) {
  when_chosen(events, [&parser] { parser.invocation.run = show_events; });
  events.footer("Examples:\n  wavetank events");
}

void describe_schema(CLI::App& schema, Parser& parser) {
  when_chosen(schema, [&parser] { parser.invocation.run = show_schema; });
  schema.footer(
      "An editor uses it for a file that begins with `# yaml-language-server: $schema=FILE`.\n\n"
      "Examples:\n  wavetank schema > scenario.schema.json");
}

/// Adds the program's own commands that follow `previous`.
void add_extra_commands(CLI::App& app, const CLI::App& previous, Parser& parser) {
  for (const ExtraCommand& extra : program().commands) {
    if (extra.after != previous.get_name()) continue;
    CLI::App& command = *app.add_subcommand(extra.name, extra.summary)->group(previous.get_group())->footer("");
    extra.describe(command, parser);
    add_extra_commands(app, command, parser);
  }
}

}  // namespace

void when_chosen(CLI::App& command, std::function<void()> chosen) { command.callback(std::move(chosen)); }

void add_choice(CLI::App& command, ScenarioChoice& choice) {
  command.add_option("PATH", choice.paths, kPaths)->type_name("");
  add_repeatable(command, "--tag", choice.tags, "TAG",
                 "Select scenarios with this tag; repeat to match any of several");
  add_repeatable(command, "--filter", choice.filters, "GLOB",
                 "Select scenarios whose name matches; repeat to match any of several");
}

void add_shard(CLI::App& command, OptionTexts& texts) {
  add_text(command, "--shard", texts.shard, "2/4|auto",
           "Run one shard of the work, such as 2/4. `auto` reads it from Bazel, Slurm, GitLab, CircleCI or "
           "Buildkite; use auto/4 in a Kubernetes Indexed Job. `wavetank report` merges the results");
}

void add_text(CLI::App& command, const char* name, std::string& value, const char* type, const std::string& help) {
  command.add_option(name, value, help)->type_name(type);
}

void add_repeatable(CLI::App& command, const char* name, std::vector<std::string>& values, const char* type,
                    const std::string& help) {
  command.add_option(name, values, help)->type_name(type)->allow_extra_args(false);
}

void add_required_paths(CLI::App& command, const char* name, std::vector<std::string>& paths, const std::string& help) {
  command.add_option(name, paths, help)->required()->type_name("");
}

void add_jobs(CLI::App& command, uint32_t& jobs, const std::string& help) {
  command.add_option("-j,--jobs", jobs, help)->type_name("N")->check(CLI::Range(0u, 1024u).description(""));
}

void add_settings(CLI::App& command, std::vector<std::string>& settings) {
  add_repeatable(command, "--set", settings, "KEY=VALUE", "Override a key of the scenario; can be repeated");
}

void add_verbose(CLI::App& command, bool& verbose) {
  command.add_flag("-v,--verbose", verbose, "List every check, and the reason for each waiver");
}

void describe_commands(CLI::App& app, Parser& parser) {
  app.require_subcommand(1);
  app.set_version_flag("--version",
                       program().built_in ? version_line() : program_name() + ", built with " + version_line(),
                       "Show the version, build type and compiler");
  app.set_help_flag("-h,--help", "Show this help");
  app.footer(
      "Get started:\n"
      "  wavetank run smoke         run a built-in scenario in which a worker crashes\n"
      "  wavetank init              write a scenario of your own\n"
      "  wavetank test --check      check that this machine can test a real Kafka application\n"
      "  wavetank COMMAND --help    show a command's options and examples");
  // The help lists the groups, and the commands of each, in the order in which they are added.
  const char* group = "";
  const auto add = [&](const char* name, const char* summary, void (*describe)(CLI::App&, Parser&)) {
    CLI::App& command = *app.add_subcommand(name, summary)->group(group)->footer("");
    describe(command, parser);
    add_extra_commands(app, command, parser);
  };

  group = "Run scenarios";
  add("run", "Simulate scenarios and check their output and recovery", describe_run);

  group = "Write scenarios";
  add("list", "List example scenarios, invariants or message types", describe_list);
  add("init", "Write a commented starter scenario", describe_init);
  add("validate",
      program().built_in ? "Check scenarios or Flink manifests without running them"
                         : "Check scenario files without running them",
      describe_validate);
  add("explain", "Look up a key, option, check or term", describe_explain);
  add("events", "List the engine events that can trigger a fault", describe_events);
  add("schema", "Print the JSON Schema of scenario files", describe_schema);

  group = program().built_in ? "Search for failures and compare" : "Search for failures";
  add("explore", "Search for failures with random fault plans", describe_explore);
  add("sweep", "Inject one fault at every crash point, one run per point", describe_sweep);

  group = "Debug a failure";
  add("shrink", "Reduce a failing scenario to a minimal reproducer", describe_shrink);
  add("replay", "Replay a run up to a time or event and show each node's state", describe_replay);
  add("diff", "Show where two traces diverge", describe_diff);

  group = "Work with results";
  add("report", "Show, merge, compare or convert saved results", describe_report);
  add("history", "Track results across builds", describe_history);

  if (program().built_in)
    for (const char* name : {"run", "test", "import", "explain", "tune", "report"})
      app.get_subcommand(name)->group("Main commands");
  else
    adapt_to_user_program(app);

  // Inner commands inherit their parent's group, which would be the wrong heading for them.
  for (CLI::App* outer : app.get_subcommands({}))
    for (CLI::App* inner : outer->get_subcommands({})) inner->group("Commands");
}

}  // namespace wavetank::cli
