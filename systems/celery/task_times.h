// TaskTimes: when each task was due and when it finished, from which recoveries are measured.
#pragma once

#include <vector>

#include "engine/celery/config.h"
#include "faults/output_series.h"
#include "scenarios/run/timed_output.h"
#include "wavetank/instance.h"

namespace wavetank::celery {

class TaskTimes final : public scenarios::TimedOutput {
 public:
  /// Both outlive this.
  TaskTimes(const Config& config, Run& run);

  void observe(const Event& event);

  Bytes output_times() override;
  scenarios::TimedRecoveries recoveries(const scenarios::RecoveryEvidence& evidence) override;

 private:
  const Config& config_;
  Run& run_;
  std::vector<bool> timed_;  // by task
  faults::OutputSeries series_;
};

}  // namespace wavetank::celery
