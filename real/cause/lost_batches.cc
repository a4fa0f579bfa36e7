// A result that is the same in every run is recognised by its digest. If it has a timestamp, or its batch is
// compressed, the proof is by counting: the batch has more missing records than the process had other results to put
// into it.
#include "real/cause/lost_batches.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "real/kafka/batches.h"

namespace wavetank::real {
namespace {

uint32_t key_digest(const StoredRecord& record) { return digest_of(record.key.value_or("")); }

class LostBatchSearch {
 public:
  explicit LostBatchSearch(const Trail& trail)
      : trail_(trail), calls_(trail.calls()), in_order_(!trail.longest_overtaken()) {
    for (const StoredRecord& each : trail.output()) {
      contents_.emplace(key_digest(each), digest_of(each.value.value_or("")));
      places_.emplace(each.partition, each.offset);
    }
    if (const std::optional<StoredRecord>& expected = trail.result().expected) learn_from(*expected);
    list_other_losses();
  }

  bool is_carrier(const Batch& batch) const {
    if (batch.partition.topic != trail_.result().output) return false;
    if (exact_ != nullptr && batch.holds(*exact_)) return true;
    if (trail_.neighbours().empty() || (routed_ != nullptr && routed_->partition != batch.partition.partition) ||
        !was_fetched(trail_.input(), batch) || (in_order_ && is_after_its_turn(batch)))
      return false;
    // A digest alone does not show that a record is missing, because secrets in the output are masked.
    int64_t missing = batch.is_unpacked() ? std::ssize(missing_keys(batch)) : batch.sent->records;
    if (missing > 0) missing = std::min(missing, missing_records(batch));
    return missing > 0 && missing > other_losses_for(batch) + other_results_for(batch);
  }

  bool repeats(const Batch& batch, const Batch& carrier) const {
    if (batch.partition.topic != carrier.partition.topic) return false;
    if (exact_ != nullptr && batch.holds(*exact_)) return true;
    const auto is_repeated = [&](uint32_t value) { return std::ranges::count(batch.sent->values, value) != 0; };
    // The oldest records have no digests.
    return (batch.sent->digest != 0 && batch.sent->digest == carrier.sent->digest) ||
           (carrier.is_unpacked() && std::ranges::all_of(carrier.sent->values, is_repeated));
  }

 private:
  struct OtherLoss {
    const InputEntry* input;
    const StoredRecord* expected;  ///< may be null
  };

  /// What both fault-free runs agree on also holds for this run.
  void learn_from(const StoredRecord& expected) {
    const auto is_equal = [&](const StoredRecord& each) {
      return each.key == expected.key && each.value == expected.value;
    };
    if (std::ranges::count_if(trail_.output(2), is_equal) == 1) exact_ = &expected;
    const auto same_key = std::ranges::find(trail_.output(2), expected.key, &StoredRecord::key);
    if (expected.key && same_key != trail_.output(2).end() && same_key->partition == expected.partition)
      routed_ = &expected;
    for (const StoredRecord& each : trail_.output(1))
      if (exact_ != nullptr) contents_.emplace(key_digest(each), digest_of(each.value.value_or("")));
  }

  /// Without a reference, any input that has no result may have lost one.
  void list_other_losses() {
    const std::vector<InputEntry>& input = calls_.record().input;
    const DamagedResult& own = trail_.result();
    for (const DamagedResult& each : trail_.evidence().damaged)
      if (each.kind == own.kind && each.output == own.output && each.expected && !each.inputs.empty() && &each != &own)
        other_losses_.push_back({&input[each.inputs.back()], &*each.expected});
    if (own.expected) return;
    std::set<size_t> known(own.inputs.begin(), own.inputs.end());
    for (const TracedResult& each : trail_.evidence().results)
      if (each.output.topic == own.output) known.insert(each.input);
    for (size_t i = 0; i < input.size(); ++i)
      if (!known.contains(i)) other_losses_.push_back({&input[i], nullptr});
  }

  bool was_fetched(const InputEntry& input, const Batch& batch) const {
    return calls_.delivery_to(batch.call->by, input, batch.call->sent()) != nullptr;
  }

  bool follows(const InputEntry& other) const {
    const InputEntry& own = trail_.input();
    return other.offset > own.offset && other.partition == own.partition && other.topic == own.topic;
  }

