// A tuning as JSON, by the description of its structs.
#include "reports/tune_json.h"

#include "reports/described_json.h"
#include "reports/json_schema.h"

namespace wavetank::reports {

using tuning::Tuning;

std::string to_json(const Tuning& tuning) {
  JsonValue document = as_json(tuning);
  auto& members = std::get<JsonValue::Object>(document.value);
  members.insert(members.begin(), {"schema", {kTuningSchema.name()}});
  return to_text(document);
}

Result<Tuning> read_tuning(const JsonValue& document) {
  if (const Result<void> known = kTuningSchema.check(document); !known) return tl::unexpected(known.error());
  Tuning tuning;
  JsonReading reading;
  reading.read(document, tuning);
  if (!reading.ok()) return make_error(ErrorCode::kInvalid, reading.trouble());
  if (tuning.recommendation.given && tuning.recommendation.candidate >= tuning.candidates.size())
    return make_error(ErrorCode::kInvalid, "recommendation.candidate: the file has no such candidate");
  return tuning;
}

Result<Tuning> read_tuning(std::string_view json) {
  const Result<JsonValue> document = parse_json(json);
  return document ? read_tuning(*document) : tl::unexpected(document.error());
}

}  // namespace wavetank::reports
