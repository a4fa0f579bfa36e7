// Sandbox: a process in private user, PID, mount and network namespaces. Nothing that it starts outlives it.
#pragma once

#include <csignal>
#include <filesystem>
#include <functional>
#include <string>

#include "wavetank/bytes.h"
#include "wavetank/result.h"

namespace wavetank::real {

struct Sandbox {
  std::filesystem::path folder;  ///< absolute, and empty at first
  /// For a nested user namespace, in which a process has the user's ids and no power over the network.
  std::string uid_map;
  std::string gid_map;
};

/// Returns what `work` returns in a new sandbox. The sandbox ends with `work`, when `stop` is set, or when this process
/// dies. Its folder is `keep`, which must not exist, or else a temporary one. Call it before starting any thread.
Result<Bytes> in_sandbox(const std::function<Bytes(const Sandbox&)>& work, const std::string& keep,
                         const volatile std::sig_atomic_t& stop);

/// Inside a sandbox, from any thread: ends it, and makes in_sandbox() fail with this error.
[[noreturn]] void abandon(const std::string& message, const std::string& hint = {});
/// Unless `done`, abandons with "cannot ACTION" and the text of errno.
void require(bool done, const std::string& action);

/// Writes an existing file of /proc. Safe between fork() and exec().
bool write_kernel_file(const char* path, std::string_view text);
/// "" if the file cannot be read.
std::string contents_of(const std::filesystem::path& path);

}  // namespace wavetank::real
