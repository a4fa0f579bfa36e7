// Only the columns that both versions have decide which results belong together. Equal results are paired first, and
// then those of one input, of one identity and of one key, so that a changed value is not one result gone and one new.
#include "tester/outputs/version_changes.h"

#include <fmt/format.h>

#include <array>
#include <deque>
#include <map>
#include <optional>

#include "base/ranges.h"
#include "tester/outputs/deviation.h"

namespace wavetank::tester {
namespace {

constexpr size_t kLongestExampleValue = 40;

std::set<std::string> columns_in(const Reference& reference) {
  std::set<std::string> columns;
  for (const Row& row : reference.all)
    for (const auto& [path, value] : row.fields) columns.insert(column_of(path));
  return columns;
}

/// A text is quoted, so that a change of its type shows.
std::string example_value(const Fields& fields, const std::string& path) {
  const auto field = fields.find(path);
  if (field == fields.end()) return "nothing";
  return fmt::format("{0}{1}{0}", field->second.type == FieldValue::Type::kText ? "\"" : "",
                     value_text(field->second, kLongestExampleValue));
}

class ChangeFinder {
 public:
  ChangeFinder(const Reference& previous, const Reference& current, const InputIndex& input)
      : references_{&previous, &current}, input_(input) {}

  OutputChanges run() {
    classify_columns();
    for (const size_t side : {kBefore, kAfter}) rows_[side] = counting_rows(side);
    changes_.results = rows_[kBefore].size();
    const auto with_cause = [&](size_t side, const Row& row, Fields key) {
      const std::optional<size_t> cause = references_[side]->contract.cause_of(row.fields, input_);
      if (cause) key[""] = {std::to_string(*cause)};
      return cause ? std::optional(std::move(key)) : std::nullopt;
    };
    pair_by([&](size_t side, const Row& row) { return with_cause(side, row, shared_fields(row.fields)); });
    // Results that name different inputs do not belong together, even if they agree in all that the versions share.
    const bool traced = references_[kBefore]->is_traced(input_) && references_[kAfter]->is_traced(input_);
    if (!traced) pair_by([&](size_t, const Row& row) { return std::optional(shared_fields(row.fields)); });
    pair_by([&](size_t side, const Row& row) { return with_cause(side, row, identity_of(row)); });
    pair_by([&](size_t side, const Row& row) { return with_cause(side, row, {}); });
    if (!traced) pair_by([&](size_t, const Row& row) { return std::optional(identity_of(row)); });
    if (const OutputContract& contract = references_[kAfter]->contract; contract.mode != OutputContract::Mode::kEvents)
      pair_by([&](size_t, const Row& row) { return std::optional(contract.key_of(row.fields)); });
    for (const Row& row : rows_[kBefore]) changes_.gone.push_back(row.fields);
    for (const Row& row : rows_[kAfter]) changes_.fresh.push_back(row.fields);
    for (auto& [name, field] : fields_) changes_.fields.push_back(std::move(field));
    return std::move(changes_);
  }

 private:
  using Match = records::NumberComparison::Match;

  static constexpr size_t kBefore = 0;
  static constexpr size_t kAfter = 1;

  void classify_columns() {
    const std::array columns{columns_in(*references_[kBefore]), columns_in(*references_[kAfter])};
    for (const size_t side : {kBefore, kAfter})
      for (const std::string& column : columns[side]) {
        const ResultReader& own = references_[side]->reader;
        const ResultReader& other = references_[1 - side]->reader;
        if (!columns[1 - side].contains(column) && !other.omits(column))
          exclusive_[column] = side == kBefore ? ChangedField::Kind::kRemoved : ChangedField::Kind::kAdded;
        else if (own.omits(column) != other.omits(column) ||
                 own.masks().contains(column) != other.masks().contains(column))
          changes_.varying.insert(column);
      }
  }

  /// If only one version shows that its results are updates, the other's are too.
  std::vector<Row> counting_rows(size_t side) const {
    const OutputContract& own = references_[side]->contract;
    const OutputContract& other = references_[1 - side]->contract;
    const auto has_updates = [](const OutputContract& contract) {
      return contract.mode == OutputContract::Mode::kUpdates;
    };
    const std::vector<Row>& all = references_[side]->all;
    const auto has_key = [&](const Row& row) { return other.key_of(row.fields).size() >= other.key.size(); };
    return (!has_updates(own) && has_updates(other) && ranges::all_of(all, has_key) ? other : own).rows_that_count(all);
  }

  Fields shared_fields(Fields fields) const {
    std::erase_if(fields, [&](const auto& field) {
      const std::string column = column_of(field.first);
      return exclusive_.contains(column) || changes_.varying.contains(column);
    });
    return fields;
  }

  Fields identity_of(const Row& row) const {
    return references_[kAfter]->contract.identity_of(
        references_[kBefore]->contract.identity_of(shared_fields(row.fields)));
  }

