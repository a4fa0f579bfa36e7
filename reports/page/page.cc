// Sections in their order, between a head that forbids everything but our own style and script, and the charts' data.
#include "reports/page/page.h"

#include <fmt/format.h>

#include "env/program_name.h"
#include "reports/ink.h"
#include "reports/page/assets.h"
#include "reports/page/sections.h"
#include "reports/page/sha256.h"
#include "reports/real_text.h"
#include "reports/sizing.h"
#include "reports/variants.h"
#include "reports/verification/verification.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

constexpr std::string_view kSimulatedFooter =
    "Charts drawn with dygraphs (MIT licence). Results are measured in simulated time and do not depend on the speed "
    "of the machine.";

/// Of runs in depth and their data; everything else and the scripts stay well below the rest of 1 MB.
constexpr size_t kDepthBytes = 480'000;

std::string policy_of(std::string_view style, std::initializer_list<std::string_view> scripts) {
  std::string allowed;
  for (const std::string_view script : scripts) allowed += fmt::format(" 'sha256-{}'", sha256_base64(script));
  return fmt::format("default-src 'none'; script-src{}; style-src 'sha256-{}'; base-uri 'none'; form-action 'none'",
                     allowed, sha256_base64(style));
}

struct Depth {
  Html html;
  std::string data;
  size_t left_out = 0;
};

/// As many runs as there is room for, each with its data.
Depth depth_of(const Contents& page) {
  Depth depth;
  const std::vector<const scenarios::RunResult*> runs = runs_in_depth(page.suite);
  std::vector<const scenarios::RunResult*> shown;
  std::vector<std::string> ids;
  size_t bytes = 0;
  for (const scenarios::RunResult* run : runs) {
    const std::string id = fmt::format("run-{}", shown.size() + 1);
    Html one;
    write_depth(one, page, *run, id, shown.empty());
    bytes += one.size() + chart_data({run}, {id}).size();
    if (!shown.empty() && bytes > kDepthBytes) break;
    depth.html.append(one);
    shown.push_back(run);
    ids.push_back(id);
  }
  depth.left_out = runs.size() - shown.size();
  depth.data = chart_data(shown, ids);
  return depth;
}

void write_depths(Html& html, const Depth& depth) {
  if (depth.html.size() == 0) return;
  const PageSection section(
      html, "depth", "Run details",
      "The first failing run of each scenario, followed by passing runs in order of recovery time.");
  html.append(depth.html);
  if (depth.left_out > 0)
    write_note(html, fmt::format("{} omitted to keep this page small. To see one, use {} run SCENARIO --html FILE.",
                                 counted(depth.left_out, "more run"), program_command()));
}

/// A document around `main`, which writes what it says; `data` is for the charts.
template <class Main>
std::string document(const std::string& title, const std::string& data, Main&& main,
                     std::string_view footer = kSimulatedFooter) {
  const std::string style = fmt::format("{}\n{}", chart_style(), page_style());
  Html html;
  html.in("html", {{"lang", "en"}}, [&] {
    html.in("head", {}, [&] {
      html.empty("meta", {{"charset", "utf-8"}});
      html.empty("meta", {{"http-equiv", "Content-Security-Policy"},
                          {"content", policy_of(style, {chart_script(), page_script()})}});
      html.empty("meta", {{"name", "viewport"}, {"content", "width=device-width, initial-scale=1"}});
      html.empty("meta", {{"name", "color-scheme"}, {"content", "light dark"}});
      html.element("title", fmt::format("{} – Wavetank", title));
      html.in("style", {}, [&] { html.verbatim(style); });
    });
    html.in("body", {}, [&] {
      html.element("a", {{"class", "skip"}, {"href", "#verdict"}}, "Skip to the verdict");
      html.in("header", {{"class", "masthead"}}, [&] {
        html.element("p", {{"class", "brand"}}, "Wavetank");
        html.element("p", {{"class", "subject"}}, title);
        html.in("label", {{"class", "whole-print"}}, [&] {
          html.empty("input", {{"type", "checkbox"}, {"id", "print-all"}});
          html.text("Print everything");
        });
        html.element("button", {{"type", "button"}, {"id", "theme"}, {"hidden", ""}}, "Theme: system");
      });
      html.in("main", {{"id", "main"}}, [&] { main(html); });
      html.element("footer", footer);
      html.in("script", {{"type", "application/json"}, {"id", "chart-data"}}, [&] { html.verbatim(data); });
      html.in("script", {}, [&] { html.verbatim(chart_script()); });
      html.in("script", {}, [&] { html.verbatim(page_script()); });
    });
  });
  return "<!DOCTYPE html>\n" + html.take() + "\n";
}

}  // namespace

void write_rest_of_paper(Html& html, size_t on_paper, size_t all) {
  if (on_paper < all)
    html.element(
        "p", {{"class", "only-on-paper quiet"}},
        fmt::format("Showing {} of {}. The HTML report lists all of them.", on_paper, counted(all, "scenario")));
}

std::string title_of(const scenarios::SuiteResult& suite) {
  return suite.scenarios.size() == 1 ? suite.scenarios.front().name
                                     : fmt::format("{} scenarios", suite.scenarios.size());
}

std::string run_name(const scenarios::RunResult& run) { return fmt::format("{}, seed {}", run.scenario, run.seed); }

std::string clock_text(Time time) {
  return time == Time::never() ? "–" : to_string(time, 3);  // as timelines have it
}

std::string size_text(uint64_t bytes) { return resource_text(static_cast<double>(bytes), "bytes"); }

std::string html_page(const Contents& page) {
  if (page.verification != nullptr)
    return document(
        page.title.empty() ? "verify " + title_of(page.suite) : page.title, "{}",
        [&](Html& html) { write_verification(html, page); },
        "All times are UTC. This page includes dygraphs (MIT licence).");
  return suite_page(page);
}

std::string suite_page(const Contents& page) {
  const Depth depth = depth_of(page);
  const auto sections = [&](Html& html) {
    write_verdict(html, page);
    write_real_searches(html, page.suite);
    write_comparison(html, page);
    write_basis(html, page);
    write_predictions(html, page.suite);
    write_failure_kinds(html, page);
    write_consumer_view(html, page);
    write_takeovers(html, page);
    write_year(html, page);
    write_failures(html, page);
    write_scenarios(html, page);
    write_scale(html, page.suite);
    write_accounting(html, page);
    write_checks(html, page);
    write_depths(html, depth);
    write_recovery(html, page);
    write_coverage(html, page);
    write_history(html, page);
    write_appendix(html, page);
  };
  return document(page.title.empty() ? title_of(page.suite) : page.title, depth.data, sections,
                  has_real_runs(page.suite) ? "Charts drawn with dygraphs (MIT licence)." : kSimulatedFooter);
}

std::string html_page(const tuning::Tuning& tuning, const std::string& build) {
  return document(fmt::format("tuning {}", tuning.scenario), "{}", [&](Html& html) {
    write_answer(html, tuning, build);
    write_tuning_curve(html, tuning);
    write_candidates(html, tuning);
    write_tuning_costs(html, tuning);
  });
}

std::string html_page(const tuning::Sizing& sizing, const std::string& build) {
  return document("sizing " + sizing.scenario, "{}", [&](Html& html) { write_sizing(html, sizing, build); });
}

std::string html_page(const VariantTable& table, const std::string& build) {
  return document("compare " + table.scenario, "{}", [&](Html& html) { write_variants(html, table, build); });
}

}  // namespace wavetank::reports
