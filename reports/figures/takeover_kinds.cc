// Takeovers by scenario and role.
#include "reports/figures/takeover_kinds.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "base/ranges.h"

namespace wavetank::reports {
namespace {

using harness::Takeover;

std::pair<bool, Duration> rank_of(const Takeover* takeover) { return {takeover->censored, takeover->total()}; }

}  // namespace

std::vector<TakeoverKind> takeover_kinds(const harness::SuiteResult& suite) {
  std::map<std::tuple<std::string, std::string, bool, std::string>, std::vector<const Takeover*>> found;
  for (const harness::RunResult& run : suite.runs)
    for (const Takeover& each : run.takeovers)
      found[{run.scenario, run.path, each.of_broker, each.role}].push_back(&each);
  std::vector<TakeoverKind> kinds;
  for (auto& [key, all] : found) {
    ranges::stable_sort(all, {}, rank_of);
    kinds.push_back({std::get<0>(key), std::get<2>(key), std::move(all)});
  }
  ranges::stable_sort(kinds, std::ranges::greater(), [](const TakeoverKind& kind) { return rank_of(&kind.longest()); });
  return kinds;
}

std::string length_of(const Takeover& takeover) {
  return (takeover.censored ? "> " : "") + for_people(takeover.total());
}

}  // namespace wavetank::reports
