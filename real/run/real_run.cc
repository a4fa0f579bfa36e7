// Only the record leaves the sandbox.
#include "real/run/real_run.h"

#include <fmt/format.h>

#include "real/judge/judge.h"
#include "real/record/file.h"
#include "scenarios/suite/pool.h"

namespace wavetank::real {

RealOutcome run_real(const Experiment& experiment, uint64_t seed, const RealOptions& options) {
  const scenarios::Scenario& scenario = experiment.scenario();
  const Time began = scenarios::wall_clock();
  const std::string name = fmt::format("{}-{}", scenario.name, seed);
  const Result<std::string> folder = options.keep.empty() ? std::string() : create_new_folder(options.keep, name);
  if (!folder) return {set_up_failure(scenario, seed, folder.error())};
  if (!folder->empty()) options.progress("keeping logs and data in " + *folder);
  const auto work = [&](const World& world) { return encode(drive(experiment, seed, options, world)); };
  const WorldOrder order{{*folder, options.isolated, options.stop}, experiment.setup().roster, options.kafka, seed};
  Result<Record> record =
      options.platform(order, work).and_then([](const Bytes& bytes) { return decode<Record>(bytes); });
  if (!record) return {set_up_failure(scenario, seed, record.error())};
  RealOutcome outcome{judge(experiment, *record), std::move(*record)};
  outcome.result.wall_time = scenarios::wall_clock() - began;
  if (folder->empty()) return outcome;
  const std::string path = fmt::format("{}/{}{}", *folder, name, kRecordEnding);
  if (const Result<void> written = write_record(path, *outcome.record); !written)
    options.progress(written.error().message);
  else if (outcome.result.real)
    outcome.result.real->record = path;
  return outcome;
}

}  // namespace wavetank::real
