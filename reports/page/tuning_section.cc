// A tuning: the answer, and the lines to paste.
#include "reports/answer.h"
#include "reports/ink.h"
#include "reports/page/sections.h"
#include "reports/tune_text.h"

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

void write_head(Html& html, const std::vector<std::string>& names, size_t texts) {
  html.in("thead", {}, [&] {
    html.in("tr", {}, [&] {
      for (size_t i = 0; i < names.size(); ++i)
        html.element("th", explained(names[i], {{"scope", "col"}, {"class", i < texts ? "" : "number"}}), names[i]);
    });
  });
}

/// Everything that was measured of the recommended candidate: after the search, if it was, and in the search.
void write_metrics(Html& html, const Tuning& tuning) {
  const Candidate& searched = tuning.candidates[tuning.recommendation.candidate];
  if (!searched.objective.measured()) return;
  const bool again = was_measured_again(tuning);
  html.in("details", {{"class", "alternative"}}, [&] {
    html.element("summary", "All metrics of the recommended candidate");
    html.in("div", {{"class", "scroll"}, {"tabindex", "0"}, {"role", "region"}, {"aria-label", "All metrics"}}, [&] {
      html.in("table", {}, [&] {
        html.element("caption",
                     again ? "Results of the confirmation with new seeds, and of the search" : "Results of the search");
        std::vector<std::string> names{"Metric", "Meaning"};
        if (again) names.emplace_back("Confirmation");
        names.emplace_back("Search");
        write_head(html, names, 2);
        html.in("tbody", {}, [&] {
          std::vector<Metric> measured = searched.metrics;
          std::erase_if(measured, [](const Metric& metric) { return !metric.estimate.measured(); });
          for (const Metric& metric : measured)
            html.in("tr", {}, [&] {
              const Metric* const fresh = find_metric(tuning.recommendation.fresh, metric.name);
              html.element("th", {{"scope", "row"}}, metric.name);
              html.element("td", metric.sentence);
              if (again) html.element("td", {{"class", "number"}}, fresh ? with_interval(*fresh) : "–");
              html.element("td", {{"class", "number"}}, with_interval(metric));
            });
        });
      });
    });
  });
}

void write_confirmation(Html& html, const Tuning& tuning) {
  const std::vector<std::vector<std::string>> rows = confirmation_table(tuning);
  if (rows.empty()) return;
  html.in("table", {}, [&] {
    html.element("caption", "Confirmed by plain runs");
    write_head(html, rows.front(), 1);
    html.in("tbody", {}, [&] {
      for (size_t row = 1; row < rows.size(); ++row)
        html.in("tr", {}, [&] {
          html.element("th", {{"scope", "row"}}, rows[row].front());
          for (size_t i = 1; i < rows[row].size(); ++i) html.element("td", {{"class", "number"}}, rows[row][i]);
        });
    });
  });
}

void write_lines(Html& html, std::string_view title, const std::vector<std::string>& lines) {
  if (lines.empty()) return;
  std::string text;
  for (const std::string& line : lines) text += (text.empty() ? "" : "\n") + line;
  html.element("h2", {{"class", "minor"}}, title);
  html.in("div", {{"class", "lines"}}, [&] { write_copyable(html, text); });
}

}  // namespace

