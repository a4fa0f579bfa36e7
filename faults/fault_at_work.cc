// What a fault does goes through here, so that it can be undone.
#include "faults/fault_at_work.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/ranges.h"

namespace wavetank::faults {

void FaultAtWork::begin() {
  const FaultKind* kind = find_fault_kind(fault().kind);
  CHECK(kind != nullptr, "no fault kind `{}`", fault().kind);
  effect_ = kind->make();
  const auto applied = apply_settings(*kind->arguments, effect_->settings(), fault().arguments);
  CHECK(applied.has_value(), "fault {}: {}", fault().id, applied.error().message);
  effect_->start(*this);
  context_.ledger.harm(index_).standstill = effect_->standstill();
  context_.ledger.harm(index_).isolates = effect_->isolates();
  if (effect_->standstill() == Standstill::kWhileNodesAreAway && struck_idle_workers()) context_.ledger.idle(index_);
}

/// Whether all that was chosen are workers to which no task was deployed last. Before there are tasks all are alike.
bool FaultAtWork::struck_idle_workers() const {
  const Population& population = context_.population;
  if (chosen_.empty() || population.owners.empty()) return false;
  return ranges::all_of(chosen_, [&](NodeId node) {
    return population.roster.role_of(node).redundancy == Redundancy::kInterchangeable &&
           ranges::none_of(population.owners, [&](const auto& owner) { return owner.second == node; });
  });
}

std::vector<NodeId> FaultAtWork::targets() {
  if (here != kNoNode) context_.population.bound[std::string(kHere)] = {here};
  Random random = random_;
  std::vector<NodeId> nodes;
  for (const Setting& setting : fault().arguments) {
    if (setting.key != "nodes" && setting.key != "groups") continue;
    for (const std::string& text : setting.values) {
      if (text == "rest" || (setting.key == "groups" && !nodes.empty())) continue;
      for (const NodeId node : Selector::parse(text).value().resolve(context_.population, random))
        if (!ranges::contains(nodes, node)) nodes.push_back(node);
    }
  }
  std::ranges::sort(nodes);
  return nodes;
}

bool FaultAtWork::is_immediate() const {
  const std::string& kind = fault().kind;
  return kind == "kill" || kind == "power_off" || kind == "replace" || kind == "partition";
}

void FaultAtWork::undo() {
  effect_->end(*this);
  for (const auto& rule : message_rules_) context_.cluster.remove_rule(rule.get());
  if (context_.wire != nullptr) context_.wire->release(static_cast<Injection*>(this));
  for (const auto& rule : disk_rules_) context_.cluster.remove_rule(rule.get());
  while (!slow_.empty()) slow_cpu(slow_.back(), 100);
  while (!skewed_.empty()) skew_clock(skewed_.back(), Duration{});
  for (NodeId node : std::exchange(cut_off_, {})) context_.claims.connect(node, *this);
  while (!paused_.empty()) resume(paused_.back());
  while (!down_.empty()) release_down(down_.front());
}

std::vector<NodeId> FaultAtWork::choose(const Selector& selector) {
  if (here != kNoNode) context_.population.bound[std::string(kHere)] = {here};
  std::vector<NodeId> nodes = selector.resolve(context_.population, random_);
  chosen_.insert(chosen_.end(), nodes.begin(), nodes.end());
  std::sort(chosen_.begin(), chosen_.end());
  chosen_.erase(std::unique(chosen_.begin(), chosen_.end()), chosen_.end());
  context_.ledger.harm(index_).nodes = chosen_;
  std::string names;
  for (NodeId node : chosen_) names += (names.empty() ? "" : ", ") + context_.population.roster.nodes[node].name;
  describe(names.empty() ? "nobody" : names);
  for (NodeId node : nodes) context_.ledger.selected(index_, context_.population.roster.nodes[node].role);
  if (!fault().as.empty()) context_.population.bound[fault().as] = chosen_;
  return nodes;
}

void FaultAtWork::harmless(Duration after) {
  Time& over = context_.ledger.harm(index_).over;
  over = std::min(over, now() + after);
}

void FaultAtWork::only_delays(Duration most) {
  if (most <= context_.unnoticed) harmless(0_s);
}

void FaultAtWork::hit(const RuleAction& verdict) {
  using Action = RuleAction::Kind;
  touched(1);
  const bool lost = verdict.kind == Action::kDrop || verdict.kind == Action::kCorrupt;
  const bool late = verdict.kind == Action::kDelay && verdict.delay > context_.unnoticed;
  if (!lost && !late) return;
  Time& missed = context_.ledger.harm(index_).last_missed;
  missed = std::max(missed, now() + verdict.delay);
}

void FaultAtWork::take_down(NodeId node, bool power) {
  if (ranges::contains(down_, node)) return;
  down_.push_back(node);
  context_.claims.take_down(node, power, *this);
}

void FaultAtWork::release_down(NodeId node) {
  if (std::erase(down_, node) != 0) context_.claims.release_down(node, *this);
}

void FaultAtWork::pause(NodeId node) {
  if (ranges::contains(paused_, node)) return;
  paused_.push_back(node);
  context_.claims.pause(node, *this);
}

void FaultAtWork::resume(NodeId node) {
  if (std::erase(paused_, node) != 0) context_.claims.resume(node, *this);
}

void FaultAtWork::cuts_off(const std::vector<NodeId>& nodes) {
  for (NodeId node : nodes) {
    cut_off_.push_back(node);
    context_.claims.cut_off(node, *this);
  }
}

void FaultAtWork::slow_cpu(NodeId node, uint32_t percent) {
  std::erase(slow_, node);
  if (percent > 100) {
    slow_.push_back(node);
    touched(1);
  }
  context_.claims.slow_cpu(node, index_, percent);
}

void FaultAtWork::skew_clock(NodeId node, Duration offset) {
  const bool was_right = std::erase(skewed_, node) == 0;
  if (offset != Duration{}) {
    skewed_.push_back(node);
    if (was_right) touched(1);
  }
  context_.claims.skew_clock(node, index_, offset);
}

void FaultAtWork::install(std::unique_ptr<MessageRule> rule) {
  context_.cluster.add_rule(rule.get());
  message_rules_.push_back(std::move(rule));
}

void FaultAtWork::install(std::unique_ptr<DiskRule> rule) {
  context_.cluster.add_rule(rule.get());
  disk_rules_.push_back(std::move(rule));
}

}  // namespace wavetank::faults
