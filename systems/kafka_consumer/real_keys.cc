// The settings of Kafka's consumer and the scenario keys that stand for them. A key that another one depends on comes
// first.
#include "systems/kafka_consumer/traits.h"
#include "systems/keys/rows.h"

namespace wavetank::kafka_consumer {
namespace {

keys::Rows own_keys() {
  using enum keys::Form;
  using keys::kAcks;
  using keys::kOffsetReset;
  using keys::only_with;
  using keys::set_as;
  constexpr std::string_view kClassic = "consumer.group_protocol=classic";
  constexpr std::string_view kNewProtocol = "consumer.group_protocol=consumer";
  return {
      {"consumer.commit", "enable.auto.commit", kWord,
       "true=auto false=after_processing false<before_processing false<transaction"},
      only_with("consumer.commit=auto", {"consumer.auto_commit_interval", "auto.commit.interval.ms", kMillis}),
      only_with("consumer.client=librdkafka", {"consumer.auto_offset_store", "enable.auto.offset.store", kBoolean}),
      {"consumer.isolation_level", "isolation.level", kWord,
       "read_committed=read_committed read_uncommitted=read_uncommitted"},
      {"consumer.group_protocol", "group.protocol", kWord, "classic=classic consumer=consumer"},
      only_with(kClassic, {"consumer.partition_assignment_strategy", "partition.assignment.strategy", kWord,
                           "org.apache.kafka.clients.consumer.RangeAssignor=range "
                           "org.apache.kafka.clients.consumer.RoundRobinAssignor=round_robin "
                           "org.apache.kafka.clients.consumer.CooperativeStickyAssignor=cooperative_sticky "
                           "org.apache.kafka.clients.consumer.StickyAssignor> range>range roundrobin>round_robin "
                           "cooperative-sticky>cooperative_sticky"}),
      {"consumer.static_membership", "group.instance.id", kName},
      only_with(kClassic, {"consumer.session_timeout", "session.timeout.ms", kMillis}),
      only_with(kClassic, {"consumer.heartbeat_interval", "heartbeat.interval.ms", kMillis, "0> <0s"}),
      set_as("# Brokers: group.consumer.session.timeout.ms={}",
             only_with(kNewProtocol, {"consumer.session_timeout", "group.consumer.session.timeout.ms", kMillis})),
      set_as("# Brokers: group.consumer.heartbeat.interval.ms={}",
             only_with(kNewProtocol,
                       {"consumer.heartbeat_interval", "group.consumer.heartbeat.interval.ms", kMillis, "0> <0s"})),
      {"consumer.max_poll_interval", "max.poll.interval.ms", kMillis},
      {"consumer.max_poll_records", "max.poll.records", kCount},
      {"consumer.concurrency", "spring.kafka.listener.concurrency", kCount},
      {"consumer.idempotence", "enable.idempotence", kBoolean},
      {"consumer.linger", "linger.ms", kMillis},
      only_with("consumer.commit=transaction", {"consumer.transaction_timeout", "transaction.timeout.ms", kMillis}),
      {"job.sources.*.offset_reset", "auto.offset.reset", kWord, kOffsetReset},
      {"kafka.acks", "acks", kWord, kAcks},
      {"kafka.delivery_timeout", "delivery.timeout.ms", kMillis},
  };
}

}  // namespace

keys::KeyTable real_key_table() {
  return {"kafka-consumer", "Kafka's consumer", "{}={}",
          keys::joined({own_keys(), keys::kafka_client_keys(), keys::pod_keys()})};
}

}  // namespace wavetank::kafka_consumer
