// What a map must make of its input.
#include "engine/operators/map.h"

#include "oracle/evaluators/evaluator.h"

namespace wavetank::oracle {

EvaluatorKind map_evaluator();

namespace {

using engine::Record;

class MapEvaluator final : public Evaluator {
 public:
  MapEvaluator(const engine::VertexSpec& vertex, int decimals)
      : settings_(engine::settings_as<engine::MapSettings>(engine::map_options(), vertex.settings)),
        decimals_(decimals),
        width_(vertex.schema.width()) {}
  void take(engine::Batch batch) override {
    input_.push_back(batch);
    rows_ += batch.size();
  }
  engine::Rows results() override {
    const auto multiply = static_cast<uint64_t>(settings_.multiply);
    const auto add = static_cast<uint64_t>(saturated_to(settings_.add, decimals_));
    engine::Rows results(width_);
    results.reserve(rows_);
    for (const engine::Batch& batch : input_)
      for (const Record& record : batch)
        results.push_row(record).value = static_cast<int64_t>(static_cast<uint64_t>(record.value) * multiply + add);
    return results;
  }

 private:
  engine::MapSettings settings_;
  int decimals_;
  uint32_t width_;
  std::vector<engine::Batch> input_;  // the caller's until results(), which then allocates only once
  size_t rows_ = 0;
};

}  // namespace

EvaluatorKind map_evaluator() {
  return {.type = "map", .make = [](const engine::VertexSpec& vertex, int decimals, const Records&) {
            return std::unique_ptr<Evaluator>(new MapEvaluator(vertex, decimals));
          }};
}

}  // namespace wavetank::oracle
