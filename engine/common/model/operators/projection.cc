// The three types differ only in how their settings are bound; one operator runs them all.
#include "engine/common/model/operators/projection.h"

#include <fmt/format.h>

#include "base/ranges.h"
#include "engine/common/model/expression/expression.h"
#include "engine/common/model/operators/operator.h"

namespace wavetank::engine {
namespace {

struct ProjectionSettings {
  std::vector<std::string> columns;
  CpuTime cost;
};

OptionTable projection_options(std::string name, std::string summary) {
  return {std::move(name),
          {option("columns", &ProjectionSettings::columns, std::move(summary)).must_be_given(),
           cost_option(&ProjectionSettings::cost)}};
}

Term column_term(const Column& column, size_t index) {
  return {Operation::kColumn, column.type, column.scale, static_cast<int64_t>(kHeadSlots + index), {}};
}

/// Adds the column of one item, or replaces the one of that name. Returns its index.
std::expected<size_t, ExpressionError> project(const std::string& item, const std::string& type, const Schema& input,
                                               Projection& projection) {
  NamedText named = split_name(item);
  auto term = parse_expression(named.text, input);
  if (!term) return std::unexpected(ExpressionError{named.offset + term.error().offset, term.error().message});
  std::vector<Column>& columns = projection.output.columns;
  if (named.name.empty() && input.find(named.text)) named.name = named.text;
  if (named.name.empty() && type == "key_by" && projection.key_slots.empty()) named.name = "key";
  if (named.name.empty())
    return std::unexpected(ExpressionError{0, fmt::format("the result needs a name, as in NAME: {}", named.text)});
  const auto index = static_cast<size_t>(ranges::find(columns, named.name, &Column::name) - columns.begin());
  if (index < columns.size() && type != "select") {
    columns[index] = term->as_column(named.name);
    projection.terms[index] = std::move(*term);
    return index;
  }
  if (const Result<void> added = projection.output.add(term->as_column(named.name)); !added)
    return std::unexpected(ExpressionError{0, added.error().message});
  projection.terms.push_back(std::move(*term));
  return index;
}

/// The output names of the input's key columns; none if one of them is dropped or overwritten.
std::vector<std::string> surviving_key(const Schema& input, const Projection& projection) {
  std::vector<std::string> names;
  for (const std::string& name : input.key) {
    const std::optional<ColumnRef> column = input.find(name);
    const auto copy = ranges::find_if(projection.terms, [&](const Term& term) {
      return column && term.operation == Operation::kColumn && term.value == column->slot;
    });
    if (copy == projection.terms.end()) return {};
    names.push_back(projection.output.columns[static_cast<size_t>(copy - projection.terms.begin())].name);
  }
  return names;
}

class ProjectionOperator final : public Operator {
 public:
  explicit ProjectionOperator(const Projection& projection) : key_slots_(projection.key_slots) {
    for (uint32_t column = 0; column < projection.terms.size(); ++column) {
      const Term& term = projection.terms[column];
      if (term.operation == Operation::kColumn)
        copies_.emplace_back(column, static_cast<uint32_t>(term.value));
      else
        computed_.emplace_back(column, Expression(term));
    }
  }

  void process(Batch records, Emitted& out) override {
    const size_t first = out.results.size();
    for (const Record& row : records) {
      int64_t* columns = columns_of(out.results.push_back(row));
      for (const auto& [column, slot] : copies_) columns[column] = slots_of(row)[slot];
    }
    for (auto& [column, expression] : computed_) {
      const std::span<const int64_t> values = expression.evaluate(records);
      for (size_t i = 0; i < values.size(); ++i) columns_of(out.results[first + i])[column] = values[i];
    }
    if (key_slots_.empty()) return;
    for (size_t i = first; i < out.results.size(); ++i) out.results[i].key = key_from(out.results[i], key_slots_);
  }
  std::optional<Account> account() const override { return Account{}; }

 private:
  std::vector<std::pair<uint32_t, uint32_t>> copies_;  // output column and input slot
  std::vector<std::pair<uint32_t, Expression>> computed_;
  std::vector<uint32_t> key_slots_;
};

VertexType projection_type(const OptionTable& options, std::string_view summary, bool keeps_key) {
  return {
      .name = options.name(),
      .kind = VertexKind::kOperator,
      .summary = summary,
      .options = &options,
      .make = [](const VertexSpec& vertex, int decimals) -> std::unique_ptr<Operator> {
        return std::make_unique<ProjectionOperator>(projection_of(vertex, vertex.input_schema(0, decimals)).value());
      },
      .one_by_one = keeps_key,
      .bind =
          [](const VertexSpec& vertex) {
            return common_input(vertex)
                .and_then([&](const Schema& input) { return projection_of(vertex, input); })
                .transform([](const Projection& projection) { return projection.output; });
          }};
}

}  // namespace

std::expected<Projection, SettingError> projection_of(const VertexSpec& vertex, const Schema& input) {
  const auto items = settings_as<ProjectionSettings>(*type_of_vertex(vertex).options, vertex.settings).columns;
  if (items.empty() && vertex.type != "select")
    return std::unexpected(SettingError{vertex.type + " needs at least one column", "columns"});
  Projection projection;
  if (vertex.type != "select") projection.output.columns = input.columns;
  for (size_t i = 0; i < projection.output.columns.size(); ++i)
    projection.terms.push_back(column_term(input.columns[i], i));
  for (size_t i = 0; i < items.size(); ++i) {
    const auto index = project(items[i], vertex.type, input, projection);
    if (!index) return std::unexpected(SettingError{index.error().message, "columns", i, index.error().offset});
    if (vertex.type != "key_by") continue;
    const std::string& name = projection.output.columns[*index].name;
    if (ranges::find(projection.output.key, name) != projection.output.key.end())
      return std::unexpected(SettingError{fmt::format("'{}' is listed twice", name), "columns", i});
    projection.key_slots.push_back(kHeadSlots + static_cast<uint32_t>(*index));
    projection.output.key.push_back(name);
  }
  if (vertex.type != "key_by") projection.output.key = surviving_key(input, projection);
  return projection;
}

VertexType compute_type() {
  static const OptionTable options =
      projection_options("compute", "Columns to add or replace, each as NAME: EXPRESSION over the input.");
  return projection_type(options, "Adds or replaces columns.", true);
}

VertexType select_type() {
  static const OptionTable options =
      projection_options("select", "The output columns: names of input columns, or NAME: EXPRESSION.");
  return projection_type(options, "Keeps, renames and computes columns, and drops all others.", true);
}

VertexType key_by_type() {
  static const OptionTable options =
      projection_options("key_by", "The key: names of input columns, or NAME: EXPRESSION, which adds a column.");
  return projection_type(options, "Chooses the key by which the following keyed operators partition and group.", false);
}

}  // namespace wavetank::engine
