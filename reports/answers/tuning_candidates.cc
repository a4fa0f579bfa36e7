// A table of candidates is a choice of rows and of columns, so that a figure has one value in each of them.
#include "reports/answers/tuning_candidates.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <functional>
#include <span>

#include "base/ranges.h"
#include "harness/result.h"
#include "reports/results/tuning/figure_text.h"
#include "reports/results/tuning/final_figures.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using CandidateFate = tuning::Candidate::Fate;

constexpr size_t kNearestCandidates = 6;
/// The characters of a terminal's line that remain for parameters and figures, beside the failures and the verdict.
constexpr size_t kRoomForFigures = 61;

/// Shown beside the limits and the objective as far as they fit. The second list is for a tuning that weighs costs.
constexpr const char* kContextMetrics[] = {"output_gap", "recovery_time.max"};
constexpr const char* kCostContextMetrics[] = {"recovery_time.max", "latency.p99", "upload_per_day"};

struct CandidateColumn {
  doc::Table::Column header;
  std::function<std::string(const tuning::Candidate&)> cell;
  std::string limit = {};  ///< the column's cell in the row of the limits
};

bool is_recommended(const tuning::Tuning& tuning, const tuning::Candidate& candidate) {
  return tuning.recommendation.given && &candidate == &tuning.candidates[tuning.recommendation.candidate];
}

/// Whether the candidate may be as good as the recommended one or better, but has too few runs to decide a limit.
bool has_undecided_limit(const tuning::Candidate& candidate) {
  return candidate.fate == CandidateFate::kMeasured && candidate.behind.low <= 0 &&
         ranges::count(candidate.limits, tuning::LimitCheck::Kind::kUndecided, &tuning::LimitCheck::kind) != 0;
}

/// Whether the search passed over the candidate, so that no table lists it.
bool was_passed_over(const tuning::Tuning& tuning, size_t place) {
  const tuning::Candidate& candidate = tuning.candidates[place];
  const bool searched = tuning.longest || tuning.cost_basis.kind != tuning::CostBasis::Kind::kNotStated;
  if (!searched || candidate.runs > 0 || candidate.current) return false;
  // Of several intervals that are rejected for the same reason without a run, the longest stands for all.
  const bool is_repeated =
      place + 1 < tuning.candidates.size() && tuning.candidates[place + 1].trouble == candidate.trouble;
  return candidate.fate == CandidateFate::kUnmeasured || (candidate.fate == CandidateFate::kBroken && is_repeated);
}

/// Whether the recommended candidate was measured again after the search.
bool was_measured_again(const tuning::Tuning& tuning) {
  const tuning::Candidate& fresh = tuning.recommendation.fresh;
  return tuning.recommendation.given && fresh.objective.measured() && fresh.trouble.empty();
}

std::vector<size_t> listed_candidates(const tuning::Tuning& tuning) {
  std::vector<size_t> places;
  for (size_t place = 0; place < tuning.candidates.size(); ++place)
    if (!was_passed_over(tuning, place)) places.push_back(place);
  return places;
}

/// The candidates that were simulated or rejected, the most relevant first.
std::vector<size_t> candidates_by_relevance(const tuning::Tuning& tuning) {
  std::vector<size_t> places = listed_candidates(tuning);
  std::erase_if(places, [&](size_t place) { return tuning.candidates[place].fate == CandidateFate::kUnmeasured; });
  const bool has_centre = tuning.recommendation.given || tuning.decision.needs_limit;
  const size_t centre = has_centre ? tuning.recommendation.candidate : tuning.candidates.size();
  ranges::stable_sort(places, {}, [&](size_t place) {
    const tuning::Candidate& candidate = tuning.candidates[place];
    const double objective = candidate.objective.measured() ? candidate.objective.value : HUGE_VAL;
    const auto distance = static_cast<double>(std::max(place, centre) - std::min(place, centre));
    const bool is_end = tuning.range && (place == tuning.range->shortest || place == tuning.range->longest);
    return std::tuple(place != centre, !candidate.current, !is_end, candidate.runs == 0,
                      has_centre && tuning.parameters.size() == 1 ? distance : objective);
  });
  return places;
}

