// Location: one file, pipe, topic or query, recognised by its content and read as records with selected fields.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/io/records/control.h"
#include "base/io/records/descriptor.h"
#include "tester/verify/options.h"
#include "tester/verify/sources/avro_decoder.h"
#include "tester/verify/sources/value_fields.h"

namespace wavetank::verify {

class Location {
 public:
  /// All arguments must outlive the location.
  Location(const Address& address, const Options& options, records::Control& control);

  /// Connects, or reads the start. With `copy`, reads that file, which copy() has made, in place of the address.
  Result<void> open(const io::Descriptor& copy);
  /// In place of open(): reads computed rows, which are CSV with a header or JSON objects.
  Result<void> open_rows(records::StreamPointer rows);
  /// Whether open() would read the same records again.
  bool is_repeatable() const { return repeatable_; }
  /// Writes all records to a temporary file. The location is then used up.
  Result<io::Descriptor> copy();
  /// As ReaderOptions::keep_possible_header.
  void keep_possible_header() { reading_.keep_possible_header = true; }

  /// The columns of a table, or the paths in the first JSON records. `known` helps to find a header below titles.
  Result<std::vector<std::string>> columns(const std::vector<std::string>& known);
  /// As columns(), but as names for select(). A Kafka value that is not JSON is the one field `payload`.
  Result<std::vector<std::string>> field_names(const std::vector<std::string>& known);
  /// Must precede next(). `payload.` before a name is ignored if the file has no such field. A CSV file may lack the
  /// fields that are `optional`.
  Result<void> select(const std::vector<std::string>& fields, const std::vector<bool>& optional);
  /// The next record, valid until the next call; nullptr at the end.
  Result<const records::Record*> next() {
    if (!reader_) return next_message();
    const Result<bool> more = reader_->next(record_);
    if (!more) return std::unexpected(more.error());
    return *more ? &record_ : nullptr;
  }

  /// The Kafka record behind the last result of next(); nullptr for CSV and JSON lines.
  const records::KafkaRecord* message() const { return messages_ ? &message_ : nullptr; }
  /// '\0' unless the file is CSV.
  char separator() const { return reader_ ? reader_->info().separator : '\0'; }
  bool is_empty() const { return empty_; }
  /// As json_shape_hint(), for errors about the records.
  const std::string& shape_hint() const { return shape_hint_; }
  /// Whether the text is CSV.
  bool is_table() const { return table_; }
  /// Whether the records are numbered, because they are not the lines of a file.
  bool has_rows() const { return rows_; }
  /// Whether the records come in the order of their writing, or in one that the user chose.
  bool is_ordered() const { return ordered_; }
  /// The line of a record that may be a header; 0 if there is none.
  uint64_t possible_header() const { return reader_ ? reader_->info().possible_header : 0; }
  const records::FileInfo* info() const { return reader_ ? &reader_->info() : nullptr; }
  /// A selected field that a CSV file lacks and that is not optional; nothing if there is none.
  std::optional<size_t> missing_column() const;
  /// The names that could have been selected.
  std::vector<std::string> available() const;
  /// Whether available() is incomplete, because the records have too many fields.
  bool has_unlisted_fields() const;
  /// Whether the text has ended, and its last line had no line end.
  bool ends_without_newline() const { return unterminated_; }
  /// Adds the format, what was assumed, and which commits may be hidden. `alone`: it is the whole source, and was not
  /// found in a folder.
  void describe(SourceSummary& summary, bool alone) const;

 private:
  Result<records::StreamPointer> open_stream();
  Result<void> start(records::StreamPointer stream);
  Result<void> read_first_record();
  Result<void> split();
  Result<void> recognise();
  Result<records::FileInfo> probe(const std::vector<std::string>& fields) const;
  Result<const records::Record*> next_message();
  Result<bool> read_message();

  const Address& address_;
  const Options& options_;
  records::Control& control_;
  records::ReaderOptions reading_;
  std::string format_;  // unless the text or its messages show it
  std::string shape_hint_;
  std::vector<std::string> detected_;
  bool repeatable_ = true;
  bool table_ = false;
  bool rows_ = false;
  bool ordered_ = true;
  bool unterminated_ = false;
  bool empty_ = false;
  std::unique_ptr<records::Text> unsplit_;
  std::unique_ptr<records::Text> text_;
  std::unique_ptr<records::Reader> reader_;
  records::Record record_;
  std::unique_ptr<records::Messages> messages_;
  std::unique_ptr<AvroDecoder> avro_;
  bool reads_key_ = false;
  records::KafkaRecord message_;
  bool peeked_ = false;
  std::unique_ptr<ValueFields> value_fields_;
  bool resolved_ = false;  // `value_fields_` has seen a record with a value
};

}  // namespace wavetank::verify
