// The inputs of a scenario that are HTTP requests or commands: their servers, their bytes and their mistakes.
#pragma once

#include <vector>

#include "real/spec/application.h"

namespace wavetank::real {

/// Of the keys for requests and for `preload`.
std::vector<SpecMistake> request_mistakes(const ApplicationSpec& spec, const InputSpec& input);

/// Fails if the URL, a header or the body names a `{FIELD}` that the record's `value` lacks.
Result<void> check_request_fields(const InputSpec& input, const std::string& value);

/// Adds them to Setup::requests, and gives each server the port of its URL. `spec` must have no mistakes.
void add_request_inputs(const ApplicationSpec& spec, Setup& setup);

}  // namespace wavetank::real
