// The stages of a sizing, and their shares of the budget.
#include "tuning/sizing/sizing.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "base/ranges.h"
#include "tuning/measure/job.h"
#include "tuning/measure/pauses.h"
#include "tuning/setup_settings.h"
#include "tuning/sizing/headroom.h"
#include "tuning/sizing/setup_search.h"
#include "tuning/sizing/sizing_answer.h"
#include "tuning/sizing/sizing_text.h"
#include "tuning/standard_answer.h"

namespace wavetank::tuning {
namespace {

struct SizingStage {
  std::string_view what;
  double budget;      ///< no simulation starts once this share of the budget is spent
  double progress;    ///< the share of the work that is done at its end, typically
  double usual_runs;  ///< for the progress bar
};

constexpr SizingStage kSearchStage{"searching setups", 0.55, 0.45, 200};
constexpr SizingStage kConfirmStage{"confirming with new seeds", 0.9, 0.75, 70};
constexpr SizingStage kRunnersUpStage{"measuring the runners-up", 0.9, 0.82, 20};
constexpr SizingStage kLoadStage{"finding the highest load", 0.92, 0.92, 40};
constexpr SizingStage kBottleneckStage{"finding the bottleneck", 0.94, 1, 40};
constexpr double kLongSearchBudget = 0.7;
/// For a setup that is only shown.
constexpr size_t kShownFailures = 3;

/// Turns the batches of runs into the progress of the whole sizing, which never goes back.
class SizingProgress final : public TuneObserver {
 public:
  explicit SizingProgress(TuneObserver& observer) : observer_(observer), began_(harness::wall_clock()) {}

  void enter(const SizingStage& stage) {
    stage_ = stage;
    from_ = share_;
    runs_before_ = earlier_ + in_batch_;
  }
  void progress(const TuneStep& step) override {
    if (step.finished < in_batch_) earlier_ += in_batch_;
    in_batch_ = step.finished;
    const auto runs = static_cast<double>(earlier_ + in_batch_ - runs_before_);
    share_ = from_ + std::max(stage_.progress - from_, 0.0) * (1 - std::exp(-2 * runs / stage_.usual_runs));
    observer_.progress({stage_.what, earlier_ + in_batch_, 0, harness::wall_clock() - began_, step.most, share_});
  }

 private:
  TuneObserver& observer_;
  Time began_;
  SizingStage stage_ = kSearchStage;
  double from_ = 0;
  double share_ = 0;
  uint64_t earlier_ = 0;  // runs of finished batches
  uint64_t in_batch_ = 0;
  uint64_t runs_before_ = 0;
};

Sizing sizing_heading(const TunePlan& plan, const TuneOptions& options) {
  Sizing sizing;
  sizing.scenario = plan.base.name;
  sizing.path = plan.base.path;
  sizing.seed = options.seed;
  sizing.settings = options.settings;
  sizing.failure_model = failure_words(plan.base);
  sizing.pause_model = pause_words(plan.base.failures.pauses);
  sizing.rate = input_rate(plan.base);
  sizing.recovery_metric = "recovery_time.p90";
  for (const Limit& limit : plan.limits) {
    sizing.limits.push_back(limit.text());
    const bool on_recovery = limit.smaller().metric() && limit.smaller().text().starts_with("recovery_time.");
    if (!on_recovery || sizing.recovery_limit) continue;
    sizing.recovery_metric = limit.smaller().text();
    sizing.recovery_limit = limit.larger().constant();
  }
  return sizing;
}

class Sizer {
 public:
  Sizer(const TunePlan& plan, const TuneOptions& options, TuneObserver& observer)
      : plan_(plan),
        space_(space_around(plan.base, options.copies)),
        progress_(observer),
        budget_(options, progress_),
        evaluator_(plan, options, budget_),
        judge_(plan, options, budget_),
        search_(space_, [this](const ClusterSetup& setup) { return judge(setup); }),
        sizing_(sizing_heading(plan, options)) {}

  Sizing run() && {
    // The answer begins with the current setup, however soon the budget ends.
    enter(kSearchStage);
    evaluator_.measure(evaluator_.sample_for({}), kShownFailures);
    const SetupSample* chosen = search_and_confirm();
    const std::vector<SetupSample*> shown = measure_shown();
    if (chosen == nullptr) chosen = closest_of(shown);
    for (const SetupSample* sample : shown) {
      sizing_.setups.push_back(describe_setup(*sample, plan_.limits, sizing_.recovery_metric));
      sizing_.setups.back().current = sample == &evaluator_.sample_for({});
      if (sample == chosen) (meets(*sample) ? sizing_.recommended : sizing_.closest) = sizing_.setups.size() - 1;
    }
    if (sizing_.recommended) explain_recommendation(plan_, *chosen, sizing_);
    if (sizing_.closest) explain_shortfall(plan_, *chosen, sizing_);
    if (chosen == nullptr) sizing_.words.emplace_back("No setup was measured.");
    if (sizing_.recommended) check_standard(*chosen);
    if (chosen != nullptr && (sizing_.recommended || sizing_.search_complete)) measure_headroom(*chosen);
    if (chosen != nullptr)
      for (const std::vector<std::string>& commands : {chosen->failure_commands(), chosen->fault_free_commands()})
        if (!commands.empty()) sizing_.commands.push_back(commands.front());
    write_answer(plan_, shown, sizing_);
    add_notes();
    return std::move(sizing_);
  }

