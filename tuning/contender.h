// Contender: a candidate while it is measured: its scenario, its failures, and everything observed of it so far.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tuning/figures.h"

namespace wavetank::tuning {

/// A job that uses more of its capacity than this does not catch up in any useful time.
constexpr double kMostUtilisation = 0.97;

/// What comes to the job of a scenario.
Load load_of(const scenarios::Scenario& scenario);

struct Contender {
  Contender(const scenarios::Scenario& of, size_t number);

  size_t place;  ///< among the candidates
  const scenarios::Scenario* scenario;
  scenarios::FailureModel model;
  Load load;
  std::shared_ptr<Reference> reference;  ///< shared by candidates with the same capacity
  Sample sample;
  Candidate::Fate fate = Candidate::Fate::kMeasured;
  std::string trouble;
  bool backfill = false;   ///< it may have more input than it can take
  bool saturated = false;  ///< it has: a cycle ends when lost progress is regained

  bool transactions_bounded = false;  ///< the user has set engine.transaction_timeout
  bool stalled = false;               ///< its results do not reach the consumer
  bool pause_prone = false;           ///< it is unfit because a longer heartbeat timeout spends less time recovering

  bool measured() const { return fate == Candidate::Fate::kMeasured; }
  SampleSize size() const { return {sample.capacity.size(), sample.cycles.size()}; }
  void give_up(std::string why) {
    fate = Candidate::Fate::kBroken;
    trouble = std::move(why);
  }
  /// The budget ran out before `what`, a clause.
  void leave_unmeasured(const std::string& what) {
    fate = Candidate::Fate::kUnmeasured;
    trouble = "not measured: the budget ran out before " + what;
  }
  /// More comes in than the job could process without any checkpoint, and that is not what is asked of it.
  bool overloads() const;
  /// Gives it up for that.
  void cannot_keep_up();
  /// Whether pauses cause enough failovers to matter beside the model's failures.
  bool pauses_matter() const;
  Figures figures(const CostFactors& factors = {}) const { return {sample, *reference, model, load, factors}; }
};

}  // namespace wavetank::tuning
