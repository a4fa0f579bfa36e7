// Offsets, requests and silence only say when to look. The verdict comes from the record, outside the sandbox.
#include "real/run/driver.h"

#include <fmt/format.h>

#include <algorithm>

#include "faults/injector.h"
#include "faults/judge.h"
#include "faults/rolling_deploy.h"
#include "real/progress/input_failure.h"
#include "real/progress/silence.h"
#include "real/run/deployment.h"
#include "scenarios/run/trace/overview.h"
#include "scenarios/run/world/run_driver.h"

namespace wavetank::real {
namespace {

constexpr Duration kSurveyPeriod = 300_ms;
constexpr Duration kInputFailurePatience = 20_s;

class Driver {
 public:
  Driver(const Experiment& experiment, uint64_t seed, const RealOptions& options, const Sandbox& sandbox)
      : experiment_(experiment),
        options_(options),
        deployment_(experiment, seed, options, sandbox),
        plan_(faults::expand(experiment.scenario().faults, setup_.roster, input_.duration(),
                             Random(seed).child("faults"))) {
    site_.tasks.emplace_back([this] { serve(); });
  }

  Record run() {
    try_network_faults();
    deployment_.start();
    send_input();
    converge();
    site_.annotate(kNoNode, "the run ends, and all processes are killed");
    return snapshot();
  }

 private:
  Record& record() { return site_.recorder.record(); }

  void try_network_faults() {
    for (const char* kind : {"partition", "replace", "limit_bandwidth"}) {
      if (std::ranges::count(plan_.faults, std::string_view(kind), &faults::Fault::kind) == 0) continue;
      const std::string purpose = fmt::format("the fault `{}`", kind);
      site_.network.limit({{{0, 1}, {kind == std::string_view("limit_bandwidth") ? 1'000'000U : 0U}}}, purpose);
      site_.network.limit({}, purpose);
    }
  }

  /// A fault with `until` may have ended long before its planned end.
  Time end_of_faults() const {
    Time last;
    for (const faults::LedgerEntry& fault : injector_->ledger()) {
      if (!fault.ended) return injector_->last_planned_end();
      last = std::max(last, fault.end);
    }
    return last;
  }

  void send_input() {
    if (!setup_.backlog) options_.progress("sending input for " + for_people(input_.last_due() - Time{}));
    deployment_.begin_input();
    site_.recorder.on_line = [this](NodeId node, const std::string& line) { failure_.note_line(node, line); };
    site_.note_result = [this](const std::string& output) {
      silence_.note_result(output, site_.now(), record().first_fault());
      failure_.note_result(site_.now());
    };
    const Random random = Random(record().header.seed).child("faults");
    injector_.emplace(site_.cluster, plan_, random, &site_.recorder.history(), setup_.roster).arm();
    site_.recorder.report_events(site_.cluster);
    while (site_.now() < std::max(input_.last_due(), end_of_faults()) + scenarios::kBeforeHealing ||
           works_off_backlog()) {
      site_.step();
      check_input_failure();
    }
    injector_->heal();
    record().ending = {.input_ended = Time{} + input_.duration(), .healed = site_.now()};
  }

  /// A fault that waits for a request stays armed for as long as a backlog gives results.
  bool works_off_backlog() const {
    if (!setup_.backlog || std::ranges::all_of(injector_->ledger(), &faults::LedgerEntry::started)) return false;
    const Duration patience = silence_.has_results() ? needed_silence() : kInputFailurePatience;
    return site_.now() < silence_.last_result() + patience;
  }

  void serve() {
    for (; noted_inputs_ < record().input.size(); ++noted_inputs_) failure_.note_input();
    if (injector_) deployment_.copy_ledger(injector_->ledger(), 0);
  }

  void check_input_failure() {
    if (site_.now() < next_examination_) return;
    next_examination_ = site_.now() + kSurveyPeriod;
    if (!deployment_.any_fault_started()) failure_.examine(site_.activity(), site_.now());
    const Duration patience = std::max(kInputFailurePatience, setup_.settle);
    const std::optional<Obstacle> failure = failure_.failure(site_.now(), patience);
    if (!failure) return;
    // Some outputs are seen only when they are read back.
    if (deployment_.read_back(); std::ranges::any_of(record().streams, is_unobserved_output))
      return failure_.note_result(site_.now());
    site_.fail(
        fmt::format("the application fails on its input before any fault: {}, and no result came for {} (a longer "
                    "{}settle waits longer)",
                    failure->text, format_option(patience), setup_.keys),
        failure->node);
  }

