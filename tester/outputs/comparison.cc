// Equal rows cancel out. What remains is paired by identity, then by key or input record, so that a wrong value is not
// reported as one loss and one unexpected result.
#include "tester/outputs/comparison.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "base/check.h"
#include "base/ranges.h"
#include "tester/outputs/deviation.h"
#include "tester/outputs/reference.h"

namespace wavetank::tester {
namespace {

/// Removes the pairs of rows that have the same key, and calls `paired` with each. A row without a key stays. With
/// `latest`, the first of too many excess rows stay, because a replay adds early values to a running sum.
template <class Key, class Paired>
void pair_rows(std::vector<Row>& missing, std::vector<Row>& excess, Key key_of, Paired paired, bool latest = true) {
  std::map<typename std::invoke_result_t<Key, const Row&>::value_type, std::array<std::vector<Row*>, 2>> groups;
  for (size_t side = 0; side < 2; ++side)
    for (Row& row : side == 0 ? missing : excess)
      if (auto key = key_of(row)) groups[std::move(*key)][side].push_back(&row);
  for (const auto& [key, sides] : groups) {
    const size_t pairs = std::min(sides[0].size(), sides[1].size());
    for (size_t i = 0; i < pairs; ++i) {
      Row& found = *sides[1][i + (latest ? sides[1].size() - pairs : 0)];
      paired(*sides[0][i], found);
      sides[0][i]->record = found.record = nullptr;
    }
  }
  const auto is_paired = [](const Row& row) { return row.record == nullptr; };
  const size_t paired_missing = std::erase_if(missing, is_paired);
  const size_t paired_excess = std::erase_if(excess, is_paired);
  CHECK(paired_missing == paired_excess, "each row is in at most one pair");
}

void cancel_equal_rows(std::vector<Row>& missing, std::vector<Row>& excess) {
  pair_rows(
      missing, excess, [](const Row& row) { return std::optional(row.fields); }, [](const Row&, const Row&) {}, false);
}

/// A text is quoted if the other value is of another type.
std::string shown_value(const FieldValue* value, const FieldValue* other) {
  if (value == nullptr) return "nothing";
  const bool quoted = value->type == FieldValue::Type::kText && other != nullptr && other->type != value->type;
  return fmt::format("{0}{1}{0}", quoted ? "\"" : "", value_text(*value, 60));
}

std::string position_of(const StoredRecord& record) {
  if (record.timestamp_ms < 0) return fmt::format("result {} of the output", record.offset + 1);  // it is not Kafka's
  return fmt::format("partition {}, offset {}", record.partition, record.offset);
}

/// `fields` are those of an expected result. Without a shown value, only its position identifies it.
std::string expected_text(const Fields& fields, const Row& row) {
  if (row.record == nullptr || ranges::any_of(fields, [](const auto& field) { return field.second.shown; }))
    return fields_text(fields);
  return fmt::format("{} without faults {}", position_of(*row.record), fields_text(fields));
}

class Comparer {
 public:
  Comparer(const OutputContract& contract, const ComparedRuns& runs, const InputIndex& input)
      : contract_(contract),
        runs_(runs),
        input_(input),
        expected_(contract.rows_that_count(runs.without_faults)),
        excess_(contract.rows_that_count(runs.observed.rows)) {}

  OutputComparison run() {
    result_.expected = expected_.size();
    leave_out_numbering();
    missing_ = expected_;
    cancel_equal_rows(missing_, excess_);
    if (!contract_.key.empty()) {
      last_wanted_ = contract_.last_of_keys(runs_.without_faults);
      last_found_ = contract_.last_of_keys(runs_.observed.rows);
    }
    take_copies();
    const bool events = contract_.mode == OutputContract::Mode::kEvents;
    if (events && contract_.only_grows) {
      take_earlier_updates(missing_, "missing");
      take_earlier_updates(excess_, "additional");
    }
    const auto differ = [&](const Row& wanted, const Row& found) { add_difference(wanted, found); };
    for (const std::string& column : missing_.empty() ? std::vector<std::string>() : possible_keys())
      pair_rows(
          missing_, excess_, [&](const Row& row) { return std::optional(identity_with(column, row)); }, differ);
    pair_rows(
        missing_, excess_, [&](const Row& row) { return std::optional(contract_.identity_of(row.fields)); }, differ);
    if (!events)
      pair_rows(
          missing_, excess_, [&](const Row& row) { return std::optional(contract_.key_of(row.fields)); }, differ);
    pair_rows(
        missing_, excess_, [&](const Row& row) { return contract_.cause_of(row.fields, input_); }, differ);
    if (events) {
      take_earlier_updates(missing_, "missing");
      add_stale_copies();
    }
    if (contract_.mode == OutputContract::Mode::kUpdates) take_undeleted();
    if (contract_.mode == OutputContract::Mode::kOneForEach) add_earlier_results();
    add_missing();
    add_excess();
    add_regrouped();
    add_outweighed();
    result_.copies = copies_.size();
    CHECK(result_.lost_inputs.size() <= result_.lost.size(), "each lost result names at most one input record");
    return std::move(result_);
  }

