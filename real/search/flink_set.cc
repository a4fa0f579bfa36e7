// The id of a fault names the moment that it aims at, so that a record alone shows whether it has hit.
#include "real/search/flink_set.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "real/flink/analysis/events.h"
#include "real/samples/sample.h"
#include "wavetank/system.h"

namespace wavetank::real {
namespace {

/// Flink draws the time of the first checkpoint from the first interval. With a shorter one, it precedes the input.
constexpr Duration kShortestIntervalForStart = 10_s;
constexpr Duration kFlinkDowntime = 10_s;
/// The default of `high-availability.zookeeper.client.session-timeout`.
constexpr Duration kLeaderSession = 60_s;

/// 0 if there is none. A source task without a partition would hold the watermarks back, and we would have caused that.
uint32_t other_parallelism(const ApplicationSpec& spec) {
  const uint32_t own = std::min(spec.flink.facts.parallelism, 127U);
  const auto has_more = [&](const Sample& each) { return each.partitions() > own; };
  return std::ranges::all_of(read_input(spec).value_or(std::vector<Sample>()), has_more) ? own + 1 : own - 1;
}

class FlinkSet {
 public:
  explicit FlinkSet(const SearchSubject& subject) : subject_(subject) {}

  std::vector<Trial> make(const std::vector<Trial>& outages) {
    if (interval_ == 0_s) return without_checkpoints();
    add_at_commit("kill");      // finds state and buffers that the checkpoint lacks
    add_in_checkpoint("kill");  // replays a whole interval
    if (interval_ >= kShortestIntervalForStart)
      add(kJobManager, "the whole cluster is killed before the first checkpoint",
          {{"at-start", {}, "kill", {{"nodes", {"coordinator-1", "workers"}}}, std::max(kFlinkDowntime, lead_ / 2)}});
    add(kJobManager, "the JobManager is killed between two checkpoints",
        {signal("crash", midway(), "kill", "coordinator-1")});
    for (const Trial& outage : outages)
      if (outage.faults.front().trigger.message == "EndTxn") trials_.push_back(outage);
    if (subject_.profile.step("EndTxn") == nullptr && subject_.profile.step("Produce") != nullptr)
      add_unflushed_writes();
    add_catch_up();
    add_rescale(midway());
    add("checkpoint storage", "the checkpoint storage fails during a checkpoint",
        {{"storage", on("checkpoint.triggered", interval_), "kill", {{"nodes", {"store-1"}}}, kFlinkDowntime}});
    add_in_restore("kill");
    add_at_commit("pause");
    add_in_checkpoint("pause");
    add_spare(trials_.back());
    add_in_restore("pause");
    add(kJobManager, "the JobManager is killed as it completes a checkpoint",
        {signal("crash", on("checkpoint.completed"), "kill", "coordinator-1")});
    faults::Fault frozen = signal("freeze", midway(), "pause", "coordinator-1");
    frozen.lasting = std::max(spec_.flink.facts.heartbeat_timeout, kLeaderSession) + kFlinkDowntime;
    add(kJobManager, "the JobManager is paused beyond the heartbeat timeout", {frozen});
    return std::move(trials_);
  }

 private:
  static constexpr const char* kJobManager = "JobManager failures";

  std::vector<Trial> without_checkpoints() {
    const faults::Trigger later{.at = lead_ * 3};
    for (const char* kind : {"kill", "pause"}) add_signal("while input flows", {signal(kind, later, kind, "workers")});
    add(kJobManager, "the JobManager is killed", {signal("crash", later, "kill", "coordinator-1")});
    add_rescale(later);
    return std::move(trials_);
  }

  faults::Trigger on(const char* event, Duration later = {}) const {
    return {.kind = faults::Trigger::Kind::kEvent, .event = event, .since = lead_ + later};
  }
  faults::Trigger midway() const {
    faults::Trigger trigger = on("checkpoint.completed");
    trigger.at = interval_ / 3;
    return trigger;
  }
  faults::Fault signal(const char* id, const faults::Trigger& trigger, const std::string& kind,
                       const char* nodes) const {
    return {id,
            trigger,
            kind,
            {{"nodes", {nodes}}},
            kind == "pause" ? spec_.flink.facts.heartbeat_timeout + kFlinkDowntime : 1_s};
  }

