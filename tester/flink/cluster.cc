// The driver and the launcher exchange small files in the storage's folder, which no network fault can cut off.
#include "tester/flink/cluster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "base/io/output_file.h"
#include "base/io/programs.h"
#include "base/ranges.h"
#include "base/text.h"
#include "tester/flink/analysis/account.h"
#include "tester/flink/analysis/events.h"
#include "tester/flink/analysis/tracker.h"
#include "tester/flink/connectors.h"
#include "tester/flink/job.h"
#include "tester/flink/libraries.h"
#include "tester/flink/measurements.h"
#include "tester/flink/plan.h"
#include "tester/flink/python.h"
#include "tester/flink/settings.h"
#include "tester/flink/sql_job.h"
#include "tester/host/process.h"
#include "tester/run/rollout.h"
#include "tester/run/run_machines.h"
#include "tester/spec/flink_files.h"
#include "tester/spec/versions.h"
#include "wavetank/codec.h"

namespace wavetank::tester {
namespace {

constexpr uint16_t kZooKeeperClientPort = 2181;
/// A job may fail until a topic that it has asked for is created.
constexpr uint32_t kMostRestartsBeforeInput = 4;
constexpr uint32_t kStartsOfRefusedJob = 2;

/// The jars that a command names by their absolute paths, also within a class path.
std::vector<std::filesystem::path> jars_of(const Command& command) {
  std::vector<std::filesystem::path> jars;
  for (const std::string& argument : command.arguments)
    for (const std::string& path : words_of(argument, ":"))
      if (path.starts_with('/') && path.ends_with(".jar")) jars.emplace_back(path);
  return jars;
}

/// The TaskManagers get enough slots for every `rescale` of the plan.
FlinkFacts with_rescale_slots(FlinkFacts facts, const faults::FaultPlan& plan) {
  for (const faults::Fault& fault : plan.faults)
    for (const Setting& argument : fault.arguments)
      if (uint32_t wanted = 0;
          fault.kind == "rescale" && argument.key == "parallelism" && parse_option(argument.values.at(0), wanted))
        facts.slots = std::max(facts.slots, (wanted + facts.taskmanagers - 1) / facts.taskmanagers);
  return facts;
}

/// The job's modules are beside its file, also for the TaskManagers, which run its Python functions.
std::vector<std::string> python_variables(const FlinkSpec& spec, const std::string& directory) {
  if (!spec.is_python()) return {};
  std::string path = std::filesystem::path(flink_job_files(spec, directory).front()).parent_path();
  if (const std::string inherited = io::environment_variable("PYTHONPATH"); !inherited.empty()) path += ":" + inherited;
  return {"PYTHONPATH=" + path, "PYTHONDONTWRITEBYTECODE=1",
          "PYFLINK_CLIENT_EXECUTABLE=" + find_pyflink(spec, directory).value_or(PyFlink()).executable};
}

EventReader flink_event_reader(bool job_manager) {
  return [log = FlinkLog(), job_manager](std::string_view line, std::vector<ProcessEvent>& events) mutable {
    return log.read(line, job_manager, events);
  };
}

/// Both versions run on the TaskManagers of the new one, and have high availability only if that has.
ApplicationSpec fitted_previous_job(const ApplicationSpec& current) {
  ApplicationSpec previous = *application_of(*current.previous_scenario);
  FlinkFacts& facts = previous.flink.facts;
  const uint32_t taskmanagers = current.flink.facts.taskmanagers;
  facts.slots = (facts.slots * facts.taskmanagers + taskmanagers - 1) / taskmanagers;
  facts.taskmanagers = taskmanagers;
  facts.high_availability &= current.flink.facts.high_availability;
  if (!facts.high_availability)
    std::erase_if(previous.flink.settings,
                  [](const auto& each) { return each.first.starts_with("high-availability"); });
  return previous;
}

/// As a path of the file system `store:`; "" if that has no complete checkpoint. A restored job goes on counting.
std::string latest_stored_checkpoint(const std::filesystem::path& store) {
  std::pair<uint64_t, std::string> latest;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(store)) {
    const std::filesystem::path folder = entry.path().parent_path();
    const std::string name = folder.filename();
    if (uint64_t number = 0;
        entry.path().filename() == "_metadata" && name.starts_with("chk-") && parse_option(name.substr(4), number))
      latest = std::max(latest, {number, "store:/" + folder.lexically_relative(store).string()});
  }
  return latest.second;
}

/// A deploy is a rescale in which the job's files change too.
class FlinkControl final : public Output, public StateTransfer, private BuiltInServer {
 public:
  FlinkControl(RunMachines& machines, const ApplicationSpec& spec, const faults::FaultPlan& plan)
      : machines_(machines), plan_(plan), new_(spec) {
    if (spec.previous_scenario && has_deploy(plan)) previous_ = fitted_previous_job(spec);
    std::filesystem::create_directory(folder_);
    use(Version::kPrevious);
    machines.cluster.set_server(store_, this);
    machines.cluster.on_message = [this](const Message& message) {
      rescales_.push_back(wavetank::decode<uint32_t>(message.head).value());
    };
    machines.tasks.emplace_back([this] { check_job(); });
  }

