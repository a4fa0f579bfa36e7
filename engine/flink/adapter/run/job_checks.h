// JobChecks: collects the inputs of the barrier engine's invariants, and traces their violations.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/common/adapter/run/stream_engine.h"
#include "engine/flink/adapter/verdict/causes/causes.h"
#include "engine/flink/adapter/verdict/restore_probe.h"
#include "engine/flink/adapter/verdict/setbacks.h"
#include "engine/flink/adapter/world/run_context.h"

namespace wavetank::flink {

/// The functions are called in the order in which they are declared. It must outlive the invariants and the model.
class JobChecks {
 public:
  explicit JobChecks(adapter::PipelineContext& context) : context_(context) {}

  /// Starts the restore probe, if the run has one.
  void prepare(const harness::RunOptions& options);
  void take_fault_free(Setbacks setbacks) { setbacks_ = std::move(setbacks); }

  /// Of an unfinished job, it covers the output that a completed checkpoint owes.
  std::unique_ptr<adapter::OutputModel> output_model(const adapter::ReadBack& run);
  std::vector<NamedInvariant> invariants(const adapter::ReadBack& run);

  /// What happened to the records of wrong results. Repeats the run if there are any.
  std::vector<harness::ToldLine> record_stories(std::span<const Finding> findings);
  Causes find_causes(const adapter::ReadBack& run, std::span<const Finding> findings);

  /// Only once the run is deployed.
  RunContext& run_context();

 private:
  const harness::Scenario& scenario() const { return context_.simulation.scenario(); }
  DeliveryInputs delivery_inputs() const;
  UndisturbedInputs undisturbed_inputs() const;
  void add_log_invariants(const adapter::ReadBack& run, const adapter::WaiverReasons& waivers,
                          std::vector<NamedInvariant>& all) const;
  void add_protocol_invariants(const adapter::ReadBack& run, const adapter::WaiverReasons& waivers,
                               std::vector<NamedInvariant>& all) const;

  adapter::PipelineContext& context_;
  std::optional<RunContext> run_context_;
  std::unique_ptr<RestoreProbe> probe_;
  adapter::WaiverReasons probe_waivers_;
  std::optional<Setbacks> setbacks_;  // of the fault-free run
  std::shared_ptr<adapter::Gathered> gathered_ = std::make_shared<adapter::Gathered>();
  std::vector<DeliveryEvidence> deliveries_;
  int64_t settled_ = 0;  // as in JudgedRun
  Topology topology_;
};

}  // namespace wavetank::flink