  void add(const char* group, std::string description, std::vector<faults::Fault> faults) {
    trials_.push_back({.group = group,
                       .description = std::move(description),
                       .faults = std::move(faults),
                       .shape = {subject_.profile.workers, 1},
                       .fresh = true,
                       .alone = true});
  }
  void add_signal(const char* moment, const std::vector<faults::Fault>& faults) {
    const bool kills = faults.back().kind == "kill";
    const bool one = faults.back().arguments.front().values.front() == "here" || subject_.profile.workers == 1;
    add(kills ? "TaskManager kills" : "TaskManager pauses",
        fmt::format("{} {} {}", one ? "a TaskManager is" : "all TaskManagers are", kills ? "killed" : "paused", moment),
        faults);
  }

  /// Only a Kafka transaction shows where the sink runs, and lets the proxy stop the very commit.
  void add_at_commit(const char* kind) {
    const faults::Trigger commit{
        .kind = faults::Trigger::Kind::kEvent, .message = "EndTxn", .by = "workers", .since = lead_};
    add_signal("between a checkpoint's completion and the sink's commit",
               {subject_.profile.step("EndTxn") != nullptr
                    ? signal("at-commit", commit, kind, "here")
                    : signal("at-completion", on("checkpoint.completed"), kind, "workers")});
  }
  void add_in_checkpoint(const char* kind) {
    add_signal("during a checkpoint", {signal("in-checkpoint", on("snapshot.taken", interval_), kind, "here")});
  }
  /// Only with a spare TaskManager does the job go on during a pause, so that the old tasks wake up beside the new.
  static void add_spare(Trial& trial) {
    ++trial.shape.workers;
    trial.faults.back().lasting = trial.faults.back().lasting.value_or(0_s) + kFlinkDowntime * 2;
    trial.description += ", and a spare one takes over";
  }
  /// At a low rate, a producer's buffer is empty at most checkpoints. A sink that flushes only delays this one.
  void add_unflushed_writes() {
    const Duration early = std::min(lead_, kFlinkDowntime * 2);  // far below the delivery timeout
    faults::Fault drop{"drop",
                       on("checkpoint.completed"),
                       "drop",
                       {{"link", {"workers -> brokers"}}, {"type", {"Produce"}}},
                       early + 3_s};
    drop.trigger.at = std::max(interval_ - early, 0_s);
    faults::Fault kill = signal("crash", on("checkpoint.completed"), "kill", "workers");
    kill.trigger.nth = 2;
    add_signal("after a checkpoint during which the sink's writes were lost", {drop, kill});
  }
  /// A sample's backlog is read between two watermarks. Production's takes many fetches, and so one partition runs
  /// ahead.
  void add_catch_up() {
    faults::Fault kill = signal("crash", on("checkpoint.completed"), "kill", "workers");
    kill.lasting = lead_ * 3;
    add_signal("for a while, and the job catches up one partition at a time",
               {{std::string(kSlowFetches),
                 on("task.restoring"),
                 "delay",
                 {{"link", {"brokers -> workers"}}, {"type", {"FetchResponse"}}, {"add", {"300ms"}}},
                 kFlinkDowntime},
                kill});
  }
  void add_in_restore(const char* kind) {
    add_signal("during a restore", {signal("crash", on("checkpoint.completed"), "kill", "workers"),
                                    signal("in-restore", on("task.restoring"), kind, "here")});
  }
  void add_rescale(const faults::Trigger& trigger) {
    if (const uint32_t parallelism = other_parallelism(spec_); parallelism != 0)
      add("savepoints", fmt::format("the job stops with a savepoint, and resumes at parallelism {}", parallelism),
          {{"rescale", trigger, "rescale", {{"parallelism", {std::to_string(parallelism)}}}}});
  }

