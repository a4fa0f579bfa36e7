// SearchSpace: what a program knows about generating scenarios for one system, beyond the option tables.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "scenarios/scenario.h"
#include "wavetank/setting_rules.h"

namespace wavetank::scenarios::search {

struct SearchSpace {
  std::vector<SettingRule> rules;
  std::vector<SettingRatio> ratios;
  /// Optional: a scenario with a random job. It may be invalid.
  std::function<Scenario(uint64_t seed)> generate = {};
  /// Optional: whether a scenario is cheap enough to search, and could survive random faults.
  std::function<bool(const Scenario&)> suitable = {};
  /// Optional: removes the expectations that depend on the settings.
  std::function<void(Scenario&)> forget_expectations = {};
  /// The rules give only settings that work. A fault-free run that does not converge is then a failure; otherwise its
  /// scenario is discarded.
  bool vetted = false;
};

}  // namespace wavetank::scenarios::search
