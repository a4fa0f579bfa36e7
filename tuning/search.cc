// Rounds of failures, and who leads.
#include "tuning/search.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <memory>
#include <span>
#include <utility>

#include "systems/barrier/spec.h"
#include "systems/barrier/text/expense.h"
#include "tuning/probe.h"
#include "tuning/recommendation.h"
#include "tuning/safety.h"

namespace wavetank::tuning {
namespace {

constexpr size_t kFirstRound = 8;
/// Without failures, and with them: no candidate is judged by less.
constexpr uint64_t kWorldsOfOne = 2 * kSteadySeeds + kFirstRound;
/// A first impression may deceive: before so many failures nobody is dropped unless an interval twice as wide says so.
constexpr size_t kFewestCycles = 16;
/// Beyond this chance of a further failure during a recovery, cycles are simulated with all their failures.
constexpr double kMeeting = 0.1;
/// Of the budget; the rest is for measuring the winner again.
constexpr double kSearchShare = 0.8;
/// Positions further apart than this factor must be told apart.
constexpr double kApart = 3.9;

/// What is lost in capacity beyond this share, nobody notices; of any other objective, this share of itself.
constexpr double kCapacityOfNote = 0.003;
constexpr double kShareOfNote = 0.02;

/// Simulations that measuring a reference takes, at least.
constexpr uint64_t kWorldsOfReference = 2 + kSteadySeeds;
/// A restart strategy that is being tuned must keep the job alive for this many seconds.
constexpr double kRequiredLifetime = 365.25 * 86400;

/// Keys that leave the job's capacity without checkpoints as it is.
constexpr std::string_view kCapacityNeutral[] = {
    "engine.checkpoint.",  "engine.heartbeat.",   "engine.restart.",
    "engine.startup.",     "engine.slots.",       "engine.failover.",
    "engine.transaction_", "engine.weight.state", "engine.costs.per_snapshot_byte",
    "cluster.store_disk.", "failures.",           "workload.rate",
    "engine.protocol"};

/// A candidate's values, without those of the parameters whose keys begin with one of `prefixes`.
std::vector<std::string> values_except(const TunePlan& plan, size_t place, std::span<const std::string_view> prefixes) {
  std::vector<std::string> values;
  for (size_t i = 0; i < plan.parameters.size(); ++i) {
    const auto matches = [&](std::string_view prefix) { return plan.parameters[i].parameter.key.starts_with(prefix); };
    if (std::ranges::none_of(prefixes, matches)) values.push_back(plan.candidates[place].values[i]);
  }
  return values;
}

SampleSize common_size(const Contender& one, const Contender& other) {
  return {std::min(one.size().seeds, other.size().seeds), std::min(one.size().cycles, other.size().cycles)};
}

}  // namespace

double of_note(const TunePlan& plan, double objective) {
  const std::string& text = plan.objective->text();
  return text == "capacity_lost" || text == "overhead" ? kCapacityOfNote : kShareOfNote * std::abs(objective);
}

Search::Search(const TunePlan& plan, const TuneOptions& options, Laboratory& laboratory)
    : plan_(plan), laboratory_(laboratory), design_(options.seed), measurement_(design_, laboratory) {
  std::map<std::vector<std::string>, std::shared_ptr<Reference>> references;
  for (size_t i = 0; i < plan.scenarios.size(); ++i) {
    Contender& contender = contenders_.emplace_back(plan.scenarios[i], i);
    contender.backfill = plan.backfill;
    contender.fate = plan.candidates[i].fate;
    contender.trouble = plan.candidates[i].trouble;
    contender.transactions_bounded = plan.transactions_bounded;
    if (!contender.measured()) continue;
    // State beyond a worker's memory costs disk time for each record.
    const bool spills = pipeline::machines_of(plan.base).workers.memory.bytes != 0 && plan.tunes("engine.weight.state");
    const std::vector<std::string> values =
        spills ? plan.candidates[i].values : values_except(plan, i, kCapacityNeutral);
    std::shared_ptr<Reference>& reference = references[values];
    if (!reference) {
      reference = std::make_shared<Reference>();
      reference->scenario = values.empty() ? &plan.base : contender.scenario;
    }
    reference->ends = std::max(reference->ends, capacity_ends(*contender.scenario));
    contender.reference = reference;
  }
  references_ = references.size();
}

std::vector<Contender*> Search::still_measured() {
  std::vector<Contender*> all;
  for (Contender& contender : contenders_)
    if (contender.measured()) all.push_back(&contender);
  return all;
}

uint64_t Search::fewest_worlds() const {
  const auto valid =
      static_cast<uint64_t>(std::ranges::count(plan_.candidates, Candidate::Fate::kMeasured, &Candidate::fate));
  return std::max(first_worlds_, kWorldsOfReference) * references_ + (valid + 1) * kWorldsOfOne;
}

void Search::run() {
  if (!begun_ && !begin()) return;
  begun_ = true;
  while (advance()) {
  }
}

bool Search::find_overload() {
  // What is set of checkpoints changes nothing of what the job can do without them.
  const bool alike = std::all_of(plan_.parameters.begin(), plan_.parameters.end(), [](const ParameterRange& range) {
    return range.parameter.key.starts_with("engine.checkpoint.") || range.parameter.key == "engine.protocol";
  });
  overloaded_ = alike && std::ranges::all_of(still_measured(), &Contender::overloads);
  if (overloaded_)
    for (Contender* contender : still_measured()) contender->cannot_keep_up();
  return overloaded_;
}

bool Search::measure_references(bool only_first) {
  for (Contender* contender : still_measured()) {
    if (!contender->measured() || !contender->reference->capacity.empty()) continue;
    std::string trouble;
    if (measurement_.reference(*contender->reference, trouble)) {
      if (only_first) break;
      continue;
    }
    const bool spent = laboratory_.spent() || laboratory_.interrupted();
    for (Contender* other : still_measured())
      if (other->reference == contender->reference)
        spent ? other->leave_unmeasured("the job's capacity was measured") : other->give_up(trouble);
  }
  return !still_measured().empty();
}

bool Search::begin() {
  if (!measure_references(true) || find_overload()) return false;
  first_worlds_ = laboratory_.runs();
  // The first worlds get more input than those to come, and take up to twice as long.
  fit_into_budget(kWorldsOfOne + (capacities_differ() ? kWorldsOfReference : 0), 0.5);
  if (!measure_references(false)) return false;
  laboratory_.expect(laboratory_.runs() + (still_measured().size() + 1) * kWorldsOfOne);
  if (!measurement_.steady(still_measured())) {
    for (Contender* contender : still_measured()) contender->leave_unmeasured("its failures were simulated");
    return false;
  }
  const bool failing =
      std::any_of(contenders_.begin(), contenders_.end(), [](const Contender& c) { return !c.model.never(); });
  if (!failing || still_measured().empty()) return true;
  fit_into_budget(kFirstRound, 1);
  if (measurement_.cycles(still_measured(), kFirstRound, kSearchShare)) {
    draw_further_failures();
    measurement_.cycles(still_measured(), kFirstRound, kSearchShare);
  }
  measurement_.pauses(still_measured(), kSearchShare);
  return !still_measured().empty();
}

void Search::fit_into_budget(uint64_t each, double as_long) {
  constexpr size_t kFewest = 2;
  const std::vector<Contender*> all = still_measured();
  if (all.size() <= kFewest) return;
  const uint64_t room = laboratory_.room(1, as_long);
  const uint64_t for_all = std::min(room - std::min(room, kWorldsOfOne), laboratory_.room(kSearchShare, as_long));
  const size_t kept = std::max<size_t>(for_all / each, kFewest);
  if (kept >= all.size()) return;
  const std::string option = laboratory_.option_for(fewest_worlds());
  std::vector<std::string> names;
  size_t next = 0;
  for (size_t i = 0; i < all.size(); ++i) {
    if (i == (2 * next + 1) * all.size() / (2 * kept)) {
      names.push_back(label_of(plan_, plan_.candidates[all[i]->place]));
      ++next;
    } else {
      all[i]->fate = Candidate::Fate::kUnmeasured;
      all[i]->trouble = fmt::format("skipped to stay within the budget ({} covers all candidates)", option);
    }
  }
  const std::vector<std::string> cheaper = barrier::cheaper_ways(plan_.base);
  laboratory_.advise(fmt::format(
      "the budget is too small for {} candidates; comparing only {}. {} covers all of them{}{}", all.size(),
      fmt::join(names, ", "), option, cheaper.empty() ? "" : ". To simulate faster, use ", fmt::join(cheaper, "; ")));
}

/// Where a recovery leaves time for another failure, what was measured with single ones does not hold.
void Search::draw_further_failures() {
  for (Contender* contender : still_measured()) {
    const double recovery = contender->figures().values()[metric_place("recovery_time.mean")];
    const bool meet = contender->model.correlated() ||
                      (std::isfinite(recovery) && contender->model.further_within(recovery) > kMeeting);
    if (!meet) continue;
    contender->sample.several_failures = true;
    contender->sample.cycles.clear();
  }
}

bool Search::failures_meet() const {
  return std::any_of(contenders_.begin(), contenders_.end(),
                     [](const Contender& contender) { return contender.sample.several_failures; });
}

bool Search::far_apart(size_t a, size_t b) const {
  const Candidate& x = plan_.candidates[a];
  const Candidate& y = plan_.candidates[b];
  for (size_t i = 0; i < x.positions.size(); ++i) {
    if (!plan_.parameters[i].parameter.logarithmic) {
      if (x.positions[i] != y.positions[i]) return true;
      continue;
    }
    const double ratio = x.positions[i] / y.positions[i];
    if (std::max(ratio, 1 / ratio) >= kApart) return true;
  }
  return false;
}

const Assessment& Search::assessment(const Contender& contender, SampleSize size) const {
  const std::pair key{contender.place, size};
  if (const auto known = assessments_.find(key); known != assessments_.end()) return known->second;
  Contender smaller = contender;
  smaller.sample.capacity.resize(size.seeds);
  smaller.sample.cycles.resize(size.cycles);
  return assessments_.try_emplace(key, smaller, design_).first->second;
}

Estimate Search::difference(const Contender& one, const Contender& other, const Formula& formula, Chance chance) const {
  const SampleSize size = common_size(one, other);
  return assessment(one, size).difference(assessment(other, size), formula, chance);
}

Estimate Search::behind(const Contender& one, const Contender& other, Chance chance) const {
  return difference(
      one, other, [this](const Values& values) { return objective(values); }, chance);
}

Estimate Search::later(const Contender& one, const Contender& other) const {
  static const size_t place = metric_place("recovery_per_year");
  return difference(one, other, [](const Values& values) { return values[place]; });
}

double Search::of_note(const Contender& contender) const {
  return tuning::of_note(plan_, objective(assessment(contender).values()));
}

Doubt Search::doubt(const Contender& one, const Contender& other) const {
  const double allowed = later(one, other).low > 0 ? of_note(other) : 0;
  const auto more = [&](Chance chance) {
    Estimate estimate = behind(one, other, chance);
    for (double* part : {&estimate.value, &estimate.low, &estimate.high}) *part += allowed;
    return estimate;
  };
  return {more(Chance::kAll), more(Chance::kFailures)};
}

const Search::Rival* Search::preferred(const std::vector<Rival>& rivals, bool only_met) const {
  const Rival* least = nullptr;
  for (const Rival& rival : rivals)
    if ((rival.met || !only_met) && (least == nullptr || behind(*rival.contender, *least->contender).value < 0))
      least = &rival;
  const Rival* first = least;
  for (const Rival& rival : rivals)
    if ((rival.met || !only_met) && behind(*rival.contender, *least->contender).value <= of_note(*least->contender) &&
        later(*rival.contender, *first->contender).value < 0)
      first = &rival;
  return first;
}

std::vector<Search::Rival> Search::rivals() {
  std::vector<Rival> all;
  for (Contender& contender : contenders_) {
    // The comparison is repeated each round: the longer timeout may since have violated a limit.
    if (std::exchange(contender.pause_prone, false)) {
      contender.fate = Candidate::Fate::kMeasured;
      contender.trouble.clear();
    }
    if (!contender.measured() && contender.fate != Candidate::Fate::kDropped) continue;
    const bool attempts_tuned = plan_.tunes("engine.restart.attempts") || plan_.tunes("engine.restart.strategy");
    if (const auto life = time_until_attempts_run_out(contender); attempts_tuned && life && *life < kRequiredLifetime) {
      contender.give_up(
          fmt::format("the job fails permanently after about {}, because fixed-delay never resets its restart attempts",
                      in_words(Unit::kSeconds, *life)));
      continue;
    }
    const Assessment& known = assessment(contender);
    if (!std::isfinite(objective(known.values()))) {
      contender.give_up(fmt::format("{} could not be measured", plan_.objective->text()));
      continue;
    }
    const Standing now = standing(known, plan_.limits);
    if (now.broken)
      contender.fate = Candidate::Fate::kUnfit;
    else
      all.push_back({&contender, now.met, now.needed});
  }
  remove_pause_prone(all);
  return all;
}

void Search::remove_pause_prone(std::vector<Rival>& rivals) {
  static constexpr std::string_view kHeartbeat[] = {"engine.heartbeat."};
  for (const Rival& rival : rivals) {
    Contender& contender = *rival.contender;
    const auto is_better = [&](const Rival& other) {
      const Contender& longer = *other.contender;
      return pipeline::engine_of(*longer.scenario).heartbeat.timeout >
                 pipeline::engine_of(*contender.scenario).heartbeat.timeout &&
             values_except(plan_, longer.place, kHeartbeat) == values_except(plan_, contender.place, kHeartbeat) &&
             later(contender, longer).value > 0;
    };
    if (!contender.pauses_matter() || std::ranges::none_of(rivals, is_better)) continue;
    contender.pause_prone = true;
    contender.fate = Candidate::Fate::kUnfit;
    contender.trouble =
        "heartbeat timeout too short: failovers caused by GC pauses cost more recovery time than the faster detection "
        "saves";
  }
  std::erase_if(rivals, [](const Rival& rival) { return rival.contender->pause_prone; });
}

void Search::choose(const std::vector<Rival>& rivals, const Rival& leader) {
  const Rival* const safe = preferred(rivals, true);
  const Rival& best = safe != nullptr ? *safe : leader;
  best_ = best.contender->place;
  separated_ = best.contender == leader.contender;
  for (const Rival& rival : rivals) {
    Contender& contender = *rival.contender;
    contender.fate = Candidate::Fate::kMeasured;
    if (contender.place == *best_) continue;
    const Estimate more = doubt(contender, *best.contender).all;
    const bool worse = more.low > 0;
    const bool certain =
        contender.size().cycles >= kFewestCycles || contender.model.never() || 2 * more.low > more.value;
    if (worse && safe != nullptr && certain) contender.fate = Candidate::Fate::kDropped;
    if (worse) continue;
    const bool far = far_apart(contender.place, *best_);
    separated_ &= !far;
    if (far || later(contender, *best.contender).value < 0) open_.push_back(&contender);
  }
}

bool Search::advance() {
  best_.reset();
  open_.clear();
  separated_ = false;
  const std::vector<Rival> known = rivals();
  const Rival* const leader = preferred(known, false);
  if (leader == nullptr) return false;
  choose(known, *leader);
  if (leader->contender->model.never()) return false;
  const SampleSize next = next_size(leader->contender->size(), leader->needed);
  if (leader->met || next == leader->contender->size()) return measure_others();
  return measurement_.enlarge({leader->contender}, next, kSearchShare);
}

bool Search::measure_others() {
  // Near ones may be as good; only those that the best must be told apart from need more.
  Contender& best = contenders_[*best_];
  std::vector<Contender*> some{&best};
  SampleSize next;
  for (Contender* contender : open_) {
    const SampleSize have = common_size(*contender, best);
    const std::optional<SampleSize> wanted = enough(have, doubt(*contender, best));
    if (!wanted) continue;
    const SampleSize more = next_size(have, *wanted);
    next = {std::max(next.seeds, more.seeds), std::max(next.cycles, more.cycles)};
    some.push_back(contender);
  }
  // What checkpoints cost is soon simulated, and may spare further failures.
  const auto has_fewer = [&](const Contender* one) { return one->size().seeds < next.seeds; };
  if (std::ranges::any_of(some, has_fewer)) return measurement_.enlarge(some, {next.seeds, 0}, kSearchShare);
  size_t fewest = kFewestCycles;
  for (const Contender* contender : still_measured()) fewest = std::min(fewest, contender->size().cycles);
  if (fewest < kFewestCycles) return measurement_.enlarge(still_measured(), {0, 2 * fewest}, kSearchShare);
  return some.size() > 1 && measurement_.enlarge(some, next, kSearchShare);
}

std::optional<size_t> Search::nearest() const {
  std::optional<size_t> nearest;
  double least = 0;
  for (const Contender& contender : contenders_) {
    if (contender.fate == Candidate::Fate::kBroken || contender.sample.cycles.empty()) continue;
    const Values& values = assessment(contender).values();
    double excess = 0;
    for (const Limit& limit : plan_.limits) excess = std::max(excess, limit.excess(values));
    if (nearest && excess >= least) continue;
    nearest = contender.place;
    least = excess;
  }
  return nearest;
}

void Search::reject(size_t place, std::string reason) {
  contenders_[place].give_up(std::move(reason));
  run();
}

void Search::exclude(size_t place, std::vector<LimitCheck> limits) {
  contenders_[place].fate = Candidate::Fate::kUnfit;
  broken_again_[place] = std::move(limits);
  run();
}

std::vector<Candidate> Search::results() const {
  std::vector<Candidate> results = plan_.candidates;
  const Contender* least = best_ ? &contenders_[*best_] : nullptr;
  for (const Contender& contender : contenders_)
    if (least != nullptr && (contender.measured() || contender.fate == Candidate::Fate::kDropped) &&
        behind(contender, *least).value < 0)
      least = &contender;
  for (const Contender& contender : contenders_) {
    Candidate& candidate = results[contender.place];
    candidate.fate = contender.fate;
    candidate.trouble = contender.trouble;
    candidate.runs = contender.sample.runs;
    for (const CycleObservation& cycle : contender.sample.cycles) candidate.failures += cycle.failures;
    if (contender.stalled)
      std::ranges::transform(plan_.limits, std::back_inserter(candidate.limits), check_when_stalled);
    if (contender.fate == Candidate::Fate::kBroken || contender.sample.steady.empty()) continue;
    const Assessment& all = assessment(contender);
    candidate.metrics = all.metrics();
    candidate.objective = all.objective(*plan_.objective);
    const auto again = broken_again_.find(contender.place);
    if (again != broken_again_.end()) candidate.limits = again->second;
    if (again == broken_again_.end())
      for (const Limit& limit : plan_.limits) candidate.limits.push_back(all.check(limit));
    if (!best_) continue;
    if (contender.place == *best_) {
      candidate.behind = {};
      continue;
    }
    const Contender& best = contenders_[*best_];
    candidate.behind = behind(contender, best);
    const bool in_the_race = contender.measured() || contender.fate == Candidate::Fate::kDropped;
    const bool not_told_apart = candidate.behind.low <= 0 && candidate.behind.high >= 0;
    // As preferred() has it: what is near the least is as good, and not what is merely near the one that was chosen.
    const bool near = std::abs(candidate.behind.value) <= of_note(best) &&
                      objective(all.values()) <= objective(assessment(*least).values()) + of_note(*least);
    candidate.indistinguishable = in_the_race && (not_told_apart || near);
  }

  return results;
}

Contender Search::measure_again(size_t place, const Design& fresh, size_t cycles) {
  Contender again(plan_.scenarios[place], place);
  again.sample.several_failures = contenders_[place].sample.several_failures;
  again.sample.pauses = contenders_[place].sample.pauses;
  again.backfill = plan_.backfill;
  again.transactions_bounded = plan_.transactions_bounded;
  again.reference = std::make_shared<Reference>();
  again.reference->scenario = contenders_[place].reference->scenario;
  again.reference->overload = contenders_[place].reference->overload;
  again.reference->ends = capacity_ends(plan_.scenarios[place]);
  Measurement measurement(fresh, laboratory_);
  std::string trouble;
  if (!measurement.reference(*again.reference, trouble)) {
    again.fate = Candidate::Fate::kUnmeasured;
    again.trouble = std::move(trouble);
    return again;
  }
  measurement.steady({&again});
  if (!again.measured() || again.model.never()) return again;
  measurement.cycles({&again}, cycles, 1);
  while (again.measured()) {
    const Standing now = standing(Assessment(again, fresh), plan_.limits);
    const SampleSize next = next_size(again.size(), now.needed);
    if (now.broken || next == again.size() || !measurement.enlarge({&again}, next, 1)) break;
  }
  return again;
}

Contender Search::measure_beside(const Contender& again, const scenarios::Scenario& with, const Design& fresh,
                                 size_t cycles) {
  Contender beside(with, again.place);
  beside.sample = again.sample;
  beside.sample.cycles.clear();
  beside.sample.pauses.clear();
  beside.reference = again.reference;
  beside.transactions_bounded = again.transactions_bounded;
  beside.backfill = again.backfill;
  beside.saturated = again.saturated;
  Measurement measurement(fresh, laboratory_);
  if (measurement.cycles({&beside}, cycles, 1) && beside.measured()) measurement.pauses({&beside}, 1);
  return beside;
}

}  // namespace wavetank::tuning
