// Streams over files and memory, and the sliding window.
#include "base/io/records/text/byte_stream.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

namespace wavetank::records {
namespace {

constexpr size_t kFirstWindow = size_t{256} * 1024;
constexpr size_t kSmallestRead = 16;

std::unexpected<Error> cannot_read() {
  return make_error(errno == ENOENT ? ErrorCode::kNotFound : ErrorCode::kInputOutput,
                    fmt::format("cannot read the file: {}", std::strerror(errno)));
}

class FileStream final : public ByteStream {
 public:
  explicit FileStream(int descriptor) : descriptor_(descriptor) {}
  FileStream(const FileStream&) = delete;
  FileStream& operator=(const FileStream&) = delete;
  ~FileStream() override { ::close(descriptor_); }

  Result<size_t> read(std::span<char> out) override {
    const ssize_t count = ::read(descriptor_, out.data(), out.size());
    if (count < 0) return cannot_read();  // also EINTR: Ctrl-C must end a wait for a pipe
    return static_cast<size_t>(count);
  }

 private:
  int descriptor_;
};

class MemoryStream final : public ByteStream {
 public:
  explicit MemoryStream(std::string_view bytes) : rest_(bytes) {}

  Result<size_t> read(std::span<char> out) override {
    const size_t count = rest_.copy(out.data(), out.size());
    rest_.remove_prefix(count);
    return count;
  }

 private:
  std::string_view rest_;
};

}  // namespace

Result<StreamPointer> open_file(const std::string& path) {
  // Standard input may be a socket, which cannot be opened by name.
  const int descriptor =
      path == "/dev/stdin" ? ::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0) : ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return cannot_read();
  return std::make_unique<FileStream>(descriptor);
}

StreamPointer memory_stream(std::string_view bytes) { return std::make_unique<MemoryStream>(bytes); }

Result<void> Buffer::fill() {
  if (complete_) return {};
  if (begin_ > 0) std::memmove(bytes_.data(), bytes_.data() + begin_, end_ - begin_);
  end_ -= begin_;
  begin_ = 0;
  if (const size_t wanted = std::max(kFirstWindow, 2 * end_) + kPadding; bytes_.size() < wanted) bytes_.resize(wanted);
  const size_t capacity = bytes_.size() - kPadding;
  while (!complete_ && capacity - end_ >= kSmallestRead) {
    const Result<size_t> count = source_->read({bytes_.data() + end_, capacity - end_});
    if (!count) return std::unexpected(count.error());
    end_ += *count;
    complete_ = *count == 0;
  }
  return {};
}

Result<size_t> Buffer::read(std::span<char> out) {
  if (begin_ == end_) return complete_ ? Result<size_t>(0) : source_->read(out);
  const size_t count = data().copy(out.data(), out.size());
  consume(count);
  return count;
}

}  // namespace wavetank::records
