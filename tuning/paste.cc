// What a tuning found as lines to paste: nothing of what the scenario had said itself.
#include "tuning/paste.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cctype>
#include <map>

#include "base/escape.h"
#include "base/ranges.h"
#include "base/text.h"
#include "engine/common/adapter/advice/settings.h"
#include "engine/common/model/operators/log_sink.h"
#include "harness/reader/without_effect.h"
#include "tuning/measure/job.h"
#include "tuning/safety.h"

namespace wavetank::tuning {
namespace {

/// Numbers and quantities stay as they were typed.
std::string yaml_value(const std::string& value) {
  const auto plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '.' || c == '/' || c == '_'; };
  return ranges::all_of(value, plain) ? value : escape::yaml(value);
}

std::pair<std::string, std::string> key_and_value(const std::string& setting) {
  const size_t equals = setting.find('=');
  return {setting.substr(0, equals), setting.substr(equals + 1)};
}

/// The real system's lines for `choice` and for those of `further` that have one, then the comments on them.
std::vector<std::string> configuration_of(const adapter::ScenarioSettings& settings,
                                          const std::vector<std::string>& choice,
                                          const std::vector<std::string>& further) {
  harness::Remedy real;
  std::vector<std::string> comments;
  for (const std::string& setting : choice) {
    const auto [key, value] = key_and_value(setting);
    settings.set(real, key, value);
    if (settings.real_name(key).empty())
      comments.push_back(fmt::format("# {} is not set in the configuration.", setting));
  }
  for (const std::string& setting : further) {
    const auto [key, value] = key_and_value(setting);
    settings.set(real, key, value);
  }
  for (const auto& [key, caution] : adapter::traits_of(settings.scenario()).cautions)
    for (const std::string& setting : real.settings)
      if (setting.starts_with(key) && ranges::count(comments, caution) == 0) comments.emplace_back(caution);
  std::vector<std::string> lines = std::move(real.configuration);
  lines.insert(lines.end(), comments.begin(), comments.end());
  return lines;
}

}  // namespace

std::vector<std::string> choice_of(const TunePlan& plan, const Candidate& chosen) {
  std::vector<std::string> choice;
  for (size_t i = 0; i < plan.parameters.size(); ++i)
    choice.push_back(plan.parameters[i].parameter.key + "=" + chosen.values[i]);
  choice.insert(choice.end(), chosen.with.begin(), chosen.with.end());
  return choice;
}

void cover_downtime(const TunePlan& plan, const harness::Scenario& scenario, Duration downtime,
                    std::vector<std::string>& choice) {
  if (!engine::has_kafka_transactions(adapter::job_of(scenario).vertices)) return;
  const Duration required = required_transaction_timeout(adapter::engine_of(scenario), downtime);
  if (plan.transactions_bounded || required <= adapter::engine_of(scenario).transaction_timeout) return;
  const std::string key = "engine.transaction_timeout=";
  std::erase_if(choice, [&](const std::string& setting) { return setting.starts_with(key); });
  choice.push_back(key + format_option(required));
}

std::vector<std::string> engine_lines(const std::vector<std::string>& choice) {
  std::vector<std::string> lines;
  std::vector<std::string> open;
  std::map<std::string, std::string> sorted;
  for (const std::string& setting : choice) sorted.insert(key_and_value(setting));
  for (const auto& [key, value] : sorted) {
    const std::vector<std::string> parts = words_of(key, ".");
    size_t depth = 0;
    while (depth + 1 < parts.size() && depth < open.size() && open[depth] == parts[depth]) ++depth;
    open.assign(parts.begin(), parts.end() - 1);
    for (; depth + 1 < parts.size(); ++depth) lines.push_back(std::string(2 * depth, ' ') + parts[depth] + ":");
    lines.push_back(std::string(2 * depth, ' ') + parts.back() + ": " + yaml_value(value));
  }
  return lines;
}

ObservedTimes observed_times(const Sample& sample) {
  return {from_seconds(sample.value("checkpoint_duration.max")), sample.longest_downtime(),
          from_seconds(sample.value("downtime"))};
}

std::vector<std::string> real_lines(const std::vector<std::string>& choice, const harness::Scenario& scenario) {
  const adapter::ScenarioSettings settings(scenario);
  const keys::KeyTable* const table = keys::table_of(settings.system());
  if (table == nullptr) return {};
  const harness::Scenario unchanged(scenario.system.kind());
  const adapter::ScenarioSettings defaults(unchanged);
  // Linked files have the other settings already, and a line for one could replace a value such as the user's own id.
  const bool is_linked = !scenario.linked_settings.empty();
  std::vector<std::string> changed;
  for (const keys::RealKey& key : table->keys)
    if (const std::string value = settings.text(key.ours);
        !is_linked && value != defaults.text(key.ours) && harness::why_ignored(scenario, key.ours).empty())
      changed.push_back(fmt::format("{}={}", key.ours, value));
  std::vector<std::string> lines = configuration_of(settings, choice, changed);
  lines.insert(lines.begin(), fmt::format("{} configuration:", table->title));
  return lines;
}

std::string real_key_of(const harness::Scenario& scenario, std::string_view key) {
  return adapter::ScenarioSettings(scenario).real_name(key);
}

std::string user_setting(const TunePlan& plan, const Candidate& candidate) {
  const keys::RealContext context{adapter::ScenarioSettings(plan.base).model().version};
  std::vector<std::string> parts;
  for (size_t index = 0; index < plan.parameters.size(); ++index) {
    const Parameter& parameter = plan.parameters[index].parameter;
    const std::string& value = candidate.values[index];
    const std::optional<keys::RealSetting> real =
        keys::to_real(plan.base.system.kind().name, parameter.key, value, context);
    parts.push_back(real && !parameter.user_key.empty() ? real->line : fmt::format("{}: {}", parameter.key, value));
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

LinesToPaste lines_to_paste(const TunePlan& plan, const Tuning& tuning, const Sample& sample) {
  const adapter::ScenarioSettings settings(sample.scenario());
  const Recommendation& recommendation = tuning.recommendation;
  const keys::KeyTable* const table = keys::table_of(settings.system());
  const auto has_real_key = [](const ParameterRange& range) { return !range.parameter.user_key.empty(); };
  if (table == nullptr || (!settings.model().is_product && ranges::none_of(plan.parameters, has_real_key)))
    return {"the scenario", recommendation.engine_lines};
  const std::string destination = fmt::format("the {} configuration", table->title);
  if (flink::is_barrier(plan.base))
    return {fmt::format("{} (version {})", destination, recommendation.flink_version),
            flink_lines(with_flink_overrides(recommendation.choice, tuning.settings), sample.scenario(),
                        observed_times(sample), FlinkComments::kRequired)};
  std::vector<std::string> overrides;
  for (const std::string& setting : tuning.settings) {
    const std::string given = key_and_value(setting).first;
    const keys::RealKey* const real = keys::find_real(settings.system(), given);
    const std::string key(real != nullptr ? real->ours : std::string_view(given));
    if (!settings.text(key).empty() && harness::why_ignored(sample.scenario(), key).empty())
      overrides.push_back(fmt::format("{}={}", key, settings.text(key)));
  }
  return {destination, configuration_of(settings, recommendation.choice, overrides)};
}

}  // namespace wavetank::tuning
