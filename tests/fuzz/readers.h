// The fuzz targets that parsers.cc does not define itself. Each ignores a `letter` that is not one of its own.
#pragma once

#include <string_view>

namespace wavetank {

/// The files that a test or an import reads: scenarios, recipes, deployments, scripts, schemas and kept results.
void fuzz_user_file(char letter, std::string_view text);

/// The bytes that an application or a service sends to Wavetank, and the lines that it logs.
void fuzz_traffic(char letter, std::string_view bytes);

}  // namespace wavetank
