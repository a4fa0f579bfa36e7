// Saying what is left of a failure.
#include "reports/answers/shrunk_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/escape.h"
#include "base/program_name.h"
#include "base/ranges.h"
#include "reports/text/words.h"

namespace wavetank::reports {

using harness::ShrunkFailure;

namespace {

/// Shrinking keeps the cause of a violation, so the findings of the original run apply. "" if they name no setting.
std::string cause_line(const harness::RunResult& run) {
  std::string setting;
  bool unexplained = false;
  for (const faults::Finding& finding : run.findings) {
    if (finding.verdict != faults::Verdict::kViolated) continue;
    if (setting.empty()) setting = finding.setting;
    unexplained |= finding.setting.empty() && ranges::count(run.shrunk->violated, finding.invariant) != 0;
  }
  if (setting.empty()) return {};
  if (unexplained) return fmt::format("Possible bug: {} does not explain this violation.\n", printable(setting));
  return fmt::format("Caused by {}, not by a bug.\n", printable(setting));
}

}  // namespace

std::string shrunk_summary(const ShrunkFailure& shrunk) {
  const std::string result =
      shrunk.faults_before == 0
          ? "Reduced a scenario without faults"
          : fmt::format("Reduced {} to {}", counted(shrunk.faults_before, "fault"), shrunk.faults.size());
  return fmt::format("{} in {}{}", result, counted(shrunk.runs, "run"),
                     shrunk.complete ? "" : "; stopped before all reductions were tried");
}

std::string smaller_text(const harness::SmallerSetting& setting) {
  if (setting.after.empty()) return setting.what + ": removed";
  return fmt::format("{}: {} → {}", setting.what, setting.before, setting.after);
}

std::string shrunk_command(const harness::RunResult& run) {
  if (!run.shrunk || run.shrunk->file.empty()) return {};
  return program_command() + " run " + escape::shell(run.shrunk->file) + (run.real ? " " + run.options : "");
}

std::string render_shrunk(const harness::RunResult& run, const TerminalOptions& options) {
  const TerminalStyle style(options.color);
  const ShrunkFailure& shrunk = *run.shrunk;
  std::string text =
      fmt::format("{}, seed {}: {}\n", style.strong(printable(run.scenario)), run.seed, printable(headline(run)));
  text += shrunk_summary(shrunk) + "\n";
  if (!shrunk.faults.empty()) text += fmt::format("\n{}\n", style.strong("Remaining faults"));
  for (const std::string& fault : shrunk.faults) text += fmt::format("  {}\n", printable(fault));
  if (!shrunk.smaller.empty()) text += fmt::format("\n{}\n", style.strong("Other reductions"));
  size_t width = 0;
  for (const harness::SmallerSetting& setting : shrunk.smaller) width = std::max(width, setting.what.size());
  for (const harness::SmallerSetting& setting : shrunk.smaller)
    text += fmt::format(
        "  {:<{}}  {}\n", printable(setting.what), width,
        setting.after.empty() ? "removed" : printable(fmt::format("{} → {}", setting.before, setting.after)));
  text += fmt::format("\nWith seed {}, the shrunk scenario {}.\n", shrunk.seed,
                      shrunk.violated.empty() ? "crashes in the same way"
                                              : fmt::format("violates {}", fmt::join(shrunk.violated, ", ")));
  text += cause_line(run);
  if (const std::string command = shrunk_command(run); !command.empty())
    text += fmt::format("Reproduce (shrunk): {}\n", command);
  return text + "\n";
}

}  // namespace wavetank::reports
