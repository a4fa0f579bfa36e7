// Of the many input records of an aggregate, the history follows the one that a fault came closest to.
#include "real/cause/history.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "env/escape.h"
#include "real/cause/patterns.h"
#include "real/progress/log_errors.h"
#include "real/proxy/protocol.h"

namespace wavetank::real {
namespace {

constexpr size_t kMostTold = 3;
/// A delivery timeout is often reported only after the commit.
constexpr Duration kLateLogLines = 5_s;

/// The first that was never fetched, or that was fetched again unless something is missing. Otherwise, the last that
/// reached the application before the first fault and never came again.
const InputEntry& most_affected_input(const Trail& trail) {
  const Record& record = trail.calls().record();
  const bool lacks_input = trail.is(DamagedResult::Kind::kLost) || trail.is(DamagedResult::Kind::kTooLow);
  const InputEntry* chosen = &record.input[trail.result().inputs.front()];
  for (const size_t index : trail.result().inputs) {
    const InputEntry& input = record.input[index];
    if (input.request) {
      if (input.request->began <= record.first_fault()) chosen = &input;
      continue;
    }
    const std::vector<const Call*> fetches = trail.calls().deliveries(input);
    if (fetches.empty() || (fetches.size() > 1 && !lacks_input)) return input;
    if (fetches.size() == 1 && fetches.front()->done() <= record.first_fault()) chosen = &input;
  }
  return *chosen;
}

void tell_requests(const Trail& trail, Incarnation process, TimeSpan period, Story& story) {
  const Calls& calls = trail.calls();
  std::map<std::string, size_t> counts;
  const Call* failed = nullptr;
  for (const Call& call : calls.all()) {
    const bool service = call.api() == kServiceApi;
    if (call.by != process || call.sent() < period.from || call.sent() > period.to ||
        (!service && call.api() != "Produce"))
      continue;
    if (counts[service ? calls.name(call.request->server) : ""]++ == 0 && service) story.show(&call);
    if (failed == nullptr && (call.request->field("Acks") == "0" ? !call.arrived() : may_have_failed(call)))
      failed = &call;
  }
  std::vector<std::string> parts;
  parts.reserve(counts.size());
  for (const auto& [service, count] : counts)
    parts.push_back(fmt::format("{} {}request{}{}", count, service.empty() ? "Produce " : "", count == 1 ? "" : "s",
                                service.empty() ? "" : " to " + service));
  story.show(failed).say(parts.empty() ? "In that time, it sent no Produce and called no service."
                                       : fmt::format("In that time, it sent {}{}.", fmt::join(parts, " and "),
                                                     failed != nullptr ? "; one " + failure_text(*failed) : ""));
}

void tell_delivery(const Trail& trail, const InputEntry& input, const Call& fetch, Story& story) {
  const Calls& calls = trail.calls();
  const Call* const commit = commit_after(calls, fetch, input);
  const ProcessEvent* const end = calls.end_of(fetch.by);
  const TimeSpan period{fetch.done(), commit != nullptr ? commit->sent()
                                      : end != nullptr  ? std::max(end->at, fetch.done())
                                                        : calls.record().ending.ended};
  const std::string later = for_people(period.to - period.from);
  story.show(&fetch).show(commit).show(end).say(
      fmt::format("{} fetched {}, and {}.", calls.name(fetch.by.node), place_text(input),
                  commit != nullptr ? fmt::format("committed past it {} later", later)
                  : end != nullptr  ? fmt::format("{} {} later, without a commit past it", ending_text(*end), later)
                                    : fmt::format("did not commit past it in the remaining {}", later)));
  tell_requests(trail, fetch.by, period, story);
  story.say(quote_log(trail, fetch.by.node, period));
}

void tell_writes(const Trail& trail, Story& story) {
  const Calls& calls = trail.calls();
  const DamagedResult& result = trail.result();
  for (size_t i = 0; i < std::min(trail.batches().size(), kMostTold); ++i) {
    const Batch& batch = *trail.batches()[i];
    const Call* const end = calls.transaction_end(*batch.call);
    story.show(&batch).show(end).say(
        fmt::format("{} sent the result to {} in a Produce that {}{}.", calls.name(batch.call->by.node),
                    partition_name(batch.partition),
                    batch.offset() >= 0 ? fmt::format("got offset {}", batch.offset()) : failure_text(batch),
                    end != nullptr && !commits_transaction(end) ? ", and aborted that transaction" : ""));
  }
  if (!trail.batches().empty()) return;
  if (trail.is_in_topic() && result.found.empty()) story.say("No Produce is known to have carried the result.");
  std::vector<std::string> times;
  for (const StoredRecord& each : result.found)
    if (each.written != Time::never() && times.size() < kMostTold) times.push_back(to_string(each.written, 3));
  if (!times.empty())
    story.say(fmt::format("The result appeared in {} at {}.", result.output, fmt::join(times, " and ")));
}

}  // namespace

Story history_of(const Trail& trail, const std::string& opening) {
  const Calls& calls = trail.calls();
  const DamagedResult& result = trail.result();
  const InputEntry* const input = result.inputs.empty() ? nullptr : &most_affected_input(trail);
  Story story(calls, input != nullptr ? partition_of(*input) : TopicPartition());
  story.say(opening);
  if (!result.idempotency_key.empty())
    story.say(fmt::format(fmt::runtime(trail.is(DamagedResult::Kind::kLost)
                                           ? "Its call had the same `{}` as that of another input record."
                                           : "Its calls had different values of `{}`."),
                          result.idempotency_key));
  if (!trail.names_input())
    story.say(input == nullptr
                  ? "It has neither the id nor the key of an input record."
                  : fmt::format("{} input records have its key, and this follows the one nearest to the fault.",
                                result.inputs.size()));
  const std::vector<const Call*> fetches = input != nullptr ? calls.deliveries(*input) : std::vector<const Call*>();
  for (size_t i = 0; i < std::min(fetches.size(), kMostTold); ++i) tell_delivery(trail, *input, *fetches[i], story);
  if (fetches.size() > kMostTold) story.say(fmt::format("The record was fetched {} times in all.", fetches.size()));
  if (input != nullptr) tell_request(calls, *input, story);
  if (input != nullptr && !input->request && fetches.empty())
    story.say(fmt::format("No Fetch delivered {}.", place_text(*input)));
  if (const Call* const commit = input != nullptr ? calls.commit_beyond(*input) : nullptr;
      commit != nullptr && calls.delivery_to(commit->by, *input, commit->sent()) == nullptr)
    story.show(commit).say(fmt::format("{} committed past it without having fetched it.", calls.name(commit->by.node)));
  tell_writes(trail, story);
  return story;
}

/// A line that reports a failure ranks highest, and then one with the result's key.
std::string quote_log(const Trail& trail, NodeId node, TimeSpan period) {
  const Record& record = trail.calls().record();
  const auto log = std::ranges::find(record.logs, trail.calls().name(node), &scenarios::ProcessLog::node);
  if (log == record.logs.end()) return {};
  const std::optional<StoredRecord>& expected = trail.result().expected;
  const std::string key = expected ? expected->key.value_or("") : "";
  const scenarios::LogLine* best = nullptr;
  int best_rank = 0;
  for (const scenarios::LogLine& line : log->lines) {
    const Time at = Time{} + line.at;
    if (at < period.from || at - kLateLogLines > period.to) continue;
    const auto has = [&](const std::string& word) { return line.text.find(word) != std::string::npos; };
    const bool failure = reports_failure(line.text);
    const int rank = (key.size() > 2 && has(key) ? 2 : 0) + (failure ? 3 : 0) + (at - 100_ms <= period.to ? 1 : 0);
    if (rank <= best_rank) continue;
    best = &line;
    best_rank = rank;
  }
  return best == nullptr ? ""
                         : fmt::format("At {}, it logged \"{}\".", to_string(Time{} + best->at, 3),
                                       escape::excerpt(best->text, 200));
}

}  // namespace wavetank::real
