// Generates the parts of docs/reference/keys/README.md and docs/reference/checks.md that describe applications.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "real/application/terms.h"
#include "real/cause/known_patterns.h"
#include "real/services/recipe.h"
#include "real/spec/application.h"
#include "scenarios/text/field_list.h"
#include "scenarios/text/fields.h"
#include "tests/systems/generated_page.h"

namespace wavetank::real {
namespace {

std::string manual_key_table(const std::vector<scenarios::Field>& fields) {
  std::string text = "| key | value | default | description |\n|---|---|---|---|\n";
  for (const scenarios::Field& field : fields)
    text += fmt::format("| `{}` | {} | {} | {} |\n", field.path, scenarios::type_words(field),
                        field.required               ? "required"
                        : field.default_text.empty() ? ""
                                                     : "`" + field.default_text + "`",
                        field.summary);
  return text;
}

std::vector<scenarios::Field> manual_application_fields() {
  std::vector<scenarios::Field> fields;
  for (const scenarios::Field& field : scenarios::all_fields({&application_kind(), 1}))
    if (application_options().find(field.path.substr(0, field.path.find('.'))) != nullptr) fields.push_back(field);
  return fields;
}

std::vector<scenarios::Field> manual_recipe_fields() {
  scenarios::FieldList fields(application_kind());
  fields.take();  // A new list has the keys of a scenario, which a recipe lacks.
  for (const Option& key : recipe_options().options()) fields.add_option(key, key.name);
  fields.add_table("timeouts.NAME", recipe_timeout_options());
  return fields.take();
}

TEST(Manual, the_reference_has_every_key_of_an_application) {
  const std::string text = fmt::format(
      "{}\nThe keys of `system: application`, which [`wavetank test`](test/application.md) runs. `faults` and `expect` "
      "are as above.\n\n{}\n## Recipes\n\nThe keys of a [recipe file](test/recipes.md#your-own-recipe), which a "
      "service names with `use`.\n\n{}",
      systems::kApplicationsHeading, manual_key_table(manual_application_fields()),
      manual_key_table(manual_recipe_fields()));
  systems::expect_up_to_date("docs/reference/keys/README.md", text);
}

TEST(Manual, the_checks_page_has_every_check_and_cause_of_an_application) {
  std::string text = fmt::format(
      "{}\n[`wavetank test`](test/application.md) checks an application from outside.\n\n"
      "| Check | Invariant |\n|---|---|\n",
      systems::kApplicationsHeading);
  for (const ApplicationCheck& check : application_checks())
    text += fmt::format("| `{}` | {} |\n", check.name, check.description);
  text +=
      "\n### Causes\n\nA failed real run names the [cause](test/causes.md) that its requests prove, or else "
      "`unknown`. Some causes have several forms.\n\n| Cause | What happened | Usual cure |\n|---|---|---|\n";
  for (const Pattern& each : kKnownPatterns) {
    text += fmt::format("| `{}` | {}. | {} |\n", each.name, each.title, each.cure);
    EXPECT_NE(explain_check_or_cause(each.name).find(each.cure), std::string::npos);
  }
  systems::expect_up_to_date("docs/reference/checks.md", text);
}

TEST(Manual, every_pattern_of_the_sources_is_listed) {
  size_t defined = 0;
  for (const auto& file : std::filesystem::recursive_directory_iterator(std::string(kSourceFolder) + "/real")) {
    const std::string text = file.is_regular_file() ? systems::source_text(file.path()) : "";
    for (size_t at = 0; (at = text.find("constexpr Pattern k", at + 1)) != std::string::npos;) ++defined;
  }
  EXPECT_EQ(defined, std::size(kKnownPatterns) + 2) << "besides the list itself and `unknown`";
}

}  // namespace
}  // namespace wavetank::real
