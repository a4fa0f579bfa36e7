// Measuring, judging and describing a finished simulation.
#include "harness/run/assessment.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/ranges.h"
#include "faults/commit_gaps.h"
#include "faults/cross_check.h"
#include "faults/judge.h"
#include "faults/lateness.h"
#include "faults/recovery_outage.h"
#include "faults/recovery_phases.h"
#include "faults/shutdown_signals.h"
#include "faults/simulated_recovery.h"
#include "faults/slowdown.h"
#include "harness/reader/adviser.h"
#include "harness/reader/scale_extension.h"
#include "harness/reader/without_effect.h"
#include "harness/resend_extension.h"
#include "harness/run/accounting_check.h"
#include "harness/run/caveats.h"
#include "harness/run/explanation.h"
#include "harness/run/extended_instance.h"
#include "harness/run/fault_drops.h"
#include "harness/run/late_faults.h"
#include "harness/run/phased_faults.h"
#include "harness/run/simulation.h"
#include "harness/run/standard_checks.h"
#include "harness/run/timed_output.h"
#include "harness/run/trace/anchor.h"
#include "harness/run/trace/engine_steps.h"
#include "harness/run/trace/overview.h"
#include "wavetank/system.h"

namespace wavetank::harness {
namespace {

/// A leader that was back for longer than so many failure timeouts was not replaced because of its absence.
constexpr int64_t kTimeoutsToBeMissed = 5;

/// The sum of all steps back.
uint64_t rolled_back(const faults::ProgressCurve& progress) {
  int64_t total = 0;
  int64_t before = 0;
  for (const faults::ProgressCurve::Point& point : progress.points())
    total += std::max<int64_t>(std::exchange(before, point.total) - point.total, 0);
  return static_cast<uint64_t>(total);
}

uint32_t machines_in(const Roster& roster) {
  uint32_t machines = 0;
  for (const Role& role : roster.roles) machines += role.client ? 0 : role.count;
  return machines;
}

/// A fault that the system does not simulate has hit nothing, whatever it did to the simulated machines.
std::vector<faults::LedgerEntry> effective_ledger(Simulation& simulation) {
  std::vector<faults::LedgerEntry> ledger = simulation.injector()->ledger();
  if (const auto* const counter = dynamic_cast<const ResendCounter*>(&simulation.instance()))
    counter->count_resent(ledger);
  for (const FaultWithoutEffect& fault : faults_without_effect(simulation.scenario())) {
    if (fault.immune) continue;
    const std::string& id = simulation.scenario().faults.faults[fault.index].id;
    for (faults::LedgerEntry& entry : ledger) {
      if (entry.id != id && !entry.id.starts_with(id + "#")) continue;
      entry.touched = 0;
      entry.first_effect = Time::never();
    }
  }
  return ledger;
}

/// Whether recovery means catching up with the fault-free run's input. Otherwise it is a gap between commits.
bool catches_up(Simulation& simulation, const FaultFreeRun& fault_free) {
  return extension_of(simulation) != nullptr || fault_free.reads_input || faults::reads_input(simulation.history());
}

faults::RecoveryOptions recovery_options(Simulation& simulation) {
  faults::RecoveryOptions options{.observed_until = simulation.cluster().now(),
                                  .input_ended = Time{} + simulation.duration(),
                                  .join_outages = true};
  if (const ExtendedInstance* const extension = extension_of(simulation)) extension->adjust(options);
  return options;
}

std::vector<faults::Recovery> episodes_by_progress(Simulation& simulation, const FaultFreeRun& fault_free,
                                                   const faults::RecoveryOptions& options) {
  const faults::History& history = simulation.history();
  if (ExtendedInstance* const extension = extension_of(simulation))
    return extension->episodes(history, fault_free.progress, options);
  return catches_up(simulation, fault_free) ? faults::find_episodes(history, fault_free.progress, options)
                                            : faults::find_commit_gaps(history, fault_free.progress, options);
}

TimedRecoveries episodes_of(Simulation& simulation, const FaultFreeRun& fault_free, faults::RecoveryOptions options) {
  const faults::ProgressCurve& progress = simulation.progress();
  options.signals = faults::noticed_signals(simulation.injector()->ledger(), progress, fault_free.progress);
  const std::vector<faults::Recovery> by_progress = episodes_by_progress(simulation, fault_free, options);
  auto* const timed = dynamic_cast<TimedOutput*>(&simulation.instance());
  if (timed == nullptr) return {.episodes = by_progress, .held = faults::held_progress(progress, fault_free.progress)};
  return timed->recoveries({by_progress, fault_free.progress, fault_free.output, options});
}

/// The most input that had arrived and was not read; nothing for a system that does not count both.
std::optional<uint64_t> peak_lag_of(const RunResult& result) {
  if (!result.counts.of_records) return std::nullopt;
  uint64_t peak = 0;
  for (const ProgressSample& sample : result.progress)
    peak = std::max(peak, sample.offered - std::min(sample.offered, sample.read));
  return peak;
}

/// A run whose load ended early cannot catch up with the later progress of the fault-free run.
FaultFreeRun cut_at(const FaultFreeRun& whole, Time end) {
  const std::vector<faults::ProgressCurve::Point>& points = whole.progress.points();
  const auto later = std::ranges::upper_bound(points, end, {}, &faults::ProgressCurve::Point::at);
  return {whole.exists, faults::ProgressCurve(std::vector(points.begin(), later)), whole.reads_input, {}, whole.output};
}

/// The load was ended on the system's own milestones. The rule for recoveries and the fault-free run must agree.
bool confirms_settling(Simulation& simulation, const FaultFreeRun& fault_free, const RunResult& result) {
  const Time end = Time{} + simulation.duration();
  // Results are briefly late now and then, as during a compaction. More input would not make that the longest recovery.
  const Duration brief = std::max(longest_recovery(result) / 10, faults::kRecoveryHold);
  const auto may_be_cut_short = [&](const faults::Recovery& episode) {
    if (episode.censored || episode.outlasted_input) return true;
    return episode.ended + faults::kRecoveryHold > end && (!episode.disturbance || episode.total() > brief);
  };
  return (!fault_free.exists || fault_free.extrapolated) && !simulation.driver().gave_up() &&
         ranges::none_of(result.episodes, may_be_cut_short);
}

/// Turns a finished simulation into its result.
class Assessment {
 public:
  Assessment(Simulation& simulation, const FaultFreeRun& fault_free, RunResult& result)
      : simulation_(simulation),
        scenario_(simulation.scenario()),
        history_(simulation.history()),
        extension_(extension_of(simulation)),
        fault_free_(fault_free),
        progress_(simulation.progress()),
        end_(simulation.cluster().now()),
        result_(result) {}

