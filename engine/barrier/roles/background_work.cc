// The actor that spends background work in slices.
#include "engine/barrier/roles/background_work.h"

#include <algorithm>
#include <string>
#include <utility>

namespace wavetank::engine::barrier {
namespace {

class BackgroundThread final : public Actor {
 public:
  explicit BackgroundThread(std::weak_ptr<CpuTime> left) : left_(std::move(left)) {}

  void start(Env& env) override {
    env_ = &env;
    wake(0);
  }
  void receive(Address /*from*/, Message /*message*/) override {}
  /// A slice counts only when its time has passed, which is in the next call.
  void wake(TimerId timer) override {
    const std::shared_ptr<CpuTime> left = left_.lock();
    if (left != nullptr) left->ps -= slice_.ps;
    if (left == nullptr || left->ps == 0) return env_->stop(env_->self().actor);
    slice_ = std::min(*left, CpuTime::of(BackgroundWork::kSlice));
    env_->spend(slice_);
    env_->arm(timer, env_->now());
  }
  std::string inspect() const override { return "background work"; }

 private:
  std::weak_ptr<CpuTime> left_;
  CpuTime slice_;
  Env* env_ = nullptr;
};

}  // namespace

BackgroundWork::BackgroundWork(Env& env, CpuTime work) {
  if (work.ps == 0) return;
  left_ = std::make_shared<CpuTime>(work);
  env.spawn(std::make_unique<BackgroundThread>(left_));
}

}  // namespace wavetank::engine::barrier
