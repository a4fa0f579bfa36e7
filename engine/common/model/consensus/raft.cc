// A member's elections: who leads, in which term, and for how long it may believe so.
#include "engine/common/model/consensus/raft.h"

namespace wavetank::engine {
namespace {

/// Election timeouts after which a leader steps down whose entry some disk holds up.
constexpr int64_t kMostHeldUp = 10;

}  // namespace

Raft::Raft(NodeId self, const std::vector<NodeId>& members, const ConsensusConfig& config, DurableState state,
           Random random, Time now, Unsynced unsynced, Replication replication)
    : self_(self),
      config_(config),
      unsynced_(unsynced),
      replication_(replication),
      random_(random),
      now_(now),
      term_(state.term),
      vote_(state.vote),
      whole_in_(unsynced.boot == 0 ? 0 : state.boot),
      whole_from_(state.term + 1, 0),
      log_(std::move(state.snapshot), std::move(state.entries)),
      committed_(log_.snapshot().index),
      applied_(committed_),
      heard_(now),
      leader_sent_(Time::never()),
      unsaved_index_(log_.last_index() + 1),
      restoring_(committed_ != 0) {
  members_.push_back({.node = self});
  for (const NodeId node : members)
    if (node != self) members_.push_back({.node = node});
  follow(term_, kNoNode);
  if (state.amnesic) {
    amnesia_ = Amnesia{.nonce = random_.next() + static_cast<uint64_t>(now.ns), .term = term_};
    whole_in_ = unsynced_.boot;  // what it must catch up with includes all that a power failure can have taken
    election_at_ = now;
  }
  // Without a word on its disk it has never confirmed anything.
  if (whole_in_ == 0 && recovering()) become_whole();
}

void Raft::become_whole() {
  whole_in_ = unsynced_.boot;
  term_change_ = ++changes_;
}

void Raft::pass_to(Time now) {
  now_ = now;
  members_.front().answered = now;
}

void Raft::tick(Time now) {
  pass_to(now);
  if (asking()) {
    if (now_ >= election_at_) ask_for_recovery();
  } else if (role_ == Role::kLeader) {
    if (now_ >= lease_end()) return follow(term_, kNoNode);
    if (now_ >= transfer_until_) transfer_to_ = kNoNode;
    if (now_ < heartbeat_at_) return;
    if (disk_holds_up()) return follow(term_, kNoNode);
    heartbeat_at_ = now_ + config_.heartbeat;
    for (Member& member : others()) beat(member);
  } else if (now_ >= election_at_ && role_ == Role::kCandidate && saved_ < term_change_) {
    election_at_ = now_ + config_.heartbeat;  // it has not even asked yet
  } else if (now_ >= election_at_) {
    campaign(Role::kPreCandidate, false);
  }
}

/// Those that it hears keep its lease, and have been sent the next entry or all that they may be, but too few of their
/// disks take it. The lease keeps them from electing somebody together with those that it does not hear.
bool Raft::disk_holds_up() {
  const uint64_t next = std::max({committed_ + 1, reached(&Member::match) + 1, first_of_term_});
  const auto heard = [&](const Member& member) { return now_ < member.answered + config_.election_timeout; };
  const auto was_sent = [&](const Member& member) {
    return member.node == self_ || (heard(member) && (member.next > next || !lacks(member)));
  };
  const bool holds_up =
      next <= log_.last_index() && count_voters(heard) < voters() && count_voters(was_sent) >= quorum();
  uint64_t taken = 0;  // also by one that catches up
  for (const Member& member : members_) taken += std::min(member.match, next);
  if (std::exchange(taken_so_far_, taken) != taken || !holds_up) held_up_since_ = now_;
  return now_ >= held_up_since_ + config_.election_timeout * kMostHeldUp;
}

void Raft::receive(NodeId from, const RaftMessage& message, Time now) {
  pass_to(now);
  if (find(from) == nullptr) return;
  if (asking() && !std::holds_alternative<RecoveryReply>(message) && !std::holds_alternative<RecoveryRequest>(message))
    return;
  // Whoever has slept must not answer as the leader that it was.
  if (role_ == Role::kLeader && now_ >= lease_end()) follow(term_, kNoNode);
  std::visit([&](const auto& content) { handle(from, content); }, message);
}

void Raft::follow(uint64_t term, NodeId leader) {
  if (term > term_) {
    term_ = term;
    vote_ = kNoNode;
    leader_sent_ = Time::never();
    term_change_ = ++changes_;
  }
  role_ = Role::kFollower;
  leader_ = leader;
  reads_.clear();
  transfer_to_ = kNoNode;
  const auto more = static_cast<int64_t>(random_.below(static_cast<uint64_t>(config_.election_timeout.ns)));
  election_at_ = now_ + config_.election_timeout + Duration{more};
}

/// False: that leader's term is over.
bool Raft::hear_leader(uint64_t term, NodeId leader, Time sent) {
  if (term < term_) {
    promise(leader, AppendReply{.term = term_, .sent = sent});
    return false;
  }
  // A copy that comes late does not say that it lives.
  if (term == term_ && leader_sent_ != Time::never() && sent <= leader_sent_) return true;
  follow(term, leader);
  heard_ = now_;
  leader_sent_ = sent;
  return true;
}

/// First without a new term, so that a member that cannot win disturbs nobody. Also one without a vote: the entry that
/// took it away may be in no other log, and then nobody else can win (4.2.2).
void Raft::campaign(Role role, bool ordered) {
  follow(term_, kNoNode);
  const bool unsure = unsure_of(log_.last_term(), log_.last_index(), led_);
  if (amnesia_ || (unsure && !unsynced_.unclean_election)) return;
  role_ = role;
  const bool tentative = role == Role::kPreCandidate;
  if (!tentative) {
    ++term_;
    vote_ = self_;
    leader_sent_ = Time::never();
    term_change_ = ++changes_;
    voted_at_ = now_;
  }
  const uint64_t term = tentative ? term_ + 1 : term_;
  for (Member& member : members_) member.granted = false;
  for (const Member& member : others())
    promise(member.node, RequestVote{term, log_.last_index(), log_.last_term(), led_, tentative, ordered});
  promise(self_, VoteReply{term, tentative, true, unsure});
}

void Raft::handle(NodeId from, const RequestVote& asked) {
  // A leader's followers keep to it: nobody unseats it who merely does not hear it, and it can count on its lease. Who
  // has begun a new life may have heard from it just before.
  const bool has_leader = role_ == Role::kLeader || now_ < heard_ + config_.election_timeout;
  if (has_leader && !asked.ordered && asked.term >= term_) return;
  const bool unsure = unsure_of(asked.last_term, asked.last_index, asked.led);
  if (amnesia_ || (unsure && !unsynced_.unclean_election)) return;
  const bool complete = std::pair(asked.last_term, asked.last_index) >= std::pair(log_.last_term(), log_.last_index());
  if (asked.tentative) {
    const bool would = asked.term > term_ && complete;
    return promise(from, VoteReply{would ? asked.term : term_, true, would, unsure});
  }
  if (asked.term > term_) follow(asked.term, kNoNode);
  const bool grants = asked.term == term_ && complete && (vote_ == kNoNode || vote_ == from);
  if (grants && vote_ != from) {
    follow(term_, leader_);
    vote_ = from;
    voted_at_ = now_;
    term_change_ = ++changes_;
  }
  promise(from, VoteReply{term_, false, grants, unsure});
}

void Raft::handle(NodeId from, const VoteReply& reply) {
  if (!reply.granted) {
    if (reply.term > term_) follow(reply.term, kNoNode);
    return;
  }
  const bool awaited = reply.tentative ? role_ == Role::kPreCandidate && reply.term == term_ + 1
                                       : role_ == Role::kCandidate && reply.term == term_;
  if (!awaited) return;
  Member& voter = *find(from);
  voter.granted = true;
  voter.sure = !reply.recovering;
  if (!elected()) return;
  if (reply.tentative)
    campaign(Role::kCandidate, false);
  else
    lead();
}

/// Whoever may have forgotten what it had confirmed counts only together with all others: then at least as little as
/// possible is lost, and nothing that any member still has.
bool Raft::elected() const { return sure_votes() >= quorum() || ranges::all_of(members_, &Member::granted); }

size_t Raft::sure_votes() const {
  return count_voters([](const Member& member) { return member.granted && member.sure; });
}

/// What earlier leaders have left can be counted as committed only together with an entry of this term (Raft, 5.4.2):
/// so the term begins with one that says nothing else.
void Raft::lead() {
  role_ = Role::kLeader;
  leader_ = self_;
  led_ = term_;
  held_up_since_ = now_;
  unclean_ = sure_votes() < quorum();
  if (recovering()) become_whole();
  heartbeat_at_ = now_ + config_.heartbeat;
  first_of_term_ = log_.last_index() + 1;
  for (Member& member : members_) member = {.node = member.node, .next = first_of_term_, .answered = now_};
  append({});
  if (fetching())  // nobody fetches from a leader of whom it does not know
    for (Member& member : others()) beat(member);
}

void Raft::handle(NodeId /*from*/, const TimeoutNow& said) {
  if (said.term == term_ && role_ == Role::kFollower) campaign(Role::kCandidate, true);
}

void Raft::transfer(NodeId to) {
  if (role_ != Role::kLeader || to == self_ || find(to) == nullptr) return;
  transfer_to_ = to;
  transfer_until_ = now_ + config_.election_timeout;
  hand_over();
}

void Raft::hand_over() {
  if (transfer_to_ == kNoNode || find(transfer_to_)->match != log_.last_index()) return;
  promise(transfer_to_, TimeoutNow{term_});
  follow(term_, kNoNode);  // its followers may vote for the other from now on: the lease is over
}

/// Until then a quorum, with this member, votes for nobody else.
Time Raft::lease_end() const { return reached(&Member::answered) + config_.election_timeout; }

Time Raft::next_wake() const { return role_ == Role::kLeader ? std::min(heartbeat_at_, lease_end()) : election_at_; }

Raft::Progress Raft::progress(NodeId member) const {
  const Member& found = *ranges::find(members_, member, &Member::node);
  return {found.match, found.answered, found.leaving};
}

Raft::Member* Raft::find(NodeId node) {
  const auto place = ranges::find(members_, node, &Member::node);
  return place == members_.end() ? nullptr : &*place;
}

/// Sends it when all that this member has changed so far is durable.
void Raft::promise(NodeId to, RaftMessage message) {
  if (saved_ != changes_)
    held_.push_back({changes_, {to, std::move(message)}});
  else if (to == self_)
    receive(self_, message, now_);
  else
    outgoing_.push_back({to, std::move(message)});
}

void Raft::saved(uint64_t save, Time now) {
  pass_to(now);
  saved_ = save;
  // Other disks may take as long for their votes: an election that is given up sooner is never won.
  if (voted_at_ != Time::never() && saved_ >= term_change_) {
    const Duration took = now_ - std::exchange(voted_at_, Time::never());
    election_at_ = std::max(election_at_, now_ + 2 * std::min(took, 2 * config_.election_timeout));
  }
  std::vector<Held> held = std::exchange(held_, {});
  for (Held& each : held) {
    if (each.change > saved_)
      held_.push_back(std::move(each));
    else if (each.outgoing.to == self_)
      receive(self_, each.outgoing.message, now_);
    else
      outgoing_.push_back(std::move(each.outgoing));
  }
}

}  // namespace wavetank::engine