  void measure() {
    const WorldStatistics statistics = simulation_.world().statistics();
    result_.digest = statistics.digest;
    result_.payload_digest = statistics.payload_digest;
    result_.virtual_time = end_ - Time{};
    result_.counts = {.wakeups = statistics.wakeups,
                      .messages = statistics.messages,
                      .message_bytes = statistics.message_bytes,
                      .of_records = false,
                      .of_checkpoints = false,
                      .reread_records = rolled_back(progress_),
                      .machines = machines_in(simulation_.roster())};
    result_.ledger = effective_ledger(simulation_);
    result_.recovery_rule = kRecoveryRule;
    // A run with faults and no fault-free run is not meant to be measured.
    if (auto* const timed = dynamic_cast<TimedOutput*>(&simulation_.instance());
        timed != nullptr && (fault_free_.exists || scenario_.faults.faults.empty()))
      backlogs_ = timed->backlogs();
    if (fault_free_.exists || backlogs_) measure_recovery();
    result_.progress = sample_milestones(history_, progress_,
                                         scenario_.faults.faults.empty() ? progress_ : fault_free_.progress, end_);
    result_.chronicle.lanes = node_lanes(history_, simulation_.cluster().nodes(), result_.episodes, end_);
  }

  void judge(const RunOptions& options) {
    Instance& instance = simulation_.instance();
    const std::vector<Disruption> disruptions =
        faults::disruptions_in(history_, result_.ledger, simulation_.injector()->harms());
    const std::optional<Availability> own = extension_ != nullptr ? extension_->availability() : std::nullopt;
    const Availability availability = own ? *own : Availability(instance.services(), disruptions, end_);
    if (extension_ != nullptr)
      extension_->read_back({progress_, fault_free_.progress, result_.episodes, availability, end_});
    else
      for (const std::string& feature : scenario_.not_simulated)
        add_caveat(result_, {Caveat::Kind::kNotSimulated, "not-simulated", "Not simulated: " + feature});

    check_invariants(availability);
    check_recovery(availability, disruptions);
    sort_findings();

    result_.takeovers = find_failovers(history_, simulation_.cluster().nodes(), availability,
                                       kTimeoutsToBeMissed * scenario_.system->hints().timeout);
    const ScaleExtension* const scale = scale_extension_of(scenario_);
    if (scale != nullptr) result_.scale = scale->scale_report();
    if (RunReport report(result_); extension_ != nullptr) extension_->complete(result_.findings, report);
    instance.describe(result_.details);
    if (scale != nullptr) scale->convert_to_real(result_);
    result_.peak_lag = peak_lag_of(result_);
    classify_caveats(scenario_, simulation_.driver().convergence(), result_, options.excuse_failures);
    result_.accounting = std::exchange(result_.details.accounting, {});
    const double late_factor = weigh_late_results(result_);
    if (std::optional<Finding> finding = check_accounting(result_.accounting, scenario_.expect.accounting))
      add_standard(std::move(*finding));
    if (!options.allow_drops) check_fault_drops(simulation_, late_factor, result_);
    result_.outcome = outcome_of(result_.findings);
    question_late_faults(scenario_, result_);
    explain_violations(instance, result_.findings);
  }

