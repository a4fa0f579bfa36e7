// The groups are checked against the findings, so a result that the verdict has only counted is not overlooked.
#include "real/judge/causes.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "env/check.h"
#include "env/counted.h"
#include "real/cause/cause.h"
#include "real/cause/known_patterns.h"
#include "real/progress/log_errors.h"

namespace wavetank::real {
namespace {

class CauseGroups {
 public:
  /// A group keeps the story of its first result.
  void add(scenarios::FailureCause cause, std::string_view check, uint64_t results) {
    const auto [place, added] =
        places_.try_emplace({cause.pattern, cause.title, cause.node, cause.moment}, all_.size());
    if (added) all_.push_back(std::move(cause));
    scenarios::FailureCause& group = all_[place->second];
    group.results += results;
    if (std::ranges::count(group.checks, check) == 0) group.checks.emplace_back(check);
  }

  std::vector<scenarios::FailureCause> take() { return std::move(all_); }

 private:
  std::map<std::tuple<std::string, std::string, std::string, std::string>, size_t> places_;
  std::vector<scenarios::FailureCause> all_;
};

uint64_t undescribed_violations(const Finding& finding, const Damage& damage) {
  const uint64_t described = finding.invariant == scenarios::kReordering
                                 ? damage.reordered.size()
                                 : std::ranges::count(damage.results, finding.invariant, &DamagedResult::check);
  const uint64_t all = std::max<uint64_t>(finding.violations, 1);
  return all - std::min(all, described);
}

std::vector<scenarios::FailureCause> causes_of_damage(const FailureEvidence& evidence,
                                                      const scenarios::RunResult& run) {
  const std::vector<std::string> violated = scenarios::violated_by(run);
  const auto counts = [&](std::string_view check) {
    return std::ranges::count(violated, check) != 0 && std::ranges::count(evidence.checks, check) != 0;
  };
  CauseGroups groups;
  std::vector<DamagedResult> damaged = evidence.damage.results;
  std::erase_if(damaged, [&](const DamagedResult& each) { return !counts(each.check); });
  std::ranges::stable_sort(damaged, {}, [](const DamagedResult& each) {
    return std::pair(each.kind, each.inputs.empty() ? SIZE_MAX : each.inputs.front());
  });
  if (!damaged.empty()) {
    std::vector<scenarios::FailureCause> causes =
        evidence.experiment.explain_damage(evidence.calls, damaged, evidence.results);
    CHECK(causes.size() == damaged.size(), "each damaged result has one cause");
    for (size_t i = 0; i < causes.size(); ++i) groups.add(std::move(causes[i]), damaged[i].check, 1);
  }
  if (counts(scenarios::kReordering))
    for (scenarios::FailureCause& cause : explain_each(evidence.calls, evidence.damage.reordered, evidence.results))
      groups.add(std::move(cause), scenarios::kReordering, 1);
  for (const Finding& finding : run.findings) {
    const uint64_t left = counts(finding.invariant) ? undescribed_violations(finding, evidence.damage) : 0;
    if (left == 0) continue;
    const std::string text = fmt::format("The check {} has {} that cannot be traced to an input record.",
                                         finding.invariant, quantity(left, "violation"));
    groups.add(untraced_cause(evidence.calls, text), finding.invariant, left);
  }
  return groups.take();
}

/// When the faults began that led to a cause. A run of a search has many, one after another.
Time start_of_faults_behind(const scenarios::FailureCause& cause, const Record& record) {
  Time struck = cause.steps.empty() ? record.ending.ended : cause.steps.front().at;
  for (const scenarios::DiagramStep& step : cause.steps)
    if (step.decisive && step.at < record.ending.ended) struck = step.at;
  const faults::LedgerEntry* const latest = latest_fault(record, struck);
  if (latest == nullptr) return record.first_fault();
  Time start = latest->start;
  for (const faults::LedgerEntry& fault : record.faults.ledger)
    if (fault.started && fault.end >= latest->start) start = std::min(start, fault.start);
  return start;
}

}  // namespace

std::vector<scenarios::FailureCause> OutputJudge::explain_damage(const Calls& calls,
                                                                 const std::vector<DamagedResult>& damaged,
                                                                 const std::vector<TracedResult>& results) const {
  return explain_each(calls, damaged, results);
}

std::vector<scenarios::FailureCause> causes_of(const FailureEvidence& evidence, const scenarios::RunResult& run) {
  const Calls& calls = evidence.calls;
  std::vector<scenarios::FailureCause> causes = causes_of_damage(evidence, run);
  for (const Finding& finding : run.findings)
    if (finding.invariant == "convergence" && finding.verdict == Verdict::kViolated) {
      causes.push_back(explain_obstacle(calls, evidence.obstacle.value_or(Obstacle{finding.summary})));
      causes.back().checks = {finding.invariant};
    }
  for (scenarios::FailureCause& cause : causes) {
    if (run.real) name_library_settings(run.real->clients, cause);
    cause.first_error = first_error_since(calls.record(), start_of_faults_behind(cause, calls.record()), cause.node);
  }
  std::ranges::stable_sort(causes, std::greater(), [](const scenarios::FailureCause& each) {
    return std::pair(each.pattern != kUnknownCause.name, each.results);
  });
  return causes;
}

}  // namespace wavetank::real
