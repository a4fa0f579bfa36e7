// Control: what the threads of a verification share with its caller: progress, cancellation and the first error.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>

#include "wavetank/result.h"

namespace wavetank::records {

class Control {
 public:
  enum class Phase : uint8_t { kReading, kQuerying, kComparing };

  /// Makes every thread give up soon. Only the first error is kept.
  void fail(const Error& error);
  bool stopped() const { return stopped_.load(std::memory_order_relaxed); }
  /// The first error, if there was one.
  Result<void> status() const;

  /// Runs both tasks at the same time, and returns the first error of either.
  Result<void> in_parallel(const std::function<Result<void>()>& first, const std::function<Result<void>()>& second);

  /// Starts the progress of `next` from zero.
  void begin(Phase next, uint64_t steps);

  std::atomic<Phase> phase = Phase::kReading;
  std::atomic<uint64_t> done = 0;       ///< of `total`, in a unit of the phase
  std::atomic<uint64_t> total = 0;      ///< 0: unknown
  std::atomic<bool> unbounded = false;  ///< a pipe is being read, so `total` is too small
  std::atomic<uint64_t> records = 0;

 private:
  alignas(64) std::atomic<bool> stopped_ = false;  // read for every record, so apart from the counters
  mutable std::mutex mutex_;
  std::optional<Error> error_;
};

inline std::unexpected<Error> cancelled() { return make_error(ErrorCode::kInputOutput, "interrupted"); }

}  // namespace wavetank::records
