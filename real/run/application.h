// Application: follows the processes of a real run by their logs and their requests.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "faults/history.h"
#include "real/run/cluster.h"
#include "scenarios/scenario.h"

namespace wavetank::real {

/// All times are those of scenarios::wall_clock().
class Application final : public ProcessWatcher {
 public:
  struct Note {
    Time at;
    NodeId node = kNoNode;
    std::string text;
  };

  /// Both must outlive it.
  Application(const scenarios::Scenario& scenario, const Roster& roster);

  void started(NodeId node) override;
  void logged(NodeId node, const std::string& line) override;
  void exited(NodeId node, const std::string& how) override;
  void exchanged(NodeId client, const Frame& frame, std::string_view step) override;
  /// The broker that `leader-of` selects.
  void set_leader(NodeId broker);

  /// A node of `role` that has not printed its `ready` text, and why; nothing if there is none.
  std::optional<Note> unannounced(std::string_view role) const;
  /// Why the input cannot begin; nothing if it can.
  std::optional<Note> not_reading() const;
  /// Why a node that should work does not; "" if it does.
  std::string absence_of(NodeId node) const;
  /// The latest start, exit, first fetch or change of a group.
  Time last_change() const { return last_change_; }
  bool has_group() const { return has_group_; }
  /// That no fault asked for.
  uint32_t exit_count() const { return exit_count_; }
  /// From now on, steps are counted and events can trigger faults.
  void begin_input() { measuring_ = true; }
  /// Reports the events since the last call.
  void report_events(ProcessCluster& cluster);

  faults::History& history() { return history_; }
  /// Processes that have exited and were not started again, by node.
  const std::map<NodeId, Note>& exits() const { return exits_; }
  /// The node whose log most likely explains a stall.
  NodeId suspect() const { return suspect_; }
  const std::vector<Note>& notes() const { return notes_; }
  /// How often workers took each step since the input began; 0 for a step of the start alone.
  const std::map<std::string, uint32_t>& steps() const { return steps_; }
  /// Of a worker, until its `ready` text or else its first group request. The latest start counts, because the first
  /// ones compete for the cores.
  std::optional<Duration> startup() const { return startup_; }

 private:
  struct Member {
    Time started;
    bool announced = false;
    bool in_group = false;
    bool fetched = false;
  };

  void note(NodeId node, std::string text);
  void announce(NodeId node);
  std::string ready_text(NodeId node) const;

  const scenarios::Scenario& scenario_;
  const Roster& roster_;
  Vocabulary vocabulary_;
  faults::History history_;
  std::vector<Member> members_;  // by node
  std::vector<std::pair<NodeId, Event>> events_;
  std::map<NodeId, Note> exits_;
  std::vector<Note> notes_;
  std::map<std::string, uint32_t> steps_;
  std::optional<Duration> startup_;
  Time last_change_;
  NodeId leader_ = kNoNode;
  NodeId suspect_;
  uint32_t exit_count_ = 0;
  bool has_group_ = false;
  bool measuring_ = false;
};

}  // namespace wavetank::real
