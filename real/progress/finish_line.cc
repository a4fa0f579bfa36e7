// The application has finished when it has caught up, its outputs are silent, and nothing is missing or can still come.
#include "real/progress/finish_line.h"

#include <algorithm>
#include <utility>

namespace wavetank::real {

FinishLine::Step FinishLine::next(const FinishEvidence& evidence) {
  const Time now = evidence.at;
  const std::optional<Obstacle>& obstacle = evidence.obstacle;
  if (evidence.progress > furthest_.value_or(evidence.progress)) progressed_ = now;
  furthest_ = std::max(furthest_.value_or(0), evidence.progress);
  const bool unavailable = obstacle && obstacle->is_outage();
  if (unavailable) available_ = now;

  const Time commit_due = std::max(terms_.input_stopped, progressed_) + terms_.commit_period * 5 / 4 + 1_s;
  const Time deadline = std::max(commit_due, unavailable ? progressed_ + terms_.kafka_within
                                                         : std::max(progressed_, available_) + terms_.converge_within);
  const bool missed_commit =
      terms_.interim && obstacle && obstacle->only_commits && evidence.still_commits && now > commit_due;
  const bool endless = evidence.last_activity > std::max(deadline, terms_.input_stopped + terms_.converge_within);
  caught_up_ = (obstacle && !missed_commit) || endless ? Time::never() : std::min(caught_up_, now);
  if (caught_up_ == Time::never()) return now > deadline ? Step::kEnd : Step::kWait;

  const Time quiet_since = std::max(caught_up_, evidence.last_activity);
  const Time silent = std::max(quiet_since, evidence.failures_noticed) + evidence.silence;
  if (now < silent) return terms_.interim ? once(Step::kEndIfRight, quiet_since) : Step::kWait;
  // Without committed offsets, nothing shows that missing output will not come.
  if (!obstacle && now >= silent + (evidence.has_offsets ? terms_.missing_within : terms_.converge_within))
    return Step::kEnd;
  const Step step = once(Step::kEndIfComplete, quiet_since);
  if (step != Step::kWait || !obstacle || now <= deadline) return step;
  caught_up_ = Time::never();  // more than a commit is missing
  return Step::kEnd;
}

FinishLine::Step FinishLine::once(Step step, Time quiet_since) {
  const std::pair<Step, Time> request(step, quiet_since);
  return std::exchange(asked_, request) == request ? Step::kWait : step;
}

}  // namespace wavetank::real
