// Ids are compared as multisets of 64-bit hashes. Two ids with one hash count as a repeated id, which hides a problem
// only if one of them is lost and the other duplicated.
#include "tester/verify/ids/join.h"

#include <algorithm>
#include <bit>
#include <string>

#include "tester/verify/sources/type_remarks.h"
#include "wavetank/check.h"

namespace wavetank::verify {
namespace {

/// What both sides have of one id.
struct IdTally {
  uint64_t hash = 0;
  uint32_t required = 0;
  uint32_t pending = 0;
  uint32_t output = 0;
  uint32_t marked : 31 = 0;  ///< required input records that the marking pass has seen
  uint32_t outside : 1 = 0;
};

/// Kept apart from IdTally, because the plain comparison needs none of it.
struct IdDetail {
  Time due = Time::never();
  uint64_t input_content = 0;
  uint64_t output_content = 0;
  uint32_t input_spelling = 0;  ///< of the last record read
  uint32_t output_spelling = 0;
};

/// If an id is expected once. Of the input of a deduplication, the first record counts, and else the last.
struct IdUpdates {
  LastContent input;
  LastContent output;
};

/// One field of one id. The words add up as the contents in IdDetail do.
struct FieldWords {
  uint64_t input = 0;
  uint64_t output = 0;
  bool has_value = false;
};

Remark header_doubt() {
  return {Remark::Kind::kDoubt,
          "possible-header",
          "The verdict depends on whether the first row of a file is a header or a record.",
          {header_or_none("[input=|output=]")}};
}

std::string first_respelled_field(const Side& input, const Side& output, const JoinSettings& settings) {
  for (size_t i = 0; i < settings.masks.size(); ++i)
    if (settings.masks[i] != 0 && input.hasher().spellings().is_respelled(i, output.hasher().spellings()))
      return input.fields()[i].name;
  return "FIELD";
}

Order reversed(Order order) {
  order.position = -order.position;
  if (order.hint != Order::kNoHint) order.hint = -order.hint;
  return order;
}

class IdJoin {
 public:
  IdJoin(Side& input, Side& output, const JoinSettings& settings)
      : input_(input),
        output_(output),
        settings_(settings),
        upsert_(settings.options.guarantee == Guarantee::kUpsert),
        distinct_(upsert_ || settings.options.deduplicated),
        compared_(input.words() > 0),
        ordered_(distinct_ && compared_),
        detailed_(compared_ || input.has_times),
        spelling_doubt_(spelling_doubt(first_respelled_field(input, output, settings))) {
    for (const ComparedField& field : input.fields())
      if (settings.counts_fields) result_.changed_fields.push_back({field.name, field.named});
  }

  void join(size_t partition) {
    // Twice the sizes, for the growth of vectors; the index has up to four slots for each id.
    const uint64_t bytes_per_id =
        2 * (sizeof(IdTally) + (detailed_ ? sizeof(IdDetail) : 0) + (ordered_ ? sizeof(IdUpdates) : 0)) +
        4 * sizeof(uint32_t) + result_.changed_fields.size() * sizeof(FieldWords);
    const uint64_t ids = std::max(input_.entries(partition), output_.entries(partition));
    passes_ = ids * bytes_per_id / settings_.memory + 1;
    for (pass_ = 0; pass_ < passes_; ++pass_) {
      tallies_.clear();
      details_.clear();
      updates_.clear();
      index_.assign(std::bit_ceil(2 * ids / passes_ + 16), 0);
      for_each(input_, partition, [&](const IdEntry& entry, size_t id) { add_input(entry, id); });
      for_each(output_, partition, [&](const IdEntry& entry, size_t id) { add_output(entry, id); });
      bool wrong = false;
      for (size_t id = 0; id < tallies_.size(); ++id) wrong |= count(id);
      if (wrong) for_each(input_, partition, [&](const IdEntry& entry, size_t id) { mark_input(entry, id); });
      if (!result_.changed_fields.empty()) count_fields(partition);
    }
  }

