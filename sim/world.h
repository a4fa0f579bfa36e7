// The world simulated: make_world() builds one from plain options; one thread, one queue, one seed.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/disk_contents.h"
#include "sim/trace.h"
#include "wavetank/cluster.h"
#include "wavetank/distribution.h"
#include "wavetank/hash.h"
#include "wavetank/option.h"

namespace wavetank::sim {

/// How one directed link behaves without any fault.
struct LinkOptions {
  Distribution latency = Distribution::constant(1_ms);
  Bandwidth bandwidth{1'000'000'000};  ///< 0: unlimited
  Probability loss;
  Probability duplicate;
  Probability reorder;  ///< this share of datagrams takes an extra latency of its own
};

/// How many bits a disk reads and writes a second; 0: unlimited.
struct DiskSpeed {
  Bandwidth read;
  Bandwidth write;
};

struct WorldOptions {
  uint64_t seed = 1;
  LinkOptions link;
  /// Asked once per directed link, when it is first used; nothing means `link`.
  std::function<std::optional<LinkOptions>(const NodeSpec& from, const NodeSpec& to)> link_override;
  Duration loopback = 10_us;  ///< from actor to actor on one node: in order, never lost
  Distribution disk_latency = Distribution::constant(200_us);
  Bandwidth disk_bandwidth{4'000'000'000};  ///< 0: unlimited
  /// Asked once for each node; nothing means `disk_bandwidth` both ways.
  std::function<std::optional<DiskSpeed>(const NodeSpec& node)> disk_override;
  /// Message bytes are digested too, not only their identities: beside the digest, or, where blocks or steps are kept
  /// to locate a divergence, in it.
  bool digest_payloads = false;
  bool record_blocks = false;          ///< keep the digest of each block, for locating a divergence
  std::optional<uint64_t> keep_block;  ///< keep the steps of this block and of the one before it
  TraceSink* sink = nullptr;           ///< not owned; outlives the world
  /// The world runs this long before Cluster's time 0, with free CPU and bandwidth and short latencies. Actors' clocks
  /// are ahead of Cluster's by this much, and Cluster reports all of the warm-up at time 0.
  Duration warm_up = {};
};

struct WorldCounters {
  uint64_t wakeups = 0;
  uint64_t messages_delivered = 0;
  uint64_t messages_dropped = 0;
  uint64_t bytes_delivered = 0;
  uint64_t events = 0;
};

/// A simulated Cluster, and what only a simulation can say about itself.
class World : public Cluster {
 public:
  /// Stands for everything that has happened so far: same build, options and calls give the same digest.
  virtual Digest digest() = 0;
  /// Stands for the bytes of all messages delivered so far; zero without `digest_payloads`.
  virtual Digest payload_digest() = 0;
  virtual WorldCounters counters() const = 0;
  /// The CPU time of all actors that the node has spawned, and of its busiest running actor.
  virtual std::pair<Duration, Duration> cpu_time(NodeId node) const = 0;
  /// The digests of the filled blocks of kStepsPerBlock records each, if `record_blocks` was asked for.
  virtual const std::vector<Digest>& blocks() const = 0;
  /// The steps of `keep_block`, preceded by those of the block before it, as far as the run got.
  virtual std::vector<TraceStep> kept_steps() const = 0;
  /// The actors of a node as they describe themselves, one paragraph each. For people.
  virtual std::string inspect(NodeId node) const = 0;
  /// What is on a node's disk now: the cached view and the durable one. Copying it copies no bytes.
  virtual const DiskContents& disk_contents(NodeId node) const = 0;
  /// Gives a node that is down another disk.
  virtual void set_disk_contents(NodeId node, DiskContents contents) = 0;
  /// Takes the rank among simultaneous wake-ups that call_at() would take now, and schedules nothing.
  virtual uint64_t reserve_call() = 0;
  /// As call_at() at the moment when `rank` was reserved. `at` must not have passed; a rank is used once.
  virtual void call_reserved(uint64_t rank, Time at, Observer* observer, uint64_t token) = 0;
};

std::unique_ptr<World> make_world(const WorldOptions& options);

}  // namespace wavetank::sim
