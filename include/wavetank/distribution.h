// Distribution: a deterministic distribution of durations, written as in `lognormal(p50: 1ms, p99: 8ms)`.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "wavetank/random.h"
#include "wavetank/result.h"
#include "wavetank/time.h"

namespace wavetank {

/// A distribution of durations, reduced to a table of quantiles with linear interpolation between them.
/// Tables are computed with basic IEEE arithmetic only (no libm), so they are the same on every machine. Copies
/// share their table.
class Distribution {
 public:
  /// Always zero.
  Distribution() = default;
  static Distribution constant(Duration value);
  static Distribution uniform(Duration low, Duration high);
  static Distribution exponential(Duration mean);
  /// Lognormal through its median and its 99th percentile; p50 ≤ p99.
  static Distribution lognormal(Duration p50, Duration p99);

  /// Reads `5ms`, `uniform(1ms, 3ms)`, `exponential(mean: 2ms)`, `lognormal(p50: 1ms, p99: 8ms)`.
  static Result<Distribution> parse(std::string_view text);

  Duration sample(Random& random) const { return is_constant() ? constant_ : quantile(random.next()); }
  /// The value at `draw` / 2^64.
  Duration quantile(uint64_t draw) const {
    if (is_constant()) return constant_;
    const size_t cell = draw >> 54;
    const bool in_tail = cell == kLastCell;
    const int64_t* values = in_tail ? &tables_->tail[(draw >> 44) & kLastCell] : &tables_->body[cell];
    const uint64_t fraction = (in_tail ? draw >> 12 : draw >> 22) & 0xFFFFFFFFull;
    const auto step = static_cast<unsigned __int128>(values[1] - values[0]);
    return {values[0] + static_cast<int64_t>((step * fraction) >> 32)};
  }
  bool is_constant() const { return tables_ == nullptr; }
  Duration smallest() const;

  /// The text it was parsed from, or an equivalent one.
  const std::string& text() const { return text_; }
  friend bool operator==(const Distribution& a, const Distribution& b) { return a.text_ == b.text_; }

 private:
  static constexpr size_t kLastCell = 1023;

  /// Quantiles in ns.
  struct Tables {
    std::array<int64_t, kLastCell + 2> body;
    std::array<int64_t, kLastCell + 2> tail;  ///< a finer table for the last 1/1024 of probability
  };

  static Distribution compute_lognormal(Duration p50, Duration p99);

  Duration constant_;
  std::shared_ptr<const Tables> tables_;
  std::string text_ = "0s";
};

}  // namespace wavetank
