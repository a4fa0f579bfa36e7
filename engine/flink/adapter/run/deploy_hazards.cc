// The failures that replacing a running Flink job with an edited one proves.
// A simulation starts without stored state, so no run shows these.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/ranges.h"
#include "base/text.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/flink/adapter/run/hazards.h"
#include "engine/flink/adapter/run/listed_hazards.h"
#include "faults/deploy.h"

namespace wavetank::flink {
namespace {

using harness::Hazard;
using harness::LinkedKey;
using harness::Scenario;

/// Null unless the linked files have one of the space-separated `names`, outside any other kind of resource.
const LinkedKey* linked_key_among(std::string_view names, const Scenario& scenario) {
  const auto found = ranges::find_if(scenario.linked_keys, [&](const LinkedKey& key) {
    return is_among(key.name, names) && (!key.name.starts_with("metadata.") || key.scope == "FlinkDeployment");
  });
  return found == scenario.linked_keys.end() ? nullptr : &*found;
}

class DeployHazards {
 public:
  DeployHazards(const Scenario& before, const Scenario& now) : before_(before), now_(now) {}

  std::vector<Hazard> all() && {
    const engine::KubernetesConfig& earlier = adapter::engine_of(before_).kubernetes;
    const engine::KubernetesConfig& kubernetes = adapter::engine_of(now_).kubernetes;
    if (earlier.used() && kubernetes.used() && earlier.mode != kubernetes.mode)
      add("spec.mode", {"engine.kubernetes.mode", {kubernetes.mode}},
          "The operator refuses to switch a deployment between native and standalone mode.",
          "Create a new deployment from a savepoint.");
    if (kubernetes.upgrade_mode == faults::kStatelessUpgrade) return std::move(hazards_);
    check_key_groups();
    if (kubernetes.used() && kubernetes.upgrade_mode != "savepoint") check_high_availability();
    if (!has_keyed_state(now_)) return std::move(hazards_);
    check_name();
    if (kubernetes.used() && kubernetes.upgrade_mode != "savepoint") check_backend();
    return std::move(hazards_);
  }

 private:
  /// `names` are those of the edited key in the linked files, and `own` is the scenario's setting.
  void add(std::string_view names, const Setting& own, std::string text, std::string remedy) {
    const LinkedKey* const linked = linked_key_among(names, now_);
    Hazard hazard{.name = linked != nullptr ? linked->name + "=" + linked->value : own.key + "=" + own.values.front(),
                  .text = std::move(text),
                  .remedy = std::move(remedy),
                  .only_listed = true,
                  .keys = words_of(fmt::format("{} {}", own.key, names))};
    hazard.accepted = ranges::count(now_.expect.accept, hazard.name) != 0;
    hazards_.push_back(std::move(hazard));
  }

  /// Without a maximum parallelism of its own, a job takes that of its state.
  void check_key_groups() {
    const engine::JobSpec& job = adapter::job_of(now_);
    const uint32_t stored = engine::key_groups(adapter::job_of(before_));
    const uint32_t widest = std::ranges::max(job.vertices, {}, &engine::VertexSpec::parallelism).parallelism;
    const std::string remedy = "Keep the maximum parallelism, or rewrite the state with the State Processor API.";
    if (job.max_parallelism != 0 && job.max_parallelism != stored)
      add("pipeline.max-parallelism", {"job.max_parallelism", {std::to_string(job.max_parallelism)}},
          fmt::format("Flink cannot restore state with a maximum parallelism of {} into a job with {}.", stored,
                      job.max_parallelism),
          remedy);
    else if (widest > stored)
      add("spec.taskManager.replicas spec.job.parallelism parallelism.default",
          {"job.*.parallelism", {std::to_string(widest)}},
          fmt::format("Flink cannot restore state with a maximum parallelism of {} at a parallelism of {}.", stored,
                      widest),
          remedy);
  }

  void check_name() {
    const auto value_in = [](const Scenario& side, std::string_view name) {
      const LinkedKey* const key = linked_key_among(name, side);
      return key != nullptr ? key->value : "";
    };
    constexpr std::string_view kSavepoint = "spec.job.initialSavepointPath";
    if (value_in(before_, kSavepoint) != value_in(now_, kSavepoint)) return;
    for (const char* name : {"metadata.name", "metadata.namespace"})
      if (const std::string old = value_in(before_, name), current = value_in(now_, name);
          !old.empty() && !current.empty() && old != current)
        add(name, {name, {current}},
            "Under another name or namespace, the FlinkDeployment starts without the job's state.",
            "Take a savepoint, and set job.initialSavepointPath.");
  }

  /// The operator looks for the last checkpoint in the new service, after it has deleted the old cluster.
  void check_high_availability() {
    for (const Scenario* side : {&before_, &now_})
      if (adapter::pipeline_of(*side).flink_high_availability != "enabled") return;
    const std::string& old = adapter::engine_of(before_).failover.service;
    const std::string& service = adapter::engine_of(now_).failover.service;
    const LinkedKey* const cancels =
        linked_key_among("kubernetes.operator.job.upgrade.last-state.job-cancel.enabled", now_);
    if (old == service || (cancels != nullptr && lower_case(cancels->value) == "true")) return;
    add("high-availability.type high-availability", {"engine.failover.service", {service}},
        fmt::format("The job does not start, because `{}` has the metadata of its last checkpoint, and `{}` has none.",
                    old, service),
        "Deploy this change with `upgradeMode: savepoint`.");
  }

  /// The backend `default` can be replaced by the job's code, so its change stays untested.
  void check_backend() {
    constexpr std::string_view kNamed = "rocksdb forst hashmap";
    const std::string& old = adapter::pipeline_of(before_).flink_state_backend;
    const std::string& backend = adapter::pipeline_of(now_).flink_state_backend;
    // A change between RocksDB and ForSt stays untested.
    if (old == backend || !is_among(old, kNamed) || !is_among(backend, kNamed) ||
        (old != "hashmap" && backend != "hashmap"))
      return;
    add("state.backend.type state.backend", {"flink_state_backend", {backend}},
        fmt::format("The backend `{}` cannot restore the last checkpoint of `{}`.", backend, old),
        "Deploy this change with `upgradeMode: savepoint`.");
  }

  const Scenario& before_;
  const Scenario& now_;
  std::vector<Hazard> hazards_;
};

}  // namespace

std::vector<Hazard> flink_deploy_hazards(const Scenario& before, const Scenario& now) {
  if (!adapter::engine_of(before).models_flink() || !adapter::engine_of(now).models_flink()) return {};
  return DeployHazards(before, now).all();
}

}  // namespace wavetank::flink
