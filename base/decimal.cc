// Decimals read and written digit by digit: no floating point comes near them.
#include "wavetank/decimal.h"

#include <fmt/format.h>

#include <limits>

#include "base/escape.h"

namespace wavetank {
namespace {

constexpr int kMostDigits = 30;

void drop_last_zeros(Decimal& value) {
  for (; value.decimals > 0 && value.digits % 10 == 0; --value.decimals) value.digits /= 10;
}

std::unexpected<Error> no_number(std::string_view text) {
  return make_error(ErrorCode::kInvalid, fmt::format("'{}' is not a number", escape::excerpt(text)));
}
std::unexpected<Error> too_many_digits(std::string_view text) {
  return make_error(ErrorCode::kInvalid, fmt::format("'{}' has too many digits", escape::excerpt(text)));
}

/// Up to two digits after an `e`, with or without a sign.
std::optional<int> read_exponent(std::string_view text) {
  const bool negative = text.starts_with('-');
  if (negative || text.starts_with('+')) text.remove_prefix(1);
  if (text.empty() || text.size() > 2) return std::nullopt;
  int exponent = 0;
  for (const char c : text) {
    if (!is_digit(c)) return std::nullopt;
    exponent = exponent * 10 + (c - '0');
  }
  return negative ? -exponent : exponent;
}

}  // namespace

Result<Decimal> take_decimal(std::string_view& text) {
  std::string_view rest = text;
  const bool negative = rest.starts_with('-');
  if (negative || rest.starts_with('+')) rest.remove_prefix(1);
  Decimal value;
  int digits = 0;
  bool point = false;
  for (; !rest.empty(); rest.remove_prefix(1)) {
    const char c = rest.front();
    if (c == '.' && !point) {
      point = true;
      continue;
    }
    if (!is_digit(c)) break;
    if (++digits > kMostDigits) return too_many_digits(text);
    value.digits = value.digits * 10 + (c - '0');
    value.decimals += point ? 1 : 0;
  }
  if (digits == 0) return no_number(text);
  drop_last_zeros(value);
  if (negative) value.digits = -value.digits;
  text = rest;
  return value;
}

Result<Decimal> parse_decimal(std::string_view text) {
  std::string_view rest = text;
  Result<Decimal> value = take_decimal(rest);
  if (!value) return value;
  if (!rest.empty()) {
    const std::optional<int> exponent =
        rest.front() == 'e' || rest.front() == 'E' ? read_exponent(rest.substr(1)) : std::nullopt;
    if (!exponent) return no_number(text);
    value->decimals -= *exponent;
    drop_last_zeros(*value);
  }
  for (; value->decimals < 0 && value->digits != 0; ++value->decimals)
    if (__builtin_mul_overflow(value->digits, 10, &value->digits)) return too_many_digits(text);
  if (value->digits == 0) value->decimals = 0;
  if (value->decimals > kMostDecimals)
    return make_error(ErrorCode::kInvalid,
                      fmt::format("'{}' has more than {} decimal places", escape::excerpt(text), kMostDecimals));
  return value;
}

std::optional<int64_t> scaled_to(const Decimal& value, int decimals) {
  auto scaled = static_cast<int64_t>(value.digits);
  if (scaled != value.digits) return std::nullopt;
  for (int i = value.decimals; i < decimals; ++i)
    if (__builtin_mul_overflow(scaled, 10, &scaled)) return std::nullopt;
  return scaled;
}

int64_t saturated_to(const Decimal& value, int decimals) {
  if (const std::optional<int64_t> scaled = scaled_to(value, decimals)) return *scaled;
  return value.digits < 0 ? std::numeric_limits<int64_t>::min() : std::numeric_limits<int64_t>::max();
}

std::string decimal_text(int64_t value, int decimals, int shown) {
  uint64_t rest = value < 0 ? 0 - static_cast<uint64_t>(value) : static_cast<uint64_t>(value);
  for (; decimals > shown && rest % 10 == 0; --decimals) rest /= 10;
  uint64_t one = 1;
  for (int i = 0; i < decimals; ++i) one *= 10;
  const char* sign = value < 0 ? "-" : "";
  if (decimals == 0) return fmt::format("{}{}", sign, rest);
  return fmt::format("{}{}.{:0{}}", sign, rest / one, rest % one, decimals);
}

}  // namespace wavetank
