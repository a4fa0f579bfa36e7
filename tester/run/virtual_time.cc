// The sandbox's process becomes the supervisor, and its child the driver.
#include "tester/run/virtual_time.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdlib>

#include "base/check.h"
#include "base/io/programs.h"
#include "tester/host/virtual_network.h"
#include "tester/run/branched_run.h"
#include "tester/run/machines.h"
#include "tester/run/minimal_environment.h"
#include "tester/run/virtual_date.h"
#include "tester/supervisor/api/control.h"
#include "tester/supervisor/api/supervisor.h"
#include "wavetank/codec.h"
#include "wavetank/option.h"
#include "wavetank/random.h"

/// Replaces the C library's. librdkafka seeds it with the address of a thread, which differs between runs, and draws
/// its back-offs and its choice of brokers from it.
extern "C" int rand_r(unsigned* /*state*/) noexcept {
  thread_local wavetank::Random random(static_cast<uint64_t>(::gettid()));
  return static_cast<int>(random.below(RAND_MAX));
}

namespace wavetank::tester {
namespace {

struct SupervisedReply {
  std::string value;
  supervisor::Trace trace;
};
BOOST_DESCRIBE_STRUCT(SupervisedReply, (), (value, trace))

/// Removes the shell's variables, and the caches that a first run would write for the next.
void steady_environment(const WorldOrder& order) {
  for (const char* name : kShellVariables) ::unsetenv(name);
  ::setenv("JAVA_TOOL_OPTIONS",
           fmt::format("-XX:-UsePerfData {}", io::environment_variable("JAVA_TOOL_OPTIONS")).c_str(), 1);
  // A branch serves too few requests for the default thresholds, so its broker would interpret nearly all of them.
  constexpr const char* kEarlyCompilation =
      "-XX:Tier3InvocationThreshold=30 -XX:Tier3MinInvocationThreshold=15 -XX:Tier3CompileThreshold=500 "
      "-XX:Tier0InvokeNotifyFreqLog=4";
  ::setenv("KAFKA_OPTS", fmt::format("{} {}", kEarlyCompilation, io::environment_variable("KAFKA_OPTS")).c_str(), 1);
  if (order.minimal == nullptr) ::setenv("PYTHONDONTWRITEBYTECODE", "1", 1);
}

/// Sockets and pipes are left out.
void keep_run_folder(const std::filesystem::path& to) {
  std::error_code ignored;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(supervisor::kRunFolder, ignored)) {
    const std::filesystem::path copy = to / entry.path().lexically_relative(supervisor::kRunFolder);
    if (entry.is_directory(ignored)) std::filesystem::create_directory(copy);
    if (entry.is_regular_file(ignored)) std::filesystem::copy_file(entry, copy);
  }
}

/// For testing snapshots with large programs; see CONTRIBUTING.md. The programs must not see the variable.
Duration take_rewind_period() {
  constexpr const char* kVariable = "WAVETANK_REWIND";
  Duration period;
  if (const std::string text = io::environment_variable(kVariable); !text.empty())
    if (const Result<void> read = parse_option(text, period); !read)
      abandon(fmt::format("{}: {}", kVariable, read.error().message));
  ::unsetenv(kVariable);
  return period;
}

OrRunError<Bytes> result_of_harness(const supervisor::Supervision& outcome) {
  if (outcome) return take_sandbox_result();
  const supervisor::Failure& failure = outcome.error();
  return std::unexpected(RunError(
      {ErrorCode::kInvalid, failure.message,
       fmt::format("{} To test it in wall time, add `time: wall` to the scenario, or pass --wall-time.", kNoVerdict)},
      {.kind = failure.refusal.empty() ? RunError::Kind::kTester : RunError::Kind::kNoSnapshot,
       .refusal = failure.refusal}));
}

Bytes supervise_world(const Sandbox& outer, const WorldOrder& order, const WorldWork& work) {
  Sandbox sandbox = outer;
  sandbox.folder = supervisor::kRunFolder;
  const auto drive = [&] {
    if (order.minimal != nullptr) order.minimal->enter(sandbox);
    steady_environment(order);
    VirtualNetwork network(sandbox, order.roster);
    return run_in_host_world(sandbox, network, order, [&](World world) {
      VirtualMachines machines(dynamic_cast<HostLoop&>(world.loop), network);
      world.machines = &machines;
      world.branch = supervisor::branch;
      return work(world);
    });
  };
  supervisor::Options options{
      .seed = order.seed, .keep_steps = order.keep_steps, .disk_faults = order.disk_faults, .list_files = true};
  if (!order.date.empty()) {
    const Result<Duration> day = parse_virtual_date(order.date);
    if (!day) abandon(day.error().message);
    options.first_day = *day;
  }
  options.rewind_period = take_rewind_period();
  options.take_branch = [&](const supervisor::Supervision& branch) {
    if (!order.sandbox.folder.empty())
      keep_run_folder(create_new_folder(outer.folder, "branch").value_or(outer.folder));
    order.take_branch(result_of_harness(branch), branch ? branch->trace : supervisor::Trace());
  };
  supervisor::Supervision outcome = supervisor::supervise([&]() -> int { exit_with_result_of(drive); }, options);
  if (order.take_branch) {
    options.take_branch(outcome);
    return encode(SupervisedReply());
  }
  if (!order.sandbox.folder.empty()) keep_run_folder(outer.folder);
  const OrRunError<Bytes> value = result_of_harness(outcome);
  if (!value) throw AbandonedRun(value.error());
  return encode(SupervisedReply{std::string(value->text()), std::move(outcome->trace)});
}

}  // namespace

OrRunError<Bytes> in_virtual_time(const WorldOrder& order, const WorldWork& work) {
  CHECK(order.sandbox.isolated);
  const supervisor::CoreLease core;
  const auto inside = [&](const Sandbox& sandbox) {
    core.bind_process();
    return supervise_world(sandbox, order, work);
  };
  OrRunError<Bytes> bytes = in_sandbox(inside, order.sandbox);
  if (!bytes) return bytes;
  Result<SupervisedReply> reply = decode<SupervisedReply>(*bytes);
  if (!reply) return std::unexpected(reply.error());
  if (order.trace != nullptr) *order.trace = std::move(reply->trace);
  return Bytes::copy_of(reply->value);
}

Result<void> check_virtual_time() {
  const auto inside = [](const Sandbox& /*sandbox*/) {
    const auto outcome = supervisor::supervise([] { return std::system("echo >/dev/null") == 0 ? 0 : 1; }, {});
    if (!outcome || outcome->status != 0)
      abandon(outcome ? "a shell does not run under the supervisor" : outcome.error().message);
    return Bytes();
  };
  const Result<Bytes> ran = in_sandbox(inside, {});
  return ran.transform([](const Bytes& /*nothing*/) {});
}

}  // namespace wavetank::tester
