// Recognising files by their content.
#include "import/importer.h"

#include <fmt/format.h>

#include <algorithm>

#include "import/text.h"

namespace wavetank::imports {
namespace {

bool has_line_starting(const TextFile& file, std::initializer_list<std::string_view> beginnings) {
  return std::ranges::any_of(lines_of(lower_case(file.text)), [&](const std::string& line) {
    return std::ranges::any_of(beginnings,
                               [&](std::string_view beginning) { return trimmed(line).starts_with(beginning); });
  });
}

bool is_manifest(const TextFile& file) {
  if (trimmed(file.text).starts_with('{')) return mentions(file.text, "apiVersion") && mentions(file.text, "kind");
  return has_line_starting(file, {"kind:", "kind :"}) && has_line_starting(file, {"metadata:", "metadata :"});
}

bool describes_job(const TextFile& file, const Importer& importer) {
  return !importer.graph_marker.empty() && mentions(file.text, importer.graph_marker);
}

tl::unexpected<Error> unrecognised(const TextFile& file, const Importer& importer) {
  for (const Importer& other : importers())
    if (RealInputs scratch;
        describes_job(file, other) || !other.parse(file, scratch).value_or(std::vector<Property>()).empty())
      return file.error(0, fmt::format("this looks like a file for `wavetank import {}`", other.name));
  return file.error(0, fmt::format("the file sets nothing for {}; expected {}", importer.name, importer.files));
}

Result<void> read_settings(const Importer& importer, const std::vector<TextFile>& files, RealInputs& inputs) {
  Properties written;
  for (size_t i = 0; i < files.size() + inputs.pods.embedded.size(); ++i) {
    const bool embedded = i >= files.size();
    const TextFile& file = embedded ? inputs.pods.embedded[i - files.size()] : files[i];
    const Result<std::vector<Property>> properties = importer.parse(file, inputs);
    if (properties && !properties->empty())
      for (const Property& property : *properties) written.add(property);
    else if (embedded)
      inputs.omissions.push_back("the file that is embedded at " + file.place(0));
    else
      return properties ? unrecognised(file, importer) : tl::unexpected(properties.error());
  }
  for (const Property& option : inputs.pods.flink_options) written.add(option);
  for (const auto& [name, property] : written.all())
    inputs.settings.add(resolved(property, inputs.pods.environment, written));
  return {};
}

}  // namespace

std::span<const Importer> importers() {
  static const Importer kImporters[] = {flink_importer(), kafka_streams_importer(), kafka_consumer_importer(),
                                        spark_importer(), celery_importer()};
  return kImporters;
}

Result<RealInputs> read_inputs(const Importer& importer, const std::vector<std::string>& paths,
                               const std::string& wanted) {
  RealInputs inputs{.wanted = wanted};
  std::vector<TextFile> manifests;
  std::vector<TextFile> configuration;
  for (const std::string& path : paths) {
    Result<TextFile> file = read_text_file(path);
    if (!file) return tl::unexpected(file.error());
    if (is_manifest(*file))
      manifests.push_back(std::move(*file));
    else if (describes_job(*file, importer))
      inputs.graphs.push_back(std::move(*file));
    else if (mentions(file->text, "PartitionCount:"))
      read_topics(*file, inputs.topics);
    else if (importer.name == "flink" && has_line_starting(*file, {"create ", "insert ", "select "}))
      inputs.sql = TextFile{file->name, (inputs.sql ? inputs.sql->text + ";" : "") + file->text};
    else
      configuration.push_back(std::move(*file));
  }
  Result<Pods> pods = read_pods(manifests, wanted, importer.role);
  if (!pods) return tl::unexpected(pods.error());
  if (pods->kind == "FlinkDeployment" && importer.name != "flink")
    return manifests.front().error(0, "this is a file for `wavetank import flink`");
  inputs.pods = std::move(*pods);
  inputs.name = inputs.pods.name;
  inputs.omissions = inputs.pods.omissions;
  if (const Result<void> read = read_settings(importer, configuration, inputs); !read)
    return tl::unexpected(read.error());
  return inputs;
}

}  // namespace wavetank::imports
