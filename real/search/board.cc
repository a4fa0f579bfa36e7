// Claims are flags in shared memory. Reports are appended to a file without a name, each in one call.
#include "real/search/board.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <unistd.h>

#include <array>
#include <filesystem>
#include <tuple>

#include "verify/sources/descriptor.h"

namespace wavetank::real {
namespace {

struct ReportHeader {
  uint64_t run = 0;
  uint64_t size = 0;
};

}  // namespace

Result<TrialBoard> TrialBoard::create() {
  std::error_code ignored;
  Result<io::Descriptor> file = verify::temporary_file(std::filesystem::temp_directory_path(ignored));
  if (!file) return tl::unexpected(file.error());
  ::fcntl(file->number(), F_SETFL, O_APPEND);
  void* const memory = ::mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) return make_error(ErrorCode::kInputOutput, "cannot allocate shared memory");
  TrialBoard board;
  board.reports_ = std::move(*file);
  board.shared_.reset(new (memory) Shared{}, [](Shared* shared) { ::munmap(shared, sizeof(Shared)); });
  return board;
}

void TrialBoard::report(uint64_t run, const TrialOutcome& outcome) const {
  std::string text(encode(outcome).text());
  ReportHeader header{run, text.size()};
  const std::array<iovec, 2> parts{{{&header, sizeof header}, {text.data(), text.size()}}};
  std::ignore = ::writev(reports_.number(), parts.data(), parts.size());  // the trial then stays untried
}

std::vector<std::pair<uint64_t, TrialOutcome>> TrialBoard::take_reports() {
  std::vector<std::pair<uint64_t, TrialOutcome>> reports;
  for (ReportHeader header;
       ::pread(reports_.number(), &header, sizeof header, read_) == sizeof header && header.size <= INT32_MAX;) {
    std::string text(header.size, '\0');
    if (::pread(reports_.number(), text.data(), text.size(), read_ + off_t{sizeof header}) != std::ssize(text)) break;
    read_ += static_cast<off_t>(sizeof header + text.size());
    if (Result<TrialOutcome> outcome = decode<TrialOutcome>(Bytes::copy_of(text)))
      reports.emplace_back(header.run, std::move(*outcome));
  }
  return reports;
}

}  // namespace wavetank::real
