// Whatever the application writes is an output, unless it writes it for itself.
#include "tester/application/experiment.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "base/ranges.h"
#include "harness/reader/reader.h"
#include "harness/reader/real_section.h"
#include "tester/application/bad_record_plans.h"
#include "tester/application/duplicated_input.h"
#include "tester/application/pace.h"
#include "tester/deploy/causes.h"
#include "tester/deploy/verdict.h"
#include "tester/judge/client_facts.h"
#include "tester/kafka/servers.h"
#include "tester/outputs/hops.h"
#include "tester/outputs/verdict.h"
#include "tester/progress/obstacles.h"
#include "tester/record/flow.h"
#include "tester/run/problems.h"
#include "tester/run/rollout.h"
#include "tester/samples/bad_record.h"
#include "tester/samples/input_id.h"
#include "tester/samples/redaction.h"
#include "tester/samples/request_input.h"
#include "tester/samples/sample.h"
#include "tester/samples/schemas.h"
#include "tester/services/http_endpoint.h"
#include "tester/services/recipe_services.h"
#include "tester/services/registry_service.h"
#include "tester/services/service_search.h"
#include "tester/services/stores.h"
#include "tester/spec/engine.h"
#include "tester/spec/versions.h"
#include "wavetank/system.h"

namespace wavetank::tester {
namespace {

constexpr uint32_t kMostReplicas = 3;
/// After a fault on an application without a consumer group, and for output that is missing although all is committed.
constexpr Duration kFurtherPatience = 10_s;

/// A name alone is no evidence, because a topic of results may have any name. Kafka Streams, Faust and Quix put their
/// consumer group into the names of their own topics, and MirrorMaker has topics that begin with "mm2-".
bool is_framework_topic(const std::string& topic, const Activity& activity) {
  if (topic.starts_with("__") || topic.starts_with("_confluent")) return true;
  if (names_changelog(topic) || topic.ends_with("-repartition") || topic.starts_with("repartition__"))
    return ranges::any_of(activity.groups(), [&](const auto& group) {
      return topic.starts_with(group.first + "-") || topic.find("__" + group.first) != std::string::npos;
    });
  const auto is_mirror_makers = [](const std::string& name) { return name.starts_with("mm2-"); };
  return (topic.ends_with(".internal") || topic == "heartbeats" || topic.ends_with(".heartbeats")) &&
         (ranges::any_of(activity.fetched_topics(), is_mirror_makers) ||
          ranges::any_of(activity.written(), is_mirror_makers, &TopicPartition::topic));
}

KafkaSetup application_kafka(const harness::Scenario& scenario, const ApplicationSpec& spec, const Setup& setup,
                             const BrokerNeeds& needs) {
  BrokerSettings brokers{spec.kafka.brokers, std::min(spec.kafka.brokers, kMostReplicas)};
  brokers.min_in_sync = brokers.replicas / 2 + (brokers.replicas % 2);
  // This only shortens the wait of an empty group. A member can miss the first rebalance with any delay.
  brokers.timers.initial_rebalance_delay = 500_ms;
  brokers.further = {fmt::format("num.partitions={}", setup.default_partitions)};
  // Repetitions can advance a timestamp into the future, of which Kafka 4 accepts only an hour.
  if (needs.future_timestamps || ranges::any_of(spec.inputs, &InputSpec::keep_timestamps))
    brokers.further.push_back(fmt::format("log.message.timestamp.after.max.ms={}", INT64_MAX));
  brokers.further.insert(brokers.further.end(), needs.properties.begin(), needs.properties.end());
  brokers.further.insert(brokers.further.end(), spec.kafka.properties.begin(), spec.kafka.properties.end());
  return {.properties = cluster_properties(brokers),
          .combined = spec.kafka.brokers == 1 && !may_disturb_kafka(scenario.faults, setup.roster),
          .min_in_sync = brokers.min_in_sync,
          .producer = {{"enable.idempotence", "true"}, {"linger.ms", "1"}, {"message.max.bytes", "100000000"}},
          .aliases = aliases_of(spec.kafka)};
}

class ApplicationExperiment final : public Experiment {
 public:
  ApplicationExperiment(const harness::Scenario& scenario, const ApplicationRun& run)
      : Experiment(scenario), spec_(*application_of(scenario)), run_(run), engine_(engine_of(scenario)) {}

