// convergence: after healing, the engine comes back by itself within its limit.
#include <fmt/format.h>

#include "systems/barrier/evidence/invariant.h"

namespace wavetank::barrier {

InvariantKind convergence_invariant();

namespace {

class Convergence final : public Invariant {
 public:
  faults::Finding finish(const Evidence& evidence) override {
    Violations violations;
    if (!evidence.convergence) return violations.finding(false, "the run did not reach the end of its faults");
    const ConvergenceFacts& facts = *evidence.convergence;
    if (facts.converged == Time::never()) {
      violations.add(facts.missing.empty() ? "the reason is unknown" : facts.missing);
      return violations.finding(
          true, fmt::format("not recovered within {} (expect.converge_within)", for_people(facts.limit)));
    }
    const Duration taken = facts.converged - facts.healed;
    if (taken > facts.limit)
      violations.add(fmt::format("faults and input ended at {}; the job recovered at {}", to_string(facts.healed),
                                 to_string(facts.converged)));
    return violations.finding(true, fmt::format("settled {} after faults and input ended, limit {}", for_people(taken),
                                                for_people(facts.limit)));
  }
};

}  // namespace

InvariantKind convergence_invariant() {
  return {.name = "convergence",
          .sentence = "After all faults end, the job recovers by itself and finishes its input.",
          .checks =
              "Within `expect.converge_within` after faults and input have ended, the job must be running, have read "
              "its backlog and complete two more checkpoints. It must then finish, and the log must be readable.",
          .witness = "The first of these conditions that was not met in time.",
          .causes =
              "Restart attempts are exhausted, checkpoints always time out, the job restarts in a loop, or a lost "
              "message is never retried.",
          .make = [] { return std::unique_ptr<Invariant>(new Convergence()); }};
}

}  // namespace wavetank::barrier
