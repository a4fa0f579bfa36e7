// ColumnPlan: the `columns` of a workload, parsed: which are read from the file and how the others are computed.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/common/adapter/spec/spec.h"
#include "engine/common/adapter/workload/workload.h"
#include "engine/common/model/expression/syntax.h"
#include "engine/common/model/operators/vertex.h"

namespace wavetank::adapter {

/// A column that is read from a field of the event file.
struct FileColumn {
  engine::Column column;
  std::string field;
};

/// A hidden column behind the declared ones, which generator functions read.
struct GeneratorInput {
  enum class Kind : uint8_t { kSequence, kRandom, kKey };
  Kind kind = Kind::kRandom;  ///< kRandom: 63 uniform bits
  KeysSpec keys = {};         ///< kKey: the distribution to draw from
};

struct ColumnPlan {
  engine::Schema schema;
  std::vector<std::optional<engine::Term>> terms;  ///< one per column; nothing for the next of `file_columns`
  std::vector<FileColumn> file_columns;
  std::vector<GeneratorInput> inputs;
};

/// SettingError::item is the index of the wrong column.
std::expected<ColumnPlan, engine::SettingError> plan_columns(const WorkloadSpec& spec, const SourceKeys& keys);

/// The columns of a valid workload that are read from its file.
std::vector<FileColumn> file_columns_of(const WorkloadSpec& spec);
/// Which of these reads the key's field. The records are then keyed by that column, as after a key_by.
std::optional<size_t> key_column_of(const WorkloadSpec& spec);

}  // namespace wavetank::adapter
