// Generator functions are rewritten to ordinary terms over hidden columns of random numbers.
#include "engine/common/adapter/workload/column_plan.h"

#include <fmt/format.h>

#include "base/ranges.h"
#include "engine/common/adapter/spec/skew.h"
#include "engine/common/model/expression/typing.h"
#include "engine/common/model/record/dictionary.h"
#include "wavetank/decimal.h"

namespace wavetank::adapter {
namespace {

using engine::ColumnType;
using engine::Operation;
using engine::Term;
using engine::typing::literal;
using engine::typing::make_term;
using engine::typing::Typed;

/// The event reader takes 32 fields, and key, time and value are three.
constexpr size_t kMaxFileColumns = 29;
constexpr size_t kMaxGeneratorInputs = 256;

/// `TYPE` or `TYPE from FIELD`; nothing for any other definition.
std::optional<FileColumn> as_file_column(const engine::NamedText& item) {
  constexpr std::string_view kFrom = " from ";
  const size_t from = item.text.find(kFrom);
  const std::string type = item.text.substr(0, from);
  const std::string field = from == std::string::npos ? item.name : item.text.substr(from + kFrom.size());
  if (type == "integer") return FileColumn{{item.name, ColumnType::kInteger}, field};
  if (type == "text") return FileColumn{{item.name, ColumnType::kText}, field};
  if (type == "timestamp") return FileColumn{{item.name, ColumnType::kTime}, field};
  if (type == "boolean") return FileColumn{{item.name, ColumnType::kBoolean}, field};
  for (int scale = 0; scale <= kMostDecimals; ++scale)
    if (type == engine::type_name(ColumnType::kDecimal, scale))
      return FileColumn{{item.name, scale == 0 ? ColumnType::kInteger : ColumnType::kDecimal, scale}, field};
  return {};
}

bool is_constant_number(const Term& term) {
  return term.operation == Operation::kLiteral && term.value >= 0 &&
         (term.type == ColumnType::kInteger || term.type == ColumnType::kDecimal);
}

bool reads_value(const Term& term) {
  return (term.operation == Operation::kColumn && term.value == engine::kValueSlot) ||
         ranges::any_of(term.operands, reads_value);
}

class Generators {
 public:
  Generators(size_t columns, const SourceKeys& keys, std::vector<GeneratorInput>& inputs)
      : columns_(columns), keys_(keys), inputs_(inputs) {}

  std::optional<Typed> call(const std::string& name, const std::vector<Term>& arguments) {
    if (inputs_.size() == kMaxGeneratorInputs)
      return wrong(fmt::format("a workload has at most {} calls of generator functions", kMaxGeneratorInputs));
    if (name == "sequence")
      return arguments.empty() ? Typed(input({GeneratorInput::Kind::kSequence})) : wrong("sequence takes no arguments");
    if (name == "uniform") return uniform(arguments);
    if (name == "chance") return chance(arguments);
    if (name == "choice") return choice(arguments);
    if (name == "zipf") return zipf(arguments);
    if (name == "key_of") return key_of(arguments);
    return {};
  }

 private:
  static Typed wrong(std::string message) { return std::unexpected(std::move(message)); }

  Term input(GeneratorInput what) {
    inputs_.push_back(std::move(what));
    return {Operation::kColumn, ColumnType::kInteger, 0,
            static_cast<int64_t>(engine::kHeadSlots + columns_ + inputs_.size() - 1)};
  }
  /// In [0, bound), in the units of `bound`.
  Term random_below(const Term& bound) {
    Term random = input({});
    random.scale = bound.scale;
    return make_term(Operation::kModulo, bound.type, bound.scale, {std::move(random), bound});
  }

  Typed uniform(std::vector<Term> bounds) {
    if (bounds.size() != 2 || !engine::typing::unify(bounds, "") || bounds[0].type == ColumnType::kText ||
        bounds[0].type == ColumnType::kBoolean)
      return wrong("write uniform(smallest, largest) with two numbers, times or durations");
    const ColumnType type = bounds[0].type;
    const int scale = bounds[0].scale;
    if (bounds[0].operation == Operation::kLiteral && bounds[1].operation == Operation::kLiteral) {
      const __int128 count = __int128{bounds[1].value} - bounds[0].value + 1;
      if (count < 1) return wrong("the first argument of uniform must not exceed the second");
      if (count > INT64_MAX) return wrong("the range of uniform does not fit in 64 bits");
      return make_term(Operation::kAdd, type, scale,
                       {bounds[0], random_below(literal(type, static_cast<int64_t>(count), scale))});
    }
    const Term span = make_term(Operation::kSubtract, type, scale, {bounds[1], bounds[0]});
    return make_term(
        Operation::kAdd, type, scale,
        {bounds[0], random_below(make_term(Operation::kAdd, type, scale, {span, literal(type, 1, scale)}))});
  }

  Typed chance(const std::vector<Term>& arguments) {
    if (arguments.size() != 1 || !is_constant_number(arguments[0]) ||
        arguments[0].value > saturated_to(1, arguments[0].scale))
      return wrong("write chance(P) with a constant probability from 0 to 1, such as chance(0.02)");
    const Term& probability = arguments[0];
    const Term one = literal(probability.type, saturated_to(1, probability.scale), probability.scale);
    return make_term(Operation::kLess, ColumnType::kBoolean, 0, {random_below(one), probability});
  }

