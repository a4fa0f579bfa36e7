// Each field is found once, however often its record is repeated.
#include "real/application/sample_fields.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "env/escape.h"
#include "real/application/sample_avro.h"

namespace wavetank::real {
namespace {

class SampleFieldFinder {
 public:
  SampleFieldFinder(const InputSpec& input, const SampleFile& file, SampleAvro& avro)
      : input_(input), file_(file), avro_(avro) {}

  FieldPlace find_in_key(const std::string& key) const {
    return avro_.find(key, input_.unique, true).value_or(avro_.find(key, "", true).value_or(id_in_key(key)));
  }

  tl::expected<OriginalRecord, scenarios::Problem> find(SavedRecord saved) const {
    OriginalRecord original{std::move(saved)};
    InputRecord& record = original.record;
    record.topic = input_.name;
    // A tombstone has no fields.
    if (const Found found = record.value ? find_in_value(*record.value, original) : Found(); !found)
      return tl::unexpected(found.error());
    if (input_.unique == kUniqueKey && !record.key)
      return sample_problem(input_, original.line, "unique: the record has no Kafka key",
                            "name a field of its value, or give a dump with keys");
    if (record.key)
      if (FieldPlace id = find_in_key(*record.key);
          input_.unique == kUniqueKey || (original.id && original.id->text == id.text))
        original.key_id = std::move(id);
    return original;
  }

 private:
  using Found = tl::expected<void, scenarios::Problem>;

  std::optional<FieldPlace> find_field(const std::string& value, const std::string& field) const {
    return avro_.decode(value) ? avro_.find(value, field) : file_.find(value, field);
  }

  Found find_in_value(std::string& value, OriginalRecord& original) const {
    if (const Result<void> encoded = avro_.encode(value); !encoded)
      return sample_problem(input_, original.line, "the record cannot be sent as Avro: " + encoded.error().message,
                            "write it as JSON that fits " + input_.schema);
    if (!input_.key.empty()) {
      const std::optional<FieldPlace> key = find_field(value, input_.key);
      if (!key) return missing("key", input_.key, original);
      original.record.key = key->text;
    }
    // A time that advances is unique already.
    if (!input_.unique.empty() && input_.unique != kUniqueKey && input_.unique != input_.event_time) {
      original.id = find_field(value, input_.unique);
      if (!original.id) return missing("unique", input_.unique, original);
    }
    if (input_.event_time.empty()) {
      // Counting up the digits of a date would make it invalid.
      if (original.id && original.id->text.find('-') == 4)
        if (const std::optional<SampleTime> time = SampleTime::parse(original.id->text);
            time && time->is_date() && original.id->text.find(':') != std::string::npos) {
          original.event_time = OriginalRecord::EventTime{*original.id, *time};
          original.id.reset();
        }
      return {};
    }
    const std::optional<FieldPlace> place = find_field(value, input_.event_time);
    if (!place) return missing("event_time", input_.event_time, original);
    const std::optional<SampleTime> time = SampleTime::parse(place->text);
    if (!time)
      return sample_problem(input_, original.line,
                            fmt::format("event_time: cannot advance '{}'", escape::excerpt(place->text)),
                            "a time must be like 2024-05-03T08:00:00Z, or count seconds, milliseconds, microseconds or "
                            "nanoseconds since 1970");
    original.event_time = OriginalRecord::EventTime{*place, *time};
    if (original.id && original.id->begin == place->begin) original.id.reset();
    if (original.record.timestamp_ms <= 0) original.record.timestamp_ms = time->unix_ms();
    return {};
  }

