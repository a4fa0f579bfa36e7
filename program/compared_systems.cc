// Setting one scenario up for each stream system.
#include "program/compared_systems.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

#include "env/trimmed.h"
#include "scenarios/text/review.h"
#include "systems/built_in.h"
#include "systems/pipeline/guarantee.h"
#include "systems/pipeline/system.h"
#include "systems/pipeline/workload/partitioning.h"

namespace wavetank::cli {
namespace {

struct SystemChoice {
  std::string_view name;
  std::string_view kind;
  std::string_view section;  ///< of its own settings
};

constexpr SystemChoice kSystemChoices[] = {
    {"flink", "barrier", "engine"},
    {"kafka-streams", "kafka-streams", "streams"},
    {"spark", "spark", "spark"},
    {"storm", "storm", "storm"},
    {"barrier", "barrier", "engine"},
    {"active-passive", "barrier", "engine"},
    {"active-replicas", "active-replicas", "replicas"},
};

/// The milestones that stand for the barrier engine's events, by prefix. Other systems declare theirs.
constexpr std::pair<std::string_view, std::string_view> kPortableMilestones[] = {
    {"checkpoint.completed", "saved"}, {"checkpoint.", "saving"},        {"barrier.", "saving"},
    {"snapshot.", "saving"},           {"sink.pre-committed", "saving"}, {"job.failing", "detected"},
    {"worker.lost", "detected"},       {"job.running", "serving"},       {"task.running", "serving"},
    {"task.restor", "restoring"},      {"task.deployed", "assigned"},    {"job.deploying", "assigned"},
    {"job.restarting", "detected"},    {"source.progress", "read"},
};

const SystemKind& kind_named(std::string_view name) {
  return *std::ranges::find(systems::built_in_systems(), name, &SystemKind::name);
}

ComparedSystem set_up(const SystemChoice& choice, const scenarios::Scenario& scenario,
                      const std::vector<std::string>& given) {
  ComparedSystem system{
      std::string(choice.name), std::string(choice.kind), {fmt::format("system={}", choice.kind)}, {}};
  std::vector<std::string> chosen;
  const engine::EngineConfig& engine = pipeline::engine_of(scenario);
  if (!pipeline::machines_of(scenario).replicates_as_kafka() || !is_given(scenario, given, "cluster.replication"))
    system.settings.emplace_back("cluster.replication=kafka");
  if (choice.name == "flink" && !engine.models_flink()) chosen.emplace_back("engine.profile=flink-2");
  if (choice.kind == "barrier" && choice.name != "flink") system.settings.emplace_back("engine.profile=wavetank");
  if (choice.name == "active-passive" && engine.standby_workers == 0) {
    const uint32_t workers = pipeline::machines_of(scenario).workers.count;
    chosen = {fmt::format("cluster.workers.count={}", 2 * workers), fmt::format("engine.standby_workers={}", workers)};
  } else if (choice.kind == "barrier" && choice.name != "active-passive" && engine.standby_workers != 0) {
    chosen.emplace_back("engine.standby_workers=0");
  }
  // The job's sinks are transactional, which in Kafka Streams is a setting of the application.
  if (choice.name == "kafka-streams" && !is_given(scenario, given, "streams.processing_guarantee") &&
      pipeline::claimed_guarantee(pipeline::job_of(scenario), true) == oracle::Guarantee::kExactlyOnce)
    chosen.emplace_back("streams.processing_guarantee=exactly_once_v2");
  // Otherwise the job starts with a backlog, of which its windows drop a part as late.
  if (choice.name == "kafka-streams" && !is_given(scenario, given, "kafka.initial_rebalance_delay"))
    chosen.emplace_back("kafka.initial_rebalance_delay=0s");
  system.settings.insert(system.settings.end(), chosen.begin(), chosen.end());
  system.notes.push_back(fmt::format("{}{}.",
                                     is_given(scenario, given, choice.section)
                                         ? fmt::format("Settings from `{}`", choice.section)
                                         : fmt::format("Default settings (no `{}` section)", choice.section),
                                     chosen.empty() ? "" : fmt::format(", with {}", fmt::join(chosen, " and "))));
  return system;
}

/// The settings that give all `systems` the same input topics, where their defaults differ.
std::vector<std::string> common_topic_settings(const std::vector<ComparedSystem>& systems,
                                               const scenarios::Scenario& scenario,
                                               const std::vector<std::string>& given) {
  std::vector<std::string> settings;
  if (pipeline::engine_of(scenario).retention.bounded() && !is_given(scenario, given, "engine.retention.waits_for_job"))
    settings.emplace_back("engine.retention.waits_for_job=false");
  if (!pipeline::partitions_by_key(scenario.system.kind().name) &&
      std::ranges::none_of(systems, pipeline::partitions_by_key, &ComparedSystem::kind))
    return settings;
  for (const std::string& source : pipeline::sources_partitioned_by_system(scenario))
    settings.push_back(fmt::format("job.sources.{}.partition_by=key", source));
  return settings;
}

std::string_view portable_milestone(const scenarios::Scenario& scenario, const std::string& name) {
  if (const EventType* const type = scenario.system.kind().vocabulary.find_event(name);
      type != nullptr && type->milestone)
    return milestone_names()[*type->milestone];
  for (const auto& [prefix, milestone] : kPortableMilestones)
    if (name.starts_with(prefix)) return milestone;
  return "committed";
}

bool understands(const ComparedSystem& system, const faults::Trigger& trigger) {
  const Vocabulary& vocabulary = kind_named(system.kind).vocabulary;
  if (!trigger.event.empty()) return vocabulary.find_event(trigger.event) != nullptr;
  return trigger.message.empty() || std::ranges::count(vocabulary.messages(), trigger.message, &MessageName::name) != 0;
}

}  // namespace

bool is_given(const scenarios::Scenario& scenario, const std::vector<std::string>& given, std::string_view key) {
  return scenarios::AdviceList(scenario).has_key(key) || std::ranges::any_of(given, [&](const std::string& setting) {
           return setting.starts_with(fmt::format("{}=", key)) || setting.starts_with(fmt::format("{}.", key));
         });
}

Result<std::vector<ComparedSystem>> compared_systems(const std::string& list, const scenarios::Scenario& scenario,
                                                     const std::vector<std::string>& given) {
  if (dynamic_cast<const pipeline::PipelineSystem*>(scenario.system.get()) == nullptr)
    return make_error(
        ErrorCode::kInvalid,
        fmt::format("the system {} runs no stream job; compare its settings with --vary", scenario.system.kind().name));
  std::vector<std::string> known;
  for (const SystemChoice& choice : kSystemChoices) known.emplace_back(choice.name);
  std::vector<std::string> names;
  std::istringstream items(list);
  for (std::string item; std::getline(items, item, ',');) names.emplace_back(trimmed(item));
  if (list == "all") names = known;
  std::vector<ComparedSystem> systems;
  for (const std::string& name : names) {
    const auto* const choice = std::ranges::find(kSystemChoices, name, &SystemChoice::name);
    if (choice == std::end(kSystemChoices))
      return make_error(ErrorCode::kInvalid, fmt::format("unknown stream system '{}'; give `all`, or some of {}", name,
                                                         fmt::join(known, ", ")));
    if (std::ranges::count(names, name) > 1) return make_error(ErrorCode::kInvalid, name + " is given twice");
    systems.push_back(set_up(*choice, scenario, given));
  }
  const std::vector<std::string> common = common_topic_settings(systems, scenario, given);
  for (ComparedSystem& system : systems) {
    system.settings.insert(system.settings.end(), common.begin(), common.end());
    if (!common.empty())
      system.notes.push_back(fmt::format("Same input for all systems: {}.", fmt::join(common, " and ")));
  }
  return systems;
}

std::vector<scenarios::Problem> unportable_faults(const scenarios::Scenario& scenario,
                                                  const std::vector<ComparedSystem>& systems) {
  scenarios::AdviceList list(scenario);
  for (size_t i = 0; i < scenario.faults.faults.size(); ++i) {
    const faults::Fault& fault = scenario.faults.faults[i];
    for (const faults::Trigger& trigger : {fault.trigger, fault.until.value_or(faults::Trigger{})}) {
      std::vector<std::string> lacking;
      for (const ComparedSystem& system : systems)
        if (!understands(system, trigger)) lacking.push_back(system.name);
      if (lacking.empty()) continue;
      list.at_fault(i, "",
                    fmt::format("wait for a milestone, which every system reports: {{milestone: {}, nth: {}}}",
                                portable_milestone(scenario, trigger.event + trigger.message), trigger.nth));
      list.problems.back().message = fmt::format("fault {} waits for `{}`, which does not occur in {}", fault.id,
                                                 trigger.event + trigger.message, fmt::join(lacking, ", "));
    }
  }
  return std::move(list.problems);
}

}  // namespace wavetank::cli
