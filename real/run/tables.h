// Outputs that are not topics: the rows of a table, and files.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "real/run/experiment.h"
#include "real/run/site.h"

namespace wavetank::real {

/// The rows of a query in PostgreSQL or SQLite as JSON, or the lines of a file. It reads them several times a second,
/// from the node `console-1`, and keeps every version of a row that it has seen.
class PolledRows final : public Output {
 public:
  /// `location` is a PostgreSQL URL, or a path relative to WAVETANK_SHARED. Without `query` it is a file of lines.
  PolledRows(Site& site, std::string name, const std::string& location, std::string query);

  void poll() override;
  std::vector<Stream> read_back() override;

 private:
  using Rows = Result<std::vector<std::string>>;
  void start_reading();
  void end_reading(const Rows& rows);
  void take(const std::vector<std::string>& rows);

  Site& site_;
  Stream stream_;
  std::string location_;
  std::string query_;
  std::multimap<std::string, size_t> current_;  // indices into the stream's records
  bool reading_ = false;
  Time began_reading_;
  Time next_reading_;
};

/// The files below WAVETANK_SHARED that a path or a pattern may refer to, whole. They are read only at the end.
class SharedFiles final : public Output {
 public:
  SharedFiles(const Site& site, std::string name, std::string path)
      : site_(site), name_(std::move(name)), path_(std::move(path)) {}

  std::vector<Stream> read_back() override;

 private:
  const Site& site_;
  std::string name_;
  std::string path_;
};

}  // namespace wavetank::real
