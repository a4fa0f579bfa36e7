// Importer: how the files of one real system become settings and a job. A new one is a file and a line in importers().
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "import/files/kubernetes.h"
#include "import/files/topics.h"
#include "import/job_draft.h"

namespace wavetank::imports {

/// The files of one import, sorted by their content.
struct RealInputs {
  std::string wanted;   ///< the name that selects one of several workloads or queries
  std::string name;     ///< of the application; "": unknown
  Properties settings;  ///< of all configuration files, with placeholders resolved; a later file wins
  Pods pods;
  KafkaTopics topics;
  std::vector<TextFile> graphs;  ///< plans, topologies or progress reports
  std::optional<TextFile> sql;
  std::vector<std::string> omissions;
};

struct Importer {
  std::string_view name;          ///< on the command line
  std::string_view system;        ///< of the scenario
  std::string_view files;         ///< the kinds that it reads, for people
  std::string_view example;       ///< arguments
  std::string_view role;          ///< a word in the name or the command of a worker's container
  std::string_view graph_marker;  ///< occurs in the file that describes the job; "": there is no such file
  /// The properties in a configuration file; none if it is not one of this system.
  Result<std::vector<Property>> (*parse)(const TextFile& file, RealInputs& inputs);
  /// Chooses what configuration files and manifests determine. `settings_from` repeats this step for every run.
  void (*choose_settings)(RealInputs& inputs, Choices& choices);
  /// Adds the job, its load and a fault.
  Result<void> (*draft_job)(RealInputs& inputs, Choices& choices, JobDraft& job);
};

Importer flink_importer();
Importer kafka_streams_importer();
Importer kafka_consumer_importer();
Importer spark_importer();
Importer celery_importer();
std::span<const Importer> importers();

/// Fails for a file that is unreadable, malformed, or not of a kind that `importer` reads.
Result<RealInputs> read_inputs(const Importer& importer, const std::vector<std::string>& paths,
                               const std::string& wanted);

}  // namespace wavetank::imports
