// Both formats of Flink's configuration become one flat map, as they do in Flink.
#include "real/spec/flink.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <filesystem>
#include <sstream>

#include "env/escape.h"
#include "real/host/sandbox.h"
#include "scenarios/text/document.h"
#include "scenarios/text/field_builders.h"
#include "systems/keys/real_keys.h"

namespace wavetank::real {
namespace {

/// A configuration file's parallelism is for production's load, which a sample does not have.
constexpr uint32_t kMostConfiguredParallelism = 4;
constexpr uint32_t kMostFlinkSlots = 32'768;

/// Flink reads a list from its YAML text.
std::string flink_flow_text(const scenarios::Node& node) {
  std::vector<std::string> items;
  items.reserve(node.items.size() + node.entries.size());
  for (const scenarios::Node& item : node.items) items.push_back(flink_flow_text(item));
  for (const scenarios::Node::Entry& each : node.entries)
    items.push_back(escape::json(each.key) + ": " + flink_flow_text(each.value));
  if (node.kind == scenarios::Node::Kind::kList) return fmt::format("[{}]", fmt::join(items, ", "));
  return node.kind == scenarios::Node::Kind::kMap ? fmt::format("{{{}}}", fmt::join(items, ", "))
                                                  : escape::json(node.text);
}

class FlinkConfigurationReader {
 public:
  explicit FlinkConfigurationReader(FlinkSpec& spec) : spec_(spec) {}

  void read_file(const std::filesystem::path& path) {
    document_.file = path;
    if (std::error_code ignored; !std::filesystem::is_regular_file(path, ignored) || ::access(path.c_str(), R_OK) != 0)
      return refuse(0, "cannot read this file", "name the job's config.yaml or flink-conf.yaml");
    const std::string text = scenarios::as_utf8(contents_of(path));
    if (path.stem().string().ends_with("flink-conf")) return read_legacy(text);
    document_ = scenarios::parse_document(path, text);
    for (const scenarios::Problem& each : document_.problems)
      refuse(each.line, each.message, "a file in Flink's older format must be named flink-conf.yaml");
    const scenarios::Node& root = document_.root;
    if (const scenarios::Node* const spec = root.find("spec");
        spec != nullptr && spec->find("flinkConfiguration") != nullptr)
      return read_deployment(*spec);
    if (root.find("apiVersion") != nullptr || root.find("services") != nullptr ||
        (root.kind != scenarios::Node::Kind::kMap && root.kind != scenarios::Node::Kind::kNull))
      return refuse(root.line, "this is no configuration file of Flink",
                    "name a config.yaml, a flink-conf.yaml, or a FlinkDeployment with `flinkConfiguration`");
    flatten(root, "");
  }

  void set(const std::string& key, const std::string& value, int line) {
    spec_.settings[key] = value;
    lines_[key] = line;
  }

  FlinkFacts facts() {
    FlinkFacts facts{.checkpoint_interval = duration("execution.checkpointing.interval", 0_s),
                     .heartbeat_timeout = duration("heartbeat.timeout", 50_s),
                     .parallelism = count("parallelism.default"),
                     .slots = count("taskmanager.numberOfTaskSlots")};
    if (const Duration pause = duration("execution.checkpointing.min-pause", 0_s); facts.checkpoint_interval > 0_s)
      facts.checkpoint_interval = std::max(facts.checkpoint_interval, pause);
    if (lines_["parallelism.default"] != 0) facts.parallelism = std::min(facts.parallelism, kMostConfiguredParallelism);
    facts.taskmanagers = spec_.taskmanagers != 0 ? spec_.taskmanagers : facts.parallelism > facts.slots ? 2 : 1;
    facts.slots = std::max(facts.slots, (facts.parallelism - 1) / facts.taskmanagers + 1);
    const std::string type = spec_.high_availability();
    facts.high_availability = !type.empty() && type != "none";
    return facts;
  }

 private:
  /// Without the source line, which may hold a secret.
  void refuse(int line, const std::string& message, const char* hint) {
    spec_.problems.push_back({document_.file, line, line == 0 ? 0 : 1, message, hint});
  }

  void refuse_value(const std::string& key, const char* kind, const char* hint) {
    refuse(lines_[key], fmt::format("{}: '{}' is no {}", key, escape::excerpt(spec_.setting(key), 60), kind), hint);
    if (lines_[key] == 0) spec_.problems.back().file = "flink.properties";
  }