  std::vector<harness::Problem> problems(bool isolated) const override {
    if (std::vector<harness::Problem> unread = engine_->configuration_problems(); !unread.empty()) return unread;
    if (!spec_.recipe_problems.empty()) return recipe_problems_of(scenario());
    if (!spec_.previous_problems.empty()) return spec_.previous_problems;
    if (spec_.previous_scenario && !spec_.successor)
      if (std::vector<harness::Problem> found = ApplicationExperiment(previous_alone(), run_).problems(isolated);
          !found.empty())
        return found;
    ProblemList problems(scenario());
    if (has_deploy(scenario().faults) && !deploys()) {
      problems.refuse("faults", "the fault `deploy` needs the previous version",
                      "name its scenario in `previous`, or with --previous");
      return problems.take();
    }
    if (deploys() && spec_.pace.given())
      problems.refuse("pace", "a deploy is judged by the whole input", "remove `pace`");
    check_bad_record_faults(scenario(), problems);
    check_installations(spec_, problems);
    engine_->check(problems, isolated);
    if (std::error_code ignored; !std::filesystem::is_directory(spec_.directory, ignored))
      problems.refuse("directory", fmt::format("the folder {} does not exist", spec_.directory));
    if (const auto schemas = read_schemas(spec_); !schemas) problems.refuse("outputs", schemas.error().message);
    if (scenario().expect.accounting != harness::AccountingLimits{})
      problems.refuse("expect", "a test compares results, and cannot count the fate of each input record",
                      "remove the limit on that count");
    const auto refuse_names = [&](const std::string& key, const std::vector<std::string>& addresses) {
      for (const std::string& address : addresses)
        if (!isolated && !address.starts_with("localhost:") && !address.starts_with("127."))
          problems.refuse(key, fmt::format("without isolation, {} is an address of the real network", address),
                          "use localhost");
    };
    refuse_names("kafka.addresses", spec_.kafka.addresses);
    for (const ServiceSpec& service : spec_.services) {
      refuse_names("services." + service.name, service.addresses);
      if (!isolated && service.count > 1)
        problems.refuse("services." + service.name, "the members of a cluster need networks of their own",
                        "remove --no-isolation");
    }
    for (const ProgramSpec& program : spec_.all_programs()) {
      const std::string key = spec_.programs.empty() ? "workers" : "programs." + program.name;
      refuse_names(key, program.addresses);
      if (std::error_code ignored;
          !program.directory.empty() && !std::filesystem::is_directory(directory_of(program), ignored))
        problems.refuse(key, fmt::format("the folder {} does not exist", directory_of(program)));
      if (!isolated && program.port != 0 && program.count > 1)
        problems.refuse(key, "without isolation, only one instance can listen on a port", "set `count: 1`");
    }
    problems.check_secrets();
    problems.check_faults(setup(), isolated);
    return problems.take();
  }

