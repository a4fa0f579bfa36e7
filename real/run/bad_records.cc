// The first partition that gets a second record after the request also gets the bad one.
#include "real/run/bad_records.h"

#include <algorithm>

namespace wavetank::real {

const InputRecord* BadRecords::before(const InputRecord& next) const {
  const auto found = candidates_.find({next.topic, next.partition});
  return found != candidates_.end() ? &found->second.record : nullptr;
}

void BadRecords::note_bad(const InputRecord& next, size_t index) {
  sent_.emplace(index, std::move(candidates_.at({next.topic, next.partition}).facts));
  candidates_.clear();
  waiting_.pop_front();
  hurried_ = 0;
  lacks_neighbour_ = true;
}

void BadRecords::note_good(const InputRecord& good, size_t index) {
  lacks_neighbour_ = false;
  if (waiting_.empty()) return;
  ++hurried_;
  std::optional<DerivedRecord> derived = derive_(waiting_.front(), good);
  if (!derived) return;
  derived->facts.base = static_cast<uint32_t>(index);
  candidates_.insert_or_assign({good.topic, good.partition}, std::move(*derived));
}

void BadRecords::move_to_header(Record& record) const {
  if (sent_.empty()) return;
  const auto among_good = [&](uint32_t index) {
    return index - static_cast<uint32_t>(std::distance(sent_.begin(), sent_.lower_bound(index)));
  };
  for (const auto& [index, facts] : sent_) {
    BadRecord& bad = record.header.bad_records.emplace_back(facts);
    bad.entry = record.input.at(index);
    bad.base = among_good(bad.base);
  }
  for (auto each = sent_.rbegin(); each != sent_.rend(); ++each)
    record.input.erase(record.input.begin() + static_cast<ptrdiff_t>(each->first));
  for (Exchange& exchange : record.exchanges)
    std::ranges::transform(exchange.inputs, exchange.inputs.begin(), among_good);
}

}  // namespace wavetank::real
