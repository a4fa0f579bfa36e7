// Advice on what makes a run prove nothing: faults that come too late or never, and too little time to converge.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "base/ranges.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/job/plan.h"
#include "engine/flink/adapter/reader/lints.h"
#include "engine/flink/model/channel/messages.h"
#include "harness/reader/review.h"

namespace wavetank::flink {
namespace {

/// When the last record arrives; nothing where a file says that.
std::optional<Duration> input_ends(const harness::Scenario& scenario) {
  Duration end;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).sources()) {
    const adapter::WorkloadSpec& workload = adapter::workload_of(scenario, vertex.name);
    if (!workload.file.empty()) return std::nullopt;
    end = std::max(end, workload.duration);
  }
  return end;
}

/// It names frames or their acknowledgements, and not the bundles that they may travel in.
bool misses_bundles(const faults::Fault& fault) {
  const auto type = ranges::find(fault.arguments, "type", &Setting::key);
  if (type == fault.arguments.end()) return false;
  const auto names = [&](std::string_view name) { return ranges::count(type->values, name) > 0; };
  return (names(engine::flink::Frame::kName) || names(engine::flink::FrameAck::kName)) &&
         !names(engine::flink::Bundle::kName);
}

/// The most channels that a task has in one direction.
uint32_t most_channels(const engine::JobSpec& job) {
  const engine::Plan plan = engine::make_plan(job);
  std::vector<uint32_t> out(plan.tasks.size() + 1);
  std::vector<uint32_t> in(out.size());
  uint32_t most = 0;
  for (const engine::ChannelPlan& channel : plan.channels)
    most = std::max({most, ++out[channel.from_task], ++in[channel.to_task]});
  return most;
}

bool names_one_coordinator(const faults::Fault& fault) {
  const auto nodes = ranges::find(fault.arguments, "nodes", &Setting::key);
  if (nodes == fault.arguments.end() || nodes->values.size() != 1) return false;
  const std::string& name = nodes->values.front();
  return (name.starts_with("coordinator-") || name.starts_with("jobmanager-")) &&
         name.find_first_of("*,") == std::string::npos;
}

}  // namespace

std::vector<harness::Problem> fault_lints(const harness::Scenario& scenario) {
  const std::optional<Duration> end = input_ends(scenario);
  harness::AdviceList advice(scenario);
  // The first one may begin at once, the second one does not.
  const Duration between =
      std::max(adapter::engine_of(scenario).checkpoint.interval, adapter::engine_of(scenario).checkpoint.min_pause);
  if (2 * between >= scenario.expect.converge_within)
    advice.at(0, 0,
              fmt::format("two checkpoints must complete within expect.converge_within ({}) after "
                          "the last fault, but checkpoints are {} apart, so {} converge",
                          to_string(scenario.expect.converge_within), to_string(between),
                          between >= scenario.expect.converge_within ? "no run can" : "not every run will"),
              fmt::format("raise expect.converge_within above {}", to_string(2 * between)));
  for (size_t i = 0; i < scenario.faults.faults.size(); ++i) {
    const faults::Fault& fault = scenario.faults.faults[i];
    if (misses_bundles(fault) &&
        most_channels(adapter::job_of(scenario)) >= adapter::engine_of(scenario).channel.shared_from)
      advice.at_fault(
          i,
          fmt::format("fault {} affects only retransmissions, because tasks with {} or more channels send their "
                      "frames and acknowledgements in bundles",
                      fault.id, adapter::engine_of(scenario).channel.shared_from),
          "add channel.bundle to the fault's type, or raise engine.channel.shared_from");
    if (adapter::engine_of(scenario).models_flink() && adapter::machines_of(scenario).coordinators > 1 &&
        names_one_coordinator(fault))
      advice.at_fault(i, fmt::format("fault {} may hit a standby coordinator, and then nothing fails over", fault.id),
                      "to test a failover, select `leader-of(coordinators)`");
    advice.check_fault(i);
    // By then a checkpoint holds all that came.
    const bool late = end && fault.trigger.kind == faults::Trigger::Kind::kTime &&
                      fault.trigger.at >= *end + adapter::engine_of(scenario).checkpoint.interval;
    if (late)
      advice.at_fault(
          i,
          fmt::format("fault {} starts at {}, but the input ends at {}, so the job is idle and has nothing to recover",
                      fault.id, to_string(fault.trigger.at), to_string(*end)),
          fmt::format("start the fault before {}, or raise workload.duration above {}", to_string(*end),
                      to_string(fault.trigger.at)));
  }
  return std::move(advice.problems);
}

}  // namespace wavetank::flink
