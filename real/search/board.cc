// Claims are flags in shared memory. Reports are appended to a spool.
#include "real/search/board.h"

#include <sys/mman.h>

#include <tuple>

namespace wavetank::real {

Result<TrialBoard> TrialBoard::create() {
  Result<Spool> file = Spool::create();
  if (!file) return tl::unexpected(file.error());
  void* const memory = ::mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) return make_error(ErrorCode::kInputOutput, "cannot allocate shared memory");
  TrialBoard board;
  board.reports_ = std::move(*file);
  board.shared_.reset(new (memory) Shared{}, [](Shared* shared) { ::munmap(shared, sizeof(Shared)); });
  return board;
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

}  // namespace wavetank::real
