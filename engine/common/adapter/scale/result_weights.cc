// The number of results follows from the distinct keys among the records of one period.
#include "engine/common/adapter/scale/result_weights.h"

#include <algorithm>
#include <array>
#include <bit>

#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/spec/skew.h"
#include "engine/common/adapter/spec/zipf.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/registry.h"

namespace wavetank::adapter {
namespace {

/// With this many simulated records in a period, it has results whenever the real one has.
constexpr double kRecordsOfFullPeriod = 20;

/// The expected number of distinct values among equally likely keys. The series stands for exp(), whose result differs
/// between platforms, and is within 2 %.
double distinct_among(double keys, double draws) {
  const double each = draws / keys;
  return keys * (1 - 1 / (1 + each * (1 + each / 2 * (1 + each / 3 * (1 + each / 4)))));
}

/// The same for skewed keys that are folded into `count`, which spreads the rarer ones evenly. The ranks between two
/// powers of two count as equally likely.
double distinct_keys(const KeysSpec& keys, uint64_t count, double draws) {
  const Skew skew = parse_skew(keys.skew).value();
  if (skew.uniform) return distinct_among(static_cast<double>(count), draws);
  constexpr int kSamples = 4096;
  constexpr uint64_t kGoldenRatio = 0x9E3779B97F4A7C15;
  const Zipf zipf(keys.count, skew.exponent_thousandths);
  std::array<double, 64> shares{};
  double spread = 0;
  for (uint64_t i = 0; i < kSamples; ++i) {
    const uint64_t rank = zipf.rank(i * kGoldenRatio);
    (rank < count ? shares[std::bit_width(rank + 1) - 1] : spread) += 1.0 / kSamples;
  }
  double distinct = 0;
  for (size_t bit = 0; bit < shares.size() && count >> bit != 0; ++bit) {
    const uint64_t first = uint64_t{1} << bit;
    const auto ranks = static_cast<double>(std::min(first, count - first + 1));
    distinct += distinct_among(ranks, draws * (shares[bit] + spread * ranks / static_cast<double>(count)));
  }
  return distinct;
}

/// The number of equally likely keys of which `draws` find `distinct`.
double keys_that_give(double distinct, double draws) {
  constexpr double kMostKeys = 1e12;
  constexpr double kStep = 1.05;
  double keys = std::max(distinct, 1.0);
  while (keys < kMostKeys && distinct_among(keys, draws) * 1.01 < distinct) keys *= kStep;
  return keys;
}

/// As stated, or else as the pilot suggests, which is less exact.
KeysSpec real_keys_of(const harness::Scenario& real, const Scale& scale, size_t index) {
  const engine::VertexSpec& vertex = job_of(real).vertices[index];
  const std::vector<KeyOrigin> origins = key_origins(real, vertex);
  const bool has_one_column = job_of(real).vertex(vertex.inputs.front()).schema.key.size() <= 1;
  if (origins.size() == 1 && has_one_column && origins.front().keys.active == 0) return origins.front().keys;
  const VertexLoad& load = scale.loads[index];
  const double length = seconds_in(engine::window_length(vertex));
  const double period = vertex.type == "sliding_window"
                            ? seconds_in(engine::settings_from<engine::AggregateSettings>(vertex).slide)
                            : length;
  const double seen = length == 0 ? load.entries : keys_that_give(load.output_rate * period, load.rate * length);
  return {static_cast<uint64_t>(std::max(seen, 1.0) * scale.key_weights[index])};
}

}  // namespace

double weight_of_results(const harness::Scenario& real, const Scale& scale, size_t vertex, double input_weight) {
  const engine::VertexSpec& spec = job_of(real).vertices[vertex];
  const double key_weight = scale.key_weights[vertex];
  if (depends_on_key_frequency(spec) || input_weight <= 1) return input_weight;
  Duration period = engine::window_length(spec);
  const ScaleRules rules = system_of(real).scale_rules();
  const auto cache = rules.update_caches.find(vertex);
  const bool emits_updates = cache != rules.update_caches.end();
  if (emits_updates) period = period == 0_s ? cache->second.period : std::min(period, cache->second.period);
  const double records = scale.loads[vertex].rate * seconds_in(period);
  if (records < kRecordsOfFullPeriod) return input_weight;

  const KeysSpec keys = real_keys_of(real, scale, vertex);
  const double results = distinct_keys(keys, keys.count, records * input_weight);
  if (emits_updates && results > cache->second.keys) return input_weight;
  const uint64_t folded = (keys.count - 1) / scale.key_weights[vertex] + 1;
  // Most skewed keys have no record in a period, so a result can stand for fewer than its key does.
  const double least = parse_skew(keys.skew).value().uniform ? std::min(key_weight, input_weight) : 1;
  return std::clamp(results / distinct_keys(keys, folded, records), least, input_weight);
}

}  // namespace wavetank::adapter
