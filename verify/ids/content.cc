// Values are hashed in the spelling that Speller gives them, so that formats do not matter.
#include "verify/ids/content.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "io/records/text/text.h"
#include "verify/sources/folder_values.h"
#include "verify/sources/type_remarks.h"

namespace wavetank::verify {

using records::DateOrder;

ContentHasher::ContentHasher(Source& source, size_t first, const Options& options)
    : source_(source),
      first_(first),
      options_(options),
      date_order_(source.date_order()),
      forms_(options.compare.size()),
      numbers_(options.compare.size()),
      spellings_(options.compare.size()) {
  for (const std::string& field : options.compare)
    types_.push_back(options.types.contains(field) ? std::optional(options.types.at(field)) : std::nullopt);
}

Result<uint64_t> ContentHasher::hash_typed(size_t field, std::string_view text) {
  if (types_[field] == ValueType::kText || text.empty()) return records::hash_text(text);
  if (types_[field] == ValueType::kBoolean)
    return records::hash_text(records::short_boolean_in(text).empty() ? text : records::short_boolean_in(text));
  if (types_[field] == ValueType::kTime)
    if (const std::string distant = records::distant_time(text, date_order_); !distant.empty())
      return records::hash_text(distant);
  if (types_[field] == ValueType::kTime)
    return source_.time_in(first_ + field).map([](Time time) { return mix64(static_cast<uint64_t>(time.ns)); });
  if (!numbers_[field]) numbers_[field].emplace(source_.column_options());
  const Result<std::string_view> plain = numbers_[field]->rewrite(without_padding(text));
  if (!plain) return source_.error_in(first_ + field, plain.error());
  return records::hash_text(speller_.narrowed(*plain));
}

uint64_t ContentHasher::hash_untyped(std::string_view text, uint8_t& forms) {
  using Status = records::Date::Status;
  constexpr size_t kShortestDate = 8;
  if (text.empty()) return records::hash_text(text);
  if (records::is_plain_number(text) || !records::special_number(text).empty())
    return forms |= kNumber, records::hash_text(speller_.narrowed(text));
  if (records::parse_number(text)) {
    forms |= std::ranges::all_of(text, is_digit) ? kPadded : kLocalNumber;
    return records::hash_text(text);
  }
  const records::Date date = text.size() < kShortestDate
                                 ? records::Date{}
                                 : records::parse_date(text, date_order_, date_order_ != DateOrder::kUnknown);
  if (date.status == Status::kValid) return forms |= kDate, mix64(static_cast<uint64_t>(date.ns));
  if (date.status == Status::kOutOfRange)
    return forms |= kDate, records::hash_text(records::distant_time(text, date_order_));
  if (!records::boolean_in(text).empty()) return forms |= kBoolean, records::hash_text(records::boolean_in(text));
  const bool ambiguous = date.status == Status::kAmbiguous || date.status == Status::kShortYear;
  forms |= ambiguous ? kAmbiguousDate : records::short_boolean_in(text).empty() ? kOther : kLetter;
  return records::hash_text(text);
}

std::optional<Remark> ContentHasher::doubt_beside(const ContentHasher& other) const {
  for (size_t i = 0; i < forms_.size(); ++i) {
    const unsigned any = forms_[i] | other.forms_[i];
    const unsigned one_side = forms_[i] ^ other.forms_[i];
    const bool numbers = (any & (kNumber | kLocalNumber)) != 0;
    const bool dates = (any & (kDate | kAmbiguousDate)) != 0;
    if ((any & kOther) != 0 || forms_[i] == 0 || other.forms_[i] == 0) continue;
    const std::string& name = options_.compare[i];
    const auto doubt = [&](const std::string& what, Suggestion suggestion) {
      return Remark{Remark::Kind::kMayCause, "unknown-type", name + what, {std::move(suggestion)}};
    };
    if (any == (kNumber | kPadded) && (one_side & kPadded) != 0 &&
        (has_folder_column(source_, name) || has_folder_column(other.source_, name)))
      return doubt(" comes from partition folders, and has leading zeros on one side only.",
                   type_or_text(name, "number"));
    if (any == one_side && (any == (kBoolean | kNumber) || any == (kBoolean | kLetter)))
      return doubt(" has true and false on one side only.", type_or_text(name, "boolean"));
    if ((any & (kBoolean | kLetter | kPadded)) != 0) continue;
    if (numbers && dates && (one_side & kNumber) != 0 && (one_side & kDate) != 0)
      return doubt(" has dates on one side and numbers on the other.", type_or_text(name, "time"));
    if (!numbers && (one_side & kAmbiguousDate) != 0)
      return doubt(" has ambiguous dates on one side.",
                   {"", {{OptionId::kTimeFormat}, {OptionId::kType, name + "=text"}}});
    if (!dates && (one_side & kLocalNumber) != 0)
      return doubt(" has numbers such as 1,5 on one side.", type_or_text(name, "number"));
  }
  return {};
}

Result<uint64_t> ContentHasher::content_of(const SourceRecord& record, std::string_view id) {
  if (record.deleted) return 0;
  uint64_t values = 1;
  uint64_t spelling = 0;
  uint64_t blanks = 0;
  uint64_t spaces = 0;
  for (size_t i = 0; i < types_.size(); ++i) {
    const records::Field& field = record.fields[first_ + i];
    if (field.kind == records::Field::Kind::kText && field.text.empty()) {
      blanks ^= uint64_t{1} << (i % 4);
      saw_bare_blank_ |= !field.quoted;
    }
    const std::string_view text = records::strip(field.text);
    const bool is_text = types_[i].value_or(ValueType::kText) == ValueType::kText;
    if (const size_t count = is_text ? spellings_.add_spaces(i, id, field) : 0; count > 0 && field.trimmed == 0)
      spaces += 1 + count + 16 * static_cast<size_t>(text.empty() ? 0 : text.data() - field.text.data()) + 37 * i;
    Result<uint64_t> hash = !types_[i]             ? hash_untyped(speller_.nested(text), forms_[i])
                            : record.may_be_header ? records::hash_text(text)
                                                   : hash_typed(i, text);
    if (!hash) return hash;
    values = mix64(values) + *hash;
    spellings_.add_narrowed(i, speller_);
    if (types_[i] || !records::is_plain_number(text)) continue;
    if (field.quoted) spelling = mix64(spelling) + records::hash_text(text);
    spellings_.add_value(i, id, text, speller_.number(text), !field.quoted && !record.json.empty());
  }
  constexpr uint64_t kTopBit = uint64_t{1} << 63;
  return ((values | kTopBit) & kValueBits) | (spelling == 0 ? 0 : (spelling | 0x10) & kSpellingBits) | blanks |
         (spaces == 0 ? 0 : (spaces % 255 + 1) << std::countr_zero(kSpaceBits));
}

void LastContent::add(const Order& order, uint64_t content) {
  const bool first = sequence_ == 0;
  sequence_ = mix64(mix64(sequence_ + content) + static_cast<uint64_t>(order.hint)) | 1;
  if (!first && precedes(order, last_.order)) return;
  if (rival_ && precedes(rival_->order, order)) rival_.reset();
  const Candidate before = std::exchange(last_, {order, content});
  if (first || precedes(before.order, order)) return;
  if (!rival_) return void(rival_ = before);
  // Only what follows both follows the merged rival.
  Order& merged = rival_->order;
  const bool hinted = merged.hint != Order::kNoHint && before.order.hint != Order::kNoHint;
  merged.hint = hinted ? std::max(merged.hint, before.order.hint) : Order::kNoHint;
  merged.position = std::max(merged.position, before.order.position);
  if (merged.partition != before.order.partition) merged.partition = UINT32_MAX;
  if (rival_->content != before.content) rival_->content = kSeveral;
}

bool LastContent::may_equal(const LastContent& other) const {
  for (const uint64_t own : {last_.content, rival_.value_or(last_).content})
    for (const uint64_t others : {other.last_.content, other.rival_.value_or(other.last_).content})
      if (own == others || own == kSeveral || others == kSeveral) return true;
  return false;
}

}  // namespace wavetank::verify
