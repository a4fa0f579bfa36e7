// The load on each task and each worker, computed from the scenario alone.
#include "engine/flink/adapter/reader/utilisation.h"

#include <fmt/format.h>

#include <cstdlib>
#include <map>
#include <tuple>
#include <utility>

#include "base/ranges.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/adapter/spec/skew.h"
#include "engine/common/adapter/spec/zipf.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/operators/filter.h"
#include "engine/common/model/operators/registry.h"
#include "engine/common/model/record/key_groups.h"
#include "engine/common/model/record/record.h"
#include "engine/flink/adapter/reader/lints.h"
#include "engine/flink/adapter/reader/spill.h"
#include "engine/flink/adapter/spec/copies.h"
#include "engine/flink/model/balancer/router.h"
#include "engine/flink/model/roles/state_memory.h"

namespace wavetank::flink {
namespace {

/// Records an hour that a chain hands on, if `rate` come to it: a window has one result for each key.
uint64_t rate_behind(const harness::Scenario& scenario, const engine::ChainPlan& chain, uint64_t rate) {
  for (const uint32_t vertex : chain.vertices) {
    const Duration length = engine::window_length(adapter::job_of(scenario).vertices[vertex]);
    if (length == 0_s || !adapter::workload_of(scenario).file.empty()) continue;
    const auto results = static_cast<unsigned __int128>(adapter::workload_of(scenario).keys.count) *
                         adapter::engine_of(scenario).weight.record;
    const auto an_hour = results * static_cast<uint64_t>((3600_s).ns) / static_cast<uint64_t>(length.ns);
    if (an_hour < rate) rate = static_cast<uint64_t>(an_hour);
  }
  return rate;
}

/// Records an hour that the chain takes in: those of its source, or all that come to it.
std::vector<uint64_t> rates_of(const harness::Scenario& scenario, const engine::Plan& plan) {
  std::vector<uint64_t> rates(plan.chains.size());
  for (size_t chain = 0; chain < plan.chains.size(); ++chain) {
    const engine::VertexSpec& head = adapter::job_of(scenario).vertices[plan.chains[chain].vertices.front()];
    const adapter::WorkloadSpec& workload = adapter::workload_of(scenario, head.name);
    if (head.kind == engine::VertexKind::kSource && workload.file.empty())
      rates[chain] = workload.rate.per_hour / copy_count(scenario);
  }
  // Chains stand before those that read from them.
  for (const engine::EdgePlan& edge : plan.edges)
    rates[edge.to_chain] += rate_behind(scenario, plan.chains[edge.from_chain], rates[edge.from_chain]);
  return rates;
}

/// The share of a workload's records that each task gets, if each record goes to the owner of its key. Few keys are
/// distributed unevenly over many tasks. Where a balancer divides the keys among several `copies`, these are the tasks
/// of the copy with the busiest task, and the shares are of an average copy's records: a hot key is never divided.
std::vector<double> shares_by_key(const adapter::KeysSpec& keys, uint32_t groups, uint32_t parallelism,
                                  uint32_t copies) {
  std::vector<double> shares(parallelism);
  const Result<adapter::Skew> skew = adapter::parse_skew(keys.skew);
  if (!skew || parallelism * copies == 1) {
    shares.front() = 1;
    return shares;
  }
  const uint64_t count = std::max<uint64_t>(keys.count, 1);
  const std::optional<adapter::Zipf> zipf =
      skew->uniform ? std::nullopt : std::optional<adapter::Zipf>(std::in_place, count, skew->exponent_thousandths);
  // Draws at even distances: each key comes as often as it does in a long run.
  constexpr uint64_t kDraws = 1 << 18;
  constexpr uint64_t kDistance = (uint64_t{1} << 63) / kDraws * 2;
  engine::flink::balancer::Router router(engine::flink::balancer::Method::kByKey, copies);
  std::vector<std::vector<double>> by_copy(copies, shares);
  uint64_t last_key = 0;
  double* share = nullptr;  // of its task; most draws repeat the key
  for (uint64_t i = 0; i < kDraws; ++i) {
    const uint64_t draw = i * kDistance + kDistance / 2;
    const uint64_t key = zipf ? zipf->rank(draw) : Random::scale(draw, count);
    if (std::exchange(last_key, key) != key || share == nullptr) {
      const uint32_t task = engine::owner_of_group(engine::key_group(key, groups), groups, parallelism);
      share = &by_copy[copies == 1 ? 0 : router.route(key)][task];
    }
    *share += 1.0 * copies / kDraws;
  }
  return std::ranges::max(by_copy, {}, [](const std::vector<double>& tasks) { return std::ranges::max(tasks); });
}

/// The share of a chain's input that each of its tasks gets.
std::vector<double> task_shares(const harness::Scenario& scenario, const engine::Plan& plan, uint32_t chain) {
  const uint32_t parallelism = plan.chains[chain].parallelism;
  const bool by_key = ranges::any_of(plan.edges, [chain](const engine::EdgePlan& edge) {
    return edge.to_chain == chain && edge.ship == engine::Ship::kHash;
  });
  const adapter::WorkloadSpec& workload = adapter::workload_of(scenario);
  const uint32_t groups = engine::key_groups(adapter::job_of(scenario));
  const bool split_keys =
      copy_count(scenario) > 1 && copies_of(scenario).method() == engine::flink::balancer::Method::kByKey;
  const uint32_t copies = split_keys ? copy_count(scenario) : 1;
  if (by_key && workload.file.empty()) return shares_by_key(workload.keys, groups, parallelism, copies);
  const double of_copy = workload.file.empty() ? shares_by_key(workload.keys, groups, 1, copies).front() : 1;
  return std::vector<double>(parallelism, of_copy / parallelism);
}

/// Picoseconds of CPU for one record in a chain, without the operators that have a `cost` of their own.
int64_t work_per_record(const harness::Scenario& scenario, const engine::ChainPlan& chain) {
  int64_t operators = 0;
  int64_t least = 1;
  for (const uint32_t index : chain.vertices) {
    const engine::VertexSpec& vertex = adapter::job_of(scenario).vertices[index];
    if (engine::own_cost(vertex).ps != 0)
      least = 0;
    else if (vertex.kind == engine::VertexKind::kOperator)
      ++operators;
  }
  // Each record is read from a buffer and, at most, written into one.
  const engine::CostConfig& costs = adapter::engine_of(scenario).costs;
  return costs.per_record.ps * std::max(operators, least) +
         costs.per_byte_serialised.ps * 2 * static_cast<int64_t>(sizeof(engine::Record));
}

/// Records with values spread evenly from `least` to `most`, or with unknown values.
struct ValueStream {
  double per_second = 0;
  bool known = false;
  double least = 0;
  double most = 0;
};

/// Adds `stream` to the input of a vertex. Streams with the same range merge, which keeps the list short.
void merge_stream(std::vector<ValueStream>& streams, const ValueStream& stream) {
  const auto same = ranges::find_if(streams, [&](const ValueStream& other) {
    return other.known == stream.known && (!stream.known || (other.least == stream.least && other.most == stream.most));
  });
  if (same == streams.end())
    streams.push_back(stream);
  else
    same->per_second += stream.per_second;
}

ValueStream after_filter(const engine::VertexSpec& vertex, ValueStream stream) {
  const auto filter = engine::settings_as<engine::FilterSettings>(engine::filter_options(), vertex.settings);
  if (filter.modulo > 1) {
    stream.per_second /= static_cast<double>(filter.modulo);
    stream.known = stream.known && filter.field != "value";
  }
  if (filter.field != "value" || !stream.known) return stream;
  const auto bound = [](const Decimal& decimal) { return std::strtod(format_option(decimal).c_str(), nullptr); };
  const double values = stream.most - stream.least + 1;
  stream.least = std::max(stream.least, std::ceil(bound(filter.at_least)));
  stream.most = std::min(stream.most, std::floor(bound(filter.at_most)));
  stream.per_second *= values > 0 ? std::max(0.0, stream.most - stream.least + 1) / values : 0;
  return stream;
}

double total_rate(const std::vector<ValueStream>& streams) {
  double rate = 0;
  for (const ValueStream& stream : streams) rate += stream.per_second;
  return rate;
}

/// What the inputs of all operators have in common: the largest key count, lag and duration of any source.
adapter::EstimatedInput shared_input(const harness::Scenario& scenario) {
  adapter::EstimatedInput input;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).sources()) {
    const adapter::WorkloadSpec& workload = adapter::workload_of(scenario, vertex.name);
    const Duration lag = workload.out_of_order + adapter::engine_of(scenario).watermark_interval;
    input.keys = std::max(input.keys, static_cast<double>(workload.keys.count));
    input.lag = std::max(input.lag, static_cast<double>(lag.ns) / 1e9);
    input.duration = std::max(input.duration, static_cast<double>(workload.duration.ns) / 1e9);
  }
  return input;
}

