// The parts of a result that relate it to the real job: its description, its scale and the remedies.
#pragma once

#include <boost/describe.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "wavetank/time.h"

namespace wavetank::scenarios {

/// A scenario in its user's words, for the sentences that open a report. Empty in results of earlier releases.
struct Subject {
  std::string system = {};                   ///< "Flink"
  std::string load = {};                     ///< "30,000 records/s on 8 workers"
  std::vector<std::string> faults = {};      ///< a phrase for each: "a crash of worker-3 (back after 45s)"
  std::vector<std::string> guessed = {};     ///< keys whose values are guesses
  std::vector<std::string> unmeasured = {};  ///< what was not measured on the real system: "executor loss"
  std::optional<Duration> latency_p50_limit = {};
  std::optional<Duration> latency_p99_limit = {};
  std::optional<Duration> latency_max_limit = {};
  std::optional<Duration> output_gap_limit = {};
};
BOOST_DESCRIBE_STRUCT(Subject, (),
                      (system, load, faults, guessed, unmeasured, latency_p50_limit, latency_p99_limit,
                       latency_max_limit, output_gap_limit))

/// A change that addresses what a run's faults cost. It was not simulated.
struct Remedy {
  std::string purpose;                          ///< follows "to": "shorten the restore"
  std::string change;                           ///< an imperative clause: "enable local recovery"
  std::vector<std::string> settings = {};       ///< as `--set` takes them
  std::vector<std::string> configuration = {};  ///< the same for the real system, one line each
};
BOOST_DESCRIBE_STRUCT(Remedy, (), (purpose, change, settings, configuration))

/// A number of the real job, and what the run made of it. Both are formatted, in real units.
struct ReachedFigure {
  std::string name;   ///< "state", "busy"
  std::string asked;  ///< "": the scenario does not give it
  std::string reached;
};

/// How a run stood for a real job. RunResult::counts, progress and accounting are already in real records, without the
/// history. The texts of findings count simulated records.
struct ScaleReport {
  uint32_t record_weight = 1;  ///< real records for each simulated one
  bool warm = false;           ///< the job was running at time 0
  Duration history;            ///< of the input that it had processed by then
  std::vector<ReachedFigure> figures;
  std::vector<std::string> notes;  ///< one sentence each
};

BOOST_DESCRIBE_STRUCT(ReachedFigure, (), (name, asked, reached))
BOOST_DESCRIBE_STRUCT(ScaleReport, (), (record_weight, warm, history, figures, notes))

}  // namespace wavetank::scenarios
