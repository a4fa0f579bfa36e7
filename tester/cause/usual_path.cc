// Medians and shares, so that a few inputs which a fault has delayed do not change the usual path.
#include "tester/cause/usual_path.h"

#include <algorithm>
#include <tuple>

namespace wavetank::tester {
namespace {

constexpr size_t kFewestBeforeFault = 5;
constexpr size_t kLargestSample = 500;
constexpr Duration kLatestConfirmation = 1_s;

/// If every input is damaged, as under a wrong aggregate of each key, those before the first fault still show the path.
std::vector<size_t> usual_inputs(const Record& record, const std::string& name, const std::vector<bool>& damaged) {
  std::vector<size_t> undamaged_early;
  std::vector<size_t> undamaged;
  std::vector<size_t> early;
  const Time first_fault = record.first_fault();
  for (size_t index = 0; index < record.input.size(); ++index) {
    const InputEntry& input = record.input[index];
    if (input.topic != name || input.acknowledged == Time::never()) continue;
    if (input.sent < first_fault) early.push_back(index);
    if (damaged[index]) continue;
    undamaged.push_back(index);
    if (input.sent < first_fault) undamaged_early.push_back(index);
  }
  std::vector<size_t> sample = undamaged_early.size() >= kFewestBeforeFault ? undamaged_early
                               : undamaged.empty()                          ? early
                                                                            : undamaged;
  sample.resize(std::min(sample.size(), kLargestSample));
  return sample;
}

/// `values` must not be empty.
template <class Value>
Value value_at_share(std::vector<Value> values, size_t percent) {
  ranges::stable_sort(values);
  return values[(values.size() - 1) * percent / 100];
}

struct StepTally {
  std::map<size_t, size_t> times;  // by input
  std::vector<Duration> after;
  size_t steps = 0;
  size_t answered = 0;
  size_t followed = 0;  // soon by any message of the server
  bool inferred = false;
};

}  // namespace

UsualPath::UsualPath(const Paths& paths, const std::string& name, const std::vector<bool>& damaged)
    : paths_(paths), sample_(usual_inputs(paths.record(), name, damaged)) {
  std::map<std::tuple<InputStep::Kind, std::string, std::string>, StepTally> tallies;
  for (const size_t input : sample_)
    for (const PathStep* step : paths.of(input)) {
      if (!step->may_have_effect()) continue;
      StepTally& tally = tallies[{step->kind, paths.around().role(step->node), step->place}];
      if (tally.times[input]++ == 0) tally.after.push_back(step->at - paths.record().input[input].sent);
      ++tally.steps;
      tally.answered += step->answered != Time::never() ? 1 : 0;
      tally.followed += step->reply != nullptr && step->reply->at <= step->at + kLatestConfirmation ? 1 : 0;
      tally.inferred = step->is_inferred();
    }
  for (const auto& [key, tally] : tallies) {
    if (tally.times.size() * 3 < sample_.size() * 2) continue;
    std::vector<size_t> times;
    for (const auto& [input, count] : tally.times) times.push_back(count);
    const auto& [kind, role, place] = key;
    steps_.push_back({kind, role, place, value_at_share(times, 50), value_at_share(tally.after, 50), tally.inferred,
                      tally.answered * 10 >= tally.steps * 8,
                      tally.inferred && tally.steps >= kFewestBeforeFault && tally.followed * 4 <= tally.steps});
  }
  ranges::stable_sort(steps_, {}, &UsualStep::after);
}

const UsualStep* UsualPath::step_like(const PathStep& step) const {
  const auto found =
      ranges::find_if(steps_, [&](const UsualStep& each) { return each.matches(step, paths_.around()); });
  return found == steps_.end() ? nullptr : &*found;
}

std::optional<Duration> UsualPath::time_to_result(const std::string& output) const {
  const auto [known, added] = times_to_result_.try_emplace(output);
  if (!added) return known->second;
  std::vector<Duration> durations;
  for (const size_t input : sample_) {
    const std::vector<Time> results = paths_.result_times(input, output);
    if (results.empty() || results.front() == Time::never()) continue;
    std::optional<Duration> since_delivery;
    for (const PathStep* step : paths_.of(input))
      if (step->kind == InputStep::Kind::kDeliver && step->may_have_effect() && step->at <= results.front())
        since_delivery = results.front() - step->at;
    if (since_delivery) durations.push_back(*since_delivery);
  }
  if (!durations.empty()) known->second = value_at_share(durations, 90);
  return known->second;
}

}  // namespace wavetank::tester
