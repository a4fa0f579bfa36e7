// The pages are made from each system's own tables, so that they cannot be out of date.
#include "harness/reader/vocabulary.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "base/ranges.h"
#include "harness/reader/system_alias.h"
#include "harness/scenario.h"

namespace wavetank::harness {
namespace {

std::string describe_event(const EventType& event, const Roster& roster) {
  std::string text = fmt::format("{}\n", event.name);
  if (!event.summary.empty()) text += fmt::format("  {}\n", event.summary);
  if (!event.phases.empty()) text += fmt::format("  phases: {}\n", fmt::join(event.phases, ", "));
  if (!event.values.empty()) text += fmt::format("  values: {}\n", fmt::join(event.values, ", "));
  if (event.milestone) text += fmt::format("  milestone: {}\n", milestone_names()[*event.milestone]);
  if (const auto reason = roster.unreachable_events.find(event.name); reason != roster.unreachable_events.end())
    text += fmt::format("  This event {}.\n", reason->second);
  return text;
}

/// Words in lines of at most 100 columns, each indented.
std::string paragraph(std::string_view text, std::string_view indent) {
  constexpr size_t kColumns = 100;
  std::string lines;
  size_t column = 0;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, text.find(' '));
    text.remove_prefix(std::min(word.size() + 1, text.size()));
    const bool fits = column > 0 && column + 1 + word.size() <= kColumns;
    if (!fits) lines += fmt::format("{}{}", column > 0 ? "\n" : "", indent);
    if (fits) lines += ' ';
    lines += word;
    column = (fits ? column + 1 : indent.size()) + word.size();
  }
  return lines + "\n";
}

/// Removes the text up to the first `separator`, and the separator, from `text` and returns it.
std::string_view take_until(std::string_view& text, std::string_view separator) {
  const std::string_view part = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(text.size(), part.size() + separator.size()));
  return part;
}

std::string explanation_text(std::string_view explanation) {
  std::string text;
  while (!explanation.empty()) {
    std::string_view block = take_until(explanation, "\n\n");
    text += "\n" + paragraph(take_until(block, "\n"), "  ");
    while (!block.empty()) text += paragraph(take_until(block, "\n"), "    ");
  }
  return text;
}

}  // namespace

std::string event_vocabulary(std::span<const SystemKind> systems) {
  std::string page;
  std::set<std::pair<std::string_view, std::string_view>> described;
  for (const SystemKind& kind : systems) {
    if (!page.empty()) page += "\n";
    page += &kind == find_system(systems, kDefaultSystem) ? "Engine events" : fmt::format("Events of {}", kind.name);
    if (kind.vocabulary_version != 0) page += fmt::format(" (vocabulary version {})", kind.vocabulary_version);
    page += "\n";
    const Roster roster = kind.make()->roster();
    std::vector<std::string_view> shared;
    for (const EventType& event : kind.vocabulary.events())
      if (described.emplace(event.name, event.summary).second)
        page += "\n" + describe_event(event, roster);
      else
        shared.push_back(event.name);
    if (!shared.empty())
      page += "\nAlso these, as above:\n" + paragraph(fmt::format("{}", fmt::join(shared, ", ")), "  ");
  }
  return page;
}

std::string explain_event(std::span<const SystemKind> systems, std::string_view name) {
  for (const SystemKind& kind : systems)
    if (const EventType* const event = kind.vocabulary.find_event(name))
      return "Event " + describe_event(*event, kind.make()->roster());
  return {};
}

std::vector<InvariantName> invariants_of(const SystemKind& kind) {
  std::vector<InvariantName> all = kind.invariants;
  for (const InvariantName& standard : standard_invariants())
    if (ranges::count(all, standard.name, &InvariantName::name) == 0) all.push_back(standard);
  return all;
}

std::string invariant_list(std::span<const SystemKind> systems) {
  std::string list;
  for (const SystemKind& kind : systems) {
    if (systems.size() > 1)
      list += fmt::format("{}System {}\n", list.empty() ? "" : "\n", fmt::join(system_names({&kind, 1}), " and "));
    std::vector<InvariantName> invariants = invariants_of(kind);
    const auto place = [](const InvariantName& invariant) { return ranges::find(kCommonChecks, invariant.name); };
    if (kind.adviser != nullptr) ranges::stable_sort(invariants, {}, place);
    const auto first_other = ranges::find(invariants, std::end(kCommonChecks), place);
    size_t width = 0;
    for (const InvariantName& invariant : invariants) width = std::max(width, invariant.name.size());
    for (auto invariant = invariants.begin(); invariant != invariants.end(); ++invariant) {
      if (kind.adviser != nullptr && invariant == first_other) list += "Further checks:\n";
      list += fmt::format("{:<{}}  {}\n", invariant->name, width, invariant->sentence);
    }
    if (kind.invariants.empty())
      list += fmt::format("Runs also check the invariants of {}; its SystemKind does not list them.\n", kind.name);
  }
  return list;
}

std::string explain_invariant(std::span<const SystemKind> systems, std::string_view name) {
  for (const SystemKind& kind : systems)
    for (const InvariantName& invariant : invariants_of(kind))
      if (invariant.name == name)
        return fmt::format("Invariant {}\n{}{}", name, paragraph(invariant.sentence, "  "),
                           explanation_text(invariant.explanation));
  return {};
}

std::string explain_difference(std::span<const SystemKind> systems, std::string_view name) {
  for (const SystemKind& kind : systems)
    for (const DifferenceName& difference : kind.differences)
      if (difference.name == name)
        return fmt::format("Difference {}\n{}  Accept it with `expect: {{accept: [{}]}}`.\n", name,
                           paragraph(difference.sentence, "  "), name);
  return {};
}

std::string message_list(std::span<const SystemKind> systems) {
  std::vector<std::string_view> names;
  for (const SystemKind& kind : systems)
    for (const MessageName& message : kind.vocabulary.messages())
      if (!message.internal && ranges::find(names, message.name) == names.end()) names.push_back(message.name);
  return fmt::format("{}{}", fmt::join(names, "\n"), names.empty() ? "" : "\n");
}

}  // namespace wavetank::harness
