// Only a simulated gain is printed, with the figures of both runs.
#include "reports/text/remedy_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/escape.h"
#include "base/ranges.h"
#include "base/text.h"
#include "harness/remedies.h"
#include "reports/document/quantity.h"
#include "reports/text/terminal_style.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

using harness::Remedy;
using harness::RemedyFigures;

bool was_tried(const Remedy& remedy) { return remedy.trial && remedy.trial->error.empty(); }

std::string_view shortened_figure(const Remedy& remedy) {
  return remedy.shortens == Remedy::Figure::kOutputGap ? "output gap" : "recovery";
}

std::string recovery_of(const RemedyFigures& figures) {
  return figures.recovery_time ? doc::format(doc::duration(*figures.recovery_time, !figures.recovered)) : "none";
}

/// The checks that `one` violates and `other` does not.
std::string only_violated_by(const RemedyFigures& one, const RemedyFigures& other) {
  std::vector<std::string> names;
  for (const std::string& name : one.violated)
    if (ranges::count(other.violated, name) == 0) names.push_back(fmt::format("`{}`", name));
  return fmt::to_string(fmt::join(names, ", "));
}

std::string trial_text(const Remedy& remedy) {
  const RemedyFigures& before = remedy.trial->before;
  const RemedyFigures& after = remedy.trial->after;
  std::vector<std::string> changes;
  const auto add = [&](std::string_view name, const std::string& from, const std::string& to) {
    changes.push_back(fmt::format("{} {} → {}", name, from, to));
  };
  if (before.recovery_time || after.recovery_time) add("recovery", recovery_of(before), recovery_of(after));
  if (before.output_gap && after.output_gap)
    add("output gap", for_people(*before.output_gap), for_people(*after.output_gap));
  if (!before.recovery_time && before.latency_p99 && after.latency_p99)
    add("p99 latency", for_people(*before.latency_p99), for_people(*after.latency_p99));
  for (const auto& [name, count] : {std::pair{"lost", &RemedyFigures::lost},
                                    {"duplicated", &RemedyFigures::duplicated},
                                    {"late", &RemedyFigures::late}})
    if (before.*count != after.*count) add(name, grouped(before.*count), grouped(after.*count));
  std::string text = changes.empty() ? "no figure changes" : fmt::to_string(fmt::join(changes, ", "));
  if (const std::string passed = only_violated_by(before, after); !passed.empty()) text += "; now passes " + passed;
  if (const std::string failed = only_violated_by(after, before); !failed.empty()) text += "; now fails " + failed;
  std::vector<std::string> still;
  for (const std::string& name : after.violated)
    if (ranges::count(before.violated, name) != 0) still.push_back(fmt::format("`{}`", name));
  if (!still.empty() && harness::is_worth_advising(remedy))
    text += fmt::format("; still fails {}", fmt::join(still, ", "));
  return text;
}

/// " The job waited 5 min for fault F1 to end."; "" unless that wait is most of the longest recovery.
std::string awaited_fault_sentence(const harness::RunResult& run) {
  const faults::Recovery* const episode = harness::slowest_episode(run);
  if (episode == nullptr || episode->censored || episode->slowdown) return {};
  for (const faults::LedgerEntry& fault : run.ledger)
    if (ranges::count(episode->faults, fault.id) != 0 && fault.end <= episode->ended &&
        (fault.end - std::max(fault.start, episode->began)) * 2 > episode->total())
      return fmt::format(" The job waited {} for fault {} to end.", for_people(fault.end - fault.start), fault.id);
  return {};
}

std::string trial_scope(const harness::RemedyTrial& trial) {
  if (trial.folded) return "estimated from a smaller copy of the job";
  return trial.runs == 1 ? "in one run" : fmt::format("in the worst of {} runs", trial.runs);
}

/// `edits` are of one file, and sorted by their sections.
std::vector<std::string> nested_lines(const std::vector<harness::FileEdit>& edits) {
  std::vector<std::string> lines;
  std::vector<std::string> open;
  for (const harness::FileEdit& edit : edits) {
    const std::vector<std::string> keys = words_of(edit.section, ".");
    const auto shared = std::mismatch(keys.begin(), keys.end(), open.begin(), open.end()).first - keys.begin();
    for (auto depth = static_cast<size_t>(shared); depth < keys.size(); ++depth)
      lines.push_back(fmt::format("{:{}}{}:", "", 2 * depth, keys[depth]));
    lines.push_back(fmt::format("{:{}}{}", "", 2 * keys.size(), edit.line));
    open = keys;
  }
  return lines;
}

}  // namespace

bool needs_remedy(const harness::SuiteResult& suite, const harness::RunResult& run) {
  const harness::ScenarioResult* const scenario = scenario_of(suite, run);
  return failing(suite, run) || (scenario != nullptr && scenario->failed_over_suite);
}

