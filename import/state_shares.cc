// An operator's state is a linear function of its entry size, so two evaluations determine it.
#include "import/state_shares.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "systems/barrier/text/state_size.h"

namespace wavetank::flink {
namespace {

/// Larger than any entry of an imported job.
constexpr double kSmallEntry = 64;
/// Simulated state is really written, so it stays small.
constexpr double kMaxOperatorBytes = 4e6;
constexpr double kMaxEntry = 1 << 20;

Setting entry_size_setting(double bytes) {
  return {"entry_size", {format_option(ByteSize{static_cast<uint64_t>(std::llround(bytes))})}};
}

std::map<std::string, double> sizes_with(scenarios::Scenario scenario, const JobGraph& graph, double entry_bytes) {
  pipeline::engine_of(scenario).weight.state = 1;
  std::vector<engine::VertexSpec>& vertices = pipeline::job_of(scenario).vertices;
  for (engine::VertexSpec& vertex : vertices)
    if (graph.state_bytes.contains(vertex.name)) vertex.settings.push_back(entry_size_setting(entry_bytes));
  const std::vector<double> bytes = barrier::operator_state_bytes(scenario);
  std::map<std::string, double> sizes;
  for (size_t i = 0; i < bytes.size(); ++i)
    if (bytes[i] > 0) sizes[vertices[i].name] = bytes[i];
  return sizes;
}

}  // namespace

void share_state(const scenarios::Scenario& draft, JobGraph& graph, Choices& choices) {
  double total = 0;
  for (const auto& [name, bytes] : graph.state_bytes) total += static_cast<double>(bytes);
  if (graph.state_bytes.size() < 2 || total == 0) return;
  const std::map<std::string, double> small = sizes_with(draft, graph, kSmallEntry);
  const std::map<std::string, double> doubled = sizes_with(draft, graph, 2 * kSmallEntry);
  const auto share = [&](const std::string& name) {
    return std::max(static_cast<double>(graph.state_bytes[name]) / total, 0.02);
  };
  double simulated_total = 0;  // the smallest with which no operator exceeds its share
  for (const auto& [name, bytes] : small) simulated_total = std::max(simulated_total, bytes / share(name));
  for (engine::VertexSpec& vertex : graph.job.vertices) {
    const auto base = small.find(vertex.name);
    if (base == small.end()) continue;
    const double entries = (doubled.at(vertex.name) - base->second) / kSmallEntry;
    const double wanted = kSmallEntry + (simulated_total * share(vertex.name) - base->second) / entries;
    const double possible = std::clamp(kMaxOperatorBytes / entries, kSmallEntry, kMaxEntry);
    vertex.settings.push_back(entry_size_setting(std::min(wanted, possible)));
    if (wanted > 1.25 * possible)
      choices.not_simulated(fmt::format("the full share of '{}' in the state", vertex.name));
  }
}

}  // namespace wavetank::flink