  template <class Key>
  void pair_by(const Key& key_of) {
    std::map<Fields, std::deque<Row*>> waiting;
    for (Row& row : rows_[kBefore])
      if (std::optional<Fields> key = key_of(kBefore, row)) waiting[std::move(*key)].push_back(&row);
    for (Row& row : rows_[kAfter]) {
      const std::optional<Fields> key = key_of(kAfter, row);
      const auto partners = key ? waiting.find(*key) : waiting.end();
      if (partners == waiting.end() || partners->second.empty()) continue;
      note_pair(partners->second.front()->fields, row.fields);
      partners->second.front()->record = row.record = nullptr;
      partners->second.pop_front();
    }
    for (std::vector<Row>& rows : rows_) std::erase_if(rows, [](const Row& row) { return row.record == nullptr; });
  }

  Match match_of(const std::string& path, const Fields& before, const Fields& after) const {
    const auto was = before.find(path);
    const auto is = after.find(path);
    if (was == before.end() || is == after.end()) return Match::kDifferent;
    if (was->second == is->second) return Match::kEqual;
    const bool is_computed = references_[kAfter]->contract.computed.contains(column_of(path));
    return is_computed ? compare_as_numbers(is->second, was->second).match : Match::kDifferent;
  }

  /// Why a difference in this column may be none; "" if it is one.
  std::string doubt_about(const std::string& column, Match match) const {
    if (match == Match::kUnknown) return "That may be the rounding of a floating-point number";
    const auto may_number = [&](const Reference* each) {
      return each->contract.serials.contains(column) || each->contract.counters.contains(column);
    };
    if (exclusive_.contains(column) || ranges::none_of(references_, may_number)) return {};
    return fmt::format("If it is a serial number or a counter, set `ignore: [{0}]`, and otherwise `compare: [{0}]`",
                       column);
  }

  void note_pair(const Fields& before, const Fields& after) {
    Fields all = before;
    all.insert(after.begin(), after.end());
    std::set<std::string> counted;
    for (const auto& [path, value] : all) {
      const std::string column = column_of(path);
      const Match match = match_of(path, before, after);
      if (changes_.varying.contains(column) || (match != Match::kDifferent && match != Match::kUnknown)) continue;
      const ChangedField::Kind kind =
          exclusive_.contains(column) ? exclusive_.at(column) : ChangedField::Kind::kAltered;
      ChangedField& field = fields_.try_emplace({kind, column}, ChangedField{kind, column}).first->second;
      const std::string doubt = doubt_about(column, match);
      const bool is_first = field.results == 0;
      field.results += counted.insert(column).second ? 1 : 0;
      if (!is_first && (field.doubt.empty() || !doubt.empty())) continue;
      field.doubt = doubt;
      Fields name = references_[kBefore]->contract.identity_of(before);
      std::erase_if(name, [&, &own = path](const auto& each) {
        return each.first == own || references_[kBefore]->reader.omits(column_of(each.first));
      });
      field.example = fmt::format("{} -> {}{}{}", example_value(before, path), example_value(after, path),
                                  name.empty() ? "" : " in ", fields_text(name));
    }
  }

  std::array<const Reference*, 2> references_;
  const InputIndex& input_;
  std::map<std::string, ChangedField::Kind> exclusive_;  // the columns of only one version
  std::array<std::vector<Row>, 2> rows_;                 // that have no partner yet
  std::map<std::pair<ChangedField::Kind, std::string>, ChangedField> fields_;
  OutputChanges changes_;
};

}  // namespace

bool OutputChanges::only_adds_fields() const {
  return gone.empty() && fresh.empty() &&
         ranges::count(fields, ChangedField::Kind::kAdded, &ChangedField::kind) == std::ssize(fields);
}

OutputChanges changes_between(const Reference& previous, const Reference& current, const InputIndex& input) {
  return ChangeFinder(previous, current, input).run();
}

const PreviousOutput* previous_output(const Record& record, const std::string& name) {
  const std::vector<PreviousOutput>& all = record.header.previous_outputs;
  const auto found = ranges::find(all, name, &PreviousOutput::name);
  return found == all.end() ? nullptr : &*found;
}

Reference previous_reference(const Record& record, OutputSpec stated, const InputIndex& input) {
  static const Stream kNoResults;
  std::array streams{&kNoResults, &kNoResults};
  for (const Stream& stream : record.previous)
    if (stream.name == stated.name && (stream.reference == 1 || stream.reference == 2))
      streams.at(stream.reference - 1) = &stream;
  if (const PreviousOutput* const own = previous_output(record, stated.name)) {
    stated.ignore.insert(stated.ignore.end(), own->ignore.begin(), own->ignore.end());
    if (!own->identity.empty()) stated.identity = own->identity;
  }
  Reference previous = learn_reference({*streams[0], *streams[1], input, record.header}, stated);
  // No other run of the test would report this doubt.
  if (previous.doubt.empty()) previous.doubt = previous.varying_doubt;
  return previous;
}

}  // namespace wavetank::tester