/// What a vertex other than a source emits.
std::vector<ValueStream> streams_after(const harness::Scenario& scenario, const engine::VertexSpec& vertex,
                                       const adapter::EstimatedInput& input, std::vector<ValueStream> streams) {
  const double weight = adapter::engine_of(scenario).weight.record;
  if (vertex.type == "window") {
    const double results = static_cast<double>(adapter::workload_of(scenario).keys.count) * weight;
    const auto length = static_cast<double>(engine::window_length(vertex).ns);
    return {{.per_second = std::min(total_rate(streams), results * 1e9 / length)}};
  }
  const bool rekeyed = ranges::count(adapter::job_of(scenario).vertices, "key_by", &engine::VertexSpec::type) != 0;
  if (ranges::count(vertex.settings, "where", &Setting::key) != 0 ||
      (rekeyed && engine::type_of_vertex(vertex).two_inputs))
    return {};
  if (const auto estimate = adapter::estimate_operator(vertex, input))
    return {{.per_second = estimate->output_rate * weight}};
  for (ValueStream& stream : streams)
    if (vertex.type == "filter")
      stream = after_filter(vertex, stream);
    else if (vertex.type == "flat_map")
      stream.per_second *= adapter::flat_map_factor(vertex);
    else if (vertex.type == "map" && !vertex.settings.empty())
      stream.known = false;
  return streams;
}

