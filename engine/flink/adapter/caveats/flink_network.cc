// The conditions under which a network fault reaches a timeout of Flink that the model lacks.
#include "engine/flink/adapter/caveats/flink_network.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>
#include <vector>

#include "base/ranges.h"
#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/external/table_read.h"
#include "engine/flink/model/control/rpc_connection.h"
#include "wavetank/availability.h"
#include "wavetank/system.h"
#include "wavetank/time.h"

namespace wavetank::flink {
namespace {

/// TCP's last retransmission within kAskTimeout. A call survives a shorter outage.
constexpr Duration kSurvivedOutage = 6200_ms;
/// Kafka's defaults for max.block.ms and socket.connection.setup.timeout.max.ms.
constexpr Duration kProducerBlock = 60_s;
constexpr Duration kLongestKafkaReconnect = 30_s;

constexpr uint64_t kP99 = UINT64_MAX / 100 * 99;

/// The p99 of the longest `delay` fault, if one took effect.
Duration added_delay(const harness::Scenario& scenario, const FinishedRun& run) {
  Duration longest;
  if (ranges::none_of(run.ledger, [](const auto& fault) { return fault.kind == "delay" && fault.touched > 0; }))
    return longest;
  for (const faults::Fault& fault : scenario.faults.faults)
    for (const Setting& argument : fault.arguments) {
      if (fault.kind != "delay" || argument.key != "add" || argument.values.empty()) continue;
      if (const Result<Distribution> delay = Distribution::parse(argument.values.front()))
        longest = std::max(longest, delay->quantile(kP99));
    }
  return longest;
}

constexpr double kNegligibleRisk = 1e-3;
constexpr double kSegmentBytes = 1460;

/// What TCP makes of random packet loss: retransmission after RFC 6298, and the throughput of TCP Reno. Newer loss
/// recovery does better.
struct LossyPath {
  double loss = 0;  ///< the share of the packets in each direction
  Duration round_trip;

  /// The stall that the worst of so many `exchanges` exceeds in less than one of 1,000 runs. At most TCP_RTO_MAX.
  Duration longest_stall(double exchanges) const;
  /// Whether one connection can sustain this rate.
  bool carries(double bytes_per_second) const;
};

Duration first_timeout(const LossyPath& path) { return engine::flink::kShortestRetransmission + 2 * path.round_trip; }

/// The timeout doubles until both a packet and its acknowledgement arrive.
Duration LossyPath::longest_stall(double exchanges) const {
  const double failure = 1 - (1 - loss) * (1 - loss);
  double expected = exchanges * failure;  // of those that need another retransmission
  Duration stall;
  for (Duration timeout = first_timeout(*this); expected >= kNegligibleRisk; timeout = 2 * timeout) {
    stall += timeout;
    expected *= failure;
    if (stall >= engine::flink::kLongestRetransmission) return engine::flink::kLongestRetransmission;
  }
  return stall;
}

/// The throughput equation of RFC 5348, section 3.1.
bool LossyPath::carries(double bytes_per_second) const {
  const double seconds_per_segment =
      adapter::seconds_in(round_trip) * std::sqrt(2 * loss / 3) +
      adapter::seconds_in(first_timeout(*this)) * 3 * std::sqrt(3 * loss / 8) * loss * (1 + 32 * loss * loss);
  return bytes_per_second * seconds_per_segment <= kSegmentBytes;
}

/// TCP discards a corrupted packet.
bool loses_packets(std::string_view kind) { return kind == "drop" || kind == "corrupt"; }

/// As if all faults that lose or delay packets were active on every link at once.
LossyPath worst_path(const harness::Scenario& scenario, const FinishedRun& run) {
  double loss = scenario.cluster.network.loss.ppb / 1e9;
  for (const faults::Fault& fault : scenario.faults.faults) {
    if (!loses_packets(fault.kind)) continue;
    Probability share = Probability::always();
    for (const Setting& argument : fault.arguments)
      if (argument.key == "share" && !parse_option(argument.values.at(0), share)) share = Probability::always();
    loss += share.ppb / 1e9;
  }
  return {std::min(loss, 1.0), 2 * (scenario.cluster.network.latency.quantile(kP99) + added_delay(scenario, run))};
}

/// For how long packet loss of this `length` can stall a data connection. Nothing if it can also fail an RPC, or
/// throttle a connection below the rate of its input.
std::optional<Duration> stall_from_packet_loss(const harness::Scenario& scenario, const FinishedRun& run,
                                               Duration length) {
  const LossyPath path = worst_path(scenario, run);
  const adapter::MachinesSpec& machines = adapter::machines_of(scenario);
  const uint32_t workers = machines.workers.count;
  // The calls that can fail a job are those of checkpoints. One call a second allows for all others.
  const Duration between_calls = std::clamp(adapter::engine_of(scenario).checkpoint.interval / 4, 1_ms, 1_s);
  const auto calls = static_cast<double>(workers * (length / between_calls + 1));
  if (path.longest_stall(calls) + path.round_trip >= kAskTimeout) return {};
  const std::vector<uint32_t> tasks = adapter::tasks_by_vertex(adapter::job_of(scenario));
  double input = 0;
  uint32_t readers = std::min(workers, std::ranges::min(tasks));
  for (const adapter::SourceShape& source : adapter::source_shapes(scenario)) {
    input += source.rate * source.record_bytes;
    readers = std::min(readers, source.partitions);
  }
  if (!path.carries(input / std::max(readers, 1U))) return {};
  const double connections = static_cast<double>(workers) * (workers + machines.brokers);
  return path.longest_stall(connections * static_cast<double>(length / engine::flink::kShortestRetransmission + 1));
}

/// Such a fault silences a connection to a broker, as it would under Flink, and nothing is retransmitted.
bool drops_only_kafka_messages(const harness::Scenario& scenario) {
  const auto is_of_log = [](const std::string& type) { return type.starts_with("log."); };
  return adapter::machines_of(scenario).replicates_as_kafka() &&
         ranges::all_of(scenario.faults.faults, [&](const faults::Fault& fault) {
           const auto types = ranges::find(fault.arguments, "type", &Setting::key);
           return fault.kind != "drop" || (types != fault.arguments.end() && !types->values.empty() &&
                                           ranges::all_of(types->values, is_of_log));
         });
}

/// When the job was restarted, and when its coordinator waited for workers.
struct RestartHistory {
  std::vector<Time> failures;
  std::vector<Interval> slow_steps;  ///< deployments and cancellations that took longer than a call survives

