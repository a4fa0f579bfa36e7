// Requests, retries and timeouts of a lookup, the order of its results, and its snapshots.
#include "engine/common/model/operators/async_lookup.h"

namespace wavetank::engine {
namespace {

struct LookupState {
  uint64_t checkpoint = 0;
  std::vector<uint64_t> after_barrier;  ///< one per row
  std::vector<int64_t> rows;            ///< the slots of the rows in flight, oldest first
};
BOOST_DESCRIBE_STRUCT(LookupState, (), (checkpoint, after_barrier, rows))

uint32_t slot_of_column(const Schema& schema, const std::string& name) {
  const std::optional<ColumnRef> column = schema.find(name);
  CHECK(column.has_value(), "{}", schema.unknown(name));
  return column->slot;
}

}  // namespace

AsyncLookup::AsyncLookup(const LookupSettings& settings, const Schema& input)
    : policy_(settings),
      timeout_(settings.timeout),
      request_timeout_(settings.request_timeout),
      ordered_(settings.order == "ordered"),
      key_slot_(slot_of_column(input, settings.by)),
      breaker_(settings.breaker_failures, settings.breaker_open),
      capacity_(settings.capacity),
      rows_(input.width()),
      timers_(0) {
  grow_to(capacity_);
}

void AsyncLookup::grow_to(size_t slots) {
  rows_.extend(slots - calls_.size());
  calls_.resize(slots);
  timers_ = Deadlines(slots);
  free_.clear();
  for (auto slot = static_cast<uint32_t>(slots); slot-- > 0;) free_.push_back(slot);
}

size_t AsyncLookup::process(Batch rows, Time /*now*/, Random& /*random*/, Emitted& /*out*/) {
  const Batch taken = rows.first(std::min(rows.size(), room()));
  for (const Record& row : taken) enqueue(row, last_barrier_);
  return taken.size();
}

void AsyncLookup::enqueue(const Record& row, uint64_t after_barrier) {
  const uint32_t slot = free_.back();
  free_.pop_back();
  if (segments_.empty() || segments_.back().watermark_ns) segments_.emplace_back();
  ++segments_.back().calls;
  if (ordered_) segments_.back().slots.push_back(slot);
  calls_[slot] = {.status = Status::kWaiting,
                  .id = ++accepted_ * calls_.size() + slot,
                  .segment = first_segment_ + segments_.size() - 1,
                  .after_barrier = after_barrier};
  std::copy_n(slots_of(row), row_slots(rows_.width()), slots_of(rows_[slot]));
  unsent_.push_back(slot);
}

bool AsyncLookup::hold(int64_t watermark_ns) {
  if (free_.size() == calls_.size()) return false;
  segments_.back().watermark_ns = watermark_ns;
  return true;
}

bool AsyncLookup::can_release() const {
  return !segments_.empty() && !segments_.front().slots.empty() && calls_[segments_.front().slots.front()].finished();
}

std::optional<int64_t> AsyncLookup::release(Emitted& out) {
  out.results.reset(rows_.width() + 1);
  out.late.reset(rows_.width());
  Segment& segment = segments_.front();
  // A few at a time, so that backpressure can stop the task between them.
  constexpr size_t kMostAtOnce = 32;
  for (size_t left = kMostAtOnce; left > 0 && can_release(); --left) {
    emit(segment.slots.front(), out);
    segment.slots.pop_front();
    --segment.calls;
  }
  if (segment.calls > 0 || !segment.watermark_ns) return std::nullopt;
  const std::optional<int64_t> watermark_ns = segment.watermark_ns;
  segments_.pop_front();
  ++first_segment_;
  return watermark_ns;
}

void AsyncLookup::emit(uint32_t slot, Emitted& out) {
  Call& call = calls_[slot];
  if (call.status == Status::kDead) {
    out.late.push_row(rows_[slot]);
  } else {
    int64_t* const result = slots_of(out.results.extend(1));
    *std::copy_n(slots_of(rows_[slot]), row_slots(rows_.width()), result) = call.answer;
  }
  call = {};
  free_.push_back(slot);
}

void AsyncLookup::poll(Time now, Random& random, std::vector<Message>& out) {
  timers_.for_each_due(now, [&](size_t slot) { unsent_.push_back(static_cast<uint32_t>(slot)); });
  for (const uint32_t slot : unsent_) {
    if (failed()) break;
    Call& call = calls_[slot];
    if (call.tries == 0) call.deadline = now + timeout_;
    if (call.status == Status::kSent)
      request_failed(slot, now, random);
    else if (now >= call.deadline)
      give_up(slot);
    else
      send(slot, now, random, out);
  }
  unsent_.clear();
}

void AsyncLookup::send(uint32_t slot, Time now, Random& random, std::vector<Message>& out) {
  Call& call = calls_[slot];
  if (++call.tries > 1) ++report().retries;
  if (!breaker_.admit(now)) return retry(slot, now, random);
  call.status = Status::kSent;
  timers_.set(slot, std::min(now + request_timeout_, call.deadline));
  out.push_back(make_message(LookupRequest{call.id, call.tries, slots_of(rows_[slot])[key_slot_]}));
}

void AsyncLookup::request_failed(uint32_t slot, Time now, Random& random) {
  if (breaker_.failed(now)) report().circuit_changes.push_back(true);
  retry(slot, now, random);
}

void AsyncLookup::retry(uint32_t slot, Time now, Random& random) {
  Call& call = calls_[slot];
  call.status = Status::kWaiting;
  if (call.tries > policy_.retries || now >= call.deadline) return give_up(slot);
  timers_.set(slot, std::min(now + policy_.backoff.delay(call.tries - 1, random), call.deadline));
}

void AsyncLookup::give_up(uint32_t slot) {
  const FailedRecord failure{rows_[slot], calls_[slot].tries};
  if (!policy_.dead_letters) {
    report().fatal = failure;
    return;
  }
  report().dead_letters.push_back(failure);
  finish(slot, Status::kDead);
}

void AsyncLookup::finish(uint32_t slot, Status status) {
  calls_[slot].status = status;
  timers_.set(slot, Time::never());
  if (!ordered_) segments_[calls_[slot].segment - first_segment_].slots.push_back(slot);
}

bool AsyncLookup::receive(const Message& message, Time now, Random& random) {
  if (message.type != type_of<LookupReply>) return false;
  const auto reply = decode<LookupReply>(message.head);
  if (!reply || failed()) return true;
  const auto slot = static_cast<uint32_t>(reply->call % calls_.size());
  Call& call = calls_[slot];
  if (call.id != reply->call) return true;  // the slot holds another record by now
  // A client drops a request when it times out, so only the answer to the current one counts.
  if (call.status != Status::kSent || call.tries != reply->attempt) return true;
  if (reply->rejected) {
    request_failed(slot, now, random);
    return true;
  }
  if (breaker_.succeeded()) report().circuit_changes.push_back(false);
  call.answer = reply->answer;
  finish(slot, Status::kAnswered);
  return true;
}

InFlight AsyncLookup::in_flight() const {
  InFlight in_flight{.emitted = last_barrier_};
  for (size_t slot = 0; slot < calls_.size(); ++slot) {
    if (calls_[slot].status == Status::kFree) continue;
    ++in_flight.records;
    in_flight.fingerprint += rows_[slot].fingerprint;
    in_flight.emitted = std::min(in_flight.emitted, calls_[slot].after_barrier);
  }
  return in_flight;
}

/// Watermarks are left out: restored sources announce theirs again.
Bytes AsyncLookup::snapshot(uint64_t checkpoint) {
  last_barrier_ = checkpoint;
  std::vector<uint64_t> ids;
  for (const Call& call : calls_)
    if (call.status != Status::kFree) ids.push_back(call.id);
  std::ranges::sort(ids);
  LookupState state{.checkpoint = checkpoint};
  for (const uint64_t id : ids) {
    const size_t slot = id % calls_.size();
    state.after_barrier.push_back(calls_[slot].after_barrier);
    const int64_t* const row = slots_of(rows_[slot]);
    state.rows.insert(state.rows.end(), row, row + row_slots(rows_.width()));
  }
  return encode(state);
}

Result<Bytes> AsyncLookup::merged(const std::vector<Bytes>& states) const {
  LookupState all;
  for (const Bytes& bytes : states) {
    const auto state = decode<LookupState>(bytes);
    if (!state) return std::unexpected(state.error());
    all.checkpoint = state->checkpoint;
    all.after_barrier.insert(all.after_barrier.end(), state->after_barrier.begin(), state->after_barrier.end());
    all.rows.insert(all.rows.end(), state->rows.begin(), state->rows.end());
  }
  return encode(all);
}

Result<void> AsyncLookup::restore(const Bytes& bytes) {
  const auto state = decode<LookupState>(bytes);
  if (!state) return std::unexpected(state.error());
  const size_t count = state->after_barrier.size();
  if (count > calls_.size() && free_.size() == calls_.size()) grow_to(count);
  if (count > free_.size() || state->rows.size() != count * row_slots(rows_.width()))
    return make_error(ErrorCode::kCorrupt, "the records in a lookup's snapshot do not fit its queue");
  last_barrier_ = state->checkpoint;
  const Batch rows(state->rows.data(), count, rows_.width());
  for (size_t i = 0; i < count; ++i) enqueue(rows[i], state->after_barrier[i]);
  return {};
}

}  // namespace wavetank::engine
