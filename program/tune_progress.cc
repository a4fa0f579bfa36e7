// How a tuning's steps read while it runs.
#include "program/tune_progress.h"

#include <fmt/format.h>

#include "env/escape.h"
#include "reports/ink.h"

namespace wavetank::cli {
namespace {

using tuning::TuneStep;

constexpr Duration kLineInterval = 30_s;

constexpr int kProgressCells = 20;

std::string bar_text(const TuneStep& step) {
  std::string bar;
  for (int cell = 0; cell < kProgressCells; ++cell) bar += cell + 0.5 < *step.share * kProgressCells ? "█" : "░";
  return fmt::format("{} {:2.0f} % {}: {}, {} s", bar, 100 * *step.share, step.what,
                     reports::counted(step.finished, "simulation"), step.elapsed / 1_s);
}

}  // namespace

std::string progress_text(const TuneStep& step) {
  if (step.share) return bar_text(step);
  std::string text =
      fmt::format("{}: {} of {}", step.what, step.finished, reports::counted(step.planned, "simulation"));
  // Less than a second starts no world; those under way still come to their end.
  if (step.most && *step.most < 1_s) return text + "; the budget has run out";
  if (step.finished > 0 && step.finished < step.planned)
    text += fmt::format("; about {} for this step", for_people(step.elapsed / static_cast<int64_t>(step.finished) *
                                                               static_cast<int64_t>(step.planned - step.finished)));
  if (step.most) text += fmt::format("; at most {} left", for_people(*step.most));
  return text;
}

void TuneProgress::progress(const TuneStep& step) {
  if (step.planned == 0 && !step.share) return;
  const bool another = step.what != what_;
  if (!live_ && !another && step.elapsed < next_) return;
  what_ = step.what;
  next_ = step.elapsed + kLineInterval;
  fmt::print(out_, "{}{}{}", live_ ? "\r" : "", progress_text(step), live_ ? "\x1b[K" : "\n");
  std::fflush(out_);
  shown_ = live_;
}

void TuneProgress::advise(const std::string& sentence) {
  clear();
  fmt::print(out_, "note: {}\n", escape::terminal(sentence));
}

void TuneProgress::clear() {
  if (shown_) fmt::print(out_, "\r\x1b[K");
  shown_ = false;
}

}  // namespace wavetank::cli
