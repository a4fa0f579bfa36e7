// Equal rows cancel out. What remains is paired by identity, then by key or input record, so that a wrong value is not
// reported as one loss and one unexpected result.
#include "real/application/comparison.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <tuple>

#include "env/escape.h"
#include "wavetank/hash.h"

namespace wavetank::real {
namespace {

constexpr size_t kMostExamples = 5;

std::string row_text(const Fields& fields) {
  std::vector<std::string> parts;
  for (const auto& [name, text] : fields) parts.push_back(name + "=" + escape::excerpt(text, 40));
  return escape::excerpt(fmt::to_string(fmt::join(parts, " ")), 160);
}

/// Removes the pairs of rows that have the same key, and calls `paired` with each. A row without a key stays.
template <class Key, class Paired>
void pair_rows(std::vector<Row>& missing, std::vector<Row>& excess, Key key_of, Paired paired) {
  std::multimap<typename std::invoke_result_t<Key, const Row&>::value_type, size_t> candidates;
  for (size_t i = 0; i < excess.size(); ++i)
    if (auto key = key_of(excess[i])) candidates.emplace(std::move(*key), i);
  std::erase_if(missing, [&](const Row& row) {
    const auto key = key_of(row);
    const auto found = key ? candidates.lower_bound(*key) : candidates.end();
    if (found == candidates.end() || found->first != *key) return false;
    paired(row, excess[found->second]);
    excess[candidates.extract(found).mapped()].record = nullptr;
    return true;
  });
  std::erase_if(excess, [](const Row& row) { return row.record == nullptr; });
}

std::optional<Fields> whole_row(const Row& row) { return row.fields; }

class Comparer {
 public:
  Comparer(const Reference& reference, const InputIndex& input) : reference_(reference), input_(input) {}

  OutputComparison run(const Stream& output, const std::set<size_t>& diverted) {
    const std::vector<Row> all = reference_.rows_of(output);
    std::vector<Row> expected = reference_.expected;
    std::vector<Row> excess = reference_.rows_that_count(all);
    leave_out_serial(expected, excess);
    result_.expected = expected.size();
    std::vector<Row> missing = expected;
    pair_rows(missing, excess, whole_row, [](const Row&, const Row&) {});
    std::vector<Row> copies = take_copies(expected, excess);
    const auto differ = [&](const Row& wanted, const Row& found) { add_difference(wanted, found); };
    pair_rows(
        missing, excess, [&](const Row& row) { return std::optional(reference_.identity_of(row.fields)); }, differ);
    if (reference_.mode != Reference::Mode::kEvents)
      pair_rows(
          missing, excess, [](const Row& row) { return row.record->key; }, differ);
    pair_rows(
        missing, excess, [&](const Row& row) { return reference_.cause_of(row.fields, input_); }, differ);
    if (reference_.mode == Reference::Mode::kEvents) take_possible_updates(all, missing, copies);
    if (reference_.mode == Reference::Mode::kUpdates) take_undeleted(excess);
    for (const Row& row : missing) add_missing(row, diverted);
    if (reference_.mode == Reference::Mode::kOneForEach) {
      copies = repeated_rows(all);
      add_superseded(all);
    }
    for (const Row& row : copies) add_excess(result_.duplicated, row);
    std::set<Fields> identities;
    for (const Row& row : expected) identities.insert(reference_.identity_of(row.fields));
    for (const Row& row : excess)
      add_excess(identities.contains(reference_.identity_of(row.fields)) ? result_.duplicated : result_.unexpected,
                 row);
    return std::move(result_);
  }

 private:
  static size_t missing_rows(std::vector<Row> expected, std::vector<Row> found) {
    pair_rows(expected, found, whole_row, [](const Row&, const Row&) {});
    return expected.size();
  }

  /// Whether a field has the values of one of the input's, and no other field has them too.
  bool is_only_copy(const std::string& field) const {
    const auto own = reference_.identifying.find(field);
    return own != reference_.identifying.end() && std::ranges::count_if(reference_.identifying, [&](const auto& each) {
                                                    return each.second == own->second;
                                                  }) == 1;
  }

