// The settings of a lookup, their validation, and its output schema.
#include "engine/common/model/operators/lookup.h"

#include <utility>

namespace wavetank::engine {
namespace {

const OptionTable& lookup_options() {
  static const OptionTable table(
      "lookup",
      with_error_options<LookupSettings>({
          option("into", &LookupSettings::into,
                 "Name of the integer column that receives the service's answer, which is `hash(by) % 100`.")
              .must_be_given(),
          option("by", &LookupSettings::by, "The column that is sent to the service."),
          option("order", &LookupSettings::order,
                 "`ordered`: results keep the input order. `unordered`: results are emitted as they complete, but "
                 "never overtake a watermark.")
              .one_of({"ordered", "unordered"}),
          option("capacity", &LookupSettings::capacity,
                 "Maximum number of records in flight per task. A full task backpressures its input."),
          option("timeout", &LookupSettings::timeout, "Time limit for one record, including all its retries."),
          option("request_timeout", &LookupSettings::request_timeout,
                 "A request fails if it is not answered within this time."),
          option("breaker_failures", &LookupSettings::breaker_failures,
                 "Number of consecutive failed requests that open a task's circuit breaker. While it is open, "
                 "requests fail without being sent. 0: no circuit breaker."),
          option("breaker_open", &LookupSettings::breaker_open,
                 "How long the circuit breaker stays open before it lets one trial request through."),
          option("latency", &LookupSettings::latency, "The service's processing time per request."),
          option("service_capacity", &LookupSettings::service_capacity,
                 "Maximum number of requests that the service processes at once; it rejects the rest. 0: no limit."),
          cost_option(&LookupSettings::cost),
      }));
  return table;
}

std::vector<std::string> lookup_mistakes(const VertexSpec& vertex) {
  constexpr uint32_t kMaxCapacity = 100'000;
  LookupSettings settings;
  if (!apply_settings(lookup_options(), &settings, vertex.settings)) return {};
  std::vector<std::string> mistakes = error_setting_mistakes(vertex, settings);
  if (settings.capacity < 1 || settings.capacity > kMaxCapacity)
    mistakes.push_back(fmt::format("capacity must be 1 to {}", kMaxCapacity));
  for (const auto& [key, value] : {std::pair{"timeout", settings.timeout},
                                   {"request_timeout", settings.request_timeout},
                                   {"breaker_open", settings.breaker_open}})
    if (value < 1_ms || value > 24 * 3600_s) mistakes.push_back(fmt::format("{} must be 1ms to 24h", key));
  if (const Duration limit = std::min(settings.timeout, settings.request_timeout);
      limit >= 1_ms && settings.latency.smallest() >= limit)
    mistakes.push_back(fmt::format("every request would time out: latency is {}, but {} is {}", settings.latency.text(),
                                   limit == settings.timeout ? "timeout" : "request_timeout", format_option(limit)));
  return mistakes;
}

BoundSchema bind_lookup(const VertexSpec& vertex) {
  BoundSchema schema = common_input(vertex);
  if (!schema) return schema;
  const LookupSettings settings = lookup_settings(vertex);
  if (!schema->find(settings.by)) return std::unexpected(SettingError{schema->unknown(settings.by), "by"});
  if (const Result<void> added = schema->add({settings.into}); !added)
    return std::unexpected(SettingError{added.error().message, "into"});
  return schema;
}

}  // namespace

VertexType lookup_type() {
  return {.name = "lookup",
          .kind = VertexKind::kOperator,
          .summary = "Calls an external service asynchronously for each record, and appends its answer as a column.",
          .options = &lookup_options(),
          .mistakes = &lookup_mistakes,
          .starts_chain = true,
          .bind = &bind_lookup};
}

LookupSettings lookup_settings(const VertexSpec& vertex) {
  return settings_as<LookupSettings>(lookup_options(), vertex.settings);
}

}  // namespace wavetank::engine