 private:
  static std::vector<Row> without_fields(std::vector<Row> rows, const std::set<std::string>& fields) {
    for (Row& row : rows)
      for (const std::string& field : fields) row.fields.erase(field);
    return rows;
  }

  Fields identity_with(const std::string& column, const Row& row) const {
    Fields identity = contract_.identity_of(row.fields);
    if (const auto field = row.fields.find(column); field != row.fields.end()) identity.insert(*field);
    return identity;
  }

  /// Where the other fields do not tell the results apart: the numbers without a role that do, as a histogram's bucket.
  std::vector<std::string> possible_keys() const {
    const auto tells_apart = [&](const std::string& column) {
      std::set<Fields> identities;
      return ranges::all_of(expected_,
                            [&](const Row& row) { return identities.insert(identity_with(column, row)).second; });
    };
    std::vector<std::string> columns;
    if (tells_apart({})) return columns;
    for (const auto& [column, term] : contract_.computed)
      if (term.certain() == ColumnRole::kUnknown && tells_apart(column)) columns.push_back(column);
    return columns;
  }

  std::vector<Row> missing_without(const std::set<std::string>& fields) const {
    std::vector<Row> missing = without_fields(expected_, fields);
    std::vector<Row> found = without_fields(excess_, fields);
    cancel_equal_rows(missing, found);
    return missing;
  }

  /// Leaves out as few serial numbers and counters as it takes, so that any other damage still shows.
  void leave_out_numbering() {
    std::set<std::string>& fields = result_.numbering;
    fields = contract_.counters;
    for (const std::string& field : contract_.serials)
      if (has_distinct_integers(field, excess_)) fields.insert(field);
    if (fields.empty()) return;
    const size_t fewest = missing_without(fields).size();
    for (const std::string& field : std::set(fields)) {
      fields.erase(field);
      if (missing_without(fields).size() > fewest) fields.insert(field);
    }
    if (fields.empty()) return;
    std::vector<Row> renumbered = without_fields(missing_without({}), fields);
    std::vector<Row> missing = missing_without(fields);
    cancel_equal_rows(renumbered, missing);
    for (const Row& row : renumbered) result_.renumbered.push_back({fields_text(row.fields), row.fields});
    expected_ = without_fields(std::move(expected_), fields);
    excess_ = without_fields(std::move(excess_), fields);
  }

  void add_regrouped() {
    if (contract_.grouped_by.empty()) return;
    const auto identities = [&](const std::set<Fields>& results) {
      std::set<Fields> all;
      for (const Fields& fields : results) all.insert(contract_.identity_of(fields));
      return all;
    };
    std::set<std::set<Fields>> known;
    for (const auto& [record, results] : results_by_record(runs_.without_faults)) known.insert(identities(results));
    for (const auto& [record, results] : results_by_record(runs_.observed.rows))
      if (!known.contains(identities(results)))
        result_.regrouped.push_back({"the list with " + fields_text(*results.begin()), *results.begin()});
  }

  /// How often the running total of each key rose by each amount.
  std::map<Fields, std::map<std::string, size_t>> addends_in(const std::vector<Row>& rows) const {
    std::map<Fields, std::map<std::string, size_t>> addends;
    std::map<Fields, long double> latest;
    for (const Row& row : rows) {
      const auto field = row.fields.find(contract_.running_total);
      if (!row.record->current || field == row.fields.end()) continue;
      const Fields key = contract_.key_of(row.fields);
      const long double total = number_in(field->second.text).value_or(0);
      ++addends[key][fmt::format("{:.9g}", static_cast<double>(total - std::exchange(latest[key], total)))];
    }
    return addends;
  }

