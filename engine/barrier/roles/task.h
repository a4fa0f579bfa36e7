// Task: the actor that runs one chain: its source, channels, operators and sink, and its part in checkpoints.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <variant>
#include <vector>

#include "engine/barrier/channel/bundler.h"
#include "engine/barrier/channel/inputs.h"
#include "engine/barrier/channel/outputs.h"
#include "engine/barrier/channel/unaligned_inputs.h"
#include "engine/barrier/channel/unaligned_outputs.h"
#include "engine/barrier/control/messages.h"
#include "engine/barrier/roles/state_memory.h"
#include "engine/barrier/roles/warmup.h"
#include "engine/barrier/store/copies.h"
#include "engine/checkpoint/commit_lease.h"
#include "engine/checkpoint/participant.h"
#include "engine/checkpoint/task_state.h"
#include "engine/config.h"
#include "engine/events/events.h"
#include "engine/external/fallible_operator.h"
#include "engine/external/table_read.h"
#include "engine/log/directory.h"
#include "engine/operators/chain.h"
#include "engine/operators/log_source.h"
#include "engine/operators/sink.h"
#include "engine/record/lineage.h"
#include "wavetank/env.h"

namespace wavetank::engine {
class AdoptingSink;
}

namespace wavetank::engine::barrier {

/// Restores, waits for its peers, processes, snapshots; ends when its worker stops it.
class Task final : public Actor {
 public:
  /// `config` outlives the task: there may be thousands, so that they share it.
  Task(DeployTask deployment, const EngineConfig& config, const Layout& layout, Lineage* lineage = nullptr,
       Duration startup = {}, ArrivalLog* arrivals = nullptr);

  /// Before start(), for each of DeployTask::restore in turn: the worker's copy, or empty if it must be downloaded.
  void add_local_snapshot(Bytes object) { local_snapshots_.push_back(std::move(object)); }
  /// Before start(): what the task shares with the other tasks of its process. Either may be null.
  void share(std::shared_ptr<Warmup> warmup, std::shared_ptr<StateMemory> memory);

  void start(Env& env) override;
  void receive(Address from, Message message) override;
  void wake(TimerId timer) override;
  void unreachable(NodeId peer, uint32_t incarnation) override;
  void disconnected(NodeId peer) override;
  std::string inspect() const override;

 private:
  enum class State : uint8_t { kRestoring, kOpening, kReady, kRunning, kFailed };
  enum Timer : TimerId { kPoll, kRepeat, kWork, kStartup, kStateRead };

  /// Of `all` what has changed since the base snapshot, if that is worth it; else nothing.
  std::optional<std::vector<Bytes>> changes(const std::vector<Bytes>& all);

  // Life.
  void open_sink();
  void restore_next();
  void restored();
  void ready_when_opened();
  void say_ready();
  void say_running();
  void begin(const StartTask& start);
  void fail(FailureReason reason);
  FailureReason restore_failure() const;
  void repeat();
  void tell_who_is_silent();
  void arm_repeat();
  bool keeps_its_output() const;
  bool owes_commit() const;
  bool came_too_late() const;

  // Work.
  void go_on();
  void begin_turn();
  bool turn_is_over() const;
  void read_mail_first();
  void pump();
  void tell();
  bool blocked() const;
  void take_from_channel(InputStep&& step);
  void take_up(InputStep step);
  void take_up(SourceBatch batch);
  size_t records_per_step(uint32_t width) const;
  void work_on();
  size_t process(Batch records);
  void finish(const InputStep& step);
  void finish(const SourceBatch& batch);
  void hand_on();
  void hand_on(Lane lane, Batch records);
  void advance(int64_t watermark_ns);
  bool watermark_waits() const;
  void advance_source();
  void mark_idle_partitions();
  bool becomes_idle() const;
  void set_idle(bool idle);
  void emit_due();
  void note_batches_waiting();
  CpuTime cost_of(size_t records, size_t bytes) const;
  void spend_on_records(CpuTime work) { env_->spend(warmup_ ? warmup_->cost(work, env_->now()) : work); }
  bool waits_for_disk() const { return state_reads_ && state_reads_->waiting(); }
  void report_part(const SourceBatch& batch);
  void report_progress(const SourcePosition& position);