  static bool is_unobserved_output(const Stream& stream) {
    return stream.kind != Stream::Kind::kInput && stream.reference == 0 && !stream.records.empty() &&
           std::ranges::all_of(stream.records, [](const StoredRecord& each) { return each.seen == Time::never(); });
  }

  Duration needed_silence() const { return silence_.needed(setup_.settle, site_.activity().commit_interval()); }

  /// Without a consumer group, no request shows whether the application has noticed a dead process yet.
  Time failures_noticed() {
    const auto assigns = [](const auto& entry) { return !entry.second.ever_assigned.empty(); };
    Time latest;
    for (const faults::LedgerEntry& fault : record().faults.ledger)
      if (fault.touched > 0 && std::ranges::none_of(site_.activity().groups(), assigns))
        latest = std::max(latest, fault.first_effect + setup_.failure_timeout);
    return latest;
  }

  /// Until the application has caught up and its outputs are silent. Progress extends the deadline.
  void converge() {
    options_.progress("waiting for the application to catch up");
    const Duration limit = experiment_.scenario().expect.converge_within;
    Time& caught_up = record().ending.caught_up;
    Time deadline = site_.now() + limit;
    for (int64_t furthest = 0;; site_.pause(kSurveyPeriod)) {
      check_input_failure();
      const Survey& latest = deployment_.survey(setup_.kafka.min_in_sync);
      if (const int64_t progress = deployment_.progress(); progress > furthest)
        std::tie(furthest, deadline) = std::pair(progress, latest.at + limit);
      const bool blocked = obstacle_to_end(site_.activity(), latest, record().ending.healed).has_value();
      const Time active = std::max(silence_.last_result(), site_.activity().last_change());
      caught_up = blocked || active > deadline ? Time::never() : std::min(caught_up, latest.at);
      if (caught_up == Time::never() && latest.at > deadline) return deployment_.read_back();
      if (caught_up != Time::never() && has_settled(std::max({caught_up, active, failures_noticed()}))) return;
    }
  }

  /// Missing output is waited for once more. Without committed offsets, nothing shows that it will not come.
  bool has_settled(Time quiet_since) {
    if (site_.now() < quiet_since + needed_silence()) return false;
    const bool known = std::exchange(checked_quiet_since_, quiet_since) == quiet_since;
    const Duration patience =
        record().ending.survey.offsets.empty() ? experiment_.scenario().expect.converge_within : setup_.failure_timeout;
    const bool exhausted = site_.now() >= quiet_since + needed_silence() + patience;
    if (known && !exhausted) return false;
    const Time last_result = silence_.last_result();
    deployment_.read_back();
    const bool complete = exhausted || missing_results() == 0;
    if (!complete) options_.progress("output is missing; waiting whether it still comes");
    return complete && silence_.last_result() == last_result;
  }

  /// An output that cannot be interpreted is the judge's to report.
  uint64_t missing_results() {
    return site_.await([this, observed = std::make_shared<Record>(snapshot())] {
      scenarios::RunResult ignored;
      return experiment_.judge_output(*observed, true, ignored).map(&OutputJudgement::missing).value_or(0);
    });
  }

  Record snapshot() {
    deployment_.copy_ledger(injector_->ledger(), 0);
    Record copy = deployment_.snapshot();
    const faults::History& history = site_.recorder.history();
    for (const Disruption& each : faults::disruptions_in(history, injector_->ledger(), injector_->harms()))
      copy.faults.disrupted.push_back({each.span.began, each.span.ended});
    const std::vector<scenarios::NodeLane> lanes =
        scenarios::node_lanes(history, site_.cluster.nodes(), {}, copy.ending.ended);
    for (NodeId node = 0; node < lanes.size(); ++node)
      if (site_.cluster.incarnation(node) > 0) copy.faults.lanes.push_back(lanes[node]);
    return copy;
  }

  const Experiment& experiment_;
  const RealOptions& options_;
  Deployment deployment_;
  const Setup& setup_ = deployment_.site().setup;
  Site& site_ = deployment_.site();
  InputFeeder& input_ = deployment_.input();
  faults::FaultPlan plan_;
  std::optional<faults::Injector> injector_;  // from time 0 on
  Silence silence_;
  InputFailure failure_;
  size_t noted_inputs_ = 0;
  Time next_examination_;
  Time checked_quiet_since_ = Time::never();
};

}  // namespace

/// The driver is never destroyed, because its threads and clients may wait for a dead broker. The sandbox ends them.
Record drive(const Experiment& experiment, uint64_t seed, const RealOptions& options, const Sandbox& sandbox) {
  static Driver* const driver = new Driver(experiment, seed, options, sandbox);
  return driver->run();
}

}  // namespace wavetank::real
