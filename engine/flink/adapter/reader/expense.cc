// Counts what a world has to simulate: records, channels, buffers.
#include "engine/flink/adapter/reader/expense.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/model/job/plan.h"

namespace wavetank::flink {
namespace {

/// Simulated records a second for each task that are enough to see how a job behaves.
constexpr double kEnoughRecords = 25;
/// More than this is dear.
constexpr double kManyRecords = 500;
constexpr double kManyBuffers = 500;

uint32_t parallelism_of(const engine::Plan& plan) {
  uint32_t most = 1;
  for (const engine::ChainPlan& chain : plan.chains) most = std::max(most, chain.parallelism);
  return most;
}

}  // namespace

double offered_rate(const harness::Scenario& scenario) {
  double rate = 0;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).sources())
    rate += static_cast<double>(adapter::workload_of(scenario, vertex.name).rate.per_hour) / 3600;
  return rate / std::max<double>(adapter::engine_of(scenario).weight.record, 1);
}

std::vector<std::string> cheaper_ways(const harness::Scenario& scenario) {
  std::vector<std::string> ways;
  // `scale: auto` chooses the weight and the buffer timeout itself.
  if (adapter::pipeline_of(scenario).scale == "auto") return ways;
  const engine::Plan plan = engine::make_plan(adapter::job_of(scenario));
  const adapter::WorkersSpec& workers = adapter::machines_of(scenario).workers;
  const uint32_t parallelism = parallelism_of(plan);
  if (workers.slots > 1 && parallelism > workers.count) {
    const uint32_t each = (parallelism + workers.count - 1) / workers.count;
    const CpuTime cost{adapter::engine_of(scenario).costs.per_record.ps / each};
    ways.push_back(
        fmt::format("simulate the {} slots of a worker as one task: set cluster.workers.slots to 1, the parallelism of "
                    "sources and operators to {} instead of {}, and engine.costs.per_record to {}",
                    each, workers.count, parallelism, format_option(cost)));
  }
  const double rate = offered_rate(scenario);
  bool files = false;
  bool real_time = false;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).sources()) {
    const adapter::WorkloadSpec& workload = adapter::workload_of(scenario, vertex.name);
    files |= !workload.file.empty();
    real_time |= !workload.file.empty() && workload.pace == "time";
  }
  if (real_time)
    ways.emplace_back("set workload.pace to rate: the run simulates the whole time span of the event file");
  if (!files && rate > kManyRecords * parallelism) {
    const double heavier = adapter::engine_of(scenario).weight.record * rate / (kEnoughRecords * parallelism);
    ways.push_back(
        fmt::format("set engine.weight.record to {}: {:.0f} records per second are simulated, and {:.0f} are enough",
                    adapter::round_number_below(heavier), rate, kEnoughRecords * parallelism));
  }
  const Duration buffer_timeout = adapter::engine_of(scenario).channel.buffer_timeout;
  const size_t channels = plan.channels.size();
  if (buffer_timeout < 1_s && channels > kManyBuffers * static_cast<double>(buffer_timeout.ns) / 1e9)
    ways.push_back(fmt::format("set engine.channel.buffer_timeout to 1s: {} channels send a buffer every {}", channels,
                               format_option(buffer_timeout)));
  return ways;
}

}  // namespace wavetank::flink
