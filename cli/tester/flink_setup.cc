// Without a job, nothing that is missing is an error, because most users of `--check` have no Flink job.
#include "cli/tester/flink_setup.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/escape.h"
#include "cli/common/output.h"
#include "cli/tester/real_runs.h"
#include "tester/flink/engine.h"
#include "tester/flink/job.h"
#include "tester/flink/libraries.h"
#include "tester/flink/plan.h"
#include "tester/flink/releases.h"

namespace wavetank::cli {
namespace {

void say_about_flink(const std::string& line) { say(escape::terminal(line) + "\n"); }

void say_flink_found(const tester::FlinkInstallation& flink) {
  say_about_flink(fmt::format("Flink jobs run on Flink {} in {}. It needs a {}, and gets {}.", flink.version,
                              flink.home, tester::flink_jdk_text(flink.version), flink.java));
}

}  // namespace

int install_flink_for(const std::string& version, tester::ApplicationSpec job) {
  fmt::print(stderr, "Downloading Flink with Maven.\n");
  const Result<std::string> home = tester::install_flink(version);
  if (!home) return real_failure(home.error());
  say_about_flink("Flink is in " + *home);
  tester::read_flink_configuration(job.flink, job.directory);
  std::vector<std::string> names = tester::needed_flink_connectors(job.flink, job.directory);
  const bool are_needed = !names.empty();
  if (!are_needed) names.assign(std::begin(tester::kUsualFlinkConnectors), std::end(tester::kUsualFlinkConnectors));
  const std::string release = tester::flink_release_to_install(version);
  for (const std::string& name : names) {
    const Result<void> installed = tester::install_flink_connector(release, name);
    if (!installed && are_needed) return real_failure(installed.error());
    if (installed)
      say_about_flink(
          fmt::format("The connector '{}' is in {}", name, (tester::flink_connectors_folder(release) / name).string()));
    else
      fmt::print(stderr, "warning: {}; only a job that uses it needs it\n", installed.error().message);
  }
  return kHeld;
}

int check_flink_for(tester::ApplicationSpec spec) {
  if (!spec.flink.given()) {
    const Result<tester::FlinkInstallation> flink = tester::find_flink(spec.flink.version);
    if (flink)
      say_flink_found(*flink);
    else
      say_about_flink(fmt::format("It cannot test a Flink job yet: {} ({}).", flink.error().message,
                                  flink.error().hint.substr(0, flink.error().hint.find('\n'))));
    return kHeld;
  }
  tester::configure_flink_job(spec);
  if (const std::vector<harness::Problem> problems = tester::flink_job_problems(spec); !problems.empty()) {
    fmt::print(stderr, "{}", harness::render(problems));
    return kUsageError;
  }
  const Result<tester::FlinkRuntimeFiles> found = tester::find_flink_for(spec.flink, spec.directory);
  std::ranges::for_each(tester::flink_plan(spec, found ? found->flink.version : ""), say_about_flink);
  if (found) {
    say_flink_found(found->flink);
    return kHeld;
  }
  if (const std::string wanted = tester::wanted_flink(spec.flink, spec.directory).version;
      tester::flink_release(wanted) != nullptr)
    say_about_flink(fmt::format("Flink {} needs a {}.", wanted, tester::flink_jdk_text(wanted)));
  return real_failure(found.error());
}

}  // namespace wavetank::cli
