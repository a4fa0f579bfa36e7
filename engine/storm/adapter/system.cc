// Storm's part of a scenario: roles, refusals, validation and search hints.
#include "engine/storm/adapter/system.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/ranges.h"
#include "engine/common/adapter/run/stream_system.h"
#include "engine/common/adapter/scale/scale.h"
#include "engine/common/adapter/spec/machines.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/kafka/adapter/replication/caveats.h"
#include "engine/storm/adapter/caveats.h"
#include "engine/storm/adapter/invariants.h"
#include "engine/storm/model/events.h"
#include "engine/storm/model/topology.h"
#include "harness/run/spontaneous_failures.h"
#include "wavetank/rare_state.h"

namespace wavetank::storm {
namespace {

constexpr std::string_view kOperatorsRun[] = {"map",      "filter", "compute", "select",         "key_by",
                                              "flat_map", "union",  "window",  "sliding_window", "running_aggregate"};
constexpr uint32_t kMostProcesses = 1000;

constexpr std::string_view kStormExample = R"(cluster:
  workers: {count: 3}
job:
  sources:
    events: {partitions: 3}
  operators:
    positive: {from: events, filter: {at_least: 1}}
  sinks:
    copies: {from: positive, partitions: 3}
workload: {rate: 500/s, duration: 60s}
storm:
  message_timeout: 10s
faults:
  - {at: 12s, crash: worker-2, for: 3s}
expect:
  late: 0    # a window may drop no record as late
)";

bool has_setting(const engine::VertexSpec& vertex, std::string_view key, std::string_view value) {
  return ranges::any_of(vertex.settings,
                        [&](const Setting& setting) { return setting.key == key && setting.values.front() == value; });
}

class StormSystem final : public adapter::StreamSystem {
 public:
  std::vector<Section> sections() override {
    std::vector<Section> all = StreamSystem::sections();
    all.push_back({"storm", &storm_options(), &config_, "The settings of Storm."});
    return all;
  }

  void add_roles(Roster& roster) const override {
    roster.add({.name = "coordinator", .count = machines.coordinators, .redundancy = Redundancy::kQuorum})
        .add(worker_role())
        .add({.name = "store",
              .count = machines.stores,
              .disk_read = machines.store_disk.read,
              .disk_write = machines.store_disk.write});
    if (pipeline.job.vertices.empty()) return;
    const Topology all = topology();
    roster.tasks.resize(1);
    for (uint32_t task = 1; task <= all.tasks(); ++task)
      roster.tasks.push_back({all.of(task).name, all.task_name(task)});
  }

  std::string refusal(const engine::VertexSpec& vertex) const override {
    if (std::string shared = StreamSystem::refusal(vertex); !shared.empty()) return shared;
    if (vertex.kind == engine::VertexKind::kSink && has_setting(vertex, "mode", "upsert"))
      return "the Storm model has no upsert sink; use mode: plain";
    if (vertex.kind != engine::VertexKind::kOperator) return {};
    if (vertex.type == "window_join") return "the operator `window_join` (Storm's JoinBolt) is not modelled";
    if (ranges::count(kOperatorsRun, vertex.type) == 0)
      return fmt::format("Storm has no operator `{}`; it runs {}", vertex.type, fmt::join(kOperatorsRun, ", "));
    if (engine::window_length(vertex) > 0_s &&
        engine::settings_from<engine::AggregateSettings>(vertex).allowed_lateness > 0_s)
      return "Storm's windows have no `allowed_lateness`; raise the source's out_of_order instead";
    return {};
  }

  std::vector<SettingProblem> validate() const override {
    std::vector<SettingProblem> problems = range_problems();
    if (!problems.empty()) return problems;
    if (config_.state.durable() && !config_.acking)
      problems.push_back({"storm.state.provider", "checkpoints need acknowledgements", "set storm.acking: true"});
    for (const Component& window : topology().components)
      if (window.length + window.slide > config_.message_timeout)
        problems.push_back(
            {timeout_key(window),
             fmt::format("Storm refuses the window {}: its length plus its slide ({}) exceeds the message timeout ({})",
                         window.name, to_string(window.length + window.slide), to_string(config_.message_timeout)),
             fmt::format("set storm.message_timeout to more than {}", to_string(holding_time(window)))});
    return problems;
  }

  std::vector<SettingProblem> advice() const override {
    std::vector<SettingProblem> problems;
    if (!config_.acking) return problems;
    for (const Component& bolt : topology().components)
      if (bolt.keyed() && holding_time(bolt) >= config_.message_timeout)
        problems.push_back({timeout_key(bolt),
                            fmt::format("{} holds tuples for up to {}, so they can time out without any fault",
                                        bolt.name, to_string(holding_time(bolt))),
                            "raise storm.message_timeout"});
    return problems;
  }

  SearchHints hints() const override {
    SearchHints hints{.timeout = std::max(config_.message_timeout, config_.nimbus.task_timeout)};
    if (machines.workers.count > 1) hints.expendable.push_back(fmt::format("worker-{}", machines.workers.count));
    return hints;
  }

  oracle::Guarantee guarantee() const override {
    return config_.acking ? oracle::Guarantee::kAtLeastOnce : oracle::Guarantee::kAtMostOnce;
  }
  adapter::ScaleRules scale_rules() const override {
    adapter::ScaleRules rules = StreamSystem::scale_rules();
    rules.warm_up = rules.warm_up + config_.worker.startup;
    if (config_.acking && config_.max_spout_pending != 0)
      rules.largest_weight = std::max(config_.max_spout_pending / 10, 1U);
    rules.weight_limit = "storm.max_spout_pending";
    rules.drops_replays = true;
    return rules;
  }

