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
  option.summary = "Counted from that fault's start or from its end.";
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
          option("count", &WorkersSpec::count, "How many workers there are."),
          option("slots", &WorkersSpec::slots, "Slots of a worker; each takes one slice of the job."),
          option("cores", &WorkersSpec::cores, "Cores of a worker's machine."),
          option("zones", &WorkersSpec::zones, "The same of the workers alone, in place of `cluster.zones`."),
      });
  return table;
}

const OptionTable& network_options() {
  static const OptionTable table(
      "network", {
                     option("latency", &NetworkSpec::latency, "One way, from one machine to another."),
                     option("bandwidth", &NetworkSpec::bandwidth, "Of each link, in each direction."),
                     option("loss", &NetworkSpec::loss, "Share of datagrams that are lost."),
                     option("duplicate", &NetworkSpec::duplicate, "Share of datagrams that arrive twice."),
                     option("reorder", &NetworkSpec::reorder, "Share of datagrams that take an extra latency."),
                 });
  return table;
}

const OptionTable& disk_options() {
  static const OptionTable table("disk",
                                 {
                                     option("latency", &DiskSpec::latency, "Of each operation."),
                                     option("bandwidth", &DiskSpec::bandwidth, "Of reading and writing."),
                                     option("capacity", &DiskSpec::capacity, "Room on each disk; 0B is unlimited."),
                                 });
  return table;
}

const OptionTable& store_disk_options() {
  static const OptionTable table("store_disk", {
                                                   option("read", &StoreDiskSpec::read,
                                                          "Of reading, by all workers together; else disk.bandwidth."),
                                                   option("write", &StoreDiskSpec::write, "Of writing, likewise."),
                                               });
  return table;
}

const OptionTable& recovery_options() {
  static const OptionTable table(
      "recovery_time",
      {
          option("max", &RecoveryLimits::max, "No recovery takes longer."),
          option("calm", &RecoveryLimits::calm,
                 "No recovery goes on for longer while nothing is wrong any more; pauses before a restart apart."),
          option("p50", &RecoveryLimits::p50, "Half of all recoveries take at most this; judged over a suite."),
          option("p90", &RecoveryLimits::p90, "90 % of all recoveries take at most this; judged over a suite."),
          option("p99", &RecoveryLimits::p99, "99 % of all recoveries take at most this; judged over a suite."),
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
                 "Zones, racks or whatever fails as a whole. The machines of each role are dealt to them in turn, and "
                 "replicas of a partition to as many as there are."),
          option("coordinators", &ClusterSpec::coordinators,
                 "Machines that coordinate the job: 1, or 3 or 5 that elect the one that leads."),
          section("workers", &ClusterSpec::workers, workers_options(), "Machines that run tasks."),
          option("brokers", &ClusterSpec::brokers,
                 "Machines that keep the log. `{count: 4, replicas: 3, min_in_sync: 2}` gives the next two with it."),
          option("replicas", &ClusterSpec::replicas,
                 "Brokers that keep a copy of each partition: 1, or 3 or 5 that elect the one that serves it."),
          option("min_in_sync", &ClusterSpec::min_in_sync,
                 "If given, a write waits for all replicas that are in sync, as in Kafka, and is refused while fewer "
                 "than so many are. Else it waits for the fastest majority."),
          option("stores", &ClusterSpec::stores, "Machines that keep snapshots: 1, or 3 or 5 that have a copy each."),
          option("clients", &ClusterSpec::clients, "Machines that send the workload."),
          section("network", &ClusterSpec::network, network_options(), "Every link between two machines."),
          section("disk", &ClusterSpec::disk, disk_options(), "Every machine's disk."),
          section("store_disk", &ClusterSpec::store_disk, store_disk_options(),
                  "Bandwidth of the snapshot store, where it is another than a disk's."),
      });
  return table;
}

const OptionTable& expect_options() {
  static const OptionTable table(
      "expect",
      {
          option("guarantee", &Expectations::guarantee,
                 "What is asked of the output. `exactly_once`: each record counts exactly once. Where less is "
                 "promised: `upsert`: the last result of each key and time is right; `at_least_once`: nothing is lost; "
                 "`at_most_once`: nothing counts twice. `none`: a run may end without any output.")
              .one_of({"exactly_once", "upsert", "at_least_once", "at_most_once", "none"}),
          option("results", &Expectations::results, "How many results all sinks hold together in the end."),
          option("late", &Expectations::late, "How many late records all sinks hold together in the end."),
          collection("sinks", "The same of single sinks, by their names."),
          section("recovery_time", &Expectations::recovery_time, recovery_options(), "How long recoveries may take."),
          section("latency", &Expectations::latency, latency_options(),
                  "Limits on end-to-end latency, including the waits for watermarks and commits."),
          option("output_gap", &Expectations::output_gap, "The longest allowed time without newly committed output."),
          option("converge_within", &Expectations::converge_within,
                 "Time after healing, when all faults are over, in which the job is healthy again and has caught up."),
          option("violated", &Expectations::violated, "Invariants that this scenario is meant to break."),
      });
  return table;
}

