// Gaps between commits, from what the console has read.
#include "tuning/output_gap.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

#include "systems/pipeline/spec.h"

namespace wavetank::tuning {
namespace {

/// When results became readable, by output topic; each ascending.
std::map<uint32_t, std::vector<Time>> commit_times(const Trial& trial) {
  std::map<uint32_t, std::vector<Time>> times;
  for (const auto& [id, partition] : trial.deployment().tail.partitions)
    for (const pipeline::ReadRun& read : partition.runs)
      if (read.run.lane == engine::Lane::kResults && read.run.count > 0) times[id.topic].push_back(read.readable);
  for (auto& [topic, commits] : times) std::ranges::sort(commits);
  return times;
}

Duration longest_between(const std::vector<Time>& times, Time from) {
  Duration longest;
  for (size_t i = 1; i < times.size(); ++i)
    if (times[i] > from) longest = std::max(longest, times[i] - times[i - 1]);
  return longest;
}

/// "readings/3": the first partition that receives no records; "" if there is none.
std::string silent_partition(const pipeline::Deployment& deployment) {
  for (const pipeline::SourceInput& input : deployment.inputs.sources) {
    const uint32_t partitions = input.workload.partitions();
    const uint32_t silent = pipeline::workload_of(*deployment.scenario, input.source).silent.partitions;
    if (silent > 0) return fmt::format("{}/{}", input.source, partitions - std::min(silent, partitions));
  }
  return {};
}

}  // namespace

Duration longest_output_gap(const Trial& trial, Time from) {
  std::vector<Time> completions;
  for (const CheckpointSeen& checkpoint : trial.checkpoints())
    if (checkpoint.completed != Time::never()) completions.push_back(checkpoint.completed);
  // Output is committed by checkpoints, also where the trial began too late to see the previous results.
  Duration longest = longest_between(completions, from);
  const scenarios::Scenario& scenario = *trial.deployment().scenario;
  if (has_long_window(scenario)) longest += longest_window(scenario);
  for (const auto& [topic, commits] : commit_times(trial)) longest = std::max(longest, longest_between(commits, from));
  return longest;
}

std::string stall_reason(const Trial& trial) {
  const pipeline::Deployment& deployment = trial.deployment();
  const std::map<uint32_t, std::vector<Time>> commits = commit_times(trial);
  const auto without_results = std::ranges::find_if(deployment.plan.topics, [&](const engine::TopicPlan& topic) {
    return !topic.input && !commits.contains(topic.topic);
  });
  if (without_results == deployment.plan.topics.end()) return {};
  const std::string silent = silent_partition(deployment);
  if (!silent.empty() && longest_window(*deployment.scenario) > 0_s)
    return fmt::format(
        "sink {} commits no result while partition {} is silent (workload.silent), because that partition holds back "
        "the watermark",
        without_results->vertex, silent);
  if (!commits.empty()) return {};
  return fmt::format("no result was committed in {} of simulated time; check the job's filters and the input rate",
                     for_people(trial.now() - Time{}));
}

}  // namespace wavetank::tuning
