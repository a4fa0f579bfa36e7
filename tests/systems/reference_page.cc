// Generates docs/reference/keys/README.md: every key of a scenario, and the differences from the real systems.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "scenarios/text/fields.h"
#include "systems/built_in.h"
#include "tests/systems/generated_page.h"

namespace wavetank::scenarios {
namespace {

/// A table's cell: no bar may end it.
std::string cell(std::string text) {
  for (size_t bar = text.find('|'); bar != std::string::npos; bar = text.find('|', bar + 2)) text.insert(bar, "\\");
  return text;
}

constexpr std::string_view kKeyTableHead = "| key | value | default | description |\n|---|---|---|---|\n";

std::string default_cell(const Field& field) {
  if (field.required) return "required";
  if (field.default_text.empty()) return field.assumed ? "none (assumed)" : "";
  return fmt::format("`{}`{}", cell(field.default_text), field.assumed ? " (assumed)" : "");
}

std::string key_row(const Field& field) {
  return fmt::format("| `{}` | {} | {} | {} |\n", field.path, type_words(field), default_cell(field),
                     cell(field.summary));
}

std::string common_keys_section(const std::vector<Field>& common) {
  if (common.empty()) return {};
  std::string text = fmt::format(
      "\n## Common keys\n\nMost scenarios need only these keys, which `wavetank explain` also lists. The sections "
      "below have all keys.\n\n{}",
      kKeyTableHead);
  for (const Field& field : common) text += key_row(field);
  return text;
}

/// Each name once, with the systems that declare it.
std::string differences_section(std::span<const SystemKind> systems) {
  std::vector<std::pair<DifferenceName, std::vector<std::string_view>>> rows;
  for (const SystemKind& kind : systems)
    for (const DifferenceName& difference : kind.differences) {
      auto row = std::ranges::find(rows, difference.name, [](const auto& each) { return each.first.name; });
      if (row == rows.end()) row = rows.insert(row, {difference, {}});
      row->second.push_back(kind.name);
    }
  if (rows.empty()) return {};
  std::string text =
      "\n## Differences\n\nThe names for `expect.accept`. [Results](results.md#caveats) explains when a difference "
      "makes "
      "a run inconclusive.\n\n| name | systems | description |\n|---|---|---|\n";
  for (const auto& [difference, names] : rows)
    text += fmt::format("| `{}` | {} | {} |\n", difference.name, fmt::join(names, ", "),
                        cell(std::string(difference.sentence)));
  return text;
}

std::string reference_page(std::span<const SystemKind> systems) {
  std::string page =
      "# Scenario reference\n\n"
      "Every key of a scenario file. This page is generated; [Scenarios](model/scenarios.md) is the introduction, and\n"
      "[Checks](checks.md) lists the invariants. `wavetank explain KEY` shows one entry, and `wavetank schema` prints\n"
      "the keys as a JSON Schema. Units are mandatory; a duration can combine several, as in `4m30s`. The defaults "
      "are\n"
      "those of `engine.profile: wavetank`; [Model](model/systems/flink.md) lists the values of the Flink profiles.\n"
      "A default marked *assumed* stands for your load or machines, and a result [names it](model/margins.md).\n";
  const std::vector<Field> fields = all_fields(systems);
  page += common_keys_section(common_fields(systems, fields));
  std::string section;
  for (const Field& field : fields) {
    const std::string head = field.path.substr(0, field.path.find_first_of(".["));
    if (head == field.path) {
      const bool first_plain = section.empty() && field.type != OptionType::kSection;
      if (first_plain || field.type == OptionType::kSection)
        page += fmt::format("\n## {}\n\n{}{}", first_plain ? "Top-level keys" : "`" + head + "`",
                            first_plain ? "" : field.summary + "\n\n", kKeyTableHead);
      section = head;
      if (field.type == OptionType::kSection) continue;
    }
    page += key_row(field);
  }
  return page + differences_section(systems);
}

TEST(Manual, the_reference_page_is_up_to_date) {
  systems::expect_up_to_date("docs/reference/keys/README.md", reference_page(systems::built_in_systems()));
}

}  // namespace
}  // namespace wavetank::scenarios
