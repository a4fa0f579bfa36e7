// Setting rules: the values that `explore --system` and `--vary-settings` give to the keys of a system.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace wavetank {

/// Replaces the values that a search derives from a key's type and default.
struct SettingRule {
  std::string key;  ///< dotted, with `*` for any text; it includes the keys below it
  /// As a scenario writes them; a repeated value is drawn more often. Settings that must accompany a value follow it:
  /// "5; paxos.quorum=3". Empty: the key is not varied.
  std::vector<std::string> values = {};
  uint32_t percent = 0;     ///< of new scenarios that draw this key; 0: as many as for other keys
  std::string reason = {};  ///< why the key is not varied; `--list-settings` prints it
};

/// The duration `longer` stays at least `times` the duration `shorter`, unless one of them is 0s.
struct SettingRatio {
  std::string longer;
  uint32_t times = 1;
  std::string shorter;
};

/// A System may derive from this class too. Both functions are called on a system with default settings.
class SettingRules {
 public:
  virtual ~SettingRules() = default;
  /// The first rule that matches a key applies.
  virtual std::vector<SettingRule> setting_rules() const = 0;
  virtual std::vector<SettingRatio> setting_ratios() const { return {}; }
};

}  // namespace wavetank
