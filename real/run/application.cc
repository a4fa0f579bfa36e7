// An application is ready when it fetches and its group has settled. What it prints only places faults, and never
// enters a verdict.
#include "real/run/application.h"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

#include "real/run/plan.h"
#include "scenarios/suite/pool.h"
#include "wavetank/system.h"

namespace wavetank::real {
namespace {

constexpr Duration kGroupSettles = 1_s;
constexpr size_t kMostNotes = 400;

const EventType kOwnsUnit{.name = "real.owns", .values = {"unit"}};
const EventType kLeadsInput{.name = "real.leads"};

Vocabulary real_vocabulary(const Vocabulary& simulated) {
  std::vector<EventType> events{kOwnsUnit, kLeadsInput};
  for (const EventType& type : simulated.events()) events.emplace_back(type).milestone.reset();
  return Vocabulary(std::move(events));
}

void translate_real_event(const Event& event, std::vector<Milestone>& out) {
  if (kOwnsUnit.matches(event)) out.push_back({Milestone::kAssigned, static_cast<uint32_t>(event.values[0])});
  if (kLeadsInput.matches(event)) out.push_back({.kind = Milestone::kLeads, .supporting = true});
}

}  // namespace

Application::Application(const scenarios::Scenario& scenario, const Roster& roster)
    : scenario_(scenario),
      roster_(roster),
      vocabulary_(real_vocabulary(scenario.system.kind().vocabulary)),
      history_(vocabulary_, translate_real_event),
      members_(roster.nodes.size()),
      suspect_(roster.nodes_of("worker").at(0)) {
  for (const char* role : {"controller", "coordinator"})
    if (const std::vector<NodeId> nodes = roster.nodes_of(role); nodes.size() == 1)
      events_.emplace_back(nodes.front(), kLeadsInput());
}

void Application::note(NodeId node, std::string text) {
  if (measuring_ && notes_.size() < kMostNotes) notes_.push_back({scenarios::wall_clock(), node, std::move(text)});
}

std::string Application::ready_text(NodeId node) const {
  const pipeline::RealProcessSpec* const process = process_of(scenario_, roster_.nodes[node].role);
  return process != nullptr ? process->ready : "";
}

void Application::started(NodeId node) {
  last_change_ = scenarios::wall_clock();
  members_[node] = {last_change_};
  if (measuring_ && exit_count_ == 0) suspect_ = node;
  exits_.erase(node);
  note(node, "started");
}

void Application::announce(NodeId node) {
  if (!std::exchange(members_[node].announced, true) && roster_.nodes[node].role == "worker")
    startup_ = scenarios::wall_clock() - members_[node].started;
}

void Application::logged(NodeId node, const std::string& line) {
  if (const std::string ready = ready_text(node); !ready.empty() && line.find(ready) != std::string::npos)
    announce(node);
  constexpr std::string_view kMarker = "WAVETANK ";
  const size_t marker = line.find(kMarker);
  if (marker == std::string::npos) return;
  std::string verb;
  std::string name;
  std::istringstream(line.substr(marker + kMarker.size())) >> verb >> name;
  for (size_t unit = 0; verb == "owns" && unit < roster_.tasks.size(); ++unit)
    if (std::ranges::count(roster_.tasks[unit], name) != 0) events_.emplace_back(node, kOwnsUnit(unit));
  if (const EventType* const type = vocabulary_.find_event(name); verb == "event" && type != nullptr && measuring_) {
    note(node, name);
    events_.emplace_back(node, (*type)());
  }
}

void Application::exited(NodeId node, const std::string& how) {
  last_change_ = scenarios::wall_clock();
  exits_[node] = {last_change_, node, how};
  ++exit_count_;
  suspect_ = node;
  note(node, how);
}

void Application::exchanged(NodeId client, const Frame& frame, std::string_view step) {
  if (!step.empty() && roster_.nodes[client].role == "worker") steps_[std::string(step)] += measuring_ ? 1 : 0;
  Member& member = members_[client];
  if (frame.api == Api::kFetch && !std::exchange(member.fetched, true)) {
    last_change_ = scenarios::wall_clock();
    note(client, "began to fetch");
  }
  if (frame.api != Api::kJoinGroup && frame.api != Api::kSyncGroup && frame.api != Api::kConsumerGroupHeartbeat) return;
  has_group_ = true;
  if (ready_text(client).empty()) announce(client);
  const bool in_group = frame.api != Api::kJoinGroup && (frame.reply || member.in_group);
  if (std::exchange(member.in_group, in_group) == in_group) return;
  last_change_ = scenarios::wall_clock();
  note(client, in_group ? "joined its group" : "began to rebalance");
}

void Application::set_leader(NodeId broker) {
  if (broker < roster_.nodes.size() && std::exchange(leader_, broker) != broker)
    events_.emplace_back(broker, kLeadsInput());
}

void Application::report_events(ProcessCluster& cluster) {
  for (const auto& [node, event] : std::exchange(events_, {})) cluster.report(node, event);
}

std::optional<Application::Note> Application::unannounced(std::string_view role) const {
  for (const NodeId node : roster_.nodes_of(role))
    if (const std::string ready = ready_text(node); !ready.empty() && !members_[node].announced)
      return Note{{}, node, fmt::format("{} has not printed '{}'", roster_.nodes[node].name, ready)};
  return std::nullopt;
}

std::string Application::absence_of(NodeId node) const {
  const NodePlace& place = roster_.nodes[node];
  if (exits_.contains(node)) return place.name + " " + exits_.at(node).text;
  if (place.role != "worker") return {};
  if (has_group_ && !members_[node].in_group) return place.name + " has not joined a consumer group";
  return ready_text(node).empty() || members_[node].announced ? "" : place.name + " has not printed its `ready` text";
}

std::optional<Application::Note> Application::not_reading() const {
  for (const NodeId node : roster_.nodes_of("worker"))
    if (std::string absence = absence_of(node); !absence.empty()) return Note{{}, node, std::move(absence)};
  if (std::ranges::none_of(members_, &Member::fetched))
    return Note{
        {},
        suspect_,
        "no process has read from Kafka; use the brokers in KAFKA_BOOTSTRAP_SERVERS, and the sources' names as topics"};
  if (scenarios::wall_clock() < last_change_ + kGroupSettles)
    return Note{{}, suspect_, "the consumer group keeps rebalancing"};
  return std::nullopt;
}

}  // namespace wavetank::real
