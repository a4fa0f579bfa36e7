// The handlers of the emulated system calls, by family. table.cc assigns the calls to them.
#pragma once

#include "supervisor/calls/call.h"

namespace wavetank::supervisor {

using Handler = Next(const Call&);

// waits.cc
Handler on_futex, on_sleep, on_yield, on_epoll_wait, on_poll, on_select;

// streams.cc
Handler on_read, on_write;

/// A file that does not block has timed out at once.
enum class Readiness { kReady, kBlocked, kTimedOut, kInterrupted };
/// Of the file in the call's first argument. Prepares the wait if the call is blocked.
Readiness readiness(const Call& call, const OpenFile& file, int event);
/// Waits, fails with EAGAIN, or leaves the call to the kernel.
Next proceed(const Call& call, Readiness state);

// sockets.cc
Handler on_socket, on_bind, on_listen, on_connect, on_accept, on_socket_name, on_set_option, on_get_option, on_control;
/// Returns the socket's pending error, and clears it.
int take_error(Socket& socket, const OpenFile& file);
/// Ends the run if the sockaddr at `address` belongs to another node.
void refuse_datagram(const Call& call, uint64_t address);

// timers.cc
Handler on_clock, on_alarm, on_interval_timer, on_timer_create, on_timer, on_timerfd_create, on_timerfd;
Next read_timer(const Call& call, const OpenFile& file);

// processes.cc
Handler on_execute, on_kill, on_suspend, on_signal_wait, on_signalfd, on_wait_for_child, on_set_tid_address,
    on_exit_thread;
Next read_signal(const Call& call, const OpenFile& file);

// files.cc
Handler on_open, on_statfs, on_sync, on_lock;

// file_dates.cc
Handler on_stat, on_make_folder, on_change_entry, on_touch;
/// Unless the file exists, performs the call, and dates the new file and its folder. `name` is an address.
void note_creation(const Call& call, int folder, uint64_t name);

// resources.cc
Handler on_getrandom, on_getrusage, on_getcpu, on_affinity, on_sysinfo;

}  // namespace wavetank::supervisor