  void describe(const RunOptions& options, AssessedRun& run) {
    const Narrator narrator{*history_.vocabulary(), simulation_.roster(), simulation_.instance()};
    TimelineOptions timeline;
    Gauges gauges;
    if (extension_ != nullptr) {
      timeline = {[&](const Event& event) { return extension_->prominence(event); }, extension_->notes()};
      gauges = [&](const Event& event, std::vector<Gauge>& out) { extension_->gauges(event, out); };
    }
    result_.timeline = tell_timeline(history_, narrator, timeline);
    if (result_.outcome != Outcome::kHeld)
      result_.anchors = find_anchors(history_, result_.ledger, scenario_.warm_up != 0_s);
    if (options.keep_reached) {
      result_.event_kinds = kinds_of_events(history_);
      result_.reached = reached_places(
          history_, result_.ledger, gauges, &run.reached_at,
          find_rare_states(rare_states_of(scenario_), history_, simulation_.state_marks(), &run.near_misses));
    }
    if (options.keep_steps) result_.steps = engine_steps(history_, narrator);
  }

 private:
  void measure_recovery() {
    const faults::RecoveryOptions options = recovery_options(simulation_);
    const std::optional<Duration> limit = scenario_.expect.recovery_time.max;
    TimedRecoveries measured = fault_free_.exists ? episodes_of(simulation_, fault_free_, options) : TimedRecoveries();
    if (backlogs_) faults::add_backlogs(*backlogs_, measured.episodes);
    const auto cut = ranges::find_if(measured.episodes, [&](const faults::Recovery& each) {
      return each.began < options.input_ended && each.ended > options.input_ended;
    });
    const Time measured_end = cut != measured.episodes.end() ? cut->ended : Time{};
    if (catches_up(simulation_, fault_free_)) faults::censor_if_shortened(progress_, options, limit, measured.episodes);
    if (!fault_free_.output.empty()) {
      const faults::EndedInput input{
          options.input_ended,
          fault_free_.reads_input && faults::read_in_batches(fault_free_.progress, options.input_ended)};
      for (faults::Recovery& episode : measured.episodes)
        faults::censor_if_fault_went_on(result_.ledger, simulation_.injector()->harms(), input, episode);
    }
    for (faults::Recovery& episode : measured.episodes)
      faults::censor_if_healed(result_.ledger, simulation_.driver().convergence().healed, episode);
    if (const Adviser* const adviser = scenario_.system.kind().adviser;
        adviser != nullptr && cut != measured.episodes.end())
      faults::understate_if_input_ended(options.input_ended, measured_end, adviser->cpu_load(scenario_).value_or(0),
                                        limit, *cut);
    faults::cross_check_recoveries(measured.held, result_.ledger, measured.episodes);
    faults::confirm_slowdowns(history_, result_.ledger, options.input_ended, measured.episodes);
    result_.episodes = std::move(measured.episodes);
    result_.stays_slower_by = measured.stays_slower_by;
    if (ranges::any_of(result_.episodes, &faults::Recovery::outlasted_input))
      add_caveat(result_, {Caveat::Kind::kNotMeasured, "input-ended",
                           "The input ended during a recovery. Raise workload.duration to measure all of it."});
  }

