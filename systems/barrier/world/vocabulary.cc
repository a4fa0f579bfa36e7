// The levels of the engine's events, and the milestones that they stand for.
#include "systems/barrier/world/vocabulary.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "engine/barrier/balancer/protocol.h"
#include "engine/barrier/control/region_events.h"
#include "engine/barrier/control/rescale_events.h"
#include "engine/barrier/roles/state_memory.h"
#include "engine/barrier/roles/unaligned_events.h"
#include "engine/barrier/roles/vocabulary.h"
#include "engine/kafka/replication/events.h"
#include "systems/barrier/evidence/plan_history.h"
#include "systems/pipeline/run/console_client.h"
#include "systems/pipeline/run/ingest_client.h"

namespace wavetank::barrier {
namespace {

using engine::EventKind;

EventLevel level_of(EventKind kind) {
  switch (kind) {
    case EventKind::kCoordinatorStarted:
    case EventKind::kJobSubmitted:
    case EventKind::kJobDeploying:
    case EventKind::kJobTakenOver:
    case EventKind::kJobRunning:
    case EventKind::kJobFailing:
    case EventKind::kJobRestarting:
    case EventKind::kWorkerRegistered:
    case EventKind::kWorkerLost:
    case EventKind::kCheckpointTriggered:
    case EventKind::kCheckpointCompleted:
    case EventKind::kCheckpointAborted:
      return EventLevel::kDecision;
    case EventKind::kJobFinished:
    case EventKind::kJobFailed:
    case EventKind::kDeploymentExpired:
    case EventKind::kTaskFailed:
    case EventKind::kCheckpointRolledBack:
    case EventKind::kCheckpointUnreadable:
    case EventKind::kTransactionAborted:
    case EventKind::kCommitSkipped:
    case EventKind::kProducerFenced:
    case EventKind::kBrokerRecovered:
    case EventKind::kStoreRecovered:
    case EventKind::kJournalDamaged:
    case EventKind::kLogDamaged:
    case EventKind::kMemberAmnesia:
    case EventKind::kStoreRefilled:
    case EventKind::kReplicaTruncated:
    case EventKind::kUncleanElection:
    case EventKind::kInSyncChanged:
    case EventKind::kVotersChanged:
    case EventKind::kPartitionLed:
    case EventKind::kCircuitChanged:
    case EventKind::kTableRead:
      return EventLevel::kNotable;
    case EventKind::kSourceProgress:
    case EventKind::kWatermarkAdvanced:
    case EventKind::kIngestAcknowledged:
    case EventKind::kIngestFinished:
      return EventLevel::kProgress;
    case EventKind::kHighWatermark:
    case EventKind::kOffsetCommitted:
    case EventKind::kSnapshotFlow:
    case EventKind::kTaskBuffered:
    case EventKind::kChannelFlow:
    case EventKind::kChannelCredit:
    case EventKind::kCheckpointUses:
    case EventKind::kBarrierOvertaken:
    case EventKind::kLookupsCheckpointed:
      return EventLevel::kAccounting;
    default:
      return EventLevel::kStep;
  }
}

constexpr std::array kFrequentEvents{
    EventKind::kSourceProgress,  EventKind::kWatermarkAdvanced, EventKind::kIngestAcknowledged,
    EventKind::kBarrierReceived, EventKind::kSnapshotFlow,      EventKind::kTaskBuffered,
    EventKind::kChannelFlow,     EventKind::kChannelCredit,     EventKind::kEntryAppended,
    EventKind::kEntryApplied,    EventKind::kMemberSaved,       EventKind::kHighWatermark};

/// Records in flight, and heartbeats.
constexpr std::array<std::string_view, 11> kFrequentMessages{"channel.announce-barrier",
                                                             "channel.confirm-barrier",
                                                             "channel.frame",
                                                             "channel.acknowledge",
                                                             "channel.bundle",
                                                             "log.produce",
                                                             "log.produced",
                                                             "log.fetch",
                                                             "log.fetched",
                                                             "heartbeat",
                                                             "heartbeat.reply"};

Vocabulary make_barrier_vocabulary() {
  std::vector<EventType> events;
  for (const engine::EventDescription& event : engine::event_descriptions().subspan(1))
    events.push_back({.name = event.name,
                      .values = {event.values.begin(), event.values.end()},
                      .summary = event.summary,
                      .phases = {event.phases.begin(), event.phases.end()},
                      .level = level_of(event.kind),
                      .frequent = std::ranges::count(kFrequentEvents, event.kind) != 0,
                      .kind = static_cast<uint16_t>(event.kind)});
  std::vector<MessageName> messages;
  for (const std::string_view name : engine::barrier::message_names())
    messages.push_back({.name = name, .frequent = std::ranges::count(kFrequentMessages, name) != 0});
  for (const std::string_view name : engine::barrier::local_message_names())
    messages.push_back({.name = name, .internal = true});
  for (const std::string_view name : {pipeline::EndInput::kName, pipeline::ReadEverything::kName,
                                      engine::barrier::ReadStateBlock::kName, engine::barrier::StateBlockRead::kName})
    messages.push_back({.name = name, .internal = true});
  events.push_back(engine::barrier::kStateSpilled);
  std::ranges::move(engine::barrier::region_events(), std::back_inserter(events));
  std::ranges::move(engine::barrier::rescale_events(), std::back_inserter(events));
  std::ranges::move(kafka::replication_events(), std::back_inserter(events));
  std::ranges::move(engine::barrier::unaligned_events(), std::back_inserter(events));
  std::ranges::move(kafka::replication_messages(), std::back_inserter(messages));
  std::ranges::move(engine::barrier::balancer::event_types(), std::back_inserter(events));
  std::ranges::move(engine::barrier::balancer::message_types(), std::back_inserter(messages));
  return Vocabulary(std::move(events), std::move(messages));
}

uint32_t unit_of_partition(int64_t topic, int64_t partition) {
  return static_cast<uint32_t>((topic + 1) << 20 | partition);
}

uint32_t unit_of_task(const Event& event) { return static_cast<uint32_t>(engine::task_of(event)); }

}  // namespace

const Vocabulary& barrier_vocabulary() {
  static const Vocabulary vocabulary = make_barrier_vocabulary();
  return vocabulary;
}

std::map<std::string, std::string, std::less<>> barrier_unreachable_events(bool bounded_input) {
  if (bounded_input) return {};
  const std::string why =
      "occurs only after all faults are healed, unless `workload.bounded` is true; use ingest.finished to wait for the "
      "end of the input";
  return {{std::string(engine::events::TaskDrained::kName), why},
          {std::string(engine::events::JobFinished::kName), why}};
}

faults::History barrier_history() { return {barrier_vocabulary(), BarrierMilestones()}; }

void BarrierMilestones::operator()(const Event& event, std::vector<Milestone>& out) {
  namespace events = engine::events;
  const auto reach = [&](Milestone::Kind kind, uint32_t unit = 0) { out.push_back({kind, unit, event.attempt}); };
  if (const std::optional<PlanSpan> plan = planned_by(event)) first_task_ = plan->first_task;
  switch (engine::kind_of(event)) {
    case EventKind::kSourceProgress:
      return out.push_back(read(event));
    case EventKind::kWorkerLost:
      return reach(Milestone::kSuspected);
    case EventKind::kJobFailing:
      if (stops_for_rescale(event)) return;
      return reach(Milestone::kDetected);
    case EventKind::kElectionBegun:
      return out.push_back(
          {.kind = Milestone::kElecting, .supporting = engine::read<events::ElectionBegun>(event).group != 0});
    case EventKind::kCoordinatorStarted:
      return out.push_back({Milestone::kLeads});
    case EventKind::kPartitionLed: {
      const auto led = engine::read<events::PartitionLed>(event);
      return out.push_back({.kind = Milestone::kLeads,
                            .unit = unit_of_partition(led.topic, led.partition),
                            .epoch = static_cast<uint32_t>(led.term),
                            .supporting = true});
    }
    case EventKind::kBrokerRecovered: {
      if (replicated_) return;
      const auto recovered = engine::read<events::BrokerRecovered>(event);
      return out.push_back({.kind = Milestone::kLeads,
                            .unit = unit_of_partition(recovered.topic, recovered.partition),
                            .supporting = true});
    }
    case EventKind::kJobDeploying:
      uncommitted_.clear();
      // The position tells `owner-of` that the tasks of other plans are gone.
      return out.push_back({Milestone::kRestarting, 0, event.attempt, first_task_});
    case EventKind::kTaskDeployed:
      return reach(Milestone::kAssigned, unit_of_task(event));
    case EventKind::kTaskRestoring:
      return reach(Milestone::kRestoring, unit_of_task(event));
    case EventKind::kTaskRunning:
      return reach(Milestone::kServing, unit_of_task(event));
    case EventKind::kJobRunning:
      return reach(Milestone::kServing);
    case EventKind::kJobFinished:
      return reach(Milestone::kFinished);
    case EventKind::kJobFailed:
      return reach(Milestone::kGaveUp);
    case EventKind::kCheckpointTriggered:
    case EventKind::kCheckpointCompleted:
    case EventKind::kSinkPreCommitted:
    case EventKind::kSinkCommitted:
    case EventKind::kCommitSkipped:
      return follow_commits(event, out);
    default:
      return;
  }
}

Milestone BarrierMilestones::read(const Event& event) {
  const auto progress = engine::read<engine::events::SourceProgress>(event);
  const uint32_t unit = unit_of_partition(progress.topic, progress.partition);
  Reader& reader = readers_[unit];
  // A log begins with its producer's epoch. Where no record follows, that is read only when the input is sealed.
  const int64_t offset = progress.offset == 1 && reader.offset == 0 ? 0 : progress.offset;
  if (event.attempt >= reader.attempt) reader = {event.attempt, offset};
  return {Milestone::kRead, unit, event.attempt, offset};
}

void BarrierMilestones::follow_commits(const Event& event, std::vector<Milestone>& out) {
  const int64_t checkpoint = engine::checkpoint_of(event);
  switch (engine::kind_of(event)) {
    case EventKind::kCheckpointTriggered:
      triggered_[checkpoint] = event.at;
      return out.push_back({Milestone::kSaving, 0, event.attempt});
    case EventKind::kSinkPreCommitted: {
      // The lower half of a transaction's number counts the sink's transactions in this attempt.
      const auto step = engine::read<engine::events::SinkPreCommitted>(event);
      const bool changed = std::exchange(transactions_[step.task], step.transaction) != step.transaction;
      if (changed && static_cast<uint32_t>(step.transaction) != 0) uncommitted_[step.task] = step.checkpoint;
      return;
    }
    case EventKind::kCheckpointCompleted: {
      if (event.phase != 0) return;
      const Duration took{engine::read<engine::events::CheckpointCompleted>(event).duration_ns};
      const Time began = triggered_.try_emplace(checkpoint, event.at - took).first->second;
      return out.push_back({Milestone::kSaved, 0, event.attempt, std::ssize(uncommitted_), began});
    }
    case EventKind::kSinkCommitted:
      out.push_back({Milestone::kCommitted, unit_of_task(event), event.attempt, 0, triggered_[checkpoint]});
      [[fallthrough]];
    default:
      if (const auto sink = uncommitted_.find(engine::task_of(event));
          sink != uncommitted_.end() && sink->second <= checkpoint)
        uncommitted_.erase(sink);
  }
}

}  // namespace wavetank::barrier
