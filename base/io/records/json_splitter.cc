// An array is streamed, so only its longest element must fit into memory.
#include "base/io/records/json_splitter.h"

#include <fmt/format.h>

#include "base/io/records/line_stream.h"
#include "base/io/records/text/json_text.h"
#include "base/io/records/text/text.h"
#include "base/limits.h"

namespace wavetank::records {
namespace {

class JsonSplitter final : public LineStream {
 public:
  explicit JsonSplitter(StreamPointer text) : buffer_(std::move(text)) {}

 private:
  enum class Next : uint8_t { kDocument, kElement, kComma };

  Result<bool> append_line(std::string& text) override {
    while (true) {
      const std::string_view data = skip_json_blanks(buffer_.data());
      buffer_.consume(buffer_.data().size() - data.size());
      if (const size_t length = punctuation_in(data); length > 0) {
        buffer_.consume(length);
        continue;
      }
      if (data.empty() && buffer_.complete() && next_ == Next::kDocument) return false;
      if (data.size() >= kByteOrderMark.size() && next_ == Next::kComma)
        return malformed("a comma or a closing bracket is missing");
      if (const size_t length = json_length(data); length != std::string_view::npos) {
        if (length == 0 || next_ == Next::kComma) return malformed("a comma or a bracket is misplaced");
        for (const char c : data.substr(0, length)) text += c == '\n' || c == '\r' ? ' ' : c;
        text += '\n';
        buffer_.consume(length);
        ++records_;
        if (next_ == Next::kElement) next_ = Next::kComma;
        return true;
      }
      if (buffer_.complete()) return malformed("the file ends there, so it is truncated");
      if (data.size() > limits::kEventLineBytes) return record_too_long();
      if (const Result<void> filled = buffer_.fill(); !filled) return std::unexpected(filled.error());
    }
  }

  /// The length of what `data` starts with, if that stands between the records.
  size_t punctuation_in(std::string_view data) {
    if (next_ == Next::kDocument && data.starts_with(kByteOrderMark)) return kByteOrderMark.size();
    if (next_ == Next::kDocument && data.starts_with('\x1A')) return 1;
    if (data.starts_with(next_ == Next::kDocument ? '[' : ']'))
      next_ = next_ == Next::kDocument ? Next::kElement : Next::kDocument;
    else if (next_ == Next::kComma && data.starts_with(','))
      next_ = Next::kElement;
    else
      return 0;
    return 1;
  }

  std::unexpected<Error> malformed(std::string_view problem) const {
    return invalid(fmt::format("invalid JSON after {} complete objects: {}", records_, problem));
  }

  Buffer buffer_;
  Next next_ = Next::kDocument;
  uint64_t records_ = 0;
};

}  // namespace

bool needs_splitting(std::string_view start) {
  start = skip_json_blanks(start);
  if (start.starts_with('[')) {
    const std::string_view inside = skip_json_blanks(start.substr(1));
    return inside.starts_with('{') || inside.starts_with(']');
  }
  if (!start.starts_with('{')) return false;
  const std::string_view line = strip(start.substr(0, find_line_end(start)));
  if (const size_t length = json_length(line); length != std::string_view::npos)
    return skip_json_blanks(line.substr(length)).starts_with('{') && line[length] != '\t';
  // JSON lines whose first is truncated continue with a whole object.
  const std::string_view next = skip_json_blanks(start.substr(line.size()));
  return line.ends_with('{') || line.ends_with('[') || next.starts_with('"') || next.starts_with(',');
}

StreamPointer split_json(StreamPointer text) { return std::make_unique<JsonSplitter>(std::move(text)); }

}  // namespace wavetank::records
