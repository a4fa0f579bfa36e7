// A call is emulated, safe or absent. Any call that the table does not list fails with ENOSYS, and the trace names it.
#include "tester/supervisor/calls/table.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include <memory>

#include "base/text.h"
#include "tester/supervisor/calls/handlers.h"
#include "tester/supervisor/calls/libseccomp.h"

namespace wavetank::supervisor {
namespace {

/// The call neither waits for another thread nor reveals the host's time or load. Only disk faults trap some of these.
Next safe(const Call& /*call*/) { return Next::kResume; }

/// The call fails as on an older kernel, for which runtimes have a fallback.
Next absent(const Call& call) {
  // The harness's C library has already found rseq, and aborts if a new thread cannot register.
  return call.answer(call.number == SYS_rseq && !call.process().has_executed ? 0 : -ENOSYS);
}

/// Go copies through a buffer only after this error, which means that the files do not support the call.
Next unsupported_by_file(const Call& call) { return call.answer(-EINVAL); }

/// The kernel executes the call, and the tracer or the scheduler follows its effects.
Next followed(const Call& call) {
  call.kernel.scheduler.note_io();
  return Next::kResume;
}

struct CallFamily {
  Handler* handler;
  const char* names;
};

constexpr CallFamily kCallTable[] = {
    {on_futex, "futex"},
    {on_sleep, "nanosleep clock_nanosleep"},
    {on_yield, "sched_yield"},
    {on_epoll_wait, "epoll_wait epoll_pwait epoll_pwait2"},
    {on_poll, "poll ppoll"},
    {on_select, "select pselect6"},
    {on_read, "read readv pread64 preadv recvfrom recvmsg"},
    {on_write, "write writev pwrite64 pwritev sendto sendmsg sendmmsg sendfile"},
    {on_socket, "socket"},
    {on_bind, "bind"},
    {on_listen, "listen"},
    {on_connect, "connect"},
    {on_accept, "accept accept4"},
    {on_shutdown, "shutdown"},
    {on_socket_name, "getsockname getpeername"},
    {on_set_option, "setsockopt"},
    {on_get_option, "getsockopt"},
    {on_clock, "clock_gettime gettimeofday time times"},
    {on_alarm, "alarm"},
    {on_interval_timer, "setitimer getitimer"},
    {on_timer_create, "timer_create"},
    {on_timer, "timer_settime timer_gettime timer_delete"},
    {on_timerfd_create, "timerfd_create"},
    {on_timerfd, "timerfd_settime timerfd_gettime"},
    {on_kill, "kill tkill tgkill rt_sigqueueinfo rt_tgsigqueueinfo"},
    {on_suspend, "pause rt_sigsuspend"},
    {on_signal_wait, "rt_sigtimedwait"},
    {on_signalfd, "signalfd4"},
    {on_wait_for_child, "wait4 waitid"},
    {on_relative, "getppid getpgrp getpgid getsid"},
    {on_set_session, "setsid"},
    {on_set_group, "setpgid"},
    {on_process_option, "prctl"},
    {on_set_tid_address, "set_tid_address"},
    {on_exit_thread, "exit"},
    {on_open, "open openat creat"},
    {on_list_folder, "getdents64"},
    {on_read_link, "readlink readlinkat"},
    {on_stat, "stat lstat fstat newfstatat"},
    {on_make_entry, "mkdir mkdirat mknod mknodat link linkat symlink symlinkat"},
    {on_change_entry, "unlink unlinkat rmdir rename renameat renameat2"},
    {on_touch, "utimensat fchmod"},
    {on_resize, "truncate ftruncate fallocate"},
    {on_map, "mmap"},
    {on_statfs, "statfs fstatfs"},
    {on_sync, "fsync fdatasync"},
    {on_lock, "flock fcntl"},
    {on_getrandom, "getrandom"},
    {on_getrusage, "getrusage"},
    {on_getcpu, "getcpu"},
    {on_affinity, "sched_getaffinity sched_setaffinity"},
    {on_sysinfo, "sysinfo"},
    {on_shared_memory, "shmctl"},
    {on_new_segment, "shmget"},
    {on_fork_advice, "madvise"},
    {on_seccomp, "seccomp"},
    {on_execute, "execve"},
    {followed, "clone fork vfork execveat exit_group close"},
    {unsupported_by_file, "splice"},
    {absent,
     "rseq clone3 statx openat2 io_uring_setup io_setup pidfd_open pidfd_send_signal copy_file_range preadv2 "
     "pwritev2 recvmmsg futex_waitv perf_event_open userfaultfd get_mempolicy set_mempolicy mbind"},
    // Memory.
    {safe,
     "brk munmap mremap mprotect mincore msync mlock mlock2 munlock mlockall munlockall membarrier "
     "memfd_create pkey_alloc pkey_free pkey_mprotect shmat shmdt"},
    // Descriptors.
    {safe,
     "dup dup2 dup3 close_range pipe pipe2 socketpair eventfd eventfd2 epoll_create epoll_create1 epoll_ctl ioctl "
     "inotify_init inotify_init1 inotify_add_watch inotify_rm_watch"},
    // Files.
    {safe,
     "lseek fadvise64 readahead sync syncfs sync_file_range access faccessat faccessat2 getdents getcwd "
     "chdir fchdir chmod fchmodat chown fchown lchown fchownat umask utime utimes futimesat getxattr lgetxattr "
     "fgetxattr "
     "setxattr lsetxattr fsetxattr listxattr llistxattr flistxattr removexattr lremovexattr fremovexattr"},
    // The process's own attributes.
    {safe,
     "getpid gettid getuid geteuid getgid getegid getresuid getresgid "
     "getgroups setuid setgid setreuid setregid setresuid setresgid setfsuid setfsgid setgroups capget capset "
     "arch_prctl getrlimit setrlimit prlimit64 getpriority setpriority ioprio_get ioprio_set sched_getparam "
     "sched_setparam sched_getscheduler sched_setscheduler sched_getattr sched_get_priority_min sched_get_priority_max "
     "set_robust_list get_robust_list rt_sigaction rt_sigprocmask rt_sigpending rt_sigreturn sigaltstack "
     "timer_getoverrun clock_getres uname sethostname unshare setns mount umount2"},
};

/// By number. Calls that are newer than libseccomp are missing.
const std::map<long, Handler*>& call_handlers() {
  static const std::map<long, Handler*> handlers = [] {
    std::map<long, Handler*> all;
    for (const CallFamily& family : kCallTable)
      for (const std::string& name : words_of(family.names))
        if (const int number = libseccomp().syscall_resolve_name(name.c_str()); number >= 0)
          CHECK(all.emplace(number, family.handler).second, "{} is listed twice", name);
    return all;
  }();
  return handlers;
}

std::string call_name(long number) {
  const std::unique_ptr<char, void (*)(void*)> name(
      libseccomp().syscall_resolve_num_arch(SCMP_ARCH_NATIVE, static_cast<int>(number)), std::free);
  return name ? name.get() : std::to_string(number);
}

Next run_handler(const Call& call) {
  constexpr long kFchmodat2 = 452;  // which glibc tries first, and an older libseccomp cannot name
  const Kernel& kernel = call.kernel;
  if (const auto found = call_handlers().find(call.number); found != call_handlers().end())
    return kernel.options.disk_faults && kernel.notices && is_disk_call(call.number) ? on_disk_call(call, found->second)
                                                                                     : found->second(call);
  if (call.number == kControlCall) return on_control(call);
  return call.number == kFchmodat2 ? absent(call) : call.answer_unknown(call_name(call.number));
}

}  // namespace

int install_filter(const Options& options) {
  constexpr uint64_t kMemoryAdviceLimit = 26;  // higher values are rare, so they may be trapped
  const std::unique_ptr<void, void (*)(void*)> filter(libseccomp().init(SCMP_ACT_TRACE(0)), libseccomp().release);
  libseccomp().attr_set(filter.get(), SCMP_FLTATR_CTL_OPTIMIZE, 2);  // a binary search
  for (const auto& [number, handler] : call_handlers())
    if (handler == safe && !(options.disk_faults && is_disk_call(number)))
      libseccomp().rule_add_array(filter.get(), SCMP_ACT_ALLOW, static_cast<int>(number), 0, nullptr);
  const scmp_arg_cmp cannot_wait{1, SCMP_CMP_LT, F_SETLKW, 0};
  libseccomp().rule_add_array(filter.get(), SCMP_ACT_ALLOW, SYS_fcntl, 1, &cannot_wait);
  const scmp_arg_cmp is_private{3, SCMP_CMP_MASKED_EQ, MAP_SHARED, 0};
  const scmp_arg_cmp is_anonymous{3, SCMP_CMP_MASKED_EQ, MAP_ANONYMOUS, MAP_ANONYMOUS};
  for (const scmp_arg_cmp& cannot_change_file : {is_private, is_anonymous})
    libseccomp().rule_add_array(filter.get(), SCMP_ACT_ALLOW, SYS_mmap, 1, &cannot_change_file);
  for (uint64_t advice = 0; advice < kMemoryAdviceLimit; ++advice)
    if (const scmp_arg_cmp is_it{2, SCMP_CMP_EQ, advice, 0}; advice != MADV_DONTFORK && advice != MADV_WIPEONFORK)
      libseccomp().rule_add_array(filter.get(), SCMP_ACT_ALLOW, SYS_madvise, 1, &is_it);
  return -libseccomp().load(filter.get());
}

Next handle_call(Kernel& kernel, Thread& thread) {
  const Call call{kernel, thread};
  if (call.is_first_attempt() && !call.process().is_harness) {
    const auto [name, added] = kernel.call_names.try_emplace(call.number);
    if (added) name->second = kernel.steps.add_name("calls " + call_name(call.number));
    kernel.steps.add({call.now().ns, thread.step_name, name->second});
  }
  const Next next = run_handler(call);
  // The harness's calls and the attempts of a waiting thread may differ between a branch and its fresh run.
  // A disk call has yet to change its file, so a comparison now would take its bytes for a mapped write later.
  if (next != Next::kWait && !call.process().is_harness && !is_disk_call(call.number))
    kernel.cache.date_mapped_writes();
  return next;
}

std::vector<std::string> emulated_calls() {
  std::vector<std::string> names;
  for (const auto& [number, handler] : call_handlers())
    if (handler != safe && handler != absent && handler != unsupported_by_file && handler != followed)
      names.push_back(call_name(number));
  return names;
}

}  // namespace wavetank::supervisor
