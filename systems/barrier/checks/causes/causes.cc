// Running the diagnoses, and recording their causes in findings.
#include "systems/barrier/checks/causes/causes.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "systems/barrier/checks/causes/blame.h"
#include "systems/barrier/evidence/invariant.h"
#include "systems/barrier/spec.h"
#include "systems/barrier/text/lints.h"

namespace wavetank::barrier {

faults::Finding* Blame::unexplained(std::string_view invariant) const {
  const auto finding = std::ranges::find(findings_, invariant, &faults::Finding::invariant);
  const bool open =
      finding != findings_.end() && finding->verdict == faults::Verdict::kViolated && finding->setting.empty();
  return open ? &*finding : nullptr;
}

void Blame::assign(std::string_view invariant, const SettingCause& cause) {
  faults::Finding* const finding = unexplained(invariant);
  if (finding == nullptr) return;
  if (invariant == "convergence" && !cause.symptom.empty()) finding->summary = cause.symptom;
  finding->setting = cause.setting;
  finding->summary += fmt::format("; set {} to {}", cause.setting, cause.value);
  finding->advice = fmt::format("{} Set {} to {}.", cause.reason, cause.setting, cause.value);
  if (!cause.note.empty()) finding->advice += " " + cause.note;
}

void Blame::assign_outage(const SettingCause& cause) {
  if (unexplained("convergence") == nullptr) return;
  for (const std::string_view invariant : {"convergence", "recovery-time", "output-gap", "latency"})
    assign(invariant, cause);
}

bool is_violated(std::string_view invariant, const faults::History& history, const Evidence& evidence) {
  return judge(*find_invariant(invariant), history, evidence).verdict == faults::Verdict::kViolated;
}

Duration with_margin(Duration needed) {
  const Duration unit = 2 * needed > 1_min ? 1_min : 1_s;
  return unit * std::max<int64_t>((2 * needed + unit - 1_ns) / unit, 1);
}

SettingCause transaction_timeout_cause(const scenarios::Scenario& scenario, Duration needed, std::string reason) {
  constexpr Duration kBrokerDefault = 15_min;
  // Also enough for a checkpoint that times out and a failover, as `validate` demands.
  const Duration usual = 1_min * (longest_transaction(pipeline::engine_of(scenario)) / 1_min + 1);
  const Duration safe =
      std::max(with_margin(std::max(needed, pipeline::engine_of(scenario).transaction_timeout)), usual);
  return {.setting = "engine.transaction_timeout",
          .value = "at least " + format_option(safe),
          .reason = std::move(reason),
          .note = fmt::format("It must exceed the checkpoint interval, the checkpoint timeout and the longest downtime "
                              "together. In Flink, this is the Kafka sink's transaction.timeout.ms{}.",
                              safe > kBrokerDefault ? "; also raise the brokers' transaction.max.timeout.ms" : "")};
}

void attribute_to_settings(const JudgedRun& run, std::vector<faults::Finding>& findings) {
  if (std::ranges::count(findings, faults::Verdict::kViolated, &faults::Finding::verdict) == 0) return;
  Blame blame(findings);
  blame_replication(run, blame);
  blame_expired_transactions(run, blame);
  blame_failing_records(run, blame);
  blame_outage(run, blame);
}

}  // namespace wavetank::barrier
