// The differences from Flink and its surroundings that a run of the barrier engine can reach.
#pragma once

#include <array>

#include "engine/flink/adapter/spec/hazard_names.h"
#include "wavetank/system.h"

namespace wavetank::flink {

inline constexpr DifferenceName kFlinkAdaptiveSlotTimeout{
    "flink-adaptive-slot-timeout",
    "The job had no slot for more than 5 min. Flink's adaptive scheduler then fails it, unless its "
    "resource-wait-timeout is raised."};
inline constexpr DifferenceName kFlinkAutoscaler{
    "flink-autoscaler",
    "The load stayed high over flink_autoscaler_window. The operator's autoscaler would rescale the job.", true};
inline constexpr DifferenceName kFlinkExternalMetadata{
    "flink-external-metadata",
    "The only coordinator lost its disk, and the job with it. With high availability, Flink keeps the job's metadata "
    "outside the JobManager.",
    true};
inline constexpr DifferenceName kFlinkHangTimeouts{
    "flink-hang-timeouts", "The job restarted because a deployment or a commit hung. Flink keeps waiting.", true};
inline constexpr DifferenceName kFlinkHeapObjects{
    "flink-heap-objects",
    "A TaskManager's share of the state exceeds a fifth of its heap, where objects can be five times as large as in a "
    "checkpoint. Accept this if the real job holds that state without running out of memory."};
inline constexpr DifferenceName kFlinkHeapState{
    "flink-heap-state",
    "The state backend keeps the state on the JVM heap, and a TaskManager's share of the state exceeds flink_heap. "
    "Flink then runs out of memory."};
inline constexpr DifferenceName kFlinkHighAvailability{
    .name = "flink-high-availability",
    .sentence = "The only coordinator failed, and the scenario does not set flink_high_availability.",
    .is_question = true};
inline constexpr DifferenceName kFlinkInFlightRestore{
    "flink-in-flight-restore",
    "Checkpoints resumed at once after a restore of in-flight data. Flink first processes that data."};
inline constexpr DifferenceName kFlinkInlineState{
    "flink-inline-state", "A restore could not read the snapshot store. Flink keeps small state in the JobManager.",
    true};
inline constexpr DifferenceName kFlinkLeaderElection{
    "flink-leader-election",
    "A coordinator was cut off or paused, or most were away. Flink's lease tolerates a short absence, and its election "
    "needs no majority of JobManagers."};
inline constexpr DifferenceName kFlinkNetworkBuffers{"flink-network-buffers",
                                                     "A barrier waited behind full buffers, of which Flink has another "
                                                     "number. Set engine.channel.credits to 2 + 8 / the "
                                                     "channels of an input.",
                                                     true};
inline constexpr DifferenceName kFlinkOvertakingWatermarks{
    "flink-overtaking-watermarks",
    "A job with windows restored an at-least-once checkpoint, and an upsert sink or an expected count would show the "
    "partial result that Flink can then emit."};
inline constexpr DifferenceName kFlinkPodCheckpoints{
    "flink-pod-checkpoints",
    "A checkpoint was restored although flink_checkpoints_in_pod is set. Flink can restore only state that is small "
    "enough for the checkpoint's metadata, or whose pod has survived."};
inline constexpr DifferenceName kFlinkProducerBlock{
    "flink-producer-block",
    "A transactional sink waited for its brokers for about a minute or more. Flink's fails after max.block.ms."};
inline constexpr DifferenceName kFlinkProducerPool{"flink-producer-pool",
                                                   "Under flink-1.12, a sink had five uncommitted transactions. Accept "
                                                   "this if your kafkaProducersPoolSize is larger."};
inline constexpr DifferenceName kFlinkRegistrationTimeout{
    "flink-registration-timeout",
    "A worker ran for more than 5 min without a coordinator. Accept this if something restarts your TaskManagers."};
inline constexpr DifferenceName kFlinkRegionDeployment{
    "flink-region-deployment", "All regions restarted where Flink restarts only the failed ones."};
inline constexpr DifferenceName kFlinkRestoredWatermark{
    "flink-restored-watermark",
    "A restored task refused late records that Flink accepts, and an upsert sink or an expected count would show it."};
inline constexpr DifferenceName kFlinkResubmission{
    "flink-resubmission", "A job was submitted again in no time after its savepoint. Set restart_after in the step."};
inline constexpr DifferenceName kFlinkRetractions{
    "flink-retractions",
    "A stateful operator treated updates and deletes as inserts, and the scenario expects a number of results."};
inline constexpr DifferenceName kFlinkRpcTimeout{
    "flink-rpc-timeout",
    "Messages were lost, or delayed by 5 s or more. Flink's data connections can resume later, and a timeout that is "
    "not simulated can restart the job."};
inline constexpr DifferenceName kFlinkSampledCost{
    "flink-sampled-cost",
    "The cost of a record was measured on a sample, and a job with production's state can catch up more slowly. Give "
    "job.busy, or accept this if the sample had production's keys and your tasks have their own cores."};
inline constexpr DifferenceName kFlinkSavepointFormat{
    "flink-savepoint-format",
    "RocksDB inserted each entry of a canonical savepoint, at a speed that depends on the machine. If your savepoints "
    "are native, add this to `ruled_out`."};
inline constexpr DifferenceName kFlinkSavepointRead{
    "flink-savepoint-read", "A rescaled task downloaded whole snapshots. Flink reads only its key groups."};
inline constexpr DifferenceName kFlinkSavepointStop{
    "flink-savepoint-stop", "The job failed between its savepoint and its stop. Flink does not resume it by itself."};
inline constexpr DifferenceName kFlinkSharedFiles{
    "flink-shared-files",
    "A job was restored although a store had lost files of its incremental checkpoints. Flink may still need them."};
inline constexpr DifferenceName kFlinkFileRolling{
    "flink-file-rolling", "A file sink committed at each checkpoint. Flink commits a file only after it has rolled."};
inline constexpr DifferenceName kFlinkPaimonRestart{
    "flink-paimon-restart",
    "A Paimon sink committed restored files. Its committer then fails on purpose, so Flink restarts once more."};
inline constexpr DifferenceName kFlinkSinkGuarantee{
    .name = "flink-sink-guarantee",
    .sentence = "The job restarted, and its output depends on a sink's guarantee, which is a guess.",
    .is_question = true};
inline constexpr DifferenceName kFlinkSlotRefusal{
    .name = "flink-slot-refusal",
    .sentence =
        "The job waited for slots for longer than its restart attempts would last on a standalone cluster, and "
        "the scenario does not set engine.slots.startup_time.",
    .is_question = true};
inline constexpr DifferenceName kFlinkSourceRetries{
    "flink-source-retries", "A source task failed. Flink's KafkaSource retries indefinitely.", true};
inline constexpr DifferenceName kFlinkStateBackend{
    "flink-state-backend",
    "The state backend restores otherwise than by a download: ForSt keeps its files remote, and a full checkpoint is "
    "rebuilt entry by entry."};
inline constexpr DifferenceName kFlinkStateTtl{
    "flink-state-ttl",
    "A job with a `ttl` or `within` was restored, and the scenario expects a number of results. Accept this if your "
    "state expires by event-time timers."};
inline constexpr DifferenceName kFlinkStatelessUpgrade{
    "flink-stateless-upgrade",
    "The upgrade mode is `stateless`, so a deploy, or the operator's restart of a failed job, discards the state. "
    "Accept this if your job can do without it; the model then restores the last checkpoint."};
inline constexpr DifferenceName kFlinkStorageRetries{
    "flink-storage-retries",
    "The snapshot store was unreachable, or misread. Flink's file system client can fail the job sooner."};
inline constexpr DifferenceName kFlinkTableRead{
    "flink-table-read",
    "A table read was restarted, and the scenario expects a number of results. Flink CDC can emit fewer changes."};
inline constexpr DifferenceName kFlinkTaskStart{
    "flink-task-start", "Restored tasks waited for the slowest restore. Flink starts each when it is ready."};
inline constexpr DifferenceName kFlinkWorkerReplacement{
    "flink-worker-replacement",
    "A restarted worker replaced its dead process at once. Accept this if yours have a fixed taskmanager.resource-id; "
    "the model then always does so."};
inline constexpr DifferenceName kFlinkWorkerShutdown{"flink-worker-shutdown",
                                                     "A worker of a Flink before 1.15 was stopped. Such a TaskManager "
                                                     "exits at SIGTERM, and does not release its slots."};
inline constexpr DifferenceName kKafkaExpiryCheck{
    "kafka-expiry-check", "A commit was refused less than 10 s after the transaction timeout. Kafka may accept it."};
inline constexpr DifferenceName kKafkaFailover{
    "kafka-failover", "A broker failed under a Flink profile without `cluster.brokers.replication: kafka`."};
inline constexpr DifferenceName kKafkaUnsyncedWrites{
    "kafka-unsynced-writes",
    "As many brokers as a partition has replicas were without power at once, and had synced their writes. Kafka's do "
    "not, and lose them."};
inline constexpr DifferenceName kLoadBalancerState{"load-balancer-state",
                                                   "The load balancer crashed and kept its choice of a copy for each "
                                                   "record. Accept this if yours stores that choice."};
inline constexpr DifferenceName kRocksDbCache{
    "rocksdb-cache", "State exceeded a worker's memory. RocksDB's cache does better with hot keys."};

inline constexpr std::array kDifferenceNames{kFlinkAdaptiveSlotTimeout,
                                             kFlinkExternalMetadata,
                                             kFlinkHangTimeouts,
                                             kFlinkHeapObjects,
                                             kFlinkHeapState,
                                             kFlinkHighAvailability,
                                             kFlinkInFlightRestore,
                                             kFlinkInlineState,
                                             kFlinkLeaderElection,
                                             kFlinkNetworkBuffers,
                                             kFlinkOvertakingWatermarks,
                                             kFlinkPodCheckpoints,
                                             kFlinkProducerBlock,
                                             kFlinkProducerPool,
                                             kFlinkRegionDeployment,
                                             kFlinkRegistrationTimeout,
                                             kFlinkRestoredWatermark,
                                             kFlinkResubmission,
                                             kFlinkRetractions,
                                             kFlinkRpcTimeout,
                                             kFlinkSampledCost,
                                             kFlinkSavepointFormat,
                                             kFlinkSavepointRead,
                                             kFlinkSavepointStop,
                                             kFlinkSharedFiles,
                                             kFlinkFileRolling,
                                             kFlinkPaimonRestart,
                                             kFlinkSinkGuarantee,
                                             kFlinkSlotRefusal,
                                             kFlinkSourceRetries,
                                             kFlinkStateTtl,
                                             kFlinkStatelessUpgrade,
                                             kFlinkStorageRetries,
                                             kFlinkTableRead,
                                             kFlinkTaskStart,
                                             kFlinkWorkerReplacement,
                                             kFlinkWorkerShutdown,
                                             kKafkaExpiryCheck,
                                             kKafkaFailover,
                                             kKafkaUnsyncedWrites,
                                             kLoadBalancerState,
                                             kRocksDbCache,
                                             kFlinkAutoscaler,
                                             kFlinkStateBackend,
                                             kFlinkDeletedCheckpoint,
                                             kFlinkDiskState,
                                             kFlinkDroppedState,
                                             kFlinkLocalFolder,
                                             kFlinkMissingFolder,
                                             kFlinkNoRestart,
                                             kFlinkNoStandby,
                                             kFlinkNoStart,
                                             kFlinkOverload,
                                             kFlinkPlainSink,
                                             kFlinkTransactionTimeout};

}  // namespace wavetank::flink
