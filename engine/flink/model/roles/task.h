// Task: the actor that runs one chain: its source, channels, operators and sink, and its part in checkpoints.
#pragma once

#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "engine/common/model/checkpoint/commit_lease.h"
#include "engine/common/model/checkpoint/participant.h"
#include "engine/common/model/checkpoint/task_state.h"
#include "engine/common/model/config.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/log/directory.h"
#include "engine/common/model/operators/chain.h"
#include "engine/common/model/operators/log_source.h"
#include "engine/common/model/operators/sink.h"
#include "engine/common/model/record/lineage.h"
#include "engine/common/model/timer_phases.h"
#include "engine/flink/model/channel/bundler.h"
#include "engine/flink/model/channel/inputs.h"
#include "engine/flink/model/channel/outputs.h"
#include "engine/flink/model/control/messages.h"
#include "engine/flink/model/roles/cdc_source.h"
#include "engine/flink/model/roles/compactions.h"
#include "engine/flink/model/roles/external_calls.h"
#include "engine/flink/model/roles/output_peers.h"
#include "engine/flink/model/roles/state_memory.h"
#include "engine/flink/model/roles/state_restore.h"
#include "engine/flink/model/roles/task_context.h"
#include "engine/flink/model/roles/unaligned_checkpoints.h"
#include "engine/flink/model/roles/warmup.h"
#include "engine/flink/model/store/copies.h"
#include "wavetank/env.h"

namespace wavetank::engine {
class AdoptingSink;
}

namespace wavetank::engine::flink {

/// Restores its state, waits for its peers, and then processes records and takes snapshots until its worker stops it.
class Task final : public Actor {
 public:
  /// `config` outlives the task. Thousands of tasks may share it.
  Task(DeployTask deployment, const EngineConfig& config, const Layout& layout, Lineage* lineage = nullptr,
       Duration startup = {}, ArrivalLog* arrivals = nullptr);

  /// Before start(), for each of DeployTask::restore in turn: the worker's copy, or empty if it must be downloaded.
  void add_local_snapshot(Bytes object) { restore_->add_local_copy(std::move(object)); }
  /// Before start(). Only a task with keyed state uses it.
  void use_local_state(std::shared_ptr<LocalState> local);
  /// Before start(): what the task shares with the other tasks of its process. Either may be null.
  void share(std::shared_ptr<Warmup> warmup, std::shared_ptr<StateMemory> memory);
  /// Before start(): the queue of the thread that compacts the state of all tasks of its process.
  void use_compaction_thread(std::shared_ptr<BackgroundQueue> queue) {
    if (compactions_) compactions_->use_thread(std::move(queue));
  }
  /// Before start(): what the restore takes for each entry of the state, besides its bytes.
  void set_entry_cost(CpuTime cost) { entry_cost_ = cost; }
  /// Before start(). `topics` outlives the task; null: every partition exists from the start.
  void set_input_topics(const InputTopics* topics, const TimerPhases& discovery);

  void start(Env& env) override;
  void receive(Address from, Message message) override;
  void wake(TimerId timer) override;
  void completed(DiskOperation operation, Result<Bytes> outcome) override;
  void unreachable(NodeId peer, uint32_t incarnation) override;
  void disconnected(NodeId peer) override;
  std::string inspect() const override;

 private:
  enum class State : uint8_t { kRestoring, kOpening, kReady, kRunning, kFailed };
  enum Timer : TimerId { kPoll, kStatus, kResume, kStartup, kStateRead };

  // Lifecycle.
  void begin_restore();
  void open_sink();
  void continue_restore();
  bool download_progressed();
  void finish_restore();
  void ready_when_opened();
  void send_ready();
  void send_running();
  void start_running(const StartTask& start);
  void fail(FailureReason reason);
  void resend_status();
  void report_silent_peers();
  void arm_status_timer();
  bool lease_allows_ready() const;
  bool owes_commit() const;
  bool lease_expired() const;

  // Scheduling.
  void resume();
  void begin_turn();
  bool turn_is_over() const;
  void yield();
  void run_turn();
  void send_pending();

  // Processing.
  bool blocked() const;
  bool waits_for_calls() const;
  std::optional<SourceBatch> take_from_source();
  void take_from_channel(InputStep&& step);
  void begin_batch(InputStep step);
  void begin_batch(SourceBatch batch);
  size_t records_per_step(uint32_t width) const;
  void process_step();
  size_t process(Batch records);
  size_t call(Batch records);
  void release_calls();
  void emit_call_results();
  void finish_batch(const InputStep& step);
  void finish_batch(const SourceBatch& batch);
  void emit_chain_output();
  void emit(Lane lane, Batch records);
  void advance(int64_t watermark_ns);
  bool watermark_pending() const;
  void advance_source();
  void start_source();
  void discover_partitions(Time at);
  void report_drained();
  void mark_idle_partitions();
  bool becomes_idle() const;
  void set_idle(bool idle);
  void emit_due();
  void sample_sink_backlog();
  /// The real bytes for each simulated byte that the task emits.
  uint32_t output_bytes_weight() const { return output_weight_.of(config_.weight.record_bytes()); }
  CpuTime cost_of(RelativeWeight weight, size_t records, size_t bytes) const;
  void spend_on_records(CpuTime work) { env().spend(warmup_ ? warmup_->cost(work, now()) : work); }
  bool waits_for_disk() const { return state_reads_ && state_reads_->waiting(); }
  void report_partial_progress(const SourceBatch& batch);
  void report_progress(const SourcePosition& position);

