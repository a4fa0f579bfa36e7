// The reader is that of `wavetank verify --avro-schema`.
#include "tester/samples/schemas.h"

#include "tester/samples/avro_files.h"
#include "tester/samples/sample_file.h"

namespace wavetank::tester {

std::expected<std::vector<TopicSchema>, harness::Problem> read_schemas(const ApplicationSpec& spec) {
  std::vector<std::pair<std::string, std::vector<std::string>>> topics;
  for (const InputSpec& input : spec.inputs) topics.emplace_back(input.name, input.schema);
  for (const OutputSpec& output : spec.outputs) topics.emplace_back(output.name, output.schema);
  std::vector<TopicSchema> schemas;
  for (const auto& [topic, paths] : topics) {
    if (paths.empty()) continue;
    std::expected<std::string, harness::Problem> text = read_avro_files("the schema of " + topic, paths);
    if (!text) return std::unexpected(text.error());
    schemas.push_back({topic, std::move(*text)});
  }
  return schemas;
}

std::expected<SchemaRegistry, harness::Problem> read_registry(const std::string& path) {
  SchemaRegistry registry;
  if (path.empty()) return registry;
  const auto text = read_sample_text({.file = path});
  if (!text) return std::unexpected(text.error());
  if (const Result<void> loaded = registry.load(text->bytes); !loaded)
    return sample_problem(
        {.file = path}, 0, "this is no list of a registry's schemas: " + loaded.error().message,
        "save the response to `GET /schemas`; each entry has `subject`, `version`, `id` and `schema`");
  return registry;
}

}  // namespace wavetank::tester
