// The time that a run spends on an assumption does not rank it: an idle CPU and an empty state take no time at all.
// The tables are therefore in a fixed order, and the runs decide only which rows matter.
#include "engine/common/adapter/advice/assumptions.h"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>

#include "base/ranges.h"
#include "engine/common/adapter/advice/setting_effects.h"
#include "engine/common/adapter/advice/settings.h"
#include "engine/common/adapter/advice/turning_points.h"
#include "engine/common/adapter/scale/busy.h"
#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/spec/system.h"
#include "engine/common/model/operators/registry.h"
#include "harness/reader/defaults.h"
#include "harness/reader/scenario_table.h"
#include "harness/run/phased_faults.h"
#include "harness/suite/limited_times.h"
#include "harness/worst_times.h"

namespace wavetank::adapter {
namespace {

using Matters = AssumedKey::Matters;
using AssumedRuns = std::span<const harness::RunResult* const>;

constexpr size_t kMainAssumptions = 3;
constexpr std::string_view kAssumedStore = "cluster.object_store.per_client";
constexpr std::string_view kAssumedState = "job.state";
constexpr std::string_view kAssumedBackend = "flink_state_backend";
constexpr std::string_view kAssumedReplicas = "cluster.replicas";
constexpr std::string_view kAssumedTransactionTimeout = "engine.transaction_timeout";

constexpr AssumedKey kAssumedLoad[] = {
    {harness::kLoadKey, "a job that is {} busy", Matters::kAlways, "engine.costs.per_record job.operators.*.cost",
     "an estimated CPU cost per record"},
    {"workload.rate", "a rate of {}", Matters::kAlways,
     "workload.sources.*.rate workload.file workload.sources.*.file"},
};

constexpr AssumedKey kAssumedSizes[] = {
    {kAssumedReplicas, "a replication factor of {}", Matters::kWithBrokerOutage},
    {kAssumedState, "{} of state", Matters::kWithRestore, "job.operators.*.state *.entry_size *.preload.entries",
     "a few bytes of state per key"},
    {kAssumedStore, "a store with {} per worker", Matters::kWithRestore, "cluster.store_disk.*",
     "a store with one machine's bandwidth"},
    {"cluster.workers.count", "{} workers", Matters::kAlways},
    {"cluster.network.bandwidth", "links of {}", Matters::kAlways},
    {"workload.record_size", "records of {}", Matters::kAlways,
     "workload.sources.*.record_size workload.file workload.sources.*.file", "records of a few columns"},
    {"cluster.workers.cores", "{} cores per worker", Matters::kAlways},
    {"cluster.brokers", "a broker count of {}", Matters::kWithBrokerOutage},
    {"workload.keys.count", "{} keys", Matters::kRarely,
     "workload.sources.*.keys.count workload.file workload.sources.*.file"},
    {"workload.keys.skew", "the key distribution {}", Matters::kRarely,
     "workload.sources.*.keys.skew workload.file workload.sources.*.file"},
    {"cluster.workers.slots", "{} slots per worker"},
    {"cluster.network.latency", "a network latency of {}"},
    {"cluster.disk.bandwidth", "disks of {}"},
    {"cluster.disk.latency", "a disk latency of {}"},
};

bool table_has_key(const OptionTable& table, std::string_view key) {
  const size_t dot = key.find('.');
  const Option* const option = table.find(key.substr(0, dot));
  if (option == nullptr || dot == std::string_view::npos) return option != nullptr;
  return option->section != nullptr && table_has_key(*option->section, key.substr(dot + 1));
}

/// None if the scenario states the key. A guess is no statement, although the file has it.
std::optional<harness::Assumption::Kind> assumption_kind(const harness::Scenario& scenario, const AssumedKey& row) {
  using Kind = harness::Assumption::Kind;
  if (row.key == harness::kLoadKey && harness::has_production_default(scenario, row.key)) return Kind::kDefault;
  if (ranges::count(scenario.stated, row.key) != 0)
    return is_guessed_key(scenario, std::string(row.key)) ? std::optional(Kind::kGuess) : std::nullopt;
  bool stated = false;
  for (const std::string& key : scenario.stated) {
    if (!matches_any_pattern(row.also_stated_by, key)) continue;
    if (is_guessed_key(scenario, key)) return Kind::kGuess;
    stated = true;
  }
  return stated ? std::nullopt : std::optional(Kind::kDefault);
}

bool is_assumed(const harness::Scenario& scenario, const AssumedKey& row) {
  return assumption_kind(scenario, row).has_value();
}

bool has_keyed_state(const harness::Scenario& scenario) {
  return dynamic_cast<const adapter::PipelineSystem*>(scenario.system.get()) != nullptr &&
         ranges::any_of(adapter::job_of(scenario).vertices,
                        [](const engine::VertexSpec& vertex) { return engine::type_of_vertex(vertex).keyed; });
}

bool states_size_of_state(const harness::Scenario& scenario) {
  return ranges::any_of(scenario.stated, [](const std::string& key) {
    return matches_any_pattern("job.state job.operators.*.state", key);
  });
}

bool any_run_restarted(AssumedRuns runs) {
  return ranges::any_of(runs, [](const harness::RunResult* run) {
    return ranges::count(run->episodes, false, &faults::Recovery::disturbance) != 0;
  });
}

/// The id of the first fault that had an effect and can have taken a node of this role away; "" if there is none.
std::string outage_of(std::string_view role, const harness::Scenario& scenario, const harness::ScenarioResult& result) {
  constexpr std::string_view kOutages[] = {"kill",  "power_off", "replace",       "stop",
                                           "pause", "partition", "rolling_deploy"};
  for (const faults::Fault& fault : scenario.faults.faults) {
    const auto tally = ranges::find(result.faults, fault.id, &harness::FaultTally::id);
    if (tally != result.faults.end() && tally->touched > 0 && ranges::count(kOutages, faults::effect_of(fault)) != 0 &&
        ranges::count(affected_roles(scenario, fault), role) != 0)
      return fault.id;
  }
  return {};
}

/// The median time that the slowest task of a checkpoint needed to store its snapshot; 0s if that is not known.
Duration usual_upload_time(AssumedRuns runs) {
  std::vector<Duration> times;
  for (const harness::RunResult* run : runs)
    for (const harness::CheckpointRow& row : run->chronicle.checkpoints)
      if (row.async && !row.final && row.triggered > Time{}) times.push_back(*row.async);
  ranges::stable_sort(times);
  return times.empty() ? 0_s : times[times.size() / 2];
}

class AssumptionList {
 public:
  AssumptionList(const harness::Scenario& scenario, const harness::ScenarioResult& result, AssumedRuns runs)
      : settings_(scenario),
        result_(result),
        runs_(runs),
        timed_(harness::limits_any_time(scenario)),
        stateful_(has_keyed_state(scenario)),
        broker_outage_(outage_of("broker", scenario, result)) {}

