// The work of further runs, estimated from the finished ones.
#include "tuning/run_budget.h"

#include <algorithm>

#include "tuning/measure/job.h"

namespace wavetank::tuning {
namespace {

/// PlainRun::work for each second of `--budget`. A slow core does nearly twice as much.
constexpr double kWorkPerSecond = 180e3;

/// The cheapest run is one that did not have to be repeated with more input.
double work_of_next(const Sample::Runs& runs, double otherwise) {
  if (runs.empty()) return otherwise;
  return static_cast<double>(std::ranges::min(runs, {}, &PlainRun::work)->work);
}

}  // namespace

bool RunBudget::affords(const std::vector<Sample*>& field, size_t failures, double share, size_t reserved) const {
  auto runs = static_cast<double>(laboratory_.runs());
  auto work = static_cast<double>(sampler_.work());
  const double mean_work = work / std::max(runs, 1.0);
  const auto add = [&](const Sample::Runs& done, size_t wanted) {
    const auto more = static_cast<double>(wanted - std::min(wanted, done.size()));
    runs += more;
    work += more * work_of_next(done, mean_work);
  };
  for (const Sample* sample : field) {
    if (!sample->obstacle().empty()) continue;
    add(sample->fault_free, fault_free_runs_for(failures));
    add(sample->failures, failures);
  }
  const bool counts_runs = options_.most_runs > 0;
  const double total =
      counts_runs ? static_cast<double>(options_.most_runs) : kWorkPerSecond * to_seconds(options_.budget);
  const double spent = counts_runs ? runs : work;
  const double reserve = static_cast<double>(reserved) * (counts_runs ? 1 : mean_work);
  return spent <= share * total && spent + reserve <= total;
}

}  // namespace wavetank::tuning