  /// A sum that is written for every input shows its addends. An unknown one means that updates were merged or undone.
  void add_outweighed() {
    if (result_.higher.empty() || !contract_.shows_addends) return;
    auto wanted = addends_in(runs_.without_faults);
    auto found = addends_in(runs_.observed.rows);
    for (const ResultDifference& each : result_.higher) {
      const auto& right = wanted[contract_.key_of(each.fields)];
      auto& found_addends = found[contract_.key_of(each.fields)];
      if (!ranges::all_of(found_addends, [&](const auto& addend) { return right.contains(addend.first); })) continue;
      const auto skipped =
          ranges::find_if(right, [&](const auto& addend) { return found_addends[addend.first] < addend.second; });
      if (skipped != right.end())
        result_.outweighed.push_back(
            {fmt::format("{}; a step of {} is missing", each.text, skipped->first), each.fields});
    }
  }

  /// Takes the excess rows that are equal to an expected one.
  void take_copies() {
    if (excess_.empty()) return;
    const std::vector<Fields> known = sorted_fields(expected_);
    std::erase_if(excess_, [&](const Row& row) {
      const bool copy = std::ranges::binary_search(known, row.fields);
      if (copy) copies_.push_back(row);
      return copy;
    });
  }

  const Row* last_in(const std::map<Fields, const Row*>& last, const Row& row) const {
    const auto found = last.find(contract_.key_of(row.fields));
    return found == last.end() ? nullptr : found->second;
  }

  /// Results that share a key and name no input record of their own may be events or updates.
  bool may_be_earlier_update(const Row& row) const {
    const Row* const last = last_in(last_wanted_, row);
    if (last == nullptr || last_in(last_found_, row) == nullptr || last->fields == row.fields) return false;
    const std::optional<size_t> cause = contract_.cause_of(row.fields, input_);
    return !cause || cause == contract_.cause_of(last->fields, input_);
  }

  /// A cache may skip an update that is not the last.
  void take_earlier_updates(std::vector<Row>& rows, std::string_view word) {
    std::erase_if(rows, [&](const Row& row) {
      const bool earlier =
          may_be_earlier_update(row) && last_in(last_found_, row)->fields == last_in(last_wanted_, row)->fields;
      if (earlier) result_.as_updates.push_back({fmt::format("{}: {}", word, fields_text(row.fields)), row.fields});
      return earlier;
    });
  }

  /// A stale update is no harmless duplicate.
  void add_stale_copies() {
    for (const Row& row : copies_)
      if (may_be_earlier_update(row) && last_in(last_found_, row)->record == row.record &&
          last_in(last_found_, row)->item == row.item)
        result_.as_updates.push_back({"repeated after its successor: " + fields_text(row.fields), row.fields});
  }

  void take_undeleted() {
    std::erase_if(excess_, [&](const Row& row) {
      const Row* const last = last_in(last_wanted_, row);
      const bool deleted = last != nullptr && last->deletes;
      if (deleted) result_.lost.push_back({"the deletion of " + fields_text(row.fields), last->fields, last->record});
      return deleted;
    });
  }

  void add_earlier_results() {
    std::set<Fields> seen;
    for (const Row& row : runs_.observed.rows) {
      if (!row.record->current) continue;
      if (!seen.insert(row.fields).second) copies_.push_back(row);
      if (last_in(last_found_, row)->fields != row.fields)
        result_.superseded.push_back({fields_text(row.fields), row.fields});
    }
  }

  void add_missing() {
    std::map<Fields, const Row*> discarded;
    for (const Row& row : runs_.observed.discarded) discarded.emplace(row.fields, &row);
    for (const Row& row : missing_) {
      const std::optional<size_t> cause = contract_.cause_of(row.fields, input_);
      const bool diverted = cause && runs_.diverted.contains(*cause);
      result_.untraced_loss |= !cause;
      if (cause && !diverted) result_.lost_inputs.push_back(*cause);
      ResultDifference loss{expected_text(row.fields, row), row.fields, row.record};
      if (const auto call = discarded.find(row.fields); call != discarded.end()) {
        const Row& owner = *ranges::find(runs_.observed.rows, call->second->idempotency_key, &Row::idempotency_key);
        loss.text += ", which was sent under the idempotency key of " + fields_text(owner.fields);
        loss.found = {owner.record, call->second->record};
        loss.by_idempotency_key = true;
      } else if (cause) {
        loss.text += ", whose input was due at " + to_string(input_.due(*cause), 3);
      }
      (diverted ? result_.diverted : result_.lost).push_back(std::move(loss));
    }
  }

  /// The first current row with each content, and with each identity.
  std::map<Fields, const Row*> first_rows(const std::vector<Row>& rows) const {
    std::map<Fields, const Row*> first;
    for (const Row& row : rows) {
      if (!row.record->current) continue;
      Fields fields = row.fields;
      for (const std::string& field : result_.numbering) fields.erase(field);
      first.emplace(contract_.identity_of(fields), &row);
      first.emplace(std::move(fields), &row);
    }
    return first;
  }