  std::vector<harness::Assumption> ranked() const {
    const harness::Scenario& scenario = settings_.scenario();
    std::vector<harness::Assumption> list;
    for (const AssumedKey& row : assumed_keys_of(scenario.system.kind()))
      if ((is_assumed(scenario, row) || (row.key == kAssumedState && !turnover_remark().empty())) &&
          harness::why_ignored(scenario, row.key).empty() && applies(row))
        list.push_back(assumption(row));
    if (dynamic_cast<const adapter::PipelineSystem*>(scenario.system.get()) != nullptr) keep_deciding(list);
    ranges::stable_sort(list, std::greater(),
                        [](const harness::Assumption& each) { return std::pair(!each.remark.empty(), each.main); });
    // These two decide no time, so they take the place of no assumption that does.
    size_t rank = 0;
    for (harness::Assumption& each : list)
      if (each.key != kAssumedBackend && each.key != kAssumedTransactionTimeout && each.turning_point.empty() &&
          rank++ >= kMainAssumptions)
        each.main = false;
    return list;
  }

 private:
  /// A rate has no plausible range, so it stays among the main assumptions without a turning point. So do the system's
  /// own values without a range, once the job uses half of a limit.
  void keep_deciding(std::vector<harness::Assumption>& list) const {
    add_turning_points(settings_.scenario(), result_, runs_, list);
    const bool is_near_limit = harness::limit_usage(result_) > 0.5;
    for (harness::Assumption& each : list) {
      const bool is_own =
          !has_plausible_range(each.key) && !ranges::contains(kAssumedSizes, each.key, &AssumedKey::key);
      const bool may_decide = each.key == "workload.rate" || (is_own && is_near_limit);
      each.main = !each.remark.empty() || !each.turning_point.empty() || (each.main && may_decide);
    }
  }