  Typed choice(std::vector<Term> values) {
    if (values.empty()) return wrong("write choice(a, b, …) with at least one value");
    if (auto unified = engine::typing::unify(values, "the values of choice"); !unified) return wrong(unified.error());
    const auto count = static_cast<uint64_t>(values.size());
    return pick(input({GeneratorInput::Kind::kKey, {.count = count}}), values, 0);
  }
  /// values[index - first], by binary search.
  static Term pick(const Term& index, std::span<const Term> values, size_t first) {
    if (values.size() == 1) return values.front();
    const size_t half = values.size() / 2;
    const Term in_first_half = make_term(Operation::kLess, ColumnType::kBoolean, 0,
                                         {index, literal(ColumnType::kInteger, static_cast<int64_t>(first + half))});
    return make_term(
        Operation::kIf, values.front().type, values.front().scale,
        {in_first_half, pick(index, values.first(half), first), pick(index, values.subspan(half), first + half)});
  }

  Typed zipf(const std::vector<Term>& arguments) {
    if (arguments.size() != 2 || !is_constant_number(arguments[0]) || arguments[0].scale != 0 ||
        arguments[0].value == 0 || !is_constant_number(arguments[1]))
      return wrong("write zipf(count, exponent) with two constants, such as zipf(1000, 1.1)");
    const std::string skew = fmt::format("zipf({})", decimal_text(arguments[1].value, arguments[1].scale, 0));
    if (const Result<Skew> parsed = parse_skew(skew); !parsed) return wrong(parsed.error().message);
    return input({GeneratorInput::Kind::kKey, {.count = static_cast<uint64_t>(arguments[0].value), .skew = skew}});
  }

  Typed key_of(const std::vector<Term>& arguments) {
    if (arguments.size() != 1 || arguments[0].type != ColumnType::kText ||
        arguments[0].operation != Operation::kLiteral)
      return wrong("write key_of('SOURCE') with the name of a source in quotes");
    const std::string source(engine::text_of(arguments[0].value));
    const auto found = keys_.find(source);
    if (found == keys_.end()) return wrong(fmt::format("the job has no source '{}' with generated keys", source));
    return input({GeneratorInput::Kind::kKey, found->second});
  }

  size_t columns_;
  const SourceKeys& keys_;
  std::vector<GeneratorInput>& inputs_;
};

std::optional<engine::ExpressionError> add_column(const engine::NamedText& item, bool has_file,
                                                  const engine::ExtraFunctions& generators, ColumnPlan& plan) {
  if (item.name.empty()) return engine::ExpressionError{0, "write NAME: DEFINITION, such as amount: uniform(1, 100)"};
  engine::Column column;
  if (std::optional<FileColumn> read = as_file_column(item)) {
    if (!has_file)
      return engine::ExpressionError{item.offset,
                                     "a type alone reads a field of the workload's file; generate the values with "
                                     "uniform(1, 100), choice('a', 'b'), sequence() or key"};
    if (plan.file_columns.size() == kMaxFileColumns)
      return engine::ExpressionError{0, fmt::format("at most {} columns can be read from a file", kMaxFileColumns)};
    column = read->column;
    plan.file_columns.push_back(std::move(*read));
    plan.terms.emplace_back();
  } else {
    auto term = engine::parse_expression(item.text, plan.schema, generators);
    if (!term && term.error().unknown_function)
      term.error().message += ", and the generators chance, choice, key_of, sequence, uniform, zipf";
    else if (!term && has_file && plan.schema.find(item.text) == std::nullopt && term.error().offset == 0)
      term.error().message += ". A field of the file is read as integer, decimal(2), text, timestamp or boolean";
    if (!term) return engine::ExpressionError{item.offset + term.error().offset, term.error().message};
    if (has_file && reads_value(*term))
      return engine::ExpressionError{item.offset,
                                     "the decimal places of 'value' are unknown until the file is read; read its field "
                                     "as a column, such as amount: decimal(2)"};
    if (term->operation == Operation::kColumn && term->value == engine::kKeySlot && plan.schema.key.empty())
      plan.schema.key = {item.name};
    column = term->as_column(item.name);
    plan.terms.emplace_back(std::move(*term));
  }
  if (const Result<void> added = plan.schema.add(std::move(column)); !added)
    return engine::ExpressionError{0, added.error().message};
  return {};
}

}  // namespace

std::expected<ColumnPlan, engine::SettingError> plan_columns(const WorkloadSpec& spec, const SourceKeys& keys) {
  ColumnPlan plan;
  Generators generators(spec.columns.size(), keys, plan.inputs);
  const engine::ExtraFunctions call = [&](const std::string& name, const std::vector<Term>& arguments) {
    return generators.call(name, arguments);
  };
  if (const std::optional<size_t> key = key_column_of(spec))
    plan.schema.key = {file_columns_of(spec)[*key].column.name};
  for (size_t i = 0; i < spec.columns.size(); ++i)
    if (auto error = add_column(engine::split_name(spec.columns[i]), !spec.file.empty(), call, plan))
      return std::unexpected(engine::SettingError{std::move(error->message), "columns", i, error->offset});
  return plan;
}

std::vector<FileColumn> file_columns_of(const WorkloadSpec& spec) {
  std::vector<FileColumn> columns;
  for (const std::string& item : spec.columns)
    if (std::optional<FileColumn> column = as_file_column(engine::split_name(item)))
      columns.push_back(std::move(*column));
  return columns;
}

std::optional<size_t> key_column_of(const WorkloadSpec& spec) {
  const std::vector<FileColumn> columns = file_columns_of(spec);
  const auto found = ranges::find(columns, spec.key, &FileColumn::field);
  if (found == columns.end()) return {};
  return static_cast<size_t>(found - columns.begin());
}

}  // namespace wavetank::adapter