  Setup setup() const override {
    Setup setup{.roster = scenario().system->roster(),
                .backlog = spec_.backlog,
                .ready_within = spec_.ready_within,
                .restart_delay = spec_.restart_delay,
                .settle = std::max(spec_.settle, run_.commit_interval + run_.commit_interval / 4),
                .failure_timeout = kFurtherPatience,
                .headers = recorded_headers(spec_),
                .date = spec_.date,
                .pace = spec_.pace};
    // Only results that name their input can be judged after a part of it.
    if (run_.origins.empty() || spec_.backlog) setup.pace = {};
    for (const InputSpec& input : spec_.inputs)
      if (input.is_topic())
        setup.topics.push_back({input.name, read_sample(input).transform(&Sample::partitions).value_or(1), true});
    for (const OutputSpec& output : spec_.outputs)
      if (output.partitions != 0) setup.topics.push_back({output.name, output.partitions});
    setup.default_partitions = setup.topics.empty() ? kDefaultPartitions : setup.topics.front().partitions;
    setup.preload_settle = spec_.settle;
    if (spec_.kafka.enabled) setup.kafka = application_kafka(scenario(), spec_, setup, engine_->broker_needs());
    for (const ServiceSpec& service : spec_.services) {
      RoleSetup& role =
          setup.roles.emplace_back(RoleSetup{service.name,
                                             {service.command, service.env, spec_.shared_directory(), true},
                                             service.ready,
                                             static_cast<uint16_t>(service.port),
                                             aliases_of(service)});
      if (!service.has_process()) role.http = {service.status, service.reply, service.routes};
      role.relayed = !role.http;
      apply_recipe(service, spec_.shared_directory(), setup);
      for (const ServiceTimeout& timeout : timeouts_of_service(service))
        if (timeout.value <= kLongestHeartbeat) setup.heartbeat = std::max(setup.heartbeat, timeout.value);
      if (service.has_process()) setup.host.products.push_back(role.command.arguments);
    }
    add_programs(setup);
    engine_->add_to(setup);
    grant_host_access(setup);
    if (deploys()) {
      const ApplicationRun earlier{.passive = run_.previous ? run_.previous->passive : run_.passive};
      add_previous_version(ApplicationExperiment(previous_alone(), earlier).setup(), spec_, setup);
    }
    add_request_inputs(spec_, setup);
    add_service_inputs(spec_, setup);
    setup.engine_faults.emplace_back(faults::kBadRecord);
    std::vector<Alias> taken = setup.kafka.aliases;
    for (RoleSetup& role : setup.roles) {
      std::erase_if(role.aliases, [&](const Alias& alias) { return ranges::count(taken, alias) != 0; });
      taken.insert(taken.end(), role.aliases.begin(), role.aliases.end());
    }
    return setup;
  }

  Result<std::unique_ptr<InputSource>> input(uint64_t /*seed*/) const override {
    Result<std::vector<Sample>> samples = read_input(spec_);
    if (!samples) return std::unexpected(samples.error());
    return sample_source(std::move(*samples), run_.reordered);
  }

  std::vector<DuplicatedInput> duplicated_inputs() const override { return duplicated_inputs_of(spec_); }

  DeriveBadRecord bad_record_maker() const override { return bad_record_maker_of(spec_); }

  std::function<InputId(const InputRecord&)> id_reader() const override { return input_id_reader(spec_); }

  std::set<std::string> output_topics(const Activity& activity) const override {
    std::set<std::string> topics;
    for (const TopicPartition& each : activity.written())
      if (names_dead_letters(each.topic) ||
          (!is_framework_topic(each.topic, activity) && !activity.fetched_topics().contains(each.topic) &&
           (spec_.backlog || ranges::any_of(spec_.inputs, &InputSpec::preload) ||
            !activity.written_before_input().contains(each.topic))))
        topics.insert(each.topic);
    for (const Stream& stream : run_.references)
      if (stream.kind == Stream::Kind::kTopic) topics.insert(stream.name);
    for (const OutputSpec& output : spec_.outputs) {
      if (output.guarantee != GuaranteeSetting::kNone && spec_.is_topic(output))
        topics.insert(output.name);
      else
        topics.erase(output.name);
    }
    for (const InputSpec& input : spec_.inputs)
      if (input.is_topic()) topics.erase(input.name);
    return topics;
  }

