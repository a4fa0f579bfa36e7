// A Flink job's configuration files and manifests, alone or beside its REST responses.
#pragma once

#include "import/flink/flink_job.h"
#include "import/importer.h"

namespace wavetank::imports {

/// The options of config.yaml or flink-conf.yaml as they are written; none if the file is malformed.
std::vector<Property> flink_options_in(const TextFile& file);

/// Adds the options and the version that `job` lacks. A value that is unknown or malformed is asked for.
void add_flink_files(const RealInputs& inputs, FlinkJob& job, Choices& choices);

}  // namespace wavetank::imports