  // Function, lookup and table read.
  void make_external_parts();
  size_t call(Batch records);
  void release_calls();
  void emit_called();
  bool waits_for_calls() const;
  void poll_calls();
  Time external_wake() const;
  std::optional<SourceBatch> take_from_source();
  void start_table_read();
  void report_table_read(uint16_t phase);
  InFlight snapshot_external_parts(uint64_t checkpoint, TaskState& state);
  Result<void> restore_external_parts();

  // Rescaling.
  void stop_for_savepoint(const Message& message);
  void open_adopting_sink(const VertexSpec& vertex, SinkOptions options);
  void report_adopted_commits();
  Result<void> restore_redistributed(KeyGroupRange range);

  // Channels.
  Address peer_of(uint32_t channel) const;
  bool take_frame(Address from, const Frame& frame, Bytes records, Time now);
  bool acknowledgements_matter();
  bool take_bundle(const Bundle& bundle, const Bytes& body);
  void send_frames();
  void send_acknowledgements(Time now);
  void acknowledge_frames();

  // Checkpoints.
  void trigger(uint64_t checkpoint);
  void snapshot_when_emitted(uint64_t checkpoint);
  void take_snapshot(uint64_t checkpoint);
  void report_channels(uint64_t checkpoint);
  void uploaded(const SnapshotUploaded& upload);
  void acknowledge_when_stored();
  void report_and_acknowledge(const AcknowledgeCheckpoint& acknowledgement);
  void acknowledge();
  void abandon_uploads(uint64_t up_to);
  void decline(uint64_t checkpoint);
  void complete(uint64_t checkpoint);
  void confirm_when_committed();
  void report_commits(Sink& sink, int64_t writer);
  void abort(uint64_t checkpoint);
  void commit_offsets(uint64_t oldest);

  // Unaligned checkpoints. All but the first two require `unaligned_`.
  void make_unaligned();
  bool dispatch_unaligned(Address from, const Message& message);
  void serve_unaligned();
  uint64_t due_unaligned();
  void overtake();
  void note_taken(const Received& taken);
  void hold_snapshot(uint64_t checkpoint, std::string object, TaskState state);
  void exchange_barriers();
  void upload_held_snapshot();
  void abort_unaligned(uint64_t checkpoint);
  bool restore_in_flight();
  void report_hashed(Event event, uint16_t phase = 0);

  // Talk.
  bool dispatch(Address from, const Message& message);
  bool dispatch_control(const Message& message);
  bool follow_coordinator(const Message& message);
  void flush();
  void arm();
  void arm_poll();
  template <MessageStruct T>
  void tell_coordinator(const T& content) {
    env_->send(directory_.coordinator(), make_message(content));
  }
  template <MessageStruct T>
  void tell_worker(const T& content, Bytes body = {}) {
    env_->send({env_->self().node, kRoleActor}, make_message(content, std::move(body)));
  }
  template <class Step>
  void report(const Step& step, uint16_t phase = 0) {
    env_->report(make_event(step, deployment_.attempt, phase));
  }
  void look(Observation::Stage stage, Batch records, int64_t detail = 0) {
    if (lineage_ != nullptr) [[unlikely]]
      lineage_->look(records, {env_->now(), env_->self().node, number_, deployment_.attempt, stage, {}, detail});
  }
  int64_t number() const { return number_; }
  int64_t restored_checkpoint() const { return static_cast<int64_t>(deployment_.restore_checkpoint); }

