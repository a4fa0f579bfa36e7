// Measurement: runs the simulations from which contenders are judged.
#pragma once

#include <string>
#include <vector>

#include "tuning/contender.h"
#include "tuning/laboratory.h"
#include "tuning/probe.h"

namespace wavetank::tuning {

/// Makes the worlds from which contenders are judged. Each call adds to their samples; false if it could not finish.
class Measurement {
 public:
  /// Both must outlive it.
  Measurement(const Design& design, Laboratory& laboratory) : design_(design), laboratory_(laboratory) {}

  /// Finds out what the reference's scenario can process without checkpoints. On failure `trouble` says why.
  bool reference(Reference& reference, std::string& trouble);
  /// Failure-free worlds: latency, checkpoints, capacity. Contenders that cannot keep up or complete no checkpoint are
  /// dropped; those for which the budget did not last are left unmeasured.
  bool steady(const std::vector<Contender*>& contenders);
  /// Failure cycles, until each has `count` of them, or as many as the budget allows.
  bool cycles(std::vector<Contender*> contenders, size_t count, double within);
  /// Failovers caused by pauses, for the contenders to which they matter.
  void pauses(const std::vector<Contender*>& contenders, double within);
  /// Enlarges the samples of all that are smaller, and their references with them.
  bool enlarge(const std::vector<Contender*>& contenders, SampleSize size, double within);

 private:
  bool find_load(Reference& reference, std::string& trouble);
  Experiment baseline(Reference& reference, size_t number);
  Experiment saturated(Contender& contender, size_t number);
  /// What checkpoints cost, in worlds of further seeds, until that is known of `count`. False if some are missing.
  bool further_seeds(const std::vector<Contender*>& contenders, size_t count, double within);
  CycleQuestion question_for(const Contender& contender, size_t number) const;
  Experiment cycle(Contender& contender, size_t number);
  Experiment pause(Contender& contender, size_t number);

  const Design& design_;
  Laboratory& laboratory_;
};

}  // namespace wavetank::tuning
