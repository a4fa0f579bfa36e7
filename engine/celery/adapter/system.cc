// The nodes, the checks of the settings and the search hints.
#include "engine/celery/adapter/system.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/celery/adapter/differences.h"
#include "engine/celery/adapter/options.h"
#include "engine/celery/model/config.h"
#include "engine/celery/model/events.h"
#include "harness/reader/protocol_model_effects.h"
#include "harness/resend_extension.h"
#include "harness/run/spontaneous_failures.h"
#include "wavetank/rare_state.h"

namespace wavetank::celery {
namespace {

constexpr uint64_t kMaxTasks = 5'000'000;
constexpr Duration kMaxSetting = 24 * 60_min;
/// A timer costs nothing until it expires.
constexpr Duration kLongestTimeout = 365 * kMaxSetting;

constexpr std::string_view kExampleScenario = R"(summary: A worker is killed while it runs tasks.
cluster:
  workers: {count: 2, concurrency: 2}
workload: {rate: 15/s, duration: 10s}
celery:
  acks_late: true              # false loses the running tasks
  reject_on_worker_lost: true  # false loses a task whose child process dies
  confirm_publish: true        # false loses tasks when the broker fails
  task: {duration: 200ms, idempotency_key: true}
faults:
  - {at: 3s, crash: worker-1, for: 2s}
  - {at: 7s, kill_child: worker-2}
)";

Duration long_task(const Distribution& duration) {
  return duration.is_constant() ? duration.smallest() : duration.quantile(UINT64_MAX / 100 * 99);
}

class Problems {
 public:
  void add_if(bool wrong, std::string key, std::string message, std::string hint = {}) {
    if (wrong) found_.push_back({std::move(key), std::move(message), std::move(hint)});
  }
  void require_range(Duration value, Duration least, std::string key, std::string hint = {}) {
    add_if(value < least || value > kMaxSetting, std::move(key), fmt::format("must be from {} to 1d", to_string(least)),
           std::move(hint));
  }
  void require_timeout(Duration value, Duration least, std::string key, std::string hint = {}) {
    add_if(value < least || value > kLongestTimeout, std::move(key),
           fmt::format("must be from {} to 365d", to_string(least)), std::move(hint));
  }
  std::vector<SettingProblem> take() { return std::move(found_); }

