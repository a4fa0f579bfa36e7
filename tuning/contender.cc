// A contender's load, and whether it can take it.
#include "tuning/contender.h"

#include <fmt/format.h>

#include <algorithm>

#include "systems/barrier/spec.h"
#include "tuning/pauses.h"
#include "tuning/trial.h"

namespace wavetank::tuning {

Load load_of(const scenarios::Scenario& scenario) {
  return {sustained_rate(scenario), std::max<double>(pipeline::engine_of(scenario).weight.record, 1),
          static_cast<double>(pipeline::engine_of(scenario).checkpoint.interval.ns) / 1e9,
          pause_timeout_rate(scenario.failures.pauses, pipeline::engine_of(scenario).heartbeat),
          pipeline::engine_of(scenario).checkpoint.max_concurrent};
}

Contender::Contender(const scenarios::Scenario& of, size_t number)
    : place(number), scenario(&of), model(of), load(load_of(of)) {}

bool Contender::overloads() const {
  return !backfill && load.offered * load.weight > kMostUtilisation * reference->records_a_second();
}

void Contender::cannot_keep_up() {
  give_up(fmt::format("cannot keep up: the input rate is {}, and the capacity without checkpoints is {}",
                      rate_in_words(load.offered * load.weight), rate_in_words(reference->records_a_second())));
}

bool Contender::pauses_matter() const {
  const Figures known = figures();
  return known.pause_rate() * known.mtbf() >= kNotablePauseShare;
}

}  // namespace wavetank::tuning
