// The search is greedy: each step keeps the best change so far, whose own run supplies the next candidates.
#include "cli/common/remedy_search.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/ranges.h"
#include "harness/remedies.h"

namespace wavetank::cli {
namespace {

using harness::Remedy;
using RemedyParts = std::vector<Remedy>;
using RemedyCost = Remedy::Cost;

constexpr size_t kMostRemedySteps = 4;
/// A change that is further from the limit than so many times the estimates of its candidates is not extended.
constexpr int64_t kEstimateSlack = 2;

bool shares_key(const Remedy& one, const Remedy& other) {
  return ranges::any_of(one.settings, [&](const std::string& setting) {
    return harness::changes_key(other, harness::key_of_setting(setting));
  });
}

/// Nothing if `next` conflicts with a part. It can replace its own milder form, unless its wording is relative to that.
std::optional<RemedyParts> with_part(RemedyParts parts, const Remedy& next) {
  const auto conflicts = [&](const Remedy& part) { return shares_key(part, next); };
  const auto earlier = ranges::find_if(parts, conflicts);
  if (earlier == parts.end()) {
    parts.push_back(next);
    return parts;
  }
  const bool can_replace = next.fallback || next.id == harness::kDiagnosedRemedy;
  if (!can_replace || earlier->id != next.id || earlier->settings.size() > next.settings.size() ||
      ranges::count_if(parts, conflicts) > 1)
    return std::nullopt;
  *earlier = next;
  return parts;
}

bool has_figures(const TriedChange& change) { return change.remedy.trial && change.remedy.trial->error.empty(); }

bool is_notably_closer(const Shortfall& after, const Shortfall& before) {
  return after.wrong_checks < before.wrong_checks ||
         (after.wrong_checks == before.wrong_checks && after.share < 0.95 * before.share);
}

class RemedySearch {
 public:
  RemedySearch(RemedyRunner& runner, const harness::RunResult& run, RemedyParts candidates,
               const RemedySearchOptions& options)
      : runner_(runner),
        run_(run),
        options_(options),
        unchanged_{.shortfall = runner.own_shortfall(), .candidates = std::move(candidates)} {}

  FoundRemedies find() {
    if (runner_.subject_fails()) {
      if (!unchanged_.candidates.empty()) runner_.fold_if_alike();
      is_cheap_ = runner_.has_cheap_trials();
      if (search()) drop_needless_part();
    }
    const TriedChange* const fix = best_fix();
    FoundRemedies found{.chosen = fix != nullptr ? fix->parts : options_.decided};
    if (options_.all_candidates) extend(unchanged_, [](const Remedy& remedy) { return !remedy.fallback; });
    report(best_fix(), found);
    report(fix != nullptr ? fix : furthest_, found);
    for (const TriedChange* change : ranked())
      if (change->parts.size() == 1) report(change, found);
    return found;
  }

 private:
  using Filter = std::function<bool(const Remedy&)>;

  /// True as soon as a change fixes the failure.
  bool search() {
    const TriedChange* start = &unchanged_;
    if (!options_.decided.empty()) {
      if (simulate({options_.decided})) return true;
      if (!tried_.empty() && has_figures(tried_.back())) start = &tried_.back();
    }
    const TriedChange* base = start;
    for (size_t step = 0; step < kMostRemedySteps; ++step) {
      const size_t first = tried_.size();
      if (extend_cheaply(*base, step == 0)) return true;
      const TriedChange* const next = best_step(*base, first);
      if (next == nullptr) break;
      furthest_ = base = next;
      if (!is_within_reach(*base)) break;
    }
    const size_t first_expensive = tried_.size();
    for (const RemedyCost cost : {RemedyCost::kInfrastructure, RemedyCost::kDouble}) {
      const Filter expensive = [&](const Remedy& remedy) { return remedy.cost == cost && is_promising(remedy); };
      if (extend(*start, expensive) || (is_within_reach(*base) && extend(*base, expensive))) return true;
    }
    // An expensive change can fall just short, too.
    const TriedChange* const closest = best_step(*base, first_expensive);
    if (closest == nullptr || !is_within_reach(*closest)) return false;
    return extend_cheaply(*closest, false) || extend(*closest, [&](const Remedy& remedy) {
             return remedy.cost > RemedyCost::kSpare && is_promising(remedy);
           });
  }

  bool extend_cheaply(const TriedChange& base, bool is_first_step) {
    const auto promising = [&](RemedyCost cost, bool fallback) {
      return extend(base, [&](const Remedy& remedy) {
        return remedy.cost == cost && remedy.fallback == fallback && is_promising(remedy);
      });
    };
    if (promising(RemedyCost::kSetting, false) || promising(RemedyCost::kSetting, true) ||
        promising(RemedyCost::kSpare, false))
      return true;
    const bool shows_failure = base.shortfall.wrong_checks != 0 || base.shortfall.share > 1;
    return is_first_step && is_cheap_ && shows_failure &&
           extend(base, [](const Remedy& remedy) { return remedy.cost <= RemedyCost::kSpare; });
  }

  bool is_promising(const Remedy& remedy) const {
    if (remedy.shortens == Remedy::Figure::kNone || harness::is_named_by_a_check(remedy, run_)) return true;
    const bool runs_pass = unchanged_.shortfall.share <= 1 && harness::violated_by(run_).empty();
    return !runs_pass &&
           remedy.estimated_gain >= std::min(harness::kNotableGain, std::max(unchanged_.shortfall.excess, 1_s));
  }

