// What the scenario asked for, beside what the run reached.
#include "reports/answer/scale.h"

#include <fmt/ranges.h>

#include <map>

#include "reports/ink.h"
#include "reports/page/sections.h"

namespace wavetank::reports {
namespace {

std::string scale_sentences(const scenarios::ScaleReport& scale) {
  const std::string start =
      scale.warm ? fmt::format("Warm start after {} of input.", for_people(scale.history)) : "Cold start.";
  if (scale.record_weight == 1) return start + " Every record is simulated.";
  return fmt::format("{} One simulated record stands for {}; counts are real, except in the texts of checks.", start,
                     grouped(scale.record_weight));
}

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

std::vector<std::string> scale_lines(const scenarios::RunResult& run) {
  if (!run.scale) return {};
  std::vector<std::string> figures;
  for (const auto& [name, asked, reached] : run.scale->figures)
    figures.push_back(fmt::format("{} {}{}", name, reached, asked.empty() ? "" : fmt::format(" (asked: {})", asked)));
  std::vector<std::string> lines{scale_sentences(*run.scale)};
  if (!figures.empty()) lines.push_back(fmt::format("Reached: {}.", fmt::join(figures, ", ")));
  lines.insert(lines.end(), run.scale->notes.begin(), run.scale->notes.end());
  return lines;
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
