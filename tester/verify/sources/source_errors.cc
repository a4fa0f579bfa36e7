// The errors of a source, with their place and a hint.
#include <fmt/format.h>

#include "base/escape.h"
#include "base/io/secrets/url.h"
#include "tester/verify/sources/data_errors.h"
#include "tester/verify/sources/file_names.h"
#include "tester/verify/sources/source.h"

namespace wavetank::verify {
namespace {

/// The readers name scenario keys, which are options here.
std::string with_option_names(std::string text) {
  for (const std::string_view name : {"--time_format", "--decimal_mark"})
    if (const size_t at = text.find(name); at != std::string::npos) text[at + name.find('_')] = '-';
  return text;
}

}  // namespace

Error Source::with_advice(Error error, bool truncated) const {
  error.hint = !shape_hint_.empty() ? shape_hint_
               : truncated
                   ? "the file ends in the middle of this line, so it is truncated: dump it again"
                   : wording().hint("correct the data", {"to skip such lines", {{OptionId::kBadLines, "skip"}}});
  return located(std::move(error), true).error();
}

std::unexpected<Error> Source::missing_field(size_t field) const {
  const std::string& wanted = fields_[field];
  std::vector<std::string> names = current_ != nullptr ? current_->available() : sampled_;
  for (const FolderColumn& column : part().columns) names.push_back(column.name);
  const std::string place = current_ == nullptr && parts_.size() > 1 ? summary_.name : shown_location();
  std::string hint = shape_hint_.empty() ? missing_field_hint(wanted, names, options_.redact) : shape_hint_;
  if (!selection_.hint.empty() && shape_hint_.empty()) hint += (hint.empty() ? "" : "\n") + selection_.hint;
  return records::invalid(fmt::format("{}: there is no field '{}'", place, escape::excerpt(wanted)), hint);
}

std::string Source::shown_location() const {
  const std::string location = secrets::without_password(part().address.location);
  return options_.redact && part().found ? without_folder_values(location) : location;
}

std::unexpected<Error> Source::located(Error error, bool at_record) const {
  std::string place = shown_location();
  const records::KafkaRecord* const kafka = at_record ? current_->message() : nullptr;
  if (kafka != nullptr && kafka->line == 0)
    place += fmt::format(", partition {}, offset {}", kafka->partition, kafka->offset);
  else if (at_record)
    place += fmt::format("{}{}", current_->has_rows() ? ", row " : ":", last_->line);
  return std::unexpected(Error{error.code, fmt::format("{}: {}", place, error.message), with_option_names(error.hint)});
}

std::unexpected<Error> Source::error_in(size_t field, const Error& error) const {
  return located({error.code,
                  fmt::format("{}: {}", escape::excerpt(fields_[field]),
                              options_.redact ? without_quoted(error.message) : error.message),
                  error.hint},
                 true);
}

}  // namespace wavetank::verify
