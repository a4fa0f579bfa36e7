// NodeProcess: the process of one node, everything that it has started, and their log.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "real/host/sandbox.h"
#include "scenarios/real_run.h"
#include "verify/sources/descriptor.h"

namespace wavetank::real {

struct Command {
  std::vector<std::string> arguments;  ///< none: the node has no process
  std::vector<std::string> env = {};   ///< NAME=VALUE, over the inherited environment
  std::string directory = ".";
};

/// Only inside `sandbox`, which must outlive it.
class NodeProcess {
 public:
  NodeProcess(const Sandbox& sandbox, std::string name, int network_namespace, Command command);

  bool exists() const { return !command_.arguments.empty(); }
  /// Kills what is left of an earlier start.
  void start();
  /// Signals every process of the node, also one that has left its process group.
  void signal(int number) const;
  /// Once for each start: how the process ended, such as "exited with code 1".
  std::optional<std::string> take_ending();
  /// Kills the node's processes and empties its data folder.
  void erase_data();

  /// Returns the lines that are new in the log, and remembers the latest ones with the time `now`.
  std::vector<std::string> read_log(Time now);
  /// With times since `origin`.
  scenarios::ProcessLog log(Time origin) const;
  /// The last lines, for a message.
  std::string log_tail() const;

 private:
  void reap();
  [[noreturn]] void execute(char* const* arguments) const;

  const Sandbox& sandbox_;
  std::string name_;
  int network_namespace_;
  Command command_;
  verify::Descriptor log_;
  pid_t pid_ = 0;
  off_t log_read_ = 0;
  std::string unfinished_line_;
  std::deque<scenarios::LogLine> lines_;
  uint64_t omitted_ = 0;
};

}  // namespace wavetank::real
