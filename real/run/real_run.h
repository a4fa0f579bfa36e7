// One run of a scenario on real processes.
#pragma once

#include <csignal>
#include <map>
#include <string>

#include "real/kafka/servers.h"
#include "scenarios/result.h"

namespace wavetank::real {

struct RealOptions {
  KafkaInstallation kafka;
  const volatile std::sig_atomic_t* stop = nullptr;  ///< not null
  std::string keep = {};                             ///< each run leaves a new folder in this one
  std::function<void(const std::string&)> progress = [](const std::string& /*stage*/) {};
  bool burst = false;  ///< the second half of the input is sent at once, to measure the capacity
};

struct Measurement {
  scenarios::RunResult result;
  std::map<std::string, uint32_t> steps = {};  ///< as Application::steps()
  std::optional<Duration> startup = {};        ///< as Application::startup()
  Duration burst_input = {};                   ///< the time that the burst's records would have taken to arrive
  std::optional<Duration> burst_work = {};     ///< from its first result until its last was written
};
BOOST_DESCRIBE_STRUCT(Measurement, (), (result, steps, startup, burst_input, burst_work))

/// `scenario` has no obstacles(). Fails if the run cannot start, is stopped, or has output that cannot be interpreted;
/// what goes wrong after a fault is a finding.
Result<Measurement> run_real(const scenarios::Scenario& scenario, uint64_t seed, const RealOptions& options);

}  // namespace wavetank::real
