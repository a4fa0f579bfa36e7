// Conversion to UTF-8 with iconv.
#include <fmt/format.h>
#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>

#include "base/escape.h"
#include "base/io/records/text/byte_stream.h"

namespace wavetank::records {
namespace {

using namespace std::string_view_literals;

class Decoder final : public ByteStream {
 public:
  Decoder(StreamPointer source, iconv_t converter, std::string encoding)
      : source_(std::move(source)), converter_(converter), encoding_(std::move(encoding)) {}
  Decoder(const Decoder&) = delete;
  Decoder& operator=(const Decoder&) = delete;
  ~Decoder() override { iconv_close(converter_); }

  Result<size_t> read(std::span<char> out) override {
    while (true) {
      const std::string_view in = source_.data();
      if (!in.empty()) {
        char* from = const_cast<char*>(in.data());
        char* to = out.data();
        size_t unread = in.size();
        size_t room = out.size();
        const bool failed = iconv(converter_, &from, &unread, &to, &room) == SIZE_MAX;
        source_.consume(in.size() - unread);
        offset_ += in.size() - unread;
        if (room < out.size()) return out.size() - room;
        if (failed && (errno == EILSEQ || source_.complete()))
          return invalid(fmt::format("the file is not valid {} at byte {}", encoding_, offset_ + 1));
      }
      if (source_.complete()) return 0;
      if (const Result<void> filled = source_.fill(); !filled) return std::unexpected(filled.error());
    }
  }

 private:
  Buffer source_;
  iconv_t converter_;
  std::string encoding_;
  uint64_t offset_ = 0;
};

}  // namespace

std::string_view wide_encoding_of(std::string_view start) {
  if (start.starts_with("\xFF\xFE\0\0"sv)) return "UTF-32LE";
  if (start.starts_with("\0\0\xFE\xFF"sv)) return "UTF-32BE";
  if (start.starts_with("\xFF\xFE")) return "UTF-16LE";
  if (start.starts_with("\xFE\xFF")) return "UTF-16BE";
  // Without a byte order mark: mostly ASCII text in UTF-16 has a zero in every second byte.
  const size_t pairs = std::min<size_t>(start.size() / 2, 128);
  std::array<size_t, 2> zeros{};
  for (size_t i = 0; i < 2 * pairs; ++i) zeros[i % 2] += start[i] == '\0' ? 1 : 0;
  if (zeros[1] > pairs / 2 && zeros[0] <= pairs / 16) return "UTF-16LE";
  if (zeros[0] > pairs / 2 && zeros[1] <= pairs / 16) return "UTF-16BE";
  return {};
}

Result<StreamPointer> decoded(StreamPointer source, const std::string& encoding) {
  iconv_t converter = iconv_open("UTF-8", encoding.c_str());
  if (reinterpret_cast<intptr_t>(converter) == -1)
    return invalid(fmt::format("unknown encoding '{}'", escape::excerpt(encoding)),
                   "use a name that `iconv --list` prints, such as utf-8, utf-16le or windows-1250");
  return std::make_unique<Decoder>(std::move(source), converter, escape::excerpt(encoding));
}

Result<std::string> to_utf8(std::string_view text, const std::string& encoding) {
  Result<StreamPointer> stream = decoded(memory_stream(text), encoding);
  if (!stream) return std::unexpected(stream.error());
  Buffer buffer(std::move(*stream));
  while (!buffer.complete())
    if (const Result<void> filled = buffer.fill(); !filled) return std::unexpected(filled.error());
  return std::string(buffer.data());
}

void append_windows_1252(std::string_view text, std::string& out) {
  static const std::array<std::string, 128> upper_half = [] {
    std::array<std::string, 128> characters;
    for (size_t i = 0; i < characters.size(); ++i) {
      const auto byte = static_cast<char>(128 + i);
      // Five bytes are unassigned. Windows maps them to control characters, which keeps distinct keys distinct.
      characters[i] = to_utf8({&byte, 1}, "WINDOWS-1252").value_or(std::string{'\xC2', byte});
    }
    return characters;
  }();
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 128)
      out += c;
    else
      out += upper_half[byte - 128];
  }
}

}  // namespace wavetank::records
