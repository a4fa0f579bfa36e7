// The table of retired keys.
#include "scenarios/text/retired_keys.h"

#include <fmt/format.h>

#include <algorithm>

namespace wavetank::scenarios {
namespace {

struct RetiredKey {
  std::string_view path;
  std::string_view replacement;
};

constexpr RetiredKey kRetiredKeys[] = {
    {"engine.deployment.avoid", "a failing worker is now avoided until the job has run for engine.restart.reset_after"},
};

/// Removes the entry at the dotted `path` below `map` and returns its position.
std::optional<Place> remove_entry(Node& map, std::string_view path) {
  const size_t dot = path.find('.');
  const auto entry = std::ranges::find(map.entries, path.substr(0, dot), &Node::Entry::key);
  if (entry == map.entries.end()) return std::nullopt;
  if (dot != std::string_view::npos) return remove_entry(entry->value, path.substr(dot + 1));
  const Place place = place_of(*entry);
  map.entries.erase(entry);
  return place;
}

}  // namespace

std::vector<Problem> remove_retired_keys(Node& root, const SectionReader& reader) {
  std::vector<Problem> notes;
  for (const RetiredKey& key : kRetiredKeys)
    if (const std::optional<Place> place = remove_entry(root, key.path))
      notes.push_back(reader.problem(*place, fmt::format("note: {} is no longer used and is ignored", key.path),
                                     std::string(key.replacement)));
  return notes;
}

}  // namespace wavetank::scenarios
