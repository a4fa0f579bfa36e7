// Finding Kafka and Java on this machine, and installing Kafka for its user.
#pragma once

#include <string>

#include "real/kafka/definitions.h"
#include "wavetank/result.h"

namespace wavetank::real {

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
/// The first program of this name in the folders of `path`, which are separated by colons; "" if there is none.
std::string find_program(const std::string& name, const std::string& path);

/// A folder for KafkaInstallation::prepared in the user's cache; "" if it cannot be created.
std::string prepared_folder(const KafkaInstallation& kafka);

/// Has Maven download a broker into the user's cache, and returns its folder. Maven writes to standard error.
Result<std::string> install_kafka();

}  // namespace wavetank::real
