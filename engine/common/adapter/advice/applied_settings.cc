// Listing a scenario's settings with the failures that depend on them.
#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <cstdlib>

#include "base/enum_name.h"
#include "base/ranges.h"
#include "base/text.h"
#include "engine/common/adapter/advice/setting_effects.h"
#include "engine/common/adapter/advice/settings.h"
#include "engine/common/adapter/spec/system.h"
#include "engine/common/model/operators/log_sink.h"
#include "harness/gated_setting.h"

namespace wavetank::adapter {
namespace {

using harness::GatedSetting;
using Nature = AppliedSettings::Nature;

/// Longer than any limit, and exact in every JSON reader.
constexpr int64_t kUnlimitedRank = int64_t{1} << 52;

constexpr AppliedSettings kSharedApplied[] = {
    {"job.sinks.*.mode", "crash", Nature::kGuarantee, "plain upsert transactional"},
    {"job.sources.*.offset_reset", "crash", Nature::kGuarantee, "latest auto,earliest,none"},
    {"job.sources.*.idle_timeout", "broker", Nature::kLimit, "0s"},
    {"job.*.parallelism job.max_parallelism cluster.workers.count cluster.workers.slots cluster.workers.cores "
     "cluster.workers.speed",
     "crash"},
    {"faults.*.rolling_deploy.grace", "", Nature::kLimit},
    {"cluster.coordinators", "coordinator"},
    {"cluster.replicas cluster.min_in_sync kafka.offsets_replicas kafka.transaction_replicas", "broker",
     Nature::kGuarantee},
    {"kafka.acks", "broker", Nature::kGuarantee, "0 1 all"},
    {"kafka.unclean_election", "broker", Nature::kGuarantee, "true false"},
    {"engine.retention.time engine.retention.size", "silent-machine", Nature::kLimit, "0s 0B"},
    {"kafka.delivery_timeout", "silent-broker", Nature::kLimit},
    {"kafka.*_max kafka.*_backoff kafka.*_timeout kafka.metadata_max_age kafka.replica_lag_time", "silent-broker",
     Nature::kPenalty},
    {"kafka.initial_rebalance_delay kafka.transaction_sweep_interval", "crash"},
    {"kafka.* cluster.brokers cluster.replication", "broker silent-broker"},
};

/// A count, or a number of milliseconds or bytes.
std::optional<int64_t> magnitude_of(const std::string& value) {
  if (uint32_t count = 0; parse_option(value, count)) return count;
  if (Duration length; parse_option(value, length)) return length / 1_ms;
  if (ByteSize size; parse_option(value, size)) return static_cast<int64_t>(size.bytes);
  return std::nullopt;
}

std::optional<int64_t> rank_in_row(const AppliedSettings& row, const std::string& value) {
  const std::vector<std::string> order = words_of(row.order);
  const auto place = ranges::find_if(order, [&](const std::string& equals) {
    return ("," + equals + ",").find("," + value + ",") != std::string::npos;
  });
  if (place != order.end() && row.nature == Nature::kPenalty) return 0;
  if (place != order.end()) return row.nature == Nature::kGuarantee ? place - order.begin() : kUnlimitedRank;
  const std::optional<int64_t> magnitude = magnitude_of(value);
  if (!magnitude && row.nature == Nature::kLimit) return 0;
  // A replica count of 0 selects a default.
  if (!magnitude || (row.nature == Nature::kGuarantee && *magnitude == 0)) return std::nullopt;
  if (row.nature != Nature::kPenalty) return magnitude;
  // A wait that doubles and stays below a second is no penalty.
  uint32_t count = 0;
  return kUnlimitedRank / (*magnitude + (parse_option(value, count) ? 1 : 1000));
}

class GatedSettingList {
 public:
  GatedSettingList(const harness::Scenario& scenario, const SettingEffects& effects)
      : settings_(scenario), effects_(effects) {
    const harness::ScenarioTable table(scenario.system.kind());
    add_table("", table.top());
    if (dynamic_cast<const adapter::PipelineSystem*>(scenario.system.get()) != nullptr)
      add_job(adapter::job_of(scenario));
    // The scenario's own deploy tries these, if it has one.
    if (ranges::count(scenario.faults.faults, "rolling_deploy", &faults::Fault::kind) == 0)
      for (const harness::LinkedSetting& linked : scenario.linked_settings)
        if (linked.key.starts_with("faults.") && applied_row(effects_, linked.key) != nullptr)
          add(linked.key, linked.value);
    for (const std::string& item : scenario.unresolved) {
      const std::string name = item.substr(0, item.find(' '));
      const std::string_view value = unresolved_value(item);
      const bool accepted = ranges::count(scenario.expect.accept, name) != 0;
      list.push_back({name, std::string(value.empty() ? "set" : value), name,
                      accepted ? GatedSetting::Kind::kAccepted : GatedSetting::Kind::kUnresolved});
    }
  }

