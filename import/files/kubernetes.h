// What Kubernetes manifests say about the pods of one application.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "import/files/syntax.h"

namespace wavetank::imports {

struct Pods {
  std::string kind;  ///< "Deployment", "StatefulSet", "FlinkDeployment"; "": no manifest has any
  std::string name;
  std::string place;
  /// "replicas", "cpu" and "grace"; of a FlinkDeployment also "version", "mode" and "parallelism".
  Properties fields;
  Properties environment;
  std::vector<std::string> command;  ///< with its arguments, in words
  bool persistent = false;           ///< the container mounts a volume that outlives its pod
  std::vector<Property> flink_options;
  std::vector<TextFile> embedded;  ///< files in ConfigMaps, and FLINK_PROPERTIES
  std::vector<std::string> omissions;
};

/// Of several workloads or containers, it takes the one named `wanted`, or else the only one with `role` in its name or
/// command. Fails if that leaves no single workload. Secrets are not read.
Result<Pods> read_pods(const std::vector<TextFile>& manifests, const std::string& wanted, std::string_view role);

void choose_replicas(const Pods& pods, Choices& choices);
void choose_cpu(const std::optional<Property>& cpu, Choices& choices);

}  // namespace wavetank::imports
