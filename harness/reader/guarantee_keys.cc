// A short form only sets `guarantee`, so a scenario is written and compared by that key alone.
#include "harness/reader/guarantee_keys.h"

#include <fmt/format.h>

#include <utility>

#include "base/enum_option.h"

namespace wavetank::harness {
namespace {

Option guarantee_flag_option(std::string_view flag) {
  Option option;
  option.name = flag;
  option.type = OptionType::kBoolean;
  option.summary = guarantee_flag_summary(flag);
  option.set = [flag](void* object, std::string_view text) -> Result<void> {
    bool asked = false;
    if (Result<void> read = parse_option(text, asked); !read) return read;
    ExpectedGuarantee& expected = *static_cast<ExpectedGuarantee*>(object);
    if (asked) expected.flags.ask(flag);
    expected.setting = expected.flags.guarantee();
    return {};
  };
  option.get = [](const void* /*object*/) { return std::string(); };
  return option;
}

}  // namespace

void GuaranteeFlags::ask(std::string_view flag) {
  no_loss |= flag != "at_most_once";
  no_duplicate |= flag != "at_least_once";
}

GuaranteeSetting GuaranteeFlags::guarantee() const {
  if (no_loss) return no_duplicate ? GuaranteeSetting::kExactlyOnce : GuaranteeSetting::kAtLeastOnce;
  return no_duplicate ? GuaranteeSetting::kAtMostOnce : GuaranteeSetting::kNone;
}

std::string guarantee_flag_summary(std::string_view flag) {
  return fmt::format("`true` is short for `guarantee: {}`, and `false` for `none`.", flag);
}

OptionTable guarantee_options(std::string summary) {
  return {"expect",
          {enum_option("guarantee", &ExpectedGuarantee::setting, std::move(summary))
               .one_of({"auto", "exactly_once", "at_least_once", "at_most_once", "none"}),
           guarantee_flag_option("exactly_once"), guarantee_flag_option("at_least_once"),
           guarantee_flag_option("at_most_once")}};
}

}  // namespace wavetank::harness
