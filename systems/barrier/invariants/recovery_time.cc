// recovery-time: no recovery in this run takes longer than the limit; quantiles are judged over a suite.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "engine/events/events.h"
#include "faults/limit_text.h"
#include "systems/barrier/evidence/invariant.h"

namespace wavetank::barrier {

InvariantKind recovery_time_invariant();

namespace {

constexpr std::array kRecoveryTimeNeeds{service::kCoordinator, service::kWorkers,  service::kStore,
                                        service::kLog,         service::kExternal, service::kProducers};

struct TimedPhase {
  std::string_view name;
  Duration length;
  std::string_view remedy;  ///< what shortens it
};

std::array<TimedPhase, 8> timed_phases(const faults::Episode& episode) {
  const faults::RecoveryPhases& p = episode.phases;
  const Duration catch_up = p.catch_up - episode.without_commit;
  return {{
      {"detect", p.detect, "lower the timeout that detects this fault (engine.heartbeat.timeout for a silent worker)"},
      {"elect", p.elect, "lower engine.consensus.election_timeout"},
      {"restart", p.restart, "shorten the restart delay (engine.restart.initial and engine.restart.max)"},
      {"wait for slots", p.wait_for_slots, "add spare workers or slots (cluster.workers)"},
      {"restore", p.restore,
       "reduce the state, speed up the checkpoint store, or shorten task start-up (engine.startup)"},
      {"replay", p.replay, "lower engine.checkpoint.interval"},
      episode.disturbance
          ? TimedPhase{"wait and catch up", catch_up, "make the job fail over sooner, shorten the fault"}
          : TimedPhase{"catch up", catch_up, "give the job more spare capacity"},
      {"no commit", episode.without_commit, "fix what keeps checkpoints from completing between the failures"},
  }};
}

std::string words_of(const faults::Episode& episode) {
  std::string parts;
  for (const TimedPhase& phase : timed_phases(episode))
    if (phase.length > 0_s)
      parts += fmt::format("{}{} {}", parts.empty() ? "" : ", ", phase.name, for_people(phase.length));
  const std::string causes = episode.faults.empty() ? "failure" : fmt::format("{}", fmt::join(episode.faults, " and "));
  const char* const result = episode.outlasted_input ? "caught up only because the input ended, after"
                             : episode.censored      ? "not recovered after"
                                                     : "recovered after";
  return fmt::format("{} at {}: {} {}{}", causes, to_string(episode.began), result, for_people(episode.total()),
                     parts.empty() ? "" : " (" + parts + ")");
}

/// Empty for a recovery that never ended: no phase of it is to blame.
std::string recovery_advice(const faults::Episode& episode) {
  if (episode.outlasted_input)
    return "The job has too little spare capacity to catch up while input arrives. Add cores or parallelism. If the "
           "input is just too short to show the recovery, raise workload.duration.";
  if (episode.censored) return {};
  const TimedPhase longest = std::ranges::max(timed_phases(episode), {}, &TimedPhase::length);
  return fmt::format("The longest phase is \"{}\" ({}): {}, or raise expect.recovery_time.max.", longest.name,
                     for_people(longest.length), longest.remedy);
}

class RecoveryTime final : public Invariant {
 public:
  void observe(const Event& event) override {
    if (engine::kind_of(event) == engine::EventKind::kJobDeploying) deployed_ = std::min(deployed_, event.at);
    if (engine::kind_of(event) != engine::EventKind::kJobRestarting) return;
    const Duration delay{engine::read<engine::events::JobRestarting>(event).delay_ns};
    pauses_.push_back({event.at, event.at + delay});
  }

  faults::Finding finish(const Evidence& evidence) override {
    Violations violations;
    if (!evidence.episodes) return violations.finding(false, "recovery was not measured");
    const std::vector<faults::Episode>& episodes = *evidence.episodes;
    const std::optional<Duration> limit = evidence.recovery_limits.max;
    if (episodes.empty() && limit && evidence.spare_lost)
      return violations.finding(true, "a machine was down or cut off, and the job never fell behind");
    if (episodes.empty()) return violations.finding(false, "there was nothing to recover from");
    // A job that has never run has no phase in which it waits for slots.
    const Uptime all_nodes = uptime_of(evidence.availability, std::array{service::kAllNodes});
    for (const Interval& outage : all_nodes.outages())
      if (outage.began < deployed_) pauses_.push_back({outage.began, std::min(outage.ended, deployed_)});
    const Uptime uptime = uptime_of(evidence.availability, kRecoveryTimeNeeds, {.except = pauses_});
    const std::optional<Duration> calm = evidence.recovery_limits.calm;
    const faults::Episode& worst = *std::ranges::max_element(
        episodes, {}, [](const faults::Episode& episode) { return std::pair(episode.censored, episode.total()); });
    for (const faults::Episode& episode : episodes) {
      if (limit && (episode.censored || episode.total() > *limit)) violations.add(words_of(episode));
      if (!calm) continue;
      const Duration quiet = uptime.longest({episode.began, episode.ended});
      // Too few slots are something wrong, too.
      const Duration stretch = quiet - std::min(quiet, episode.phases.wait_for_slots);
      if (stretch > *calm)
        violations.add(
            fmt::format("{}; no fault was active for {} of that time", words_of(episode), for_people(stretch)));
    }
    const std::string longest = limit ? faults::with_limit(worst.total(), *limit, worst.censored)
                                      : (worst.censored ? "> " : "") + for_people(worst.total());
    faults::Finding finding = violations.finding(
        limit || calm,
        fmt::format("{} {}, longest {}", episodes.size(), episodes.size() == 1 ? "recovery" : "recoveries", longest));
    if (limit && (worst.censored || worst.total() > *limit)) finding.advice = recovery_advice(worst);
    return finding;
  }

 private:
  std::vector<Interval> pauses_;   ///< before restarts
  Time deployed_ = Time::never();  ///< for the first time
};

}  // namespace

InvariantKind recovery_time_invariant() {
  return {
      .name = "recovery-time",
      .sentence = "After a fault, the job catches up with the fault-free run within the limit.",
      .checks =
          "The time from a fault's first effect until the sources have caught up with the fault-free run and stay "
          "caught up. Recoveries without a commit between them count as one. A job that catches up only because its "
          "input ended meets no limit. One run is checked against the limits `max` and `calm`; quantiles need a suite. "
          "Only `calm` is counted in healthy time.",
      .witness = "Names the faults, the start and length of the recovery, and the length of each phase.",
      .causes =
          "A long heartbeat timeout, a restart delay that has grown, too few slots while a machine is down, large "
          "state, or too little spare capacity to catch up.",
      .needs = kRecoveryTimeNeeds,
      .waivers = {{pipeline::WaiverReason::kNoCalmLimit, ""}},
      .make = [] { return std::unique_ptr<Invariant>(new RecoveryTime()); }};
}

}  // namespace wavetank::barrier
