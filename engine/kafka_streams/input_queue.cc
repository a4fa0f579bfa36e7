// Buffering between the consumer and a task.
#include "engine/kafka_streams/input_queue.h"

namespace wavetank::kafka_streams {

InputQueue::InputQueue(const engine::ReaderOptions& options, engine::OffsetReset reset, std::optional<uint64_t> offset)
    : reader_(patient(options), reset), position_(offset.value_or(0)) {
  if (offset)
    reader_.seek(*offset);
  else
    reader_.reset();
}

std::optional<Event> InputQueue::take_event() {
  std::optional<Event> event = reader_.take_event();
  if (event) skipped_to_ = reader_.position();
  if (runs_.empty()) position_ = std::max(position_, skipped_to_);
  return event;
}

bool InputQueue::receive(const Message& message) {
  const std::optional<engine::Fetched> fetched = reader_.receive(message);
  if (!fetched) return false;
  end_offset_ = fetched->reply.end_offset;
  size_t place = 0;
  for (const engine::FetchedRun& run : fetched->reply.runs) {
    const engine::Batch rows(fetched->records.data() + place, run.count, run.width);
    if (!rows.empty()) runs_.push_back({fetched->records, rows, run.lane, run.offset});
    place += rows.size_bytes();
    waiting_ += rows.size();
  }
  return place != 0;
}

size_t InputQueue::release(size_t most) {
  const size_t count = std::min(most, waiting_);
  waiting_ -= count;
  released_ += count;
  return count;
}

Time InputQueue::fetch(size_t most_buffered, Time now, Random& random, kafka::Outbox& out) {
  if (waiting_ != 0 || released_ > most_buffered) return Time::never();
  poll_reader(reader_, now, random, out);
  return reader_.next_wake();
}

InputQueue::Run InputQueue::front() const {
  const Run& run = runs_.front();
  return {{}, run.rows.first(std::min(run.rows.size(), released_)), run.lane, run.offset};
}

void InputQueue::pop(size_t count) {
  Run& run = runs_.front();
  run.rows = run.rows.subspan(count);
  position_ = run.offset += count;
  released_ -= count;
  if (run.rows.empty()) runs_.pop_front();
  if (runs_.empty()) position_ = std::max(position_, skipped_to_);
}

}  // namespace wavetank::kafka_streams
