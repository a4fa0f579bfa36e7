// An order of requests that only one trial has shown gives that trial a weight of 1, and one that n have shown 1/n.
#include "real/search/agenda.h"

#include <algorithm>

#include "scenarios/unconfirmed.h"

namespace wavetank::real {
namespace {

constexpr size_t kMostFaultsOfParent = 3;
constexpr Duration kLongestCombinedFault = 20_s;
constexpr uint64_t kWeightOfNewOrder = 1000;

}  // namespace

Agenda::Agenda(std::vector<Trial> standard, Profile profile, uint64_t seed)
    : profile_(std::move(profile)),
      trials_(std::move(standard)),
      outcomes_(trials_.size()),
      standard_(trials_.size()),
      random_(seed) {}

void Agenda::resume(const std::vector<scenarios::SearchedFault>& earlier) {
  for (const scenarios::SearchedFault& fault : earlier)
    if (fault.state == State::kFailed) failed_earlier_.push_back(fault.description);
  for (size_t i = 0; i < standard_; ++i)
    if (const auto known = std::ranges::find(earlier, trials_[i].description, &scenarios::SearchedFault::description);
        known != earlier.end() && std::ranges::count(failed_earlier_, known->description) == 0)
      outcomes_[i] = {
          .state = known->state, .reason = "in an earlier search", .length = planned_length(trials_[i], profile_)};
}

void Agenda::note(TrialOutcome outcome) {
  for (const uint64_t order : outcome.orders) ++orders_[order];
  outcomes_.at(outcome.trial) = std::move(outcome);
}

void Agenda::conclude(size_t index, State state, std::string reason, std::vector<scenarios::KnownFailure> known) {
  outcomes_[index].known = std::move(known);
  outcomes_[index].state = state;
  outcomes_[index].reason = std::move(reason);
}

bool Agenda::is_pointless(size_t index) const {
  size_t missed = 0;
  for (size_t i = 0; i < standard_ && !trials_[index].step.empty(); ++i) {
    if (trials_[i].step != trials_[index].step) continue;
    if (outcomes_[i].state == State::kPassed) return false;
    missed += outcomes_[i].state == State::kNoEffect ? 1 : 0;
  }
  return missed >= 2;
}

void Agenda::add_combinations(size_t count) {
  std::vector<size_t> parts;
  std::map<uint64_t, size_t> parents;  // by the sum of the weights up to each
  uint64_t sum = 0;
  for (size_t i = 0; i < trials_.size(); ++i) {
    // Two lost brokers would be an outage of Kafka, and a long fault would leave time for few others.
    const Trial& trial = trials_[i];
    if (outcomes_[i].state != State::kPassed || trial.fresh || trial.faults.size() > kMostFaultsOfParent ||
        trial.shape.brokers > trials_.front().shape.brokers || trial.faults.front().permanent ||
        trial.faults.front().kind == "rolling_deploy" ||
        outcomes_[i].length > profile_.absence() + kLongestCombinedFault)
      continue;
    if (trial.standard) parts.push_back(i);
    for (const uint64_t order : outcomes_[i].orders) sum += kWeightOfNewOrder / orders_.at(order);
    parents.emplace(++sum, i);
  }
  for (; count > 0 && !parts.empty(); --count) {
    const size_t first = parents.upper_bound(random_.below(sum))->second;
    const size_t second = parts[random_.below(parts.size())];
    trials_.push_back(combined(trials_[first], trials_[second], profile_, random_));
    outcomes_.emplace_back();
  }
}

size_t Agenda::standard_tried() const {
  return standard_ - std::ranges::count(std::span(outcomes_).first(standard_), State::kNotTried, &TrialOutcome::state);
}

size_t Agenda::combinations_tried() const {
  return outcomes_.size() - standard_tried() - std::ranges::count(outcomes_, State::kNotTried, &TrialOutcome::state);
}

scenarios::RealSearch Agenda::summary() const {
  scenarios::RealSearch search{.orders = orders_.size()};
  for (size_t i = 0; i < trials_.size(); ++i)
    if (const TrialOutcome& outcome = outcomes_[i]; i < standard_ || outcome.state != State::kNotTried)
      search.faults.push_back({trials_[i].group, trials_[i].description, outcome.state, i < standard_, outcome.reason,
                               outcome.exits, outcome.known});
  for (const std::string& description : failed_earlier_) {
    auto fault = std::ranges::find(search.faults, description, &scenarios::SearchedFault::description);
    if (fault == search.faults.end())
      fault = search.faults.insert(fault, {"combinations", description, State::kNotTried, false});
    if (fault->state == State::kFailed || fault->state == State::kKnown || scenarios::is_unconfirmed(*fault)) continue;
    fault->state = State::kDoubtful;
    fault->reason = std::string(scenarios::kFailedOnce) + " in an earlier search";
  }
  if (const std::string& group = profile_.unsupported_group; !group.empty())
    search.faults.push_back({group, "faults at the requests of a " + group, State::kNotTried, false,
                             "Wavetank cannot inject them, so the search cannot pass; it supports the group protocols "
                             "`classic` and `consumer`"});
  return search;
}

}  // namespace wavetank::real
