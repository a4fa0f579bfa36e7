// An application as a System, so that the reader, `--set`, fault plans, reproducers and shrinking work as for a model.
#include "wavetank/system.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/check.h"
#include "base/escape.h"
#include "base/ranges.h"
#include "faults/kafka_errors.h"
#include "harness/reader/extends.h"
#include "harness/reader/field_list.h"
#include "harness/reader/fields.h"
#include "harness/reader/map_schema.h"
#include "harness/reader/override.h"
#include "harness/reader/reading.h"
#include "harness/reader/review.h"
#include "harness/reader/secret_keys.h"
#include "harness/reader/syntax_extension.h"
#include "harness/reader/yaml_text.h"
#include "harness/reader/yaml_writer.h"
#include "tester/application/validation.h"
#include "tester/application/without_kafka.h"
#include "tester/flink/analysis/events.h"
#include "tester/flink/cluster.h"
#include "tester/flink/job.h"
#include "tester/record/steps.h"
#include "tester/samples/sample.h"
#include "tester/samples/schemas.h"
#include "tester/services/recipe_services.h"
#include "tester/spec/application.h"
#include "tester/spec/flink_files.h"
#include "tester/spec/versions.h"

namespace wavetank::tester {
namespace {

using harness::Node;

/// A map on one line, without default values, which keeps the scenario short.
std::string flow_map(const OptionTable& table, const void* object, const void* defaults) {
  std::vector<std::string> entries;
  for (const Option& option : table.options()) {
    if (option.get(object) == option.get(defaults)) continue;
    std::vector<std::string> items = option.get_list ? option.get_list(object) : std::vector{option.get(object)};
    for (std::string& item : items) item = harness::yaml_text(item);
    const std::string value = fmt::to_string(fmt::join(items, ", "));
    entries.push_back(option.name + ": " + (option.get_list ? "[" + value + "]" : value));
  }
  return fmt::format("{{{}}}", fmt::join(entries, ", "));
}

template <class Item>
void write_items(const std::string& key, const OptionTable& table, const std::vector<Item>& items,
                 harness::YamlWriter& writer) {
  const Item defaults{};
  writer.section(0, key, [&] {
    for (const Item& item : items) {
      writer.line(1, harness::yaml_text(item.name) + ": " + flow_map(table, &item, &defaults));
      if constexpr (requires { item.comments; })
        for (const std::string& comment : item.comments) writer.line(1, "# " + escape::terminal(comment));
    }
  });
}

template <class Item>
bool read_items(const Node::Entry& map, const OptionTable& table, std::vector<Item>& items,
                harness::SectionReader& reader) {
  if (!reader.expect_map(map.value, map.key, harness::place_of(map), "write one entry for each, under its name"))
    return true;
  for (const Node::Entry& entry : map.value.entries)
    if (!harness::repeated(map.value, entry) && reader.expect_map(entry.value, entry.key, harness::place_of(entry))) {
      items.push_back({.name = entry.key});
      reader.read(table, entry.value, harness::place_of(entry), &items.back());
    }
  return true;
}

/// Of the deepest key of `path` that the scenario has.
harness::Place place_of_path(const Node* node, const std::vector<std::string>& path) {
  harness::Place place{1, 1};
  for (const std::string& key : path) {
    const auto entry = ranges::find(node->entries, key, &Node::Entry::key);
    if (entry == node->entries.end()) break;
    place = harness::place_of(*entry);
    node = &entry->value;
  }
  return place;
}

/// Virtual time cannot show that a limit on a time is met.
std::string default_time_of(const harness::Scenario& scenario, const ApplicationSpec& spec) {
  const faults::RecoveryLimits& recovery = scenario.expect.recovery_time;
  const bool limits_time = recovery.max || recovery.calm || spec.output_gap || spec.latency != faults::LatencyLimits{};
  return limits_time ? "wall" : "virtual";
}

class ApplicationSystem final : public System, public harness::SyntaxExtension, public harness::ReviewExtension {
 public:
  ApplicationSpec spec;

