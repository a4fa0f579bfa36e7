// BadRecords: places each requested bad record directly between two good records of one partition.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "faults/bad_record.h"
#include "real/record/record.h"
#include "real/world/broker.h"

namespace wavetank::real {

struct DerivedRecord {
  InputRecord record;
  BadRecord facts;  ///< without its entry and its base
};

/// Derives a bad record from a good one. Nothing if the request is for another input, or the record lacks its field.
using DeriveBadRecord =
    std::function<std::optional<DerivedRecord>(const faults::BadRecordRequest& request, const InputRecord& good)>;

/// It does no I/O. While a request waits, the input leaves its schedule, so that one fetch or batch can get the bad
/// record together with both neighbours.
class BadRecords {
 public:
  explicit BadRecords(DeriveBadRecord derive) : derive_(std::move(derive)) {}

  void request(faults::BadRecordRequest wanted) { waiting_.push_back(std::move(wanted)); }
  /// Whether the next good record is sent at once.
  bool hurries() const { return lacks_neighbour_ || (!waiting_.empty() && hurried_ < kMostHurried); }

  /// The bad record that must precede `next`; null if there is none.
  const InputRecord* before(const InputRecord& next) const;
  /// `index` is into Record::input. The first takes the record that before(`next`) has returned.
  void note_bad(const InputRecord& next, size_t index);
  void note_good(const InputRecord& good, size_t index);

  /// Moves them from Record::input to the header, so that every entry there is also in the runs without faults.
  void move_to_header(Record& record) const;

 private:
  /// An input with few records among those of others keeps its schedule.
  static constexpr size_t kMostHurried = 32;
  using Place = std::pair<std::string, int32_t>;

  DeriveBadRecord derive_;
  std::deque<faults::BadRecordRequest> waiting_;
  std::map<Place, DerivedRecord> candidates_;  // for the first request, from the latest record of each partition
  std::map<size_t, BadRecord> sent_;           // by index
  size_t hurried_ = 0;
  bool lacks_neighbour_ = false;
};

}  // namespace wavetank::real
