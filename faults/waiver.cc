// The wording of waivers.
#include "faults/waiver.h"

#include <fmt/format.h>

namespace wavetank::faults {
namespace {

constexpr std::string_view kNotChecked = "not checked: ";

}  // namespace

std::string waiver_text(std::string_view part, std::string_view reason, uint64_t count) {
  std::string text = fmt::format("{}{}{}{}", part, part.empty() ? "" : " ", kNotChecked, reason);
  if (count > 0) text += fmt::format(" ({} case{})", count, count == 1 ? "" : "s");
  return text;
}

}  // namespace wavetank::faults
