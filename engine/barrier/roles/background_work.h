// BackgroundWork: CPU work on a thread of its own, which competes with the tasks of its worker for cores.
#pragma once

#include <memory>

#include "wavetank/env.h"

namespace wavetank::engine::barrier {

/// Destroying the object cancels the work.
class BackgroundWork {
 public:
  /// The work yields its core after this long, and done() changes no more often.
  static constexpr Duration kSlice = 10_ms;

  /// Spawns an actor on the node of `env`, unless `work` is zero.
  BackgroundWork(Env& env, CpuTime work);

  bool done() const { return left_ == nullptr || left_->ps == 0; }

 private:
  std::shared_ptr<CpuTime> left_;
};

}  // namespace wavetank::engine::barrier
