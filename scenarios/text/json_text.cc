// JSON strings.
#include "scenarios/text/json_text.h"

#include "env/escape.h"

namespace wavetank::scenarios {

std::string json_text(std::string_view text) { return escape::json(text); }

}  // namespace wavetank::scenarios
