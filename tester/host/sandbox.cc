// Three processes: a guard outside the PID namespace, that namespace's init, and the work. When init ends, the kernel
// kills every other process of the namespace. Without namespaces, the guard adopts all orphans and kills them.
#include "tester/host/sandbox.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <map>
#include <sstream>

#include "base/io/descriptor.h"
#include "tester/host/private_folders.h"
#include "tester/host/temporary_folder.h"
#include "wavetank/codec.h"

namespace wavetank::tester {
namespace {

struct SandboxReply {
  std::string value;
  std::string error = {};
  std::string hint = {};
  harness::Breakdown breakdown = {};
};
BOOST_DESCRIBE_STRUCT(SandboxReply, (), (value, error, hint, breakdown))

SandboxReply reply_with(const RunError& error) { return {"", error.message, error.hint, error.breakdown}; }

/// In the sandbox's folder: the covers of the host's sockets, and the programs' changes to the user's folders.
constexpr const char* kStorage = ".isolation";

int reply_file = -1;

[[noreturn]] void exit_with_reply(const SandboxReply& reply) {
  const Bytes bytes = encode(reply);
  ::_exit(::pwrite(reply_file, bytes.text().data(), bytes.size(), 0) < 0 ? 1 : 0);
}

[[noreturn]] void refuse_namespaces(std::string_view step) {
  abandon(fmt::format("a real run needs unprivileged user namespaces, but {} failed: {}", step, std::strerror(errno)));
}

/// Returns the covers of the forbidden sockets.
std::vector<io::Descriptor> shield_host(const Sandbox& sandbox, const HostAccess& access, const HostSockets& sockets) {
  const std::filesystem::path storage = sandbox.folder / kStorage;
  std::error_code ignored;
  std::filesystem::create_directories(storage / "sockets", ignored);
  std::vector<std::string> exempt = access.own_folders;
  exempt.push_back(sandbox.folder);
  exempt.insert(exempt.end(), sockets.allowed.begin(), sockets.allowed.end());
  make_folders_private(access.folders, exempt, storage);
  // The disk may keep no access times.
  require(::mount("tmpfs", (storage / "sockets").c_str(), "tmpfs", 0, nullptr) == 0, "mount a folder in memory");
  return cover_sockets(sockets.forbidden, storage / "sockets");
}

[[noreturn]] void be_init(const std::function<Bytes()>& work, const Sandbox& sandbox, const HostAccess& access,
                          const HostSockets& sockets) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::unshare(CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWIPC) != 0) refuse_namespaces("creating a network namespace");
  if (::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
      ::mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) != 0)
    refuse_namespaces("mounting /proc");
  std::vector<io::Descriptor> covers = shield_host(sandbox, access, sockets);
  const pid_t worker = ::fork();
  require(worker >= 0, "start a process");
  if (worker == 0) {
    covers.clear();
    exit_with_result_of(work);
  }
  while (::wait(nullptr) != worker) continue;
  ::_exit(0);
}

void enter_user_namespace(int existing) {
  if (existing >= 0)
    return require(::setns(existing, CLONE_NEWUSER) == 0 && ::unshare(CLONE_NEWPID) == 0, "join a user namespace");
  const std::string user = fmt::format("0 {} 1", ::geteuid());
  const std::string group = fmt::format("0 {} 1", ::getegid());
  if (::unshare(CLONE_NEWUSER | CLONE_NEWPID) != 0) refuse_namespaces("creating one");
  if (!write_kernel_file("/proc/self/setgroups", "deny") || !write_kernel_file("/proc/self/uid_map", user) ||
      !write_kernel_file("/proc/self/gid_map", group))
    refuse_namespaces("mapping the user");
}

/// Until `child` has ended, or a signal other than SIGCHLD comes. Returns whether `child` was reaped.
bool wait_for_child(pid_t child, const sigset_t& endings) {
  for (int signal = 0; ::sigwait(&endings, &signal) == 0 && signal == SIGCHLD;)
    for (pid_t ended = 0; (ended = ::waitpid(-1, nullptr, WNOHANG)) > 0;)
      if (ended == child) return true;
  return false;
}

void kill_descendants() {
  for (std::vector<ProcessEntry> left; !(left = descendants_of(::getpid())).empty(); ::wait(nullptr))
    for (const ProcessEntry& each : left) ::kill(each.pid, SIGKILL);
}

/// Outlives a killed parent just long enough to end the sandbox, and to remove what is not kept of its folder.
[[noreturn]] void be_guard(const std::function<Bytes()>& work, const Sandbox& sandbox, const SandboxOptions& options,
                           pid_t parent) {
  const bool isolated = options.isolated;
  sigset_t endings;
  ::sigemptyset(&endings);
  for (const int signal : {SIGTERM, SIGINT, SIGHUP, SIGCHLD}) ::sigaddset(&endings, signal);
  ::sigprocmask(SIG_BLOCK, &endings, nullptr);
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (::getppid() != parent) ::raise(SIGTERM);
  ::setsid();
  restrict_environment(options.host, isolated);
  const HostSockets sockets = isolated ? find_host_sockets(options.host) : HostSockets();
  if (isolated)
    enter_user_namespace(options.user_namespace);
  else
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  const pid_t child = ::fork();
  require(child >= 0, "start a process");
  if (child == 0 && isolated) be_init(work, sandbox, options.host, sockets);
  if (child == 0)
    exit_with_result_of([&] {
      refuse_sockets_of_products(options.host);
      return work();
    });
  if (!wait_for_child(child, endings)) {
    ::kill(child, SIGKILL);
    ::waitpid(child, nullptr, 0);
  }
  if (!isolated) kill_descendants();
  std::error_code ignored;
  std::filesystem::remove_all(options.folder.empty() ? sandbox.folder : sandbox.folder / kStorage, ignored);
  ::_exit(0);
}

