// StreamEngine: the part of a pipeline run that differs between engines. PipelineRun owns the rest.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/adapter/deployment/deployment.h"
#include "engine/common/adapter/deployment/vocabulary.h"
#include "engine/common/adapter/verdict/consumer.h"
#include "engine/common/adapter/verdict/output_model.h"
#include "engine/common/adapter/verdict/replay_exposure.h"
#include "engine/common/model/operators/witness.h"
#include "harness/run/extended_instance.h"
#include "harness/run/simulation.h"

namespace wavetank::adapter {

/// What a PipelineRun shares with its engine. It outlives the engine and all actors.
struct PipelineContext {
  harness::Simulation& simulation;
  const Roster& roster;            ///< the simulation's, or that of one copy of the pipeline
  const faults::History& history;  ///< likewise
  /// The bound job, its plan and topics, and the Layout. An engine adds to the Layout in its constructor.
  Deployment deployment = {};
  /// For the engine's tasks. Late records are either all noted here, or all written to the sinks' late lanes.
  engine::RunWitness witness = {};
  std::map<std::pair<int64_t, int64_t>, int64_t> acknowledged = {};  ///< input records, by topic and partition
  uint64_t lost_input = 0;                                           ///< of those, the ones that the brokers have lost
  Stage stage = Stage::kLoad;
  Time first_served = Time::never();  ///< of the first milestone kServing or kRead
};

/// A run that is over, and whose log has been read back if that was possible.
struct ReadBack : harness::Measurements {
  bool finished = false;  ///< no stage exceeded its limit
  bool log_read = false;  ///< Deployment::whole is complete
  Time reading_since;     ///< when the read-back of an unfinished job began; never if it finished
  WaiverReasons waivers;  ///< those of the log and of the output model
};

/// An engine supplies processes, milestones, invariants and causes. It cannot change a finding.
///
/// Its milestones: kRead with the unit input_unit() and the next offset to process (only data records should move it
/// from 0), kServing and kCommitted, and for the phases of a recovery kDetected, kAssigned and kRestoring.
/// In kDrain the clients seal each input partition (FetchReply::sealed). The engine then emits its open windows and
/// commits everything.
///
/// Functions without a comment are those of Instance and ExtendedInstance.
class StreamEngine {
 public:
  explicit StreamEngine(PipelineContext& context) : context_(context) {}
  virtual ~StreamEngine() = default;

  // Running.

  /// The process of a node with one of the engine's own roles. Wrap it in engine::behind_checksums().
  virtual std::unique_ptr<Actor> boot(const NodePlace& node) = 0;
  /// Whether the tasks of a process reuse the Kafka clients of earlier tasks.
  virtual bool pools_clients() const { return false; }
  /// Actors that the console spawns, such as a client that submits the job.
  virtual std::vector<std::unique_ptr<Actor>> console_actors() { return {}; }
  /// Sees every event, also those of the log, and appends the engine's milestones.
  virtual void translate(const Event& event, std::vector<Milestone>& out) = 0;
  /// The status of kLoad.
  virtual Status load_status() { return Status::done(); }
  /// What the engine still lacks, or "". kConverge, asked once all input is in the log: it runs and has processed it.
  /// kDrain: it has passed the seals, and all of its output is readable, transaction markers included.
  virtual std::string missing(Stage stage) = 0;
  /// Why the engine will never run again, or "". It is reported in place of input that is not in the log.
  virtual std::string permanent_failure() const { return {}; }
  virtual void advance(Stage /*stage*/) {}
  virtual Duration duration() const { return deployment().inputs.end() - Time{}; }
  virtual Duration negligible_delay() const { return {}; }
  virtual void prepare(const harness::RunOptions& /*options*/) {}
  virtual Bytes summarize() { return {}; }
  virtual void take_summary(const Bytes& /*fault_free*/) {}

  // Shortening the run of a steady job.

  /// The longest time from the end of a fault until the engine reacts to it.
  virtual Duration reaction_time() const { return scenario().system->hints().timeout; }
  /// Whether the engine will move tasks later, although no fault comes.
  virtual bool plans_rebalance() const { return false; }
  /// Of periodic work that is rarer than commits and can delay results.
  virtual Duration maintenance_cycle() const { return {}; }
  /// Asked of the fault-free run: whether the engine has dropped records, although its input is in order.
  virtual bool drops_records() { return false; }

  // Judging, in the order of the calls.

  virtual void adjust(faults::RecoveryOptions& /*options*/) const {}
  /// Beside the service "log".
  virtual std::vector<Service> services() const { return {}; }
  virtual std::optional<Availability> availability() const { return {}; }
  /// Called if the log was read. Null: the output of this unfinished job cannot be judged. The default is the
  /// reference over what witness() has recorded.
  virtual std::unique_ptr<OutputModel> output_model(const ReadBack& run);
  /// Nothing unless the settings let a worker's crash lose records. The run need not be over. The default knows of
  /// transactions that expire during an ordinary recovery.
  virtual std::optional<LossExposure> loss_exposure() const;
  /// For the output gap and the latency. The default suits a StreamSystem.
  virtual JobCourse course(const ReadBack& run) const;
  /// Beside those of the input, the output and the log.
  virtual std::vector<NamedInvariant> invariants(const ReadBack& run) = 0;
  virtual harness::RecoveryContext recovery_context(const ReadBack& /*run*/) const { return {}; }
  /// The real bytes of the job's state at time 0 of a warm start, if the engine measures them.
  virtual std::optional<uint64_t> warm_state_bytes() const { return {}; }
  /// Adds counts, caveats and other figures that depend on how the run ended.
  virtual void report(const ReadBack& /*run*/, std::span<const Finding> /*findings*/, harness::RunReport& /*out*/) {}
  /// Asked unless the log's settings explain the violation.
  virtual std::optional<Cause> explain(const Finding& /*violation*/) const { return {}; }
  /// Asked if nothing else explains it: advice for output that only waited for its commit. The default suits a
  /// StreamSystem.
  virtual std::optional<Cause> explain_wait(const Finding& violation, const harness::ConsumerEvidence& consumer) const;

  // Describing.

  virtual void describe(Details& /*details*/) const {}
  virtual std::string event_text(const Event& /*event*/) const { return {}; }
  virtual std::optional<harness::Prominence> prominence(const Event& /*event*/) const { return {}; }
  virtual std::vector<harness::TimelineNote> notes() const { return {}; }
  virtual void gauges(const Event& /*event*/, std::vector<harness::Gauge>& /*out*/) const {}

 protected:
  PipelineContext& context() const { return context_; }
  Deployment& deployment() { return context_.deployment; }
  const Deployment& deployment() const { return context_.deployment; }
  const harness::Scenario& scenario() const { return context_.simulation.scenario(); }
  const Roster& roster() const { return context_.roster; }
  Cluster& cluster() const { return context_.simulation.cluster(); }
  engine::RunWitness& witness() { return context_.witness; }
  /// The number of records that the workload has for all partitions, less those that their producer gave up or the
  /// brokers lost.
  uint64_t input_records() const {
    const uint64_t sent = deployment().inputs.records() - timed_out_records(deployment().ingest);
    return sent - std::min(sent, context_.lost_input);
  }

 private:
  PipelineContext& context_;
};

}  // namespace wavetank::adapter
