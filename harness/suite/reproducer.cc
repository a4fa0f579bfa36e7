// Expanding, naming and writing a reproducer.
#include "harness/suite/reproducer.h"

#include <fmt/format.h>

#include "base/escape.h"
#include "base/io/checksum.h"
#include "base/io/inputs.h"
#include "base/ranges.h"
#include "faults/load_faults.h"
#include "harness/reader/reader.h"
#include "harness/reader/real_section.h"
#include "harness/reader/secrets_from.h"
#include "harness/run/aimed_crash.h"
#include "harness/run/simulation.h"

namespace wavetank::harness {

Scenario concrete_scenario(const Scenario& scenario, uint64_t seed) {
  Scenario concrete = scenario;
  const auto repeats = [](const faults::Fault& fault) { return fault.trigger.kind == faults::Trigger::Kind::kPeriod; };
  // Only then the end of the input matters, for which a file of events would have to be read again.
  if (ranges::any_of(scenario.faults.faults, repeats)) concrete.faults = concrete_faults(scenario, seed);
  return concrete;
}

Scenario reproducer_of(const Scenario& scenario, const RunResult& failed, const std::string& build) {
  Scenario reproducer = concrete_scenario(scenario, failed.seed);
  if (failed.aimed) add_aimed_crash(*failed.aimed, reproducer);
  if (failed.real && failed.real->deterministic)
    reproducer.reproduces = {build,
                             failed.seed,
                             to_string(failed.digest),
                             violated_by(failed),
                             "deterministic",
                             failed.real->minimal_environment ? "minimal" : "",
                             failed.real->host};
  // None of these says anything of what another run of it must be like.
  if (failed.real || failed.outcome == Outcome::kNondeterministic || failed.outcome == Outcome::kTooSlow)
    return reproducer;
  const bool crashed = has_no_result(failed.outcome);
  reproducer.reproduces = {build, failed.seed, crashed ? "" : to_string(failed.digest), violated_by(failed)};
  if (crashed) return reproducer;
  // What never came to start asks for nothing, and would make other builds wait for it in vain.
  const size_t vain = std::erase_if(reproducer.faults.faults, [&](const faults::Fault& fault) {
    const auto entry = ranges::find(failed.ledger, fault.id, &faults::LedgerEntry::id);
    return fault.trigger.kind != faults::Trigger::Kind::kTime && entry != failed.ledger.end() && !entry->started;
  });
  // Trouble lasts until no fault is waited for: without them the run is not quite the same.
  if (vain > 0) reproducer.reproduces.digest.clear();
  // They also kept the load from ending early.
  if (vain > 0) reproducer.load_after_recovery.reset();
  for (faults::Fault& fault : reproducer.faults.faults) {
    const auto anchor = ranges::find(failed.anchors, fault.id, &FaultAnchor::fault);
    if (fault.trigger.kind != faults::Trigger::Kind::kTime || anchor == failed.anchors.end() ||
        faults::is_load_fault(fault.kind))
      continue;
    faults::Trigger& place = fault.anchor.emplace();
    place.kind = faults::Trigger::Kind::kEvent;
    place.event = anchor->event;
    place.phase = anchor->phase;
    place.nth = anchor->nth;
    place.at = anchor->after;
  }
  return reproducer;
}

Scenario anchored(Scenario reproducer) {
  for (faults::Fault& fault : reproducer.faults.faults)
    if (fault.anchor) fault.trigger = *fault.anchor;
  return reproducer;
}

std::string reproducer_text(const Scenario& reproducer, const std::vector<std::string>& remarks,
                            const std::string& folder) {
  std::string text;
  for (const std::string& remark : remarks) text += "# " + escape::terminal(remark) + "\n";
  return io::with_checksum(text + write_without_secrets(reproducer, folder));
}

std::string reproducer_name(const Scenario& scenario, uint64_t seed, uint32_t number) {
  std::string name;
  for (const char c : scenario.name) {
    const bool plain =
        (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
    name += plain ? c : '_';
  }
  return fmt::format("{}-seed-{}{}.yaml", name.empty() ? "scenario" : name, seed,
                     number == 1 ? "" : fmt::format("-{}", number));
}

bool keeps_same_failure(const std::string& path, const Scenario& reproducer) {
  // What differs from build to build says nothing about which failure it is.
  const auto failure = [](Scenario scenario) {
    scenario.reproduces.build = scenario.reproduces.digest = "";
    scenario.reproduces.host.clear();
    for (faults::Fault& fault : scenario.faults.faults) fault.anchor.reset();
    return write_scenario(scenario);
  };
  const ReadResult read = read_scenario({&reproducer.system.kind(), 1}, path);
  // An edited file must not be replaced, which an input never is.
  if (!read.scenario || (io::is_edited(read.scenario->text) && !io::is_input(path))) return false;
  const std::string kept = failure(*read.scenario);
  return kept == failure(reproducer) || (!missing_secrets(*read.scenario).empty() &&
                                         without_env_values(kept) == without_env_values(failure(reproducer)));
}

}  // namespace wavetank::harness