  bool applies(const AssumedKey& row) const {
    // Pulsar's brokers are a map under the same key.
    if (row.key == "cluster.brokers" && settings_.text(row.key).empty()) return false;
    if (row.used_by != nullptr) return row.used_by(settings_.scenario());
    if (row.matters == Matters::kWithState) return stateful_ && settings_.model().is_product;
    return stateful_ || row.matters != Matters::kWithRestore;
  }

  harness::Assumption assumption(const AssumedKey& row) const {
    harness::Assumption assumed{.key = std::string(row.key),
                                .value = settings_.text(row.key),
                                .kind = assumption_kind(settings_.scenario(), row)};
    const bool unset = assumed.value.empty() || assumed.value == "0%" || assumed.value == "0B";
    assumed.description = unset && !row.if_unset.empty()
                              ? std::string(row.if_unset)
                              : fmt::format(fmt::runtime(row.description), usual_spelling(row.key, assumed.value));
    if (row.key == harness::kLoadKey && !unset) assumed.description += overridden_load();
    if (row.key == kAssumedState) assumed.remark = turnover_remark();
    if (row.key == kAssumedStore) assumed.remark = store_remark(assumed);
    if (row.key == kAssumedReplicas) assumed.remark = replicas_remark();
    if (row.key == kAssumedTransactionTimeout) assumed.remark = transaction_remark(assumed);
    if (row.key == kAssumedBackend && states_size_of_state(settings_.scenario()))
      assumed.remark =
          fmt::format("The state need not fit in memory (assumed: {}; set {}).", assumed.description, row.key);
    assumed.main = !assumed.remark.empty() || (timed_ && matters(row.matters));
    return assumed;
  }

  /// The throughput of storage is usually given in bytes, and that of a network in bits.
  static std::string usual_spelling(std::string_view key, const std::string& value) {
    Bandwidth bandwidth;
    if (key != kAssumedStore || !parse_option(value, bandwidth)) return value;
    return fmt::format("{:g}MB/s", static_cast<double>(bandwidth.bits_per_second) / 8e6);
  }

  bool matters(Matters when) const {
    if (when == Matters::kWithRestore) return any_run_restarted(runs_);
    if (when == Matters::kWithCoordinatorOutage)
      return !outage_of("coordinator", settings_.scenario(), result_).empty();
    return when == Matters::kAlways || (when == Matters::kWithBrokerOutage && !broker_outage_.empty());
  }

  /// `job.busy` describes the file, whose load or machines an override may have changed.
  std::string overridden_load() const {
    const harness::Scenario& scenario = settings_.scenario();
    const double assumed = adapter::job_of(scenario).busy.ppb / 1e9;
    const double load = adapter::cpu_load_of(scenario).value_or(assumed);
    return std::max(load - assumed, assumed - load) < 0.05
               ? ""
               : fmt::format(", and so {:.0f}% with these settings", 100 * load);
  }

