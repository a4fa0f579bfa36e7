// Tries groupings, first without windows. A wrong one almost always fails at its first series, so it costs little.
#include "tester/outputs/aggregate_proof.h"

#include <algorithm>
#include <cmath>

#include "base/ranges.h"
#include "base/text.h"

namespace wavetank::tester {
namespace {

constexpr size_t kMostWindowColumns = 4;
constexpr size_t kMostNumericKeys = 3;
/// A hopping window is a few of its steps long.
constexpr int kMostHops = 6;
constexpr long double kUsualWindowSeconds[] = {1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 900, 1800, 3600, 86400};

/// The results that have the same copied fields, and the input records that have them too.
struct KeyGroup {
  std::vector<const Row*> rows;
  std::vector<size_t> inputs = {};
};
using KeyGroups = std::vector<KeyGroup>;

/// The window of the value W is the half-open interval from `W * unit + shift` on.
struct WindowShape {
  long double size = 0;
  long double unit = 1;
  long double shift = 0;
};

/// The results of one KeyGroup by their window, and its input by time.
struct WindowedGroup {
  std::map<long double, std::vector<const Row*>> rows;
  std::vector<size_t> inputs = {};
};

class AggregateProver {
 public:
  AggregateProver(const AggregateQuestion& question, InputTable& input) : question_(question), input_(input) {
    for (const Row& row : question.rows)
      if (!row.deletes) rows_.push_back(&row);
    // The current version of a row of a table comes last.
    ranges::stable_sort(rows_, {}, [](const Row* row) { return row->record->current; });
  }

  AggregateProof run() {
    if (rows_.empty()) return {};
    for (const std::string& column : question_.columns)
      if (ranges::all_of(rows_, [&](const Row* row) { return number_at(*row, column).has_value(); }))
        columns_.push_back(column);
    if (columns_.empty()) return {};
    const std::vector<Keys> choices = key_choices();
    std::vector<KeyGroups> groupings;
    for (const Keys& keys : choices)
      if (prove_whole(groupings.emplace_back(groups_by(keys)), keys)) return proof_;
    if (question_.traced && !question_.has_cache) return {};
    for (size_t i = 0; i < choices.size(); ++i)
      for (const std::string& window : window_columns(choices[i]))
        if (prove_windowed(groupings[i], choices[i], window)) return proof_;
    for (const auto& [column, value] : rows_.front()->fields)
      if (!number_in(value.text) && prove_whole(groups_by_word(column), {})) return proof_;
    return {};
  }

 private:
  using Keys = std::map<std::string, std::string>;  // the input column of each column of the results

  const std::string* text_at(const Row& row, const std::string& column) const {
    const auto field = row.fields.find(column);
    return field == row.fields.end() ? nullptr : &field->second.text;
  }

  /// The input column that has all values of a column, and several records with one of them; "" if there is none.
  std::string key_origin(const std::string& column) const {
    for (const auto& [name, values] : input_.index().values()) {
      const auto& known = values;
      const auto records = [&](const Row* row, size_t least) {
        const std::string* const text = text_at(*row, column);
        if (text == nullptr) return false;
        const auto first = known.lower_bound(*text);
        if (first == known.end() || first->first != *text) return false;
        return least == 1 || (std::next(first) != known.end() && std::next(first)->first == *text);
      };
      if (ranges::all_of(rows_, [&](const Row* row) { return records(row, 1); }) &&
          ranges::any_of(rows_, [&](const Row* row) { return records(row, 2); }))
        return name;
    }
    return {};
  }

  /// A copied number may be a key or an aggregate, so it is tried as both.
  std::vector<Keys> key_choices() const {
    Keys texts;
    Keys numbers;
    for (const auto& [column, value] : rows_.front()->fields)
      if (std::string origin = key_origin(column); !origin.empty())
        (column == kKeyField || !time_or_number_in(value.text) ? texts : numbers)[column] = std::move(origin);
    std::vector<Keys> choices{texts};
    for (const auto& number : numbers)
      if (choices.size() <= kMostNumericKeys) choices.emplace_back(texts).insert(number);
    if (numbers.size() > 1) choices.emplace_back(texts).insert(numbers.begin(), numbers.end());
    // Another copied text, such as the latest status, need not be part of the key.
    if (texts.size() > 1 && texts.contains(kKeyField)) choices.push_back({*texts.find(kKeyField)});
    return choices;
  }

