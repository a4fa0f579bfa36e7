// Each trial is a plan that an ordinary scenario can hold, so that its reproducer needs nothing of the search.
#include "real/search/standard_set.h"

#include <fmt/format.h>

#include <algorithm>

#include "faults/kafka_errors.h"
#include "real/kafka/messages.h"

namespace wavetank::real {
namespace {

using faults::Fault;
using faults::Trigger;
using Step = Profile::Step;

constexpr Duration kRestart = 200_ms;
/// Docker's default; Kubernetes allows 30 s.
constexpr Duration kGrace = 10_s;
/// Input flows for this long before a trial's first fault, so that work is in progress.
constexpr Duration kLead = 500_ms;
/// The usual `auto.commit.interval.ms`. Such commits can hide among the application's own.
constexpr Duration kBackgroundCommits = 5_s;
constexpr Duration kLongestRestore = 25_s;
constexpr Duration kServiceOutage = 3_s;

/// Slow trials mostly wait. They precede those of a recovery, whose restarts keep the cores busy meanwhile.
enum Rank : int { kFirst, kLikely, kSteady, kSlow, kOfRecovery };

constexpr const char* kKills = "kills";
constexpr const char* kStops = "SIGTERM";
constexpr const char* kPauses = "pauses beyond the session";
constexpr const char* kMoves = "partitions that move, and second faults";
constexpr const char* kLost = "lost requests and replies, resets";
constexpr const char* kLate = "late requests and replies";
constexpr const char* kErrors = "Kafka's error codes";
constexpr const char* kBrokers = "broker failures";
constexpr const char* kServices = "services";

Trigger step_trigger(std::string message, std::string by, std::string to, uint32_t nth = 1) {
  return {.kind = Trigger::Kind::kEvent,
          .message = std::move(message),
          .by = std::move(by),
          .nth = nth,
          .to = std::move(to)};
}

Trigger after_start_of(std::string fault, Duration delay) {
  return {.kind = Trigger::Kind::kFaultStart, .at = delay, .fault = std::move(fault)};
}

Fault on_nodes(std::string id, Trigger trigger, std::string kind, std::string nodes, Duration lasting) {
  Fault fault{std::move(id), std::move(trigger), std::move(kind), {{"nodes", {std::move(nodes)}}}, lasting};
  if (fault.kind == "stop") fault.arguments.push_back({"grace", {format_option(kGrace)}});
  return fault;
}

Fault slow_acknowledgement(Trigger trigger) {
  Fault fault{"slow",
              std::move(trigger),
              "delay",
              {{"link", {"brokers -> here"}}, {"type", {"ProduceResponse"}}, {"first", {"1"}}, {"add", {"100ms"}}},
              500_ms};
  fault.must_touch = false;
  return fault;
}

Duration whole_seconds(Duration time) { return 1_s * ((time + 999_ms) / 1_s); }

std::string selector_of(const std::string& role) { return role == "worker" ? "workers" : role; }

/// A request of the workers, or the reply to it.
struct Moment {
  const Step& step;
  bool reply = false;
  uint32_t nth = 1;

  std::string name() const { return reply ? step.reply() : step.request(); }
  /// A step of the start is provoked in one worker. A service's steps are counted for one, to hit each in turn.
  std::string worker() const {
    return step.is_steady() && !step.is_service() ? selector_of(step.sender) : step.sender + "-1";
  }
  std::string target() const { return worker() == selector_of(step.sender) ? "here" : worker(); }
  std::string link(const std::string& own) const { return reply ? step.peer + " -> " + own : own + " -> " + step.peer; }

  Trigger trigger() const {
    const std::string service = step.is_service() ? step.peer : "";
    Trigger made = reply ? step_trigger(name(), service, worker(), nth) : step_trigger(name(), worker(), service, nth);
    made.since = step.is_steady() ? kLead : 10_ms;
    return made;
  }

