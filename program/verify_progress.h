// The progress of a verification on standard error: a bar on a terminal, else lines at growing intervals.
#pragma once

#include <string>

#include "verify/control.h"
#include "wavetank/time.h"

namespace wavetank::cli {

/// How far an interrupted verification came.
std::string interruption_text(const verify::Control& control, Duration elapsed);

class VerifyProgress {
 public:
  explicit VerifyProgress(bool live) : live_(live), next_(live ? 500_ms : 10_s) {}
  VerifyProgress(const VerifyProgress&) = delete;
  VerifyProgress& operator=(const VerifyProgress&) = delete;
  /// Removes the bar.
  ~VerifyProgress();

  void update(const verify::Control& control, Duration elapsed);

 private:
  std::string line(const verify::Control& control, Duration elapsed) const;

  bool live_;
  bool shown_ = false;
  Duration next_;
  verify::Control::Phase phase_ = verify::Control::Phase::kReading;
  Duration phase_began_;
};

}  // namespace wavetank::cli
