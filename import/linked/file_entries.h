// Every key that a linked file contains, whether or not an importer reads it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "import/importer.h"

namespace wavetank::imports {

/// One key as the file has it. Its value, and in rare cases its name, may be a secret.
struct FileEntry {
  enum class Role : uint8_t {
    kOption,       ///< in a configuration file, or passed as `-Dname=value`
    kVariable,     ///< of the environment
    kArgument,     ///< of a command
    kField,        ///< of a manifest
    kEngineValue,  ///< in a place that only the engine reads, such as the options of a SQL connector
    kLogging,      ///< in the configuration of a logging library
    kOpaque,       ///< a whole embedded file, or a positional argument
    kSecret,       ///< in a Kubernetes Secret, or a line that may be the rest of a password
  };

  Role role = Role::kOption;
  std::string name;  ///< "spec.template.spec.containers.app.env.LOG_LEVEL"
  std::string own;   ///< the part of `name` that the reader of the value knows: "LOG_LEVEL"
  std::string value;
  int line = 0;
  std::string scope = {};     ///< tells equal names in one file apart: "Deployment", "ConfigMap/application.yml"
  std::string resource = {};  ///< the kind of the Kubernetes resource, if it is in one
};

/// Of a key that is repeated within its scope, only the last. `file` must be one that read_inputs() has accepted, and
/// `inputs` its result.
std::vector<FileEntry> entries_of_file(const TextFile& file, const Importer& importer, const RealInputs& inputs);

}  // namespace wavetank::imports