  /// "an EndTxn", "the reply to request 2 to database".
  std::string text() const {
    const std::string request =
        step.is_service()
            ? fmt::format("request {} to {}", nth, step.peer)
            : fmt::format("{} {}",
                          std::string_view("AEIO").find(step.api.front()) != std::string_view::npos ? "an" : "a",
                          step.api);
    return reply ? "the reply to " + request : request;
  }

  /// A fault of messages that begins with this very one.
  Fault message_fault(const std::string& kind, Duration lasting, std::vector<Setting> more = {}) const {
    Fault fault{kind, trigger(), kind, {{"link", {link(target())}}, {"type", {name()}}}, lasting};
    fault.arguments.insert(fault.arguments.end(), more.begin(), more.end());
    return fault;
  }
};

class StandardSet {
 public:
  StandardSet(const Profile& profile, const SearchScope& scope)
      : profile_(profile),
        scope_(scope),
        pair_{std::max(scope.usual.workers,
                       profile.in_group && (profile.program.empty() || profile.workers < 2) ? 2U : 1U),
              scope.usual.brokers} {}

  std::vector<Trial> make() {
    add_start();
    add_lost_writes();
    add_moves();
    add_second_faults();
    for (const Step& step : profile_.steps) {
      if (step.api == "LeaveGroup") continue;
      add_signals(step);
      add_lost(step);
      add_late(step);
      step.is_service() ? add_stalls(step) : add_errors(step);
    }
    add_between_steps();
    for (size_t i = 0; i < trials_.size() && !profile_.program.empty(); ++i) {
      trials_[i].description.insert(0, fmt::format("in {}, ", role_));
      if (!trials_[i].step.empty()) trials_[i].step += " of " + role_;
    }
    for (const Step& step : profile_.steps)
      if (step.is_service()) add_service(step);
    if (profile_.brokers > 0) add_broker_failures();
    std::ranges::stable_sort(trials_, {}, &Trial::rank);
    return std::move(trials_);
  }

 private:
  bool has_replies(const Step& step) const { return step.example.field("Acks") != "0"; }
  bool commits(const Step& step) const { return &step == profile_.commit(); }
  bool writes(const Step& step) const { return step.api == "Produce" || step.is_service(); }
  Rank rank_of(const Step& step, bool likely) const {
    return !step.is_steady() ? kOfRecovery : likely ? kLikely : kSteady;
  }

  Trial& add(const char* group, std::string description, std::vector<Fault> faults, Rank rank) {
    return trials_.emplace_back(Trial{.group = group,
                                      .description = std::move(description),
                                      .faults = std::move(faults),
                                      .shape = scope_.usual,
                                      .patience = whole_seconds(profile_.commit_period() * 2 + profile_.startup + 3_s),
                                      .rank = rank});
  }

  /// A step that only a starting worker takes is provoked by a restart.
  Trial& add_at(const Moment& moment, const char* group, const std::string& description, Fault fault, Rank rank) {
    Trial& trial = add(group, description, {std::move(fault)}, rank);
    trial.patience = std::max(trial.patience, whole_seconds(moment.step.period * 2 + 2_s));
    if (moment.step.is_steady()) return trial;
    trial.faults.insert(trial.faults.begin(), on_nodes("restart", {}, "kill", victim_, kRestart));
    trial.description = "after a restart, " + description;
    trial.step = moment.step.api;
    return trial;
  }

  Fault signal(const std::string& kind, Trigger trigger, const std::string& nodes) const {
    return on_nodes(kind, std::move(trigger), kind, nodes,
                    kind == "pause"  ? profile_.absence()
                    : kind == "stop" ? kGrace + kRestart
                                     : kRestart);
  }

  static const char* group_of(std::string_view kind) {
    return kind == "kill" ? kKills : kind == "stop" ? kStops : kPauses;
  }
  static const char* verb_of(std::string_view kind) {
    return kind == "kill" ? "is killed" : kind == "stop" ? "gets SIGTERM" : "is paused";
  }

