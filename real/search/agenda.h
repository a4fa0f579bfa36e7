// Agenda: the trials of a search, what has become of each, and which combinations come next. It starts nothing itself.
#pragma once

#include <map>
#include <vector>

#include "real/search/standard_set.h"

namespace wavetank::real {

class Agenda {
 public:
  using State = scenarios::SearchedFault::State;

  Agenda(std::vector<Trial> standard, Profile profile, uint64_t seed);

  const std::vector<Trial>& trials() const { return trials_; }
  Trial& trial(size_t index) { return trials_[index]; }
  const TrialOutcome& outcome(size_t index) const { return outcomes_[index]; }

  /// Takes over what earlier searches have settled. A fault that failed there is tried again, and cannot pass.
  void resume(const std::vector<scenarios::SearchedFault>& earlier);
  void note(TrialOutcome outcome);
  void conclude(size_t index, State state, std::string reason, std::vector<scenarios::KnownFailure> known = {});
  /// Whether two restarts have not provoked the step of this trial, and none has.
  bool is_pointless(size_t index) const;
  /// Trials that have shown rare orders of requests are the most likely to be combined with another.
  void add_combinations(size_t count);

  size_t standard_count() const { return standard_; }
  size_t standard_tried() const;
  size_t combinations_tried() const;
  /// With each standard trial, each combination that was tried, and the faults that cannot be injected.
  scenarios::RealSearch summary() const;

 private:
  Profile profile_;
  std::vector<Trial> trials_;
  std::vector<TrialOutcome> outcomes_;
  size_t standard_;
  std::map<uint64_t, uint32_t> orders_;  // in how many trials each was seen
  Random random_;
  std::vector<std::string> failed_earlier_;  // descriptions
};

}  // namespace wavetank::real
