// The simulations that judge one setup: fault-free runs, and runs with a failure. Each happens in a child process.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "scenarios/scenario.h"
#include "tuning/probe.h"

namespace wavetank::tuning {

/// A plain run without faults.
struct FaultFreeObservation {
  std::string trouble;          ///< not "": the run failed
  int64_t latency_p50_ns = -1;  ///< -1: no result was due
  int64_t latency_p99_ns = -1;
  int64_t output_gap_ns = 0;
  int64_t checkpoint_p50_ns = 0;  ///< from trigger to completion
  int64_t checkpoint_max_ns = 0;
  int64_t snapshot_max_ns = 0;  ///< the part of a checkpoint that depends on the state's size
  int64_t lag_max = 0;          ///< simulated records
  int64_t lag_mean = 0;
  int64_t throughput_ppm = 1'000'000;  ///< as a share of the input rate; below 1 only if the lag clearly grows
};
BOOST_DESCRIBE_STRUCT(FaultFreeObservation, (),
                      (trouble, latency_p50_ns, latency_p99_ns, output_gap_ns, checkpoint_p50_ns, checkpoint_max_ns,
                       snapshot_max_ns, lag_max, lag_mean, throughput_ppm))

/// Applies `change` to the scenario's workload and to those of single sources.
void change_workloads(scenarios::Scenario& scenario, const std::function<void(pipeline::WorkloadSpec&)>& change);

/// The time until the job has started and its state has reached its usual size, estimated from the workload.
Duration fill_time(const scenarios::Scenario& scenario);

/// Multiplies the rate of every source. Above four times, each simulated record stands for more real ones.
void scale_load(scenarios::Scenario& scenario, double factor);

/// The first window ends at the share `phase` of a checkpoint interval. `stretch` multiplies the length of the input.
FaultFreeObservation run_fault_free(const scenarios::Scenario& scenario, uint64_t seed, double phase, int64_t stretch);

/// What `wavetank run` does, with all checks, and with the question's failures; without any, with the scenario's own
/// faults. The input lasts for `expected` after the failure. If the job has not recovered by then, the run is repeated
/// with twice the input, up to the question's patience. Only the figures of one recovery and of the consumer are set.
CycleObservation run_with_failure(const scenarios::Scenario& scenario, uint64_t seed, const CycleQuestion& question,
                                  Duration expected);

}  // namespace wavetank::tuning
