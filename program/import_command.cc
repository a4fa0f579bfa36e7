// `wavetank import flink`: creates a scenario from the REST API of a real job.
#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <tuple>

#include "cli/commands.h"
#include "cli/files.h"
#include "cli/output.h"
#include "cli/run_one.h"
#include "env/escape.h"
#include "import/job_manager.h"
#include "import/rest_client.h"
#include "io/output_file.h"
#include "program/commands.h"
#include "program/import_text.h"

namespace wavetank::cli {
namespace {

/// What `import` has besides; texts as they were given.
struct ImportRequest {
  std::string output;
  std::string job;
  std::string watch;
  std::string timeout;
  std::string save;
  bool trial = true;
};

constexpr uint64_t kSeeds = 3;  ///< of the scenario are tried

void progress(const std::string& what) { fmt::print(stderr, "{} …\n", what); }

Result<flink::Answers> answers_of(const std::string& source, const ImportRequest& own) {
  if (!flink::is_url(source)) return flink::read_saved_answers(source);
  flink::JobManagerOptions options;
  options.job = own.job;
  for (const auto& [flag, text, value] :
       {std::tuple("--timeout", &own.timeout, &options.timeout), std::tuple("--watch", &own.watch, &options.watch)})
    if (!text->empty())
      if (auto read = parse_option(*text, *value); !read)
        return make_error(ErrorCode::kInvalid, fmt::format("{}: {}", flag, read.error().message));
  options.progress = &progress;
  return flink::ask_job_manager(source, options);
}

int complain(const Error& error) {
  fmt::print(stderr, "wavetank: {}\n", error.message);
  return kUsageError;
}

/// A version that nobody has tried is read like those that somebody has.
void warn_of_version(const std::string& version) {
  if (version.empty() || version.starts_with("1.") || version.starts_with("2.")) return;
  fmt::print(stderr, "wavetank: Flink {} is not a known version; it is treated as Flink 2.0\n", version);
}

/// The next two commands, with what the real job has measured.
std::string next_steps(const std::string& file, const std::vector<flink::Comparison>& rows) {
  std::string measured;
  for (const flink::Comparison& row : rows)
    if (!row.measured.empty()) measured += (measured.empty() ? "" : ",") + row.measured;
  return fmt::format("\nNext:\n  wavetank run {0}\n  wavetank tune {0}{1}\n", escape::shell(file),
                     measured.empty() ? "" : " --measured " + measured);
}

void describe_import(CLI::App& outer, ImportRequest& own, Request& request) {
  outer.require_subcommand(1);
  outer.footer("Run `wavetank import flink --help` for options and examples.");
  CLI::App& command = *outer.add_subcommand("flink", "Create a scenario from a running or recorded Flink job");
  // Surplus arguments are accepted here and refused later: the parser's message would quote a URL with its password.
  command
      .add_option("DIR|ARCHIVE|URL", request.paths,
                  "A folder of saved REST responses, a HistoryServer archive, or the URL of a JobManager (read only)")
      ->required()
      ->type_name("");
  add_scenario_output(command, "-o,--output", own.output,
                      "Write the scenario to this file; replaces only an earlier import")
      ->required();
  command.add_option("--job", own.job, "Select one of several jobs by its name or by a prefix of its id")
      ->type_name("JOB");
  command.add_option("--watch", own.watch, "Sample a running job's metrics for this long (default: 25s; 0s: once)")
      ->type_name("TIME");
  command.add_option("--timeout", own.timeout, "Timeout for each request, including retries (default: 10s)")
      ->type_name("TIME");
  command.add_option("--save", own.save, "Save the responses, without secrets, to this folder for a later import")
      ->type_name("DIR");
  command.add_flag_callback(
      "--no-trial", [&own] { own.trial = false; }, "Skip the trial runs that compare the scenario with the real job");
  command.add_option("-j,--jobs", request.jobs, "Number of trial runs in parallel (default: one per processor)")
      ->type_name("N")
      ->check(CLI::Range(0u, 1024u).description(""));
  command.add_option("--set", request.settings, "Override a key of the scenario; can be repeated")
      ->type_name("KEY=VALUE")
      ->allow_extra_args(false);
  command.footer(
      "Environment:\n"
      "  WAVETANK_FLINK_TOKEN                              bearer token\n"
      "  WAVETANK_FLINK_CERTIFICATE, WAVETANK_FLINK_KEY    client certificate and key files\n"
      "  CURL_CA_BUNDLE, SSL_CERT_FILE                     file of trusted certificate authorities\n"
      "\n"
      "Examples:\n"
      "  wavetank import flink http://jobmanager:8081 -o job.yaml\n"
      "  wavetank import flink https://flink.example.org --job orders -o orders.yaml --save orders-responses\n"
      "  wavetank import flink orders-responses -o orders.yaml --set failures.mtbf=3d\n"
      "\n"
      "Exit codes:\n"
      "  0 imported   2 usage error, or the job cannot be reached or imported   3 internal error");
}

int import_flink_job(const Request& request, const ImportRequest& own) {
  if (request.paths.size() != 1) return complain({.message = "import flink takes exactly one folder, archive or URL"});
  const std::string& source = request.paths.front();
  // Sampling a running job takes long, so refuse first. Saved responses are known as inputs only once they are read.
  if (flink::is_url(source) && !spares_other_scenario(own.output, kImportedComment)) return kUsageError;
  const Result<flink::Answers> answers = answers_of(source, own);
  if (!answers) return complain(answers.error());
  if (!spares_inputs() || !spares_other_scenario(own.output, kImportedComment)) return kUsageError;
  if (!own.save.empty())
    if (const Result<void> saved = flink::save_answers(*answers, own.save); !saved) {
      print_error("--save: {}", saved.error().message);
      return saved.error().code == ErrorCode::kInvalid ? kUsageError : kOwnFailure;
    }
  const Result<std::string> id = flink::choose_job(*answers, own.job);
  if (!id) return complain(id.error());
  const Result<flink::FlinkJob> job = flink::read_job(*answers, *id);
  if (!job) return complain(job.error());
  warn_of_version(job->version);
  const Result<flink::Mapping> mapping = flink::map_job(*job, request.settings);
  if (!mapping) return complain(mapping.error());
  const std::string text = scenario_file(*job, *mapping, answers->where());
  if (const Result<void> written = io::write_file(own.output, text); !written) {
    print_error("{}", escape::terminal(written.error().message));
    return kOwnFailure;
  }
  const reports::TerminalOptions options{.color = colors(request)};
  say(render_mapping(*job, *mapping, options), columns(request));
  std::vector<flink::Comparison> rows;
  if (own.trial) {
    progress(fmt::format("wrote {}; comparing the scenario with the job", escape::terminal(own.output)));
    const uint32_t jobs = request.jobs == 0 ? processors() : request.jobs;
    const flink::Trial trial = flink::try_out(mapping->scenario, kSeeds, jobs);
    rows = flink::compare(*job, *mapping, trial);
    const flink::Trial other =
        trial.recovery ? flink::try_out(flink::with_another_weight(mapping->scenario), kSeeds, jobs) : flink::Trial{};
    say(render_comparison(rows, trial, other, options), columns(request));
  }
  say(next_steps(own.output, rows));
  return kHeld;
}

}  // namespace

ExtraCommand import_command() {
  const auto own = std::make_shared<ImportRequest>();
  return {.name = "import",
          .summary = "Create a scenario from a Flink job",
          .after = "init",
          .describe = [own](CLI::App& outer, Request& request, OptionTexts&) { describe_import(outer, *own, request); },
          .run = [own](const Request& request) { return import_flink_job(request, *own); }};
}

}  // namespace wavetank::cli
