// The reports of `wavetank verify`. Its results are a suite, so that every format of `run` applies.
#pragma once

#include "reports/contents.h"
#include "reports/results/verify/verification.h"

namespace wavetank::reports {

/// One scenario for each output, in order, with one run unless there was nothing to compare. Build and date are left
/// to the caller.
harness::SuiteResult suite_of(const verify::Verification& verification);

}  // namespace wavetank::reports
