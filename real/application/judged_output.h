// The outputs of a record with their references, and which of them take dead letters.
#pragma once

#include <deque>
#include <set>
#include <string>
#include <vector>

#include "real/application/reference.h"

namespace wavetank::real {

struct JudgedOutput {
  OutputSpec spec;  ///< as the user stated it, but `guarantee` is "auto" only if just some calls have idempotency keys
  const Stream& own;
  const Stream& without_faults;
  Reference reference;
  Effects effects = {};        ///< of `own`
  bool has_reference = false;  ///< it had results, or existed, in a run without faults
  bool dead_letters = false;   ///< stated or guessed

  bool exactly_once() const { return spec.guarantee == "exactly_once"; }
};

/// The records that the application gave up on only under the fault.
struct DeadLetters {
  std::set<size_t> inputs;
  bool untraced = false;  ///< the input of one of them is unknown
  uint64_t count = 0;
  std::vector<std::string> uncertain_topics;  ///< that have some of them, but may hold results instead
};

class OutputReview {
 public:
  /// `record` must outlive the review.
  OutputReview(const ApplicationSpec& spec, const Record& record);

  const InputIndex& input() const { return input_; }
  const std::deque<JudgedOutput>& outputs() const { return outputs_; }
  DeadLetters dead_letters() const;

 private:
  void add(OutputSpec spec, Stream::Kind kind, const Record& record);
  bool looks_like_letter(const StoredRecord& record, const Fields& fields) const;
  bool lacks_result_of(size_t index) const;
  bool guess_dead_letters(const JudgedOutput& output) const;

  InputIndex input_;
  std::deque<Stream> empty_;
  std::deque<JudgedOutput> outputs_;
};

}  // namespace wavetank::real
