// Packing what lies far back in a long history, and leaving its details out.
#include "faults/history.h"

#include "engine/events/events.h"

namespace wavetank::faults {
namespace {

constexpr size_t kPlain = 8;  // chunks: 2 MiB

bool is_detail(const Event& event) {
  switch (engine::kind_of(event)) {
    case engine::EventKind::kSourceProgress:
    case engine::EventKind::kWatermarkAdvanced:
    case engine::EventKind::kIngestAcknowledged:
    case engine::EventKind::kBarrierReceived:
    case engine::EventKind::kSnapshotFlow:
    case engine::EventKind::kTaskBuffered:
    case engine::EventKind::kChannelFlow:
    case engine::EventKind::kChannelCredit:
    case engine::EventKind::kEntryAppended:
    case engine::EventKind::kEntryApplied:
    case engine::EventKind::kMemberSaved:
    case engine::EventKind::kHighWatermark:
      return true;
    default:
      return false;
  }
}

}  // namespace

const History& History::outline() const {
  const size_t all = size_ + marks_.size() + node_marks_.size();
  if (outline_ != nullptr && outlined_ == all) return *outline_;
  auto outline = std::make_shared<History>();
  auto mark = marks_.begin();
  for (size_t i = 0; i <= size_; ++i) {
    for (; mark != marks_.end() && mark->position <= i; ++mark) outline->mark(mark->kind, mark->at, mark->fault);
    if (i < size_ && !is_detail((*this)[i])) outline->append((*this)[i]);
  }
  outline->node_marks_ = node_marks_;
  outline_ = std::move(outline);
  outlined_ = all;
  return *outline_;
}

void History::begin_chunk() {
  earliest_.push_back(Time::never());
  if (chunks_.size() > kPlain) {
    packed_.emplace_back(chunks_.back());
    // The next chunk takes its place in memory.
    std::vector<Event> next = std::exchange(chunks_.back(), {});
    next.clear();
    chunks_.push_back(std::move(next));
  } else {
    chunks_.emplace_back().reserve(kChunk);
  }
}

std::shared_ptr<const Event> History::events_of(size_t chunk) const {
  if (!chunks_[chunk].empty()) return {std::shared_ptr<void>(), chunks_[chunk].data()};
  const auto events = std::make_shared<const std::vector<Event>>(packed_[chunk - kPlain].unpack());
  return {events, events->data()};
}

const Event& History::unpacked(size_t index) const {
  const size_t chunk = index / kChunk;
  if (recent_ == nullptr || recent_chunk_ != chunk) {
    recent_ = events_of(chunk);
    recent_chunk_ = chunk;
  }
  return recent_.get()[index % kChunk];
}

}  // namespace wavetank::faults
