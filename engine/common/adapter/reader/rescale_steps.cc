// Reading and writing the steps of `rescale`.
#include "engine/common/adapter/reader/rescale_steps.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "harness/reader/field_builders.h"
#include "harness/reader/yaml_text.h"

namespace wavetank::adapter {

using harness::option;

namespace {

constexpr std::string_view kRescaleExample = "for example rescale: [{at: 30s, parallelism: 4}]";

void read_rescaled_vertices(harness::SectionReader& reader, const harness::Node::Entry& entry, RescaleStep& step) {
  if (!reader.expect_map(entry.value, "vertices", harness::place_of(entry), "for example vertices: {per_key: 4}"))
    return;
  for (const harness::Node::Entry& vertex : entry.value.entries) {
    if (harness::repeated(entry.value, vertex)) continue;
    uint32_t parallelism = 0;
    if (!parse_option(vertex.value.text, parallelism) || parallelism == 0)
      reader.report(harness::place_of(vertex),
                    fmt::format("the parallelism of {} must be a whole number from 1", vertex.key));
    step.vertices.push_back({vertex.key, parallelism});
  }
}

}  // namespace

const OptionTable& rescale_key_options() {
  static const OptionTable table(
      "a scenario",
      {harness::collection("rescale",
                           "A list of steps, each of which stops the job with a savepoint and restarts it at "
                           "another parallelism. Only for `flink` and `barrier`.")});
  return table;
}

const OptionTable& rescale_step_options() {
  static const OptionTable table(
      "a rescale step",
      {
          option("at", &RescaleStep::at,
                 "When the stop is requested (`flink stop`). It waits until the job is running.")
              .must_be_given(),
          option("parallelism", &RescaleStep::parallelism,
                 "The new parallelism of the whole job. A source, and what follows it without a shuffle, has at most "
                 "one task for each partition."),
          harness::collection("vertices",
                              "The new parallelism of individual sources, operators and sinks, by name (Flink's "
                              "pipeline.jobvertex-parallelism-overrides)."),
          option("restart_after", &RescaleStep::restart_after,
                 "Time from the stop until the job is submitted again (`flink run --fromSavepoint`)."),
          option("attempts", &RescaleStep::attempts,
                 "Number of savepoints to try before the step is abandoned. 0: no limit."),
          option("retry_after", &RescaleStep::retry_after, "Delay before a failed savepoint is requested again."),
      });
  return table;
}

std::vector<RescaleStep> read_rescale_steps(harness::SectionReader& reader, const harness::Node::Entry& entry) {
  if (entry.value.kind != harness::Node::Kind::kList && entry.value.kind != harness::Node::Kind::kNull)
    reader.report(harness::place_of(entry), "rescale must be a list of steps", std::string(kRescaleExample));
  std::vector<RescaleStep> steps;
  for (const harness::Node& item : entry.value.items) {
    RescaleStep& step = steps.emplace_back();
    const size_t before = reader.reported();
    reader.read(rescale_step_options(), item, harness::place_of(item), &step, [&](const harness::Node::Entry& field) {
      if (field.key == "vertices") read_rescaled_vertices(reader, field, step);
      return field.key == "vertices";
    });
    if (reader.reported() == before && step.parallelism == 0 && step.vertices.empty())
      reader.report(harness::place_of(item), "a rescale step needs a parallelism of at least 1, or vertices",
                    std::string(kRescaleExample));
  }
  return steps;
}

void write_rescale_steps(const std::vector<RescaleStep>& steps, harness::YamlWriter& out) {
  if (!steps.empty()) out.line(0, "rescale:");
  const RescaleStep normal;
  for (const RescaleStep& step : steps) {
    out.line(1, "- at: " + format_option(step.at));
    for (const Option& key : rescale_step_options().options())
      if (key.name != "at" && key.name != "vertices") out.option(2, key, &step, &normal);
    if (!step.vertices.empty()) out.line(2, "vertices:");
    for (const RescaleStep::Vertex& vertex : step.vertices)
      out.line(3, fmt::format("{}: {}", harness::yaml_text(vertex.name), vertex.parallelism));
  }
}

}  // namespace wavetank::adapter
