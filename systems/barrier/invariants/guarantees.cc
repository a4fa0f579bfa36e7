// upsert, at-least-once, at-most-once: the committed output keeps the weaker promise that the scenario names.
#include <fmt/format.h>

#include <algorithm>

#include "oracle/rows/row_guarantee.h"
#include "systems/barrier/evidence/invariant.h"

namespace wavetank::barrier {

InvariantKind upsert_invariant();
InvariantKind at_least_once_invariant();
InvariantKind at_most_once_invariant();

namespace {

/// From exactly-once, whether or not the guarantee allows them.
struct Deviations {
  uint64_t lost = 0;
  uint64_t doubled = 0;
};

Deviations count_deviations(const oracle::OutputEvidence& output) {
  const std::vector<oracle::RowMismatch> mismatches = oracle::compare_rows(output);
  faults::Finding counts;
  oracle::count_losses(mismatches, counts);
  // A failed attempt may have written a result that its successor did not write in the same form.
  if (output.rewrites || output.reprocessed != 0)
    counts.doubled += static_cast<uint64_t>(
        std::ranges::count(mismatches, oracle::RowMismatch::Kind::kExtra, &oracle::RowMismatch::kind));
  return {counts.lost, counts.doubled};
}

std::string describe(const Deviations& deviations, const oracle::OutputEvidence& output) {
  const auto amount = [](uint64_t count) { return count == 0 ? "none" : std::to_string(count); };
  std::string text = fmt::format("{}, {} lost, {} duplicated", quantity(output.committed.size(), "output record"),
                                 amount(deviations.lost), amount(deviations.doubled));
  if (output.reprocessed != 0) text += fmt::format("; {} processed twice", quantity(output.reprocessed, "record"));
  return text;
}

template <oracle::Guarantee promised, oracle::GuaranteeBreach (*compare)(const oracle::OutputEvidence&)>
class Promise final : public Invariant {
 public:
  faults::Finding finish(const Evidence& evidence) override {
    Violations violations;
    if (evidence.output == nullptr) return violations.finding(false, "no output was compared");
    const oracle::OutputEvidence& output = *evidence.output;
    if (output.guarantee != promised) return violations.finding(false, "the scenario expects another guarantee");
    const oracle::GuaranteeBreach breach = compare(output);
    for (const oracle::RowMismatch& mismatch : breach.mismatches) violations.add(to_string(mismatch, output));
    if (breach.undecided > 0) waive(pipeline::WaiverReason::kAmbiguousResults);
    if (promised == oracle::Guarantee::kUpsert && output.latest_by_key && output.order == oracle::KeyOrder::kAny)
      waive(pipeline::WaiverReason::kUnorderedKeys);
    const Deviations all = count_deviations(output);
    faults::Finding finding =
        violations.finding(!output.expected.empty(),
                           breach.mismatches.empty() ? describe(all, output) : oracle::summarise(breach.mismatches));
    finding.lost = all.lost;
    finding.doubled = all.doubled + output.reprocessed;
    return finding;
  }

  static std::unique_ptr<Invariant> make() { return std::make_unique<Promise>(); }
};

}  // namespace

InvariantKind upsert_invariant() {
  return {.name = "upsert",
          .sentence = "The last result for each key and timestamp counts every input record exactly once.",
          .checks =
              "The last committed result for each key and timestamp must equal the reference result. Earlier results "
              "may differ. With `primary_key: key`, the row of a key that is written last must also be its newest. "
              "Unrelated results must not share a primary key.",
          .witness = "The key and timestamp, the last result and the expected one.",
          .causes =
              "Input is lost or duplicated, a zombie task rewrites an old result after a newer one, or a replay "
              "produces different results than the failed attempt had written.",
          .waivers = {{pipeline::WaiverReason::kLogUnreadable, ""},
                      {pipeline::WaiverReason::kNothingCommitted, ""},
                      {pipeline::WaiverReason::kUnfinished, "output after the last commit"},
                      {pipeline::WaiverReason::kUnorderedKeys, "the final row of each key"}},
          .make = Promise<oracle::Guarantee::kUpsert, oracle::compare_upsert>::make};
}

InvariantKind at_least_once_invariant() {
  return {.name = "at-least-once",
          .sentence = "No input record is missing from the committed output.",
          .checks =
              "The fingerprint of every input record in the reference output must appear in the committed output. "
              "Duplicates are allowed, and counted. In a job that claims this guarantee, a row that no attempt can "
              "have produced is a violation.",
          .witness = "The result, with the missing input records if they can be identified.",
          .causes =
              "Records are acknowledged before they are durable, a failed commit is not retried, or a checkpointed "
              "offset is ahead of the processed input.",
          .waivers = {{pipeline::WaiverReason::kLogUnreadable, ""},
                      {pipeline::WaiverReason::kNothingCommitted, ""},
                      {pipeline::WaiverReason::kUnfinished, "output after the last commit"},
                      {pipeline::WaiverReason::kAmbiguousResults, "some results"}},
          .make = Promise<oracle::Guarantee::kAtLeastOnce, oracle::compare_at_least_once>::make};
}

InvariantKind at_most_once_invariant() {
  return {
      .name = "at-most-once",
      .sentence = "No input record counts twice in the committed output.",
      .checks =
          "No fingerprint of an input record may appear more often than in the reference output. Losses are allowed.",
      .witness = "The result, with the duplicated input records if they can be identified.",
      .causes = "A frame or batch is processed twice, or input with committed output is replayed after a restart.",
      .waivers = {{pipeline::WaiverReason::kLogUnreadable, ""},
                  {pipeline::WaiverReason::kNothingCommitted, ""},
                  {pipeline::WaiverReason::kUnfinished, "output after the last commit"},
                  {pipeline::WaiverReason::kAmbiguousResults, "some results"}},
      .make = Promise<oracle::Guarantee::kAtMostOnce, oracle::compare_at_most_once>::make};
}

}  // namespace wavetank::barrier
