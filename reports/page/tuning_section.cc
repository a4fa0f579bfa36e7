// A tuning: the answer, and the lines to paste.
#include "reports/ink.h"
#include "reports/page/sections.h"
#include "reports/tune_text.h"
#include "reports/words.h"

namespace wavetank::reports {
namespace {

using tuning::Candidate;
using tuning::find_metric;
using tuning::LimitCheck;
using tuning::Metric;
using tuning::Tuning;

std::string setting_text(const Tuning& tuning, const Candidate& candidate) {
  std::string text;
  for (size_t i = 0; i < candidate.values.size() && i < tuning.parameters.size(); ++i)
    text += fmt::format("{}{} {}", i == 0 ? "" : ", ", tuning.parameters[i].key, candidate.values[i]);
  return text;
}

std::string fate_text(const Tuning& tuning, size_t place) {
  const Candidate& candidate = tuning.candidates[place];
  const std::string_view mark = candidate_mark(tuning, place);
  if (mark == "→") return "★ recommended";
  if (mark == "≈") return "≈ about as good";
  if (mark == "?") return "? limit undecided";
  switch (candidate.fate) {
    case Candidate::Fate::kMeasured:
      return "measured";
    case Candidate::Fate::kDropped:
      return "worse; eliminated early";
    case Candidate::Fate::kUnfit:
      return "✗ " + (candidate.trouble.empty() ? "violates a limit" : candidate.trouble);
    case Candidate::Fate::kBroken:
      return "✗ " + (candidate.trouble.empty() ? "cannot be measured" : candidate.trouble);
    case Candidate::Fate::kUnmeasured:
      return candidate.trouble;
  }
  return "";
}

/// Everything that was measured of the recommended candidate: after the search, if it was, and in the search.
void write_metrics(Html& html, const Tuning& tuning) {
  const Candidate& searched = tuning.candidates[tuning.recommendation.candidate];
  if (!searched.objective.measured()) return;
  const bool again = was_measured_again(tuning);
  const Disclosure details(html, "All metrics of the recommended candidate");
  const char* const caption =
      again ? "Results of the confirmation with new seeds, and of the search" : "Results of the search";
  const PageTable table(html, {.label = "All metrics", .caption = caption, .show_caption = true},
                        {text_columns({"Metric", "Meaning"}),
                         again ? number_columns({"Confirmation", "Search"}) : number_columns({"Search"})});
  for (const Metric& metric : searched.metrics) {
    if (!metric.estimate.measured()) continue;
    const Metric* const fresh = find_metric(tuning.recommendation.fresh, metric.name);
    const Element tr(html, "tr");
    html.element("th", {{"scope", "row"}}, metric.name);
    html.element("td", metric.sentence);
    if (again) write_number(html, fresh ? with_interval(*fresh) : "–");
    write_number(html, with_interval(metric));
  }
}

void write_confirmation(Html& html, const Tuning& tuning) {
  const std::vector<std::vector<std::string>> rows = confirmation_table(tuning);
  if (rows.empty()) return;
  const std::vector<std::string>& names = rows.front();
  const PageTable table(html, {.caption = "Confirmed by plain runs", .show_caption = true},
                        {text_columns({names.front()}), number_columns({names.begin() + 1, names.end()})});
  for (size_t row = 1; row < rows.size(); ++row) write_number_row(html, rows[row]);
}

void write_lines(Html& html, std::string_view title, const std::vector<std::string>& lines) {
  html.element("h2", {{"class", "minor"}}, title);
  write_copyable_lines(html, lines);
}

void write_candidate(Html& html, const Tuning& tuning, size_t place) {
  const Candidate& candidate = tuning.candidates[place];
  const Element tr(html, "tr");
  for (size_t p = 0; p < tuning.parameters.size(); ++p)
    html.element("th", {{"scope", "row"}}, p < candidate.values.size() ? candidate.values[p] : "–");
  html.in("td", {}, [&] {
    html.text(fate_text(tuning, place) + (candidate.current ? " (current)" : ""));
    for (const LimitCheck& limit : candidate.limits)
      if (limit.kind != LimitCheck::Kind::kMet)
        html.element("span", {{"class", "summary"}}, limit.text + ": " + limit.reason);
  });
  for (const std::string& cell : candidate_cells(tuning, candidate)) write_number(html, cell);
}

}  // namespace

void write_answer(Html& html, const Tuning& tuning, const std::string& build) {
  const bool given = tuning.recommendation.given;
  const VerdictSection section(html);
  const bool decided = given && std::ranges::all_of(tuning.recommendation.fresh.limits, [](const LimitCheck& limit) {
                         return limit.kind == LimitCheck::Kind::kMet;
                       });
  const char* const style = decided ? "long good" : given ? "long doubt" : "doubt";
  write_verdict_title(html, style, decided ? "★" : "?",
                      given ? setting_text(tuning, tuning.recommendation.fresh) : "No recommendation");
  write_opening(html, {tuning.answer});
  write_confirmation(html, tuning);
  const std::vector<std::string>& words = tuning.recommendation.words;
  for (size_t i = 0; i < words.size(); ++i)
    html.element("p", {{"class", i == 0 && tuning.answer.empty() ? "sentence" : "remark"}}, words[i]);
  if (given) {
    for (const LimitCheck& limit : tuning.recommendation.fresh.limits) {
      const auto [word, tone] = limit_word(limit);
      html.element("p", {{"class", fmt::format("remark {}", tone)}},
                   fmt::format("{}: {} ({})", word, limit.text, limit.reason));
    }
    if (const std::string again = measured_again(tuning); !again.empty())
      html.element("p", {{"class", "remark quiet"}}, again);
    if (const std::string apart = separation(tuning); !apart.empty())
      html.element("p", {{"class", "remark quiet"}}, apart);
  }
  html.in("dl", {{"class", "facts"}}, [&] {
    write_fact(html, "Run on", tuning.date);
    write_fact(html, "Build", build);
    write_fact(html, "Scenario", tuning.scenario);
    write_fact(html, "Objective", tuning.longest ? "the longest value within the limits" : tuning.objective);
    write_fact(html, "Subject to", joined(tuning.limits));
    write_fact(html, "Failures", tuning.failure_model);
    write_fact(html, "GC pauses", tuning.pause_model);
    write_fact(html, "Simulations", grouped(tuning.runs));
    write_fact(html, "Seed", std::to_string(tuning.seed));
    if (tuning.wall_time > Duration{})
      write_fact(html, "Wall time",
                 for_people(tuning.wall_time) + (tuning.interrupted    ? ", interrupted"
                                                 : tuning.budget_spent ? ", budget used up"
                                                                       : ""));
  });
  write_reason_list(html, tuning.notes);
  for (const auto& [title, lines] : configuration_lines(tuning)) write_lines(html, title, lines);
}

void write_candidates(Html& html, const Tuning& tuning) {
  if (tuning.candidates.empty()) return;
  const PageSection section(
      html, "candidates", "Candidates",
      was_measured_again(tuning)
          ? "All candidates were simulated with the same failures and input. The recommendation above quotes a "
            "second measurement with new seeds, because the best of several noisy results tends to look too good. "
            "Maxima cover both."
          : "All candidates were simulated with the same failures and input.");
  Columns parameters{.names = {}, .from_glossary = true};
  for (const auto& parameter : tuning.parameters) parameters.names.push_back(short_name(tuning, parameter));
  PageTable table(html,
                  {.label = "Table of candidates", .caption = "Candidates and their metrics", .style = "candidates"},
                  {parameters, text_columns({"verdict"}), term_columns(candidate_columns(tuning))});
  for (size_t i = 0; i < tuning.candidates.size(); ++i)
    if (!tuning.longest || tuning.candidates[i].fate != Candidate::Fate::kUnmeasured) write_candidate(html, tuning, i);
  table.close();
  if (tuning.recommendation.given) write_metrics(html, tuning);
  for (const auto& [title, lines] : repeat_commands(tuning)) write_lines(html, title, lines);
}

}  // namespace wavetank::reports