  void poll() override {
    end_refused_job();
    if (const NodeState state = machines_.cluster.state(store_); std::exchange(store_state_, state) != state)
      write("state", state == NodeState::kUp ? "" : state == NodeState::kDown ? "down" : "paused");
    if (machines_.activity().process(coordinator_).finished && transfer_ == 0) machines_.cluster.launch(coordinator_);
    if (const uint32_t current = machines_.cluster.incarnation(coordinator_);
        std::exchange(incarnation_, current) != current && requested_ > resumed_ &&
        !contents_of(folder_ / fmt::format("savepoint-{}", requested_)).empty())
      ++resumed_;
    if (requested_ > resumed_ || requested_ == rescales_.size()) return;
    const uint32_t parallelism = rescales_[requested_++];
    write(fmt::format("rescale-{}", requested_), std::to_string(parallelism));
  }

  /// Only a savepoint needs the running job. The operator deletes the pods for the other upgrade modes.
  bool suspend(Version to) override {
    if (transfer_ == 0) {
      if (resumed_ < rescales_.size()) return false;
      rescales_.push_back(version(to).flink.facts.parallelism);
      transfer_ = rescales_.size();
      if (upgrade_mode() != "savepoint") ++requested_;
    }
    return upgrade_mode() != "savepoint" || (!contents_of(folder_ / fmt::format("savepoint-{}", transfer_)).empty() &&
                                             !machines_.activity().process(coordinator_).running);
  }

  void resume(Version to) override {
    const size_t number = std::exchange(transfer_, 0);
    use(to);
    deployed_at_ = machines_.now();
    write(fmt::format("deploy-{}", number), "yes");
    if (upgrade_mode() == "savepoint") return;
    const std::string checkpoint = upgrade_mode() == "last-state" ? latest_stored_checkpoint(folder_) : "";
    if (upgrade_mode() == "stateless")
      machines_.recorder.add({machines_.now(), coordinator_, ProcessEvent::Kind::kMarked, std::string(kStatelessMark)});
    else if (checkpoint.empty())
      abandon("the upgrade mode last-state found no checkpoint in a shared folder",
              "set execution.checkpointing.dir, and deploy after the first checkpoint");
    write(fmt::format("rescale-{}", number), std::to_string(rescales_.at(number - 1)));
    write(fmt::format("savepoint-{}", number), checkpoint.empty() ? "none" : checkpoint);
  }

  void describe_waiting(ProgressSurvey& survey) const override {
    if (resumed_ == rescales_.size()) return;
    survey.waiting_requests = "the job has not stopped with a savepoint";
    survey.awaited_server = coordinator_;
  }

  /// Flink has yet to notice a failure, restart, and complete a checkpoint. One that a fault has hit may first expire.
  Duration recovery_allowance() const override {
    return facts_.heartbeat_timeout + facts_.restart_delay + facts_.checkpoint_interval * 2 +
           (flink_progress(machines_.activity()).pending.empty() ? 0_s : facts_.checkpoint_timeout);
  }

  std::vector<Stream> read_back() override {
    header().measurements = read_flink_measurements(folder_);
    note_object_stores();
    return {};
  }

 private:
  void set_stopped(bool /*stopped*/) override {}
  RecordHeader& header() { return machines_.recorder.record().header; }