  const Row* counterpart(const std::map<Fields, const Row*>& first, const Row& row) const {
    auto found = first.find(row.fields);
    if (found == first.end() || found->second->record == row.record)
      found = first.find(contract_.identity_of(row.fields));
    return found == first.end() ? nullptr : found->second;
  }

  void add_excess() {
    if (copies_.empty() && excess_.empty()) return;
    const std::map<Fields, const Row*> expected = first_rows(expected_);
    const std::map<Fields, const Row*> written = first_rows(runs_.observed.rows);
    for (const std::vector<Row>* rows : {&copies_, &excess_})
      for (const Row& row : *rows) {
        const Row* const wanted = counterpart(expected, row);
        const Row* const original = wanted == nullptr ? nullptr : counterpart(written, row);
        ResultDifference excess{fields_text(row.fields), row.fields, wanted == nullptr ? nullptr : wanted->record};
        if (original != nullptr && original->record != row.record) excess.found.push_back(original->record);
        excess.found.push_back(row.record);
        excess.by_idempotency_key = original != nullptr && original->idempotency_key != row.idempotency_key;
        excess.text += excess.by_idempotency_key ? ", under another idempotency key"
                                                 : fmt::format(" ({})", position_of(*row.record));
        (wanted != nullptr || rows == &copies_ ? result_.duplicated : result_.unexpected).push_back(std::move(excess));
      }
  }

  Differences& differences_of(Deviation deviation) {
    if (deviation == Deviation::kHigher) return result_.higher;
    if (deviation == Deviation::kShifted) return result_.shifted;
    if (deviation == Deviation::kUnexplained) return result_.changed;
    return deviation == Deviation::kLower ? result_.lower : result_.impossible;
  }

  ResultDifference difference_in(const Row& wanted, const Row& found, const std::string& text) const {
    return {fmt::format("{}: {}", expected_text(contract_.identity_of(wanted.fields), wanted), text),
            wanted.fields,
            wanted.record,
            {found.record}};
  }

  void add_difference(const Row& wanted, const Row& found) {
    Fields names = wanted.fields;
    names.insert(found.fields.begin(), found.fields.end());
    std::vector<std::string> parts;
    std::map<std::string, Deviation> deviations;
    for (const auto& [name, value] : names) {
      const FieldValue* const is = found.fields.contains(name) ? &found.fields.at(name) : nullptr;
      const FieldValue* const should = wanted.fields.contains(name) ? &value : nullptr;
      if (is != nullptr && should != nullptr && *is == *should) continue;
      const bool is_hidden = is != nullptr && should != nullptr && !is->shown && is->type == should->type;
      const std::string part =
          is_hidden ? name + " differs"
                    : fmt::format("{} {}, expected {}", name, shown_value(is, should), shown_value(should, is));
      if (is != nullptr && should != nullptr && contract_.computed.contains(column_of(name))) {
        const records::NumberComparison numbers = compare_as_numbers(*is, *should);
        if (numbers.match == records::NumberComparison::Match::kUnknown)
          result_.rounded.push_back(difference_in(wanted, found, part));
        if (numbers.match != records::NumberComparison::Match::kDifferent) continue;
      }
      parts.push_back(part);
      Deviation& known = deviations[column_of(name)];
      known = std::max(known, deviation_of(contract_, column_of(name), is, should));
    }
    if (parts.empty()) return;
    if (const std::optional<size_t> cause = contract_.cause_of(wanted.fields, input_))
      result_.wrong_inputs.push_back(*cause);
    const Deviation worst = deviation_of_result(contract_, deviations);
    for (const auto& [column, deviation] : deviations)
      if (worst == Deviation::kUnexplained && deviation == worst) result_.changed_fields.insert(column);
    differences_of(worst).push_back(difference_in(wanted, found, fmt::to_string(fmt::join(parts, "; "))));
  }

  const OutputContract& contract_;
  const ComparedRuns& runs_;
  const InputIndex& input_;
  std::vector<Row> expected_;
  // Each step takes the rows that it can explain from these two.
  std::vector<Row> excess_;
  std::vector<Row> missing_;
  std::vector<Row> copies_;
  std::map<Fields, const Row*> last_wanted_;  // by key
  std::map<Fields, const Row*> last_found_;
  OutputComparison result_;
};

}  // namespace

OutputComparison compare_output(const OutputContract& contract, const ComparedRuns& runs, const InputIndex& input) {
  return Comparer(contract, runs, input).run();
}

}  // namespace wavetank::tester
