// The fault `resend` for a client that creates its records during the run: which it sends twice, and when.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "wavetank/random.h"
#include "wavetank/time.h"

namespace wavetank::engine {

/// The faults of a run, and what they have duplicated. It outlives the clients.
struct Resends {
  struct Fault {
    std::string id;
    Time from;
    Duration lasting;
    Duration every;  ///< 0s: once
    Probability share;
    Duration lag;
  };
  struct Duplicate {
    size_t fault = 0;
    Time original;  ///< when the first attempt was made
    uint64_t records = 0;
  };

  std::vector<Fault> faults;
  Time end;  ///< of the input
  std::vector<Duplicate> sent = {};
};

/// The duplicates that one client process has yet to send. They are evenly spaced, and begin with the first record of
/// each period of a fault, so that its share is rounded up.
template <class Record>
class ResendQueue {
 public:
  explicit ResendQueue(Resends& resends) : resends_(resends), balances_(resends.faults.size()) {}

  /// The client makes its first attempt to send `record`, which stands for `count` records.
  void offer(Time now, const Record& record, uint64_t count = 1) {
    for (size_t i = 0; i < balances_.size(); ++i)
      if (chooses(i, now, count))
        due_.emplace(now + std::min(resends_.faults[i].lag, resends_.end - now), Pending{record, {i, now, count}});
  }

  /// Never after the end of the input. Time::never() if the queue is empty.
  Time next_due() const { return due_.empty() ? Time::never() : due_.begin()->first; }

  /// A record that is due, which the client must now send again.
  std::optional<Record> take(Time now) {
    if (now < next_due()) return {};
    const Pending pending = due_.begin()->second;
    due_.erase(due_.begin());
    resends_.sent.push_back(pending.duplicate);
    return pending.record;
  }

 private:
  struct Pending {
    Record record;
    Resends::Duplicate duplicate;
  };
  struct Balance {
    int64_t period = 0;
    int64_t owed_ppb = 0;  ///< billionths of a duplicate
  };

  bool chooses(size_t index, Time now, uint64_t count) {
    const Resends::Fault& fault = resends_.faults[index];
    if (now < fault.from || now >= resends_.end) return false;
    const int64_t period = fault.every == 0_s ? 0 : (now - fault.from) / fault.every;
    if (now - fault.from - fault.every * period >= fault.lasting) return false;
    Balance& balance = balances_[index];
    if (balance.period != period) balance = {period};
    balance.owed_ppb += static_cast<int64_t>(count * fault.share.ppb);
    if (balance.owed_ppb <= 0) return false;
    balance.owed_ppb -= static_cast<int64_t>(count * Probability::always().ppb);
    return true;
  }

  Resends& resends_;
  std::vector<Balance> balances_;  // by fault
  std::multimap<Time, Pending> due_;
};

}  // namespace wavetank::engine
