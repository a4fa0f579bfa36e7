// The phases that the seeds take.
#include "faults/cycle.h"

#include <array>

namespace wavetank::faults {

CyclePhase phase_of_seed(uint64_t seed, bool covers_unfinished_work) {
  // Each half of the order is spread over the cycle, so that five seeds cover it too.
  constexpr std::array<uint32_t, 10> kTenths = {10, 5, 3, 8, 1, 9, 4, 7, 2, 6};
  const uint32_t tenths = kTenths[(seed - 1) % kTenths.size()];
  if (tenths == 10) return {CyclePhase::Kind::kWorst};
  if (covers_unfinished_work && tenths <= 5) return {CyclePhase::Kind::kShare, 0};
  // Each later group of ten seeds moves its phases up to a tenth earlier. The golden ratio spreads these evenly.
  const auto earlier = static_cast<uint32_t>((seed - 1) / kTenths.size() % 100 * 61 % 100);
  return {CyclePhase::Kind::kShare, tenths * 100 - earlier};
}

}  // namespace wavetank::faults
