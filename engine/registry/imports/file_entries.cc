// Names follow the file, not its layout: an item of a list is named by its `name`, so that reordering changes nothing
// unless it changes a merged pod template.
#include "engine/registry/imports/file_entries.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "base/io/config/flink_jobs.h"
#include "base/io/config/pod_templates.h"
#include "base/io/config/remaining.h"
#include "base/io/config/sql_script.h"
#include "base/io/secrets/names.h"
#include "base/ranges.h"
#include "base/text.h"
#include "engine/flink/imports/flink_files.h"
#include "engine/kafka/imports/clients.h"
#include "engine/registry/imports/command_entries.h"
#include "engine/registry/imports/sql_entries.h"
#include "harness/reader/document.h"

namespace wavetank::imports {
namespace {

using EntryRole = FileEntry::Role;
using harness::Node;

/// Deeper than any real nesting of manifests in ConfigMaps.
constexpr int kMaxEmbedding = 3;

int line_of_place(const std::string& place) { return std::atoi(place.c_str() + place.rfind(':') + 1); }

/// Also "inputTopic=orders", and a dotted key without a value.
bool is_key_of_properties(const config::Property& property) {
  const bool is_empty = property.value.empty() && mentions(property.key, ".");
  return config::looks_like_a_setting({lower_case(property.key), is_empty ? "empty" : property.value});
}

/// "secretKeyRef.key url, secretKeyRef.name database"
std::string reference_text(const Node& reference, const config::TextFile& file) {
  std::set<std::string> parts;
  for (const config::Property& part : config::flattened(reference, file)) parts.insert(part.key + " " + part.value);
  return fmt::to_string(fmt::join(parts, ", "));
}

class EntryReader {
 public:
  EntryReader(const Importer& importer, const RealInputs& inputs) : importer_(importer), inputs_(inputs) {}

  void read_file(const config::TextFile& file) {
    if (is_environment_file(file)) {
      config::Properties variables;
      read_environment_file(file, variables);
      for (const auto& [name, variable] : variables.all()) add_property(EntryRole::kVariable, variable);
    } else if (config::is_manifest(file)) {
      read_manifest(file);
    } else if (importer_.name == "flink" && is_sql(file)) {
      read_sql(file);
    } else if (importer_.name == "celery" || is_client_log(file) || is_actuator_response(file)) {
      read_resolved(file);
    } else {
      read_configuration(file);
    }
  }

  std::vector<FileEntry> entries;

 private:
  /// Appends `part` to the scope while `read` runs.
  template <class Read>
  void within(const std::string& part, Read read) {
    const std::string outer = scope_;
    if (!part.empty()) scope_ += (scope_.empty() ? "" : "/") + part;
    read();
    scope_ = outer;
  }

  FileEntry::Context context() const {
    return mentions(path_, "initContainers.") ? FileEntry::Context::kInitContainer : FileEntry::Context::kNone;
  }

  void add(EntryRole role, const std::string& name, const std::string& own, const std::string& value, int line) {
    FileEntry entry{role, name, own, stripped(value), line, scope_, resource_, path_, context()};
    if (role != EntryRole::kOpaque && holds_jvm_options(own)) entry.context = FileEntry::Context::kJvm;
    const std::string letters = letters_of(own);
    const bool has_options = mentions_any(letters, {"opts", "options", "args"}) && entry.value.starts_with('-');
    if (has_options && role != EntryRole::kSecret && !secrets::may_be_secret_setting(own))
      add_command(entry, config::split_arguments(replaced(entry.value, "\n", " ")));
    else
      entries.push_back(std::move(entry));
  }

  void add_command(const FileEntry& owner, const config::Command& words) {
    std::ranges::move(entries_of_command(owner, words), std::back_inserter(entries));
  }

  void add_property(EntryRole role, const config::Property& property) {
    add(role, property.key, property.key, property.value, line_of_place(property.place));
  }

