// `wavetank init`: writes a commented starter scenario and never overwrites a file.
#include <fmt/format.h>

#include <filesystem>

#include "base/escape.h"
#include "base/io/output_file.h"
#include "base/program_name.h"
#include "base/ranges.h"
#include "cli/common/commands.h"
#include "cli/common/output.h"
#include "cli/common/program.h"
#include "harness/reader/name.h"
#include "harness/reader/reader.h"
#include "harness/reader/system_alias.h"
#include "harness/reader/yaml_text.h"

namespace wavetank::cli {
namespace {

/// Every key of `table` with its value in `object`, below its description.
std::string keys_with_defaults(const OptionTable& table, void* object, const std::string& indent) {
  std::string text;
  for (const Option& option : table.options()) {
    if (!option.summary.empty()) text += fmt::format("{}# {}\n", indent, escape::terminal(option.summary));
    if (option.section != nullptr)
      text += fmt::format("{}{}:\n{}", indent, option.name,
                          keys_with_defaults(*option.section, option.enter(object), indent + "  "));
    else if (option.get_list)
      text += fmt::format("{}{}: {}\n", indent, option.name, harness::yaml_text(option.get_list(object)));
    else if (const std::string value = option.get ? option.get(object) : ""; !value.empty())
      text += fmt::format("{}{}: {}\n", indent, option.name, escape::yaml(value));
    else
      text += fmt::format("{}# {}:\n", indent, option.name);
  }
  return text;
}

/// For a system that brings no example: its keys, and one crash.
std::string default_example(const SystemKind& kind) {
  const std::unique_ptr<System> system = kind.make();
  std::string text;
  for (const Section& section : system->sections())
    text += section.key.empty()
                ? "\n" + keys_with_defaults(*section.options, section.values, "")
                : fmt::format("\n{}:\n{}", section.key, keys_with_defaults(*section.options, section.values, "  "));
  const Roster roster = system->roster();
  const auto victim =
      ranges::find_if(roster.nodes, [&](const NodePlace& node) { return !roster.role_of(node.id).client; });
  if (victim == roster.nodes.end()) return text;
  const Duration quarter = 1_ms * (system->duration() / 4_ms);
  return text + for_this_program("\n# `wavetank explain faults` lists every kind of fault.\n") +
         fmt::format("faults:\n  - {{id: crash, at: {0}, kill: {1}, restart_after: {0}}}\n", format_option(quarter),
                     escape::yaml(victim->name));
}

std::string starter_text(const std::string& path, const std::string& system) {
  const SystemKind& kind =
      system.empty() ? harness::default_system(program().systems) : *harness::find_system(program().systems, system);
  const std::string stem = harness::as_scenario_name(std::filesystem::path(path).stem().string());
  const SystemKind* const named_default = harness::find_system(program().systems, harness::kDefaultSystem);
  const std::string_view default_name = named_default != nullptr ? harness::kDefaultSystem : kind.name;
  const std::string text = fmt::format(
      "# A Wavetank scenario: a system, the faults to inject and the expected outcome.\n"
      "# `{} explain KEY` describes any key.\n"
      "version: 2\n"
      "name: {}\n"
      "system: {}\n",
      program_command(), escape::yaml(stem.empty() ? "scenario" : stem),
      escape::yaml(system.empty() ? default_name : std::string_view(system)));
  return text + (kind.example.empty() ? default_example(kind) : std::string(kind.example));
}

}  // namespace

int write_starter_scenario(const InitRequest& request) {
  const std::string path = request.paths.empty() ? "scenario.yaml" : request.paths.front();
  const std::string shown = escape::terminal(path);
  const Result<void> written = io::write_file(path, starter_text(path, request.system), io::IfExists::kFail);
  if (!written && written.error().code == ErrorCode::kInvalid)
    return usage_failure("{} already exists; choose a new file name, for example `wavetank init my-job.yaml`", shown);
  if (!written) {
    print_error("{}", escape::terminal(written.error().message));
    return written.error().code == ErrorCode::kNotFound ? kUsageError : kOwnFailure;
  }
  if (path != "-") fmt::print("Created {}. Run it with:\n  {} run {}\n", shown, program_command(), escape::shell(path));
  return kHeld;
}

}  // namespace wavetank::cli
