// Activity: what the application's processes are doing, as far as their requests show it. It does no I/O.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "real/progress/flink_progress.h"
#include "real/record/record.h"

namespace wavetank::real {

class Activity {
 public:
  struct Member {
    NodeId node = kNoNode;
    bool stable = false;  ///< the latest reply of its coordinator had no error
    int32_t epoch = -1;
    Time confirmed;  ///< by such a reply
    Time assigned;
    std::vector<PartitionEntry> assignment = {};
  };
  struct Group {
    std::map<std::string, Member> members;
    Time changed;  ///< a member joined or left
    Duration session_timeout = 45_s;
    std::vector<PartitionEntry> ever_assigned;
    bool ended_before_input = false;
  };
  struct Read {
    Time at;                ///< of the latest fetch
    Duration max_wait;      ///< that the fetch allows the broker
    int64_t position = -1;  ///< -1: unknown, as in a share group
    bool delivered = false;
    int64_t delivered_from = -1;
    uint32_t refetches = 0;  ///< consecutive replies that began with the same record
  };
  /// Of the current incarnation, unless a comment says otherwise.
  struct Process {
    bool running = false;
    bool ready = false;
    bool finished = false;
    bool has_called = false;  ///< it has sent a request to any server
    std::string exit;         ///< "": it has not exited by itself
    Time started;
    std::map<TopicPartition, Read> reads;
    std::set<std::string> groups;   ///< that it has named in any request
    std::set<std::string> joining;  ///< groups that it has asked to join and that have not admitted it yet
    bool rebalancing = false;
    std::string last_group;                    ///< of any incarnation; "": none has joined a group
    std::set<TopicPartition> last_partitions;  ///< likewise
    bool took_part = false;                    ///< when the input began
    uint32_t exits = 0;                        ///< by itself, since a fault last ended it
  };
  struct Note {
    Time at;
    NodeId node = kNoNode;
    std::string text;
  };

  explicit Activity(const RecordHeader& header);
  /// The activity at `until`, which by default is the end of `record`.
  static Activity replay(const Record& record, Time until = Time::never());

  /// In the order of time.
  void apply(const ProcessEvent& event);
  void apply(const Exchange& exchange);

  const std::vector<RecordedNode>& nodes() const { return nodes_; }
  const Process& process(NodeId node) const { return processes_.at(node); }
  const std::map<std::string, Group>& groups() const { return groups_; }
  /// The groups that a running process uses. One that has ended with its process is not among them.
  std::set<std::string> groups_in_use() const;
  /// The members that are in the group's latest epoch and were confirmed between `period.from` and `period.to`, which
  /// is now.
  std::vector<const Member*> live_members(const Group& group, TimeSpan period) const;
  std::set<TopicPartition> partitions_in(const std::vector<PartitionEntry>& entries) const;
  /// Null unless the node has fetched the partition within `period`, and recently.
  const Read* current_read(NodeId node, const TopicPartition& partition, TimeSpan period) const;
  /// Whether a worker is a live member of a group or, if it has never joined one, is ready or fetches.
  bool takes_part(NodeId node, TimeSpan period) const;

  /// The partitions that were being read when the input began.
  const std::set<TopicPartition>& read_at_start() const { return read_at_start_; }
  /// The latest start or exit of a process, change of a group, or first fetch of an input partition.
  Time last_change() const { return last_change_; }
  /// The usual time between two commits of the slowest committer; 0s if nothing was committed twice.
  Duration commit_interval() const;
  const std::set<TopicPartition>& written() const { return written_; }
  const std::set<std::string>& written_in_transactions() const { return transactional_; }
  const std::set<std::string>& written_before_input() const { return written_early_; }
  const std::set<std::string>& fetched_topics() const { return fetched_topics_; }
  /// Topics that the brokers have called unknown and that the application has not tried to create, and since when.
  const std::map<std::string, Time>& unknown_topics() const { return unknown_topics_; }
  /// Whether an input record was delivered to the application more than once.
  bool replayed() const { return replayed_; }
  /// It keeps its defaults unless Wavetank has started a Flink cluster.
  const FlinkProgress& flink() const { return flink_; }
  /// For the timeline, from the beginning of the input.
  const std::vector<Note>& notes() const { return notes_; }

 private:
  void begin_input(Time at);
  void end_process(NodeId node);
  std::set<TopicPartition>& fetch_session_of(const Exchange& exchange);
  void apply_fetch(const Exchange& exchange);
  void apply_fetched(const Exchange& exchange);
  void apply_group_request(const Exchange& exchange);
  void apply_group_reply(const Exchange& exchange);
  void apply_topics(const Exchange& exchange);
  void note(Time at, NodeId node, std::string text);
  void change(Time at) { last_change_ = std::max(last_change_, at); }

  std::vector<RecordedNode> nodes_;
  std::set<std::string> inputs_;
  std::vector<Process> processes_;
  std::map<std::string, Group> groups_;
  std::map<uint32_t, std::set<TopicPartition>> fetch_sessions_;             // by connection
  std::map<std::pair<NodeId, std::string>, uint32_t> session_connections_;  // by client and session id
  std::map<std::pair<uint32_t, std::string>, std::vector<Time>> commits_;   // by connection and API
  std::map<std::string, std::string> topic_names_;                          // by id
  std::map<std::pair<std::string, TopicPartition>, int64_t> delivered_;  // after the last record that a program has got
  std::map<std::string, Time> unknown_topics_;
  std::set<std::string> created_topics_;
  std::set<TopicPartition> read_at_start_;
  std::set<TopicPartition> written_;
  std::set<std::string> transactional_;
  std::set<std::string> written_early_;
  std::set<std::string> fetched_topics_;
  std::vector<Note> notes_;
  Time last_change_{INT64_MIN / 2};
  bool input_began_ = false;
  bool replayed_ = false;
  bool is_flink_ = false;
  FlinkProgress flink_;
};

/// The span that admits all evidence up to `now`, however old.
inline TimeSpan until(Time now) { return {Time{INT64_MIN / 2}, now}; }

}  // namespace wavetank::real
