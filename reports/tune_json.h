// A tuning as JSON, for programs, and read back from it: everything found, under "schema": "wavetank.tuning/1".
#pragma once

#include <string>
#include <string_view>

#include "reports/json_value.h"
#include "tuning/result/result.h"
#include "wavetank/result.h"

namespace wavetank::reports {

/// Members are those of tuning/result/result.h, written as reports/described_json.h says. Ends in a newline.
std::string to_json(const tuning::Tuning& tuning);

/// Reads what to_json() wrote. Fails when `json` is something else; the message says what and where.
Result<tuning::Tuning> read_tuning(const JsonValue& document);
Result<tuning::Tuning> read_tuning(std::string_view json);

}  // namespace wavetank::reports
