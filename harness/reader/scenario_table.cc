// The keys that every scenario has, joined with those of its system.
#include "harness/reader/scenario_table.h"

#include <algorithm>
#include <iterator>

#include "base/check.h"
#include "base/ranges.h"
#include "harness/load_ending.h"
#include "harness/reader/defaults.h"
#include "harness/reader/failure_limits.h"
#include "harness/reader/field_builders.h"
#include "harness/reader/fields.h"
#include "harness/reader/measured_load_keys.h"
#include "harness/reader/observed_restart_keys.h"
#include "harness/reader/system_alias.h"
#include "wavetank/system.h"

namespace wavetank::harness {
namespace {

/// Finds a struct within the Scenario that it is given.
using Locate = std::function<void*(void*)>;

void* cluster_in(void* scenario) { return &static_cast<Scenario*>(scenario)->cluster; }
void* expectations_in(void* scenario) { return &static_cast<Scenario*>(scenario)->expect; }
void* accounting_limits_in(void* scenario) { return &static_cast<Scenario*>(scenario)->expect.accounting; }

/// Makes `access`, which takes the located struct, take the Scenario.
template <class Value, class Object, class... Arguments>
void relocate(std::function<Value(Object*, Arguments...)>& access, const Locate& locate) {
  if (!access) return;
  access = [inner = access, locate](Object* scenario, Arguments... arguments) {
    // Locating only takes an address, so a const scenario stays unchanged.
    return inner(locate(const_cast<void*>(scenario)), arguments...);
  };
}

void append_relocated(std::vector<Option>& to, const std::vector<Option>& options, const Locate& locate) {
  for (Option option : options) {
    relocate(option.set, locate);
    relocate(option.set_list, locate);
    relocate(option.get, locate);
    relocate(option.get_list, locate);
    relocate(option.enter, locate);
    option.fresh = nullptr;
    to.push_back(std::move(option));
  }
}

Option section_option(const Section& section, const Locate& values) {
  Option option = collection(section.key, section.summary);
  option.required = section.required;
  option.section = section.options;
  option.enter = values;
  return option;
}

/// `extends` is resolved before the tables are used, so it has no member.
Option extends_option() {
  Option option;
  option.name = "extends";
  option.summary =
      "A base file to inherit from, relative to this file. Maps are merged key by key, lists and plain values are "
      "replaced, and `null` removes an inherited key. `name`, `summary` and `reproduces` are not inherited.";
  return option;
}

/// Like `extends`, it is resolved earlier.
Option settings_from_option() {
  Option option;
  option.name = "settings_from";
  option.type = OptionType::kTextList;
  option.get_list = [](const void*) { return std::vector<std::string>(); };
  option.summary =
      "Configuration files and Kubernetes manifests of the real system, relative to this file. The items `job=NAME` "
      "and `profile=NAME` select among their workloads and profiles. Their settings apply "
      "unless the scenario sets the same key.";
  return option;
}

Option secrets_from_option() {
  Option option;
  option.name = "secrets_from";
  option.summary =
      "In a reproducer: the scenario that has the values written as `(hidden)`, relative to this file, or "
      "`environment`. "
      "Environment variables supply the values that the scenario lacks.";
  return option;
}

/// The system is chosen before its table is made, so there is nothing left to set.
Option system_option(const SystemKind& kind) {
  Option option;
  option.name = "system";
  option.summary = "The system under test. It defines the remaining keys, the nodes, the events and the invariants.";
  option.choices = system_names({&kind, 1});
  option.set = [](void*, std::string_view) { return Result<void>(); };
  option.get = [name = option.choices.front()](const void*) { return name; };
  return option;
}

const OptionTable& network_options() {
  static const OptionTable table(
      "network", {
                     option("latency", &NetworkSpec::latency, "One-way latency between two machines."),
                     option("bandwidth", &NetworkSpec::bandwidth, "Bandwidth of each link, per direction."),
                     option("loss", &NetworkSpec::loss, "Fraction of messages that are lost."),
                     option("duplicate", &NetworkSpec::duplicate, "Fraction of messages that are duplicated."),
                     option("reorder", &NetworkSpec::reorder,
                            "Fraction of messages that are delayed by an extra latency, so that others overtake them."),
                 });
  return table;
}

const OptionTable& disk_options() {
  static const OptionTable table(
      "disk", {
                  option("latency", &DiskSpec::latency, "Latency of each disk operation."),
                  option("bandwidth", &DiskSpec::bandwidth, "Read and write bandwidth."),
                  option("capacity", &DiskSpec::capacity, "Capacity of each disk. 0B means unlimited."),
              });
  return table;
}

const OptionTable& recovery_options() {
  static const OptionTable table(
      "recovery_time",
      {
          option("max", &RecoveryLimits::max, "Limit on every recovery."),
          option("calm", &RecoveryLimits::calm,
                 "Limit on the part of a recovery during which no fault is active, excluding restart delays."),
          option("p50", &RecoveryLimits::p50, "Limit on the median recovery time over all runs."),
          option("p90", &RecoveryLimits::p90, "Limit on the 90th percentile of recovery time over all runs."),
          option("p99", &RecoveryLimits::p99, "Limit on the 99th percentile of recovery time over all runs."),
      });
  return table;
}

const OptionTable& reproduces_options() {
  static const OptionTable table(
      "reproduces",
      {
          option("build", &Reproduction::build, "The Wavetank build that produced the failure."),
          option("seed", &Reproduction::seed, "The seed of the failing run."),
          option("digest", &Reproduction::digest, "The digest of the failing run. Absent if the run crashed."),
          option("violated", &Reproduction::violated, "The invariants that the run violated."),
          option("mode", &Reproduction::mode, "`deterministic` if real programs ran in virtual time."),
          option("environment", &Reproduction::environment,
                 "`minimal` if those programs had fixed variables, user and paths, and not the user's."),
          option("host", &Reproduction::host,
                 "Hashes of what that run took from its machine, by which a replay says what differs."),
      });
  return table;
}

std::vector<Option> header_options(const SystemKind& kind) {
  return {
      option("version", &Scenario::version, "Version of the scenario format. Write 2.").must_be_given(),
      extends_option(),
      option("name", &Scenario::name, "The scenario's name: lowercase letters, digits and hyphens.").must_be_given(),
      option("summary", &Scenario::summary, "One sentence that describes the scenario."),
      system_option(kind),
      settings_from_option(),
      secrets_from_option(),
      option("tags", &Scenario::tags, "Tags for selecting scenarios with `--tag`."),
      option("seeds", &Scenario::seeds,
             "`run` takes seeds 1 to this number, unless the command or a baseline names seeds. Without this key, a "
             "scenario with a time limit runs three to ten seeds, and any other runs one."),
      option("not_simulated", &Scenario::not_simulated,
             "Features of the real job that this scenario leaves out. Every run reports them."),
      option("unresolved", &Scenario::unresolved,
             "Settings of the real job that the model lacks and that could change the verdict, each as its name and an "
             "optional reason. A passing run that may have reached one is inconclusive until `expect.accept` has its "
             "name."),
      option("ruled_out", &Scenario::ruled_out,
             "Named differences from the real system that the real job's configuration excludes. Runs do not report "
             "them."),
      option("guessed", &Scenario::guessed,
             "Keys whose values are guesses, such as `job.state`. Reports name them beside the figures."),
  };
}

std::vector<Option> zone_options() {
  return {
      option("zones", &ClusterSpec::zones,
             "Names of failure domains, such as availability zones or racks. The machines of each role are "
             "assigned to them round-robin, and a partition's replicas are spread over as many zones as possible."),
  };
}

std::vector<Option> hardware_options() {
  return {
      section("network", &ClusterSpec::network, network_options(), "Properties of every link between two machines."),
      section("disk", &ClusterSpec::disk, disk_options(), "Properties of every machine's disk."),
  };
}

std::vector<Option> fault_sections() {
  return {
      collection("faults", "The list of faults to inject."),
      collection(std::string(kUsualFailuresKey),
                 "Exceptions from `expect` for the usual failures, to which the recovery report, `tune` and the gate "
                 "also hold the job."),
      section("failures", &Scenario::failures, failures_options(),
              "The failure model: how often each kind of failure occurs. It is used for tuning and for "
              "yearly downtime estimates; `wavetank run` injects only `faults`."),
  };
}

std::vector<Option> common_expect_options() {
  return {
      section("recovery_time", &Expectations::recovery_time, recovery_options(),
              "Limits on recovery time, from a fault until the job has caught up."),
      option("converge_within", &Expectations::converge_within,
             "Time after the last fault has ended within which the job must be healthy and caught up. If "
             "checkpoints are 30s or more apart, the default grows by three intervals."),
      option("violated", &Expectations::violated,
             "Invariants that are expected to be violated. The scenario fails if they hold."),
  };
}

std::vector<Option> accounting_options() {
  using Limits = AccountingLimits;
  return {
      option("delivered", &Limits::delivered,
             "Expected number of delivered input records or tasks in each run. A run that delivers nothing is "
             "inconclusive unless this includes 0."),
      option("lost", &Limits::lost,
             "Expected number of lost input records or tasks in each run. It does not relax the guarantee."),
      option("late", &Limits::late, "Expected number of late records in each run."),
      option("refused", &Limits::refused,
             "Expected number of inputs in each run whose sender got an error, such as a refused publish."),
      option("timed_out", &Limits::timed_out,
             "Expected number of undelivered inputs in each run whose sender gave up waiting."),
      option("dead_letters", &Limits::dead_letters, "Expected number of dead letters in each run."),
      option("deleted", &Limits::deleted,
             "Expected number of inputs in each run that were deleted unread, as by retention."),
      option("started_twice", &Limits::started_twice,
             "Expected number of tasks, or of a plain Kafka consumer's records, in each run that started a second "
             "time, not counting retries."),
  };
}

std::vector<Option> tolerance_options() {
  return {option("accept", &Expectations::accept,
                 "Names of differences from the real system that do not make a passing run inconclusive. For `wavetank "
                 "test`, also `needless-duplicates`, `needless-replay` and `reordering`. For `--baseline`, also "
                 "untested changes as "
                 "KEY=VALUE."),
          option("exits", &Expectations::exits,
                 "The most times that the application's processes may exit by themselves in a real run.")};
}

Option assume_option() {
  return option("assume", &Scenario::assume,
                "What to assume for the load and the machines that the scenario does not state. `production`: a job "
                "that is 40 % busy, on replicated brokers. `idle`: a nearly idle job on one machine of each kind, for "
                "tests of a protocol; it recovers much faster than a job in production.")
      .one_of({"production", std::string(kIdle)});
}

/// A system's own key of the same name takes precedence.
void append_unless_defined(std::vector<Option>& to, std::vector<Option> options, const Locate& locate) {
  std::erase_if(options, [&](const Option& each) { return ranges::count(to, each.name, &Option::name) != 0; });
  append_relocated(to, options, locate);
}

}  // namespace

ScenarioTable::ScenarioTable(const SystemKind& kind) {
  const std::unique_ptr<System> defaults = kind.make();
  const std::vector<Section> sections = defaults->sections();
  std::vector<Option> top = header_options(kind);
  if (kind.traits != nullptr) top.insert(ranges::find(top, "settings_from", &Option::name), assume_option());
  std::vector<Option> cluster;
  std::vector<Option> expect;
  std::vector<Option> own;
  append_relocated(cluster, zone_options(), &cluster_in);
  for (size_t i = 0; i < sections.size(); ++i) {
    const Section& section = sections[i];
    const Locate values = [i](void* scenario) {
      return static_cast<Scenario*>(scenario)->system->sections()[i].values;
    };
    if (section.key.empty())
      append_relocated(top, section.options->options(), values);
    else if (section.key == "cluster" || section.key == "expect")
      append_relocated(section.key == "cluster" ? cluster : expect, section.options->options(), values);
    else
      own.push_back(section_option(section, values));
  }
  append_relocated(cluster, hardware_options(), &cluster_in);
  append_unless_defined(expect, accounting_options(), &accounting_limits_in);
  append_relocated(expect, common_expect_options(), &expectations_in);
  append_unless_defined(expect, tolerance_options(), &expectations_in);

  top.push_back(shared_section("cluster", std::move(cluster), "The machines, their disks and the network."));
  std::ranges::move(own, std::back_inserter(top));
  std::ranges::move(fault_sections(), std::back_inserter(top));
  if (kind.traits != nullptr)
    top.push_back(section("observed_restart", &Scenario::observed_restart, observed_restart_options(),
                          "One restart of the real job. The assumed values are fitted to it before anything runs."));
  if (kind.traits != nullptr)
    top.push_back(section("measured", &Scenario::measured, measured_load_options(),
                          "Written by `import --prometheus`: when and where the load was measured."));
  if (dynamic_cast<const AcceptsLoadEnding*>(defaults.get()) != nullptr)
    top.push_back(option("load_after_recovery", &Scenario::load_after_recovery,
                         "Ends the input at the latest this long after the job has recovered from its last fault. A "
                         "value of at least `workload.duration` simulates all of the input."));
  top.push_back(shared_section("expect", std::move(expect),
                               "Expectations that are checked in addition to the built-in invariants."));
  top.push_back(
      section("reproduces", &Scenario::reproduces, reproduces_options(),
              "Written by Wavetank into a reproducer to identify the failing run. `wavetank run` then reports "
              "whether the failure still occurs."));
  tables_.emplace_back("a scenario", std::move(top));
  for (const OptionTable& table : tables_)
    for (const Option& option : table.options())
      CHECK(table.find(option.name) == &option, "the system '{}' defines the key '{}', which {} already has", kind.name,
            option.name, table.name());
}

std::pair<const Option*, void*> ScenarioTable::find(Scenario& scenario, std::string_view key) const {
  void* object = &scenario;
  for (const OptionTable* table = &top(); table != nullptr;) {
    const size_t dot = key.find('.');
    const Option* const option = table->find(key.substr(0, dot));
    if (dot == std::string_view::npos) return {option, object};
    if (option == nullptr || !option->enter) break;
    object = option->enter(object);
    table = option->section;
    key.remove_prefix(dot + 1);
  }
  return {};
}

bool ScenarioTable::set(Scenario& scenario, std::string_view key, std::string_view value) const {
  const auto [option, object] = find(scenario, key);
  return option != nullptr && option->get(object) != value && option->set(object, value).has_value();
}

Option ScenarioTable::shared_section(const std::string& name, std::vector<Option> options, std::string summary) {
  Option option = collection(name, std::move(summary));
  option.section = &tables_.emplace_back(name, std::move(options));
  option.enter = [](void* scenario) { return scenario; };
  return option;
}

}  // namespace wavetank::harness