 private:
  void enter(const SizingStage& stage) {
    if (!budget_.interrupted()) progress_.enter(stage);
    evaluator_.allow(stage.budget);
  }
  SetupSample& sample_of(const ClusterSetup& setup) {
    return evaluator_.sample_for(settings_for(plan_, space_, setup));
  }
  /// By its figures, whatever became of a confirmation.
  bool meets(const SetupSample& sample) const {
    const SetupScore score = sample.score(plan_.limits);
    return score.tier <= SetupScore::kMissed && score.excess < 0 && !sample.failures.empty();
  }

  std::optional<SetupScore> judge(const ClusterSetup& setup) {
    SetupSample& sample = sample_of(setup);
    if (!sample.subject && setup.size.copies > 1 && copies_refused_.empty()) copies_refused_ = sample.trouble;
    return evaluator_.screen(sample) ? std::optional(sample.score(plan_.limits)) : std::nullopt;
  }

  /// The winner, which is confirmed unless the budget ended; null if there is none.
  const SetupSample* search_and_confirm() {
    while (true) {
      enter(kSearchStage);
      sizing_.search_complete = search_.run();
      if (!sizing_.search_complete && !search_.winner()) {
        // There is nothing yet to keep the rest of the budget for.
        evaluator_.allow(kLongSearchBudget);
        sizing_.search_complete = search_.run();
      }
      const std::optional<ClusterSetup> winner = search_.winner();
      if (!winner) return nullptr;
      SetupSample& sample = sample_of(*winner);
      enter(kConfirmStage);
      if (!evaluator_.confirm(sample) || sample.confirmation == SetupSample::Confirmation::kConfirmed) return &sample;
      search_.reject(*winner);
    }
  }

  /// The scenario as it is, and the best setup of each size, by ascending cost.
  std::vector<SetupSample*> measure_shown() {
    enter(kRunnersUpStage);
    std::vector<SetupSample*> all;
    for (const ClusterSetup& setup : search_.best_of_each_size()) all.push_back(&sample_of(setup));
    SetupSample* const current = &evaluator_.sample_for({});
    if (ranges::count(all, current) == 0) all.insert(all.begin(), current);
    std::vector<SetupSample*> shown;
    for (SetupSample* sample : all) {
      const bool same_size = sample->subject && setup_of(sample->scenario()).size == space_.current.size;
      evaluator_.measure(*sample, same_size ? kShownFailures : 1);
      if (sample->subject && !sample->fault_free.empty()) shown.push_back(sample);
    }
    ranges::stable_sort(shown, {}, [&](const SetupSample* one) { return space_.cost(setup_of(one->scenario()).size); });
    return shown;
  }

  /// The sum of the relative excesses over all limits; for a setup with an obstacle, its tier and score.
  SetupScore distance_of(const SetupSample& sample) const {
    if (!sample.obstacle().empty()) {
      const SetupScore score = sample.score(plan_.limits);
      return {std::max(score.tier, SetupScore::kMissedFaultFree), score.excess};
    }
    SetupScore sum{meets(sample) ? SetupScore::kMet : SetupScore::kMissed};
    const Values values = sample.values();
    for (const Limit& limit : plan_.limits)
      if (std::isfinite(limit.margin(values))) sum.excess += limit.excess(values);
    if (sample.failures.empty()) sum.tier = SetupScore::kMissedFaultFree;
    return sum;
  }

  /// Of setups that are about equally close, one of the current size, or else the cheapest. It gets more runs, because
  /// its shortfall is reported.
  const SetupSample* closest_of(const std::vector<SetupSample*>& shown) {
    SetupSample* best = nullptr;
    for (SetupSample* sample : shown)
      if (setup_of(sample->scenario()).size == space_.current.size &&
          (best == nullptr || notably_better(distance_of(*sample), distance_of(*best))))
        best = sample;
    for (SetupSample* sample : shown)
      if (best == nullptr || notably_better(distance_of(*sample), distance_of(*best))) best = sample;
    if (best == nullptr) return best;
    evaluator_.measure(*best, kShownFailures);
    // Only the whole job can show that no setup meets the limits.
    sizing_.search_complete &= evaluator_.take_whole_job(*best);
    return best;
  }

