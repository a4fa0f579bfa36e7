// A power failure leaves each page as it was at the file's last sync, or as it is now.
#include "tester/supervisor/disk/dirty_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "base/io/descriptor.h"
#include "tester/supervisor/api/failure.h"

namespace wavetank::supervisor {

void DirtyFile::save_end(const std::string& path, off_t length) {
  const io::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  for (off_t at = length; (at = next_page_with_data(file.number(), at, synced_size_)) < synced_size_; at += kCachePage)
    save_pages(path, at, at + 1);
}

void DirtyFile::save_pages(const std::string& path, off_t from, off_t to) {
  if (from < 0 || from >= std::min(to, synced_size_)) return;
  const io::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  for (off_t at = page_start(from); at < std::min(to, synced_size_); at += kCachePage)
    if (const auto [page, added] = old_pages_.try_emplace(at, std::min(kCachePage, synced_size_ - at), '\0'); added)
      require(::pread(file.number(), page->second.data(), page->second.size(), at) >= 0, "read a program's file");
}

void DirtyFile::add_pages(Pages earlier) {
  earlier.erase(earlier.lower_bound(synced_size_), earlier.end());
  for (auto& [at, page] : earlier) page.resize(std::min(kCachePage, synced_size_ - at));
  old_pages_.merge(earlier);
}

bool DirtyFile::sync_pages(const std::string& path, off_t from, off_t to) {
  if (!truncations_.empty()) return false;
  if (to > synced_size_) {
    // The new size reaches the disk, so whatever was appended before these pages would read as zeros.
    const io::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    const off_t end = page_start(from);
    if (synced_size_ % kCachePage != 0) save_pages(path, synced_size_ - 1, synced_size_);
    for (off_t at = synced_size_; (at = next_page_with_data(file.number(), at, end)) < end; at += kCachePage)
      old_pages_[at].resize(kCachePage);
    synced_size_ = to;
  }
  old_pages_.erase(old_pages_.lower_bound(page_start(from)), old_pages_.lower_bound(to));
  return true;
}

void DirtyFile::commit_truncation(uint64_t id) {
  if (truncations_.empty() || truncations_.front().id != id) return;  // a sync has overtaken it
  synced_size_ = std::min(synced_size_, truncations_.front().length);
  truncations_.pop_front();
  old_pages_.erase(old_pages_.lower_bound(synced_size_), old_pages_.end());
  if (const auto last = old_pages_.find(page_start(synced_size_)); last != old_pages_.end())
    last->second.resize(synced_size_ - last->first);
}

/// What follows a truncation was written to new blocks, so the disk's old contents end there.
off_t DirtyFile::intact_size(off_t size) const {
  off_t intact = std::min(synced_size_, size);
  for (const Truncation& each : truncations_) intact = std::min(intact, each.length);
  return intact;
}

Pages DirtyFile::pages_on_disk(const std::string& path) const {
  const off_t intact = intact_size(synced_size_);
  Pages pages(old_pages_.begin(), old_pages_.lower_bound(intact));
  for (const auto& [at, current] : read_pages(path, {intact})) {
    std::string& page = pages.try_emplace(at, current).first->second;
    page.resize(std::max<off_t>(intact - at, 0));
    page.resize(current.size());
    if (page == current) pages.erase(at);
  }
  return pages;
}

/// A file's size can reach the disk before its data, which then reads as zeros.
uint64_t DirtyFile::blank_new_pages(int file, off_t size, Random& random) const {
  uint64_t lost = 0;
  for (off_t at = synced_size_; (at = next_page_with_data(file, at, size)) < size; at += kCachePage) {
    const off_t from = std::max(at, synced_size_);
    const off_t length = std::min(at + kCachePage, size) - from;
    if (length == 0 || old_pages_.contains(at) || random.below(2) == 0) continue;
    require(::fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, from, length) == 0, "blank a program's file");
    lost += length;
  }
  return lost;
}

uint64_t DirtyFile::revert(const std::string& path, bool partly, Random& random) const {
  const io::Descriptor file(::open(path.c_str(), O_WRONLY | O_CLOEXEC));
  struct stat status {};
  if (::fstat(file.number(), &status) != 0) return 0;
  const off_t intact = intact_size(status.st_size);
  partly &= truncations_.empty();
  const bool size_first = partly && random.below(2) == 0;
  off_t size = truncations_.empty() ? intact : synced_size_;
  if (size_first)
    size = status.st_size;
  else if (partly)
    size = std::max(size, page_start(size + static_cast<off_t>(random.below(status.st_size - size))));
  const off_t kept = partly ? size : intact;
  require(::ftruncate(file.number(), kept) == 0 && ::ftruncate(file.number(), size) == 0, "truncate a program's file");

  uint64_t lost = status.st_size - kept;
  for (auto [at, page] : old_pages_) {
    const bool extended = size > synced_size_ && std::ssize(page) < kCachePage;
    if (at >= size || (extended && !size_first) || (partly && random.below(2) == 0)) continue;
    page.resize(std::min(kCachePage, size - at));
    require(::pwrite(file.number(), page.data(), page.size(), at) == std::ssize(page), "restore a program's file");
    if (truncations_.empty() || at + kCachePage <= intact) lost += page.size();
  }
  return lost + (size_first ? blank_new_pages(file.number(), size, random) : 0);
}

}  // namespace wavetank::supervisor