  /// A serial number can be the same in both runs without faults, and has gaps after a rollback.
  void leave_out_serial(std::vector<Row>& expected, std::vector<Row>& found) {
    const size_t missing = missing_rows(expected, found);
    for (const auto& entry : missing == 0 ? Fields() : expected.front().fields) {
      if (!is_serial(entry.first, expected) || !is_serial(entry.first, found) || is_only_copy(entry.first)) continue;
      std::array<std::vector<Row>, 2> reduced{expected, found};
      for (std::vector<Row>& rows : reduced)
        for (Row& row : rows) row.fields.erase(entry.first);
      const std::vector<Fields> sorted = sorted_fields(reduced[0]);
      if (std::ranges::adjacent_find(sorted) != sorted.end() || missing_rows(reduced[0], reduced[1]) >= missing)
        continue;
      result_.serial = entry.first;
      std::tie(expected, found) = std::tie(reduced[0], reduced[1]);
      return;
    }
  }

  /// Removes the rows that are equal to an expected one, and returns them.
  static std::vector<Row> take_copies(const std::vector<Row>& expected, std::vector<Row>& excess) {
    const std::vector<Fields> known = sorted_fields(expected);
    const auto copies = std::stable_partition(
        excess.begin(), excess.end(), [&](const Row& row) { return !std::ranges::binary_search(known, row.fields); });
    std::vector<Row> taken(copies, excess.end());
    excess.erase(copies, excess.end());
    return taken;
  }

  static std::map<std::string, const Row*> last_of_keys(const std::vector<Row>& rows) {
    std::map<std::string, const Row*> last;
    for (const Row& row : rows)
      if (row.record->key) last[*row.record->key] = &row;
    return last;
  }

  /// Results that share a key and name no input record may be events or updates. A cache may skip an update that is
  /// not the last, and a stale update is no harmless duplicate.
  void take_possible_updates(const std::vector<Row>& all, std::vector<Row>& missing, const std::vector<Row>& copies) {
    const std::map<std::string, const Row*> wanted = last_of_keys(reference_.all);
    const std::map<std::string, const Row*> found = last_of_keys(all);
    const auto is_earlier_update = [&](const Row& row) {
      return row.record->key && wanted.contains(*row.record->key) && found.contains(*row.record->key) &&
             wanted.at(*row.record->key)->fields != row.fields && !names_one_input(row, *wanted.at(*row.record->key));
    };
    std::erase_if(missing, [&](const Row& row) {
      const bool skipped =
          is_earlier_update(row) && found.at(*row.record->key)->fields == wanted.at(*row.record->key)->fields;
      if (skipped) result_.as_updates.add("missing: " + row_text(row.fields));
      return skipped;
    });
    for (const Row& row : copies)
      if (is_earlier_update(row) && found.at(*row.record->key)->record == row.record)
        result_.as_updates.add("repeated after its successor: " + row_text(row.fields));
  }

  /// Whether `row` has the id of an input record other than that of the last result of its key.
  bool names_one_input(const Row& row, const Row& last) const {
    const std::optional<size_t> cause = reference_.cause_of(row.fields, input_);
    return cause && cause != reference_.cause_of(last.fields, input_);
  }

  void take_undeleted(std::vector<Row>& excess) {
    const std::map<std::string, const Row*> wanted = last_of_keys(reference_.all);
    std::erase_if(excess, [&](const Row& row) {
      const auto last = row.record->key ? wanted.find(*row.record->key) : wanted.end();
      const bool deleted = last != wanted.end() && !last->second->record->value;
      if (deleted) result_.lost.add("the deletion of " + row_text(row.fields));
      return deleted;
    });
  }

  void add_superseded(const std::vector<Row>& all) {
    const std::map<std::string, const Row*> last = last_of_keys(all);
    for (const Row& row : all)
      if (row.record->key && last.at(*row.record->key)->fields != row.fields)
        result_.superseded.add(row_text(row.fields));
  }

  static std::vector<Row> repeated_rows(std::vector<Row> rows) {
    std::set<Fields> seen;
    std::erase_if(rows, [&](const Row& row) { return seen.insert(row.fields).second; });
    return rows;
  }

  void add_excess(Differences& kind, const Row& row) {
    kind.add(
        fmt::format("{} (partition {}, offset {})", row_text(row.fields), row.record->partition, row.record->offset));
    result_.excess.push_back(row.record);
  }