  Trial& add_signal(const std::string& kind, const Moment& moment, Rank rank) {
    Trial& trial = add_at(moment, moment.step.is_service() && kind == "kill" ? kServices : group_of(kind),
                          fmt::format("a worker {} at {}", verb_of(kind), moment.text()),
                          signal(kind, moment.trigger(), moment.target()), rank);
    if (kind == "pause") trial.shape = pair_;
    return trial;
  }

  void add_first(const std::string& kind, const Step* step, bool reply) {
    if (step == nullptr || (reply && !has_replies(*step))) return;
    Trial& trial = add_signal(kind, {*step, reply}, kind == "kill" && !reply ? kFirst : kSteady);
    trial.faults.back().trigger.since = 0_s;
    trial.description += ", the first of the run";
    trial.fresh = true;
  }

  void add_start() {
    add_first("kill", profile_.commit(), false);
    add(kKills, "a worker is killed as the input begins", {on_nodes("kill", {}, "kill", victim_, 1_s)}, kFirst).fresh =
        true;
    const auto write = std::ranges::find_if(profile_.steps, [&](const Step& step) { return writes(step); });
    add_first("kill", write != profile_.steps.end() ? &*write : nullptr, true);
    add_first("kill", profile_.commit(), true);
    for (const char* kind : {"stop", "pause"}) add_first(kind, profile_.commit(), false);
  }

  /// A kill at a write also stops the commit that would overtake it. Here that commit has time to pass.
  void add_lost_writes() {
    for (const Step& step : profile_.steps) {
      // A program that fetches nothing commits by a reply to its caller, or in a store.
      const bool only_produces = step.api == "Produce" && profile_.step("Fetch") == nullptr;
      if (!writes(step) || !step.is_steady() || (profile_.step("OffsetCommit") == nullptr && !only_produces)) continue;
      const Moment moment{step};
      const Duration wait = whole_seconds(std::clamp(profile_.commit_period(), kBackgroundCommits, 30_s) + 500_ms);
      add(kKills,
          fmt::format("{} and those after it are lost while commits pass, and then the worker is killed",
                      moment.text()),
          {moment.message_fault("drop", wait + kRestart),
           on_nodes("kill", after_start_of("drop", wait), "kill", moment.target(), 1_s)},
          kLikely);
    }
  }

  void add_signals(const Step& step) {
    for (const bool reply : {false, true}) {
      if (reply && !has_replies(step)) continue;
      const bool likely = commits(step) || (writes(step) && !reply);
      for (uint32_t nth = 1; nth <= (step.is_service() && reply ? step.per_record : 1); ++nth)
        add_signal("kill", {step, reply, nth}, rank_of(step, likely || step.is_service())).fast =
            commits(step) && reply;
      if (reply && !commits(step) && !writes(step)) continue;
      add_signal("pause", {step, reply}, rank_of(step, likely && !reply));
      add_signal("stop", {step, reply}, rank_of(step, false)).fast = writes(step);
    }
  }

  void add_between_steps() {
    for (const std::string kind : {"kill", "stop", "pause"}) {
      Trial& trial = add(group_of(kind), fmt::format("a worker {} between steps, under a high rate", verb_of(kind)),
                         {signal(kind, {.at = kLead + 270_ms}, victim_)}, kSteady);
      trial.fast = true;
      trial.real_waiting = kind != "stop";
      if (kind == "pause") trial.shape = pair_;
    }
    add(kKills, "all workers are killed", {on_nodes("kill", {.at = kLead}, "kill", selector_of(role_), 1_s)}, kSteady);
    // Work in progress is rare at a low rate, and one worker may have none.
    if (const Step* const commit = profile_.step("OffsetCommit")) {
      Fault all = on_nodes("kill", Moment{*commit, true}.trigger(), "kill", selector_of(role_), kRestart);
      all.trigger.since = kLead * 2;
      add(kKills, "all workers are killed after a commit, under a high rate", {all}, kLikely).fast = true;
    }
    if (scope_.isolated)
      add(kKills, "a worker is replaced by one with an empty disk",
          {on_nodes("replace", {.at = kLead}, "replace", victim_, 1_s)}, kSteady);
  }