const OptionTable& sink_expectation_options() {
  static const OptionTable table(
      "expect.sinks", {
                          option("results", &SinkExpectation::results, "How many results it holds in the end."),
                          option("late", &SinkExpectation::late, "How many late records it holds in the end."),
                      });
  return table;
}

const OptionTable& reproduces_options() {
  static const OptionTable table(
      "reproduces", {
                        option("build", &Reproduction::build, "The build of wavetank with which it failed."),
                        option("seed", &Reproduction::seed, "The seed of the run."),
                        option("digest", &Reproduction::digest, "The digest of the run; none if it crashed."),
                        option("violated", &Reproduction::violated, "The invariants that it violated."),
                    });
  return table;
}

const OptionTable& job_options() {
  static const OptionTable table(
      "job", {
                 collection("sources", "What the job reads, by name.").must_be_given(),
                 collection("operators", "What it computes, by name: `from`, and one operator with its settings."),
                 collection("sinks", "What it writes, by name.").must_be_given(),
                 option("max_parallelism", &engine::JobSpec::max_parallelism,
                        "Number of key groups. 0: 1.5 times the largest parallelism, rounded up to a power of two, at "
                        "least 128, as in Flink."),
             });
  return table;
}

const OptionTable& vertex_options() {
  static const OptionTable table(
      "vertex", {
                    option("from", &VertexFields::from, "The source or operator it reads from, or a list of them.")
                        .must_be_given(),
                    option("parallelism", &VertexFields::parallelism,
                           "Number of tasks; 0 is that of what it reads from, for a source one a partition."),
                });
  return table;
}

const OptionTable& fault_options() {
  static const OptionTable table(
      "fault",
      {
          option("id", &FaultFields::id, "Its name, for other faults and reports; F1, F2, … by place if not given."),
          option("as", &FaultFields::as, "Name for the nodes it chose, for later faults."),
          option("permanent", &FaultFields::permanent, "Healing before the end of a run leaves it."),
          option("must_touch", &FaultFields::must_touch, "A suite in which it never touches anything is inconclusive."),
      });
  return table;
}

const OptionTable& time_trigger_options() {
  using T = faults::Trigger;
  static const OptionTable table(
      "fault", {
                   option("at", &T::at, "Starts then; with `every`, the first time."),
                   option("every", &T::period, "Starts again after each of these periods."),
                   option("jitter", &T::jitter, "Each start of `every` is shifted by up to this much, by chance."),
               });
  return table;
}

const OptionTable& event_trigger_options() {
  using T = faults::Trigger;
  static const OptionTable table(
      "on", {
                option("event", &T::event, "The engine's event."),
                option("message", &T::message, "In its place: a message of this type is about to leave."),
                option("disk", &T::disk,
                       "In its place: such a disk operation is about to begin: append, read, sync, truncate, rename, "
                       "remove, list."),
                option("phase", &T::phase, "Which moment of the event; the first if not given."),
                option("by", &T::by, "Only of these nodes."),
                option("nth", &T::nth, "Which occurrence, from 1."),
                option("after", &T::at, "Time from the event to the fault."),
            });
  return table;
}

const OptionTable& fault_trigger_options() {
  using T = faults::Trigger;
  static const OptionTable table("after", {
                                              option("fault", &T::fault, "The other fault's id.").must_be_given(),
                                              start_or_end(),
                                              option("delay", &T::at, "Time from there to this fault."),
                                          });
  return table;
}

const OptionTable& scenario_options() {
  static const OptionTable table(
      "a scenario",
      {
          option("version", &Scenario::version, "Of this format: 1.").must_be_given(),
          extends_option(),
          option("name", &Scenario::name, "Short name: small letters, digits and dashes.").must_be_given(),
          option("summary", &Scenario::summary, "What it shows, in one sentence."),
          option("tags", &Scenario::tags, "Words by which suites choose scenarios."),
          option("not_simulated", &Scenario::not_simulated,
                 "Features of the real job that this scenario leaves out. Every run reports them."),
          section("cluster", &Scenario::cluster, cluster_options(), "The machines and what is between them."),
          section("job", &Scenario::job, job_options(), "Sources, operators and sinks.").must_be_given(),
          section("workload", &Scenario::workload, workload_options(), "The records that come in."),
          section("engine", &Scenario::engine, engine::engine_options(), "The engine's settings."),
          collection("faults", "What goes wrong: a list."),
          section(
              "failures", &Scenario::failures, failures_options(),
              "How often what fails: for `wavetank tune`, and for the minutes a year of reports. A run has the faults "
              "above."),
          section("expect", &Scenario::expect, expect_options(), "What must hold, beside every invariant."),
          section("reproduces", &Scenario::reproduces, reproduces_options(),
                  "Of a kept failure, as `run` writes it: the run that failed. `run` then says what has become of it."),
      });
  return table;
}

std::string_view describe(OptionType type) {
  switch (type) {
    case OptionType::kBoolean:
      return "true or false";
    case OptionType::kInteger:
      return "a whole number such as 500 or 10k";
    case OptionType::kDecimal:
      return "a number such as 30 or 4.50";
    case OptionType::kText:
      return "a text";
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
      return "a text or a list of texts";
    case OptionType::kSection:
      return "a map";
  }
  return "?";
}

}  // namespace wavetank::scenarios
