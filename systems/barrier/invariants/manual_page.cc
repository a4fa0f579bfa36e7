// docs/checks.md: an introduction, a table of all invariants, and a section on each.
#include "systems/barrier/invariants/manual_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string_view>

#include "systems/barrier/invariants/invariants.h"

namespace wavetank::barrier {
namespace {

constexpr std::string_view kChecksIntroduction = R"(# Checks

<!-- Generated from the invariant registry. To update: WAVETANK_RENEW_GOLDEN=1 build/release/barrier_test -->

Wavetank checks every run against the invariants below. `wavetank run --verbose` lists each verdict, and
`wavetank explain NAME` prints one section of this page.

| Verdict | Meaning |
|---|---|
| held | The whole check ran and found no violation. |
| violated | The check failed. The report lists up to ten examples. |
| waived | The check, or a part of it, could not be judged in this run. The report gives the reason. |
| not exercised | The run had nothing for the check to examine, such as a restart. |

A check that `expect` requires must hold in at least one run; otherwise the scenario is inconclusive. A scenario that
expects `violated: [convergence]` needs its guarantee to hold only up to the last committed checkpoint.

## Services and healthy time

A system declares its *services*: groups of nodes, how many of them must be up, and how long a failover takes. After a
run, Wavetank computes once when each service was available. A check with a time limit lists the services that it
*needs*. Its clock counts only *healthy time*, in which all of them are available, and restarts from zero after each
outage. A fault elsewhere does not stop the clock: a check that does not need the log keeps running while a broker is
down. If all faults end, `convergence` bounds the whole recovery.

A wait that exceeds its limit but had no healthy time cannot be judged. Neither can one that is still open at the end
of the run only because of outages. The check is then *waived*, with the reason and the number of such cases. It is
never reported as held.

A service is unavailable while a fault such as a partition, message loss or a slow disk acts on one of its nodes, and
also in the cases below. An isolated worker or coordinator counts as down.

| Service | Unavailable |
|---|---|
)";

constexpr std::string_view kChecksSettings = R"(
## Violations caused by a setting

Some violations are the correct behaviour of the configured system. The report then names the setting and a safe value
(`setting` and `advice` in JSON), and the run still fails. Without the evidence below, no setting is named.

| Setting | Failure | Evidence required |
|---|---|---|
| `engine.transaction_timeout` | Output is lost, or the job restarts forever. | Transactions are not renewed, and a broker aborted one that had reached the timeout before the job could commit it. For lost output, the fingerprints of the missing records add up to exactly those of the aborted transactions. If late records were lost too, everything else that the sinks wrote is committed, and the same seed passes with a longer timeout. |
| `engine.checkpoint.timeout` | Checkpoints always time out. | The timeout is fixed. The same seed recovers with a longer timeout, and there a checkpoint needs more healthy time than the configured timeout. |
| `engine.restart.attempts`, `engine.restart.strategy` | The job fails permanently. | The job failed more often than the strategy allows, and the same seed recovers with unlimited restarts. |
| `engine.retention.time`, `engine.retention.size` | Every restart fails on deleted input. | Retention does not wait for the job, a source failed after a trim, and the same seed recovers when the input is kept. |
| `engine.checkpoint.rollback` | Every restore fails. | A fault damaged the latest checkpoint, and the same seed recovers with a rollback. |
| `engine.replication.unclean_election` | Acknowledged records are lost. | An unclean election truncated a partition below its high watermark. Records missing from other partitions are not attributed. |
| `engine.replication.fsync` | A partition stays offline. | A majority of its replicas lost unsynced writes and never recovered them. |

## All checks

| Check | Invariant |
|---|---|
)";

std::string section_of(const scenarios::InvariantDescription& kind) {
  std::string text = fmt::format("\n### {}\n\n{}\n\n- **Checked:** {}\n- **Reported:** {}\n- **Common causes:** {}\n",
                                 kind.name, kind.sentence, kind.checks, kind.witness, kind.causes);
  if (!kind.needs.empty()) text += fmt::format("- **Needs:** `{}`\n", fmt::join(kind.needs, "`, `"));
  if (kind.waivers.empty()) return text;
  text += "\n| Not checked | Reason |\n|---|---|\n";
  for (const scenarios::Waiver& waiver : kind.waivers)
    text += fmt::format("| {} | {} |\n", waiver.part.empty() ? "everything" : waiver.part, waiver.reason);
  return text;
}

}  // namespace

std::string checks_page() {
  std::string page(kChecksIntroduction);
  for (const ServiceDescription& each : service_descriptions())
    page += fmt::format("| `{}` | {} |\n", each.name, each.unavailable);
  page += kChecksSettings;
  for (const scenarios::InvariantDescription& kind : invariant_descriptions())
    page += fmt::format("| [{0}](#{0}) | {1} |\n", kind.name, kind.sentence);
  for (const scenarios::InvariantDescription& kind : invariant_descriptions()) page += section_of(kind);
  return page;
}

}  // namespace wavetank::barrier
