// The size and the duration of a part.
#include "systems/pipeline/object_store.h"

#include <algorithm>

#include "systems/pipeline/machines.h"

namespace wavetank::pipeline {

std::optional<Bandwidth> object_store_bandwidth(const scenarios::Scenario& scenario) {
  const std::optional<Bandwidth> own = machines_of(scenario).object_store.per_client;
  const uint64_t link = scenario.cluster.network.bandwidth.bits_per_second;
  if (!own || link == 0) return own;
  return Bandwidth{std::min(own->bits_per_second, link)};
}

engine::MultipartConfig multipart_config(const scenarios::Scenario& scenario, uint64_t transfers,
                                         uint64_t least_bytes) {
  // Larger parts are cheaper to simulate, but a small request waits behind one part of each transfer.
  constexpr uint64_t kPartsPerSecond = 20;
  constexpr Duration kLongest = 3600_s * 24 * 365;
  const std::optional<Bandwidth> bandwidth = object_store_bandwidth(scenario);
  if (!bandwidth) return {};
  const uint64_t bytes = std::max(bandwidth->bits_per_second / 8 / kPartsPerSecond, least_bytes);
  const __int128 ns = __int128{bytes} * 8 * (1_s).ns / bandwidth->bits_per_second * transfers;
  return {bytes, Duration{static_cast<int64_t>(std::min<__int128>(ns, kLongest.ns))}};
}

}  // namespace wavetank::pipeline