  /// An application that keeps the order cannot send the result of a later record first.
  bool competes(const InputEntry& other, const Batch& batch) const {
    return !(in_order_ && follows(other)) && was_fetched(other, batch);
  }

  bool is_after_its_turn(const Batch& batch) const {
    return std::ranges::any_of(trail_.neighbours(), [&](const Neighbour& each) {
      return each.writer != nullptr && each.writer->by == batch.call->by && each.written() < batch.call->sent() &&
             follows(*each.input) && each.result->output == batch.partition;
    });
  }

  /// Of the records in an unpacked batch that could be the lost one.
  std::vector<uint32_t> missing_keys(const Batch& batch) const {
    std::vector<uint32_t> keys;
    for (size_t i = 0; i < batch.sent->keys.size(); ++i)
      if (const uint32_t key = batch.sent->keys[i];
          !contents_.contains({key, batch.sent->values[i]}) && (routed_ == nullptr || key == key_digest(*routed_)))
        keys.push_back(key);
    return keys;
  }

  int64_t missing_records(const Batch& batch) const {
    const std::vector<Batch>& all = calls_.batches();
    if (std::ranges::any_of(all, [&](const Batch& other) { return batch.collides_with(other); }))
      return batch.sent->records;
    if (const int32_t partition = batch.partition.partition; batch.offset() >= 0)
      return batch.sent->records -
             std::distance(
                 places_.lower_bound({partition, batch.offset()}),
                 places_.lower_bound({partition, batch.offset() + std::max<int64_t>(batch.sent->records, 0)}));
    const bool stored = std::ranges::any_of(all, [&](const Batch& other) {
      return other.sent->digest == batch.sent->digest && other.partition == batch.partition && other.accepted();
    });
    return stored ? 0 : batch.sent->records;
  }

  int64_t other_losses_for(const Batch& batch) const {
    return std::ranges::count_if(other_losses_, [&](const OtherLoss& each) {
      const bool elsewhere = routed_ != nullptr && each.expected != nullptr &&
                             (each.expected->partition != routed_->partition ||
                              (batch.is_unpacked() && each.expected->key != routed_->key));
      return !elsewhere && competes(*each.input, batch);
    });
  }

  /// A result that was stored later may have been in the batch too, and then been retried or replayed.
  int64_t other_results_for(const Batch& batch) const {
    const std::vector<uint32_t> keys = batch.is_unpacked() ? missing_keys(batch) : std::vector<uint32_t>();
    const bool retries = batch.call->request->field("Acks") != "0" && batch.offset() < 0;
    std::set<size_t> inputs;
    for (const Neighbour& each : trail_.neighbours()) {
      if (each.written() <= batch.call->sent() || (each.result->keyed && each.result->output != batch.partition))
        continue;
      if (batch.is_unpacked() && std::ranges::count(keys, key_digest(*each.stored)) == 0) continue;
      if ((retries || calls_.deliveries(*each.input).size() > 1) && competes(*each.input, batch))
        inputs.insert(each.result->input);
    }
    return std::ssize(inputs);
  }

  const Trail& trail_;
  const Calls& calls_;
  bool in_order_;
  const StoredRecord* exact_ = nullptr;   // the expected record, if its key and value are the same in every run
  const StoredRecord* routed_ = nullptr;  // likewise, if its key and partition are
  std::set<std::pair<uint32_t, uint32_t>> contents_;  // the keys and values of records that are known to be others
  std::set<std::pair<int32_t, int64_t>> places_;      // the partitions and offsets that the output has
  std::vector<OtherLoss> other_losses_;
};

}  // namespace

std::vector<const Batch*> batches_with_lost_result(const Trail& trail) {
  const LostBatchSearch search(trail);
  std::vector<const Batch*> found;
  for (const Batch& batch : trail.calls().batches()) {
    // Counting finds only the first attempt of a process, because its next batch may have the next results.
    const auto first = std::ranges::find(found, batch.call->by, [](const Batch* each) { return each->call->by; });
    const bool carries = first == found.end() ? search.is_carrier(batch) : search.repeats(batch, **first);
    if (carries) found.push_back(&batch);
  }
  return found;
}

}  // namespace wavetank::real