  Roster roster() const override {
    Roster roster;
    if (spec.kafka.enabled) roster.add({"broker", spec.kafka.brokers}).add({"controller"});
    for (const ProgramSpec& program : spec.all_programs()) roster.add({program.name, program.count});
    for (const ProgramSpec& program : spec.programs)
      for (const NodeId node : roster.nodes_of(program.name)) roster.groups["workers"].push_back(node);
    if (spec.flink.given()) add_flink_nodes(spec.flink.facts, roster);
    for (const ServiceSpec& service : spec.services) roster.add({service.name, service.count});
    roster.add({"client", 1, true}).add({"console", 1, true, true});
    if (!spec.setup.command.empty()) roster.add({spec.setup.name, 1, true, true});
    for (const InputSpec& input : spec.inputs)
      for (uint32_t partition = 0; partition < std::max(input.partitions, kDefaultPartitions); ++partition)
        roster.tasks.push_back({input.name, fmt::format("{}/{}", input.name, partition)});
    return roster;
  }
  std::unique_ptr<Instance> deploy(Run& /*run*/) const override {
    CHECK(false, "an application has no model to simulate");
    return nullptr;
  }
  std::vector<Section> sections() override {
    return {{"", &application_options(), &spec}, {"expect", &application_expect_options(), &spec}};
  }
  Duration duration() const override { return read_input(spec).transform(duration_of).value_or(0_s); }

  void prepare_merge(Node& /*inherited*/, Node& overriding, const std::filesystem::path& from,
                     const std::filesystem::path& to) const override {
    const auto rebase = [&](Node* path) {
      if (path == nullptr || path->kind != Node::Kind::kScalar || from == to) return;
      path->text = std::filesystem::absolute(from / path->text).lexically_normal();
    };
    bool has_command = harness::child_node(harness::child_node(&overriding, "workers"), "command") != nullptr;
    if (const Node* const programs = overriding.find("programs"))
      for (const Node::Entry& program : programs->entries) has_command |= program.value.find("command") != nullptr;
    for (const char* key : {"jar", "script"})
      has_command |= harness::child_node(harness::child_node(&overriding, "flink"), key) != nullptr;
    if (has_command && overriding.find("directory") == nullptr)
      overriding.entries.push_back(
          {"directory", overriding.line, overriding.column, {.kind = Node::Kind::kScalar, .text = "."}});
    rebase(harness::child_node(&overriding, "directory"));
    if (Node* const previous = harness::child_node(&overriding, "previous");
        previous != nullptr && previous->text != kNoPrevious)
      rebase(previous);
    for (const char* key : {"inputs", "outputs"})
      if (Node* const topics = harness::child_node(&overriding, key))
        for (Node::Entry& topic : topics->entries) {
          Node* const schema = harness::child_node(&topic.value, "schema");
          rebase(schema);
          for (size_t i = 0; schema != nullptr && i < schema->items.size(); ++i) rebase(&schema->items[i]);
        }
    if (Node* const services = harness::child_node(&overriding, "services"))
      for (Node::Entry& service : services->entries) rebase(harness::child_node(&service.value, "schemas"));
    if (Node* const inputs = harness::child_node(&overriding, "inputs"))
      for (Node::Entry& input : inputs->entries) rebase(harness::child_node(&input.value, "file"));
  }
  void apply_overrides(Node& root, std::span<const std::string> overrides, harness::SectionReader& /*reader*/,
                       std::vector<harness::Problem>& problems) const override {
    for (size_t i = 0; i < overrides.size(); ++i)
      harness::apply_override(root, overrides[i], static_cast<int>(i) + 1, problems);
  }

  bool read(harness::Reading& reading) override {
    harness::SectionReader& reader = reading.reader();
    reading.read_keys([&](const Node::Entry& entry) {
      return (entry.key == "inputs" && read_items(entry, input_options(), spec.inputs, reader)) ||
             (entry.key == "programs" && read_items(entry, program_options(), spec.programs, reader)) ||
             (entry.key == "outputs" && read_items(entry, output_options(), spec.outputs, reader)) ||
             (entry.key == "known_failures" &&
              read_items(entry, known_failure_options(), spec.known_failures, reader)) ||
             (entry.key == "services" && read_items(entry, service_options(), spec.services, reader));
    });
    if (spec.time == "auto") spec.time = default_time_of(reading.scenario(), spec);
    spec.directory = (reading.folder() / spec.directory / ".").lexically_normal();
    for (InputSpec& input : spec.inputs) input.file = (reading.folder() / input.file).lexically_normal();
    for_each_schema(spec, [&](const std::string& /*topic*/, std::string& path) {
      path = (reading.folder() / path).lexically_normal();
    });
    if (spec.flink.given()) {
      configure_flink_job(spec);
      migrate_flink_reproducer(spec, reading.scenario().reproduces.build);
    }
    const auto registry = ranges::find(spec.services, true, &ServiceSpec::schema_registry);
    for (InputSpec& input : spec.inputs) {
      if (registry == spec.services.end() || !input.is_topic()) continue;
      input.registry_schemas = registry->schemas;
      input.built_in_registry = !registry->has_process();
    }
    const auto report = [&](const std::vector<SpecMistake>& mistakes) {
      for (const SpecMistake& mistake : mistakes)
        reader.report(place_of_path(reading.find(""), mistake.path), mistake.message, mistake.hint);
    };
    report(load_recipes(spec));
    if (reader.reported() == 0) report(mistakes_in(spec));
    if (spec.previous == kNoPrevious) spec.previous.clear();
    if (reader.reported() == 0 && !spec.previous.empty()) {
      spec.previous = (reading.folder() / spec.previous).lexically_normal();
      load_previous(spec);
    }
    if (const Node* const faults = reading.find("faults");
        faults != nullptr && reader.reported() == 0 && !spec.kafka.enabled)
      refuse_kafka_faults(*faults, roster(), reader);
    if (reader.reported() == 0) reading.read_faults(roster());
    return false;
  }

