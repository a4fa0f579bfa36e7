// The `function` operator: its settings, and calls that throw.
#include "engine/common/model/operators/function.h"

#include <utility>

namespace wavetank::engine {
namespace {

const OptionTable& function_options() {
  static const OptionTable table(
      "function",
      with_error_options<FunctionSettings>({
          option("poison", &FunctionSettings::poison,
                 "A condition such as `amount < 0`. The function throws every time it gets a record that matches."),
          option("exceptions", &FunctionSettings::exceptions,
                 "Probability that a call throws a transient exception. A retry of the record may succeed."),
          cost_option(&FunctionSettings::cost),
      }));
  return table;
}

std::vector<std::string> function_mistakes(const VertexSpec& vertex) {
  FunctionSettings settings;
  if (!apply_settings(function_options(), &settings, vertex.settings)) return {};
  return error_setting_mistakes(vertex, settings);
}

BoundSchema bind_function(const VertexSpec& vertex) {
  BoundSchema input = common_input(vertex);
  const std::string poison = function_settings(vertex).poison;
  if (!input || poison.empty()) return input;
  if (const auto term = parse_condition(poison, *input); !term)
    return std::unexpected(SettingError{term.error().message, "poison", 0, term.error().offset});
  return input;
}

}  // namespace

VertexType function_type() {
  return {.name = "function",
          .kind = VertexKind::kOperator,
          .summary = "Stands for user code that can throw. Emits all other records unchanged.",
          .options = &function_options(),
          .mistakes = &function_mistakes,
          .one_by_one = true,
          .starts_chain = true,
          .bind = &bind_function};
}

FunctionSettings function_settings(const VertexSpec& vertex) {
  return settings_as<FunctionSettings>(function_options(), vertex.settings);
}

UserFunction::UserFunction(const FunctionSettings& settings, const Schema& input)
    : policy_(settings), exceptions_(settings.exceptions) {
  if (settings.poison.empty()) return;
  const auto term = parse_condition(settings.poison, input);
  CHECK(term.has_value(), "{}", term.error().message);
  poison_.emplace(*term);
}

size_t UserFunction::process(Batch rows, Time now, Random& random, Emitted& out) {
  retry_at_ = Time::never();
  const std::span<const int64_t> poisoned = poison_ ? poison_->evaluate(rows) : std::span<const int64_t>();
  size_t emitted = 0;
  size_t next = 0;
  for (; next < rows.size(); ++next, tries_ = 0) {
    const bool poison = !poisoned.empty() && poisoned[next] == 1;
    if (!poison && (exceptions_ == Probability::never() || !random.chance(exceptions_))) continue;
    if (++tries_ <= policy_.retries) {
      ++report().retries;
      retry_at_ = now + policy_.backoff.delay(tries_ - 1, random);
      break;
    }
    if (!policy_.dead_letters) {
      report().fatal = FailedRecord{rows[next], tries_};
      break;
    }
    report().dead_letters.push_back({rows[next], tries_});
    out.results.append(rows.subspan(emitted, next - emitted));
    out.late.append(rows.subspan(next, 1));
    emitted = next + 1;
  }
  out.results.append(rows.subspan(emitted, next - emitted));
  return next;
}

}  // namespace wavetank::engine
