// Nodes and roles of a scenario.
#include "engine/common/adapter/deployment/deployment.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <string_view>
#include <utility>

#include "base/check.h"
#include "base/ranges.h"
#include "engine/common/adapter/deployment/ingest_client.h"
#include "engine/common/adapter/deployment/shortcuts.h"
#include "engine/common/adapter/spec/plan_variants.h"
#include "engine/common/adapter/spec/running_job.h"
#include "engine/common/adapter/workload/column_reader.h"
#include "engine/common/adapter/workload/load_changes.h"
#include "engine/common/adapter/workload/partitioning.h"
#include "engine/common/adapter/workload/scaled_source.h"
#include "engine/common/model/expression/syntax.h"
#include "engine/common/model/external/table_read.h"
#include "engine/common/model/job/variants.h"
#include "engine/common/model/operators/log_source.h"
#include "engine/common/model/operators/lookup.h"
#include "engine/common/model/operators/registry.h"
#include "engine/kafka/model/controller_server.h"
#include "engine/kafka/model/log_server.h"
#include "harness/reader/document.h"
#include "harness/scenario.h"

namespace wavetank::adapter {

uint64_t Inputs::records() const {
  uint64_t sum = 0;
  for (const SourceInput& source : sources) sum += source.workload.total();
  return sum;
}

int64_t Inputs::arrived_by(Time at) const {
  uint64_t sum = 0;
  for (const SourceInput& source : sources)
    for (uint32_t p = 0; p < source.workload.partitions(); ++p) sum += source.workload.arrived_by(p, at);
  return static_cast<int64_t>(sum);
}

Time Inputs::end() const {
  Time end;
  for (const SourceInput& source : sources) end = std::max(end, source.workload.end());
  return end;
}

namespace {

/// A problem with the setting `key` of the workload that feeds `source`. It stands where the file gives that setting
/// the value `given` ("" : any), in the source's own workload or in the one that all share. Where the file does not (it
/// is a default, or comes from `--set`), it stands at the workload's `file`, and without that at no line.
harness::Problem workload_problem(const harness::Scenario& scenario, std::string_view source, std::string_view key,
                                  std::string_view given, std::string message, std::string hint = {}) {
  const harness::Document document = harness::parse_document(scenario.path, scenario.text);
  const harness::Node* const shared = document.root.find("workload");
  const harness::Node* const sources = shared != nullptr ? shared->find("sources") : nullptr;
  const harness::Node* const own = sources != nullptr ? sources->find(source) : nullptr;
  for (const std::string_view name : {key, std::string_view("file")})
    for (const harness::Node* const workload : {own, shared}) {
      const harness::Node* const value = workload != nullptr ? workload->find(name) : nullptr;
      if (value != nullptr && (name != key || given.empty() || value->text == given))
        return document.problem(value->line, value->column, std::move(message), std::move(hint));
    }
  return {scenario.path, 0, 0, std::move(message), std::move(hint), {}};
}

harness::Problem missing_column(const harness::Scenario& scenario, const std::string& source,
                                const MissingColumn& missing) {
  const std::string file = std::filesystem::path(workload_of(scenario, source).file).filename().string();
  std::string hint = fmt::format("available columns: {}", fmt::join(missing.columns, ", "));
  if (const std::string meant = harness::did_you_mean(missing.name, missing.columns); !meant.empty())
    hint = meant + " " + hint;
  return workload_problem(scenario, source, missing.setting, missing.name,
                          fmt::format("{}: {} has no column '{}'", missing.setting, file, missing.name),
                          std::move(hint));
}

/// All values of a job are held in units of the same decimal.
harness::Problem too_large(const harness::Scenario& scenario, const SourceInput& source, int decimals) {
  const LargestValue largest = source.workload.largest_value();
  const WorkloadSpec& workload = workload_of(scenario, source.source);
  std::string message =
      fmt::format("{} does not fit in 64 bits with the {} decimal place{} that other values of the job need",
                  source.workload.value_text(largest.value), decimals, decimals == 1 ? "" : "s");
  if (largest.line != 0) return {workload.file, largest.line, 0, workload.value + ": " + message, {}, {}};
  const std::string key = largest.value == workload.value_max ? "value_max" : "value_min";
  return workload_problem(scenario, source.source, key, {}, key + ": " + message);
}

std::optional<CapturedTable> captured_table(const engine::LogSourceSettings& source, const WorkloadSpec& workload,
                                            const engine::WeightConfig& weight) {
  if (!source.captures_changes()) return std::nullopt;
  const bool declares_op = ranges::any_of(
      workload.columns, [](const std::string& column) { return engine::split_name(column).name == "op"; });
  return CapturedTable{engine::weighted_table_rows(source, weight), source.deletes, !declares_op};
}

}  // namespace

Inputs make_inputs(const harness::Scenario& scenario, const engine::Plan& plan, uint64_t seed) {
  Inputs inputs;
  WorkloadContext context{
      source_keys(job_of(scenario),
                  [&](const std::string& name) -> const WorkloadSpec& { return workload_of(scenario, name); }),
      {}};
  for (const engine::TopicPlan& topic : plan.topics) {
    if (!topic.input) continue;
    const auto vertex = std::find_if(job_of(scenario).vertices.begin(), job_of(scenario).vertices.end(),
                                     [&](const engine::VertexSpec& v) { return v.name == topic.vertex; });
    const auto settings = engine::source_settings(*vertex);
    WorkloadSpec workload = workload_of(scenario, topic.vertex);
    workload.rate.per_hour = std::max<uint64_t>(workload.rate.per_hour / engine_of(scenario).weight.record, 1);
    context.changes = load_changes(scenario.faults, topic.vertex, workload.duration);
    context.table = captured_table(settings, workload, engine_of(scenario).weight);
    WorkloadResult made = make_partitioned_workload(workload, topic.topic, partitioning_of(scenario, *vertex),
                                                    Random(seed).child("workload").child(topic.vertex), context);
    std::ranges::move(made.problems, std::back_inserter(made.workload ? inputs.skipped : inputs.problems));
    for (const MissingColumn& missing : made.missing)
      inputs.problems.push_back(missing_column(scenario, topic.vertex, missing));
    if (made.workload && context.table && made.workload->total() < context.table->rows)
      inputs.problems.push_back(
          workload_problem(scenario, topic.vertex, "file", {},
                           fmt::format("{}: table_rows is {}, but the file has only {} records", topic.vertex,
                                       context.table->rows, made.workload->total()),
                           "the first table_rows records of the file are the table, and the rest are its changes"));
    if (made.workload)
      inputs.sources.push_back({topic.vertex, topic.topic, settings.out_of_order, std::move(*made.workload)});
  }
  // Sources, settings and counts meet in operators and sinks: one unit serves them all.
  inputs.decimals = engine::decimals_of(job_of(scenario));
  for (const SourceInput& source : inputs.sources)
    inputs.decimals = std::max(inputs.decimals, source.workload.value_decimals());
  for (SourceInput& source : inputs.sources)
    if (!source.workload.scale_values(inputs.decimals))
      inputs.problems.push_back(too_large(scenario, source, inputs.decimals));
  // The type of `value` is known only now.
  engine::JobSpec job = job_of(scenario);
  job.decimals = inputs.decimals;
  for (const engine::JobProblem& problem : engine::bind_schemas(job))
    inputs.problems.push_back({scenario.path, 0, 0, fmt::format("{}: {}", problem.vertex, problem.message), {}, {}});
  return inputs;
}

std::vector<std::string> Deployment::task_names() const {
  std::vector<std::string> names(1);  // tasks are numbered from 1
  for (const engine::TaskPlan& task : plan.tasks) {
    const uint32_t head = plan.chains[task.chain].vertices.front();
    names.push_back(fmt::format("{}/{}", job_of(*scenario).vertices[head].name, task.subtask));
  }
  return names;
}

void lay_out(Deployment& deployment, const Roster& roster) {
  const harness::Scenario& scenario = *deployment.scenario;
  engine::Layout& layout = deployment.layout;
  std::vector<NodeId> coordinators = roster.nodes_of("coordinator");
  if (coordinators.size() > 1) layout.coordinators = std::move(coordinators);
  layout.implied_followers = implied_followers(scenario, deployment.plan);
  layout.replicas = machines_of(scenario).replicas - layout.implied_followers;
  layout.min_in_sync = std::min(machines_of(scenario).min_in_sync, layout.replicas);
  layout.zones = std::max<uint32_t>(static_cast<uint32_t>(scenario.cluster.zones.size()), 1);
  layout.brokers = roster.nodes_of("broker");
  if (machines_of(scenario).replicates_as_kafka()) layout.kafka = &kafka_of(scenario);
  layout.controllers = roster.nodes_of("controller");
  layout.stores = roster.nodes_of("store");
  const std::vector<engine::VertexSpec>& vertices = deployment.job.vertices;
  for (const engine::TopicPlan& topic : deployment.plan.topics)
    if (engine::uses_database(*ranges::find(vertices, topic.vertex, &engine::VertexSpec::name)))
      layout.tables.push_back(topic.topic);
  if (!layout.tables.empty()) layout.database = roster.nodes_of("database").front();
  const std::vector<NodeId> services = roster.nodes_of("service");
  for (uint32_t vertex = 0; vertex < vertices.size(); ++vertex)
    if (engine::is_lookup(vertices[vertex])) layout.services.emplace(vertex, services.at(layout.services.size()));
  deployment.clients = roster.nodes_of("client");
  deployment.console = roster.nodes_of("console").front();
  for (const NodePlace& node : roster.nodes) deployment.node_names.push_back(node.name);
}

void deploy_job(Deployment& deployment, const harness::Scenario& scenario, const Roster& roster, uint64_t seed) {
  deployment.scenario = &scenario;
  deployment.variants = plan_variants(scenario);
  deployment.plan = deployment.variants.empty() ? engine::make_plan(job_of(scenario))
                                                : engine::joined_plan(job_of(scenario), deployment.variants);
  for (const auto& [topic, counts] : input_topics(scenario)) deployment.plan.topics[topic].partitions = counts.last();
  deployment.inputs = make_inputs(scenario, deployment.plan, seed);
  for (SourceInput& input : deployment.inputs.sources)
    input.resent = add_duplicates(scenario, input.source, seed, input.workload);
  deployment.job = job_of(scenario);
  deployment.job.decimals = deployment.inputs.decimals;
  engine::bind_schemas(deployment.job);
  CHECK(deployment.inputs.problems.empty(), "{}", deployment.inputs.problems.front().message);
  lay_out(deployment, roster);
}

std::unique_ptr<Actor> boot_log_role(Deployment& deployment, const NodePlace& node) {
  const harness::Scenario& scenario = *deployment.scenario;
  const MachinesSpec& spec = machines_of(scenario);
  const engine::EngineConfig& config = engine_of(scenario);
  const engine::Layout& layout = deployment.layout;
  if (node.role == "broker")
    return engine::make_broker(node.index, deployment.plan, config, layout, deployment.appends.get(),
                               {.count = layout.implied_followers,
                                .peers = spec.brokers - 1,
                                .network_latency = scenario.cluster.network.latency,
                                .disk_latency = scenario.cluster.disk.latency,
                                .link = scenario.cluster.network.bandwidth,
                                .disk = scenario.cluster.disk.bandwidth,
                                .free_until = Time{} + scenario.warm_up},
                               is_running_job(scenario));
  if (node.role == "controller") return engine::make_controller(deployment.plan, layout);
  if (node.role == "database") return engine::make_database(deployment.plan, config, layout, deployment.appends.get());
  if (node.role == "client") {
    std::vector<IngestStream> streams;
    for (const SourceInput& source : deployment.inputs.sources) {
      const WorkloadSpec& workload = workload_of(scenario, source.source);
      streams.push_back({source.source, source.topic, workload.linger, workload.bounded,
                         on_actors_clock(source.workload, scenario.warm_up)});
    }
    return make_ingest_client(std::move(streams), {node.index, spec.clients}, config, layout, deployment.ingest);
  }
  return nullptr;
}

}  // namespace wavetank::adapter
