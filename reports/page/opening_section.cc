// The answer, the remedies and the scale on a page.
#include <fmt/ranges.h>

#include <map>

#include "reports/page/sections.h"
#include "reports/remedy_text.h"
#include "reports/scale.h"
#include "scenarios/remedies.h"

namespace wavetank::reports {
namespace {

void write_scale_report(Html& html, const std::string& name, const scenarios::ScaleReport& scale) {
  html.element("p", scale_sentences(scale));
  const auto head = [&] {
    for (const char* column : {"Figure", "Asked", "Reached"}) html.element("th", {{"scope", "col"}}, column);
  };
  const auto body = [&] {
    for (const scenarios::ReachedFigure& figure : scale.figures)
      html.in("tr", {}, [&] {
        html.element("th", {{"scope", "row"}}, figure.name);
        html.element("td", figure.asked.empty() ? "–" : figure.asked);
        html.element("td", figure.reached);
      });
  };
  if (!scale.figures.empty()) write_table(html, "Scale of " + name, "Asked and reached figures", head, body);
  for (const std::string& note : scale.notes) html.in("p", {}, [&] { html.prose(note); });
}

}  // namespace

void write_opening(Html& html, const Opening& opening) {
  if (opening.sentences.empty()) return;
  html.in("div", {{"class", "opening"}}, [&] {
    for (const std::string& sentence : opening.sentences) html.in("p", {}, [&] { html.prose(sentence); });
    for (const std::string& note : opening.footnotes) html.in("p", {{"class", "quiet"}}, [&] { html.prose(note); });
  });
}

void write_remedies(Html& html, const std::vector<scenarios::Remedy>& remedies) {
  for (const scenarios::Remedy& remedy : remedies) {
    if (!scenarios::is_worth_advising(remedy)) continue;
    html.in("div", {{"class", "remedy"}}, [&] {
      html.in("p", {}, [&] { html.prose(remedy_sentence(remedy)); });
      if (const std::string worth = gain_and_price(remedy); !worth.empty())
        html.in("p", {{"class", "quiet"}}, [&] { html.prose(worth); });
      if (!remedy.configuration.empty())
        html.in("div", {{"class", "lines"}},
                [&] { write_copyable(html, fmt::to_string(fmt::join(remedy.configuration, "\n"))); });
      if (!remedy.settings.empty())
        html.in("p", {{"class", "footnote"}}, [&] {
          html.text("Simulate it with ");
          html.element("code", set_options(remedy));
        });
    });
  }
  for (const std::string& line : rejected_remedies(remedies))
    html.in("p", {{"class", "quiet"}}, [&] { html.prose(line); });
}

void write_scale(Html& html, const scenarios::SuiteResult& suite) {
  std::map<std::string, const scenarios::ScaleReport*> scales;
  for (const scenarios::RunResult& run : suite.runs)
    if (run.scale) scales.emplace(run.scenario, &*run.scale);
  if (scales.empty()) return;
  html.in("section", {{"id", "scale"}, {"aria-labelledby", "scale-title"}}, [&] {
    write_heading(html, "scale", "Scale", "How the simulation stands for the real job.");
    for (const auto& [name, scale] : scales) {
      if (suite.scenarios.size() > 1) html.element("h3", name);
      write_scale_report(html, name, *scale);
    }
  });
}

}  // namespace wavetank::reports
