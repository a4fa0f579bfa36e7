// Adds to the steps of a record what an account needs: the process, the reply, the transaction and the requests.
#include "tester/cause/paths.h"

#include <algorithm>

#include "base/ranges.h"

namespace wavetank::tester {
namespace {

std::vector<ResultPlace> places_in_topics(const std::vector<TracedResult>& results) {
  std::vector<ResultPlace> places;
  for (const TracedResult& each : results)
    if (each.output.partition >= 0) places.push_back({each.output, each.offset, static_cast<uint32_t>(each.input)});
  return places;
}

Time arrival_of(const PathStep& step) { return step.message->at + step.message->delay; }

/// The latest that passes `test`; null if there is none.
template <class Test>
Handling* latest_handling(std::vector<Handling>& handlings, const Test& test) {
  const auto found =
      std::find_if(handlings.rbegin(), handlings.rend(), [&](const Handling& each) { return test(*each.delivery); });
  return found == handlings.rend() ? nullptr : &*found;
}

}  // namespace

const PathStep* Handling::acknowledgement() const {
  const auto found = ranges::find_if(acknowledgements, &PathStep::may_have_effect);
  return found == acknowledgements.end() ? nullptr : *found;
}

Paths::Paths(const Surroundings& around, const std::vector<TracedResult>& results)
    : around_(around), by_input_(around.record().input.size()) {
  const Record& record = around.record();
  add_requests();
  for (const InputStep& step : steps_of(record, places_in_topics(results))) add_step(step);
  link_transactions();
  index_steps();
  std::map<std::tuple<std::string_view, int32_t, int64_t>, Time> written;
  for (const Stream& stream : record.streams)
    for (const StoredRecord& each : stream.records)
      if (stream.reference == 0 && stream.kind != Stream::Kind::kInput && each.current)
        written[{stream.name, stream.kind == Stream::Kind::kTopic ? each.partition : -1, each.offset}] = each.written;
  for (const TracedResult& each : results)
    if (const auto found = written.find({each.output.topic, each.output.partition, each.offset});
        found != written.end())
      result_times_[each.output.topic].emplace(each.input, found->second);
}

void Paths::add_requests() {
  for (uint32_t index = 0; index < record().input.size(); ++index) {
    const InputEntry& input = record().input[index];
    if (!input.request || input.request->server >= record().header.nodes.size()) continue;
    const InputRequest& request = *input.request;
    if (request.began == Time::never()) continue;
    PathStep step{{InputStep::Kind::kDeliver, InputStep::Outcome::kOk, request.began, request.server}};
    step.inputs = {index};
    step.by = around_.process_at(request.server, request.began);
    step.of_call = true;
    steps_.push_back(step);
    if (input.acknowledged == Time::never()) continue;
    step.kind = InputStep::Kind::kAcknowledge;
    step.at = input.acknowledged;
    steps_.push_back(step);
  }
}

/// Left out are the traffic within a service, and what Wavetank itself reads.
void Paths::add_step(const InputStep& input_step) {
  const Exchange& message = record().exchanges[input_step.exchange];
  if (input_step.node >= record().header.nodes.size() || input_step.node != message.client) return;
  const bool writes = input_step.kind == InputStep::Kind::kWrite;
  const bool by_program = around_.is_program(input_step.node);
  if (around_.role(input_step.node) == around_.role(input_step.server) || (!by_program && !writes)) return;
  if (around_.is_program(input_step.server) && !(by_program && writes)) return;
  PathStep& step = steps_.emplace_back(PathStep{input_step, around_.client_of(message)});
  step.message = &message;
  step.place = step.is_inferred() ? around_.role(input_step.server) : input_step.partition.topic;
  if (input_step.kind == InputStep::Kind::kDeliver) {
    step.at += message.delay;
    if (step.at > around_.death_of(step.by)) step.outcome = InputStep::Outcome::kFailed;
    return;
  }
  step.reply = around_.reply_to(message);
  step.in_transaction = !message.transaction.empty() && (writes || input_step.kind == InputStep::Kind::kAcknowledge);
  if (around_.is_program(input_step.server)) add_call(step);
}

void Paths::add_call(const PathStep& write) {
  if (write.outcome == InputStep::Outcome::kFailed) return;
  PathStep served = write;
  served.kind = InputStep::Kind::kDeliver;
  served.at = arrival_of(write);
  std::swap(served.node, served.server);
  served.by = around_.process_at(served.node, served.at);
  served.place = around_.role(write.node);
  served.reply = nullptr;
  served.of_call = true;
  steps_.push_back(served);
  if (write.answered == Time::never() || write.reply == nullptr) return;
  served.kind = InputStep::Kind::kAcknowledge;
  served.at = write.reply->at;
  steps_.push_back(served);
}

/// By the time of arrival, because a delayed commit ends whichever transaction is open then.
void Paths::link_transactions() {
  using Producer = std::tuple<std::string_view, int64_t, int32_t>;
  const auto producer_of = [](const PathStep& step) {
    return Producer{step.message->transaction, step.message->producer_id, step.message->producer_epoch};
  };
  std::map<Producer, std::multimap<Time, const PathStep*>> ends;
  for (const PathStep& step : steps_)
    if ((step.kind == InputStep::Kind::kCommit || step.kind == InputStep::Kind::kAbort) && step.may_have_effect())
      ends[producer_of(step)].emplace(arrival_of(step), &step);
  for (PathStep& step : steps_) {
    if (!step.in_transaction) continue;
    const std::multimap<Time, const PathStep*>& producer_ends = ends[producer_of(step)];
    if (const auto end = producer_ends.lower_bound(arrival_of(step)); end != producer_ends.end())
      step.transaction_end = end->second;
  }
}

void Paths::index_steps() {
  using enum InputStep::Kind;
  std::vector<const PathStep*> ascending;
  for (const PathStep& step : steps_)
    if (step.kind == kDeliver || step.kind == kAcknowledge || step.kind == kWrite) ascending.push_back(&step);
  ranges::stable_sort(ascending, {}, [](const PathStep* step) { return step->at; });
  for (const PathStep* step : ascending) {
    for (const uint32_t input : step->inputs) by_input_[input].push_back(step);
    if (step->kind == kWrite) {
      writes_[step->by].push_back(step);
      writes_by_request_.emplace(step->message, step);
    }
    if (step->kind == kDeliver && step->may_have_effect() && !step->inputs.empty())
      deliveries_[{step->place, step->partition.partition, around_.role(step->node)}].push_back(step);
  }
}

std::vector<Handling> Paths::handlings(size_t input, std::span<const PathStep* const> writes) const {
  std::vector<const PathStep*> path = of(input);
  for (const PathStep* write : writes)
    if (ranges::count(path, write) == 0) path.push_back(write);
  ranges::stable_sort(path, {}, [](const PathStep* step) { return step->at; });
  std::vector<Handling> all;
  for (const PathStep* step : path) {
    const auto is_own = [&](const PathStep& delivery) { return delivery.by == step->by; };
    if (step->kind == InputStep::Kind::kDeliver) {
      // A consumer that looks its record up in a store has not received it a second time.
      const Handling* const open = latest_handling(all, is_own);
      const bool looks_up = step->is_inferred() && !step->of_call && open != nullptr &&
                            !open->delivery->is_inferred() && !open->delivery->of_call;
      if (step->may_have_effect() && !looks_up) all.push_back({step});
    } else if (step->kind == InputStep::Kind::kAcknowledge) {
      const auto is_source = [&](const PathStep& delivery) {
        return is_own(delivery) && delivery.place == step->place;
      };
      if (Handling* const source_handling = latest_handling(all, is_source))
        source_handling->acknowledgements.push_back(step);
    } else {
      // The processes of a job pass records to each other.
      const auto is_of_job = [&](const PathStep& delivery) {
        return around_.runs_job() && around_.role(delivery.node) == around_.role(step->node);
      };
      Handling* writer_handling = latest_handling(all, is_of_job);
      if (writer_handling == nullptr) writer_handling = latest_handling(all, is_own);
      if (writer_handling != nullptr) writer_handling->writes.push_back(step);
    }
  }
  return all;
}

std::vector<const PathStep*> Paths::steps_of_carriers(std::span<const Carrier> carriers) const {
  std::vector<const PathStep*> steps;
  for (const Carrier& carrier : carriers) {
    const auto [first, last] = writes_by_request_.equal_range(carrier.request);
    for (auto each = first; each != last; ++each)
      if (each->second->partition == carrier.partition) steps.push_back(each->second);
  }
  return steps;
}

std::vector<Time> Paths::result_times(size_t input, const std::string& output) const {
  std::vector<Time> times;
  if (const auto output_times = result_times_.find(output); output_times != result_times_.end())
    for (auto each = output_times->second.lower_bound(input); each != output_times->second.upper_bound(input); ++each)
      times.push_back(each->second);
  ranges::stable_sort(times);
  return times;
}

std::span<const PathStep* const> Paths::writes_of(Incarnation process) const {
  const auto found = writes_.find(process);
  if (found == writes_.end()) return {};
  return found->second;
}

std::span<const PathStep* const> Paths::deliveries_from(const std::string& place, int32_t partition,
                                                        const std::string& role) const {
  const auto found = deliveries_.find({place, partition, role});
  if (found == deliveries_.end()) return {};
  return found->second;
}

}  // namespace wavetank::tester
