// The renderers of documents as text. reports/page/document_html.h has the page's.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "reports/document/document.h"

namespace wavetank::reports::doc {

struct TerminalView {
  bool color = false;
  bool verbose = false;
  size_t width = 0;  ///< at which prose is wrapped; 0: never
};

/// Control characters are shown and never sent, and no line is a command for a CI runner. The default view is the plain
/// text of JUnit's messages and GitHub's annotations.
std::string to_terminal(const Blocks& blocks, const TerminalView& view = {});

/// Whether the space at `place` stands between a number and its unit, where no line may break.
bool precedes_unit(std::string_view text, size_t place);

/// The brief view, as GitHub renders Markdown.
std::string to_markdown(const Blocks& blocks);

/// The prose of the brief view as plain text, with a string for each paragraph, finding and item. It has no verdict,
/// note, table, command or code.
std::vector<std::string> to_sentences(const Blocks& blocks);

/// The heading of the page and the leads below it, as plain text.
std::vector<std::string> to_summary(const Blocks& blocks);

}  // namespace wavetank::reports::doc
