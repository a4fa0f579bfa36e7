// BarrierInstance: the barrier engine and its clients, deployed for one run.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "scenarios/run/extended_instance.h"
#include "scenarios/run/simulation.h"
#include "systems/barrier/evidence/current_tasks.h"
#include "systems/barrier/evidence/plan_history.h"
#include "systems/barrier/world/vocabulary.h"
#include "systems/pipeline/run/deployment.h"

namespace wavetank::barrier {

/// Boots the roles, and follows the engine's events to know when a stage is over. It acts on the engine only through
/// its clients. Judging is added by a subclass, in systems/barrier/judging.cc.
class BarrierInstance : public scenarios::ExtendedInstance {
 public:
  /// `roster` and `history` are the simulation's, or those of one copy of the pipeline. `history` must outlive it.
  BarrierInstance(scenarios::Simulation& simulation, const Roster& roster, const faults::History& history);

  std::unique_ptr<Actor> boot(const NodePlace& node) override { return pipeline::boot_role(deployment_, node); }
  void observe(const Event& event) override;
  void translate(const Event& event, std::vector<Milestone>& out) override { milestones_(event, out); }
  Status status(Stage stage) override;
  void advance(Stage stage) override;
  std::optional<Duration> duration() const override;
  Duration negligible_delay() const override;

  pipeline::Deployment& deployment() { return deployment_; }
  const pipeline::Deployment& deployment() const { return deployment_; }
  /// The events of this job. Simulation::history() also has those of other copies.
  const faults::History& history() const { return history_; }

 protected:
  scenarios::Simulation& simulation() const { return simulation_; }
  const PlanHistory& plans() const { return plans_; }

 private:
  std::string missing() const;
  std::string not_running() const;

  scenarios::Simulation& simulation_;
  const faults::History& history_;
  pipeline::Deployment deployment_;
  BarrierMilestones milestones_;
  Duration table_read_time_;
  Stage stage_ = Stage::kLoad;
  size_t growth_seen_ = 0;  ///< of the log that is read back
  bool running_ = false;
  std::string_view failure_;  ///< why the last attempt failed, unless the job has run since
  uint32_t failed_attempt_ = 0;
  bool finished_ = false;
  bool given_up_ = false;
  CurrentTasks tasks_;
  PlanHistory plans_;
  uint32_t checkpoints_ = 0;                                     ///< completed since healing
  std::map<std::pair<int64_t, int64_t>, int64_t> acknowledged_;  ///< records in the input log, by (topic, partition)
  std::map<std::pair<int64_t, int64_t>, int64_t> processed_;     ///< offsets that sources have emitted
};

/// An instance that also judges its job.
std::unique_ptr<BarrierInstance> deploy_barrier_job(scenarios::Simulation& simulation, const Roster& roster,
                                                    const faults::History& history);

}  // namespace wavetank::barrier
