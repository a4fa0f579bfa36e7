// Scheduler: chooses the thread that runs next, charges for its work, and advances time when all threads wait.
#pragma once

#include <vector>

#include "supervisor/network/tcp.h"
#include "supervisor/tracer/thread.h"

namespace wavetank::supervisor {

/// Threads and processes must outlive it.
class Scheduler {
 public:
  Scheduler(Timeline& timeline, Tcp& tcp, Random random) : timeline_(timeline), tcp_(tcp), random_(random) {}

  void add(Thread& thread) { runnable_.push_back(&thread); }
  void remove(Thread& thread);
  /// The thread waits until `until`, until a descriptor that it watches is ready, until it may leave its idle loop,
  /// or until wake().
  void block(Thread& thread, Time until);
  void wake(Thread& thread);
  /// A watched descriptor may have become ready.
  void note_io() { io_changed_ = true; }

  /// Throws if no thread can ever run again.
  Thread& next();
  /// Charges for the work that led to the thread's latest call. Returns whether the thread continues at once.
  bool charge(Thread& thread);
  /// Sends what has been written, and wakes the threads whose descriptors are ready.
  void poll_descriptors();
  Random& random() { return random_; }

 private:
  void arm(Thread& thread);
  void wake_spinners();
  Thread* choose();

  Timeline& timeline_;
  Tcp& tcp_;
  Random random_;
  std::vector<Thread*> runnable_;
  std::vector<Thread*> watchers_;
  std::vector<Thread*> spinners_;
  bool io_changed_ = false;
  // Buffers, kept to avoid allocations.
  std::vector<Thread*> candidates_;
  std::vector<pollfd> polled_;
};

}  // namespace wavetank::supervisor
