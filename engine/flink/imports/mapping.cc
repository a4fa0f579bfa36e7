// Chooses every setting, builds the scenario, and then fits its costs to the real job with the same
// functions that `validate` and `tune` use.
#include "engine/flink/imports/mapping.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "base/ranges.h"
#include "engine/common/adapter/advice/production_defaults.h"
#include "engine/common/adapter/advice/settings.h"
#include "engine/common/all_systems.h"
#include "engine/common/imports/input_topic.h"
#include "engine/common/imports/rounding.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/log_sink.h"
#include "engine/flink/adapter/reader/utilisation.h"
#include "engine/flink/imports/cluster.h"
#include "engine/flink/imports/connectors.h"
#include "engine/flink/imports/failures.h"
#include "engine/flink/imports/flink_files.h"
#include "engine/flink/imports/operator_settings.h"
#include "engine/flink/imports/usual_checkpoint.h"
#include "harness/reader/name.h"
#include "harness/remedies.h"

namespace wavetank::imports {
namespace {

constexpr double kKeysOfATask = 200;  ///< fewer keys are distributed too unevenly
constexpr double kMostKeys = 4e9;
constexpr double kGuessedLoad = 0.5;
constexpr double kLoadDifference = 0.1;  ///< a task whose load differs by more is named

double total_rate(const std::vector<SourceRate>& sources, double SourceRate::*rate) {
  double total = 0;
  for (const SourceRate& source : sources) total += source.*rate;
  return total;
}

class Mapper {
 public:
  Mapper(const FlinkJob& job, const RealInputs& files, const Choices& given)
      : job_(job), files_(files), load_(measure_load(job)), size_(size_of_cluster(job)), choices_(job, given) {}

  Result<Mapping> map() {
    Result<std::vector<SourceRate>> sources = choose_source_rates(job_, load_, choices_);
    if (!sources) return std::unexpected(sources.error());
    sources_ = std::move(*sources);
    rate_ = total_rate(sources_, &SourceRate::rate);
    rate_factor_ = rate_ / total_rate(sources_, &SourceRate::measured);
    // A run prints only the first omissions, so those that matter most come first.
    name_modes(choices_);
    choose_checkpoints(job_, size_.tasks_as_one, choices_);
    choose_graph();
    choose_workers();
    choose_workload();
    choose_buffers(job_, size_, choices_);
    choose_state();
    choose_state_backend(job_, job_.configuration.properties(), static_cast<double>(size_.real_workers) / size_.workers,
                         choices_);
    choices_.import_option("execution.buffer-timeout.interval");
    choices_.import_option("pipeline.auto-watermark-interval");
    choose_runtime(job_, choices_);
    choose_observed_checkpoints(job_, choices_);
    choose_restart(job_, choices_);
    const std::optional<Duration> restart = choose_failures(job_, choices_);

    choose_from_files();
    const Result<harness::Scenario> draft = choices_.answered().and_then([&] { return build(); });
    if (!draft) return std::unexpected(draft.error());
    fit_costs(*draft);
    if (engine::has_kafka_transactions(adapter::job_of(*draft).vertices))
      choices_.guess("engine.transaction_timeout", format_option(adapter::engine_of(*draft).transaction_timeout),
                     "Flink does not report the sink's transaction.timeout.ms");
    name_remaining_settings(job_, choices_);
    Result<harness::Scenario> scenario = build();
    if (!scenario) return std::unexpected(scenario.error());
    Mapping mapping{std::move(*scenario), graph_.vertices, choices_.all(), choices_.remarks(), {}, {}, restart};
    mapping.stated_engine = stated_engine(mapping.scenario);
    mapping.without_effect = choices_.ineffective_settings();
    if (graph_.utilisation > 0 && load_.doubt.empty() && std::abs(rate_factor_ - 1) < 0.1)
      mapping.utilisation = graph_.utilisation;
    if (mapping.utilisation && size_.cores > 0) mapping.core_utilisation = busy_cores_ / size_.cores;
    return mapping;
  }

