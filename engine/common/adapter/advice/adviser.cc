// The load in words, the behaviour that was not measured, the assumptions of a restart, and real keys in advice.
#include "engine/common/adapter/advice/adviser.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "base/ranges.h"
#include "engine/common/adapter/advice/assumptions.h"
#include "engine/common/adapter/advice/production_defaults.h"
#include "engine/common/adapter/advice/remedy_list.h"
#include "engine/common/adapter/advice/setting_effects.h"
#include "engine/common/adapter/advice/settings.h"
#include "engine/common/adapter/advice/stream_remedies.h"
#include "engine/common/adapter/scale/busy.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/adapter/spec/system.h"
#include "engine/common/adapter/spec/traits.h"
#include "harness/reader/defaults.h"
#include "harness/reader/without_effect.h"
#include "harness/scenario.h"

namespace wavetank::adapter {
namespace {

bool runs_stream_job(const harness::Scenario& scenario) {
  return dynamic_cast<const adapter::PipelineSystem*>(scenario.system.get()) != nullptr;
}

void add_distinct(std::vector<std::string>& texts, std::string text) {
  if (ranges::count(texts, text) == 0) texts.push_back(std::move(text));
}

std::string rate_words(uint64_t per_hour, std::string_view unit) {
  const bool slow = per_hour % 3600 != 0 && per_hour < 36'000;
  return fmt::format("{} {}/{}", fmt::group_digits(slow ? per_hour : (per_hour + 1800) / 3600), unit, slow ? "h" : "s");
}

std::string input_words(const ScenarioSettings& settings) {
  const harness::Scenario& scenario = settings.scenario();
  if (!runs_stream_job(scenario))
    return rate_words(settings.get<Rate>("workload.rate").per_hour, traits_of(scenario).load_unit);
  uint64_t per_hour = 0;
  for (const engine::VertexSpec& vertex : adapter::job_of(scenario).sources()) {
    const adapter::WorkloadSpec& workload = adapter::workload_of(scenario, vertex.name);
    if (!workload.file.empty()) return "recorded input";
    per_hour += workload.rate.per_hour;
  }
  return rate_words(per_hour, "records");
}

std::string real_role(const Model& model, const std::string& role) {
  for (const auto& [ours, real] : model.role_names)
    if (role == ours) return std::string(real);
  return role;
}

std::string unmeasured_fault(const std::string& kind, const std::string& role) {
  if (kind == "kill") return role + " crashes";
  if (kind == "power_off") return fmt::format("silent {} failures", role);
  if (kind == "stop") return role + " shutdowns";
  if (kind == "pause") return role + " freezes";
  return fmt::format("the fault `{}`", kind);
}

std::vector<std::string> unmeasured_in(const ScenarioSettings& settings) {
  const harness::Scenario& scenario = settings.scenario();
  const Model& model = settings.model();
  if (!model.is_product) return {};
  const std::vector<Fidelity>& rows = traits_of(scenario).fidelity;
  const auto row = ranges::find(rows, model.name, &Fidelity::model);
  if (row == rows.end() || row->measured.empty()) return {"the whole model"};
  if (!model.never_measured.empty()) return {std::string(model.never_measured)};
  const std::string_view measured = model.measured.empty() ? row->measured : model.measured;
  std::vector<std::string> unmeasured;
  for (const faults::Fault& fault : scenario.faults.faults) {
    const std::vector<std::string> roles = affected_roles(scenario, fault);
    const std::string role = roles.size() == 1 ? roles.front() : "node";
    if (measured.find(fmt::format("{}:{}", fault.kind, role)) == std::string_view::npos)
      add_distinct(unmeasured, unmeasured_fault(fault.kind, real_role(model, role)));
  }
  unmeasured.insert(unmeasured.end(), model.unmeasured.begin(), model.unmeasured.end());
  return unmeasured;
}

void add_hazards(const harness::Scenario& scenario, harness::Subject& subject) {
  if (traits_of(scenario).hazards == nullptr) return;
  for (harness::Hazard& hazard : traits_of(scenario).hazards(scenario)) {
    if (ranges::count(scenario.ruled_out, hazard.name) != 0) continue;
    hazard.accepted = ranges::count(scenario.expect.accept, hazard.name) != 0;
    if (!hazard.accepted && !hazard.only_listed) subject.hazards.push_back(hazard.text);
    subject.named_hazards.push_back(std::move(hazard));
  }
}

/// A guess is no statement, although a file has it.
bool is_stated_for_certain(const harness::Scenario& scenario, const std::string& key) {
  return ranges::count(scenario.stated, key) != 0 && !is_guessed_key(scenario, key);
}

/// As Adviser::restart_assumptions(), for a scenario with a stream job.
/// The ranges are judgements, not measurements. The manual lists them.
std::vector<harness::RestartAssumption> restart_assumptions_of(const harness::Scenario& scenario) {
  using Phase = harness::RestartAssumption::Phase;
  using Unit = harness::RestartAssumption::Unit;
  const ScenarioSettings settings(scenario);
  const engine::EngineConfig& config = adapter::engine_of(scenario);
  std::vector<harness::RestartAssumption> all;
  const auto add = [&](std::string key, Phase phase, Unit unit, std::pair<const char*, const char*> range) {
    std::string value = key == "job.busy" ? format_option(adapter::job_of(scenario).busy) : settings.text(key);
    if (value.empty() || (unit != Unit::kTime && value == "0%") || !harness::why_ignored(scenario, key).empty()) return;
    const bool stated = is_stated_for_certain(scenario, key);
    all.push_back({std::move(key), phase, unit, std::move(value), range.first, range.second, stated});
  };
  const std::string process(traits_of(scenario).stream.startup_key);
  const auto has_own_length = [](const faults::Fault& fault) { return fault.lasting.has_value(); };
  if (config.kubernetes.used() && ranges::none_of(scenario.faults.faults, has_own_length)) {
    add("engine.kubernetes.pod_start", Phase::kWaitForWorker, Unit::kTime, {"2s", "10min"});
    add(process, Phase::kWaitForWorker, Unit::kTime, {"3s", "2min"});
  } else {
    // A fault with its own length ignores the start of a pod. The start of a process applies to every fault, so it
    // then stands for the whole wait, and the scenario's own faults become as slow as the observed one.
    add(process, Phase::kWaitForWorker, Unit::kTime, {"3s", "10min"});
    add(config.kubernetes.used() ? "engine.kubernetes.pod_start" : "failures.restart_after", Phase::kWaitForWorker,
        Unit::kTime, {"2s", "10min"});
  }
  // Observed checkpoints say how fast the store is.
  if (!config.checkpoint.observed.given())
    add("cluster.object_store.per_client", Phase::kRestore, Unit::kBandwidth, {"10MB/s", "1000MB/s"});
  add("engine.startup.first_tasks", Phase::kRestore, Unit::kTime, {"1s", "3min"});
  add("engine.startup.tasks", Phase::kRestore, Unit::kTime, {"100ms", "3min"});
  add("job.busy", Phase::kCatchUp, Unit::kLoad, {"5%", "90%"});
  return all;
}

class BuiltInAdviser final : public harness::Adviser {
 public:
  explicit BuiltInAdviser(std::span<const std::string_view> keys) : common_keys_(keys) {}

