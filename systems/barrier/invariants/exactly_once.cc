// exactly-once: the committed output is what the reference makes of the final input log.
#include <fmt/format.h>

#include "oracle/rows/row_difference.h"
#include "systems/barrier/evidence/invariant.h"

namespace wavetank::barrier {

InvariantKind exactly_once_invariant();

namespace {

class ExactlyOnce final : public Invariant {
 public:
  faults::Finding finish(const Evidence& evidence) override {
    Violations violations;
    if (evidence.output == nullptr) return violations.finding(false, "no output was compared");
    const oracle::OutputEvidence& output = *evidence.output;
    if (output.guarantee != oracle::Guarantee::kExactlyOnce)
      return violations.finding(false, "the scenario expects another guarantee");
    const std::vector<oracle::RowMismatch> mismatches = oracle::compare_rows(output);
    uint64_t further = 0;
    for (const oracle::RowMismatch& mismatch : mismatches) {
      violations.add(to_string(mismatch, output));
      further += mismatch.count() - 1;
    }
    if (mismatches.empty())
      return violations.finding(!output.expected.empty(),
                                output.expected.empty()
                                    ? "the job produced no output"
                                    : quantity(output.expected.size(), "output record") + ", none lost or duplicated" +
                                          (output.follows_arrivals ? "; exact for this run's arrival order" : ""));
    faults::Finding finding = violations.finding(true, oracle::summarise(mismatches));
    finding.violations += further;
    oracle::count_losses(mismatches, finding);
    return finding;
  }
};

}  // namespace

InvariantKind exactly_once_invariant() {
  return {.name = "exactly-once",
          .sentence = "Every input record counts exactly once in the committed output.",
          .checks =
              "The committed output must equal the result of an independent reference evaluator over the final input "
              "log. Each result carries the fingerprints of its input records, so a lost record cannot cancel out a "
              "duplicated one. Where results depend on arrival order or lateness, the reference evaluates the order "
              "that the run logged.",
          .witness =
              "The result and its expected value, with the lost or duplicated input records if they can be identified.",
          .causes =
              "A transaction expires before it is committed, a source resumes at the wrong offset, a sink acknowledges "
              "a checkpoint before its records are durable, or records overtake a barrier.",
          .waivers = {{pipeline::WaiverReason::kLogUnreadable, ""},
                      {pipeline::WaiverReason::kNothingCommitted, ""},
                      {pipeline::WaiverReason::kUnfinished, "output after the last commit"}},
          .make = [] { return std::unique_ptr<Invariant>(new ExactlyOnce()); }};
}

}  // namespace wavetank::barrier
