// A mask remembers the tokens to keep, not their positions. If damage changes a kept token, the mask replaces it, and
// the result still differs from its reference.
#include "tester/outputs/column_mask.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>

#include "base/ranges.h"

namespace wavetank::tester {
namespace {

/// The fault-free runs go side by side, so a clock with whole seconds writes some equal times in both. Such a time
/// counts as a reading of the clock if it is within this distance of a time that differs between the runs.
constexpr int64_t kOverlapMillis = 120'000;
/// A shorter number may be a sum.
constexpr size_t kShortestNumericId = 16;
constexpr const char* kDecimalDigits = "0123456789";

bool has_only_digits(std::string_view text) { return text.find_first_not_of(kDecimalDigits) == std::string_view::npos; }

/// The length of a suffix such as "-17" if that is all of `rest`; otherwise 0.
size_t counter_length(std::string_view rest) {
  return rest.size() > 1 && rest.find_first_of("-_:") == 0 && has_only_digits(rest.substr(1)) ? rest.size() : 0;
}

std::vector<std::string_view> punctuated_runs(std::string_view text) {
  constexpr std::string_view kAlphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_+/";
  std::vector<std::string_view> runs;
  for (size_t at = text.find_first_of(kAlphabet); at != std::string_view::npos;
       at = text.find_first_of(kAlphabet, at + runs.back().size()))
    runs.push_back(text.substr(at, text.find_first_not_of(kAlphabet, at) - at));
  return runs;
}

std::string characters_at(const std::set<std::string_view>& texts, size_t position) {
  std::string characters;
  for (const std::string_view text : texts) characters += text[position];
  ranges::stable_sort(characters);
  return characters;
}

}  // namespace

ColumnMask::ColumnMask(const ColumnValues& values, const InputIndex& input, const RecordHeader& header)
    : began_ms_(header.began_unix_ms) {
  // The same node may do all the work in both runs, and another after a fault.
  const auto names_node = [&](const std::string& text) {
    return ranges::any_of(header.nodes,
                          [&](const RecordedNode& node) { return text.find(node.name) != std::string::npos; }) &&
           !input.mentions(text);
  };
  if (ranges::all_of(values.first, names_node) && ranges::all_of(values.second, names_node))
    for (const RecordedNode& node : header.nodes) nodes_.push_back(node.name);
  learn_times(tokens_of(values, true), input);
  if (values.first != values.second) learn_ids(values, input);
  if (values.first != values.second) learn_punctuated_id(values, input);
  partial_ = ranges::any_of(values.first, [&](const std::string& text) {
    const std::string masked = apply(text);
    const std::string rest =
        masked.starts_with(kMaskedText) ? masked.substr(std::string_view(kMaskedText).size()) : masked;
    return !rest.empty() && rest != "Z" && rest != "+00:00";
  });
}

bool ColumnMask::is_time(const TextToken& token) const {
  return token.kind == TextToken::Kind::kEpoch ? std::abs(token.ms - began_ms_) < kMillisPerDay
                                               : token.kind != TextToken::Kind::kWord;
}

/// An id without leading zeros is sometimes shorter, and a hexadecimal one sometimes has no letter.
bool ColumnMask::is_id(const TextToken& token) const {
  constexpr size_t kSlack = 4;
  const size_t size = token.text.size();
  const size_t slack =
      has_only_digits(token.text) && shortest_id_ == longest_id_ && shortest_id_ < kShortestNumericId ? 0 : kSlack;
  return shortest_id_ > 0 && token.text.find_first_of(".:") == std::string_view::npos &&
         token.kind != TextToken::Kind::kDate && size + slack >= shortest_id_ && size <= longest_id_ + slack;
}

ColumnMask::Tokens ColumnMask::tokens_of(const ColumnValues& values, bool times) const {
  const auto collect = [&](const std::set<std::string>& texts) {
    std::map<std::string_view, TextToken> found;
    for (const std::string& text : texts)
      for (const TextToken& token : tokens_in(text))
        if (is_time(token) == times) found.emplace(token.text, token);
    return found;
  };
  std::map<std::string_view, TextToken> second = collect(values.second);
  Tokens tokens;
  for (const auto& [text, token] : collect(values.first))
    (second.erase(text) > 0 ? tokens.shared : tokens.fresh).push_back(token);
  for (const auto& [text, token] : second) tokens.fresh.push_back(token);
  return tokens;
}

void ColumnMask::learn_times(const Tokens& times, const InputIndex& input) {
  // A date without a time of day, in another zone, can be this far from the run.
  constexpr int64_t kNear = 2 * kMillisPerDay;
  const auto copied = [&](const TextToken& time) { return input.mentions(time.text); };
  const bool all_copied = ranges::all_of(times.fresh, copied);
  std::set<int64_t> of_clock;
  for (const TextToken& time : times.fresh)
    if (!all_copied && (times.shared.empty() || time.kind == TextToken::Kind::kClock || time.ms > began_ms_ - kNear))
      of_clock.insert(time.ms);
    else
      kept_.emplace(time.text);
  times_ = !of_clock.empty();
  // If the input has recent times, equal times in both runs may be derived from them, as a due date is. They can be
  // readings of the clock only if they are later than the input's, and not after the run. Three or more must also be
  // from the last 15 minutes, which is a rough length of a search and not a measured bound.
  constexpr int64_t kUsualSearchMillis = 900'000;
  const std::optional<int64_t> newest = input.newest_recent_time();
  const auto follows_input = [&](const TextToken& time) {
    return time.ms > newest && time.ms <= began_ms_ + kOverlapMillis &&
           (times.shared.size() <= 2 || time.ms > began_ms_ - kUsualSearchMillis);
  };
  const bool may_be_clock = !newest || ranges::all_of(times.shared, follows_input);
  for (const TextToken& time : times.shared) {
    const auto neighbour = of_clock.lower_bound(time.ms - kOverlapMillis);
    const bool among_others = neighbour != of_clock.end() && *neighbour <= time.ms + kOverlapMillis;
    // Today's date or the current minute is equal in both runs, and differs in a later one. A compact time in the first
    // hour of a day is more likely a date and a counter.
    const bool current = std::abs(time.ms - began_ms_) < kNear && may_be_clock &&
                         (time.kind != TextToken::Kind::kCompact || time.ms % kMillisPerDay >= 3'600'000);
    if ((among_others || (current && !newest)) && !copied(time)) {
      times_ = true;
      continue;
    }
    kept_.emplace(time.text);
    may_follow_clock_ |= current && !copied(time);
  }
}

void ColumnMask::learn_ids(const ColumnValues& values, const InputIndex& input) {
  // So many different words without digits are no states, such as "approved" and "declined".
  constexpr size_t kManyWords = 8;
  const Tokens words = tokens_of(values, false);
  for (const TextToken& word : words.shared) kept_.emplace(word.text);
  std::vector<size_t> sizes;
  bool opaque = false;
  for (const TextToken& word : words.fresh) {
    if (input.mentions(word.text)) {
      kept_.emplace(word.text);
    } else if (word.text.find('.') == std::string_view::npos &&
               (word.text.size() >= kShortestNumericId || !has_only_digits(word.text))) {
      sizes.push_back(word.text.size());
      opaque |= word.text.find_first_of(kDecimalDigits) != std::string_view::npos;
    }
  }
  if (sizes.size() < (opaque ? 2 : kManyWords)) return;
  shortest_id_ = std::ranges::min(sizes);
  longest_id_ = std::ranges::max(sizes);
  // The number of the input record after a process's id is no counter.
  numbered_ids_ = sizes.size() <= values.first.size() && ranges::any_of(values.first, [](const std::string& text) {
                    return text.size() > 2 && counter_length(std::string_view(text).substr(text.size() - 2)) > 0 &&
                           text.back() <= '1';
                  });
}

void ColumnMask::learn_punctuated_id(const ColumnValues& values, const InputIndex& input) {
  std::array<std::set<std::string>, 2> masked;
  std::array<std::set<std::string_view>, 2> runs;
  for (size_t i = 0; i < 2; ++i)
    for (const std::string& text : i == 0 ? values.first : values.second) {
      masked[i].insert(apply(text));
      for (const std::string_view run : punctuated_runs(text)) runs[i].insert(run);
    }
  if (masked[0] == masked[1]) return;
  for (const std::string_view run : std::set(runs[0]))
    if (runs[1].erase(run) > 0) runs[0].erase(run);
  if (runs[0].size() != values.first.size() || runs[1].size() != values.second.size() || runs[0].empty() ||
      runs[1].empty())
    return;
  const size_t size = runs[0].begin()->size();
  const auto fits = [&](std::string_view run) { return run.size() == size && !input.mentions(run); };
  if (size < 8 || !ranges::all_of(runs[0], fits) || !ranges::all_of(runs[1], fits)) return;
  // The id lies between the separators around the positions that differ. Each of its parts must have letters.
  PunctuatedId id{size, size, 0};
  std::string differing;
  for (size_t at = 0, begin = 0; at <= size; ++at) {
    const std::string first = at < size ? characters_at(runs[0], at) : "";
    if (at < size && first != characters_at(runs[1], at)) {
      differing += first;
    } else if (first.find_first_not_of("-_+/") == std::string::npos) {
      if (!differing.empty() && has_only_digits(differing)) return;
      if (!differing.empty()) id = {size, std::min(id.begin, begin), at};
      differing.clear();
      begin = at + 1;
    }
  }
  if (id.begin >= id.end ||
      (values.first.size() == 1 && runs[0].begin()->find_first_of(kDecimalDigits) == std::string_view::npos))
    return;
  punctuated_ = id;
  shortest_id_ = 0;
  for (const std::string& text : values.first)
    for (const std::string_view run : punctuated_runs(text))
      if (!runs[0].contains(run)) kept_.emplace(run);
}

/// A process id that is joined to the name belongs to it: "4711@worker-1", "worker-1:4711".
void ColumnMask::mask_nodes(std::string& text) const {
  for (const std::string& node : nodes_)
    for (size_t at = text.find(node); at != std::string::npos && !node.empty();
         at = text.find(node, at + std::string_view(kMaskedText).size())) {
      size_t end = std::min(text.find_first_not_of(kDecimalDigits, at + node.size()), text.size());
      if (at == 0) end += counter_length(std::string_view(text).substr(end));
      if (at > 1 && text[at - 1] == '@' && has_only_digits(text.substr(0, at - 1))) at = 0;
      text.replace(at, end - at, kMaskedText);
    }
}

std::string ColumnMask::apply(const std::string& text) const {
  // An id without leading zeros can be too short for a token.
  if (!partial_ && shortest_id_ < longest_id_ && shortest_id_ > 0 && text.size() > 1 && !kept_.contains(text) &&
      text.find_first_not_of("0123456789abcdef") == std::string::npos)
    return kMaskedText;
  std::map<size_t, size_t> spans;  // their lengths, by position
  const auto position = [&](std::string_view part) { return static_cast<size_t>(part.data() - text.data()); };
  if (punctuated_.run > 0)
    for (const std::string_view run : punctuated_runs(text))
      if (run.size() == punctuated_.run && !kept_.contains(run))
        spans[position(run) + punctuated_.begin] = punctuated_.end - punctuated_.begin;
  for (const TextToken& token : tokens_in(text)) {
    if (kept_.contains(token.text) || !((times_ && is_time(token)) || is_id(token))) continue;
    // A random 64-bit number has either sign.
    const size_t sign = text.front() == '-' && token.text.size() + 1 == text.size() ? 1 : 0;
    const size_t counter =
        numbered_ids_ ? counter_length(std::string_view(text).substr(position(token.text) + token.text.size())) : 0;
    spans.try_emplace(position(token.text) - sign, sign + token.text.size() + counter);
  }
  std::string masked;
  size_t done = 0;
  for (const auto& [at, size] : spans) {
    if (at >= done) masked.append(text, done, at - done).append(kMaskedText);
    done = std::max(done, at + size);
  }
  mask_nodes(masked.append(text, done));
  return masked;
}

std::string ColumnMask::reason() const {
  std::vector<std::string_view> parts;
  if (times_) parts.emplace_back("a timestamp");
  if (shortest_id_ > 0 || punctuated_.run > 0) parts.emplace_back("a generated id");
  if (!nodes_.empty()) parts.emplace_back("the name of a node");
  return fmt::to_string(fmt::join(parts, " and "));
}

}  // namespace wavetank::tester
