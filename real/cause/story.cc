// A message is labelled with its API and the few fields that explanations rest on.
#include "real/cause/story.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "faults/kafka_errors.h"
#include "real/proxy/protocol.h"

namespace wavetank::real {
namespace {

std::string records_text(int64_t count) { return fmt::format("{} {}", count, count == 1 ? "record" : "records"); }

std::string request_details(const Exchange& request, const PartitionEntry* entry) {
  if (request.api == "EndTxn") return request.field("Committed") == "1" ? "commit" : "abort";
  if (entry == nullptr) return {};
  std::string name = partition_name({entry->topic, entry->partition});
  if (request.api == "Produce")
    return fmt::format("{} to {}{}{}", records_text(entry->records), name,
                       request.producer_id >= 0 ? fmt::format(", sequence {}", entry->sequence) : "",
                       request.field("Acks") == "0" ? ", acks=0" : "");
  if (request.api == "OffsetFetch") return name + (request.field("RequireStable") == "1" ? ", stable only" : "");
  if (entry->offset < 0) return name;
  return fmt::format("{} {} {}{}", name, request.api == "Fetch" ? "from" : "at", entry->offset,
                     request.api == "TxnOffsetCommit" && request.epoch < 0 ? ", no generation" : "");
}

std::string reply_details(const Exchange& reply, const PartitionEntry* entry) {
  if (const int16_t error = entry != nullptr && reply.error == 0 ? entry->error : reply.any_error(); error != 0)
    return error_text(error);
  if (entry == nullptr) return "ok";
  const std::string name = partition_name({entry->topic, entry->partition});
  if (reply.api == "Fetch" && entry->records > 0)
    return entry->records == 1
               ? fmt::format("offset {} of {}", entry->offset, name)
               : fmt::format("offsets {} to {} of {}", entry->offset, entry->offset + entry->records - 1, name);
  if (reply.api == "OffsetFetch" && entry->offset < 0) return "no committed offset";
  if (reply.api == "Produce") return fmt::format("ok, at offset {}", entry->offset);
  return entry->offset >= 0 ? fmt::format("offset {}", entry->offset) : "ok";
}

}  // namespace

Story& Story::say(const std::string& text) {
  text_ += (text_.empty() || text.empty() ? "" : " ") + text;
  return *this;
}

std::string Story::details(const Exchange& exchange) const {
  if (exchange.api == kServiceApi) return exchange.reply ? "reply" : "request";
  const PartitionEntry* entry = entry_for(&exchange, subject_);
  if (entry == nullptr && exchange.api == "Produce" && !exchange.partitions.empty())
    entry = &exchange.partitions.front();
  if (exchange.reply) return reply_details(exchange, entry);
  const std::string more = request_details(exchange, entry);
  return exchange.api + (more.empty() ? "" : " " + more);
}

void Story::add(const Exchange& exchange, bool decisive) {
  using Kind = scenarios::DiagramStep::Kind;
  const std::string& client = calls_.name(exchange.client);
  const std::string& server = calls_.name(exchange.server);
  const bool late = exchange.delay > 0_s;
  steps_.push_back({exchange.at + exchange.delay,
                    exchange.treatment == Treatment::kDropped ? Kind::kLostMessage : Kind::kMessage,
                    exchange.reply ? server : client, exchange.reply ? client : server,
                    details(exchange) + (late ? fmt::format(" ({} late)", for_people(exchange.delay)) : ""), decisive});
}

/// A fetch is shown by its records if it has any, because its request may be long ago and need not name the partition.
Story& Story::show(const Call* call, bool decisive) {
  if (call == nullptr || std::ranges::count(shown_, call) != 0) return *this;
  shown_.push_back(call);
  if (node_ == kNoNode) node_ = call->by.node;
  const PartitionEntry* const fetched = call->api() == "Fetch" ? entry_for(call->reply, subject_) : nullptr;
  const bool only_reply = fetched != nullptr && fetched->records > 0;
  if (!only_reply) {
    add(*call->request, decisive);
    if (call->reply != nullptr && call->api() != "Fetch") add(*call->reply, false);
    return *this;
  }
  // A batch can begin before the offset that was asked for.
  const PartitionEntry* const asked = entry_for(call->request, subject_);
  const int64_t skipped =
      asked != nullptr ? std::clamp<int64_t>(asked->offset - fetched->offset, 0, fetched->records - 1) : 0;
  Exchange reply = *call->reply;
  reply.partitions = {*fetched};
  reply.partitions.front().offset += skipped;
  reply.partitions.front().records -= skipped;
  add(reply, decisive);
  return *this;
}

Story& Story::show(const Batch* batch, bool decisive) {
  if (batch == nullptr) return *this;
  TopicPartition usual = std::exchange(subject_, batch->partition);
  show(batch->call, decisive);
  subject_ = std::move(usual);
  return *this;
}

Story& Story::show(const ProcessEvent* event, bool decisive) {
  using enum ProcessEvent::Kind;
  if (event == nullptr || std::ranges::count(shown_, event) != 0) return *this;
  shown_.push_back(event);
  if (interruption_ == nullptr && event->kind != kResumed && event->kind != kStarted) interruption_ = event;
  if (event->kind == kStopping && is_endpoint(calls_.record(), event->node))
    return note(event->at, event->node, "begins to answer 503", decisive);
  return note(event->at, event->node,
              event->kind == kPaused    ? "is paused"
              : event->kind == kResumed ? "resumes"
              : event->kind == kStarted ? "starts"
              : event->kind == kEnded   ? "is killed"
                                        : ending_text(*event),
              decisive);
}

Story& Story::note(Time at, NodeId node, std::string text, bool decisive) {
  steps_.push_back({at, scenarios::DiagramStep::Kind::kEvent, calls_.name(node), "", std::move(text), decisive});
  return *this;
}

Story& Story::about(NodeId node) {
  node_ = node;
  return *this;
}

Story& Story::at(std::string moment) {
  moment_ = std::move(moment);
  return *this;
}

std::string Story::moment() const {
  using enum ProcessEvent::Kind;
  if (!moment_.empty()) return moment_;
  if (interruption_ == nullptr) {
    const auto decisive = std::ranges::find(steps_, true, &scenarios::DiagramStep::decisive);
    if (steps_.empty()) return {};
    return fault_moment(calls_.record(), decisive != steps_.end() ? decisive->at : steps_.back().at);
  }
  const ProcessEvent& event = *interruption_;
  std::string what = event.kind == kPaused ? "was paused" : ending_text(event);
  if (event.kind == kStopping && is_endpoint(calls_.record(), event.node)) what = "began to answer 503";
  return fmt::format("when {} {} at {}", event.node == node_ ? "it" : calls_.name(event.node), what,
                     to_string(event.at, 3));
}

scenarios::FailureCause Story::as(const Pattern& pattern) {
  std::ranges::stable_sort(steps_, {}, &scenarios::DiagramStep::at);
  return {.pattern = std::string(pattern.name),
          .title = std::string(pattern.title),
          .story = text_,
          .cure = std::string(pattern.cure),
          .steps = steps_,
          .node = node_ == kNoNode ? "" : calls_.name(node_),
          .moment = moment()};
}

const faults::LedgerEntry* latest_fault(const Record& record, Time at) {
  const faults::LedgerEntry* latest = nullptr;
  for (const faults::LedgerEntry& fault : record.faults.ledger)
    if (fault.started && fault.start <= at && (latest == nullptr || fault.start >= latest->start)) latest = &fault;
  return latest;
}

std::string fault_moment(const Record& record, Time at) {
  const faults::LedgerEntry* const fault = latest_fault(record, at);
  return fault == nullptr ? "" : fmt::format("under the fault `{}`", fault->id);
}

bool is_endpoint(const Record& record, NodeId node) {
  const Stream* const calls = record.stream(record.header.nodes[node].role, false);
  return calls != nullptr && calls->kind == Stream::Kind::kCalls;
}

std::string place_text(const InputEntry& input) {
  if (input.request) return fmt::format("request {} of {}", input.request->number, input.topic);
  return fmt::format("offset {} of {}", input.offset, partition_name(partition_of(input)));
}

std::string ending_text(const ProcessEvent& event) {
  return event.kind == ProcessEvent::Kind::kEnded      ? "was killed"
         : event.kind == ProcessEvent::Kind::kStopping ? "got SIGTERM"
                                                       : event.text;
}

std::string failure_text(const Call& call) {
  if (call.request->treatment == Treatment::kDropped) return "was lost";
  if (call.reply == nullptr) return "got no reply";
  if (call.reply->treatment == Treatment::kDropped) return "went unanswered, because its reply was lost";
  if (call.reply->any_error() != 0) return "was answered with " + error_text(call.reply->any_error());
  return fmt::format("was answered {} late", for_people(call.done() + call.reply->delay - call.sent()));
}

std::string failure_text(const Batch& batch) {
  const bool refused =
      batch.answer != nullptr && batch.answer->error != 0 && batch.call->reply->treatment != Treatment::kDropped;
  return refused ? "was answered with " + error_text(batch.answer->error) : failure_text(*batch.call);
}

std::string error_text(int16_t code) {
  const std::string_view name = faults::kafka_error_name(code);
  return name.empty() ? fmt::format("error {}", code) : std::string(name);
}

}  // namespace wavetank::real