/// The worker of each task, numbered from 0. With too few slots the tasks are spread as if there were enough.
std::vector<uint32_t> workers_of_tasks(const harness::Scenario& scenario, const engine::Plan& plan) {
  const adapter::WorkersSpec& workers = adapter::machines_of(scenario).workers;
  const uint32_t count = std::max(workers.count, 1u);
  const uint32_t slots = std::max(workers.slots, (plan.slots + count - 1) / count);
  const bool spread = adapter::engine_of(scenario).load_balance == "slots";
  std::vector<uint32_t> placed;
  placed.reserve(plan.tasks.size());
  for (const engine::TaskPlan& task : plan.tasks)
    placed.push_back(spread ? task.subtask % count : task.subtask / slots);
  return placed;
}

}  // namespace

uint32_t utilisation_percent(const harness::Scenario& scenario) {
  if (!engine::validate(adapter::job_of(scenario)).empty()) return 0;
  const engine::Plan plan = engine::make_plan(adapter::job_of(scenario));
  const std::vector<uint64_t> rates = rates_of(scenario, plan);
  double most = 0;
  for (size_t chain = 0; chain < plan.chains.size(); ++chain) {
    const int64_t work = work_per_record(scenario, plan.chains[chain]);
    const auto per_hour = static_cast<unsigned __int128>(rates[chain]) * static_cast<uint64_t>(work);
    constexpr double kPicosecondsPerHourAndPercent = 3600e10;
    if (static_cast<double>(per_hour) < kPicosecondsPerHourAndPercent) continue;  // however its keys fall
    const double share = std::ranges::max(task_shares(scenario, plan, static_cast<uint32_t>(chain)));
    most = std::max(most, static_cast<double>(per_hour) * share / kPicosecondsPerHourAndPercent);
  }
  most *= 1000.0 / adapter::slowest_speed_permille(adapter::machines_of(scenario).workers);
  return static_cast<uint32_t>(std::min(most, 100'000.0));
}

std::vector<adapter::EstimatedInput> operator_inputs(const harness::Scenario& scenario) {
  const engine::JobSpec& job = adapter::job_of(scenario);
  const double weight = std::max(adapter::engine_of(scenario).weight.record, 1u);
  std::vector<adapter::EstimatedInput> inputs(job.vertices.size(), shared_input(scenario));
  std::map<std::string, std::vector<ValueStream>> emitted;
  // Chains, and the vertices in a chain, are in topological order.
  for (const engine::ChainPlan& chain : engine::make_plan(job).chains)
    for (const uint32_t index : chain.vertices) {
      const engine::VertexSpec& vertex = job.vertices[index];
      const bool source = vertex.kind == engine::VertexKind::kSource;
      std::vector<ValueStream> streams;
      if (const adapter::WorkloadSpec& workload = adapter::workload_of(scenario, vertex.name);
          source && workload.file.empty())
        streams.push_back({static_cast<double>(workload.rate.per_hour) / 3600 / copy_count(scenario), true,
                           static_cast<double>(workload.value_min), static_cast<double>(workload.value_max)});
      for (const std::string& input : vertex.inputs)
        for (const ValueStream& stream : emitted[input]) merge_stream(streams, stream);
      adapter::EstimatedInput& input = inputs[index];
      if (engine::type_of_vertex(vertex).two_inputs) {
        input.rate = total_rate(emitted[vertex.inputs.front()]) / weight;
        input.second_rate = total_rate(emitted[vertex.inputs.back()]) / weight;
      } else {
        input.rate = total_rate(streams) / weight;
      }
      emitted[vertex.name] = source ? streams : streams_after(scenario, vertex, input, streams);
    }
  return inputs;
}

std::vector<double> input_rates(const harness::Scenario& scenario) {
  std::vector<double> rates;
  for (const adapter::EstimatedInput& input : operator_inputs(scenario))
    rates.push_back((input.rate + input.second_rate) * std::max(adapter::engine_of(scenario).weight.record, 1u));
  return rates;
}

namespace {

/// The cores that all tasks of each chain need together.
std::vector<double> cores_of_chains(const harness::Scenario& scenario, const engine::Plan& plan) {
  const std::vector<double> rates = input_rates(scenario);
  std::vector<double> cores;
  for (const engine::ChainPlan& chain : plan.chains) {
    double total = rates[chain.vertices.front()] * static_cast<double>(work_per_record(scenario, chain)) / 1e12;
    for (const uint32_t vertex : chain.vertices)
      total +=
          rates[vertex] * static_cast<double>(engine::own_cost(adapter::job_of(scenario).vertices[vertex]).ps) / 1e12;
    cores.push_back(total);
  }
  return cores;
}

}  // namespace

Utilisation utilisation_of(const harness::Scenario& scenario) {
  if (!engine::validate(adapter::job_of(scenario)).empty()) return {};
  const engine::Plan plan = engine::make_plan(adapter::job_of(scenario));
  const std::vector<double> totals = cores_of_chains(scenario, plan);
  std::vector<std::vector<double>> cores_needed;  // by chain and subtask
  for (uint32_t chain = 0; chain < plan.chains.size(); ++chain) {
    cores_needed.push_back(task_shares(scenario, plan, chain));
    for (double& share : cores_needed.back()) share *= totals[chain];
  }
  Utilisation load{.worker_cores = std::max(adapter::machines_of(scenario).workers.cores, 1u)};
  std::map<uint32_t, std::tuple<double, uint32_t, double>> workers;  // cores needed, tasks, and disk reads a second
  const std::vector<uint32_t> placed = workers_of_tasks(scenario, plan);
  const std::vector<double> reads = state_reads_per_second(scenario, plan, placed);
  const double read_seconds = static_cast<double>(state_read_time(scenario).ns) / 1e9;
  const auto disk_bits = static_cast<double>(scenario.cluster.disk.bandwidth.bits_per_second);
  for (size_t i = 0; i < plan.tasks.size(); ++i) {
    const double needed = cores_needed[plan.tasks[i].chain][plan.tasks[i].subtask] /
                          adapter::worker_speed(adapter::machines_of(scenario).workers, placed[i]);
    if (const double wait = reads[i] * read_seconds; needed + wait > load.task) {
      load.task = needed + wait;
      load.disk_wait = wait;
    }
    auto& [cores, tasks, worker_reads] = workers[placed[i]];
    worker_reads += reads[i];
    if (disk_bits > 0) load.disk = std::max(load.disk, worker_reads * engine::flink::kStateBlockBytes * 8 / disk_bits);
    cores += needed;
    ++tasks;
    if (cores / load.worker_cores < load.worker) continue;
    load.worker = cores / load.worker_cores;
    load.worker_tasks = tasks;
  }
  return load;
}

std::optional<Utilisation> overload_of(const harness::Scenario& scenario) {
  double total = 0;
  for (const double cores : cores_of_chains(scenario, engine::make_plan(adapter::job_of(scenario)))) total += cores;
  const adapter::WorkersSpec& workers = adapter::machines_of(scenario).workers;
  if (total * 1000 * copy_count(scenario) < adapter::slowest_speed_permille(workers) && workers.memory.bytes == 0)
    return std::nullopt;
  const Utilisation load = utilisation_of(scenario);
  return load.share() >= 1 ? std::optional(load) : std::nullopt;
}

std::string describe(const Utilisation& utilisation) {
  if (utilisation.disk > std::max(utilisation.task, utilisation.worker))
    return fmt::format("state beyond memory needs {} % of a worker's disk bandwidth", utilisation.percent());
  if (!utilisation.limited_by_cores() && utilisation.disk_wait >= 0.005)
    return fmt::format(
        "the busiest task needs {} % of its time, including {:.0f} % to read state beyond memory from disk",
        utilisation.percent(), 100 * utilisation.disk_wait);
  if (!utilisation.limited_by_cores())
    return fmt::format("the busiest task needs {} % of a core", utilisation.percent());
  return fmt::format("the {} tasks of the busiest worker need {} % of its {}", utilisation.worker_tasks,
                     utilisation.percent(),
                     utilisation.worker_cores == 1 ? "core" : fmt::format("{} cores", utilisation.worker_cores));
}

}  // namespace wavetank::flink
