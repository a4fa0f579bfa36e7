// Option tables: how a settings struct declares its YAML keys. One table drives parsing, validation, the JSON Schema,
// the reference, --set and tuning.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "wavetank/decimal.h"
#include "wavetank/distribution.h"
#include "wavetank/random.h"
#include "wavetank/result.h"
#include "wavetank/time.h"

namespace wavetank {

/// Bytes, as a setting: 32KiB, 1MB.
struct ByteSize {
  uint64_t bytes = 0;
  friend constexpr auto operator<=>(ByteSize, ByteSize) = default;
};
/// Bits per second, as a setting: 1Gbit/s; 0 is unlimited.
struct Bandwidth {
  uint64_t bits_per_second = 0;
  friend constexpr auto operator<=>(Bandwidth, Bandwidth) = default;
};
/// Occurrences per second, as a setting: 50k/s, 3/min. Kept per hour so that slow rates stay integers.
struct Rate {
  uint64_t per_hour = 0;
  friend constexpr auto operator<=>(Rate, Rate) = default;
};

/// An inclusive range of counts, as a setting: 1200, 1000..1500, 1000.. or ..1500.
struct CountRange {
  uint64_t least = 0;
  uint64_t most = UINT64_MAX;
  constexpr bool contains(uint64_t count) const { return count >= least && count <= most; }
  friend constexpr bool operator==(CountRange, CountRange) = default;
};

/// Parses one scalar with its unit. On failure the error message names the expected form: "a duration with its unit,
/// such as 5s or 200ms". Counts accept k and M: `10k` is 10000.
Result<void> parse_option(std::string_view text, bool& value);
Result<void> parse_option(std::string_view text, int64_t& value);
Result<void> parse_option(std::string_view text, uint32_t& value);
Result<void> parse_option(std::string_view text, uint64_t& value);
Result<void> parse_option(std::string_view text, Decimal& value);  // 4.20
Result<void> parse_option(std::string_view text, std::string& value);
Result<void> parse_option(std::string_view text, Duration& value);
Result<void> parse_option(std::string_view text, CpuTime& value);  // 3.5ns
Result<void> parse_option(std::string_view text, ByteSize& value);
Result<void> parse_option(std::string_view text, Bandwidth& value);
Result<void> parse_option(std::string_view text, Rate& value);
Result<void> parse_option(std::string_view text, Probability& value);  // 0.1%, 0.001
Result<void> parse_option(std::string_view text, Distribution& value);
Result<void> parse_option(std::string_view text, CountRange& value);

/// The shortest text that parse_option reads back as the same value.
std::string format_option(bool value);
std::string format_option(int64_t value);
std::string format_option(uint32_t value);
std::string format_option(uint64_t value);
std::string format_option(const Decimal& value);
std::string format_option(const std::string& value);
std::string format_option(Duration value);
std::string format_option(CpuTime value);
std::string format_option(ByteSize value);
std::string format_option(Bandwidth value);
std::string format_option(Rate value);
std::string format_option(Probability value);
std::string format_option(const Distribution& value);
std::string format_option(CountRange value);

/// The type of a key's value, for error messages, the schema and the reference.
enum class OptionType : unsigned char {
  kBoolean,
  kInteger,
  kDecimal,
  kText,
  kDuration,
  kCpuTime,
  kByteSize,
  kBandwidth,
  kRate,
  kProbability,
  kDistribution,
  kCountRange,
  kTextList,  ///< a list of strings, or a single string
  kSection,   ///< a map with a table of its own
};

/// A key and its unparsed value, already validated against its table.
struct Setting {
  std::string key;
  std::vector<std::string> values;  ///< one string for a scalar, several for a list
  friend bool operator==(const Setting&, const Setting&) = default;
};

class OptionTable;

/// How the text of a key can hold secrets. Reports, records and reproducers hide them.
enum class SecretForm : uint8_t {
  kUnstated,   ///< treated as kNone
  kNone,       ///< it names or selects something
  kText,       ///< as the login of a URL, or after a name such as `password`
  kCommand,    ///< also as the arguments that known clients take for passwords
  kVariables,  ///< NAME=VALUE, where every value is hidden
  kSettings,   ///< KEY=VALUE, where a value is hidden unless its form or its key shows that it is public
  kRequest,    ///< the parameters of a URL
  kHeaders,    ///< NAME: VALUE
  kFile,       ///< the key names a file, whose secrets a program may log
};

/// One key of a table, with type-erased access to the struct member that it sets. Create it with option() or section().
struct Option {
  std::string name;
  OptionType type = OptionType::kText;
  std::string summary;  ///< one sentence
  bool required = false;
  bool may_be_negative = false;          ///< allows negative durations
  std::vector<std::string> choices;      ///< for kText: the only values allowed, if not empty
  const OptionTable* section = nullptr;  ///< for kSection
  std::function<Result<void>(void* object, std::string_view text)> set;
  std::function<Result<void>(void* object, const std::vector<std::string>& texts)> set_list;  ///< for kTextList
  std::function<std::string(const void* object)> get;
  std::function<std::vector<std::string>(const void* object)> get_list;  ///< for kTextList
  std::shared_ptr<void> (*fresh)() = nullptr;  ///< creates the table's struct with default values
  std::function<void*(void* object)> enter;    ///< for kSection
  SecretForm secrets = SecretForm::kUnstated;  ///< for kText and kTextList