  std::vector<GatedSetting> list;

 private:
  void add_table(const std::string& prefix, const OptionTable& table) {
    for (const Option& option : table.options())
      if (const std::string key = prefix + option.name; option.section != nullptr)
        add_table(key + ".", *option.section);
      else if (applied_row(effects_, key) != nullptr)
        add(key, settings_.text(key));
  }

  void add_job(const engine::JobSpec& job) {
    for (const engine::VertexSpec& vertex : job.vertices) {
      const bool source = vertex.kind == engine::VertexKind::kSource;
      const bool sink = vertex.kind == engine::VertexKind::kSink;
      const std::string prefix = fmt::format("job.{}.{}.",
                                             source ? "sources"
                                             : sink ? "sinks"
                                                    : "operators",
                                             vertex.name);
      const auto add_own = [&](const char* key, const char* otherwise) {
        const std::string value = given_value(vertex.settings, key);
        add(prefix + key, value.empty() ? otherwise : value);
      };
      add(prefix + "parallelism", std::to_string(vertex.parallelism));
      if (sink) add(prefix + "mode", std::string(enum_name(engine::sink_settings(vertex).mode)));
      if (!source) continue;
      add_own("offset_reset", "auto");
      add_own("idle_timeout", "0s");
    }
  }

  void add(const std::string& key, const std::string& value) {
    using Kind = GatedSetting::Kind;
    const AppliedSettings& row = *applied_row(effects_, key);
    const Kind kind = row.nature == Nature::kGuarantee ? Kind::kGuarantee
                      : row.nature == Nature::kPlain   ? Kind::kPlain
                                                       : Kind::kLimit;
    const bool accepted = ranges::count(settings_.scenario().expect.accept, row.hazard) != 0;
    const std::optional<int64_t> rank = accepted ? std::nullopt : rank_in_row(row, value);
    if (settings_.model().is_product)
      list.push_back({key, value, settings_.real_name(key), kind, rank, words_of(row.failures)});
    else if (kind == Kind::kGuarantee)
      list.push_back({key, value, "", kind, rank});
  }

  ScenarioSettings settings_;
  const SettingEffects& effects_;
};

}  // namespace

bool matches_any_pattern(std::string_view patterns, const std::string& text) {
  while (!patterns.empty()) {
    const std::string pattern(patterns.substr(0, patterns.find(' ')));
    if (::fnmatch(pattern.c_str(), text.c_str(), FNM_EXTMATCH) == 0) return true;
    patterns.remove_prefix(std::min(patterns.size(), pattern.size() + 1));
  }
  return false;
}

const AppliedSettings* applied_row(const SettingEffects& effects, const std::string& key) {
  for (const std::span<const AppliedSettings> rows :
       {effects.applied, std::span<const AppliedSettings>(kSharedApplied)})
    for (const AppliedSettings& row : rows)
      if (matches_any_pattern(row.keys, key)) return &row;
  return nullptr;
}

std::vector<GatedSetting> gated_settings_of(const harness::Scenario& scenario) {
  const SettingEffects* const effects = traits_of(scenario).setting_effects;
  return GatedSettingList(scenario, effects != nullptr ? *effects : SettingEffects()).list;
}

std::vector<std::string> overrides_for_same_work(const harness::Scenario& baseline, const harness::Scenario& now) {
  for (const harness::Scenario* side : {&baseline, &now})
    if (dynamic_cast<const adapter::PipelineSystem*>(side->system.get()) == nullptr) return {};
  const adapter::PipelineSpec& before = adapter::pipeline_of(baseline);
  const adapter::PipelineSpec& after = adapter::pipeline_of(now);
  const CpuTime cost = adapter::engine_of(baseline).costs.per_record;
  const bool same_job = before.job.busy == after.job.busy && before.job.busy_on == after.job.busy_on &&
                        before.workload.rate == after.workload.rate &&
                        before.job.vertices.size() == after.job.vertices.size();
  // The weight of a scaled job moves the derived cost a little.
  const bool same_cost = std::abs(cost.ps - adapter::engine_of(now).costs.per_record.ps) <= cost.ps / 100;
  if (!same_job || after.job.busy.ppb == 0 || same_cost) return {};
  return {"engine.costs.per_record=" + format_option(cost)};
}

}  // namespace wavetank::adapter
