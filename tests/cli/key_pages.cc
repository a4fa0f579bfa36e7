// Generates docs/reference/keys: every key of a scenario and of a recipe, and the differences from the real systems.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <map>

#include "base/ranges.h"
#include "cli/program/commands.h"
#include "engine/registry/built_in.h"
#include "harness/reader/fields.h"
#include "tester/spec/application.h"
#include "tests/cli/reference_tables.h"
#include "tests/engine/registry/generated_page.h"

namespace wavetank::cli {
namespace {

using harness::Field;

std::string default_cell(const Field& field) {
  if (field.required) return "required";
  if (field.usual_default.empty()) return field.assumed ? "none (assumed)" : "";
  return fmt::format("`{}`{}", table_cell(field.usual_default), field.assumed ? " (assumed)" : "");
}

std::string key_table(const std::vector<Field>& fields) {
  std::string text = "| key | value | default | description |\n|---|---|---|---|\n";
  for (const Field& field : fields)
    text += fmt::format("| `{}` | {} | {} | {}{} |\n", field.path, harness::type_words(field), default_cell(field),
                        table_cell(field.summary + field.other_defaults), links_to_rules(field.path, "../"));
  return text;
}

/// The keys, with all below them, that only the `barrier` engine, `explore` or a developer of engines needs.
constexpr std::string_view kDeveloperKeys[] = {
    // Features that Flink lacks
    "engine.checkpoint.rollback", "engine.checkpoint.may_double", "engine.retention.waits_for_job",
    "engine.failover.takeover", "engine.restart.blocklist", "engine.restart.quarantine", "engine.transaction_renewal",
    "engine.growing_timeouts", "engine.standby_workers", "engine.deployment",
    // The engine's own protocols
    "engine.consensus", "engine.replication", "engine.retry_budget", "engine.queues", "engine.channel.resend",
    "engine.channel.resend_max", "engine.channel.shared_from", "engine.channel.linger", "engine.channel.reconnect",
    // Faults against those protocols, and what a search writes
    "faults[].duplicate", "faults[].echo", "faults[].corrupt", "faults[].second_instance", "faults[].anchor"};

bool is_within(std::string_view path, std::string_view section) {
  return path.starts_with(section) &&
         (path.size() == section.size() || path[section.size()] == '.' || path[section.size()] == '[');
}

/// The place in `common` of the first key that is `field`, or is above or below it; the size of `common` if there is
/// none.
size_t place_among(const Field& field, const std::vector<Field>& common) {
  const auto is_related = [&](const Field& each) {
    return is_within(each.path, field.path) || is_within(field.path, each.path);
  };
  return static_cast<size_t>(ranges::find_if(common, is_related) - common.begin());
}

/// A table each for the common keys, the other ones, and those for developers. A single table has no heading.
std::string grouped_key_tables(std::vector<Field> fields, const std::vector<Field>& common) {
  constexpr std::string_view kHeadings[] = {"Common keys", "Other keys",
                                            "Keys for `barrier`, `explore` and developers of engines"};
  ranges::stable_sort(fields, {}, [&](const Field& field) { return place_among(field, common); });
  std::map<size_t, std::vector<Field>> groups;  // by the index of their heading
  for (const Field& field : fields) {
    const bool is_common = place_among(field, common) < common.size();
    const bool for_developers =
        ranges::any_of(kDeveloperKeys, [&](std::string_view key) { return is_within(field.path, key); });
    groups[is_common ? 0 : for_developers ? 2 : 1].push_back(field);
  }
  if (groups.size() <= 1) return key_table(fields);
  std::vector<std::string> parts;
  for (const auto& [heading, keys] : groups)
    parts.push_back(fmt::format("## {}\n\n{}", kHeadings[heading], key_table(keys)));
  return fmt::to_string(fmt::join(parts, "\n"));
}

std::string key_page(std::string_view title, std::string_view introduction, std::string_view table) {
  return fmt::format("# {}\n\n{}\n\n{}\n\n{}", title, kGeneratedNote, introduction, table);
}

/// Each name once, with the systems that declare it.
std::string differences_page(std::span<const SystemKind> systems) {
  std::vector<std::pair<DifferenceName, std::vector<std::string_view>>> rows;
  for (const SystemKind& kind : systems)
    for (const DifferenceName& difference : kind.differences) {
      auto row = ranges::find(rows, difference.name, [](const auto& each) { return each.first.name; });
      if (row == rows.end()) row = rows.insert(row, {difference, {}});
      row->second.push_back(kind.name);
    }
  std::string table = "| name | systems | description |\n|---|---|---|\n";
  for (const auto& [difference, names] : rows)
    table += fmt::format("| `{}` | {} | {} |\n", difference.name, fmt::join(names, ", "),
                         table_cell(std::string(difference.sentence)));
  return key_page("Differences from the real systems",
                  "These are the names for `expect.accept`. [Results](../results.md#caveats) explains when a "
                  "difference makes a run inconclusive. Those of `barrier` include Flink's.",
                  table);
}

constexpr std::string_view kKeysIntroduction =
    "These pages list every key of a scenario. [Write a scenario](../../model/scenarios.md) is the introduction.\n"
    "`wavetank explain KEY` shows one key with its rules, and `wavetank schema` prints all keys as a JSON Schema.\n\n"
    "Units are mandatory, and a duration can combine several, as in `4m30s`. A key that several systems share has the\n"
    "default of a Flink job [in production](../model/scenarios.md#defaults).\n"
    "A default marked *assumed* stands for your load or machines, and a result [names "
    "it](../model/results.md#assumptions).";

constexpr std::string_view kFurtherKeyPages =
    "| [differences](differences.md) | The names for `expect.accept`. |\n"
    "| [application](application.md) | The keys of a scenario for `wavetank test`. |\n"
    "| [recipe](recipe.md) | The keys of a recipe file. |\n";

/// The text of each page, by its file name. A section of a model's scenario has a page, and the index has the rest.
std::map<std::string, std::string> key_pages(std::span<const SystemKind> systems) {
  const std::vector<Field> fields = harness::all_fields(systems);
  std::map<std::string, std::string> pages;
  std::string index = "| page | contents |\n|---|---|\n";
  const std::vector<Field> common = harness::common_fields(systems, fields);
  std::vector<Field> rest = fields;
  std::vector<Field> sections = fields;
  ranges::stable_sort(sections, {}, [&](const Field& field) { return place_among(field, common); });
  for (const Field& section : sections) {
    if (section.type != OptionType::kSection || section.path.find_first_of(".[") != std::string::npos) continue;
    const auto is_inside = [&](const Field& field) { return is_within(field.path, section.path); };
    std::vector<Field> inside;
    for (const Field& field : fields)
      if (is_inside(field) && field.path != section.path) inside.push_back(field);
    std::erase_if(rest, is_inside);
    index += fmt::format("| [`{0}`]({0}.md) | {1} |\n", section.path, table_cell(section.summary));
    pages[section.path + ".md"] =
        key_page(fmt::format("Keys of `{}`", section.path), section.summary + links_to_rules(section.path, "../"),
                 grouped_key_tables(inside, common));
  }
  std::erase_if(rest, [&](const Field& field) { return place_among(field, common) < common.size(); });
  pages["README.md"] = key_page("Scenario keys", kKeysIntroduction,
                                fmt::format("## Common keys\n\nMost models need only these keys.\n\n{}\n## All "
                                            "sections\n\n{}{}\n## Other top-level keys\n\n{}",
                                            key_table(common), index, kFurtherKeyPages, key_table(rest)));
  pages["differences.md"] = differences_page(systems);
  pages["application.md"] = key_page("Keys of an application",
                                     "These are the keys of `system: application`, which [`wavetank "
                                     "test`](../../test/application.md) runs. It also has\n[`faults`](faults.md) and "
                                     "[`expect`](expect.md).",
                                     key_table(application_fields()));
  pages["recipe.md"] = key_page(
      "Keys of a recipe",
      "These are the keys of a [recipe file](../test/recipes.md#your-own-recipe), which a service names with `use`.",
      key_table(recipe_fields()));
  return pages;
}

TEST(Manual, the_keys_for_developers_exist) {
  const std::vector<Field> fields = harness::all_fields(registry::built_in_systems());
  for (const std::string_view key : kDeveloperKeys) EXPECT_TRUE(ranges::contains(fields, key, &Field::path)) << key;
}

TEST(Manual, the_pages_of_keys_are_up_to_date) {
  use_program(built_in_program());
  const std::filesystem::path folder = "docs/reference/keys";
  const auto pages = key_pages(registry::built_in_systems());
  for (const auto& [name, text] : pages) registry::expect_up_to_date(folder / name, text);
  for (const auto& file : std::filesystem::directory_iterator(kSourceFolder / folder))
    EXPECT_TRUE(pages.contains(file.path().filename())) << "no section has the page " << file.path();
}

}  // namespace
}  // namespace wavetank::cli
