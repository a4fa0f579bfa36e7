// Putting a history in the order of its times: nearly everything stands right already.
#include "faults/timeline.h"

#include <algorithm>
#include <utility>

namespace wavetank::faults {
namespace {

constexpr size_t kPortion = History::kChunk;  // events that are read at once
constexpr size_t kMostMoves = 4 * kPortion;

}  // namespace

Timeline::Timeline(const History& history, Since since)
    : history_(&history),
      read_(since),
      end_{history.size(), history.marks().size()},
      events_from_(end_.events / kPortion + 2, Time::never()),
      marks_from_(end_.marks + 1, Time::never()) {
  for (size_t i = since.events / kPortion; i * kPortion < end_.events; ++i) events_from_[i] = history.earliest_of(i);
  for (size_t i = events_from_.size() - 1; i-- > 0;) events_from_[i] = std::min(events_from_[i], events_from_[i + 1]);
  for (size_t i = end_.marks; i-- > 0;) marks_from_[i] = std::min(history.marks()[i].at, marks_from_[i + 1]);
  settle();
  items_[next_].position = since.events;
}

void Timeline::advance() {
  if (done()) return;
  const size_t position = next().position + (next().event != nullptr ? 1 : 0);
  if (++next_ == items_.size() || next().at > unread_) settle();
  items_[next_].position = position;
}

/// Reads on until nothing unread can stand before the next item.
void Timeline::settle() {
  while (read_.events < end_.events || read_.marks < end_.marks) {
    unread_ = std::min(events_from_[read_.events / kPortion], marks_from_[read_.marks]);
    if (next_ < items_.size() && items_[next_].at <= unread_) return;
    read_on();
  }
  unread_ = Time::never();
  if (next_ == items_.size()) items_.push_back({});
}

/// The next portion of the history, with the marks in it.
void Timeline::read_on() {
  items_.erase(items_.begin(), items_.begin() + static_cast<std::ptrdiff_t>(next_));
  next_ = 0;
  const size_t portion = read_.events / kPortion;
  if (read_.events < end_.events) {
    size_t needed = portion;
    for (const Item& item : items_) needed = std::min(needed, item.position);
    while (portions_.size() > portion - needed) portions_.pop_front();
    portions_.push_back(history_->events_of(portion));
  }
  const std::vector<FaultMark>& marks = history_->marks();
  const size_t end = std::min((portion + 1) * kPortion, end_.events);
  for (;; ++read_.events) {
    for (; read_.marks < end_.marks && marks[read_.marks].position <= read_.events; ++read_.marks)
      insert({marks[read_.marks].at, nullptr, &marks[read_.marks], portion});
    if (read_.events == end) break;
    const Event& event = portions_.back().get()[read_.events % kPortion];
    insert({event.at, &event, nullptr, portion});
  }
  if (std::exchange(moved_, 0) > kMostMoves) std::ranges::stable_sort(items_, {}, &Item::at);
}

/// From the end: only what slow handlers have put into the future stands in the way. Where many have, read_on()
/// sorts instead.
inline void Timeline::insert(const Item& item) {
  size_t place = items_.size();
  items_.emplace_back();
  if (moved_ <= kMostMoves)
    for (; place != 0 && items_[place - 1].at > item.at; --place) items_[place] = items_[place - 1];
  moved_ += items_.size() - 1 - place;
  items_[place] = item;
}

}  // namespace wavetank::faults