 private:
  void choose_graph() {
    if (files_.sql) choose_sql_connectors(*files_.sql, choices_);
    graph_ = map_graph(job_, load_, sources_, size_.tasks_as_one, choices_);
    std::vector<std::string> sinks;
    for (const engine::VertexSpec& vertex : graph_.job.vertices)
      if (vertex.kind == engine::VertexKind::kSink) sinks.push_back(vertex.name);
    match_tables_to_sinks(files_, sinks, choices_);
  }

  void choose_workers() {
    WorkerDemand demand{.tasks_of_a_slot = graph_.tasks_of_a_slot};
    uint32_t key_groups = 0;
    for (size_t i = 0; i < job_.vertices.size(); ++i) {
      demand.busy_cores += load_.vertices[i].busy.value_or(0) * job_.vertices[i].parallelism / size_.real_workers;
      key_groups = std::max(key_groups, job_.vertices[i].max_parallelism);
    }
    busy_cores_ = demand.busy_cores;
    choose_cluster(job_, size_, demand, choices_);
    if (key_groups >= size_.tasks && size_.tasks_as_one == 1 && key_groups != engine::key_groups(graph_.job))
      choices_.choose("job.max_parallelism", std::to_string(key_groups), config::Basis::kRead,
                      "/jobs/ID: maxParallelism");
  }

  /// Flink reports the cores of a machine and not the limit of a pod, and nothing about topics.
  void choose_from_files() {
    if (size_.tasks_as_one == 1 && !files_.pods.kind.empty()) choose_cpu_limit(files_, choices_);
    choose_brokers(files_.topics, choices_);
    for (const SourceRate& source : sources_) {
      const std::string vertex = "job.sources." + source.name;
      if (!choose_topic(files_.topics, source.name, vertex, choices_) && sources_.size() == 1)
        choose_input_topic(files_.topics, vertex, choices_);
    }
    guess_replication(rate_ * static_cast<double>(choices_.value_of("workload.record_size", ByteSize{}).bytes),
                      choices_);
    if (!files_.graphs.empty()) choices_.remark("The plan is not used: the responses have the job's graph.");
    choices_.add_findings(files_.findings);
  }

  Duration interval() const { return std::max(choices_.value_of("engine.checkpoint.interval", 5_s), 1_s); }

  /// A worker dies after so many checkpoints, whose durations the trial compares.
  uint32_t checkpoints_before_failure() const {
    return static_cast<uint32_t>(std::clamp<int64_t>((40_s + interval() - 1_ns) / interval(), 1, 4));
  }

  /// Until the failure, until the job has caught up, and two more checkpoints.
  Duration duration() const {
    const double busy = std::min(graph_.utilisation > 0 ? graph_.utilisation * rate_factor_ : kGuessedLoad, 0.9);
    const double checkpoints = in_seconds(interval()) * (checkpoints_before_failure() + 2);
    const std::optional<UsualCheckpoint> usual = job_.checkpoints ? usual_checkpoint(*job_.checkpoints) : std::nullopt;
    const double restoring = usual ? in_seconds(usual->duration) : 0;
    const double backlog = in_seconds(interval()) + restoring + kUsualDowntime;
    return static_cast<int64_t>(std::ceil(std::min(checkpoints + backlog / (1 - busy), 3e7) / 10)) * 10_s;
  }

  void choose_workload() {
    choices_.choose("workload.duration", format_option(duration()), config::Basis::kDerived,
                    "long enough for one failure and its recovery");
    if (!choices_.given("engine.weight.record") && !choices_.given("engine.weight.state"))
      choices_.choose("scale", "auto", config::Basis::kDerived, "each run chooses its weights");
    choose_keys();
    choices_.choose("engine.costs.per_byte_serialised", "1ps", config::Basis::kDerived,
                    "included in the cost per record");
    choices_.choose("expect.converge_within", format_option(std::max(600_s, interval() * 5)), config::Basis::kGuessed,
                    "how long a run waits for the job to catch up");
    if (ranges::any_of(graph_.job.vertices, engine::combines_records))
      choices_.choose("expect.late", "0", config::Basis::kDerived,
                      "the generated input is in order, so no record may be late");
  }

