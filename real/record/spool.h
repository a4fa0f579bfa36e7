// Spool: carries records from the processes of their runs to the one that started them.
#pragma once

#include <cstdint>

#include "io/descriptor.h"
#include "real/record/record.h"
#include "wavetank/result.h"

namespace wavetank::real {

/// A temporary file without a name, so that nothing is left if the program is killed. Forked processes share it.
class Spool {
 public:
  static Result<Spool> create();

  Result<void> add(uint64_t key, const Record& record) const;
  /// The latest record with this key.
  Result<Record> find(uint64_t key) const;

 private:
  io::Descriptor file_;
};

}  // namespace wavetank::real
