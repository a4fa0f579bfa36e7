// The rarer moves of the radix ladder: refilling the front, spilling it, lowering the base.
#include "sim/queue.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <span>
#include <utility>

namespace wavetank::sim {

namespace {

/// Up to this many keys, insertion sort alone is faster.
constexpr size_t kFewKeys = 6;
/// A bucket with up to this many keys is sorted however short the queue is.
constexpr size_t kTinyBucket = 12;

/// A counting sort of fewer than 256 `keys` into `out`, descending by the eight highest bits in which any of them
/// differ. It has no branch to mispredict, and leaves few keys out of place.
void sort_roughly(std::span<const WakeupKey> keys, WakeupKey* out) {
  WakeupKey differing = 0;
  for (const WakeupKey key : keys) differing |= key ^ keys.front();
  const auto differing_times = static_cast<uint64_t>(differing >> 64);
  const int word = differing_times != 0 ? 64 : 0;
  const auto width = static_cast<int>(std::bit_width(static_cast<uint64_t>(differing >> word)));
  const int shift = std::max(width - 8, 0);
  const auto bin_of = [&](WakeupKey key) {
    return static_cast<uint8_t>(~static_cast<uint64_t>(word != 0 ? key >> 64 : key) >> shift);
  };

  std::array<uint8_t, 256> ends{};
  for (const WakeupKey key : keys) ++ends[bin_of(key)];
  // Prefix sums of eight counts at once; no sum exceeds a byte.
  static_assert(std::endian::native == std::endian::little);
  constexpr uint64_t kEachByte = 0x0101010101010101;
  uint64_t before = 0;
  for (size_t i = 0; i < ends.size(); i += 8) {
    uint64_t counts = 0;
    std::memcpy(&counts, &ends[i], 8);
    const uint64_t sums = (counts + before) * kEachByte;
    std::memcpy(&ends[i], &sums, 8);
    before += (counts * kEachByte) >> 56;
  }
  for (const WakeupKey key : keys) out[--ends[bin_of(key)]] = key;
}

}  // namespace

WakeupQueue::WakeupQueue() = default;

void WakeupQueue::insert_among_ties(WakeupKey key) {
  const uint32_t level = level_of(key ^ base_);
  append(level * kDigits + (static_cast<uint32_t>(key >> (level * kDigitBits)) & (kDigits - 1)), key);
}

WakeupQueue::Chunk* WakeupQueue::add_chunk(uint32_t bucket) {
  Chunk* chunk = free_;
  if (chunk != nullptr) {
    free_ = chunk->next;
  } else {
    if (fresh_ == fresh_end_) {
      regions_.emplace_back();
      fresh_ = static_cast<Chunk*>(regions_.back().place());
      fresh_end_ = fresh_ + MemoryRegion::kBytes / sizeof(Chunk);
    }
    chunk = fresh_++;
  }
  chunk->next = std::exchange(buckets_[bucket], chunk);
  chunk->count = 0;
  const uint32_t level = bucket / kDigits;
  digits_used_[level] = static_cast<uint16_t>(digits_used_[level] | (1u << (bucket % kDigits)));
  levels_used_ |= 1u << level;
  return chunk;
}

WakeupQueue::Chunk* WakeupQueue::release(Chunk* chunk) {
  return std::exchange(chunk->next, std::exchange(free_, chunk));
}

void WakeupQueue::refill() {
  CHECK(size_ != 0, "nothing to pop");
  while (front_size_ == 0) {
    const auto level = static_cast<uint32_t>(std::countr_zero(levels_used_));
    const auto digit = static_cast<uint32_t>(std::countr_zero(digits_used_[level]));
    Chunk* chunk = buckets_[level * kDigits + digit];
    buckets_[level * kDigits + digit] = nullptr;
    digits_used_[level] = static_cast<uint16_t>(digits_used_[level] & ~(1u << digit));
    if (digits_used_[level] == 0) levels_used_ &= ~(1u << level);

    // The larger the front's share of all keys, the more pushes must be inserted into it.
    const size_t small = std::clamp<size_t>(size_ / 8, kTinyBucket, kSmallBucket);
    size_t count = 0;
    for (const Chunk* c = chunk; c != nullptr && count <= small; c = c->next) count += c->count;
    if (count <= small) return sort_into_front(chunk);
    // The bucket's own beginning: what shares its prefix goes to lower levels.
    const uint32_t shift = level * kDigitBits;
    base_ = (((base_ >> shift) & ~WakeupKey{kDigits - 1}) | digit) << shift;
    deal(chunk);
  }
}

void WakeupQueue::deal(Chunk* chunk) {
  for (; chunk != nullptr; chunk = release(chunk)) {
    if (chunk->next != nullptr)
      for (size_t i = 0; i < Chunk::kCapacity; i += 4) prefetch_line(&chunk->next->keys[i]);
    for (const WakeupKey key : std::span(chunk->keys.data(), chunk->count)) {
      if (key <= base_) [[unlikely]]
        front_[front_size_++] = key;  // keys are unique, so this is the only one
      else
        insert_into_bucket(key);
    }
  }
}

void WakeupQueue::sort_into_front(Chunk* chunk) {
  static_assert(kSmallBucket < 256);
  std::array<WakeupKey, kSmallBucket> keys;
  uint32_t count = 0;
  for (; chunk != nullptr; chunk = release(chunk))
    for (const WakeupKey key : std::span(chunk->keys.data(), chunk->count)) keys[count++] = key;
  if (count > kFewKeys) sort_roughly({keys.data(), count}, front_.data());
  const WakeupKey* const unsorted = count > kFewKeys ? front_.data() : keys.data();
  for (uint32_t sorted = 0; sorted < count; ++sorted) insert_sorted(unsorted[sorted], sorted);
  front_size_ = count;
  front_limit_ = std::max(count, kFrontSlack) + kFrontSlack;
  base_ = front_[0];
}

void WakeupQueue::spill_front() {
  const uint32_t spilled = front_size_ - kFrontSlack;
  lower_base(front_[spilled]);
  for (uint32_t i = 0; i < spilled; ++i) insert_into_bucket(front_[i]);
  std::copy_n(front_.begin() + spilled, kFrontSlack, front_.begin());
  front_size_ = kFrontSlack;
  front_limit_ = 2 * kFrontSlack;
}

void WakeupQueue::lower_base(WakeupKey base) {
  // All buckets below the level where the old and the new base part share the old base's digit there:
  // their chunks are relinked as one bucket. That bucket was empty, and no key is touched.
  if (base_ == base) return;
  const uint32_t level = level_of(base ^ base_);
  const uint32_t digit = static_cast<uint32_t>(base_ >> (level * kDigitBits)) & (kDigits - 1);
  base_ = base;
  uint32_t lower = levels_used_ & ((1u << level) - 1);
  if (lower == 0) return;
  Chunk* joined = nullptr;
  for (; lower != 0; lower &= lower - 1) {
    const auto from = static_cast<uint32_t>(std::countr_zero(lower));
    for (uint32_t digits = digits_used_[from]; digits != 0; digits &= digits - 1) {
      Chunk*& bucket = buckets_[from * kDigits + static_cast<uint32_t>(std::countr_zero(digits))];
      Chunk* last = bucket;
      while (last->next != nullptr) last = last->next;
      last->next = joined;
      joined = bucket;
      bucket = nullptr;
    }
    digits_used_[from] = 0;
  }
  levels_used_ &= ~((1u << level) - 1);
  buckets_[level * kDigits + digit] = joined;
  digits_used_[level] = static_cast<uint16_t>(digits_used_[level] | (1u << digit));
  levels_used_ |= 1u << level;
}

}  // namespace wavetank::sim
