// Running DuckDB's command-line program, which is optional.
#pragma once

#include <string>
#include <vector>

#include "base/io/records/control.h"
#include "base/io/records/text/byte_stream.h"
#include "tester/verify/options.h"

namespace wavetank::verify {

struct DuckDbScript {
  std::string setup;          ///< statements without results
  std::string sql;            ///< its result is the output
  std::vector<int> shared;    ///< descriptors that the statements read by path_for_duckdb()
  bool selects_json = false;  ///< the result has one column, with a JSON object for each row
};

/// Fails, with installation instructions, if the program is not there.
Result<void> find_duckdb(const Options& options);

/// The result of `script` as one JSON object for each row. The stream fails with DuckDB's message if the script does.
/// Destroying it ends the program and removes its temporary files. `options` and `control` must outlive it.
Result<records::StreamPointer> run_duckdb(const DuckDbScript& script, const Options& options,
                                          records::Control& control);

/// A table function that reads exactly these files: no name is a pattern, and no folder's name becomes a column.
std::string read_parquet(const std::vector<std::string>& paths);
/// The path under which DuckDB opens a descriptor of this process.
std::string path_for_duckdb(int descriptor);

}  // namespace wavetank::verify
