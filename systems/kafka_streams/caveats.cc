// Each difference, with the condition under which a run reaches it.
#include "systems/kafka_streams/caveats.h"

#include "systems/pipeline/caveats.h"

namespace wavetank::kafka_streams {

void add_caveats(const Application& application, const GroupHistory& history, size_t instances, Details& details) {
  const StreamsConfig& config = application.config;
  if (config.session_timeout < 6_s || config.session_timeout > 1800_s)
    pipeline::add_caveat(
        pipeline::kKafkaTimeoutLimits,
        "By default, Kafka's brokers reject a session timeout below 6 s or above 30 min "
        "(group.min.session.timeout.ms, group.max.session.timeout.ms). The simulated brokers accept it.",
        true, details);
  if (config.exactly_once() && config.transaction_timeout > 900_s)
    pipeline::add_caveat(pipeline::kKafkaTimeoutLimits,
                         "By default, Kafka's brokers reject a transaction timeout above 15 min "
                         "(transaction.max.timeout.ms). The simulated brokers accept it.",
                         true, details);

  const std::string disk_error =
      "A file in a state directory could not be read or written. The instance went on without it; a real RocksDB error "
      "stops the instance.";
  if (history.failed_directories() >= instances)
    pipeline::add_caveat(pipeline::kRocksDbDiskError, disk_error, true, details);
  else if (history.failed_directories() != 0)
    pipeline::add_timing_caveat(pipeline::kRocksDbDiskError, disk_error,
                                {.slower = config.session_timeout + history.longest_restore()}, details);

  const auto record = static_cast<int64_t>(application.weight.record);
  const auto state = static_cast<int64_t>(application.weight.state);
  if (history.restarts() == 0 || state == record) return;
  const Duration restore = history.longest_restore();
  pipeline::add_timing_caveat(kChangelogWeight,
                              "Changelog records that tasks write take network and disk by engine.weight.record; "
                              "engine.weight.state scales only "
                              "the CPU time to write and restore them.",
                              state > record ? pipeline::TimingReach{.slower = restore / record * (state - record)}
                                             : pipeline::TimingReach{.faster = restore},
                              details);
}

}  // namespace wavetank::kafka_streams
