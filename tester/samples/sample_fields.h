// The records of a sample, with the places of the fields that a repetition changes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tester/samples/sample_file.h"
#include "tester/samples/sample_time.h"

namespace wavetank::tester {

struct OriginalRecord : SavedRecord {
  std::optional<FieldPlace> id = {};      ///< where the value has the id that each repetition changes
  std::optional<FieldPlace> key_id = {};  ///< where the key has that id; none: the key stays as it is
  struct EventTime {
    FieldPlace place;
    SampleTime time;
  };
  std::optional<EventTime> event_time = {};
};

struct OriginalSample {
  InputSpec input;
  std::string format;    ///< in which the file was read
  std::string detected;  ///< that it seems to have; equal to `format` if the input states one
  std::vector<OriginalRecord> records = {};
  bool partial = false;  ///< the file is large, and only the records that are sent were read
  std::vector<std::string> header = {};
  char separator = ',';

  uint64_t sent_records() const { return input.records != 0 ? input.records : records.size(); }
  /// How often the file begins again.
  uint64_t rounds() const { return (sent_records() - 1) / records.size(); }
};

/// An input without a `format` is read as lines wherever that works, so that a stored scenario keeps its input.
std::expected<OriginalSample, harness::Problem> read_original_sample(const InputSpec& input);

}  // namespace wavetank::tester
