// Result<T>: a value or an error, for operations that can fail.
#pragma once

#include <expected>
#include <string>
#include <string_view>

namespace wavetank {

/// Why an operation failed. There is no code for a timeout, because its outcome is unknown.
enum class ErrorCode : unsigned char {
  kNotFound,     ///< no such file or object
  kCorrupt,      ///< bytes do not match their checksum, or do not decode
  kFull,         ///< the disk has no space
  kInputOutput,  ///< the device reported an error
  kInvalid,      ///< the request or argument is invalid
};

struct Error {
  ErrorCode code = ErrorCode::kInvalid;
  std::string message;
  std::string hint = {};  ///< a suggested fix, if there is one
};

/// Test it before dereferencing it.
template <class T>
using Result = std::expected<T, Error>;

/// Converts to a failed Result of any type.
inline std::unexpected<Error> make_error(ErrorCode code, std::string message) {
  return std::unexpected<Error>(Error{code, std::move(message)});
}

constexpr std::string_view name_of(ErrorCode code) {
  switch (code) {
    case ErrorCode::kNotFound:
      return "not found";
    case ErrorCode::kCorrupt:
      return "corrupt";
    case ErrorCode::kFull:
      return "disk full";
    case ErrorCode::kInputOutput:
      return "input/output error";
    case ErrorCode::kInvalid:
      return "invalid";
  }
  return "?";
}

}  // namespace wavetank