  void add_moves() {
    if (!profile_.in_group) return;
    const Duration absence = profile_.absence();
    add(kMoves, "the partitions of a paused worker move away, and return to it while input flows",
        {signal("pause", {.at = kLead}, victim_)}, kLikely)
        .shape = pair_;
    const Fault leave = on_nodes("leave", {.at = kLead}, "kill", second_, absence);
    add(kMoves, "a worker joins while input flows", {leave}, kSteady).shape = pair_;
    const Trigger again{
        .kind = Trigger::Kind::kFaultEnd, .at = whole_seconds(profile_.startup) + 4_s, .fault = "leave"};
    add(kMoves, "a worker leaves, joins and leaves again, so that partitions return to the other",
        {leave, on_nodes("leave-again", again, "kill", second_, absence)}, kSteady)
        .shape = pair_;
    if (scope_.isolated)
      add(kMoves, "a worker is cut off from the brokers beyond its session",
          {{"cut", {.at = kLead}, "partition", {{"groups", {victim_, "brokers"}}}, absence}}, kSteady)
          .shape = pair_;
  }

  /// The second worker leaves just after a commit, because its open transaction would put the first one's restore off.
  /// Its request to join again waits for that restore, and the restore for the rebalance.
  void add_second_faults() {
    const Step* const commit = profile_.commit();
    if (!profile_.in_group || commit == nullptr) return;
    const bool classic = profile_.step("JoinGroup") != nullptr;
    Trigger takeover = step_trigger(classic ? "SyncGroupResponse" : "OffsetFetchResponse", "", victim_);
    if (profile_.restores) takeover = step_trigger(std::string(faults::kRestoreStep), victim_, "");
    takeover.since = kLead;
    Fault leave = on_nodes("leave", Moment{*commit, true}.trigger(), "kill", second_, kRestart);
    leave.trigger.to = second_;
    Fault join{"join",
               {.kind = Trigger::Kind::kFaultEnd, .fault = "leave"},
               "hold",
               {{"link", {second_ + " -> brokers"}}, {"type", {classic ? "JoinGroup" : "ConsumerGroupHeartbeat"}}},
               profile_.absence() + 20_s};
    join.until = takeover;
    join.must_touch = false;  // the worker may take longer to start
    Fault slow{"fetches",
               takeover,
               "hold",
               {{"link", {fmt::format("brokers -> {}", victim_)}}, {"type", {"FetchResponse"}}},
               kLongestRestore};
    slow.until = classic ? step_trigger("SyncGroupResponse", "", victim_) : step_trigger("OffsetFetch", second_, "");
    const char* const during = profile_.restores ? "restores" : "takes over";
    add(kMoves, fmt::format("a worker joins while another {}", during), {leave, join, slow},
        profile_.restores ? kFirst : kOfRecovery)
        .shape = pair_;
    leave.lasting = profile_.absence();
    for (const char* kind : {"kill", "pause"})
      add(kMoves, fmt::format("a worker {} while it {}", verb_of(kind), during),
          {leave, signal(kind, takeover, victim_)}, kOfRecovery)
          .shape = pair_;
  }

  void add_lost(const Step& step) {
    const char* const group = step.is_service() ? kServices : kLost;
    for (const bool reply : {false, true})
      for (uint32_t nth = 1; nth <= (step.is_service() && reply ? step.per_record : 1); ++nth)
        if (const Moment moment{step, reply, nth}; !reply || has_replies(step))
          add_at(moment, group, moment.text() + " is lost, and then its connection is reset",
                 moment.message_fault("drop", 700_ms, {{"nth", {"1"}}}), rank_of(step, step.api == "Produce"))
              .fast = step.api == "Produce";
    if (const Moment moment{step}; step.is_steady())
      add_at(moment, group, fmt::format("all connections of a worker are reset at {}", moment.text()),
             {"reset", moment.trigger(), "reset_connections", {{"link", {moment.target()}}}}, kSteady);
  }

