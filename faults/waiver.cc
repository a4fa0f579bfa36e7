// The wording of waivers, and their effect on a finding.
#include "faults/waiver.h"

#include <fmt/format.h>

#include <algorithm>

#include "env/check.h"

namespace wavetank::faults {
namespace {

constexpr std::string_view kNotChecked = "not checked: ";

}  // namespace

std::string_view to_string(WaiverReason reason) {
  switch (reason) {
    case WaiverReason::kLossyNetwork:
      return "cluster.network.loss is set";
    case WaiverReason::kShortHeartbeatTimeout:
      return "the heartbeat timeout is at most two intervals";
    case WaiverReason::kStoreFault:
      return "a disk failed or a machine was lost";
    case WaiverReason::kDiskDamaged:
      return "a disk was corrupted or replaced";
    case WaiverReason::kSecondInstance:
      return "a second instance replaced a process";
    case WaiverReason::kCoordinatorFailover:
      return "the coordinator failed over";
    case WaiverReason::kSlowCheckpoints:
      return "a checkpoint took over half its timeout";
    case WaiverReason::kSlowChannels:
      return "the input rate exceeds a channel's capacity";
    case WaiverReason::kSlowRetries:
      return "retries can outlast the checkpoint timeout";
    case WaiverReason::kFewRetries:
      return "a lossy network with under 4 tries per request";
    case WaiverReason::kHeartbeatsLost:
      return "the lossy network dropped a worker's heartbeats";
    case WaiverReason::kNoCalmLimit:
      return "no limit is derived for file input or load above 50%";
    case WaiverReason::kNoFsync:
      return "brokers acknowledge writes before fsync";
    case WaiverReason::kNoConvergenceExpected:
      return "the scenario expects the job not to recover";
    case WaiverReason::kTransactionAborted:
      return "a broker aborted a transaction of the checkpoint";
    case WaiverReason::kNoAccounting:
      return "an operator does not report its record totals";
    case WaiverReason::kUnfinished:
      return "the job did not finish";
    case WaiverReason::kNothingCommitted:
      return "the job did not finish or commit a checkpoint";
    case WaiverReason::kLogUnreadable:
      return "the log could not be read back";
    case WaiverReason::kRetentionIgnoresJob:
      return "retention does not wait for the job";
    case WaiverReason::kAmbiguousResults:
      return "they differ by more than one input record";
  }
  CHECK(false, "waiver reason {}", static_cast<int>(reason));
}

std::string to_string(const Waiver& waiver) {
  return fmt::format("{}{}{}{}", waiver.part, waiver.part.empty() ? "" : " ", kNotChecked, to_string(waiver.reason));
}

void apply(const Waiver& waiver, Finding& finding) {
  if (finding.verdict == Verdict::kNotExercised && !waiver.part.empty()) return;
  finding.waivers.push_back(to_string(waiver));
  if (finding.verdict == Verdict::kViolated) return;
  finding.verdict = Verdict::kWaived;
  finding.summary = finding.waivers.front();
}

bool waived_in_full(const Finding& finding) {
  return std::ranges::any_of(finding.waivers, [](const std::string& text) { return text.starts_with(kNotChecked); });
}

}  // namespace wavetank::faults
