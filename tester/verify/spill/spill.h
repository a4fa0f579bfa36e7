// Byte streams that stay in memory up to a budget and then continue in one temporary file.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string_view>
#include <vector>

#include "base/io/records/control.h"
#include "base/io/records/descriptor.h"
#include "tester/verify/options.h"

namespace wavetank::verify {

/// Each side is split by hash into this many streams, which are compared one pair at a time.
inline constexpr size_t kSpillPartitions = 256;
constexpr size_t spill_partition(uint64_t hash) { return hash >> 56; }
/// The pass, of `passes`, that handles `hash` if a partition is too large for one.
constexpr uint64_t pass_of(uint64_t hash, uint64_t passes) { return (((hash >> 32) & 0xFF'FFFF) * passes) >> 24; }

/// Thread-safe. A failure to write or read stops `control` with the error, so callers need not check each call.
class SpillStore {
 public:
  struct Block {
    std::unique_ptr<char[]> memory;  ///< nullptr: the block is in the file
    uint64_t offset = 0;
    size_t size = 0;
  };

  /// Keeps blocks in up to 40 % of `options.memory`. Both arguments must outlive the store.
  SpillStore(const Options& options, records::Control& control);

  /// Takes `buffer` if the block stays in memory.
  Block keep(std::unique_ptr<char[]>& buffer, size_t size);
  /// The bytes of `block`, which may be read into `scratch`; empty after a failure.
  std::string_view read(const Block& block, std::vector<char>& scratch) const;

  size_t block_bytes() const { return block_bytes_; }
  /// What each of the two comparing threads may use.
  uint64_t working_memory() const { return options_.memory / 6; }
  uint64_t spilled_bytes() const { return file_end_; }

 private:
  const Options& options_;
  records::Control& control_;
  size_t block_bytes_;
  std::atomic<int64_t> room_;
  std::atomic<uint64_t> file_end_ = 0;
  std::once_flag opened_;
  io::Descriptor file_;
};

/// Written by one thread, then read any number of times. An entry never spans two blocks.
class SpillStream {
 public:
  /// Room for at most `size` bytes. commit() then takes the end of what was written.
  char* reserve(size_t size, SpillStore& store) {
    if (static_cast<size_t>(end_ - next_) < size) start_block(size, store);
    return next_;
  }
  void commit(char* end) { next_ = end; }
  uint64_t bytes() const { return closed_bytes_ + static_cast<uint64_t>(next_ - buffer_.get()); }

  template <class Visit>
  void for_each_block(const SpillStore& store, std::vector<char>& scratch, Visit visit) const {
    for (const SpillStore::Block& block : blocks_) visit(store.read(block, scratch));
    visit(std::string_view(buffer_.get(), next_));
  }

 private:
  void start_block(size_t least, SpillStore& store);

  char* next_ = nullptr;
  char* end_ = nullptr;
  std::unique_ptr<char[]> buffer_;
  std::vector<SpillStore::Block> blocks_;
  uint64_t closed_bytes_ = 0;
};

}  // namespace wavetank::verify
