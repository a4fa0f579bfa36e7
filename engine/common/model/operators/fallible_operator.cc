// What functions and lookups have in common.
#include "engine/common/model/operators/fallible_operator.h"

#include "base/ranges.h"
#include "engine/common/model/operators/async_lookup.h"
#include "engine/common/model/operators/function.h"
#include "engine/common/model/operators/lookup.h"

namespace wavetank::engine {

std::vector<std::string> error_setting_mistakes(const VertexSpec& vertex, const ErrorSettings& settings) {
  constexpr uint32_t kMaxRetries = 1'000'000;
  std::vector<std::string> mistakes;
  if (settings.on_error == "fail" && settings.retries > 0 &&
      ranges::count(vertex.settings, "retries", &Setting::key) != 0)
    mistakes.emplace_back("retries has no effect with on_error: fail; set on_error to retry or dead_letter");
  if (settings.retries > kMaxRetries) mistakes.push_back(fmt::format("retries must be at most {}", kMaxRetries));
  if (settings.backoff < 1_ms) mistakes.emplace_back("backoff must be at least 1ms");
  if (settings.backoff_max < settings.backoff || settings.backoff_max > 3600_s)
    mistakes.push_back(fmt::format("backoff_max is {}; it must be between backoff ({}) and 1h",
                                   format_option(settings.backoff_max), format_option(settings.backoff)));
  return mistakes;
}

bool is_fallible(const VertexSpec& vertex) { return is_function(vertex) || is_lookup(vertex); }

ErrorSettings error_settings_of(const VertexSpec& vertex) {
  if (is_lookup(vertex)) return lookup_settings(vertex);
  return function_settings(vertex);
}

std::unique_ptr<FallibleOperator> make_fallible(const VertexSpec& vertex, int decimals, const WeightConfig& weight) {
  if (!is_fallible(vertex)) return nullptr;
  const Schema input = vertex.input_schema(0, decimals);
  if (is_function(vertex)) return std::make_unique<UserFunction>(function_settings(vertex), input);
  LookupSettings settings = lookup_settings(vertex);
  settings.capacity = weighted_capacity(settings.capacity, weight.of_stream(vertex.input_weight));
  return std::make_unique<AsyncLookup>(settings, input);
}

}  // namespace wavetank::engine
