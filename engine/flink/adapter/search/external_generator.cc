// Adds at-least-once checkpoints, sink modes, functions, lookups and table reads to a generated job.
// Each feature is added with a fixed probability, to about half of all jobs in total.
#include <initializer_list>
#include <utility>

#include "base/ranges.h"
#include "engine/common/model/operators/registry.h"
#include "engine/flink/adapter/search/job_features.h"
#include "engine/flink/adapter/spec/external_limits.h"
#include "engine/flink/adapter/spec/spec.h"

namespace wavetank::flink {
namespace {

class FeatureAdder {
 public:
  FeatureAdder(harness::Scenario& scenario, Random random)
      : scenario_(scenario), job_(adapter::job_of(scenario)), random_(random) {}

  void add() {
    if (one_in(6)) insert_if_fast_enough(some_function());
    if (one_in(5)) insert_if_fast_enough(some_lookup());
    if (one_in(6)) adapter::engine_of(scenario_).checkpoint.mode = engine::CheckpointingMode::kAtLeastOnce;
    if (one_in(5)) choose_sink_modes();
    if (one_in(8)) add_table();
    ranges::stable_sort(job_.vertices, {}, &engine::VertexSpec::kind);
    engine::bind_schemas(job_);
  }

 private:
  using Kind = engine::VertexKind;

  bool one_in(uint64_t n) { return random_.below(n) == 0; }
  std::string any_of(std::initializer_list<const char*> values) { return values.begin()[random_.below(values.size())]; }

  engine::VertexSpec some_function() {
    engine::VertexSpec function{.name = "throws", .type = "function"};
    function.settings = {{"on_error", {"dead_letter"}}, {"exceptions", {any_of({"0%", "1%", "10%"})}}};
    if (one_in(2))
      function.settings.insert(function.settings.end(), {{"poison", {"hash(time) % 20 == 0"}}, {"retries", {"0"}}});
    else
      function.settings.insert(function.settings.end(), {{"retries", {"2"}}, {"backoff", {"2ms"}}});
    return function;
  }

  engine::VertexSpec some_lookup() {
    const bool gives_up = one_in(3);
    engine::VertexSpec lookup{.name = "asks", .type = "lookup"};
    lookup.settings = {{"into", {"answer"}},
                       {"order", {any_of({"ordered", "unordered"})}},
                       {"capacity", {any_of({"16", "100", "1000"})}},
                       {"latency", {any_of({"1ms", "uniform(1ms, 40ms)", "100ms"})}},
                       {"request_timeout", {"300ms"}},
                       {"backoff_max", {"500ms"}},
                       {"on_error", {gives_up ? "dead_letter" : "retry"}},
                       {"retries", {gives_up ? "1" : "12"}}};
    if (one_in(3))
      lookup.settings.insert(lookup.settings.end(), {{"breaker_failures", {"10"}}, {"breaker_open", {"1s"}}});
    return lookup;
  }

  /// Puts `added` before a random vertex. A lookup's column may reach only a sink, or else is selected away.
  void insert_if_fast_enough(engine::VertexSpec added) {
    constexpr int64_t kMostWaiting = 10;  // percent
    engine::bind_schemas(job_);
    const std::vector<engine::VertexSpec> before = job_.vertices;
    const bool lookup = added.type == "lookup";
    std::vector<size_t> readers;
    for (size_t v = 0; v < before.size(); ++v)
      if (before[v].kind == Kind::kSink ||
          (before[v].inputs.size() == 1 && (!lookup || before[v].input_schemas.front().width() != 0)))
        readers.push_back(v);
    const size_t reader = readers[random_.below(readers.size())];
    added.inputs = std::exchange(job_.vertices[reader].inputs, {added.name});
    job_.vertices.push_back(added);
    if (lookup && before[reader].kind != Kind::kSink) {
      Setting columns{"columns", {}};
      for (const engine::Column& column : before[reader].input_schemas.front().columns)
        columns.values.push_back(column.name);
      job_.vertices[reader].inputs = {"asked"};
      job_.vertices.push_back({"asked", Kind::kOperator, "select", {columns}, {added.name}});
    }
    if (waiting_percent(scenario_) > kMostWaiting) job_.vertices = before;
  }

  /// An upsert sink is exact only if a replay produces the same results, and no two of them share a key and a time.
  void choose_sink_modes() {
    may_upsert_ = ranges::all_of(job_.vertices, [&](const engine::VertexSpec& vertex) {
      // At high rates, two records of one key may get the same nanosecond.
      if (vertex.kind == Kind::kSource) return adapter::workload_of(scenario_, vertex.name).rate.per_hour <= 150 * 3600;
      const bool passes_on =
          vertex.kind != Kind::kOperator || vertex.type == "lookup" || engine::type_of_vertex(vertex).one_by_one;
      return passes_on && vertex.inputs.size() <= 1 && !engine::type_of_vertex(vertex).keyed;
    });
    for (engine::VertexSpec& vertex : job_.vertices)
      if (vertex.kind == Kind::kSink && !one_in(4)) vertex.settings.push_back({"mode", {some_mode()}});
  }

  std::string some_mode() { return may_upsert_ && one_in(2) ? "upsert" : "plain"; }

  /// A branch of its own, whose read takes 1 s: less than any generated checkpoint timeout.
  void add_table() {
    const uint64_t rows = uint64_t{200} * adapter::engine_of(scenario_).weight.record;
    job_.vertices.push_back({"table",
                             Kind::kSource,
                             "log",
                             {{"partitions", {"1"}},
                              {"cdc", {any_of({"blocking", "chunked"})}},
                              {"table_rows", {std::to_string(rows)}},
                              {"chunk_rows", {std::to_string(rows / 8)}},
                              {"read_rate", {format_option(Rate{rows * 3600})}}}});
    adapter::WorkloadSpec changes;
    changes.rate = Rate{uint64_t{20} * 3600 * adapter::engine_of(scenario_).weight.record};
    changes.duration = 6_s;
    changes.keys.count = 300;
    adapter::pipeline_of(scenario_).source_workloads.push_back({"table", changes});
    job_.vertices.push_back({"mirror", Kind::kSink, "log", {{"partitions", {"1"}}}, {"table"}});
  }

  harness::Scenario& scenario_;
  engine::JobSpec& job_;
  Random random_;
  bool may_upsert_ = false;
};

}  // namespace

void add_external_features(harness::Scenario& scenario, Random random) { FeatureAdder(scenario, random).add(); }

}  // namespace wavetank::flink
