// Weights flow from the sources to the sinks.
#include "engine/common/adapter/scale/streams.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <numbers>

#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/spec/skew.h"
#include "engine/common/adapter/spec/zipf.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/registry.h"

namespace wavetank::adapter {
namespace {

constexpr double kVisibleRate = 10;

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

/// Real results of that vertex for each simulated one, if its input has `input_weight`. A key has one result however
/// many records it gets, so this is less than `input_weight` where the keys are skewed, or are divided less than
/// the rate.
/// The number of results follows from the distinct keys among the records of one period.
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

Stream stream_out_of(const harness::Scenario& real, const Scale& scale, size_t index) {
  const engine::JobSpec& job = job_of(real);
  const engine::VertexSpec& vertex = job.vertices[index];
  if (const auto own = scale.rare.streams.find(index); own != scale.rare.streams.end()) return own->second;
  if (vertex.inputs.empty()) return scale.streams[index];
  Stream stream = stream_into(job, scale, index);
  if (engine::type_of_vertex(vertex).two_inputs) {
    // Each record finds its real number of partners, so the matches have the weight of the lighter input.
    const Stream& left = scale.streams[job.index_of(vertex.inputs.front())];
    const Stream& right = scale.streams[job.index_of(vertex.inputs.back())];
    stream = vertex.type == "temporal_join" || left.boost >= right.boost ? left : right;
  }
  if (engine::type_of_vertex(vertex).keyed) stream.weight = weight_of_results(real, scale, index, stream.weight);
  return stream;
}

}  // namespace

void trace_streams(const harness::Scenario& real, Scale& scale) {
  for (const size_t index : topological_order(job_of(real))) scale.streams[index] = stream_out_of(real, scale, index);
}

void apply_stream_weights(const Scale& scale, engine::JobSpec& job) {
  for (size_t i = 0; i < job.vertices.size(); ++i) {
    job.vertices[i].input_weight = engine::RelativeWeight::from_share(stream_into(job, scale, i).weight / scale.weight);
    job.vertices[i].output_weight = engine::RelativeWeight::from_share(scale.streams[i].weight / scale.weight);
  }
}

Stream stream_into(const engine::JobSpec& job, const Scale& scale, size_t vertex) {
  const std::vector<std::string>& inputs = job.vertices[vertex].inputs;
  if (inputs.size() < 2) return scale.streams[inputs.empty() ? vertex : job.index_of(inputs.front())];
  double simulated = 0;
  double real = 0;
  double unboosted = 0;
  for (const std::string& name : inputs) {
    const size_t input = job.index_of(name);
    const double rate = std::max(scale.loads[input].output_rate, 1e-9);
    simulated += rate;
    real += rate * scale.streams[input].weight;
    unboosted += rate / scale.streams[input].boost;
  }
  return {real / simulated, simulated / unboosted};
}

uint64_t latency_weight(const harness::Scenario& derived, const std::string& sink) {
  const auto& scale = pipeline_of(derived).derived;
  if (!scale || scale->rare.streams.empty()) return 1;
  const double boost = scale->streams[job_of(derived).index_of(sink)].boost;
  return static_cast<uint64_t>(std::max(std::round(scale->weight / boost), 1.0));
}

uint64_t as_late_records(const harness::Scenario& derived, size_t vertex, uint64_t rows) {
  const auto& scale = pipeline_of(derived).derived;
  if (!scale) return rows;
  const double weight = stream_into(job_of(derived), *scale, vertex).weight;
  if (weight >= natural_key_weight(job_of(derived), *scale, vertex)) return rows;
  return static_cast<uint64_t>(std::ceil(static_cast<double>(rows) * weight / scale->late_weight));
}

double natural_key_weight(const engine::JobSpec& job, const Scale& scale, size_t vertex) {
  double heaviest = 1;
  for (const std::string& name : job.vertices[vertex].inputs) {
    const Stream& input = scale.streams[job.index_of(name)];
    heaviest = std::max(heaviest, input.boost > 1 ? input.weight : scale.weight);
  }
  return heaviest;
}

Duration firing_period(const engine::JobSpec& job, size_t vertex) {
  Duration period;
  for (const size_t before : upstream_of(job, vertex)) {
    const engine::VertexSpec& each = job.vertices[before];
    const bool slides = each.type == "sliding_window";
    period =
        std::max(period, slides ? engine::settings_from<engine::AggregateSettings>(each).slide : tumbling_size(each));
  }
  return period;
}

double visible_rate(const harness::Scenario& real, const Scale& scale) {
  double input = 0;
  for (const SourceShape& source : source_shapes(real)) input += source.rate / scale.weight;
  return std::min(kVisibleRate, input);
}

Duration longest_random_pause(const harness::Scenario& scenario, const Scale& scale, size_t sink) {
  const double seconds = seconds_in(workload_of(scenario).duration);
  const double results = std::max(scale.loads[sink].rate * seconds, std::numbers::e);
  // The longest of n exponential pauses is ln(n) mean ones. An exponent is the same on every platform; log() is not.
  return of_seconds(std::numbers::ln2 * (std::ilogb(results) + 1) * seconds / results);
}

}  // namespace wavetank::adapter