  /// Windows that hold far more than their input must replace it at a rate that the user may not have meant.
  std::string turnover_remark() const {
    constexpr double kImplausibleGrowth = 10;
    if (!stateful_) return {};
    const engine::JobSpec& job = adapter::job_of(settings_.scenario());
    Duration lifetime;
    for (const engine::VertexSpec& vertex : job.vertices) {
      if (!engine::type_of_vertex(vertex).keyed) continue;
      if (adapter::tumbling_size(vertex) == 0_s) return {};
      lifetime = std::max(lifetime, adapter::tumbling_size(vertex));
    }
    double input = 0;
    for (const adapter::SourceShape& source : adapter::source_shapes(settings_.scenario()))
      input += source.rate * source.record_bytes;
    const auto state = static_cast<double>(job.state.bytes);
    const double growth = state / adapter::seconds_in(lifetime);
    if (input == 0 || growth < kImplausibleGrowth * input || growth < 100e6) return {};
    return fmt::format(
        "The job replaces its {} of state every {}, which is {:.0f} times its input (assumed: job.state lies in its "
        "windows; give long-lived state to a `running_aggregate`).",
        adapter::rounded_bytes(state), for_people(lifetime), growth / input);
  }

  std::string store_remark(const harness::Assumption& store) const {
    const std::optional<faults::Cycle> cycle = harness::cycle_of(settings_.scenario());
    const Duration upload = usual_upload_time(runs_);
    // Every store needs a few round trips, which can exceed a very short interval.
    if (!cycle || upload <= std::max(cycle->length, 1_s)) return {};
    return fmt::format("Checkpoints overrun their interval of {}: an upload takes {} (assumed: {}; set {}).",
                       for_people(cycle->length), for_people(upload), store.description, store.key);
  }

  std::string replicas_remark() const {
    const auto replicas = settings_.get<uint32_t>(kAssumedReplicas);
    if (replicas <= 1 || broker_outage_.empty() || result_.conclusion != harness::ScenarioResult::Conclusion::kPassed)
      return {};
    return fmt::format("The pass relies on replicas, because fault {} takes a broker away (assumed: {}; set {}).",
                       broker_outage_, replicas, kAssumedReplicas);
  }

  /// A sink with a usual, shorter timeout would have lost the transaction that was open during the outage.
  std::string transaction_remark(const harness::Assumption& timeout) const {
    constexpr Duration kProducerDefault = 1_min;
    if (!result_.consumer || result_.consumer->longest_gap.length <= kProducerDefault || !any_run_restarted(runs_) ||
        result_.conclusion != harness::ScenarioResult::Conclusion::kPassed)
      return {};
    return fmt::format("No output is lost only if transactions outlast the outage (assumed: {}; set {}).",
                       timeout.value, timeout.key);
  }

  ScenarioSettings settings_;
  const harness::ScenarioResult& result_;
  AssumedRuns runs_;
  bool timed_;
  bool stateful_;
  std::string broker_outage_;
};

}  // namespace

bool is_guessed_key(const harness::Scenario& scenario, const std::string& key) {
  return ranges::any_of(scenario.guessed, [&](const std::string& guess) {
    return key.starts_with(guess + ".") || ::fnmatch(guess.c_str(), key.c_str(), 0) == 0;
  });
}

std::vector<AssumedKey> assumed_keys_of(const SystemKind& kind) {
  std::vector<AssumedKey> keys(std::begin(kAssumedLoad), std::end(kAssumedLoad));
  std::ranges::copy(traits_of(kind).assumed_keys, std::back_inserter(keys));
  std::ranges::copy(kAssumedSizes, std::back_inserter(keys));
  const harness::ScenarioTable table(kind);
  std::erase_if(keys, [&](const AssumedKey& row) { return !table_has_key(table.top(), row.key); });
  return keys;
}

std::vector<harness::Assumption> assumptions_of(const harness::Scenario& scenario,
                                                const harness::ScenarioResult& result, AssumedRuns runs) {
  return AssumptionList(scenario, result, runs).ranked();
}

}  // namespace wavetank::adapter
