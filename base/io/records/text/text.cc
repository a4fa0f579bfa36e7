// Lines of the decoded stream.
#include "base/io/records/text/text.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/limits.h"

namespace wavetank::records {

std::unexpected<Error> record_too_long() {
  return invalid(fmt::format("the record is longer than the limit of {} MiB", limits::kEventLineBytes / limits::kMiB));
}

size_t find_line_end(std::string_view text) {
  // Block by block, so that a file with only one kind of line end is not searched to its end for the other.
  constexpr size_t kBlock = 512;
  for (size_t begin = 0; begin < text.size(); begin += kBlock) {
    const std::string_view block = text.substr(begin, kBlock);
    const size_t feed = block.find('\n');
    const size_t end = std::min(feed, block.substr(0, feed).find('\r'));
    if (end != std::string_view::npos) return begin + end;
  }
  return text.size();
}

std::string_view strip_slowly(std::string_view text) {
  constexpr std::string_view kBlanks[] = {" ", "\t", "\xC2\xA0", "\x1A", kByteOrderMark};
  for (size_t before = 0; before != text.size();) {
    before = text.size();
    for (const std::string_view blank : kBlanks) {
      while (text.starts_with(blank)) text.remove_prefix(blank.size());
      while (text.ends_with(blank)) text.remove_suffix(blank.size());
    }
  }
  return text;
}

Result<void> Text::read_more() {
  if (buffer.data().size() > limits::kEventLineBytes) return record_too_long();
  return buffer.fill();
}

Result<std::optional<std::string_view>> Text::next_line() {
  while (true) {
    const std::string_view data = buffer.data();
    const size_t end = find_line_end(data);
    if (end > limits::kEventLineBytes) return record_too_long();
    // One byte more shows whether an LF follows a CR.
    if (end + 1 < data.size() || buffer.complete()) {
      if (data.empty()) return std::nullopt;
      consume(std::min(data.size(), end + (data.substr(end, 2) == "\r\n" ? 2 : 1)), 1);
      return data.substr(0, end);
    }
    if (const Result<void> more = read_more(); !more) return std::unexpected(more.error());
  }
}

bool Text::recode(std::string_view bytes, uint64_t at, std::string& out) {
  if (options.encoding != "auto") return false;
  if (!recoded)
    info.warnings.push_back({at, "the text is not UTF-8 and was read as Windows-1252",
                             fmt::format("set {} to confirm this, or to name another encoding", setting("encoding"))});
  recoded = true;
  out.clear();
  append_windows_1252(bytes, out);
  return true;
}

}  // namespace wavetank::records
