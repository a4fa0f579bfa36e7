// Evidence: what a run leaves behind besides its events, for invariants to judge. Whoever runs it gathers this.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "faults/finding.h"
#include "systems/barrier/evidence/services.h"
#include "systems/pipeline/checks/consumer_evidence.h"
#include "systems/pipeline/checks/inputs.h"
#include "systems/pipeline/checks/waiver.h"
#include "wavetank/availability.h"
#include "wavetank/message.h"
#include "wavetank/option.h"
#include "wavetank/time.h"

namespace wavetank::barrier {

/// Output that readers of committed data came to see at once, and since when a complete checkpoint covered all input
/// that the first of it is made of.
struct DeliveryEvidence {
  std::string partition;  ///< "totals/1"
  int64_t checkpoint = 0;
  Time covered;
  Time seen;
  bool missing = false;  ///< it was still not to be seen then
};

/// A record of the input log by its offset.
struct LoggedRecord {
  uint64_t offset = 0;
  int64_t time_ns = 0;
};

struct PlanHistory;  // systems/barrier/evidence/plan_history.h

/// How tasks hang together. Tasks are numbered from 1: what is listed by task has an unused entry first.
struct Topology {
  struct Link {
    uint32_t from = 0;
    uint32_t to = 0;
  };
  std::vector<uint32_t> chain_of_task;
  std::vector<Link> edges;     ///< between chains
  std::vector<Link> channels;  ///< between tasks, by the channel's number
  std::vector<std::string> task_names;
  std::vector<std::string> topic_names;  ///< the source or sink, by the topic's number
  std::vector<int64_t> output_topics;
  /// Null unless the job can rescale. Then the lists above hold the tasks, chains and channels of all its plans.
  std::shared_ptr<const PlanHistory> plans = nullptr;
};

/// What a task may hold.
struct BufferLimits {
  uint32_t credits = 0;  ///< frames that a receiver grants per channel
  uint32_t batches = 0;  ///< batches on the way to the broker at which a sink's task stops working
  uint64_t records = 0;  ///< that may wait for credit on one channel: what a task hands on before it looks again
  uint64_t fetched = 0;  ///< as many more for a source, which hands on all that it has fetched at once
  bool fan_out = false;  ///< one input record can have any number of results, which are all emitted at once
};

/// How long a barrier may take through a channel.
struct ChannelLimits {
  Duration drain;                          ///< for a retransmission and for the records ahead of it
  Duration per_state_mib;                  ///< more, because snapshots share cores and links with the records
  int64_t input_records = 0;               ///< that `drain` allows for
  Duration per_1024_records;               ///< more, if operators emit more records than that
  std::vector<uint32_t> external_writers;  ///< tasks that something other than a channel can backpressure
};

/// A time in which a node did not run, or could not be reached by all.
using NodeAway = NodeInterval;

/// How often checkpoints are due and how long each may take.
struct CheckpointPace {
  Duration interval;
  Duration timeout;
  Duration min_pause;
  uint32_t tolerable_failures = 0;
  uint32_t retained = 1;
  uint32_t used = 0;          ///< older checkpoints, at most, of which one needs objects
  bool rollback = true;       ///< an older checkpoint may replace the latest one
  bool timeout_grows = true;  ///< each expired checkpoint doubles the timeout of the next
  uint32_t max_concurrent = 1;
  bool unaligned = false;  ///< barriers may overtake records
};

/// What brokers may keep of a partition that nobody needs.
struct RetentionLimits {
  std::optional<int64_t> records;
  std::optional<Duration> time;
  bool waits_for_job = true;  ///< input that a retained checkpoint needs must be kept
};

/// What failed in a run without faults.
struct Setback {
  Time at;
  std::string what;  ///< "checkpoint 3 was given up"
};

/// What came of a checkpoint that was restored in a copy of the durable world.
struct RestoreEvidence {
  int64_t checkpoint = 0;                 ///< that was to be restored
  int64_t restored = 0;                   ///< that was
  Time at;                                ///< the moment that was copied
  bool aborted = false;                   ///< it was not tried: brokers had aborted by then what it covers
  std::string trouble;                    ///< why the copy did not come to its end, "" if it did
  std::vector<faults::Finding> findings;  ///< on the copy's output and input log
};

struct ConvergenceFacts {
  Time healed;
  Time converged = Time::never();
  Duration limit;
  std::string missing;  ///< if it did not converge: what was not so, "the job is restarting"
};

/// What was not gathered stays empty: its invariants are then not exercised.
struct Evidence {
  std::vector<pipeline::WaiverReason>
      waivers;  ///< circumstances of the run; each applies to the invariants that list it
  const oracle::OutputEvidence* output = nullptr;
  std::vector<pipeline::IngestEvidence> ingest;
  std::vector<pipeline::ReadingEvidence> readings;
  std::vector<pipeline::LateEvidence> late;
  std::vector<pipeline::SizeEvidence> sizes;
  std::function<std::string(uint64_t fingerprint)> name_record;  ///< as OutputEvidence's
  std::optional<Topology> topology;
  Availability availability = always_available();
  std::vector<NodeAway> away;       ///< for reports; checks use `availability`
  std::optional<Duration> silence;  ///< a worker that heard nothing for this long has ended its tasks
  Duration heard_within;            ///< the coordinator hears a worker that is well at least so often
  bool lossy = false;               ///< the network loses messages even without faults
  bool retries_expected = false;    ///< requests are retried even without faults
  std::vector<DeliveryEvidence> deliveries;
  bool replicas_sync = false;  ///< those of partitions confirm only what is on their disks, as coordinators always do
  uint32_t min_in_sync = 0;    ///< replicas that have what is committed; 0: most of them
  std::optional<RetentionLimits> retention;
  Duration delivery_limit;                          ///< for covered output to be seen, while the job runs undisturbed
  std::vector<pipeline::ControlEvidence> controls;  ///< by partition and offset
  Duration transaction_timeout;
  std::optional<CheckpointPace> pace;
  uint32_t stores = 1;
  bool displaced = false;     ///< a second instance replaced a broker's process, which ran on unobserved
  bool disks_keep = false;    ///< no fault has damaged or replaced the disk of a coordinator or broker
  bool stores_sound = false;  ///< no fault can have damaged, or taken away, what a snapshot store keeps
  std::optional<std::vector<Setback>> setbacks;  ///< of the same scenario and seed without faults
  uint32_t slots_needed = 0;                     ///< by the job
  Duration restart_limit;                        ///< for a job to be deployed once it is due and has its slots
  std::optional<BufferLimits> buffers;
  std::optional<ChannelLimits> channel_limits;
  Duration longest_work;  ///< before a task can read its mail: a whole buffer, while others have their turn on its core
  /// The fingerprints of all records below `offset` in the final input log, added up; nothing if it was not read so
  /// far.
  std::function<std::optional<uint64_t>(uint32_t topic, uint32_t partition, uint64_t offset)> input_fingerprint;
  /// Of the records that stand in a source's partition at `offset` or later and are on time there, the one with the
  /// smallest event time; nothing if there is none.
  std::function<std::optional<LoggedRecord>(uint32_t topic, uint32_t partition, uint64_t offset)> on_time_from;
  Time observed_until;
  std::vector<RestoreEvidence> restores;
  std::optional<ConvergenceFacts> convergence;
  std::optional<std::vector<faults::Episode>> episodes;
  faults::RecoveryLimits recovery_limits;
  bool spare_lost = false;  ///< while input came, one of several coordinators, stores or replicas went away
  const pipeline::ConsumerEvidence* consumer = nullptr;
};

}  // namespace wavetank::barrier
