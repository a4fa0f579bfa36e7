// The traits of Celery.
#include "systems/celery/traits.h"

#include "systems/advice/settings.h"

namespace wavetank::celery {
namespace {

constexpr systems::SettingRow kSearchedSettings[] = {
    {"workload.rate", "2/s|5/s", 100},
    {"workload.duration", "15s|30s", 100},
    {"workload.backlog", "10|40", 25},
    {"workload.countdown", "1s|5s", 25},
    {"cluster.brokers", "3; celery.broker.queue=quorum", 30},
    {"cluster.workers.count|cluster.workers.concurrency", "2|3", 40},
    {"cluster.workers.supervised|celery.acks_late|celery.reject_on_worker_lost|celery.confirm_publish", "true", 80},
    {"celery.task.idempotency_key|celery.broker.dead_letter", "true", 65},
    {"celery.cancel_on_connection_loss|celery.acks_on_failure", "true|false", 40},
    {"celery.heartbeat", "2s|6s", 80},
    {"celery.publish_retries", "100", 50},
    {"celery.task.duration", "20ms|200ms|500ms", 70},
    {"celery.task.effect_at", "10%|50%", 40},
    {"celery.task.retry_delay|celery.task.retry_backoff_max|celery.service.circuit_breaker.reset_after", "1s|3s", 95},
    {"celery.task.retry_backoff", "1s", 30},
    {"celery.broker.transport",
     "redis; celery.broker.visibility_timeout=15s; celery.broker.restore_interval=3s|"
     "sqs; celery.broker.visibility_timeout=15s",
     40},
    {"celery.broker.visibility_timeout|celery.broker.consumer_timeout", "20s|1min", 25},
    {"celery.broker.queue", "quorum", 25},
    {"celery.broker.append_fsync", "always", 60},
    {"celery.broker.delivery_limit", "2|5", 30},
    {"celery.broker.high_watermark", "20|100", 15},
    {"celery.service.latency", "20ms|100ms", 40},
    {"celery.service.errors", "5%|30%", 40},
    {"celery.service.circuit_breaker.failures", "3", 20},
};

void refine_model(const systems::ScenarioSettings& settings, systems::Model& model) {
  const std::string transport = settings.text("celery.broker.transport");
  if (transport == "sqs") model.never_measured = "SQS";
  if (transport == "redis") model.measured = "kill:worker";
  if (settings.text("celery.broker.queue") == "quorum") model.unmeasured.emplace_back("quorum queues");
}

}  // namespace

const systems::Traits& system_traits() {
  static const systems::Traits kTraits{
      .model = {.title = "Celery",
                .deciding_keys = {{"celery.acks_late"},
                                  {"celery.reject_on_worker_lost"},
                                  {"celery.prefetch_multiplier"}}},
      .refine_model = refine_model,
      .real_keys = real_key_table(),
      .setting_effects = &setting_effects(),
      .fidelity =
          {{.model = "celery",
            .version = "Celery 5.7.0 or 5.6.3 on RabbitMQ 3.10.8, RabbitMQ 4.2.5 or Redis 8.8.0",
            .situations =
                "6 worker kills, 6 child process kills, 1 worker pause, 1 broker restart, 2 Redis worker kills, 2 "
                "producer partitions",
            .fitted = "the times of the faults",
            .not_compared = "quorum queues, SQS, other faults with Redis, other network faults, disk faults",
            .measured = "kill:worker kill_child:worker pause:worker"}},
      .load_unit = "tasks",
      .add_remedies = add_remedies,
      .searched_settings = kSearchedSettings,
  };
  return kTraits;
}

}  // namespace wavetank::celery
