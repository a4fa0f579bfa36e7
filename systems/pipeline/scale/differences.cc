// Finding conditions on scaled keys, and limits that are finer than the weight.
#include "systems/pipeline/scale/differences.h"

#include <fmt/format.h>

#include <cctype>
#include <set>

#include "engine/expression/syntax.h"
#include "systems/pipeline/scale/job_shape.h"

namespace wavetank::pipeline {
namespace {

bool reads_any(const std::string& expression, const std::set<std::string>& columns) {
  std::string word;
  for (const char c : expression + " ")
    if (std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_')
      word += c;
    else if (columns.contains(std::exchange(word, {})))
      return true;
  return false;
}

/// The scaled keys, and the columns that are computed from them.
std::set<std::string> scaled_columns(const scenarios::Scenario& real, const Scale& scale) {
  const std::vector<engine::VertexSpec>& vertices = job_of(real).vertices;
  std::set<std::string> columns;
  std::vector<std::string> definitions;
  for (size_t i = 0; i < vertices.size(); ++i) {
    if (scale.key_weights[i] > 1)
      for (const KeyOrigin& origin : key_origins(real, vertices[i]))
        columns.insert(origin.column.empty() ? "key" : origin.column);
    if (vertices[i].kind == engine::VertexKind::kSource)
      std::ranges::copy(workload_of(real, vertices[i].name).columns, std::back_inserter(definitions));
    for (const Setting& setting : vertices[i].settings)
      if (setting.key == "columns") std::ranges::copy(setting.values, std::back_inserter(definitions));
  }
  for (const std::string& definition : definitions)
    if (const engine::NamedText column = engine::split_name(definition);
        !column.name.empty() && reads_any(column.text, columns))
      columns.insert(column.name);
  return columns;
}

template <class Count>
bool has_limit_below(const ExpectedOutput& expect, uint32_t weight, Count count) {
  const auto below = [&](const auto& expected) {
    const std::optional<CountRange> range = count(expected);
    return range && range->most < weight;
  };
  return below(expect) || std::ranges::any_of(expect.sinks, below);
}

}  // namespace

void add_scaling_differences(const scenarios::Scenario& real, Scale& scale) {
  if (scale.weight == 1) return;
  const std::set<std::string> columns = scaled_columns(real, scale);
  bool throws = false;
  bool has_late_records = false;
  for (const engine::VertexSpec& vertex : job_of(real).vertices) {
    has_late_records |=
        vertex.kind == engine::VertexKind::kSource && workload_of(real, vertex.name).late.share.ppb != 0;
    for (const auto& [key, values] : vertex.settings) {
      throws |= key == "poison" || key == "exceptions";
      if ((key == "poison" || key == "where" || key == "field") && !values.empty() &&
          reads_any(values.front(), columns))
        scale.differences.push_back(
            fmt::format("The condition of '{}' reads a key, whose range is scaled down, so it may select another share "
                        "of the records. Use a column that is not a key.",
                        vertex.name));
    }
  }
  const ExpectedOutput& expect = expected_output(real);
  if ((has_late_records && has_limit_below(expect, scale.weight, [](const auto& each) { return each.late; })) ||
      (throws && has_limit_below(expect, scale.weight, [](const auto& each) { return each.dead_letters; })))
    scale.differences.push_back(
        fmt::format("A limit on late records or dead letters is below the {} records that one simulated record stands "
                    "for. Check it in a short run with `scale: none`.",
                    scale.weight));
  else if (throws)
    scale.notes.push_back(
        fmt::format("User code throws {} times less often than in the real job, which matters if that fails its task.",
                    scale.weight));
}

}  // namespace wavetank::pipeline