  OutputResult result() {
    const Counts& counts = result_.counts;
    WAVETANK_CHECK(counts.matched + counts.lost <= counts.expected && counts.duplicated <= counts.extra_copies,
                   "of {} expected records, {} are matched and {} lost; {} are duplicated in {} copies",
                   counts.expected, counts.matched, counts.lost, counts.duplicated, counts.extra_copies);
    result_.timeline = timeline_.timeline();
    return std::move(result_);
  }

 private:
  template <class Visit>
  void for_each(const Side& side, size_t partition, Visit visit) {
    constexpr size_t kAhead = 16;
    side.for_each_batch(partition, scratch_, batch_, [&](const IdBatch& block) {
      const std::vector<IdEntry>& batch = block.entries;
      for (size_t i = 0; i < batch.size(); ++i) {
        if (i + kAhead < batch.size()) __builtin_prefetch(&index_[batch[i + kAhead].hash & (index_.size() - 1)]);
        if (pass_of(batch[i].hash, passes_) == pass_) visit(batch[i], find_or_add(batch[i].hash));
      }
    });
  }

  /// Tallies lie in the order of the input, which the output mostly follows, so only the index is read at random.
  size_t find_or_add(uint64_t hash) {
    if (expected_next_ < tallies_.size() && tallies_[expected_next_].hash == hash) return expected_next_++;
    const size_t mask = index_.size() - 1;
    size_t slot = hash & mask;
    for (; index_[slot] != 0; slot = (slot + 1) & mask)
      if (tallies_[index_[slot] - 1].hash == hash) return (expected_next_ = index_[slot]) - 1;
    tallies_.push_back({hash});
    if (detailed_) details_.emplace_back();
    if (ordered_) updates_.emplace_back();
    index_[slot] = static_cast<uint32_t>(expected_next_ = tallies_.size());
    if (4 * tallies_.size() > 3 * index_.size()) grow_index();
    return tallies_.size() - 1;
  }

  void grow_index() {
    index_.assign(2 * index_.size(), 0);
    for (size_t id = 0; id < tallies_.size(); ++id) {
      size_t slot = tallies_[id].hash & (index_.size() - 1);
      while (index_[slot] != 0) slot = (slot + 1) & (index_.size() - 1);
      index_[slot] = static_cast<uint32_t>(id + 1);
    }
  }

  /// `entry` is in the current batch.
  const Order& order_of(const IdEntry& entry) const {
    return batch_.orders[static_cast<size_t>(&entry - batch_.entries.data())];
  }

  std::span<const uint64_t> words_of(const IdEntry& entry) const {
    return std::span(batch_.words)
        .subspan(static_cast<size_t>(&entry - batch_.entries.data()) * input_.words(), input_.words());
  }

  void add_input(const IdEntry& entry, size_t id) {
    IdTally& tally = tallies_[id];
    const bool first = tally.required + tally.pending == 0;
    ++(entry.exemption() == Exemption::kNone ? tally.required : tally.pending);
    tally.outside = entry.exemption() == Exemption::kOutside && (first || tally.outside != 0);
    if (!detailed_) return;
    IdDetail& detail = details_[id];
    detail.due = first ? entry.time : Time::never();
    const uint64_t content = content_of(words_of(entry), settings_.masks);
    detail.input_content += content & ~kSpellingBits;
    detail.input_spelling = content & kSpellingBits;
    if (ordered_)
      updates_[id].input.add(upsert_ ? order_of(entry) : reversed(order_of(entry)), content & ~kSpellingBits);
  }

  void add_output(const IdEntry& entry, size_t id) {
    IdTally& tally = tallies_[id];
    ++tally.output;
    const bool unmatched = tally.required + tally.pending == 0;
    const bool earlier = (unmatched || tally.outside != 0) && settings_.options.precedes(entry.time);
    if (entry.time != Time::never() && !earlier) timeline_.add_output(entry.time);
    if (unmatched) {
      if (tally.output <= output_.possible_headers(entry.hash))
        undecided(header_doubt());
      else if (tally.output == 1 || !upsert_)
        output_.marks.set(entry.ordinal(), tally.output == 1 ? Marks::kUnmatched : Marks::kDuplicated);
      return;
    }
    if (!detailed_) return;
    IdDetail& detail = details_[id];
    const uint64_t content = content_of(words_of(entry), settings_.masks);
    detail.output_content += content & ~kSpellingBits;
    detail.output_spelling = content & kSpellingBits;
    if (ordered_) updates_[id].output.add(order_of(entry), content & ~kSpellingBits);
    if (tally.output == 1 && tally.outside == 0) add_latency(detail.due, entry.time, result_.latencies, timeline_);
  }

