// A job is one start, in a process of its own. A job with one entry takes no snapshot, and so is a fresh run.
#include "tester/search/run_batch.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/ranges.h"
#include "harness/reader/reader.h"
#include "tester/judge/judge.h"
#include "tester/run/machines.h"
#include "tester/run/problems.h"
#include "tester/search/adapter.h"
#include "tester/spec/versions.h"

namespace wavetank::tester {
namespace {

/// The budget ends a job that takes too long.
constexpr Duration kLongestJob = 7 * 86'400_s;
/// A passing state, such as a vfork(), refuses one snapshot. A lasting one refuses each.
constexpr uint32_t kMostRefusals = 3;
/// A further start must save at least so many branches of waiting.
constexpr size_t kFewestEntriesOfPart = 4;

/// The same for two entries exactly if their runs are the same until a fault or its pace makes a difference.
std::string beginning_of(const BatchEntry& entry, const SearchSettings& settings) {
  harness::Scenario common = entry.scenario;
  common.name = "common";
  common.summary.clear();
  common.faults = {};
  harness::PaceSpec& pace = pace_of(common);
  pace = {.speed = pace.speed, .commit_period = pace.commit_period};
  const faults::FaultPlan& plan = entry.scenario.faults;
  std::string text = fmt::format("{} {} {} {} {}\n", entry.seed, has_deploy(plan), has_disk_faults(plan.faults),
                                 names_service_steps(plan) && !settings.options.relay_services,
                                 settings.experiment_of(entry.scenario)->setup().kafka.combined);
  for (const FaultAdapter* adapter : fault_adapters()) text += adapter->effect_on_start(entry.scenario);
  return text + harness::write_scenario(common);
}

}  // namespace

RunBatch::RunBatch(SearchContext& context, std::vector<BatchEntry> entries, bool sends_rest)
    : context_(context),
      options_(context.options),
      entries_(std::move(entries)),
      is_done_(entries_.size()),
      wanted_(entries_.size()),
      pool_({context.options.parallel_runs, kLongestJob}) {
  options_.sends_rest = sends_rest;
  plan_jobs();
}

/// A group that would keep one core busy for longer than the others take is cut into parts. Entries with the same first
/// fault stay together, because they may share it.
void RunBatch::plan_jobs() {
  std::map<std::string, std::vector<size_t>> groups;
  for (size_t entry = 0; entry < entries_.size(); ++entry)
    groups[beginning_of(entries_[entry], context_.settings)].push_back(entry);
  const size_t fair_share = entries_.size() / context_.options.parallel_runs + 1;
  const size_t most = std::clamp(fair_share, kFewestEntriesOfPart, BranchedRun::kMostScenarios);
  for (const auto& alike : groups) {
    const std::vector<size_t>& group = alike.second;
    const auto family_of = [&](size_t entry) {
      const std::vector<faults::Fault>& entry_faults = entries_[entry].scenario.faults.faults;
      return *ranges::find_if(group, [&](size_t other) {
        const std::vector<faults::Fault>& others = entries_[other].scenario.faults.faults;
        return other == entry || (!entry_faults.empty() && !others.empty() && entry_faults.front() == others.front());
      });
    };
    std::multimap<size_t, size_t> by_family;
    for (const size_t entry : group) by_family.emplace(family_of(entry), entry);
    std::vector<std::vector<size_t>> parts((group.size() + most - 1) / most);
    for (size_t place = 0; const auto& [family, entry] : by_family)
      parts[place++ * parts.size() / group.size()].push_back(entry);
    for (std::vector<size_t>& part : parts) ranges::stable_sort(waiting_.emplace_back(std::move(part)));
  }
}

void RunBatch::end_before(size_t entry) {
  wanted_ = std::min(wanted_, entry);
  for (const auto& [token, job] : jobs_)
    job.branches.end_before(static_cast<size_t>(std::ranges::lower_bound(job.entries, wanted_) - job.entries.begin()));
}

void RunBatch::fail_entry(size_t entry, RunError error, const Take& take) {
  if (error.code == ErrorCode::kInputOutput) error.hint = kNoVerdict;
  is_done_[entry] = true;
  take(entry, {set_up_failure(entries_[entry].scenario, entries_[entry].seed, error)});
}

void RunBatch::start_job(std::vector<size_t> entries, const Take& take) {
  std::erase_if(entries, [&](size_t entry) { return !is_open(entry); });
  if (entries.empty()) return;
  for (; context_.refusals >= kMostRefusals && entries.size() > 1; entries.pop_back())
    waiting_.push_front({entries.back()});
  Result<BranchedRun> branches = BranchedRun::create();
  if (!branches) {
    for (const size_t entry : entries) fail_entry(entry, branches.error(), take);
    return;
  }
  const uint64_t token = next_token_++;
  const Job& job = jobs_.emplace(token, Job{std::move(entries), std::move(*branches)}).first->second;
  harness::RealSearch& summary = context_.result.summary;
  ++summary.runs;
  summary.parallel_runs = std::max(summary.parallel_runs, static_cast<uint32_t>(jobs_.size()));
  pool_.start(token, [&] {
    std::vector<const harness::Scenario*> scenarios;
    for (const size_t entry : job.entries) scenarios.push_back(&entries_[entry].scenario);
    job.branches.run(*context_.settings.experiment_of(*scenarios.front()), scenarios,
                     entries_[job.entries.front()].seed, options_);
    return Bytes();
  });
}

void RunBatch::take_refusal(const Job& job, const BranchedRun::Ending& ending) {
  for (PlanGroup group : ending.refused) {
    for (size_t& each : group) each = job.entries[each];
    ranges::stable_sort(group);
    waiting_.push_front(std::move(group));
  }
  ++context_.refusals;
  if (std::exchange(context_.has_told_refusal, true)) return;
  const RunError& error = ending.record.error();
  context_.report_limit(
      {"no-branches",
       fmt::format("Some faults get fresh runs, which are slower, because the run cannot be branched: {}.",
                   error.breakdown.refusal.empty() ? error.message : error.breakdown.refusal)});
}

void RunBatch::take_endings(Job& job, const Take& take) {
  for (BranchedRun::Ending& ending : job.branches.take_endings()) {
    if (!ending.refused.empty()) take_refusal(job, ending);
    for (const PlanGroup& group : ending.refused)
      for (const size_t scenario : group) job.is_passed_on[scenario] = true;
    for (const size_t scenario : ending.scenarios) {
      const size_t index = job.entries[scenario];
      if (!is_open(index)) continue;
      if (!ending.record) {
        fail_entry(index, ending.record.error(), take);
        continue;
      }
      is_done_[index] = true;
      if (job.entries.size() > 1) context_.refusals = 0;
      ++context_.result.summary.timelines;
      RealOutcome outcome = judge_branch(*context_.settings.experiment_of(entries_[index].scenario), *ending.record);
      outcome.trace.count = ending.steps;
      take(index, std::move(outcome));
    }
  }
}

/// An entry without an ending could not be a branch, or its job has died.
void RunBatch::end_job(const harness::ChildEnding& ending, const Take& take) {
  take_endings(jobs_.at(ending.token), take);
  const Job job = std::move(jobs_.extract(ending.token).mapped());
  for (size_t scenario = job.entries.size(); scenario-- > 0;) {
    const size_t index = job.entries[scenario];
    if (!is_open(index) || job.is_passed_on[scenario]) continue;
    if (job.entries.size() > 1)
      waiting_.push_front({index});
    else
      fail_entry(index, {ErrorCode::kInputOutput, ending.answered ? "the run has left no record" : ending.trouble},
                 take);
  }
}

void RunBatch::run(const Take& take, const std::function<bool()>& goes_on) {
  const auto has_open = [&] {
    return std::find(is_done_.begin(), is_done_.begin() + static_cast<ptrdiff_t>(wanted_), false) - is_done_.begin() <
           static_cast<ptrdiff_t>(wanted_);
  };
  while (has_open() && !context_.is_interrupted() && goes_on()) {
    // A failure is confirmed only after all earlier entries, so those go first, also after a refusal.
    ranges::stable_sort(waiting_);
    while (!pool_.full() && !waiting_.empty()) {
      std::vector<size_t> next = std::move(waiting_.front());
      waiting_.pop_front();
      start_job(std::move(next), take);
    }
    const std::vector<harness::ChildEnding> endings = pool_.wait(100_ms);
    if (context_.is_interrupted()) break;  // which ends the runs too
    for (auto& [token, job] : jobs_) take_endings(job, take);
    for (const harness::ChildEnding& ending : endings) end_job(ending, take);
  }
  pool_.kill_all();
}

RealOutcome run_fresh(SearchContext& context, const BatchEntry& entry) {
  RealOutcome outcome;
  RunBatch(context, {entry})
      .run([&](size_t /*entry*/, RealOutcome run) { outcome = std::move(run); }, [] { return true; });
  return outcome;
}

}  // namespace wavetank::tester