  void add_java_properties(EntryRole role, const std::vector<config::Property>& properties) {
    const std::string outer = scope_;
    for (const config::Property& property : properties)
      if (property.key.starts_with('['))
        scope_ = outer + property.key;
      else if (is_key_of_properties(property))
        add_property(role, property);
      else
        add(EntryRole::kSecret, "(a line that is no setting)", "", "", line_of_place(property.place));
    scope_ = outer;
  }

  void read_configuration(const config::TextFile& file) {
    if (importer_.name == "flink") {
      const std::vector<config::Property> options =
          inputs_.pods.job.named_files.contains(file.base)
              ? config::settings_in(file).value_or(std::vector<config::Property>())
              : config::flink_options_in(file);
      for (const config::Property& option : options) add_property(EntryRole::kOption, option);
      return;
    }
    if (importer_.name == "spark") return add_java_properties(EntryRole::kOption, config::parse_java_properties(file));
    for (const auto& document : configuration_documents(file).value_or(std::vector<std::vector<config::Property>>())) {
      const auto profile = ranges::find_if(document, [](const config::Property& each) {
        return is_among(letters_of(each.key), "springconfigactivateonprofile springprofiles");
      });
      within(profile == document.end() ? "" : profile->value, [&] {
        if (!config::is_yaml(file)) return add_java_properties(EntryRole::kOption, document);
        for (const config::Property& property : document) add_property(EntryRole::kOption, property);
      });
    }
  }

  /// A program or a log has no keys of its own, so the settings that the importer found in it stand for them.
  void read_resolved(const config::TextFile& file) {
    const auto is_here = [&](const config::Property& property) {
      const int line = line_of_place(property.place) - file.lines_before;
      return property.place.starts_with(file.name + ":") && line > 0 && line <= std::ssize(lines_of(file.text));
    };
    // A module of Celery's settings can have the application's own among them.
    const EntryRole role = importer_.name == "celery" ? EntryRole::kOption : EntryRole::kEngineValue;
    for (const auto& [name, property] : inputs_.settings.all())
      if (is_here(property)) add(role, name, name, property.value, line_of_place(property.place));
    for (const config::Property& property : inputs_.custom)
      if (is_here(property)) add_property(EntryRole::kOption, property);
  }

  void read_sql(const config::TextFile& file) {
    const config::Properties session = config::session_options(file);
    for (const auto& [name, option] : session.all()) add_property(EntryRole::kOption, option);
    for (const auto& [table, options] : config::table_options(file))
      for (const auto& [name, option] : options.all())
        add(EntryRole::kEngineValue, fmt::format("{}.{}", table, name), name, option.value,
            line_of_place(option.place));
    for (FileEntry& entry : entries_of_statements(file)) {
      entry.scope = scope_;
      entries.push_back(std::move(entry));
    }
  }

  void read_embedded(const config::TextFile& file) {
    const bool is_logging = mentions_any(lower_case(file.base), {"log4j", "logback", "logging"});
    if (is_logging && file.base.ends_with(".properties")) {
      within(file.base, [&] { add_java_properties(EntryRole::kLogging, config::parse_java_properties(file)); });
    } else if (!is_logging && depth_ < kMaxEmbedding &&
               (config::is_manifest(file) || importer_.recognises(file).value_or(false))) {
      ++depth_;
      within(file.base, [&] { read_file(file); });
      --depth_;
    } else {
      add(is_logging ? EntryRole::kLogging : EntryRole::kOpaque, file.base, file.base, file.text, file.lines_before);
    }
  }

  /// One rendered file can have a whole fleet, whose other jobs have their own scenarios.
  bool is_other_flink_job(const config::Resource& resource) const {
    const config::Pods& pods = inputs_.pods;
    const bool is_own_cluster = resource.kind() == "FlinkDeployment" && resource.name() == pods.session_cluster;
    return pods.kind == "FlinkDeployment" && is_among(resource.kind(), "FlinkDeployment FlinkSessionJob") &&
           !is_own_cluster &&
           (resource.name() != pods.name || resource.at("metadata.namespace").text != pods.name_space);
  }

