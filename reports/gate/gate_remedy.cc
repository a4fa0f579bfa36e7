// The trials show which settings caused a regression, and the changed keys which edits moved those settings.
#include "reports/gate/gate_remedy.h"

#include "base/check.h"
#include "base/ranges.h"
#include "reports/gate/changed_keys.h"
#include "reports/gate/gate_standard.h"

namespace wavetank::reports {
namespace {

constexpr std::string_view kHiddenValue = "******";

/// The settings that weaken a guarantee, or whose trial regressed.
std::vector<const ChangedSetting*> proven_causes(const ScenarioComparison& compared) {
  std::vector<const ChangedSetting*> causes;
  for (const ChangedSetting& setting : compared.changed_settings)
    if (setting.weaker || ranges::any_of(compared.trials, [&](const FailureTrial& trial) {
          return !trial.regression.empty() && ranges::count(setting.failures, trial.id) != 0;
        }))
      causes.push_back(&setting);
  return causes;
}

/// The proven causes come first.
std::vector<const ChangedKey*> undone_keys(const ScenarioComparison& compared) {
  if (compared.regressions.empty()) return {};
  const std::vector<const ChangedSetting*> causes = proven_causes(compared);
  // A regression in the scenario's own runs can be due to any simulated setting.
  const bool all_proven = std::ssize(compared.regressions) ==
                          ranges::count(compared.regressions, ComparisonFact::Kind::kHazard, &ComparisonFact::kind) +
                              ranges::count_if(compared.changed_settings, &ChangedSetting::weaker) +
                              ranges::count_if(compared.trials, [](const FailureTrial& trial) {
                                return !trial.regression.empty() && !trial.of_standard;
                              });
  std::vector<const ChangedKey*> keys;
  std::vector<const ChangedKey*> possible;
  for (const ChangedKey& key : compared.changed_keys) {
    const auto moves = [&](const ChangedSetting& setting) {
      return depends_on_setting(key, setting) && (setting.weaker || !setting.failures.empty());
    };
    if (key.kind == ChangedKey::Kind::kHarmful ||
        ranges::any_of(causes, [&](const ChangedSetting* cause) { return moves(*cause); }))
      keys.push_back(&key);
    else if (!all_proven && !key.settings.empty() &&
             (key.kind == ChangedKey::Kind::kSimulated || ranges::any_of(compared.changed_settings, moves)))
      possible.push_back(&key);
  }
  keys.insert(keys.end(), possible.begin(), possible.end());
  if (keys.empty()) return keys;
  // A key that moved no setting can still select the defaults of the undone ones, as the type of a restart strategy
  // does.
  for (const ChangedKey& key : compared.changed_keys)
    if (key.kind == ChangedKey::Kind::kSimulated && key.settings.empty()) keys.push_back(&key);
  return keys;
}

doc::Text undo_clause(const ChangedKey& key) {
  const std::string in_file = key.file.empty() ? "" : " in " + key.file;
  if (!key.before) return doc::text("remove {}{}", doc::code(key.key), key.file.empty() ? "" : " from " + key.file);
  if (*key.before == kHiddenValue) return doc::text("restore {}{}", doc::code(key.key), in_file);
  return doc::text("set {} back to {}{}", doc::code(key.key), doc::code(*key.before), in_file);
}

/// "a, b and c".
doc::Text joined_with_and(const std::vector<doc::Text>& parts) {
  CHECK(!parts.empty(), "a list in prose has at least one part");
  return doc::join({doc::join({parts.begin(), parts.end() - 1}), parts.back()}, " and ");
}

doc::Text undo_clauses(const std::vector<const ChangedKey*>& keys) {
  std::vector<doc::Text> clauses;
  clauses.reserve(keys.size());
  for (const ChangedKey* key : keys) clauses.push_back(undo_clause(*key));
  return joined_with_and(clauses);
}

bool is_only_slower(const ScenarioComparison& compared) {
  return ranges::all_of(compared.regressions, [&](const ComparisonFact& fact) {
    using Kind = ComparisonFact::Kind;
    if (fact.kind == Kind::kTrial)
      return only_times_regressed(*ranges::find(compared.trials, fact.subject, &FailureTrial::id));
    return fact.kind == Kind::kRecovery || (fact.kind == Kind::kFigure && fact.subject != "losses");
  });
}

bool hides_remedies_of(const ScenarioComparison& compared, const harness::RunResult& run) {
  return (!compared.regressions.empty() || !compared.untested.empty()) && run.scenario == compared.name &&
         run.path == compared.path && !run.remedies_tried && !run.remedies.empty();
}

}  // namespace

doc::Text undo_text(const ScenarioComparison& compared) {
  const std::vector<const ChangedKey*> keys = undone_keys(compared);
  if (keys.empty()) return {};
  std::vector<doc::Text> untested;
  for (const ChangedKey& key : compared.changed_keys)
    if (key.kind == ChangedKey::Kind::kUntested && ranges::count(keys, &key) == 0)
      untested.push_back(doc::code(key.key));
  return doc::text("Undo {}: {}.{}", keys.size() == 1 ? "the edit" : "these edits together", undo_clauses(keys),
                   untested.empty() ? doc::Text() : doc::text(" Also undo or accept {}.", joined_with_and(untested)));
}

std::optional<harness::Remedy> undo_remedy(const ScenarioComparison& compared) {
  const std::vector<const ChangedKey*> keys = undone_keys(compared);
  if (keys.empty()) return std::nullopt;
  return harness::Remedy{.purpose = "undo the regression", .change = doc::plain(undo_clauses(keys)), .id = "undo-edit"};
}

std::vector<const ChangedSetting*> undone_settings(const ScenarioComparison& compared) {
  const std::vector<const ChangedKey*> keys = undone_keys(compared);
  std::vector<const ChangedSetting*> settings;
  for (const ChangedSetting& setting : compared.changed_settings)
    if (ranges::any_of(keys, [&](const ChangedKey* key) { return depends_on_setting(*key, setting); }))
      settings.push_back(&setting);
  return settings;
}

void accept_slower_times(const std::vector<std::string>& accepted, ScenarioComparison& compared) {
  const std::vector<const ChangedKey*> undone = undone_keys(compared);
  if (compared.by_standard || compared.failing > 0 || undone.empty() || !is_only_slower(compared)) return;
  std::vector<ChangedKey*> causes;
  for (ChangedKey& key : compared.changed_keys)
    if (ranges::contains(undone, &key) && key.kind == ChangedKey::Kind::kSimulated) causes.push_back(&key);
  for (ChangedKey* const key : causes) key->accept = accept_item(*key);
  if (!ranges::all_of(undone, [&](const ChangedKey* key) { return ranges::contains(accepted, key->accept); })) return;
  for (ChangedKey* const key : causes) {
    key->kind = ChangedKey::Kind::kAccepted;
    key->ground = ChangedKey::Ground::kLongerTimes;
  }
  for (FailureTrial& trial : compared.trials) disregard_times(trial);
  compared.within_limits = true;
  compared.regressions.clear();
  compared.remedy.clear();
  std::erase_if(compared.untested,
                [](const ComparisonFact& fact) { return fact.kind == ComparisonFact::Kind::kTooFewSeeds; });
}

ShownContents::ShownContents(const Contents& whole) : whole_(whole) {
  if (whole.comparison == nullptr) return;
  for (const ScenarioComparison& compared : whole.comparison->scenarios)
    for (size_t i = 0; i < whole.suite.runs.size(); ++i) {
      if (!hides_remedies_of(compared, whole.suite.runs[i])) continue;
      if (!suite_) suite_ = whole.suite;
      suite_->runs[i].remedies.clear();
    }
}

Contents ShownContents::get() const {
  return {suite_ ? *suite_ : whole_.suite,
          whole_.comparison,
          whole_.trends,
          whole_.title,
          whole_.metrics_start,
          whole_.verification};
}

}  // namespace wavetank::reports
