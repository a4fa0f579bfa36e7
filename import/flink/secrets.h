// Secrets: responses are redacted when they arrive, so that no later step can print or save a credential.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "import/json.h"

namespace wavetank::imports {

/// Stands for a removed value, as in Flink's own responses.
inline constexpr std::string_view kRedacted = "******";

/// `text` without the user info of URLs, the values in `password='x'`, `?token=x`, `"secret":"x"` or `--password x`,
/// and the string literals in SQL calls that encrypt or decrypt.
std::string redact(std::string_view text);

/// A response without stack traces, job parameters, and the values of all configuration options that the importer does
/// not read. Every other string is passed through redact(), and each of `credentials` is removed from it.
Json redact(const Json& response, const std::vector<std::string>& credentials = {});

}  // namespace wavetank::imports
