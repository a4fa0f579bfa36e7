// Parts of recoveries side by side: those of one on their common scale, those of a whole suite in shares.
#include "reports/page/recovery_share.h"

#include "reports/ink.h"
#include "reports/page/sections.h"
#include "reports/real_text.h"

namespace wavetank::reports {

void write_parts(Html& html, const std::vector<RecoveryPart>& parts, Duration longest,
                 const std::function<std::string(Duration)>& figure) {
  html.in("svg", {{"class", "bar"}, {"aria-hidden", "true"}}, [&] {
    Duration before;
    for (const RecoveryPart& part : parts) {
      html.in("rect",
              {{"class", std::string(part.style)},
               {"x", percent(static_cast<double>(before.ns), static_cast<double>(longest.ns))},
               {"width", percent(static_cast<double>(part.length.ns), static_cast<double>(longest.ns))},
               {"height", "18"}},
              [&] { html.element("title", fmt::format("{} {}", part.name, figure(part.length))); });
      before += part.length;
    }
  });
  html.in("ul", {{"class", "phases"}}, [&] {
    for (const RecoveryPart& part : parts)
      html.in("li", explained(part.name), [&] {
        html.in("svg", {{"class", "swatch"}, {"aria-hidden", "true"}}, [&] {
          html.empty("rect", {{"class", std::string(part.style)}, {"width", "12"}, {"height", "12"}, {"y", "2"}});
        });
        html.text(fmt::format("{} {}", part.name, figure(part.length)));
      });
  });
}

void write_recovery_share(Html& html, const scenarios::SuiteResult& suite) {
  const std::vector<RecoveryPart> parts = parts_of(suite);
  if (parts.empty() || has_real_runs(suite)) return;
  Duration total;
  for (const RecoveryPart& part : parts) total += part.length;
  uint64_t recoveries = 0;
  for (const scenarios::RunResult& run : suite.runs) recoveries += run.episodes.size();
  html.in("div", {{"class", "time-share"}}, [&] {
    html.element(
        "p", {{"class", "axis-name"}},
        fmt::format("Time by phase, over {}", recoveries == 1 ? "1 recovery" : grouped(recoveries) + " recoveries"));
    write_parts(html, parts, total, [total](Duration length) {
      const double share = 100 * static_cast<double>(length.ns) / static_cast<double>(total.ns);
      return share < 0.5 ? std::string("< 1 %") : fmt::format("{:.0f} %", share);
    });
  });
}

}  // namespace wavetank::reports