  void adjust_defaults(harness::Scenario& /*defaults*/) const override {}
  bool write(const Option& option, const harness::Scenario& scenario, const harness::Scenario& /*defaults*/,
             harness::YamlWriter& writer) const override {
    const ApplicationSpec defaults;
    ApplicationSpec written = spec;
    for_each_schema(written, [&](const std::string& /*topic*/, std::string& path) { path = writer.path_to(path); });
    if (option.name == "workers" || option.name == "setup") {
      if (const ProgramSpec& program_spec = option.name == "setup" ? spec.setup : spec.workers;
          !program_spec.command.empty())
        writer.line(0, option.name + ": " + flow_map(*option.section, &program_spec, &defaults.workers));
    } else if (option.name == "flink") {
      if (spec.flink.given()) writer.line(0, "flink: " + flow_map(flink_job_options(), &spec.flink, &defaults.flink));
    } else if (option.name == "programs") {
      write_items(option.name, program_options(), spec.programs, writer);
    } else if (option.name == "inputs") {
      for (InputSpec& input : written.inputs) input.file = writer.path_to(input.file);
      write_items(option.name, input_options(), written.inputs, writer);
    } else if (option.name == "outputs") {
      write_items(option.name, output_options(), written.outputs, writer);
    } else if (option.name == "services") {
      write_items(option.name, service_options(), written.services, writer);
    } else if (option.name == "known_failures") {
      write_items(option.name, known_failure_options(), spec.known_failures, writer);
    } else if (option.name == "previous") {
      if (!spec.previous.empty()) writer.line(0, "previous: " + harness::yaml_text(writer.path_to(spec.previous)));
    } else if (option.name == "deploy") {
      writer.section(0, option.name, [&] {
        for (const Option& key : option.section->options())
          if (key.section == nullptr)
            writer.option(1, key, &spec.deploy, &defaults.deploy);
          else if (!spec.deploy.migration.command.empty())
            writer.line(1, key.name + ": " + flow_map(*key.section, &spec.deploy.migration, &defaults.workers));
      });
    } else if (option.name == "time") {
      if (spec.time != "auto" && spec.time != default_time_of(scenario, spec)) writer.line(0, "time: " + spec.time);
    } else if (option.name == "directory") {
      if (const std::string path = writer.path_to(spec.directory);
          std::filesystem::path(path).lexically_normal() != ".")
        writer.line(0, "directory: " + harness::yaml_text(path));
    } else {
      return false;
    }
    return true;
  }

  void add_fields(const std::string& path, harness::FieldList& fields) const override {
    if (const OptionTable* const table = item_options(path)) fields.add_table(path + ".NAME", *table);
  }
  void extend_schema(const std::string& path, harness::MapSchema& map) const override {
    if (!path.empty()) return;
    for (const char* key : {"programs", "inputs", "outputs", "services", "known_failures"})
      map.value_of(key) = harness::schema::named(harness::table_schema(*item_options(key)));
  }

