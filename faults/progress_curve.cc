// Folding source.progress events into a curve.
#include <algorithm>

#include "engine/events/events.h"
#include "faults/recovery.h"
#include "faults/timeline.h"

namespace wavetank::faults {

void ProgressCurve::observe(const Event& event) {
  if (engine::kind_of(event) != engine::EventKind::kSourceProgress) return;
  const auto read = engine::read<engine::events::SourceProgress>(event);
  Partition& partition = partitions_[{read.topic, read.partition}];
  if (event.attempt < partition.attempt) return;
  partition.attempt = event.attempt;
  // A log begins with its producer's epoch. Where no record follows, that is read only when the input is sealed.
  if (read.offset == 1 && partition.offset == 0) return;
  total_ += read.offset - partition.offset;
  partition.offset = read.offset;
  // Who observes a run while it goes on sees events in the order of execution: their times may fall.
  const Time at = points_.empty() ? event.at : std::max(event.at, points_.back().at);
  if (!points_.empty() && points_.back().at == at)
    points_.back().total = total_;
  else
    points_.push_back({at, total_});
}

int64_t ProgressCurve::at(Time at) const {
  const auto after = std::upper_bound(points_.begin(), points_.end(), at,
                                      [](Time time, const Point& point) { return time < point.at; });
  return after == points_.begin() ? 0 : std::prev(after)->total;
}

ProgressCurve progress_of(const History& history) {
  ProgressCurve curve;
  for (Timeline timeline(history); !timeline.done(); timeline.advance())
    if (timeline.next().event != nullptr) curve.observe(*timeline.next().event);
  return curve;
}

}  // namespace wavetank::faults