void write_answer(Html& html, const Tuning& tuning, const std::string& build) {
  const bool given = tuning.recommendation.given;
  html.in("section", {{"class", "verdict"}, {"id", "verdict"}, {"aria-labelledby", "verdict-title"}}, [&] {
    const bool decided = given && std::ranges::all_of(tuning.recommendation.fresh.limits, [](const LimitCheck& limit) {
                           return limit.kind == LimitCheck::Kind::kMet;
                         });
    html.in("h1",
            {{"id", "verdict-title"},
             {"class", decided ? "long good"
                       : given ? "long doubt"
                               : "doubt"}},
            [&] {
              html.element("span", {{"class", "mark"}, {"aria-hidden", "true"}}, decided ? "★" : "?");
              html.text(given ? setting_text(tuning, tuning.recommendation.fresh) : "No recommendation");
            });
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
      const auto fact = [&](std::string_view name, const std::string& value) {
        if (value.empty()) return;
        html.in("div", {}, [&] {
          html.element("dt", name);
          html.element("dd", value);
        });
      };
      std::string limits;
      for (const std::string& limit : tuning.limits) limits += (limits.empty() ? "" : ", ") + limit;
      fact("Run on", tuning.date);
      fact("Build", build);
      fact("Scenario", tuning.scenario);
      fact("Objective", tuning.longest ? "the longest value within the limits" : tuning.objective);
      fact("Subject to", limits);
      fact("Failures", tuning.failure_model);
      fact("GC pauses", tuning.pause_model);
      fact("Simulations", grouped(tuning.runs));
      fact("Seed", std::to_string(tuning.seed));
      if (tuning.wall_time > Duration{})
        fact("Wall time", for_people(tuning.wall_time) + (tuning.interrupted    ? ", interrupted"
                                                          : tuning.budget_spent ? ", budget used up"
                                                                                : ""));
    });
    if (!tuning.notes.empty())
      html.in("ul", {{"class", "reasons"}}, [&] {
        for (const std::string& note : tuning.notes) html.element("li", note);
      });
    for (const auto& [title, lines] : configuration_lines(tuning)) write_lines(html, title, lines);
  });
}

namespace {

void write_candidate(Html& html, const Tuning& tuning, size_t place) {
  const Candidate& candidate = tuning.candidates[place];
  html.in("tr", {}, [&] {
    for (size_t p = 0; p < tuning.parameters.size(); ++p)
      html.element("th", {{"scope", "row"}}, p < candidate.values.size() ? candidate.values[p] : "–");
    html.in("td", {}, [&] {
      html.text(fate_text(tuning, place) + (candidate.current ? " (current)" : ""));
      for (const LimitCheck& limit : candidate.limits)
        if (limit.kind != LimitCheck::Kind::kMet)
          html.element("span", {{"class", "summary"}}, limit.text + ": " + limit.reason);
    });
    for (const std::string& cell : candidate_cells(tuning, candidate)) html.element("td", {{"class", "number"}}, cell);
  });
}

}  // namespace

void write_candidates(Html& html, const Tuning& tuning) {
  if (tuning.candidates.empty()) return;
  html.in("section", {{"id", "candidates"}, {"aria-labelledby", "candidates-title"}}, [&] {
    write_heading(
        html, "candidates", "Candidates",
        was_measured_again(tuning)
            ? "All candidates were simulated with the same failures and input. The recommendation above quotes a "
              "second measurement with new seeds, because the best of several noisy results tends to look too good. "
              "Maxima cover both."
            : "All candidates were simulated with the same failures and input.");
    html.in("div", {{"class", "scroll"}, {"tabindex", "0"}, {"role", "region"}, {"aria-label", "Table of candidates"}},
            [&] {
              html.in("table", {{"class", "candidates"}}, [&] {
                html.element("caption", {{"class", "hidden"}}, "Candidates and their metrics");
                std::vector<std::string> names;
                for (const auto& parameter : tuning.parameters) names.push_back(short_name(tuning, parameter));
                names.emplace_back("verdict");
                const std::vector<std::string> columns = candidate_columns(tuning);
                names.insert(names.end(), columns.begin(), columns.end());
                write_head(html, names, tuning.parameters.size() + 1);
                html.in("tbody", {}, [&] {
                  for (size_t i = 0; i < tuning.candidates.size(); ++i)
                    if (!tuning.longest || tuning.candidates[i].fate != Candidate::Fate::kUnmeasured)
                      write_candidate(html, tuning, i);
                });
              });
            });
    if (tuning.recommendation.given) write_metrics(html, tuning);
    for (const auto& [title, lines] : repeat_commands(tuning)) write_lines(html, title, lines);
  });
}

}  // namespace wavetank::reports
