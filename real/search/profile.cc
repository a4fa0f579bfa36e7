// Timeouts are read from the requests, and periods are measured.
#include "real/search/profile.h"

#include <cmath>
#include <cstdlib>
#include <set>

#include "real/kafka/steps.h"
#include "real/measurement.h"
#include "real/progress/obstacles.h"
#include "real/proxy/protocol.h"
#include "real/record/flow.h"

namespace wavetank::real {
namespace {

constexpr uint32_t kMostStepsPerRecord = 8;
/// BEGIN, SELECT, UPDATE and COMMIT.
constexpr uint32_t kStepsOfPolling = 4;
/// By default, a coordinator looks for overdue transactions this often. Until then, they can still commit.
constexpr Duration kOverdueTransactionCheck = 10_s;

double seconds_of(Duration time) { return static_cast<double>(time.ns) / 1e9; }

/// Without the preloaded ones, which come first.
size_t flowing_inputs(const Record& record) {
  return static_cast<size_t>(std::ranges::count_if(record.input, [&](const InputEntry& each) {
    return std::ranges::count(record.header.preloaded, each.topic) == 0;
  }));
}

bool is_periodic(std::string_view api) {
  constexpr std::string_view kOfTheStart[] = {"JoinGroup",       "SyncGroup",   "OffsetFetch",
                                              "InitProducerId",  "ListOffsets", "Metadata",
                                              "FindCoordinator", "LeaveGroup",  "OffsetForLeaderEpoch"};
  return std::ranges::count(kOfTheStart, api) == 0;
}

void add_step(const Record& record, std::string_view api, const std::string& peer, Profile& profile) {
  const std::vector<RecordedNode>& nodes = record.header.nodes;
  const Time end = record.ending.input_ended > Time{} ? record.ending.input_ended : record.ending.ended;
  const Exchange* example = nullptr;
  std::set<NodeId> senders;
  int64_t count = 0;
  int64_t lagging = 0;  // requests for records that the application reached only after the input
  for (const Exchange& each : record.exchanges) {
    if (each.reply || each.api != api || !nodes[each.client].is_program() ||
        (api == kServiceApi && nodes[each.server].role != peer))
      continue;
    if (example == nullptr || !each.transaction.empty()) example = &each;
    if (each.at > end && each.at <= record.ending.caught_up) ++lagging;
    if (each.at < Time{} || each.at > end) continue;
    ++count;
    senders.insert(each.client);
  }
  if (example == nullptr) return;
  Profile::Step& step = profile.steps.emplace_back(Profile::Step{std::string(api), peer, *example});
  step.sender = nodes[example->client].role;
  // A commit that comes only after a short input is a steady step all the same.
  if (is_periodic(api))
    step.period =
        count > 0 ? (end - Time{}) * std::ssize(senders) / count : std::max(example->at - Time{}, end - Time{});
  const auto inputs = std::max<int64_t>(static_cast<int64_t>(flowing_inputs(record)), 1);
  step.per_record =
      static_cast<uint32_t>(std::clamp<int64_t>((count + lagging + inputs / 2) / inputs, 1, kMostStepsPerRecord));
}

double capacity_in(const Record& burst) {
  const size_t flowing = flowing_inputs(burst);
  if (flowing == 0) return 0;
  const Time sent = burst.input[burst.input.size() - flowing + flowing * 3 / 4].sent;
  Time last = sent;
  for (const Stream& stream : burst.streams)
    for (const StoredRecord& each : stream.records)
      if (stream.reference == 0 && each.written != Time::never()) last = std::max(last, each.written);
  return last == sent ? 0 : static_cast<double>(flowing) / 2 / seconds_of(last - sent);
}

Profile joint_profile(const Record& fault_free, const Record& burst, Duration failure_timeout) {
  const std::vector<RecordedNode>& nodes = fault_free.header.nodes;
  const Activity activity = Activity::replay(fault_free);
  Profile profile{.workers = static_cast<uint32_t>(std::ranges::count(nodes, "worker", &RecordedNode::role)),
                  .brokers = static_cast<uint32_t>(std::ranges::count(nodes, "broker", &RecordedNode::role)),
                  .rate = static_cast<double>(flowing_inputs(fault_free)) /
                          seconds_of(std::max(fault_free.ending.input_ended - Time{}, 1_s)),
                  .capacity = capacity_in(burst),
                  .startup = worker_startup(fault_free).value_or(2_s)};
  for (const ProtocolStep& step : native_steps())
    if (step.api != kServiceApi) add_step(fault_free, step.api, "brokers", profile);
  for (const RecordedNode& node : nodes)
    if (std::ranges::count(profile.steps, node.role, &Profile::Step::peer) == 0)
      add_step(fault_free, kServiceApi, node.role, profile);
  for (const auto& [name, group] : activity.groups()) {
    profile.in_group |= !group.ever_assigned.empty();
    profile.session = std::max(profile.session, group.session_timeout);
  }
  if (profile.session == 0_s) profile.session = failure_timeout;
  for (const TopicPartition& written : activity.written()) profile.restores |= names_changelog(written.topic);
  for (const Exchange& each : fault_free.exchanges) {
    if (each.api == "InitProducerId" && !each.transaction.empty())
      profile.transaction_timeout =
          std::max(profile.transaction_timeout, each.milliseconds("TransactionTimeoutMs") + kOverdueTransactionCheck);
    if (each.api == "StreamsGroupHeartbeat") profile.unsupported_group = "Streams group";
    if (each.api == "ShareGroupHeartbeat") profile.unsupported_group = "share group";
    if (each.api.ends_with("OffsetCommit") && each.at > Time{} && profile.first_commit == 0_s)
      profile.first_commit = each.at - Time{};
  }
  return profile;
}

std::vector<Profile::Disk> disks_in(const Record& record) {
  std::vector<Profile::Disk> disks;
  for (const DiskEvent& event : record.disks) {
    const RecordedNode& node = record.header.nodes[event.node];
    if (node.role == "broker" || node.role == "controller" || node.role == "coordinator") continue;
    auto disk = std::ranges::find(disks, node.role, &Profile::Disk::role);
    if (disk == disks.end()) disk = disks.insert(disk, Profile::Disk{node.role, node.is_program()});
    disk->writes |= event.kind == DiskEvent::Kind::kWrites;
    disk->syncs |= event.kind == DiskEvent::Kind::kSyncs;
    if (event.kind == DiskEvent::Kind::kWritesOutside) disk->outside = event.file;
  }
  return disks;
}

}  // namespace

const Profile::Step* Profile::step(std::string_view api) const {
  const auto found = std::ranges::find(steps, api, &Step::api);
  return found == steps.end() ? nullptr : &*found;
}

const Profile::Step* Profile::commit() const {
  return step("EndTxn") != nullptr ? step("EndTxn") : step("OffsetCommit");
}

Duration Profile::commit_period() const {
  Duration longest = commit() != nullptr ? commit()->period : 0_s;
  for (const Profile& each : programs) longest = std::max(longest, each.commit_period());
  return longest;
}

Duration Profile::absence() const {
  Duration heartbeat;
  for (const Step& each : steps)
    if (each.api.ends_with("Heartbeat")) heartbeat = each.period;
  return 1_s * ((session + heartbeat + std::min(commit_period(), 5_s)) / 1_s + 2);
}

double Profile::high_rate() const {
  const double wanted = std::max(rate, usual_rate() * 10);
  return std::round(capacity > 0 ? std::clamp(capacity * 2, usual_rate() * 3, wanted) : wanted);
}

Profile profile_of(const Record& fault_free, const Record& burst, Duration failure_timeout) {
  Profile whole = joint_profile(fault_free, burst, failure_timeout);
  whole.disks = disks_in(fault_free);
  for (const auto& [name, links] : flow_of(fault_free).programs) {
    Profile& own = whole.programs.emplace_back(joint_profile(narrowed_to(fault_free, {name}), burst, failure_timeout));
    own.program = name;
    own.workers = static_cast<uint32_t>(std::ranges::count(fault_free.header.nodes, name, &RecordedNode::role));
    // A program that polls a store handles many records in one round.
    for (Profile::Step& step : own.steps)
      if (step.is_service() && links.reads.empty()) step.per_record = std::max(step.per_record, kStepsOfPolling);
    whole.workers = 1;
    whole.startup = std::max(whole.startup, own.startup);
    whole.first_commit = std::max(whole.first_commit, own.first_commit);
  }
  return whole;
}

}  // namespace wavetank::real