struct CandidateVerdict {
  std::string mark;
  std::string words;
};

CandidateVerdict candidate_verdict(const tuning::Tuning& tuning, const tuning::Candidate& candidate) {
  if (is_recommended(tuning, candidate))
    return {"→", tuning.decision.kind == tuning::Decision::Kind::kDecided ? "recommended" : "best so far"};
  if (is_too_close(candidate)) return {"?", "too close to the limit"};
  if (candidate.fate == CandidateFate::kUnfit) return {"✗", "misses the limit"};
  if (candidate.fate == CandidateFate::kBroken) return {"✗", "rejected"};
  if (candidate.fate == CandidateFate::kUnmeasured) return {"", "not measured"};
  if (candidate.indistinguishable) return {"≈", "about as good"};
  return {};
}

/// The verdict, and whether the candidate is the current setting. `with_search` adds why it has few runs.
std::string candidate_remark(const tuning::Tuning& tuning, const tuning::Candidate& candidate, bool with_search) {
  std::vector<std::string> parts{candidate.current ? "current" : "", candidate_verdict(tuning, candidate).words};
  if (with_search && candidate.fate == CandidateFate::kDropped) parts.emplace_back("eliminated early");
  if (with_search && has_undecided_limit(candidate)) parts.emplace_back("limit undecided");
  std::erase(parts, "");
  return joined(parts, "; ");
}

/// "interval" of "engine.checkpoint.interval"; "checkpoint.interval" if another parameter ends alike.
std::string short_parameter_name(const tuning::Tuning& tuning, const std::string& key) {
  const size_t dot = key.rfind('.');
  if (dot == std::string::npos || dot == 0) return key;
  const auto ends_alike = [&](const tuning::Parameter& other) { return other.key.ends_with(key.substr(dot)); };
  return key.substr((ranges::count_if(tuning.parameters, ends_alike) > 1 ? key.rfind('.', dot - 1) : dot) + 1);
}

std::string metric_cell(const tuning::Candidate& candidate, const std::string& name) {
  const tuning::Metric* const metric = find_metric(candidate, name);
  return metric == nullptr ? "–" : figure_text(metric->unit, metric->estimate.value);
}

/// Collects the columns of a table of candidates, each name once.
class CandidateColumns {
 public:
  CandidateColumns(const tuning::Tuning& tuning, std::vector<size_t> places)
      : tuning_(tuning), places_(std::move(places)) {
    add({{.name = "", .shown = doc::kTerminal},
         [&tuning](const tuning::Candidate& one) { return candidate_verdict(tuning, one).mark; }});
    for (size_t index = 0; index < tuning.parameters.size(); ++index)
      columns_.push_back(
          {{short_parameter_name(tuning, tuning.parameters[index].key)},
           [index](const tuning::Candidate& one) { return index < one.values.size() ? one.values[index] : "–"; }});
  }

  bool has_room_for(const std::string& metric) const {
    constexpr size_t kFigureLength = std::string_view("1 min 12 s").size();
    size_t used = std::max(tuning::figure_name(metric).size(), kFigureLength);
    for (const CandidateColumn& column : columns_)
      used += std::max(column.header.name.size(), column.header.is_number ? kFigureLength : 0) + 2;
    return used <= kRoomForFigures;
  }

  void add(CandidateColumn column) {
    const auto has_name = [&](const CandidateColumn& other) { return other.header.name == column.header.name; };
    if (ranges::none_of(columns_, has_name)) columns_.push_back(std::move(column));
  }

  /// Only the short answer leaves out why a candidate has few runs.
  void add_remarks(doc::Shown shown) {
    const auto cell = [&tuning = tuning_, shown](const tuning::Candidate& one) {
      return candidate_remark(tuning, one, shown != doc::kBrief);
    };
    columns_.push_back({{.name = "verdict", .shown = shown}, cell});
  }

  void add_limits() {
    for (size_t index = 0; index < tuning_.limits.size(); ++index) add_limit(index);
  }