  bool failed_in(Interval span) const {
    return ranges::any_of(failures, [&](Time at) { return at >= span.began && at <= span.ended; });
  }
  bool slow_step_in(Interval span) const {
    return ranges::any_of(slow_steps,
                          [&](Interval step) { return step.began < span.ended && span.began < step.ended; });
  }
};

RestartHistory restart_history(const faults::History& outline) {
  using engine::EventKind;
  RestartHistory history;
  Time began = Time::never();
  for (size_t i = 0; i < outline.size(); ++i) {
    const Event& event = outline[i];
    const EventKind kind = engine::kind_of(event);
    const bool begins = kind == EventKind::kJobDeploying || kind == EventKind::kJobFailing;
    if (!begins && kind != EventKind::kJobRunning && kind != EventKind::kJobRestarting && kind != EventKind::kJobFailed)
      continue;
    if (kind == EventKind::kJobFailing) history.failures.push_back(event.at);
    if (began != Time::never() && event.at - began > kSurvivedOutage) history.slow_steps.push_back({began, event.at});
    began = begins ? event.at : Time::never();
  }
  if (began != Time::never()) history.slow_steps.push_back({began});
  return history;
}

/// How long a connection can be stalled before a timeout fails the job.
Duration tolerated_stall(const engine::EngineConfig& config) {
  return std::min({kProducerBlock, config.checkpoint.timeout, config.request.delivery_timeout,
                   config.transaction_timeout - config.checkpoint.interval});
}

/// Whether Flink makes calls during this partition that the model does not: a JobManager renews its lease, and a CDC
/// source exchanges events with its coordinator.
bool has_other_calls(const harness::Scenario& scenario, const faults::LedgerEntry& partition) {
  const auto reads_table = [](const engine::VertexSpec& vertex) {
    return vertex.kind == engine::VertexKind::kSource && engine::uses_database(vertex);
  };
  return ranges::any_of(adapter::job_of(scenario).vertices, reads_table) ||
         (ranges::count(partition.roles, "coordinator") != 0 &&
          adapter::pipeline_of(scenario).flink_high_availability != "disabled");
}

/// By how much the recovery from `fault` can grow before it is the run's longest. A limit on the output concerns other
/// figures, so there is no such lead then.
Duration lead_over_longest(const harness::Scenario& scenario, const FinishedRun& run,
                           const faults::LedgerEntry& fault) {
  const adapter::ExpectedOutput& expect = adapter::expected_output(scenario);
  if (expect.output_gap || expect.latency != faults::LatencyLimits{}) return 0_s;
  Duration longest;
  Duration own = fault.ended ? fault.end - fault.start : 0_s;
  for (const faults::Recovery& episode : run.episodes) {
    longest = std::max(longest, episode.total());
    if (ranges::count(episode.faults, fault.id) != 0) own = std::max(own, episode.total());
  }
  return std::max(longest - own, 0_s);
}

}  // namespace

NetworkExposure network_exposure(const harness::Scenario& scenario, const FinishedRun& run) {
  static constexpr std::array<std::string_view, 5> kDatagramFaults{"clog", "drop", "reorder", "corrupt", "echo"};
  NetworkExposure exposure{.slow_rpcs = 2 * added_delay(scenario, run) >= kAskTimeout};
  const RestartHistory history = restart_history(run.history.outline());
  for (const faults::LedgerEntry& fault : run.ledger) {
    if (fault.touched == 0) continue;
    const Duration length = fault.ended ? fault.end - fault.start : 0_s;
    bool may_restart = ranges::count(kDatagramFaults, fault.kind) != 0 &&
                       (fault.kind != "drop" || !drops_only_kafka_messages(scenario));
    if (may_restart && loses_packets(fault.kind)) {
      const std::optional<Duration> stall =
          stall_from_packet_loss(scenario, run, fault.ended ? length : scenario.system->duration());
      exposure.retransmission = std::max(exposure.retransmission, stall.value_or(0_s));
      may_restart = !stall;
    } else if (fault.kind == "partition") {
      const Duration stall = fault.ended ? engine::flink::longest_stall_after(length) : 0_s;
      const Interval stalled{fault.start, fault.ended ? fault.end + stall : Time::never()};
      const bool restarted = history.failed_in(stalled);
      // New tasks open new connections.
      const Duration later = restarted ? std::min(stall, kLongestKafkaReconnect) : stall;
      exposure.late_resumption = std::max(exposure.late_resumption, later - lead_over_longest(scenario, run, fault));
      const bool outlasts = !fault.ended || length + stall >= tolerated_stall(adapter::engine_of(scenario));
      may_restart = history.slow_step_in(stalled) ||
                    (!restarted && !fault.idle && (outlasts || has_other_calls(scenario, fault)));
    }
    if (may_restart) exposure.may_restart = std::max(exposure.may_restart.value_or(0_s), length);
  }
  return exposure;
}

}  // namespace wavetank::flink
