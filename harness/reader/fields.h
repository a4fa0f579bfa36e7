// Fields: the tables of all keys of a scenario. Reading, checking, --set, schema and documents are driven by them.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario.h"
#include "wavetank/option.h"
#include "wavetank/system.h"

namespace wavetank::harness {

const OptionTable& failures_options();

/// What every fault takes besides its kind; `trigger_options` are those of `on:` and `after:`.
struct FaultFields {
  std::string id;
  std::string as;
  bool permanent = false;
  bool must_touch = true;
};
const OptionTable& fault_options();
const OptionTable& time_trigger_options();   ///< at, every, jitter, phase
const OptionTable& event_trigger_options();  ///< event, message or disk; phase, by, nth, after
const OptionTable& fault_trigger_options();  ///< fault, at: start|end, delay
/// As a scenario writes it; "" if it is not set.
std::string phase_text(faults::CyclePhase phase);

/// One key of the whole scenario, by its dotted path, as documents show it.
struct Field {
  std::string path;  ///< "engine.checkpoint.interval", "faults[].kill.nodes"
  OptionType type = OptionType::kText;
  std::string summary;
  std::string default_text;  ///< in the option table; "" if there is none
  bool required = false;
  std::vector<std::string> choices;
  bool assumed = false;  ///< it stands for the user's load or machines, so its default is an assumption
  SecretForm secrets = SecretForm::kUnstated;
  /// What a user's file gets. In all_fields(), a system's alias and the defaults of production replace `default_text`.
  std::string usual_default = {};
  std::string other_defaults = {};  ///< a sentence on each exception from `usual_default`, each after a space
};
/// Every key that one of `systems` has, sections before what is in them.
std::vector<Field> all_fields(std::span<const SystemKind> systems);

/// "a duration such as 5s": how a type is called and written.
std::string_view describe(OptionType type);
/// The same, or the field's choices.
std::string type_words(const Field& field);
/// The keys that most users need, in the adviser's order. A user's program has none.
std::vector<Field> common_fields(std::span<const SystemKind> systems, const std::vector<Field>& all);

enum class KeyMatch : uint8_t { kLastParts, kWhole };
/// What `wavetank explain KEY` prints; fails with a suggestion when no key matches `key`.
Result<std::string> explain(std::span<const SystemKind> systems, std::string_view key,
                            KeyMatch match = KeyMatch::kLastParts);
/// JSON Schema, draft 7, of a scenario file.
std::string json_schema(std::span<const SystemKind> systems);

}  // namespace wavetank::harness
