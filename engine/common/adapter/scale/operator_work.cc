// Rates are followed from the sources to the sinks. They shrink with the weight, but a window's results shrink with
// the weight of its keys.
#include "engine/common/adapter/scale/operator_work.h"

#include <algorithm>

#include "engine/common/adapter/scale/job_shape.h"
#include "engine/common/adapter/scale/key_weights.h"
#include "engine/common/adapter/scale/weight.h"
#include "engine/common/model/job/plan.h"
#include "engine/common/model/operators/keyed_types.h"
#include "engine/common/model/operators/registry.h"

namespace wavetank::adapter {

namespace {

/// A result is sent, written, read back and checked, usually in a batch with others.
constexpr double kResultSeconds = 5e-6;
constexpr double kResultBytes = 200;
/// Below this many real records, the pilot would take longer than all that it could find.
constexpr double kFewestProfiledRecords = 10'000;

/// What leaves one vertex.
struct SimulatedFlow {
  double rate = 0;
  double history_seconds = 0;  ///< for which it flows in the warm start
};

SimulatedFlow flow_into(const engine::JobSpec& job, const engine::VertexSpec& vertex,
                        const std::vector<SimulatedFlow>& flows) {
  SimulatedFlow input{.history_seconds = flows[job.index_of(vertex.inputs.front())].history_seconds};
  for (const std::string& name : vertex.inputs) {
    input.rate += flows[job.index_of(name)].rate;
    input.history_seconds = std::min(input.history_seconds, flows[job.index_of(name)].history_seconds);
  }
  return input;
}

void add_work(const AddedWork& each_second, double history_seconds, OperatorWork& work) {
  work.each_second.results += each_second.results;
  work.each_second.window_updates += each_second.window_updates;
  work.history.results += each_second.results * history_seconds;
  work.history.window_updates += each_second.window_updates * history_seconds;
}

}  // namespace

double AddedWork::seconds(const ScaleRules& rules) const {
  return results * kResultSeconds + window_updates * rules.window_update_cost;
}

double AddedWork::memory_bytes(const ScaleRules& rules) const {
  return results * kResultBytes + window_updates * rules.window_update_bytes;
}

OperatorProfile::OperatorProfile(const harness::Scenario& scenario) : scenario_(scenario) {
  if (pipeline_of(scenario).scale != "auto") return;
  // Inputs that share a weight get the same pilot.
  harness::Scenario budgeted = scenario;
  double records = 0;
  for (const SourceShape& source : source_shapes(scenario)) {
    if (source.rate == 0) return;
    Duration& input = own_workload(budgeted, source.vertex->name).duration;
    input = budgeted_duration(input);
    records += source.rate * seconds_in(input + source.horizon);
  }
  if (records < kFewestProfiledRecords) return;
  Duration& shared_input = pipeline_of(budgeted).workload.duration;
  shared_input = budgeted_duration(shared_input);
  sketch_ = sketch_scale(budgeted);
  rates_ = real_rates(budgeted, sketch_);
}

double OperatorProfile::busy_share() const {
  return rates_.empty() ? 0 : system_of(scenario_).busy_share(scenario_, rates_);
}

OperatorWork OperatorProfile::work_at(uint32_t weight) const {
  if (sketch_.loads.empty()) return {};
  const engine::JobSpec& job = job_of(scenario_);
  const bool warm = starts_warm(scenario_);
  const std::vector<uint32_t> key_weights = choose_key_weights(scenario_, weight, warm, rates_);
  std::vector<SimulatedFlow> flows(job.vertices.size());
  double source_rate = 0;
  for (const SourceShape& source : source_shapes(scenario_)) {
    const size_t i = job.index_of(source.vertex->name);
    flows[i] = {rates_[i] / weight, warm ? seconds_in(source.horizon) : 0};
    source_rate += flows[i].rate;
  }
  OperatorWork work;
  for (const engine::ChainPlan& chain : engine::make_plan(job).chains)
    for (const uint32_t i : chain.vertices) {
      const engine::VertexSpec& vertex = job.vertices[i];
      if (vertex.inputs.empty()) continue;
      const VertexLoad& piloted = sketch_.loads[i];
      const SimulatedFlow input = flow_into(job, vertex, flows);
      const double windows = windows_per_record(vertex);
      // How much larger than in the pilot the operator's output and state are.
      double growth = piloted.rate > 0 ? input.rate / piloted.rate : 0;
      const double key_growth = static_cast<double>(sketch_.key_weights[i]) / key_weights[i];
      if (engine::window_length(vertex) != 0_s && piloted.output_rate > 0 && !depends_on_key_frequency(vertex))
        growth = std::min(key_growth, input.rate * windows / piloted.output_rate);
      flows[i] = {piloted.output_rate * growth, input.history_seconds};
      work.state_bytes += piloted.state_bytes * (keeps_every_key(vertex) ? key_growth : growth);
      if (vertex.kind == engine::VertexKind::kSink || engine::type_of_vertex(vertex).keyed)
        add_work({std::max(input.rate - source_rate, 0.0), input.rate * (windows - 1)}, input.history_seconds, work);
    }
  return work;
}

}  // namespace wavetank::adapter
