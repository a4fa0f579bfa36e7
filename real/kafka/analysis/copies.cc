// Which copies of a result the requests show to be needless.
#include <fmt/format.h>

#include <algorithm>

#include "real/cause/cause.h"
#include "real/kafka/analysis/review.h"
#include "real/kafka/causes/replays.h"

namespace wavetank::real {

std::vector<ResultPair> KafkaReview::needless_duplicates(const Calls& calls, std::vector<ResultPair> copies) {
  std::erase_if(copies, [&](const ResultPair& each) { return !is_needless(calls, each); });
  return copies;
}

NeedlessCopies KafkaReview::needless_copies(const Calls& calls, const std::vector<ResultPair>& copies) const {
  if (copies.empty()) return {};
  const ReplayReview review(calls);
  std::vector<ResultPair> replays;
  std::string excused;
  for (const ResultPair& pair : copies) {
    const std::optional<Rewind> rewind = review.rewind_behind(pair);
    if (rewind && rewind->excuse.empty()) replays.push_back(pair);
    if (rewind && !rewind->excuse.empty() && excused.empty())
      excused = fmt::format("{} That is no failure, because {}.", review.describe(*rewind), rewind->excuse);
  }
  return {needless_duplicates(calls, copies), std::move(replays), std::move(excused)};
}

}  // namespace wavetank::real
