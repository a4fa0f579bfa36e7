// Receiver: the receiving end of one channel: puts frames in order, drops doubles, grants credit.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <optional>

#include "engine/common/model/config.h"
#include "engine/flink/model/channel/account.h"
#include "engine/flink/model/channel/messages.h"

namespace wavetank::engine::flink {

/// A frame with its records.
struct Received {
  Frame frame;
  Bytes records;
  uint64_t fingerprint = 0;  ///< of its records, added up; known once it is taken
};

/// A pure core. It holds at most `credits` frames, in order or not.
class Receiver {
 public:
  Receiver(uint32_t channel, uint32_t attempt, const ChannelConfig& config);

  /// Takes a frame of this channel and attempt; false if it was held or taken before, or is beyond the credit.
  bool receive(const Frame& frame, Bytes records);
  /// The next frame in order has arrived.
  bool ready() const { return !window_.empty() && window_.front().has_value(); }
  const Received& front() const { return *window_.front(); }
  /// A frame that has arrived in order and was not taken: taken() <= `sequence` < arrived().
  const Received& queued(uint64_t sequence) const { return *window_[sequence - taken_]; }
  /// Frames with a sequence below have arrived.
  uint64_t arrived() const { return received_; }
  /// Takes the next frame in order, which frees its buffer.
  Received take();
  /// The sender must hear at once: it repeats itself, something is missing, or so many buffers are free again.
  bool urgent(uint32_t free_buffers) const { return asked_ || taken_ >= told_taken_ + free_buffers; }
  /// Something has come twice or out of order since the last acknowledge().
  bool asked() const { return asked_; }
  /// What the sender should know now; urgent() no more.
  FrameAck acknowledge();

  ChannelAccount account() const;

  /// Frames with a sequence below were taken.
  uint64_t taken() const { return taken_; }
  uint64_t held() const { return held_; }
  /// The most it has held at once.
  uint64_t most_held() const { return most_held_; }

 private:
  uint32_t channel_;
  uint32_t attempt_;
  uint32_t credits_;
  bool asked_ = false;       ///< something came that only an acknowledgement answers
  uint64_t told_taken_ = 0;  ///< as of the last acknowledgement
  uint64_t taken_ = 0;       ///< frames below were taken
  uint64_t received_ = 0;    ///< frames below have arrived
  uint64_t held_ = 0;
  uint64_t most_held_ = 0;
  uint64_t records_ = 0;                                               ///< in all frames taken
  uint64_t fingerprint_ = 0;                                           ///< of these records, added up
  boost::container::small_vector<std::optional<Received>, 1> window_;  ///< from taken_ on; mostly one at most
};

}  // namespace wavetank::engine::flink
