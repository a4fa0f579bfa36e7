// Finding Kafka and Java on this machine, and installing Kafka for its user.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tester/kafka/definitions.h"
#include "wavetank/result.h"

namespace wavetank::tester {

struct KafkaInstallation {
  std::string java;
  std::string libraries;  ///< the folder
  std::string version;
  Definitions definitions = {};
  /// A folder in which brokers leave what makes the next ones start faster; "": they start as in production.
  std::string prepared = {};
};

/// In `home`, or else in KAFKA_HOME, or else where install_kafka() puts it. `java` is left empty.
Result<KafkaInstallation> find_kafka(std::string home);
/// In JAVA_HOME, or else on the PATH. Fails if it is older than Kafka needs.
Result<std::string> find_java();

/// A folder for KafkaInstallation::prepared in the user's cache; "" if it cannot be created.
std::string prepared_folder(const KafkaInstallation& kafka);

/// Has Maven download a broker into the user's cache, and returns its folder. Maven writes to standard error.
Result<std::string> install_kafka();

struct MavenPackage {
  std::string group;
  std::string artifact;
  std::string version;
};
/// Puts the packages and their dependencies into `folder` unless that exists, and returns its parent.
Result<std::string> install_with_maven(const std::string& name, const std::vector<MavenPackage>& packages,
                                       const std::filesystem::path& folder);
/// Likewise for the dependencies in `elements`, which are part of a POM. No repository that their POMs name is used.
Result<std::string> install_from_maven_central(const std::string& name, const std::string& elements,
                                               const std::filesystem::path& folder);
/// Wavetank's folder in the user's cache.
std::filesystem::path cache_folder();
/// Sorted, because the order of a folder differs between installations.
std::vector<std::string> jars_in(const std::string& folder);
/// A set-up error, with the command or the step that supplies what is missing.
std::unexpected<Error> missing_piece(std::string message, std::string hint);

}  // namespace wavetank::tester
