// Advice on what makes a run prove nothing: faults that come too late or never, and too little time to converge.
#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "engine/channel/messages.h"
#include "engine/events/events.h"
#include "engine/job/plan.h"
#include "scenarios/text/document.h"
#include "scenarios/text/extends.h"
#include "scenarios/text/lints.h"

namespace wavetank::scenarios {
namespace {

/// When the last record arrives; nothing where a file says that.
std::optional<Duration> input_ends(const Scenario& scenario) {
  Duration end;
  for (const engine::VertexSpec& vertex : scenario.job.vertices) {
    if (vertex.kind != engine::VertexKind::kSource) continue;
    const WorkloadSpec& workload = workload_of(scenario, vertex.name);
    if (!workload.file.empty()) return std::nullopt;
    end = std::max(end, workload.duration);
  }
  return end;
}

/// It names frames or their acknowledgements, and not the bundles that they may travel in.
bool misses_bundles(const faults::Fault& fault) {
  const auto type = std::ranges::find(fault.arguments, "type", &Setting::key);
  if (type == fault.arguments.end()) return false;
  const auto names = [&](std::string_view name) { return std::ranges::count(type->values, name) > 0; };
  return (names(engine::Frame::kName) || names(engine::FrameAck::kName)) && !names(engine::Bundle::kName);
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

}  // namespace

std::vector<Problem> fault_lints(const Scenario& scenario) {
  const std::optional<Duration> end = input_ends(scenario);
  const Document document = parse_document(scenario.path, scenario.text);
  const Node* const list = document.root.find("faults");
  std::vector<Problem> advice;
  // The first one may begin at once, the second one does not.
  const Duration between = std::max(scenario.engine.checkpoint.interval, scenario.engine.checkpoint.min_pause);
  if (2 * between >= scenario.expect.converge_within)
    advice.push_back(
        document.problem(0, 0,
                         fmt::format("advice: two checkpoints must complete within expect.converge_within ({}) after "
                                     "the last fault, but checkpoints are {} apart, so {} converge",
                                     to_string(scenario.expect.converge_within), to_string(between),
                                     between >= scenario.expect.converge_within ? "no run can" : "not every run will"),
                         fmt::format("raise expect.converge_within above {}", to_string(2 * between))));
  for (size_t i = 0; i < scenario.faults.faults.size(); ++i) {
    const faults::Fault& fault = scenario.faults.faults[i];
    // Faults that --set has put there stand nowhere in the file.
    const Node* const item = list != nullptr && i < list->items.size() ? &list->items[i] : nullptr;
    const auto advise = [&](std::string message, std::string hint) {
      advice.push_back(document.problem(item != nullptr ? item->line : 0, item != nullptr ? item->column : 0,
                                        "advice: " + std::move(message), std::move(hint)));
    };
    if (misses_bundles(fault) && most_channels(scenario.job) >= scenario.engine.channel.shared_from)
      advise(fmt::format("fault {} affects only retransmissions, because tasks with {} or more channels send their "
                         "frames and acknowledgements in bundles",
                         fault.id, scenario.engine.channel.shared_from),
             "add channel.bundle to the fault's type, or raise engine.channel.shared_from");
    if (fault.permanent && fault.lasting)
      advise(fmt::format("fault {} is marked permanent but ends after {}", fault.id, to_string(*fault.lasting)),
             "remove either `permanent` or the duration");
    // By then a checkpoint holds all that came.
    const bool late = end && fault.trigger.kind == faults::Trigger::Kind::kTime &&
                      fault.trigger.at >= *end + scenario.engine.checkpoint.interval;
    if (late)
      advise(
          fmt::format("fault {} starts at {}, but the input ends at {}, so the job is idle and has nothing to recover",
                      fault.id, to_string(fault.trigger.at), to_string(*end)),
          fmt::format("start the fault before {}, or raise workload.duration above {}", to_string(*end),
                      to_string(fault.trigger.at)));
  }
  for (Problem& problem : advice) point_to_source(problem, scenario.path);
  return advice;
}

}  // namespace wavetank::scenarios
