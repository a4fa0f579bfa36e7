// Ending a real run that cannot go on, from any depth of its loop.
#pragma once

#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>

#include "harness/real_run.h"
#include "wavetank/result.h"

namespace wavetank::tester {

/// An error that has ended a run, with the facts on which a test decides how to go on.
struct RunError : Error {
  using Kind = harness::Breakdown::Kind;

  RunError() = default;
  /// An error of input or output is Wavetank's own, and any other one a matter of the set-up.
  RunError(Error error)  // NOLINT(google-explicit-constructor): a Result passes its error on as it is
      : Error(std::move(error)), breakdown{code == ErrorCode::kInputOutput ? Kind::kTester : Kind::kSetUp} {}
  RunError(ErrorCode kind, std::string text) : RunError(Error{kind, std::move(text)}) {}
  RunError(Error error, harness::Breakdown facts) : Error(std::move(error)), breakdown(std::move(facts)) {}

  harness::Breakdown breakdown;
};

/// Converting it to a Result drops the breakdown.
template <class T>
using OrRunError = std::expected<T, RunError>;

struct AbandonedRun : std::runtime_error {
  explicit AbandonedRun(RunError reason) : std::runtime_error(reason.message), error(std::move(reason)) {}
  RunError error;
};

/// Makes the enclosing unless_abandoned() fail with this error.
[[noreturn]] inline void abandon(const std::string& message, const std::string& hint = {},
                                 const harness::Breakdown& breakdown = {}) {
  throw AbandonedRun({{ErrorCode::kInvalid, message, hint}, breakdown});
}

/// The result of `work`, or the error with which it was abandoned. A library's exception becomes an error too.
template <class Work>
OrRunError<std::invoke_result_t<Work>> unless_abandoned(const Work& work) {
  try {
    return work();
  } catch (const AbandonedRun& abandoned) {
    return std::unexpected(abandoned.error);
  } catch (const std::exception& exception) {
    return make_error(ErrorCode::kInvalid, exception.what());
  }
}

}  // namespace wavetank::tester
