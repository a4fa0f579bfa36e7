// Differences in an output that prove no violation, and are reported as doubts.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "tester/outputs/comparison.h"
#include "tester/outputs/judged_output.h"
#include "tester/outputs/rulings.h"
#include "tester/record/record.h"
#include "tester/spec/application.h"

namespace wavetank::tester {

/// Moves the differences that look like a loss, but that a correct program causes too, to OutputComparison::raised and
/// OutputComparison::unrelated, whose rulings are doubts.
void set_aside_unproven_damage(const JudgedOutput& output, const InputIndex& input, OutputComparison& found);

/// A queue's reader drops a redelivered message that equals an earlier one. If results can be equal, it may have been a
/// new one, so a loss among them is only a doubt.
void doubt_dropped_redeliveries(const Record& record, const JudgedOutput& output, const OutputComparison& found,
                                std::vector<Ruling>& rulings);

/// A restarted broker marks every waiting message as redelivered, so the reader also drops a true duplicate from an
/// earlier fault. "" if the run cannot have one, or the output allows duplicates.
std::string hidden_duplicate_doubt(const Record& record, const JudgedOutput& output);

/// A recipe's sender counts a message that reached no queue as failed, but most publishers would have lost it. "" if
/// the run has no such message.
std::string unrouted_input_doubt(const Record& record);

/// In a run with copies from an input's `duplicate`, turns each violation into a doubt that a value derived from an
/// offset or a queue's sequence number, such as its hash, can explain. `rulings` are those on `found`.
void doubt_shifted_offsets(const Record& record, const JudgedOutput& output, const OutputComparison& found,
                           std::vector<Ruling>& rulings);

/// A waiver that names the first difference in a stalled output that the stall does not explain; "" if there is none.
std::string doubt_beyond_stall(const JudgedOutput& output, const OutputComparison& found, const Record& record);

/// The short-lived keys of `table` that both fault-free runs have, and that cannot expire in a run of that length.
std::set<std::string> expected_keys(const Record& record, const std::string& table, Duration length);

/// One for each table that lacks expected keys. `excused` input records may rightly have no key.
std::vector<std::string> missing_key_doubts(const ApplicationSpec& spec, const Record& record, size_t excused);

}  // namespace wavetank::tester