  /// The search injected only the failure model.
  void check_standard(const SetupSample& chosen) {
    const StandardOutcome* const verdict = judge_.judge(chosen.settings, true);
    std::vector<std::string> doubts{"The usual failures were not simulated."};
    if (verdict != nullptr) doubts = open_failure_sentences(*verdict);
    if (verdict != nullptr && !verdict->missed().empty()) doubts = {fmt::format("But {}.", verdict->trouble())};
    SizedSetup::Verdict& sized = sizing_.setups[*sizing_.recommended].verdict;
    if (!doubts.empty() && sized == SizedSetup::Verdict::kConfirmed) sized = SizedSetup::Verdict::kUnconfirmed;
    if (doubts.empty() && !verdict->failures.empty()) doubts = {"It also passes each failure of the recovery report."};
    sizing_.words.append_range(doubts);
  }

  void measure_headroom(const SetupSample& chosen) {
    // Runs that fail have no figures to compare.
    if (!chosen.obstacle().empty() && chosen.score(plan_.limits).tier != SetupScore::kOverloaded) return;
    enter(kLoadStage);
    sizing_.load = find_load_limit(evaluator_, chosen, plan_.limits, sizing_.recommended.has_value());
    enter(kBottleneckStage);
    sizing_.bottleneck = find_bottleneck(evaluator_, chosen, sizing_.load,
                                         chosen.score(plan_.limits).tier == SetupScore::kMissedFaultFree);
  }

  void add_notes() {
    std::vector<std::string>& notes = sizing_.notes;
    sizing_.interrupted = budget_.interrupted();
    if (sizing_.interrupted) notes.emplace_back("Interrupted: these are the results so far.");
    if (!sizing_.interrupted && budget_.spent())
      notes.push_back(fmt::format("The budget ran out{}. Raise --budget or --runs.",
                                  sizing_.search_complete ? " after the search, so some figures are missing or rough"
                                                          : " during the search, so a better setup may exist"));
    const bool cut_short = sizing_.interrupted || budget_.spent();
    if (cut_short && sizing_.load.sentence.empty()) notes.emplace_back("The highest load was not measured.");
    if (cut_short && sizing_.bottleneck.sentence.empty()) notes.emplace_back("The bottleneck was not measured.");
    const bool has_headroom = !sizing_.load.sentence.empty() || !sizing_.bottleneck.sentence.empty();
    if (has_headroom && ranges::any_of(sizing_.setups, [](const SizedSetup& one) { return one.folded_runs > 0; }))
      notes.emplace_back(
          "The highest load and the bottleneck are estimates from the folded job, whose brokers have less to do.");
    if (!sizing_.recommended && !space_.any_copies)
      notes.emplace_back(
          "To also try several independent clusters, each with its own brokers and store, add --copies.");
    if (!copies_refused_.empty()) notes.push_back(fmt::format("Copies were not considered: {}.", copies_refused_));
    if (!adapter::pipeline_of(plan_.base).rescale.empty())
      notes.emplace_back("The scenario's `rescale` steps were ignored.");
    sizing_.setups_tried = search_.tried();
    sizing_.runs = budget_.runs();
    sizing_.wall_time = budget_.elapsed();
  }

  const TunePlan& plan_;
  SetupSpace space_;
  SizingProgress progress_;
  RunBudget budget_;
  SetupEvaluator evaluator_;
  StandardJudge judge_;
  SetupSearch search_;
  Sizing sizing_;
  std::string copies_refused_;
};

}  // namespace

PlannedTune plan_sizing(const std::string& path, TuneOptions options) {
  const bool has_option = !options.limits.empty();
  const auto on_pauses = [](const std::string& text) {
    return text.find("pause_failovers_per_year") != std::string::npos;
  };
  if (ranges::none_of(options.limits, on_pauses)) options.limits.emplace_back(kPauseLimit);
  options.parameters.clear();
  options.objective = "recovery_time.mean";
  PlannedTune planned = plan_tune(path, options);
  if (!has_option && planned.plan && !planned.plan->has_own_limits())
    planned.complaints.emplace_back(
        "--size needs a limit, such as --subject-to \"latency.p99 < 5s\" --subject-to \"recovery_time.p90 < 90s\", "
        "or one in the scenario's `expect`");
  if (!planned.plan) return planned;
  if (const engine::SchedulerConfig& scheduler = adapter::engine_of(planned.plan->base).scheduler; scheduler.adapts())
    planned.complaints.push_back(fmt::format(
        "--size chooses a fixed parallelism and spare workers, but with engine.scheduler.mode: {} the parallelism "
        "follows the workers; add --set engine.scheduler.mode=default to size the job at a fixed parallelism",
        scheduler.mode));
  if (!planned.complaints.empty()) planned.plan.reset();
  return planned;
}

Sizing find_size(const TunePlan& plan, const TuneOptions& options, TuneObserver& observer) {
  return Sizer(plan, options, observer).run();
}

}  // namespace wavetank::tuning
