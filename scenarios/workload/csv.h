// Quoting of a CSV field (RFC 4180).
#pragma once

#include <string>
#include <string_view>

namespace wavetank::scenarios {

/// `text` as a field: in quotes where it needs them.
std::string csv_field(std::string_view text);

}  // namespace wavetank::scenarios
