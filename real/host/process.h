// NodeProcess: the process of one node, everything that it has started, and their log.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "io/descriptor.h"
#include "real/host/sandbox.h"
#include "scenarios/real_run.h"

namespace wavetank::real {

struct Command {
  std::vector<std::string> arguments;  ///< none: the node has no process
  std::vector<std::string> env = {};   ///< NAME=VALUE, over the inherited environment
  std::string directory = ".";
  bool unprivileged = false;  ///< it runs as `nobody` if Wavetank runs as root, which servers such as PostgreSQL refuse
};

struct ProcessEnding {
  std::string text;  ///< "exited with code 1"
  bool success = false;
};

/// Replaces each `${NAME}` in `text` that `variables`, as NAME=VALUE, define. All other text stays.
std::string expand_variables(std::string_view text, const std::vector<std::string>& variables);

/// Only inside `sandbox`, which must outlive it.
class NodeProcess {
 public:
  /// The process gets `variables` and its node's own, and the command may refer to them as `${NAME}`.
  NodeProcess(const Sandbox& sandbox, std::string name, int network_namespace, Command command,
              std::vector<std::string> variables);

  bool exists() const { return !command_.arguments.empty(); }
  /// Kills what is left of an earlier start.
  void start();
  /// Signals every process of the node, also one that has left its process group.
  void signal(int number) const;
  /// Once for each start: how the process ended.
  std::optional<ProcessEnding> take_ending();
  /// Whether one of the node's processes has the socket with this inode.
  bool has_socket(const std::string& inode) const;
  /// Kills the node's processes and empties its data folder.
  void erase_data();

  /// Adds a line of Wavetank's own to the log file, but not to log().
  void annotate(const std::string& text) const;
  /// Returns the lines that are new in the log, and remembers the latest ones with the time `now`. Keeps the file
  /// within its size limit.
  std::vector<std::string> read_log(Time now);
  /// With times since `origin`.
  scenarios::ProcessLog log(Time origin) const;

 private:
  std::vector<pid_t> processes() const;
  void reap();
  void limit_log();
  bool enter_node() const;
  [[noreturn]] void execute(char* const* arguments) const;

  const Sandbox& sandbox_;
  std::string name_;
  int network_namespace_;
  Command command_;
  io::Descriptor log_;
  std::string uid_map_;
  std::string gid_map_;
  pid_t pid_ = 0;
  pid_t session_ = 0;  // of the latest start
  off_t log_read_ = 0;
  std::string unfinished_line_;
  std::deque<scenarios::LogLine> lines_;
  uint64_t omitted_ = 0;
};

}  // namespace wavetank::real