std::unexpected<Error> cannot_create(const std::string& folder, const std::error_code& error) {
  return make_error(ErrorCode::kInvalid, fmt::format("cannot create {}: {}", folder, error.message()));
}

}  // namespace

Result<std::string> create_temporary_folder() {
  std::error_code error;
  std::string folder = std::filesystem::temp_directory_path(error) / fmt::format("{}XXXXXX", kTemporaryFolderPrefix);
  if (!error && ::mkdtemp(folder.data()) == nullptr) error.assign(errno, std::generic_category());
  if (error) return cannot_create(folder, error);
  return std::filesystem::absolute(folder);
}

Result<std::string> create_new_folder(const std::string& parent, const std::string& name) {
  std::error_code error;
  std::filesystem::create_directories(parent, error);
  for (int number = 1; !error; ++number) {
    std::string folder = std::filesystem::path(parent) / (number == 1 ? name : fmt::format("{}-{}", name, number));
    if (::mkdir(folder.c_str(), 0777) == 0) return folder;
    if (errno != EEXIST) error.assign(errno, std::generic_category());
  }
  return cannot_create(std::filesystem::path(parent) / name, error);
}

OrRunError<Bytes> in_sandbox(const std::function<Bytes(const Sandbox&)>& work, const SandboxOptions& options) {
  const bool temporary = options.folder.empty();
  const Result<std::string> folder = temporary ? create_temporary_folder() : options.folder;
  if (!folder) return std::unexpected(folder.error());
  const Sandbox sandbox{std::filesystem::absolute(*folder), options.isolated, ::geteuid(), ::getegid(),
                        options.broker_namespace};
  const io::Descriptor file(::memfd_create("reply", MFD_CLOEXEC));
  reply_file = file.number();
  const auto work_with_hints = [&] {
    OrRunError<Bytes> result = unless_abandoned([&] { return work(sandbox); });
    if (result) return std::move(*result);
    const RunError& error = result.error();
    abandon(error.message, error.hint + hints_on_access(error.hint, options.host, options.isolated), error.breakdown);
  };
  const pid_t parent = ::getpid();
  const pid_t guard = ::fork();
  if (guard == 0) {
    // The guard and init end here if they are abandoned.
    const OrRunError<Bytes> failed =
        unless_abandoned([&]() -> Bytes { be_guard(work_with_hints, sandbox, options, parent); });
    exit_with_reply(reply_with(failed.error()));
  }
  for (; guard > 0 && ::waitpid(guard, nullptr, WNOHANG) == 0; ::usleep(20'000))
    if (options.stop != nullptr && *options.stop != 0) ::kill(guard, SIGTERM);
  if (temporary) ::rmdir(folder->c_str());  // if the guard failed early
  return take_sandbox_result();
}

void exit_with_result_of(const std::function<Bytes()>& work) {
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  const OrRunError<Bytes> result = unless_abandoned(work);
  exit_with_reply(result ? SandboxReply{std::string(result->text())} : reply_with(result.error()));
}

OrRunError<Bytes> take_sandbox_result() {
  const auto reply = decode<SandboxReply>(Bytes::copy_of(contents_of(fmt::format("/proc/self/fd/{}", reply_file))));
  if (!reply || ::ftruncate(reply_file, 0) != 0)
    return make_error(ErrorCode::kInputOutput, "the real run ended without a result");
  if (!reply->error.empty())
    return std::unexpected(RunError({ErrorCode::kInvalid, reply->error, reply->hint}, reply->breakdown));
  return Bytes::copy_of(reply->value);
}

std::vector<ProcessEntry> descendants_of(pid_t ancestor) {
  std::multimap<pid_t, ProcessEntry> children;
  for (const auto& entry : std::filesystem::directory_iterator("/proc")) {
    ProcessEntry each{std::atoi(entry.path().filename().c_str())};
    // After the name in parentheses come the state, the parent, the process group, the session and, from the eighth
    // field after that, four counts of CPU time.
    const std::string status = each.pid > 0 ? contents_of(entry.path() / "stat") : "";
    std::array<uint64_t, 4> ticks{};
    const size_t name_end = status.rfind(')');
    if (name_end == std::string::npos ||
        std::sscanf(status.c_str() + name_end, ") %*c %d %*d %d %*s %*s %*s %*s %*s %*s %*s %lu %lu %lu %lu",
                    &each.parent, &each.session, ticks.data(), &ticks[1], &ticks[2], &ticks[3]) < 2)
      continue;
    each.cpu_ticks = ticks[0] + ticks[1] + ticks[2] + ticks[3];
    children.emplace(each.parent, each);
  }
  std::vector<ProcessEntry> found{{ancestor}};
  for (size_t i = 0; i < found.size(); ++i)
    while (const auto child = children.extract(found[i].pid)) found.push_back(child.mapped());
  found.erase(found.begin());
  return found;
}

void require(bool done, const std::string& action) {
  if (!done) abandon(fmt::format("cannot {}: {}", action, std::strerror(errno)));
}

bool write_kernel_file(const char* path, std::string_view text) {
  const io::Descriptor file(::open(path, O_WRONLY | O_CLOEXEC));
  return file && ::write(file.number(), text.data(), text.size()) >= 0;
}

std::string contents_of(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return std::move(text).str();
}

}  // namespace wavetank::tester
