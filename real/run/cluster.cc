// Node faults are signals, link faults are routing rules, and message faults are the proxy's.
#include "real/run/cluster.h"

#include <algorithm>

#include "env/check.h"
#include "scenarios/suite/pool.h"

namespace wavetank::real {

ProcessCluster::ProcessCluster(const Sandbox& sandbox, Network& network, std::vector<ProtocolStep> steps,
                               ProcessWatcher& watcher)
    : sandbox_(sandbox),
      network_(network),
      steps_(std::move(steps)),
      watcher_(watcher),
      proxy_(
          network, [this](NodeId from, NodeId to, const Frame& frame) { return judge(from, to, frame); },
          [this](NodeId from, NodeId to) { return network_.is_cut(from, to) || state(from) == NodeState::kPaused; }),
      origin_(scenarios::wall_clock()) {}

void ProcessCluster::add_process(const NodePlace& node, Command command) {
  specs_.push_back({.name = node.name, .role = node.role, .index = node.index, .zone = node.zone});
  nodes_.push_back({NodeProcess(sandbox_, node.name, network_.namespace_of(node.id), std::move(command))});
}

Time ProcessCluster::now() const { return Time{} + (scenarios::wall_clock() - origin_); }

Time ProcessCluster::reset_clock() { return origin_ = scenarios::wall_clock(); }

void ProcessCluster::report(NodeId node, Event event) {
  event.at = now();
  event.node = node;
  for (Observer* observer : observers_) observer->observe(event);
}

void ProcessCluster::start(NodeId node) {
  Node& own = nodes_.at(node);
  if (own.state != NodeState::kDown || !own.process.exists()) return;
  own.state = NodeState::kUp;
  own.running = own.stopping = false;
  if (std::exchange(own.silent, false)) apply_limits();
  launch(node);
}

void ProcessCluster::launch(NodeId node) {
  Node& own = nodes_.at(node);
  if (own.state != NodeState::kUp || own.running || own.stopping) return;
  own.running = true;
  ++own.incarnation;
  own.process.start();
  if (specs_[node].role == "broker") proxy_.listen(node);
  watcher_.started(node);
}

void ProcessCluster::kill(NodeId node) {
  nodes_.at(node).process.signal(SIGKILL);
  nodes_[node].state = NodeState::kDown;
  proxy_.stop_listening(node);
}

void ProcessCluster::power_off(NodeId node) {
  nodes_.at(node).process.signal(SIGSTOP);  // cutting the links takes a few milliseconds
  nodes_[node].silent = true;
  apply_limits();
  kill(node);
}

void ProcessCluster::pause(NodeId node) {
  nodes_.at(node).process.signal(SIGSTOP);
  nodes_[node].state = NodeState::kPaused;
}

void ProcessCluster::resume(NodeId node) {
  nodes_.at(node).process.signal(SIGCONT);
  nodes_[node].state = NodeState::kUp;
}

void ProcessCluster::post(Address to, Message message) {
  CHECK(message.type == kTerminate, "a real process receives only the shutdown signal");
  nodes_.at(to.node).stopping = true;
  nodes_[to.node].process.signal(SIGTERM);
}

void ProcessCluster::add_rule(MessageRule* rule) {
  auto& added = dynamic_cast<faults::LinkRule&>(*rule);
  rules_.push_back(&added);
  if (!added.limit()) return;
  apply_limits();
  unused_limits_.push_back(&added);
  next_traffic_check_ = Time{};
}

void ProcessCluster::remove_rule(MessageRule* rule) {
  std::erase(rules_, rule);
  std::erase(unused_limits_, rule);
  apply_limits();
}

void ProcessCluster::apply_limits() {
  LinkLimits limits;
  for (NodeId from = 0; from < nodes_.size(); ++from)
    for (NodeId to = 0; to < nodes_.size(); ++to) {
      if (from == to) continue;
      if (nodes_[from].silent || nodes_[to].silent) limits[{from, to}] = {};
      for (const faults::LinkRule* rule : rules_) {
        const std::optional<faults::LinkLimit> limit = rule->limit();
        if (!limit || !rule->covers(from, to)) continue;
        faults::LinkLimit& tightest = limits.try_emplace({from, to}, *limit).first->second;
        if (limit->bits_per_second < tightest.bits_per_second) tightest = *limit;
      }
    }
  network_.limit(limits, "a network fault");
}

void ProcessCluster::look_for_traffic() {
  if (unused_limits_.empty() || now() < next_traffic_check_) return;
  std::erase_if(unused_limits_, [&](faults::LinkRule* rule) {
    for (NodeId from = 0; from < nodes_.size(); ++from)
      for (NodeId to = 0; to < nodes_.size(); ++to)
        if (from != to && rule->covers(from, to) && network_.is_connected(from, to)) {
          rule->note_traffic();
          return true;
        }
    return false;
  });
  next_traffic_check_ = now() + 250_ms;
}

RuleAction ProcessCluster::judge(NodeId from, NodeId to, const Frame& frame) {
  if (state(from) == NodeState::kDown || state(to) == NodeState::kDown) return {};  // it was sent before the crash
  const auto step = std::ranges::find(steps_, frame.api, &ProtocolStep::api);
  const std::string_view name = step == steps_.end() ? "" : frame.reply ? step->reply : step->request;
  watcher_.exchanged(frame.reply ? to : from, frame, name);
  if (name.empty()) return {};
  const MessageType type = message_type(name);
  for (Observer* observer : effect_observers_)
    observer->about_to({.at = now(), .node = from, .message = type, .receiver = to});
  if (state(from) == NodeState::kDown || state(to) == NodeState::kDown) return {RuleAction::Kind::kDrop, {}};
  RuleAction sum;
  for (faults::LinkRule* rule : rules_) {
    if (rule->limit() || !rule->covers(from, to)) continue;
    const Message message{type, {}, Bytes::copy_of(frame.bytes)};
    const RuleAction action = rule->judge({{from}, {to}, message, now()});
    if (action.kind == RuleAction::Kind::kDrop) return action;
    if (action.kind == RuleAction::Kind::kDelay) sum = {action.kind, sum.delay + action.delay};
  }
  return sum;
}

bool ProcessCluster::run_until(Time until) {
  proxy_.run_for(until - now());
  while (!calls_.empty() && calls_.begin()->first <= now()) {
    const auto [observer, token] = calls_.extract(calls_.begin()).mapped();
    observer->due(token);
  }
  look_for_traffic();
  for (NodeId node = 0; node < nodes_.size(); ++node) {
    Node& own = nodes_[node];
    if (!own.process.exists()) continue;
    const std::optional<std::string> ending = own.process.take_ending();
    if (ending) own.running = false;
    for (const std::string& line : own.process.read_log(scenarios::wall_clock())) watcher_.logged(node, line);
    if (ending && own.state != NodeState::kDown && !own.stopping) watcher_.exited(node, *ending);
  }
  return true;
}

}  // namespace wavetank::real
