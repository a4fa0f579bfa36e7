// LocalAssignment: the copy of the assignment that a supervisor keeps on its own disk.
#pragma once

#include <optional>
#include <utility>

#include "engine/storm/messages.h"
#include "wavetank/disk.h"
#include "wavetank/hash.h"

namespace wavetank::storm {

class LocalAssignment {
 public:
  /// Replaces the file atomically. After a disk error, the previous assignment or none is left.
  static void store(Disk& disk, const Assignment& assignment) {
    const Bytes encoded = encode(assignment);
    disk.remove(kTemporary);
    disk.append(kTemporary, encode(Checksummed{hash_bytes(encoded.span()), encoded}));
    disk.sync(kTemporary);
    disk.rename(kTemporary, kFile);
    disk.sync(kFile);
  }

  void load(Disk& disk) { reading_ = disk.read(kFile, 0, UINT32_MAX); }

  /// The assignment, if this is the outcome of load() and the file is intact.
  std::optional<Assignment> completed(DiskOperation operation, const Result<Bytes>& outcome) const {
    if (operation != reading_ || !outcome) return {};
    const Result<Checksummed> file = decode<Checksummed>(*outcome);
    if (!file || file->first != hash_bytes(file->second.span())) return {};
    return decode<Assignment>(file->second).value();
  }

 private:
  using Checksummed = std::pair<uint64_t, Bytes>;
  static constexpr std::string_view kFile = "assignment";
  static constexpr std::string_view kTemporary = "assignment.new";

  DiskOperation reading_ = 0;
};

}  // namespace wavetank::storm
