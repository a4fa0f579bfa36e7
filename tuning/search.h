// Search: which candidate loses least of those that keep every limit, with no more failures than it takes to say so.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tuning/assessment.h"
#include "tuning/measurement.h"

namespace wavetank::tuning {

/// How much more than `objective` would be noticed. Of settings that differ by less, the one that recovers first is
/// best.
double of_note(const TunePlan& plan, double objective);

/// One rule leads it. A candidate that breaks a limit, with 95 % confidence, is out. The best of the others leads: the
/// one with the least objective, or one that has no more of it than anybody would notice and recovers sooner. Each
/// round asks what stands between it and the answer: as long as one of its limits is undecided, the leader alone is
/// measured further; once it meets them all, the others are, until it stands apart from them. What is simulated is what
/// makes the interval in question wide: failures, or worlds without any, which say what checkpoints cost. Nobody is
/// dropped for being worse than a candidate whose own limits are undecided; and being dropped is not for good, but is
/// asked anew after each round. So when a leader breaks its limit the next one leads, and nothing is lost.
class Search {
 public:
  Search(const TunePlan& plan, const TuneOptions& options, Laboratory& laboratory);

  /// Measures until the leader meets its limits and is separated from those a factor of 4 away, or has had the most
  /// failures that are worth it, or the budget is spent.
  void run();
  /// The best contender once more, on chance that the search has not seen: `cycles` failures, and more until each limit
  /// is met or broken.
  Contender measure_again(size_t place, const Design& fresh, size_t cycles);
  /// The same with settings that matter only when something fails: the first `cycles` of the failures that `again` met.
  Contender measure_beside(const Contender& again, const scenarios::Scenario& with, const Design& fresh, size_t cycles);
  /// Measured again it broke limits: it is out, and the search goes on without it.
  void exclude(size_t place, std::vector<LimitCheck> limits);

  /// Measured again it failed permanently or lost output: likewise.
  void reject(size_t place, std::string reason);

  /// An answer that looks at every candidate takes no less, in all: what the job can take, worlds without failures and
  /// a first round of them for each candidate, and the winner's.
  uint64_t fewest_worlds() const;
  /// More comes in than the job can process, with checkpoints or without: nothing else was measured.
  bool overloaded() const { return overloaded_; }
  /// The parameters change the job's capacity, so candidates are measured against different references.
  bool capacities_differ() const { return references_ > 1; }
  const Design& design() const { return design_; }
  const std::deque<Contender>& contenders() const { return contenders_; }
  /// The place of the best that meets every limit; if none is known to, of the best that may. None if all break one,
  /// or none was measured.
  std::optional<size_t> best() const { return best_; }
  /// Who is looked at where nobody is recommended: the contender that breaks its limits by the least share of them, of
  /// those that have been through failures.
  std::optional<size_t> nearest() const;
  bool separated() const { return separated_; }
  /// What came of each candidate, with differences from the best.
  std::vector<Candidate> results() const;
  /// Failures run into each other for some candidate.
  bool failures_meet() const;

 private:
  using Formula = std::function<double(const Values&)>;
  /// A contender that breaks no limit.
  struct Rival {
    Contender* contender;
    bool met;           ///< every limit, with 95 % confidence
    SampleSize needed;  ///< decides whether it does; nothing: no sample that is worth it would
  };

  std::vector<Contender*> still_measured();
  /// Measures the references of all remaining contenders, or only of the first. False if no contender remains.
  bool measure_references(bool only_first);
  /// Removes the rivals that another one beats by a longer heartbeat timeout alone.
  void remove_pause_prone(std::vector<Rival>& rivals);
  /// Finds out whether the job is overloaded whatever its candidates are, and gives all up if so.
  bool find_overload();
  /// Failure-free worlds and the first failures of everybody; false if there is nothing to compare.
  bool begin();
  /// Leaves candidates out, evenly, where the budget will not last for `each` more worlds of all and the winner's own:
  /// better an answer among few than none.
  void fit_into_budget(uint64_t each, double as_long);
  void draw_further_failures();
  /// Says who is out, who leads, who is dropped; then simulates what the leader needs. False when nothing more is to be
  /// done, or can be.
  bool advance();
  std::vector<Rival> rivals();
  void choose(const std::vector<Rival>& rivals, const Rival& leader);
  bool measure_others();
  /// Of those whose objective is the least, or more by nothing of note, the one that recovers first.
  const Rival* preferred(const std::vector<Rival>& rivals, bool only_met) const;
  /// What one has more than another, over the seeds and failures that both have met.
  Estimate difference(const Contender& one, const Contender& other, const Formula& formula,
                      Chance chance = Chance::kAll) const;
  Estimate behind(const Contender& one, const Contender& other, Chance chance = Chance::kAll) const;
  /// How many more minutes per year one spends recovering than another.
  Estimate later(const Contender& one, const Contender& other) const;
  /// How much more of the objective than a contender has would be noticed.
  double of_note(const Contender& contender) const;
  /// Whether one is worse than another: above 0 it has more of the objective; or, if it recovers later, not less of it
  /// by anything of note.
  Doubt doubt(const Contender& one, const Contender& other) const;
  const Assessment& assessment(const Contender& contender, SampleSize size) const;
  const Assessment& assessment(const Contender& contender) const { return assessment(contender, contender.size()); }
  double objective(const Values& values) const { return plan_.objective->evaluate(values); }
  bool far_apart(size_t a, size_t b) const;

  const TunePlan& plan_;
  Laboratory& laboratory_;
  Design design_;
  Measurement measurement_;
  size_t references_ = 0;
  std::deque<Contender> contenders_;
  std::map<size_t, std::vector<LimitCheck>> broken_again_;                   // by place: what was excluded, and why
  mutable std::map<std::pair<size_t, SampleSize>, Assessment> assessments_;  // by place and size of the sample
  std::optional<size_t> best_;
  std::vector<Contender*> open_;  // not shown to be worse than the best, and a factor of 4 away, or sooner to recover
  bool separated_ = false;
  bool begun_ = false;
  uint64_t first_worlds_ = 0;  // until it was known what the job can take
  bool overloaded_ = false;
};

}  // namespace wavetank::tuning
