// recovery-time: no recovery in this run takes longer than the limit; quantiles are judged over a suite.
#include <fmt/format.h>

#include <algorithm>

#include "engine/events/events.h"
#include "faults/invariant.h"
#include "faults/quiet.h"

namespace wavetank::faults {

InvariantKind recovery_time_invariant();

namespace {

std::string words_of(const Episode& episode) {
  const RecoveryPhases& p = episode.phases;
  const std::pair<const char*, Duration> phases[] = {
      {"detect", p.detect},
      {"elect", p.elect},
      {"restart", p.restart},
      {"wait for slots", p.wait_for_slots},
      {"restore", p.restore},
      {"replay", p.replay},
      {episode.disturbance ? "waiting and catching up" : "catch up", p.catch_up}};
  std::string parts;
  for (const auto& [name, length] : phases)
    if (length > 0_s) parts += fmt::format(", {}{} {}", parts.empty() ? "of it " : "", name, for_people(length));
  const std::string causes =
      episode.faults.empty() ? "no fault" : fmt::format("{}", fmt::join(episode.faults, " and "));
  return fmt::format("at {}, after {}: {}{}{}", to_string(episode.began), causes, for_people(episode.total()),
                     episode.censored ? " and not over yet" : "", parts);
}

class RecoveryTime final : public Invariant {
 public:
  void observe(const Event& event) override {
    if (engine::kind_of(event) == engine::EventKind::kJobDeploying) deployed_ = std::min(deployed_, event.at);
    if (engine::kind_of(event) != engine::EventKind::kJobRestarting) return;
    const Duration delay{engine::read<engine::events::JobRestarting>(event).delay_ns};
    pauses_.push_back({event.at, event.at + delay});
  }

  Finding finish(const Evidence& evidence) override {
    Violations violations;
    if (!evidence.episodes) return violations.finding(false, "recovery was not measured");
    const std::vector<Episode>& episodes = *evidence.episodes;
    const std::optional<Duration> limit = evidence.recovery_limits.max;
    if (episodes.empty() && limit && evidence.spare_lost)
      return violations.finding(true, "a machine was away or cut off, and the job never fell behind");
    if (episodes.empty()) return violations.finding(false, "there was nothing to recover from");
    std::vector<TroubleSpan> excused = evidence.trouble;
    excused.insert(excused.end(), pauses_.begin(), pauses_.end());
    excused.insert(excused.end(), evidence.writers_away.begin(), evidence.writers_away.end());
    // A job that has never run has no phase in which it waits for slots.
    for (const NodeAway& away : evidence.away)
      if (away.span.began < deployed_) excused.push_back({away.span.began, std::min(away.span.ended, deployed_)});
    const std::optional<Duration> calm = evidence.recovery_limits.calm;
    Duration worst;
    for (const Episode& episode : episodes) {
      worst = std::max(worst, episode.total());
      if (limit && (episode.censored || episode.total() > *limit)) violations.add(words_of(episode));
      if (!calm) continue;
      const Duration quiet = longest_quiet(excused, episode.began, episode.ended);
      // Too few slots are something wrong, too.
      const Duration stretch = quiet - std::min(quiet, episode.phases.wait_for_slots);
      if (stretch > *calm)
        violations.add(fmt::format("{}; for {} nothing was wrong any more", words_of(episode), for_people(stretch)));
    }
    std::string summary =
        fmt::format("{} episode{}, worst {}", episodes.size(), episodes.size() == 1 ? "" : "s", for_people(worst));
    if (limit) summary += fmt::format(" of {}", for_people(*limit));
    return violations.finding(limit || calm, std::move(summary));
  }

 private:
  std::vector<TroubleSpan> pauses_;  ///< before restarts
  Time deployed_ = Time::never();    ///< for the first time
};

}  // namespace

InvariantKind recovery_time_invariant() {
  return {
      .name = "recovery-time",
      .sentence = "After a fault, progress is again what it would have been without, within the limit.",
      .checks =
          "The time from a fault's first effect until the sources' progress is again that of the same run without "
          "faults, and stays so. In one run only the limits `max` and `calm` are judged; quantiles belong to a suite.",
      .witness =
          "Names the moment, the faults, the whole time, and how much of it went into detection, restart, waiting for "
          "slots, restoring, replay and catching up.",
      .causes =
          "A heartbeat timeout that is too long, a death that is noticed late, restart pauses that have grown, too "
          "few slots while a machine is away, large state, too little spare speed to catch up.",
      .make = [] { return std::unique_ptr<Invariant>(new RecoveryTime()); }};
}

}  // namespace wavetank::faults