  void add_late(const Step& step) {
    const char* const group = step.is_service() ? kServices : kLate;
    const Moment request{step};
    const Moment reply{step, true};
    // A client waits for these as long as a rebalance may take, but its session ends much earlier.
    const bool of_group = !step.is_steady() || step.api.ends_with("Heartbeat");
    if (step.is_steady()) {
      const Duration delay = whole_seconds(std::min(profile_.commit_period(), 5_s) + 1_s);
      add_at(request, group, fmt::format("{} is {} late", request.text(), format_option(delay)),
             request.message_fault("delay", delay, {{"nth", {"1"}}, {"add", {format_option(delay)}}}), kSteady);
    }
    if (!has_replies(step)) return;
    Fault held = reply.message_fault(
        "hold", of_group ? std::min(profile_.session + 2_s, scope_.longest_error) : scope_.longest_error,
        {{"nth", {"1"}}});
    held.until = step_trigger(std::string(faults::kAbandonedStep), "", "");
    held.until->at = 200_ms;
    add_at(reply, group,
           fmt::format("{} is held until the client times out, for at most {}", reply.text(),
                       format_option(held.lasting.value_or(0_s))),
           held,
           step.api == "Produce" ? kLikely
           : of_group            ? kOfRecovery
                                 : kSlow)
        .fast = step.api == "Produce";
    if (step.is_service() || (!reaches_state(step))) return;
    Fault overtaken = request.message_fault("hold", whole_seconds(step.period * 3 + profile_.startup + 10_s),
                                            {{"nth", {"1"}}, {"disconnect", {"true"}}});
    overtaken.until = step_trigger(reply.name(), "", request.target(), step.is_steady() ? 2 : 1);
    Trial& trial = add_at(request, group, request.text() + " arrives after its own retry", overtaken,
                          rank_of(step, step.api == "EndTxn"));
    if (step.api == "EndTxn") aim_at_next_transaction(trial);
  }

  /// A late EndTxn matters only between two writes of the next transaction. The fast input gives it several, and the
  /// slow reply to the first one keeps the client from finishing before the EndTxn has arrived.
  void aim_at_next_transaction(Trial& trial) const {
    const Trigger written = step_trigger(std::string(faults::kNextWriteStep), "", selector_of(role_));
    trial.fast = true;
    trial.faults.back().until = written;
    trial.faults.push_back(slow_acknowledgement(written));
  }

  /// A late request that only reads has no effect that its lost twin would not have.
  static bool reaches_state(const Step& step) { return !reaches_broker({.request = step.api}); }

  void add_errors(const Step& step) {
    const Moment moment{step};
    Exchange example = step.example;
    example.partitions.clear();  // other requests of the step have other sequence numbers
    bool first = true;
    for (const faults::KafkaError& error : faults::kafka_errors()) {
      if (error.request != step.api || !can_answer(error, example)) continue;
      const auto add_error = [&](const std::string& how, Duration lasting, uint32_t count, Rank rank) -> Trial& {
        std::vector<Setting> settings{{"error", {std::string(error.name)}}};
        if (error.acted) settings.push_back({"acted", {"true"}});
        if (count != 0) settings.push_back({"first", {std::to_string(count)}});
        return add_at(moment, kErrors,
                      fmt::format("{} is answered with {}{}{}", step.api, error.name,
                                  error.acted ? " after the broker has acted" : "", how),
                      moment.message_fault("reject", lasting, settings), rank);
      };
      const bool produce = step.api == "Produce";
      const bool usual = std::exchange(first, false);
      const bool slow = time_until(error, step.example) > 0_s;
      Trial& once = step.api == "Fetch"
                        ? add_error(", for 1s", 1_s, 0, kSteady)
                        : add_error(", once", 500_ms, 1, slow ? kSlow : rank_of(step, produce && usual));
      if (produce && !slow) keep_writes_in_flight(once);
      if (step.api == "ListOffsets") require_no_commit(once);
      if (usual && produce) add_error(", for 5s", 5_s, 0, kLikely);
      if (usual) add_error(", for " + format_option(scope_.longest_error), scope_.longest_error, 0, kSlow);
    }
  }

