// The steps of a poll: metadata, rebalance, automatic commit, positions, records.
#include "engine/kafka_consumer/model/consumer.h"

#include <utility>

namespace wavetank::kafka_consumer {
namespace {

std::unique_ptr<Group> make_group(const Application& application, uint64_t instance, Env& env) {
  Random& random = env.random();
  const ConsumerConfig& config = application.config;
  const kafka::MemberOptions options{.topics = kafka::coordinator_topics(application.layout),
                                     .group = kGroupId,
                                     .instance = instance,
                                     .session_timeout = config.session_timeout,
                                     .heartbeat_interval = config.effective_heartbeat_interval(),
                                     .max_poll_interval = config.max_poll_interval,
                                     .cooperative = !config.eager(),
                                     .ends_session = config.librdkafka(),
                                     .timers = engine::TimerPhases::of_process(env)};
  return config.classic() ? make_classic_group(config, options, random) : make_incremental_group(options, random);
}

}  // namespace

Consumer::Consumer(const Application& application, uint64_t instance, Env& env, kafka::Outbox& outbox)
    : application_(application),
      config_(application.config),
      mode_(config_.commit_mode()),
      env_(env),
      outbox_(outbox),
      group_(make_group(application, instance, env)),
      offsets_(kafka::coordinator_topics(application.layout), kGroupId, env.random()),
      fetcher_(application, env),
      next_auto_commit_(mode_ == CommitMode::kAuto && !config_.lacks_commit_timer()
                            ? env.now() + config_.auto_commit_interval
                            : Time::never()) {}

size_t Consumer::poll(std::deque<RecordRun>& out) {
  const Time now = env_.now();
  next_poll_ = listener_ends();
  if (in_listener()) return 0;
  group_->polled(now);
  if (now >= next_metadata_) refresh_metadata();
  if (!rebalance()) return 0;
  const bool commits_in_poll = !config_.librdkafka();
  if (commits_in_poll && now >= next_auto_commit_) {
    next_auto_commit_ = now + config_.auto_commit_interval;
    commit();
  }
  if (const std::optional<kafka::Offsets> committed = offsets_.take_fetched()) fetcher_.position(*committed);
  if (fetcher_.lacks_offset()) exception_ = Exception::kNoOffset;
  if (exception_) return 0;
  const size_t records = fetcher_.take(std::max(1u, config_.max_poll_records / application_.weight.record), out);
  uncommitted_ = uncommitted_ || records != 0;
  next_poll_ = std::min({fetcher_.fetch(outbox_), commits_in_poll ? next_auto_commit_ : Time::never(), next_metadata_});
  return records;
}

/// In the consumer protocol the coordinator has the metadata, so the next heartbeat finds new partitions.
void Consumer::refresh_metadata() {
  const Time now = env_.now();
  Partitions all;
  const bool first = std::exchange(next_metadata_, Time::never()) == Time{};
  for (const auto& [topic, input] : application_.inputs) {
    for (uint32_t partition = 0; partition < input.counts.at(now); ++partition) all.push_back({topic, partition});
    const Duration max_age = config_.classic() ? input.metadata_max_age : config_.effective_heartbeat_interval();
    const auto timers = first && input.counts.grows() ? engine::TimerPhases::of_process(env_) : engine::TimerPhases();
    if (max_age != 0_s) next_metadata_ = std::min(next_metadata_, now + timers.first_tick("metadata", max_age));
  }
  group_->subscribe(all);
}

bool Consumer::rebalance() {
  while (const std::optional<Group::Change> change = group_->due_change(fetcher_.owned())) {
    if (change->kind == Group::Change::kFenced) {
      exception_ = Exception::kInstanceId;
      return false;
    }
    const bool lost = change->kind == Group::Change::kLost;
    const bool revokes = !kafka::without(fetcher_.owned(), change->owned).empty();
    const bool gains = !kafka::without(change->owned, fetcher_.owned()).empty();
    if (revokes && !listened_for_revocation()) return false;
    const bool commits = (mode_ == CommitMode::kAuto && (config_.librdkafka() ? revokes : change->auto_commits)) ||
                         (config_.commit_on_revoke && revokes && uncommitted_);
    if (!lost && (commits || revoking_) && !committed_for_revocation()) return false;
    revoking_ = listened_ = false;
    fetcher_.assign(change->owned, group_->membership(), lost);
    group_->applied(*change);
    fetch_positions();
    if (gains) start_listener(config_.assign_time);
    if (in_listener()) return false;
  }
  revoking_ = listened_ = false;
  return true;
}

bool Consumer::listened_for_revocation() {
  if (!std::exchange(listened_, true)) start_listener(config_.revoke_time);
  return !in_listener();
}

void Consumer::start_listener(Duration takes) {
  if (takes == 0_s) return;
  next_poll_ = listener_ends_ = env_.now() + takes;
  env_.report(kListening(takes.ns));
}

bool Consumer::committed_for_revocation() {
  if (!std::exchange(revoking_, true)) commit();
  return !committing();
}

void Consumer::fetch_positions() {
  if (Partitions partitions = fetcher_.unpositioned(); !partitions.empty()) offsets_.fetch(std::move(partitions));
}

void Consumer::commit() {
  kafka::Offsets offsets = config_.librdkafka() ? fetcher_.stored() : fetcher_.consumed();
  if (offsets.empty()) return;
  if (config_.librdkafka()) committing_ = offsets;
  uncommitted_ = false;
  committed_as_ = group_->membership();
  env_.report(in_phase(kOffsetCommit(), kBegun));
  if (const KafkaError refusal = group_->commit_refusal(); refusal != KafkaError::kNone) return end_commit(refusal);
  offsets_.commit(std::move(offsets), committed_as_);
}

void Consumer::end_commit(KafkaError error) {
  commit_succeeded_ = error == KafkaError::kNone;
  uncommitted_ = uncommitted_ || !commit_succeeded_;
  env_.report(in_phase(kOffsetCommit(error), commit_succeeded_ ? kDone : kRefused));
}

void Consumer::rewind() {
  fetcher_.rewind();
  uncommitted_ = false;
  fetch_positions();
}

bool Consumer::close() {
  if (leaving_) return group_->left();
  if (in_listener() || (!fetcher_.owned().empty() && !listened_for_revocation())) return false;
  const bool commits = mode_ == CommitMode::kAuto || (config_.commit_on_revoke && uncommitted_);
  if ((commits || revoking_) && !committed_for_revocation()) return false;
  fetcher_.assign({}, group_->membership(), false);
  group_->leave();
  leaving_ = true;
  return group_->left();
}

void Consumer::receive(const Message& message) {
  group_->receive(message, env_.now());
  offsets_.receive(message, env_.now());
  fetcher_.receive(message);
}

/// The timer commits nothing during a rebalance.
void Consumer::run_librdkafka_threads() {
  if (env_.now() >= next_auto_commit_) {
    next_auto_commit_ = env_.now() + config_.auto_commit_interval;
    if (group_->steady() && !committing()) commit();
  }
  next_background_ = std::min(next_auto_commit_, fetcher_.fetch(outbox_));
}

Duration Consumer::undisturbed_time(Duration longest) const {
  if (!config_.librdkafka() || mode_ != CommitMode::kAuto) return longest;
  return committing() ? 1_ms : std::clamp(next_auto_commit_ - env_.now(), 10_us, longest);
}

bool Consumer::run_background() {
  const bool had_left = group_->left();
  if (const uint64_t member = group_->poll(env_.now(), outbox_); member != 0) env_.report(kEvicted(member));
  if (config_.librdkafka()) run_librdkafka_threads();
  offsets_.poll(env_.now(), outbox_);
  const std::optional<KafkaError> result = offsets_.take_committed();
  if (result) {
    if (*result == KafkaError::kNone) fetcher_.committed(committing_);
    end_commit(*result);
    group_->commit_failed(*result, committed_as_);
  }
  return result || had_left != group_->left();
}

}  // namespace wavetank::kafka_consumer
