// Chooses between the keys of an application and those of a job.
#include "real/run/real_keys.h"

#include "real/job/experiment.h"
#include "real/spec/application.h"
#include "systems/pipeline/spec.h"

namespace wavetank::real {

pipeline::PaceSpec& pace_of(scenarios::Scenario& scenario) {
  ApplicationSpec* const spec = application_of(scenario);
  return spec != nullptr ? spec->pace : pipeline::pipeline_of(scenario).real.pace;
}

const pipeline::PaceSpec& pace_of(const scenarios::Scenario& scenario) {
  const ApplicationSpec* const spec = application_of(scenario);
  return spec != nullptr ? spec->pace : pipeline::pipeline_of(scenario).real.pace;
}

std::string time_key_of(const scenarios::Scenario& scenario) {
  if (const ApplicationSpec* const spec = application_of(scenario)) return spec->time;
  return is_stream_job(scenario) ? pipeline::pipeline_of(scenario).real.time : "auto";
}

}  // namespace wavetank::real
