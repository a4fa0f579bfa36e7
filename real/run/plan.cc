// Whatever a real run would silently leave out is refused.
#include "real/run/plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "faults/possible_nodes.h"
#include "real/host/network.h"
#include "real/kafka/steps.h"
#include "scenarios/text/document.h"
#include "scenarios/text/roster.h"
#include "scenarios/text/section_reader.h"
#include "systems/barrier/copies/spec.h"
#include "systems/pipeline/system.h"

namespace wavetank::real {
namespace {

constexpr std::string_view kRealFaults[] = {
    "kill", "stop", "pause", "replace", "rolling_deploy", "partition", "limit_bandwidth", "delay", "drop"};

std::vector<std::string> argument(const faults::Fault& fault, std::string_view key) {
  const auto found = std::ranges::find(fault.arguments, key, &Setting::key);
  return found == fault.arguments.end() ? std::vector<std::string>() : found->values;
}

/// The roles of the nodes that the argument `key` can select.
std::set<std::string> selected_roles(const faults::Fault& fault, std::string_view key, const Roster& roster) {
  std::set<std::string> roles;
  for (std::string selector : argument(fault, key)) {
    if (selector == "rest") continue;
    if (selector == "here") selector = fault.trigger.by.empty() ? fault.trigger.to : fault.trigger.by;
    for (const NodeId node : faults::possible_nodes(selector, roster)) roles.insert(roster.nodes[node].role);
  }
  return roles;
}

bool is_kafka_role(const std::string& role) { return role == "broker" || role == "controller"; }

class RealReview {
 public:
  explicit RealReview(const scenarios::Scenario& scenario)
      : scenario_(scenario), document_(scenarios::parse_document(scenario.path, scenario.text)) {}

  std::vector<scenarios::Problem> run() {
    if (dynamic_cast<const pipeline::PipelineSystem*>(scenario_.system.get()) == nullptr) {
      refuse("system",
             fmt::format("--real runs applications on Kafka, and the system {} is none", scenario_.system.kind().name));
    } else if (process_of(scenario_, "worker") == nullptr) {
      refuse("real", "--real needs the command of the application",
             "add `real: {worker: {command: [python3, app.py]}}`");
    } else {
      check_processes();
      check_verification();
      check_expectations();
      for (size_t i = 0; i < scenario_.faults.faults.size(); ++i) check_fault(i);
    }
    return std::move(problems_);
  }

 private:
  const pipeline::PipelineSpec& spec() const { return pipeline::pipeline_of(scenario_); }

  void refuse(std::string_view key, std::string message, std::string hint = {}) {
    const scenarios::Place place = scenarios::nearest_place(document_.root, key);
    problems_.push_back(document_.problem(place.line, place.column, std::move(message), std::move(hint)));
  }

  void check_pairs(const std::string& key, const std::vector<std::string>& pairs) {
    const auto malformed = [](const std::string& pair) {
      return pair.starts_with('=') || pair.find('=') == std::string::npos;
    };
    if (std::ranges::any_of(pairs, malformed)) refuse(key, key + ": write each item as NAME=VALUE");
  }

  void check_processes() {
    for (const std::string_view role : kApplicationRoles)
      if (const pipeline::RealProcessSpec* const process = process_of(scenario_, role))
        check_pairs(fmt::format("real.{}.env", role), process->env);
    check_pairs("real.broker_properties", spec().real.broker_properties);
    if (std::error_code ignored; !std::filesystem::is_directory(spec().real.directory, ignored))
      refuse("real.directory", fmt::format("the folder {} does not exist", spec().real.directory));
    if (real_roster(scenario_).nodes.size() > kMostNodes)
      refuse("cluster", fmt::format("--real runs at most {} nodes", kMostNodes));
    if (!spec().rescale.empty()) refuse("rescale", "--real cannot rescale a job");
    if (barrier::copy_count(scenario_) > 1) refuse("copies", "--real cannot run pipeline copies");
  }

  void check_verification() {
    const pipeline::RealVerifySpec& verify = spec().real.verify;
    check_pairs("real.verify.columns", verify.columns);
    std::error_code ignored;
    const std::filesystem::path sql = std::filesystem::path(spec().real.directory) / verify.sql;
    if (verify.output.starts_with('/') || verify.output.starts_with("sqlite:") ||
        verify.output.find("..") != std::string::npos)
      refuse("real.verify.output", "the output of an earlier run could change the verdict",
             "give a path relative to WAVETANK_SHARED");
    if (verify.by == "query" && verify.sql.empty()) refuse("real.verify", "`by: query` needs a file as `sql`");
    if (!verify.sql.empty() && !std::filesystem::is_regular_file(sql, ignored))
      refuse("real.verify.sql", fmt::format("the file {} does not exist", sql.string()));
    if ((!verify.sql.empty() || !verify.output.empty()) &&
        std::ranges::count(spec().job.vertices, engine::VertexKind::kSink, &engine::VertexSpec::kind) > 1)
      refuse("real.verify", "`sql` and `output` need a job with one sink");
  }

