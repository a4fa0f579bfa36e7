// The index holds the input by value, so each view here inverts it once.
#include "tester/outputs/input_table.h"

#include <cctype>
#include <cmath>

#include "tester/samples/text_tokens.h"

namespace wavetank::tester {
namespace {

/// Each clock multiplies the windows that a proof tries.
constexpr size_t kMostClocks = 4;

std::optional<long double> whole_time_in(const std::string& text) {
  const std::vector<TextToken> tokens = tokens_in(text);
  if (tokens.size() != 1 || tokens.front().kind == TextToken::Kind::kWord) return std::nullopt;
  return static_cast<long double>(tokens.front().ms);
}

/// Events may be out of order, but nine of ten follow their predecessor.
bool mostly_ascends(const InputTable::Clock& clock) {
  size_t rises = 0;
  size_t falls = 0;
  for (size_t i = 1; i < clock.size(); ++i) {
    rises += clock[i] > clock[i - 1] ? 1 : 0;
    falls += clock[i] < clock[i - 1] ? 1 : 0;
  }
  return rises > 0 && falls * 10 <= clock.size();
}

}  // namespace

std::optional<long double> time_or_number_in(const std::string& text) {
  const std::optional<long double> time = whole_time_in(text);
  return time ? time : number_in(text);
}

const std::vector<InputTable::Numbers>& InputTable::numbers() {
  if (numbers_) return *numbers_;
  std::vector<Numbers>& all = numbers_.emplace();
  for (const auto& [column, values] : input_.values()) {
    Numbers column_numbers;
    for (const auto& [text, record] : values)
      if (const std::optional<long double> number = number_in(text)) {
        column_numbers.resize(input_.size());
        column_numbers[record].push_back(*number);
      }
    if (!column_numbers.empty()) all.push_back(std::move(column_numbers));
  }
  return all;
}

const std::vector<InputTable::Clock>& InputTable::clocks() {
  if (clocks_) return *clocks_;
  std::vector<Clock>& all = clocks_.emplace();
  for (const bool times : {true, false})
    for (const auto& [column, values] : input_.values()) {
      const std::string& first = values.begin()->first;
      if (all.size() == kMostClocks || whole_time_in(first).has_value() != times || !time_or_number_in(first)) continue;
      Clock clock(input_.size(), NAN);
      for (const auto& [text, record] : values) clock[record] = time_or_number_in(text).value_or(NAN);
      if (times || mostly_ascends(clock)) all.push_back(std::move(clock));
    }
  all.emplace_back(input_.timestamps().begin(), input_.timestamps().end());
  return all;
}

const std::map<std::string, std::vector<size_t>>& InputTable::words() {
  if (words_) return *words_;
  std::map<std::string, std::vector<size_t>>& all = words_.emplace();
  for (const auto& [column, values] : input_.values()) {
    if (column == kKeyField) continue;
    for (const auto& [text, record] : values) {
      std::string word;
      for (const unsigned char letter : text + ' ') {
        if (std::isalnum(letter) != 0 || letter == '_') {
          word += static_cast<char>(std::tolower(letter));
        } else if (!word.empty()) {
          all[word].push_back(record);
          word.clear();
        }
      }
    }
  }
  return all;
}

std::vector<const std::string*> InputTable::texts(const std::string& column) const {
  std::vector<const std::string*> all(input_.size());
  if (const auto values = input_.values().find(column); values != input_.values().end())
    for (const auto& [text, record] : values->second) all[record] = &text;
  return all;
}

}  // namespace wavetank::tester