  /// A formula that is longer than `longest_name` is called "objective".
  void add_objective(size_t longest_name, bool with_interval) {
    const std::string name = tuning::figure_name(tuning_.objective);
    const auto cell = [unit = tuning_.objective_unit, with_interval](const tuning::Candidate& one) {
      const tuning::Estimate& objective = one.objective;
      std::string value = figure_text(unit, objective.value);
      if (!with_interval || objective.samples < 2) return value;
      return objective.bounded ? value + " ± " + figure_text(unit, objective.high - objective.value)
                               : figure_text(unit, objective);
    };
    add({{name.size() > longest_name ? "objective" : name, true}, cell});
  }

  /// Adds nothing if no candidate has the metric. Without a `name`, the column is named after the metric.
  void add_metric(const std::string& metric, const std::string& name = "") {
    const auto has_metric = [&](size_t place) { return find_metric(tuning_.candidates[place], metric) != nullptr; };
    if (ranges::none_of(places_, has_metric)) return;
    add({{name.empty() ? tuning::figure_name(metric) : name, true},
         [metric](const tuning::Candidate& one) { return metric_cell(one, metric); }});
  }

  void add_count(const std::string& name, uint64_t tuning::Candidate::*count) {
    add({{name, true}, [count](const tuning::Candidate& one) {
           return (one.estimated ? "~" : "") + format(doc::count(one.*count));
         }});
  }

  doc::Table table() const {
    doc::Table table{.caption = "Candidates and their metrics", .columns = {}, .style = "candidates"};
    for (const CandidateColumn& column : columns_) table.columns.push_back(column.header);
    for (const size_t place : places_) {
      const tuning::Candidate& candidate = tuning_.candidates[place];
      std::vector<doc::Text>& cells = table.rows.emplace_back().cells;
      for (const CandidateColumn& column : columns_)
        cells.push_back(is_recommended(tuning_, candidate) ? doc::strong(column.cell(candidate))
                                                           : doc::Text(column.cell(candidate)));
    }
    if (ranges::all_of(columns_, &std::string::empty, &CandidateColumn::limit)) return table;
    std::vector<doc::Text>& limits = table.rows.emplace_back().cells;
    for (const CandidateColumn& column : columns_)
      limits.push_back(doc::toned(doc::Tone::kQuiet, limits.size() == 1 ? "limit" : column.limit));
    return table;
  }

 private:
  static const tuning::LimitCheck* measured_check(const tuning::Candidate& candidate, size_t limit) {
    return limit < candidate.limits.size() && candidate.limits[limit].value ? &candidate.limits[limit] : nullptr;
  }

  void add_limit(size_t limit) {
    const tuning::LimitCheck* any = nullptr;
    bool missed = false;
    for (const size_t place : places_)
      if (const tuning::LimitCheck* check = measured_check(tuning_.candidates[place], limit)) {
        any = check;
        missed |= check->kind == tuning::LimitCheck::Kind::kBroken;
      }
    // `tune` adds this limit itself, so it gets a column only if it decides something.
    if (any == nullptr || (any->figure == "pause_failovers_per_year" && !missed)) return;
    const auto cell = [limit, is_one_of_several = tuning_.limits.size() > 1](const tuning::Candidate& one) {
      const tuning::LimitCheck* const check = measured_check(one, limit);
      if (check == nullptr) return std::string("–");
      const bool marked = is_one_of_several && check->kind == tuning::LimitCheck::Kind::kBroken;
      return figure_text(check->unit, check->value.value_or(NAN)) + (marked ? " ✗" : "");
    };
    // Two limits on one figure get a column each.
    columns_.push_back(
        {{tuning::figure_name(any->figure), true}, cell, any->bound ? figure_text(any->unit, *any->bound) : ""});
  }

  const tuning::Tuning& tuning_;
  std::vector<size_t> places_;
  std::vector<CandidateColumn> columns_;
};

