// restorable: every retained checkpoint, restored in a copy of the durable world, leads to the right output.
#include <fmt/format.h>

#include "systems/barrier/invariants/invariants.h"

namespace wavetank::barrier {

namespace {

class Restorable final : public Invariant {
 public:
  Restorable(std::vector<RestoreEvidence> restores, pipeline::Waivers& waivers)
      : restores_(std::move(restores)), waivers_(waivers) {}

  Finding finish(const Availability& /*availability*/) override {
    Violations violations;
    std::vector<RestoreEvidence> restores = restores_;
    std::erase_if(restores, [](const RestoreEvidence& restore) { return restore.aborted; });
    for (const RestoreEvidence& restore : restores) {
      const std::string name = fmt::format("checkpoint {} as of {}", restore.checkpoint, to_string(restore.at));
      if (restore.restored < restore.checkpoint)
        violations.add(
            fmt::format("{}: the job started {}", name,
                        restore.restored == 0 ? "from scratch" : fmt::format("from checkpoint {}", restore.restored)));
      if (!restore.trouble.empty())
        violations.add(fmt::format("{}: the restored job did not finish: {}", name, restore.trouble));
      for (const Finding& finding : restore.findings) {
        if (finding.verdict != Verdict::kViolated) continue;
        for (const std::string& witness : finding.witnesses)
          violations.add(fmt::format("{}: {}: {}", name, finding.invariant, witness));
      }
    }
    if (restores.size() < restores_.size())
      waivers_.add(pipeline::WaiverReason::kTransactionAborted, restores_.size() - restores.size());
    return violations.finding(!restores.empty(), summary(restores, violations.count()));
  }

 private:
  std::vector<RestoreEvidence> restores_;
  pipeline::Waivers& waivers_;
  static std::string summary(const std::vector<RestoreEvidence>& restores, uint64_t violations) {
    if (restores.empty()) return "no test restore in this run (see --probe restore)";
    const char* led = violations == 0 ? "correct" : "wrong";
    if (restores.size() == 1)
      return fmt::format("test restore of checkpoint {} at {} gave {} output", restores[0].checkpoint,
                         to_string(restores[0].at), led);
    return fmt::format("test restores of {} gave {} output", counted(restores), led);
  }
  /// "checkpoints 3, 4 at 4.032s", or how many.
  static std::string counted(const std::vector<RestoreEvidence>& restores) {
    const Time at = restores.front().at;
    for (const RestoreEvidence& restore : restores)
      if (restore.at != at) return fmt::format("{} checkpoints", restores.size());
    std::string numbers;
    for (const RestoreEvidence& restore : restores)
      numbers += fmt::format("{}{}", numbers.empty() ? "" : ", ", restore.checkpoint);
    return fmt::format("checkpoints {}", numbers);
  }
};

}  // namespace

scenarios::InvariantDescription restorable_description() {
  return {.name = "restorable",
          .sentence = "Every retained checkpoint can be restored and leads to correct output.",
          .checks =
              "All disks are copied at a moment chosen by the seed. A second simulation restores each retained "
              "checkpoint from the copy and runs to the end, and its output is checked. Output that newer checkpoints "
              "had already committed is excluded. This runs for a sample of seeds; `--probe restore` selects every "
              "run, and `--probe restore=all` every candidate moment.",
          .witness = "The checkpoint, and why the restored job did not finish or how its output is wrong.",
          .causes =
              "A file of a completed checkpoint is deleted or never synced, or some state is written but not restored.",
          .waivers = {pipeline::waiver(pipeline::WaiverReason::kNoFsync, ""),
                      pipeline::waiver(pipeline::WaiverReason::kNoConvergenceExpected, ""),
                      pipeline::waiver(pipeline::WaiverReason::kRetentionIgnoresJob, ""),
                      pipeline::waiver(pipeline::WaiverReason::kTransactionAborted, ""),
                      pipeline::waiver(pipeline::WaiverReason::kUserCodeThrows, "")}};
}

NamedInvariant check_restorable(std::vector<RestoreEvidence> restores, const pipeline::WaiverReasons& of_run) {
  return pipeline::make_invariant<Restorable>(restorable_description(), of_run, std::move(restores));
}

}  // namespace wavetank::barrier
