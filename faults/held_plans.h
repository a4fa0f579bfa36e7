// HeldPlans: fault plans that are not injected yet, and how often their triggers have seen what they wait for.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "faults/plan.h"
#include "faults/watchers.h"

namespace wavetank::faults {

/// Implements Injector::hold(). For each step, call match() and then settle().
class HeldPlans {
 public:
  using Due = std::function<void(size_t plan, bool releasable)>;
  struct HeldFault {
    Fault fault;
    size_t plan = 0;
    uint32_t seen = 0;  ///< occurrences of its start trigger before the current step
  };

  /// `population` must outlive it. `random` is the injector's.
  HeldPlans(std::vector<FaultPlan> plans, Due due, const Vocabulary* vocabulary, const Population& population,
            const Random& random);
  HeldPlans(const HeldPlans&) = delete;
  HeldPlans& operator=(const HeldPlans&) = delete;

  const Watchers& watchers() const { return watchers_; }
  size_t faults() const { return faults_.size(); }
  /// Whether a fault starts or ends at an effect.
  bool waits_for_effects() const;
  bool empty() const { return remaining_ == 0; }

  /// Notes which of `interested`, a list of watchers(), wait for `step`.
  template <class Step>
  void match(const std::vector<Watcher>& interested, const Step& step) {
    for (const Watcher& watcher : interested)
      if (held_[faults_[watcher.fault].plan] && watcher.waits_for(step) &&
          watcher.selects(step, population_, random_.child(faults_[watcher.fault].fault.id)))
        matched_.push_back(watcher.fault);
  }
  /// Reports the plans that the matches trigger, and then counts the matches.
  void settle(bool releasable);

  /// Ends the holding of `plan`, and returns its faults.
  std::vector<HeldFault> take(size_t plan);
  void discard(size_t plan);

 private:
  std::vector<HeldFault> faults_;  // of all plans, in order; `watchers_` points into it
  std::vector<bool> held_;         // by plan
  size_t remaining_;
  Due due_;
  const Population& population_;
  Random random_;
  Watchers watchers_;
  std::vector<size_t> matched_;  // faults, once per match in the current step
};

}  // namespace wavetank::faults
