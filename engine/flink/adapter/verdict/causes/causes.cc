// Running the diagnoses, and recording their causes.
#include "engine/flink/adapter/verdict/causes/causes.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/ranges.h"
#include "engine/flink/adapter/invariants/invariants.h"
#include "engine/flink/adapter/reader/lints.h"
#include "engine/flink/adapter/verdict/causes/blame.h"

namespace wavetank::flink {

bool Blame::unexplained(std::string_view invariant) const {
  return ranges::count(violated_, invariant) != 0 && !causes_.contains(invariant);
}

void Blame::assign(std::string_view invariant, const SettingCause& cause) {
  if (!unexplained(invariant)) return;
  const std::string value = (cause.is_minimum ? "at least " : "") + cause.value;
  std::string advice = fmt::format("{} Set {} to {}.", cause.reason, cause.setting, value);
  if (!cause.note.empty()) advice += " " + cause.note;
  causes_.emplace(invariant,
                  Cause{cause.setting, std::move(advice), value, cause.symptom, {cause.setting + "=" + cause.value}});
}

void Blame::assign_outage(const SettingCause& cause) {
  if (!unexplained("convergence")) return;
  for (const std::string_view invariant : {"convergence", "recovery-time", "output-gap", "latency"})
    assign(invariant, cause);
}

bool is_violated(const NamedInvariant& invariant, const faults::History& history, const Availability& availability) {
  return adapter::judge_alone(invariant, history, availability).verdict == Verdict::kViolated;
}

Duration with_margin(Duration needed) {
  const Duration unit = 2 * needed > 1_min ? 1_min : 1_s;
  return unit * std::max<int64_t>((2 * needed + unit - 1_ns) / unit, 1);
}

SettingCause transaction_timeout_cause(const harness::Scenario& scenario, Duration needed, std::string reason) {
  constexpr Duration kBrokerDefault = 15_min;
  // Also enough for a checkpoint that times out and a failover, as `validate` demands.
  const Duration usual = 1_min * (longest_transaction(adapter::engine_of(scenario)) / 1_min + 1);
  const Duration safe =
      std::max(with_margin(std::max(needed, adapter::engine_of(scenario).transaction_timeout)), usual);
  return {.setting = "engine.transaction_timeout",
          .value = format_option(safe),
          .reason = std::move(reason),
          .note = fmt::format("It must exceed the checkpoint interval, the checkpoint timeout and the longest downtime "
                              "together. In Flink, this is the Kafka sink's transaction.timeout.ms{}.",
                              safe > kBrokerDefault ? "; also raise the brokers' transaction.max.timeout.ms" : ""),
          .is_minimum = true};
}

Causes attribute_to_settings(const JudgedRun& run, std::vector<std::string> violated) {
  Blame blame(std::move(violated));
  blame_replication(run, blame);
  blame_expired_transactions(run, blame);
  blame_failing_records(run, blame);
  blame_outage(run, blame);
  blame_last_record(run, blame);
  return blame.causes();
}

}  // namespace wavetank::flink