  /// Whether a fault took effect on a node or link in use, while the fault-free run still had work to do.
  bool job_was_hit() const {
    const std::vector<faults::ProgressCurve::Point>& work = fault_free_.progress.points();
    if (fault_free_.output.empty() || work.empty()) return false;
    const Time until = std::min(work.back().at, Time{} + simulation_.duration());
    return ranges::any_of(faults::disrupting_faults(result_.ledger),
                          [&](const faults::LedgerEntry& fault) { return !fault.idle && fault.first_effect < until; });
  }

  void check_invariants(const Availability& availability) {
    const std::vector<NamedInvariant> invariants = simulation_.instance().invariants();
    for (const NamedInvariant& each : invariants)
      CHECK(each.check != nullptr && ranges::count(invariants, each.name, &NamedInvariant::name) == 1,
            "the invariant `{}` has no check, or its name is used twice", each.name);
    if (!invariants.empty()) result_.findings = faults::judge(invariants, history_, availability);
  }

  void check_recovery(const Availability& availability, const std::vector<Disruption>& disruptions) {
    RecoveryContext context = extension_ != nullptr ? extension_->recovery_context() : RecoveryContext();
    const bool faulted = ranges::any_of(result_.ledger, [](const auto& entry) { return entry.touched > 0; });
    Convergence convergence = simulation_.driver().convergence();
    if (!context.obstacle.empty()) convergence.missing += "; " + context.obstacle;
    if (add_standard(check_convergence(convergence)) && faulted && !convergence.checked)
      add_caveat(
          result_,
          {Caveat::Kind::kNotJudged, "convergence-not-checked",
           "Whether the system recovers after the faults was not checked; override Instance::status() for that."});

    if (context.calm.empty()) {
      std::vector<Interval> faulty;
      for (const Disruption& disruption : disruptions) faulty.push_back(disruption.span);
      context.calm.push_back({result_.episodes, Uptime(std::move(faulty))});
    }
    add_standard(
        check_recovery_time({.episodes = result_.episodes,
                             .limits = scenario_.expect.recovery_time,
                             .calm = std::move(context.calm),
                             .remedies = context.remedies,
                             .measured = !faulted || extension_ != nullptr || !fault_free_.progress.points().empty(),
                             .spare_lost = lost_spare_node(history_, simulation_.roster(), availability.services(),
                                                           Time{} + simulation_.duration()),
                             .job_was_hit = backlogs_ || job_was_hit()}));
  }