  Found missing(std::string_view key, const std::string& field, const OriginalRecord& original) const {
    const std::string value = original.record.value.value_or("");
    const bool json = !json_of_record(value).empty();
    if (const std::optional<std::string> decoded = avro_.decode(value))
      return sample_problem(input_, original.line,
                            fmt::format("{}: the Avro record has no string, int or long '{}'", key, field),
                            "give the path, outside any array or map, of one in " + escape::excerpt(*decoded, 200));
    if (!json && has_control_bytes(value))
      return sample_problem(input_, original.line,
                            fmt::format("{}: the value is binary, such as Avro or Protobuf, and is sent as it is", key),
                            "for Avro, name the `schema` that it was written with; otherwise use `unique: kafka.key`, "
                            "or give a dump that is long enough without repetitions");
    if (!json && value.starts_with('{'))
      return sample_problem(input_, original.line, fmt::format("{}: the record is not one complete JSON object", key));
    return sample_problem(
        input_, original.line, fmt::format("{}: the record has no field '{}'", key, field),
        !file_.header.empty() ? "the cell must not be empty; the columns are " +
                                    escape::excerpt(fmt::to_string(fmt::join(file_.header, ", ")), 200)
        : json ? "give the path, such as order.id, of one string or number in " + escape::excerpt(value)
               : "without JSON or a header, give the number of a column in: " + escape::excerpt(value));
  }

  const InputSpec& input_;
  const SampleFile& file_;
  SampleAvro& avro_;
};

/// Where keys change with their ids, a tombstone deletes the key of its own round. It takes its neighbour's time.
void complete_tombstones(std::vector<OriginalRecord>& records, const SampleFieldFinder& finder) {
  const bool keys_change =
      std::ranges::any_of(records, [](const OriginalRecord& each) { return each.key_id.has_value(); });
  for (size_t i = 0; i < records.size(); ++i) {
    InputRecord& record = records[i].record;
    if (record.value) continue;
    if (keys_change && record.key) records[i].key_id = finder.find_in_key(*record.key);
    if (record.timestamp_ms <= 0 && i > 0) record.timestamp_ms = records[i - 1].record.timestamp_ms;
  }
}

tl::expected<OriginalSample, scenarios::Problem> with_records_of(std::string_view text, OriginalSample sample) {
  const InputSpec& input = sample.input;
  tl::expected<SampleFile, scenarios::Problem> file = split_sample(input, text, sample.format);
  if (!file) return tl::unexpected(file.error());
  tl::expected<SampleAvro, scenarios::Problem> avro = SampleAvro::read(input);
  if (!avro) return tl::unexpected(avro.error());
  const SampleFieldFinder finder(input, *file, *avro);
  for (SavedRecord& saved : file->records) {
    // Records that are not sent count only for the number of partitions.
    const bool sent = input.records == 0 || sample.records.size() < input.records;
    const int32_t partition = saved.record.partition;
    tl::expected<OriginalRecord, scenarios::Problem> record = finder.find(std::move(saved));
    if (!record && sent) return tl::unexpected(record.error());
    sample.records.push_back(record ? std::move(*record) : OriginalRecord{{{.partition = partition}}});
  }
  complete_tombstones(sample.records, finder);
  for (const OriginalRecord& each : sample.records)
    if (input.keep_timestamps &&
        (each.record.timestamp_ms <= 0 || each.record.timestamp_ms > SampleTime::kLatestUnixMs))
      return sample_problem(input, each.line, "keep_timestamps: the record has no timestamp in milliseconds after 1970",
                            "give a dump with timestamps, or name a field as `event_time`");
  return sample;
}

}  // namespace

tl::expected<OriginalSample, scenarios::Problem> read_original_sample(const InputSpec& input) {
  const tl::expected<std::string, scenarios::Problem> text = read_sample_text(input);
  if (!text) return tl::unexpected(text.error());
  if (input.format != "auto") return with_records_of(*text, {input, input.format, input.format});
  const std::string detected = detect_sample_format(input, *text);
  tl::expected<OriginalSample, scenarios::Problem> sample =
      with_records_of(*text, {input, default_sample_format(*text), detected});
  const bool usable =
      sample && sample->records.front().record.value != "{" && sample->records.front().record.value != "[";
  if (usable) return sample;
  return with_records_of(*text, {input, detected, detected});
}

}  // namespace wavetank::real
