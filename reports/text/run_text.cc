// A clause claims only what the run has checked.
#include "reports/text/run_text.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "base/counted.h"
#include "base/ranges.h"
#include "harness/accounting.h"
#include "reports/text/drops.h"
#include "reports/text/scale.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using harness::RunResult;

bool has_verdict(const RunResult& run, std::string_view invariant, Verdict verdict) {
  const auto finding = ranges::find(run.findings, invariant, &Finding::invariant);
  return finding != run.findings.end() && finding->verdict == verdict;
}

}  // namespace

std::string setting_sentence(const std::string& name, const harness::Subject& subject, bool real) {
  std::vector<std::string> facts{subject.system, subject.load};
  std::erase(facts, "");
  const std::string faults = subject.faults.empty() ? "without faults" : "with " + in_prose(subject.faults, 3);
  return fmt::format("This is a {} of `{}`{} {}.", real ? "real run" : "simulation", name,
                     facts.empty() ? "" : fmt::format(" ({})", fmt::join(facts, ", ")), faults);
}

std::string basis_note(const harness::Subject& subject) {
  std::vector<std::string> parts;
  if (!subject.guessed.empty()) parts.push_back(fmt::format("guessed values ({})", in_prose(subject.guessed, 6)));
  if (!subject.unmeasured.empty())
    parts.push_back(
        fmt::format("behaviour that was not measured on the real system ({})", in_prose(subject.unmeasured, 4)));
  return parts.empty() ? "" : fmt::format("These figures rest on {}.", fmt::join(parts, " and on "));
}

std::string harmless_clause(const RunResult& run) {
  const auto may_differ = [](const faults::Finding& each) {
    return each.invariant == "at-least-once" && (each.verdict != Verdict::kHolds || each.doubled > 0);
  };
  if (run.real && !run.accounting && run.counts.late_records == 0 &&
      has_verdict(run, "exactly-once", Verdict::kHolds) && ranges::none_of(run.findings, may_differ))
    return "no result was lost, duplicated or wrong";
  if (!run.accounting || run.accounting->pending > 0 || run.accounting->delivered == 0 ||
      !has_verdict(run, "convergence", Verdict::kHolds))
    return {};
  if (has_verdict(run, "exactly-once", Verdict::kHolds)) return "no record was lost or duplicated";
  const bool checked = run.counts.of_records ? has_verdict(run, "at-least-once", Verdict::kHolds)
                                             : run.outcome == harness::Outcome::kHeld;
  return checked ? fmt::format("no {} was lost", run.accounting->unit) : "";
}

std::string stays_slower_sentence(const RunResult& run) {
  if (!run.stays_slower_by) return {};
  return fmt::format("The job keeps up afterwards, but stays {} slower than without faults.",
                     for_people(*run.stays_slower_by));
}

uint64_t duplicates_of(const RunResult& run) {
  uint64_t duplicates = 0;
  for (const Finding& finding : run.findings) duplicates = std::max(duplicates, finding.doubled * record_weight(run));
  return duplicates;
}

std::vector<std::string> harm_clauses(const RunResult& run) {
  const Accounting accounting = accounting_of(run);
  std::vector<std::string> clauses;
  for (const harness::AccountedCount& each : harness::accounted_counts())
    if (accounting.*each.count != 0 &&
        (each.kind != harness::AccountedCount::Kind::kFate || each.count == &Accounting::lost))
      clauses.push_back(harness::share_text(each, accounting, clauses.empty()));
  // The test of an application compares results, and has no account of its input.
  uint64_t lost = 0;
  for (const Finding& finding : run.findings) lost += run.real && !run.accounting ? finding.lost : 0;
  if (lost > 0) clauses.push_back(fmt::format("{} {} missing", counted(lost, "result"), lost == 1 ? "was" : "were"));
  if (const uint64_t duplicates = duplicates_of(run); duplicates > 0)
    clauses.push_back(fmt::format("{} {} duplicated", counted(duplicates, "result"), duplicates == 1 ? "was" : "were"));
  return clauses;
}

}  // namespace wavetank::reports
