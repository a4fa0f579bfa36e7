// Copies keep the time and the fingerprint of their record and differ in the index column.
#include "engine/common/model/operators/flat_map.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/common/model/expression/expression.h"
#include "engine/common/model/operators/operator.h"

namespace wavetank::engine {
namespace {

class FlatMapOperator final : public Operator {
 public:
  explicit FlatMapOperator(const Term& count) : count_(count) {}

  void process(Batch records, Emitted& out) override {
    const std::span<const int64_t> counts = count_.evaluate(records);
    for (size_t i = 0; i < records.size(); ++i) {
      const Record& row = records[i];
      const int64_t copies = std::clamp<int64_t>(counts[i], 0, FlatMapSettings::kMaxCopies);
      for (int64_t index = 0; index < copies; ++index)
        *std::copy_n(columns_of(row), records.width(), columns_of(out.results.push_back(row))) = index;
      if (copies == 0)
        account_.dropped += row.fingerprint;
      else
        account_.copied += row.fingerprint * static_cast<uint64_t>(copies - 1);
    }
  }
  std::optional<Account> account() const override { return account_; }

 private:
  Expression count_;
  Account account_;
};

BoundSchema bind_flat_map(const VertexSpec& vertex) {
  BoundSchema schema = common_input(vertex);
  if (!schema) return schema;
  const auto settings = settings_as<FlatMapSettings>(flat_map_options(), vertex.settings);
  const auto count = parse_expression(settings.count, *schema);
  if (!count) return std::unexpected(SettingError{count.error().message, "count", 0, count.error().offset});
  if (count->type != ColumnType::kInteger)
    return std::unexpected(SettingError{
        fmt::format("count must be an integer, but has the type {}", type_name(count->type, count->scale)), "count"});
  if (count->operation == Operation::kLiteral && count->value > FlatMapSettings::kMaxCopies)
    return std::unexpected(SettingError{fmt::format("count must be at most {}", FlatMapSettings::kMaxCopies), "count"});
  if (const Result<void> added = schema->add({settings.index}); !added)
    return std::unexpected(SettingError{"index: " + added.error().message, "index"});
  return schema;
}

}  // namespace

const OptionTable& flat_map_options() {
  static const OptionTable table(
      "flat_map",
      {
          option("count", &FlatMapSettings::count,
                 "Expression for the number of records that each record becomes, at most 1000. Null counts as 0.")
              .must_be_given(),
          option("index", &FlatMapSettings::index, "Name of the new column that numbers these records from 0."),
          cost_option(&FlatMapSettings::cost),
      });
  return table;
}

VertexType flat_map_type() {
  return {.name = "flat_map",
          .kind = VertexKind::kOperator,
          .summary = "Turns each record into any number of records.",
          .options = &flat_map_options(),
          .make = [](const VertexSpec& vertex, int decimals) -> std::unique_ptr<Operator> {
            const auto settings = settings_as<FlatMapSettings>(flat_map_options(), vertex.settings);
            return std::make_unique<FlatMapOperator>(
                parse_expression(settings.count, vertex.input_schema(0, decimals)).value());
          },
          .bind = &bind_flat_map};
}

}  // namespace wavetank::engine