  void read_manifest(const config::TextFile& file) {
    std::vector<config::Resource> all = config::resources_in({file}).value_or(std::vector<config::Resource>());
    std::erase_if(all, [&](const config::Resource& resource) { return is_other_flink_job(resource); });
    const std::string outer = resource_;
    const std::string outer_path = std::exchange(path_, "");
    for (const config::Resource& resource : all) {
      if (!resource.at("items").items.empty()) continue;
      resource_ = resource.kind();
      const auto same_kind = [&](const config::Resource& other) { return other.kind() == resource.kind(); };
      within(ranges::count_if(all, same_kind) > 1 ? resource_ + " " + resource.name() : resource_, [&] {
        for (const Node::Entry& entry : resource.root.entries) read_field(entry, "", resource.file);
        if (resource_ == "FlinkDeployment")
          for (const char* role : {"jobManager", "taskManager"}) read_merged_pods(resource, role);
      });
    }
    resource_ = outer;
    path_ = outer_path;
  }

  /// What neither template says by itself, because their lists merge by position: the fields that an item inherits
  /// from another, and those of the common template that the role's pods lack.
  void read_merged_pods(const config::Resource& deployment, const std::string& role) {
    const std::string prefix = "spec." + role + ".";
    const auto entries_of = [&](const Node& pod) {
      EntryReader reader(importer_, inputs_);
      std::tie(reader.scope_, reader.resource_, reader.path_, reader.depth_) =
          std::tie(scope_, resource_, prefix, depth_);
      reader.read_field({.key = "podTemplate", .value = pod}, prefix, deployment.file);
      return std::move(reader.entries);
    };
    const auto values_of = [](const std::vector<FileEntry>& list) {
      std::map<std::pair<std::string, std::string>, std::string> values;
      for (const FileEntry& entry : list) values[{entry.scope, entry.name}] = entry.value;
      return values;
    };
    const std::vector<FileEntry> common = entries_of(deployment.at("spec.podTemplate"));
    const std::vector<FileEntry> merged = entries_of(config::flink_pods_of(deployment, role).at("spec.template"));
    auto written = values_of(entries_of(deployment.at(prefix + "podTemplate")));
    written.merge(values_of(common));
    for (const FileEntry& entry : merged)
      if (const auto known = written.find({entry.scope, entry.name});
          known == written.end() || known->second != entry.value)
        entries.push_back(entry);
    const auto kept = values_of(merged);
    for (const FileEntry& entry : common)
      if (!kept.contains({entry.scope, entry.name})) entries.emplace_back(entry).value = "(replaced)";
  }

  void read_field(const Node::Entry& field, const std::string& prefix, const config::TextFile& file) {
    const size_t outer = path_.size();
    const bool is_chosen = resource_.empty() && is_among(path_, "services. volumes. networks. configs. secrets.");
    path_ += (is_chosen ? "name" : field.key) + ".";
    read_value(field, prefix, file);
    path_.resize(outer);
  }

  void read_value(const Node::Entry& field, const std::string& prefix, const config::TextFile& file) {
    const Node& node = field.value;
    const std::string name = prefix + field.key;
    const int line = file.lines_before + field.line;
    if (node.kind == Node::Kind::kNull) return;
    if (resource_ == "Secret" && is_among(name, "data stringData")) {
      for (const Node::Entry& each : node.entries)
        add(EntryRole::kSecret, name + "." + each.key, each.key, "", file.lines_before + each.line);
    } else if (is_among(field.key, "flinkConfiguration sparkConf") && node.kind == Node::Kind::kMap) {
      for (const config::Property& option : config::flattened(node, file)) add_property(EntryRole::kOption, option);
    } else if ((resource_ == "ConfigMap" && name == "data") || field.key == "logConfiguration") {
      read_data(node, name + ".", file);
    } else if (is_among(field.key, "env envVars environment") && node.kind != Node::Kind::kScalar) {
      read_variables(node, name + ".", file);
    } else if (is_among(field.key, "command args arguments entrypoint") && node.kind != Node::Kind::kMap) {
      config::Command words =
          node.kind == Node::Kind::kScalar ? config::Command{"-c", node.text + " "} : config::Command();
      for (const Node& item : node.items) words.push_back(item.text);
      add_command({.name = name, .line = line, .scope = scope_, .resource = resource_, .context = context()}, words);
    } else if (node.kind == Node::Kind::kList) {
      read_list(field, name, file);
    } else if (node.kind == Node::Kind::kScalar) {
      add(EntryRole::kField, name, field.key, node.text, line);
    } else if (field.key == "emptyDir" && node.entries.empty()) {
      add(EntryRole::kField, name, field.key, "{}", line);
    } else {
      for (const Node::Entry& entry : node.entries) read_field(entry, name + ".", file);
    }
  }

