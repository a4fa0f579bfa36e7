// Each difference, with the events that show that a run depended on it.
#include "systems/kafka/replication/caveats.h"

#include <algorithm>

#include "engine/kafka/config.h"
#include "engine/kafka/replication/events.h"

namespace wavetank::kafka {
namespace {

constexpr DifferenceName kKafkaBrokerExit{
    "kafka-broker-exit",
    "A broker with the only replica of its partitions restarted 5 s after a disk failure. Kafka needs a supervisor for "
    "that."};
constexpr DifferenceName kKafkaIdempotence{
    "kafka-idempotence",
    "A broker was fenced with acks=1, and the input log is still exact. Kafka's producers are then not idempotent."};
constexpr DifferenceName kKafkaSilentBroker{
    "kafka-silent-broker",
    "A broker lost power, was paused or was cut off. Kafka's clients wait up to 30 s for a silent broker."};

/// The default of request.timeout.ms.
constexpr Duration kClientRequestTimeout = 30_s;

/// A process that is killed or stopped closes its connections, so its clients do not wait.
bool had_silent_broker(const LogRun& run, std::span<const faults::LedgerEntry> ledger) {
  const auto lost_power = [&](Time at) {
    return std::ranges::any_of(ledger,
                               [&](const auto& fault) { return fault.kind == "power_off" && fault.start == at; });
  };
  const auto is_silent = [&](const faults::NodeMark& mark) {
    return std::ranges::count(run.layout.brokers, mark.node) != 0 &&
           (mark.state == NodeState::kPaused || mark.partitions > 0 ||
            (mark.state == NodeState::kDown && lost_power(mark.at)));
  };
  const auto holds_messages = [](const faults::LedgerEntry& fault) {
    return fault.touched > 0 && (fault.kind == "clog" || fault.kind == "drop");
  };
  return std::ranges::any_of(run.history.node_marks(), is_silent) || std::ranges::any_of(ledger, holds_messages);
}

}  // namespace

std::vector<DifferenceName> log_difference_names() { return {kKafkaBrokerExit, kKafkaIdempotence, kKafkaSilentBroker}; }

void add_log_caveats(const LogRun& run, std::span<const faults::LedgerEntry> ledger, std::span<const Finding> findings,
                     Details& details) {
  if (run.layout.kafka == nullptr) return;
  const auto happened = [&](const EventType& type) {
    for (size_t i = 0; i < run.history.size(); ++i)
      if (type.matches(run.history[i])) return true;
    return false;
  };
  const bool fenced = happened(kBrokerFenced);
  if (fenced || happened(kInSyncShrunk)) {
    details.timing_caveats.push_back(
        {std::string(kKafkaSilentBroker.name),
         "A partition lost a replica. Clients retry by engine.request and ask other replicas for the leader; Kafka's "
         "clients wait up to request.timeout.ms (30 s) for a silent broker, so they can recover later.",
         had_silent_broker(run, ledger) ? kClientRequestTimeout : 0_s});
    const std::string idempotence =
        "Producers stay idempotent with acks=0 and acks=1. Kafka's do not, so their retries can also duplicate "
        "records.";
    const auto ingest = std::ranges::find(findings, "ingest", &Finding::invariant);
    const bool exact = ingest != findings.end() && ingest->verdict != Verdict::kViolated;
    // With acks=0 nothing is retried.
    if (run.layout.kafka->acks == "1" && fenced && exact)
      details.differences.push_back({std::string(kKafkaIdempotence.name), idempotence});
    else if (run.layout.kafka->acks != "all")
      details.caveats.push_back(idempotence);
  }
  if (happened(kLogDirectoryFailed))
    details.timing_caveats.push_back({std::string(kKafkaBrokerExit.name),
                                      "A broker's disk failed, and the broker restarted after 5 s. Kafka exits and "
                                      "needs a supervisor to restart it.",
                                      run.layout.replicas == 1 ? Details::TimingCaveat::kUnbounded : 0_s});
}

}  // namespace wavetank::kafka