 private:
  std::vector<SettingProblem> found_;
};

void validate_sizes(const Config& config, Problems& problems) {
  const ClusterConfig& cluster = config.cluster;
  problems.add_if(cluster.workers.count < 1 || cluster.workers.count > 1000, "cluster.workers.count",
                  "must be from 1 to 1000");
  problems.add_if(cluster.workers.concurrency < 1 || cluster.workers.concurrency > 1000, "cluster.workers.concurrency",
                  "must be from 1 to 1000");
  problems.add_if(cluster.brokers < 1 || cluster.brokers > 7, "cluster.brokers", "must be from 1 to 7");
  problems.add_if(cluster.brokers > 1 && !config.celery.broker.quorum(), "cluster.brokers",
                  "only a quorum queue has several brokers", "set `celery.broker.queue: quorum`, or use one broker");
  problems.add_if(config.celery.prefetch_multiplier > 65535, "celery.prefetch_multiplier", "must be at most 65535");
  problems.add_if(config.workload.tasks() == 0, "workload.rate", "the workload has no tasks",
                  "set `rate` or `backlog`");
  problems.add_if(config.workload.tasks() > kMaxTasks, "workload.rate",
                  fmt::format("the workload has {} tasks, and the limit is {}", config.workload.tasks(), kMaxTasks),
                  "lower `rate`, `duration` or `backlog`");
}

void validate_times(const Config& config, Problems& problems) {
  const CeleryConfig& celery = config.celery;
  problems.require_range(config.workload.duration, 1_ms, "workload.duration");
  problems.require_timeout(config.workload.countdown, 0_s, "workload.countdown");
  problems.require_timeout(celery.heartbeat, 1_s, "celery.heartbeat",
                           "for disabled heartbeats, use TCP's keepalive time, such as 2h");
  if (celery.tcp_user_timeout != 0_s)
    problems.require_timeout(celery.tcp_user_timeout, 100_ms, "celery.tcp_user_timeout", "0s turns it off");
  problems.require_range(long_task(celery.task.duration), 0_s, "celery.task.duration");
  problems.require_timeout(celery.task.retry_delay, 0_s, "celery.task.retry_delay");
  problems.require_timeout(celery.task.retry_backoff_max, 1_s, "celery.task.retry_backoff_max");
  problems.require_timeout(celery.broker.consumer_timeout, 1_min, "celery.broker.consumer_timeout",
                           "RabbitMQ checks it once a minute");
  problems.require_range(celery.broker.restore_interval, 100_ms, "celery.broker.restore_interval");
  problems.require_timeout(celery.service.timeout, 1_ms, "celery.service.timeout");
  problems.require_range(celery.service.circuit_breaker.reset_after, 1_ms,
                         "celery.service.circuit_breaker.reset_after");
  if (celery.broker.visibility_timeout != 0_s)
    problems.require_timeout(celery.broker.visibility_timeout, 1_s, "celery.broker.visibility_timeout");
}

/// A worker holds a message during its countdown, behind the other prefetched ones and, with acks_late, while it runs.
void advise_on_timeout(const Config& config, Problems& problems) {
  const CeleryConfig& celery = config.celery;
  const bool rabbitmq = celery.broker.rabbitmq();
  const Duration timeout = rabbitmq ? celery.broker.consumer_timeout : celery.broker.visibility();
  const std::string key = rabbitmq ? "celery.broker.consumer_timeout" : "celery.broker.visibility_timeout";
  const Duration task = long_task(celery.task.duration);
  Duration retry = celery.task.retry_delay;
  if (celery.task.retry_backoff != 0_s)
    retry = std::min(
        std::min(celery.task.retry_backoff, kMaxSetting) * (int64_t{1} << std::min(celery.task.max_retries - 1, 15U)),
        celery.task.retry_backoff_max);
  const Duration countdown = std::max(config.workload.countdown, celery.task.max_retries == 0 ? 0_s : retry);
  const Duration prefetched = task * std::max(celery.prefetch_multiplier, 1U);
  const std::string hint = fmt::format("set it above {}", for_people(countdown + prefetched));
  const auto warn = [&](std::string_view what, Duration time) {
    problems.add_if(true, key,
                    fmt::format("{} is not above {} ({}), so such a task is delivered again while a worker holds it",
                                to_string(timeout), what, for_people(time)),
                    hint);
  };
  if (celery.acks_late && timeout <= task)
    warn("the task's duration", task);
  else if (timeout <= countdown)
    warn("the countdown of a task or a retry", countdown);
  else if (timeout <= prefetched)
    warn("the time to work off the prefetched tasks", prefetched);
}

void add_unused_keys(const CeleryConfig& celery, std::vector<harness::IgnoredKey>& keys) {
  const BrokerConfig& broker = celery.broker;
  const auto unused_if = [&](bool unused, const std::string& condition, std::initializer_list<const char*> names) {
    if (!unused) return;
    for (const char* name : names) keys.push_back({fmt::format("celery.{}", name), condition});
  };
  const std::string transport = fmt::format("with `transport: {}`", broker.transport);
  unused_if(!celery.acks_late, "without `acks_late: true`",
            {"reject_on_worker_lost", "cancel_on_connection_loss", "acks_on_failure"});
  unused_if(broker.rabbitmq(), transport, {"broker.visibility_timeout"});
  unused_if(!broker.rabbitmq(), transport,
            {"broker.consumer_timeout", "confirm_publish", "tcp_user_timeout", "heartbeat_in_shutdown"});
  unused_if(!broker.redis(), transport, {"broker.append_fsync", "broker.restore_interval"});
  unused_if(broker.redis(), transport, {"broker.dead_letter"});
  unused_if(!broker.quorum() && (broker.rabbitmq() || !broker.keeps_dead_letters()),
            "without a quorum queue, or SQS with `dead_letter: true`", {"broker.delivery_limit"});
}

/// Searches do not wait for these, and a fault that does is reported as a mistake.
std::map<std::string, std::string, std::less<>> unreachable_events(const CeleryConfig& celery) {
  std::map<std::string, std::string, std::less<>> events;
  const auto only_with = [&](bool given, std::string_view setting, std::initializer_list<const char*> names) {
    if (given) return;
    for (const char* name : names) events[name] = fmt::format("occurs only with {}", setting);
  };
  only_with(celery.broker.quorum(), "`celery.broker.queue: quorum`",
            {"consensus.elected", "consensus.amnesia", "consensus.election-begun", "consensus.appended",
             "consensus.saved", "consensus.found", "journal.damaged"});
  only_with(!celery.broker.quorum(), "a single broker that has no quorum queue", {"queue.recovered", "queue.synced"});
  only_with(celery.broker.high_watermark != 0, "`celery.broker.high_watermark`", {"queue.blocked", "queue.unblocked"});
  only_with(celery.broker.keeps_dead_letters(), "`celery.broker.dead_letter`", {"message.dead-lettered"});
  only_with(celery.broker.rabbitmq(), "`celery.broker.transport: rabbitmq`", {"connection.stalled"});
  only_with(celery.cancel_on_connection_loss, "`celery.cancel_on_connection_loss`", {"task.cancelled"});
  only_with(celery.task.idempotency_key, "`celery.task.idempotency_key`", {"effect.deduplicated"});
  only_with(celery.service.circuit_breaker.failures != 0, "`celery.service.circuit_breaker`",
            {"circuit.opened", "circuit.closed"});
  return events;
}

class Celery final : public System,
                     public RareStates,
                     public harness::ProtocolModelEffects,
                     public harness::GuaranteeExtension,
                     public harness::AcceptsResend {
 public:
  std::vector<Section> sections() override { return sections_of(config_, expected_); }
  const harness::ExpectedGuarantee& expected_guarantee() const override { return expected_; }
  Duration duration() const override { return config_.workload.duration; }
  std::vector<RareState> rare_states() const override {
    return {
        {.name = "finished-task-requeued",
         .sentence = "The message of a finished task returns to the queue.",
         .on = {"message.requeued"},
         .after = {"task.finished"},
         .per = "message"},
        {.name = "requeued-twice",
         .sentence = "A message returns to the queue a second time.",
         .on = {"message.requeued"},
         .after = {"message.requeued"},
         .per = "message"},
        {.name = "delivered-message-recovered",
         .sentence = "A restarted broker finds a message that it had delivered.",
         .on = {"message.recovered"},
         .after = {"message.delivered"},
         .per = "message"},
    };
  }
  std::unique_ptr<Instance> deploy(Run& run) const override { return make_instance(config_, expected_, run); }

  Roster roster() const override {
    // Invalid counts are reported by validate().
    Roster roster;
    roster.unreachable_events = unreachable_events(config_.celery);
    return roster
        .add(
            {.name = "broker", .count = std::clamp(config_.cluster.brokers, 1U, 7U), .redundancy = Redundancy::kQuorum})
        .add({.name = "worker", .count = std::clamp(config_.cluster.workers.count, 1U, 1000U), .child_processes = true})
        .add({.name = "service"})
        .add({.name = "producer", .client = true});
  }

  std::vector<SettingProblem> validate() const override {
    const BrokerConfig& broker = config_.celery.broker;
    Problems problems;
    validate_sizes(config_, problems);
    validate_times(config_, problems);
    problems.add_if(!broker.rabbitmq() && broker.queue == "quorum", "celery.broker.queue",
                    "only RabbitMQ has quorum queues", "set `celery.broker.transport: rabbitmq`");
    problems.add_if(!broker.rabbitmq() && broker.high_watermark != 0, "celery.broker.high_watermark",
                    "only RabbitMQ blocks publishers", "set `celery.broker.transport: rabbitmq`");
    return problems.take();
  }

  std::vector<SettingProblem> advice() const override {
    const CeleryConfig& celery = config_.celery;
    Problems problems;
    advise_on_timeout(config_, problems);
    problems.add_if(celery.acks_late && !celery.reject_on_worker_lost, "celery.acks_late",
                    "late acknowledgement still loses a task when only its child process dies",
                    "set `celery.reject_on_worker_lost: true`");
    problems.add_if(celery.broker.quorum() && !celery.confirm_publish, "celery.broker.queue",
                    "a quorum queue protects only the tasks that it has confirmed",
                    "set `celery.confirm_publish: true`");
    problems.add_if(celery.broker.quorum() && config_.cluster.brokers < 3, "celery.broker.queue",
                    "a quorum queue on fewer than three brokers survives the loss of none", "set `cluster.brokers: 3`");
    problems.add_if(long_task(celery.service.latency) >= celery.service.timeout, "celery.service.timeout",
                    "calls time out after the service has applied them", "set it above `celery.service.latency`");
    return problems.take();
  }

  std::vector<harness::IgnoredKey> ignored_keys(const harness::Scenario& scenario) const override {
    std::vector<harness::IgnoredKey> keys = ProtocolModelEffects::ignored_keys(scenario);
    add_unused_keys(config_.celery, keys);
    return keys;
  }

  SearchHints hints() const override {
    SearchHints hints;
    // Faults on the scale of a default heartbeat would outlast most workloads.
    hints.timeout = std::min(config_.celery.heartbeat * 2, std::max(duration() / 2, 1_s));
    hints.excluded_faults = {"second_instance", "clock_skew", "clock_drift", "slow_cpu"};
    if (config_.cluster.brokers < 3)
      hints.excluded_faults.insert(hints.excluded_faults.end(), {"replace", "corrupt_disk", "misread_disk"});
    const Roster nodes = roster();
    for (const NodePlace& node : nodes.nodes)
      if ((node.role == "broker" && config_.cluster.brokers >= 3) ||
          (node.role == "worker" && config_.cluster.workers.count > 1))
        hints.expendable.push_back(node.name);
    return hints;
  }

 private:
  Config config_;
  harness::ExpectedGuarantee expected_;
};

}  // namespace

SystemKind celery_kind() {
  SystemKind kind = system_kind<Celery>("celery", event_types(), message_types());
  kind.summary = "Celery workers on RabbitMQ, Redis or SQS, with tasks that call an external service.";
  kind.invariants = invariant_names();
  kind.differences = difference_names();
  kind.invariants.push_back(harness::SpontaneousFailures::kInvariant);
  kind.traits = &system_traits();
  kind.example = kExampleScenario;
  return kind;
}

}  // namespace wavetank::celery
