// The table of event kinds, made from their structs.
#include "engine/common/model/events/events.h"

#include <fmt/format.h>

#include <array>
#include <boost/mp11.hpp>

#include "base/ranges.h"

namespace wavetank::engine {
namespace {

/// In the order of EventKind.
using Steps = boost::mp11::mp_list<
    events::CoordinatorStarted, events::JobSubmitted, events::JobDeploying, events::JobRunning, events::JobFailing,
    events::JobRestarting, events::JobFinished, events::JobFailed, events::WorkerRegistered, events::WorkerLost,
    events::TaskDeployed, events::TaskRestoring, events::TaskRestored, events::TaskRunning, events::TaskFailed,
    events::TaskCancelled, events::TaskDrained, events::CheckpointTriggered, events::BarrierReceived,
    events::BarrierAligned, events::SnapshotTaken, events::SnapshotStored, events::CheckpointAcknowledged,
    events::CheckpointCompleted, events::CheckpointAborted, events::CheckpointSubsumed, events::SinkPreCommitted,
    events::SinkCommitted, events::TransactionCommitted, events::TransactionAborted, events::ProducerFenced,
    events::SourceProgress, events::WatermarkAdvanced, events::LateRecords, events::FrameResent, events::FrameDiscarded,
    events::Backpressured, events::BrokerRecovered, events::StoreRecovered, events::IngestAcknowledged,
    events::IngestFinished, events::CheckpointUnreadable, events::SnapshotFlow, events::TaskBuffered,
    events::MessageDamaged, events::ConnectionLost, events::RetriesHeldBack, events::StoreThrottled, events::QueueGrown,
    events::ChannelFlow, events::ChannelCredit, events::DeploymentExpired, events::WriteRefused,
    events::BarrierAbandoned, events::StoreHolds, events::CheckpointRolledBack, events::LeaderElected,
    events::EntryAppended, events::EntryApplied, events::SnapshotInstalled, events::JobTakenOver, events::ElectionBegun,
    events::JournalDamaged, events::PartitionLed, events::MemberSaved, events::MemberFound, events::MemberRecovering,
    events::UncleanElection, events::CheckpointUses, events::MemberAmnesia, events::LogDamaged, events::StoreRefilled,
    events::VotersChanged, events::InSyncChanged, events::OffsetCommitted, events::LogTrimmed, events::ReplicaTruncated,
    events::HighWatermark, events::CommitSkipped, events::BarrierOvertaken, events::RecordFailed,
    events::RecordsRetried, events::CircuitChanged, events::LookupsCheckpointed, events::TableRead,
    events::WatermarkIdle>;

template <template <class...> class List, class... Members>
constexpr std::array<std::string_view, sizeof...(Members)> names_of(List<Members...>) {
  return {std::string_view(Members::name)...};
}

template <class Step>
constexpr auto kValueNames = names_of(boost::describe::describe_members<Step, boost::describe::mod_public>{});

template <class Step>
constexpr EventDescription described() {
  EventDescription description{Step::kKind, Step::kName, {}, kValueNames<Step>, Step::kSummary};
  if constexpr (requires { Step::kPhases; }) description.phases = Step::kPhases;
  return description;
}

template <class... Each>
constexpr std::array<EventDescription, sizeof...(Each) + 1> describe_all(boost::mp11::mp_list<Each...>) {
  return {EventDescription{EventKind::kNone, "none", {}, {}, "Nothing."}, described<Each>()...};
}

constexpr std::array kDescriptions = describe_all(Steps{});
static_assert(kDescriptions.size() == static_cast<size_t>(EventKind::kCount));

constexpr bool in_order() {
  for (size_t i = 0; i < kDescriptions.size(); ++i)
    if (static_cast<size_t>(kDescriptions[i].kind) != i) return false;
  return true;
}
static_assert(in_order());

/// Where each kind has the value of that name; past the end: nowhere.
constexpr std::array<uint8_t, kDescriptions.size()> places_of(std::string_view name) {
  std::array<uint8_t, kDescriptions.size()> places{};
  for (size_t i = 0; i < places.size(); ++i)
    places[i] = static_cast<uint8_t>(ranges::find(kDescriptions[i].values, name) - kDescriptions[i].values.begin());
  return places;
}

int64_t value_at(const Event& event, const std::array<uint8_t, kDescriptions.size()>& places) {
  if (event.kind >= places.size()) return 0;
  const size_t place = places[event.kind];
  return place < kDescriptions[event.kind].values.size() ? event.values[place] : 0;
}

}  // namespace

int64_t checkpoint_of(const Event& event) {
  static constexpr auto kPlaces = places_of("checkpoint");
  return value_at(event, kPlaces);
}

int64_t task_of(const Event& event) {
  static constexpr auto kPlaces = places_of("task");
  return value_at(event, kPlaces);
}

std::span<const EventDescription> event_descriptions() { return kDescriptions; }

const EventDescription& describe(EventKind kind) {
  CHECK(kind < EventKind::kCount, "event kind {}", static_cast<int>(kind));
  return kDescriptions[static_cast<size_t>(kind)];
}

std::string transaction_name(int64_t number) {
  const auto bits = static_cast<uint64_t>(number);
  return fmt::format("{}.{}", bits >> 32, bits & 0xffffffff);
}

std::string producer_name(int64_t number) { return fmt::format("{:016x}", static_cast<uint64_t>(number)); }

std::string value_text(std::string_view name, int64_t value) {
  if (name == "transaction") return transaction_name(value);
  if (name == "producer") return producer_name(value);
  return std::to_string(value);
}

std::string to_string(const Event& event) {
  const EventDescription& description = describe(kind_of(event));
  std::string text(description.name);
  if (event.phase < description.phases.size()) text += fmt::format(" {}", description.phases[event.phase]);
  for (size_t i = 0; i < description.values.size(); ++i)
    text += fmt::format(" {}={}", description.values[i], value_text(description.values[i], event.values[i]));
  return text;
}

bool fails_for(FailureReason reason, const Event& event) {
  return kind_of(event) == EventKind::kJobFailing &&
         read<events::JobFailing>(event).reason == static_cast<int64_t>(reason);
}

}  // namespace wavetank::engine
