// The expected output of Kafka Streams, also after a restore of a partly written changelog.
#pragma once

#include <memory>

#include "engine/kafka_streams/application.h"
#include "engine/operators/witness.h"
#include "systems/pipeline/run/output_model.h"

namespace wavetank::kafka_streams {

/// `taken` has every row that operators took from repartition topics. `restarted`: some task has started twice. Sets
/// the deployment's job and arrivals. All arguments outlive the model.
///
/// Under at_least_once, a changelog write that was interrupted may have reached the changelog for any of its keys. A
/// result that depends on such a write may therefore be that of either state; all others must be exact.
std::unique_ptr<pipeline::OutputModel> make_output_model(pipeline::Deployment& deployment,
                                                         const Application& application,
                                                         const engine::RunWitness& taken, bool restarted);

}  // namespace wavetank::kafka_streams
