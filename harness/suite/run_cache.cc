// An entry is named after the build and the run, and is replaced atomically. Its modification time is its latest use.
#include "harness/suite/run_cache.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <random>
#include <tuple>
#include <vector>

#include "base/ranges.h"
#include "harness/suite/content_digest.h"
#include "wavetank/codec.h"

namespace wavetank::harness {

BOOST_DESCRIBE_STRUCT(CachedRun, (), (answer, wall_time))

namespace {

constexpr std::string_view kEntrySuffix = ".run";
constexpr size_t kDigestDigits = 32;
/// It has one byte for each block of the entries. Processes append to it without a lock, and only list the folder when
/// it shows that the cache is full. Locks on its byte ranges are the claims.
constexpr std::string_view kUsageFile = "runs.usage";
constexpr uint64_t kBlockBytes = 4096;

uint64_t blocks_for(uint64_t bytes) { return bytes / kBlockBytes + 1; }

/// Also true for the temporary file of an entry, which a killed process may leave.
bool is_entry_name(std::string_view name) {
  return name.find_first_not_of("0123456789abcdef") == kDigestDigits &&
         name.substr(kDigestDigits).starts_with(kEntrySuffix);
}

/// It covers the entry's name, so an entry cannot stand for another run.
std::string checksum_of(const std::string& path, std::string_view payload) {
  return to_string(digest_text(std::filesystem::path(path).filename().string() + to_string(digest_text(payload))));
}

bool write_whole(int file, std::string_view text) {
  return ::write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size());
}

/// False only if another process holds the lock. Without locks, each process simulates everything.
bool set_claim(int file, const Digest& name, short type) {
  struct flock range {};
  range.l_type = type;
  range.l_start = static_cast<off_t>(name.low >> 2);
  range.l_len = 1;
  return ::fcntl(file, F_SETLK, &range) == 0 || (errno != EAGAIN && errno != EACCES);
}

}  // namespace

Result<std::unique_ptr<RunCache>> RunCache::open(RunCacheOptions options) {
  const std::optional<Digest> build = digest_of_loaded_code();
  if (!build) return make_error(ErrorCode::kInputOutput, "cannot read the program's own files");
  const std::string folder = options.folder;
  std::error_code refused;
  if (std::filesystem::create_directories(folder, refused) && !options.shared)
    std::filesystem::permissions(folder, std::filesystem::perms::owner_all, refused);
  if (refused)
    return make_error(ErrorCode::kInputOutput, fmt::format("cannot create {}: {}", folder, refused.message()));
  std::unique_ptr<RunCache> cache(new RunCache(std::move(options), *build));
  cache->usage_ = ::open(fmt::format("{}/{}", folder, kUsageFile).c_str(),
                         O_CREAT | O_WRONLY | O_APPEND | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, cache->file_mode());
  if (cache->usage_ < 0 || ::access(folder.c_str(), W_OK) != 0)
    return make_error(ErrorCode::kInputOutput, fmt::format("cannot write to {}: {}", folder, std::strerror(errno)));
  // A folder that was restored without this file may have entries.
  if (::lseek(cache->usage_, 0, SEEK_END) == 0) cache->evict();
  return cache;
}

RunCache::~RunCache() {
  if (usage_ >= 0) ::close(usage_);
}

Digest RunCache::name_of(const Digest& run) const { return digest_text(to_string(build_) + to_string(run)); }

std::string RunCache::path_of(const Digest& run) const {
  return fmt::format("{}/{}{}", options_.folder, to_string(name_of(run)), kEntrySuffix);
}

std::optional<CachedRun> RunCache::find(const Digest& run) {
  const std::string path = path_of(run);
  const int file = ::open(path.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (file < 0) return std::nullopt;
  struct stat status {};
  const bool plausible =
      ::fstat(file, &status) == 0 && S_ISREG(status.st_mode) && std::cmp_less_equal(status.st_size, options_.max_bytes);
  const bool trusted = options_.shared || (status.st_uid == ::geteuid() && (status.st_mode & (S_IWGRP | S_IWOTH)) == 0);
  std::string content(plausible && trusted ? static_cast<size_t>(status.st_size) : 0, '\0');
  const bool whole = content.size() > kDigestDigits && ::read(file, content.data(), content.size()) == status.st_size;
  ::futimens(file, nullptr);
  ::close(file);
  if (!whole) return std::nullopt;
  const std::string_view payload = std::string_view(content).substr(kDigestDigits);
  if (!content.starts_with(checksum_of(path, payload))) return std::nullopt;
  Result<CachedRun> result = decode<CachedRun>(Bytes::copy_of(payload));
  if (!result) return std::nullopt;
  ++hits_;
  return std::move(*result);
}

void RunCache::store(const Digest& run, const CachedRun& result) {
  const std::string path = path_of(run);
  const Bytes payload = encode(result);
  const std::string temporary = fmt::format("{}.{:x}", path, std::random_device()());
  const int file = ::open(temporary.c_str(), O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, file_mode());
  if (file < 0) return;
  // Nothing is synced: after a power failure, the checksum shows what was lost.
  const bool written = write_whole(file, checksum_of(path, payload.text())) && write_whole(file, payload.text());
  ::close(file);
  if (!written || ::rename(temporary.c_str(), path.c_str()) != 0) {
    ::unlink(temporary.c_str());
    return;
  }
  const bool counted = write_whole(usage_, std::string(blocks_for(kDigestDigits + payload.size()), '\0'));
  if (!counted || std::cmp_greater(::lseek(usage_, 0, SEEK_END), options_.max_bytes / kBlockBytes)) evict();
}

void RunCache::evict() {
  struct Entry {
    std::pair<time_t, long> used;
    uint64_t blocks;
    std::string path;
  };
  std::vector<Entry> entries;
  uint64_t blocks = 0;
  std::error_code error;
  for (std::filesystem::directory_iterator file(options_.folder, error), end; !error && file != end;
       file.increment(error)) {
    struct stat status {};
    if (!is_entry_name(file->path().filename().string()) || ::lstat(file->path().c_str(), &status) != 0) continue;
    entries.push_back({{status.st_mtim.tv_sec, status.st_mtim.tv_nsec},
                       blocks_for(static_cast<uint64_t>(status.st_size)),
                       file->path().string()});
    blocks += entries.back().blocks;
  }
  ranges::stable_sort(entries, {}, &Entry::used);
  // A tenth stays free, so that the folder is rarely listed.
  const uint64_t target = options_.max_bytes / 10 * 9 / kBlockBytes;
  for (auto entry = entries.begin(); entry != entries.end() && blocks > target; ++entry)
    if (::unlink(entry->path.c_str()) == 0) blocks -= entry->blocks;
  std::ignore = ::ftruncate(usage_, static_cast<off_t>(blocks));
}

bool RunCache::claim(const Digest& run) { return !options_.shared || set_claim(usage_, name_of(run), F_WRLCK); }

void RunCache::release(const Digest& run) {
  if (options_.shared) set_claim(usage_, name_of(run), F_UNLCK);
}

}  // namespace wavetank::harness
