// A process writes its log to a file, so it never waits for its reader.
#include "real/host/process.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <grp.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstring>
#include <span>

#include "env/escape.h"

namespace wavetank::real {
namespace {

constexpr size_t kKeptLogLines = 1000;
constexpr size_t kLongestLogLine = 1000;
/// A larger log loses what follows its first half, so that it keeps the start and the latest lines.
constexpr off_t kLargestLog = off_t{20} << 20;
constexpr uid_t kNobody = 65534;
constexpr std::string_view kAnnotation = "[wavetank] ";

}  // namespace

std::string expand_variables(std::string_view text, const std::vector<std::string>& variables) {
  std::string expanded;
  for (size_t begin = 0; (begin = text.find("${")) != std::string_view::npos;) {
    const size_t end = text.find('}', begin);
    if (end == std::string_view::npos) break;
    const std::string prefix = fmt::format("{}=", text.substr(begin + 2, end - begin - 2));
    const auto known =
        std::ranges::find_if(variables, [&](const std::string& each) { return each.starts_with(prefix); });
    const bool defined = known != variables.end();
    expanded += text.substr(0, begin);
    expanded += defined ? known->substr(prefix.size()) : "${";
    text.remove_prefix(defined ? end + 1 : begin + 2);
  }
  return expanded.append(text);
}

NodeProcess::NodeProcess(const Sandbox& sandbox, std::string name, int network_namespace, Command command,
                         std::vector<std::string> variables)
    : sandbox_(sandbox), name_(std::move(name)), network_namespace_(network_namespace), command_(std::move(command)) {
  if (!exists()) return;
  command_.unprivileged &= sandbox.user == 0;
  uid_map_ = fmt::format("{} 0 1", command_.unprivileged ? kNobody : sandbox.user);
  gid_map_ = fmt::format("{} 0 1", command_.unprivileged ? kNobody : sandbox.group);
  erase_data();
  const std::string data = sandbox.folder / name_;
  variables.insert(variables.end(), {"WAVETANK_NODE=" + name_, "WAVETANK_DATA=" + data});
  for (std::vector<std::string>* texts : {&command_.arguments, &command_.env})
    for (std::string& text : *texts) text = expand_variables(text, variables);
  // Kafka Streams keeps its state in Java's temporary folder by default.
  const char* const java = std::getenv("JAVA_TOOL_OPTIONS");
  variables.insert(variables.end(), {"PYTHONUNBUFFERED=1", "TMPDIR=" + data + ".tmp",
                                     fmt::format(R"(JAVA_TOOL_OPTIONS={} -Djava.io.tmpdir="{}.tmp")",
                                                 java != nullptr ? java : "", data)});
  command_.env.insert(command_.env.begin(), variables.begin(), variables.end());
  log_ = io::Descriptor(::open((data + ".log").c_str(), O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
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
  session_ = pid_ = ::fork();
  require(pid_ >= 0, "start " + name_);
  if (pid_ == 0) execute(arguments.data());
}

/// In a nested user namespace, the process has the user's ids and no power over the network.
bool NodeProcess::enter_node() const {
  if (!sandbox_.isolated)
    return !command_.unprivileged || (::setgroups(0, nullptr) == 0 && ::setgid(kNobody) == 0 && ::setuid(kNobody) == 0);
  return ::setns(network_namespace_, CLONE_NEWNET) == 0 && ::unshare(CLONE_NEWUTS) == 0 &&
         ::sethostname(name_.data(), name_.size()) == 0 && ::unshare(CLONE_NEWUSER) == 0 &&
         write_kernel_file("/proc/self/uid_map", uid_map_) && write_kernel_file("/proc/self/gid_map", gid_map_);
}

void NodeProcess::execute(char* const* arguments) const {
  ::setsid();
  ::dup2(::open("/dev/null", O_RDONLY), STDIN_FILENO);
  ::dup2(log_.number(), STDOUT_FILENO);
  ::dup2(log_.number(), STDERR_FILENO);
  for (const int number : {SIGTERM, SIGINT, SIGXFSZ, SIGPIPE}) ::signal(number, SIG_DFL);
  if (::chdir(command_.directory.c_str()) == 0 && enter_node()) {
    ::closefrom(STDERR_FILENO + 1);
    ::execv(arguments[0], arguments);
  }
  ::dprintf(STDERR_FILENO, "cannot enter the node's namespaces and directory: %m\n");
  ::_exit(127);
}

/// Without namespaces, only the session and the ancestry show whose process it is.
std::vector<pid_t> NodeProcess::processes() const {
  std::vector<pid_t> found;
  if (session_ == 0) return found;
  if (pid_ != 0) found.push_back(pid_);
  struct stat own {};
  ::fstat(network_namespace_, &own);
  for (const ProcessEntry& each : descendants_of(::getppid())) {
    struct stat other {};
    const bool belongs = sandbox_.isolated ? ::stat(fmt::format("/proc/{}/ns/net", each.pid).c_str(), &other) == 0 &&
                                                 other.st_ino == own.st_ino
                                           : each.session == session_ || std::ranges::count(found, each.parent) != 0;
    if (belongs && each.pid != pid_ && each.pid != ::getpid()) found.push_back(each.pid);
  }
  return found;
}

void NodeProcess::signal(int number) const {
  // The process group comes first, because listing the others takes a moment.
  const bool grouped = pid_ != 0 && ::kill(-pid_, number) == 0;
  for (const pid_t pid : processes())
    if (!grouped || ::getpgid(pid) != pid_) ::kill(pid, number);
}

bool NodeProcess::has_socket(const std::string& inode) const {
  const std::string link = fmt::format("socket:[{}]", inode);
  std::error_code ignored;
  for (const pid_t pid : processes())
    for (std::filesystem::directory_iterator file(fmt::format("/proc/{}/fd", pid), ignored), end; file != end;
         file.increment(ignored))
      if (std::filesystem::read_symlink(*file, ignored) == link) return true;
  return false;
}

void NodeProcess::reap() {
  signal(SIGKILL);
  if (pid_ != 0) ::waitpid(std::exchange(pid_, 0), nullptr, 0);
}

std::optional<ProcessEnding> NodeProcess::take_ending() {
  int status = 0;
  if (pid_ == 0 || ::waitpid(pid_, &status, WNOHANG) != pid_) return std::nullopt;
  pid_ = 0;
  if (WIFEXITED(status))
    return ProcessEnding{fmt::format("exited with code {}", WEXITSTATUS(status)), WEXITSTATUS(status) == 0};
  return ProcessEnding{fmt::format("was ended by signal {} ({})", WTERMSIG(status), ::strsignal(WTERMSIG(status)))};
}

void NodeProcess::erase_data() {
  reap();
  for (const std::string& name : {name_, name_ + ".tmp"}) {
    const std::filesystem::path folder = sandbox_.folder / name;
    std::filesystem::remove_all(folder);
    std::filesystem::create_directory(folder);
    if (!sandbox_.isolated && command_.unprivileged)
      require(::chmod(sandbox_.folder.c_str(), 0711) == 0 && ::chown(folder.c_str(), kNobody, kNobody) == 0,
              "give a folder to the user nobody");
  }
}

void NodeProcess::annotate(const std::string& text) const {
  if (log_) ::dprintf(log_.number(), "%s%s\n", kAnnotation.data(), text.c_str());
}

void NodeProcess::limit_log() {
  struct stat file {};
  if (::fstat(log_.number(), &file) != 0 || file.st_size <= kLargestLog) return;
  if (::ftruncate(log_.number(), kLargestLog / 2) != 0) return;
  log_read_ = kLargestLog / 2;
  ::dprintf(log_.number(), "\n%sthe log reached its size limit; %lld MB were removed here\n", kAnnotation.data(),
            static_cast<long long>((file.st_size - kLargestLog / 2) / 1'000'000));
}

std::vector<std::string> NodeProcess::read_log(Time now) {
  limit_log();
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
  std::erase_if(added, [](const std::string& line) { return line.starts_with(kAnnotation); });
  for (const std::string& line : added) lines_.push_back({now - Time{}, line});
  for (; lines_.size() > kKeptLogLines; ++omitted_) lines_.pop_front();
  return added;
}

scenarios::ProcessLog NodeProcess::log(Time origin) const {
  scenarios::ProcessLog log{name_, {lines_.begin(), lines_.end()}, omitted_};
  if (!unfinished_line_.empty())
    log.lines.push_back(
        {log.lines.empty() ? origin - Time{} : log.lines.back().at, escape::valid_utf8(unfinished_line_)});
  for (scenarios::LogLine& line : log.lines) line.at -= origin - Time{};
  return log;
}

}  // namespace wavetank::real
