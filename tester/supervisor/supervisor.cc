// The entry to the supervisor. Only x86-64 has a tracer.
#include "tester/supervisor/api/supervisor.h"

#include <fmt/format.h>
#include <sched.h>
#include <sys/socket.h>
#include <sys/un.h>

#ifdef __x86_64__
#include "tester/supervisor/calls/libseccomp.h"
#include "tester/supervisor/calls/table.h"
#include "tester/supervisor/snapshot/branches.h"
#include "tester/supervisor/snapshot/refusal.h"
#include "tester/supervisor/tracer/tracer.h"
#endif

namespace wavetank::supervisor {

Supervision supervise([[maybe_unused]] const std::function<int()>& harness, [[maybe_unused]] const Options& options) {
#ifdef __x86_64__
  std::optional<Kernel> kernel;
  Supervision outcome;
  try {
    libseccomp();  // the harness could not report that it is missing
    const int status = run_traced(kernel.emplace(options), harness, {install_filter, handle_call});
    outcome = Outcome{status, kernel->timeline.now() - Time{}, kernel->steps.finish()};
  } catch (const Refusal& refusal) {
    outcome = std::unexpected(Failure{{ErrorCode::kInvalid, refusal.what()}, refusal.reason});
  } catch (const Uncontrollable& error) {
    outcome = std::unexpected(Failure{{ErrorCode::kInvalid, error.what()}});
  }
  if (!kernel || !kernel->is_branch) return outcome;
  if (options.take_branch) options.take_branch(outcome);
  end_branch(*kernel);
#else
  return std::unexpected(Failure{{ErrorCode::kInvalid, "virtual time needs an x86-64 processor"}});
#endif
}

/// An abstract socket is a lock that ends with its process.
CoreLease::CoreLease() : lock_(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
  constexpr int kMostRunsPerCore = 64;
  cpu_set_t allowed{};
  ::sched_getaffinity(0, sizeof allowed, &allowed);
  for (int round = 0; round < kMostRunsPerCore; ++round)
    for (int core = 0; core < CPU_SETSIZE; ++core) {
      if (!CPU_ISSET(core, &allowed)) continue;
      sockaddr_un name{.sun_family = AF_UNIX};
      fmt::format_to(name.sun_path + 1, "wavetank core {} run {}", core, round);
      if (::bind(lock_.number(), reinterpret_cast<const sockaddr*>(&name), sizeof name) != 0) continue;
      core_ = core;
      return;
    }
}

void CoreLease::bind_process() const {
  if (core_ < 0) return;
  cpu_set_t one{};
  CPU_SET(core_, &one);
  ::sched_setaffinity(0, sizeof one, &one);
}

}  // namespace wavetank::supervisor
