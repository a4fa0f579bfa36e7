// Checks that hold and that nobody asked for are only counted.
#include "reports/answers/check_findings.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <vector>

#include "base/ranges.h"
#include "reports/answers/run_blocks.h"
#include "reports/answers/verdict_blocks.h"
#include "reports/figures/fault_table.h"
#include "reports/figures/worst_run.h"
#include "reports/text/margin_text.h"
#include "reports/text/run_text.h"
#include "reports/text/scale.h"
#include "reports/text/terminal_style.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using doc::Tone;

/// One defect often violates several checks, and the first ones say enough.
constexpr size_t kListedViolations = 3;
constexpr size_t kListedReasons = 3;

const faults::Finding* violation_in(const harness::RunResult& run, std::string_view check) {
  const auto finding = ranges::find(run.findings, check, &faults::Finding::invariant);
  return finding != run.findings.end() && finding->verdict == faults::Verdict::kViolated ? &*finding : nullptr;
}

/// The check that judges a key figure in each run; "" for a quantile, which is judged over all runs.
std::string_view check_of_figure(const KeyFigure& figure) {
  if (figure.key == "recovery_time") return "recovery-time";
  if (figure.key == "output_gap") return "output-gap";
  return figure.key.starts_with("latency") ? "latency" : "";
}

class CheckList {
 public:
  CheckList(const ScenarioFigures& one, const harness::RunResult& shown, Brevity brevity)
      : one_(one), scenario_(*one.scenario), shown_(shown), brevity_(brevity) {}

  doc::Blocks blocks() {
    add_guarantees();
    for (const KeyFigure& figure : one_.figures)
      if (figure.is_time() && figure.limit) add_limit(figure);
    if (brevity_ < Brevity::kNoMargin) add_margin();
    add_violations();
    add_harm();
    if (brevity_ < Brevity::kKeysOnly) add_others();
    add_reasons();
    return blocks_;
  }

 private:
  void add(Tone tone, const std::string& line, doc::Shown shown = doc::kTerminal) {
    blocks_.emplace_back(doc::Finding{tone, doc::prose(line)}, shown);
  }

  void add_problem(Tone tone, const std::string& line) { add(tone, line, doc::kAlways); }

  /// It qualifies the limits, so it stands below the last of them.
  void add_margin() {
    doc::Blocks& place = blocks_.empty() ? blocks_ : std::get<doc::Finding>(blocks_.back().content).details;
    doc::append(place, only_in(doc::kTerminal,
                               sentence_blocks(brevity_ < Brevity::kKeysOnly ? margin_sentences(scenario_)
                                                                             : short_margin_sentences(scenario_))));
  }

  const harness::InvariantTally* tally_of(std::string_view check) const {
    const auto tally = ranges::find(scenario_.invariants, check, &harness::InvariantTally::invariant);
    return tally == scenario_.invariants.end() ? nullptr : &*tally;
  }

  static bool always_held(const harness::InvariantTally& tally) {
    return tally.held > 0 && tally.violated + tally.waived == 0;
  }

  /// " with seeds 2 and 3", or " in 2 of 3 runs"; "" if there is only one run.
  std::string failing_seeds(std::string_view check) const {
    std::vector<uint64_t> seeds;
    for (const harness::RunResult* run : one_.runs)
      if (violation_in(*run, check) != nullptr) seeds.push_back(run->seed);
    if (one_.runs.size() == 1 || seeds.empty()) return {};
    if (brevity_ == Brevity::kNone) return " with " + seeds_text(seeds);
    return fmt::format(" in {} of {} runs", grouped(seeds.size()), grouped(one_.runs.size()));
  }

  /// " (seed 3)" if the answer's command does not repeat `figure`, and failing_seeds() leaves its seed open.
  std::string other_seed(const KeyFigure& figure, const harness::InvariantTally& tally) const {
    const bool is_named = brevity_ == Brevity::kNone && !figure.other_phase && tally.violated == 1;
    if (figure.run == nullptr || figure.run == &shown_ || is_named) return {};
    return fmt::format(" (seed {})", figure.run->seed);
  }

  /// "" unless it is true of every run.
  std::string harmless_in_all_runs() const {
    const std::string clause = harmless_clause(shown_);
    const auto same = [&](const harness::RunResult* run) {
      return harm_clauses(*run).empty() && harmless_clause(*run) == clause;
    };
    return ranges::all_of(one_.all_runs(), same) ? clause : "";
  }

  void add_guarantees() {
    std::vector<std::string> held;
    for (const std::string& name : scenario_.guarantees)
      if (const harness::InvariantTally* const tally = tally_of(name);
          tally != nullptr && always_held(*tally) && listed_.insert(name).second)
        held.push_back(name);
    if (held.empty()) return;
    const std::string clause = harmless_in_all_runs();
    add(Tone::kGood, joined(held) + (clause.empty() ? "" : ": " + clause));
  }

  void add_limit(const KeyFigure& figure) {
    const std::string_view check = check_of_figure(figure);
    const std::string name = figure.key == "recovery_time" ? "recovery" : uncapitalized(figure.name);
    const Duration limit{figure.limit.value_or(0)};
    const bool is_missed = figure.lower_bound || figure.value > figure.limit;
    const bool names_phase = figure.other_phase && (is_missed || brevity_ == Brevity::kNone);
    const std::string line = fmt::format("{} {}(limit {}){}", name, figure.value ? figure.text + " " : "",
                                         for_people(limit), names_phase ? " at another phase" : "");
    if (check.empty()) return add_quantile(figure, line);
    const harness::InvariantTally* const tally = tally_of(check);
    if (tally == nullptr || ranges::count(scenario_.expected_violations, check) != 0) return;
    if (is_missed && is_excused(figure, *tally)) {
      add(Tone::kDoubt, line);
    } else if (is_missed) {
      add(Tone::kBad, line + (figure.other_phase ? "" : failing_seeds(check)) + other_seed(figure, *tally));
      listed_.emplace(check);
    } else if (always_held(*tally)) {
      add(Tone::kGood, figure.value ? line : fmt::format("{}: {}", line, figure.note));
      listed_.emplace(check);
    } else if (tally->violated == 0) {
      add(Tone::kDoubt, line + ": not checked in every run");
    }
  }

