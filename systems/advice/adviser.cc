// The load in words, the behaviour that was not measured, and real keys in advice.
#include "systems/advice/adviser.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "systems/advice/remedies.h"
#include "systems/fidelity.h"
#include "systems/pipeline/system.h"

namespace wavetank::systems {
namespace {

bool runs_stream_job(const scenarios::Scenario& scenario) {
  return dynamic_cast<const pipeline::PipelineSystem*>(scenario.system.get()) != nullptr;
}

void add_distinct(std::vector<std::string>& texts, std::string text) {
  if (std::ranges::count(texts, text) == 0) texts.push_back(std::move(text));
}

std::string rate_words(uint64_t per_hour, std::string_view unit) {
  const bool slow = per_hour % 3600 != 0 && per_hour < 36'000;
  return fmt::format("{} {}/{}", fmt::group_digits(slow ? per_hour : (per_hour + 1800) / 3600), unit, slow ? "h" : "s");
}

std::string input_words(const ScenarioSettings& settings) {
  const scenarios::Scenario& scenario = settings.scenario();
  if (!runs_stream_job(scenario)) return rate_words(settings.get<Rate>("workload.rate").per_hour, "tasks");
  uint64_t per_hour = 0;
  for (const engine::VertexSpec& vertex : pipeline::job_of(scenario).vertices) {
    if (vertex.kind != engine::VertexKind::kSource) continue;
    const pipeline::WorkloadSpec& workload = pipeline::workload_of(scenario, vertex.name);
    if (!workload.file.empty()) return "recorded input";
    per_hour += workload.rate.per_hour;
  }
  return rate_words(per_hour, "records");
}

std::string unmeasured_fault(const ScenarioSettings& settings, const std::string& kind, std::string role) {
  if (settings.system() == "spark" && role == "worker") role = "executor";
  if (role == "coordinator") role = settings.is_flink() ? "JobManager" : settings.system() == "spark" ? "driver" : role;
  if (kind == "kill") return role + " crashes";
  if (kind == "power_off") return fmt::format("silent {} failures", role);
  if (kind == "stop") return role + " shutdowns";
  if (kind == "pause") return role + " freezes";
  return fmt::format("the fault `{}`", kind);
}

std::vector<std::string> unmeasured_in(const ScenarioSettings& settings) {
  const scenarios::Scenario& scenario = settings.scenario();
  const std::string model = settings.is_flink() ? settings.text("engine.profile") : std::string(settings.system());
  if (model == "barrier" || model == "active-replicas") return {};  // they stand for no real system
  const std::span<const Fidelity> table = fidelity_table();
  std::string_view measured = std::ranges::find(table, model, &Fidelity::model)->measured;
  if (measured.empty()) return {"the whole model"};
  const std::string transport = settings.text("celery.broker.transport");
  if (transport == "sqs") return {"SQS"};
  if (transport == "redis") measured = "kill:worker";
  std::vector<std::string> unmeasured;
  for (const faults::Fault& fault : scenario.faults.faults) {
    const std::vector<std::string> roles = victim_roles(scenario, fault);
    const std::string role = roles.size() == 1 ? roles.front() : "node";
    if (measured.find(fmt::format("{}:{}", fault.kind, role)) == std::string_view::npos)
      add_distinct(unmeasured, unmeasured_fault(settings, fault.kind, role));
  }
  if (settings.text("celery.broker.queue") == "quorum") unmeasured.emplace_back("quorum queues");
  if (model == "storm") unmeasured.emplace_back("the Kafka spout");
  if (!settings.is_flink()) return unmeasured;
  if (settings.text("engine.protocol") == "unaligned") unmeasured.emplace_back("unaligned checkpoints");
  if (settings.get<bool>("engine.local_recovery")) unmeasured.emplace_back("local recovery");
  if (!pipeline::pipeline_of(scenario).rescale.empty() || settings.text("engine.scheduler.mode") != "default")
    unmeasured.emplace_back("rescaling");
  return unmeasured;
}

class BuiltInAdviser final : public scenarios::Adviser {
 public:
  void describe(const scenarios::Scenario& scenario, scenarios::Subject& subject) const override {
    const ScenarioSettings settings(scenario);
    subject.system = settings.title();
    subject.unmeasured = unmeasured_in(settings);
    if (!runs_stream_job(scenario) && settings.system() != "celery") return;
    const auto workers = std::ranges::count(scenario.system->roster().nodes, "worker", &NodePlace::role);
    subject.load = fmt::format("{} on {} worker{}", input_words(settings), workers, workers == 1 ? "" : "s");
  }

  std::vector<scenarios::Remedy> remedies(const scenarios::Scenario& scenario,
                                          const scenarios::RunResult& run) const override {
    const ScenarioSettings settings(scenario);
    if (runs_stream_job(scenario)) return stream_remedies(settings, run);
    return settings.system() == "celery" ? task_remedies(settings, run) : std::vector<scenarios::Remedy>();
  }

  std::string real_keys(const scenarios::Scenario& scenario, const std::string& advice) const override {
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
    return names.empty() ? "" : fmt::format("In {}, {}.", settings.title(), fmt::join(names, ", and "));
  }
};

}  // namespace

const scenarios::Adviser& built_in_adviser() {
  static const BuiltInAdviser kAdviser;
  return kAdviser;
}

}  // namespace wavetank::systems
