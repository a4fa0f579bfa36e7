// Secrets: responses are redacted when they arrive, so that no later step can print or save a credential.
#pragma once

#include <string>
#include <vector>

#include "base/io/secrets/redaction.h"
#include "base/json/json_value.h"

namespace wavetank::imports {

/// A response without stack traces, job parameters, and the values of all configuration options that the importer does
/// not read. Every other string is passed through redact(), and each of `credentials` is removed from it.
JsonValue redact_response(const JsonValue& response, const std::vector<std::string>& credentials = {});

}  // namespace wavetank::imports
