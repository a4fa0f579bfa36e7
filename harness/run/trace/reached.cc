// Walking through a run's events, with those before them in mind.
#include "harness/run/trace/reached.h"

#include <algorithm>
#include <bit>

#include "base/ranges.h"
#include "faults/timeline.h"
#include "wavetank/hash.h"

namespace wavetank::harness {
namespace {

enum class Feature : uint64_t { kCount, kStep, kAfterFault, kQueue };

class Walk {
 public:
  Walk(const Vocabulary& vocabulary, const std::vector<faults::LedgerEntry>& ledger, const Gauges& gauges)
      : vocabulary_(vocabulary), ledger_(ledger), gauges_(gauges) {}

  void observe(const Event& event) {
    const bool step = vocabulary_.type_of(event).level < EventLevel::kProgress;
    const uint64_t kind = (uint64_t{event.kind} << 8) | event.phase;
    if (step) latest_ = {static_cast<uint16_t>(vocabulary_.index_of(event)), event.phase, ++counts_[kind], event.at};
    measured_.clear();
    if (gauges_) gauges_(event, measured_);
    for (const Gauge& gauge : measured_) note(Feature::kQueue, gauge.queue, magnitude(gauge.length));
    if (!step) return;
    note(Feature::kCount, kind, magnitude(latest_.nth));
    uint64_t& before = before_[{event.node, event.actor}];
    note(Feature::kStep, before, kind);
    before = kind;
    if (fault_ != 0) note(Feature::kAfterFault, fault_, kind);
  }

  void observe(const faults::FaultMark& mark) {
    if (mark.kind != faults::FaultMark::Kind::kFirstEffect) return;
    const auto entry = ranges::find(ledger_, mark.fault, &faults::LedgerEntry::id);
    if (entry != ledger_.end()) fault_ = hash_name(entry->kind);
  }

  void reach(uint64_t rare_state) {
    reached_.try_emplace(rare_state, latest_);
    if (fault_ != 0) note(Feature::kAfterFault, fault_, rare_state);
  }

  const std::map<uint64_t, EventOccurrence>& places() const { return reached_; }

 private:
  static uint64_t magnitude(int64_t value) {
    return std::bit_width(static_cast<uint64_t>(std::max<int64_t>(value, 0)));
  }
  void note(Feature feature, uint64_t one, uint64_t other) {
    reached_.try_emplace(mix64(mix64(mix64(static_cast<uint64_t>(feature)) + one) + other), latest_);
  }

  const Vocabulary& vocabulary_;
  const std::vector<faults::LedgerEntry>& ledger_;
  const Gauges& gauges_;
  std::vector<Gauge> measured_;
  std::map<uint64_t, EventOccurrence> reached_;
  EventOccurrence latest_;
  std::map<uint64_t, uint32_t> counts_;
  std::map<std::pair<NodeId, ActorId>, uint64_t> before_;
  uint64_t fault_ = 0;  ///< the kind of the last one that took effect
};

}  // namespace

std::vector<uint64_t> reached_places(const faults::History& history, const std::vector<faults::LedgerEntry>& ledger,
                                     const Gauges& gauges, std::vector<EventOccurrence>* first_at,
                                     const std::multimap<size_t, uint64_t>& rare_states) {
  Walk walk(*history.vocabulary(), ledger, gauges);
  auto state = rare_states.begin();
  size_t events = 0;
  for (faults::Timeline timeline(history); !timeline.done(); timeline.advance()) {
    for (; state != rare_states.end() && state->first <= events; ++state) walk.reach(state->second);
    events += timeline.next().event != nullptr ? 1 : 0;
    if (timeline.next().event != nullptr) walk.observe(*timeline.next().event);
    if (timeline.next().mark != nullptr) walk.observe(*timeline.next().mark);
  }
  for (; state != rare_states.end(); ++state) walk.reach(state->second);
  std::vector<uint64_t> places;
  for (const auto& [place, occurrence] : walk.places()) {
    places.push_back(place);
    if (first_at != nullptr) first_at->push_back(occurrence);
  }
  return places;
}

}  // namespace wavetank::harness
