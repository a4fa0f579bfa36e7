// Frames: how values lie one behind the other in a file, so that a torn or damaged one is recognised.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "env/codec.h"

namespace wavetank::engine {

/// Length, a checksum of the content and one of these two, content.
Bytes frame_bytes(const Bytes& content);

/// The content of the frame that begins at `offset`, which moves behind it; nothing, and `offset` stays, if no sound
/// one begins there.
std::optional<Bytes> next_frame(const Bytes& file, uint64_t& offset);

/// Whether a sound frame follows the one that is not, at `offset`: then that one is damaged, and not a torn end.
bool sound_frame_behind(const Bytes& file, uint64_t offset);

/// Tells what a file holds from what a disk has misread: a torn or damaged end reads the same each time.
class EndOfFile {
 public:
  /// Whether the last few readings have all ended with these bytes. Two are too few: of a short end with one wrong bit
  /// every few hundredth pair is alike.
  bool confirmed(const Bytes& end);

 private:
  std::optional<uint64_t> last_;
  uint64_t readings_ = 0;
  uint64_t alike_ = 0;  ///< of the last of them
};

template <class T>
Bytes frame(const T& value) {
  return frame_bytes(encode(value));
}

/// The values in `file` up to the first that is torn or damaged; `good_bytes` is where that one begins.
template <class T>
std::vector<T> read_frames(const Bytes& file, uint64_t& good_bytes) {
  std::vector<T> values;
  good_bytes = 0;
  for (uint64_t next = 0; const std::optional<Bytes> content = next_frame(file, next); good_bytes = next) {
    auto value = decode<T>(*content);
    if (!value) break;
    values.push_back(std::move(*value));
  }
  return values;
}

}  // namespace wavetank::engine
