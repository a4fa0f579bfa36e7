// compute, select and key_by: operators that derive the columns and the key of each record from expressions.
#pragma once

#include <string>
#include <vector>

#include "engine/common/model/expression/syntax.h"
#include "engine/common/model/operators/registry.h"

namespace wavetank::engine {

/// The settings of one of these operators, bound to its input.
struct Projection {
  Schema output;
  std::vector<Term> terms;          ///< over the input, one for each output column
  std::vector<uint32_t> key_slots;  ///< of the output, from which Record::key is computed; empty: the key stays
};
std::expected<Projection, SettingError> projection_of(const VertexSpec& vertex, const Schema& input);

VertexType compute_type();
VertexType select_type();
VertexType key_by_type();

}  // namespace wavetank::engine
