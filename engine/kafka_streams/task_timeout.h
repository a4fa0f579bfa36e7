// TaskTimeout: task.timeout.ms (KIP-572). A pure core.
#pragma once

#include <algorithm>

#include "wavetank/time.h"

namespace wavetank::kafka_streams {

/// Kafka's default.api.timeout.ms and max.block.ms: a blocking call of a client times out after this long.
constexpr Duration kBlockingCallTimeout = 60_s;

/// The first call that times out starts the clock. One that times out after the limit is fatal.
class TaskTimeout {
 public:
  explicit TaskTimeout(Duration limit) : limit_(limit) {}

  /// A call has timed out. True if that is fatal.
  bool timed_out(Time now) {
    deadline_ = std::min(deadline_, now + limit_);
    return now >= deadline_;
  }
  /// A call, which is retried when it times out, is still unanswered. True if that is fatal.
  bool waiting(Time now) {
    const bool expired = now >= call_expires_;
    if (expired || call_expires_ == Time::never()) call_expires_ = now + kBlockingCallTimeout;
    return expired && timed_out(now);
  }
  void made_progress() { deadline_ = call_expires_ = Time::never(); }

  /// When to call waiting() again.
  Time next_wake() const { return call_expires_; }

 private:
  Duration limit_;
  Time deadline_ = Time::never();
  Time call_expires_ = Time::never();
};

}  // namespace wavetank::kafka_streams
