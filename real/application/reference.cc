// How a learnt reference groups results and traces them to the input.
#include "real/application/reference.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace wavetank::real {

Fields Reference::key_of(const Fields& fields) const {
  Fields own;
  for (const std::string& name : key)
    for (auto field = fields.lower_bound(name); field != fields.end() && field->first.starts_with(name); ++field)
      if (field->first == name || is_within(column_of(field->first), name)) own.insert(*field);
  return own;
}

std::map<Fields, const Row*> Reference::last_of_keys(const std::vector<Row>& rows) const {
  std::map<Fields, const Row*> last;
  for (const Row& row : rows) {
    if (!row.record->current) continue;
    const Row*& known = last[key_of(row.fields)];
    // Records without a Kafka key go to any partition.
    if (known == nullptr || known->record->partition == row.record->partition ||
        known->record->written <= row.record->written)
      known = &row;
  }
  return last;
}

std::vector<Row> Reference::rows_that_count(std::vector<Row> rows) const {
  std::erase_if(rows, [](const Row& row) { return !row.record->current; });
  if (mode == Mode::kEvents) return rows;
  std::vector<Row> last;
  for (const auto& [own, row] : last_of_keys(rows))
    if (!row->deletes || mode == Mode::kOneForEach) last.push_back(*row);
  return last;
}

Fields Reference::identity_of(Fields fields) const {
  std::erase_if(fields, [&](const auto& field) { return computed.contains(column_of(field.first)); });
  return fields;
}

std::optional<size_t> Reference::cause_of(const Fields& fields, const InputIndex& input) const {
  for (const auto& [field, origin] : identifying)
    if (const auto value = fields.find(field); value != fields.end())
      if (const std::optional<size_t> index = input.record_with(origin, value->second.text)) return index;
  return std::nullopt;
}

std::vector<size_t> Reference::inputs_of(const Fields& fields, const InputIndex& input) const {
  if (const std::optional<size_t> cause = cause_of(fields, input)) return {*cause};
  std::set<size_t> inputs;
  // A computed number can equal a number of the input by accident, so texts come first.
  for (const bool numbers : {false, true}) {
    for (const auto& [name, value] : fields) {
      const auto origin = identifying.find(name);
      if (name == kKeyField ? numbers : origin == identifying.end() || number_in(value.text).has_value() != numbers)
        continue;
      const std::set<size_t> own = input.records_with(origin == identifying.end() ? "" : origin->second, value.text);
      if (inputs.empty()) inputs = own;
      if (!own.empty()) std::erase_if(inputs, [&](size_t index) { return !own.contains(index); });
    }
    if (!inputs.empty()) break;
  }
  return {inputs.begin(), inputs.end()};
}

std::string Reference::updates_setting() const {
  if (key.empty()) return "`updates: true`, with the fields that updates share as `identity`";
  if (key == std::vector<std::string>{kKeyField}) return "`updates: true`";
  return fmt::format("`updates: true, identity: [{}]`", fmt::join(key, ", "));
}

bool is_serial(const std::string& field, const std::vector<Row>& rows) {
  const std::string name = field.substr(field.rfind('.') + 1);
  std::set<std::string_view> seen;
  return (name == "id" || name == "ID" || name.ends_with("_id") || name.ends_with("Id") || name == "rowid") &&
         std::ranges::all_of(rows, [&](const Row& row) {
           const auto own = row.fields.find(field);
           return own != row.fields.end() && !own->second.text.empty() &&
                  own->second.text.find_first_not_of("0123456789") == std::string::npos &&
                  seen.insert(own->second.text).second;
         });
}

std::vector<Fields> sorted_fields(const std::vector<Row>& rows, const std::string& without) {
  std::vector<Fields> all;
  for (const Row& row : rows) {
    all.push_back(row.fields);
    if (!without.empty())
      std::erase_if(all.back(), [&](const auto& field) { return column_of(field.first) == without; });
  }
  std::ranges::sort(all);
  return all;
}

std::map<const StoredRecord*, std::set<Fields>> results_by_record(const std::vector<Row>& rows) {
  std::map<const StoredRecord*, std::set<Fields>> groups;
  for (const Row& row : rows)
    if (row.record->current) groups[row.record].insert(row.fields);
  return groups;
}

std::string find_grouping(const Reference& reference, const std::vector<Row>& second, const InputIndex& input) {
  if (std::ranges::all_of(second, [](const Row& row) { return row.item == 0; })) return {};
  const auto contents = [](const std::vector<Row>& rows) {
    std::set<std::set<Fields>> all;
    for (const auto& [record, results] : results_by_record(rows)) all.insert(results);
    return all;
  };
  const auto groups = contents(reference.all);
  if (groups.size() < 2 || groups != contents(second)) return {};
  // By whether the column is the input's, and by its name.
  std::map<std::pair<bool, std::string>, std::set<std::pair<const StoredRecord*, std::string>>> uses;
  std::map<size_t, const StoredRecord*> by_input;
  for (const Row& row : reference.expected) {
    for (const auto& [path, value] : row.fields) uses[{false, path}].emplace(row.record, value.text);
    if (const std::optional<size_t> cause = reference.cause_of(row.fields, input)) by_input[*cause] = row.record;
  }
  for (const auto& [column, values] : input.values())
    for (const auto& [text, index] : values)
      if (by_input.contains(index)) uses[{true, column}].emplace(by_input.at(index), text);
  for (const auto& [column, pairs] : uses) {
    std::set<const StoredRecord*> records;
    std::set<std::string> texts;
    for (const auto& [record, text] : pairs) {
      records.insert(record);
      texts.insert(text);
    }
    if (pairs.size() == groups.size() && records.size() == groups.size() && texts.size() == groups.size())
      return column.second;
  }
  return {};
}

std::map<std::string, std::vector<std::string>> column_texts(const std::vector<Row>& rows) {
  std::map<std::string, std::vector<std::string>> columns;
  for (const Row& row : rows)
    for (const auto& [path, value] : row.fields) columns[column_of(path)].push_back(value.text);
  for (auto& [name, texts] : columns) std::ranges::sort(texts);
  return columns;
}

}  // namespace wavetank::real
