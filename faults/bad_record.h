// bad_record: the input of a real application gets one more record, which is malformed. The run carries out the
// request.
#pragma once

#include <string>

#include "wavetank/codec.h"

namespace wavetank::faults {

/// The name of the fault, and of the message that it posts.
inline constexpr const char* kBadRecord = "bad_record";

/// The values of `damage`.
namespace damage {
inline constexpr const char* kCutShort = "cut-short";
inline constexpr const char* kEmpty = "empty";
inline constexpr const char* kNull = "null-value";
inline constexpr const char* kMissingField = "missing-field";
inline constexpr const char* kWrongType = "wrong-type";
inline constexpr const char* kInvalidUtf8 = "invalid-utf8";
inline constexpr const char* kLarge = "large";
inline constexpr const char* kGiven = "given";
}  // namespace damage

/// The fault's settings, which are also the head of its message.
struct BadRecordRequest {
  std::string damage = damage::kCutShort;
  std::string input = {};  ///< "": the first that is not preloaded
  std::string field = {};
  std::string value = {};
};
BOOST_DESCRIBE_STRUCT(BadRecordRequest, (), (damage, input, field, value))

}  // namespace wavetank::faults
