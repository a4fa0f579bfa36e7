// The clock of whoever runs the program, or the moment that reproducible-builds.org's variable names.
#include "cli/common/date.h"

#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <string_view>

#include "base/escape.h"
#include "cli/common/output.h"

namespace wavetank::cli {
namespace {

std::optional<std::time_t> read_fixed_moment() {
  const char* const text = std::getenv("SOURCE_DATE_EPOCH");
  if (!text || !*text) return std::nullopt;
  const std::string_view digits = text;
  int64_t seconds = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), seconds);
  if (error == std::errc{} && end == digits.data() + digits.size()) return seconds;
  print_error("SOURCE_DATE_EPOCH is ignored: '{}' is not a number of seconds since 1970", escape::excerpt(digits));
  return std::nullopt;
}

/// Read once, so that a mistake in it is told once.
const std::optional<std::time_t>& fixed_moment() {
  static const std::optional<std::time_t> moment = read_fixed_moment();
  return moment;
}

}  // namespace

int64_t time_of_run() { return fixed_moment().value_or(std::time(nullptr)); }

std::string date_of_run() {
  const std::optional<std::time_t>& fixed = fixed_moment();
  const std::time_t at = time_of_run();
  std::tm parts{};
  fixed ? ::gmtime_r(&at, &parts) : ::localtime_r(&at, &parts);
  char text[64];
  const size_t length = std::strftime(text, sizeof text, fixed ? "%Y-%m-%d %H:%M UTC" : "%Y-%m-%d %H:%M %Z", &parts);
  return {text, length};
}

std::optional<int64_t> parse_date(const std::string& text) {
  // A larger number is most likely in milliseconds.
  constexpr int64_t kYear3000 = 32'503'680'000;
  const auto in_range = [](int64_t seconds) {
    return seconds >= 0 && seconds < kYear3000 ? std::optional(seconds) : std::nullopt;
  };
  const char* const end = text.data() + text.size();
  int64_t seconds = 0;
  if (const auto [stop, error] = std::from_chars(text.data(), end, seconds); error == std::errc{} && stop == end)
    return in_range(seconds);
  for (const char* format : {"%Y-%m-%dT%H:%M:%S%z", "%Y-%m-%d"}) {
    std::tm parts{};
    if (::strptime(text.c_str(), format, &parts) != end) continue;
    const int64_t offset = parts.tm_gmtoff;
    const int day = parts.tm_mday;
    seconds = ::timegm(&parts) - offset;
    // timegm moves a day that does not exist, such as 30 February, into the next month.
    return parts.tm_mday == day ? in_range(seconds) : std::nullopt;
  }
  return std::nullopt;
}

bool dates_are_fixed() { return fixed_moment().has_value(); }

void forget_wall_times(harness::SuiteResult& suite) {
  suite.wall_time = {};
  for (harness::RunResult& run : suite.runs) {
    run.wall_time = {};
    if (run.shrunk) run.shrunk->wall_time = {};
  }
}

}  // namespace wavetank::cli
