// A process writes its log to a file, so it never waits for its reader.
#include "real/host/process.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstring>

#include "env/escape.h"

namespace wavetank::real {
namespace {

constexpr size_t kKeptLogLines = 1000;
constexpr size_t kLongestLogLine = 1000;
constexpr size_t kLogTailLines = 12;

}  // namespace

NodeProcess::NodeProcess(const Sandbox& sandbox, std::string name, int network_namespace, Command command)
    : sandbox_(sandbox), name_(std::move(name)), network_namespace_(network_namespace), command_(std::move(command)) {
  if (!exists()) return;
  const std::string data = sandbox.folder / name_;
  std::filesystem::create_directory(data);
  // Kafka Streams keeps its state in Java's temporary folder by default.
  std::filesystem::create_directory(data + ".tmp");
  const char* const java = std::getenv("JAVA_TOOL_OPTIONS");
  command_.env.insert(command_.env.begin(),
                      {"TMPDIR=" + data + ".tmp", fmt::format(R"(JAVA_TOOL_OPTIONS={} -Djava.io.tmpdir="{}.tmp")",
                                                              java != nullptr ? java : "", data)});
  command_.env.insert(command_.env.end(), {"WAVETANK_NODE=" + name_, "WAVETANK_DATA=" + data});
  log_ = verify::Descriptor(::open((data + ".log").c_str(), O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  require(static_cast<bool>(log_), "create the log of " + name_);
}

void NodeProcess::start() {
  reap();
  // env(1) searches the new PATH, and logs why a program cannot be started.
  std::vector<std::string> words{"/usr/bin/env", "--"};
  words.insert(words.end(), command_.env.begin(), command_.env.end());
  words.insert(words.end(), command_.arguments.begin(), command_.arguments.end());
  std::vector<char*> arguments;
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  pid_ = ::fork();
  require(pid_ >= 0, "start " + name_);
  if (pid_ == 0) execute(arguments.data());
}

void NodeProcess::execute(char* const* arguments) const {
  ::setsid();
  ::dup2(::open("/dev/null", O_RDONLY), STDIN_FILENO);
  ::dup2(log_.number(), STDOUT_FILENO);
  ::dup2(log_.number(), STDERR_FILENO);
  for (const int number : {SIGTERM, SIGINT, SIGXFSZ}) ::signal(number, SIG_DFL);
  if (::setns(network_namespace_, CLONE_NEWNET) == 0 && ::unshare(CLONE_NEWUTS) == 0 &&
      ::sethostname(name_.data(), name_.size()) == 0 && ::unshare(CLONE_NEWUSER) == 0 &&
      write_kernel_file("/proc/self/uid_map", sandbox_.uid_map) &&
      write_kernel_file("/proc/self/gid_map", sandbox_.gid_map) && ::chdir(command_.directory.c_str()) == 0) {
    ::closefrom(STDERR_FILENO + 1);
    ::execv(arguments[0], arguments);
  }
  ::dprintf(STDERR_FILENO, "cannot enter the node's namespaces and directory: %m\n");
  ::_exit(127);
}

void NodeProcess::signal(int number) const {
  if (pid_ != 0 && ::kill(-pid_, number) != 0) ::kill(pid_, number);
  struct stat own {};
  ::fstat(network_namespace_, &own);
  // The sandbox's /proc lists only its own processes.
  for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
    const pid_t pid = std::atoi(entry.path().filename().c_str());
    struct stat other {};
    if (pid > 0 && ::stat((entry.path() / "ns/net").c_str(), &other) == 0 && other.st_ino == own.st_ino &&
        ::getpgid(pid) != pid_)
      ::kill(pid, number);
  }
}

void NodeProcess::reap() {
  signal(SIGKILL);
  if (pid_ != 0) ::waitpid(std::exchange(pid_, 0), nullptr, 0);
}

std::optional<std::string> NodeProcess::take_ending() {
  int status = 0;
  if (pid_ == 0 || ::waitpid(pid_, &status, WNOHANG) != pid_) return std::nullopt;
  pid_ = 0;
  return WIFEXITED(status)
             ? fmt::format("exited with code {}", WEXITSTATUS(status))
             : fmt::format("was ended by signal {} ({})", WTERMSIG(status), ::strsignal(WTERMSIG(status)));
}

void NodeProcess::erase_data() {
  reap();
  for (const std::string& folder : {name_, name_ + ".tmp"}) {
    std::filesystem::remove_all(sandbox_.folder / folder);
    std::filesystem::create_directory(sandbox_.folder / folder);
  }
}

std::vector<std::string> NodeProcess::read_log(Time now) {
  std::vector<std::string> added;
  std::array<char, 1 << 18> buffer;
  const ssize_t size = std::max<ssize_t>(::pread(log_.number(), buffer.data(), buffer.size(), log_read_), 0);
  log_read_ += size;
  for (const char c : std::span(buffer).first(static_cast<size_t>(size))) {
    if (c == '\n')
      added.push_back(escape::valid_utf8(std::exchange(unfinished_line_, {})));
    else if (c != '\r' && unfinished_line_.size() < kLongestLogLine)
      unfinished_line_ += c == '\t' ? ' ' : c;
  }
  for (const std::string& line : added) lines_.push_back({now - Time{}, line});
  for (; lines_.size() > kKeptLogLines; ++omitted_) lines_.pop_front();
  return added;
}

scenarios::ProcessLog NodeProcess::log(Time origin) const {
  scenarios::ProcessLog log{name_, {lines_.begin(), lines_.end()}, omitted_};
  for (scenarios::LogLine& line : log.lines) line.at -= origin - Time{};
  return log;
}

std::string NodeProcess::log_tail() const {
  if (lines_.empty() && unfinished_line_.empty()) return fmt::format("The log of {} is empty.\n", name_);
  std::string text = fmt::format("The log of {} ends with:\n", name_);
  for (size_t i = lines_.size() - std::min(lines_.size(), kLogTailLines); i < lines_.size(); ++i)
    text += "  " + lines_[i].text + "\n";
  return unfinished_line_.empty() ? text : text + "  " + unfinished_line_ + "\n";
}

}  // namespace wavetank::real
