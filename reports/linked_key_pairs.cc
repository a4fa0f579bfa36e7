// Files are matched by their own names, because the baseline's are in another folder.
#include "reports/linked_key_pairs.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace wavetank::reports {
namespace {

using scenarios::LinkedKey;

std::string base_name_of(const std::string& path) { return path.substr(path.rfind('/') + 1); }

/// Gives each current key without a partner the first of `earlier` with the same `identity`, and removes that one.
void pair_by_identity(std::string (*identity)(const LinkedKey&), std::vector<const LinkedKey*>& earlier,
                      std::vector<LinkedKeyPair>& pairs) {
  std::multimap<std::string, size_t> open;
  for (size_t i = 0; i < earlier.size(); ++i) open.emplace(identity(*earlier[i]), i);
  for (LinkedKeyPair& pair : pairs) {
    if (pair.before != nullptr) continue;
    const auto [first, end] = open.equal_range(identity(*pair.now));
    if (first == end) continue;
    std::swap(pair.before, earlier[first->second]);
    open.erase(first);
  }
  std::erase(earlier, nullptr);
}

/// From the closest match to the loosest. The last two find a key whose file was renamed, or that moved to another.
constexpr std::string (*kKeyIdentities[])(const LinkedKey&) = {
    [](const LinkedKey& key) {
      return fmt::format("{}\n{}\n{}\n{}", base_name_of(key.file), key.scope, key.name, key.normalized);
    },
    [](const LinkedKey& key) { return fmt::format("{}\n{}\n{}", base_name_of(key.file), key.scope, key.name); },
    [](const LinkedKey& key) { return fmt::format("{}\n{}\n{}", key.scope, key.name, key.normalized); },
    [](const LinkedKey& key) { return fmt::format("{}\n{}", key.scope, key.name); },
    // A second resource of a kind adds the names to the scopes of both.
    [](const LinkedKey& key) {
      const size_t embedded = std::min(key.scope.find('/'), key.scope.size());
      return fmt::format("{}{}\n{}\n{}", key.scope.substr(0, key.scope.find_first_of(" /")), key.scope.substr(embedded),
                         key.name, key.normalized);
    },
};

}  // namespace

bool can_compare_linked_keys(const scenarios::ScenarioResult& before, const scenarios::ScenarioResult& now) {
  return before.linked_keys && now.linked_keys && !before.linked_keys->empty() && !now.linked_keys->empty();
}

std::vector<LinkedKeyPair> differing_linked_keys(const scenarios::ScenarioResult& before,
                                                 const scenarios::ScenarioResult& now) {
  if (!before.linked_keys || !now.linked_keys || !can_compare_linked_keys(before, now)) return {};
  const std::vector<LinkedKey>& current = *now.linked_keys;
  std::vector<LinkedKeyPair> pairs;
  for (const LinkedKey& key : current) pairs.push_back({nullptr, &key, key.file});
  std::vector<const LinkedKey*> earlier;
  for (const LinkedKey& key : *before.linked_keys) earlier.push_back(&key);
  for (const auto identity : kKeyIdentities) pair_by_identity(identity, earlier, pairs);
  std::erase_if(pairs, [](const LinkedKeyPair& pair) {
    if (pair.before == nullptr) return false;
    // A variable takes its category from the keys that use it. If that hides it on one side, their change stands for
    // it.
    const bool reclassified = pair.before->category != pair.now->category && pair.before->hidden != pair.now->hidden;
    return reclassified || pair.before->normalized == pair.now->normalized;
  });
  for (const LinkedKey* removed : earlier) {
    const auto same_file = std::ranges::find(current, base_name_of(removed->file),
                                             [](const LinkedKey& key) { return base_name_of(key.file); });
    pairs.push_back({removed, nullptr, same_file != current.end() ? same_file->file : removed->file});
  }
  return pairs;
}

}  // namespace wavetank::reports
