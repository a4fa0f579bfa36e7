// Each difference, with the events that show that a run depended on it.
#include "systems/celery/differences.h"

#include <algorithm>
#include <utility>

namespace wavetank::celery {
namespace {

constexpr DifferenceName kClassicQueueSync{
    "classic-queue-sync",
    "A broker lost power while its classic queue held confirmed tasks. RabbitMQ 4 confirms without syncing, so it can "
    "lose them."};
constexpr DifferenceName kQuorumElection{
    "quorum-election",
    "A quorum queue elected a leader. RabbitMQ notices a crashed leader sooner, and a silent one later."};
constexpr DifferenceName kRedisDelivery{
    "redis-delivery",
    "A worker or its connection failed while Redis delivered a task to it. A real worker loses that task, even with "
    "acks_late."};
constexpr DifferenceName kRedisPersistence{"redis-persistence",
                                           "Redis restarted with tasks in its append-only file. Accept this if yours "
                                           "has `appendonly yes`; by default it keeps "
                                           "only snapshots."};
constexpr DifferenceName kSqsRejection{
    "sqs-rejection", "A rejected task left the queue. SQS delivers it again after the visibility timeout."};

/// RabbitMQ's default net_ticktime, after which it has noticed a silent node at the latest.
constexpr Duration kNetTickTime = 60_s;
constexpr Duration kLongestElectionTimeout = 2_s;
/// From Redis' reply until the worker's next command has arrived: a generous round trip within a data centre.
constexpr Duration kDeliveryWindow = 10_ms;

/// The real system can lose tasks. That changes no verdict of a run that has lost some already.
void add_loss(const DifferenceName& difference, std::string text, const Outcomes& outcomes, Details& details) {
  if (outcomes.lost.empty())
    details.differences.push_back({std::string(difference.name), std::move(text)});
  else
    details.caveats.push_back(std::move(text));
}

}  // namespace

std::vector<DifferenceName> difference_names() {
  return {kClassicQueueSync, kQuorumElection, kRedisDelivery, kRedisPersistence, kSqsRejection};
}

void Differences::observe(const Event& event) {
  const auto connection = [&](size_t value) { return static_cast<ConnectionId>(event.values[value]); };
  if (event.kind == kMessageDelivered && config_.celery.broker.redis())
    deliveries_.push_back({event.at, connection(2)});
  if (event.kind == kConnectionClosed || event.kind == kConnectionLost) closed_.push_back({event.at, connection(0)});
  if (event.kind == kConnectionLost && static_cast<Reason>(event.values[1]) != Reason::kHeartbeatTimeout)
    for (NodeId broker = 0; broker < config_.cluster.brokers; ++broker)
      crash_noticed_ |= cluster_.state(broker) == NodeState::kDown;
  if (event.kind == kQueueRecovered) broker_recovered(event.values[0]);
  if (event.kind == kMessageDropped || event.kind == kMessageDeadLettered)
    discarded_ |= static_cast<Reason>(event.values[4]) == Reason::kRejected;
  if (election_milestone(event) == Milestone::kLeads && ++elections_ > 1)
    silent_leader_ |= !std::exchange(crash_noticed_, false);
}

void Differences::broker_recovered(int64_t messages) {
  recovered_ += messages;
  if (!std::exchange(crash_noticed_, false)) recovered_without_power_ += messages;
}

/// Whether a task was on its way to a worker that was away, or just before the worker or its connection failed.
bool Differences::interrupted_delivery(std::span<const NodeInterval> absences) const {
  const auto any_delivery = [&](Interval span, const auto& concerned) {
    const auto first = std::ranges::lower_bound(deliveries_, span.began - kDeliveryWindow, {}, &Delivery::at);
    return std::any_of(first, std::ranges::upper_bound(deliveries_, span.ended, {}, &Delivery::at), concerned);
  };
  for (const NodeInterval& absence : absences)
    if (any_delivery(absence.span, [&](const Delivery& each) { return node_of(each.connection) == absence.node; }))
      return true;
  return std::ranges::any_of(closed_, [&](const Delivery& end) {
    return any_delivery({end.at, end.at}, [&](const Delivery& each) { return each.connection == end.connection; });
  });
}

void Differences::describe_rabbitmq(const Outcomes& outcomes, Details& details) const {
  const CeleryConfig& celery = config_.celery;
  if (elections_ > 1)
    details.timing_caveats.push_back(
        {std::string(kQuorumElection.name),
         "The quorum queue elected a leader after a timeout of 1 to 2 s. RabbitMQ notices a crashed leader sooner, and "
         "a silent one later.",
         silent_leader_ ? kNetTickTime : 0_s, kLongestElectionTimeout});
  if (celery.broker.quorum() && (config_.workload.countdown != Duration{} || outcomes.retries != 0))
    details.caveats.emplace_back(
        "Delayed tasks waited in the workers and used their prefetch limit. Celery's native delayed delivery for "
        "quorum "
        "queues is not simulated.");
  if (!celery.broker.quorum() && celery.confirm_publish && recovered_without_power_ != 0)
    add_loss(kClassicQueueSync,
             "The classic queue synced before each confirm. RabbitMQ 4 does not, so this power failure can lose "
             "confirmed tasks. A quorum queue does sync first.",
             outcomes, details);
}

void Differences::describe_redis(const Outcomes& outcomes, std::span<const NodeInterval> absences,
                                 Details& details) const {
  const std::string delivery =
      "Redis delivered each task and recorded it as unacknowledged in one step. A real worker needs two, and loses the "
      "task if it stops or is disconnected between them, even with acks_late.";
  if (interrupted_delivery(absences))
    add_loss(kRedisDelivery, delivery, outcomes, details);
  else if (!closed_.empty())
    details.caveats.push_back(delivery);
  if (recovered_ != 0)
    add_loss(kRedisPersistence, "Redis restarted from an append-only file. With its default snapshots it loses more.",
             outcomes, details);
}

void Differences::describe(const Outcomes& outcomes, std::span<const NodeInterval> absences, Details& details) const {
  const BrokerConfig& broker = config_.celery.broker;
  if (broker.rabbitmq()) describe_rabbitmq(outcomes, details);
  if (broker.redis()) describe_redis(outcomes, absences, details);
  if (broker.sqs() && discarded_)
    details.differences.push_back({std::string(kSqsRejection.name),
                                   "A rejected task left the queue at once. In real SQS it returns after the "
                                   "visibility timeout and runs again."});
  if (broker.sqs() && cluster_.incarnation(0) > 1)
    details.caveats.emplace_back("SQS was simulated as one durable node. The real service is replicated.");
}

}  // namespace wavetank::celery
