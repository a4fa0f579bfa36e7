// Fields are changed in place, so that the damage is the only thing that is wrong with a record.
#include "tester/samples/bad_record.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>

#include "base/ranges.h"
#include "base/text.h"
#include "tester/samples/field_text.h"
#include "tester/samples/fields.h"
#include "tester/samples/forms.h"
#include "tester/samples/input_id.h"
#include "tester/samples/request_input.h"

namespace wavetank::tester {
namespace {

namespace damage = faults::damage;

/// Just below Kafka's default limit of 1 MiB for a batch, and its clients' default of 1,000,000 bytes.
constexpr size_t kLargeRecord = 950'000;
constexpr size_t kExcerptOfBadRecord = 120;

char separator_of_line(const std::string& value) {
  const std::string_view usual = ",;\t|";
  return *std::ranges::max_element(usual, {}, [&](char each) { return ranges::count(value, each); });
}

std::optional<FieldPlace> place_of_field(const std::string& value, const std::string& field) {
  if (!json_of_record(value).empty()) return find_json_field(value, field);
  if (has_control_bytes(value)) return std::nullopt;
  if (std::optional<FieldPlace> place = find_form_field(value, field)) return place;
  size_t column = 1;
  if (field != kValueField && (!parse_option(field, column) || column == 0)) return std::nullopt;
  return find_cell(value, separator_of_line(value), column - 1);
}

std::vector<std::string> fields_in_place(const std::string& value) {
  std::vector<std::string> fields;
  for (const auto& [field, content] : split_value(value))
    if (field != kValueField && place_of_field(value, field)) fields.push_back(field);
  return fields;
}

/// A value of the same form, which a sample is unlikely to have. `number` has one digit, which is odd for an id
/// and even for a key.
std::string own_value_like(const std::string& text, int number) {
  constexpr size_t kUuidLength = 36;
  if (text.size() == kUuidLength && ranges::count(text, '-') == 4)
    return fmt::format("badbadba-0000-4000-8000-00000000000{}", number);
  const size_t digits = text.find_last_not_of("0123456789") + 1;
  if (digits < text.size()) return fmt::format("{}9999999{}", text.substr(0, digits), number);
  return fmt::format("{}{}", number % 2 == 1 ? "badid" : "badkey", number > 2 ? std::to_string(number) : "");
}

void replace_in_record(const std::string& text, const std::string& own, InputRecord& record) {
  if (text.empty()) return;
  if (record.key)
    if (const FieldPlace place = id_in_key(*record.key); place.text == text) place.replace(*record.key, own);
  if (!record.value) return;
  for (const auto& [field, value] : split_value(*record.value))
    if (const std::optional<FieldPlace> place = place_of_field(*record.value, field); place && value.text == text)
      place->replace(*record.value, own);
}

InputRecord with_own_identity(InputRecord record, const std::string& id, int number) {
  replace_in_record(id, own_value_like(id, number), record);
  const std::string key = record.key ? id_in_key(*record.key).text : "";
  if (key.empty() || key == own_value_like(id, number)) return record;
  // Kafka's serializers write a number in a fixed size.
  if (record.key && has_control_bytes(*record.key))
    record.key->back() = static_cast<char>(~record.key->back());
  else
    replace_in_record(key, own_value_like(key, number + 1), record);
  return record;
}

/// Changes the JSON of `value`, and keeps a schema registry's prefix.
template <class Edit>
void edit_json(std::string& value, Edit edit) {
  const std::string_view text = json_of_record(value);
  auto json = nlohmann::ordered_json::parse(text, nullptr, false);
  if (!json.is_object()) return;
  edit(json);
  value.replace(static_cast<size_t>(text.data() - value.data()), text.size(), json.dump());
}

/// The object that has the last part of the dotted `path`, which is then all that is left of it.
nlohmann::ordered_json& parent_of_field(nlohmann::ordered_json& json, std::string& path) {
  const size_t dot = path.find('.');
  if (json.contains(path) || dot == std::string::npos || !json.contains(path.substr(0, dot))) return json;
  nlohmann::ordered_json& inner = json[path.substr(0, dot)];
  return inner.is_object() ? parent_of_field(inner, path.erase(0, dot + 1)) : json;
}

void damage_field(const faults::BadRecordRequest& request, const FieldPlace& place, std::string& value) {
  const bool removes = request.damage == damage::kMissingField;
  if (!json_of_record(value).empty())
    return edit_json(value, [&](nlohmann::ordered_json& json) {
      std::string name = request.field;
      nlohmann::ordered_json& parent = parent_of_field(json, name);
      if (removes)
        parent.erase(name);
      else if (parent[name].is_string())
        parent[name] = 99999993;
      else
        parent[name] = "text";
    });
  if (!removes) return place.replace(value, number_in(place.text) ? "text" : "99999993");
  if (place.syntax == FieldPlace::Syntax::kFormValue) {
    const size_t name = value.rfind('&', place.begin - 1) + 1;
    value.erase(name > 0 ? name - 1 : 0, place.begin + place.size + 1 - name);
    return;
  }
  const size_t quotes = place.syntax == FieldPlace::Syntax::kQuotedCell ? 1 : 0;
  const size_t begin = place.begin - quotes;
  value.erase(begin > 0 ? begin - 1 : 0, place.size + 2 * quotes + 1);
}

/// Within a text field, where the record keeps its structure.
size_t place_for_bytes(const std::string& value) {
  size_t at = value.size();
  for (const std::string& field : fields_in_place(value))
    if (const std::optional<FieldPlace> place = place_of_field(value, field);
        place && place->syntax != FieldPlace::Syntax::kJsonLiteral && !number_in(place->text))
      at = place->begin + place->size;
  return at;
}

void enlarge(size_t size, std::string& value) {
  const std::string padding(size - std::min(size, value.size()), 'x');
  if (json_of_record(value).starts_with('{'))
    edit_json(value, [&](nlohmann::ordered_json& json) { json["padding"] = padding; });
  else
    value.insert(place_for_bytes(value), padding);
}

/// The rest of a topic's limit is left for the key, the headers and the batch itself.
size_t large_size_for(uint64_t limit) {
  return limit == 0 ? kLargeRecord : std::min<size_t>(limit / 10 * 9, 16 * kLargeRecord);
}

/// Nothing if `text` lacks the field.
std::optional<std::string> with_damaged_field(const faults::BadRecordRequest& request, std::string text) {
  const std::optional<FieldPlace> place = place_of_field(text, request.field);
  if (!place) return std::nullopt;
  damage_field(request, *place, text);
  return text;
}

/// A template would build a clean payload from a damaged record, so the damage is done to the payload. Only a field
/// that the payload lacks, and a given record that has the template's fields, pass through the template. Nothing if
/// neither has the field.
std::optional<std::string> damaged_payload(const faults::BadRecordRequest& request, const InputSpec& input,
                                           const std::string& value, uint64_t limit) {
  std::string payload = payload_of(input, value);
  if (!request.field.empty()) {
    if (std::optional<std::string> damaged = with_damaged_field(request, payload)) return damaged;
    const std::optional<std::string> record = with_damaged_field(request, value);
    return record ? std::optional(payload_of(input, *record)) : std::nullopt;
  }
  if (request.damage == damage::kCutShort)
    payload.resize(payload.size() / 2);
  else if (request.damage == damage::kInvalidUtf8)
    payload.insert(place_for_bytes(payload), "\xff\xfe");
  else if (request.damage == damage::kLarge)
    enlarge(large_size_for(limit), payload);
  else if (request.damage == damage::kGiven && check_request_fields(input, request.value))
    payload = payload_of(input, request.value);
  else
    payload = request.value;
  return payload;
}

std::string excerpt_of_bytes(const std::string& value) {
  std::string text;
  for (const unsigned char c : value.substr(0, kExcerptOfBadRecord))
    text += c >= ' ' && c < 0x7f ? std::string(1, static_cast<char>(c)) : fmt::format("\\x{:02x}", c);
  return value.size() > kExcerptOfBadRecord ? text + "…" : text;
}

}  // namespace

const InputSpec* input_for(const faults::BadRecordRequest& request, const ApplicationSpec& spec) {
  const auto found = ranges::find_if(spec.inputs, [&](const InputSpec& input) {
    return !input.preload && (request.input.empty() || input.name == request.input);
  });
  return found != spec.inputs.end() ? &*found : nullptr;
}

std::vector<std::string> changeable_fields(const InputSpec& input, const std::string& value) {
  const std::string payload = payload_of(input, value);
  std::vector<std::string> fields = fields_in_place(payload);
  for (const std::string& field : fields_in_place(value))
    if (ranges::count(fields, field) == 0 &&
        damaged_payload({.damage = damage::kMissingField, .field = field}, input, value, 0) != payload)
      fields.push_back(field);
  return fields;
}

std::string damage_text(const faults::BadRecordRequest& request) {
  const std::string& kind = request.damage;
  if (kind == damage::kMissingField) return fmt::format("lacks the field `{}`", request.field);
  if (kind == damage::kWrongType) return fmt::format("has the wrong type in `{}`", request.field);
  if (kind == damage::kGiven) return fmt::format("is `{}`", excerpt_of_bytes(request.value));
  if (kind == damage::kEmpty) return "is empty";
  if (kind == damage::kNull) return "has no value";
  if (kind == damage::kInvalidUtf8) return "has invalid UTF-8";
  return kind == damage::kLarge ? "is very large" : "is cut short";
}

DeriveBadRecord bad_record_maker_of(const ApplicationSpec& spec) {
  return [&spec, id_of = input_id_reader(spec)](const faults::BadRecordRequest& request, const InputRecord& good,
                                                BadRecordPlace place) -> std::optional<DerivedRecord> {
    const InputSpec* const input = input_for(request, spec);
    if (input == nullptr || input->name != good.topic || !good.value) return std::nullopt;
    DerivedRecord derived;
    const int number = static_cast<int>(place.ordinal % 4) * 2 + 1;
    derived.record = with_own_identity(good, id_of ? id_of(good).text : "", number);
    if (id_of && id_of(derived.record).text != id_of(good).text) derived.id = id_of(derived.record);
    derived.facts.damage = request.damage;
    derived.facts.description = damage_text(request);
    InputRecord& record = derived.record;
    const bool is_given = request.damage == damage::kGiven;
    for (const auto& [field, value] : split_value(is_given ? request.value : record.value.value_or("")))
      derived.facts.values.push_back(value.text);
    if (record.key) derived.facts.values.push_back(scalar_value(*record.key).text);
    const std::string value = record.value.value_or("");
    const std::optional<std::string> payload = damaged_payload(request, *input, value, place.limit);
    if (!payload) return std::nullopt;
    if (!input->is_topic())
      record.encoded = input->http.empty() ? *payload : http_request_with(*input, value, *payload);
    record.value = request.damage == damage::kNull ? std::nullopt : payload;
    derived.facts.excerpt = excerpt_of_bytes(*payload);
    derived.facts.bytes = payload->size();
    derived.is_stored = input->is_topic() || !input->service.empty();
    return derived;
  };
}

}  // namespace wavetank::tester
