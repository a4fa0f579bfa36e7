// Learning: what the runs without faults show of an application. It is a pure function of their records.
#pragma once

#include <optional>
#include <vector>

#include "tester/application/experiment.h"
#include "tester/outputs/verdict.h"

namespace wavetank::tester {

struct FaultFreeRecords {
  /// An application has two, which interleave the partitions differently. A job has one.
  std::vector<Record> steady;
  /// The second half of its input came at once. An application's run may have failed, and a backlog has none.
  std::optional<Record> burst = {};
};

struct Learning {
  StrictOutputs strict = {};
  bool any_rate = true;   ///< the burst has shown that the output does not depend on the rate of the input
  bool divisible = true;  ///< the output can be judged after any part of the input

  // A job has a reference evaluator in place of these.
  ApplicationRun run = {};
  std::vector<LearntOutput> outputs = {};
  std::vector<harness::RunResult> results = {};   ///< of the steady runs, judged by both references
  std::vector<harness::ClientFact> clients = {};  ///< the lasting facts of the first steady run
};

/// The strict checks that every one of the runs has met.
StrictOutputs strict_in_all(const Experiment& experiment, const FaultFreeRecords& records);

/// Whether a run passes, or would if no output ruled out a pass in every run.
bool shows_no_damage(const harness::Scenario& scenario, harness::RunResult run);

/// `scenario` is the application's, as the records were made with it.
Learning learn_application(const harness::Scenario& scenario, FaultFreeRecords records);

/// Why the application has no result that a fault could change, and what to do; "" if it has one.
std::string lack_of_results(const Learning& learning, const Record& first);

/// An application's scenario with the outputs and the clients' settings that were learnt.
harness::Scenario with_learning(harness::Scenario scenario, const Learning& learning);

}  // namespace wavetank::tester
