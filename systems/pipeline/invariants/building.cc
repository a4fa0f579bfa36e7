// The helpers of the stream engines' invariants.
#include "systems/pipeline/invariants/building.h"

#include "faults/judge.h"

namespace wavetank::pipeline {
namespace {

class FinalInvariant final : public Invariant {
 public:
  explicit FinalInvariant(std::function<Finding()> judge) : judge_(std::move(judge)) {}
  Finding finish(const Availability& /*availability*/) override { return judge_(); }

 private:
  std::function<Finding()> judge_;
};

}  // namespace

Finding Violations::finding(bool exercised, std::string summary) const {
  Checker all = checker_;
  if (exercised) all.pass();
  Finding result = all.finding(Availability());
  result.summary = std::move(summary);
  return result;
}

NamedInvariant final_invariant(std::string_view name, std::string_view sentence, std::function<Finding()> judge) {
  return {std::string(name), std::string(sentence), std::make_unique<FinalInvariant>(std::move(judge))};
}

Finding judge_alone(const NamedInvariant& invariant, const faults::History& history, const Availability& availability) {
  return faults::judge({&invariant, 1}, history, availability).front();
}

}  // namespace wavetank::pipeline
