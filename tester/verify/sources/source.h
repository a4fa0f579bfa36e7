// Source: the records of an input or output, over all its files or topics, each with its place.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/io/records/text/columns.h"
#include "tester/verify/sources/listing.h"
#include "tester/verify/sources/location.h"
#include "tester/verify/sources/order.h"
#include "tester/verify/sources/partitions.h"

namespace wavetank::verify {

/// Valid until the next call of Source::next.
struct SourceRecord {
  std::span<const records::Field> fields;
  uint32_t partition = 0;  ///< an index into Source::partitions()
  int64_t position = 0;
  Time timestamp = Time::never();  ///< Kafka's
  bool deleted = false;            ///< a tombstone, or a Debezium delete
  std::string_view json;           ///< the whole value or line, if it is a JSON object
  bool may_be_header = false;      ///< the first row of a CSV file whose columns are selected by number
};

struct Selection {
  std::vector<std::string> fields;
  size_t required = 0;              ///< every record must have a value in this many of the first fields
  bool tombstones = false;          ///< return those whose required fields are known, from the key if necessary
  std::string hint = {};            ///< for a field that no record has
  std::vector<bool> optional = {};  ///< of the first fields: no record needs to have it
  bool everything = false;          ///< select all columns of each file; `fields` only helps to find the header
  bool ordered = false;             ///< Source::order() is needed
  std::string time = {};            ///< with `ordered`: a field that shows the order, if a file has it
  /// Only records with these values of these fields are returned and counted.
  std::vector<std::pair<std::string, std::string>> where = {};
};

/// Whether `name`, as a user gives it, selects `field` or an object that contains it.
bool names_field(const std::string& name, const std::string& field);

/// Errors name the file or topic and the line or offset, and quote no data under --redact.
class Source {
 public:
  /// `options` and `control` must outlive the source.
  Source(Dataset dataset, const Options& options, records::Control& control);
  /// Rows that a query or a job has computed, as for Location::open_rows.
  Source(std::string name, records::StreamPointer rows, const Options& options, records::Control& control);

  /// Which pipes and query results are copied to a temporary file, so that rewind() can read them again.
  enum class Copy : uint8_t { kNothing, kTables, kEverything };
  /// Must be called before a part is opened.
  void prepare_rewind(Copy copy) { copy_ = copy; }
  /// As ReaderOptions::keep_possible_header.
  void keep_possible_headers() { keep_possible_headers_ = true; }

  /// Fixes now which files, rows and offsets are read. Otherwise that happens when the reading starts.
  Result<void> connect();
  /// As Location::columns, of the first part that has any, and those of its folders.
  Result<std::vector<std::string>> columns(const std::vector<std::string>& known);
  /// Likewise, as Location::field_names.
  Result<std::vector<std::string>> field_names(const std::vector<std::string>& known);
  void select(Selection selection);
  /// Starts again at the first record. The source must have been read to its end.
  void rewind();
  /// False at the end. Fails if a selected field occurs in no record.
  Result<bool> next(SourceRecord& record);

  /// The place of the last record among those of its key.
  Result<Order> order(const SourceRecord& record);
  /// The names of the last record's fields.
  const std::vector<std::string>& fields() const { return fields_; }
  /// The names that the first records had.
  const std::vector<std::string>& sampled_fields() const { return sampled_; }
  /// The names that the values of all finished parts had. They are complete if Options::discovers_fields().
  const std::vector<std::string>& seen_fields() const { return seen_; }
  bool has_unlisted_fields() const { return unlisted_fields_; }
  /// Whether a finished part was a pipe, which another source cannot read again.
  bool has_pipe() const { return pipe_; }
  /// A field of the last record as a time; Time::never() if it is null or missing.
  Result<Time> time_in(size_t field);
  /// As TimeColumn::doubt, of a field that time_in() has parsed.
  const Error& time_doubt(size_t field) const { return times_.at(field).doubt(); }
  /// The options for parsing numbers in the current file.
  records::ColumnOptions column_options() const;
  /// As the option time_format gives it.
  records::DateOrder date_order() const;
  /// `error`, said of a field of the last record.
  std::unexpected<Error> error_in(size_t field, const Error& error) const;
  std::unexpected<Error> error_at_record(Error error) const { return located(std::move(error), true); }
  /// The error for a selected field that the current file does not have.
  std::unexpected<Error> missing_field(size_t field) const;
  /// Whether a part that has been opened is CSV.
  bool is_table() const { return table_; }
  /// Whether the rows were computed by a query or a job.
  bool is_computed() const { return computed_; }
  /// What is being read. All parts are known after connect().
  const Part& part() const { return parts_[std::min(index_, parts_.size() - 1)]; }
  const std::vector<Part>& parts() const { return parts_; }
  /// Of all CSV files so far, as in FileInfo.
  uint64_t repeated_headers() const { return repeated_headers_; }
  bool has_unnamed_field() const { return unnamed_field_; }
  /// Whether such a column is not the first, in which pandas and R number the rows.
  bool has_unnamed_values() const { return unnamed_values_; }
  bool has_numbered_header() const { return numbered_header_; }

