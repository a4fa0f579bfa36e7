// Encoding and decoding the data in flight of a snapshot.
#include "engine/flink/model/channel/channel_state.h"

#include <algorithm>
#include <cstring>

#include "engine/common/model/record/batch.h"

namespace wavetank::engine::flink {
namespace {

/// Downloads choose their chunk size for the weight of state, so an object must not be much heavier.
constexpr uint64_t kMaxWeightRatio = 16;

template <class T>
uint64_t encoded_size(const T& value) {
  codec::Counter counter;
  codec::put(counter, value);
  return counter.size();
}

}  // namespace

StoredTotals totals_of(const ChannelState& channels) {
  StoredTotals totals;
  for (const std::vector<StoredFrame>* frames : {&channels.inputs, &channels.outputs})
    for (const StoredFrame& frame : *frames) {
      totals.records += frame.records.size() / row_bytes(frame.width);
      totals.bytes += frame.records.size();
    }
  return totals;
}

Bytes encode_with_channel_state(TaskState state, ChannelState channels, const WeightConfig& weight) {
  const uint64_t state_bytes = encoded_size(state);
  const uint64_t record_bytes = totals_of(channels).bytes;
  const uint64_t size = state_bytes + encoded_size(channels);
  const uint64_t weighted =
      state_bytes * weight.state + record_bytes * weight.record_bytes() + size - state_bytes - record_bytes;
  const uint64_t heaviest = std::min<uint64_t>(weight.state * kMaxWeightRatio, UINT32_MAX);
  const uint64_t each = std::clamp<uint64_t>(weighted / size, 1, heaviest);
  if (const uint64_t missing = weighted / each - size; missing != 0) {
    BytesBuilder padding(missing);
    std::memset(padding.extend(missing), 0, missing);
    channels.padding = padding.freeze();
  }
  state.operators.push_back(encode(channels));
  Bytes object = encode(state);
  object.weigh(static_cast<uint32_t>(each));
  return object;
}

Result<ChannelState> take_channel_state(std::vector<TaskState>& states, uint64_t checkpoint) {
  ChannelState all{checkpoint};
  for (TaskState& state : states) {
    if (state.operators.empty()) return make_error(ErrorCode::kCorrupt, "a snapshot has no channel state");
    const Result<ChannelState> part = decode<ChannelState>(state.operators.back());
    if (!part) return std::unexpected(part.error());
    state.operators.pop_back();
    if (part->checkpoint != checkpoint) continue;
    all.inputs.insert(all.inputs.end(), part->inputs.begin(), part->inputs.end());
    all.outputs.insert(all.outputs.end(), part->outputs.begin(), part->outputs.end());
  }
  return all;
}

}  // namespace wavetank::engine::flink
