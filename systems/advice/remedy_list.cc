// Estimating what a remedy saves, and choosing the remedies of a report.
#include "systems/advice/remedy_list.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace wavetank::systems {
namespace {

using scenarios::Remedy;

/// "set a to 1 and b to 2".
std::string change_of(const std::vector<std::string>& settings) {
  std::vector<std::string> parts;
  for (const std::string& setting : settings)
    parts.push_back(
        fmt::format("`{}` to {}", scenarios::key_of_setting(setting), setting.substr(setting.find('=') + 1)));
  return fmt::format("set {}", fmt::join(parts, " and "));
}

}  // namespace

RemedyList::RemedyList(const ScenarioSettings& settings, const scenarios::RunResult& run)
    : settings_(settings), run_(run) {
  if (!run.episodes.empty()) episode_ = std::ranges::max(run.episodes, {}, &faults::Episode::total);
  for (const faults::LedgerEntry& entry : run.ledger)
    if (std::ranges::count(episode_.faults, entry.id) != 0 && std::ranges::count(entry.roles, "worker") != 0)
      worker_loss_ = &entry;
  phases_ = phase_times(run, episode_);
}

bool RemedyList::hit(std::string_view role) const {
  return std::ranges::any_of(run_.ledger, [&](const faults::LedgerEntry& entry) {
    return std::ranges::count(episode_.faults, entry.id) != 0 && std::ranges::count(entry.roles, role) != 0;
  });
}

bool RemedyList::follows(const faults::Fault& fault) const {
  return std::ranges::any_of(episode_.faults,
                             [&](const std::string& id) { return id == fault.id || id.starts_with(fault.id + "#"); });
}

bool RemedyList::is_long(Phase phase) const {
  return phases_are_known() && episode_.total() >= scenarios::kNotableGain && length_of(phase) * 7 >= episode_.total();
}

void RemedyList::attribute(Phase phase, const std::string& cause) {
  std::string& causes = phases_[static_cast<size_t>(phase)].decided_by;
  causes += (causes.empty() ? "" : " and ") + cause;
}

void RemedyList::attribute_to_timer(Phase phase, std::string_view key, std::string price) {
  const auto time = settings_.get<Duration>(key);
  if (time == 0_s) return;
  attribute(phase, settings_.quoted(key));
  if (!is_long(phase) ||
      std::ranges::any_of(entries_, [&](const Entry& entry) { return scenarios::changes_key(entry.remedy, key); }))
    return;
  halve(add({}, {.purpose = "spend less time " + phases_[static_cast<size_t>(phase)].activity,
                 .change = fmt::format("lower `{}` to {}", key, format_option(time / 2)),
                 .id = fmt::format("halve-{}", key),
                 .price = std::move(price)}),
        key);
}

std::vector<scenarios::TimeSpent> RemedyList::time_spent() const {
  std::vector<scenarios::TimeSpent> longest;
  for (size_t phase = 0; phase < phases_.size(); ++phase)
    if (is_long(static_cast<Phase>(phase))) longest.push_back(phases_[phase]);
  std::ranges::stable_sort(longest, std::greater(), &scenarios::TimeSpent::length);
  return longest;
}

Saving RemedyList::resuming_earlier(Duration time) const {
  // Catching up takes a time proportional to the backlog, which grows through all earlier phases.
  const Duration behind = episode_.total() - (episode_.disturbance ? 0_s : episode_.phases.catch_up);
  if (time <= 0_s || behind <= 0_s) return {};
  const double share = std::min(static_cast<double>(time.ns) / static_cast<double>(behind.ns), 1.0);
  return {Duration{static_cast<int64_t>(share * static_cast<double>((episode_.total() - episode_.without_commit).ns))},
          std::min(time, scenarios::figure_of(run_, Remedy::Figure::kOutputGap))};
}

Remedy& RemedyList::add(Saving saving, Remedy remedy) {
  const bool small_for_recovery = scenarios::is_small_gain(saving.recovery, run_, Remedy::Figure::kRecoveryTime);
  const bool small_for_gap = scenarios::is_small_gain(saving.output_gap, run_, Remedy::Figure::kOutputGap);
  const bool for_gap = small_for_recovery == small_for_gap
                           ? scenarios::deciding_figure(run_) == Remedy::Figure::kOutputGap
                           : small_for_recovery;
  remedy.shortens = for_gap ? Remedy::Figure::kOutputGap : Remedy::Figure::kRecoveryTime;
  remedy.estimated_gain = std::max(for_gap ? saving.output_gap : saving.recovery, 0_s);
  entries_.push_back({.remedy = std::move(remedy)});
  return entries_.back().remedy;
}

Remedy& RemedyList::add_urgent(Remedy remedy, std::string_view diagnosed) {
  entries_.push_back({.remedy = std::move(remedy), .diagnosed = diagnosed});
  return entries_.back().remedy;
}

void RemedyList::set(Remedy& remedy, std::string_view key, const std::string& value) const {
  settings_.set(remedy, key, value);
}

void RemedyList::halve(Remedy& remedy, std::string_view key) const {
  set(remedy, key, format_option(settings_.get<Duration>(key) / 2));
}

void RemedyList::add_diagnosed(const Finding& violation, std::vector<Remedy>& remedies) const {
  if (violation.setting.empty() && violation.cure.empty()) return;
  const std::string key(violation.setting.empty() ? scenarios::key_of_setting(violation.cure[0]) : violation.setting);
  if (std::ranges::any_of(entries_, [&](const Entry& entry) { return entry.diagnosed == key; }) ||
      std::ranges::any_of(remedies, [&](const Remedy& remedy) { return scenarios::changes_key(remedy, key); }))
    return;
  Remedy remedy{
      .purpose = fmt::format("address the failed check `{}`", violation.invariant),
      .change = violation.cure.empty() ? fmt::format("follow its advice on `{}`", key) : change_of(violation.cure),
      .id = std::string(scenarios::kDiagnosedRemedy)};
  for (const std::string& setting : violation.cure)
    set(remedy, scenarios::key_of_setting(setting), setting.substr(setting.find('=') + 1));
  // Without settings, it only keeps an unrelated remedy out of the opening answer.
  const auto is_notable = [&](const Remedy& other) {
    return !scenarios::is_small_gain(other.estimated_gain, run_, other.shortens);
  };
  if (violation.cure.empty() && (std::ranges::none_of(remedies, is_notable) ||
                                 std::ranges::count(remedies, Remedy::Figure::kNone, &Remedy::shortens) != 0))
    return;
  const auto later = std::ranges::find_if(remedies, [&](const Remedy& other) { return other.id != remedy.id; });
  remedies.insert(later, std::move(remedy));
}

std::vector<Remedy> RemedyList::ranked() const {
  std::vector<Remedy> remedies;
  for (const Entry& entry : entries_) remedies.push_back(entry.remedy);
  for (const Finding& finding : run_.findings)
    if (finding.verdict == Verdict::kViolated) add_diagnosed(finding, remedies);
  scenarios::sort_remedies(run_, remedies);
  return remedies;
}

}  // namespace wavetank::systems
