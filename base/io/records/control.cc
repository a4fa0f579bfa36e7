// The first error stops all threads.
#include "base/io/records/control.h"

#include <new>
#include <thread>

namespace wavetank::records {

void Control::fail(const Error& error) {
  const std::lock_guard lock(mutex_);
  if (!error_) error_ = error;
  stopped_ = true;
}

Result<void> Control::status() const {
  const std::lock_guard lock(mutex_);
  if (error_) return std::unexpected(*error_);
  return {};
}

Result<void> Control::in_parallel(const std::function<Result<void>()>& first,
                                  const std::function<Result<void>()>& second) {
  const auto run = [this](const std::function<Result<void>()>& task) {
    try {
      if (const Result<void> result = task(); !result) fail(result.error());
    } catch (const std::bad_alloc&) {
      fail({ErrorCode::kFull, "out of memory", "lower --memory, so that more is spilled to disk"});
    }
  };
  std::thread other([&] { run(second); });
  run(first);
  other.join();
  return status();
}

void Control::begin(Phase next, uint64_t steps) {
  done = 0;
  total = steps;
  unbounded = false;
  phase = next;
}

}  // namespace wavetank::records
