// The loop over all records of one side.
#include "verify/ids/side.h"

#include <algorithm>
#include <new>

#include "env/escape.h"
#include "io/records/cells.h"

namespace wavetank::verify {
namespace {

constexpr size_t kJournalIdBytes = 64;
constexpr size_t kLongestVarint = 10;

char* put_varint(char* at, uint64_t value) {
  for (; value >= 0x80; value >>= 7) *at++ = static_cast<char>(value | 0x80);
  *at++ = static_cast<char>(value);
  return at;
}

char* put_change(char* at, int64_t before, int64_t now) {
  const uint64_t change = static_cast<uint64_t>(now) - static_cast<uint64_t>(before);
  return put_varint(at, (change << 1) ^ (0 - (change >> 63)));
}

}  // namespace

void Marks::reset(uint64_t records) {
  words_.reset(static_cast<uint64_t*>(std::calloc(records / 32 + 1, sizeof(uint64_t))));
  if (!words_) throw std::bad_alloc();
}

Side::Side(Role role, Source& source, SpillStore& store, const Options& options)
    : role_(role),
      source_(source),
      store_(store),
      options_(options),
      id_fields_(options.id.size()),
      compared_(!options.compare.empty() || options.guarantee == Guarantee::kUpsert),
      ordered_(options.guarantee == Guarantee::kUpsert || (options.deduplicated && compared_)),
      entry_bytes_(sizeof(IdEntry) + (ordered_ ? sizeof(Order) : 0)),
      hasher_(source, id_fields_, options) {
  const bool output = role == Role::kOutput;
  std::vector<std::string> fields = output && !options.output_id.empty() ? options.output_id : options.id;
  for (const std::string& field : options.compare) {
    const auto renamed = options.columns.find(field);
    fields.push_back(output && renamed != options.columns.end() ? renamed->second : field);
  }
  const std::string& time = output ? options.written_at : options.time;
  has_time_field_ = !time.empty();
  if (has_time_field_) fields.push_back(time);
  source.select({.fields = std::move(fields),
                 .required = id_fields_,
                 .tombstones = options.guarantee == Guarantee::kUpsert,
                 .ordered = ordered_,
                 .time = has_time_field_ ? time : options.time});
}

Result<void> Side::read(const records::GroupOffsets& committed) {
  PendingInput pending(committed, source_);
  for (SourceRecord record;;) {
    const Result<bool> more = source_.next(record);
    if (!more) return tl::unexpected(more.error());
    if (!*more) break;
    if (Result<void> added = add(record, pending); !added) return added;
  }
  marks.reset(records_);
  return pending.check_used();
}

std::string_view Side::id_of(const SourceRecord& record) {
  if (id_fields_ == 1) return record.fields.front().text;
  joined_.clear();
  for (const records::Field& field : record.fields.first(id_fields_)) records::append_cell(field.text, joined_);
  return joined_;
}

Result<void> Side::add(const SourceRecord& record, PendingInput& pending) {
  const bool input = role_ == Role::kInput;
  const std::string_view id = id_of(record);
  IdEntry entry{records::hash_text(id), records_ << 2, record.timestamp};
  Time event_time = record.timestamp;
  if (has_time_field_ && !record.may_be_header) {
    const Result<Time> time = source_.time_in(record.fields.size() - 1);
    if (!time) return tl::unexpected(time.error());
    event_time = *time;
    // Latency counts from a record's arrival, which Kafka's timestamp tells better than its event time.
    if (!input || entry.time == Time::never()) entry.time = *time;
  }
  if (record.partition >= known_partitions_) {
    if (known_partitions_ == 0 && !options_.redact) example = escape::excerpt(records::joined_cells(id));
    known_partitions_ = record.partition + 1;
    if (source_.is_trimmed(record.partition) && entry.time != Time::never())
      retained_since = std::max(retained_since.value_or(entry.time), entry.time);
  }
  const bool is_pending = pending.contains(record);
  if (!options_.owns(entry.hash)) return {};
  if (input && options_.excludes(event_time))
    entry.tagged |= static_cast<uint64_t>(Exemption::kOutside);
  else if (is_pending)
    entry.tagged |= static_cast<uint64_t>(Exemption::kPending);
  if (record.may_be_header) ++possible_headers_[entry.hash];
  if (compared_) {
    const Result<uint64_t> content = hasher_.content_of(record, id);
    if (!content) return tl::unexpected(content.error());
    entry.content = *content;
  }
  if (ordered_) {
    const Result<Order> order = source_.order(record);
    if (!order) return tl::unexpected(order.error());
    order_ = *order;
  }
  if (entry.time != Time::never() && input) ++timeline.at(entry.time).input;
  if (entry.time != Time::never() && !input) timeline.add_output(entry.time);
  if (records_ == 0 && !compared_) {
    const bool timed = has_time_field_ || source_.message() != nullptr;
    entry_bytes_ = timed ? offsetof(IdEntry, content) : offsetof(IdEntry, time);
  }
  store(entry, {record.partition, record.position, entry.time, options_.redact ? "" : id.substr(0, kJournalIdBytes)});
  return {};
}

void Side::store(const IdEntry& entry, const JournalEntry& place) {
  SpillStream& stream = streams_[spill_partition(entry.hash)];
  char* at = stream.reserve(std::max(sizeof entry, entry_bytes_), store_);
  std::memcpy(at, &entry, sizeof entry);
  if (ordered_) std::memcpy(at + sizeof entry, &order_, sizeof order_);
  stream.commit(at + entry_bytes_);
  __builtin_prefetch(at + 128, 1);  // 256 streams are more than the processor follows by itself

  at = journal_.reserve(3 * kLongestVarint + 1 + kJournalIdBytes, store_);
  at = put_varint(at, place.partition);
  at = put_change(at, previous_.position, place.position);
  at = put_change(at, previous_.time.ns, place.time.ns);
  *at++ = static_cast<char>(place.id.size());
  journal_.commit(std::ranges::copy(place.id, at).out);
  previous_.position = place.position;
  previous_.time = place.time;
  ++records_;
}

void Side::decode(std::string_view block, IdBatch& batch) const {
  batch.entries.resize(block.size() / entry_bytes_);
  batch.orders.resize(ordered_ ? batch.entries.size() : 0);
  for (size_t i = 0; i < batch.orders.size(); ++i)
    std::memcpy(&batch.orders[i], block.data() + i * entry_bytes_ + sizeof(IdEntry), sizeof(Order));
  const char* at = block.data();
  for (IdEntry& entry : batch.entries) {
    entry = {};
    std::memcpy(&entry.hash, at, sizeof entry.hash);
    std::memcpy(&entry.tagged, at + offsetof(IdEntry, tagged), sizeof entry.tagged);
    if (entry_bytes_ > offsetof(IdEntry, time)) std::memcpy(&entry.time.ns, at + offsetof(IdEntry, time), sizeof(Time));
    if (entry_bytes_ > offsetof(IdEntry, content))
      std::memcpy(&entry.content, at + offsetof(IdEntry, content), sizeof entry.content);
    at += entry_bytes_;
  }
}

}  // namespace wavetank::verify