  void check_expectations() {
    const auto unobservable = [&](const std::string& key, bool limited) {
      if (limited) refuse(key, fmt::format("a real run cannot observe what {} limits", key), "remove the limit");
    };
    const scenarios::AccountingLimits& counts = scenario_.expect.accounting;
    const pipeline::ExpectedOutput& output = spec().expect;
    unobservable("expect.started_twice", counts.started_twice.has_value());
    unobservable("expect.deleted", counts.deleted.has_value());
    unobservable("expect.dead_letters", output.dead_letters.has_value());
    unobservable("expect.late", output.late && output.late->most != 0);
    for (const pipeline::SinkExpectation& sink : output.sinks)
      unobservable("expect.sinks." + sink.sink, sink.late || sink.dead_letters);
  }

  void check_fault(size_t index) {
    const faults::Fault& fault = scenario_.faults.faults[index];
    std::string wrong = wrong_with_effect(fault);
    if (wrong.empty()) wrong = wrong_with_trigger(fault.trigger);
    if (wrong.empty() && fault.until) wrong = wrong_with_trigger(*fault.until);
    if (wrong.empty()) return;
    wrong = fmt::format("fault {}: {}", fault.id, wrong);
    const scenarios::Node* const list = document_.root.find("faults");
    if (list == nullptr || index >= list->items.size() || list->items[index].find(fault.kind) == nullptr)
      return refuse("faults", wrong);
    problems_.push_back(document_.problem(list->items[index].line, list->items[index].column, wrong));
  }

  std::string wrong_with_effect(const faults::Fault& fault) const {
    if (std::ranges::count(kRealFaults, fault.kind) == 0)
      return fmt::format("--real cannot inject `{}`; it has {}", fault.kind, fmt::join(kRealFaults, ", "));
    const std::set<std::string> roles = selected_roles(fault, "nodes", real_roster(scenario_));
    const auto runs = [&](const std::string& role) {
      return is_kafka_role(role) || process_of(scenario_, role) != nullptr;
    };
    if (!roles.empty() && std::ranges::none_of(roles, runs))
      return fmt::format("a {} has no process in this real run", *roles.begin());
    for (const std::string_view key : {"type", "share", "nth", "first", "size_at_least"})
      if (fault.kind == "limit_bandwidth" && !argument(fault, key).empty())
        return fmt::format("a real `limit_bandwidth` applies to all packets of a link; remove `{}`", key);
    const std::vector<std::string> types = argument(fault, "type");
    if (types.empty() && (fault.kind == "delay" || fault.kind == "drop"))
      return fmt::format("a real `{}` applies only to Kafka's requests and replies; name them as `type`", fault.kind);
    for (const std::string& type : types)
      if (std::string wrong = wrong_with_message(type); !wrong.empty()) return wrong;
    return {};
  }

  std::string wrong_with_trigger(const faults::Trigger& trigger) const {
    if (!trigger.disk.empty() || !trigger.milestone.empty())
      return "a real run cannot wait for the " + faults::awaited(trigger);
    return trigger.message.empty() ? "" : wrong_with_message(trigger.message);
  }

  std::string wrong_with_message(const std::string& name) const {
    std::set<std::string_view> names;
    for (const ProtocolStep& step : protocol_steps(scenario_.system.kind().vocabulary))
      names.insert({step.request, step.reply});
    names.erase("");
    return names.contains(name) ? ""
                                : fmt::format("a real run does not see `{}`; it sees {}", name, fmt::join(names, ", "));
  }

  const scenarios::Scenario& scenario_;
  scenarios::Document document_;
  std::vector<scenarios::Problem> problems_;
};

}  // namespace

const pipeline::RealProcessSpec* process_of(const scenarios::Scenario& scenario, std::string_view role) {
  const pipeline::RealSpec& real = pipeline::pipeline_of(scenario).real;
  const std::array processes{&real.database, &real.service, &real.coordinator, &real.worker};
  for (size_t i = 0; i < processes.size(); ++i)
    if (role == kApplicationRoles[i] && !processes[i]->command.empty()) return processes[i];
  return nullptr;
}

Roster real_roster(const scenarios::Scenario& scenario) {
  Roster roster = scenarios::roster_of(scenario);
  if (roster.nodes_of("controller").empty()) roster.add({"controller"});
  for (const std::string_view role : kApplicationRoles)
    if (process_of(scenario, role) != nullptr && roster.nodes_of(role).empty()) roster.add({std::string(role)});
  return roster;
}

bool may_disturb_kafka(const scenarios::Scenario& scenario) {
  const Roster roster = real_roster(scenario);
  return std::ranges::any_of(scenario.faults.faults, [&](const faults::Fault& fault) {
    return fault.kind == "limit_bandwidth" ||
           std::ranges::any_of(selected_roles(fault, fault.kind == "partition" ? "groups" : "nodes", roster),
                               is_kafka_role);
  });
}

std::vector<scenarios::Problem> obstacles(const scenarios::Scenario& scenario) { return RealReview(scenario).run(); }

}  // namespace wavetank::real
