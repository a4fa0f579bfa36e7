// The stages of a real run. One thread serves the proxy, the faults and the clients; calls that block get another.
#include "real/run/real_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <future>

#include "engine/kafka/config.h"
#include "env/escape.h"
#include "faults/rolling_deploy.h"
#include "real/judge/assessment.h"
#include "real/judge/output.h"
#include "real/run/application.h"
#include "real/run/plan.h"
#include "real/run/records.h"
#include "scenarios/run/trace/overview.h"
#include "scenarios/suite/pool.h"
#include "systems/pipeline/machines.h"
#include "wavetank/system.h"

namespace wavetank::real {
namespace {

using Note = Application::Note;

constexpr Duration kRealStep = 5_ms;
constexpr Duration kRealPoll = 200_ms;
constexpr Duration kKafkaStartsWithin = 180_s;
constexpr Duration kNoticeableInputDelay = 1_s;
constexpr int kRecordsPerStep = 5000;

int64_t unix_now_ms() { return std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1); }

ClientProperties producer_properties(const scenarios::Scenario& scenario) {
  const engine::KafkaConfig& kafka = pipeline::kafka_of(scenario);
  const auto ms = [](Duration value) { return std::to_string(value.ns / 1'000'000); };
  return {{"acks", kafka.acks},
          {"partitioner", "murmur2"},
          {"enable.idempotence", kafka.acks == "all" ? "true" : "false"},
          {"linger.ms", ms(pipeline::workload_of(scenario).linger)},
          {"socket.timeout.ms", ms(kafka.request_timeout)},
          {"delivery.timeout.ms", ms(kafka.delivery_timeout)}};
}

class RealSession {
 public:
  RealSession(const scenarios::Scenario& scenario, uint64_t seed, const RealOptions& options, const Sandbox& sandbox)
      : scenario_(scenario),
        spec_(pipeline::pipeline_of(scenario).real),
        seed_(seed),
        options_(options),
        sandbox_(sandbox),
        roster_(real_roster(scenario)),
        servers_(bootstrap_servers(roster_, kDirectPort)),
        network_(sandbox, roster_),
        application_(scenario, roster_),
        cluster_(sandbox, network_, protocol_steps(scenario.system.kind().vocabulary), application_),
        input_(scenario, seed, unix_now_ms()),
        output_(input_, output_id_field(scenario)),
        plan_(faults::expand(scenario.faults, roster_, input_.duration(), Random(seed).child("faults"))),
        admin_(servers_, input_.topics()) {}

  Measurement run() {
    try_network_faults();
    add_processes();
    start_kafka();
    start_application();
    send_input();
    converge();
    Measurement measured{result(), application_.steps(), application_.startup()};
    if (options_.burst) measure_burst(measured);
    return measured;
  }

 private:
  void try_network_faults() {
    for (const char* kind : {"partition", "replace", "limit_bandwidth"}) {
      if (std::ranges::count(plan_.faults, std::string_view(kind), &faults::Fault::kind) == 0) continue;
      const std::string purpose = fmt::format("the fault `{}`", kind);
      network_.limit({{{0, 1}, {kind == std::string_view("limit_bandwidth") ? 1'000'000U : 0U}}}, purpose);
      network_.limit({}, purpose);
    }
  }

  void add_processes() {
    std::filesystem::create_directory(shared_folder());
    const bool single = roster_.nodes_of("broker").size() == 1 && roster_.nodes_of("controller").size() == 1;
    const KafkaServers kafka{options_.kafka, scenario_, roster_, single && !may_disturb_kafka(scenario_)};
    for (const NodePlace& node : roster_.nodes) {
      Command command;
      if (node.role == "broker" || node.role == "controller") command = kafka.command(node, sandbox_);
      if (const pipeline::RealProcessSpec* const process = process_of(scenario_, node.role)) {
        command = {process->command,
                   {"KAFKA_BOOTSTRAP_SERVERS=" + bootstrap_servers(roster_, kProxyPort),
                    "WAVETANK_SHARED=" + shared_folder().string(), "PYTHONUNBUFFERED=1"},
                   spec_.directory};
        command.env.insert(command.env.end(), process->env.begin(), process->env.end());
      }
      cluster_.add_process(node, std::move(command));
    }
  }