  /// A fast input alone does not do that, because the brokers answer within a millisecond.
  static void keep_writes_in_flight(Trial& trial) {
    trial.fast = true;
    trial.faults.push_back(slow_acknowledgement(after_start_of(trial.faults.back().id, 0_s)));
  }

  /// Most clients list offsets only for a partition that has no committed one.
  static void require_no_commit(Trial& trial) {
    trial.fresh = true;
    trial.step = "";
    trial.description += ", before the first commit";
  }

  /// Keeps a transaction open while those of other workers commit. A fetch marks the beginning of a record's requests.
  void add_stalls(const Step& step) {
    for (uint32_t nth = step.per_record; nth > 1; --nth) {
      const Moment first{step};
      Fault stall = first.message_fault("delay", whole_seconds(kServiceOutage + step.period * nth),
                                        {{"nth", {std::to_string(nth)}}, {"add", {format_option(kServiceOutage)}}});
      if (profile_.step("Fetch") != nullptr) stall.trigger = step_trigger("FetchResponse", "", victim_);
      stall.trigger.since = kLead;
      add_at(first, kServices, Moment{step, false, nth}.text() + " stalls while other work goes on", stall, kLikely)
          .shape = pair_;
    }
  }

  void add_service(const Step& step) {
    const bool built_in = std::ranges::count(scope_.built_in_services, step.peer) != 0;
    for (const Duration outage : {kServiceOutage, scope_.longest_error / 2}) {
      Fault down{"down", {.at = kLead}, built_in ? "stop" : "kill", {{"nodes", {step.peer}}}, outage};
      add(kServices,
          fmt::format("{} {} for {}", step.peer, built_in ? "answers 503" : "is down", format_option(outage)), {down},
          outage == kServiceOutage ? kLikely : kSlow);
    }
    add(kServices, fmt::format("each reply of {} is 1s late", step.peer),
        {{"slow",
          {.at = kLead},
          "delay",
          {{"link", {step.peer + " -> workers"}}, {"type", {step.reply()}}, {"add", {"1s"}}},
          kServiceOutage}},
        kSteady);
  }

  void add_broker_failures() {
    const ClusterShape replicated{scope_.usual.workers, std::max(profile_.brokers, 3U)};
    constexpr std::pair<const char*, const char*> kRoles[] = {{"EndTxn", "the transaction coordinator"},
                                                              {"Produce", "the leader of an output partition"},
                                                              {"OffsetCommit", "the group coordinator"},
                                                              {"TxnOffsetCommit", "the group coordinator"},
                                                              {"Fetch", "the leader of an input partition"}};
    for (const auto& [api, role] : kRoles) {
      if (profile_.step(api) == nullptr) continue;
      Fault loss{"loss", step_trigger(api, "", "brokers"), "kill", {{"nodes", {"here"}}}};
      loss.permanent = true;
      loss.trigger.since = kLead;
      add(kBrokers, fmt::format("{} is lost", role), {loss}, kLikely).shape = replicated;
    }
    add(kBrokers, "the brokers are restarted one after the other",
        {{"deploy",
          {.at = kLead},
          "rolling_deploy",
          {{"nodes", {"brokers"}}, {"grace", {format_option(kGrace)}}, {"downtime", {"1s"}}, {"between", {"20s"}}}}},
        kSteady)
        .shape = replicated;
  }

  const Profile& profile_;
  const SearchScope& scope_;
  std::string role_ = profile_.program.empty() ? "worker" : profile_.program;
  std::string victim_ = role_ + "-1";
  std::string second_ = role_ + "-2";
  ClusterShape pair_;  // with a second worker that can take over
  std::vector<Trial> trials_;
};

}  // namespace

std::vector<Trial> trials_of_program(const Profile& profile, const SearchScope& scope) {
  return StandardSet(profile, scope).make();
}

}  // namespace wavetank::real
