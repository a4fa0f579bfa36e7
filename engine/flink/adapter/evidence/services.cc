// The table of services, and queries by their names.
#include "engine/flink/adapter/evidence/services.h"

namespace wavetank::flink {

std::span<const ServiceDescription> service_descriptions() {
  static constexpr auto kDescriptions = std::to_array<ServiceDescription>({
      {service::kCoordinator,
       "Without a majority of the voting coordinators. After the loss of a spare one, for the heartbeat timeout and "
       "three elections."},
      {service::kWorkers, "After the loss of a worker, until its heartbeats must have timed out."},
      {service::kStore,
       "Without a majority of the snapshot stores, or during a failover. A restarted store counts once it has read its "
       "disk."},
      {service::kLog,
       "While some partition has too few replicas to accept writes, or during a failover. A restarted broker counts "
       "once it has read its disk."},
      {service::kExternal,
       "While the database or a lookup's service is down. After that, until the database has read its disk, and until "
       "the lookup's next retry and trial request."},
      {service::kRequests,
       "While any of the services above is, and until the next retry (`engine.request.timeout` plus "
       "`engine.request.backoff_max`)."},
      {service::kChannels,
       "While `workers` is, and until every frame in flight can have been retransmitted. After a worker with tasks "
       "crashes, until the next deployment."},
      {service::kProducers, "While a client that writes the input is down or loses messages."},
      {service::kConsumer, "While the console that reads the output is down, or waits for a delayed reply."},
      {service::kAllNodes, "While any node is down, even a spare one."},
  });
  return kDescriptions;
}

Uptime uptime_of(const Availability& availability, std::span<const std::string_view> services, Needs more) {
  for (const std::string_view name : services) more.services.emplace_back(name);
  return availability.of(more);
}

std::vector<NodeId> nodes_of_service(const Availability& availability, std::string_view name) {
  std::vector<NodeId> nodes;
  for (const Service& each : availability.services())
    if (each.name == name) nodes.insert(nodes.end(), each.nodes.begin(), each.nodes.end());
  return nodes;
}

}  // namespace wavetank::flink
