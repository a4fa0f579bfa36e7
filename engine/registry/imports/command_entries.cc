// One command can hold a heap size, a log level and a password, so each of its options is judged by itself.
#include "engine/registry/imports/command_entries.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/io/secrets/names.h"
#include "base/ranges.h"
#include "base/text.h"

namespace wavetank::imports {
namespace {

class CommandSplitter {
 public:
  explicit CommandSplitter(const FileEntry& owner) : owner_(owner) {}

  void split(const config::Command& words) {
    for (size_t i = 0; i < words.size(); ++i) {
      const std::string& word = words[i];
      const bool has_next = i + 1 < words.size();
      const bool is_class_path = i > 0 && is_among(words[i - 1], "-cp -classpath");
      if (word == "-jar" || (!word.starts_with('-') && !is_class_path)) after_java_ = false;
      if (has_next && is_among(word, "-c -ec -lc -xc -cx -exc -euc") && mentions_any(words[i + 1], {" ", "\n"})) {
        split_script(words[++i]);
      } else if (has_next && is_among(word, "-D --conf -c") && mentions(words[i + 1], "=")) {
        add_property(word == "-D" ? "-D" : "", words[++i]);
      } else if (word.starts_with("--conf=")) {
        add_property("", word.substr(word.find('=') + 1));
      } else if (word.starts_with("-D")) {
        add_property("-D", word.substr(2));
      } else if (word.starts_with("-X")) {
        add_jvm_option(word);
      } else if (word.starts_with("--") && mentions(word, "=")) {
        add_flag(word.substr(0, word.find('=')), word.substr(word.find('=') + 1));
      } else if (word.starts_with("--") || (word.size() == 2 && word.starts_with('-'))) {
        const bool has_value = has_next && (!words[i + 1].starts_with('-') || secrets::may_be_secret_setting(word));
        add_flag(word, has_value ? words[++i] : "true");
      } else {
        add(FileEntry::Role::kOpaque, std::to_string(++positionals_), "", word);
      }
      after_java_ = after_java_ || word == "java" || word.ends_with("/java");
    }
    after_java_ = false;
  }

  std::vector<FileEntry> entries;

 private:
  void add(FileEntry::Role role, const std::string& label, const std::string& own, const std::string& value) {
    entries.push_back({role, fmt::format("{}[{}]", owner_.name, label), own, value, owner_.line, owner_.scope,
                       owner_.resource, "", after_java_ ? FileEntry::Context::kJvm : owner_.context});
  }

  void add_flag(const std::string& flag, const std::string& value) {
    add(FileEntry::Role::kArgument, flag, flag, value);
    // A flag can be given several times, as `--jars` or `--add-opens` are.
    const auto earlier = ranges::find(entries, entries.back().name, &FileEntry::name);
    if (earlier == entries.end() - 1) return;
    earlier->value += "," + value;
    entries.pop_back();
  }

  void add_property(const std::string& prefix, const std::string& assignment) {
    const size_t equals = assignment.find('=');
    const std::string key = assignment.substr(0, equals);
    add(FileEntry::Role::kOption, prefix + key, key,
        equals == std::string::npos ? "true" : assignment.substr(equals + 1));
  }

  /// "-Xmx4g", "-XX:+UseG1GC", "-XX:MaxRAMPercentage=75".
  void add_jvm_option(const std::string& word) {
    const bool is_switch = word.starts_with("-XX:+") || word.starts_with("-XX:-");
    const size_t end = std::min(word.find_first_of(word.starts_with("-XX:") ? "=" : "0123456789:="), word.size());
    const std::string flag = is_switch ? "-XX:" + word.substr(5) : word.substr(0, end);
    std::string value = is_switch ? (word[4] == '+' ? "true" : "false") : word.substr(end);
    if (value.starts_with('=') || value.starts_with(':')) value.erase(0, 1);
    add(FileEntry::Role::kArgument, flag, flag, value);
  }

  void split_script(const std::string& script) {
    config::Properties assigned;
    for (const config::Command& command : config::commands_in_script(script, "", assigned)) split(command);
    for (const auto& [name, variable] : assigned.all()) add(FileEntry::Role::kVariable, name, name, variable.value);
  }

  const FileEntry& owner_;
  int positionals_ = 0;
  bool after_java_ = false;  // and before the jar or the main class
};

}  // namespace

bool holds_jvm_options(std::string_view name) {
  const std::string letters = letters_of(name);
  return letters.ends_with("opts") ||
         (mentions_any(letters, {"java", "jvm"}) && mentions_any(letters, {"opts", "options", "args", "flags"}));
}

std::vector<FileEntry> entries_of_command(const FileEntry& owner, const config::Command& words) {
  CommandSplitter splitter(owner);
  splitter.split(words);
  return std::move(splitter.entries);
}

}  // namespace wavetank::imports
