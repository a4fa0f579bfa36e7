// ByteStream: bytes that are read once, in order, and the filters that turn a stored file into UTF-8 text.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "wavetank/result.h"

namespace wavetank::records {

class ByteStream {
 public:
  virtual ~ByteStream() = default;
  /// Reads at least one byte into `out`, which must hold at least 16. Returns 0 only at the end of the stream.
  virtual Result<size_t> read(std::span<char> out) = 0;
};
using StreamPointer = std::unique_ptr<ByteStream>;

/// Opens a file, a pipe or "/dev/stdin". The stream never seeks.
Result<StreamPointer> open_file(const std::string& path);
/// A stream over `bytes`, which must outlive it.
StreamPointer memory_stream(std::string_view bytes);

/// A sliding window over a stream. It grows only while its reader consumes less than half of it.
class Buffer final : public ByteStream {
 public:
  /// Readable bytes after the end of data(), for parsers that load whole vectors.
  static constexpr size_t kPadding = 64;

  explicit Buffer(StreamPointer source) : source_(std::move(source)) {}

  /// The bytes not yet consumed. Consumed bytes stay valid until the next fill().
  std::string_view data() const { return {bytes_.data() + begin_, end_ - begin_}; }
  void consume(size_t count) { begin_ += count; }
  /// Whether data() reaches to the end of the stream.
  bool complete() const { return complete_; }
  /// Reads until the window is full or the stream ends.
  Result<void> fill();
  Result<size_t> read(std::span<char> out) override;

 private:
  StreamPointer source_;
  std::vector<char> bytes_;
  size_t begin_ = 0;
  size_t end_ = 0;
  bool complete_ = false;
};

/// Decompresses `source` if it is gzip or zstd, and then adds that name to `detected`. Fails with the name of the
/// format for archives and binary formats that cannot be read.
Result<StreamPointer> decompressed(StreamPointer source, std::vector<std::string>& detected);

/// "UTF-16LE" or another Unicode encoding that the start of a text shows; "" for UTF-8 and 8-bit encodings.
std::string_view wide_encoding_of(std::string_view start);
/// Converts `source` from `encoding`, a name that iconv knows, to UTF-8. Fails if it knows none.
Result<StreamPointer> decoded(StreamPointer source, const std::string& encoding);
/// The same for a whole text.
Result<std::string> to_utf8(std::string_view text, const std::string& encoding);
bool is_utf8(std::string_view text);

/// Converts short Windows-1252 texts to UTF-8, for files that turn out not to be UTF-8 halfway through.
void append_windows_1252(std::string_view text, std::string& out);

inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

inline std::unexpected<Error> invalid(std::string message, std::string hint = {}) {
  return std::unexpected(Error{ErrorCode::kInvalid, std::move(message), std::move(hint)});
}

}  // namespace wavetank::records
