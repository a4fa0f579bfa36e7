// A step's summary is the brief answer, followed by the details for which a terminal would need --verbose.
#include <fmt/format.h>

#include "base/escape.h"
#include "reports/answers/gate_test_section.h"
#include "reports/answers/suite_document.h"
#include "reports/document/render.h"
#include "reports/formats/github.h"
#include "reports/text/format_remarks.h"
#include "reports/verdict/verdict.h"

namespace wavetank::reports {
namespace {

doc::Section waivers_and_caveats(const harness::SuiteResult& suite) {
  doc::List list;
  for (const harness::ScenarioResult& scenario : suite.scenarios) {
    const doc::Text name = distinct_name(suite, scenario.name, scenario.path) + ": ";
    for (const WaivedCheck& check : waived_checks(runs_of_scenario(suite, scenario)))
      list.items.push_back(name + doc::prose(check.sentence(scenario.runs)));
    for (const harness::Caveat& caveat : scenario.caveats) list.items.push_back(name + doc::prose(caveat.text));
  }
  return {.id = "caveats", .title = "Waived checks and caveats", .blocks = {std::move(list)}, .closed = true};
}

doc::Blocks step_summary_blocks(const Contents& contents) {
  doc::Blocks blocks = doc::in_view(answer_of(contents).blocks, doc::kBrief);
  // The heading has the verdict with which a terminal ends.
  if (!blocks.empty() && std::holds_alternative<doc::Verdict>(blocks.back().content)) blocks.pop_back();
  if (contents.comparison != nullptr) blocks.emplace_back(gate_test_section(contents.suite, *contents.comparison));
  if (contents.verification == nullptr) blocks.emplace_back(waivers_and_caveats(contents.suite));
  return blocks;
}

}  // namespace

std::string to_step_summary(const Contents& contents, size_t most_bytes) {
  const std::string notice = fmt::format("\n**Truncated: a step summary is limited to {} bytes.**\n", most_bytes);
  std::string text = fmt::format("## Wavetank: {}\n", escape::markdown(verdict_of(contents).in_a_sentence()));
  // The summary is cut only between blocks, so that no table or code block stays open.
  size_t fitting = 0;
  for (const doc::Block& block : step_summary_blocks(contents)) {
    if (text.size() + notice.size() <= most_bytes) fitting = text.size();
    if (const std::string part = doc::to_markdown({block}); !part.empty()) text += "\n" + part;
  }
  return text.size() <= most_bytes ? text : text.substr(0, fitting) + notice;
}

}  // namespace wavetank::reports