  /// Modifiers for use in a table: option("mode", &Settings::mode, "...").one_of({"fast", "safe"}).
  Option&& must_be_given() && { return required = true, std::move(*this); }
  Option&& or_negative() && { return may_be_negative = true, std::move(*this); }
  Option&& one_of(std::vector<std::string> values) && { return choices = std::move(values), std::move(*this); }
  Option&& with_secrets(SecretForm form) && { return secrets = form, std::move(*this); }
  Option&& without_secrets() && { return secrets = SecretForm::kNone, std::move(*this); }
};

/// The keys of one struct, in the order of the reference. Tables are referred to by address, so make them static.
class OptionTable {
 public:
  OptionTable(std::string name, std::vector<Option> options) : name_(std::move(name)), options_(std::move(options)) {}
  const std::string& name() const { return name_; }
  const std::vector<Option>& options() const { return options_; }
  /// Returns null if there is no such key.
  const Option* find(std::string_view name) const {
    for (const Option& option : options_)
      if (option.name == name) return &option;
    return nullptr;
  }

 private:
  std::string name_;
  std::vector<Option> options_;
};

/// Stores `settings` into `object`, the struct that `table` describes. Fails on the first unknown key or bad value.
Result<void> apply_settings(const OptionTable& table, void* object, const std::vector<Setting>& settings);

template <class T>
constexpr OptionType option_type() {
  if constexpr (std::is_same_v<T, bool>)
    return OptionType::kBoolean;
  else if constexpr (std::is_integral_v<T>)
    return OptionType::kInteger;
  else if constexpr (std::is_same_v<T, Decimal>)
    return OptionType::kDecimal;
  else if constexpr (std::is_same_v<T, Duration>)
    return OptionType::kDuration;
  else if constexpr (std::is_same_v<T, CpuTime>)
    return OptionType::kCpuTime;
  else if constexpr (std::is_same_v<T, ByteSize>)
    return OptionType::kByteSize;
  else if constexpr (std::is_same_v<T, Bandwidth>)
    return OptionType::kBandwidth;
  else if constexpr (std::is_same_v<T, Rate>)
    return OptionType::kRate;
  else if constexpr (std::is_same_v<T, Probability>)
    return OptionType::kProbability;
  else if constexpr (std::is_same_v<T, Distribution>)
    return OptionType::kDistribution;
  else if constexpr (std::is_same_v<T, CountRange>)
    return OptionType::kCountRange;
  else
    return OptionType::kText;
}

/// Declares a key that sets `member`: option("interval", &Checkpoint::interval, "Time between checkpoints."). T is a
/// type that parse_option() accepts, or std::vector<std::string>. The member's initializer is the default.
template <class S, class T>
Option option(std::string name, T S::*member, std::string summary) {
  Option option;
  option.name = std::move(name);
  option.summary = std::move(summary);
  option.fresh = []() -> std::shared_ptr<void> { return std::make_shared<S>(); };
  if constexpr (std::is_same_v<T, std::vector<std::string>>) {
    option.type = OptionType::kTextList;
    option.set = [member](void* object, std::string_view text) -> Result<void> {
      static_cast<S*>(object)->*member = {std::string(text)};
      return {};
    };
    option.set_list = [member](void* object, const std::vector<std::string>& texts) -> Result<void> {
      static_cast<S*>(object)->*member = texts;
      return {};
    };
    option.get = [member](const void* object) {
      std::string text;
      for (const std::string& item : static_cast<const S*>(object)->*member) text += (text.empty() ? "" : ", ") + item;
      return "[" + text + "]";
    };
    option.get_list = [member](const void* object) { return static_cast<const S*>(object)->*member; };
  } else {
    option.type = option_type<T>();
    option.set = [member](void* object, std::string_view text) {
      return parse_option(text, static_cast<S*>(object)->*member);
    };
    option.get = [member](const void* object) { return format_option(static_cast<const S*>(object)->*member); };
  }
  return option;
}

/// Declares a key whose value is a map, described by `table`. The table must outlive the option.
template <class S, class T>
Option section(std::string name, T S::*member, const OptionTable& table, std::string summary) {
  Option option;
  option.name = std::move(name);
  option.type = OptionType::kSection;
  option.summary = std::move(summary);
  option.section = &table;
  option.fresh = []() -> std::shared_ptr<void> { return std::make_shared<S>(); };
  option.enter = [member](void* object) -> void* { return &(static_cast<S*>(object)->*member); };
  return option;
}

}  // namespace wavetank
