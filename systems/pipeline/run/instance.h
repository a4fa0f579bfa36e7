// StreamInstance: one run of a stream engine on the shared log. It deploys the brokers and clients, drives the stages,
// and judges the committed output.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/operators/witness.h"
#include "scenarios/run/extended_instance.h"
#include "scenarios/run/simulation.h"
#include "systems/barrier/world/vocabulary.h"
#include "systems/pipeline/checks/gathering.h"
#include "systems/pipeline/run/deployment.h"

namespace wavetank::pipeline {

/// The invariants that StreamInstance checks for every engine.
inline constexpr std::string_view kOutputInvariants[] = {"ingest",        "exactly-once", "upsert",
                                                         "at-least-once", "at-most-once", "stable-output",
                                                         "output-size",   "output-gap",   "latency"};

/// A subclass overrides the pure virtual functions, and usually describe() and event_text().
///
/// Its milestones: kRead with the unit partition_unit() and the next offset to process (only data records should move
/// it from 0), kServing and kCommitted, and for the phases of a recovery kDetected, kAssigned and kRestoring.
/// In kDrain the clients seal each input partition (FetchReply::sealed). The engine then emits its open windows and
/// commits everything.
class StreamInstance : public scenarios::ExtendedInstance {
 public:
  /// `run` is the argument of System::deploy().
  explicit StreamInstance(Run& run);

  std::unique_ptr<Actor> boot(const NodePlace& node) final;
  void observe(const Event& event) final;
  void translate(const Event& event, std::vector<Milestone>& out) final;
  Status status(Stage stage) final;
  void advance(Stage stage) override;
  std::vector<NamedInvariant> invariants() final;
  std::vector<Service> services() const final;
  std::optional<Duration> duration() const override { return deployment_.inputs.end() - Time{}; }

  void prepare(const scenarios::RunOptions& options) final;
  void adjust(faults::RecoveryOptions& options) const override { options.commits_expected = true; }
  void complete(const scenarios::Measurements& measured, scenarios::RunResult& result) final;

 protected:
  /// The process of a node from StreamSystem::add_roles(). Wrap it in engine::behind_checksums().
  virtual std::unique_ptr<Actor> boot_engine(const NodePlace& node) = 0;
  /// Sees every event, also those of the log, and appends the engine's milestones.
  virtual void follow(const Event& event, std::vector<Milestone>& out) = 0;
  /// What the engine still lacks, or "". kConverge, asked once all input is in the log: it runs and has processed it.
  /// kDrain: it has passed the seals, and all of its output is readable, transaction markers included.
  virtual std::string missing(Stage stage) = 0;
  virtual std::vector<NamedInvariant> engine_invariants() = 0;
  /// Beside the service "log".
  virtual std::vector<Service> engine_services() const { return {}; }
  /// Pairs the expected with the committed rows of each sink, and fills in the counts of output and late records.
  /// Called if the job has finished and its log was read. An override may first fill Deployment::arrivals, or replace
  /// it all.
  virtual Gathered gather_output(scenarios::RunCounts& counts);
  /// May change the expected rows of a sink, or how they are compared, before the guarantee is judged.
  virtual void review_output(const std::string& /*sink*/, oracle::OutputEvidence& /*output*/) {}
  /// Called last. May name the setting behind a violation, replace a finding, or correct a count. `gathered` is null if
  /// the job did not finish or its log could not be read.
  virtual void annotate(const Gathered* /*gathered*/, scenarios::RunResult& /*result*/) {}

  /// The bound job, its plan and topics, and the Layout. A subclass adds Layout::internal_topics in its constructor.
  Deployment& deployment() { return deployment_; }
  const Deployment& deployment() const { return deployment_; }
  const scenarios::Scenario& scenario() const { return *deployment_.scenario; }
  const Roster& roster() const;
  /// For the engine's tasks. Late records are either all noted here, or all written to the sinks' late lanes.
  engine::RunWitness& witness() { return witness_; }
  /// The number of records that the workload has for all partitions.
  uint64_t input_records() const { return deployment_.inputs.records(); }
  /// The sum of the newest kRead positions.
  int64_t read_position() const { return read_.total(); }

 private:
  void judge_output(Gathered* gathered, const scenarios::Measurements& measured, scenarios::RunResult& result);

  scenarios::Simulation& simulation_;
  Deployment deployment_;
  engine::RunWitness witness_;
  barrier::BarrierMilestones log_milestones_;
  faults::ProgressCurve read_;
  std::map<std::pair<int64_t, int64_t>, int64_t> acknowledged_;  // records in the input log, by topic and partition
  Stage stage_ = Stage::kLoad;
  size_t growth_seen_ = 0;
  Time first_served_ = Time::never();
  std::string rows_file_;
};

/// Milestone::unit of an input partition. It is larger than the number of any task.
constexpr uint32_t partition_unit(engine::PartitionId id) { return (id.topic + 1) << 20 | id.partition; }

}  // namespace wavetank::pipeline