  /// The sizes in a folded run's remedies are those of the folded job, so only its plain settings carry over.
  RemedyParts candidates_of(const TriedChange& base) const {
    if (!base.remedy.trial || !base.remedy.trial->folded) return base.candidates;
    RemedyParts candidates;
    for (const Remedy& remedy : base.candidates) {
      const auto of_whole = ranges::find(unchanged_.candidates, remedy.id, &Remedy::id);
      if (remedy.cost == RemedyCost::kSetting) {
        candidates.push_back(remedy);
      } else if (of_whole != unchanged_.candidates.end()) {
        candidates.push_back(*of_whole);
        candidates.back().estimated_gain = remedy.estimated_gain;
        candidates.back().fallback = remedy.fallback;
      }
    }
    return candidates;
  }

  /// Simulates `base` with each of its candidates that `wanted` accepts. True if the failure is fixed.
  bool extend(const TriedChange& base, const Filter& wanted) {
    std::vector<RemedyParts> changes;
    for (const Remedy& candidate : candidates_of(base))
      if (!candidate.settings.empty() && wanted(candidate))
        if (std::optional<RemedyParts> parts = with_part(base.parts, candidate)) changes.push_back(std::move(*parts));
    return simulate(std::move(changes));
  }

  bool simulate(std::vector<RemedyParts> changes) {
    std::erase_if(changes, [&](const RemedyParts& parts) {
      const std::vector<std::string> settings = harness::combination_of(parts).settings;
      return ranges::any_of(
          tried_, [&](const TriedChange& each) { return std::ranges::is_permutation(each.remedy.settings, settings); });
    });
    for (TriedChange& change : runner_.try_changes(changes)) tried_.push_back(std::move(change));
    TriedChange* fix = best_fix();
    for (; fix != nullptr && !fix->confirmed; fix = best_fix())
      options_.confirmed_later ? runner_.screen(*fix) : runner_.confirm(*fix);
    return fix != nullptr;
  }

  /// The best first.
  std::vector<TriedChange*> ranked() {
    std::vector<TriedChange*> changes;
    changes.reserve(tried_.size());
    for (TriedChange& change : tried_) changes.push_back(&change);
    ranges::stable_sort(changes, [&](const TriedChange* one, const TriedChange* other) {
      return harness::ranks_before(one->remedy, other->remedy, run_);
    });
    return changes;
  }

  TriedChange* best_fix() {
    const std::vector<TriedChange*> changes = ranked();
    const bool found = !changes.empty() && harness::fixes_failure(changes.front()->remedy) && runner_.subject_fails();
    return found ? changes.front() : nullptr;
  }

  /// Of the changes from `first` on, the one that comes closest to passing. If none helps, the job may have waited for
  /// two things at once, and the run with one of them removed then has a candidate for the other.
  const TriedChange* best_step(const TriedChange& base, size_t first) const {
    const TriedChange* closest = nullptr;
    const TriedChange* revealing = nullptr;
    for (size_t i = first; i < tried_.size(); ++i) {
      const TriedChange& change = tried_[i];
      if (!has_figures(change) || is_notably_closer(base.shortfall, change.shortfall)) continue;
      if (is_notably_closer(change.shortfall, (closest != nullptr ? *closest : base).shortfall)) closest = &change;
      if (revealing == nullptr && reveals_candidate(change, base)) revealing = &change;
    }
    return closest != nullptr ? closest : revealing;
  }

  bool reveals_candidate(const TriedChange& change, const TriedChange& base) const {
    return ranges::any_of(change.candidates, [&](const Remedy& candidate) {
      return is_promising(candidate) && ranges::none_of(base.candidates, [&](const Remedy& known) {
               return known.id == candidate.id && is_promising(known);
             });
    });
  }

  bool is_within_reach(const TriedChange& change) const {
    std::map<std::string, Duration> best_by_id;
    for (const Remedy& candidate : change.candidates) {
      if (candidate.shortens == Remedy::Figure::kNone) return true;
      best_by_id[candidate.id] = std::max(best_by_id[candidate.id], candidate.estimated_gain);
    }
    Duration estimate;
    for (const auto& [id, gain] : best_by_id) estimate += gain;
    return estimate * kEstimateSlack >= change.shortfall.excess;
  }

  /// A later part can make an earlier one unnecessary. The last one was needed, and so are those that are decided.
  void drop_needless_part() {
    const RemedyParts parts = best_fix()->parts;
    std::vector<RemedyParts> smaller;
    for (size_t dropped = options_.decided.size(); dropped + 1 < parts.size(); ++dropped) {
      RemedyParts& rest = smaller.emplace_back(parts);
      rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(dropped));
    }
    simulate(std::move(smaller));
  }

  /// Of the forms of one remedy, only the first that is reported stays.
  static void report(const TriedChange* change, FoundRemedies& found) {
    if (change == nullptr) return;
    const auto is_same = [&](const Remedy& remedy) {
      return remedy.id == change->remedy.id && shares_key(remedy, change->remedy);
    };
    if (ranges::none_of(found.tried, is_same)) found.tried.push_back(change->remedy);
  }

  RemedyRunner& runner_;
  const harness::RunResult& run_;
  const RemedySearchOptions& options_;
  TriedChange unchanged_;
  std::deque<TriedChange> tried_;          // its elements stay in place
  const TriedChange* furthest_ = nullptr;  // the latest step
  bool is_cheap_ = true;                   // otherwise only candidates with a notable estimate are simulated
};

}  // namespace

FoundRemedies search_remedies(RemedyRunner& runner, const harness::RunResult& run, std::vector<Remedy> candidates,
                              const RemedySearchOptions& options) {
  return RemedySearch(runner, run, std::move(candidates), options).find();
}

}  // namespace wavetank::cli
