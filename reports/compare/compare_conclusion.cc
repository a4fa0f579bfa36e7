// The sentences that open a comparison.
#include "reports/compare/compare_conclusion.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <cmath>
#include <functional>
#include <map>

#include "base/counted.h"
#include "base/ranges.h"
#include "reports/text/run_text.h"
#include "reports/text/words.h"

namespace wavetank::reports {
namespace {

/// Of more variants, a sentence gives only the range.
constexpr size_t kQuotedVariants = 4;

std::string spoken_name(const Variant& variant) {
  if (variant.varied.size() != 1) return "variant " + variant.name;
  const std::string title = variant_title(variant);
  return title == variant.varied.front() ? fmt::format("`{}`", title) : title;
}

std::vector<std::string> names_where(const VariantTable& table, const std::function<bool(const Variant&)>& chosen) {
  std::vector<std::string> names;
  for (const Variant& variant : table.variants)
    if (chosen(variant)) names.push_back(spoken_name(variant));
  return names;
}

/// "all 3 pass", "only Spark passes".
std::string who_does(const VariantTable& table, const std::vector<std::string>& names, std::string_view plural,
                     std::string_view singular) {
  if (names.empty()) return fmt::format("none {}", singular);
  if (names.size() > 1 && names.size() == table.planned)
    return names.size() == 2 ? fmt::format("both {}", plural) : fmt::format("all {} {}", names.size(), plural);
  if (!table.interrupted && names.size() > 2 && names.size() * 2 > table.planned) {
    const auto others = [&](const Variant& one) { return ranges::count(names, spoken_name(one)) == 0; };
    return fmt::format("all but {} {}", in_prose(names_where(table, others), 6), plural);
  }
  return fmt::format("{}{} {}", table.interrupted ? "" : "only ", in_prose(names, 6),
                     names.size() == 1 ? singular : plural);
}

/// The means: "2.00 s with Spark and 9.00 s with Flink", smallest first; "" if no variant has the figure.
std::string ranking(const VariantTable& table, std::string_view name) {
  const VariantFigure* const figure = table.find(name);
  if (figure == nullptr) return {};
  std::multimap<std::pair<bool, double>, std::string> sorted;
  for (size_t i = 0; i < table.variants.size(); ++i)
    if (const MeanEstimate& estimate = figure->estimates[i]; estimate.runs > 0)
      sorted.emplace(
          std::pair(estimate.lower_bound, estimate.mean),
          fmt::format("{}{}{} with {}", estimate.lower_bound ? "at least " : "",
                      doc::format(figure_quantity(estimate.mean, figure->unit)),
                      is_marked(table.variants[i], group_of(*figure)) ? "*" : "", spoken_name(table.variants[i])));
  std::vector<std::string> items;
  for (const auto& [rank, text] : sorted) items.push_back(text);
  return items.size() > kQuotedVariants ? fmt::format("between {} and {}", items.front(), items.back())
                                        : in_prose(items);
}

std::string normal_sentence(const VariantTable& table) {
  std::vector<std::string> clauses;
  const std::string latency = ranking(table, "fault_free_latency_p99");
  const auto sound = names_where(table, [](const Variant& one) { return one.passes_fault_free == true; });
  const auto failing = names_where(table, [](const Variant& one) { return one.passes_fault_free == false; });
  if (const std::optional<OutputLimit> limit = common_limit(table); limit && !sound.empty() && failing.empty())
    clauses.push_back(fmt::format("{} the {} limit of {}", who_does(table, sound, "meet", "meets"), limit->name,
                                  for_people(limit->value)));
  else if (!failing.empty())
    clauses.push_back(fmt::format("{} already fail{}", in_prose(failing, 6), failing.size() == 1 ? "s" : ""));
  if (!latency.empty()) clauses.push_back("the p99 latency averages " + latency);
  return clauses.empty() ? "" : fmt::format("In normal operation, {}.", fmt::join(clauses, ": "));
}

std::string failure_sentence(const VariantTable& table) {
  std::vector<std::string> clauses;
  const bool faults = ranges::any_of(table.variants, [](const Variant& one) { return !one.subject.faults.empty(); });
  if (const std::string delay = ranking(table, "latency_max"); !delay.empty())
    clauses.push_back("the peak latency averages " + delay);
  else if (const std::string recovery = ranking(table, "recovery_time"); !recovery.empty())
    clauses.push_back("the recovery averages " + recovery);
  const auto harmed = names_where(table, [](const Variant& one) { return !one.harm.empty(); });
  if (harmed.size() > 2)
    clauses.push_back(in_prose(harmed, kQuotedVariants) + " lose, drop or repeat input");
  else
    for (const Variant& variant : table.variants)
      if (!variant.harm.empty()) clauses.push_back(fmt::format("with {}, {}", spoken_name(variant), variant.harm));
  const auto passed = names_where(table, [](const Variant& one) { return one.verdict == Variant::Verdict::kPassed; });
  if (!table.interrupted) clauses.push_back(who_does(table, passed, "pass", "passes") + " the scenario's checks");
  return clauses.empty() ? ""
                         : fmt::format("{}, {}.", faults ? "Under the fault" : "Overall", fmt::join(clauses, "; "));
}

/// Of two variants of one system, the resources in which they differ by a tenth or more.
std::string resources_sentence(const VariantTable& table) {
  if (table.variants.size() != 2 || table.interrupted) return {};
  std::vector<std::string> changes;
  for (const VariantFigure& figure : table.figures) {
    const std::optional<Resource> resource = resource_of(figure.name.substr(figure.name.find('.') + 1));
    const double before = figure.estimates[0].mean;
    const double after = figure.estimates[1].mean;
    if (resource && figure.estimates[0].runs > 0 && figure.estimates[1].runs > 0 &&
        std::abs(after - before) > before / 10)
      changes.push_back(fmt::format("{} {} {}", doc::format(figure_quantity(std::abs(after - before), figure.unit)),
                                    after > before ? "more" : "less", resource->name));
  }
  return changes.empty() ? ""
                         : fmt::format("With {}, the job needs {}.", spoken_name(table.variants[1]), in_prose(changes));
}

/// The variants that have each non-empty text.
std::map<std::string, std::vector<std::string>> names_by_text(const VariantTable& table,
                                                              const std::function<std::string(size_t)>& text_of) {
  std::map<std::string, std::vector<std::string>> groups;
  for (size_t i = 0; i < table.variants.size(); ++i)
    if (const std::string text = text_of(i); !text.empty()) groups[text].push_back(spoken_name(table.variants[i]));
  return groups;
}

std::optional<OutputLimit> main_limit(const harness::Subject& subject) {
  if (subject.latency_p99_limit) return OutputLimit{"p99 latency", *subject.latency_p99_limit};
  if (subject.latency_max_limit) return OutputLimit{"latency", *subject.latency_max_limit};
  if (subject.latency_p50_limit) return OutputLimit{"p50 latency", *subject.latency_p50_limit};
  if (subject.output_gap_limit) return OutputLimit{"output gap", *subject.output_gap_limit};
  return std::nullopt;
}

std::string victims_of(const harness::RunResult& run) {
  constexpr std::string_view kNodeFaults[] = {"kill", "power_off", "replace", "stop", "pause"};
  std::vector<std::string> victims;
  for (const faults::LedgerEntry& entry : run.ledger)
    if (ranges::count(kNodeFaults, entry.kind) != 0)
      victims.push_back(entry.touched == 0 ? "no node" : entry.what + (entry.idle ? " (idle)" : ""));
  return in_prose(victims, 6);
}

}  // namespace

std::string variant_title(const Variant& variant) {
  if (variant.varied.size() != 1) return joined(variant.varied);
  // A product's title, such as "Kafka Streams", is its name in `--systems` with capitals and spaces.
  const std::string& title = variant.subject.system;
  const bool is_title = std::ranges::equal(title, variant.varied.front(), [](unsigned char spoken, char typed) {
    return (spoken == ' ' ? '-' : std::tolower(spoken)) == typed;
  });
  return is_title ? title : variant.varied.front();
}

std::string interruption_text(const VariantTable& table) {
  return fmt::format("Interrupted after starting {} of {}; the figures cover the finished runs.", table.variants.size(),
                     counted(table.planned, "variant"));
}

std::optional<OutputLimit> common_limit(const VariantTable& table) {
  std::optional<OutputLimit> limit = main_limit(table.variants.front().subject);
  for (const Variant& variant : table.variants)
    if (main_limit(variant.subject) != limit) return std::nullopt;
  return limit;
}

bool is_marked(const Variant& variant, FigureGroup group) {
  return !variant.subject.guessed.empty() || (group == FigureGroup::kFailure && !variant.subject.unmeasured.empty());
}

std::vector<std::string> Opening::lines() const {
  std::vector<std::string> all = sentences;
  all.insert(all.end(), footnotes.begin(), footnotes.end());
  return all;
}

Opening opening_of(const VariantTable& table) {
  harness::Subject common = table.variants.front().subject;
  const bool described = !common.system.empty();
  for (const Variant& variant : table.variants) {
    if (variant.subject.system != common.system) common.system.clear();
    if (variant.subject.load != common.load) common.load.clear();
    if (variant.subject.faults != common.faults) common.faults = {"different faults"};
  }
  Opening opening;
  opening.sentences = {described ? setting_sentence(table.scenario, common)
                                 : fmt::format("This is a simulation of `{}`.", table.scenario),
                       normal_sentence(table), failure_sentence(table),
                       table.interrupted ? interruption_text(table) : resources_sentence(table)};
  std::erase(opening.sentences, "");
  for (const auto& [note, names] :
       names_by_text(table, [&](size_t i) { return basis_note(table.variants[i].subject); }))
    opening.footnotes.push_back(
        fmt::format("* {}{}", names.size() == table.variants.size() ? "" : in_prose(names) + ": ", note));
  return opening;
}

std::vector<std::string> unequal_conditions(const std::vector<VariantRuns>& runs, const VariantTable& table) {
  std::vector<std::string> sentences;
  const auto add = [&](std::string_view lead, const std::function<std::string(size_t)>& text_of) {
    std::vector<std::string> parts;
    for (const auto& [text, names] : names_by_text(table, text_of))
      parts.push_back(fmt::format("{} for {}", text, in_prose(names)));
    if (parts.size() > 1) sentences.push_back(fmt::format("{}: {}.", lead, fmt::join(parts, "; ")));
    return parts.size() > 1;
  };
  add("The sinks differ", [&](size_t i) { return runs[i].sink; });
  add("The load or the cluster differs", [&](size_t i) { return table.variants[i].subject.load; });
  for (const harness::RunResult& first : runs.front().with_faults.runs)
    if (add(fmt::format("The faults hit different nodes with seed {}", first.seed), [&](size_t i) {
          const auto run = ranges::find(runs[i].with_faults.runs, first.seed, &harness::RunResult::seed);
          return run == runs[i].with_faults.runs.end() ? "" : victims_of(*run);
        }))
      break;
  const auto& faults = runs.front().with_faults.scenarios.front().faults;
  if (names_by_text(table, [&](size_t i) { return table.variants[i].subject.system; }).size() > 1 && !faults.empty() &&
      ranges::all_of(faults, [](const harness::FaultTally& fault) { return fault.kind == "kill"; }))
    sentences.emplace_back(
        "A crash closes connections, which some systems notice at once. A machine that fails silently (`power_off` "
        "in place of `kill`) is found only by timeouts, and can change the ranking.");
  return sentences;
}

}  // namespace wavetank::reports
