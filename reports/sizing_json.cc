// A sizing as JSON, by the description of its structs.
#include "reports/described_json.h"
#include "reports/sizing.h"

namespace wavetank::reports {

std::string to_json(const tuning::Sizing& sizing) {
  JsonValue document = as_json(sizing);
  auto& members = std::get<JsonValue::Object>(document.value);
  members.insert(members.begin(), {"schema", {kSizingSchema.name()}});
  return to_text(document);
}

Result<tuning::Sizing> read_sizing(const JsonValue& document) {
  if (const Result<void> known = kSizingSchema.check(document); !known) return tl::unexpected(known.error());
  tuning::Sizing sizing;
  JsonReading reading;
  reading.read(document, sizing);
  if (!reading.ok()) return make_error(ErrorCode::kInvalid, reading.trouble());
  for (const std::optional<uint64_t>& place : {sizing.recommended, sizing.closest})
    if (place && *place >= sizing.setups.size())
      return make_error(ErrorCode::kInvalid, "recommended or closest: the file has no such setup");
  return sizing;
}

}  // namespace wavetank::reports
