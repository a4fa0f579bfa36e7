// Reads wait in poll(), so that they notice a cancellation.
#include "base/io/records/descriptor.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "base/limits.h"

namespace wavetank::records {
namespace {

constexpr int kPollMilliseconds = 50;
constexpr int kPipeBytes = 1 << 20;

std::unexpected<Error> unreadable() { return invalid(fmt::format("cannot read the file: {}", std::strerror(errno))); }

class PathStream final : public ByteStream {
 public:
  PathStream(io::Descriptor descriptor, Control& control) : descriptor_(std::move(descriptor)), control_(control) {}

  Result<size_t> read(std::span<char> out) override {
    Result<size_t> count = read_some(descriptor_, out, control_);
    control_.done += count.value_or(0);
    return count;
  }

 private:
  io::Descriptor descriptor_;
  Control& control_;
};

std::unexpected<Error> temporary_failure(const std::string& directory) {
  const bool full = errno == ENOSPC || errno == EDQUOT || errno == EFBIG;
  const std::string cause = std::strerror(errno);
  if (!full)
    return invalid(fmt::format("cannot write temporary data in {}: {}", directory, cause),
                   "pass a writable directory as --temp-dir");
  return std::unexpected(Error{ErrorCode::kFull,
                               fmt::format("the disk is full: no room for temporary data in {} ({})", directory, cause),
                               "pass another --temp-dir, raise --memory, or split the work with --shard"});
}

}  // namespace

Result<size_t> read_some(const io::Descriptor& descriptor, std::span<char> out, const Control& control) {
  while (!control.stopped()) {
    pollfd wanted{descriptor.number(), POLLIN, 0};
    if (::poll(&wanted, 1, kPollMilliseconds) <= 0) continue;
    const ssize_t count = ::read(descriptor.number(), out.data(), out.size());
    if (count >= 0) return static_cast<size_t>(count);
    if (errno != EINTR && errno != EAGAIN) return unreadable();
  }
  return cancelled();
}

Result<StreamPointer> open_path(const std::string& path, Control& control) {
  // Without O_NONBLOCK, opening a named pipe waits for its writer.
  io::Descriptor descriptor(path == "-" || path == "/dev/stdin"
                                ? ::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0)
                                : ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  if (!descriptor) return unreadable();
  ::fcntl(descriptor.number(), F_SETPIPE_SZ, kPipeBytes);  // fewer context switches; fails harmlessly for a file
  return std::make_unique<PathStream>(std::move(descriptor), control);
}

std::optional<uint64_t> file_size(const std::string& path) {
  struct stat status {};
  if (::stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return std::nullopt;
  return status.st_size;
}

bool file_starts_with(const std::string& path, std::string_view magic) {
  if (!file_size(path)) return false;
  std::array<char, 16> start{};
  const io::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  return ::pread(file.number(), start.data(), start.size(), 0) > 0 &&
         std::string_view(start.data(), start.size()).starts_with(magic);
}

Result<std::string> read_settings_file(std::string_view option, const std::string& path) {
  const auto failure = [&](const std::string& cause) { return invalid(fmt::format("{} {}: {}", option, path, cause)); };
  Result<StreamPointer> stream = open_file(path);
  if (!stream) return failure(stream.error().message);
  Buffer buffer(std::move(*stream));
  while (!buffer.complete()) {
    if (const Result<void> filled = buffer.fill(); !filled) return failure(filled.error().message);
    if (buffer.data().size() > limits::kScenarioBytes) return failure("the file is larger than the limit of 1 MiB");
  }
  if (buffer.data().starts_with(kByteOrderMark)) buffer.consume(kByteOrderMark.size());
  return std::string(buffer.data());
}

Result<io::Descriptor> temporary_file(const std::string& directory) {
  if (io::Descriptor file(::open(directory.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, 0600)); file) return file;
  // Not every file system has O_TMPFILE.
  std::string path = directory + "/wavetank-XXXXXX";
  io::Descriptor file(::mkostemp(path.data(), O_CLOEXEC));
  if (!file) return temporary_failure(directory);
  ::unlink(path.c_str());
  return file;
}

Result<io::Descriptor> temporary_copy(ByteStream& stream, const std::string& directory) {
  Result<io::Descriptor> file = temporary_file(directory);
  std::vector<char> block(kPipeBytes);
  for (uint64_t size = 0; file;) {
    const Result<size_t> count = stream.read(block);
    if (!count) return std::unexpected(count.error());
    if (*count == 0) break;
    if (const Result<void> written = write_temporary(*file, {block.data(), *count}, size, directory); !written)
      return std::unexpected(written.error());
    size += *count;
  }
  return file;
}

Result<void> write_temporary(const io::Descriptor& file, std::string_view bytes, uint64_t offset,
                             const std::string& directory) {
  while (!bytes.empty()) {
    const ssize_t count = ::pwrite(file.number(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return temporary_failure(directory);
    bytes.remove_prefix(static_cast<size_t>(count));
    offset += static_cast<uint64_t>(count);
  }
  return {};
}

}  // namespace wavetank::records
