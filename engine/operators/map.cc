// Map, batch by batch.
#include "engine/operators/map.h"

namespace wavetank::engine {

const OptionTable& map_options() {
  static const OptionTable table(
      "map", {
                 option("multiply", &MapSettings::multiply, "Factor by which the value is multiplied."),
                 option("add", &MapSettings::add, "Constant that is added after the multiplication."),
             });
  return table;
}

VertexType map_type() {
  return {.name = "map",
          .kind = VertexKind::kOperator,
          .summary = "Computes a new value for each record.",
          .options = &map_options(),
          .make = &make_operator<MapOperator, MapSettings, map_options>,
          .one_by_one = true};
}

void MapOperator::process(std::span<const Record> records, Emitted& out) {
  out.results.reserve(out.results.size() + records.size());
  for (Record record : records) {
    record.value = static_cast<int64_t>(static_cast<uint64_t>(record.value) * multiply_ + add_);
    out.results.push_back(record);
  }
}

}  // namespace wavetank::engine