  /// As many results per window as the real job has, but enough keys for an even load if a window sees them all.
  void choose_keys() {
    const double all_seen = rate_ * in_seconds(graph_.window.value_or(60_s)) / 3;
    const auto results = static_cast<double>(graph_.keys.value_or(0));
    const double even =
        std::max(10.0 * size_.tasks, graph_.keys ? std::min(kKeysOfATask * size_.tasks, all_seen) : all_seen);
    const double keys = std::max({results, even, graph_.least_keys});
    const bool derived = graph_.keys && keys != graph_.least_keys;
    choices_.choose(
        "workload.keys.count", fmt::format("{:.0f}", std::min(rounded(keys), kMostKeys)),
        derived ? config::Basis::kDerived : config::Basis::kGuessed,
        derived ? fmt::format("{}{:.0f} results per window", keys > results ? "enough for an even load; " : "", results)
        : keys == even ? "Flink does not report the number of keys"
                       : "for the output rate of joins, sessions and deduplications");
  }

  /// Sets the cost per record so that the busiest task has the real job's load at the measured rates.
  void fit_costs(harness::Scenario scenario) {
    const std::string key = "engine.costs.per_record";
    if (choices_.given(key) || choices_.given("job.busy")) return;
    const bool measured = graph_.utilisation > 0;
    adapter::pipeline_of(scenario).source_workloads.clear();
    for (const SourceRate& source : sources_) {
      adapter::pipeline_of(scenario).source_workloads.push_back({source.name, adapter::workload_of(scenario)});
      const double rate = measured ? source.measured : source.rate;
      adapter::pipeline_of(scenario).source_workloads.back().workload.rate = {
          static_cast<uint64_t>(std::clamp(rate * 3600, 1.0, 1e18))};
    }
    adapter::engine_of(scenario).costs.per_record = CpuTime::of(1_ms);
    const flink::Utilisation unit = flink::utilisation_of(scenario);
    const double seconds =
        std::min(1e-3 * (measured ? graph_.utilisation / unit.task : kGuessedLoad / unit.share()), 1e4);
    choices_.choose(key, cost_text(seconds), measured ? config::Basis::kDerived : config::Basis::kGuessed,
                    measured ? fmt::format("busy time per record of {}", graph_.busiest)
                             : "for a load of 50 %; Flink reports no busy time");
    if (measured) name_load_differences(scenario, seconds);
    if (graph_.utilisation > 0.95 && load_.doubt.empty())
      choices_.remark(
          fmt::format("{} is busy {:.0f} % of the time. If the job is falling behind, its input rate is higher than "
                      "the measured one.",
                      graph_.busiest, 100 * graph_.utilisation));
  }

  void name_load_differences(const harness::Scenario& scenario, double cost) {
    const std::vector<double> rates = flink::input_rates(scenario);
    const auto& vertices = adapter::job_of(scenario).vertices;
    for (const SimulatedTask& task : graph_.tasks) {
      const auto head = ranges::find(vertices, task.head, &engine::VertexSpec::name);
      if (head == vertices.end()) continue;
      const double load =
          rates[static_cast<size_t>(head - vertices.begin())] * task.operators * cost / task.parallelism;
      if (!task.load)
        choices_.not_simulated(fmt::format("the load of '{}' (unknown: Flink reports no busy time for it)", task.head));
      else if (std::abs(load - *task.load) > kLoadDifference)
        choices_.not_simulated(fmt::format("the load of '{}' ({:.0f} % in Flink, {:.0f} % in the simulation)",
                                           task.head, 100 * *task.load, 100 * load));
    }
  }

  /// The largest operator gets the state that the others leave.
  void choose_state() {
    const uint64_t total = job_.checkpoints ? job_.checkpoints->state_bytes : 0;
    if (total == 0 || graph_.state_bytes.empty() || choices_.given("job.state") ||
        choices_.given("engine.weight.state"))
      return;
    const bool partial = state_size_is_partial(job_);
    choices_.choose(
        "job.state", size_text(total), partial ? config::Basis::kGuessed : config::Basis::kDerived,
        partial ? "a lower bound: state_size of one checkpoint" : "/checkpoints: latest.completed.state_size");
    if (partial)
      choices_.not_simulated(
          "the full state size (before 1.15, Flink counts only the new files of an incremental checkpoint; set "
          "job.state to the size of a savepoint)");
    const auto largest = std::ranges::max_element(graph_.state_bytes, {}, [](const auto& each) { return each.second; });
    for (const auto& [name, bytes] : graph_.state_bytes)
      if (bytes != 0 && bytes < total && name != largest->first)
        choices_.choose("job.operators." + name + ".state", size_text(bytes), config::Basis::kRead,
                        "/checkpoints/details: state_size");
  }

