// The producer is a client in the node `client-1`, so a fault on that node's links affects it.
#include "tester/run/input.h"

#include <map>
#include <set>
#include <tuple>

#include "base/ranges.h"
#include "tester/record/operation.h"

namespace wavetank::tester {
namespace {

constexpr size_t kRecordsPerStep = 5000;
/// At a high rate, records are sent in groups, so that the loop does not wake up for each.
constexpr Duration kShortestInputSleep = 2_ms;

bool is_idempotent(const ClientProperties& producer) {
  const auto found = producer.find("enable.idempotence");
  return found != producer.end() && found->second == "true";
}

/// Besides Kafka, whose requests show their records without ids.
bool has_servers(const Setup& setup) {
  return ranges::any_of(setup.roles, [](const RoleSetup& role) { return role.relayed || !role.aliases.empty(); });
}

std::unique_ptr<InputSource> open_input(const Experiment& experiment, uint64_t seed) {
  Result<std::unique_ptr<InputSource>> source = experiment.input(seed);
  if (!source) abandon(source.error().message, source.error().hint);
  return std::move(*source);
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

InputFeeder::InputFeeder(RunMachines& machines, const Experiment& experiment, bool burst)
    : machines_(machines),
      source_(open_input(experiment, machines.recorder.record().header.seed)),
      duplicates_(experiment.duplicated_inputs(), machines.recorder.record().header.seed),
      bad_records_(experiment.bad_record_maker()),
      id_of_(has_servers(machines.setup) ? experiment.id_reader() : nullptr),
      burst_(burst) {}

void InputFeeder::connect() {
  machines_.world.network.within(machines_.setup.roster.nodes_of("client").at(0), [&] {
    producer_ = machines_.world.broker.producer(machines_.servers->direct_addresses(), machines_.setup.kafka.producer,
                                                machines_.recorder.record().header.inputs);
  });
  machines_.wake_at(machines_.now());
}

void InputFeeder::begin() {
  machines_.cluster.on_message = [this, others = std::move(machines_.cluster.on_message)](const Message& message) {
    if (message.type != message_type(faults::kBadRecord)) return others ? others(message) : void();
    request_bad_record(decode<faults::BadRecordRequest>(message.head).value());
  };
}

/// The application or its `setup` may have changed a topic's limit, so the brokers are asked only now.
void InputFeeder::request_bad_record(const faults::BadRecordRequest& request) {
  using Limits = std::map<std::string, uint64_t>;
  const auto add = [this, request](const Limits& limits) {
    for (const auto& [topic, bytes] : limits) bad_records_.set_limit(topic, bytes);
    bad_records_.request(request);
    machines_.wake_at(machines_.now());
  };
  if (request.damage != faults::damage::kLarge || !machines_.admin) return add({});
  const auto ask = [admin = machines_.admin, topics = machines_.recorder.record().header.inputs] {
    Limits limits;
    for (const std::string& topic : topics) limits[topic] = admin->batch_limit(topic);
    return limits;
  };
  machines_.world.loop.offload(ask, add);
}

void InputFeeder::write_early_input() {
  while (machines_.setup.backlog ? !complete() : preloads() && (source_->next_due() == Time{} || !is_producer_idle()))
    machines_.step();
}

/// A client may fetch a whole table at once, so its commits count as progress too.
void InputFeeder::finish_preloading() {
  requests_.start_clients();
  application_ready_ = true;
  if (!preloads()) return;
  const Time deadline = machines_.now() + machines_.setup.ready_within;
  for (machines_.wake_at(machines_.now()); !requests_.idle(); machines_.step(deadline))
    if (machines_.now() >= deadline) abandon("ready_within: the application has not taken all preloaded requests");
  const Record& record = machines_.recorder.record();
  std::set<std::tuple<NodeId, std::string, TopicPartition, int64_t>> positions;
  for (size_t known = SIZE_MAX, next = 0; std::exchange(known, positions.size()) != positions.size();) {
    if (machines_.now() > deadline)
      abandon("ready_within: the application is still fetching or committing after its preloaded input");
    machines_.pause(machines_.setup.preload_settle);
    for (; next < record.exchanges.size(); ++next)
      if (const Exchange& each = record.exchanges[next];
          !each.reply && (operation_of(each) == Operation::kFetch || operation_of(each) == Operation::kAcknowledge))
        for (const PartitionEntry& entry : each.partitions)
          positions.insert({each.client, each.api, {entry.topic, entry.partition}, entry.offset});
  }
}

Time InputFeeder::schedule_time() const {
  if (!machines_.input_began) return {};
  return position_ + Duration{static_cast<int64_t>(static_cast<double>((machines_.now() - speed_since_).ns) * speed_)};
}

void InputFeeder::set_speed(double speed) {
  if (speed == speed_) return;
  position_ = schedule_time();
  speed_since_ = machines_.now();
  speed_ = speed;
  machines_.wake_at(machines_.now());
}

void InputFeeder::poll() {
  if (machines_.has_kafka() && !producer_) return;
  if (!machines_.input_began && !machines_.setup.backlog && !preloads()) return;
  send_due_records();
  if (producer_) take_deliveries();
  if (application_ready_) requests_.poll();
  if (is_exhausted()) return;
  const Duration ahead = bad_records_.hurries() ? 0_s : std::min(next_due(), last_due()) - schedule_time();
  if (ahead > 0_s && (speed_ == 0 || !machines_.input_began)) return;
  const Duration sleep{ahead > 0_s ? static_cast<int64_t>(static_cast<double>(ahead.ns) / speed_) : 0};
  machines_.wake_at(machines_.now() + std::max(sleep, kShortestInputSleep));
}

void InputFeeder::send_due_records() {
  Record& record = machines_.recorder.record();
  const Time now = machines_.now();
  const int64_t began_ms =
      machines_.input_began ? record.header.began_unix_ms : machines_.world.loop.unix_ms() - (now - Time{}) / 1_ms;
  const Time reached = schedule_time();
  const bool on_schedule = speed_since_ == Time{} && speed_ == 1;
  const auto due_at = [&](Time planned) { return machines_.setup.backlog ? Time{} : on_schedule ? planned : now; };
  for (size_t sent = 0; sent < kRecordsPerStep; ++sent) {
    if (awaits_large_record_ && !is_producer_idle()) return;
    awaits_large_record_ = false;
    const Time due = source_->next_due();
    const bool hurries = bad_records_.hurries() || machines_.burst > 0;
    std::optional<InputRecord> next;
    if (due != Time::never() && (std::min(due, last_due()) <= reached || hurries)) next = source_->peek(began_ms, now);
    const size_t index = record.input.size();
    if (const Duplicates::Copy* const copy = duplicates_.next_copy(reached, next ? &*next : nullptr)) {
      if (!send(copy->record, due_at(now), now)) return;
      duplicates_.note_sent(*copy, index, machines_.input_began ? now : Time{});
      continue;
    }
    if (!next) return;
    if (const DerivedRecord* const bad = bad_records_.before(*next)) {
      if (!send_bad_record(*bad, *next, now)) return;
      continue;
    }
    if (!send(*next, hurries ? std::min(due_at(due), now) : due_at(due), now)) return;
    // The schedule goes on from the end of a burst, so that no pause follows it.
    if (machines_.burst > 0 && --machines_.burst == 0 && due > reached) {
      position_ = due;
      speed_since_ = now;
    }
    bad_records_.note_good(*next, index);
    if (id_of_) machines_.ids.add(id_of_(*next), static_cast<uint32_t>(index));
    duplicates_.note_original(*next, index, due, last_due());
    source_->advance();
  }
}

/// A large record gets a batch of its own, because the brokers refuse a batch as a whole. False if it must wait.
bool InputFeeder::send_bad_record(const DerivedRecord& bad, const InputRecord& next, Time now) {
  const bool is_large = bad.facts.damage == faults::damage::kLarge;
  const size_t index = machines_.recorder.record().input.size();
  if ((is_large && !is_producer_idle()) || !send(bad.record, now, now)) return false;
  awaits_large_record_ = is_large;
  if (id_of_) machines_.ids.add(bad.id, static_cast<uint32_t>(index));
  bad_records_.note_bad(next, index);
  return true;
}

/// False if the producer's buffer is full.
bool InputFeeder::send(const InputRecord& next, Time due, Time now) {
  std::vector<InputEntry>& input = machines_.recorder.record().input;
  InputEntry entry{.topic = next.topic, .due = due, .sent = now, .event_time_ms = next.event_time_ms};
  if (!requests_.take(next, entry) && !producer_->send(next, input.size())) return false;
  input.push_back(std::move(entry));
  return true;
}

void InputFeeder::take_deliveries() {
  Record& record = machines_.recorder.record();
  for (Producer::Delivery& delivery : producer_->poll()) {
    InputEntry& entry = record.input.at(delivery.index);
    entry.error = std::move(delivery.error);
    if (!entry.error.empty()) continue;
    entry.acknowledged = machines_.now();
    entry.partition = delivery.partition;
    // A write whose reply was lost is acknowledged without an offset once a later one has succeeded.
    entry.offset = delivery.offset < 0 && is_idempotent(machines_.setup.kafka.producer)
                       ? offset_after_predecessor(record.input, delivery.index)
                       : delivery.offset;
    if (entry.partition == 0 && entry.topic == record.header.inputs.front())
      machines_.recorder.set_leader(delivery.broker);
  }
}

}  // namespace wavetank::tester
