// Sample: everything observed of one candidate, the design behind it, and the draws by which its chance is judged.
#pragma once

#include <cstdint>
#include <vector>

#include "scenarios/suite/failure_model.h"
#include "tuning/observation.h"
#include "wavetank/random.h"

namespace wavetank::tuning {

/// Worlds without failures are made for so many seeds at first; each candidate has the same ones.
constexpr size_t kSteadySeeds = 4;

/// Which worlds are made. The same numbers mean the same chance for every candidate: common random numbers.
class Design {
 public:
  explicit Design(uint64_t seed) : random_(Random(seed).child("tune")) {}
  uint64_t steady_seed(size_t number) const { return seed_of("steady", number); }
  uint64_t cycle_seed(size_t number) const { return seed_of("cycle", number); }
  /// How much of the longest window is over when failure-free world `number` begins, as a share of its length: the
  /// first 2^k of them are spread over 2^k equal strata.
  double window_phase(size_t number) const;
  /// The failure of cycle `number`. The first 2^k of them have their phases spread over 2^k equal strata.
  scenarios::FailurePoint failure(size_t number) const;

 private:
  uint64_t seed_of(const char* what, size_t number) const;
  Random random_;
};

struct Sample {
  std::vector<SteadyObservation> steady;      ///< by number of the seed
  std::vector<CapacityObservation> capacity;  ///< the same, and of further seeds
  std::vector<CycleObservation> cycles;       ///< by number in the design
  std::vector<CycleObservation> pauses;       ///< failovers caused by pauses; empty if they are rare
  bool several_failures = false;              ///< cycles were drawn with further failures in them
  uint64_t runs = 0;
};

/// How much of a sample there is, or should be.
struct SampleSize {
  size_t seeds = 0;  ///< of worlds without failures that tell what checkpoints cost
  size_t cycles = 0;
  friend auto operator<=>(const SampleSize&, const SampleSize&) = default;
};

/// One way in which chance might have fallen: which cycles there were, and how seeds deviated.
struct Draw {
  std::vector<size_t> cycles;
  std::vector<double> deviations;  ///< of seeds, normal; empty: none
  std::vector<double> scales;      ///< of n deviations the n-th makes one of Student's from a normal one

  /// The mean of one value for each seed, as this draw has it.
  double mean(const std::vector<double>& by_seed) const;
};

/// All there is, undisturbed.
Draw everything(size_t cycles);

/// `count` draws for a sample of that size: random half-samples (McCarthy 1969), one of each two neighbours in
/// phase, whose spread is that of the mean of a stratified sample; and Student's deviations for the few seeds. The same
/// for every candidate with as large a sample, so that differences are paired.
std::vector<Draw> make_draws(const Design& design, SampleSize size, size_t count);

}  // namespace wavetank::tuning
