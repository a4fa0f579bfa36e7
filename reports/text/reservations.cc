// A sentence counts the runs that it concerns, and names the first of them.
#include "reports/text/reservations.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/counted.h"
#include "base/ranges.h"

namespace wavetank::reports {
namespace {

using FaultOfRun = const faults::LedgerEntry* (*)(const harness::RunResult&);

/// The first fault of a run whose faults all came when the input had long been read; null for every other run.
const faults::LedgerEntry* fault_after_input(const harness::RunResult& run) {
  // Two checkpoints of most jobs. An earlier fault can still roll the last records back.
  constexpr Duration kLongAfter = 10_s;
  if (run.progress.empty()) return nullptr;
  const harness::ProgressSample& last = run.progress.back();
  if (last.offered == 0 || last.read < last.offered) return nullptr;
  const auto done = ranges::find_if(run.progress, [&](const harness::ProgressSample& sample) {
    return sample.offered == last.offered && sample.read >= sample.offered;
  });
  const auto is_earlier = [&](const faults::LedgerEntry& entry) {
    return entry.started && entry.start <= done->at + kLongAfter;
  };
  const auto first = ranges::find(run.ledger, true, &faults::LedgerEntry::started);
  return first == run.ledger.end() || ranges::any_of(run.ledger, is_earlier) ? nullptr : &*first;
}

/// "" if `fault_of` finds no fault in any run.
std::string weak_fault_sentence(const harness::SuiteResult& suite, FaultOfRun fault_of, std::string_view weakness) {
  const auto first = ranges::find_if(suite.runs, fault_of);
  if (first == suite.runs.end()) return {};
  return fmt::format("In {} of {}, the faults {} (for example fault `{}` in `{}`, seed {}).",
                     grouped(static_cast<uint64_t>(ranges::count_if(suite.runs, fault_of))),
                     counted(suite.runs.size(), "run"), weakness, fault_of(*first)->id, first->scenario, first->seed);
}

}  // namespace

std::vector<std::string> ignored_sentences(const harness::SuiteResult& suite) {
  std::set<std::string_view> seen;
  std::vector<std::string> sentences;
  for (const harness::ScenarioResult& scenario : suite.scenarios)
    for (const harness::WithoutEffect& ignored : scenario.without_effect) {
      const std::string& text = ignored.text;
      if (!seen.insert(text).second) continue;
      const auto having = ranges::count_if(suite.scenarios, [&](const harness::ScenarioResult& other) {
        return ranges::contains(other.without_effect, text, &harness::WithoutEffect::text);
      });
      const std::string others = having > 1 ? fmt::format(" and {} more", having - 1) : "";
      sentences.push_back(having == std::ssize(suite.scenarios)
                              ? "Ignored: " + text
                              : fmt::format("Ignored in `{}`{}: {}", scenario.name, others, text));
    }
  return sentences;
}

std::vector<std::string> weak_fault_sentences(const harness::SuiteResult& suite) {
  std::vector<std::string> sentences{
      weak_fault_sentence(suite, struck_in_vain, "hit only workers without a task"),
      weak_fault_sentence(suite, fault_after_input, "came after all input had been read")};
  std::erase(sentences, "");
  return sentences;
}

std::vector<std::string> reservations_of(const harness::SuiteResult& suite) {
  std::vector<std::string> sentences = ignored_sentences(suite);
  for (std::string& sentence : weak_fault_sentences(suite)) sentences.push_back(std::move(sentence));
  return sentences;
}

const faults::LedgerEntry* struck_in_vain(const harness::RunResult& run) {
  const auto struck =
      ranges::find_if(run.ledger, [](const faults::LedgerEntry& entry) { return entry.idle && entry.touched > 0; });
  // A worker that has just handed its tasks over is idle because of an earlier fault.
  const bool hit_busy_node = std::ranges::any_of(run.ledger.begin(), struck, [](const faults::LedgerEntry& entry) {
    return entry.kind == "stop" && entry.touched > 0;
  });
  return run.episodes.empty() && struck != run.ledger.end() && !hit_busy_node ? &*struck : nullptr;
}

}  // namespace wavetank::reports