  void start_kafka() {
    options_.progress("starting Kafka " + options_.kafka.version);
    for (const char* role : {"controller", "broker"})
      for (const NodeId node : roster_.nodes_of(role)) cluster_.start(node);
    const std::vector<NodeId> brokers = roster_.nodes_of("broker");
    const auto unless = [&](bool done, const char* text) {
      return done ? std::nullopt : std::optional(Note{{}, brokers.front(), text});
    };
    wait_for("Kafka", kKafkaStartsWithin, [&] {
      return unless(await([&] { return admin_.live_brokers(); }) == brokers.size(), "not all brokers have registered");
    });
    await([&] { admin_.create_topics(); });
    wait_for("Kafka", kKafkaStartsWithin, [&] {
      const NodeId leader = await([&] { return admin_.leader(); });
      application_.set_leader(leader);
      return unless(leader != kNoNode, "a partition has no leader");
    });
    network_.within(roster_.nodes_of("client").at(0),
                    [&] { producer_.emplace(servers_, producer_properties(scenario_), input_.topics()); });
    network_.within(roster_.nodes_of("console").at(0), [&] { reader_.emplace(servers_, input_.topics()); });
  }

  void start_application() {
    options_.progress("starting the application");
    constexpr std::string_view kSubject = "real.ready_within: the application";
    for (const std::string_view role : kApplicationRoles) {
      for (const NodeId node : roster_.nodes_of(role)) cluster_.start(node);
      wait_for(kSubject, spec_.ready_within, [&] { return application_.unannounced(role); });
    }
    wait_for(kSubject, spec_.ready_within, [&] { return application_.not_reading(); });
  }

  void send_input() {
    options_.progress(fmt::format("sending input for {}", for_people(burst_start() - Time{})));
    origin_ = cluster_.reset_clock();
    origin_unix_ms_ = unix_now_ms();
    application_.begin_input();
    cluster_.watch(&application_.history());
    injector_.emplace(cluster_, plan_, Random(seed_).child("faults"), &application_.history(), roster_).arm();
    application_.report_events(cluster_);
    while (cluster_.now() < std::max(burst_start(), injector_->last_planned_end()) + scenarios::kBeforeHealing) step();
    injector_->heal();
    convergence_ = {.healed = cluster_.now(), .limit = scenario_.expect.converge_within, .checked = true};
  }

  /// Offsets and silence only say when to look. The verdict comes from the topics alone.
  void converge() {
    options_.progress("waiting for the application to catch up");
    const Duration failure_timeout = scenario_.system->hints().timeout;
    bool caught_up = catch_up(spec_.settle);
    // Without offsets, the work of a dead member may still be repeated.
    if (caught_up && !consumption_.commits_offsets) caught_up = catch_up(spec_.settle + failure_timeout);
    read_back(caught_up);
    for (uint64_t before = UINT64_MAX; caught_up;) {
      const uint64_t missing = missing_output(verification_);
      if (missing == 0 || missing >= std::exchange(before, missing)) return;
      options_.progress("output is missing; waiting whether it still comes");
      convergence_.converged = Time::never();
      caught_up = catch_up(spec_.settle + failure_timeout);
      read_back(caught_up);
    }
  }

  /// Waits until all input is consumed and the output has been silent for `silence`. Progress extends the deadline.
  bool catch_up(Duration silence) {
    Time deadline = cluster_.now() + convergence_.limit;
    for (int64_t furthest = consumption_.committed;; pause(kRealPoll)) {
      const bool sent = input_.next_arrival() == Time::never() && producer_->idle();
      consumption_ = await([&] { return admin_.consumption(); });
      const Time now = cluster_.now();
      if (consumption_.committed > furthest) deadline = now + convergence_.limit;
      furthest = std::max(furthest, consumption_.committed);
      convergence_.missing = sent ? consumption_.unfinished : "the brokers have not acknowledged all input";
      if (std::string absence = absent_node(); !absence.empty()) convergence_.missing = std::move(absence);
      const Time active = std::max(last_output_, Time{} + (application_.last_change() - origin_));
      if (active > deadline && convergence_.missing.empty())
        convergence_.missing =
            active == last_output_ ? "the output does not end" : "processes keep restarting or rebalancing";
      convergence_.converged = convergence_.missing.empty() ? std::min(convergence_.converged, now) : Time::never();
      if (!convergence_.missing.empty() && now > deadline) return false;
      if (convergence_.missing.empty() &&
          now >= std::max({convergence_.converged, active, sessions_expired()}) + silence)
        return true;
    }
  }

  /// A process that has yet to return can still repeat work, or never return.
  std::string absent_node() const {
    const NodeId broker = roster_.nodes_of("broker").front();
    for (const NodePlace& node : roster_.nodes) {
      if (cluster_.state(node.id) != NodeState::kUp || network_.is_cut(node.id, broker) ||
          network_.is_cut(broker, node.id))
        continue;
      if (std::string absence = application_.absence_of(node.id); !absence.empty()) return absence;
    }
    return {};
  }

