// output-size: the sinks hold as many results and late records as the scenario expects.
#include <fmt/format.h>

#include "systems/barrier/evidence/invariant.h"

namespace wavetank::barrier {

InvariantKind output_size_invariant();

namespace {

/// "1200", "1000 to 1500", "at least 1000".
std::string words_of(CountRange range) {
  if (range.least == range.most) return std::to_string(range.least);
  if (range.most == UINT64_MAX) return fmt::format("at least {}", range.least);
  return range.least == 0 ? fmt::format("at most {}", range.most) : fmt::format("{} to {}", range.least, range.most);
}

class OutputSize final : public Invariant {
 public:
  faults::Finding finish(const Evidence& evidence) override {
    Violations violations;
    std::string counts;
    for (const pipeline::SizeEvidence& size : evidence.sizes) {
      const std::string count = fmt::format("{} {} in {}", size.count, size.what, size.where);
      counts += (counts.empty() ? "" : ", ") + count;
      if (!size.expected.contains(size.count))
        violations.add(fmt::format("{}, expected {}", count, words_of(size.expected)));
    }
    if (evidence.sizes.empty()) return violations.finding(false, "the output was not counted");
    return violations.finding(true, std::move(counts));
  }
};

}  // namespace

InvariantKind output_size_invariant() {
  return {.name = "output-size",
          .sentence = "The output contains the expected number of results, late records and dead letters.",
          .checks =
              "After the job finishes, the committed records are counted and compared with `expect.results`, "
              "`expect.late`, `expect.dead_letters` and `expect.sinks`. The check runs only if one of these is set. "
              "The results of an upsert sink are the rows of its table.",
          .witness = "The sink, its record count and the expected count.",
          .causes =
              "A filter or window size is wrong, `out_of_order` is too short for the input, or records were lost or "
              "duplicated.",
          .waivers = {{pipeline::WaiverReason::kLogUnreadable, ""},
                      {pipeline::WaiverReason::kNothingCommitted, ""},
                      {pipeline::WaiverReason::kUnfinished, ""}},
          .make = [] { return std::unique_ptr<Invariant>(new OutputSize()); }};
}

}  // namespace wavetank::barrier
