// Overlapping dumps are compared at the first offsets of each partition, and then at intervals.
#include "tester/verify/sources/partitions.h"

#include <fmt/format.h>

#include "base/io/records/cells.h"

namespace wavetank::verify {

std::string place_text(const Partition& partition, int64_t position) {
  if (partition.lines) return fmt::format("{} {}", partition.rows ? "row" : "line", position);
  if (partition.number < 0) return fmt::format("offset {}", position);
  return fmt::format("partition {}, offset {}", partition.number, position);
}

Partitions::Offset Partitions::add(uint32_t partition, const records::KafkaRecord& message, size_t file,
                                   bool several_files) {
  constexpr size_t kDenseSamples = 1024;
  constexpr int64_t kSampleStep = 1024;
  State& state = states_[partition];
  const bool rising = state.file != file || message.offset > state.last;
  state.last = rising ? message.offset : state.last;
  state.file = file;
  const bool fresh = state.offsets.insert(message.offset);
  if (several_files && (!fresh || state.samples.size() < kDenseSamples || message.offset % kSampleStep == 0)) {
    const uint64_t hash = records::hash_text(message.value.value_or("")) + static_cast<uint64_t>(message.timestamp_ms);
    if (fresh) state.samples[message.offset] = hash;
    if (const auto sample = state.samples.find(message.offset); sample != state.samples.end() && sample->second != hash)
      return Offset::kConflicting;
  }
  return fresh ? Offset::kNew : rising ? Offset::kRepeated : Offset::kRepeatedInFile;
}

void Partitions::describe(SourceSummary& summary) const {
  for (const State& state : states_) state.offsets.describe(summary);
}

}  // namespace wavetank::verify
