// Generates docs/reference/checks.md: an introduction, a table of the invariants of all systems, and a section on each.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string_view>

#include "base/ranges.h"
#include "engine/flink/adapter/invariants/invariants.h"
#include "engine/registry/built_in.h"
#include "harness/reader/system_alias.h"
#include "harness/reader/vocabulary.h"
#include "tests/engine/registry/generated_page.h"

namespace wavetank::registry {
namespace {

constexpr std::string_view kChecksIntroduction = R"(# Checks

<!-- Generated from the invariant registry. To update: WAVETANK_RENEW_GOLDEN=1 build/release/systems_test -->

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
)";

constexpr std::string_view kChecksServices = R"(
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
also in the cases below, which are those of `flink` and `barrier`. An isolated worker or coordinator counts as down.

| Service | Unavailable |
|---|---|
)";

constexpr std::string_view kChecksSettings = R"(
## Violations caused by a setting

Some violations are the correct behaviour of the configured system. The report then names the setting and a safe value
(`setting` and `advice` in JSON), and the run still fails. Without the evidence below, no setting is named.
The table has the settings of `flink` and `barrier`; the [other systems](systems) name theirs.

| Setting | Failure | Evidence required |
|---|---|---|
| `engine.transaction_timeout` | Output is lost, or the job restarts forever. | Transactions are not renewed, and a broker aborted one that had reached the timeout before the job could commit it. For lost output, the fingerprints of the missing records add up to exactly those of the aborted transactions. If late records were lost too, everything else that the sinks wrote is committed, and the same seed passes with a longer timeout. |
| `engine.checkpoint.timeout` | Checkpoints always time out. | The timeout is fixed. The same seed recovers with a longer timeout, and there a checkpoint needs more healthy time than the configured timeout. |
| `engine.restart.attempts`, `engine.restart.strategy` | The job fails permanently. | The job failed more often than the strategy allows, and the same seed recovers with unlimited restarts. |
| `engine.retention.time`, `engine.retention.size` | Every restart fails on deleted input. | Retention does not wait for the job, a source failed after a trim, and the same seed recovers when the input is kept. |
| `engine.retention.time`, `engine.retention.size` | Records are lost. | A source skipped offsets that a broker had trimmed. |
| `job.sources.NAME.offset_reset` | Records are lost. | A source skipped offsets that were still in the log. |
| `job.sources.NAME.discovery_interval` | Output is delayed, late or never complete. | An added partition had no reader for longer than the limit, while the job read the others. |
| `job.sources.NAME.idle_timeout` | No window fires. | Under `flink-2`, the source had more tasks than partitions during the longest output gap. |
| `engine.checkpoint.rollback` | Every restore fails. | A fault damaged the latest checkpoint, and the same seed recovers with a rollback. |
| `engine.replication.unclean_election` | Acknowledged records are lost. | An unclean election truncated a partition below its high watermark. Records missing from other partitions are not attributed. |
| `engine.replication.fsync` | A partition stays offline. | A majority of its replicas lost unsynced writes and never recovered them. |
)";

/// One invariant, with the systems that list it under the same name and sentence.
struct ListedCheck {
  InvariantName invariant;
  std::vector<SystemKind> systems;
  std::string title;  ///< the name; with the system if an earlier check has the same name
};

std::vector<ListedCheck> listed_checks() {
  std::vector<ListedCheck> checks;
  for (const SystemKind& kind : built_in_systems())
    for (const InvariantName& invariant : harness::invariants_of(kind)) {
      const auto named = [&](const ListedCheck& check) { return check.invariant.name == invariant.name; };
      const auto same = ranges::find_if(checks, [&](const ListedCheck& check) {
        return named(check) && check.invariant.sentence == invariant.sentence;
      });
      if (same != checks.end())
        same->systems.push_back(kind);
      else
        checks.push_back({invariant,
                          {kind},
                          ranges::any_of(checks, named) ? fmt::format("{} in {}", invariant.name, kind.name)
                                                        : std::string(invariant.name)});
    }
  return checks;
}

std::string systems_text(const ListedCheck& check) {
  return check.systems.size() == built_in_systems().size()
             ? "all"
             : fmt::to_string(fmt::join(harness::system_names(check.systems), ", "));
}

std::string described_text(const harness::InvariantDescription& kind) {
  std::string text = fmt::format("- **Checked:** {}\n- **Reported:** {}\n- **Common causes:** {}\n", kind.checks,
                                 kind.witness, kind.causes);
  if (!kind.needs.empty()) text += fmt::format("- **Needs:** `{}`\n", fmt::join(kind.needs, "`, `"));
  if (kind.waivers.empty()) return text;
  text += "\n| Not checked | Reason |\n|---|---|\n";
  for (const harness::Waiver& waiver : kind.waivers)
    text += fmt::format("| {} | {} |\n", waiver.part.empty() ? "everything" : waiver.part, waiver.reason);
  return text;
}

/// InvariantName::explanation as list items.
std::string explained_text(std::string_view explanation) {
  std::string text;
  while (!explanation.empty()) {
    std::string paragraph(explanation.substr(0, explanation.find("\n\n")));
    explanation.remove_prefix(std::min(explanation.size(), paragraph.size() + 2));
    if (const size_t heading = paragraph.find('\n'); heading != std::string::npos)
      paragraph.replace(heading, 1, ":** ").insert(0, "**");
    for (size_t line = paragraph.find('\n'); line != std::string::npos; line = paragraph.find('\n'))
      paragraph.replace(line, 1, "; ");
    text += fmt::format("- {}\n", paragraph);
  }
  return text;
}

std::string section_of(const ListedCheck& check) {
  const auto descriptions = flink::invariant_descriptions();
  const auto described = ranges::find(descriptions, check.title, &harness::InvariantDescription::name);
  return fmt::format(
      "\n### {}\n\n{}\n\n- **Systems:** {}\n{}", check.title, check.invariant.sentence, systems_text(check),
      described != descriptions.end() ? described_text(*described) : explained_text(check.invariant.explanation));
}

/// A table of the checks, and a section on each.
std::string chapter_of(std::string_view heading, const std::vector<ListedCheck>& checks) {
  std::string table = fmt::format("\n## {}\n\n| Check | Systems | Invariant |\n|---|---|---|\n", heading);
  std::string sections;
  for (const ListedCheck& check : checks) {
    std::string anchor = check.title;
    std::ranges::replace(anchor, ' ', '-');
    table += fmt::format("| [{}](#{}) | {} | {} |\n", check.invariant.name, anchor, systems_text(check),
                         check.invariant.sentence);
    sections += section_of(check);
  }
  return table + sections;
}

TEST(Manual, the_checks_page_is_up_to_date) {
  std::vector<ListedCheck> common;
  std::vector<ListedCheck> further;
  for (const ListedCheck& check : listed_checks())
    (ranges::contains(harness::kCommonChecks, check.invariant.name) ? common : further).push_back(check);
  ranges::stable_sort(
      common, {}, [](const ListedCheck& check) { return ranges::find(harness::kCommonChecks, check.invariant.name); });
  std::string page(kChecksIntroduction);
  page += chapter_of("Common checks", common);
  page += kChecksSettings;
  page += chapter_of("Further checks", further);
  page += kChecksServices;
  for (const flink::ServiceDescription& each : flink::service_descriptions())
    page += fmt::format("| `{}` | {} |\n", each.name, each.unavailable);
  expect_up_to_date("docs/reference/checks.md", page);
}

}  // namespace
}  // namespace wavetank::registry
