// A file concerns every job, unless it has only other jobs or only their arguments name it.
#include "engine/registry/imports/fleet.h"

#include <fmt/format.h>

#include <filesystem>

#include "base/escape.h"
#include "base/io/config/flink_jobs.h"
#include "base/ranges.h"
#include "base/text.h"
#include "engine/registry/built_in.h"
#include "harness/reader/migrations.h"
#include "harness/reader/name.h"

namespace wavetank::imports {
namespace {

struct FleetFiles {
  std::vector<std::pair<std::string, config::TextFile>> files;  ///< with their paths
  std::vector<config::Resource> resources;
};

Result<FleetFiles> read_fleet_files(const std::vector<std::string>& paths) {
  FleetFiles fleet;
  std::vector<config::TextFile> manifests;
  for (const std::string& path : paths) {
    Result<config::TextFile> file = config::read_text_file(path);
    if (!file) return std::unexpected(file.error());
    if (config::is_manifest(*file)) manifests.push_back(*file);
    fleet.files.emplace_back(path, std::move(*file));
  }
  return config::resources_in(manifests).transform([&](std::vector<config::Resource> resources) {
    fleet.resources = std::move(resources);
    return std::move(fleet);
  });
}

/// The files that are the job's own: the names of its manifests, and the base names of those that its arguments name.
std::set<std::string> own_files(const config::Resource& job, const std::vector<config::Resource>& all) {
  std::set<std::string> names = config::parameters_of(job, all).named_files;
  names.insert(job.file.name);
  if (const config::Resource* const cluster = config::cluster_of(job, all)) names.insert(cluster->file.name);
  return names;
}

std::string fleet_selection(const config::Resource& job, const std::vector<config::Resource>& all) {
  const std::string& name_space = job.at("metadata.namespace").text;
  const auto has_same_name = [&](const config::Resource& other) {
    return config::is_flink_job(other) && other.name() == job.name();
  };
  return ranges::count_if(all, has_same_name) > 1 && !name_space.empty() ? name_space + "/" + job.name() : job.name();
}

constexpr int kLinkLine = 4;  ///< of `settings_from` in bare_scenario()

/// A stand-in with state, whose plain sink claims nothing about transactions.
std::string bare_scenario(const std::string& file, const FleetJob& job) {
  return fmt::format(
      "version: {}\nname: {}\nsystem: flink\nsettings_from: [{}, {}]\n"
      "job:\n  sources: {{events: {{}}}}\n  operators: {{per_key: {{from: events, running_aggregate: {{}}}}}}\n"
      "  sinks: {{results: {{from: per_key, mode: plain}}}}\n",
      harness::kNewestVersion, escape::json(job.name), escape::json(file), escape::json("job=" + job.selection));
}

/// A problem in the stand-in is the manifest's, and has no line there.
harness::ReadResult read_bare_job(const std::string& path, const FleetJob& job,
                                  const std::vector<std::string>& overrides) {
  const std::string stand_in = path + ".scenario";
  harness::ReadResult read =
      registry::read_scenario_text(stand_in, bare_scenario(std::filesystem::path(path).filename(), job), overrides);
  std::erase_if(read.notes, [](const harness::Problem& note) { return note.line != kLinkLine; });
  for (std::vector<harness::Problem>* problems : {&read.problems, &read.notes})
    for (harness::Problem& problem : *problems)
      if (problem.file == stand_in) problem = {.file = path, .message = problem.message};
  if (read.scenario) read.scenario->path = path;
  return read;
}

}  // namespace

Result<std::vector<FleetJob>> find_fleet(const std::vector<std::string>& paths) {
  constexpr size_t kLongestName = 56;
  const Result<FleetFiles> fleet = read_fleet_files(paths);
  if (!fleet) return std::unexpected(fleet.error());
  std::vector<FleetJob> jobs;
  std::vector<std::set<std::string>> owned;
  for (const config::Resource& resource : fleet->resources) {
    if (!config::is_flink_job(resource)) continue;
    if (resource.name().empty() && ranges::count_if(fleet->resources, config::is_flink_job) > 1)
      return resource.file.error(resource.root.line, "this job needs a metadata.name");
    const std::string selection = fleet_selection(resource, fleet->resources);
    std::string base = harness::as_scenario_name(replaced(selection, "/", "-").substr(0, kLongestName));
    if (base.empty()) base = "job";
    std::string name = base;
    for (int number = 2; ranges::contains(jobs, name, &FleetJob::name); ++number)
      name = fmt::format("{}-{}", base, number);
    jobs.push_back({name, selection, {}});
    owned.push_back(own_files(resource, fleet->resources));
  }
  for (const auto& [path, file] : fleet->files) {
    const auto owns = [&](const std::set<std::string>& names) {
      return names.contains(file.name) || (names.contains(file.base) && !config::is_manifest(file));
    };
    const bool is_shared = ranges::none_of(owned, owns);
    for (size_t i = 0; i < jobs.size(); ++i)
      if (is_shared || owns(owned[i])) jobs[i].paths.push_back(path);
  }
  return jobs;
}

std::set<std::string> files_named_by_jobs(const std::vector<std::string>& paths) {
  std::set<std::string> names;
  const FleetFiles fleet = read_fleet_files(paths).value_or(FleetFiles());
  for (const config::Resource& job : fleet.resources)
    if (config::is_flink_job(job)) names.merge(config::parameters_of(job, fleet.resources).named_files);
  return names;
}

std::vector<harness::ReadResult> read_bare_manifest(const std::string& path,
                                                    const std::vector<std::string>& overrides) {
  const Result<config::TextFile> file = config::read_text_file(path);
  if (!file || !config::is_manifest(*file) ||
      !mentions_any(file->text, {"FlinkDeployment", "FlinkSessionJob", "FlinkBlueGreenDeployment"}) ||
      !mentions(file->text, "flink.apache.org/"))
    return {};
  Result<std::vector<FleetJob>> jobs = find_fleet({path});
  if (!jobs) return {{.problems = {{.file = path, .message = jobs.error().message}}}};
  if (jobs->empty()) jobs->push_back({.name = "cluster"});
  std::vector<harness::ReadResult> results;
  for (const FleetJob& job : *jobs) results.push_back(read_bare_job(path, job, overrides));
  return results;
}

}  // namespace wavetank::imports
