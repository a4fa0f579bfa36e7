// The first value decides whether the field holds integers.
#include "verify/sources/order.h"

#include <charconv>

#include "oracle/events/byte_stream.h"

namespace wavetank::verify {

Result<int64_t> OrderColumn::parse(std::string_view text) {
  int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool integer = error == std::errc{} && end == text.data() + text.size();
  if (!integers_) integers_ = integer;
  if (!*integers_) return times_.parse(text);
  if (!integer) return event_files::invalid("it is not an integer, as in the first record");
  return number;
}

}  // namespace wavetank::verify
