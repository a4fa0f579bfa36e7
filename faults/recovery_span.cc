// Finding when recoveries begin and end: one walk over the run, its fault marks, and its baseline's progress.
#include "faults/recovery_span.h"

#include <algorithm>
#include <map>
#include <optional>

#include "base/ranges.h"
#include "faults/shutdown_signals.h"
#include "faults/timeline.h"

namespace wavetank::faults {
namespace {

/// A job that has kept level beside a fault for longer has not been recovering all that time.
constexpr Duration kSlowestEffect = 10_s;

/// What happens at one time is applied first and judged together in settle(), so that order within it cannot matter.
class SpanWalk {
 public:
  SpanWalk(const History& history, const ProgressCurve& baseline, const RecoveryOptions& options)
      : timeline_(history.milestones()), baseline_(baseline), options_(options) {}

  std::vector<RecoverySpan> run() {
    while (true) {
      const Time baseline_at = baseline_next_ < baseline_.points().size()
                                   ? baseline_.points()[baseline_next_].at + options_.slack
                                   : Time::never();
      const Time at = std::min(timeline_.next().at, baseline_at);
      if (at == Time::never() || (timeline_.done() && at > options_.observed_until)) break;
      if (at > now_) move_to(at);
      if (timeline_.next().at <= baseline_at) {
        apply(timeline_.next());
        timeline_.advance();
      } else {
        baseline_total_ = baseline_.points()[baseline_next_++].total;
      }
    }
    finish(std::max(now_, options_.observed_until));
    return std::move(spans_);
  }

 private:
  /// A first effect while an episode is open: whether it belongs there shows when that one ends.
  struct Effect {
    Time at;
    std::string fault;
    size_t position;
  };

  void apply(const Timeline::Item& item) {
    if (item.mark != nullptr)
      apply(*item.mark, item);
    else
      apply(*item.event, item);
  }

  void apply(const FaultMark& mark, const Timeline::Item& item) {
    if (is_effect(mark, options_)) {
      active_.insert(mark.fault);
      last_mark_ = item.at;
      if (open_)
        pending_.push_back({item.at, mark.fault, item.position});
      else
        begin(item.at, {mark.fault}, item.position);
    } else if (mark.kind == FaultMark::Kind::kEnded && active_.erase(mark.fault) > 0) {
      last_mark_ = ended_[mark.fault] = item.at;
    }
  }

  void apply(const Event& entry, const Timeline::Item& item) {
    const Milestone milestone = milestone_of(entry);
    if (milestone.supporting) return;
    switch (milestone.kind) {
      case Milestone::kRead:
        progress_.observe(entry);
        break;
      case Milestone::kSaved:
        well_at_ = milestone.began.value_or(item.at);
        break;
      case Milestone::kDetected:
        if (!open_)
          failed_unexpectedly(item);
        else
          join_stalled_span();
        [[fallthrough]];
      case Milestone::kGaveUp:
      case Milestone::kRestarting:
        // To start for the first time is what the baseline does, too.
        if (milestone.kind == Milestone::kRestarting && milestone.epoch == 1) break;
        failed_.fail(milestone.unit);
        if (open_) open_->restarted = true;
        break;
      case Milestone::kServing:
      case Milestone::kFinished:
        failed_.serve(milestone.unit);
        break;
      default:
        break;
    }
  }

  bool fault_is_near() const {
    return !active_.empty() || (last_mark_ != Time::never() && now_ - last_mark_ <= options_.reach);
  }

  /// Those of the last episode. Another one that still lasts says nothing of them.
  bool its_faults_are_near() const {
    return !spans_.empty() && ranges::any_of(spans_.back().faults, [&](const std::string& fault) {
      const auto ended = ended_.find(fault);
      return ended == ended_.end() || now_ - ended->second <= options_.reach;
    });
  }

  /// A job that has taken a whole checkpoint since its last episode was not waiting for a failure to be noticed.
  void failed_unexpectedly(const Timeline::Item& item) {
    if (its_faults_are_near() && !spans_.back().restarted && well_at_ <= spans_.back().ended + options_.hold)
      reopen();
    else if (!its_faults_are_near() && !active_.empty())
      begin(item.at, {active_.begin(), active_.end()}, item.position);
    else if (fault_is_near() && !spans_.empty())
      begin(item.at, spans_.back().faults, item.position);
    else
      begin(item.at, {}, item.position);
  }

