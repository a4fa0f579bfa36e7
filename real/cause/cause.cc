// Each damaged result is examined by itself, because one run can lose results in several ways.
#include "real/cause/cause.h"

#include <algorithm>

#include "real/cause/known_patterns.h"
#include "real/cause/pattern_set.h"
#include "real/measurement.h"
#include "real/proxy/protocol.h"
#include "real/record/analysis.h"

namespace wavetank::real {
namespace {

constexpr size_t kMostShown = 4;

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

std::unique_ptr<Patterns> patterns_of(const Calls& calls) { return analysis_of(calls.record().header).patterns(calls); }

}  // namespace

std::vector<scenarios::FailureCause> explain_each(const Calls& calls, const std::vector<DamagedResult>& damaged,
                                                  const std::vector<TracedResult>& results) {
  const Evidence evidence(calls, results, damaged);
  const std::unique_ptr<Patterns> patterns = patterns_of(calls);
  std::vector<scenarios::FailureCause> causes(damaged.size(), unknown_cause());
  for (size_t i = 0; i < std::min(damaged.size(), kMostExamined); ++i) {
    const Trail trail(evidence, damaged[i]);
    if (Explanation proven = patterns->of_damage(trail)) causes[i] = std::move(*proven);
  }
  return causes;
}

scenarios::FailureCause explain_order(const Calls& calls, const ResultPair& reordered) {
  return patterns_of(calls)->of_reordering(reordered).value_or(unknown_cause());
}

scenarios::FailureCause explain_obstacle(const Calls& calls, const Obstacle& obstacle) {
  return patterns_of(calls)->of_stall(obstacle).value_or(unknown_cause());
}

scenarios::FailureCause unknown_cause() {
  return {.pattern = std::string(kUnknownCause.name), .title = std::string(kUnknownCause.title)};
}

scenarios::FailureCause untraced_cause(const Calls& calls, const std::string& text) {
  Story story(calls, {});
  show_faults(calls, story);
  tell_disk_faults(calls, story.say(text));
  scenarios::FailureCause cause = story.as(kUnknownCause);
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
