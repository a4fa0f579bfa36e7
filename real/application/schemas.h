// The Avro schemas that a scenario names. A record keeps their texts, so that it can be judged on another machine.
#pragma once

#include <vector>

#include "real/application/spec.h"
#include "real/record/record.h"
#include "scenarios/text/problem.h"

namespace wavetank::real {

/// Calls `visit` with the topic and the path of each. `spec` is an ApplicationSpec.
template <class Spec, class Visit>
void for_each_schema(Spec& spec, const Visit& visit) {
  for (auto& input : spec.inputs)
    if (!input.schema.empty()) visit(input.name, input.schema);
  for (auto& output : spec.outputs)
    if (!output.schema.empty()) visit(output.name, output.schema);
}

/// Fails unless each file is a valid .avsc file or a registry's saved response.
tl::expected<std::vector<TopicSchema>, scenarios::Problem> read_schemas(const ApplicationSpec& spec);

}  // namespace wavetank::real
