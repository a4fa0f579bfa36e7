// Both doubts follow from the record alone, so a stored run gets them too.
#include "real/compare/recipe_doubts.h"

#include <fmt/format.h>

#include <algorithm>

#include "env/counted.h"
#include "env/text.h"

namespace wavetank::real {
namespace {

/// What a recipe's `send` prints for such a message.
constexpr const char* kUnroutedRemark = "routed to no queue";

/// Only the end of a server or a partition breaks the reader's connection.
bool may_have_reconnected(const Record& record, const std::string& service) {
  const auto is_restart = [&](const ProcessEvent& event) {
    return event.kind == ProcessEvent::Kind::kReady && event.at > Time{} &&
           record.header.nodes[event.node].role == service;
  };
  return std::ranges::any_of(record.events, is_restart) ||
         std::ranges::count(record.faults.ledger, "partition", &faults::LedgerEntry::kind) != 0;
}

}  // namespace

void doubt_dropped_redeliveries(const Record& record, const JudgedOutput& output, const OutputComparison& found,
                                std::vector<Ruling>& rulings) {
  if (output.spec.from.empty() || output.reference.alike == 0 || !may_have_reconnected(record, output.spec.service))
    return;
  const auto has_arrived = [&](const ResultDifference& lost) {
    return std::ranges::count(output.effects.rows, lost.fields, &Row::fields) != 0;
  };
  for (Ruling& ruling : rulings) {
    if (ruling.differences != &found.lost || ruling.weight != Ruling::Weight::kViolation ||
        !std::ranges::all_of(found.lost, has_arrived))
      continue;
    ruling.weight = Ruling::Weight::kDoubt;
    ruling.doubt =
        "which Wavetank may have taken for redeliveries of equal messages. Let the input's `unique` name a field that "
        "reaches this output";
  }
}

std::string unrouted_input_doubt(const Record& record) {
  const auto count =
      std::ranges::count_if(record.input, [](const InputEntry& each) { return mentions(each.error, kUnroutedRemark); });
  if (count == 0) return {};
  return fmt::format(
      "the service routed {} to no queue, which loses them unless their publisher asks for returns. Give the consumer "
      "a durable queue that outlives it",
      quantity(static_cast<uint64_t>(count), "input record"));
}

}  // namespace wavetank::real
