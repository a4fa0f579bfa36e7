// Which of its two figures a slowdown counts by. A run chooses that, and so does a comparison with a baseline.
#pragma once

#include <vector>

#include "faults/finding.h"

namespace wavetank::faults {

/// Lets each slowdown last its Slowdown::by_delay, or else its Slowdown::by_duration. Its end stays.
inline void count_slowdowns(bool by_delay, std::vector<Episode>& episodes) {
  for (Episode& episode : episodes) {
    if (!episode.slowdown) continue;
    episode.slowdown->counts_delay = by_delay;
    episode.began = episode.ended - (by_delay ? episode.slowdown->by_delay : episode.slowdown->by_duration);
    episode.phases = {.catch_up = episode.total()};
    episode.without_commit = {};
  }
}

}  // namespace wavetank::faults
