// Rows are loaded and sorted by key, in as many passes as the memory requires.
#include "tester/verify/rows/grouping.h"

#include <algorithm>
#include <cstring>
#include <tuple>

namespace wavetank::verify {
namespace {

/// Rows of one pass, side by side in the order of reading.
class RowArena {
 public:
  explicit RowArena(uint64_t bytes) { words_.reserve(bytes / sizeof(uint64_t)); }

  void add(std::string_view bytes) {
    words_.resize(words_.size() + bytes.size() / sizeof(uint64_t));
    std::memcpy(words_.data() + words_.size() - bytes.size() / sizeof(uint64_t), bytes.data(), bytes.size());
  }
  uint64_t bytes() const { return words_.size() * sizeof(uint64_t); }

  /// By key, then by version, then in the order of reading.
  std::vector<const StoredRow*> sorted() const {
    std::vector<std::pair<uint64_t, const StoredRow*>> hashed;
    for (size_t at = 0; at < words_.size(); at += hashed.back().second->bytes() / sizeof(uint64_t))
      hashed.emplace_back(words_[at], reinterpret_cast<const StoredRow*>(&words_[at]));
    std::ranges::sort(hashed, [](const auto& a, const auto& b) {
      if (a.first != b.first) return a.first < b.first;
      const auto rank = [](const StoredRow* row) { return std::tuple(row->key(), row->version, row); };
      return rank(a.second) < rank(b.second);
    });
    std::vector<const StoredRow*> rows;
    rows.reserve(hashed.size());
    for (const auto& [hash, row] : hashed) rows.push_back(row);
    return rows;
  }

  /// Keeps the rows that may be the last of their key and version.
  void compact() {
    std::vector<const StoredRow*> rows = sorted();
    std::vector<const StoredRow*> last;
    RowArena kept(0);
    for (size_t first = 0, i = 0; i < rows.size(); ++i) {
      if (i + 1 < rows.size() && rows[i + 1]->version == rows[i]->version && rows[i + 1]->key() == rows[i]->key())
        continue;
      find_last_rows(RowList(rows).subspan(first, i + 1 - first), last);
      for (const StoredRow* row : last) kept.add({reinterpret_cast<const char*>(row), row->bytes()});
      first = i + 1;
    }
    words_.assign(kept.words_.begin(), kept.words_.end());
  }

 private:
  std::vector<uint64_t> words_;
};

void judge_keys(RowList rows, RowJudge& judge) {
  while (!rows.empty()) {
    const StoredRow& first = *rows.front();
    const auto take = [&](StoredRow::Version version) {
      size_t count = 0;
      while (count < rows.size() && rows[count]->hash == first.hash && rows[count]->version == version &&
             rows[count]->key() == first.key())
        ++count;
      return std::exchange(rows, rows.subspan(count)).first(count);
    };
    const RowList expected = take(StoredRow::Version::kExpected);
    const RowList certain = take(StoredRow::Version::kCertain);
    judge.judge(expected, certain, take(StoredRow::Version::kOutput));
  }
}

}  // namespace

Result<void> judge_partition(std::span<const SpillStream* const> streams, const SpillStore& store, bool last_only,
                             RowJudge& judge) {
  // The rest is for sorting.
  const uint64_t room = store.working_memory() * 2 / 3;
  uint64_t bytes = 0;
  for (const SpillStream* stream : streams) bytes += stream->bytes();
  const uint64_t passes = bytes / (room / 2) + 1;
  std::vector<char> scratch;
  for (uint64_t pass = 0; pass < passes; ++pass) {
    RowArena arena(std::min(bytes, room));
    bool overflow = false;
    const auto load = [&](std::string_view block) {
      if (last_only && !overflow && arena.bytes() + block.size() > room) arena.compact();
      overflow |= arena.bytes() > 0 && arena.bytes() + block.size() > room;
      for (StoredRow row; !block.empty() && !overflow; block.remove_prefix(row.bytes())) {
        std::memcpy(&row, block.data(), sizeof row);
        if (pass_of(row.hash, passes) == pass) arena.add(block.substr(0, row.bytes()));
      }
    };
    for (const SpillStream* stream : streams) stream->for_each_block(store, scratch, load);
    if (overflow) return std::unexpected(judge.key_too_large());
    std::vector<const StoredRow*> rows = arena.sorted();
    judge_keys(rows, judge);
  }
  return {};
}

}  // namespace wavetank::verify
