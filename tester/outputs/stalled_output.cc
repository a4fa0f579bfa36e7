// What is wrong in the output of a stalled application, beyond the results that it has yet to write.
// An aggregate may be partial during a stall, so only results that name their input record are examined.
#include <fmt/format.h>

#include "base/counted.h"
#include "base/ranges.h"
#include "tester/outputs/doubts.h"

namespace wavetank::tester {
namespace {

/// By every group that reads its partition.
bool is_committed_everywhere(const InputEntry& input, const ProgressSurvey& survey) {
  bool committed = false;
  for (const GroupOffset& each : survey.offsets) {
    if (each.partition != TopicPartition{input.topic, input.partition}) continue;
    if (each.offset <= input.offset) return false;
    committed = true;
  }
  return committed;
}

}  // namespace

std::string doubt_beyond_stall(const JudgedOutput& output, const OutputComparison& found, const Record& record) {
  const auto committed = ranges::count_if(found.lost_inputs, [&](size_t index) {
    return is_committed_everywhere(record.input[index], record.ending.survey);
  });
  if (committed > 0)
    return fmt::format("{} lacks {} whose input is already committed, which a stall may not explain", output.spec.name,
                       quantity(static_cast<uint64_t>(committed), "result"));
  if (output.reference.contract.mode == OutputContract::Mode::kUpdates || found.wrong_inputs.empty()) return {};
  const Differences none;
  for (const Differences* wrong :
       {&found.lower, &found.impossible, &found.changed, output.exactly_once() ? &found.shifted : &none})
    if (!wrong->empty())
      return fmt::format("{} has {} with other values ({}), which a stall does not explain", output.spec.name,
                         quantity(wrong->size(), "result"), wrong->front().text);
  return {};
}

}  // namespace wavetank::tester
