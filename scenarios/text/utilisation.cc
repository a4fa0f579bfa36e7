// How busy a job's busiest task will be: told from the scenario alone.
#include <algorithm>

#include "engine/job/plan.h"
#include "engine/operators/registry.h"
#include "engine/record/key_groups.h"
#include "engine/record/record.h"
#include "scenarios/text/lints.h"
#include "scenarios/text/skew.h"
#include "scenarios/text/zipf.h"

namespace wavetank::scenarios {
namespace {

/// Records an hour that a chain hands on, if `rate` come to it: a window has one result for each key.
uint64_t rate_behind(const Scenario& scenario, const engine::ChainPlan& chain, uint64_t rate) {
  for (const uint32_t vertex : chain.vertices) {
    const Duration length = engine::window_length(scenario.job.vertices[vertex]);
    if (length == 0_s || !scenario.workload.file.empty()) continue;
    const auto results = static_cast<unsigned __int128>(scenario.workload.keys.count) * scenario.engine.weight.record;
    const auto an_hour = results * static_cast<uint64_t>((3600_s).ns) / static_cast<uint64_t>(length.ns);
    if (an_hour < rate) rate = static_cast<uint64_t>(an_hour);
  }
  return rate;
}

/// Records an hour that the chain takes in: those of its source, or all that come to it.
std::vector<uint64_t> rates_of(const Scenario& scenario, const engine::Plan& plan) {
  std::vector<uint64_t> rates(plan.chains.size());
  for (size_t chain = 0; chain < plan.chains.size(); ++chain) {
    const engine::VertexSpec& head = scenario.job.vertices[plan.chains[chain].vertices.front()];
    const WorkloadSpec& workload = workload_of(scenario, head.name);
    if (head.kind == engine::VertexKind::kSource && workload.file.empty()) rates[chain] = workload.rate.per_hour;
  }
  // Chains stand before those that read from them.
  for (const engine::EdgePlan& edge : plan.edges)
    rates[edge.to_chain] += rate_behind(scenario, plan.chains[edge.from_chain], rates[edge.from_chain]);
  return rates;
}

/// The share of a workload's records that the task gets which gets most of them, if each goes to the owner of its key.
/// Few keys fall unevenly upon many tasks.
double busiest_owner(const KeysSpec& keys, uint32_t groups, uint32_t parallelism) {
  const Result<Skew> skew = parse_skew(keys.skew);
  if (!skew || parallelism == 1) return 1;
  const uint64_t count = std::max<uint64_t>(keys.count, 1);
  const std::optional<Zipf> zipf =
      skew->uniform ? std::nullopt : std::optional<Zipf>(std::in_place, count, skew->exponent_thousandths);
  // Draws at even distances: each key comes as often as it does in a long run.
  constexpr uint64_t kDraws = 1 << 18;
  constexpr uint64_t kDistance = (uint64_t{1} << 63) / kDraws * 2;
  std::vector<uint32_t> records(parallelism);
  for (uint64_t i = 0; i < kDraws; ++i) {
    const uint64_t draw = i * kDistance + kDistance / 2;
    const uint64_t key = zipf ? zipf->rank(draw) : Random::scale(draw, count);
    ++records[engine::owner_of_group(engine::key_group(key, groups), groups, parallelism)];
  }
  return static_cast<double>(*std::ranges::max_element(records)) / kDraws;
}

/// The share of what comes to a chain that its busiest task gets.
double busiest_share(const Scenario& scenario, const engine::Plan& plan, uint32_t chain) {
  const uint32_t parallelism = plan.chains[chain].parallelism;
  const bool by_key = std::ranges::any_of(plan.edges, [chain](const engine::EdgePlan& edge) {
    return edge.to_chain == chain && edge.ship == engine::Ship::kHash;
  });
  return by_key && scenario.workload.file.empty()
             ? busiest_owner(scenario.workload.keys, engine::key_groups(scenario.job), parallelism)
             : 1.0 / parallelism;
}

}  // namespace

uint32_t utilisation_percent(const Scenario& scenario) {
  if (!engine::validate(scenario.job).empty()) return 0;
  const engine::Plan plan = engine::make_plan(scenario.job);
  const std::vector<uint64_t> rates = rates_of(scenario, plan);
  const engine::CostConfig& costs = scenario.engine.costs;
  double most = 0;
  for (size_t chain = 0; chain < plan.chains.size(); ++chain) {
    const auto operators = std::ranges::count_if(plan.chains[chain].vertices, [&](uint32_t vertex) {
      return scenario.job.vertices[vertex].kind == engine::VertexKind::kOperator;
    });
    // Each record is read from a buffer and, at most, written into one.
    const int64_t work = costs.per_record.ps * std::max<int64_t>(operators, 1) +
                         costs.per_byte_serialised.ps * 2 * sizeof(engine::Record);
    const auto per_hour = static_cast<unsigned __int128>(rates[chain]) * static_cast<uint64_t>(work);
    constexpr double kPicosecondsPerHourAndPercent = 3600e10;
    if (static_cast<double>(per_hour) < kPicosecondsPerHourAndPercent) continue;  // however its keys fall
    const double share = busiest_share(scenario, plan, static_cast<uint32_t>(chain));
    most = std::max(most, static_cast<double>(per_hour) * share / kPicosecondsPerHourAndPercent);
  }
  return static_cast<uint32_t>(std::min(most, 100'000.0));
}

}  // namespace wavetank::scenarios