  void describe(const harness::Scenario& scenario, harness::Subject& subject) const override {
    const ScenarioSettings settings(scenario);
    subject.system = settings.model().title;
    subject.unmeasured = unmeasured_in(settings);
    add_hazards(scenario, subject);
    subject.of_records = runs_stream_job(scenario);
    if (!subject.of_records && traits_of(scenario).load_unit.empty()) return;
    const auto workers = ranges::count(scenario.system->roster().nodes, "worker", &NodePlace::role);
    // The recovery report is read by people who know only the real system.
    const std::string worker = scenario.usual_failure ? real_role(settings.model(), "worker") : "worker";
    subject.load = fmt::format("{} on {} {}{}", input_words(settings), workers, worker, workers == 1 ? "" : "s");
    if (scenario.assume == harness::kIdle) subject.load += ", with `assume: idle`";
  }

  void advise(const harness::Scenario& scenario, harness::RunResult& run) const override {
    const ScenarioSettings settings(scenario);
    RemedyList list(settings, run);
    if (const auto add = traits_of(scenario).add_remedies) add(list);
    if (runs_stream_job(scenario)) propose_more_capacity(list);
    run.time_spent = list.time_spent();
    run.remedies = list.ranked();
  }

  void add_setting(const harness::Scenario& scenario, const std::string& key, const std::string& value,
                   harness::Remedy& remedy) const override {
    ScenarioSettings(scenario).set(remedy, key, value);
  }

  std::vector<harness::RestartAssumption> restart_assumptions(const harness::Scenario& scenario) const override {
    return runs_stream_job(scenario) ? restart_assumptions_of(scenario) : std::vector<harness::RestartAssumption>();
  }

