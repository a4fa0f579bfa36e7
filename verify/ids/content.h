// The compared fields of a record as one word, and the last of an id's updates.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "io/records/cells.h"
#include "verify/sources/source.h"
#include "verify/sources/spelling_log.h"

namespace wavetank::verify {

/// The parts of a content. That of a deletion is 0.
inline constexpr uint64_t kBlankBits = 0xF;         ///< which fields are "", where null would have the same value bits
inline constexpr uint64_t kSpellingBits = 0xFFFF0;  ///< how the numbers in JSON strings are written; 0 without any
inline constexpr uint64_t kSpaceBits = 0xFF00000;   ///< the spaces around the values; 0 without any
inline constexpr uint64_t kValueBits = ~(kBlankBits | kSpellingBits | kSpaceBits);

class ContentHasher {
 public:
  /// The fields of `options.compare` start at `first` in the records of `source`.
  ContentHasher(Source& source, size_t first, const Options& options);

  Result<uint64_t> content_of(const SourceRecord& record, std::string_view id);
  const SpellingLog& spellings() const { return spellings_; }
  /// Whether a field was empty in a format that cannot tell that from null, such as CSV.
  bool saw_bare_blank() const { return saw_bare_blank_; }
  /// A field whose values can differ from those of `other` only in their form, and the options that settle it.
  std::optional<Remark> doubt_beside(const ContentHasher& other) const;

 private:
  /// kLetter is t or f, and kPadded is 08.
  enum Form : uint8_t {
    kNumber = 1,
    kLocalNumber = 2,
    kDate = 4,
    kAmbiguousDate = 8,
    kOther = 16,
    kBoolean = 32,
    kLetter = 64,
    kPadded = 128,
  };

  Result<uint64_t> hash_typed(size_t field, std::string_view text);
  uint64_t hash_untyped(std::string_view text, uint8_t& forms);

  Source& source_;
  size_t first_;
  const Options& options_;
  records::DateOrder date_order_;
  std::vector<uint8_t> forms_;  // that each field had
  std::vector<std::optional<ValueType>> types_;
  std::vector<std::optional<records::PlainNumbers>> numbers_;
  records::Speller speller_;
  SpellingLog spellings_;
  bool saw_bare_blank_ = false;
};

/// The newest content of an id, in constant memory. Where the order leaves several candidates, one of them is the
/// content, and the others are merged into a rival.
class LastContent {
 public:
  void add(const Order& order, uint64_t content);

  uint64_t content() const { return last_.content; }
  const Order& order() const { return last_.order; }
  bool is_certain() const { return !rival_ || rival_->content == last_.content; }
  /// Whether some candidates of both are equal.
  bool may_equal(const LastContent& other) const;
  /// Whether both had the same contents with the same hints in the same order of reading.
  bool is_copy_of(const LastContent& other) const { return sequence_ == other.sequence_; }

 private:
  static constexpr uint64_t kSeveral = kSpellingBits;  // no content has these bits
  struct Candidate {
    Order order;
    uint64_t content = 0;
  };
  Candidate last_;
  std::optional<Candidate> rival_;
  uint64_t sequence_ = 0;
};

}  // namespace wavetank::verify
