// JobInput: the records of a real pipeline's inputs as the rows that the job's sources would read.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/common/adapter/workload/column_plan.h"
#include "engine/common/oracle/reference/expected.h"
#include "tester/verify/rows/input_extent.h"
#include "tester/verify/sources/committed.h"

namespace wavetank::verify {

/// A valid job, and the workload of each source by name.
struct Job {
  engine::JobSpec spec;
  std::map<std::string, adapter::WorkloadSpec> workloads;
};

class JobInput {
 public:
  /// All arguments must outlive this object.
  JobInput(const Job& job, const records::GroupOffsets& committed, const Options& options);

  /// Reads the records of the source `vertex`. Columns that its workload generates are read from fields of their
  /// names. Fails if the rows and their evaluation would exceed `options.memory`.
  Result<void> read(const engine::VertexSpec& vertex, Source& source);

  /// All rows, or those below the committed offsets.
  std::vector<oracle::SourceRows> rows(bool only_committed) const;
  /// The decimal places of Record::value.
  int decimals() const { return decimals_; }
  /// How much rounding the values can have changed their sum.
  double rounding_error() const;
  /// The text for which a key stands; nullptr if it stands for itself.
  const std::string* text_of_key(uint64_t key) const;
  /// Whether a source has neither columns nor a value, so that each of its records has the value 1.
  bool lacks_values() const { return lacks_values_; }
  const InputExtent& extent() const { return extent_; }

 private:
  struct Part {
    std::string source;
    engine::Rows rows;
    size_t committed = 0;
  };

  Result<engine::Record> head_of(const SourceRecord& record, Source& source, records::NumberColumn* values);
  Result<int64_t> scaled(Decimal value);

  const Job& job_;
  const records::GroupOffsets& committed_;
  const Options& options_;
  std::vector<Part> parts_;
  std::map<uint64_t, std::string> keys_;
  InputExtent extent_;
  int decimals_;
  bool lacks_values_ = false;
  int most_decimals_ = 0;
  __int128 total_ = 0;  // of the absolute values
  uint64_t rounded_ = 0;
  uint64_t bytes_ = 0;
};

/// The size of the job's window if it has exactly one, which is tumbling.
std::optional<Duration> only_tumbling_window(const engine::JobSpec& job);

/// The job and workloads of a stream engine's scenario. `streams.grace` is added to the `out_of_order` of the sources.
Job job_of(harness::Scenario scenario);

/// Expects what `job` makes of `options.inputs` in `options.outputs`, which are named after its sources and sinks. A
/// name may be left out if the job has only one. Unlike the other ways, this one holds the input in memory.
Result<Verification> verify_by_job(const Job& job, const Options& options, records::Control& control);

}  // namespace wavetank::verify
