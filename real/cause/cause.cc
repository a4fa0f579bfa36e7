// Each damaged result is examined by itself, because one run can lose results in several ways.
#include "real/cause/cause.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "real/cause/history.h"
#include "real/cause/known_patterns.h"
#include "real/cause/patterns.h"
#include "real/flink/analysis/causes.h"
#include "real/kafka/causes/patterns.h"
#include "real/measurement.h"
#include "real/proxy/protocol.h"

namespace wavetank::real {
namespace {

/// Some patterns scan the run's requests, so this bounds the time. The cause of further results is unknown.
constexpr size_t kMostExamined = 20'000;
constexpr size_t kMostShown = 4;
/// A fault can still hit a record this long after its fetch, if no commit shows when the work on it ended.
constexpr Duration kUsualWork = 1_s;

Explanation proven_cause(const Trail& trail) {
  if (trail.result().inputs.empty()) return std::nullopt;
  if (Explanation found = explain_lost_file_write(trail)) return found;
  if (trail.input().request) return explain_lost_request(trail);
  for (const auto explain :
       {explain_late_transaction_end, explain_reused_offset, explain_skipped_input, explain_loss,
        explain_needless_replay, explain_duplicate, explain_repeated_effect, explain_stale_state, explain_lost_state})
    if (Explanation found = explain(trail)) return found;
  return std::nullopt;
}

void show_faults(const Calls& calls, Story& story) {
  using enum ProcessEvent::Kind;
  size_t shown = 0;
  for (const ProcessEvent& event : calls.record().events)
    if (event.kind != kStarted && event.kind != kReady && event.kind != kMarked && event.kind != kInputBegan &&
        shown++ < kMostShown)
      story.show(&event);
  shown = 0;
  // A client that closes a connection leaves a fetch unanswered, which is no fault.
  const auto is_hit = [](const Exchange* exchange) {
    return exchange != nullptr && exchange->at >= Time{} && exchange->treatment != Treatment::kPassed &&
           (exchange->api != "Fetch" || exchange->treatment != Treatment::kDropped || !exchange->reply);
  };
  for (const Call& call : calls.all())
    if ((is_hit(call.request) || is_hit(call.reply)) && shown++ < kMostShown / 2) story.show(&call);
}

scenarios::FailureCause unknown_cause(const Calls& calls, Story story) {
  show_faults(calls, story);
  tell_disk_faults(calls, story);
  return story.say("The requests prove none of the patterns that Wavetank knows.").as(kUnknownCause);
}

/// The results of one worker, moment, output and kind share the history of the first of them.
class UnknownCauses {
 public:
  explicit UnknownCauses(const Calls& calls) : calls_(calls) {}

  template <class Tell>
  scenarios::FailureCause of(const DamagedResult& result, const Tell& tell) {
    const auto [node, moment] = whereabouts_of(result);
    const auto [entry, added] = known_.try_emplace({node, moment, result.output, result.kind});
    if (added) {
      entry->second = tell();
      entry->second.node = node;
      entry->second.moment = moment;
    }
    return entry->second;
  }

 private:
  std::pair<std::string, std::string> whereabouts_of(const DamagedResult& result) const {
    if (result.inputs.size() != 1) return {};
    const Record& record = calls_.record();
    const InputEntry& input = record.input[result.inputs.front()];
    if (input.request && input.request->server < record.header.nodes.size())
      return {calls_.name(input.request->server), fault_moment(record, input.request->ended)};
    const std::vector<const Call*> fetches = calls_.deliveries(input);
    if (fetches.empty()) return {};
    const Call& fetch = *fetches.back();
    const Call* const commit = commit_after(calls_, fetch, input);
    return {calls_.name(fetch.by.node),
            fault_moment(record, commit != nullptr ? commit->sent() : fetch.done() + kUsualWork)};
  }

