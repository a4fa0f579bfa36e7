// The supervisor: runs unchanged Linux programs in virtual time, one thread at a time, in an order that a seed chooses.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/io/descriptor.h"
#include "tester/supervisor/api/steps.h"
#include "wavetank/result.h"

namespace wavetank::supervisor {

/// An empty folder in memory, whose path, directory order and inode numbers are the same in every run.
inline constexpr const char* kRunFolder = "/dev/shm/run";

struct Outcome {
  int status = 0;  ///< of the harness, as waitpid() reports it
  Duration elapsed;
  Trace trace;
};

struct Failure : Error {
  std::string refusal = {};  ///< why the run could not branch, as a clause; "": it has failed for another reason
};
using Supervision = std::expected<Outcome, Failure>;

struct Options {
  uint64_t seed = 1;
  bool keep_steps = false;
  Duration spin_limit = 30_s;                ///< CPU time that a thread may use between two system calls
  bool disk_faults = false;                  ///< every operation on a watched disk is followed, which takes time
  uint64_t folder_size = uint64_t{4} << 30;  ///< the bytes that kRunFolder may hold
  std::optional<Duration> first_day = {};    ///< the Unix time of a midnight; the default is 15 January 2027
  bool list_files = false;                   ///< fills Trace::host_files
  /// Gets the outcome of each branch (see control.h) but the very last, which supervise() returns. It is called in a
  /// forked process, which ends afterwards.
  std::function<void(const Supervision&)> take_branch = {};
  /// Replaces the run by a snapshot of itself at this interval, which must not change the run; 0s: never.
  Duration rewind_period = {};
};

/// Calls `harness` in a child process, and supervises it and its descendants until it exits. Each network namespace
/// is a node of the virtual network (see control.h).
///
/// The harness's own calls take no virtual time and are not digested, so that its progress messages do not change the
/// run. An error names a program that did something that cannot be controlled.
///
/// The caller has one thread, and private user, PID, mount and network namespaces. It must end the PID namespace
/// afterwards, because the remaining processes stay stopped.
Supervision supervise(const std::function<int()>& harness, const Options& options);

/// Binds this process to the core that the fewest other runs use, because a switch between threads is cheapest within
/// one core. Create it outside the run's network namespace.
class CoreLease {
 public:
  CoreLease();
  /// Also applies to later children.
  void bind_process() const;

 private:
  io::Descriptor lock_;
  int core_ = -1;
};

}  // namespace wavetank::supervisor
