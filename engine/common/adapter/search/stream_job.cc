// One or two sources, up to three stages, and one or two sinks.
#include "engine/common/adapter/search/stream_job.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/ranges.h"
#include "engine/common/adapter/run/stream_system.h"
#include "engine/common/adapter/search/stage_generator.h"
#include "engine/common/adapter/spec/spec.h"
#include "engine/common/model/operators/registry.h"

namespace wavetank::adapter {
namespace {

class StreamJobMaker {
 public:
  StreamJobMaker(const SystemKind& kind, uint64_t seed) : scenario_(kind), random_(seed) { scenario_.name = "job"; }

  harness::Scenario make() {
    add_sources();
    const std::string source = streams_.front().name;
    const auto stages = any_of<uint64_t>({1, 1, 1, 2, 2, 3});
    for (uint64_t number = 1; number <= stages; ++number) add_stage(number);
    for (const GeneratedStream& stream : streams_) add_sink(stream.name);
    if (random_.below(5) == 0 && streams_.front().name != source) add_sink(source);
    return std::move(scenario_);
  }

 private:
  template <class T>
  T any_of(std::initializer_list<T> values) {
    return values.begin()[random_.below(values.size())];
  }

  void add_sources() {
    WorkloadSpec& workload = workload_of(scenario_);
    const auto per_second = any_of<uint64_t>({3, 10, 20, 50});
    workload.rate = Rate{3600 * per_second};
    workload.duration = any_of({15_s, 25_s, 40_s});
    workload.keys.count = any_of<uint64_t>({3, 10, 40, 200});
    workload.keys.skew = any_of({"uniform", "uniform", "zipf(1.1)"});
    workload.out_of_order = any_of({0_s, 200_ms, 1500_ms});
    workload.linger = any_of({200_ms, 400_ms});
    if (has_columns_) workload.columns = {"k = key", any_of({"x = uniform(-20, 80)", "x = sequence()"})};
    const std::string partitions = any_of({"1", "2", "2", "3", "4"});
    const uint64_t sources = random_.below(has_columns_ ? 3 : 8) == 0 ? 2 : 1;
    for (uint64_t i = 1; i <= sources; ++i) {
      engine::VertexSpec source{fmt::format("in{}", i), engine::VertexKind::kSource, "log"};
      source.settings = {{"partitions", {partitions}}, {"out_of_order", {any_of({"0s", "500ms", "2s"})}}};
      if (has_columns_) source.schema = {{{"k"}, {"x"}}, {"k"}};
      streams_.push_back({source.name, per_second * static_cast<uint64_t>(workload.duration / 1_s),
                          std::max<uint64_t>(workload.keys.skew == "uniform" ? 0 : 200, 1000 / workload.keys.count)});
      job_of(scenario_).vertices.push_back(std::move(source));
    }
  }

  /// An operator over records that have only a key and a value.
  GeneratedStage plain_stage(uint64_t number) {
    engine::VertexSpec vertex;
    const auto set = [&](const char* key, std::initializer_list<const char*> values) {
      vertex.settings.push_back({key, {any_of(values)}});
    };
    vertex.type = any_of({"map", "filter", "function", "window", "window", "sliding_window", "session_window",
                          "running_aggregate", "running_aggregate"});
    if (vertex.type == "map") set("multiply", {"1", "2"});
    if (vertex.type == "filter") set("at_least", {"1", "30"});
    if (vertex.type == "window") set("tumbling", {"1s", "2s", "5s"});
    if (vertex.type == "session_window") set("gap", {"300ms", "2s"});
    if (vertex.type == "sliding_window") vertex.settings = {{"size", {"4s"}}, {"slide", {any_of({"1s", "2s"})}}};
    if (vertex.type == "function") {
      vertex.settings = {{"on_error", {"dead_letter"}}, {"backoff", {"2ms"}}};
      set("exceptions", {"1%", "10%"});
      set("retries", {"0", "2"});
      if (random_.below(2) == 0) set("poison", {"hash(time) % 20 == 0"});
    }
    if (engine::type_of_vertex(vertex).keyed) set("aggregate", {"count", "count", "sum", "sum", "min", "max"});
    vertex.name = fmt::format("{}{}", vertex.type, number);
    for (const GeneratedStream& stream : streams_) vertex.inputs.push_back(stream.name);
    return {{vertex}, {vertex.name}};
  }

  void add_stage(uint64_t number) {
    constexpr int kTries = 40;
    const auto& system = dynamic_cast<const StreamSystem&>(*scenario_.system.get());
    const auto runs = [&](const engine::VertexSpec& vertex) { return system.refusal(vertex).empty(); };
    for (int i = 0; i < kTries; ++i) {
      const GeneratedStage stage = has_columns_ ? generate_stage(random_, number, streams_, true) : plain_stage(number);
      engine::JobSpec job = job_of(scenario_);
      job.vertices.insert(job.vertices.end(), stage.vertices.begin(), stage.vertices.end());
      if (!engine::bind_schemas(job).empty() || !ranges::all_of(job.vertices, runs)) continue;
      job_of(scenario_) = std::move(job);
      streams_ = {stage.output};
      return;
    }
  }

  void add_sink(const std::string& input) {
    job_of(scenario_).vertices.push_back(
        {"out_" + input, engine::VertexKind::kSink, "log", {{"partitions", {any_of({"1", "2"})}}}, {input}});
  }

  harness::Scenario scenario_;
  Random random_;
  bool has_columns_ = random_.below(5) < 3;
  std::vector<GeneratedStream> streams_;  // that no vertex reads yet
};

}  // namespace

harness::Scenario generate_stream_job(const SystemKind& kind, uint64_t seed) {
  const auto of_operator = [](const SettingProblem& problem) { return problem.key.starts_with("job.operators."); };
  for (Random random(seed);;) {
    harness::Scenario scenario = StreamJobMaker(kind, random.next()).make();
    if (engine::bind_schemas(job_of(scenario)).empty() && scenario.system->validate().empty() &&
        ranges::none_of(scenario.system->advice(), of_operator))
      return scenario;
  }
}

}  // namespace wavetank::adapter
