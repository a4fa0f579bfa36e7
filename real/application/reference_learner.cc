// Guesses what the user has not stated: the role of each column, and whether results are events or updates. The
// self-test then shows what a guess would hide.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "real/application/reference.h"
#include "real/application/reference_doubt.h"

namespace wavetank::real {
namespace {

/// How a number moves from one result of a series to the next.
struct NumberTrend {
  bool rises = false;
  bool falls = false;
  bool rests = false;        ///< it stays while another field changes
  bool counts = true;        ///< each series is 1, 2, 3 and so on
  bool adds_input = true;    ///< each step is a number of the input
  bool steps_by_one = true;  ///< from any first value
  bool restarts = true;      ///< each value is the one before plus 1, or else 0 or 1
  bool whole = true;
  bool negative = false;
  long double largest_step = 0;
};

std::optional<long double> number_at(const Row& row, const std::string& column) {
  const auto field = row.fields.find(column);
  return field == row.fields.end() ? std::nullopt : number_in(field->second.text);
}

long double column_sum(const std::vector<Row>& rows, const std::string& column) {
  long double sum = 0;
  for (const Row& row : rows) sum += number_at(row, column).value_or(0);
  return sum;
}

bool names_total(const std::string& column) { return has_word(column, "count cnt n num total sum"); }

class ReferenceLearner {
 public:
  ReferenceLearner(const ReferenceRuns& runs, const OutputSpec& spec)
      : runs_(runs), spec_(spec), reference_{ResultReader(runs, spec)} {}

  Reference run() {
    read();
    leave_out_serial();
    const auto columns = column_texts(reference_.rows_that_count(first_));
    for (const auto& [column, texts] : columns)
      if (const std::string* const origin = runs_.input.origin_of(texts)) reference_.identifying[column] = *origin;
    traced_ = std::ranges::all_of(
        first_, [&](const Row& row) { return reference_.cause_of(row.fields, runs_.input).has_value(); });
    for (const auto& [column, texts] : columns) classify(column, texts);
    choose_key(columns);
    for (auto& [column, growth] : reference_.computed) growth = growth_of(column);
    choose_mode();
    reference_.expected = reference_.rows_that_count(first_);
    reference_.all = std::move(first_);
    reference_.alike = count_alike(sorted_fields(reference_.expected));
    for (const auto& [column, texts] : columns) {
      if (may_be_serial(column, texts))
        reference_.serials.insert(column);
      else if (may_be_counter(column, texts))
        reference_.counters.insert(column);
    }
    for (auto& [column, growth] : reference_.computed) growth.higher_is_replay &= !reference_.serials.contains(column);
    if (!spec_.updates.has_value()) reference_.grouped_by = find_grouping(reference_, second_, runs_.input);
    reference_.doubt = find_reference_doubt(reference_, reference_.rows_that_count(second_), runs_, spec_);
    return std::move(reference_);
  }

 private:
  using Mode = Reference::Mode;
  using Texts = std::vector<std::string>;

  void read() {
    first_ = reference_.reader.read(runs_.first).rows;
    second_ = reference_.reader.read(runs_.second).rows;
  }

  bool runs_agree(const std::string& without = {}) const {
    return sorted_fields(reference_.rows_that_count(first_), without) ==
           sorted_fields(reference_.rows_that_count(second_), without);
  }

  bool is_stated(const std::string& column) const {
    return is_listed(column, spec_.compare) || is_listed(column, spec_.identity);
  }

  /// Both runs give out the same numbers, but to other rows.
  void leave_out_serial() {
    const std::vector<Row> rows = reference_.rows_that_count(first_);
    if (rows.empty()) return;
    for (const auto& [field, value] : rows.front().fields)
      if (!is_stated(field) && is_serial(field, rows) && !runs_agree() && runs_agree(field)) {
        reference_.reader.leave_out(field, "a generated id");
        return read();
      }
  }

  bool is_only_copy(const std::string& column) const {
    const auto own = reference_.identifying.find(column);
    return own != reference_.identifying.end() && std::ranges::count_if(reference_.identifying, [&](const auto& each) {
                                                    return each.second == own->second;
                                                  }) == 1;
  }