  std::vector<std::unique_ptr<Output>> other_outputs(RunMachines& machines) const override {
    std::vector<std::unique_ptr<Output>> outputs = store_outputs(machines, scenario());
    const auto stores = std::ssize(outputs);
    for (const ServiceSpec& service : spec_.services) {
      const RoleSetup& role = *ranges::find(machines.setup.roles, service.name, &RoleSetup::role);
      if (service.http) outputs.insert(outputs.end() - stores, http_endpoint(machines, role));
      if (service.schema_registry) outputs.insert(outputs.begin(), registry_service(machines, role, spec_));
    }
    if (run_.longest_work > 0_s) outputs.push_back(watch_pace(machines, run_.longest_work));
    std::unique_ptr<Output> control = engine_->control(machines);
    auto* const transfer = dynamic_cast<StateTransfer*>(control.get());
    if (control) outputs.push_back(std::move(control));
    if (deploys()) outputs.push_back(std::make_unique<Rollout>(machines, transfer));
    return outputs;
  }

  void prepare(Record& record) const override {
    harness::Scenario stored = scenario();
    engine_->prepare(record.header, *application_of(stored));
    record.header.scenario = harness::without_env_values(harness::write_scenario(stored));
    record.streams = run_.references;
    for (const InputSpec& input : spec_.inputs)
      if (input.preload) record.header.preloaded.push_back(input.name);
    record.hops = run_.hops;
    record.header.controls = run_.controls;
    record.header.schemas = read_schemas(spec_).value_or(std::vector<TopicSchema>());
    if (deploys() && run_.previous) add_previous_runs(*run_.previous, scenario(), record);
  }

  /// Both versions get the same order, so that a secret has the same mask in the results of either.
  std::vector<harness::Scenario> versions() const override {
    if (spec_.successor) return {*spec_.successor, scenario()};
    if (spec_.previous_scenario) return {scenario(), as_previous(scenario())};
    return {scenario()};
  }

  void fit_to_input(Record& record) const override {
    std::set<InputPlace> sent;
    for (const InputEntry& input : record.input) sent.insert({{input.topic, input.partition}, input.offset});
    std::erase_if(record.streams, [](const Stream& stream) { return stream.reference != 0; });
    for (size_t i = 0; i < run_.origins.size(); ++i) {
      Stream& reference = record.streams.emplace_back(run_.references[i]);
      // An unlisted table that is not compared keeps its rows, whose headers say why.
      if (reference.is_unlisted() && run_.origins[i].empty()) continue;
      reference.records.clear();
      for (size_t row = 0; row < run_.origins[i].size(); ++row)
        if (sent.contains(run_.origins[i][row])) reference.records.push_back(run_.references[i].records[row]);
    }
  }

  Result<OutputJudgement> judge_output(const Record& record, bool caught_up, harness::RunResult& run) const override {
    const Activity activity = Activity::replay(record);
    report_changed_clients(record, run);
    if (ranges::any_of(record.streams, [](const Stream& stream) { return stream.reference != 0; }))
      return judge_by_reference(spec_, record, caught_up, run, LossWording::kAsProven);
    for (const Stream& stream : record.streams)
      if (stream.kind != Stream::Kind::kInput) run.counts.output_records += stream.records.size();
    harness::add_caveat(run, {harness::Caveat::Kind::kNotJudged, "reference-run",
                              "This run is a reference for others, so its own output was not judged."});
    // Nothing tells a run without a reference what is missing. A cache may hold results back until the first commit.
    const auto has_results = [](const Stream& stream) {
      return stream.kind != Stream::Kind::kInput && !stream.records.empty();
    };
    const auto assigns = [](const auto& entry) {
      return !entry.second.ever_assigned.empty() && !entry.second.members.empty();
    };
    const bool awaits_commit = record.ending.survey.offsets.empty() && ranges::any_of(activity.groups(), assigns);
    return OutputJudgement{
        .missing =
            awaits_commit || awaits_polling_round(record) || ranges::none_of(record.streams, has_results) ? 1U : 0U};
  }

  std::vector<Diagnosis> explain_damage(const Calls& calls, const std::vector<DamagedResult>& damaged,
                                        const std::vector<TracedResult>& results) const override {
    if (const std::optional<Diagnosis> cause = cause_in_duplicates(calls.record(), damaged))
      return {damaged.size(), *cause};
    return with_deploy_causes(calls, damaged, causes_at_hops(spec_, calls, damaged, results));
  }

