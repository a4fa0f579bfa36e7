// The messages are those of Flink 1.17 to 2: CheckpointCoordinator, CheckpointFailureManager, Execution, Task,
// DefaultExecutionGraph, JobMaster, SubtaskCheckpointCoordinatorImpl and KafkaCommitter.
#include "tester/flink/analysis/events.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <charconv>
#include <map>
#include <utility>

#include "base/counted.h"
#include "base/escape.h"
#include "base/text.h"
#include "tester/record/versions.h"

namespace wavetank::tester {
namespace {

constexpr size_t kLongestFlinkDetail = 200;
constexpr std::string_view kRootCause = "; caused by ";

std::string_view up_to(std::string_view text, std::string_view end) { return text.substr(0, text.find(end)); }
/// "" if `text` lacks `start`.
std::string_view following(std::string_view text, std::string_view start) {
  return mentions(text, start) ? text.substr(text.find(start) + start.size()) : "";
}

int64_t number_after(std::string_view text, std::string_view start) {
  const std::string_view rest = following(text, start);
  uint32_t number = 0;
  std::from_chars(rest.data(), rest.data() + rest.size(), number);
  return number;
}

std::string flink_text(std::string_view name, int64_t number = 0, std::string_view detail = {}) {
  return fmt::format("{}{}{}{}", name, number > 0 ? fmt::format(" {}", number) : "", detail.empty() ? "" : ": ",
                     escape::excerpt(detail, kLongestFlinkDetail));
}

/// "Map (1/2)" of "Map (1/2)#0 (ATTEMPT) switched from …".
std::string_view switched_task(std::string_view message) {
  const std::string_view subject = up_to(message, ") switched from ");
  return subject.substr(0, subject.rfind(')') + 1);
}

/// Without its package; "" unless the line begins with the name of a class.
std::string exception_on(std::string_view line) {
  const std::string_view type = up_to(line, ":");
  if (mentions(type, " ") || !mentions(type, ".")) return {};
  return escape::excerpt(line.substr(type.rfind('.') + 1), kLongestFlinkDetail);
}

std::string task_manager_event(std::string_view message) {
  constexpr std::string_view kSnapshot = " - finished synchronous part of checkpoint ";
  if (mentions(message, kSnapshot))
    return flink_text("snapshot.taken", number_after(message, kSnapshot), up_to(message, kSnapshot));
  if (message.ends_with(") switched from DEPLOYING to INITIALIZING."))
    return flink_text("task.restoring", 0, switched_task(message));
  if (message.ends_with(") switched from INITIALIZING to RUNNING."))
    return flink_text("task.running", 0, switched_task(message));
  if (message.starts_with("Unable to commit transaction (")) return "sink.commit-skipped";
  return {};
}

}  // namespace

std::vector<EventType> flink_event_types() {
  return {{"checkpoint.triggered", {}, "Flink's JobManager began a checkpoint."},
          {"snapshot.taken", {}, "A task took its snapshot, and has yet to store and acknowledge it."},
          {"checkpoint.completed", {}, "The JobManager completed a checkpoint, and is about to notify the tasks."},
          {"checkpoint.aborted", {}, "A checkpoint or a savepoint failed."},
          {"savepoint.triggered", {}, "The JobManager began a savepoint."},
          {"savepoint.completed", {}, "The JobManager completed a savepoint."},
          {"worker.lost", {}, "The job disconnected from a TaskManager."},
          {"task.failed", {}, "The JobManager learnt that a task had failed."},
          {"job.restarting", {}, "The job, or a region of it, began to restart."},
          {"job.deploying", {}, "The JobManager chose the checkpoint to restore, or found none."},
          {"task.restoring", {}, "A task began to restore its state."},
          {"task.running", {}, "A task began to process records."},
          {"job.running", {}, "All tasks are running."},
          {"job.failed", {}, "The job failed permanently."},
          {"job.finished", {}, "The job ended, as after a stop with a savepoint."},
          {"sink.commit-skipped", {}, "A broker refused a commit of the Kafka sink, and the sink continued."},
          {"window.late", {}, "An operator's `numLateRecordsDropped` has risen."}};
}

std::vector<FlinkEvent> flink_events(const Record& record) {
  std::vector<FlinkEvent> events;
  if (record.header.flink_version.empty()) return events;
  for (const ProcessEvent& each : record.events)
    if (const std::string_view head = up_to(each.text, ": "); each.kind == ProcessEvent::Kind::kMarked)
      events.push_back({each.at, each.node, std::string(up_to(head, " ")), number_after(head, " "),
                        std::string(following(each.text, ": "))});
  return events;
}

const FlinkEvent* first_named(const std::vector<FlinkEvent>& events, std::string_view name, TimeSpan within) {
  for (const FlinkEvent& each : events)
    if (each.name == name && each.at >= within.from && each.at < within.to) return &each;
  return nullptr;
}

const FlinkEvent* last_named(const std::vector<FlinkEvent>& events, std::string_view name, TimeSpan within) {
  const FlinkEvent* last = nullptr;
  for (const FlinkEvent& each : events)
    if (each.name == name && each.at >= within.from && each.at < within.to) last = &each;
  return last;
}

std::string late_records_text(const std::vector<FlinkEvent>& events) {
  std::map<std::string, uint64_t> subtasks;
  for (const FlinkEvent& each : events)
    if (each.name == "window.late") subtasks[each.detail] += static_cast<uint64_t>(each.number);
  uint64_t all = 0;
  std::vector<std::string> parts;
  for (const auto& [subtask, count] : subtasks) {
    all += count;
    parts.push_back(fmt::format("{} in {}", count, subtask));
  }
  return all == 0 ? "" : fmt::format("{} as late ({})", quantity(all, "record"), fmt::join(parts, ", "));
}

std::string FlinkLog::read(std::string_view line, bool job_manager, std::vector<ProcessEvent>& events) {
  if (const std::string_view late = following(line, "WAVETANK late "); !late.empty())
    return flink_text("window.late", number_after(late, ""), following(late, " "));
  if (const std::string_view name = following(line, "WAVETANK dropped "); !name.empty() && job_manager)
    return fmt::format("{}{}", kDroppedStateMark, name);
  const std::string_view head = up_to(line, " - ");
  if (mentions_any(head, {"INFO ", "WARN ", "ERROR ", "DEBUG "})) {
    const std::string_view message = following(line, " - ");
    std::string text = job_manager ? checkpoint_event(message) : task_manager_event(message);
    if (text.empty() && job_manager) text = job_event(message);
    awaits_exception_ = text.empty() ? std::nullopt : std::optional(events.size());
    has_exception_ = false;
    return text;
  }
  if (!awaits_exception_) return {};
  std::string& text = events.at(*awaits_exception_).text;
  if (!std::exchange(has_exception_, true)) {
    if (const std::string exception = exception_on(line); !exception.empty()) text += ": " + exception;
  } else if (line.starts_with("Caused by: ")) {
    text = fmt::format("{}{}{}", up_to(text, kRootCause), kRootCause, exception_on(following(line, ": ")));
  }
  return {};
}

std::string FlinkLog::checkpoint_event(std::string_view message) {
  const int64_t id = number_after(message, "point ");
  if (message.starts_with("Triggering checkpoint ")) {
    if (mentions(message, "(type=SavepointType")) savepoint_ = id;
    return flink_text(id == savepoint_ ? "savepoint.triggered" : "checkpoint.triggered", id);
  }
  if (message.starts_with("Completed checkpoint "))
    return flink_text(id == savepoint_ ? "savepoint.completed" : "checkpoint.completed", id,
                      up_to(following(message, " ("), ","));
  if (message.starts_with("Failed to trigger or complete checkpoint ")) return flink_text("checkpoint.aborted", id);
  if (message.starts_with("Restoring job ") && id > 0)
    return flink_text("job.deploying", id, mentions(message, "Savepoint ") ? "from a savepoint" : "from a checkpoint");
  if (message == "No checkpoint found during restore.") return flink_text("job.deploying", 0, "no checkpoint found");
  return {};
}

std::string FlinkLog::job_event(std::string_view message) {
  if (message.starts_with("Disconnect TaskExecutor ") && !mentions(message, "Stopping JobMaster"))
    return flink_text("worker.lost", 0, following(message, " because: "));
  if (message == "Restarting job.") return "job.restarting";  // under the adaptive scheduler
  const std::string_view change = following(message, ") switched from ");
  const std::string_view state = up_to(up_to(following(change, " to "), " "), ".");
  if (state.empty()) return {};
  if (change.starts_with("state "))
    return state == "RESTARTING" ? "job.restarting"
           : state == "FAILED"   ? "job.failed"
           : state == "FINISHED" ? "job.finished"
                                 : "";
  const std::string attempt(up_to(message, ") switched from "));
  if (state == "SCHEDULED" || state == "DEPLOYING" || state == "INITIALIZING")
    starting_tasks_.insert(attempt);
  else
    starting_tasks_.erase(attempt);
  if (state == "FAILED") return flink_text("task.failed", 0, switched_task(message));
  return state == "RUNNING" && starting_tasks_.empty() ? "job.running" : "";
}

}  // namespace wavetank::tester