  /// Whether a number counts the results of each key, or of each value of a copied field. That is state.
  bool counts_by_content(const std::string& column) const {
    const auto counts = [](const NumberTrend& trend) { return trend.rises && trend.steps_by_one; };
    return counts(trend_by_key(column)) || std::ranges::any_of(reference_.identifying, [&](const auto& each) {
             std::set<Fields> series;
             const NumberTrend trend = trend_of(column, [&](const Row& row) {
               return *series.insert(row.fields.contains(each.first) ? Fields{*row.fields.find(each.first)} : Fields())
                           .first;
             });
             return counts(trend) && series.size() > 1;
           });
  }

  /// Numbers without gaps that follow the order of writing whatever the results hold.
  bool may_be_counter(const std::string& column, const Texts& texts) const {
    const auto origin = reference_.identifying.find(column);
    if (reference_.mode == Mode::kUpdates || column == kKeyField || is_stated(column) || is_only_copy(column) ||
        (origin == reference_.identifying.end() ? !reference_.computed.contains(column) : origin->second == column))
      return false;
    std::set<long double> numbers;
    for (const std::string& text : texts) numbers.insert(number_in(text).value_or(-1));
    if (*numbers.begin() < 0 || (!traced_ && numbers.size() < texts.size()) ||
        *numbers.rbegin() - *numbers.begin() + 1 != static_cast<long double>(numbers.size()))
      return false;
    const auto advances = [](const NumberTrend& trend) {
      return trend.whole && trend.rises && (!trend.falls || trend.restarts);
    };
    return (advances(trend_of(column, [](const Row&) { return Fields(); })) || advances(trend_by_key(column))) &&
           !counts_by_content(column) && count_alike(sorted_fields(reference_.expected, column)) == 0;
  }

  /// A serial number can also be the same in both runs, and have gaps after a rollback.
  bool may_be_serial(const std::string& column, const Texts& texts) const {
    if (is_stated(column) || !is_serial(column, reference_.expected) || is_only_copy(column)) return false;
    std::set<long double> numbers;
    for (const std::string& text : texts) numbers.insert(number_in(text).value_or(0));
    // Each worker may reserve a block of numbers.
    const bool dense = *numbers.rbegin() - *numbers.begin() < static_cast<long double>(2 * texts.size() + 200);
    // A query may return the rows of a table in any order.
    const bool ascends =
        runs_.first.kind == Stream::Kind::kRows || !trend_of(column, [](const Row&) { return Fields(); }).falls;
    return dense && ascends && count_alike(sorted_fields(reference_.expected, column)) == 0;
  }

  static uint64_t count_alike(const std::vector<Fields>& rows) {
    uint64_t count = 0;
    for (size_t i = 0; i < rows.size(); ++i)
      if ((i > 0 && rows[i] == rows[i - 1]) || (i + 1 < rows.size() && rows[i] == rows[i + 1])) ++count;
    return count;
  }

  void classify(const std::string& column, const Texts& texts) {
    if (column == kKeyField || is_listed(column, spec_.identity)) return;
    if (is_window(column, texts))
      reference_.windows.push_back(column);
    else if (!reference_.identifying.contains(column) &&
             std::ranges::all_of(texts, [](const std::string& text) { return number_in(text).has_value(); }))
      reference_.computed[column] = {};
  }

  /// A cache changes how often a window is written, but not which windows a key has.
  bool is_window(const std::string& column, const Texts& texts) const {
    const auto has_time = [](const std::string& text) {
      return std::ranges::any_of(tokens_in(text), [](const TextToken& token) {
        return token.kind != TextToken::Kind::kWord && token.ms % 100 == 0;
      });
    };
    const bool named = names_window(column);
    if (reference_.reader.omits(column) ||
        (!named && (traced_ || names_total(column) || has_word(column, "last latest max updated") ||
                    !std::ranges::all_of(texts, has_time))))
      return false;
    const auto pairs = [&](const std::vector<Row>& rows) {
      std::map<std::string, std::set<std::string>> by_key;
      for (const Row& row : rows)
        for (const auto& [path, value] : row.fields)
          if (column_of(path) == column && (named || path == column))
            by_key[row.fields.contains(kKeyField) ? row.fields.at(kKeyField).text : ""].insert(value.text);
      return by_key;
    };
    const auto own = pairs(first_);
    return !own.empty() && own == pairs(second_) &&
           (named || std::ranges::any_of(own, [](const auto& entry) { return entry.second.size() > 1; }));
  }