  /// Tasks can read on for long after a fault, such as the loss of the coordinator, that ends in a restart. If no
  /// checkpoint has completed since, the recovery began with that fault and not when the tasks stopped.
  void join_stalled_span() {
    if (open_->restarted || spans_.empty()) return;
    const RecoverySpan& last = spans_.back();
    if (last.restarted || last.faults.empty() || well_at_ > last.ended + options_.hold) return;
    if (std::ranges::is_permutation(last.faults, open_->faults)) reopen();
  }

  /// Progress falls behind while a fault is at work whose episode seemed over.
  void fell_behind() {
    if (spans_.empty()) return;
    const RecoverySpan& last = spans_.back();
    if (its_faults_are_near() && !last.restarted && last.began == last.ended && now_ - last.began <= kSlowestEffect)
      reopen();
    else
      begin(now_, {active_.begin(), active_.end()}, timeline_.next().position);
  }

  void begin(Time at, std::vector<std::string> faults, size_t position) {
    open_.emplace();
    open_->began = at;
    open_->faults = std::move(faults);
    open_->first_event = position;
  }

  void reopen() {
    open_ = std::move(spans_.back());
    spans_.pop_back();
  }

  void join(Effect& effect) {
    if (ranges::count(open_->faults, effect.fault) == 0) open_->faults.push_back(std::move(effect.fault));
  }

  /// Judges the present, once everything of this time is applied.
  void settle() {
    const bool level = !failed_.any() && without_lag_.at(now_) && progress_.total() >= baseline_total_;
    if (level && !level_) level_since_ = now_;
    if (!level && level_ && !open_ && !active_.empty()) fell_behind();
    level_ = level;
    if (level_ || !open_) return;
    for (Effect& effect : pending_) join(effect);
    pending_.clear();
  }

  void move_to(Time at) {
    settle();
    while (open_ && level_ && level_from() + options_.hold <= at) close();
    now_ = at;
  }

  Time level_from() const { return std::max(level_since_, open_->began); }

  /// Ends the open episode where it became level; the first fault after that opens the next.
  void close() {
    const Time end = level_from();
    const auto later = std::find_if(pending_.begin(), pending_.end(), [end](const Effect& e) { return e.at > end; });
    std::for_each(pending_.begin(), later, [this](Effect& effect) { join(effect); });
    pending_.erase(pending_.begin(), later);
    open_->ended = end;
    spans_.push_back(std::move(*open_));
    open_.reset();
    if (pending_.empty()) return;
    begin(pending_.front().at, {pending_.front().fault}, pending_.front().position);
    pending_.erase(pending_.begin());
  }

  void finish(Time end) {
    move_to(end);
    const bool nothing_left = level_ && progress_.total() >= baseline_.total();
    while (open_ && nothing_left) close();
    if (!open_) return;
    for (Effect& effect : pending_) join(effect);
    open_->ended = end;
    open_->censored = true;
    spans_.push_back(std::move(*open_));
  }

  Timeline timeline_;
  const ProgressCurve& baseline_;
  const RecoveryOptions& options_;
  const Uptime without_lag_{options_.lagging};
  ProgressCurve progress_;
  size_t baseline_next_ = 0;
  int64_t baseline_total_ = 0;
  Time now_;
  bool level_ = false;
  Time level_since_;
  FailedUnits failed_;
  Time well_at_;  // when the newest complete checkpoint was triggered
  Time last_mark_ = Time::never();
  std::set<std::string> active_;       // faults that have had an effect and are not over
  std::map<std::string, Time> ended_;  // the others that have had one
  std::optional<RecoverySpan> open_;
  std::vector<Effect> pending_;
  std::vector<RecoverySpan> spans_;
};

}  // namespace

std::vector<RecoverySpan> find_spans(const History& faulty, const ProgressCurve& baseline,
                                     const RecoveryOptions& options) {
  return SpanWalk(faulty, baseline, options).run();
}

}  // namespace wavetank::faults
