// Progress of a tuning on standard error: what is simulated, and how long it may still take.
#pragma once

#include <cstdio>
#include <string>

#include "tuning/tune.h"
#include "wavetank/time.h"

namespace wavetank::cli {

/// "simulating 8 failures for 5 candidates: 12 of 40 simulations; at most 200 s left".
std::string progress_text(const tuning::TuneStep& step);

/// Writes to `out`, which it does not own.
class TuneProgress final : public tuning::TuneObserver {
 public:
  /// `live`: `out` is a terminal; one line is then redrawn in place. Else a line tells of each step, and of how far it
  /// is every half minute.
  TuneProgress(std::FILE* out, bool live) : out_(out), live_(live) {}
  ~TuneProgress() override { clear(); }

  void progress(const tuning::TuneStep& step) override;
  void advise(const std::string& sentence) override;

 private:
  void clear();

  std::FILE* out_;
  bool live_;
  bool shown_ = false;
  std::string what_;  ///< the step that was told last
  Duration next_;     ///< since it began: when the next line is due
};

}  // namespace wavetank::cli
