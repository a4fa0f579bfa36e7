// Each difference, with the condition under which a run reaches it and what it can change.
#include "systems/spark/caveats.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/operators/keyed_types.h"
#include "faults/simulated_recovery.h"
#include "oracle/reference/reference.h"
#include "oracle/reference/ways.h"
#include "systems/pipeline/caveats.h"
#include "systems/spark/analysis.h"

namespace wavetank::spark {
namespace {

constexpr DifferenceName kSparkAggregateRows{
    "spark-aggregate-rows",
    "A running aggregate emitted a row for each record, and the scenario expects a number of results. Spark emits one "
    "for each key and batch."};
constexpr DifferenceName kSparkLateDuplicates{
    "spark-late-duplicates", "Rows reached a deduplication behind the watermark. Spark drops them as late."};
constexpr DifferenceName kSparkLostCheckpoint{
    "spark-lost-checkpoint",
    "The checkpoint was lost, and the query began again at the earliest offsets. By default Spark begins at the latest "
    "(startingOffsets), and so loses the input of the outage. Keep checkpointLocation on storage that outlives the "
    "pods."};
constexpr DifferenceName kSparkStartup{
    "spark-startup", "The driver restarted with the default start-up times, which are those of an overloaded machine."};
constexpr DifferenceName kSparkBatchMemory{
    "spark-batch-memory",
    "The input of a batch exceeded an executor's memory. Accept this if your query keeps its batch in memory, as one "
    "that caches, collects or converts it does."};
constexpr DifferenceName kSparkJoinWatermark{
    "spark-join-watermark",
    "An operator behind an interval join used the watermark of the sources. Spark delays it by the join's bounds."};
constexpr DifferenceName kSparkPartialAggregation{
    "spark-partial-aggregation", "All rows of an aggregate were shuffled. Spark combines them first, which is faster."};
constexpr DifferenceName kSparkSharedQuery{
    "spark-shared-query",
    "One query wrote several sinks, so they shared a watermark or a failure. Accept this if foreachBatch writes them."};
constexpr DifferenceName kSparkSilentDriver{"spark-silent-driver",
                                            "A driver without a supervisor was silent beyond spark.driver_timeout and "
                                            "continued. The cluster manager can end it."};
constexpr DifferenceName kSparkSilentWorker{
    "spark-silent-worker",
    "The driver waited for a silent executor. A standalone master reports a lost machine sooner."};
constexpr DifferenceName kSparkStoreRepair{"spark-store-repair",
                                           "The query failed after stores had lost their copies of the checkpoint. "
                                           "HDFS and object stores restore lost copies.",
                                           true};
constexpr DifferenceName kSparkTwoDrivers{
    "spark-two-drivers", "Two drivers ran at once, and the stores rejected the older one. Spark has no such fencing."};
constexpr DifferenceName kSparkUnsteadyBatches{
    "spark-unsteady-batches",
    "Outside any recovery, batches overran their trigger by varying times. The fault-free run then shows no usual "
    "delay, so a recovery may be longer than measured."};
constexpr DifferenceName kSparkYarnAttempts{
    "spark-yarn-attempts",
    "The driver restarted more than once on YARN. Accept this if your spark.yarn.maxAppAttempts allows it."};

/// The whole rows that reach `vertex`, as the reference has them.
engine::Rows rows_into(const pipeline::Deployment& deployment, const engine::VertexSpec& vertex) {
  engine::JobSpec job = deployment.job;
  const std::string tap = "into " + vertex.name;
  job.vertices.push_back({tap, engine::VertexKind::kSink, "log", {}, vertex.inputs});
  job.vertices.back().schema = vertex.schema;
  std::vector<oracle::InputPartition> input;
  for (const pipeline::SourceInput& source : deployment.inputs.sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p)
      for (const pipeline::ReadRun& read : deployment.whole.partitions.at({source.topic, p}).runs)
        input.push_back({source.source, p, read.span()});
  const oracle::RecordedSchedule schedule(deployment.arrivals);
  return std::move(oracle::evaluate(job, input, {}, {.schedule = &schedule, .by_schedule_only = true}).rows.at(tap));
}

/// The rows whose time the watermark had reached when they arrived at the vertex with this number.
uint64_t rows_behind_watermark(const pipeline::Deployment& deployment, uint32_t vertex) {
  std::vector<std::pair<uint64_t, int64_t>> arrivals;  // the row's id and the watermark
  for (const engine::ArrivalTrace& trace : deployment.arrivals) {
    if (trace.vertex != vertex) continue;
    size_t next = 0;
    for (const engine::ArrivalTrace::Run& run : trace.runs)
      for (; next < run.end; ++next) arrivals.emplace_back(trace.ids[next], run.watermark_ns);
  }
  std::ranges::sort(arrivals);
  const engine::Rows rows = rows_into(deployment, deployment.job.vertices[vertex]);
  uint64_t behind = 0;
  for (const engine::Record& row : rows) {
    const uint64_t id = engine::arrival_id(row, rows.width(), 0);
    const auto late = std::ranges::lower_bound(arrivals, std::pair(id, row.time_ns));
    behind += late != arrivals.end() && late->first == id;
  }
  return behind;
}

void add_operator_caveats(const pipeline::Deployment& deployment, bool judged, Details& details) {
  for (uint32_t number = 0; number < deployment.job.vertices.size(); ++number) {
    const engine::VertexSpec& vertex = deployment.job.vertices[number];
    if (vertex.type == "running_aggregate")
      pipeline::add_caveat(kSparkAggregateRows,
                           fmt::format("{} emits a row for each record, as flatMapGroupsWithState can. Spark's own "
                                       "aggregates emit one row per key and batch.",
                                       vertex.name),
                           pipeline::expects_results(*deployment.scenario), details);
    if (!judged || vertex.type != "deduplicate" ||
        engine::settings_from<engine::DeduplicateSettings>(vertex).within == 0_s)
      continue;
    if (const uint64_t rows = rows_behind_watermark(deployment, number); rows != 0)
      pipeline::add_caveat(kSparkLateDuplicates,
                           fmt::format("Operator '{}' processed {} row{} behind the watermark. Spark's "
                                       "dropDuplicatesWithinWatermark drops such rows as late.",
                                       vertex.name, fmt::group_digits(rows), rows == 1 ? "" : "s"),
                           true, details);
  }
}

bool expects_row_counts(const scenarios::Scenario& scenario) {
  const pipeline::ExpectedOutput& expect = pipeline::expected_output(scenario);
  return expect.results || expect.late || !expect.sinks.empty();
}

/// Whether a source that a sink does not read can hold back the watermark of its windows and joins.
bool shares_watermark(const engine::JobSpec& job) {
  return std::ranges::any_of(job.vertices, [&](const engine::VertexSpec& sink) {
    if (sink.kind != engine::VertexKind::kSink) return false;
    const std::map<std::string, uint64_t> own = oracle::ways_to(job, sink.name);
    bool foreign_source = false;
    bool waits = false;
    for (const engine::VertexSpec& vertex : job.vertices) {
      foreign_source |= vertex.kind == engine::VertexKind::kSource && !own.contains(vertex.name);
      waits |= own.contains(vertex.name) && needs_watermark(vertex);
    }
    return foreign_source && waits;
  });
}

/// By how much Spark delays the watermark of a vertex for the interval joins before it.
Duration join_delay(const engine::JobSpec& job, const engine::VertexSpec& vertex) {
  const std::map<std::string, uint64_t> upstream = oracle::ways_to(job, vertex.name);
  Duration delay;
  for (const engine::VertexSpec& join : job.vertices) {
    if (join.type != "interval_join" || !upstream.contains(join.name)) continue;
    const auto bounds = engine::settings_from<engine::JoinSettings>(join);
    delay += std::max(bounds.upper, 0_s - bounds.lower);
  }
  return delay;
}

void add_join_caveat(const FinishedQuery& query, bool counted, Details& details) {
  const engine::JobSpec& job = query.deployment.job;
  Duration delay;
  bool dropped = false;
  for (uint32_t number = 0; number < job.vertices.size(); ++number) {
    if (!needs_watermark(job.vertices[number])) continue;
    const Duration own = join_delay(job, job.vertices[number]);
    delay = std::max(delay, own);
    dropped |= own != 0_s && std::ranges::count(query.dropped, number, &DroppedRows::vertex) != 0;
  }
  if (delay == 0_s) return;
  const std::string text =
      "An operator behind an interval join used the watermark of the sources. Spark delays it by the join's bounds, so "
      "results come later and fewer rows are late.";
  if (dropped && counted)
    pipeline::add_caveat(kSparkJoinWatermark, text, true, details);
  else
    pipeline::add_timing_caveat(kSparkJoinWatermark, text, {.slower = delay}, details);
}

void add_plan_caveats(const FinishedQuery& query, Details& details) {
  const engine::JobSpec& job = query.deployment.job;
  const bool counted = expects_row_counts(*query.deployment.scenario);
  if (std::ranges::count(job.vertices, engine::VertexKind::kSink, &engine::VertexSpec::kind) > 1) {
    const std::string text =
        "All sinks are written by one query. In Spark each has a query of its own, unless foreachBatch writes them.";
    const bool shared = shares_watermark(job);
    const bool coupled = shared || query.history.abandoned_tasks();
    if (shared && counted)
      pipeline::add_caveat(kSparkSharedQuery, text, true, details);
    else
      pipeline::add_timing_caveat(kSparkSharedQuery, text, {.faster = coupled ? pipeline::kUnbounded : 0_s}, details);
  }
  add_join_caveat(query, counted, details);
  // Reported only if the rows take a batch longer than its planning does.
  const Duration overhead = query.application.config.batch_overhead;
  const Duration work = query.history.median_batch() - overhead;
  if (work > overhead && std::ranges::any_of(job.vertices, is_aggregate))
    pipeline::add_timing_caveat(kSparkPartialAggregation,
                                "All rows of an aggregate were shuffled. Spark combines the rows of a key first, so "
                                "its batches can be shorter, above all with a hot key.",
                                {.faster = work}, details);
}

void add_batch_time_caveat(const FinishedQuery& query, Details& details) {
  const Duration real = query.application.config.observed_batch_time;
  const Duration simulated = query.history.median_batch();
  if (real == 0_s || simulated == 0_s || std::max(real, simulated) - std::min(real, simulated) <= real / 4) return;
  details.caveats.push_back(fmt::format(
      "The median batch took {}, but a batch of the real query takes {}. Adjust job.busy or spark.batch_overhead.",
      for_people(simulated), for_people(real)));
}

/// A batch that overruns its trigger makes the next one larger, so a run drifts away from its fault-free run at random.
void add_unsteady_batch_caveat(const FinishedQuery& query, Details& details) {
  const std::vector<faults::LedgerEntry> disruptions = faults::disrupting_faults(query.ledger);
  if (disruptions.empty()) return;
  Duration shortest = pipeline::kUnbounded;
  Duration longest;
  for (const Interval& batch : query.history.batch_spans()) {
    const Duration took = batch.ended - batch.began;
    // The end of the input shortens the last batches.
    if (batch.began < query.deployment.inputs.end()) shortest = std::min(shortest, took);
    const auto overlaps = [&](const faults::Episode& one) {
      return one.began < batch.ended && batch.began < one.ended;
    };
    if (batch.began >= disruptions.front().first_effect && std::ranges::none_of(query.recoveries, overlaps))
      longest = std::max(longest, took);
  }
  const Duration trigger = query.application.config.trigger;
  if (longest <= trigger || longest - shortest <= std::max(faults::kRecoveryHold, shortest / 10)) return;
  pipeline::add_caveat(
      kSparkUnsteadyBatches,
      fmt::format("Batches took from {} to {} outside any recovery, with a trigger of {}. That can hide the end "
                  "of a recovery. Add cores, raise spark.trigger, or limit the latency instead.",
                  for_people(shortest), for_people(longest), format_option(trigger)),
      query.deployment.scenario->expect.recovery_time != faults::RecoveryLimits{}, details);
}

void add_driver_caveats(const FinishedQuery& query, Details& details) {
  const Config& config = query.application.config;
  const QueryHistory& history = query.history;
  if (history.failures() != 0 && history.restarts() != 0)
    details.caveats.emplace_back(
        "The query failed and was restarted. Spark does that only under a supervisor (spark.supervise).");
  const StartupTimes& startup = config.startup;
  if (history.restarts() != 0 &&
      (startup.driver == StartupTimes().driver || startup.first_batch == StartupTimes().first_batch))
    pipeline::add_timing_caveat(
        kSparkStartup,
        "The driver's start-up times are those of an overloaded test machine. Set spark.startup to your own.",
        {.faster = startup.driver + startup.first_batch}, details);
  if (history.overlapped())
    pipeline::add_caveat(kSparkTwoDrivers,
                         "The stores rejected a driver whose successor had started. In Spark both continue until one "
                         "of them writes a log entry that exists, and both can write to the sinks until then.",
                         true, details);
  if (query.silent_driver)
    pipeline::add_caveat(kSparkSilentDriver,
                         "The driver was silent for longer than spark.driver_timeout, and was left running. A cluster "
                         "manager that loses its machine ends it, and without spark.supervise starts no other.",
                         true, details);
  if (config.cluster_manager == "yarn" && history.restarts() > 1)
    pipeline::add_caveat(kSparkYarnAttempts,
                         "The driver restarted more than once. By default YARN gives an application two attempts "
                         "(spark.yarn.maxAppAttempts).",
                         true, details);
}

void add_failure_caveats(const FinishedQuery& query, Details& details) {
  const Config& config = query.application.config;
  const auto idempotent = [](const Stage& stage) { return stage.sink && stage.sink->idempotent; };
  if (query.history.abandoned_tasks() && std::ranges::any_of(query.application.stages.all, idempotent))
    details.caveats.emplace_back(
        "A transactional sink stands for one that is idempotent by batch number, such as Delta Lake. Spark's Kafka "
        "sink (`mode: plain`) is not, and can get duplicates from this failure.");
  if (query.input_overflow)
    pipeline::add_caveat(kSparkBatchMemory,
                         "Each task kept its input in memory, as in a query that caches, collects or converts its "
                         "batch. A query that only streams its rows needs less.",
                         true, details);
  const Duration detection = config.network_timeout + config.timeout_check_interval;
  if (query.history.executor_timed_out() && config.cluster_manager == "standalone" && detection > config.driver_timeout)
    pipeline::add_timing_caveat(kSparkSilentWorker,
                                "The driver waited spark.network_timeout for a silent executor. If its whole machine "
                                "is silent, a standalone master reports that after spark.worker.timeout.",
                                {.faster = detection - config.driver_timeout}, details);
  const auto destroys_copies = [](const faults::LedgerEntry& fault) {
    return fault.touched != 0 && (fault.kind == "replace" || fault.kind == "corrupt_disk") &&
           std::ranges::count(fault.roles, "store") != 0;
  };
  if (query.history.began_anew() && std::ranges::any_of(query.ledger, destroys_copies))
    pipeline::add_caveat(kSparkLostCheckpoint, std::string(kSparkLostCheckpoint.sentence), true, details);
  if (query.application.stores.size() > 1 && std::ranges::any_of(query.ledger, destroys_copies) &&
      query.history.failures() != 0)
    pipeline::add_caveat(kSparkStoreRepair,
                         "The query failed after a store had lost its files, and no other store copied them back. HDFS "
                         "and object stores restore lost copies.",
                         true, details);
}

}  // namespace

std::vector<DifferenceName> difference_names() {
  return {
      kSparkAggregateRows,      kSparkBatchMemory, kSparkJoinWatermark,   kSparkLateDuplicates, kSparkLostCheckpoint,
      kSparkPartialAggregation, kSparkSharedQuery, kSparkSilentDriver,    kSparkSilentWorker,   kSparkStartup,
      kSparkStoreRepair,        kSparkTwoDrivers,  kSparkUnsteadyBatches, kSparkYarnAttempts};
}

void add_caveats(const FinishedQuery& query, Details& details) {
  if (query.application.refused) return;
  add_batch_time_caveat(query, details);
  add_unsteady_batch_caveat(query, details);
  add_plan_caveats(query, details);
  add_failure_caveats(query, details);
  add_driver_caveats(query, details);
  add_operator_caveats(query.deployment, query.judged, details);
}

}  // namespace wavetank::spark
