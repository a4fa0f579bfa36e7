// Three processes: a guard outside the PID namespace, that namespace's init, and the work. When init ends, the kernel
// kills every other process of the namespace.
#include "real/host/sandbox.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstring>
#include <fstream>
#include <sstream>

#include "verify/sources/descriptor.h"
#include "wavetank/codec.h"

namespace wavetank::real {
namespace {

struct SandboxReply {
  std::string value;
  std::string error = {};
  std::string hint = {};
};
BOOST_DESCRIBE_STRUCT(SandboxReply, (), (value, error, hint))

int reply_file = -1;

[[noreturn]] void exit_with_reply(const SandboxReply& reply) {
  const Bytes bytes = encode(reply);
  ::_exit(::pwrite(reply_file, bytes.text().data(), bytes.size(), 0) < 0 ? 1 : 0);
}

[[noreturn]] void refuse_namespaces(std::string_view step) {
  abandon(fmt::format("--real needs unprivileged user namespaces, but {} failed: {}", step, std::strerror(errno)),
          "check the sysctls user.max_user_namespaces, kernel.unprivileged_userns_clone and, on Ubuntu, "
          "kernel.apparmor_restrict_unprivileged_userns; a container must allow unshare and mount");
}

[[noreturn]] void be_init(const std::function<Bytes()>& work) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::unshare(CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWIPC) != 0) refuse_namespaces("creating a network namespace");
  if (::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
      ::mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) != 0)
    refuse_namespaces("mounting /proc");
  const pid_t worker = ::fork();
  require(worker >= 0, "start a process");
  if (worker == 0) {
    sigset_t none;
    ::sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
    try {
      exit_with_reply({std::string(work().text())});
    } catch (const std::exception& exception) {
      abandon(exception.what());
    }
  }
  while (::wait(nullptr) != worker) continue;
  ::_exit(0);
}

/// Outlives a killed parent just long enough to end init and to remove `temporary`.
[[noreturn]] void be_guard(const std::function<Bytes()>& work, pid_t parent, const std::string& temporary) {
  sigset_t endings;
  ::sigemptyset(&endings);
  for (const int signal : {SIGTERM, SIGINT, SIGHUP, SIGCHLD}) ::sigaddset(&endings, signal);
  ::sigprocmask(SIG_BLOCK, &endings, nullptr);
  ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  if (::getppid() != parent) ::raise(SIGTERM);
  ::setsid();
  const std::string user = fmt::format("0 {} 1", ::geteuid());
  const std::string group = fmt::format("0 {} 1", ::getegid());
  if (::unshare(CLONE_NEWUSER | CLONE_NEWPID) != 0) refuse_namespaces("creating one");
  if (!write_kernel_file("/proc/self/setgroups", "deny") || !write_kernel_file("/proc/self/uid_map", user) ||
      !write_kernel_file("/proc/self/gid_map", group))
    refuse_namespaces("mapping the user");
  const pid_t init = ::fork();
  require(init >= 0, "start a process");
  if (init == 0) be_init(work);
  int signal = 0;
  ::sigwait(&endings, &signal);
  ::kill(init, SIGKILL);
  ::waitpid(init, nullptr, 0);
  std::error_code ignored;
  if (!temporary.empty()) std::filesystem::remove_all(temporary, ignored);
  ::_exit(0);
}

Result<std::filesystem::path> make_sandbox_folder(const std::string& keep) {
  std::error_code error;
  std::string folder = keep;
  if (keep.empty()) {
    folder = std::filesystem::temp_directory_path(error) / "wavetank-real-XXXXXX";
    if (!error && ::mkdtemp(folder.data()) == nullptr) error.assign(errno, std::generic_category());
  } else if (!std::filesystem::create_directories(keep, error) && !error) {
    error = std::make_error_code(std::errc::file_exists);
  }
  if (error) return make_error(ErrorCode::kInvalid, fmt::format("cannot create {}: {}", folder, error.message()));
  return std::filesystem::absolute(folder);
}

}  // namespace

Result<Bytes> in_sandbox(const std::function<Bytes(const Sandbox&)>& work, const std::string& keep,
                         const volatile std::sig_atomic_t& stop) {
  const Result<std::filesystem::path> folder = make_sandbox_folder(keep);
  if (!folder) return tl::unexpected(folder.error());
  const Sandbox sandbox{*folder, fmt::format("{} 0 1", ::geteuid()), fmt::format("{} 0 1", ::getegid())};
  const verify::Descriptor file(::memfd_create("reply", MFD_CLOEXEC));
  reply_file = file.number();
  const pid_t parent = ::getpid();
  const pid_t guard = ::fork();
  if (guard == 0) be_guard([&] { return work(sandbox); }, parent, keep.empty() ? folder->string() : "");
  for (; guard > 0 && ::waitpid(guard, nullptr, WNOHANG) == 0; ::usleep(20'000))
    if (stop != 0) ::kill(guard, SIGTERM);
  if (keep.empty()) ::rmdir(folder->c_str());  // if the guard failed early
  const auto reply = decode<SandboxReply>(Bytes::copy_of(contents_of(fmt::format("/proc/self/fd/{}", reply_file))));
  if (!reply) return make_error(ErrorCode::kInputOutput, "the real run ended without a result");
  if (!reply->error.empty()) return tl::unexpected(Error{ErrorCode::kInvalid, reply->error, reply->hint});
  return Bytes::copy_of(reply->value);
}

void abandon(const std::string& message, const std::string& hint) { exit_with_reply({"", message, hint}); }

void require(bool done, const std::string& action) {
  if (!done) abandon(fmt::format("cannot {}: {}", action, std::strerror(errno)));
}

bool write_kernel_file(const char* path, std::string_view text) {
  const verify::Descriptor file(::open(path, O_WRONLY | O_CLOEXEC));
  return file && ::write(file.number(), text.data(), text.size()) >= 0;
}

std::string contents_of(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return std::move(text).str();
}

}  // namespace wavetank::real
