// A stored result leads to its Produce by its offset, and from there to the fetch of its input.
#include "real/cause/trail.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "real/cause/lost_batches.h"
#include "real/cause/story.h"
#include "real/proxy/protocol.h"

namespace wavetank::real {
namespace {

/// Only the results of this many input records before and after the damaged one are followed, to bound the cost.
constexpr size_t kNeighbourhood = 2000;

}  // namespace

Trail::Trail(const Evidence& evidence, const DamagedResult& result) : evidence_(evidence), result_(result) {
  const Stream* const stream = calls().record().stream(result.output, false);
  in_topic_ = stream == nullptr || stream->kind == Stream::Kind::kTopic;
  if (names_input()) find_neighbours();
  if (!in_topic_) return;
  if (is(DamagedResult::Kind::kLost)) {
    batches_ = batches_with_lost_result(*this);
    return;
  }
  for (const StoredRecord& stored : result.found)
    if (const Batch* const batch = batch_with(stored)) batches_.push_back(batch);
  std::ranges::stable_sort(batches_, {}, [](const Batch* batch) { return batch->call->sent(); });
}

const std::vector<StoredRecord>& Trail::output(uint32_t reference) const {
  static const std::vector<StoredRecord> kNoRecords;
  for (const Stream& stream : calls().record().streams)
    if (stream.name == result_.output && stream.reference == reference && stream.kind != Stream::Kind::kInput)
      return stream.records;
  return kNoRecords;
}

bool Trail::owns_inputs() const {
  const std::optional<StoredRecord>& expected = result_.expected;
  return names_input() ||
         (expected && expected->key && std::ranges::count(output(1), expected->key, &StoredRecord::key) == 1);
}

void Trail::find_neighbours() {
  std::map<std::pair<int32_t, int64_t>, const StoredRecord*> places;
  for (const StoredRecord& each : output()) places[{in_topic_ ? each.partition : -1, each.offset}] = &each;
  const size_t own = result_.inputs.front();
  for (const TracedResult& each : evidence_.results) {
    const auto stored = places.find({each.output.partition, each.offset});
    if (each.output.topic != result_.output || stored == places.end() || each.input == own ||
        std::max(each.input, own) - std::min(each.input, own) > kNeighbourhood)
      continue;
    const InputEntry& input = calls().record().input[each.input];
    Neighbour neighbour{&each, &input, stored->second, nullptr, calls().writer_of(each.output, each.offset)};
    std::vector<const Call*> fetches = calls().deliveries(input);
    std::erase_if(fetches, [&](const Call* fetch) {
      return fetch->done() > neighbour.written() || (neighbour.writer != nullptr && fetch->by != neighbour.writer->by);
    });
    if (fetches.size() == 1 || (neighbour.writer != nullptr && !fetches.empty())) neighbour.fetch = fetches.back();
    neighbours_.push_back(neighbour);
  }
}

/// If no reply has the record's offset, its batch is one without an offset: by its content, or as the last such batch
/// before the next record with a known writer.
const Batch* Trail::batch_with(const StoredRecord& stored) const {
  const TopicPartition partition{result_.output, stored.partition};
  const Batch* by_content = nullptr;
  std::vector<const Batch*> in_gap;
  bool passed = false;
  for (const Batch& batch : calls().batches()) {
    if (batch.partition != partition) continue;
    if (batch.covers(stored.offset)) return &batch;
    passed |= batch.offset() > stored.offset;
    if (batch.offset() >= 0 && !passed) in_gap.clear();
    if (batch.offset() >= 0 || !batch.call->arrived() || std::ranges::count(batches_, &batch) != 0) continue;
    if (by_content == nullptr && batch.holds(stored)) by_content = &batch;
    if (!passed && !batch.is_unpacked()) in_gap.push_back(&batch);
  }
  const auto is_retry = [&](const Batch* each) { return each->sent->digest == in_gap.front()->sent->digest; };
  return by_content == nullptr && !in_gap.empty() && std::ranges::all_of(in_gap, is_retry) ? in_gap.front()
                                                                                           : by_content;
}

std::optional<Duration> Trail::longest_overtaken() const {
  // The first result of each input, by process, input partition and output partition, and then by offset.
  std::map<std::tuple<Incarnation, TopicPartition, int32_t>, std::map<int64_t, const Neighbour*>> flows;
  for (const Neighbour& each : neighbours_)
    if (each.fetch != nullptr && each.written() != Time::never())
      flows[{each.fetch->by, partition_of(*each.input), each.result->output.partition}].emplace(each.input->offset,
                                                                                                &each);
  std::optional<Duration> longest;
  for (const auto& flow : flows) {
    Time first_later = Time::never();
    for (auto each = flow.second.rbegin(); each != flow.second.rend(); ++each) {
      const Neighbour& own = *each->second;
      // The rows of one poll have nearly the same time, in any order.
      if (first_later < own.written() - 10_ms && own.fetch->done() <= first_later)
        longest = std::max(longest.value_or(0_s), own.written() - own.fetch->done());
      first_later = std::min(first_later, own.written());
    }
  }
  return longest;
}

std::string Trail::name() const {
  return names_input() ? "result of " + place_text(input())
                       : fmt::format("result `{}` in {}", result_.text, result_.output);
}

std::string Trail::consequence() const {
  using enum DamagedResult::Kind;
  return fmt::format("The {} is {}.", name(),
                     is(kLost)         ? "missing"
                     : is(kDuplicated) ? "duplicated"
                     : is(kTooLow)     ? "too low"
                                       : "wrong");
}

const Call* commit_after(const Calls& calls, const Call& fetch, const InputEntry& input) {
  return calls.commit_beyond(input, [&](const Call& call) {
    return call.by == fetch.by && call.sent() >= fetch.done() &&
           (call.api() == "OffsetCommit" || commits_transaction(calls.transaction_end(call)));
  });
}

std::vector<const Call*> service_calls(const Calls& calls, Incarnation process, TimeSpan period) {
  std::vector<const Call*> found;
  for (const Call& call : calls.all())
    if (call.by == process && call.sent() >= period.from && call.sent() <= period.to && call.api() == kServiceApi)
      found.push_back(&call);
  return found;
}

}  // namespace wavetank::real
