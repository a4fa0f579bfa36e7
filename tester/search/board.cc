// Claims are flags in shared memory. Reports are appended to a spool.
#include "tester/search/board.h"

#include <tuple>

#include "base/check.h"
#include "tester/host/shared_value.h"

namespace wavetank::tester {

Result<TrialBoard> TrialBoard::create() {
  Result<Spool> file = Spool::create();
  if (!file) return std::unexpected(file.error());
  Result<std::shared_ptr<Shared>> shared = make_shared_value<Shared>();
  if (!shared) return std::unexpected(shared.error());
  TrialBoard board;
  board.reports_ = std::move(*file);
  board.shared_ = std::move(*shared);
  return board;
}

std::atomic<bool>& TrialBoard::flag_of(size_t trial) const {
  CHECK(trial < kMostTrials, "trial {} is beyond the board", trial);
  return shared_->claimed[trial];
}

void TrialBoard::report(uint64_t run, const TrialOutcome& outcome) const {
  std::ignore = reports_.add_text(run, std::string(encode(outcome).text()));  // the trial then stays untried
}

std::vector<std::pair<uint64_t, TrialOutcome>> TrialBoard::take_reports() {
  std::vector<std::pair<uint64_t, TrialOutcome>> reports;
  for (const auto& [run, text] : reports_.take_new())
    if (Result<TrialOutcome> outcome = decode<TrialOutcome>(Bytes::copy_of(text)))
      reports.emplace_back(run, std::move(*outcome));
  return reports;
}

}  // namespace wavetank::tester
