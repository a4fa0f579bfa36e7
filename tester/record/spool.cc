// An entry is its key, its size and its text. One call appends it, so parallel runs do not mix their entries.
#include "tester/record/spool.h"

#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>

#include <array>
#include <filesystem>

#include "base/io/records/descriptor.h"
#include "tester/record/file.h"

namespace wavetank::tester {
namespace {

struct SpoolHeader {
  uint64_t key = 0;
  uint64_t size = 0;
};

}  // namespace

Result<Spool> Spool::create() {
  std::error_code ignored;
  Result<io::Descriptor> file = records::temporary_file(std::filesystem::temp_directory_path(ignored));
  if (!file) return std::unexpected(file.error());
  ::fcntl(file->number(), F_SETFL, O_APPEND);
  Spool spool;
  spool.file_ = std::move(*file);
  return spool;
}

Result<void> Spool::add(uint64_t key, const Record& record) const { return add_text(key, record_text(record)); }

Result<void> Spool::add_text(uint64_t key, std::string text) const {
  SpoolHeader header{key, text.size()};
  const std::array<iovec, 2> parts{{{&header, sizeof header}, {text.data(), text.size()}}};
  if (::writev(file_.number(), parts.data(), parts.size()) == static_cast<ssize_t>(sizeof header + text.size()))
    return {};
  return make_error(ErrorCode::kInputOutput, "the temporary folder is full, or the record is larger than 2 GB");
}

std::vector<std::pair<uint64_t, std::string>> Spool::take_new() {
  std::vector<std::pair<uint64_t, std::string>> entries;
  for (SpoolHeader header;
       ::pread(file_.number(), &header, sizeof header, read_) == sizeof header && header.size <= INT32_MAX;) {
    std::string text(header.size, '\0');
    if (::pread(file_.number(), text.data(), text.size(), read_ + off_t{sizeof header}) != std::ssize(text)) break;
    read_ += static_cast<off_t>(sizeof header + text.size());
    entries.emplace_back(header.key, std::move(text));
  }
  return entries;
}

Result<Record> Spool::find(uint64_t key) const {
  std::string text;
  SpoolHeader header;
  for (off_t at = 0; ::pread(file_.number(), &header, sizeof header, at) == sizeof header && header.size <= INT32_MAX;
       at += static_cast<off_t>(sizeof header + header.size)) {
    if (header.key != key) continue;
    text.resize(header.size);
    const ssize_t size = ::pread(file_.number(), text.data(), text.size(), at + static_cast<off_t>(sizeof header));
    text.resize(size < 0 ? 0 : static_cast<size_t>(size));
  }
  if (text.empty()) return make_error(ErrorCode::kInputOutput, "the run has left no record");
  return parse_record(text);
}

}  // namespace wavetank::tester