  /// Whether a time that misses its limit leaves the verdict open.
  bool is_excused(const KeyFigure& figure, const harness::InvariantTally& tally) const {
    return tally.violated == 0 && (tally.waived > 0 || (figure.other_phase && !scenario_.failed_over_suite));
  }

  static std::string uncapitalized(std::string name) {
    name.front() = static_cast<char>(name.front() - 'A' + 'a');
    return name;
  }

  /// A violated or undecided quantile is among the scenario's reasons.
  void add_quantile(const KeyFigure& figure, const std::string& line) {
    using Kind = harness::LimitVerdict::Kind;
    for (const harness::LimitVerdict& limit : scenario_.limits) {
      if (figure.key != fmt::format("recovery_time_p{}", limit.percent)) continue;
      if (limit.verdict == Kind::kHolds) add(Tone::kGood, line);
    }
  }

  void add_violation(const harness::InvariantTally& tally) {
    const harness::RunResult* run = one_.is_phase_run(shown_) ? one_.runs.front() : &shown_;
    for (const harness::RunResult* other : one_.runs)
      if (violation_in(*run, tally.invariant) == nullptr) run = other;
    const faults::Finding* const finding = violation_in(*run, tally.invariant);
    if (finding == nullptr) return;
    std::string line = tally.invariant + (tally.expected_violated ? " fails as expected" : " fails");
    line += fmt::format("{}: {}", failing_seeds(tally.invariant), finding->summary);
    if (one_.runs.size() > 1 && (brevity_ == Brevity::kNone ? tally.violated > 1 : run != &shown_))
      line += fmt::format(" (seed {})", run->seed);
    const bool counts_records = finding->lost + finding->doubled > 0;
    if (counts_records && record_weight(*run) > 1)
      line += fmt::format("; each simulated record stands for {}", grouped(record_weight(*run)));
    harm_listed_ |= counts_records || (tally.invariant == "accounting" && !tally.required);
    add_problem(tally.expected_violated ? Tone::kWarning : Tone::kBad, line);
  }

  void add_violations() {
    std::vector<const harness::InvariantTally*> violated;
    for (const harness::InvariantTally& tally : scenario_.invariants)
      if (tally.violated > 0 && listed_.insert(tally.invariant).second) violated.push_back(&tally);
    ranges::stable_sort(violated, {}, &harness::InvariantTally::expected_violated);
    std::vector<std::string> others;
    for (size_t i = 0; i < violated.size(); ++i) {
      if (i < kListedViolations)
        add_violation(*violated[i]);
      else
        others.push_back(violated[i]->invariant);
    }
    if (others.empty()) return;
    add_problem(violated[kListedViolations]->expected_violated ? Tone::kWarning : Tone::kBad,
                "also violated: " + in_prose(others, 4));
  }

  /// Losses, drops and duplicates that no check forbids.
  void add_harm() {
    const std::vector<const harness::RunResult*> runs = one_.all_runs();
    const harness::RunResult& run = **std::ranges::max_element(runs, {}, [](const harness::RunResult* each) {
      return std::pair(harm_clauses(*each).size(), duplicates_of(*each));
    });
    const std::vector<std::string> harm = harm_clauses(run);
    if (harm.empty() || harm_listed_) return;
    const std::string label = brevity_ == Brevity::kNone ? run_label(one_, run) : "in the worst run";
    add_problem(Tone::kWarning, in_prose(harm) + (runs.size() > 1 ? fmt::format(" ({})", label) : ""));
  }

  void add_others() {
    const auto held = static_cast<uint64_t>(ranges::count_if(scenario_.invariants, [&](const auto& tally) {
      return always_held(tally) && !listed_.contains(tally.invariant);
    }));
    if (held > 0) add(Tone::kGood, counted(held, listed_.empty() ? "check" : "other check"));
  }

  void add_reasons() {
    const std::vector<harness::Reason>& reasons = scenario_.reasons;
    const Tone tone = scenario_.failed_over_suite ? Tone::kBad : Tone::kDoubt;
    for (size_t i = 0; i < reasons.size(); ++i)
      add(tone, reasons[i].text, i < kListedReasons ? doc::kAlways : doc::kDetail);
    if (reasons.size() > kListedReasons)
      add(tone, counted(reasons.size() - kListedReasons, "further reason") + " (--verbose)", doc::kBrief);
    if (!shown_.trouble.empty())
      blocks_.emplace_back(doc::Finding{
          Tone::kBad, fmt::format("seed {}: {}", shown_.seed, outcome_text(shown_)), {trouble_block(shown_)}});
  }

  const ScenarioFigures& one_;
  const harness::ScenarioResult& scenario_;
  const harness::RunResult& shown_;
  Brevity brevity_;
  std::set<std::string> listed_;
  bool harm_listed_ = false;
  doc::Blocks blocks_;
};

}  // namespace

doc::Blocks check_findings(const ScenarioFigures& one, const harness::RunResult& shown, Brevity brevity) {
  return CheckList(one, shown, brevity).blocks();
}

}  // namespace wavetank::reports
