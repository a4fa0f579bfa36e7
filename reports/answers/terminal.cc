// The options choose the view; the document is the same.
#include "reports/answers/terminal.h"

#include "reports/answers/suite_document.h"
#include "reports/document/render.h"
#include "reports/text/words.h"

namespace wavetank::reports {

std::string render_suite(const Contents& contents, const TerminalOptions& options) {
  return doc::to_terminal(suite_answer(contents, options).blocks, {options.color, options.verbose, options.width()});
}

std::string render_failure_line(const harness::RunResult& run, const TerminalOptions& options) {
  const doc::Text line =
      doc::text("{}, seed {}: {}", doc::strong(run.scenario), std::to_string(run.seed), headline(run));
  return doc::to_terminal({doc::Finding{doc::Tone::kBad, line}}, {.color = options.color});
}

}  // namespace wavetank::reports
