// The tables of a scenario's keys: one line a key.
#include "scenarios/text/fields.h"

#include "engine/operators/registry.h"
#include "faults/trigger.h"
#include "scenarios/text/field_builders.h"

namespace wavetank::scenarios {
namespace {

/// `at: start` or `at: end` of an `after:`, which is the kind of its trigger.
Option start_or_end() {
  Option option;
  option.name = "at";
  option.summary = "Whether the delay counts from the other fault's start or end.";
  option.choices = {"start", "end"};
  option.fresh = []() -> std::shared_ptr<void> { return std::make_shared<faults::Trigger>(); };
  option.set = [](void* object, std::string_view text) -> Result<void> {
    static_cast<faults::Trigger*>(object)->kind =
        text == "start" ? faults::Trigger::Kind::kFaultStart : faults::Trigger::Kind::kFaultEnd;
    return {};
  };
  option.get = [](const void* object) -> std::string {
    return static_cast<const faults::Trigger*>(object)->kind == faults::Trigger::Kind::kFaultStart ? "start" : "end";
  };
  return option;
}

/// `extends` is resolved before the tables are used, so it has no member.
Option extends_option() {
  Option option;
  option.name = "extends";
  option.summary =
      "A base file to inherit from, relative to this file. Maps are merged key by key, lists and plain values are "
      "replaced, and `null` removes an inherited key. `name`, `summary` and `reproduces` are not inherited.";
  return option;
}

const OptionTable& workers_options() {
  static const OptionTable table(
      "workers",
      {
          option("count", &WorkersSpec::count, "Number of workers."),
          option("slots", &WorkersSpec::slots, "Task slots per worker. A slot runs one parallel slice of the job."),
          option("cores", &WorkersSpec::cores, "CPU cores per worker."),
          option("zones", &WorkersSpec::zones, "Zones of the workers. Overrides `cluster.zones`."),
      });
  return table;
}

const OptionTable& network_options() {
  static const OptionTable table(
      "network", {
                     option("latency", &NetworkSpec::latency, "One-way latency between two machines."),
                     option("bandwidth", &NetworkSpec::bandwidth, "Bandwidth of each link, per direction."),
                     option("loss", &NetworkSpec::loss, "Fraction of messages that are lost."),
                     option("duplicate", &NetworkSpec::duplicate, "Fraction of messages that are duplicated."),
                     option("reorder", &NetworkSpec::reorder,
                            "Fraction of messages that are delayed by an extra latency, so that others overtake them."),
                 });
  return table;
}

const OptionTable& disk_options() {
  static const OptionTable table(
      "disk", {
                  option("latency", &DiskSpec::latency, "Latency of each disk operation."),
                  option("bandwidth", &DiskSpec::bandwidth, "Read and write bandwidth."),
                  option("capacity", &DiskSpec::capacity, "Capacity of each disk. 0B means unlimited."),
              });
  return table;
}

const OptionTable& store_disk_options() {
  static const OptionTable table(
      "store_disk", {
                        option("read", &StoreDiskSpec::read,
                               "Read bandwidth, shared by all workers. Defaults to `cluster.disk.bandwidth`."),
                        option("write", &StoreDiskSpec::write,
                               "Write bandwidth, shared by all workers. Defaults to `cluster.disk.bandwidth`."),
                    });
  return table;
}

const OptionTable& recovery_options() {
  static const OptionTable table(
      "recovery_time",
      {
          option("max", &RecoveryLimits::max, "Limit on every recovery."),
          option("calm", &RecoveryLimits::calm,
                 "Limit on the part of a recovery during which no fault is active, excluding restart delays."),
          option("p50", &RecoveryLimits::p50, "Limit on the median recovery time over all runs."),
          option("p90", &RecoveryLimits::p90, "Limit on the 90th percentile of recovery time over all runs."),
          option("p99", &RecoveryLimits::p99, "Limit on the 99th percentile of recovery time over all runs."),
      });
  return table;
}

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

}  // namespace

const OptionTable& cluster_options() {
  static const OptionTable table(
      "cluster",
      {
          option("zones", &ClusterSpec::zones,
                 "Names of failure domains, such as availability zones or racks. The machines of each role are "
                 "assigned to them round-robin, and a partition's replicas are spread over as many zones as possible."),
          option("coordinators", &ClusterSpec::coordinators,
                 "Number of coordinators (JobManagers): 1, or 3 or 5 with leader election."),
          section("workers", &ClusterSpec::workers, workers_options(), "The machines that run tasks (TaskManagers)."),
          option("brokers", &ClusterSpec::brokers,
                 "Number of log brokers. Also accepts `{count: 4, replicas: 3, min_in_sync: 2}`."),
          option("replicas", &ClusterSpec::replicas,
                 "Replication factor of each partition: 1, or 3 or 5 with leader election."),
          option("min_in_sync", &ClusterSpec::min_in_sync,
                 "Like Kafka's min.insync.replicas: a write waits for all in-sync replicas and is rejected while there "
                 "are fewer than this. With 0, a write waits for the fastest majority."),
          option("stores", &ClusterSpec::stores,
                 "Number of snapshot stores (checkpoint storage): 1, or 3 or 5 that each hold a copy."),
          option("clients", &ClusterSpec::clients, "Number of clients that produce the input."),
          section("network", &ClusterSpec::network, network_options(),
                  "Properties of every link between two machines."),
          section("disk", &ClusterSpec::disk, disk_options(), "Properties of every machine's disk."),
          section("store_disk", &ClusterSpec::store_disk, store_disk_options(),
                  "Disk bandwidth of the snapshot stores, if it differs from `cluster.disk`."),
      });
  return table;
}

const OptionTable& expect_options() {
  static const OptionTable table(
      "expect",
      {
          option("guarantee", &Expectations::guarantee,
                 "The delivery guarantee to check. `exactly_once`: every record counts exactly once. `upsert`: the "
                 "last result for each key and time is correct. `at_least_once`: no record is lost. `at_most_once`: no "
                 "record is duplicated. `none`: the run may end without any output.")
              .one_of({"exactly_once", "upsert", "at_least_once", "at_most_once", "none"}),
          option("results", &Expectations::results, "Expected number of results in all sinks at the end of the run."),
          option("late", &Expectations::late, "Expected number of late records in all sinks at the end of the run."),
          collection("sinks", "Expected counts for individual sinks, by sink name."),
          section("recovery_time", &Expectations::recovery_time, recovery_options(),
                  "Limits on recovery time, from a fault until the job has caught up."),
          section("latency", &Expectations::latency, latency_options(),
                  "Limits on end-to-end latency, including the waits for watermarks and commits."),
          option("output_gap", &Expectations::output_gap, "The longest allowed time without newly committed output."),
          option("converge_within", &Expectations::converge_within,
                 "Time after the last fault has ended within which the job must be healthy and caught up. If "
                 "checkpoints are 30s or more apart, the default grows by three intervals."),
          option("violated", &Expectations::violated,
                 "Invariants that are expected to be violated. The scenario fails if they hold."),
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
      });
  return table;
}

const OptionTable& reproduces_options() {
  static const OptionTable table(
      "reproduces",
      {
          option("build", &Reproduction::build, "The Wavetank build that produced the failure."),
          option("seed", &Reproduction::seed, "The seed of the failing run."),
          option("digest", &Reproduction::digest, "The digest of the failing run. Absent if the run crashed."),
          option("violated", &Reproduction::violated, "The invariants that the run violated."),
      });
  return table;
}

const OptionTable& job_options() {
  static const OptionTable table(
      "job",
      {
          collection("sources", "The job's sources, by name.").must_be_given(),
          collection("operators",
                     "The job's operators, by name. Each has `from` and exactly one operator type with its settings."),
          collection("sinks", "The job's sinks, by name.").must_be_given(),
          option("max_parallelism", &engine::JobSpec::max_parallelism,
                 "Number of key groups. With 0 it is derived as in Flink: 1.5 times the largest parallelism, rounded "
                 "up to a power of two, and at least 128."),
      });
  return table;
}

const OptionTable& vertex_options() {
  static const OptionTable table(
      "vertex", {
                    option("from", &VertexFields::from, "The source or operator to read from, or a list of them.")
                        .must_be_given(),
                    option("parallelism", &VertexFields::parallelism,
                           "Number of parallel subtasks. 0 uses the parallelism of the input or, for a source, one "
                           "subtask per partition."),
                });
  return table;
}

const OptionTable& fault_options() {
  static const OptionTable table(
      "fault",
      {
          option("id", &FaultFields::id,
                 "The fault's name in reports and in `after`. Defaults to F1, F2, … by position."),
          option("as", &FaultFields::as, "A name for the selected nodes, which later faults can use as a selector."),
          option("permanent", &FaultFields::permanent, "Never heal this fault, not even at the end of the run."),
          option("must_touch", &FaultFields::must_touch,
                 "Report the scenario as inconclusive if this fault has no effect in any run."),
      });
  return table;
}

const OptionTable& time_trigger_options() {
  using T = faults::Trigger;
  static const OptionTable table(
      "fault",
      {
          option("at", &T::at, "Start time. With `every`, the time of the first occurrence."),
          option("every", &T::period, "Repeat the fault with this period."),
          option("jitter", &T::jitter, "Shift each occurrence of `every` by a random time of up to this length."),
      });
  return table;
}

const OptionTable& event_trigger_options() {
  using T = faults::Trigger;
  static const OptionTable table(
      "on",
      {
          option("event", &T::event, "The engine event to wait for. `wavetank events` lists them."),
          option("message", &T::message, "Instead of an event: wait until a message of this type is about to be sent."),
          option("disk", &T::disk,
                 "Instead of an event: wait until this disk operation is about to start (append, read, sync, truncate, "
                 "rename, remove or list)."),
          option("phase", &T::phase, "The phase of the event. Defaults to its first phase."),
          option("by", &T::by, "Count only occurrences on these nodes."),
          option("nth", &T::nth, "The occurrence to wait for, counted from 1."),
          option("after", &T::at, "Delay between the event and the fault."),
      });
  return table;
}

const OptionTable& fault_trigger_options() {
  using T = faults::Trigger;
  static const OptionTable table(
      "after", {
                   option("fault", &T::fault, "The other fault's id.").must_be_given(),
                   start_or_end(),
                   option("delay", &T::at, "Delay between the other fault's start or end and this fault."),
               });
  return table;
}

const OptionTable& scenario_options() {
  static const OptionTable table(
      "a scenario",
      {
          option("version", &Scenario::version, "Version of the scenario format. Must be 1.").must_be_given(),
          extends_option(),
          option("name", &Scenario::name, "The scenario's name: lowercase letters, digits and hyphens.")
              .must_be_given(),
          option("summary", &Scenario::summary, "One sentence that describes the scenario."),
          option("tags", &Scenario::tags, "Tags for selecting scenarios with `--tag`."),
          option("not_simulated", &Scenario::not_simulated,
                 "Features of the real job that this scenario leaves out. Every run reports them."),
          option("flink_version", &Scenario::flink_version,
                 "Flink version of the real job, such as 1.20.1. `wavetank tune` prints the options of this version."),
          option(
              "flink_set_in_job", &Scenario::flink_set_in_job,
              "Flink options that the job sets in its own code, so that the cluster configuration cannot change them."),
          section("cluster", &Scenario::cluster, cluster_options(), "The machines, their disks and the network."),
          section("job", &Scenario::job, job_options(), "The job graph: sources, operators and sinks.").must_be_given(),
          section("workload", &Scenario::workload, workload_options(),
                  "The input records, generated or read from a file."),
          section("engine", &Scenario::engine, engine::engine_options(),
                  "Engine settings, such as checkpointing, heartbeats and restarts."),
          collection("faults", "The list of faults to inject."),
          section("failures", &Scenario::failures, failures_options(),
                  "The failure model: how often each kind of failure occurs. It is used by `wavetank tune` and for "
                  "yearly downtime estimates; `wavetank run` injects only `faults`."),
          section("expect", &Scenario::expect, expect_options(),
                  "Expectations that are checked in addition to the built-in invariants."),
          section("reproduces", &Scenario::reproduces, reproduces_options(),
                  "Written by Wavetank into a reproducer to identify the failing run. `wavetank run` then reports "
                  "whether the failure still occurs."),
      });
  return table;
}

Duration default_converge_within(const engine::CheckpointConfig& checkpoint) {
  const Duration usual = Expectations().converge_within;
  const Duration between = std::min(std::max(checkpoint.interval, checkpoint.min_pause), Duration{INT64_MAX / 8});
  return 2 * between < usual ? usual : usual + 3 * between;
}

std::string_view describe(OptionType type) {
  switch (type) {
    case OptionType::kBoolean:
      return "true or false";
    case OptionType::kInteger:
      return "an integer such as 500 or 10k";
    case OptionType::kDecimal:
      return "a number such as 30 or 4.50";
    case OptionType::kText:
      return "a string";
    case OptionType::kDuration:
      return "a duration such as 5s or 200ms";
    case OptionType::kCpuTime:
      return "a CPU time such as 3.5ns or 2us";
    case OptionType::kByteSize:
      return "a size such as 32KiB or 1MB";
    case OptionType::kBandwidth:
      return "a bandwidth such as 1Gbit/s, or unlimited";
    case OptionType::kRate:
      return "a rate such as 50k/s or 3/min";
    case OptionType::kProbability:
      return "a probability such as 0.1%";
    case OptionType::kDistribution:
      return "a duration, or a distribution such as lognormal(p50: 1ms, p99: 8ms)";
    case OptionType::kCountRange:
      return "a count or a range, such as 1200, 1000.. or 1000..1500";
    case OptionType::kTextList:
      return "a string or a list of strings";
    case OptionType::kSection:
      return "a map";
  }
  return "?";
}

}  // namespace wavetank::scenarios
