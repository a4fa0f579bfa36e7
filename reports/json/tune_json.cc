// A tuning or a sizing as JSON, by the description of its structs.
#include "reports/json/tune_json.h"

#include "base/ranges.h"
#include "reports/json/described_json.h"
#include "reports/json/migrations.h"
#include "reports/json/tune_migrations.h"

namespace wavetank::reports {
namespace {

JsonValue with_schema(const JsonSchema& schema, JsonValue document) {
  auto& members = std::get<JsonValue::Object>(document.value);
  members.insert(members.begin(), {"schema", {schema.name()}});
  return document;
}

template <class Found>
Result<Found> read_with_schema(const JsonSchema& schema, const JsonValue& document) {
  if (const Result<void> known = schema.check(document); !known) return std::unexpected(known.error());
  Found found;
  JsonReading reading;
  reading.read(document, found);
  if (!reading.ok()) return make_error(ErrorCode::kInvalid, reading.trouble());
  return found;
}

bool is_valid_range(const tuning::Tuning& tuning, const tuning::IntervalRange& range) {
  const auto is_candidate = [&](size_t place) {
    return place < tuning.candidates.size() && range.parameter < tuning.candidates[place].values.size() &&
           range.parameter < tuning.candidates[place].positions.size();
  };
  return range.parameter < tuning.parameters.size() && is_candidate(range.shortest) && is_candidate(range.longest) &&
         ranges::all_of(range.line, is_candidate);
}

}  // namespace

std::string to_json(const tuning::Tuning& tuning) { return to_text(with_schema(kTuningSchema, as_json(tuning))); }
std::string to_json(const tuning::Sizing& sizing) { return to_text(with_schema(kSizingSchema, as_json(sizing))); }

bool is_tuning(const JsonValue& document) {
  return kTuningSchema.is_kind_of(document) || is_tuning_of_variants(document);
}

Result<tuning::Tuning> read_tuning(const JsonValue& document) {
  const JsonValue* const member = is_tuning_of_variants(document) ? document.find("tuning") : &document;
  if (member == nullptr) return tuning_of_variants(document);
  Result<tuning::Tuning> found = read_with_schema<tuning::Tuning>(kTuningSchema, *member);
  if (found && found->recommendation.given && found->recommendation.candidate >= found->candidates.size())
    return make_error(ErrorCode::kInvalid, "recommendation.candidate: the file has no such candidate");
  if (found && found->range && !is_valid_range(*found, *found->range))
    return make_error(ErrorCode::kInvalid, "range: the file has no such candidate or parameter");
  if (found) migrate_tuning(*found);
  return found;
}

Result<tuning::Sizing> read_sizing(const JsonValue& document) {
  Result<tuning::Sizing> found = read_with_schema<tuning::Sizing>(kSizingSchema, document);
  if (found && (found->recommended >= found->setups.size() || found->closest >= found->setups.size()))
    return make_error(ErrorCode::kInvalid, "recommended or closest: the file has no such setup");
  return found;
}

}  // namespace wavetank::reports
