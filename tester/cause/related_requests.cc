// A stored result leads to its Produce by its offset, and a missing one by its content or by counting.
#include "tester/cause/related_requests.h"

#include <fmt/format.h>

#include <iterator>

#include "base/ranges.h"
#include "tester/cause/lost_batches.h"
#include "tester/cause/wording.h"

namespace wavetank::tester {
namespace {

const OutputTrace kNoTrace;

}  // namespace

RelatedRequests::RelatedRequests(const Evidence& evidence, const DamagedResult& result)
    : evidence_(evidence), result_(result), trace_(names_input() ? evidence.trace(result.output) : kNoTrace) {
  const Stream* const stream = calls().record().stream(result.output, false);
  in_topic_ = stream == nullptr || stream->kind == Stream::Kind::kTopic;
  if (!in_topic_) return;
  if (is(DamagedResult::Kind::kLost)) {
    batches_ = evidence.lost_batches(result.output).carriers_of(result);
    return;
  }
  for (const StoredRecord& stored : result.found)
    if (const Batch* const batch = batch_with(stored)) batches_.push_back(batch);
  ranges::stable_sort(batches_, {}, [](const Batch* batch) { return batch->call->sent(); });
}

const std::vector<StoredRecord>& RelatedRequests::output(uint32_t reference) const {
  return records_of(calls().record(), result_.output, reference);
}

bool RelatedRequests::owns_inputs() const {
  const std::optional<StoredRecord>& expected = result_.expected;
  return names_input() ||
         (expected && expected->key && ranges::count(output(1), expected->key, &StoredRecord::key) == 1);
}

const OutputTrace::Sequence& RelatedRequests::written_by(Incarnation process) const {
  static const OutputTrace::Sequence kNoResults;
  const auto found = trace_.sequences.find({process, partition_of(input())});
  return found == trace_.sequences.end() ? kNoResults : found->second;
}

const Neighbour* RelatedRequests::adjacent(Incarnation process, bool later) const {
  const OutputTrace::Sequence& results = written_by(process);
  if (later) {
    const auto next = results.upper_bound(input().offset);
    return next == results.end() ? nullptr : next->second;
  }
  const auto first_result = results.lower_bound(input().offset);
  return first_result == results.begin() ? nullptr : results.lower_bound(std::prev(first_result)->first)->second;
}

/// If no reply has the record's offset, its batch is one without an offset: by its content, or as the last such batch
/// before the next record with a known writer.
const Batch* RelatedRequests::batch_with(const StoredRecord& stored) const {
  const TopicPartition partition{result_.output, stored.partition};
  const Batch* by_content = nullptr;
  std::vector<const Batch*> in_gap;
  bool passed = false;
  for (const Batch* each : calls().batches_to(partition)) {
    const Batch& batch = *each;
    if (batch.covers(stored.offset)) return &batch;
    passed |= batch.offset() > stored.offset;
    if (batch.offset() >= 0 && !passed) in_gap.clear();
    if (batch.offset() >= 0 || !batch.call->arrived() || ranges::count(batches_, &batch) != 0) continue;
    if (by_content == nullptr && batch.holds(stored)) by_content = &batch;
    if (!passed && !batch.is_unpacked()) in_gap.push_back(&batch);
  }
  const auto is_retry = [&](const Batch* each) { return each->sent->digest == in_gap.front()->sent->digest; };
  return by_content == nullptr && !in_gap.empty() && ranges::all_of(in_gap, is_retry) ? in_gap.front() : by_content;
}

std::string RelatedRequests::name() const {
  return names_input() ? "result of " + place_text(input())
                       : fmt::format("result `{}` in {}", result_.text, result_.output);
}

std::string RelatedRequests::consequence() const { return fmt::format("The {} is {}.", name(), damage_text(result_)); }

const ClientCall* commit_after(const Calls& calls, const ClientCall& fetch, const InputEntry& input) {
  return calls.commit_beyond(input, [&](const ClientCall& call) {
    return call.by == fetch.by && call.sent() >= fetch.done() &&
           (call.request->transaction.empty() || commits_transaction(calls.transaction_end(call)));
  });
}

std::span<const ClientCall* const> service_calls(const Calls& calls, Incarnation process, TimeSpan period) {
  return calls.sent_by(process, kServiceApi, period);
}

}  // namespace wavetank::tester
