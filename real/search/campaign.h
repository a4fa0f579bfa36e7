// A campaign: one run that takes many trials, and lets the application settle and judges it after each.
#pragma once

#include <functional>
#include <span>

#include "real/run/driver.h"
#include "real/search/board.h"

namespace wavetank::real {

struct CampaignOrder {
  uint64_t run = 0;  ///< for its reports
  size_t first = 0;  ///< a trial that has been claimed for it, and whose shape the experiment has
  std::span<const Trial> trials;
  const TrialBoard& board;
  const Profile& profile;
  double speed = 1;  ///< of the input's schedule, for Profile::usual_rate()
  /// Gets the record in which a trial has failed.
  std::function<void(size_t trial, const Record&)> keep;
};

/// Abandons the run if the application does not work before any fault. Returns after a trial
/// that did not pass, or when it has no further one.
void run_campaign(const Experiment& experiment, const RealOptions& options, const World& world,
                  const CampaignOrder& order);

}  // namespace wavetank::real
