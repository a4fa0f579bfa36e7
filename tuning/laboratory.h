// Laboratory: simulates worlds in children of its own, several at once, until a budget is spent; other machines may
// help.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/suite/pool.h"
#include "tuning/kept_worlds.h"
#include "tuning/tune.h"

namespace wavetank::tuning {

/// One world to be, and who wants to know what came of it.
struct Experiment {
  const scenarios::Scenario* scenario = nullptr;
  std::string question;          ///< with the scenario it says everything that the world depends on
  std::function<Bytes()> world;  ///< runs in a child; answers an encoded observation
  std::function<void(const scenarios::ChildEnding&)> observe;  ///< runs here, in whatever order children end
};

class Laboratory {
 public:
  /// Both must outlive it.
  Laboratory(const TuneOptions& options, TuneObserver& observer);

  /// Simulates them in order; false when the budget, or an interruption, left some undone. `within` is the share of the
  /// budget that may then be spent.
  bool run(std::string_view what, std::vector<Experiment> experiments, double within = 1);

  uint64_t runs() const { return runs_; }
  /// The option that allows an answer of so many worlds in all, if those to come are like those so far: "--budget
  /// 5min", whole minutes with a quarter to spare, and no less than was advised before: one tuning names one budget,
  /// unless more is needed. "--runs 236" where worlds are counted.
  std::string option_for(uint64_t worlds);
  /// How many more worlds can start before `within` of the budget is spent, if they take `as_long` times as long as
  /// those so far.
  uint64_t room(double within, double as_long) const;
  /// The first answer takes so many worlds in all.
  void expect(uint64_t worlds) { expected_ = worlds; }
  /// Says that more budget would bring more.
  void advise(const std::string& sentence) { observer_.advise(sentence); }
  bool interrupted() const { return options_.stop && *options_.stop; }
  /// Something was left undone for want of time or runs.
  bool spent() const { return spent_; }
  Duration elapsed() const { return scenarios::wall_clock() - began_; }

 private:
  /// The worlds of one run().
  struct Batch;

  bool may_start(double within);
  bool over();
  /// Takes what is known of a world, or simulates it, unless another machine does: then false.
  bool take(Batch& batch, size_t number);
  void finish(Batch& batch, size_t number, const scenarios::ChildEnding& ending);
  /// How long `worlds` more would take, if they are like those so far.
  Duration time_for(uint64_t worlds) const;

  const TuneOptions& options_;
  TuneObserver& observer_;
  std::optional<KeptWorlds> kept_;
  Time began_;
  uint64_t runs_ = 0;
  uint64_t finished_ = 0;
  uint64_t expected_ = 0;  ///< 0: not known yet
  Duration busy_;          ///< of all children together
  bool spent_ = false;
  Duration advised_;
};

}  // namespace wavetank::tuning
