// The tables of names; those of messages are made from the structs themselves, and a test looks whether one is missing.
#include "engine/flink/model/roles/vocabulary.h"

#include <array>

#include "engine/common/model/checkpoint/concurrent_messages.h"
#include "engine/common/model/checkpoint/messages.h"
#include "engine/common/model/log/message_names.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/flink/model/channel/messages.h"
#include "engine/flink/model/channel/unaligned_messages.h"
#include "engine/flink/model/control/messages.h"
#include "engine/flink/model/control/rescale_messages.h"
#include "engine/flink/model/control/rpc_messages.h"
#include "engine/flink/model/store/transfer.h"

namespace wavetank::engine::flink {
namespace {

constexpr auto kControl =
    names_of<SubmitJob, JobAccepted, NotCoordinating, RegisterWorker, WorkerAccepted, Heartbeat, HeartbeatReply,
             RegisterAgain, WorkerGoesOn, DeployTask, TaskDeployed, TaskReady, StartTask, TaskRunning, TaskNotRunning,
             TaskFailed, PeersSilent, CancelAttempt, AttemptCancelled, KeepSnapshots>();

constexpr auto kCheckpointMessages =
    names_of<TriggerCheckpoint, AcknowledgeCheckpoint, DeclineCheckpoint, NotifyComplete, ConfirmComplete,
             NotifyAborted, ConfirmAborted, NotifyOldest>();
constexpr auto kWithinWorker = names_of<UploadSnapshot, SnapshotUploaded, AbandonUpload, AbandonOlderUploads,
                                        CoordinatorMoved, ConnectionCut, RpcTimedOut>();
constexpr auto kStoreMessages =
    names_of<PutRequest, PutReply, GetRequest, GetReply, DeleteRequest, DeleteReply, ListRequest, ListReply>();

constexpr auto kChannel = names_of<Frame, FrameAck, Bundle, AnnounceBarrier, ConfirmBarrier>();

void append(std::vector<std::string_view>& names, const auto& more) {
  names.insert(names.end(), more.begin(), more.end());
}

}  // namespace

std::vector<std::string_view> message_names() {
  std::vector<std::string_view> names;
  append(names, kChannel);
  append(names, kLogMessages);
  append(names, kControl);
  append(names, kCheckpointMessages);
  append(names, kStoreMessages);
  append(names, kConsensusMessages);
  append(names, names_of<LookupRequest, LookupReply>());
  append(names, names_of<RequestRescale, RescaleStatus, StopTask, TaskStopped>());
  append(names, names_of<RpcRequest, RpcResponse, WorkerLeaves>());
  return names;
}

std::vector<std::string_view> local_message_names() { return {kWithinWorker.begin(), kWithinWorker.end()}; }

namespace {

std::string_view name_of(FailureReason reason) {
  switch (reason) {
    case FailureReason::kNone:
      return "none";
    case FailureReason::kSource:
      return "source";
    case FailureReason::kSink:
      return "sink";
    case FailureReason::kRestore:
      return "restore";
    case FailureReason::kWorkerLost:
      return "worker-lost";
    case FailureReason::kCheckpoints:
      return "checkpoints";
    case FailureReason::kCoordinator:
      return "coordinator";
    case FailureReason::kDeployment:
      return "deployment";
    case FailureReason::kUnreadable:
      return "unreadable";
    case FailureReason::kWouldDouble:
      return "would-double";
    case FailureReason::kOutputLost:
      return "output-lost";
    case FailureReason::kOutputExpired:
      return "output-expired";
    case FailureReason::kNoRestart:
      return "no-restart";
    case FailureReason::kReadRefused:
      return "read-refused";
    case FailureReason::kCommits:
      return "commits";
    case FailureReason::kTaskGone:
      return "task-gone";
    case FailureReason::kTaskSilent:
      return "task-silent";
    case FailureReason::kConnection:
      return "connection-lost";
    case FailureReason::kNoSlots:
      return "no-slots";
    case FailureReason::kUserCode:
      return "user-code";
    case FailureReason::kLookup:
      return "lookup";
    case FailureReason::kRescale:
      return "rescale";
    case FailureReason::kSavepoint:
      return "savepoint";
    case FailureReason::kRpcTimeout:
      return "rpc-timeout";
    case FailureReason::kUpgrade:
      return "upgrade";
  }
  return {};
}

std::string_view name_of(AbortReason reason) {
  switch (reason) {
    case AbortReason::kExpired:
      return "expired";
    case AbortReason::kDeclined:
      return "declined";
    case AbortReason::kStoreFailed:
      return "store-failed";
    case AbortReason::kSubsumed:
      return "subsumed";
    case AbortReason::kJobRestarted:
      return "job-restarted";
    case AbortReason::kTriggerTimedOut:
      return "trigger-timed-out";
  }
  return {};
}

/// Of LostReason.
constexpr std::array<std::string_view, 4> kLostReasons{"silent", "process-died", "registered-anew", "not-deploying"};

}  // namespace

std::string_view reason_name(EventKind kind, int64_t reason) {
  switch (kind) {
    case EventKind::kTaskFailed:
    case EventKind::kJobFailing:
    case EventKind::kJobRestarting:
    case EventKind::kJobFailed:
      return name_of(static_cast<FailureReason>(reason));
    case EventKind::kCheckpointAborted:
      return name_of(static_cast<AbortReason>(reason));
    case EventKind::kWorkerLost:
      return reason >= 0 && reason < std::ssize(kLostReasons) ? kLostReasons[static_cast<size_t>(reason)] : "";
    default:
      return {};
  }
}

}  // namespace wavetank::engine::flink