  /// A key that is a generated id relates no result to another.
  bool has_kafka_keys() const {
    std::map<std::string, std::optional<std::string>> unmasked;
    const auto keyed = [](const Row& row) { return row.fields.contains(kKeyField); };
    return !first_.empty() && !reference_.reader.omits(kKeyField) && std::ranges::all_of(second_, keyed) &&
           std::ranges::all_of(first_, [&](const Row& row) {
             return keyed(row) && unmasked.try_emplace(row.fields.at(kKeyField).text, row.record->key).first->second ==
                                      row.record->key;
           });
  }

  void choose_key(const std::map<std::string, Texts>& columns) {
    reference_.key = spec_.identity;
    if (!spec_.identity.empty()) return;
    if (has_kafka_keys()) {
      reference_.key = {kKeyField};
      if (spec_.updates != true)
        reference_.key.insert(reference_.key.end(), reference_.windows.begin(), reference_.windows.end());
    } else if (spec_.updates == true) {
      for (const auto& [column, texts] : columns)
        if (!reference_.computed.contains(column)) reference_.key.push_back(column);
    }
  }

  template <class Series>
  NumberTrend trend_of(const std::string& column, const Series& series_of) const {
    NumberTrend trend;
    for (const std::vector<Row>* rows : {&first_, &second_}) {
      std::map<std::pair<int32_t, Fields>, const Row*> latest;
      for (const Row& row : *rows) {
        const std::optional<long double> number = number_at(row, column);
        if (!number) continue;
        const Row* const before = std::exchange(latest[{row.record->partition, series_of(row)}], &row);
        const long double step = *number - (before == nullptr ? 0 : number_at(*before, column).value_or(0));
        trend.counts &= step == 1;
        trend.adds_input = trend.adds_input && runs_.input.mentions(fmt::format("{:.12g}", static_cast<double>(step)));
        trend.largest_step = std::max(trend.largest_step, step);
        trend.whole &= *number == std::floor(*number);
        trend.negative |= *number < 0;
        if (before == nullptr) continue;
        trend.steps_by_one &= step == 1;
        trend.restarts &= step == 1 || (step < -1 && *number <= 1);
        trend.rises |= step > 0;
        trend.falls |= step < 0;
        trend.rests |= step == 0 && before->fields != row.fields;
      }
    }
    return trend;
  }

  NumberTrend trend_by_key(const std::string& column) const {
    return trend_of(column, [&](const Row& row) {
      return reference_.key.empty() ? reference_.identity_of(row.fields) : reference_.key_of(row.fields);
    });
  }

  /// Whether the last values of all keys add up to the number of input records, or to the sum of one of their fields.
  bool ends_at_input_total(const std::string& column) const {
    long double sum = 0;
    for (const auto& [key, row] : reference_.last_of_keys(first_)) sum += number_at(*row, column).value_or(0);
    return runs_.input.has_total(sum);
  }

  /// Without two values of one key to compare, an aggregate of positive numbers is taken for a count or a sum.
  Growth growth_of(const std::string& column) const {
    const NumberTrend trend = trend_by_key(column);
    const bool in_list = std::ranges::none_of(first_, [&](const Row& row) { return row.fields.contains(column); });
    if (in_list || has_word(column, "min minimum avg average mean median ratio rate")) return {};
    if (trend.rises && !trend.falls)
      return {true, !has_word(column, "max maximum") &&
                        (!traced_ || trend.counts || trend.adds_input || ends_at_input_total(column))};
    if (!traced_) {
      const bool adds_up =
          !trend.falls && !trend.negative && (!runs_.input.has_negative_numbers() || has_word(column, "count cnt"));
      return {adds_up && trend.whole, adds_up && !has_word(column, "max maximum")};
    }
    // Each result has the id of its input, and may have a running total of all records, or of those with one field.
    const auto rises_by = [&](const std::string& field) {
      const NumberTrend own = trend_of(column, [&](const Row& row) {
        return row.fields.contains(field) ? Fields{*row.fields.find(field)} : Fields();
      });
      return own.rises && !own.falls;
    };
    return {rises_by("") ||
                std::ranges::any_of(reference_.identifying, [&](const auto& each) { return rises_by(each.first); }),
            false};
  }