  /// Until then, the partitions of a dead member may not have moved.
  Time sessions_expired() const {
    Time latest;
    for (const faults::LedgerEntry& fault : injector_->ledger())
      if (fault.touched > 0 && application_.has_group())
        latest = std::max(latest, fault.first_effect + scenario_.system->hints().timeout);
    return latest;
  }

  void read_back(bool caught_up) {
    const Result<verify::Verification> verified =
        await([&] { return verify_output(scenario_, servers_, shared_folder()); });
    if (!verified && caught_up) abandon("cannot judge the output: " + verified.error().message, verified.error().hint);
    verification_ = verified.value_or(verify::Verification{});
  }

  void step() {
    cluster_.run_until(cluster_.now() + kRealStep);
    supervise();
    if (!injector_) return;
    const Time now = cluster_.now();
    for (int i = 0; i < kRecordsPerStep && input_.next_arrival() != Time::never(); ++i, input_.advance()) {
      const Time due = std::min(input_.next_arrival(), burst_start());
      if (due > now || !producer_->send(input_.peek())) break;
      input_delay_ = std::max(input_delay_, now - due);
    }
    producer_->poll();
    application_.set_leader(producer_->leader());
    application_.report_events(cluster_);
    reader_->poll([&](const char* topic, std::string_view value, int64_t written_ms) {
      last_output_ = now;
      output_.add(topic, value, Time{} + 1_ms * (written_ms - origin_unix_ms_), now);
    });
  }

  /// Exiting is a usual reaction to a fault, such as being fenced. Before any fault, it is a mistake in the set-up.
  void supervise() {
    for (const auto& [node, exit] : std::map(application_.exits())) {
      if (!injector_ || std::ranges::none_of(injector_->ledger(), &faults::LedgerEntry::started))
        abandon(fmt::format("{} {} before any fault", roster_.nodes[node].name, exit.text),
                cluster_.process(node).log_tail());
      if (scenarios::wall_clock() >= exit.at + spec_.restart_delay) cluster_.launch(node);
    }
  }

  void pause(Duration time) {
    for (const Time end = cluster_.now() + time; cluster_.now() < end;) step();
  }

  template <class Call>
  std::invoke_result_t<Call> await(Call call) {
    auto future = std::async(std::launch::async, std::function<std::invoke_result_t<Call>()>(call));
    while (future.wait_for(std::chrono::seconds(0)) != std::future_status::ready) step();
    return future.get();
  }

  void wait_for(std::string_view subject, Duration limit, const std::function<std::optional<Note>()>& obstacle) {
    const Time deadline = cluster_.now() + limit;
    for (std::optional<Note> found = obstacle(); found; found = obstacle()) {
      if (cluster_.now() > deadline)
        abandon(fmt::format("{} is not ready after {}: {}", subject, format_option(limit), found->text),
                log_tails(found->node));
      pause(kRealPoll);
    }
  }

  /// The reason for an idle worker is often in its coordinator's log.
  std::string log_tails(NodeId node) const {
    std::string text = cluster_.process(node).log_tail();
    for (const NodeId coordinator : roster_.nodes_of("coordinator"))
      if (roster_.nodes[node].role == "worker" && cluster_.process(coordinator).exists())
        text += cluster_.process(coordinator).log_tail();
    return text;
  }

  std::filesystem::path shared_folder() const { return sandbox_.folder / "shared"; }
  /// Without a burst, the end of the input.
  Time burst_start() const { return Time{} + input_.duration() / (options_.burst ? 2 : 1); }

  void measure_burst(Measurement& measured) const {
    Interval written{Time::never(), Time{}};
    for (const auto& [sink, results] : output_.by_sink())
      for (const ResultTimes& each : results) {
        if (each.due <= burst_start()) continue;
        written = {std::min(written.began, each.written), std::max(written.ended, each.written)};
        measured.burst_input = std::max(measured.burst_input, each.due - burst_start());
        measured.burst_work = written.ended - written.began;
      }
  }

  std::vector<std::string> timeline() const {
    std::multimap<Time, std::string> entries;
    for (const faults::LedgerEntry& fault : injector_->ledger()) {
      if (fault.started) entries.emplace(fault.start, fmt::format("fault {} started", fault.id));
      if (fault.ended) entries.emplace(fault.end, fmt::format("fault {} ended", fault.id));
    }
    for (const Note& note : application_.notes())
      entries.emplace(Time{} + (note.at - origin_), fmt::format("{:<13} {}", roster_.nodes[note.node].name, note.text));
    std::vector<std::string> lines;
    for (const auto& [at, text] : entries)
      lines.push_back(fmt::format("{}  {}", to_string(at, 3), escape::terminal(text)));
    return lines;
  }

