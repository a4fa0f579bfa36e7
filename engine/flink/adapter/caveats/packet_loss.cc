// Retransmission after RFC 6298, and the throughput of TCP Reno. Newer loss recovery does better.
#include "engine/flink/adapter/caveats/packet_loss.h"

#include <cmath>

#include "engine/common/adapter/scale/job_shape.h"
#include "engine/flink/model/control/rpc_connection.h"

namespace wavetank::flink {
namespace {

constexpr double kNegligibleRisk = 1e-3;
constexpr double kSegmentBytes = 1460;

Duration first_timeout(const LossyPath& path) { return engine::flink::kShortestRetransmission + 2 * path.round_trip; }

}  // namespace

/// The timeout doubles until both a packet and its acknowledgement arrive.
Duration LossyPath::longest_stall(double exchanges) const {
  const double failure = 1 - (1 - loss) * (1 - loss);
  double expected = exchanges * failure;  // of those that need another retransmission
  Duration stall;
  for (Duration timeout = first_timeout(*this); expected >= kNegligibleRisk; timeout = 2 * timeout) {
    stall += timeout;
    expected *= failure;
    if (stall >= engine::flink::kLongestRetransmission) return engine::flink::kLongestRetransmission;
  }
  return stall;
}

/// The throughput equation of RFC 5348, section 3.1.
bool LossyPath::carries(double bytes_per_second) const {
  const double seconds_per_segment =
      adapter::seconds_in(round_trip) * std::sqrt(2 * loss / 3) +
      adapter::seconds_in(first_timeout(*this)) * 3 * std::sqrt(3 * loss / 8) * loss * (1 + 32 * loss * loss);
  return bytes_per_second * seconds_per_segment <= kSegmentBytes;
}

}  // namespace wavetank::flink
