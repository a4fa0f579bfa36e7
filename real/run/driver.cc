// Offsets, requests and silence only say when to look. The verdict comes from the record, outside the sandbox.
#include "real/run/driver.h"

#include <fmt/format.h>

#include <algorithm>

#include "env/counted.h"
#include "faults/injector.h"
#include "faults/judge.h"
#include "faults/rolling_deploy.h"
#include "real/judge/review.h"
#include "real/progress/input_failure.h"
#include "real/run/deployment.h"
#include "real/run/finish.h"
#include "real/run/machines.h"
#include "scenarios/run/trace/overview.h"
#include "scenarios/run/world/run_driver.h"

namespace wavetank::real {
namespace {

constexpr Duration kExaminationPeriod = 300_ms;
constexpr Duration kProgressPeriod = 20_s;
constexpr Duration kInputFailurePatience = 20_s;

class Driver {
 public:
  Driver(const Experiment& experiment, uint64_t seed, const RealOptions& options, const World& world)
      : experiment_(experiment),
        options_(options),
        deployment_(experiment, seed, options, world),
        plan_(faults::expand(with_real_full_disks(experiment.scenario().faults), setup_.roster, input_.duration(),
                             Random(seed).child("faults"))) {
    if (options.whole_logs) site_.cluster.keep_whole_logs();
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
      site_.world.network.limit({{{0, 1}, {kind == std::string_view("limit_bandwidth") ? 1'000'000U : 0U}}}, purpose);
      site_.world.network.limit({}, purpose);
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
    const Random random = Random(record().header.seed).child("faults");
    injector_.emplace(site_.cluster, plan_, random, &site_.recorder.history(), setup_.roster).arm();
    site_.recorder.report_events(site_.cluster);
    while (site_.now() < time_of_healing()) {
      site_.step(std::min(time_of_healing(), next_examination_));
      examine();
    }
    injector_->heal();
    record().ending.input_ended = Time{} + input_.duration();
  }

  /// A fault that waits for a request stays armed for as long as a backlog gives results.
  Time time_of_healing() const {
    const Time planned = std::max(input_.last_due(), end_of_faults()) + scenarios::kBeforeHealing;
    if (!setup_.backlog || std::ranges::all_of(injector_->ledger(), &faults::LedgerEntry::started)) return planned;
    const Silence& silence = site_.silence;
    const Duration patience =
        silence.has_results() ? silence.needed(setup_.settle, commit_interval_) : kInputFailurePatience;
    return std::max(planned, silence.last_result() + patience);
  }

  void serve() {
    for (; noted_inputs_ < record().input.size(); ++noted_inputs_) failure_.note_input();
    if (const Time last = site_.silence.last_result(); std::exchange(noted_result_, last) != last)
      failure_.note_result(last);
    if (injector_) deployment_.copy_ledger(injector_->ledger(), 0);
  }

  /// Does what would cost too much at every step.
  void examine() {
    if (site_.now() < next_examination_) return;
    next_examination_ = site_.now() + kExaminationPeriod;
    if (setup_.backlog) commit_interval_ = site_.activity().commit_interval();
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

  void converge() {
    options_.progress("waiting for the application to catch up");
    const Duration limit = experiment_.scenario().expect.converge_within;
    const Duration backoff = retransmission_delay(injector_->ledger(), site_.now());
    const FinishTerms terms{.healed = site_.now(),
                            .input_stopped = site_.now(),
                            .converge_within = review_of(record()).catch_up_limit(record(), limit) + backoff,
                            .kafka_within = limit + backoff,
                            .missing_within = setup_.failure_timeout + backoff};
    bool told = false;
    Time next_report = site_.now() + kProgressPeriod;
    await_finish(deployment_, terms, [&](bool output_missing) {
      examine();
      if (output_missing && !std::exchange(told, true))
        options_.progress("output is missing; waiting whether it still comes");
      if (site_.now() < next_report) return;
      next_report = site_.now() + kProgressPeriod;
      options_.progress(fmt::format("still waiting after {}: {} so far, for {}", for_people(site_.now() - terms.healed),
                                    quantity(site_.silence.results(), "result"),
                                    quantity(record().input.size(), "input record")));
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
  InputFailure failure_;
  size_t noted_inputs_ = 0;
  Time next_examination_;
  Time noted_result_;
  Duration commit_interval_;
};

}  // namespace

Record drive(const Experiment& experiment, uint64_t seed, const RealOptions& options, const World& world) {
  return Driver(experiment, seed, options, world).run();
}

}  // namespace wavetank::real