  const ApplicationSpec& version(Version which) const {
    return which == Version::kPrevious && previous_ ? *previous_ : new_;
  }
  const std::string& upgrade_mode() const { return new_.flink.facts.upgrade_mode; }

  /// A JobManager exits if Flink refuses the snapshot. Each further start would cost seconds, and end in the same way.
  void end_refused_job() {
    const Activity::Process& manager = machines_.activity().process(coordinator_);
    if (deployed_at_ == Time::never() || manager.exit.empty() || manager.exits < kStartsOfRefusedJob ||
        machines_.cluster.state(coordinator_) != NodeState::kUp)
      return;
    const Record& record = machines_.recorder.record();
    const auto may_explain_it = [](const faults::LedgerEntry& each) {
      return each.started && each.kind != faults::kDeploy;
    };
    if (ranges::any_of(record.faults.ledger, may_explain_it) ||
        first_named(flink_events(record), "job.running", {deployed_at_}) != nullptr)
      return;
    machines_.cluster.retire(coordinator_);
    machines_.recorder.add({machines_.now(), coordinator_, ProcessEvent::Kind::kMarked,
                            "job.failed: the JobManager exits whenever it starts the job"});
  }

  void use(Version which) {
    const ApplicationSpec& spec = version(which);
    const FlinkFacts earlier = std::exchange(facts_, with_rescale_slots(spec.flink.facts, plan_));
    if (compared_)
      std::tie(facts_.checkpoint_timeout, facts_.restart_delay) =
          std::tie(earlier.checkpoint_timeout, earlier.restart_delay);
    own_threshold_ = own_inline_threshold(spec.flink);
    write_job_files(spec.flink, spec.directory);
  }

  void write(const std::string& name, const std::string& text) const {
    if (const Result<void> written = io::write_file(folder_ / name, text); !written) abandon(written.error().message);
  }

  /// What the launcher reads. Each item of a file ends in a zero byte.
  void write_job_files(const FlinkSpec& spec, const std::string& directory) {
    const FlinkRuntimeFiles files = find_flink_for(spec, directory).value_or(FlinkRuntimeFiles());
    FlinkClusterSettings settings = flink_cluster_settings(spec, facts_, files.flink.version);
    if (spec.is_python())
      settings.values["python.executable"] = find_pyflink(spec, directory).value_or(PyFlink()).executable;
    std::string text;
    for (const auto& [key, value] : settings.values)
      text += fmt::format("{}={}{}", key, expand_variables(value, machines_.variables()), '\0');
    write("settings", std::exchange(text, ""));
    for (const SqlJob::Statement& statement : sql_job_of(spec).statements)
      text +=
          fmt::format("{0}{2}{1}{2}", statement.place, expand_variables(statement.text, machines_.variables()), '\0');
    write("script", std::exchange(text, ""));
    config::Mounts folders = spec.files->folders;
    if (flink_local_path(spec, "/").empty()) folders = {{"/", {config::FolderKind::kShared}}};
    folders[config::mount_path(machines_.shared_folder())] = {config::FolderKind::kShared};
    for (const auto& [path, mount] : folders)
      text += fmt::format("{0}{2}{1}{2}", path, flink_folder_root(mount.kind), '\0');
    write("folders", text);

    header().replaced_settings.clear();
    header().replacements.clear();
    for (Replacement each : settings.replacements) {
      if (each.key == kRestartsFailedJob && lower_case(spec.setting(kRestartsFailedJob)) == "true")
        each = {each.key, "false", each.key + " (now false)"};
      note_replacement(std::move(each));
    }
    std::vector<std::string>& changes = header().replaced_settings;
    std::ranges::move(replaced_flink_fields(spec), std::back_inserter(changes));
    for (const std::string& field : ignored_flink_fields(spec)) changes.push_back(field + " (ignored)");
    std::vector<std::string> jars = files.libraries;
    jars.insert(jars.begin(), flink_job_files(spec, directory).front());
    header().flink_facts = flink_connectors_in(jars);
  }

  void note_replacement(Replacement replacement) {
    header().replaced_settings.push_back(replacement.text);
    header().replacements.push_back(std::move(replacement));
  }