  uint32_t least(const IdTally& tally) const { return distinct_ ? std::min(tally.required, 1U) : tally.required; }
  uint32_t most(const IdTally& tally) const {
    return upsert_ ? UINT32_MAX : distinct_ ? 1 : tally.required + tally.pending;
  }

  /// Whether it is known which input records the output records of an id must equal.
  bool is_comparable(const IdTally& tally) const {
    const uint32_t input = tally.required + tally.pending;
    if (!compared_ || tally.output == 0) return false;
    return distinct_ ? !upsert_ || tally.pending == 0 : input == 1 || input == tally.output;
  }

  /// How often the sum of the output has the sum of the input.
  uint64_t copies(const IdTally& tally) const {
    return !distinct_ && tally.required + tally.pending == 1 ? tally.output : 1;
  }

  bool is_changed(size_t id) const {
    return is_comparable(tallies_[id]) &&
           details_[id].input_content * copies(tallies_[id]) != details_[id].output_content;
  }

  /// Of the updates of an id, only the one with the `settled` content counts.
  void add_words(const IdEntry& entry, size_t id, uint64_t settled, uint64_t FieldWords::*side) {
    const std::span<const uint64_t> words = words_of(entry);
    if (ordered_ && (content_of(words, settings_.masks) & ~kSpellingBits) != settled) return;
    for (size_t field = 0; field < settings_.masks.size(); ++field) {
      FieldWords& sums = field_words_[id * settings_.masks.size() + field];
      sums.*side = (ordered_ ? 0 : sums.*side) + (words[field] & settings_.masks[field] & ~kSpellingBits);
      sums.has_value |= (words[field] & ~kBlankBit) != kNoValue;
    }
  }

  void count_fields(size_t partition) {
    const size_t fields = result_.changed_fields.size();
    field_words_.assign(tallies_.size() * fields, {});
    for_each(input_, partition, [&](const IdEntry& entry, size_t id) {
      add_words(entry, id, details_[id].input_content, &FieldWords::input);
    });
    for_each(output_, partition, [&](const IdEntry& entry, size_t id) {
      add_words(entry, id, details_[id].output_content, &FieldWords::output);
    });
    for (size_t id = 0; id < tallies_.size(); ++id) {
      const IdTally& tally = tallies_[id];
      if (!is_comparable(tally) || tally.outside != 0 || details_[id].input_content == 0 ||
          input_.possible_headers(tally.hash) > 0)
        continue;
      const bool changed = is_changed(id);
      for (size_t field = 0; field < fields; ++field) {
        const FieldWords& words = field_words_[id * fields + field];
        const bool differs = changed && words.input * copies(tally) != words.output;
        result_.changed_fields[field].records += words.has_value || differs ? 1 : 0;
        result_.changed_fields[field].changed += differs ? 1 : 0;
      }
    }
  }

  void undecided(const Remark& doubt) {
    ++result_.counts.undecided;
    add_remark(result_.remarks, doubt);
  }

  /// Sets the contents that count. If only some orders make them equal, the id is undecided and not changed.
  void settle_order(size_t id) {
    const auto& [input, output] = updates_[id];
    IdDetail& detail = details_[id];
    detail.input_content = input.content();
    detail.output_content = output.content();
    if ((input.is_certain() && output.is_certain()) || !input.may_equal(output)) return;
    if (upsert_ ? tallies_[id].pending > 0 : tallies_[id].output == 0) return;
    detail.output_content = detail.input_content;
    if (!input.is_copy_of(output)) undecided(order_doubt());
  }

  /// Whether the guarantee allows the number of copies that the output has too few or too many.
  bool allows(const IdTally& tally) const {
    return settings_.options.guarantee ==
           (tally.output < least(tally) ? Guarantee::kAtMostOnce : Guarantee::kAtLeastOnce);
  }

