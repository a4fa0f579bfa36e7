// The producer is a client in the node `client-1`, so a fault on that node's links affects it.
#include "real/run/input.h"

#include <algorithm>

namespace wavetank::real {
namespace {

constexpr size_t kRecordsPerStep = 5000;
/// At a high rate, records are sent in groups, so that the loop does not wake up for each.
constexpr Duration kShortestInputSleep = 2_ms;

bool is_idempotent(const ClientProperties& producer) {
  const auto found = producer.find("enable.idempotence");
  return found != producer.end() && found->second == "true";
}

}  // namespace

int64_t offset_after_predecessor(const std::vector<InputEntry>& input, size_t index) {
  for (size_t i = index; i-- > 0;) {
    if (input[i].topic != input[index].topic) continue;
    if (!input[i].error.empty()) return -1;  // it may have been written nevertheless
    if (input[i].partition == input[index].partition) return input[i].offset < 0 ? -1 : input[i].offset + 1;
  }
  return 0;
}

void InputFeeder::connect() {
  site_.world.network.within(site_.setup.roster.nodes_of("client").at(0), [&] {
    producer_ = site_.world.kafka.producer(site_.direct_servers(), site_.setup.kafka.producer,
                                           site_.recorder.record().header.inputs);
  });
  site_.wake_at(site_.now());
}

Time InputFeeder::schedule_time() const {
  return position_ + Duration{static_cast<int64_t>(static_cast<double>((site_.now() - speed_since_).ns) * speed_)};
}

void InputFeeder::set_speed(double speed) {
  if (speed == speed_) return;
  position_ = schedule_time();
  speed_since_ = site_.now();
  speed_ = speed;
  site_.wake_at(site_.now());
}

void InputFeeder::poll() {
  if (!producer_ || (!site_.input_began && !site_.setup.backlog)) return;
  send_due_records();
  take_deliveries();
  if (is_exhausted()) return;
  const Duration ahead = std::min(source_->next_due(), last_due()) - schedule_time();
  if (ahead > 0_s && speed_ == 0) return;
  const Duration sleep{ahead > 0_s ? static_cast<int64_t>(static_cast<double>(ahead.ns) / speed_) : 0};
  site_.wake_at(site_.now() + std::max(sleep, kShortestInputSleep));
}

void InputFeeder::send_due_records() {
  Record& record = site_.recorder.record();
  const Time now = site_.now();
  const int64_t began_ms =
      site_.input_began ? record.header.began_unix_ms : site_.world.loop.unix_ms() - (now - Time{}) / 1_ms;
  const Time reached = schedule_time();
  const bool on_schedule = speed_since_ == Time{} && speed_ == 1;
  for (size_t sent = 0; sent < kRecordsPerStep && std::min(source_->next_due(), last_due()) <= reached;
       ++sent, source_->advance()) {
    if (source_->next_due() == Time::never()) break;
    const InputRecord next = source_->peek(began_ms, now);
    if (!producer_->send(next, record.input.size())) break;
    record.input.push_back({.topic = next.topic,
                            .due = site_.setup.backlog ? Time{}
                                   : on_schedule       ? source_->next_due()
                                                       : now,
                            .sent = now,
                            .event_time_ms = next.event_time_ms});
  }
}

void InputFeeder::take_deliveries() {
  Record& record = site_.recorder.record();
  for (Producer::Delivery& delivery : producer_->poll()) {
    InputEntry& entry = record.input.at(delivery.index);
    entry.error = std::move(delivery.error);
    if (!entry.error.empty()) continue;
    entry.acknowledged = site_.now();
    entry.partition = delivery.partition;
    // A write whose reply was lost is acknowledged without an offset once a later one has succeeded.
    entry.offset = delivery.offset < 0 && is_idempotent(site_.setup.kafka.producer)
                       ? offset_after_predecessor(record.input, delivery.index)
                       : delivery.offset;
    if (entry.partition == 0 && entry.topic == record.header.inputs.front()) site_.recorder.set_leader(delivery.broker);
  }
}

}  // namespace wavetank::real
