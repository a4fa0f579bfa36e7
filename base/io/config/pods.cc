// Selecting one container among the workloads. A part of a name never decides.
#include "base/io/config/pods.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/escape.h"
#include "base/io/config/api_versions.h"
#include "base/io/config/flink_jobs.h"
#include "base/ranges.h"
#include "base/text.h"

namespace wavetank::config {
namespace {

/// Keeps the candidates that match, if there are any.
template <class Predicate>
void prefer(std::vector<Pods>& candidates, Predicate matches) {
  if (ranges::any_of(candidates, matches)) std::erase_if(candidates, [&](const Pods& each) { return !matches(each); });
}

std::set<std::string> workload_names(const std::vector<Pods>& candidates) {
  std::set<std::string> names;
  for (const Pods& each : candidates) names.insert(escape::excerpt(each.name));
  return names;
}

std::string namespace_in(const std::vector<Resource>& all, const Pods& pods) {
  for (const Resource& resource : all)
    if (resource.place() == pods.place && resource.name() == pods.name) return resource.at("metadata.namespace").text;
  return {};
}

bool runs_job_manager(const Pods& pods) { return pods.runs("jobmanager") || pods.runs("standalone-job"); }

/// Checks the workloads that the import reads. The others may have any version.
Result<void> check_workload_versions(const std::vector<Resource>& all, const std::vector<Pods>& offered,
                                     const Pods& selected) {
  for (const Pods& pods : offered) {
    const bool is_selected = pods.place == selected.place && pods.name == selected.name;
    if (!is_selected && !(selected.runs("taskmanager") && runs_job_manager(pods))) continue;
    for (const Resource& resource : all)
      if ((resource.place() == pods.place && resource.name() == pods.name) ||
          (resource.kind() == "FlinkDeployment" && resource.name() == pods.session_cluster))
        if (Result<void> known = check_api_version(resource); !known) return known;
  }
  return {};
}

/// The JobManager's configuration decides checkpoints and restarts, also if its TaskManagers have another.
void add_job_manager_files(const std::vector<Pods>& all, Pods& pods) {
  std::vector<Pods> managers = all;
  std::erase_if(managers, [](const Pods& each) { return !runs_job_manager(each); });
  if (!pods.runs("taskmanager") || managers.empty()) return;
  if (managers.size() > 1)
    return pods.findings.unresolved("jobmanager.options", "several workloads run a JobManager; give only one");
  pods.embedded.insert(pods.embedded.end(), managers[0].embedded.begin(), managers[0].embedded.end());
  pods.commands.insert(pods.commands.end(), managers[0].commands.begin(), managers[0].commands.end());
  pods.job_manager_mounts = managers[0].mounts;
}

void add_exclusive_claims(const std::vector<Resource>& all, Pods& pods) {
  const std::string own_namespace = namespace_in(all, pods);
  for (const Resource& claim : all) {
    const std::string& its_namespace = claim.at("metadata.namespace").text;
    const std::vector<Node>& modes = claim.at("spec.accessModes").items;
    if (claim.kind() != "PersistentVolumeClaim" || ranges::count(modes, "ReadWriteMany", &Node::text) != 0 ||
        (!its_namespace.empty() && !own_namespace.empty() && its_namespace != own_namespace))
      continue;
    for (const Node& mode : modes)
      if (is_among(mode.text, "ReadWriteOnce ReadWriteOncePod"))
        pods.exclusive_claims.set(claim.name(), {"accessModes", mode.text, claim.file.place(mode.line)});
  }
}

void name_other_resources(const std::vector<Resource>& all, Pods& pods) {
  for (const Resource& resource : all) {
    const std::string& kind = resource.kind();
    if (is_among(kind, "HorizontalPodAutoscaler ScaledObject") &&
        (resource.at("spec.scaleTargetRef.name").text == pods.name ||
         resource.at("spec.scaleTargetRef.deploymentName").text == pods.name))
      pods.findings.unresolved(kind + ".spec", resource.place() + ": the model does not change the replicas");
  }
}

}  // namespace

void Pods::set_command(const Command& arguments) {
  commands = commands_run_by(arguments, place, environment);
  for (const std::string& argument : arguments)
    for (const std::string& word : words_of(replaced(replaced(argument, "${", "$"), "$", " $"), " \t\n\"'}:;"))
      if (word.starts_with('$')) expanded.insert(letters_of(word));
}

bool Pods::runs(std::string_view program) const {
  return !program.empty() && ranges::any_of(commands, [&](const Command& command) {
    return position_of_program(command, program) < command.size();
  });
}

bool Selection::names(const std::string& name) const {
  return !name.empty() && mentions("/" + job + "/", "/" + name + "/");
}

Result<Pods> read_pods(const std::vector<Resource>& all, const Properties& variables, const Selection& selection,
                       const WorkerSigns& signs) {
  std::vector<Pods> offered = kubernetes_pods(all, variables);
  for (const Resource& resource : all)
    if (resource.kind() == "FlinkSessionJob")
      offered.push_back(session_job_pods(resource, all));
    else if (is_among(resource.kind(), "FlinkDeployment SparkApplication") && !runs_session_job(resource, all))
      offered.push_back(operator_pods(resource));
    else if (resource.kind().empty())
      std::ranges::move(compose_pods(resource, variables), std::back_inserter(offered));
  if (offered.empty()) {
    Pods none{.environment = variables};
    for (const Resource& resource : all) std::ranges::move(files_in(resource), std::back_inserter(none.embedded));
    return none;
  }
  std::vector<Pods> left = offered;
  prefer(left, [&](const Pods& each) { return selection.names(each.name); });
  const auto namespace_of = [&](const Pods& pods) { return namespace_in(all, pods); };
  prefer(left, [&](const Pods& each) { return selection.job.starts_with(namespace_of(each) + "/"); });
  prefer(left, [&](const Pods& each) { return selection.job.ends_with("/" + each.container); });
  prefer(left, [&](const Pods& each) { return each.kind == signs.kind; });
  prefer(left, [&](const Pods& each) { return each.runs(signs.program); });
  prefer(left, [](const Pods& each) { return each.fields.find({"upgrade"}).has_value(); });  // a cluster with a job
  if (workload_names(left).size() > 1)
    return all.front().file.error(0, fmt::format("there are several workloads; select one with {}: {}",
                                                 selection.job_option, fmt::join(workload_names(offered), ", ")));
  prefer(left, [](const Pods& each) { return each.is_default; });
  std::set<std::string> containers;
  for (const Pods& each : left) containers.insert(escape::excerpt(each.name + "/" + each.container, 120));
  if (containers.size() > 1)
    return all.front().file.error(0, fmt::format("there are several containers; select one with {}: {}",
                                                 selection.job_option, fmt::join(containers, ", ")));
  std::set<std::string> qualified;
  for (const Pods& each : left)
    if (!namespace_of(each).empty()) qualified.insert(escape::excerpt(namespace_of(each) + "/" + each.name, 120));
  if (qualified.size() > 1)
    return all.front().file.error(0, fmt::format("several namespaces have this workload; select one with {}: {}",
                                                 selection.job_option, fmt::join(qualified, ", ")));
  if (left.size() > 1)
    return make_error(ErrorCode::kInvalid,
                      fmt::format("{}: this workload is also at {}; give one of them, or merge them first, as with "
                                  "`kubectl kustomize` or `docker compose config`",
                                  left[1].place, left[0].place));
  Pods& pods = left.front();
  if (const Result<void> known = check_workload_versions(all, offered, pods); !known)
    return std::unexpected(known.error());
  if (workload_names(offered).size() > 1)
    pods.findings.not_simulated(fmt::format("the workloads other than '{}'", escape::excerpt(pods.name)));
  pods.name_space = namespace_of(pods);
  for (const Resource& resource : all)
    if (resource.place() == pods.place && resource.name() == pods.name && is_flink_job(resource))
      pods.job = parameters_of(resource, all);
  add_job_manager_files(offered, pods);
  add_exclusive_claims(all, pods);
  name_other_resources(all, pods);
  return std::move(pods);
}

std::vector<TextFile> embedded_configuration(const Pods& pods, Result<bool> (*recognises)(const TextFile&),
                                             Findings& findings) {
  std::vector<TextFile> files;
  for (const TextFile& file : pods.embedded) {
    const Result<bool> known = recognises(file);
    if (known.value_or(false))
      files.push_back(file);
    else if (!known && (file.base.ends_with(".yaml") || file.base.ends_with(".yml") || !mentions(file.base, ".")))
      findings.unresolved("embedded.file", known.error().message);
    else
      findings.unread_settings("the file that is embedded at " + file.place(0));
  }
  return files;
}

Properties resolved_in_order(const std::vector<Property>& written, const Pods& pods) {
  Properties latest;
  for (const Property& property : written) latest.add(property);
  for (const Property& option : pods.options) latest.add(option);
  Properties settings;
  for (const auto& [name, property] : latest.all()) settings.add(resolved(property, pods.environment, latest));
  return settings;
}

}  // namespace wavetank::config