  // Channels.
  void configure_outputs();
  bool take_frame(Address from, const Frame& frame, Bytes records, Time now);
  bool acknowledgements_need_flush();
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

  // When to take an unaligned snapshot. All but the first require `unaligned_`.
  void enable_unaligned_checkpoints();
  uint64_t due_unaligned();
  void serve_unaligned();
  void take_unaligned_snapshot();

  // Messages.
  bool dispatch(Address from, const Message& message);
  bool dispatch_control(const Message& message);
  void stop_for_savepoint(const Message& message);
  bool follow_coordinator(const Message& message);
  void flush();
  void arm();
  void arm_poll();
  template <MessageStruct T>
  void send_to_coordinator(const T& content) {
    env().send(directory_.coordinator(), make_message(content));
  }
  template <MessageStruct T>
  void send_to_worker(const T& content, Bytes body = {}) {
    env().send({env().self().node, kRoleActor}, make_message(content, std::move(body)));
  }
  template <class Step>
  void report(const Step& step, uint16_t phase = 0) {
    context_.report(step, phase);
  }
  void trace_records(Observation::Stage stage, Batch records, int64_t detail = 0) {
    if (lineage_ != nullptr) [[unlikely]]
      lineage_->look(records, {now(), env().self().node, context_.number(), deployment_.attempt, stage, {}, detail});
  }
  Env& env() const { return context_.env(); }
  Time now() const { return context_.now(); }
  int64_t number() const { return context_.number(); }
  int64_t restored_checkpoint() const { return static_cast<int64_t>(deployment_.restore_checkpoint); }

  DeployTask deployment_;
  TaskContext context_;
  const EngineConfig& config_;
  RelativeWeight input_weight_;
  RelativeWeight output_weight_;
  Directory directory_;
  Lineage* lineage_;
  Duration startup_;  ///< the delay before the restore begins
  CpuTime entry_cost_;
  State state_ = State::kRestoring;
  CheckpointParticipant participant_;
  CommitLease lease_;
  FailureReason failure_ = FailureReason::kNone;

  RetryBudget budget_;  ///< for all retries of this task
  uint64_t held_back_reported_ = 0;
  Chain chain_;
  Inputs inputs_;
  Outputs outputs_;
  std::shared_ptr<LocalState> local_;
  std::shared_ptr<Warmup> warmup_;
  std::unique_ptr<StateReads> state_reads_;  ///< null if the worker's memory is unlimited
  std::optional<LogSource> source_;
  const InputTopics* input_topics_ = nullptr;
  Duration discovery_age_;                ///< for how long the source's discovery timer has run when the task starts
  bool starts_at_end_ = false;            ///< restarted without a checkpoint, and with `offset_reset: latest`
  size_t source_batch_limit_ = SIZE_MAX;  ///< in records
  std::unique_ptr<CdcSource> table_;      ///< null unless the source captures changes
  std::unique_ptr<ExternalCalls> calls_;  ///< null without a function or lookup; runs before the chain
  std::unique_ptr<Sink> sink_;
  AdoptingSink* adopting_sink_ = nullptr;  ///< `sink_`, if it is transactional and the job can rescale
  ReplayTrace* replays_ = nullptr;         ///< null in an exactly-once task, or without an ArrivalLog
  OutputPeers peers_;
  std::unique_ptr<UnalignedCheckpoints> unaligned_;  ///< null if checkpoints are aligned
  std::unique_ptr<Compactions> compactions_;         ///< null unless checkpoints are incremental
  std::unique_ptr<StateRestore> restore_;            ///< null once the state is restored

  /// The batch that is being processed. Watermarks and aligned barriers wait behind its records.
  struct CurrentBatch {
    std::variant<InputStep, SourceBatch> origin;
    Lane lane = Lane::kResults;
    Batch remaining;
    uint32_t input = 0;  ///< 1: the second input of a vertex with two
  };
  std::optional<CurrentBatch> current_;

  int64_t watermark_ns_ = kNoWatermark;
  Time watermark_at_;      ///< when the source may emit its next watermark
  bool emitting_ = false;  ///< operators still hold results that the watermark has fired
  bool drained_reported_ = false;
  bool backpressured_ = false;
  bool stopping_ = false;  ///< the job stops with a savepoint
  Time turn_began_;
  Time status_at_ = Time::never();
  bool yielded_ = false;                      ///< no processing and no timeouts until the mailbox has been read
  bool needs_flush_ = true;                   ///< more than input frames were handled since the last flush()
  Time wake_without_inputs_ = Time::never();  ///< the next deadline of all cores except the inputs
  Time poll_at_ = Time::never();              ///< when kPoll is due
  uint64_t resent_reported_ = 0;
  uint64_t received_ = 0;        ///< the sum of the fingerprints of all input records
  uint64_t emitted_ = 0;         ///< the same for output records
  size_t max_sink_backlog_ = 0;  ///< the most batches that waited for the broker when a step began

  std::vector<OutgoingFrame> channel_out_;
  std::vector<BrokerMessage> broker_out_;
  std::vector<StoreMessage> store_out_;
  std::vector<OutgoingAck> acknowledgements_;
  Bundler bundler_;
};

}  // namespace wavetank::engine::flink
