// The answer to a suite of runs, for the terminal, the page and every other medium.
#pragma once

#include "reports/answers/terminal_options.h"
#include "reports/contents.h"
#include "reports/document/document.h"

namespace wavetank::reports {

/// Chooses the answer that suits `contents`: one scenario, a suite, the usual failures, a comparison with a baseline,
/// or a search on real processes. Of `options`, only `all_timeline`, `remark` and `place_of` apply.
doc::Document suite_answer(const Contents& contents, const TerminalOptions& options = {});

/// suite_answer(), followed by the sections that every page has.
doc::Document suite_document(const Contents& contents);

/// suite_answer(), or the answer of `wavetank verify`.
doc::Document answer_of(const Contents& contents);

}  // namespace wavetank::reports