  /// The launcher leaves a file for each object store that the job has used.
  void note_object_stores() {
    std::set<std::string> schemes;
    for (const auto& entry : std::filesystem::directory_iterator(folder_))
      if (const std::string name = entry.path().filename(); name.starts_with("scheme-")) schemes.insert(name.substr(7));
    for (const std::string& scheme : schemes)
      if (const std::string key = scheme + "://"; ranges::count(header().replacements, key, &Replacement::key) == 0)
        note_replacement({.key = key, .text = key + " (now below WAVETANK_SHARED/remote)", .in_code = true});
  }

  void check_job() {
    const FlinkProgress& job = flink_progress(machines_.activity());
    if (job.submitted && !std::exchange(compared_, true)) compare_with_code();
    if (!machines_.input_began) early_restarts_ = job.restarts;
    if ((job.failed || job.restarts > std::min(early_restarts_, kMostRestartsBeforeInput)) &&
        ranges::none_of(machines_.recorder.record().faults.ledger, &faults::LedgerEntry::started))
      machines_.fail("the job fails before any fault", coordinator_);
  }

  void compare_with_code() {
    std::istringstream job(contents_of(folder_ / "job"));
    int64_t interval_ms = 0;
    int64_t pause_ms = 0;
    int64_t timeout_ms = 0;
    int64_t delay_ms = 0;
    uint32_t slots = 0;
    if (!(job >> interval_ms >> pause_ms >> timeout_ms >> delay_ms >> slots))
      abandon("the job does not run on the cluster", "create its environment with getExecutionEnvironment()");
    for (std::string change; job >> change;) {
      const std::string key = change.substr(0, change.find('='));
      const std::string now = change.substr(std::min(key.size() + 1, change.size()));
      note_replacement({key, now, fmt::format("{} (in the job's code; now {})", key, now), true});
    }
    facts_.checkpoint_timeout = 1_ms * std::min<int64_t>(timeout_ms, INT32_MAX);
    facts_.restart_delay = std::max(facts_.restart_delay, 1_ms * std::min<int64_t>(delay_ms, INT32_MAX));
    std::string wanted;
    if (1_ms * (interval_ms == 0 ? 0 : std::max(interval_ms, pause_ms)) != facts_.checkpoint_interval)
      wanted = fmt::format(" execution.checkpointing.interval={}ms execution.checkpointing.min-pause={}ms", interval_ms,
                           pause_ms);
    // The search has a fault for local folders only if the settings show one.
    const std::string local = contents_of(folder_ / "local-folder");
    if (!local.empty() && !facts_.local_folders) wanted += " " + local;
    // Offsets alone stay in the metadata in production too, where the loss of a TaskManager's folder does no harm.
    if ((facts_.local_folders || !local.empty()) && !own_threshold_.empty() &&
        contents_of(folder_ / "stateful").empty())
      wanted += " " + own_threshold_;
    if (slots > facts_.slots * facts_.taskmanagers) wanted += fmt::format(" taskmanager.numberOfTaskSlots={}", slots);
    if (!wanted.empty())
      abandon("the job's code overrides its configuration; add to flink.properties:" + wanted, "",
              {.kind = RunError::Kind::kOverriddenSettings, .settings = words_of(wanted)});
  }

  RunMachines& machines_;
  const faults::FaultPlan& plan_;
  const ApplicationSpec& new_;
  std::optional<ApplicationSpec> previous_;  // none without a deploy
  FlinkFacts facts_;                         // with the timers of the submitted job
  std::string own_threshold_;
  std::filesystem::path folder_ = machines_.shared_folder() / ".flink-store";
  NodeId coordinator_ = machines_.setup.roster.nodes_of("coordinator").at(0);
  NodeId store_ = machines_.setup.roster.nodes_of("store").at(0);
  NodeState store_state_ = NodeState::kUp;
  std::vector<uint32_t> rescales_;  // the parallelism of each
  size_t requested_ = 0;
  size_t resumed_ = 0;
  size_t transfer_ = 0;       // the number of the rescale that is a deploy, while it is under way
  uint32_t incarnation_ = 0;  // of the JobManager
  Time deployed_at_ = Time::never();
  uint32_t early_restarts_ = 0;
  bool compared_ = false;
};

}  // namespace

