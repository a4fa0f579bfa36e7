// The sections and expectations of a stream engine.
#include "systems/pipeline/system.h"

#include <algorithm>

#include "systems/pipeline/text/fields.h"
#include "systems/pipeline/text/machine_fields.h"
#include "systems/pipeline/text/rescale_steps.h"

namespace wavetank::pipeline {

std::vector<Section> PipelineSystem::sections() {
  return {
      {"", &real_job_options(), &pipeline, ""},
      {"", &rescale_key_options(), &pipeline, ""},
      {"job", &job_options(), &pipeline.job, "The job graph: sources, operators and sinks.", true},
      {"workload", &workload_options(), &pipeline.workload, "The input records, generated or read from a file."},
      {"expect", &expected_output_options(), &pipeline.expect, ""},
      {"cluster", &machines_options(), &machines},
      {"engine", &engine::engine_options(), &engine,
       "Engine settings, such as checkpointing, heartbeats and restarts."},
      {"kafka", &engine::kafka_options(), &kafka, "Broker settings for `cluster.brokers.replication: kafka`."},
      {"real", &real_options(), &pipeline.real, "The processes that `--real` starts. A simulation ignores them."},
  };
}

std::vector<std::string> PipelineSystem::input_files() const {
  std::vector<std::string> files = {pipeline.workload.file};
  for (const SourceWorkload& source : pipeline.source_workloads) files.push_back(source.workload.file);
  std::erase(files, "");
  return files;
}

scenarios::SystemExpectations PipelineSystem::expectations() const {
  const ExpectedOutput& output = pipeline.expect;
  scenarios::SystemExpectations asked;
  if (output.guarantee != "none")
    asked.guarantees.emplace_back(
        oracle::invariant_of(oracle::guarantee_of_setting(output.guarantee).value_or(guarantee())));
  asked.required_invariants = asked.guarantees;
  if (!pipeline.rescale.empty()) asked.required_invariants.emplace_back("rescaling");
  if (output.output_gap) asked.required_invariants.emplace_back("output-gap");
  if (output.latency != faults::LatencyLimits{}) asked.required_invariants.emplace_back("latency");
  asked.latency = output.latency;
  asked.output_gap = output.output_gap;
  asked.limits.late = output.late;
  asked.limits.dead_letters = output.dead_letters;
  const CountRange nothing{0, 0};
  ptrdiff_t empty_sinks = 0;
  for (const SinkExpectation& sink : output.sinks) {
    if (sink.late && !asked.limits.late) asked.limits.late = CountRange{sink.late->least};
    if (sink.dead_letters && !asked.limits.dead_letters)
      asked.limits.dead_letters = CountRange{sink.dead_letters->least};
    empty_sinks += sink.results == nothing;
  }
  asked.no_delivery_expected =
      output.guarantee == "none" || output.results == nothing ||
      (empty_sinks > 0 &&
       empty_sinks == std::ranges::count(pipeline.job.vertices, engine::VertexKind::kSink, &engine::VertexSpec::kind));
  return asked;
}

}  // namespace wavetank::pipeline
