// The stand-ins for /proc. A file that is not known to be the same in every run has zeros for its counters, or no
// content.
#include <fcntl.h>
#include <fmt/ranges.h>
#include <fnmatch.h>
#include <sys/syscall.h>

#include <fstream>
#include <span>
#include <sstream>

#include "base/ranges.h"
#include "base/text.h"
#include "tester/supervisor/calls/handlers.h"
#include "tester/supervisor/tracer/machine.h"

namespace wavetank::supervisor {
namespace {

// Patterns of fnmatch(3). A process's files are named without its folder.
constexpr const char* kSteadyFiles[] = {
    "attr/*",         "auxv",     "cmdline",   "comm",  "coredump_filter", "environ",   "filesystems",  "?id_map",
    "limits",         "loginuid", "maps",      "mem",   "mounts",          "net/route", "net/fib_trie", "net/if_inet6",
    "net/ipv6_route", "oom_*adj", "setgroups", "sys/*", "timerslack_ns",   "version"};
constexpr const char* kCounterFiles[] = {
    "io",           "net/dev", "net/netstat", "net/snmp*",   "net/sockstat*",  "pressure/*",       "schedstat",
    "smaps_rollup", "vmstat",  "oom_score",   "sys/fs/*-nr", "sys/fs/*-state", "sys/kernel/pty/nr"};

bool matches_any(const std::string& name, std::span<const char* const> patterns) {
  return ranges::any_of(patterns, [&](const char* pattern) { return ::fnmatch(pattern, name.c_str(), 0) == 0; });
}

/// Replaces each word that begins with a digit, and the padding before it. Labels such as "avg10=" stay.
std::string with_zeros(std::istream&& lines) {
  std::string text;
  for (std::string line; std::getline(lines, line);) {
    std::vector<std::string> words;
    std::istringstream stream(line);
    for (std::string word; stream >> word;)
      if (const size_t equals = word.find('='); equals != std::string::npos)
        words.push_back(word.substr(0, equals) + "=0");
      else
        words.push_back(std::isdigit(static_cast<unsigned char>(word.front())) != 0 ? "0" : word);
    text += fmt::format("{}\n", fmt::join(words, " "));
  }
  return text;
}

/// /proc/PID/stat with the process's family, and without counters.
std::string steady_stat(const Family& family, pid_t pid) {
  constexpr int kCounters = 46;
  const std::string real = process_file(pid, "stat");
  std::array<int, 3> relatives{};  // none for the supervisor and its ancestors
  if (const Process* const process = family.find(pid))
    relatives = {family.parent_of(*process), process->group, process->session};
  std::string text = fmt::format("{} S {}", real.substr(0, real.rfind(')') + 1), fmt::join(relatives, " "));
  for (int i = 0; i < kCounters; ++i) text += " 0";
  return text + "\n";
}

std::string lines_with_labels(const std::string& real, std::initializer_list<const char*> labels) {
  std::string text;
  for (const std::string& line : lines_of(real))
    if (ranges::any_of(labels, [&](const char* label) { return line.starts_with(label); })) text += line + "\n";
  return text;
}

std::string steady_status(const Family& family, pid_t pid) {
  const std::string real = process_file(pid, "status");
  const Process* const process = family.find(pid);
  std::string text = lines_with_labels(real, {"Name:", "Umask:", "Tgid:", "Pid:"});
  text += fmt::format("PPid:\t{}\n", process != nullptr ? family.parent_of(*process) : 0);
  text += lines_with_labels(
      real, {"Uid:", "Gid:", "Threads:", "SigBlk:", "SigIgn:", "SigCgt:", "Cap", "NoNewPrivs:", "Seccomp:"});
  text += "State:\tS (sleeping)\nTracerPid:\t0\n";
  for (const char* label : {"VmPeak", "VmSize", "VmHWM", "VmRSS", "RssAnon", "VmData"})
    text += fmt::format("{}:\t4096 kB\n", label);
  for (const char* label : {"VmLck", "RssFile", "RssShmem", "VmStk", "VmExe", "VmLib", "VmSwap"})
    text += fmt::format("{}:\t0 kB\n", label);
  return text + fmt::format(
                    "Cpus_allowed:\t{:x}\nCpus_allowed_list:\t0-{}\nMems_allowed:\t1\nMems_allowed_list:\t0\n"
                    "voluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n",
                    (1 << kVirtualCores) - 1, kVirtualCores - 1);
}

/// The leader stands for the thread that has created a child, once that has ended.
std::string children_of_thread(const Family& family, pid_t tid) {
  std::string text;
  for (const Process* child : family.all()) {
    const bool has_creator = child->parent_thread != nullptr && !child->parent_thread->ended;
    if ((has_creator ? child->parent_thread->tid : family.parent_of(*child)) == tid)
      text += fmt::format("{} ", child->pid);
  }
  return text;
}

std::optional<std::string> process_stand_in(const Family& family, pid_t pid, const std::string& name) {
  if (name == "stat") return steady_stat(family, pid);
  if (name == "status") return steady_status(family, pid);
  if (name == "children") return children_of_thread(family, pid);
  if (name == "statm") return "1024 1024 0 0 0 0 0\n";
  if (name.starts_with("fdinfo/")) return lines_with_labels(process_file(pid, name), {"pos:", "flags:"});
  return std::nullopt;
}

std::optional<std::string> machine_stand_in(const Call& call, const std::string& name) {
  const Machine& machine = *call.process().machine;
  if (name == "net/tcp" || name == "net/tcp6")
    return call.kernel.tcp.nodes().table(call.kernel.node_of(call.thread), name == "net/tcp" ? AF_INET : AF_INET6);
  if (name == "uptime") return fmt::format("{0}.00 {0}.00\n", (call.now() - Time{} + machine.uptime) / 1_s);
  if (name == "stat") {
    std::string text = "cpu  1 0 1 1 0 0 0 0 0 0\n";
    for (int core = 0; core < kVirtualCores; ++core) text += fmt::format("cpu{} 1 0 1 1 0 0 0 0 0 0\n", core);
    return text + fmt::format("intr 0\nctxt 0\nbtime {}\nprocesses 1\nprocs_running 1\nprocs_blocked 0\nsoftirq 0\n",
                              (call.kernel.epoch - machine.uptime) / 1_s);
  }
  if (name == "sys/kernel/random/boot_id")
    return fmt::format("{:08x}-0000-4000-8000-{:012x}\n", machine.node, machine.boots);
  if (name == "sys/kernel/random/entropy_avail") return "256\n";
  if (name == "sys/kernel/random/uuid") {
    const uint64_t head = call.process().entropy.next() >> 32;
    return fmt::format("{:08x}-0000-4000-8000-{:012x}\n", head, call.process().entropy.next() >> 16);
  }
  return std::nullopt;
}

/// Removes "PID/" or "PID/task/TID/" from the front, and returns the last of these ids, or 0.
pid_t take_process_folder(std::string& name) {
  const pid_t pid = std::atoi(name.c_str());
  if (pid <= 0) return 0;
  name.erase(0, name.find('/') + 1);
  if (!name.starts_with("task/")) return pid;
  name.erase(0, name.find('/') + 1);
  return take_process_folder(name);
}

}  // namespace

std::optional<std::string> stand_in_for(const Call& call, const std::filesystem::path& path,
                                        const struct stat& status) {
  if (status.st_dev != call.kernel.proc_device) return std::nullopt;
  std::string name = link_target(link_to(io::Descriptor(::open(path.c_str(), O_PATH | O_CLOEXEC))));
  name.erase(0, name.find('/', 1) + 1);
  pid_t pid = take_process_folder(name);
  // A link such as /proc/net leads to the folder of whoever follows it.
  if (pid == ::getpid()) pid = call.thread.tid;
  if (std::optional<std::string> text = pid != 0 ? process_stand_in(call.kernel.family, pid, name) : std::nullopt)
    return text;
  if (std::optional<std::string> text = machine_stand_in(call, name)) return text;
  if (matches_any(name, kCounterFiles))
    return with_zeros(std::ifstream(pid != 0 ? fmt::format("/proc/{}/{}", pid, name) : "/proc/" + name));
  return matches_any(name, kSteadyFiles) ? std::nullopt : std::optional<std::string>("");
}

/// The link of a descriptor has the inode of its pipe or socket, which the host numbers.
Next on_read_link(const Call& call) {
  const size_t index = call.number == SYS_readlinkat ? 1 : 0;
  const std::filesystem::path path = path_for(call, index == 0 ? AT_FDCWD : call.integer(0), call.args[index]);
  const std::string number = path.filename();
  if (call.process().is_harness || number.empty() || number.find_first_not_of("0123456789") != std::string::npos)
    return Next::kResume;
  const std::string target = link_target(path);
  struct stat status {};
  if ((!target.starts_with("pipe:[") && !target.starts_with("socket:[")) || ::stat(path.c_str(), &status) != 0)
    return Next::kResume;
  const std::string text = fmt::format("{}[{}]", target.substr(0, target.find('[')), call.kernel.stream_inode(status))
                               .substr(0, std::max(call.integer(index + 2), 0));
  call.thread.write(call.args[index + 1], text);
  return call.answer(std::ssize(text));
}

}  // namespace wavetank::supervisor