  void add_missing(const Row& row, const std::set<size_t>& diverted) {
    const std::optional<size_t> cause = reference_.cause_of(row.fields, input_);
    result_.untraced_loss |= !cause;
    if (cause && !diverted.contains(*cause)) result_.lost_inputs.push_back(*cause);
    (cause && diverted.contains(*cause) ? result_.diverted : result_.lost)
        .add(row_text(row.fields) + (cause ? ", whose input was due at " + to_string(input_.due(*cause), 3) : ""));
  }

  void add_difference(const Row& wanted, const Row& found) {
    Fields names = wanted.fields;
    names.insert(found.fields.begin(), found.fields.end());
    std::vector<std::string> parts;
    std::set<std::string> changed;
    bool lower = false;
    const std::optional<size_t> cause = reference_.cause_of(wanted.fields, input_);
    const bool traced = cause.has_value();
    if (cause) result_.wrong_inputs.push_back(*cause);
    for (const auto& entry : names) {
      const std::string& name = entry.first;
      const auto text = [&](const Row& row) { return row.fields.contains(name) ? row.fields.at(name) : "nothing"; };
      if (text(wanted) == text(found)) continue;
      parts.push_back(
          fmt::format("{} {}, expected {}", name, escape::excerpt(text(found), 40), escape::excerpt(text(wanted), 40)));
      const auto computed = reference_.computed.find(name);
      const std::optional<long double> is = number_in(text(found));
      const std::optional<long double> should = number_in(text(wanted));
      if (computed == reference_.computed.end() || !is || !should || (!computed->second && (*is < *should || traced)))
        changed.insert(name);
      else
        lower |= *is < *should;
    }
    (lower             ? result_.lower
     : changed.empty() ? result_.higher
                       : result_.changed)
        .add(fmt::format("{}: {}", row_text(reference_.identity_of(wanted.fields)), fmt::join(parts, "; ")));
    result_.changed_fields.merge(changed);
  }

  const Reference& reference_;
  const InputIndex& input_;
  OutputComparison result_;
};

}  // namespace

void Differences::add(std::string example) {
  if (count++ < kMostExamples) examples.push_back(std::move(example));
}

OutputComparison compare_output(const Reference& reference, const Stream& output, const InputIndex& input,
                                const std::set<size_t>& diverted) {
  return Comparer(reference, input).run(output, diverted);
}

std::vector<TracedResult> traced_results(const Reference& reference, const Stream& output, const InputIndex& input) {
  std::map<Fields, size_t> usual_copies;
  for (const Row& row : reference.all) ++usual_copies[row.fields];
  std::vector<TracedResult> results;
  for (const Row& row : reference.rows_of(output)) {
    const std::optional<size_t> cause = reference.cause_of(row.fields, input);
    if (!cause || !row.record->current || usual_copies[row.fields] > 1) continue;
    results.push_back({{output.name, output.kind == Stream::Kind::kTopic ? row.record->partition : -1},
                       row.record->offset,
                       *cause,
                       hash_name(fmt::to_string(row.fields)),
                       row.record->key.has_value()});
  }
  return results;
}

OutputTimes output_times(const Reference& reference, const Stream& output, const InputIndex& input) {
  std::map<Fields, Time> written_without_faults;
  for (const Row& row : reference.all) written_without_faults.try_emplace(row.fields, row.record->written);
  const auto traced = [&](const Row& row) { return reference.cause_of(row.fields, input).has_value(); };
  OutputTimes times{.relative =
                        2 * static_cast<size_t>(std::ranges::count_if(reference.all, traced)) <= reference.all.size()};
  const std::vector<Row> rows = reference.rows_of(output);
  std::set<Fields> seen;
  for (const StoredRecord* record : in_order_seen(output)) {
    const Fields& fields = rows[static_cast<size_t>(record - output.records.data())].fields;
    Time due = Time::never();
    if (const std::optional<size_t> cause = times.relative ? std::nullopt : reference.cause_of(fields, input))
      due = input.due(*cause);
    else if (const auto known = written_without_faults.find(fields);
             times.relative && known != written_without_faults.end())
      due = input.last_due_before(std::min(known->second, record->written));
    if (due <= record->written && seen.insert(times.relative ? fields : reference.identity_of(fields)).second)
      times.results.push_back({due, record->written, record->seen});
  }
  return times;
}

}  // namespace wavetank::real
