// SetupBench: reads the scenario of each setup and decides which simulations it gets.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <string>
#include <vector>

#include "tuning/laboratory.h"
#include "tuning/sizing/setup_sample.h"

namespace wavetank::tuning {

/// The scenario's `failures`. Without a failure rate, a single fault that takes a worker down sets their kind and
/// length, so that it hits a busy worker at every phase of a checkpoint cycle.
scenarios::FailureSpec sized_failures(const scenarios::Scenario& scenario);
/// Whether runs inject the scenario's `faults`, because it has other ones and states no failure rate.
bool uses_own_faults(const scenarios::Scenario& scenario);

/// All setups are screened with the same seeds and failures. A function that simulates returns false if the budget or
/// an interruption left runs undone; the sample then has none of that batch. Samples live as long as the bench.
class SetupBench {
 public:
  /// All three must outlive it.
  SetupBench(const TunePlan& plan, const TuneOptions& options, Laboratory& laboratory)
      : plan_(plan), options_(options), laboratory_(laboratory), design_(options.seed) {}

  /// No simulation starts once this share of the budget is spent.
  void allow(double share) { within_ = share; }

  /// The sample of the plan's scenario with these settings; the same one for the same settings.
  SetupSample& sample_for(const std::vector<std::string>& settings);
  /// A new sample, without runs, of a valid sample's scenario after `change`.
  SetupSample& variant_of(const SetupSample& sample, const std::function<void(scenarios::Scenario&)>& change);

  /// Simulates in growing batches until the sample clearly misses a limit or has all screening runs.
  bool screen(SetupSample& sample);
  /// Simulates until the sample has so many failures, unless it has an obstacle.
  bool measure(SetupSample& sample, size_t failures);
  /// Replaces the sample's runs by plain runs with new seeds, as many as its limits need at 95 % confidence, and sets
  /// its `confirmation`. It stops early once they cannot succeed.
  bool confirm(SetupSample& sample);
  /// Plain runs, with new seeds, of the user's own `faults` under the sample's settings. Without a scenario if these
  /// faults do not fit the setup.
  SetupSample with_own_faults(const SetupSample& sample);

 private:
  SetupSample read(std::vector<std::string> settings, bool own_faults) const;
  CycleQuestion question_for(const SetupSample& sample, const Design& design, size_t number) const;
  bool add_fault_free(SetupSample& sample, const Design& design, size_t count, int64_t stretch = 1);
  /// `expected`: how long a recovery probably takes, for plain runs; 0s selects probes wherever they apply.
  bool add_failures(SetupSample& sample, const Design& design, size_t count, Duration expected);
  bool confirm_fault_free(SetupSample& fresh, const Design& design);
  size_t failures_needed(const SetupSample& sample) const;
  Design fresh_design();

  const TunePlan& plan_;
  const TuneOptions& options_;
  Laboratory& laboratory_;
  Design design_;
  double within_ = 1;
  uint64_t fresh_designs_ = 0;
  std::map<std::vector<std::string>, SetupSample> samples_;
  std::list<SetupSample> variants_;
};

}  // namespace wavetank::tuning