  void read_list(const Node::Entry& field, const std::string& name, const config::TextFile& file) {
    std::multiset<std::string> scalars;
    std::map<std::string, int> seen;
    for (const Node& item : field.value.items) {
      if (item.kind != Node::Kind::kMap) {
        scalars.insert(item.text);
        continue;
      }
      const std::string id = config::field_at(item, "name").text + config::field_at(item, "metadata.name").text;
      const int nth = seen[id]++;
      const std::string prefix = fmt::format("{}.{}{}.", name, id, id.empty() || nth > 0 ? std::to_string(nth) : "");
      for (const Node::Entry& entry : item.entries)
        if (entry.key != "name" || item.entries.size() == 1) read_field(entry, prefix, file);
    }
    if (!scalars.empty())
      add(EntryRole::kField, name, field.key, fmt::to_string(fmt::join(scalars, ", ")), file.lines_before + field.line);
  }

  void read_data(const Node& data, const std::string& prefix, const config::TextFile& file) {
    for (const Node::Entry& entry : data.entries)
      if (const int line = file.lines_before + entry.line; mentions(entry.value.text, "\n"))
        read_embedded({file.name, entry.value.text, line, entry.key, true});
      else
        add(mentions(entry.key, ".") ? EntryRole::kOption : EntryRole::kVariable, prefix + entry.key, entry.key,
            entry.value.text, line);
  }

  /// Kubernetes has a list of maps, and Compose a map or a list of "NAME=VALUE".
  void read_variables(const Node& variables, const std::string& prefix, const config::TextFile& file) {
    const auto add_variable = [&](const std::string& name, const std::string& value, int line) {
      if (name == "FLINK_PROPERTIES")
        within(prefix + name, [&] { read_configuration({file.name, value, file.lines_before + line, name, true}); });
      else
        add(EntryRole::kVariable, prefix + name, name, value, file.lines_before + line);
    };
    for (const Node::Entry& entry : variables.entries) add_variable(entry.key, entry.value.text, entry.line);
    for (const Node& item : variables.items) {
      const size_t equals = std::min(item.text.find('='), item.text.size());
      const std::string& name = config::field_at(item, "name").text;
      if (item.kind == Node::Kind::kScalar)
        add_variable(item.text.substr(0, equals), item.text.substr(std::min(equals + 1, item.text.size())), item.line);
      else if (const Node* const value = item.find("value"))
        add_variable(name, value->text, name == "FLINK_PROPERTIES" ? value->line : item.line);
      else
        add_variable(name, reference_text(config::field_at(item, "valueFrom"), file), item.line);
    }
  }

  const Importer& importer_;
  const RealInputs& inputs_;
  std::string scope_;
  std::string resource_;
  std::string path_;  // as FileEntry::path
  int depth_ = 0;
};

}  // namespace

std::vector<FileEntry> entries_of_file(const config::TextFile& file, const Importer& importer,
                                       const RealInputs& inputs) {
  EntryReader reader(importer, inputs);
  reader.read_file(file);
  std::set<std::pair<std::string, std::string>> later;
  std::vector<FileEntry> kept;
  for (auto entry = reader.entries.rbegin(); entry != reader.entries.rend(); ++entry)
    if (later.emplace(entry->scope, entry->name).second) kept.push_back(std::move(*entry));
  std::ranges::reverse(kept);
  return kept;
}

}  // namespace wavetank::imports
