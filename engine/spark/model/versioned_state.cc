// Deltas and snapshots, as Spark's default state store provider writes them.
#include "engine/spark/model/versioned_state.h"

#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/witness.h"

namespace wavetank::spark {
namespace {

/// All key groups: the shuffle has already chosen the keys of a unit.
constexpr engine::KeyGroupRange kAllKeys{0, 1, 1};
/// A state this small is its own delta. Comparing two snapshots would cost more to simulate than it changes.
constexpr uint64_t kSmallStateBytes = 32 * 1024;

}  // namespace

std::optional<std::vector<FileInfo>> files_of_version(const std::vector<FileInfo>& files, uint64_t version) {
  std::vector<FileInfo> needed;
  for (const FileInfo& file : files)
    if (file.id.kind == FileKind::kSnapshot && file.id.version <= version) needed = {file};
  uint64_t reached = needed.empty() ? 0 : needed.front().id.version;
  for (const FileInfo& file : files)
    if (file.id.kind == FileKind::kDelta && file.id.version == reached + 1 && reached < version) {
      needed.push_back(file);
      ++reached;
    }
  if (reached != version) return {};
  return needed;
}

VersionedState::VersionedState(const Application& application, uint32_t unit)
    : application_(application),
      unit_(unit),
      chain_(application.stages.of(unit).vertices, application.stages.of(unit).numbers, application.stages.decimals),
      compares_snapshots_(engine::is_plain_window(application.stages.of(unit).vertices.front())) {
  chain_.track_changes();
}

Result<void> VersionedState::load(const FileInfo& file, const Bytes& contents) {
  const Result<std::vector<Bytes>> states = decode<std::vector<Bytes>>(contents);
  if (!states) return std::unexpected(states.error());
  version_ = file.id.version;
  if (file.id.kind == FileKind::kDelta) return chain_.restore_changes(*states, kAllKeys);
  snapshot_version_ = version_;
  return chain_.restore(*states, kAllKeys);
}

void VersionedState::finish_loading() {
  // This also keeps what was loaded out of the next delta.
  previous_ = chain_.take_changes();
  update_fingerprint();
  if (application_.witness != nullptr) attempt_ = &application_.witness->run->begin(unit_, version_, chain_);
}

void VersionedState::update_fingerprint() { fingerprint_ = chain_.account().value_or(engine::Account{}).kept; }

void VersionedState::clear_output() {
  if (attempt_ != nullptr) attempt_->note_late(chain_.out());
  chain_.clear();
}

Bytes VersionedState::as_file(const std::vector<Bytes>& states, uint32_t key_traffic) const {
  Bytes file = encode(states);
  file.weigh(std::max(application_.weight.state / key_traffic, 1U));
  return file;
}

Bytes VersionedState::commit() {
  ++version_;
  update_fingerprint();
  if (attempt_ != nullptr) {
    attempt_->save(version_);
    uint64_t& latest = application_.witness->latest_versions[unit_];
    if (version_ >= latest) attempt_->commit(version_);
    latest = std::max(latest, version_);
  }
  if (!compares_snapshots_) return as_file(chain_.take_changes(), application_.weight.key_traffic);
  const std::vector<Bytes> before = std::exchange(previous_, chain_.snapshot());
  const bool small = previous_.front().size() * application_.weight.state <= kSmallStateBytes;
  return as_file(small ? previous_ : chain_.changes(before, previous_));
}

Bytes VersionedState::snapshot() {
  snapshot_version_ = version_;
  return as_file(chain_.snapshot());
}

}  // namespace wavetank::spark
