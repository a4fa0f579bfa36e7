// output-gap: no sink goes longer than `expect.output_gap` without committing a new result.
#include <fmt/format.h>

#include "faults/limit_text.h"
#include "systems/barrier/evidence/invariant.h"
#include "systems/pipeline/checks/consumer_evidence.h"

namespace wavetank::barrier {

InvariantKind output_gap_invariant();

namespace {

std::string gap_witness(const faults::OutputGap& gap) {
  return fmt::format("sink {} committed nothing for {}{} from {}{}", gap.sink, gap.censored ? "at least " : "",
                     for_people(gap.length), to_string(gap.began), gap.cause.empty() ? "" : ": " + gap.cause);
}

std::string gap_advice(const pipeline::ConsumerEvidence& consumer) {
  const std::string windows = consumer.longest_window > 0_s ? fmt::format(", and only after a window ({}) has closed",
                                                                          for_people(consumer.longest_window))
                                                            : "";
  return fmt::format(
      "Nothing stalled: results are committed once per checkpoint (engine.checkpoint.interval is {}){}. Commit more "
      "often, or raise expect.output_gap.",
      for_people(consumer.checkpoint_interval), windows);
}

class OutputGapLimit final : public Invariant {
 public:
  faults::Finding finish(const Evidence& evidence) override {
    Violations violations;
    const pipeline::ConsumerEvidence* const consumer = evidence.consumer;
    if (consumer == nullptr || !consumer->gap_limit) return violations.finding(false, "no limit is set");
    const faults::OutputGap& longest = consumer->view.longest_gap;
    if (longest.length == 0_s) return violations.finding(false, "no result was due while input arrived");
    const faults::OutputGap& worst =
        longest.length <= *consumer->gap_limit && consumer->open_gap ? *consumer->open_gap : longest;
    if (worst.censored || worst.length > *consumer->gap_limit) violations.add(gap_witness(worst));
    std::string summary = "longest gap " + faults::with_limit(worst.length, *consumer->gap_limit, worst.censored);
    if (worst.censored) summary += "; output did not resume while input arrived";
    faults::Finding finding = violations.finding(true, std::move(summary));
    if (violations.count() > 0 && worst.cause.empty()) finding.advice = gap_advice(*consumer);
    return finding;
  }
};

}  // namespace

InvariantKind output_gap_invariant() {
  return {.name = "output-gap",
          .sentence = "No sink goes longer than the limit without committing a new result.",
          .checks =
              "The longest time between two commits of new results, for each sink, against `expect.output_gap`. The "
              "first gap starts when the first result is due. A gap that never ends, or ends only because the input "
              "ends, meets no limit. The check is present only if the limit is set.",
          .witness = "Names the sink, the start and length of the gap, and what the results were waiting for.",
          .causes =
              "An idle partition that holds back the watermark, checkpoints that do not complete, a job that is not "
              "running, or a checkpoint interval or window that is longer than the limit.",
          .make = [] { return std::unique_ptr<Invariant>(new OutputGapLimit()); }};
}

}  // namespace wavetank::barrier