/// Explains the mark of the estimates among `places`; empty if there are none.
doc::Text estimates_legend(const tuning::Tuning& tuning, const std::vector<size_t>& places) {
  if (ranges::none_of(places, [&](size_t place) { return tuning.candidates[place].estimated; })) return {};
  const uint64_t failures = tuning.recommendation.fresh.folded_failures;
  if (!tuning.recommendation.given || failures < 2) return kEstimatesLegend;
  return doc::text("{} For the recommendation, the whole job repeated the worst of {}.", kEstimatesLegend,
                   doc::count(failures, "such failure"));
}

/// "2s: no checkpoint completes".
doc::Text candidate_trouble(const tuning::Candidate& candidate) {
  return doc::text("{}{}: {}{}", joined(candidate.values, " "), candidate.current ? " (current)" : "",
                   candidate.trouble, candidate.estimated ? " (in the folded job)" : "");
}

/// What no cell has room for: why a candidate has no figures, and by how much it misses a limit.
doc::List candidate_obstacles(const tuning::Tuning& tuning) {
  doc::List list;
  for (const size_t place : listed_candidates(tuning)) {
    const tuning::Candidate& candidate = tuning.candidates[place];
    if (!candidate.trouble.empty()) list.items.push_back(candidate_trouble(candidate));
    for (const tuning::LimitCheck& limit : candidate.limits)
      if (candidate.trouble.empty() && (limit.kind == tuning::LimitCheck::Kind::kBroken || limit.too_close))
        list.items.push_back(doc::text("{}: {}: {}", joined(candidate.values, " "), limit.text, limit.reason));
  }
  return list;
}

/// A row for each metric, and a column for each candidate that was measured.
doc::Table all_metrics_table(const tuning::Tuning& tuning) {
  doc::Table table{"All metrics of the candidates", {{"metric"}, {"meaning"}}};
  std::vector<const tuning::Candidate*> measured;
  std::vector<const tuning::Metric*> kinds;
  for (const tuning::Candidate& candidate : tuning.candidates) {
    if (!candidate.objective.measured()) continue;
    measured.push_back(&candidate);
    table.columns.push_back({joined(candidate.values, " "), true});
    for (const tuning::Metric& metric : candidate.metrics)
      if (metric.estimate.measured() && ranges::count(kinds, metric.name, &tuning::Metric::name) == 0)
        kinds.push_back(&metric);
  }
  for (const tuning::Metric* kind : kinds) {
    std::vector<doc::Text>& cells = table.rows.emplace_back().cells = {doc::key(kind->name), kind->sentence};
    for (const tuning::Candidate* candidate : measured) {
      const tuning::Metric* const metric = find_metric(*candidate, kind->name);
      if (metric == nullptr)
        cells.emplace_back("–");
      else if (is_maximum(*metric))
        cells.push_back(doc::text("max of {}", doc::count(metric->estimate.samples)));
      else
        cells.emplace_back(figure_text(metric->unit, metric->estimate));
    }
  }
  return table;
}

}  // namespace

bool is_maximum(const tuning::Metric& metric) {
  constexpr std::string_view kQuantile = "recovery_time.p";
  uint32_t percent = 0;
  if (metric.name.starts_with(kQuantile))
    std::from_chars(metric.name.data() + kQuantile.size(), metric.name.data() + metric.name.size(), percent);
  return percent != 0 && harness::is_maximum(percent, metric.estimate.samples);
}

size_t further_candidates(const tuning::Tuning& tuning) {
  return std::max(candidates_by_relevance(tuning).size(), kNearestCandidates) - kNearestCandidates;
}

