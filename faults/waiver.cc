// The wording of waivers.
#include "faults/waiver.h"

#include <fmt/format.h>

namespace wavetank::faults {

std::string waiver_text(std::string_view part, std::string_view reason, uint64_t count) {
  std::string text = fmt::format("{}{}not checked: {}", part, part.empty() ? "" : " ", reason);
  if (count > 0) text += fmt::format(" ({} case{})", count, count == 1 ? "" : "s");
  return text;
}

void waive_finding(Finding& finding, const std::string& reason) {
  finding = {.invariant = finding.invariant,
             .sentence = finding.sentence,
             .verdict = Verdict::kWaived,
             .summary = finding.summary,
             .waivers = {reason}};
}

}  // namespace wavetank::faults
