// FieldParser: turns one field of an event file into the value of a column.
#pragma once

#include "engine/record/schema.h"
#include "oracle/events/columns.h"
#include "oracle/events/reader.h"

namespace wavetank::pipeline {

class FieldParser {
 public:
  FieldParser(engine::Column column, const event_files::ColumnOptions& options);

  /// A missing, null or empty field is engine::kNull. Decimals are rounded to the scale of the column.
  Result<int64_t> parse(const event_files::Field& field);
  /// Whether values were refused as ambiguous before a later one resolved the ambiguity.
  bool resolved_late() const { return numbers_.resolved_late() || times_.resolved_late(); }

 private:
  Result<int64_t> parse_number(std::string_view text);

  engine::Column column_;
  event_files::NumberColumn numbers_;
  event_files::TimeColumn times_;
};

}  // namespace wavetank::pipeline
