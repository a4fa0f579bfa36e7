// Reference: what an output must hold, learnt from two runs without faults. It shows what faults change, and not what
// is always wrong.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "real/application/result_reader.h"

namespace wavetank::real {

/// What a deviation of a computed number means. Without either flag, it is just another value.
struct Growth {
  bool lower_is_loss = false;     ///< no replay makes it lower
  bool higher_is_replay = false;  ///< a replay makes it higher, and no loss does
};

struct Reference {
  enum class Mode : uint8_t {
    kEvents,      ///< every result counts
    kOneForEach,  ///< each key had one result, which may be an event or the last of several updates
    kUpdates,     ///< only the last result of each key counts
  };
  ResultReader reader;
  Mode mode = Mode::kEvents;
  /// The columns that a result shares with its updates, such as the Kafka key and a window. Empty: there are no
  /// updates.
  std::vector<std::string> key = {};
  std::vector<std::string> windows = {};                ///< the columns that name a result's window
  std::map<std::string, Growth> computed = {};          ///< the columns of numbers that the application computes
  std::map<std::string, std::string> identifying = {};  ///< the input column that each was copied from
  std::set<std::string> serials = {};                   ///< columns that may be a database's serial number
  std::set<std::string> counters = {};  ///< columns that may number the results or the batches of a process
  std::string grouped_by = {};          ///< a column that has decided in both runs which results share a record
  bool only_grows = false;              ///< the results of a key differ only in numbers that never decrease
  std::string running_total = {};       ///< a count or a sum, whose last value shows whether an update was lost
  std::vector<Row> all = {};            ///< of the first run, with earlier versions and updates
  std::vector<Row> expected = {};       ///< those of them that count
  uint64_t alike = 0;                   ///< of those, how many are equal to another
  std::string doubt = {};               ///< why the output cannot be judged, and what to add; "": it can

  /// The current rows, or the last of each key.
  std::vector<Row> rows_that_count(std::vector<Row> rows) const;
  /// The last current row of each key. The result points into `rows`.
  std::map<Fields, const Row*> last_of_keys(const std::vector<Row>& rows) const;
  Fields key_of(const Fields& fields) const;
  /// Without the computed numbers.
  Fields identity_of(Fields fields) const;
  /// The input record that one of the fields was copied from.
  std::optional<size_t> cause_of(const Fields& fields, const InputIndex& input) const;
  /// That record, or else all input records that have the result's key.
  std::vector<size_t> inputs_of(const Fields& fields, const InputIndex& input) const;
  /// The settings that declare updates, for a message. They keep the windows apart.
  std::string updates_setting() const;
};

/// The streams must outlive the reference.
Reference learn_reference(const ReferenceRuns& runs, const OutputSpec& spec);

/// Whether a field could be a database's serial number: it is called like an id, and has another integer in each row.
bool is_serial(const std::string& field, const std::vector<Row>& rows);
/// Sorted, so that equal multisets compare equal. Leaves out the column `without`.
std::vector<Fields> sorted_fields(const std::vector<Row>& rows, const std::string& without = {});
/// The results in each record.
std::map<const StoredRecord*, std::set<Fields>> results_by_record(const std::vector<Row>& rows);
/// A column of the results or of their input that has one value in each record, and another in every other record. ""
/// if there is none, or if the runs group their results differently.
std::string find_grouping(const Reference& reference, const std::vector<Row>& second, const InputIndex& input);
/// The sorted texts of each column.
std::map<std::string, std::vector<std::string>> column_texts(const std::vector<Row>& rows);

}  // namespace wavetank::real