  /// Whether the id is right if its possible headers are no records.
  bool is_right_without_headers(const IdTally& tally, bool changed) const {
    const uint32_t of_input = input_.possible_headers(tally.hash);
    const uint32_t of_output = output_.possible_headers(tally.hash);
    if (changed) return of_input == tally.required && of_output == tally.output;
    return tally.output + of_input >= least(tally) && tally.output - of_output <= most(tally);
  }

  /// Whether an input record of this id must be marked.
  bool count(size_t id) {
    IdTally& tally = tallies_[id];
    Counts& counts = result_.counts;
    const uint32_t input = tally.required + tally.pending;
    if (input == 0) return false;
    if (tally.outside != 0) return counts.outside += input, false;
    if (ordered_) settle_order(id);
    // The content of a deletion is 0. An id that the output lacks or deletes is right only if the input deletes it too.
    if (upsert_ && details_[id].output_content == 0) tally.output = details_[id].input_content == 0 ? 1 : 0;
    const uint32_t matched = std::min(tally.output, distinct_ ? 1 : input);
    counts.matched += matched;
    counts.expected += std::max(matched, least(tally));
    counts.repeated_ids += input > 1 ? 1 : 0;
    counts.pending += (distinct_ ? 1 : input) - std::max(matched, least(tally));
    const bool changed = is_changed(id);
    if (!changed && tally.output >= least(tally) && tally.output <= most(tally)) {
      if (compared_ && input == 1 && details_[id].input_spelling != 0 && details_[id].output_spelling != 0 &&
          details_[id].input_spelling != details_[id].output_spelling)
        undecided(spelling_doubt_);
      return false;
    }
    if (is_right_without_headers(tally, changed)) {
      if (changed || !allows(tally)) undecided(header_doubt());
      return false;
    }
    counts.different += changed ? 1 : 0;
    if (tally.output < least(tally)) return counts.lost += least(tally) - tally.output, true;
    if (tally.output <= most(tally)) return changed;
    ++counts.duplicated;
    counts.extra_copies += tally.output - most(tally);
    return true;
  }

  void mark_input(const IdEntry& entry, size_t id) {
    IdTally& tally = tallies_[id];
    if (tally.outside != 0 || (entry.exemption() != Exemption::kNone && tally.required > 0)) return;
    const uint32_t copy = tally.marked++;
    if (copy >= tally.output && copy < least(tally))
      input_.marks.set(entry.ordinal(), Marks::kUnmatched);
    else if (copy == 0 && tally.output > most(tally) && !(allows(tally) && is_changed(id)))
      input_.marks.set(entry.ordinal(), Marks::kDuplicated);
    else if (is_changed(id) && (upsert_ ? is_last(entry, id) : copy == 0))
      input_.marks.set(entry.ordinal(), Marks::kChanged);
  }

  bool is_last(const IdEntry& entry, size_t id) const {
    const Order& last = updates_[id].input.order();
    return order_of(entry).partition == last.partition && order_of(entry).position == last.position;
  }

  Side& input_;
  Side& output_;
  const JoinSettings& settings_;
  bool upsert_;
  bool distinct_;  // an id is expected once, however often the input has it
  bool compared_;
  bool ordered_;
  bool detailed_;
  Remark spelling_doubt_;
  uint64_t passes_ = 1;
  uint64_t pass_ = 0;
  std::vector<uint32_t> index_;  // open addressing; 0 is free, else 1 + an index into `tallies_`
  std::vector<IdTally> tallies_;
  std::vector<IdDetail> details_;
  std::vector<IdUpdates> updates_;
  std::vector<FieldWords> field_words_;  // by id, then by field
  size_t expected_next_ = 0;
  std::vector<char> scratch_;
  IdBatch batch_;
  TimelineRecorder timeline_;
  OutputResult result_;
};

}  // namespace

OutputResult join_ids(Side& input, Side& output, std::atomic<size_t>& next, const JoinSettings& settings) {
  IdJoin join(input, output, settings);
  for (size_t partition = next++; partition < kSpillPartitions && !settings.control.stopped(); partition = next++) {
    join.join(partition);
    ++settings.control.done;
  }
  return join.result();
}

}  // namespace wavetank::verify
