// The helpers of the stream engines' invariants.
#include "systems/pipeline/invariants/building.h"

#include "faults/judge.h"

namespace wavetank::pipeline {

Finding Violations::finding(bool exercised, std::string summary) const {
  Checker all = checker_;
  if (exercised) all.pass();
  Finding result = all.finding(Availability());
  result.summary = std::move(summary);
  return result;
}

Finding judge_alone(const NamedInvariant& invariant, const faults::History& history, const Availability& availability) {
  return faults::judge({&invariant, 1}, history, availability).front();
}

}  // namespace wavetank::pipeline
