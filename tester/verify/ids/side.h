// Side: the ids of an input or output, hashed and partitioned for the join, with a journal that finds them again.
#pragma once

#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "reports/results/verify/timeline.h"
#include "tester/verify/ids/content.h"
#include "tester/verify/sources/committed.h"
#include "tester/verify/spill/spill.h"

namespace wavetank::verify {

/// Why an input record need not be in the output.
enum class Exemption : uint8_t { kNone, kPending, kOutside };

/// One record in the join. `time` is stored only if the side has times.
struct IdEntry {
  uint64_t hash = 0;
  uint64_t tagged = 0;  ///< the record's ordinal times 4, plus its Exemption
  Time time = Time::never();

  uint64_t ordinal() const { return tagged >> 2; }
  Exemption exemption() const { return static_cast<Exemption>(tagged & 3); }
};

/// The entries of one block. `orders` is parallel to them if the last record of each id counts, and else empty.
struct IdBatch {
  std::vector<IdEntry> entries;
  std::vector<Order> orders;
  std::vector<uint64_t> words;  ///< Side::words() for each entry, from ContentHasher
};

/// Where a record was, in the order of reading.
struct JournalEntry {
  uint32_t partition = 0;
  int64_t position = 0;
  Time time = Time::never();
  std::string_view id;  ///< cut to 64 bytes; "" under --redact
};

/// Two bits for each record, which two threads may set. Pages without a mark take no memory.
class Marks {
 public:
  enum Mark : uint8_t { kClean, kUnmatched, kDuplicated, kChanged };

  void reset(uint64_t records);
  void set(uint64_t ordinal, Mark mark) {
    std::atomic_ref(words_.get()[ordinal / 32])
        .fetch_or(uint64_t{mark} << (ordinal % 32 * 2), std::memory_order_relaxed);
    any_.store(true, std::memory_order_relaxed);
  }
  Mark at(uint64_t ordinal) const { return static_cast<Mark>((words_.get()[ordinal / 32] >> (ordinal % 32 * 2)) & 3); }
  bool any() const { return any_; }

 private:
  std::unique_ptr<uint64_t, decltype(&std::free)> words_{nullptr, &std::free};
  std::atomic<bool> any_ = false;
};

class Side {
 public:
  enum class Role : uint8_t { kInput, kOutput };

  /// All arguments must outlive the side.
  Side(Role role, Source& source, std::span<const ComparedField> fields, SpillStore& store, const Options& options);

  /// Reads the whole source and keeps the records of this shard.
  Result<void> read(const records::GroupOffsets& committed);

  uint64_t entries(size_t partition) const { return streams_[partition].bytes() / entry_bytes(); }
  /// Calls `visit` with the entries of one spill partition, block by block, in the order of reading.
  template <class Visit>
  void for_each_batch(size_t partition, std::vector<char>& scratch, IdBatch& batch, Visit visit) const {
    streams_[partition].for_each_block(store_, scratch, [&](std::string_view block) {
      decode(block, batch);
      visit(batch);
    });
  }
  /// Calls `visit(entry, mark)` for each record, in the order of reading.
  template <class Visit>
  void replay(Visit visit) const {
    std::vector<char> scratch;
    JournalEntry entry{.time = {}};
    uint64_t ordinal = 0;
    journal_.for_each_block(store_, scratch, [&](std::string_view block) {
      for (const char* at = block.data(); at != block.data() + block.size();) {
        entry.partition = static_cast<uint32_t>(take_varint(at));
        entry.position = take_change(at, entry.position);
        entry.time.ns = take_change(at, entry.time.ns);
        entry.id = {at + 1, static_cast<size_t>(*at)};
        at += 1 + entry.id.size();
        visit(entry, marks.at(ordinal++));
      }
    });
  }

  const Source& source() const { return source_; }
  uint64_t records() const { return records_; }
  std::span<const ComparedField> fields() const { return fields_; }
  /// The number of words of each record; 0 if only ids are compared.
  size_t words() const { return words_.size(); }
  const ContentHasher& hasher() const { return hasher_; }
  /// How many records with this hash may be the header of their file.
  uint32_t possible_headers(uint64_t hash) const {
    const auto found = possible_headers_.find(hash);
    return found == possible_headers_.end() ? 0 : found->second;
  }

  Marks marks;
  TimelineRecorder timeline;  ///< only of the input
  bool has_times = false;     ///< likewise
  std::string example;        ///< the first id
  /// The latest time at which a partition starts that retention has trimmed; nothing if none is, or times are unknown.
  std::optional<Time> retained_since;

 private:
  static uint64_t take_varint(const char*& at) {
    uint64_t value = 0;
    for (int shift = 0;; shift += 7) {
      const auto byte = static_cast<unsigned char>(*at++);
      value |= uint64_t{byte & 0x7FU} << shift;
      if (byte < 0x80) return value;
    }
  }
  static int64_t take_change(const char*& at, int64_t before) {
    const uint64_t zigzag = take_varint(at);
    return static_cast<int64_t>(static_cast<uint64_t>(before) + ((zigzag >> 1) ^ (0 - (zigzag & 1))));
  }

  size_t words_offset() const { return id_bytes_ + (ordered_ ? sizeof(Order) : 0); }
  size_t entry_bytes() const { return words_offset() + words_.size() * sizeof(uint64_t); }
  std::string_view id_of(const SourceRecord& record);
  Result<void> add(const SourceRecord& record, PendingInput& pending);
  void store(const IdEntry& entry, const JournalEntry& place);
  void decode(std::string_view block, IdBatch& batch) const;

  Role role_;
  Source& source_;
  std::span<const ComparedField> fields_;
  SpillStore& store_;
  const Options& options_;
  size_t id_fields_;
  bool has_time_field_;
  std::vector<uint64_t> words_;  // of the record that is being added
  bool ordered_;
  // A stored entry is an IdEntry with or without its time, then an Order if `ordered_`, and then the words.
  size_t id_bytes_ = sizeof(IdEntry);
  ContentHasher hasher_;
  Order order_;  // of the record that is being added
  std::map<uint64_t, uint32_t> possible_headers_;
  std::vector<SpillStream> streams_{kSpillPartitions};
  SpillStream journal_;
  JournalEntry previous_{.time = {}};
  uint64_t records_ = 0;
  size_t known_partitions_ = 0;
  std::string joined_;
};

}  // namespace wavetank::verify
