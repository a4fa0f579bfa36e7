// TakeoverKinds: how long others take to replace a leader of each role, over all runs of a suite.
#pragma once

#include <string>
#include <vector>

#include "harness/result.h"

namespace wavetank::reports {

/// Takeovers from one role in one scenario.
struct TakeoverKind {
  std::string scenario;
  bool of_broker = false;
  std::vector<const harness::Takeover*> all;  ///< some; the shortest first, those that never ended last

  std::string role() const {
    if (!all.front()->role.empty()) return all.front()->role;
    return of_broker ? "broker" : "coordinator";
  }
  /// The median. It is one that happened, so that its phases add up.
  const harness::Takeover& typical() const { return *all[(all.size() - 1) / 2]; }
  const harness::Takeover& longest() const { return *all.back(); }
};

/// The one with the longest takeover first. `suite` must outlive them.
std::vector<TakeoverKind> takeover_kinds(const harness::SuiteResult& suite);

/// "2.01 s"; "> 2.01 s" of one that never ended.
std::string length_of(const harness::Takeover& takeover);

}  // namespace wavetank::reports
