// Chooses every setting, builds the scenario, and then fits its costs and its state to the real job with the same
// functions that `validate` and `tune` use.
#include "import/mapping.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "engine/operators/keyed_types.h"
#include "import/cluster.h"
#include "import/failures.h"
#include "import/rounding.h"
#include "import/state_shares.h"
#include "scenarios/text/name.h"
#include "systems/barrier/text/state_size.h"
#include "systems/barrier/text/utilisation.h"
#include "systems/built_in.h"

namespace wavetank::flink {
namespace {

constexpr double kMostRecords = 60'000;  ///< simulated in a run
constexpr uint64_t kKeysOfATask = 200;   ///< fewer keys are distributed too unevenly
constexpr uint64_t kMostKeys = 1'000'000;
constexpr double kGuessedLoad = 0.5;
constexpr double kLoadDifference = 0.1;  ///< a task whose load differs by more is named

/// The first of 1, 2, 5, 10, 20, … that is not smaller than `wanted`.
uint32_t round_up(double wanted) {
  for (uint32_t ten = 1; ten < 1'000'000'000; ten *= 10)
    for (const uint32_t step : {1, 2, 5})
      if (ten * step >= wanted) return ten * step;
  return 1'000'000'000;
}

double total_rate(const std::vector<SourceRate>& sources, double SourceRate::*rate) {
  double total = 0;
  for (const SourceRate& source : sources) total += source.*rate;
  return total;
}

class Mapper {
 public:
  Mapper(const FlinkJob& job, const std::vector<std::string>& given)
      : job_(job), load_(measure_load(job)), size_(size_of_cluster(job)), choices_(job, given) {}

  Result<Mapping> map() {
    Result<std::vector<SourceRate>> sources = choose_source_rates(job_, load_, choices_);
    if (!sources) return tl::unexpected(sources.error());
    sources_ = std::move(*sources);
    rate_ = total_rate(sources_, &SourceRate::rate);
    rate_factor_ = rate_ / total_rate(sources_, &SourceRate::measured);
    // A run prints only the first omissions, so those that matter most come first.
    name_modes(choices_);
    choose_checkpoints(job_, size_.tasks_as_one, choices_);
    graph_ = map_graph(job_, load_, sources_, size_.tasks_as_one, choices_);
    choose_workers();
    choose_workload();
    choose_buffers(job_, size_, choices_);
    choose_pace();
    choose_runtime(job_, choices_);
    choose_restart(job_, choices_);
    const std::optional<Duration> restart = choose_failures(job_, choices_);

    const Result<scenarios::Scenario> draft = build();
    if (!draft) return tl::unexpected(draft.error());
    fit_costs(*draft);
    share_state(*draft, graph_, choices_);
    const Result<scenarios::Scenario> shared = build();
    if (!shared) return tl::unexpected(shared.error());
    fit_state(*shared);
    name_remaining_settings(job_, choices_);
    Result<scenarios::Scenario> scenario = build();
    if (!scenario) return tl::unexpected(scenario.error());
    Mapping mapping{std::move(*scenario), graph_.vertices, choices_.all(), choices_.remarks(), {}, {}, restart};
    if (graph_.utilisation > 0 && load_.doubt.empty() && std::abs(rate_factor_ - 1) < 0.1)
      mapping.utilisation = graph_.utilisation;
    if (mapping.utilisation && size_.cores > 0) mapping.core_utilisation = busy_cores_ / size_.cores;
    return mapping;
  }

 private:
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
      choices_.choose("job.max_parallelism", std::to_string(key_groups), Basis::kRead, "/jobs/ID: maxParallelism");
  }

  Duration interval() const { return std::max(choices_.value_of("engine.checkpoint.interval", 5_s), 1_s); }

  /// A worker dies after so many checkpoints, when the job has caught up after its start.
  uint32_t checkpoints_before_failure() const {
    return static_cast<uint32_t>(std::clamp<int64_t>((40_s + interval() - 1_ns) / interval(), 1, 4));
  }

  /// Until the failure, until the job has caught up, and two more checkpoints.
  Duration duration() const {
    const double busy = std::min(graph_.utilisation > 0 ? graph_.utilisation * rate_factor_ : kGuessedLoad, 0.9);
    const double checkpoints = in_seconds(interval()) * (checkpoints_before_failure() + 2);
    const double restoring = job_.checkpoints ? in_seconds(median(job_.checkpoints->durations).value_or(0_s)) : 0;
    const double backlog = in_seconds(interval()) + restoring + kUsualDowntime;
    return static_cast<int64_t>(std::ceil(std::min(checkpoints + backlog / (1 - busy), 3e7) / 10)) * 10_s;
  }

  /// Each of these timers sends a message, so a run of hours uses longer ones unless the cluster sets them.
  void choose_pace() {
    const auto choose = [&](const char* key, Duration usual) {
      const Duration pace = std::clamp(rounded(interval() / 200), usual, 10 * usual);
      choices_.choose(key, format_option(pace), Basis::kGuessed,
                      pace == usual ? "the usual value" : "longer than usual, to keep a long run fast");
    };
    choose("workload.linger", 50_ms);
    choose("engine.channel.buffer_timeout", 100_ms);
    choose("engine.watermark_interval", 200_ms);
    choices_.import_option("engine.channel.buffer_timeout", "execution.buffer-timeout.interval", as_positive_duration);
    choices_.import_option("engine.watermark_interval", "pipeline.auto-watermark-interval", as_positive_duration);
  }

  void choose_workload() {
    choices_.choose("workload.duration", format_option(duration()), Basis::kDerived,
                    "long enough for one failure and its recovery");
    const uint32_t weight = round_up(rate_ / std::clamp(kMostRecords / in_seconds(duration()), 50.0, 500.0));
    choices_.choose("engine.weight.record", std::to_string(weight), Basis::kDerived,
                    fmt::format("a run simulates {:.3g} records per second", rate_ / weight));
    choose_keys(std::max(1u, choices_.value_of("engine.weight.record", weight)));
    choices_.choose("engine.costs.per_byte_serialised", "1ps", Basis::kDerived, "included in the cost per record");
    choices_.choose("expect.converge_within", format_option(std::max(600_s, interval() * 5)), Basis::kGuessed,
                    "how long a run waits for the job to catch up");
    if (std::ranges::any_of(graph_.job.vertices, engine::combines_records))
      choices_.choose("expect.late", "0", Basis::kDerived, "the generated input is in order, so no record may be late");
  }

  /// As many results per window as the real job has, but enough keys for an even load if a window sees them all.
  void choose_keys(uint32_t weight) {
    const double in_window = std::min(rate_ / weight * in_seconds(graph_.window.value_or(60_s)), 1e15);
    const uint64_t even = std::min<uint64_t>(kKeysOfATask * size_.tasks, static_cast<uint64_t>(in_window / 3));
    const uint64_t results = graph_.keys.value_or(0);
    const uint64_t wanted = std::max({uint64_t{10} * size_.tasks, even, std::min(results / weight, kMostKeys)});
    if (const double least = std::min<double>(graph_.least_keys / weight, kMostKeys);
        least > static_cast<double>(wanted))
      return choices_.choose("workload.keys.count", fmt::format("{:.0f}", least), Basis::kGuessed,
                             "for the output rate of joins, sessions and deduplications");
    choices_.choose("workload.keys.count", std::to_string(wanted), graph_.keys ? Basis::kDerived : Basis::kGuessed,
                    !graph_.keys ? "Flink does not report the number of keys"
                    : wanted == results / weight
                        ? fmt::format("{} results per window / engine.weight.record", results)
                        : fmt::format("enough for an even load; {} results per window", results));
  }

  /// Sets the cost per record so that the busiest task has the real job's load at the measured rates.
  void fit_costs(scenarios::Scenario scenario) {
    const std::string key = "engine.costs.per_record";
    if (choices_.given(key)) return;
    const bool measured = graph_.utilisation > 0;
    pipeline::pipeline_of(scenario).source_workloads.clear();
    for (const SourceRate& source : sources_) {
      pipeline::pipeline_of(scenario).source_workloads.push_back({source.name, pipeline::workload_of(scenario)});
      const double rate = measured ? source.measured : source.rate;
      pipeline::pipeline_of(scenario).source_workloads.back().workload.rate = {
          static_cast<uint64_t>(std::clamp(rate * 3600, 1.0, 1e18))};
    }
    pipeline::engine_of(scenario).costs.per_record = CpuTime::of(1_ms);
    const barrier::Utilisation unit = barrier::utilisation_of(scenario);
    const double seconds =
        std::min(1e-3 * (measured ? graph_.utilisation / unit.task : kGuessedLoad / unit.share()), 1e4);
    choices_.choose(key, format_option(CpuTime{std::max(1ll, std::llround(rounded(seconds) * 1e12))}),
                    measured ? Basis::kDerived : Basis::kGuessed,
                    measured ? fmt::format("busy time per record of {}", graph_.busiest)
                             : "for a load of 50 %; Flink reports no busy time");
    if (measured) name_load_differences(scenario, seconds);
    if (graph_.utilisation > 0.95 && load_.doubt.empty())
      choices_.remark(
          fmt::format("{} is busy {:.0f} % of the time. If the job is falling behind, its input rate is higher than "
                      "the measured one.",
                      graph_.busiest, 100 * graph_.utilisation));
  }

  void name_load_differences(const scenarios::Scenario& scenario, double cost) {
    const std::vector<double> rates = barrier::input_rates(scenario);
    const auto& vertices = pipeline::job_of(scenario).vertices;
    for (const SimulatedTask& task : graph_.tasks) {
      const auto head = std::ranges::find(vertices, task.head, &engine::VertexSpec::name);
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

  /// Sets the weight of the state so that a checkpoint has the real job's size.
  void fit_state(scenarios::Scenario scenario) {
    const std::string key = "engine.weight.state";
    pipeline::engine_of(scenario).weight.state = 1;
    const std::optional<uint64_t> unit = barrier::mean_state_bytes(scenario);
    if (choices_.given(key) || !job_.checkpoints || job_.checkpoints->state_bytes == 0) return;
    const auto real = static_cast<double>(job_.checkpoints->state_bytes);
    if (!unit) {
      if (real > 1e5) choices_.not_simulated(fmt::format("the state size of {:.3g} MB (set {})", real / 1e6, key));
      return;
    }
    const double weight = std::clamp(std::round(real / static_cast<double>(*unit)), 1.0, 4e9);
    const bool partial = state_size_is_partial(job_);
    choices_.choose(
        key, fmt::format("{:.0f}", weight), partial ? Basis::kGuessed : Basis::kDerived,
        partial ? "a lower bound: state_size of one checkpoint" : "/checkpoints: latest.completed.state_size");
    if (partial)
      choices_.not_simulated(fmt::format(
          "the full state size (before 1.15, Flink counts only the new files of an incremental checkpoint; multiply {} "
          "by the size of a savepoint / {:.3g} MB)",
          key, real / 1e6));
  }

  /// A worker dies half an interval after a checkpoint.
  std::string faults() const {
    return fmt::format(
        "faults:\n  - {{id: worker-dies, on: {{event: checkpoint.completed, nth: {}, after: {}}}, "
        "kill: any 1 of owner-of(*), restart_after: {}}}\n",
        checkpoints_before_failure(), format_option(rounded(interval() / 2)),
        format_option(choices_.value_of("failures.restart_after", 30_s)));
  }

  Result<scenarios::Scenario> build() const {
    scenarios::Scenario bare = barrier::barrier_scenario();
    bare.name = scenarios::as_scenario_name(job_.name);
    if (bare.name.empty()) bare.name = "imported";
    bare.summary = fmt::format("The Flink job '{}' loses a worker.", job_.name);
    pipeline::job_of(bare) = graph_.job;
    std::vector<std::string> settings;
    for (const Choice& choice : choices_.all()) settings.push_back(choice.key + "=" + choice.value);
    scenarios::ReadResult read =
        systems::read_scenario_text("the imported job", scenarios::write_scenario(bare) + faults(), settings);
    if (!read.scenario)
      return make_error(ErrorCode::kInvalid,
                        "the imported settings are not a valid scenario; correct them with --set:\n" +
                            scenarios::render(read.problems));
    std::ranges::copy(choices_.omissions(), std::back_inserter(read.scenario->not_simulated));
    if (!choices_.given("flink_set_in_job"))
      pipeline::pipeline_of(*read.scenario).flink_set_in_job = choices_.options_set_in_job();
    return std::move(*read.scenario);
  }

  static constexpr double kUsualDowntime = 50;  ///< seconds: detection, a new worker, and the restart

  const FlinkJob& job_;
  const JobLoad load_;
  const ClusterSize size_;
  Choices choices_;
  std::vector<SourceRate> sources_;
  JobGraph graph_;
  double busy_cores_ = 0;   ///< of a real worker
  double rate_ = 0;         ///< records per second of all sources together
  double rate_factor_ = 1;  ///< that rate as a multiple of the one at which the load was measured
};

}  // namespace

Result<Mapping> map_job(const FlinkJob& job, const std::vector<std::string>& settings) {
  // Flink's defaults depend on the version, so a given version applies before anything is chosen.
  FlinkJob versioned = job;
  versioned.version = Choices(job, settings).value_of("flink_version", job.version);
  return Mapper(versioned, settings).map();
}

}  // namespace wavetank::flink