  const SearchSubject& subject_;
  const ApplicationSpec& spec_ = *application_of(subject_.scenario);
  Duration interval_ = spec_.flink.facts.checkpoint_interval;
  Duration lead_ = 1_s * (subject_.scenario.system->duration() / 10_s);  // so that a checkpoint has state
  std::vector<Trial> trials_;
};

/// "" if the fault came in time.
std::string lost_race(const Record& record, const std::vector<FlinkEvent>& events, const faults::LedgerEntry& fault) {
  const TimeSpan before{record.events.front().at, fault.start + Duration{1}};
  const FlinkEvent* const completed = last_named(events, "checkpoint.completed", before);
  if (fault.id == "at-start" && completed != nullptr)
    return "the first checkpoint had completed before the input began";
  if (fault.id == "at-commit" && completed == nullptr) return "the transaction ended without a checkpoint";
  if (fault.id == "at-completion" && completed != nullptr &&
      std::ranges::any_of(record.exchanges, [&](const Exchange& each) {
        return each.api == "OffsetCommit" && !each.reply && each.at > completed->at && each.at < fault.start;
      }))
    return "the tasks had already learnt of the checkpoint's completion";
  const FlinkEvent* const snapshot = last_named(events, "snapshot.taken", before);
  if (fault.id == "in-checkpoint" && snapshot != nullptr && std::ranges::any_of(events, [&](const FlinkEvent& each) {
        return each.name == "checkpoint.completed" && each.number == snapshot->number && each.at < fault.end;
      }))
    return "the TaskManager had already acknowledged the checkpoint";
  if (fault.id == "storage" && first_named(events, "checkpoint.aborted", {fault.start}) == nullptr)
    return "no checkpoint failed";
  int restoring = 0;
  for (const FlinkEvent& each : events)
    if (each.at >= record.first_fault() && each.at < fault.end && record.header.nodes[each.node].name == fault.what)
      restoring += static_cast<int>(each.name == "task.restoring") - static_cast<int>(each.name == "task.running");
  return fault.id == "in-restore" && restoring <= 0 ? "the tasks had already restored their state" : "";
}

std::optional<MissedMoment> missed_rescale(const std::vector<FlinkEvent>& events) {
  const FlinkEvent* const saved = last_named(events, "savepoint.completed");
  const FlinkEvent* const resumed = last_named(events, "job.deploying");
  if (saved == nullptr || resumed == nullptr || resumed->number < saved->number)
    return MissedMoment{"the job did not resume from a savepoint"};
  std::set<std::string> before;
  std::set<std::string> after;
  for (const FlinkEvent& each : events)
    if (each.name == "task.running") (each.at < saved->at ? before : after).insert(each.detail);
  if (before != after) return std::nullopt;
  return MissedMoment{"the job resumed correctly, but its code fixes the parallelism",
                      scenarios::SearchedFault::State::kNoEffect};
}

}  // namespace

bool is_flink_job(const SearchSubject& subject) {
  const ApplicationSpec* const spec = application_of(subject.scenario);
  return spec != nullptr && spec->flink.given();
}

std::vector<Trial> flink_trials(const SearchSubject& subject, const std::vector<Trial>& outages) {
  return FlinkSet(subject).make(outages);
}

std::vector<std::string> flink_limits(const SearchSubject& subject) {
  const ApplicationSpec& spec = *application_of(subject.scenario);
  std::vector<std::string> limits{
      "A Flink job gets no faults of single requests, brokers, services, disks or clocks, and no combinations, because "
      "each run is "
      "costly. List such faults under `faults`.",
      "A buffer that the job empties more often than input arrives is empty at most checkpoints, so a missing flush "
      "may need more records.",
      "The order of results and limits on time were not checked."};
  if (const Duration interval = spec.flink.facts.checkpoint_interval;
      interval > 0_s && interval < kShortestIntervalForStart)
    limits.emplace_back("No fault came before the first checkpoint, because that may precede the input.");
  if (other_parallelism(spec) == 0)
    limits.emplace_back("The job was not rescaled, because an input has one partition.");
  return limits;
}

std::optional<MissedMoment> missed_moment(const Record& record) {
  using enum scenarios::SearchedFault::State;
  const auto is_folder = [](const std::string& key) {
    return key.starts_with("execution.checkpointing.dir") || key.starts_with("state.checkpoints.dir");
  };
  const std::vector<FlinkEvent> events = flink_events(record);
  if (events.empty()) return MissedMoment{"Flink's log shows none of its steps"};
  for (const faults::LedgerEntry& fault : record.faults.ledger) {
    if (!fault.started)
      return MissedMoment{fault.what + "; the input must outlast two checkpoints and a recovery, so lower its `rate`"};
    if (fault.touched == 0) return MissedMoment{"it hit nothing", fault.id == "drop" ? kNoEffect : kDoubtful};
    if (fault.id == "storage" && first_named(events, "checkpoint.aborted") == nullptr &&
        std::ranges::none_of(record.header.replaced_settings, is_folder))
      return MissedMoment{"the job has no checkpoint folder", kNoEffect};
    if (fault.kind == "rescale") return missed_rescale(events);
    if (const std::string race = lost_race(record, events, fault); !race.empty())
      return MissedMoment{.reason = "it missed its moment: " + race, .by_luck = true};
  }
  return std::nullopt;
}

}  // namespace wavetank::real
