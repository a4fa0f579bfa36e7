// RestoreProbe: retained checkpoints are tried out: each restored in a copy of the durable world, and run to the end.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <vector>

#include "engine/common/adapter/deployment/deployment.h"
#include "engine/flink/adapter/evidence/inputs.h"
#include "engine/flink/adapter/verdict/newer_output.h"
#include "harness/run/world/simulated_world.h"
#include "wavetank/cluster.h"

namespace wavetank::flink {

/// Watches a world, and keeps copies of all disks: as a checkpoint completes; as the next one is begun, when the sinks
/// have committed and older checkpoints are deleted; after each change of the snapshot store; and as each sink has
/// committed. Of these kinds of moments the seed chooses one, and of its moments one, each as likely as the others; or
/// all are kept. At such a moment every retained checkpoint is tried, in a copy of its own.
///
/// Each must lead to what the scenario promises. An older one than the newest is restored by the engine itself, after
/// the newer manifests are taken away from the store: what newer checkpoints had committed is in the log and comes
/// again, so that it is taken out of the output before that is judged.
class RestoreProbe final : public Observer {
 public:
  /// `world` and `deployment`, in which its clients keep what they know, must outlive the watching.
  RestoreProbe(harness::SimulatedWorld& world, const adapter::Deployment& deployment, uint64_t seed, bool every_moment);

  void observe(const Event& event) override;

  /// Each checkpoint of each moment in turn: a transaction that a broker had aborted before, because it was open for
  /// too long, is no loss by restoring, and its checkpoint is not tried. Else all machines of a second world lose their
  /// power at that moment and start again, without any further fault. Its output is judged against the reference, its
  /// input log against its clients. Nothing if no checkpoint completed.
  std::vector<RestoreEvidence> judge(const harness::Scenario& scenario, uint64_t seed) const;

 private:
  /// Kinds of moments.
  enum Kind : uint8_t { kCompleted, kTriggered, kStoreChanged, kCommitted, kKinds };
  struct Moment {
    Time at;
    std::vector<int64_t> retained;  ///< checkpoints, oldest first
    std::shared_ptr<const harness::DiskImages> disks;
    adapter::IngestLog ingest;
    adapter::ClientLog archive;
    size_t arrival_traces = 0;  ///< how many had been opened
    size_t replay_traces = 0;
  };
  /// Those that are tried.
  std::vector<Moment> chosen_moments() const;
  std::shared_ptr<const harness::DiskImages> disks_for(const Moment& moment, int64_t checkpoint) const;
  /// Whether a broker had aborted, before that moment, what the checkpoint covers: no engine can commit it any more.
  bool aborted_before(const Moment& moment, int64_t checkpoint, const std::map<int64_t, uint64_t>& producers) const;

  harness::SimulatedWorld& world_;
  const adapter::Deployment& deployment_;
  Random random_;
  bool every_moment_;
  std::vector<int64_t> retained_;
  TransactionHistory transactions_;
  std::array<uint64_t, kKinds> seen_{};  ///< moments there have been
  std::array<std::vector<Moment>, kKinds> moments_;
};

}  // namespace wavetank::flink
