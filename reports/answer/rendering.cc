// The answer and the remedies on a terminal and on a page.
#include <fmt/ranges.h>

#include "env/escape.h"
#include "reports/answer/answer.h"
#include "reports/page/sections.h"
#include "reports/words.h"
#include "reports/wrapped.h"

namespace wavetank::reports {
namespace {

std::string set_options(const scenarios::Remedy& remedy) {
  std::string text;
  for (const std::string& setting : remedy.settings) text += (text.empty() ? "--set " : " --set ") + for_shell(setting);
  return text;
}

}  // namespace

std::string opening_text(const Opening& opening, size_t columns) {
  std::string text;
  for (const std::string& line : opening.lines()) text += escape::terminal(line) + "\n";
  return wrapped(text, columns);
}

std::string remedies_text(const std::vector<scenarios::Remedy>& remedies, size_t columns) {
  std::string text;
  for (const scenarios::Remedy& remedy : remedies) {
    text += wrapped(fmt::format("  {}\n", escape::terminal(remedy_sentence(remedy))), columns);
    for (const std::string& line : remedy.configuration) text += fmt::format("    {}\n", escape::terminal(line));
    if (!remedy.settings.empty()) text += fmt::format("    Try: {}\n", escape::terminal(set_options(remedy)));
  }
  return text.empty() ? "" : "Remedies (not simulated yet)\n" + text;
}

void write_opening(Html& html, const Opening& opening) {
  if (opening.sentences.empty()) return;
  html.in("div", {{"class", "opening"}}, [&] {
    for (const std::string& sentence : opening.sentences) html.in("p", {}, [&] { html.prose(sentence); });
    for (const std::string& note : opening.footnotes) html.in("p", {{"class", "quiet"}}, [&] { html.prose(note); });
  });
}

void write_remedies(Html& html, const std::vector<scenarios::Remedy>& remedies) {
  for (const scenarios::Remedy& remedy : remedies) {
    html.in("p", {}, [&] {
      html.prose(remedy_sentence(remedy));
      if (remedy.settings.empty()) return;
      html.text(" Simulate it with ");
      html.element("code", set_options(remedy));
    });
    if (!remedy.configuration.empty())
      html.in("div", {{"class", "lines"}},
              [&] { write_copyable(html, fmt::to_string(fmt::join(remedy.configuration, "\n"))); });
  }
}

}  // namespace wavetank::reports
