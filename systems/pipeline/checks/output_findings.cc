// Combining the findings of several sinks.
#include "systems/pipeline/checks/output_findings.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "env/check.h"
#include "systems/barrier/evidence/invariant.h"

namespace wavetank::pipeline {

std::ptrdiff_t severity(faults::Verdict verdict) {
  using enum faults::Verdict;
  static constexpr std::array kAscending{kNotExercised, kHolds, kWaived, kViolated};
  return std::ranges::find(kAscending, verdict) - kAscending.begin();
}

faults::Finding& finding_of(std::string_view invariant, std::vector<faults::Finding>& findings) {
  const auto place = std::ranges::find(findings, invariant, &faults::Finding::invariant);
  CHECK(place != findings.end());
  return *place;
}

bool judge_outputs(std::string_view invariant, Gathered& gathered, const std::vector<WaiverReason>& waivers,
                   std::vector<faults::Finding>& findings) {
  faults::Finding* place = &finding_of(invariant, findings);
  bool first = true;
  for (auto& [sink, output] : gathered.outputs) {
    barrier::Evidence evidence;
    evidence.output = &output;
    evidence.waivers = waivers;
    faults::Finding finding = barrier::judge(*barrier::find_invariant(invariant), faults::History(), evidence);
    if (gathered.outputs.size() > 1) finding.summary = fmt::format("{}: {}", sink, finding.summary);
    if (first) {
      *place = std::move(finding);
    } else {
      place->summary += "; " + finding.summary;
      place->violations += finding.violations;
      place->lost += finding.lost;
      place->doubled += finding.doubled;
      place->witnesses.insert(place->witnesses.end(), finding.witnesses.begin(), finding.witnesses.end());
      for (std::string& waiver : finding.waivers)
        if (std::ranges::count(place->waivers, waiver) == 0) place->waivers.push_back(std::move(waiver));
      if (severity(finding.verdict) > severity(place->verdict)) place->verdict = finding.verdict;
    }
    first = false;
  }
  if (place->verdict == faults::Verdict::kWaived) place->summary = place->waivers.front();
  return place->verdict != faults::Verdict::kViolated;
}

void forget_other_promises(const ExpectedOutput& expect, const std::string& promise,
                           std::vector<faults::Finding>& findings) {
  const bool sizes = expect.results || expect.late || expect.dead_letters || !expect.sinks.empty();
  std::erase_if(findings, [&](const faults::Finding& finding) {
    if (finding.invariant == "output-size") return !sizes;
    if (finding.invariant == "output-gap") return !expect.output_gap;
    if (finding.invariant == "latency") return expect.latency == faults::LatencyLimits{};
    static constexpr std::array<std::string_view, 4> kPromises{"exactly-once", "upsert", "at-least-once",
                                                               "at-most-once"};
    return std::ranges::find(kPromises, finding.invariant) != kPromises.end() && finding.invariant != promise;
  });
}

}  // namespace wavetank::pipeline