  std::vector<std::string> caveats() const {
    std::vector<std::string> all;
    if (input_delay_ > kNoticeableInputDelay)
      all.push_back(
          fmt::format("Input was sent up to {} late, which counts as latency. The machine was overloaded, or the "
                      "brokers did not take it.",
                      for_people(input_delay_)));
    if (const uint32_t exits = application_.exit_count(); exits > 0)
      all.push_back(fmt::format("Processes exited by themselves and were restarted (exits: {}; the last was {}).",
                                exits, roster_.nodes[application_.suspect()].name));
    if (producer_->failed() > 0)
      all.push_back(fmt::format("The brokers did not acknowledge {} of the input records.", producer_->failed()));
    if (!consumption_.commits_offsets && convergence_.missing.empty())
      all.emplace_back(
          "No consumer group committed offsets, so only silence showed that the application had caught up; real.settle "
          "lengthens the wait.");
    for (const faults::LedgerEntry& fault : injector_->ledger())
      if (fault.touched == 0 &&
          (fault.what.starts_with("nobody") ||
           (!fault.started && !std::ranges::find(plan_.faults, fault.id, &faults::Fault::id)->trigger.event.empty())))
        all.push_back(
            fmt::format("Fault {} had no effect. `owner-of` and `event` need lines such as `WAVETANK owns orders/3` "
                        "and `WAVETANK event NAME` in the application's output.",
                        fault.id));
    return all;
  }

  scenarios::RunResult result() {
    const TimedRun timing{output_.by_sink(), injector_->ledger(), Time{} + input_.duration(), cluster_.now(),
                          convergence_.missing.empty()};
    scenarios::RunResult run{
        .scenario = scenario_.name, .path = scenario_.path, .seed = seed_, .virtual_time = timing.ended - Time{}};
    run.system = scenario_.system.kind().name;
    run.timeline = timeline();
    run.caveats = caveats();
    assess(scenario_,
           {timing, application_.history(), *injector_, convergence_, verification_, producer_->acknowledged(),
            input_.sent()},
           run);
    if (!timing.converged) run.trouble = "The application did not catch up.\n" + log_tails(application_.suspect());
    scenarios::RealRun& real = run.real.emplace(scenarios::RealRun{origin_unix_ms_, options_.kafka.version});
    const std::vector<scenarios::NodeLane> lanes =
        scenarios::node_lanes(application_.history(), cluster_.nodes(), {}, timing.ended);
    for (const NodePlace& node : roster_.nodes) {
      if (!cluster_.process(node.id).exists()) continue;
      real.logs.push_back(cluster_.process(node.id).log(origin_));
      run.chronicle.lanes.push_back(lanes.at(node.id));
      ++run.counts.machines;
    }
    return run;
  }

  const scenarios::Scenario& scenario_;
  const pipeline::RealSpec& spec_;
  uint64_t seed_;
  const RealOptions& options_;
  const Sandbox& sandbox_;
  Roster roster_;
  std::string servers_;
  Network network_;
  Application application_;
  ProcessCluster cluster_;
  JsonInput input_;
  OutputTimes output_;
  faults::FaultPlan plan_;
  Admin admin_;
  std::optional<Producer> producer_;
  std::optional<OutputReader> reader_;
  std::optional<faults::Injector> injector_;  // from time 0 on
  Time origin_;
  int64_t origin_unix_ms_ = 0;
  Time last_output_;
  Duration input_delay_;
  Consumption consumption_;
  scenarios::Convergence convergence_;
  verify::Verification verification_;
};

/// One that does not exist yet; "" if nothing is kept.
std::string kept_folder(const std::string& parent, const std::string& name) {
  if (parent.empty()) return {};
  std::string folder = std::filesystem::path(parent) / name;
  std::error_code ignored;
  for (int number = 2; std::filesystem::exists(folder, ignored); ++number)
    folder = std::filesystem::path(parent) / fmt::format("{}-{}", name, number);
  return folder;
}

}  // namespace

Result<Measurement> run_real(const scenarios::Scenario& scenario, uint64_t seed, const RealOptions& options) {
  if (const Result<void> found = find_verifier(scenario); !found) return tl::unexpected(found.error());
  const Time began = scenarios::wall_clock();
  const std::string keep = kept_folder(options.keep, fmt::format("{}-{}", scenario.name, seed));
  if (!keep.empty()) options.progress("keeping logs and data in " + keep);
  const auto work = [&](const Sandbox& sandbox) { return encode(RealSession(scenario, seed, options, sandbox).run()); };
  Result<Measurement> measured =
      in_sandbox(work, keep, *options.stop).and_then([](const Bytes& bytes) { return decode<Measurement>(bytes); });
  if (measured) measured->result.wall_time = scenarios::wall_clock() - began;
  return measured;
}

}  // namespace wavetank::real
