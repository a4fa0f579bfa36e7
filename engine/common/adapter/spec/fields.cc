// The keys of `job`, and those that a stream engine adds to `expect` and to the top level.
#include "engine/common/adapter/spec/fields.h"

#include "base/enum_option.h"
#include "harness/reader/field_builders.h"

namespace wavetank::adapter {

using harness::option;

namespace {

const OptionTable& latency_options() {
  using Limits = faults::LatencyLimits;
  static const OptionTable table("latency",
                                 {
                                     option("p50", &Limits::p50, "Limit on the median latency of each run."),
                                     option("p99", &Limits::p99, "Limit on the 99th percentile of each run."),
                                     option("max", &Limits::max, "Limit on the latency of any result."),
                                 });
  return table;
}

/// The scenario has a decimal number of cores, and MeasuredCluster has thousandths.
Option measured_cores_option() {
  Option cores = option("cores", &engine::MeasuredCluster::millicores, "CPU cores of one worker, such as 2 or 0.5.");
  cores.type = OptionType::kDecimal;
  cores.set = [](void* cluster, std::string_view text) -> Result<void> {
    const Result<Decimal> value = parse_decimal(text);
    const int64_t thousandths = value && value->decimals <= 3 ? saturated_to(*value, 3) : -1;
    if (thousandths != 0 && (thousandths < 10 || thousandths > 10'000'000))
      return make_error(ErrorCode::kInvalid, "a number of cores from 0.01 to 10000, with at most three decimals");
    static_cast<engine::MeasuredCluster*>(cluster)->millicores = static_cast<uint32_t>(thousandths);
    return {};
  };
  cores.get = [](const void* cluster) {
    return decimal_text(static_cast<const engine::MeasuredCluster*>(cluster)->millicores, 3, 0);
  };
  return cores;
}

}  // namespace

const OptionTable& measured_cluster_options() {
  using engine::MeasuredCluster;
  static const OptionTable table("busy_on",
                                 {
                                     option("parallelism", &MeasuredCluster::parallelism,
                                            "Parallelism of the sources, and so of each operator without its own."),
                                     option("workers", &MeasuredCluster::workers, "Number of workers."),
                                     option("slots", &MeasuredCluster::slots, "Slots of one worker."),
                                     measured_cores_option(),
                                 });
  return table;
}

const OptionTable& real_job_options() {
  static const OptionTable table(
      "a scenario",
      {
          option("scale", &PipelineSpec::scale,
                 "`auto`: choose weights that make the run cheap, start warm, and report real units. The cluster is "
                 "not changed.")
              .one_of({"none", "auto"}),
          option("start", &PipelineSpec::start,
                 "`warm`: at time 0 the job is running and its state is full. `cold`: it is submitted then. `auto`: "
                 "warm with `scale: auto`, otherwise cold.")
              .one_of({"auto", "warm", "cold"}),
          option("flink_version", &PipelineSpec::flink_version,
                 "Flink version of the real job, such as 1.20.1. The model follows its handling of dead containers and "
                 "of leases, and `wavetank tune` prints its options."),
          option(
              "flink_set_in_job", &PipelineSpec::flink_set_in_job,
              "Flink options that the job sets in its own code, so that the cluster configuration cannot change them."),
          option(
              "flink_high_availability", &PipelineSpec::flink_high_availability,
              "Whether the real Flink cluster has high availability. Without it, the job is lost with its JobManager. "
              "While it is unknown, a run in which the only JobManager fails is inconclusive.")
              .one_of({"unknown", "enabled", "disabled"}),
          option("flink_checkpoints_in_pod", &PipelineSpec::flink_checkpoints_in_pod,
                 "Whether the checkpoint folder is local to a pod, as on an `emptyDir`. A scenario that deletes a pod "
                 "with checkpoint "
                 "files then fails, and any other restore is inconclusive."),
          option("flink_state_backend", &PipelineSpec::flink_state_backend,
                 "The state backend of the real job. `hashmap`: the state must fit into flink_heap. `default`: the "
                 "same, unless the job's code selects another backend. `forst`: a time limit is inconclusive. "
                 "`unknown`: RocksDB is assumed.")
              .one_of({"unknown", "rocksdb", "forst", "hashmap", "default"}),
          option("flink_heap", &PipelineSpec::flink_heap, "The JVM heap of one TaskManager. 0: unknown."),
          option("flink_disk", &PipelineSpec::flink_disk, "The disk space for RocksDB on one TaskManager. 0: unknown."),
          option("flink_autoscaler_window", &PipelineSpec::flink_autoscaler_window,
                 "The metrics window of the operator's autoscaler, which is not simulated. A run with a load that it "
                 "would react to is inconclusive. 0: there is no autoscaler."),
          option(
              "flink_sampled_cost", &PipelineSpec::flink_sampled_cost,
              "The cost per record that `import flink --measure-cost` measured on a sample. While "
              "engine.costs.per_record has this value, a time limit that a higher cost would break is inconclusive."),
      });
  return table;
}

const OptionTable& expected_output_options() {
  static const OptionTable table(
      "expect",
      {
          enum_option(
              "guarantee", &ExpectedOutput::guarantee,
              "The delivery guarantee to check. `exactly_once`: every record counts exactly once. `upsert`: the "
              "last result for each key and time is correct. `at_least_once`: no record is lost. `at_most_once`: no "
              "record is duplicated. `none`: the run may end without any output. `auto`: the guarantee that follows "
              "from engine.checkpoint.mode and the sinks' modes."),
          option("results", &ExpectedOutput::results, "Expected number of results in all sinks at the end of the run."),
          option("late", &ExpectedOutput::late, "Expected number of late records in all sinks at the end of the run."),
          option("dead_letters", &ExpectedOutput::dead_letters,
                 "Expected number of dead letters in all sinks at the end of the run."),
          harness::collection("sinks", "Expected counts for individual sinks, by sink name."),
          section("latency", &ExpectedOutput::latency, latency_options(),
                  "Limits on end-to-end latency, including the waits for watermarks and commits."),
          option("output_gap", &ExpectedOutput::output_gap, "The longest allowed time without newly committed output."),
      });
  return table;
}

const OptionTable& sink_expectation_options() {
  static const OptionTable table(
      "expect.sinks",
      {
          option("results", &SinkExpectation::results,
                 "Expected number of results in this sink at the end of the run."),
          option("late", &SinkExpectation::late, "Expected number of late records in this sink at the end of the run."),
          option("dead_letters", &SinkExpectation::dead_letters,
                 "Expected number of dead letters in this sink at the end of the run."),
      });
  return table;
}

const OptionTable& job_options() {
  static const OptionTable table(
      "job",
      {
          harness::collection("sources", "The job's sources, by name.").must_be_given(),
          harness::collection(
              "operators",
              "The job's operators, by name. Each has `from` and exactly one operator type with its settings."),
          harness::collection("sinks", "The job's sinks, by name.").must_be_given(),
          option(
              "state", &engine::JobSpec::state,
              "Size of a full checkpoint, or of all state stores without replicas. 0B: it follows from the entries."),
          option("busy", &engine::JobSpec::busy,
                 "Share of its time that the busiest task or worker is busy without faults. engine.costs.per_record is "
                 "derived from it. 0%: use that setting."),
          section("busy_on", &engine::JobSpec::busy_on, measured_cluster_options(),
                  "The cluster on which `busy` was measured, so that a smaller one is busier. A key that is 0 or left "
                  "out is as in the scenario."),
          option("max_parallelism", &engine::JobSpec::max_parallelism,
                 "Number of key groups. With 0 it is derived as in Flink: 1.5 times the largest parallelism, rounded "
                 "up to a power of two, and at least 128."),
      });
  return table;
}

const OptionTable& vertex_options() {
  static const OptionTable table(
      "vertex",
      {
          option("from", &VertexFields::from, "The source or operator to read from, or a list of them.")
              .must_be_given(),
          option("parallelism", &VertexFields::parallelism,
                 "Number of parallel subtasks. 0 uses the parallelism of the input or, for a source, one "
                 "subtask per partition."),
          option("state", &VertexFields::state,
                 "Size of the state of a stateful operator, over all its subtasks. 0B: its share of job.state."),
      });
  return table;
}

}  // namespace wavetank::adapter