  KeyGroups groups_by(const Keys& keys) const {
    std::map<std::vector<std::string_view>, KeyGroup> groups;
    for (const Row* row : rows_) {
      std::vector<std::string_view> key;
      for (const auto& [column, origin] : keys) key.emplace_back(*text_at(*row, column));
      groups[key].rows.push_back(row);
    }
    std::vector<std::vector<const std::string*>> origins;
    for (const auto& [column, origin] : keys) origins.push_back(input_.texts(origin));
    for (size_t record = 0; record < input_.index().size(); ++record) {
      std::vector<std::string_view> key;
      for (const std::vector<const std::string*>& texts : origins)
        if (texts[record] != nullptr) key.emplace_back(*texts[record]);
      if (const auto group = groups.find(key); group != groups.end()) group->second.inputs.push_back(record);
    }
    KeyGroups all;
    for (auto& [key, group] : groups) all.push_back(std::move(group));
    return all;
  }

  KeyGroups groups_by_word(const std::string& column) {
    std::map<std::string, KeyGroup> groups;
    for (const Row* row : rows_) {
      const std::string* const text = text_at(*row, column);
      if (text == nullptr) return {};
      const auto records = input_.words().find(lower_case(*text));
      if (records == input_.words().end()) return {};
      groups.try_emplace(records->first, KeyGroup{{}, records->second}).first->second.rows.push_back(row);
    }
    KeyGroups all;
    for (auto& [word, group] : groups) all.push_back(std::move(group));
    return all;
  }

  bool prove_series(const std::vector<ResultSeries>& series, const Keys& keys, const std::string& window) {
    if (series.empty() || ranges::any_of(series, [](const ResultSeries& each) { return each.inputs.empty(); }))
      return false;
    const bool may_be_copies = !question_.has_cache && ranges::any_of(series, [](const ResultSeries& each) {
      return each.rows.size() > 1 && each.rows[each.rows.size() - 2]->record->current;
    });
    if (may_be_copies && question_.traced) return false;
    for (const std::string& column : columns_) {
      if (column == window || keys.contains(column)) continue;
      const bool copied = question_.copied.contains(column);
      const ColumnRole role = role_in_series(column, copied, series, input_);
      if (role != ColumnRole::kUnknown && !(copied && may_be_copies)) proof_.roles[column] = role;
    }
    proof_.series = series.size();
    return !proof_.roles.empty();
  }

  bool prove_whole(const KeyGroups& groups, const Keys& keys) {
    std::vector<ResultSeries> series;
    for (const KeyGroup& group : groups) series.push_back({group.rows, group.inputs});
    return prove_series(series, keys, {});
  }

  /// Times first, and then the numbers with the fewest different values.
  std::vector<std::string> window_columns(const Keys& keys) const {
    std::vector<std::tuple<bool, size_t, std::string>> ranked;
    for (const auto& [column, value] : rows_.front()->fields) {
      std::set<long double> values;
      const std::string& name = column;
      const auto add = [&](const Row* row) {
        const std::string* const text = text_at(*row, name);
        const std::optional<long double> time = text == nullptr ? std::nullopt : time_or_number_in(*text);
        if (time) values.insert(*time);
        return time.has_value();
      };
      if (keys.contains(column) || !ranges::all_of(rows_, add)) continue;
      // A window that aggregates anything has several input records.
      if (values.size() > 1 && values.size() * 3 <= input_.index().size() * 2)
        ranked.emplace_back(*values.begin() < 1e11L, values.size(), column);
    }
    ranges::stable_sort(ranked);
    std::vector<std::string> columns;
    for (size_t i = 0; i < std::min(ranked.size(), kMostWindowColumns); ++i) columns.push_back(std::get<2>(ranked[i]));
    return columns;
  }

