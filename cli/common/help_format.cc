// `--help` shows a command's main options, and `--help-all` all of them in groups, without CLI11's own notation.
#include "cli/common/help_format.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iterator>
#include <memory>
#include <sstream>
#include <string_view>
#include <utility>

#include "base/check.h"
#include "base/ranges.h"
#include "cli/common/main_options.h"
#include "cli/common/program.h"
#include "reports/text/wrapped.h"

namespace wavetank::cli {
namespace {

/// The group of an option that declares none.
constexpr const char* kUngrouped = "Options";

/// The commands with too many options for one list.
constexpr std::string_view kGroupedCommands[] = {"run", "test", "explore", "sweep"};

struct HelpGroupRow {
  const char* title;
  const char* options;  ///< in the order of the help; a command need not have them all
};

/// These follow the main options and the groups that a command declares itself.
constexpr HelpGroupRow kHelpGroups[] = {
    {"Installation", "--install-flink"},
    {"Selecting runs", "--seed --seeds --only --tag --filter --failed --shard"},
    {"Generating plans", "--list-settings --no-faults --corpus"},
    {"Failures", "--failures --worst --shrink --max-fail --accept-setting --anchored --timeline"},
    {"Reports",
     "--json --junit --csv --title --baseline --noise-floor --fail-on-slower --format --profile --prometheus "
     "--openmetrics --openmetrics-start --perfetto --trace --rows"},
};

struct HelpGroup {
  std::string title;
  std::vector<const CLI::Option*> options;
};

/// The groups as the command declares them.
std::vector<HelpGroup> declared_groups(const CLI::App& command) {
  std::vector<HelpGroup> groups;
  for (const std::string& title : command.get_groups())
    if (!title.empty())
      groups.push_back({title, command.get_options([&](const CLI::Option* option) {
                          return option->nonpositional() && option->get_group() == title;
                        })});
  return groups;
}

std::vector<std::string> option_names_in(const HelpGroupRow& row) {
  std::istringstream names(row.options);
  return {std::istream_iterator<std::string>(names), {}};
}

/// Moves the options called `names` out of `rest`.
HelpGroup take_group(std::string title, const std::vector<std::string>& names, std::vector<const CLI::Option*>& rest) {
  HelpGroup group{std::move(title), {}};
  for (const std::string& name : names) {
    const auto found = ranges::find_if(rest, [&](const CLI::Option* option) { return option->check_name(name); });
    if (found == rest.end()) continue;
    group.options.push_back(*found);
    rest.erase(found);
  }
  return group;
}

/// The groups of `--help-all`.
std::vector<HelpGroup> help_groups(const CLI::App& command) {
  std::vector<HelpGroup> groups = declared_groups(command);
  const auto ungrouped = ranges::find(groups, kUngrouped, &HelpGroup::title);
  if (ungrouped == groups.end() || command.get_parent() == nullptr ||
      ranges::count(kGroupedCommands, std::string_view(command.get_name())) == 0)
    return groups;
  std::vector<const CLI::Option*> rest = std::move(ungrouped->options);
  groups.erase(ungrouped);
  std::vector<std::string> common = main_options_of(command.get_name());
  common.insert(common.end(), {"--set", "--jobs", "--help", "--help-all"});
  groups.insert(groups.begin(), take_group("Common options", common, rest));
  for (const HelpGroupRow& row : kHelpGroups) groups.push_back(take_group(row.title, option_names_in(row), rest));
  groups.push_back({"Advanced", std::move(rest)});
  return groups;
}

/// The options of `--help`; empty if it shows all.
std::vector<const CLI::Option*> main_options(const CLI::App& command) {
  if (command.get_parent() == nullptr) return {};
  std::vector<const CLI::Option*> options;
  for (const std::string& name : main_options_of(command.get_name())) {
    const CLI::Option* const option = command.get_option_no_throw(name);
    CHECK(option != nullptr || !program().built_in, "'{}' lacks its main option {}", command.get_name(), name);
    if (option != nullptr) options.push_back(option);
  }
  if (!options.empty()) options.push_back(command.get_help_all_ptr());
  return options;
}

/// `text` without the examples that use an option of `command` which is not among those `shown`.
std::string without_advanced_examples(const std::string& text, const CLI::App& command,
                                      const std::vector<const CLI::Option*>& shown) {
  const auto is_hidden = [&](const std::string& word) {
    const CLI::Option* const option =
        word.starts_with("--") ? command.get_option_no_throw(word.substr(0, word.find('='))) : nullptr;
    return option != nullptr && ranges::find(shown, option) == shown.end();
  };
  std::string kept;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    for (std::string next; line.ends_with('\\') && std::getline(lines, next);) line += "\n" + next;
    std::istringstream words(line);
    if (!line.starts_with("  wavetank ") || std::none_of(std::istream_iterator<std::string>(words), {}, is_hidden))
      kept += line + "\n";
  }
  return kept;
}

class HelpFormatter final : public CLI::Formatter {
 public:
  HelpFormatter() { label("SUBCOMMAND", "COMMAND"); }

  std::string make_help(const CLI::App* command, std::string name, CLI::AppFormatMode mode) const override {
    std::string text = make_description(command) + make_usage(command, std::move(name)) + make_positionals(command);
    if (const auto shown = main_options(*command); mode != CLI::AppFormatMode::All && !shown.empty())
      return without_advanced_examples(text + make_group("Common options", false, shown) + "\n" + make_footer(command),
                                       *command, shown);
    for (const HelpGroup& group : help_groups(*command))
      if (!group.options.empty()) text += make_group(group.title, false, group.options);
    return text + make_subcommands(command, CLI::AppFormatMode::Normal) + "\n" + make_footer(command);
  }

  /// Without the "{auto}" that follows a flag with an optional value.
  std::string make_option_name(const CLI::Option* option, bool positional) const override {
    const std::string name = CLI::Formatter::make_option_name(option, positional);
    return name.substr(0, name.find('{'));
  }

  std::string make_option_opts(const CLI::Option* option) const override {
    std::string text = CLI::Formatter::make_option_opts(option);
    for (const char* notation : {" REQUIRED", " Needs:", " Excludes:"})
      text.resize(std::min(text.size(), text.find(notation)));
    return text.starts_with(" [=") ? text.substr(1) : text;
  }

  /// Keeps descriptions, which start in column 30, within 100 columns. The usage line shows the required arguments.
  std::string make_option_desc(const CLI::Option* option) const override {
    const bool required = option->get_required() && option->nonpositional();
    return reports::wrapped(option->get_description() + (required ? "; required" : ""), 70);
  }
};

}  // namespace

void use_help_format(CLI::App& app) {
  app.formatter(std::make_shared<HelpFormatter>());
  app.set_help_all_flag("--help-all", "Show all options");
}

std::vector<const CLI::Option*> options_in_help_order(const CLI::App& command) {
  std::vector<const CLI::Option*> options =
      command.get_options([](const CLI::Option* option) { return option->get_positional(); });
  for (const HelpGroup& group : help_groups(command))
    options.insert(options.end(), group.options.begin(), group.options.end());
  return options;
}

std::string usage_of_option(const CLI::Option& option) {
  if (option.get_positional()) return option.get_name();
  const HelpFormatter formatter;
  return formatter.make_option_name(&option, false) + formatter.make_option_opts(&option);
}

}  // namespace wavetank::cli
