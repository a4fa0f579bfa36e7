// A long line is cut, and bytes that are not UTF-8 are replaced.
#include "real/run/log_tail.h"

#include <utility>

#include "env/escape.h"

namespace wavetank::real {
namespace {

constexpr size_t kKeptLogLines = 1000;
constexpr size_t kLongestLogLine = 1000;

}  // namespace

std::vector<std::string> LogTail::add(std::string_view bytes, Time now, bool keep_all) {
  std::vector<std::string> added;
  for (const char c : bytes) {
    if (c == '\n')
      added.push_back(escape::valid_utf8(std::exchange(unfinished_line_, {})));
    else if (c != '\r' && unfinished_line_.size() < kLongestLogLine)
      unfinished_line_ += c == '\t' ? ' ' : c;
  }
  for (const std::string& line : added) lines_.push_back({now - Time{}, line});
  for (; !keep_all && lines_.size() > kKeptLogLines; ++omitted_) lines_.pop_front();
  return added;
}

scenarios::ProcessLog LogTail::log(const std::string& node, Time origin) const {
  scenarios::ProcessLog log{node, {lines_.begin(), lines_.end()}, omitted_};
  if (!unfinished_line_.empty())
    log.lines.push_back(
        {log.lines.empty() ? origin - Time{} : log.lines.back().at, escape::valid_utf8(unfinished_line_)});
  for (scenarios::LogLine& line : log.lines) line.at -= origin - Time{};
  return log;
}

}  // namespace wavetank::real