  /// A window is named by its start, its end, its last millisecond, or its number.
  static std::vector<WindowShape> window_shapes(const std::vector<WindowedGroup>& groups) {
    std::set<long double> values;
    for (const WindowedGroup& group : groups)
      for (const auto& [value, rows] : group.rows) values.insert(value);
    long double step = INFINITY;
    for (auto next = std::next(values.begin()); next != values.end(); ++next)
      step = std::min(step, *next - *std::prev(next));
    std::vector<WindowShape> shapes;
    for (int hops = 1; hops <= kMostHops; ++hops)
      for (const long double shift : {0.0L, -step * hops, 1 - step * hops}) shapes.push_back({step * hops, 1, shift});
    for (const long double seconds : kUsualWindowSeconds)
      for (const long double size : {seconds, seconds * 1000})
        if (step == 1) shapes.push_back({size, size, 0});
    return shapes;
  }

  /// Empty if a window has no input.
  static std::vector<ResultSeries> windowed_series(const std::vector<WindowedGroup>& groups,
                                                   const InputTable::Clock& clock, const WindowShape& shape) {
    std::vector<ResultSeries> series;
    const auto time_of = [&](size_t record) { return clock[record]; };
    for (const WindowedGroup& group : groups)
      for (const auto& [value, rows] : group.rows) {
        const long double start = value * shape.unit + shape.shift;
        const auto first = std::ranges::lower_bound(group.inputs, start, {}, time_of);
        const auto end = std::ranges::lower_bound(group.inputs, start + shape.size, {}, time_of);
        if (first == end) return {};
        series.push_back({rows, {first, end}});
      }
    return series;
  }

  bool prove_windowed(const KeyGroups& groups, const Keys& keys, const std::string& window) {
    std::vector<WindowedGroup> windowed(groups.size());
    for (size_t i = 0; i < groups.size(); ++i)
      for (const Row* row : groups[i].rows)
        windowed[i].rows[time_or_number_in(*text_at(*row, window)).value_or(0)].push_back(row);
    const std::vector<WindowShape> shapes = window_shapes(windowed);
    for (const InputTable::Clock& clock : input_.clocks()) {
      for (size_t i = 0; i < groups.size(); ++i) {
        std::vector<size_t>& inputs = windowed[i].inputs = groups[i].inputs;
        std::erase_if(inputs, [&](size_t record) { return std::isnan(clock[record]); });
        ranges::stable_sort(inputs, {}, [&](size_t record) { return clock[record]; });
      }
      for (const WindowShape& shape : shapes)
        if (prove_series(windowed_series(windowed, clock, shape), keys, window)) {
          add_window_bounds(window);
          return true;
        }
    }
    return false;
  }

  /// The window's column, and those that keep one distance from it, as its end does from its start.
  void add_window_bounds(const std::string& window) {
    for (const auto& [column, value] : rows_.front()->fields) {
      std::set<long double> distances;
      for (const Row* row : rows_) {
        const std::string* const text = text_at(*row, column);
        const std::optional<long double> input_time = text == nullptr ? std::nullopt : time_or_number_in(*text);
        distances.insert(input_time ? *input_time - time_or_number_in(*text_at(*row, window)).value_or(0) : INFINITY);
      }
      if (distances.size() == 1 && std::isfinite(*distances.begin()) && !proof_.roles.contains(column))
        proof_.windows.push_back(column);
    }
  }

  const AggregateQuestion& question_;
  InputTable& input_;
  std::vector<const Row*> rows_;
  std::vector<std::string> columns_;  // of the question, those that every row has
  AggregateProof proof_;
};

}  // namespace

AggregateProof prove_aggregates(const AggregateQuestion& question, InputTable& input) {
  return AggregateProver(question, input).run();
}

}  // namespace wavetank::tester