  const Wording& wording() const { return *options_.wording; }
  const std::string& name() const { return summary_.name; }
  const std::vector<Partition>& partitions() const { return partitions_.all(); }
  /// Whether a partition starts after offset 0.
  bool is_trimmed(uint32_t partition) const { return partitions_.is_trimmed(partition); }
  /// The Kafka record behind the last record; nullptr for CSV and JSON lines.
  const records::KafkaRecord* message() const { return current_->message(); }
  OutputClock clock() const { return clock_; }
  /// Complete once next() has returned false.
  SourceSummary summary() const;

 private:
  using NameReader = Result<std::vector<std::string>> (Location::*)(const std::vector<std::string>&);

  Result<void> list();
  Result<std::vector<std::string>> first_names(const std::vector<std::string>& known, NameReader read);
  void add_seen_fields();
  Result<void> open_current();
  Result<void> open_location(const io::Descriptor& copy);
  Result<void> select_current();
  void choose_order_field();
  size_t add_hidden_field(const std::string& name, bool optional);
  void finish_current();
  Result<bool> advance();
  bool complete_fields(SourceRecord& record);
  const records::Field& field_at(size_t field) const;
  std::string shown_location() const;
  Result<bool> accept(const records::Record& read, SourceRecord& record);
  Result<bool> place_message(const records::KafkaRecord& message, SourceRecord& record);
  uint32_t partition_for(std::string_view topic, int64_t number, bool lines);
  Result<bool> check_fields(SourceRecord& record, bool tombstone);
  Result<bool> lacks_id(size_t field, records::Field::Kind kind);
  Result<bool> bad_record(Error error);
  Error with_advice(Error error, bool truncated) const;
  std::unexpected<Error> located(Error error, bool at_record) const;

  Dataset dataset_;
  const Options& options_;
  records::Control& control_;
  Selection selection_;
  records::StreamPointer rows_;
  bool computed_ = false;
  Copy copy_ = Copy::kNothing;
  bool keep_possible_headers_ = false;
  bool listed_ = false;
  std::vector<Part> parts_;
  std::vector<Remark> listing_remarks_;
  std::vector<io::Descriptor> copies_;  // of each part
  std::vector<std::unique_ptr<Location>> locations_;
  size_t index_ = 0;
  Location* current_ = nullptr;
  bool selected_ = false;
  Partitions partitions_;
  uint32_t file_partition_ = 0;
  const records::Record* last_ = nullptr;
  std::vector<records::Field> completed_;
  std::vector<records::Field> patched_;
  std::optional<OrderColumn> order_column_;
  std::vector<size_t> unseen_;  // selected fields that no record had yet
  bool table_ = false;
  bool numbered_header_ = false;
  bool unnamed_field_ = false;
  bool unnamed_values_ = false;
  bool unlisted_fields_ = false;
  bool pipe_ = false;
  std::string shape_hint_;              // of the latest part
  std::optional<Error> first_lacking_;  // about the first record, while no record had its id
  uint64_t lacking_ = 0;                // such records
  uint64_t repeated_headers_ = 0;
  std::vector<std::string> sampled_;
  std::vector<std::string> seen_;
  // Of the current part:
  std::vector<std::string> fields_;  // the selected ones, and then those that only this class needs
  std::vector<bool> optional_;
  size_t visible_ = 0;                                               // the number of selected ones
  std::vector<std::pair<size_t, const FolderColumn*>> from_folder_;  // by field
  std::optional<size_t> order_field_;
  bool plain_ = true;  // complete_fields() has nothing to do
  uint64_t possible_header_ = 0;
  uint64_t records_before_ = 0;
  std::map<size_t, records::TimeColumn> times_;
  OutputClock clock_ = OutputClock::kNone;
  SourceSummary summary_;
};

}  // namespace wavetank::verify
