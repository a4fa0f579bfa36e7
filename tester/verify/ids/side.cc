// The loop over all records of one side.
#include "tester/verify/ids/side.h"

#include <algorithm>
#include <new>

#include "base/escape.h"
#include "base/io/records/cells.h"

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
  any_ = false;
  words_.reset(static_cast<uint64_t*>(std::calloc(records / 32 + 1, sizeof(uint64_t))));
  if (!words_) throw std::bad_alloc();
}

Side::Side(Role role, Source& source, std::span<const ComparedField> fields, SpillStore& store, const Options& options)
    : role_(role),
      source_(source),
      fields_(fields),
      store_(store),
      options_(options),
      id_fields_(options.id.size()),
      words_(std::max<size_t>(fields.size(), options.guarantee == Guarantee::kUpsert ? 1 : 0)),
      ordered_(options.guarantee == Guarantee::kUpsert || (options.deduplicated && !fields.empty())),
      hasher_(source, id_fields_, fields) {
  const bool output = role == Role::kOutput;
  std::vector<std::string> names = output && !options.output_id.empty() ? options.output_id : options.id;
  std::vector<bool> optional(names.size());
  for (const ComparedField& field : fields) {
    names.push_back(output ? field.in_output : field.in_input);
    optional.push_back(!field.named);
  }
  const std::string& time = output ? options.written_at : options.time;
  has_time_field_ = !time.empty();
  if (has_time_field_) names.push_back(time);
  source.select({.fields = std::move(names),
                 .required = id_fields_,
                 .tombstones = options.guarantee == Guarantee::kUpsert,
                 .optional = std::move(optional),
                 .ordered = ordered_,
                 .time = has_time_field_ ? time : options.time});
}

Result<void> Side::read(const records::GroupOffsets& committed) {
  PendingInput pending(committed, source_);
  for (SourceRecord record;;) {
    const Result<bool> more = source_.next(record);
    if (!more) return std::unexpected(more.error());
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
    if (!time) return std::unexpected(time.error());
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
  if (!words_.empty())
    if (Result<void> hashed = hasher_.hash(record, id, words_); !hashed) return hashed;
  if (ordered_) {
    const Result<Order> order = source_.order(record);
    if (!order) return std::unexpected(order.error());
    order_ = *order;
  }
  if (entry.time != Time::never() && input) {
    has_times = true;
    if (!options_.precedes(std::max(entry.time, event_time))) ++timeline.at(entry.time).input;
  }
  if (records_ == 0 && !has_time_field_ && source_.message() == nullptr) id_bytes_ = offsetof(IdEntry, time);
  store(entry, {record.partition, record.position, entry.time, options_.redact ? "" : id.substr(0, kJournalIdBytes)});
  return {};
}

void Side::store(const IdEntry& entry, const JournalEntry& place) {
  SpillStream& stream = streams_[spill_partition(entry.hash)];
  char* at = stream.reserve(std::max(sizeof entry, entry_bytes()), store_);
  std::memcpy(at, &entry, sizeof entry);
  if (ordered_) std::memcpy(at + id_bytes_, &order_, sizeof order_);
  if (!words_.empty()) std::memcpy(at + words_offset(), words_.data(), words_.size() * sizeof(uint64_t));
  stream.commit(at + entry_bytes());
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
  const size_t bytes = entry_bytes();
  const size_t words = words_.size();
  batch.entries.resize(block.size() / bytes);
  batch.orders.resize(ordered_ ? batch.entries.size() : 0);
  batch.words.resize(batch.entries.size() * words);
  for (size_t i = 0; i < batch.entries.size(); ++i) {
    const char* const at = block.data() + i * bytes;
    IdEntry& entry = batch.entries[i] = {};
    std::memcpy(&entry.hash, at, sizeof entry.hash);
    std::memcpy(&entry.tagged, at + offsetof(IdEntry, tagged), sizeof entry.tagged);
    if (id_bytes_ == sizeof entry) std::memcpy(&entry.time.ns, at + offsetof(IdEntry, time), sizeof(Time));
    if (ordered_) std::memcpy(&batch.orders[i], at + id_bytes_, sizeof(Order));
    if (words > 0) std::memcpy(&batch.words[i * words], at + words_offset(), words * sizeof(uint64_t));
  }
}

}  // namespace wavetank::verify
