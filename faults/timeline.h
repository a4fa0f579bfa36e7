// Timeline: a history's events and fault marks as one sequence in the order of their times.
#pragma once

#include <deque>
#include <memory>
#include <vector>

#include "faults/history.h"

namespace wavetank::faults {

/// Events are recorded in the order of execution, and each has the time to which its handler had spent its way: of an
/// actor that computes for seconds it lies seconds after that of events which were recorded later. Here everything
/// stands at its own time; what is of equal time stays in the order of execution. Only what is not settled is kept: a
/// history may have many millions of events.
class Timeline {
 public:
  struct Item {
    Time at = Time::never();
    const Event* event = nullptr;  ///< one of the two, or neither at the end
    const FaultMark* mark = nullptr;
    /// Of the event among all events in this order, or of the one after the mark; before its turn, that of its portion.
    size_t position = 0;
  };

  /// How much of a history is not told.
  struct Since {
    size_t events = 0;
    size_t marks = 0;
  };

  /// Of all that is in `history` now, or of what came after the given part. What comes later is not in it. `history`
  /// outlives this.
  explicit Timeline(const History& history) : Timeline(history, {}) {}
  Timeline(const History& history, Since since);
  const Item& next() const { return items_[next_]; }
  bool done() const { return next().event == nullptr && next().mark == nullptr; }
  void advance();

 private:
  void settle();
  void read_on();
  void insert(const Item& item);

  const History* history_;
  Since read_;  ///< up to where `items_` holds what is to be told
  Since end_;
  Time unread_;                                        ///< nothing behind read_ is earlier
  std::vector<Time> events_from_;                      ///< the earliest time of all events from each portion on
  std::vector<Time> marks_from_;                       ///< the same from each mark on
  std::vector<Item> items_;                            ///< in order, from next_ on
  std::deque<std::shared_ptr<const Event>> portions_;  ///< the last ones that were read, with all events of items_
  size_t next_ = 0;
  size_t moved_ = 0;  ///< items, to make room for those of this portion
};

}  // namespace wavetank::faults