  harness::OperatingFacts operation(const harness::Scenario& scenario) const override {
    const ScenarioSettings settings(scenario);
    const Model& model = settings.model();
    return {model.redeployed,
            runs_stream_job(scenario) ? settings.get<uint32_t>("cluster.replicas") : 0,
            {model.role_names.begin(), model.role_names.end()}};
  }

  std::vector<std::string> prepare_redeploy(harness::Scenario& scenario) const override {
    std::vector<std::string> changed = ScenarioSettings(scenario).model().redeploy_settings;
    std::erase_if(changed, [&](const std::string& setting) { return !change_setting(scenario, setting); });
    return changed;
  }

  std::string hint_for_name(const SystemKind& kind, std::string_view name) const override {
    for (const auto& [other, hint] : traits_of(kind).stands_in_for)
      if (other == name) return std::string(hint);
    return {};
  }

  std::string real_keys(const harness::Scenario& scenario, const std::string& advice) const override {
    constexpr std::string_view kKeyCharacters = "abcdefghijklmnopqrstuvwxyz0123456789_.";
    const ScenarioSettings settings(scenario);
    std::vector<std::string> names;
    for (size_t begin = 0, end = 0; begin < advice.size(); begin = end + 1) {
      end = std::min(advice.find_first_not_of(kKeyCharacters, begin), advice.size());
      std::string key = advice.substr(begin, end - begin);
      if (key.ends_with('.')) key.pop_back();
      if (key.find('.') == std::string::npos) continue;
      if (const std::string real = settings.real_name(key);
          !real.empty() && advice.find(" " + real) == std::string::npos)
        add_distinct(names, fmt::format("{} is `{}`", key, real));
    }
    return names.empty() ? "" : fmt::format("In {}, {}.", settings.model().title, fmt::join(names, ", and "));
  }

  std::span<const std::string_view> common_keys() const override { return common_keys_; }

  std::vector<harness::GatedSetting> gated_settings(const harness::Scenario& scenario) const override {
    return gated_settings_of(scenario);
  }
  std::vector<std::string> same_work(const harness::Scenario& baseline, const harness::Scenario& now) const override {
    return overrides_for_same_work(baseline, now);
  }
  std::vector<harness::Hazard> deploy_hazards(const harness::Scenario& baseline,
                                              const harness::Scenario& now) const override {
    const auto hazards_of = traits_of(now).deploy_hazards;
    return hazards_of != nullptr ? hazards_of(baseline, now) : std::vector<harness::Hazard>();
  }
  std::optional<Duration> worst_effect(const harness::Scenario& scenario, const harness::RunResult& run,
                                       const std::string& unresolved) const override {
    constexpr Duration kUnbounded = Details::TimingCaveat::kUnbounded;
    if (!may_have_reached(scenario, run, unresolved)) return std::nullopt;
    const SettingEffects* const effects = traits_of(scenario).setting_effects;
    if (effects == nullptr || effects->bound == nullptr) return kUnbounded;
    const std::string name = unresolved.substr(0, unresolved.find(' '));
    return effects->bound(name, {ScenarioSettings(scenario), run, unresolved_value(unresolved)}).value_or(kUnbounded);
  }

  std::vector<std::string> production_defaults(const harness::Scenario& scenario,
                                               const harness::Node& root) const override {
    return adapter::production_defaults(scenario, root);
  }
  std::string own_value(const harness::Scenario& scenario, std::string_view key) const override {
    return adapter::own_value(scenario, key);
  }

  std::vector<std::string_view> assumed_keys(const SystemKind& kind) const override {
    std::vector<std::string_view> keys;
    std::ranges::transform(assumed_keys_of(kind), std::back_inserter(keys), &AssumedKey::key);
    return keys;
  }
  std::vector<harness::Assumption> assumptions(const harness::Scenario& scenario, const harness::ScenarioResult& result,
                                               std::span<const harness::RunResult* const> runs) const override {
    return assumptions_of(scenario, result, runs);
  }
  std::optional<double> cpu_load(const harness::Scenario& scenario) const override {
    return runs_stream_job(scenario) ? adapter::cpu_load_of(scenario) : std::nullopt;
  }
  std::vector<std::string> set_cpu_load(harness::Scenario& scenario, uint32_t percent) const override {
    return adapter::set_cpu_load(scenario, percent);
  }

 private:
  std::span<const std::string_view> common_keys_;
};

}  // namespace

std::unique_ptr<harness::Adviser> make_built_in_adviser(std::span<const std::string_view> common_keys) {
  return std::make_unique<BuiltInAdviser>(common_keys);
}

}  // namespace wavetank::adapter