  std::vector<std::string> input_files() const override {
    std::vector<std::string> files;
    if (spec.flink.given()) files = flink_job_files(spec.flink, spec.directory);
    if (!spec.flink.config.empty()) files.push_back(std::filesystem::path(spec.directory) / spec.flink.config);
    for (const InputSpec& input : spec.inputs) files.push_back(input.file);
    for_each_schema(spec, [&](const std::string& /*topic*/, const std::string& path) { files.push_back(path); });
    std::vector<ProgramSpec> programs = spec.all_programs();
    programs.insert(programs.end(), {spec.setup, spec.deploy.migration});
    for (const ProgramSpec& program : programs)
      for (const std::string& word : program.command)
        files.push_back(std::filesystem::path(spec.directory) / program.directory / word);
    for (const OutputSpec& output : spec.outputs)
      for (const std::string& word : output.command) files.push_back(std::filesystem::path(spec.directory) / word);
    for (const ServiceSpec& service : spec.services)
      if (names_recipe_file(service.use)) files.push_back(std::filesystem::path(spec.directory) / service.use);
    if (spec.previous_scenario) {
      files.push_back(spec.previous);
      std::ranges::move(harness::review_extension_of(*spec.previous_scenario)->input_files(),
                        std::back_inserter(files));
    }
    return files;
  }
  harness::InputCheck check_inputs(const harness::Scenario& scenario) const override {
    if (!spec.recipe_problems.empty()) return {.problems = recipe_problems_of(scenario)};
    if (!spec.previous_problems.empty()) return {.problems = spec.previous_problems};
    if (!spec.flink.problems.empty()) return {.problems = spec.flink.problems};
    harness::InputCheck check = check_samples(spec);
    // Only a deploy runs the migration, so a test without one may come before it is built.
    std::ranges::move(missing_migration_files(scenario),
                      std::back_inserter(spec.previous.empty() ? check.warnings : check.problems));
    return check;
  }
  std::vector<harness::Problem> all_advice(const harness::Scenario& /*scenario*/) const override { return {}; }
  std::vector<harness::Problem> fault_advice(const harness::Scenario& /*scenario*/) const override { return {}; }
  std::string describe_load(const harness::Scenario& /*scenario*/) const override { return {}; }
  std::vector<std::string> speedups(const harness::Scenario& /*scenario*/) const override { return {}; }
  harness::SystemExpectations expectations() const override {
    harness::SystemExpectations asked{
        .guarantees = {"exactly-once", "at-least-once"}, .latency = spec.latency, .output_gap = spec.output_gap};
    if (!spec.previous.empty()) asked.guarantees.emplace_back(kSameResults);
    if (spec.output_gap) asked.required_invariants.emplace_back("output-gap");
    if (spec.latency != faults::LatencyLimits{}) asked.required_invariants.emplace_back("latency");
    return asked;
  }

 private:
  static const OptionTable* item_options(const std::string& key) {
    if (key == "inputs") return &input_options();
    if (key == "programs") return &program_options();
    if (key == "outputs") return &output_options();
    if (key == "services") return &service_options();
    return key == "known_failures" ? &known_failure_options() : nullptr;
  }
};

SystemKind make_application_kind() {
  std::vector<EventType> events = flink_event_types();
  events.insert(events.begin(), EventType{.name = "marked", .summary = "A process printed `WAVETANK event marked`."});
  std::vector<MessageName> messages;
  for (const ServiceStepName& step : kServiceStepNames) messages.push_back({step.name});
  messages.insert(messages.end(), {{kServiceCommit}, {kServiceCommitted}});
  SystemKind kind = system_kind<ApplicationSystem>("application", std::move(events), std::move(messages));
  kind.vocabulary = faults::with_wire_steps(kind.vocabulary);
  kind.summary = "An existing application, which `wavetank test` runs with real brokers and services.";
  return kind;
}

}  // namespace

const SystemKind& application_kind() {
  static const SystemKind kKind = [] {
    harness::hide_secrets_of({&kKind, 1});
    return make_application_kind();
  }();
  return kKind;
}

std::string explain_application(const std::string& term) {
  const SystemKind& kind = application_kind();
  const auto explain = [&](std::string_view key) {
    return harness::explain({&kind, 1}, key, harness::KeyMatch::kWhole).value_or("");
  };
  const std::vector<Option>& keys = application_options().options();
  if (term != kind.name) {
    const auto has = [&](const Option& key) {
      return term == key.name || term.starts_with(std::string(key.name) + ".");
    };
    const std::string text = ranges::any_of(keys, has) ? explain(term) : "";
    return text.empty() ? "" : "With `system: application`: " + text;
  }
  std::string text = fmt::format("{}\n  {}\n", kind.name, kind.summary);
  for (const Option& key : keys) text += "\n" + explain(key.name);
  return text + "\n`faults` and `expect` are as in other scenarios.\n";
}

const ApplicationSpec* application_of(const harness::Scenario& scenario) {
  const auto* const system = dynamic_cast<const ApplicationSystem*>(scenario.system.get());
  return system != nullptr ? &system->spec : nullptr;
}

ApplicationSpec* application_of(harness::Scenario& scenario) {
  auto* const system = dynamic_cast<ApplicationSystem*>(scenario.system.get());
  return system != nullptr ? &system->spec : nullptr;
}

}  // namespace wavetank::tester
