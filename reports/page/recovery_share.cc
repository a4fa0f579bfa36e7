// Parts of recoveries side by side, on a common scale.
#include "reports/page/recovery_share.h"

#include <fmt/format.h>

#include "reports/page/sections.h"

namespace wavetank::reports {

void write_parts(Html& html, const std::vector<RecoveryPart>& parts, Duration longest) {
  html.in("svg", {{"class", "bar"}, {"aria-hidden", "true"}}, [&] {
    Duration before;
    for (const RecoveryPart& part : parts) {
      html.in("rect",
              {{"class", std::string(part.style)},
               {"x", percent(static_cast<double>(before.ns), static_cast<double>(longest.ns))},
               {"width", percent(static_cast<double>(part.length.ns), static_cast<double>(longest.ns))},
               {"height", "18"}},
              [&] { html.element("title", fmt::format("{} {}", part.name, for_people(part.length))); });
      before += part.length;
    }
  });
  const Element ul(html, "ul", {{"class", "phases"}});
  for (const RecoveryPart& part : parts) {
    const Element li(html, "li", explained(part.name));
    html.in("svg", {{"class", "swatch"}, {"aria-hidden", "true"}}, [&] {
      html.empty("rect", {{"class", std::string(part.style)}, {"width", "12"}, {"height", "12"}, {"y", "2"}});
    });
    html.text(fmt::format("{} {}", part.name, for_people(part.length)));
  }
}

}  // namespace wavetank::reports
