// Differences that look like a loss, but that a correct program causes too.
// Two kinds are set aside. With one input for each key, a total equals a copy of that input, so a replay seems to
// replace one result by another. And a log has lines about its process, which a restart rightly changes.
#include <fmt/format.h>

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

#include "base/io/secrets/credentials.h"
#include "base/ranges.h"
#include "base/text.h"
#include "tester/outputs/doubts.h"
#include "tester/samples/redaction.h"

namespace wavetank::tester {
namespace {

/// A shorter number, such as a count of 20, is equal to one of the input by accident.
constexpr size_t kShortestTellingNumber = 4;

Fields without_copied_numbers(Fields fields, const OutputContract& contract) {
  std::erase_if(fields, [&](const auto& field) {
    return contract.identifying.contains(field.first) && number_in(field.second.text) &&
           !is_listed(field.first, contract.exact);
  });
  return contract.identity_of(std::move(fields));
}

bool has_no_lower_number(const Fields& found, const Fields& expected) {
  return ranges::all_of(expected, [&](const auto& field) {
    const auto other = found.find(field.first);
    return other != found.end() && number_in(other->second.text) >= number_in(field.second.text);
  });
}

void set_aside_raised(const JudgedOutput& output, OutputComparison& found) {
  const OutputContract& contract = output.reference.contract;
  if (output.exactly_once() || found.lost.empty() || found.unexpected.empty()) return;
  std::map<Fields, size_t> expected;  // how many results have each key
  for (const Row& row : output.reference.expected) ++expected[without_copied_numbers(row.fields, contract)];
  std::map<Fields, Fields> excess;
  for (const ResultDifference& each : found.unexpected)
    excess[without_copied_numbers(each.fields, contract)] = each.fields;
  std::erase_if(found.lost, [&](const ResultDifference& lost) {
    const auto other = excess.find(without_copied_numbers(lost.fields, contract));
    if (other == excess.end() || expected[other->first] != 1 || !has_no_lower_number(other->second, lost.fields))
      return false;
    found.raised.push_back(
        {fmt::format("{}, expected {}", fields_text(other->second), fields_text(lost.fields)), lost.fields});
    std::erase_if(found.unexpected, [&](const ResultDifference& each) { return each.fields == other->second; });
    return true;
  });
}

/// The values, and the words within them.
std::vector<std::string> words_of_line(const Fields& line) {
  std::vector<std::string> all;
  for (const auto& [name, value] : line) {
    std::vector<std::string> words;
    boost::split(words, value.text, boost::is_any_of(" \t,;:=/|'\"()[]{}"));
    words.push_back(value.text);
    for (const std::string& word : words)
      if (std::string bare = word.substr(0, word.find_last_not_of('.') + 1); !bare.empty())
        all.push_back(std::move(bare));
  }
  return all;
}

/// Which lines of a log are about an input.
class LogLines {
 public:
  LogLines(const std::vector<Row>& reference, const InputIndex& input) : input_(input) {
    for (const Row& row : reference)
      if (ranges::any_of(words_of_line(row.fields), [&](const std::string& word) { return is_input(word); }))
        ++with_input_[wording_of(row.fields)];
  }

  /// A short number counts if the lines of that wording have such a number for most inputs.
  bool names_input(const Fields& line) const {
    const auto alike = with_input_.find(wording_of(line));
    const bool is_regular = alike != with_input_.end() && alike->second * 2 > input_.size();
    return ranges::any_of(words_of_line(line), [&](const std::string& word) {
      return is_input(word) && (is_regular || word.size() >= kShortestTellingNumber || !number_in(word));
    });
  }

 private:
  bool is_input(const std::string& word) const { return input_.mentions(word); }

  static std::vector<std::string> wording_of(const Fields& line) {
    std::vector<std::string> words = words_of_line(line);
    std::erase_if(words, [](const std::string& word) { return word.find_first_of("0123456789") != word.npos; });
    return words;
  }

  const InputIndex& input_;
  std::map<std::vector<std::string>, size_t> with_input_;  // by wording
};

/// Whether a word of `line` may be a secret, or has a value of the input or a part of one.
bool reveals_value(const std::string& word, const Row& line, const InputIndex& input) {
  const std::string text = line.record->value.value_or("");
  const std::string without_word = replaced(text, word, "");
  if (secrets::credentials_in(without_word).size() < secrets::credentials_in(text).size()) return true;
  for (const auto& [name, value] : line.fields)
    if (is_secret_column(name) && mentions(value.text, word)) return true;
  for (const auto& [column, values] : input.values())
    for (const auto& [value, record] : values)
      if (mentions(value, word) || (value.size() >= kShortestTellingNumber && mentions(word, value))) return true;
  return false;
}

/// A word of the program's own that exactly the lines about an input have; "" if there is none. One with a digit
/// may be a token from the program's configuration.
std::string selecting_word(const std::vector<Row>& reference, const LogLines& lines, const Row& example,
                           const InputIndex& input) {
  for (const std::string& word : words_of_line(example.fields)) {
    if (word.find_first_of("0123456789") != std::string::npos) continue;
    const auto selects = [&](const Row& row) {
      return mentions(row.record->value.value_or(""), word) == lines.names_input(row.fields);
    };
    if (ranges::all_of(reference, selects) && !reveals_value(word, example, input)) return word;
  }
  return {};
}

void set_aside_unrelated(const JudgedOutput& output, const InputIndex& input, OutputComparison& found) {
  const std::vector<Row>& reference = output.reference.expected;
  const bool only_grows = ranges::all_of(output.without_faults.records, &StoredRecord::current);
  if (output.observed.kind != Stream::Kind::kRows || !only_grows || output.spec.updates.has_value()) return;
  std::vector<Differences*> failing{&found.lost, &found.lower, &found.impossible, &found.changed};
  if (output.exactly_once()) failing.insert(failing.end(), {&found.duplicated, &found.unexpected, &found.higher});
  if (ranges::all_of(failing, &Differences::empty) || output.reference.is_traced(input)) return;
  const LogLines lines(reference, input);
  const auto names_input = [&](const Row& row) { return lines.names_input(row.fields); };
  const auto example = ranges::find_if(reference, names_input);
  if (example == reference.end() || ranges::all_of(reference, names_input)) return;
  for (Differences* differences : failing)
    std::erase_if(*differences, [&](const ResultDifference& each) {
      if (lines.names_input(each.fields)) return false;
      found.unrelated.push_back(each);
      return true;
    });
  if (!found.unrelated.empty()) found.selecting_word = selecting_word(reference, lines, *example, input);
}

}  // namespace

void set_aside_unproven_damage(const JudgedOutput& output, const InputIndex& input, OutputComparison& found) {
  if (output.dead_letters) return;
  set_aside_raised(output, found);
  set_aside_unrelated(output, input, found);
}

}  // namespace wavetank::tester
