// The file of `--resume`: the faults that earlier searches of the same application have tried.
#pragma once

#include <string>
#include <vector>

#include "real/run/experiment.h"

namespace wavetank::real {

/// Changes with the samples, the programs and files that the scenario's commands name, and installed libraries.
uint64_t hash_of_files(const Experiment& experiment);
/// Changes with those files and with the scenario.
std::string fingerprint_of(const Experiment& experiment);

class ProgressFile {
 public:
  /// A missing file is empty. Fails for any other kind of file, so that it is not overwritten.
  static Result<ProgressFile> read(const std::string& path);

  std::vector<scenarios::SearchedFault> faults_of(const std::string& fingerprint) const;
  /// Adds what `search` has settled or seen fail.
  Result<void> add(const std::string& fingerprint, const scenarios::RealSearch& search);

 private:
  std::string path_;
  std::vector<std::string> lines_;
};

}  // namespace wavetank::real
