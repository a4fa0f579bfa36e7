// A hidden value matches the one with the same key, names and visible text, so the user may add or reorder others.
#include "scenarios/text/secrets_from.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "env/escape.h"
#include "scenarios/text/extends.h"
#include "scenarios/text/reader.h"
#include "scenarios/text/real_section.h"
#include "scenarios/text/secret_values.h"

namespace wavetank::scenarios {
namespace {

constexpr std::string_view kSecretsKey = "secrets_from";
constexpr std::string_view kOnlyEnvironment = "environment";

/// Without files if one cannot be read.
Sources sources_of_file(const std::string& path) {
  if (std::error_code ignored; !std::filesystem::is_regular_file(path, ignored)) return {};
  Sources sources{{parse_scenario_document(path, read_scenario_file(path).value_or(""))}};
  if (std::vector<Problem> ignored; !read_bases(sources, ignored)) return {};
  return sources;
}

/// "" if `secrets_from` names no file.
std::string file_with_secrets(const Sources& sources) {
  for (const Document& file : sources.files)
    if (const Node* const given = file.root.find(kSecretsKey))
      return given->text == kOnlyEnvironment
                 ? ""
                 : (std::filesystem::path(file.file).parent_path() / given->text).lexically_normal().string();
  return "";
}

/// The number that tells equal names apart depends on the order of the sections, so it is left out.
std::string identity_of_secret(const SecretValue& value) {
  const std::string& name = value.parts.front().name;
  return fmt::format("{}\n{}\n{}", value.key, value.hidden(), name.substr(0, name.find_last_not_of("_0123456789") + 1));
}

/// For each of `values`, its text in the scenario file `path`; its hidden text if that file lacks it.
std::vector<std::string> secrets_in_file(const std::vector<SecretValue>& values, const std::string& path,
                                         const Scenario& scenario) {
  const Sources sources = sources_of_file(path);
  Node root = sources.files.empty() ? Node() : merged_tree(sources, scenario);
  std::vector<SecretValue> known = secret_values_in(root);
  std::vector<std::string> texts;
  texts.reserve(values.size());
  for (const SecretValue& value : values) {
    const auto match = std::ranges::find(known, identity_of_secret(value), identity_of_secret);
    texts.push_back(match != known.end() ? match->node->text : value.hidden());
    if (match != known.end()) known.erase(match);
  }
  return texts;
}

}  // namespace

std::string write_without_secrets(const Scenario& scenario, const std::string& folder) {
  std::string text = write_scenario(scenario, folder);
  Document document = parse_document("", text);
  const std::vector<SecretValue> values = secret_values_in(document.root);
  if (values.empty()) return text;
  std::string origin(kOnlyEnvironment);
  // The scenario may be a reproducer itself.
  for (const std::string& path : {scenario.path, file_with_secrets(sources_of_file(scenario.path))}) {
    const auto text_of = [](const SecretValue& value) { return value.node->text; };
    if (path.empty() || !std::ranges::equal(values, secrets_in_file(values, path, scenario), {}, text_of)) continue;
    const std::filesystem::path file = std::filesystem::absolute(path).lexically_normal();
    origin = folder.empty() ? file : file.lexically_relative(std::filesystem::absolute(folder).lexically_normal());
  }
  return fmt::format("{}{}: {}\n", without_env_values(text), kSecretsKey, escape::yaml(origin));
}

std::vector<Problem> restore_secrets(Node& root, const Sources& sources, const Scenario& scenario) {
  const Node* const given = root.find(kSecretsKey);
  if (given == nullptr || given->kind != Node::Kind::kScalar) return {};
  erase_key(root, kSecretsKey);
  const std::vector<SecretValue> values = secret_values_in(root);
  const std::vector<std::string> stored = secrets_in_file(values, file_with_secrets(sources), scenario);
  std::vector<std::string> variables;
  for (size_t i = 0; i < values.size(); ++i) {
    const SecretValue& value = values[i];
    if (value.node->text == value.hidden() && stored[i] != value.hidden()) {
      value.node->text = stored[i];
      continue;
    }
    for (size_t k = value.parts.size(); k-- > 0;) {
      const SecretPart& part = value.parts[k];
      const char* const supplied = std::getenv(part.name.c_str());
      if (supplied == nullptr || value.text_of(part) != kHiddenValue) continue;
      value.node->text.replace(part.begin, part.size, supplied);
      variables.push_back(part.name);
    }
  }
  if (variables.empty()) return {};
  return {
      {.file = sources.files.front().file,
       .message = fmt::format("note: hidden values were taken from the environment: {}", fmt::join(variables, ", "))}};
}

std::vector<MissingSecret> missing_secrets(const Scenario& scenario) {
  Document document = parse_document("", write_scenario(scenario));
  std::vector<MissingSecret> missing;
  for (const SecretValue& value : secret_values_in(document.root))
    for (const SecretPart& part : value.parts)
      if (value.text_of(part) == kHiddenValue) missing.push_back({value.key, part.name});
  return missing;
}

}  // namespace wavetank::scenarios