  const Calls& calls_;
  std::map<std::tuple<std::string, std::string, std::string, DamagedResult::Kind>, scenarios::FailureCause> known_;
};

bool runs_flink(const Calls& calls) { return !calls.record().header.flink_version.empty(); }

void add_unexamined(const Calls& calls, size_t all, std::vector<scenarios::FailureCause>& causes) {
  if (causes.size() == all) return;
  causes.resize(all,
                untraced_cause(calls, fmt::format("Only the first {} damaged results were examined.", causes.size())));
}

}  // namespace

std::vector<scenarios::FailureCause> explain_each(const Calls& calls, const std::vector<DamagedResult>& damaged,
                                                  const std::vector<TracedResult>& results) {
  const Evidence evidence(calls, results, damaged);
  const FlinkCauses flink(calls);
  UnknownCauses unknown(calls);
  std::vector<scenarios::FailureCause> causes;
  for (size_t i = 0; i < std::min(damaged.size(), kMostExamined); ++i) {
    const Trail trail(evidence, damaged[i]);
    const auto tell = [&] {
      return runs_flink(calls) ? flink.unknown(trail.consequence())
                               : unknown_cause(calls, history_of(trail, trail.consequence()));
    };
    Explanation proven = runs_flink(calls) ? flink.of_damage(trail) : proven_cause(trail);
    causes.push_back(proven ? std::move(*proven) : unknown.of(damaged[i], tell));
  }
  add_unexamined(calls, damaged.size(), causes);
  return causes;
}

std::vector<scenarios::FailureCause> explain_each(const Calls& calls, const std::vector<ResultPair>& reordered,
                                                  const std::vector<TracedResult>& results) {
  const std::vector<DamagedResult> no_losses;
  const Evidence evidence(calls, results, no_losses);
  UnknownCauses unknown(calls);
  std::vector<scenarios::FailureCause> causes;
  for (size_t i = 0; i < std::min(reordered.size(), kMostExamined); ++i) {
    const DamagedResult late = as_damaged(DamagedResult::Kind::kWrong, {reordered[i].second}, calls.record());
    const auto tell = [&] {
      const Trail trail(evidence, late);
      return unknown_cause(calls, history_of(trail, fmt::format("The {} came out of order.", trail.name())));
    };
    Explanation proven = explain_reordering(calls, reordered[i]);
    causes.push_back(proven ? std::move(*proven) : unknown.of(late, tell));
  }
  add_unexamined(calls, reordered.size(), causes);
  return causes;
}

scenarios::FailureCause explain_obstacle(const Calls& calls, const Obstacle& obstacle) {
  if (runs_flink(calls)) return FlinkCauses(calls).of_stall(obstacle);
  if (Explanation found = explain_stall(calls, obstacle)) return *found;
  return unknown_cause(calls, Story(calls, {}).about(obstacle.node).say(fmt::format("At the end, {}.", obstacle.text)));
}

scenarios::FailureCause untraced_cause(const Calls& calls, const std::string& text) {
  Story story(calls, {});
  show_faults(calls, story);
  scenarios::FailureCause cause = story.say(text).as(kUnknownCause);
  cause.node.clear();
  cause.moment.clear();
  return cause;
}

void name_library_settings(std::span<const scenarios::ClientFact> clients, scenarios::FailureCause& cause) {
  if (!uses_librdkafka(clients)) return;
  if (cause.pattern == "early-commit")
    cause.cure +=
        " librdkafka stores an offset when it hands the record over, unless `enable.auto.offset.store` is false.";
  if (cause.pattern == "retry-without-idempotence" || cause.pattern == "overtaken-retry")
    cause.cure += " In librdkafka, `enable.idempotence` is false by default.";
}

/// A client also retries when it was paused past its timeout, or when its connection broke before it read the reply.
bool is_needless(const Calls& calls, const ResultPair& copies) {
  const Call* const first = calls.writer_of(copies.first.output, copies.first.offset);
  const Call* const second = calls.writer_of(copies.second.output, copies.second.offset);
  if (first == nullptr || second == nullptr || first->request->connection != second->request->connection) return false;
  const std::vector<const Call*> deliveries = calls.deliveries(calls.record().input[copies.first.input]);
  if (deliveries.size() != 1 || deliveries.front()->by != first->by) return false;
  const Time fetched = deliveries.front()->done();
  const ProcessEvent* const pause = calls.event_of(first->by, ProcessEvent::Kind::kPaused, deliveries.front()->sent());
  if (pause != nullptr && pause->at <= second->sent()) return false;
  // A write to a broker that is down, or that has no leader, fails within the client.
  const bool lost_broker = std::ranges::any_of(calls.record().events, [&](const ProcessEvent& event) {
    return event.at <= second->sent() && event.node != kNoNode && event.kind != ProcessEvent::Kind::kStarted &&
           calls.record().header.nodes[event.node].role == "broker";
  });
  const auto has_failed_call = [&](std::string_view api) {
    return std::ranges::any_of(calls.sent_by(first->by, api, {fetched, second->sent()}), [&](const Call* call) {
      return call->sent() < second->sent() && may_have_failed(*call);
    });
  };
  return !lost_broker && !has_failed_call("Produce") && !has_failed_call("Metadata") && !has_failed_call(kServiceApi);
}

}  // namespace wavetank::real
