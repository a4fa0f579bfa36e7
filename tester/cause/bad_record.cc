// The account of a failure in a run with a bad record.
// The runs without faults had the same good records and passed, so the bad record is what has changed.
#include "faults/bad_record.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "base/counted.h"
#include "base/ranges.h"
#include "tester/cause/fault_accounts.h"
#include "tester/cause/known_patterns.h"
#include "tester/cause/wording.h"

namespace wavetank::tester {
namespace {

std::string bad_record_sentence(const BadRecord& bad) {
  const bool shows_value = !bad.excerpt.empty() && bad.damage != faults::damage::kGiven;
  return fmt::format("Wavetank added {}, a record that {}{}.", place_text(bad.entry), bad.description,
                     shows_value ? ": `" + bad.excerpt + "`" : "");
}

/// "" unless a lost result names its record.
std::string lost_neighbours_sentence(const Record& record, const std::vector<DamagedResult>& damaged) {
  constexpr size_t kMostNamed = 3;
  std::set<size_t> lost;
  for (const DamagedResult& result : damaged)
    if (result.kind == DamagedResult::Kind::kLost && result.inputs.size() == 1) lost.insert(result.inputs.front());
  std::vector<std::string> places;
  for (const size_t index : lost)
    if (places.size() < kMostNamed) places.push_back(place_text(record.input[index]));
  if (places.empty()) return {};
  return fmt::format(" {} {} no result: {}{}.", quantity(lost.size(), "good record"), lost.size() == 1 ? "has" : "have",
                     fmt::join(places, ", "), lost.size() > places.size() ? " and more" : "");
}

void rename_cause(const Pattern& pattern, harness::FailureCause& cause) {
  cause.pattern = pattern.name;
  cause.title = pattern.heading();
  cause.cure = pattern.cure;
  cause.hop.reset();
}

}  // namespace

void explain_bad_records(const Calls& calls, const std::vector<DamagedResult>& damaged,
                         std::vector<harness::FailureCause>& causes) {
  const Record& record = calls.record();
  if (record.header.bad_records.empty()) return;
  std::vector<std::string> sent;
  for (const BadRecord& bad : record.header.bad_records) sent.push_back(bad_record_sentence(bad));
  const std::string opening = fmt::to_string(fmt::join(sent, " "));
  const bool alone = ranges::all_of(record.faults.ledger, [](const faults::LedgerEntry& fault) {
    return fault.kind == faults::kBadRecord || fault.touched == 0;
  });
  const bool only_losses = !damaged.empty() && ranges::all_of(damaged, &DamagedResult::falls_short);
  for (harness::FailureCause& cause : causes) {
    if (alone && is_of_stall(cause)) {
      rename_cause(kStuckAtBadRecord, cause);
    } else if (alone && only_losses && cause.results > 0) {
      rename_cause(kLostWithBadRecord, cause);
      cause.story = opening + lost_neighbours_sentence(record, damaged);
      continue;
    }
    cause.story = cause.story.empty() ? opening : opening + " " + cause.story;
  }
}

}  // namespace wavetank::tester