  Record redacted(const Record& record) const override { return redacted_record(spec_, record); }
  Error redacted(const Error& error) const override { return redacted_error(spec_, error); }

  void judge_versions(const Calls& calls, const OutputJudgement& output, harness::RunResult& run) const override {
    add_version_findings(scenario(), calls, output, run);
  }

  void explain_versions(const Calls& calls, harness::RunResult& run) const override {
    add_version_causes(calls, run);
    add_recipe_advice(spec_, run);
  }

  std::vector<TracedResult> results_between_programs(const Record& record) const override {
    return results_at_hops(record);
  }

 private:
  bool deploys() const { return spec_.previous_scenario && has_deploy(scenario().faults); }

  harness::Scenario previous_alone() const {
    harness::Scenario previous = as_previous(scenario());
    previous.faults = {};
    return previous;
  }

  std::string directory_of(const ProgramSpec& program) const {
    return program.directory.empty() ? spec_.directory
                                     : (std::filesystem::path(spec_.directory) / program.directory).string();
  }

  void add_programs(Setup& setup) const {
    if (const ProgramSpec& setup_program = spec_.setup; !setup_program.command.empty())
      setup.roles.push_back({.role = setup_program.name,
                             .command = {setup_program.command, setup_program.env, spec_.directory},
                             .once = true});
    for (const ProgramSpec& program : spec_.all_programs())
      setup.roles.push_back({.role = program.name,
                             .command = {program.command, program.env, directory_of(program)},
                             .ready = program.ready,
                             .port = static_cast<uint16_t>(program.port),
                             .aliases = aliases_of(program),
                             .may_finish = spec_.backlog,
                             .in_pipeline = !spec_.programs.empty(),
                             .passive = !spec_.kafka.enabled || run_.passive.contains(program.name)});
  }

  /// Each version's programs get the variables that its own scenario lists. The services are the new version's.
  void grant_host_access(Setup& setup) const {
    const ApplicationSpec& newest = spec_.successor ? *application_of(*spec_.successor) : spec_;
    HostAccess& host = setup.host;
    for (const ApplicationSpec* version : {&spec_, &newest}) {
      host.variables.insert(host.variables.end(), version->inherit_env.begin(), version->inherit_env.end());
      host.sockets.insert(host.sockets.end(), version->host_sockets.begin(), version->host_sockets.end());
      host.folders.push_back(version->directory);
    }
    for (RoleSetup& role : setup.roles) role.command.inherited = (role.is_service() ? newest : spec_).inherit_env;
  }

  void report_changed_clients(const Record& record, harness::RunResult& run) const {
    for (const harness::ClientFact& fact : lasting_facts(record))
      for (const std::string& known : spec_.clients)
        if (fact.value != "none" && known.starts_with(fact.name + "=") &&
            known.substr(fact.name.size() + 1) != fact.value)
          run.caveats.push_back({.id = "changed-clients",
                                 .text = fmt::format("The scenario's `clients` has {}, but the requests now show {}.",
                                                     known, fact.value)});
  }

  const ApplicationSpec& spec_;
  const ApplicationRun& run_;
  std::unique_ptr<Engine> engine_;
};

}  // namespace

std::unique_ptr<Experiment> application_experiment(const harness::Scenario& scenario, const ApplicationRun& run) {
  return std::make_unique<ApplicationExperiment>(scenario, run);
}

std::vector<Stream> references_in(const Record& record, uint32_t number) {
  std::vector<Stream> streams;
  for (const Stream& stream : record.streams)
    if (stream.kind != Stream::Kind::kInput && stream.reference == 0) streams.emplace_back(stream).reference = number;
  return streams;
}

std::set<std::string> internal_topics(const Record& record) {
  std::set<std::string> topics;
  const Activity activity = Activity::replay(record);
  for (const TopicPartition& each : activity.written())
    if (record.stream(each.topic, false) == nullptr) topics.insert(each.topic);
  return topics;
}

}  // namespace wavetank::tester
