// Deployments, StatefulSets, FlinkDeployments and the ConfigMaps that they use.
#include "import/files/kubernetes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>

#include "env/escape.h"
#include "import/text.h"

namespace wavetank::imports {
namespace {

using scenarios::Node;

/// An empty node if the dotted path is missing.
const Node& field_at(const Node& root, std::string_view path) {
  static const Node kMissing;
  const Node* node = &root;
  for (const std::string& key : words_of(path, ".")) {
    node = node->find(key);
    if (node == nullptr) return kMissing;
  }
  return *node;
}

struct Resource {
  TextFile file;  ///< without its text
  Node root;

  const Node& at(std::string_view path) const { return field_at(root, path); }
  const std::string& kind() const { return at("kind").text; }
  const std::string& name() const { return at("metadata.name").text; }
  /// Sets `name` to the field `path` of `node`, if it has one.
  void copy(const Node& node, const std::string& path, const std::string& name, Properties& to) const {
    if (const Node& value = field_at(node, path); value.kind == Node::Kind::kScalar)
      to.set(name, resolved({path, value.text, file.place(value.line)}, {}, {}));
  }
};

std::vector<std::string> command_of(const Node& container) {
  std::vector<std::string> words;
  for (const char* key : {"command", "args"})
    for (const Node& item : field_at(container, key).items)
      std::ranges::move(words_of(item.text, " \t\n\\\"';"), std::back_inserter(words));
  return words;
}

const Node* container_for(const Node& pod, std::string_view role) {
  for (const Node& container : field_at(pod, "containers").items)
    if (std::ranges::count(command_of(container), role) != 0 || mentions(field_at(container, "name").text, role))
      return &container;
  return nullptr;
}

void read_environment(const Resource& owner, const Node& container, const std::vector<Resource>& all, Pods& pods) {
  const auto variables = [&](const Node& reference) {
    for (const Resource& map : all)
      if (map.kind() == "ConfigMap" && map.name() == field_at(reference, "name").text)
        return flattened(map.at("data"), map.file);
    return std::vector<Property>();
  };
  for (const Node& source : field_at(container, "envFrom").items) {
    const std::vector<Property> found = variables(field_at(source, "configMapRef"));
    if (found.empty()) pods.omissions.emplace_back("settings in the variables of envFrom");
    for (const Property& variable : found)
      pods.environment.set(field_at(source, "prefix").text + variable.key, variable);
  }
  for (const Node& entry : field_at(container, "env").items) {
    const Node& value = field_at(entry, "value");
    Property variable{field_at(entry, "name").text, value.text, owner.file.place(entry.line)};
    if (entry.find("valueFrom") != nullptr)
      variable = {variable.key, "?", variable.place, "comes from another resource"};
    for (const Property& other : variables(field_at(entry, "valueFrom.configMapKeyRef")))
      if (other.key == field_at(entry, "valueFrom.configMapKeyRef.key").text)
        variable = {variable.key, other.value, other.place};
    pods.environment.add(variable);
    if (variable.key == "FLINK_PROPERTIES")
      pods.embedded.push_back({owner.file.name, variable.value, owner.file.lines_before + value.line});
  }
}

bool mounts_persistent_volume(const Resource& workload, const Node& container) {
  std::set<std::string> names;
  for (const Node& claim : workload.at("spec.volumeClaimTemplates").items)
    names.insert(field_at(claim, "metadata.name").text);
  for (const Node& volume : workload.at("spec.template.spec.volumes").items)
    if (volume.find("persistentVolumeClaim") != nullptr) names.insert(field_at(volume, "name").text);
  return std::ranges::any_of(field_at(container, "volumeMounts").items,
                             [&](const Node& mount) { return names.contains(field_at(mount, "name").text); });
}

void read_workload(const Resource& workload, const std::vector<Resource>& all, std::string_view role, Pods& pods) {
  const Node& pod = workload.at("spec.template.spec");
  workload.copy(workload.root, "spec.replicas", "replicas", pods.fields);
  workload.copy(pod, "terminationGracePeriodSeconds", "grace", pods.fields);
  const Node* container = nullptr;
  for (const std::string_view word : {role, std::string_view(pods.name), std::string_view()})
    if (container == nullptr) container = container_for(pod, word);
  if (container == nullptr) return;
  if (field_at(pod, "containers").items.size() > 1)
    pods.omissions.push_back(
        fmt::format("the containers other than '{}'", escape::excerpt(field_at(*container, "name").text)));
  for (const char* path : {"resources.requests.cpu", "resources.limits.cpu"})
    workload.copy(*container, path, "cpu", pods.fields);
  pods.command = command_of(*container);
  pods.persistent = mounts_persistent_volume(workload, *container);
  read_environment(workload, *container, all, pods);
  std::vector<std::string_view> others;
  for (const char* path : {"resources.limits.memory", "livenessProbe", "readinessProbe", "lifecycle.preStop"})
    if (field_at(*container, path).kind != Node::Kind::kNull) others.emplace_back(path);
  if (workload.at("spec.strategy").kind != Node::Kind::kNull) others.emplace_back("strategy");
  if (!others.empty()) pods.omissions.push_back(fmt::format("the pods' {}", fmt::join(others, ", ")));
}

void read_flink_deployment(const Resource& deployment, Pods& pods) {
  constexpr std::pair<const char*, const char*> kFields[] = {{"taskManager.replicas", "replicas"},
                                                             {"taskManager.resource.cpu", "cpu"},
                                                             {"taskManager.resources.requests.cpu", "cpu"},
                                                             {"flinkVersion", "version"},
                                                             {"mode", "mode"},
                                                             {"job.parallelism", "parallelism"}};
  for (const auto& [path, name] : kFields) deployment.copy(deployment.at("spec"), path, name, pods.fields);
  pods.flink_options = flattened(deployment.at("spec.flinkConfiguration"), deployment.file);
  pods.omissions.emplace_back("the FlinkDeployment's memory, pod templates, job arguments and upgrade mode");
}

Result<std::vector<Resource>> resources_in(const std::vector<TextFile>& manifests) {
  std::vector<Resource> all;
  for (const TextFile& file : manifests)
    for (TextFile& document : split_documents(file, "---")) {
      Result<Node> root = parse_yaml(document);
      if (!root) return tl::unexpected(root.error());
      document.text.clear();
      for (const Node& item : field_at(*root, "items").items) all.push_back({document, item});
      all.push_back({document, std::move(*root)});
    }
  return all;
}

}  // namespace

Result<Pods> read_pods(const std::vector<TextFile>& manifests, const std::string& wanted, std::string_view role) {
  const Result<std::vector<Resource>> all = resources_in(manifests);
  if (!all) return tl::unexpected(all.error());
  Pods pods;
  std::vector<const Resource*> workloads;
  std::vector<std::string> names;
  for (const Resource& resource : *all) {
    const std::string& kind = resource.kind();
    if (kind == "Deployment" || kind == "StatefulSet" || kind == "FlinkDeployment") {
      workloads.push_back(&resource);
      names.push_back(escape::excerpt(resource.name()));
    }
    if (kind == "HorizontalPodAutoscaler" || kind == "ScaledObject" || kind == "FlinkSessionJob" ||
        kind == "SparkApplication")
      pods.omissions.push_back("the " + kind);
    for (const Node::Entry& entry : resource.at("data").entries)
      if (kind == "ConfigMap" && mentions(entry.key, ".") && !mentions(entry.key, "log"))
        pods.embedded.push_back({resource.file.name, entry.value.text, resource.file.lines_before + entry.line});
  }
  if (workloads.empty() && pods.embedded.empty() && !manifests.empty())
    return manifests.front().error(
        0, "expected a Deployment, a StatefulSet, a FlinkDeployment or a ConfigMap with a file");
  if (workloads.empty()) return pods;
  const bool named = std::ranges::count(workloads, wanted, &Resource::name) != 0;
  if (workloads.size() > 1)
    std::erase_if(workloads, [&](const Resource* each) {
      if (named) return each->name() != wanted;
      return each->kind() != "FlinkDeployment" && container_for(each->at("spec.template.spec"), role) == nullptr;
    });
  if (workloads.size() != 1)
    return manifests.front().error(
        0, fmt::format("there are several workloads; select one with --job: {}", fmt::join(names, ", ")));
  const Resource& workload = *workloads.front();
  pods.kind = workload.kind();
  pods.name = workload.name();
  pods.place = workload.file.place(workload.root.line);
  if (names.size() > 1)
    pods.omissions.push_back(fmt::format("the workloads other than '{}'", escape::excerpt(pods.name)));
  if (pods.kind == "FlinkDeployment")
    read_flink_deployment(workload, pods);
  else
    read_workload(workload, *all, role, pods);
  return pods;
}

void choose_replicas(const Pods& pods, Choices& choices) {
  if (const std::optional<Property> replicas = pods.fields.find({"replicas"}))
    import_property({"cluster.workers.count", "replicas", keys::Form::kCount}, *replicas, choices);
  else if (!pods.kind.empty() && pods.kind != "FlinkDeployment")
    choices.guess("cluster.workers.count", "1", "Kubernetes' default, unless an autoscaler sets the replicas");
}

void choose_cpu(const std::optional<Property>& cpu, Choices& choices) {
  if (!cpu) return;
  const std::string key = "cluster.workers.cores";
  char* end = nullptr;
  double cores = std::strtod(cpu->value.c_str(), &end);
  const std::string_view unit(end);
  if (unit == "m") cores /= 1000;
  const bool valid = cores > 0 && cores < 1e4 && (unit.empty() || unit == "m");
  if (!valid) return choices.ask(key, "VALUE", cpu->from() + ": expected a number of cores such as 2 or 500m");
  choices.choose(key, fmt::format("{}", std::ceil(cores)), cpu->basis(), cpu->from());
  if (cores != std::ceil(cores)) choices.not_simulated(fmt::format("a fraction of a core ({} is rounded up)", cores));
}

}  // namespace wavetank::imports