  /// Every component has its own executors, and the ackers get a message for each tuple at each of them.
  double busy_share(const harness::Scenario& /*scenario*/, std::span<const double> rates) const override {
    const Topology laid_out = topology();
    double tuples = 0;
    for (const double rate : rates) tuples += rate;
    std::vector<double> by_machine(machines.workers.count);
    double busiest = 0;
    for (uint32_t task = 1; task <= laid_out.tasks(); ++task) {
      const uint32_t index = laid_out.component_of[task];
      const bool acker = laid_out.of(task).kind == ComponentKind::kAcker;
      if (index >= rates.size() && !acker) continue;
      const int64_t own = acker ? 0 : engine::own_cost(pipeline.job.vertices[index]).ps;
      const uint32_t machine = laid_out.worker_of(task) % machines.workers.count;
      const double busy = (acker ? tuples : rates[index]) / laid_out.of(task).tasks *
                          static_cast<double>(own != 0 ? own : engine.costs.per_record.ps) / 1e12 /
                          adapter::worker_speed(machines.workers, machine);
      by_machine[machine] += busy / machines.workers.cores;
      busiest = std::max({busiest, busy, by_machine[machine]});
    }
    return busiest;
  }

  Duration commit_interval() const override { return config_.watermark_interval; }
  std::string_view commit_interval_key() const override { return {}; }
  std::vector<RareState> engine_rare_states() const override {
    return {
        {.name = "spout-reopens-before-commit",
         .sentence = "A spout restarts with acknowledged tuples that it has not committed.",
         .on = {"spout.opened"},
         .after = {"spout.acked"},
         .until = {"spout.committed"},
         .per = "task"},
        {.name = "reassigned-before-start",
         .sentence = "Nimbus reassigns a worker that has not started since its last assignment.",
         .on = {"nimbus.reassigned"},
         .after = {"nimbus.reassigned"},
         .until = {"worker.started"},
         .per = "worker"},
        {.name = "second-rollback",
         .sentence = "A stateful bolt rolls back twice without a commit in between.",
         .on = {"state.rolled-back"},
         .after = {"state.rolled-back"},
         .until = {"state.committed"},
         .per = "task"},
    };
  }
  std::unique_ptr<Instance> deploy(Run& run) const override { return make_instance(run, config_); }

 private:
  Topology topology() const {
    StormConfig bounded = config_;
    bounded.ackers = std::min(bounded.ackers, kMostProcesses);
    return make_topology(pipeline.job, bounded, machines.workers.count);
  }

  static std::string timeout_key(const Component& bolt) { return "job.operators." + bolt.name; }

  /// The longest time from a tuple's arrival to its acknowledgement, if event time advances like the clock.
  Duration holding_time(const Component& bolt) const {
    if (bolt.kind == ComponentKind::kStateful) return config_.state.checkpoint_interval;
    return bolt.length + bolt.slide + bolt.lag + config_.watermark_interval;
  }

  std::vector<SettingProblem> range_problems() const {
    std::vector<SettingProblem> problems;
    for (const auto& [key, value] : {std::pair{"storm.message_timeout", config_.message_timeout},
                                     {"storm.offset_commit_period", config_.offset_commit_period},
                                     {"storm.watermark_interval", config_.watermark_interval},
                                     {"storm.state.checkpoint_interval", config_.state.checkpoint_interval},
                                     {"storm.nimbus.monitor_interval", config_.nimbus.monitor_interval},
                                     {"storm.worker.refresh_interval", config_.worker.refresh_interval}})
      if (value < 10_ms || value > 3600_s * 24 * 365) problems.push_back({key, "must be between 10ms and 365d"});
    for (const auto& [key, value] : {std::pair{"storm.nimbus.task_timeout", config_.nimbus.task_timeout},
                                     {"storm.nimbus.session_timeout", config_.nimbus.session_timeout}})
      if (value <= 1_s) problems.push_back({key, "must be longer than the heartbeat interval of 1s"});
    for (const auto& [key, value] : {std::pair{"storm.ackers", config_.ackers}, {"storm.workers", config_.workers}})
      if (value > kMostProcesses) problems.push_back({key, fmt::format("must be at most {}", kMostProcesses)});
    if (config_.worker.receive_buffer == 0) problems.push_back({"storm.worker.receive_buffer", "must be at least 1"});
    if (config_.worker.startup >= std::max(config_.nimbus.task_launch, config_.nimbus.task_timeout))
      problems.push_back({"storm.worker.startup", "Nimbus would reassign every worker before it has started",
                          "raise storm.nimbus.task_launch"});
    return problems;
  }

  StormConfig config_;
};

}  // namespace

SystemKind storm_kind() {
  SystemKind kind = system_kind<StormSystem>("storm", storm_events(), storm_messages());
  kind.summary = "Apache Storm: tuple trees tracked by ackers, and replay of single records.";
  kind.differences = kafka::log_difference_names();
  std::ranges::copy(difference_names(), std::back_inserter(kind.differences));
  kind.invariants = invariant_names();
  kind.invariants.push_back(harness::SpontaneousFailures::kInvariant);
  kind.traits = &system_traits();
  kind.example = kStormExample;
  adapter::add_shared_vocabulary(kind);
  return kind;
}

}  // namespace wavetank::storm