  /// False if the system has an invariant of that name, which the library allows.
  bool add_standard(Finding finding) {
    if (ranges::count(result_.findings, finding.invariant, &Finding::invariant) != 0) return false;
    result_.findings.push_back(std::move(finding));
    return true;
  }

  /// As in SystemKind::invariants. Those that it does not list come last.
  void sort_findings() {
    const std::vector<InvariantName>& listed = scenario_.system.kind().invariants;
    ranges::stable_sort(result_.findings, {}, [&](const Finding& finding) {
      return ranges::find(listed, finding.invariant, &InvariantName::name) - listed.begin();
    });
  }

  Simulation& simulation_;
  const Scenario& scenario_;
  const faults::History& history_;
  ExtendedInstance* extension_;
  const FaultFreeRun& fault_free_;
  std::optional<std::vector<faults::Recovery>> backlogs_;  // as TimedOutput::backlogs()
  faults::ProgressCurve progress_;
  Time end_;
  RunResult& result_;
};

}  // namespace

Outcome outcome_of(const std::vector<faults::Finding>& findings) {
  bool violated = false;
  bool converged = true;
  for (const faults::Finding& finding : findings) {
    if (finding.verdict != faults::Verdict::kViolated) continue;
    if (finding.invariant == "convergence")
      converged = false;
    else
      violated = true;
  }
  return violated ? Outcome::kViolated : converged ? Outcome::kHeld : Outcome::kNotConverged;
}

ExtendedInstance* extension_of(Simulation& simulation) {
  return dynamic_cast<ExtendedInstance*>(&simulation.instance());
}

AssessedRun assess(Simulation& simulation, const FaultFreeRun& fault_free, const RunOptions& options) {
  const Scenario& scenario = simulation.scenario();
  AssessedRun run;
  RunResult& result = run.result;
  result.scenario = scenario.name;
  result.path = scenario.path;
  result.seed = simulation.seed();
  result.system = scenario.system.kind().name;
  ExtendedInstance* const extension = extension_of(simulation);
  if (extension != nullptr && !fault_free.summary.empty()) extension->take_summary(fault_free.summary);

  const bool early = simulation.load_ended_early();
  const FaultFreeRun shorter = early ? cut_at(fault_free, Time{} + simulation.duration()) : FaultFreeRun();
  Assessment assessment(simulation, early ? shorter : fault_free, result);
  assessment.measure();
  run.needs_whole_load = simulation.settled() && !confirms_settling(simulation, fault_free, result);
  if (run.needs_whole_load) return run;
  assessment.judge(options);
  result.phase = measure_phase(simulation, result);
  advise(scenario, options.all_remedies, result);
  faults::date_effects_from_signals(result.episodes, result.ledger);
  if (early) result.details.measures.push_back({"load ended early at", simulation.duration()});
  assessment.describe(options, run);
  if (extension == nullptr && !options.rows_file.empty())
    result.trouble =
        fmt::format("cannot write {}: the system `{}` has no output rows", options.rows_file, result.system);
  if (const std::string trouble = simulation.world().finish_trace(); !trouble.empty())
    result.trouble += (result.trouble.empty() ? "" : "\n") + trouble;
  return run;
}

Time fault_free_needed_until(Simulation& simulation, const FaultFreeRun& so_far) {
  if (!catches_up(simulation, so_far)) return Time::never();
  const faults::RecoveryOptions options = recovery_options(simulation);
  Time last;
  for (const faults::FaultMark& mark : simulation.history().marks()) last = std::max(last, mark.at);
  const TimedRecoveries measured = episodes_of(simulation, so_far, options);
  if (simulation.load_ended_early()) return options.input_ended + measured.look_ahead;
  for (const faults::Recovery& episode : measured.episodes) {
    if (episode.censored) return Time::never();
    last = std::max(last, episode.ended);
  }
  last = last + std::max(options.hold + options.slack, measured.look_ahead);
  // Near the end of the input, an episode depends on the final progress.
  return last < options.input_ended ? last : Time::never();
}

}  // namespace wavetank::harness
