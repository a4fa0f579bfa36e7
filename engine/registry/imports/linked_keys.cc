// Whether a key is simulated follows from the importer's choices, which name the places that they came from.
#include "engine/registry/imports/linked_keys.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "base/io/config/remaining.h"
#include "base/io/secrets/names.h"
#include "base/ranges.h"
#include "base/text.h"
#include "engine/flink/imports/key_edits.h"
#include "engine/registry/imports/chosen_names.h"
#include "engine/registry/imports/file_entries.h"
#include "engine/registry/imports/key_category.h"
#include "engine/registry/imports/key_secrecy.h"

namespace wavetank::imports {
namespace {

using harness::LinkedKey;

/// An entry, and what is known of it so far.
struct JudgedEntry {
  FileEntry entry;
  std::string path;
  std::string place;  ///< as in Choice::from
  KeyCategory category;
  std::vector<std::string> settings = {};
  std::optional<std::string> exact = {};  ///< its value in a scenario's notation, if a key table converts it
  bool is_needed = false;                 ///< a credential of the engine or a client
};

/// Whether the two names end alike, as `spec.executor.instances` and `spark.executor.instances` do.
bool have_same_ending(const std::string& one, const std::string& other) {
  const std::vector<std::string> words = config::words_in_name(one);
  const std::vector<std::string> others = config::words_in_name(other);
  const auto compared = static_cast<ptrdiff_t>(std::min({words.size(), others.size(), size_t{2}}));
  return compared > 0 && std::equal(words.end() - compared, words.end(), others.end() - compared);
}

/// Whether `choice` came from this entry. In YAML's flow style and in JSON, a line can have many keys.
bool is_source_of(const JudgedEntry& judged, const Choice& choice, bool alone_on_line) {
  const std::string prefix = judged.place + ": ";
  if (!choice.from.starts_with(prefix)) return false;
  const std::string cited = choice.from.substr(prefix.size());
  const std::string key = cited.substr(0, cited.find_first_of(" ,"));
  return have_same_ending(key, judged.entry.name) || (alone_on_line && judged.category.critical);
}

void find_settings(JudgedEntry& judged, std::string_view system, const std::vector<Choice>& choices,
                   bool alone_on_line) {
  const FileEntry& entry = judged.entry;
  if (is_partly_simulated(entry)) return;
  const keys::RealKey* const row = entry.role == FileEntry::Role::kField ? nullptr : keys::find_real(system, entry.own);
  const Result<std::string> converted = row != nullptr ? keys::to_ours(*row, entry.value) : Result<std::string>();
  const bool is_converted = row != nullptr && row->form != keys::Form::kName && converted;
  // An importer need not choose what is the scenario's default.
  if (is_converted && ranges::count(choices, row->ours, &Choice::key) == 0 && *converted == default_of_key(row->ours)) {
    judged.exact = *converted;
    judged.settings.emplace_back(row->ours);
  }
  const std::string needed_by(needed_by_setting(entry));
  for (const Choice& choice : choices) {
    if (choice.basis == config::Basis::kGiven) continue;
    const bool same = is_converted && row->ours == choice.key && *converted == choice.value;
    if (same) judged.exact = choice.value;
    // The model rounds a fraction of a core up, so it does not simulate that value.
    const bool rounded = choice.key == "cluster.workers.cores" &&
                         recorded_value("cpu", entry.value, Disclosure::kSetting).normalized != choice.value;
    const bool is_needed = ::fnmatch(needed_by.c_str(), choice.key.c_str(), 0) == 0;
    if (same || is_needed || (is_source_of(judged, choice, alone_on_line) && !rounded))
      judged.settings.push_back(choice.key);
  }
}

/// Whether the importer has listed this key among those that could change a verdict.
bool is_unresolved_entry(const FileEntry& entry, const Choices& choices) {
  return ranges::any_of(choices.unresolved_settings(),
                        [&](const std::string& item) { return item.starts_with(entry.own + " "); });
}

/// The names in "${NAME}", "${NAME:default}", "${env:NAME}" and "$(NAME)", by their letters.
std::vector<std::string> variables_used_by(const std::string& value) {
  const std::string text = replaced(replaced(value, "$(", "${"), "${env:", "${");
  std::vector<std::string> names;
  for (size_t at = text.find("${"); at != std::string::npos; at = text.find("${", at + 2))
    names.push_back(letters_of(text.substr(at + 2, text.find_first_of(":})", at) - at - 2)));
  return names;
}

/// Whether `user` has the variable only in a part of its value that is a secret.
bool is_in_credential(const std::string& variable, const JudgedEntry& user) {
  const std::string shown = recorded_value("", user.entry.value, Disclosure::kSetting).shown;
  return user.category == kCredentialCategory || ranges::count(variables_used_by(shown), variable) == 0;
}

/// A variable is what the keys that use it are: a credential, or a setting of the engine.
void follow_placeholders(std::vector<JudgedEntry>& all) {
  constexpr int kLongestChain = 3;
  std::multimap<std::string, JudgedEntry*> by_name;
  for (JudgedEntry& judged : all)
    if (judged.entry.role != FileEntry::Role::kField) by_name.emplace(letters_of(judged.entry.own), &judged);
  for (int link = 0; link < kLongestChain; ++link)
    for (const JudgedEntry& user : all)
      for (const std::string& name : variables_used_by(user.entry.value))
        for (auto [used, end] = by_name.equal_range(name); used != end; ++used) {
          JudgedEntry& variable = *used->second;
          if (variable.entry.context == FileEntry::Context::kNone &&
              user.entry.context != FileEntry::Context::kSqlOverride)
            variable.entry.context = user.entry.context;
          if (is_in_credential(name, user)) {
            variable.category = kCredentialCategory;
          } else if (user.category.critical && variable.category == kApplicationCategory) {
            variable.category = user.category;
            variable.settings = user.settings;
          }
        }
}

/// These name a guarantee under any key.
constexpr std::string_view kGuaranteeValues =
    "exactlyonce exactlyoncev2 exactlyoncebeta effectivelyonce atleastonce atmostonce readcommitted readuncommitted";

/// Whether `value` turns a guarantee on or off, given its `name`. A shop's `free_delivery=true` does not.
bool switches_guarantee(const std::string& name, const std::string& value) {
  if (!is_among(value, "none true false on off yes no 0 1 enabled disabled")) return false;
  const auto is_telling = [&](const std::string& word) {
    return word == "eos" || (value == "none" && is_among(word, "delivery semantic semantics"));
  };
  return mentions_any(letters_of(name), {"guarantee", "exactlyonce", "atleastonce", "atmostonce", "transactional"}) ||
         ranges::any_of(config::words_in_name(name), is_telling);
}

void add_guarantees_in_line(const std::string& line, std::vector<std::string>& found) {
  std::string name;
  for (const std::string& token : words_of(line, " \t=:,;.\"'{}[]()<>")) {
    if (token.starts_with('#') || token.starts_with("//")) return;
    const std::string word = letters_of(token);
    if (switches_guarantee(name, word)) {
      found.push_back(word);
      name.clear();
      continue;
    }
    if (is_among(word, kGuaranteeValues)) found.push_back(word);
    // A line of JSON can be a whole file.
    constexpr size_t kLongestName = 80;
    name.erase(0, std::max(name.size(), kLongestName) - kLongestName).append(" ").append(token);
  }
}

/// The guarantees that `entry` names, and the values of its switches for one, in one spelling: "exactlyonce", "none".
/// "" if it has neither. The result consists of fixed words, so it reveals no secret.
/// An entry can be a whole file in any format, so it is read as lines of names and values.
std::string guarantees_named_in(const FileEntry& entry) {
  std::vector<std::string> found;
  const std::string name = entry.role == FileEntry::Role::kOpaque ? "" : entry.own;
  for (const std::string& line : lines_of(name + " " + entry.value)) add_guarantees_in_line(line, found);
  return fmt::to_string(fmt::join(found, " "));
}

/// Whether the entry's name shows that any value of it chooses a guarantee.
bool is_guarantee_key(const FileEntry& entry) {
  const std::string letters = letters_of(entry.own);
  return letters.ends_with("guarantee") || letters.ends_with("semantic") || letters.ends_with("deliverysemantics");
}

/// A part of a name can be the key of a map, and so a secret.
std::string recorded_name(const JudgedEntry& judged) {
  const FileEntry& entry = judged.entry;
  if (entry.role != FileEntry::Role::kOption) return entry.name;
  const std::string printable = config::printable_name(entry.own);
  return printable.ends_with('*') ? replaced(entry.name, entry.own, printable) : entry.name;
}

Disclosure disclosure_of(const JudgedEntry& judged) {
  if (judged.category == kCredentialCategory) return Disclosure::kSecret;
  if (judged.category == kQueryCategory) return Disclosure::kQuery;
  // In a variable, a word such as "token" can belong to the chosen name or to the setting.
  const std::string& own = judged.entry.own;
  const bool may_be_secret =
      !mentions(own, ".") && without_chosen_name(own) != own && secrets::may_be_secret_setting(own);
  return judged.category.is_public && !may_be_secret ? Disclosure::kSetting : Disclosure::kUnknown;
}

LinkedKey recorded_key(const JudgedEntry& judged, const std::string& declared_version) {
  const FileEntry& entry = judged.entry;
  const KeyCategory& category = judged.category;
  // An image's digest would look like the host after a password.
  const RecordedValue value = category == kImageCategory
                                  ? RecordedValue{entry.value, entry.value}
                                  : recorded_value(entry.own, entry.value, disclosure_of(judged));
  LinkedKey key{.name = recorded_name(judged),
                .file = judged.path,
                .line = static_cast<uint32_t>(entry.line),
                .value = value.shown,
                .normalized = judged.exact.value_or(value.normalized),
                .category = std::string(category.name),
                .scope = entry.scope,
                .hidden = value.hidden};
  const bool has_context = entry.context != FileEntry::Context::kNone;
  if (has_context) key.category = category_of_context(entry.context);
  if (category == kImageCategory && !has_context) {
    key.critical = engine_version_of_image(entry.value, declared_version);
  } else if (category == kVersionCategory) {
    key.critical = minor_version_in(entry.value).empty() ? key.normalized : minor_version_in(entry.value);
  } else if (category == kCredentialCategory) {
    if (judged.is_needed || has_context) key.critical = "(set)";
  } else if (category.critical || has_context) {
    key.settings = judged.settings;
    if (!judged.exact) key.critical = key.normalized.empty() ? "(empty)" : key.normalized;
  } else if (category == kApplicationCategory) {
    key.critical = guarantees_named_in(entry);
    if (key.critical.empty() && is_guarantee_key(entry)) key.critical = key.normalized;
  }
  return key;
}

}  // namespace

Result<std::vector<LinkedKey>> linked_keys_of(const std::vector<std::string>& paths, const Importer& importer,
                                              const RealInputs& inputs, const Choices& choices) {
  std::vector<JudgedEntry> all;
  std::vector<FileEntry> entries;
  std::map<std::string, int> entries_at;
  for (const std::string& path : paths) {
    const Result<config::TextFile> file = config::read_text_file(path);
    if (!file) return std::unexpected(file.error());
    for (const FileEntry& entry : entries_of_file(*file, importer, inputs)) {
      all.push_back({entry, std::filesystem::path(path).lexically_normal().string(), file->place(entry.line),
                     category_of_entry(entry, importer.name)});
      all.back().is_needed = is_engine_credential(entry, importer.name);
      ++entries_at[all.back().place];
      entries.push_back(entry);
    }
  }
  const std::vector<Choice> chosen = choices.all();
  std::string declared_version;
  for (JudgedEntry& judged : all) {
    find_settings(judged, importer.system, chosen, entries_at[judged.place] == 1);
    if (judged.category == kApplicationCategory &&
        (!judged.settings.empty() || is_unresolved_entry(judged.entry, choices)))
      judged.category = kEngineCategory;
    if (names_the_group(judged.entry, entries, importer.name)) judged.category = kEngineCategory;
    if (judged.category == kVersionCategory) declared_version = minor_version_in(judged.entry.value);
  }
  follow_placeholders(all);
  std::vector<LinkedKey> keys;
  for (const JudgedEntry& judged : all) keys.push_back(recorded_key(judged, declared_version));
  if (importer.name == "flink")
    for (LinkedKey& key : keys) describe_flink_edits(inputs, choices.value_of<std::string>("flink_version", ""), key);
  return keys;
}

}  // namespace wavetank::imports