bool shows_remedy(const harness::SuiteResult& suite, const harness::RunResult& run) {
  return run.remedies_tried || needs_remedy(suite, run);
}

bool has_tried_remedy(const harness::RunResult& run) { return ranges::any_of(run.remedies, was_tried); }

const Remedy* best_remedy(const harness::RunResult& run) {
  return !run.remedies.empty() && harness::is_worth_advising(run.remedies.front()) ? &run.remedies.front() : nullptr;
}

std::string remedy_sentence(const Remedy& remedy) { return fmt::format("To {}, {}.", remedy.purpose, remedy.change); }

std::string time_spent_clause(const harness::RunResult& run, bool with_causes) {
  constexpr size_t kMostPhases = 2;
  std::vector<std::string> parts;
  for (const harness::TimeSpent& phase : run.time_spent)
    if (parts.size() < kMostPhases)
      parts.push_back(
          fmt::format("{} {}{}", for_people(phase.length), phase.activity,
                      phase.decided_by.empty() || !with_causes ? "" : " (due to " + phase.decided_by + ")"));
  return fmt::to_string(fmt::join(parts, " and "));
}

std::string trigger_clause(const harness::RunResult& run) {
  return run.time_spent.empty() || run.time_spent.front().trigger.empty() ? ""
                                                                          : run.time_spent.front().trigger + ", and ";
}

std::string time_spent_sentence(const harness::RunResult& run) {
  if (run.time_spent.empty()) return {};
  return capitalized(fmt::format("{}the recovery spent {}.", trigger_clause(run), time_spent_clause(run)));
}

std::string remedy_answer(const harness::RunResult& run) {
  const Remedy* const remedy = best_remedy(run);
  if (remedy == nullptr) {
    const std::string wait = awaited_fault_sentence(run);
    if (has_tried_remedy(run)) return "None of the simulated remedies helps." + wait;
    if (run.remedies_tried) return "Wavetank has no remedy to simulate for this run." + wait;
    // A real run has no settings to advise on; its remedy comes with its cause.
    return wait.empty() || run.real ? "" : "No setting is known to help." + wait;
  }
  if (remedy->shortens == Remedy::Figure::kNone) return remedy_sentence(*remedy);
  if (!was_tried(*remedy)) return remedy_sentence(*remedy) + " `--remedies` measures whether that helps.";
  const bool only_gap =
      remedy->shortens == Remedy::Figure::kOutputGap && harness::deciding_figure(run) != remedy->shortens;
  return fmt::format("{}{} That shortened the {} by {}{}.",
                     only_gap ? "None of the simulated remedies shortens the recovery. " : "", remedy_sentence(*remedy),
                     shortened_figure(*remedy), for_people(remedy->trial->gain),
                     remedy->trial->after.violated.empty() ? "" : ", which is not enough");
}

std::vector<std::string> rejected_remedies(const std::vector<Remedy>& remedies) {
  std::vector<std::string> lines;
  for (const Remedy& remedy : remedies)
    if (!harness::is_worth_advising(remedy))
      lines.push_back(was_tried(remedy)
                          ? fmt::format("It did not help to {} ({}).", remedy.change, trial_text(remedy))
                          : fmt::format("Not simulated: {}, because {}.", remedy.change, remedy.trial->error));
  return lines;
}

std::string gain_and_price(const Remedy& remedy) {
  std::vector<std::string> sentences;
  if (was_tried(remedy))
    sentences.push_back(fmt::format("Gain {}: {}.", trial_scope(*remedy.trial), trial_text(remedy)));
  if (!remedy.price.empty()) sentences.push_back("Price: " + remedy.price + ".");
  return fmt::to_string(fmt::join(sentences, " "));
}

std::vector<RemedyLines> remedy_lines(const Remedy& remedy) {
  std::vector<RemedyLines> places;
  RemedyLines real;
  for (const harness::FileEdit& first : remedy.edits) {
    if (first.file.empty()) real.lines.push_back(first.line);
    if (first.file.empty() || ranges::count(places, first.file, &RemedyLines::file) != 0) continue;
    std::vector<harness::FileEdit> edits = remedy.edits;
    std::erase_if(edits, [&](const harness::FileEdit& edit) { return edit.file != first.file; });
    ranges::stable_sort(edits, {}, &harness::FileEdit::section);
    places.push_back({first.file, nested_lines(edits)});
  }
  // Results of earlier releases have no edits, and a comment needs none.
  for (const std::string& line : remedy.configuration)
    if (ranges::none_of(remedy.edits, [&](const harness::FileEdit& edit) { return line.ends_with(edit.line); }))
      real.lines.push_back(line);
  if (!real.lines.empty()) places.push_back(std::move(real));
  return places;
}

std::string set_options(const Remedy& remedy) {
  std::string text;
  for (const std::string& setting : remedy.settings)
    text += (text.empty() ? "--set " : " --set ") + escape::shell(setting);
  return text;
}

}  // namespace wavetank::reports
