// Configuration: the options that are set on a Flink cluster, and which of them the import has accounted for.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace wavetank::flink {

/// Options are looked up by their name in Flink 2.0, and are also found under their earlier names.
class Configuration {
 public:
  struct Entry {
    std::string key;  ///< as the cluster spells it
    std::string value;
  };

  Configuration() = default;
  explicit Configuration(std::map<std::string, std::string> values) : values_(std::move(values)) {}

  /// Whether the importer has a use for the value of `key`. The values of all other keys are redacted.
  static bool reads_value_of(std::string_view key);

  /// Whether the cluster's configuration is known at all.
  bool known() const { return !values_.empty(); }
  bool has_key(const std::string& key) const { return values_.contains(key); }

  /// The option, if it is set. CHECKs reads_value_of(name).
  std::optional<Entry> find(std::string_view name) const;
  /// The same, and the caller accounts for the option: it imports it or names it as not simulated.
  std::optional<Entry> take(std::string_view name);
  /// The keys that nobody has taken, sorted.
  std::vector<std::string> remaining() const;

 private:
  std::map<std::string, std::string> values_;
  std::set<std::string> taken_;
};

}  // namespace wavetank::flink
