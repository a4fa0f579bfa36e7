// Judging a run by every invariant of the registry.
#include "systems/barrier/evidence/invariant.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "env/check.h"

namespace wavetank::barrier {

Timeliness Invariant::require(Interval what, Duration within, const Uptime& needs, Time end) {
  const Timeliness result = wavetank::require(what, within, needs, end);
  if (result.verdict == faults::Verdict::kWaived) waive(pipeline::WaiverReason::kUnavailable, 1);
  return result;
}

const InvariantKind* find_invariant(std::string_view name) {
  for (const InvariantKind& kind : invariant_kinds())
    if (kind.name == name) return &kind;
  return nullptr;
}

std::vector<faults::Finding> judge(const faults::History& history, const Evidence& evidence) {
  std::vector<std::unique_ptr<Invariant>> invariants;
  for (const InvariantKind& kind : invariant_kinds()) invariants.push_back(kind.make());
  for (const auto& invariant : invariants) invariant->begin(evidence);
  // Each takes many events in a row, as many as stay in the cache: so does what it keeps of them.
  constexpr size_t kAtOnce = faults::History::kChunk / 16;
  for (size_t first = 0; first < history.size(); first += kAtOnce) {
    const std::span events(&history[first], std::min(kAtOnce, history.size() - first));
    for (const auto& invariant : invariants)
      for (const Event& event : events) invariant->observe(event);
  }
  std::vector<faults::Finding> findings;
  for (size_t i = 0; i < invariants.size(); ++i)
    findings.push_back(named(invariant_kinds()[i], *invariants[i], evidence));
  return findings;
}

faults::Finding judge(const InvariantKind& kind, const faults::History& history, const Evidence& evidence) {
  const std::unique_ptr<Invariant> invariant = kind.make();
  invariant->begin(evidence);
  for (size_t i = 0; i < history.size(); ++i) invariant->observe(history[i]);
  return named(kind, *invariant, evidence);
}

faults::Finding named(const InvariantKind& kind, Invariant& invariant, const Evidence& evidence) {
  faults::Finding finding = invariant.finish(evidence);
  finding.invariant = kind.name;
  finding.sentence = kind.sentence;
  for (const auto& waived : invariant.waived())
    CHECK(std::ranges::count(kind.waivers, waived.first, &pipeline::Waiver::reason) != 0,
          "{} does not list the waiver '{}'", kind.name, to_string(waived.first));
  for (const pipeline::Waiver& waiver : kind.waivers)
    if (const auto own = invariant.waived().find(waiver.reason); own != invariant.waived().end())
      pipeline::apply(waiver, finding, own->second);
    else if (std::ranges::count(evidence.waivers, waiver.reason) != 0)
      pipeline::apply(waiver, finding);
  return finding;
}

void waive_all(pipeline::WaiverReason reason, std::span<faults::Finding> findings) {
  for (faults::Finding& finding : findings)
    if (const InvariantKind* kind = find_invariant(finding.invariant))
      for (const pipeline::Waiver& waiver : kind->waivers)
        if (waiver.reason == reason) pipeline::apply(waiver, finding);
}

std::string quantity(uint64_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

faults::Finding Violations::finding(bool exercised, std::string summary) const {
  faults::Finding finding;
  finding.verdict = count_ > 0  ? faults::Verdict::kViolated
                    : exercised ? faults::Verdict::kHolds
                                : faults::Verdict::kNotExercised;
  finding.summary = std::move(summary);
  finding.witnesses = witnesses_;
  finding.violations = count_;
  return finding;
}

}  // namespace wavetank::barrier
