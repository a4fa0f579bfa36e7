// Reads worker speeds exactly, without floating point.
#include "systems/pipeline/worker_speed.h"

#include <algorithm>

#include "wavetank/decimal.h"

namespace wavetank::pipeline {

std::optional<uint32_t> parse_speed_permille(std::string_view text) {
  const Result<Decimal> speed = parse_decimal(text);
  if (!speed || speed->decimals > 3) return std::nullopt;
  const int64_t permille = saturated_to(*speed, 3);
  if (permille < 10 || permille > 100'000) return std::nullopt;
  return static_cast<uint32_t>(permille);
}

std::vector<uint32_t> speeds_permille(const WorkersSpec& workers) {
  std::vector<uint32_t> speeds(std::max<size_t>(workers.speed.size(), 1), 1000);
  for (size_t i = 0; i < workers.speed.size(); ++i) speeds[i] = parse_speed_permille(workers.speed[i]).value_or(1000);
  return speeds;
}

double worker_speed(const WorkersSpec& workers, uint32_t index) {
  if (workers.speed.empty()) return 1;
  return parse_speed_permille(workers.speed[index % workers.speed.size()]).value_or(1000) / 1000.0;
}

uint32_t slowest_speed_permille(const WorkersSpec& workers) { return std::ranges::min(speeds_permille(workers)); }

}  // namespace wavetank::pipeline