void add_flink_nodes(const FlinkFacts& facts, Roster& roster) {
  roster.add({"worker", facts.taskmanagers}).add({"coordinator"}).add({"store"});
  if (facts.high_availability) roster.add({"zookeeper"});
  roster.groups["jobmanager"] = roster.nodes_of("coordinator");
  roster.groups["taskmanagers"] = roster.nodes_of("worker");
}

void add_flink_roles(const FlinkSpec& spec, const std::string& directory, Setup& setup) {
  const FlinkFacts& facts = spec.facts;
  setup.engine_faults = {"rescale"};
  setup.settle = std::max(setup.settle, facts.checkpoint_interval * 5 / 4);
  // Otherwise, a completed checkpoint shows that Flink knows of every failure.
  if (facts.checkpoint_interval == 0_s) setup.failure_timeout += facts.heartbeat_timeout;

  const FlinkRuntimeFiles files = find_flink_for(spec, directory).value_or(FlinkRuntimeFiles());
  const auto command = [&](const std::string& process) {
    // ZooKeeper is no part of the job.
    const std::vector<std::string> libraries = process == "zookeeper" ? std::vector<std::string>() : files.libraries;
    Command process_command{flink_command(files.flink, process, flink_java_options(spec, process), libraries),
                            python_variables(spec, directory), directory};
    std::ranges::move(flink_variables(spec, process), std::back_inserter(process_command.env));
    return process_command;
  };
  Command manager = command("jobmanager");
  const std::string job = flink_job_files(spec, directory).front();
  manager.arguments.insert(manager.arguments.end(), {spec.is_jar() ? job : "", flink_main_class(spec)});
  if (spec.is_python()) manager.arguments.insert(manager.arguments.end(), {"-py", job});
  std::ranges::move(flink_job_arguments(spec), std::back_inserter(manager.arguments));
  setup.roles.push_back({"store"});
  if (facts.high_availability)
    setup.roles.push_back(
        {"zookeeper", command("zookeeper"), "", kZooKeeperClientPort, {{"zookeeper", kZooKeeperClientPort}}});
  setup.roles.push_back({.role = "coordinator",
                         .command = manager,
                         .ready = "Starting the resource manager",
                         .may_finish = true,
                         .event_reader = flink_event_reader(true)});
  setup.roles.push_back({.role = "worker",
                         .command = command("taskmanager"),
                         .ready = "Successful registration at resource manager",
                         .event_reader = flink_event_reader(false)});
  setup.move_engine = [manager, connectors = flink_connectors_folder(files.flink.version)](const MoveFolder& move) {
    std::vector<std::string> variables = move_flink(manager, move);
    const auto is_connector = [&](const std::filesystem::path& jar) {
      return jar.string().starts_with(connectors.string());
    };
    if (ranges::any_of(jars_of(manager), is_connector))
      variables.push_back("WAVETANK_FLINK_CONNECTORS=" + move("connectors", connectors));
    return variables;
  };
}

std::vector<std::string> move_flink(const Command& manager, const MoveFolder& move) {
  const std::vector<std::filesystem::path> jars = jars_of(manager);
  if (jars.size() < 2) return {};
  const std::filesystem::path libraries = jars[1].parent_path();
  std::error_code ignored;
  const std::filesystem::path java = std::filesystem::canonical(manager.arguments.front(), ignored);
  // The launcher's jar has the time of its compilation, and its classes do not.
  std::vector<std::string> variables{"WAVETANK_FLINK_LAUNCHER=" + move("launcher", jars[0].parent_path() / "classes"),
                                     "FLINK_HOME=" + move("flink-home", libraries.parent_path()),
                                     "JAVA_HOME=" + java.parent_path().parent_path().string()};
  for (size_t i = 2; i < jars.size(); ++i)
    if (jars[i].parent_path() != libraries) move("jars", jars[i].parent_path());
  return variables;
}

std::unique_ptr<Output> flink_control(RunMachines& machines, const ApplicationSpec& spec,
                                      const faults::FaultPlan& plan) {
  return std::make_unique<FlinkControl>(machines, spec, plan);
}

}  // namespace wavetank::tester