  /// A worker dies at any phase of the cycle that follows those checkpoints.
  std::string faults() const {
    return fmt::format(
        "faults:\n  - {{id: worker-dies, at: {}, phase: any, "
        "kill: any 1 of owner-of(*), restart_after: {}}}\n",
        format_option(interval() * (checkpoints_before_failure() - 1)),
        format_option(choices_.value_of("failures.restart_after", 30_s)));
  }

  engine::EngineConfig stated_engine(const harness::Scenario& fitted) const {
    const engine::ObservedCheckpoints& observed = adapter::engine_of(fitted).checkpoint.observed;
    if (!observed.given()) return adapter::engine_of(fitted);
    engine::EngineConfig stated = adapter::engine_of(build("engine.checkpoint.observed").value_or(fitted));
    stated.checkpoint.observed = observed;
    return stated;
  }

  /// The responses give the load and the machines, so only the other defaults of production apply.
  void assume_production(harness::Scenario& scenario) const {
    const harness::Node root = harness::parse_document("", harness::write_scenario(scenario)).root;
    for (const std::string& setting : adapter::production_defaults(scenario, root))
      if (const std::string key(harness::key_of_setting(setting));
          key == "engine.transaction_timeout" && !choices_.has(key))
        adapter::change_setting(scenario, setting);
    scenario.assume = harness::Scenario().assume;
  }

  /// Leaves out the keys that begin with `omitted`, unless that is empty.
  Result<harness::Scenario> build(std::string_view omitted = {}) const {
    harness::Scenario bare = flink::barrier_scenario();
    bare.name = harness::as_scenario_name(job_.name);
    if (bare.name.empty()) bare.name = "imported";
    bare.summary = fmt::format("The Flink job '{}' loses a worker.", job_.name);
    adapter::job_of(bare) = graph_.job;
    std::vector<std::string> settings;
    for (const Choice& choice : choices_.all())
      if (omitted.empty() || !choice.key.starts_with(omitted)) settings.push_back(choice.key + "=" + choice.value);
    harness::ReadResult read = harness::read_scenario_text(registry::built_in_systems(), "the imported job",
                                                           harness::write_scenario(bare) + faults(), settings);
    if (!read.scenario)
      return make_error(ErrorCode::kInvalid,
                        "the imported settings are not a valid scenario; correct them with --set:\n" +
                            harness::render(read.problems));
    assume_production(*read.scenario);
    std::ranges::copy(choices_.omissions(), std::back_inserter(read.scenario->not_simulated));
    read.scenario->unresolved = choices_.unresolved_settings();
    read.scenario->guessed = choices_.guessed_keys();
    if (!choices_.given("flink_set_in_job"))
      adapter::pipeline_of(*read.scenario).flink_set_in_job = choices_.options_set_in_job();
    return std::move(*read.scenario);
  }

  static constexpr double kUsualDowntime = 50;  ///< seconds: detection, a new worker, and the restart

  const FlinkJob& job_;
  const RealInputs& files_;
  const JobLoad load_;
  const ClusterSize size_;
  FlinkChoices choices_;
  std::vector<SourceRate> sources_;
  JobGraph graph_;
  double busy_cores_ = 0;   ///< of a real worker
  double rate_ = 0;         ///< records per second of all sources together
  double rate_factor_ = 1;  ///< that rate as a multiple of the one at which the load was measured
};

}  // namespace

Result<Mapping> map_job(const FlinkJob& job, const std::vector<std::string>& settings, const RealInputs& files) {
  // Flink's defaults depend on the version, so a given version applies before anything is chosen.
  FlinkJob versioned = job;
  Choices choices(settings);
  versioned.version = choices.value_of("flink_version", job.version);
  add_flink_files(files, versioned, choices);
  return Mapper(versioned, files, choices).map();
}

}  // namespace wavetank::imports
