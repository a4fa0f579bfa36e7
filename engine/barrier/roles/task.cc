// A task's life and work: restore, start, batches through the chain, messages in and out.
#include "engine/barrier/roles/task.h"

#include <algorithm>
#include <utility>

#include "engine/barrier/control/rescale_messages.h"
#include "engine/operators/log_sink.h"
#include "engine/operators/registry.h"

namespace wavetank::engine::barrier {
namespace {

/// A task works for so long before it reads its mail, and judges nobody's silence before it has.
constexpr Duration kTurn = 100_ms;

const VertexSpec* vertex_of(const DeployTask& deployment, VertexKind kind) {
  for (const VertexSpec& vertex : deployment.vertices)
    if (vertex.kind == kind) return &vertex;
  return nullptr;
}

/// As many results as fill a buffer are emitted before a task looks whether it must stop.
size_t emitted_at_once(const EngineConfig& config) {
  return std::max<size_t>(config.channel.buffer.bytes / config.weight.record / sizeof(Record), 16);
}

/// A blip costs each channel what it has credit for: a wide task may repeat all of that, and what was tried meanwhile.
RetryBudgetConfig budget_of(const EngineConfig& config, const DeployTask& deployment) {
  RetryBudgetConfig budget = config.retry_budget;
  size_t channels = 0;
  for (const OutputEdge& edge : deployment.outputs) channels += edge.channels.size();
  const size_t lost = 2 * channels * config.channel.credits;
  budget.saved = std::max(budget.saved, static_cast<uint32_t>(lost));
  return budget;
}

}  // namespace

Task::Task(DeployTask deployment, const EngineConfig& config, const Layout& layout, Lineage* lineage, Duration startup,
           ArrivalLog* arrivals)
    : deployment_(std::move(deployment)),
      config_(config),
      directory_(layout),
      lineage_(lineage),
      startup_(startup),
      participant_(config.checkpoint.incremental, deployment_.restore_checkpoint, config.checkpoint.max_concurrent),
      lease_(config),
      budget_(budget_of(config, deployment_)),
      chain_(deployment_.vertices, deployment_.numbers, deployment_.decimals, emitted_at_once(config)),
      inputs_(deployment_.inputs, deployment_.attempt, config.channel, config.checkpoint.aligns()),
      outputs_(deployment_.outputs, deployment_.attempt, deployment_.max_parallelism, config.channel,
               config.weight.record, &budget_) {
  if (config.checkpoint.incremental) chain_.track_changes();
  if (arrivals != nullptr) chain_.log_arrivals(*arrivals, deployment_.attempt, deployment_.restore_checkpoint);
  if (const VertexSpec* source = vertex_of(deployment_, VertexKind::kSource))
    source_.emplace(deployment_.source_topic, deployment_.source_partitions,
                    settings_as<LogSourceSettings>(log_source_options(), source->settings), config.request,
                    config.weight.record, &budget_);
  make_external_parts();
  if (config.unaligned()) make_unaligned();
  const VertexSpec* const sink = vertex_of(deployment_, VertexKind::kSink);
  if (arrivals != nullptr && (!config.checkpoint.aligns() || (sink != nullptr && !is_transactional(*sink))))
    replays_ = &arrivals->replays.emplace_back(number_, deployment_.attempt, deployment_.restore_checkpoint,
                                               deployment_.job_attempt.value.has_value());
}

void Task::share(std::shared_ptr<Warmup> warmup, std::shared_ptr<StateMemory> memory) {
  warmup_ = std::move(warmup);
  if (memory) state_reads_ = std::make_unique<StateReads>(std::move(memory), config_.weight, kStateRead);
}

// Life.

void Task::start(Env& env) {
  env_ = &env;
  report(events::TaskDeployed{number()});
  if (!deployment_.restore.empty()) report(events::TaskRestoring{number(), restored_checkpoint()});
  arm_repeat();
  if (startup_ > Duration{}) return env_->arm(kStartup, env_->now() + startup_);
  open_sink();
  restore_next();
}

/// Before the state is read, which may take longer than transactions live: other sinks may have begun to commit.
void Task::open_sink() {
  const VertexSpec* const sink = vertex_of(deployment_, VertexKind::kSink);
  if (sink == nullptr) return;
  const SinkOptions options{deployment_.sink_partition,
                            sink_producer(sink->name, deployment_.subtask),
                            deployment_.attempt,
                            config_.request,
                            config_.weight,
                            &budget_,
                            expiry_policy(config_),
                            is_transactional(*sink)};
  if (deployment_.rescaled.value && !deployment_.rescaled.value->producers.empty())
    return open_adopting_sink(*sink, options);
  sink_ = type_of_vertex(*sink).make_sink(options);
  std::vector<PendingTransaction> pending;
  uint64_t covered = 0;
  for (const SnapshotHandle& handle : deployment_.restore) {
    pending.insert(pending.end(), handle.pending.begin(), handle.pending.end());
    covered = std::max(covered, handle.covered);
  }
  sink_->open(std::move(pending), deployment_.ask_for_newer ? std::optional(covered) : std::nullopt);
}

void Task::restore_next() {
  for (; restoring_ < local_snapshots_.size() && !local_snapshots_[restoring_].empty(); ++restoring_) {
    auto state = decode<TaskState>(std::exchange(local_snapshots_[restoring_], {}));
    if (!state) return fail(FailureReason::kUnreadable);
    restored_.push_back(std::move(*state));
  }
  if (restoring_ == deployment_.restore.size()) return restored();
  const AnyCopy::Stores stores{directory_.layout().stores.size(), deployment_.store};
  download_.emplace(deployment_.restore[restoring_].object, stores, config_.request, config_.weight.state, &budget_);
  flush();
}

void Task::restored() {
  download_.reset();
  const KeyGroupRange range = groups_of(deployment_.subtask, deployment_.max_parallelism, deployment_.parallelism);
  const bool redistributed = deployment_.rescaled.value && deployment_.rescaled.value->redistributed;
  if (redistributed && !restore_redistributed(range)) return fail(FailureReason::kUnreadable);
  // All is made of them by now, and there may be thousands of tasks. Its name stays.
  deployment_.vertices = std::vector<VertexSpec>{{.name = deployment_.vertices.front().name}};
  uint64_t bytes = 0;
  if ((unaligned_ && !restore_in_flight()) || !restore_external_parts()) return fail(FailureReason::kUnreadable);
  for (const TaskState& state : restored_) {
    const bool first = &state == &restored_.front();
    const Result<void> restored =
        first ? chain_.restore(state.operators, range) : chain_.restore_changes(state.operators, range);
    if (!restored) return fail(FailureReason::kUnreadable);
    if (source_) source_->restore(state.sources);
  }
  for (const SnapshotHandle& handle : deployment_.restore) bytes += handle.bytes;
  restored_.clear();
  if (config_.checkpoint.incremental && !deployment_.restore.empty() && !redistributed)
    participant_.restored(deployment_.restore, chain_.snapshot());
  env_->spend(config_.costs.per_snapshot_byte * static_cast<int64_t>(bytes));
  const int64_t to_commit = sink_ ? std::ssize(sink_->pending()) : 0;
  if (!deployment_.restore.empty())
    report(events::TaskRestored{number(), restored_checkpoint(), static_cast<int64_t>(bytes), to_commit});
  state_ = State::kOpening;
  lease_.start_grace(env_->now());
  ready_when_opened();
  flush();
}

/// Only when the broker has said what became of the output that the checkpoint covers: if one sink has lost some of it,
/// no other may commit its own.
void Task::ready_when_opened() {
  // A promise that takes long on its way may be new enough only between two repetitions.
  if (state_ == State::kReady && lease_.readiness_overdue(env_->now()) && keeps_its_output()) return say_ready();
  if (state_ != State::kOpening || (sink_ && !sink_->restored())) return;
  if (!keeps_its_output()) return;  // the answer was long on its way
  state_ = State::kReady;
  say_ready();
}

void Task::say_ready() {
  lease_.vouched(env_->now());
  const RestoredOutput output = sink_ ? *sink_->restored() : RestoredOutput{};
  tell_coordinator(TaskReady{deployment_.attempt, deployment_.task, output.committed, output.lost, output.newer});
}

void Task::say_running() {
  tell_coordinator(TaskRunning{deployment_.attempt, deployment_.task, deployment_.worker, deployment_.epoch});
}

void Task::begin(const StartTask& start) {
  if (state_ == State::kRunning && !came_too_late()) say_running();
  if (state_ != State::kReady) return;
  peers_ = start.peers;
  std::ranges::sort(peers_, {}, &PeerAddress::channel);
  peer_index_.note(peers_, &PeerAddress::channel);
  state_ = State::kRunning;
  lease_.vouched(env_->now());
  if (sink_) sink_->commit_restored();
  report(events::TaskRunning{number()});
  start_table_read();
  if (source_) {
    for (const SourcePosition& position : source_->positions()) report_progress(position);
    // What was read before is not read again: a partition at its end would never say again how far its time has come.
    advance_source();
  }
  if (!came_too_late()) say_running();  // the order may have lain in the mail of a frozen process
  pump();
}

void Task::fail(FailureReason reason) {
  if (state_ == State::kFailed) return;
  state_ = State::kFailed;
  failure_ = reason;
  report(events::TaskFailed{number(), static_cast<int64_t>(reason)});
  tell_coordinator(TaskFailed{deployment_.attempt, deployment_.task, reason});
  for (const LeaderUnreached& complaint : directory_.last_complaints(env_->now()))
    env_->send({complaint.rather, kRoleActor}, make_message(complaint));
}

/// A store that does not answer may have the state all the same.
FailureReason Task::restore_failure() const {
  const StoreStatus why = *download_->failure();
  if (why == StoreStatus::kDiskTrouble) return FailureReason::kReadRefused;
  return why == StoreStatus::kTimedOut ? FailureReason::kRestore : FailureReason::kUnreadable;
}

/// Sinks commit together: one counts as ready only as long as its broker has lately promised to keep its output.
bool Task::keeps_its_output() const { return !sink_ || lease_.allows_ready(sink_->promise_age(env_->now())); }

/// Heartbeats only show whom the coordinator reaches. Who has lost whom only the two of them know.
void Task::tell_who_is_silent() {
  // Before it holds up a checkpoint for so long that the attempt ends.
  const Duration patience = std::min(config_.heartbeat.timeout, config_.checkpoint.timeout / 2);
  std::vector<NodeId> nodes;
  for (const uint32_t channel : outputs_.unanswered_since(env_->now() - patience)) {
    const NodeId node = peer_of(channel).node;
    if (node != env_->self().node) nodes.push_back(node);
  }
  std::ranges::sort(nodes);
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  if (!nodes.empty()) tell_coordinator(PeersSilent{deployment_.attempt, deployment_.task, std::move(nodes)});
}

void Task::arm_repeat() {
  repeat_at_ = env_->now() + lease_.renewal_interval();
  env_->arm(kRepeat, repeat_at_);
}

/// What the coordinator may not have heard is said again, and what brokers have promised is asked for again: it may
/// take long until the others are ready, or until the word to commit comes.
void Task::repeat() {
  if (state_ == State::kReady && keeps_its_output()) say_ready();
  if (sink_) sink_->keep();
  if (state_ == State::kFailed) tell_coordinator(TaskFailed{deployment_.attempt, deployment_.task, failure_});
  if (state_ == State::kRunning && !mail_first_) tell_who_is_silent();
  if (participant_.acknowledged()) acknowledge();
  for (const uint64_t checkpoint : participant_.declined()) decline(checkpoint);
  // Others are told to start, or to commit, only as long as this task is heard.
  const bool unheard = lease_.status_overdue(env_->now());
  const bool awaited = owes_commit() || participant_.latest() == 0;
  if (state_ == State::kRunning && unheard && awaited && !came_too_late()) say_running();
  arm_repeat();
}

// Work.

void Task::receive(Address from, Message message) {
  begin_turn();
  env_->spend(config_.costs.per_message);
  if (state_ == State::kFailed) follow_coordinator(message);
  if (state_ == State::kFailed || !dispatch(from, message)) return;
  go_on();
}

void Task::wake(TimerId timer) {
  stirred_ = true;
  if (timer == kPoll) poll_at_ = Time::never();
  begin_turn();
  if (timer == kRepeat) repeat();
  if (timer == kStartup) open_sink(), restore_next();
  if (state_ == State::kFailed) return;
  if (timer == kStateRead) state_reads_->next(*env_);
  if (timer == kWork) {
    mail_first_ = false;
    tell();
  }
  go_on();
}

void Task::unreachable(NodeId peer, uint32_t /*incarnation*/) { directory_.lost(peer, env_->now()); }

/// Channels keep frames until they are acknowledged, so nothing is lost with a connection but time. Flink's channels
/// are connections, so without `reconnect` the task fails.
void Task::disconnected(NodeId peer) {
  if (state_ != State::kRunning) return;
  bool ours = inputs_.reconnect(peer);
  for (const auto& [channel, address] : peers_) {
    if (address.node != peer) continue;
    outputs_.reconnect(channel);
    ours = true;
  }
  if (ours) report(events::ConnectionLost{number(), peer});
  if (ours && !config_.channel.reconnect) return fail(FailureReason::kConnection);
  stirred_ = true;
  begin_turn();
  go_on();
}

/// After a long turn the mail comes first, for it may hold answers that are waited for.
void Task::go_on() {
  if (!mail_first_) pump();
}

/// Who comes much too late to what it says again and again has waited for a core, or was frozen, and its mail with it.
void Task::begin_turn() {
  turn_began_ = env_->now();
  if (state_ != State::kRunning) lease_.scheduled(turn_began_, repeat_at_);
  if (!mail_first_ && turn_began_ > repeat_at_ && turn_began_ - repeat_at_ > kTurn) read_mail_first();
}

void Task::read_mail_first() {
  mail_first_ = true;
  env_->arm(kWork, env_->now());
}

bool Task::turn_is_over() const { return env_->now() - turn_began_ > kTurn; }

// Talk.

bool Task::dispatch(Address from, const Message& message) {
  switch (message.type) {
    case type_of<Frame>: {
      const auto frame = decode<Frame>(message.head);
      return frame && take_frame(from, *frame, message.body, env_->now());
    }
    case type_of<FrameAck>: {
      const auto ack = decode<FrameAck>(message.head);
      if (!ack || ack->attempt != deployment_.attempt) return false;
      outputs_.acknowledged(*ack, env_->now());
      return acknowledgements_matter();
    }
    case type_of<Bundle>: {
      const auto bundle = open_bundle(message.head);
      return bundle && take_bundle(*bundle, message.body);
    }
    case type_of<AnnounceBarrier>:
    case type_of<ConfirmBarrier>:
      return dispatch_unaligned(from, message);
    case type_of<ConnectionCut>:
      if (const auto cut = decode<ConnectionCut>(message.head)) disconnected(cut->peer);
      return false;
    case type_of<NotLeading>:
      if (!follow_redirection(directory_, *env_, from, message)) return false;
      if (source_) source_->receive(message);
      if (sink_) sink_->receive(message);
      return stirred_ = true;
    default:
      break;
  }
  directory_.answered(from.node);
  stirred_ = true;
  if (state_reads_ && state_reads_->receive(*env_, message)) return true;
  if (source_ && source_->receive(message)) return true;
  if (sink_ && sink_->receive(message)) return true;
  if (fallible_ && fallible_->receive(message, env_->now(), env_->random())) return true;
  if (download_ && download_->receive(message)) {
    if (download_->done()) {
      auto state = decode<TaskState>(download_->take());
      if (!state) return fail(FailureReason::kUnreadable), false;
      restored_.push_back(std::move(*state));
      ++restoring_;
      restore_next();
    } else if (download_->failure()) {
      fail(restore_failure());
    }
    return true;
  }
  return dispatch_control(message);
}

bool Task::dispatch_control(const Message& message) {
  // Each of these names its attempt; another attempt's words are not for this task.
  const auto handle = [&]<class T>(void (Task::*act)(uint64_t), T*) {
    const auto said = decode<T>(message.head);
    if (said && said->attempt == deployment_.attempt) (this->*act)(said->checkpoint);
    return said.has_value();
  };
  switch (message.type) {
    case type_of<StartTask>: {
      const auto start = decode<StartTask>(message.head);
      if (start && start->attempt == deployment_.attempt) begin(*start);
      return true;
    }
    case type_of<StopTask>:
      stop_for_savepoint(message);
      return true;
    case type_of<SnapshotUploaded>:
      if (const auto upload = decode<SnapshotUploaded>(message.head)) uploaded(*upload);
      return true;
    case type_of<TriggerCheckpoint>:
      return handle(&Task::trigger, static_cast<TriggerCheckpoint*>(nullptr));
    case type_of<NotifyComplete>:
      return handle(&Task::complete, static_cast<NotifyComplete*>(nullptr));
    case type_of<NotifyOldest>:
      return handle(&Task::commit_offsets, static_cast<NotifyOldest*>(nullptr));
    case type_of<NotifyAborted>:
      return handle(&Task::abort, static_cast<NotifyAborted*>(nullptr));
    default:
      return follow_coordinator(message);
  }
}

/// Another coordinator leads, and asks how this task is.
bool Task::follow_coordinator(const Message& message) {
  if (message.type != type_of<CoordinatorMoved>) return false;
  if (const auto moved = decode<CoordinatorMoved>(message.head)) {
    directory_.coordinates(moved->coordinator);
    deployment_.epoch = moved->epoch;
  }
  if (state_ == State::kRunning && !came_too_late())
    say_running();
  else
    tell_coordinator(TaskNotRunning{deployment_.attempt, deployment_.task, deployment_.epoch});
  return true;
}

/// Of a checkpoint that is complete, or may be.
bool Task::owes_commit() const { return sink_ && sink_->committed() < participant_.possibly_completed(); }

/// Once the coordinator counts on this sink, others may commit. They may have lost their output by the time that a
/// broker is back, or a process that was frozen: then nobody may commit any more, whatever order came in meanwhile. And
/// while state is read for long, another worker may reach the broker that this one does not.
bool Task::came_too_late() const {
  if (!sink_ || state_ == State::kFailed) return false;
  const bool bound = lease_.binds(env_->now(), state_ == State::kRunning, participant_.acknowledged() || owes_commit());
  return bound && lease_.expired(sink_->promise_age(env_->now()));
}

/// Sends everything the cores have to say, and arms the timer for when they will have more.
void Task::flush() {
  stirred_ = false;
  if (state_ == State::kFailed) return;
  if (came_too_late()) return fail(FailureReason::kSink);
  const Time now = env_->now();
  Random& random = env_->random();
  broker_out_.clear();

  // Channels that wait for credit always have something to repeat: what others need of the budget comes first.
  store_out_.clear();
  if (download_) download_->poll(now, random, store_out_);
  for (auto& [store, message] : store_out_) env_->send(directory_.layout().store_address(store), std::move(message));
  if (source_ && state_ == State::kRunning) source_->poll(now, random, broker_out_);
  if (sink_) sink_->poll(now, random, broker_out_);
  if (state_ == State::kRunning) outputs_.poll(now, random, channel_out_);
  if (outputs_.resent() != resent_reported_) {
    resent_reported_ = outputs_.resent();
    report(events::FrameResent{number(), static_cast<int64_t>(resent_reported_)});
  }
  if (budget_.times_held_back() != held_back_reported_) {
    held_back_reported_ = budget_.times_held_back();
    report(events::RetriesHeldBack{number(), static_cast<int64_t>(held_back_reported_)});
  }
  send_frames();
  for (BrokerMessage& out : broker_out_)
    directory_.route(std::move(out), now, [&](Address to, Message message) { env_->send(to, std::move(message)); });
  send_acknowledgements(now);
  if (fallible_ && state_ == State::kRunning) poll_calls();
  if (state_ == State::kFailed) return;

  if (source_ && source_->failure()) return fail(FailureReason::kSource);
  if (sink_ && sink_->failure()) return fail(sink_->lost_output() ? FailureReason::kOutputLost : FailureReason::kSink);
  if (download_ && download_->failure()) return fail(restore_failure());
  arm();
}

void Task::arm() {
  Time next = external_wake();
  if (state_ == State::kRunning) next = std::min(next, outputs_.next_wake());
  const bool may_work = state_ == State::kRunning && !blocked() && !waits_for_disk();
  if (may_work && watermark_waits()) next = std::min(next, watermark_at_);
  if (source_ && state_ == State::kRunning) next = std::min(next, source_->next_wake());
  if (source_ && may_work) next = std::min(next, source_->next_idle());
  if (unaligned_) next = std::min({next, unaligned_->inputs.next_wake(), unaligned_->outputs.next_wake()});
  if (sink_) next = std::min(next, sink_->next_wake());
  if (download_) next = std::min(next, download_->next_wake());
  others_wake_ = next;
  arm_poll();
}

void Task::arm_poll() {
  const Time next = std::min(others_wake_, inputs_.next_wake());
  if (next == poll_at_) return;
  poll_at_ = next;
  if (next == Time::never())
    env_->disarm(kPoll);
  else
    env_->arm(kPoll, std::max(next, env_->now()));
}

std::string Task::inspect() const {
  static constexpr const char* kStates[] = {"restoring", "opening", "ready", "running", "failed"};
  return fmt::format("{}/{} attempt {} {}: {} frames held, checkpoint {}, aligning {}, completed {}{}{}",
                     deployment_.vertices.front().name, deployment_.subtask, deployment_.attempt,
                     kStates[static_cast<int>(state_)], inputs_.held(), participant_.latest(), inputs_.aligning(),
                     participant_.completed(), blocked() ? ", blocked" : "",
                     sink_ ? fmt::format(", {} transactions pending", sink_->pending().size()) : "");
}

}  // namespace wavetank::engine::barrier
