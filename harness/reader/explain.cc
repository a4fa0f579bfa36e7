// What `wavetank explain` prints for a key.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>

#include "base/ranges.h"
#include "harness/reader/adviser.h"
#include "harness/reader/fields.h"
#include "harness/reader/problem.h"
#include "harness/reader/system_alias.h"
#include "harness/reader/vocabulary.h"

namespace wavetank::harness {
namespace {

/// True when `path` is `key` or ends in it, whole parts only: "checkpoint.interval" names engine.checkpoint.interval.
bool names(std::string_view key, std::string_view path) {
  return path == key || (path.size() > key.size() && path.ends_with(key) && path[path.size() - key.size() - 1] == '.');
}

/// The keys of a map, of each item of a list, or of each entry of a map from names.
std::vector<Field> keys_below(const Field& field, std::vector<Field> keys) {
  if (field.type != OptionType::kSection) return {};
  std::erase_if(keys, [&](const Field& other) {
    const size_t dot = other.path.rfind('.');
    const std::string parent = dot == std::string::npos ? "" : other.path.substr(0, dot);
    return parent != field.path && parent != field.path + "[]" && parent != field.path + ".NAME";
  });
  if (keys.size() > 1) std::erase_if(keys, [](const Field& key) { return key.path.ends_with(".NAME"); });
  return keys;
}

/// Moves the common keys, and the sections that contain one, to the front and into their order. Returns their number.
size_t put_common_first(std::vector<Field>& keys, const std::vector<Field>& common) {
  const auto place = [&](const Field& key) {
    return ranges::find_if(common, [&](const Field& each) {
      return each.path == key.path || each.path.starts_with(key.path + ".") || each.path.starts_with(key.path + "[");
    });
  };
  ranges::stable_sort(keys, {}, place);
  return static_cast<size_t>(ranges::count(keys, true, [&](const Field& key) { return place(key) != common.end(); }));
}

/// The first sentence of the summary, or the choices if that sentence describes only one of them.
std::string brief_summary(const Field& field) {
  if (!field.choices.empty() && field.summary.starts_with('`'))
    return fmt::format("One of {}.", fmt::join(field.choices, ", "));
  const size_t end = field.summary.find(". ");
  return field.summary.substr(0, end == std::string::npos ? end : end + 1);
}

/// What `explain` prints without a key: the common keys of the first system, and the sections of the others.
std::string common_key_list(std::span<const SystemKind> systems, const std::vector<Field>& common) {
  const std::vector<Field> own = all_fields(systems.first(1));
  std::string text = "Common keys\n";
  std::string previous;
  std::vector<std::string> other_sections;
  for (const Field& field : common) {
    const std::string section = field.path.contains('.') ? field.path.substr(0, field.path.find('.')) : "";
    if (ranges::contains(own, field.path, &Field::path))
      text += fmt::format("{}  - {}: {}\n", section == previous ? "" : "\n", field.path, brief_summary(field));
    else if (section != previous)
      other_sections.push_back(section);
    previous = section;
  }
  return text + fmt::format(
                    "\nThe other systems have a section of their own: {}.\n"
                    "`wavetank explain KEY` describes one key, or lists all keys of a section such as `engine`.\n",
                    fmt::join(other_sections, ", "));
}

std::string explain_field(const Field& field, const std::vector<Field>& all, const std::vector<Field>& common) {
  std::string text = fmt::format("{}\n  {}\n", field.path, field.summary);
  if (field.type != OptionType::kSection) text += fmt::format("  Value: {}\n", type_words(field));
  if (field.required)
    text += "  Required.\n";
  else if (!field.usual_default.empty())
    text += fmt::format("  Default: {}\n", field.usual_default);
  if (!field.other_defaults.empty()) text += fmt::format(" {}\n", field.other_defaults);
  if (field.assumed)
    text += "  It stands for your load or machines. Unless you set it, results name it as an assumption.\n";
  std::vector<Field> keys = keys_below(field, all);
  const size_t first_other = put_common_first(keys, common);
  const bool mixed = first_other != 0 && first_other != keys.size();
  for (size_t i = 0; i < keys.size(); ++i) {
    if (mixed && (i == 0 || i == first_other)) text += i == 0 ? "  Common keys:\n" : "  Other keys:\n";
    text += fmt::format("  - {}: {}\n", keys[i].path.substr(keys[i].path.rfind('.') + 1),
                        mixed && i >= first_other ? brief_summary(keys[i]) : keys[i].summary);
  }
  return text;
}

}  // namespace

std::string type_words(const Field& field) {
  if (!field.choices.empty()) return fmt::format("one of {}", fmt::join(field.choices, ", "));
  return std::string(describe(field.type));
}

std::vector<Field> common_fields(std::span<const SystemKind> systems, const std::vector<Field>& all) {
  std::vector<Field> common;
  if (systems.empty() || systems.front().adviser == nullptr) return common;
  for (const std::string_view path : systems.front().adviser->common_keys())
    if (const auto field = ranges::find(all, path, &Field::path); field != all.end()) common.push_back(*field);
  return common;
}

Result<std::string> explain(std::span<const SystemKind> systems, std::string_view key, KeyMatch match) {
  std::string text;
  std::vector<std::string> known;
  const std::vector<Field> fields = all_fields(systems);
  const std::vector<Field> common = common_fields(systems, fields);
  if (key.empty() && !common.empty()) return common_key_list(systems, common);
  // `cluster.brokers` may be a map of keys that are listed beside it.
  constexpr std::string_view kBrokers = "cluster.brokers.";
  const std::string beside = key.starts_with(kBrokers) ? fmt::format("cluster.{}", key.substr(kBrokers.size())) : "";
  std::vector<Field> matches;
  for (const Field& field : fields) {
    if (match == KeyMatch::kWhole ? field.path == key : names(key, field.path) || field.path == beside)
      matches.push_back(field);
    known.push_back(field.path);
    known.push_back(field.path.substr(field.path.rfind('.') + 1));
  }
  put_common_first(matches, common);
  for (const Field& field : matches) text += (text.empty() ? "" : "\n") + explain_field(field, fields, common);
  if (text.empty()) {
    for (const std::string& name : system_names(systems)) known.push_back(name);
    for (const SystemKind& kind : systems) {
      for (const EventType& event : kind.vocabulary.events()) known.emplace_back(event.name);
      for (const InvariantName& invariant : invariants_of(kind)) known.emplace_back(invariant.name);
      for (const DifferenceName& difference : kind.differences) known.emplace_back(difference.name);
    }
    std::string hint = did_you_mean(key, known);
    const auto longer = std::find_if(known.begin(), known.end(), [&](const std::string& each) {
      return each.find(key) != std::string::npos && each.find('.') == std::string::npos;
    });
    if (hint.empty() && longer != known.end()) hint = fmt::format("did you mean '{}'?", *longer);
    return std::unexpected<Error>(Error{ErrorCode::kInvalid, fmt::format("unknown key '{}'", key), std::move(hint)});
  }
  return text;
}

}  // namespace wavetank::harness
