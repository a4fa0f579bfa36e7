// The reader is that of `wavetank verify --avro-schema`.
#include "real/application/schemas.h"

#include "real/application/sample_file.h"
#include "verify/sources/avro_decoder.h"

namespace wavetank::real {

tl::expected<std::vector<TopicSchema>, scenarios::Problem> read_schemas(const ApplicationSpec& spec) {
  std::vector<std::pair<std::string, std::string>> files;
  for_each_schema(spec, [&](const std::string& topic, const std::string& path) { files.emplace_back(topic, path); });
  std::vector<TopicSchema> schemas;
  for (const auto& [topic, path] : files) {
    if (topic.empty()) continue;
    Result<std::string> text = verify::read_schema_file("the schema of " + topic, path);
    if (!text) return tl::unexpected(scenarios::Problem{.file = path, .message = text.error().message});
    if (const auto parsed = verify::AvroSchema::parse({*text}); !parsed)
      return tl::unexpected(scenarios::Problem{.file = path, .message = parsed.error().message});
    schemas.push_back({topic, std::move(*text)});
  }
  return schemas;
}

tl::expected<SchemaRegistry, scenarios::Problem> read_registry(const std::string& path) {
  SchemaRegistry registry;
  if (path.empty()) return registry;
  const auto text = read_sample_text({.file = path});
  if (!text) return tl::unexpected(text.error());
  if (const Result<void> loaded = registry.load(*text); !loaded)
    return sample_problem(
        {.file = path}, 0, "this is no list of a registry's schemas: " + loaded.error().message,
        "save the response to `GET /schemas`; each entry has `subject`, `version`, `id` and `schema`");
  return registry;
}

}  // namespace wavetank::real
