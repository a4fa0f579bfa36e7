// `wavetank init`: writes a commented starter scenario and never overwrites a file.
#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "cli/commands.h"
#include "env/escape.h"
#include "scenarios/text/name.h"

namespace wavetank::cli {
namespace {

/// Follows the `version` and `name` lines.
constexpr std::string_view kStarterScenario =
    R"(summary: A worker crashes, and every record is still counted exactly once.

cluster:
  workers: {count: 3, slots: 2}    # TaskManagers, and task slots on each

job:
  sources:
    orders: {partitions: 4, out_of_order: 500ms}    # the watermark lags event time by 500 ms
  operators:
    per_customer: {from: orders, window: {tumbling: 5s, aggregate: sum}, parallelism: 4}
  sinks:
    totals: {from: per_customer}                    # transactional: commits on each checkpoint

# Generated input. To replay your own events instead:
#   workload: {file: orders.csv, key: customer, time: time, value: amount}
workload: {rate: 2k/s, keys: {count: 500}, duration: 40s, out_of_order: 400ms}

engine:
  # profile: flink-2    # behave like Flink 2 instead of Wavetank's own engine
  checkpoint: {interval: 2s, timeout: 10s}
  heartbeat: {interval: 500ms, timeout: 2s}

# `wavetank explain faults` lists every kind of fault.
faults:
  - {id: crash, at: 12s, kill: worker-2, restart_after: 3s}
  # - {id: isolate, at: 22s, partition: [worker-1, rest], for: 4s}

# Every run also checks the built-in invariants (`wavetank list --invariants`).
expect:
  guarantee: exactly_once
  recovery_time: {max: 30s}    # from the fault until the job has caught up
)";

std::string starter_text(const std::string& path) {
  const std::string stem = scenarios::as_scenario_name(std::filesystem::path(path).stem().string());
  return fmt::format(
      "# A Wavetank scenario: a cluster, a job, its input, the faults to inject and the expected outcome.\n"
      "# `wavetank explain KEY` describes any key.\n"
      "version: 1\n"
      "name: {}\n{}",
      escape::yaml(stem.empty() ? "scenario" : stem), kStarterScenario);
}

/// Returns 0 or the errno of the failure. Fails if `path` exists, and leaves no partial file.
int create_new_file(const std::string& path, std::string_view text) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  if (file < 0) return errno;
  int error = 0;
  while (!text.empty() && error == 0) {
    const ssize_t written = ::write(file, text.data(), text.size());
    if (written < 0)
      error = errno;
    else
      text.remove_prefix(static_cast<size_t>(written));
  }
  if (::close(file) != 0 && error == 0) error = errno;
  if (error != 0) ::unlink(path.c_str());
  return error;
}

}  // namespace

int write_starter_scenario(const Request& request) {
  const std::string path = request.paths.empty() ? "scenario.yaml" : request.paths.front();
  const std::string shown = escape::terminal(path);
  const int error = create_new_file(path, starter_text(path));
  if (error == EEXIST) {
    fmt::print(stderr, "wavetank: {} already exists; choose a new file name, for example `wavetank init my-job.yaml`\n",
               shown);
    return kUsageError;
  }
  if (error != 0) {
    fmt::print(stderr, "wavetank: cannot create {}: {}\n", shown, std::strerror(error));
    return error == ENOSPC || error == EFBIG || error == EIO ? kOwnFailure : kUsageError;
  }
  fmt::print("Created {}. Run it with:\n  wavetank run {}\n", shown, escape::shell(path));
  return kHeld;
}

}  // namespace wavetank::cli
