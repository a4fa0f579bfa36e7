// The engine's settings as option tables.
#include "engine/config.h"

namespace wavetank::engine {
namespace {

const OptionTable& checkpoint_options() {
  static const OptionTable table(
      "engine.checkpoint",
      {
          option("interval", &CheckpointConfig::interval, "Time between two triggers."),
          option("timeout", &CheckpointConfig::timeout, "A checkpoint that takes longer is aborted."),
          option("min_pause", &CheckpointConfig::min_pause, "Least time between one completion and the next trigger."),
          option("tolerable_failures", &CheckpointConfig::tolerable_failures,
                 "Failed checkpoints in a row that the job survives; one more restarts it."),
          option("retained", &CheckpointConfig::retained, "Completed checkpoints that are kept."),
          option("may_double", &CheckpointConfig::may_double,
                 "Whether a job whose newest checkpoint is unreadable starts from an older one though output committed "
                 "since then will be written again; else it fails."),
          option("random_start", &CheckpointConfig::random_start,
                 "Whether the first checkpoint of an attempt comes at a random point of the first interval, as in "
                 "Flink; else at its end."),
          option(
              "incremental", &CheckpointConfig::incremental,
              "Whether a snapshot stores only what has changed since the last complete checkpoint, until its parts are "
              "merged."),
      });
  return table;
}

const OptionTable& heartbeat_options() {
  static const OptionTable table(
      "engine.heartbeat",
      {
          option("interval", &HeartbeatConfig::interval, "Time between two heartbeats of a worker."),
          option("timeout", &HeartbeatConfig::timeout,
                 "Silence after which the coordinator gives a worker up, and a worker its tasks."),
          option("rpc_failures", &HeartbeatConfig::rpc_failures,
                 "Heartbeats that must fail before a worker whose process has died counts as lost, as in Flink: until "
                 "then the job is deployed there again, in vain. 0: the closed connection is enough."),
      });
  return table;
}

const OptionTable& startup_options() {
  static const OptionTable table(
      "engine.startup", {
                            option("process", &StartupConfig::process, "Time until a worker's new process registers."),
                            option("first_tasks", &StartupConfig::first_tasks,
                                   "Time until the first tasks of a process begin to read their state."),
                            option("tasks", &StartupConfig::tasks, "The same for later tasks."),
                            option("snapshot", &StartupConfig::snapshot,
                                   "Time until the first snapshot of a process begins to be stored."),
                        });
  return table;
}

const OptionTable& consensus_options() {
  static const OptionTable table(
      "engine.consensus",
      {
          option("heartbeat", &ConsensusConfig::heartbeat,
                 "Time between two heartbeats of the leading coordinator to the others."),
          option("election_timeout", &ConsensusConfig::election_timeout,
                 "Silence after which another coordinator wants to lead; by chance up to twice as long."),
          option("remove_after", &ConsensusConfig::remove_after,
                 "Silence after which one of five coordinators loses its vote, until it is back and has caught up. "
                 "Three always keep theirs. 0s: never."),
          option("reads", &ConsensusConfig::reads,
                 "How a broker knows that it still leads before it promises to keep a transaction: by its `lease`, or "
                 "by a round of heartbeats (Raft's read `index`), which trusts no clock.")
              .one_of({"lease", "index"}),
      });
  return table;
}

const OptionTable& replication_options() {
  static const OptionTable table(
      "engine.replication",
      {
          option("fsync", &ReplicationConfig::fsync,
                 "When a broker syncs what it has written, where partitions have replicas: before it confirms `each` "
                 "write, once in an `interval`, or `never`, as Kafka does. Who has lost power then votes only for "
                 "replicas that surely have what it may have forgotten.")
              .one_of({"each", "interval", "never"}),
          option("flush_interval", &ReplicationConfig::flush_interval,
                 "With `fsync: interval`, how long a write may wait for that."),
          option(
              "unclean_election", &ReplicationConfig::unclean_election,
              "Whether replicas that may have lost confirmed writes elect a leader nevertheless, once all of them are "
              "there and no other way is left; else the partition waits."),
          option("max_lag", &ReplicationConfig::max_lag,
                 "With `cluster.min_in_sync`: a replica that has not caught up for so long is no longer in sync, and "
                 "writes no longer wait for it."),
      });
  return table;
}

const OptionTable& retention_options() {
  static const OptionTable table(
      "engine.retention",
      {
          option("size", &RetentionConfig::size, "What is beyond the newest so many bytes may go; 0B is no bound."),
          option("time", &RetentionConfig::time, "What is older may go; 0s is no bound."),
      });
  return table;
}

const OptionTable& deployment_options() {
  static const OptionTable table(
      "engine.deployment",
      {
          option("timeout", &DeploymentConfig::timeout,
                 "A worker that keeps a deployment waiting for this long is given up, and the job restarts."),
      });
  return table;
}

const OptionTable& restart_options() {
  static const OptionTable table(
      "engine.restart",
      {
          option(
              "strategy", &RestartConfig::strategy,
              "How long a job that fails waits, and when it is given up. `exponential`: each time longer, until it has "
              "run for `reset_after`. `fixed`: always `initial`. `failure_rate`: the same. `none`: it is given up at "
              "once.")
              .one_of({"exponential", "fixed", "failure_rate", "none"}),
          option("attempts", &RestartConfig::attempts,
                 "Restarts before a job that fails again is given up for good: in all (`fixed`), `within` a time "
                 "(`failure_rate`), or since delays last began anew (`exponential`). 0 is no bound."),
          option("within", &RestartConfig::within, "The time in which `failure_rate` counts restarts."),
          option("initial", &RestartConfig::initial, "Delay before the first restart."),
          option("multiplier_percent", &RestartConfig::multiplier_percent, "Growth of the delay from one to the next."),
          option("max", &RestartConfig::max, "Largest delay."),
          option("jitter", &RestartConfig::jitter, "Share of the delay that is added or taken away by chance."),
          option("reset_after", &RestartConfig::reset_after, "Time without a failure after which delays start anew."),
          option("quarantine", &RestartConfig::quarantine,
                 "The loss of a worker counts against it, as a task that fails there does. When that has ended two "
                 "attempts it gets no more tasks, as long as the others suffice, until the job has run for "
                 "`reset_after`."),
      });
  return table;
}

const OptionTable& channel_options() {
  static const OptionTable table(
      "engine.channel",
      {
          option("buffer", &ChannelConfig::buffer, "Size of a buffer between tasks."),
          option("credits", &ChannelConfig::credits, "Buffers that a receiver grants to each of its channels."),
          option("buffer_timeout", &ChannelConfig::buffer_timeout, "A part-filled buffer is sent after this time."),
          option("resend", &ChannelConfig::resend, "First repetition of an unacknowledged buffer; doubles each time."),
          option("resend_max", &ChannelConfig::resend_max, "Largest time between two repetitions."),
          option("shared_from", &ChannelConfig::shared_from,
                 "A task with at least so many channels in one direction shares its worker's connections: what goes "
                 "between two workers then travels together, as `channel.bundle`."),
          option("linger", &ChannelConfig::linger, "How long a worker waits for more to put into such a bundle."),
      });
  return table;
}

const OptionTable& request_options() {
  static const OptionTable table(
      "engine.request",
      {
          option("timeout", &RequestConfig::timeout, "Wait for an answer before a request is repeated."),
          option("backoff", &RequestConfig::backoff, "First extra wait between repetitions."),
          option("backoff_max", &RequestConfig::backoff_max, "Largest extra wait between repetitions."),
          option("delivery_timeout", &RequestConfig::delivery_timeout,
                 "A request without an answer for this long has failed, and its task with it."),
      });
  return table;
}

const OptionTable& retry_budget_options() {
  static const OptionTable table(
      "engine.retry_budget",
      {
          option("share", &RetryBudgetConfig::share,
                 "What each first send adds to the budget, as a share of a repetition."),
          option("per_second", &RetryBudgetConfig::per_second, "Repetitions that time adds, each second."),
          option("saved", &RetryBudgetConfig::saved,
                 "Repetitions that can be saved up; a task with many channels saves more."),
      });
  return table;
}

const OptionTable& queue_options() {
  static const OptionTable table(
      "engine.queues",
      {
          option("broker_writes", &QueueConfig::broker_writes,
                 "Writes to one partition that wait for its disk; others are told to come again."),
          option("broker_fetches", &QueueConfig::broker_fetches,
                 "Fetches from one partition that wait for records; others are told to come again."),
          option("store_operations", &QueueConfig::store_operations,
                 "Disk operations under way in the snapshot store; requests beyond are told to slow down."),
          option("client_batches", &QueueConfig::client_batches,
                 "Batches for one partition that a client holds until they are acknowledged."),
      });
  return table;
}

const OptionTable& store_options() {
  static const OptionTable table(
      "engine.store",
      {
          option("requests_per_second", &StoreConfig::requests_per_second,
                 "Requests the snapshot store serves; those beyond are told to slow down. 0 is no bound."),
          option("burst", &StoreConfig::burst, "Requests beyond that rate that it serves after a calm time."),
      });
  return table;
}

const OptionTable& cost_options() {
  static const OptionTable table(
      "engine.costs",
      {
          option("per_record", &CostConfig::per_record, "CPU for one record through one operator."),
          option("per_byte_serialised", &CostConfig::per_byte_serialised, "CPU for each byte into or out of a buffer."),
          option("per_snapshot_byte", &CostConfig::per_snapshot_byte, "CPU for each byte of a snapshot."),
          option("per_message", &CostConfig::per_message, "CPU for handling one message."),
      });
  return table;
}

const OptionTable& weight_options() {
  static const OptionTable table(
      "engine.weight",
      {
          option("record", &WeightConfig::record, "Records that each simulated one stands for, in CPU and bytes."),
          option("state", &WeightConfig::state, "Bytes of state that each simulated one stands for."),
      });
  return table;
}

}  // namespace

EngineConfig settings_of_profile(std::string_view profile) {
  EngineConfig config;
  config.profile = profile;
  if (profile == "wavetank") return config;
  config.heartbeat = {10_s, 50_s, 2};
  config.checkpoint.random_start = true;
  config.load_balance = "none";
  // About the middle of what was measured on Flink 2.0.2, as docs/how-right-is-it.md tells.
  config.startup = {6500_ms, 3500_ms, 600_ms, 3_s};
  if (profile == "flink-1.12") {
    // It hears of a dead process by its silence alone, and waits as long before each restart.
    config.heartbeat.rpc_failures = 5;
    config.restart.multiplier_percent = 100;
    config.restart.jitter = {};
  }
  return config;
}

const OptionTable& engine_options() {
  static const OptionTable table(
      "engine",
      {
          option(
              "profile", &EngineConfig::profile,
              "Whose behaviour the settings of `engine` begin with: our engine's own, or as Flink's defaults and what "
              "was measured of it have it.")
              .one_of({"wavetank", "flink-2", "flink-1.12"}),
          option("protocol", &EngineConfig::protocol, "How state is made safe: aligned barrier checkpoints.")
              .one_of({"aligned"}),
          option("load_balance", &EngineConfig::load_balance,
                 "Whether a job's tasks are spread over all workers, or fill as few as will do, as in Flink.")
              .one_of({"slots", "none"}),
          section("checkpoint", &EngineConfig::checkpoint, checkpoint_options(), "When and how checkpoints are taken."),
          section("heartbeat", &EngineConfig::heartbeat, heartbeat_options(), "How lost workers are found."),
          section("startup", &EngineConfig::startup, startup_options(), "What starting costs in time."),
          section("consensus", &EngineConfig::consensus, consensus_options(),
                  "How several coordinators, and the replicas of a partition, choose the one that leads."),
          section("replication", &EngineConfig::replication, replication_options(),
                  "How brokers keep the replicas of a partition."),
          section("retention", &EngineConfig::retention, retention_options(),
                  "How much brokers keep of each partition. What a retained checkpoint, an open transaction or the "
                  "console still needs stays in any case."),
          section("deployment", &EngineConfig::deployment, deployment_options(), "How hanging deployments are found."),
          section("restart", &EngineConfig::restart, restart_options(), "When a job that has failed is started again."),
          section("channel", &EngineConfig::channel, channel_options(),
                  "Buffers, credits and repetition between tasks."),
          section("request", &EngineConfig::request, request_options(), "Requests to brokers and to the store."),
          section("retry_budget", &EngineConfig::retry_budget, retry_budget_options(),
                  "How much each task and each client may repeat."),
          section("weight", &EngineConfig::weight, weight_options(),
                  "How much of a larger system each simulated record and key stands for."),
          section("queues", &EngineConfig::queues, queue_options(), "How much may wait in brokers, store and clients."),
          section("store", &EngineConfig::store, store_options(), "What the snapshot store lets itself be asked."),
          section("costs", &EngineConfig::costs, cost_options(), "Virtual CPU per unit of work, on a core of speed 1."),
          option("watermark_interval", &EngineConfig::watermark_interval,
                 "Least time between two watermarks of a source: each goes to every channel."),
          option("transaction_timeout", &EngineConfig::transaction_timeout,
                 "Brokers abort transactions that stay open longer."),
      });
  return table;
}

}  // namespace wavetank::engine