  DeployTask deployment_;
  /// In events, where each plan of a job has its own numbers.
  uint32_t number_ = deployment_.task + (deployment_.rescaled.value ? deployment_.rescaled.value->task_offset : 0);
  const EngineConfig& config_;
  Directory directory_;
  Lineage* lineage_;
  Duration startup_;  ///< before it reads its state
  Env* env_ = nullptr;
  State state_ = State::kRestoring;
  CheckpointParticipant participant_;
  CommitLease lease_;
  FailureReason failure_ = FailureReason::kNone;

  RetryBudget budget_;  ///< of everything this task repeats
  uint64_t held_back_reported_ = 0;
  Chain chain_;
  Inputs inputs_;
  Outputs outputs_;
  std::shared_ptr<Warmup> warmup_;
  std::unique_ptr<StateReads> state_reads_;  ///< null if the worker's memory is unlimited
  std::optional<LogSource> source_;
  std::optional<TableRead> table_;
  std::unique_ptr<FallibleOperator> fallible_;  ///< runs before the chain
  CpuTime fallible_cost_;                       ///< per record
  Emitted called_;                              ///< by `fallible_`, just now
  std::unique_ptr<Sink> sink_;
  AdoptingSink* adopting_sink_ = nullptr;  ///< `sink_`, if it is transactional and the job can rescale
  ReplayTrace* replays_ = nullptr;         ///< null in an exactly-once task, or if nobody asks
  std::vector<PeerAddress> peers_;         ///< by output channel
  ChannelIndex peer_index_;

  /// What was taken last, as long as it is not finished: event time and checkpoints wait behind its records.
  struct AtHand {
    std::variant<InputStep, SourceBatch> from;
    Lane lane = Lane::kResults;
    Batch left;
    uint32_t input = 0;  ///< 1: the second input of a vertex with two
  };
  std::optional<AtHand> at_hand_;

  struct Unaligned {
    /// A snapshot that waits for its data in flight.
    struct Held {
      uint64_t checkpoint = 0;
      std::string object;
      TaskState state;
    };
    UnalignedInputs inputs;
    UnalignedOutputs outputs;
    size_t source_records = 0;  ///< that a source takes at once: a trigger waits until they are processed
    std::optional<Held> held = {};
    uint64_t triggered = 0;  ///< the latest checkpoint that was triggered at this source
    Time triggered_at = {};
    uint64_t overtaken = 0;  ///< the latest checkpoint whose snapshot did not wait for all barriers
    uint32_t overdraft = 0;  ///< buffers emitted since the task became backpressured
  };
  std::unique_ptr<Unaligned> unaligned_;  ///< null if the protocol is aligned

  std::optional<AnyCopy> download_;
  size_t restoring_ = 0;
  std::vector<Bytes> local_snapshots_;
  std::vector<TaskState> restored_;
  int64_t watermark_ns_ = kNoWatermark;
  Time watermark_at_;      ///< when the source may tell its next one
  bool emitting_ = false;  ///< operators have not yet emitted all that the watermark asks for
  bool drained_reported_ = false;
  bool was_blocked_ = false;
  bool stopping_ = false;  ///< the job stops with a savepoint
  Time turn_began_;
  Time repeat_at_ = Time::never();
  bool mail_first_ = false;           ///< before it goes on, and before it judges anybody's silence
  bool stirred_ = true;               ///< since the last flush() more has happened than that frames were taken
  Time others_wake_ = Time::never();  ///< when all but the inputs have something to say again
  Time poll_at_ = Time::never();      ///< when kPoll is due
  uint64_t resent_reported_ = 0;
  uint64_t received_ = 0;       ///< fingerprints of all that came in
  uint64_t emitted_ = 0;        ///< and of all that went out
  size_t batches_at_work_ = 0;  ///< the most that waited for the broker when work went on

  std::vector<OutgoingFrame> channel_out_;
  std::vector<BrokerMessage> broker_out_;
  std::vector<StoreMessage> store_out_;
  std::vector<Message> service_out_;
  std::vector<OutgoingAck> acknowledgements_;
  Bundler bundler_;
};

}  // namespace wavetank::engine::barrier
