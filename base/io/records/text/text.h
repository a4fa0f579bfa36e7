// Text: the decoded stream, its position and the findings about it, shared by the readers of both formats.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/io/records/text/byte_stream.h"
#include "base/io/records/text/reader.h"

namespace wavetank::records {

struct Text {
  Text(StreamPointer source, ReaderOptions reader_options)
      : buffer(std::move(source)), options(std::move(reader_options)) {}

  void consume(size_t bytes, uint64_t lines) {
    buffer.consume(bytes);
    info.bytes += bytes;
    line += lines;
  }
  /// Extends the buffer for an incomplete record. Fails if the record is already over the limit.
  Result<void> read_more();
  /// Consumes one line and returns it without its line end; nothing at the end of the stream.
  Result<std::optional<std::string_view>> next_line();
  /// Converts `bytes` of line `at`, which are not UTF-8, into `out` and warns once. False if the user chose UTF-8.
  bool recode(std::string_view bytes, uint64_t at, std::string& out);
  /// "workload.header" for "header".
  std::string setting(std::string_view name) const { return options.setting_prefix + std::string(name); }

  Buffer buffer;
  ReaderOptions options;
  FileInfo info;
  uint64_t line = 1;  ///< of the first unconsumed byte
  bool recoded = false;
};

std::unexpected<Error> record_too_long();

/// The position of the first CR or LF; the size of `text` if it has none.
size_t find_line_end(std::string_view text);

/// `text` without spaces, tabs, no-break spaces, byte order marks and DOS end-of-file marks at both ends.
std::string_view strip_slowly(std::string_view text);
inline std::string_view strip(std::string_view text) {
  // As signed bytes, all that is stripped is at most a space.
  const bool clean =
      !text.empty() && static_cast<signed char>(text.front()) > ' ' && static_cast<signed char>(text.back()) > ' ';
  return clean ? text : strip_slowly(text);
}

constexpr char lower_case(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c; }
constexpr bool equal_ignoring_case(std::string_view a, std::string_view b) {
  if (a.size() != b.size()) return false;
  for (size_t i = 0; i < a.size(); ++i)
    if (lower_case(a[i]) != lower_case(b[i])) return false;
  return true;
}

}  // namespace wavetank::records