doc::Blocks nearest_candidates(const tuning::Tuning& tuning) {
  std::vector<size_t> places = candidates_by_relevance(tuning);
  places.resize(std::min(places.size(), kNearestCandidates));
  ranges::stable_sort(places);
  doc::Blocks rejected;
  for (const size_t place : places)
    if (tuning.candidates[place].fate == CandidateFate::kBroken)
      rejected.emplace_back(doc::Finding{doc::Tone::kBad, candidate_trouble(tuning.candidates[place])}, doc::kBrief);
  std::erase_if(places, [&](size_t place) { return tuning.candidates[place].fate == CandidateFate::kBroken; });

  CandidateColumns columns(tuning, places);
  columns.add_limits();
  if (!tuning.longest) columns.add_objective(28, false);
  const bool weighs_cost = tuning.objective == "total_cost" && !tuning.longest && tuning.parameters.size() == 1;
  for (const char* metric : weighs_cost ? std::span<const char* const>(kCostContextMetrics) : kContextMetrics)
    if (columns.has_room_for(metric)) columns.add_metric(metric);
  columns.add_count("failures", &tuning::Candidate::failures);
  columns.add_remarks(doc::kBrief);
  doc::Blocks blocks{{columns.table(), doc::kBrief}};
  doc::append(blocks, rejected);
  blocks.push_back(doc::note(estimates_legend(tuning, places), doc::kBrief));
  return blocks;
}

doc::Section all_candidates(const tuning::Tuning& tuning) {
  CandidateColumns columns(tuning, listed_candidates(tuning));
  columns.add_remarks(doc::kPage);
  columns.add_limits();
  columns.add_objective(20, true);
  const auto detects_failures = [](const tuning::Parameter& parameter) {
    return parameter.key.starts_with("engine.heartbeat.") || parameter.key.starts_with("failures.pauses.");
  };
  if (ranges::any_of(tuning.parameters, detects_failures))
    columns.add_metric("pause_failovers_per_year", "GC failovers");
  for (const char* metric :
       {"overhead", "downtime", "rework", "recovery_time.p50", "recovery_time.max", "latency.p99", "output_gap"})
    columns.add_metric(metric);
  columns.add_metric("checkpoint_duration.p50", "checkpoint");
  columns.add_count("simulations", &tuning::Candidate::runs);
  columns.add_remarks(doc::kVerbose);

  std::string method = "All candidates were simulated with the same failures and input.";
  if (was_measured_again(tuning))
    method +=
        " The best of several noisy results tends to look too good, so the recommended one shows a second measurement "
        "with new seeds. Maxima cover both.";
  return {.id = "candidates",
          .title = "Candidates",
          .blocks = {columns.table(),
                     doc::note(estimates_legend(tuning, listed_candidates(tuning))),
                     doc::note(method + " Confidence intervals are at 95 %."),
                     {candidate_obstacles(tuning), doc::kPage},
                     {doc::Section{"metrics", "All metrics", {all_metrics_table(tuning)}, true}, doc::kPage}},
          .closed = true};
}

doc::Table confirmation_table(const tuning::Tuning& tuning) {
  static constexpr std::pair<const char*, const char*> kRows[] = {{"output gap", "output_gap"},
                                                                  {"recovery mean", "recovery_time.mean"},
                                                                  {"recovery max", "recovery_time.max"},
                                                                  {"restore mean", "recovery.restore"},
                                                                  {"fault-free latency p99", "latency.p99"},
                                                                  {"checkpoint overhead", "overhead"},
                                                                  {"uploads per day", "upload_per_day"},
                                                                  {"capacity lost", "capacity_lost"},
                                                                  {"total cost", "total_cost"}};
  doc::Table table{"The current and the recommended setting", {{"figure"}, {"current", true}, {"recommended", true}}};
  if (!was_measured_again(tuning) || !tuning.current) return table;
  const tuning::Candidate& fresh = tuning.recommendation.fresh;
  for (const auto& [label, metric] : kRows)
    if (find_metric(fresh, metric) != nullptr)
      table.rows.push_back({{label, metric_cell(*tuning.current, metric), metric_cell(fresh, metric)}});
  const auto runs = [](const tuning::Candidate& one) {
    return doc::text("{}{} / {}", one.estimated ? "~" : "", doc::count(one.failures),
                     doc::count(one.runs - one.failures));
  };
  table.rows.push_back({{"runs with / without a failure", runs(*tuning.current), runs(fresh)}});
  if (!fresh.current) return table;
  table.columns.pop_back();
  for (doc::Table::Row& row : table.rows) row.cells.pop_back();
  return table;
}

}  // namespace wavetank::reports