  /// Whether the input has every key, and a number is neither a count of that key's records nor a sum of their values.
  bool input_rules_out_total(const std::string& column) const {
    std::map<std::string, std::set<size_t>> known;
    const auto records_with = [&](const std::string& text) -> const std::set<size_t>& {
      if (!known.contains(text)) known[text] = runs_.input.records_with("", text);
      return known.at(text);
    };
    std::map<Fields, long double> latest;
    bool count = true;
    bool sum = true;
    for (const Row& row : first_) {
      const std::optional<long double> number = number_at(row, column);
      if (!number || !row.fields.contains(kKeyField)) continue;
      const std::set<size_t>& own = records_with(row.fields.at(kKeyField).text);
      if (own.empty()) return false;
      const auto step = static_cast<double>(*number - std::exchange(latest[reference_.key_of(row.fields)], *number));
      count &= *number <= static_cast<long double>(own.size());
      sum = sum && std::ranges::any_of(records_with(fmt::format("{:.12g}", step)),
                                       [&](size_t index) { return own.contains(index); });
    }
    return !count && !sum;
  }

  /// A number can also rise because it is a window's index or a meter's reading. `cached`: the runs had other updates.
  std::string find_running_total(bool cached) const {
    for (const auto& [column, growth] : reference_.computed)
      if (!cached && runs_.input.has_total(column_sum(first_, column))) return {};
    for (const auto& [column, growth] : reference_.computed)
      if (ends_at_input_total(column)) return column;
    for (const auto& [column, growth] : reference_.computed)
      if (!cached && reference_.computed.size() > 1 && !names_total(column) && trend_by_key(column).rises) return {};
    for (const auto& [column, growth] : reference_.computed) {
      const NumberTrend trend = trend_by_key(column);
      // A cache may also have skipped the same updates of a count in both runs.
      const bool cached_count = (column == kValueField || has_word(column, "count cnt")) && trend.whole &&
                                first_.size() != runs_.input.size() &&
                                trend.largest_step <= static_cast<long double>(runs_.input.size());
      const bool accumulates =
          cached || trend.counts || ((cached_count || trend.adds_input) && !input_rules_out_total(column));
      if (growth.higher_is_replay && trend.rises && !trend.falls && !trend.rests && accumulates &&
          (reference_.computed.size() == 1 || names_total(column)))
        return column;
    }
    return {};
  }

  void choose_mode() {
    if (spec_.updates == false) reference_.key.clear();
    if (spec_.updates == true) reference_.mode = Mode::kUpdates;
    if (spec_.updates.has_value() || reference_.key.empty() || runs_.first.kind == Stream::Kind::kRows) return;
    const bool agree = runs_agree();
    const size_t keys = reference_.last_of_keys(first_).size();
    if (agree && keys == first_.size()) {
      reference_.mode = Mode::kOneForEach;
      return;
    }
    std::set<Fields> identities;
    for (const Row& row : first_) identities.insert(reference_.identity_of(row.fields));
    const bool only_numbers_change = identities.size() == keys && !reference_.computed.empty();
    reference_.only_grows = only_numbers_change && std::ranges::none_of(reference_.computed, [&](const auto& entry) {
                              return trend_by_key(entry.first).falls;
                            });
    reference_.mode = Mode::kUpdates;
    reference_.running_total = find_running_total(!agree);
    const bool updates = agree ? reference_.only_grows && !reference_.running_total.empty()
                               : (only_numbers_change || first_.size() != second_.size()) && runs_agree();
    if (!updates) reference_.mode = Mode::kEvents;
  }

  const ReferenceRuns& runs_;
  const OutputSpec& spec_;
  Reference reference_;
  std::vector<Row> first_;
  std::vector<Row> second_;
  bool traced_ = false;  // each result names its input record
};

}  // namespace

Reference learn_reference(const ReferenceRuns& runs, const OutputSpec& spec) {
  return ReferenceLearner(runs, spec).run();
}

}  // namespace wavetank::real
