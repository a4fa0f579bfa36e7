// Doubts that come from the way in which a recipe's own client sends or receives.
// These doubts follow from the record alone, so a stored run gets them too.
#include <fmt/format.h>

#include <algorithm>

#include "base/counted.h"
#include "base/ranges.h"
#include "base/text.h"
#include "tester/outputs/doubts.h"

namespace wavetank::tester {
namespace {

/// What a recipe's `send` prints for such a message.
constexpr const char* kUnroutedRemark = "routed to no queue";

/// When a member of the service was last ready again; time 0 if none has restarted.
Time last_restart_of(const Record& record, const std::string& service) {
  Time last{};
  for (const ProcessEvent& event : record.events)
    if (event.kind == ProcessEvent::Kind::kReady && record.header.nodes[event.node].role == service)
      last = std::max(last, event.at);
  return last;
}

/// Only the end of a server or a partition breaks the reader's connection.
bool may_have_reconnected(const Record& record, const std::string& service) {
  return last_restart_of(record, service) > Time{} ||
         ranges::count(record.faults.ledger, "partition", &faults::LedgerEntry::kind) != 0;
}

}  // namespace

void doubt_dropped_redeliveries(const Record& record, const JudgedOutput& output, const OutputComparison& found,
                                std::vector<Ruling>& rulings) {
  if (output.spec.from.empty() || output.reference.alike == 0 || !may_have_reconnected(record, output.spec.service))
    return;
  const auto has_arrived = [&](const ResultDifference& lost) {
    return ranges::count(output.effects.rows, lost.fields, &Row::fields) != 0;
  };
  for (Ruling& ruling : rulings) {
    if (ruling.differences != &found.lost || ruling.weight != Ruling::Weight::kViolation ||
        !ranges::all_of(found.lost, has_arrived))
      continue;
    ruling.weight = Ruling::Weight::kDoubt;
    ruling.doubt =
        "which Wavetank may have taken for redeliveries of equal messages. Let the input's `unique` name a field that "
        "reaches this output";
  }
}

std::string hidden_duplicate_doubt(const Record& record, const JudgedOutput& output) {
  if (output.spec.from.empty() || !output.exactly_once()) return {};
  const Time restart = last_restart_of(record, output.spec.service);
  const auto is_earlier = [&](const faults::LedgerEntry& fault) { return fault.started && fault.start < restart; };
  // One of them is the restart itself, whose own duplicates are written after it.
  if (ranges::count_if(record.faults.ledger, is_earlier) < 2) return {};
  return fmt::format(
      "{} restarted after another fault, so a duplicate that was waiting in {} would look like a redelivery. Test the "
      "two faults separately",
      output.spec.service, output.spec.name);
}

std::string unrouted_input_doubt(const Record& record) {
  const auto count =
      ranges::count_if(record.input, [](const InputEntry& each) { return mentions(each.error, kUnroutedRemark); });
  if (count == 0) return {};
  return fmt::format(
      "the service routed {} to no queue, which loses them unless their publisher asks for returns. Give the consumer "
      "a durable queue that outlives it",
      quantity(static_cast<uint64_t>(count), "input record"));
}

}  // namespace wavetank::tester