  void read_legacy(const std::string& text) {
    std::istringstream lines(text);
    int number = 1;
    for (std::string line; std::getline(lines, line); ++number) {
      line = boost::trim_copy(line.substr(0, line.find('#')));
      if (const size_t colon = line.find(": "); colon != std::string::npos)
        set(boost::trim_copy(line.substr(0, colon)), boost::trim_copy(line.substr(colon + 2)), number);
    }
  }

  void read_deployment(const scenarios::Node& spec) {
    if (spec.find("mode") == nullptr || spec.find("mode")->text != "standalone")
      set("kubernetes.cluster-id", "job", spec.line);
    flatten(*spec.find("flinkConfiguration"), "");
    if (const scenarios::Node* const job = spec.find("job"); job != nullptr && job->find("parallelism") != nullptr)
      set("parallelism.default", job->find("parallelism")->text, job->find("parallelism")->line);
  }

  void flatten(const scenarios::Node& map, const std::string& prefix) {
    using enum scenarios::Node::Kind;
    for (const scenarios::Node::Entry& each : map.entries)
      if (each.value.kind == kMap)
        flatten(each.value, prefix + each.key + ".");
      else if (each.value.kind != kNull)
        set(prefix + each.key, each.value.kind == kList ? flink_flow_text(each.value) : each.value.text, each.line);
  }

  Duration duration(const std::string& key, Duration usual) {
    if (!spec_.settings.contains(key)) return usual;
    const std::optional<Duration> value = keys::parse_real_duration(spec_.setting(key));
    if (!value) refuse_value(key, "duration", "write a time such as `60 s`; variables are not expanded");
    return value.value_or(usual);
  }

  uint32_t count(const std::string& key) {
    uint32_t value = 1;
    if (!spec_.settings.contains(key) ||
        (parse_option(spec_.setting(key), value) && value >= 1 && value <= kMostFlinkSlots))
      return value;
    refuse_value(key, "count", "write a number from 1 to 32768; variables are not expanded");
    return 1;
  }

  FlinkSpec& spec_;
  scenarios::Document document_;
  std::map<std::string, int> lines_;  // 0: not from the file
};

}  // namespace

const OptionTable& flink_job_options() {
  using F = FlinkSpec;
  using scenarios::option;
  static const OptionTable table(
      "flink",
      {option("jar", &F::jar, "The job's jar. Like the other paths, it is relative to `directory`.").must_be_given(),
       option("class", &F::main_class, "The main class. The default is the one in the jar's manifest."),
       option("arguments", &F::arguments, "The arguments of the main class."),
       option("config", &F::config, "The job's config.yaml, flink-conf.yaml or FlinkDeployment."),
       option("properties", &F::properties, "Settings that override that file, each as KEY=VALUE."),
       option("libraries", &F::libraries, "Further jars, or folders of jars, such as connectors that the jar lacks."),
       option("env", &F::env, "Further environment variables, each as NAME=VALUE."),
       option("version", &F::version,
              "Flink's version, such as 1.20 or 2. The default is that of FLINK_HOME, or the latest installed one."),
       option("taskmanagers", &F::taskmanagers,
              "The number of TaskManagers. The default is one if its slots suffice, and otherwise two.")});
  return table;
}

std::string FlinkSpec::high_availability() const {
  return boost::to_lower_copy(
      setting(settings.contains("high-availability.type") ? "high-availability.type" : "high-availability"));
}

void read_flink_configuration(FlinkSpec& spec, const std::string& directory) {
  spec.settings.clear();
  spec.problems.clear();
  FlinkConfigurationReader reader(spec);
  if (!spec.config.empty()) reader.read_file((std::filesystem::path(directory) / spec.config).lexically_normal());
  for (const std::string& pair : spec.properties)
    reader.set(pair.substr(0, pair.find('=')), pair.substr(pair.find('=') + 1), 0);
  spec.facts = reader.facts();
}

Duration flink_input_duration(const FlinkFacts& facts) {
  return std::max(facts.checkpoint_interval * 5 / 2, facts.checkpoint_interval + facts.heartbeat_timeout + 40_s);
}

}  // namespace wavetank::real
