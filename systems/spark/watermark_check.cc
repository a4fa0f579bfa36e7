// batch-watermark: the watermark of each batch and the late rows, against the input log.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "engine/operators/keyed_types.h"
#include "engine/record/watermarks.h"
#include "engine/spark/events.h"
#include "systems/spark/invariants.h"

namespace wavetank::spark {
namespace {

std::string watermark_text(int64_t watermark_ns) {
  if (watermark_ns == engine::kNoWatermark) return "none";
  return watermark_ns == engine::kFinalWatermark ? "final" : to_string(Time{watermark_ns});
}

class WatermarkCheck final : public Invariant {
 public:
  WatermarkCheck(const Stages& stages, WatermarkEvidence evidence) : stages_(stages), evidence_(std::move(evidence)) {}

  void observe(const Event& event) override {
    const auto batch = static_cast<size_t>(event.values[0]);
    if (!kTaskLaunched.matches(event) && !kRangeRead.matches(event)) return;
    if (batch >= batches_.size()) batches_.resize(batch + 1, {.ends = std::vector<uint64_t>(stages_.input_partitions)});
    if (kTaskLaunched.matches(event)) {
      batches_[batch].watermarks.try_emplace(event.values[3], event.at);
      return;
    }
    batches_[batch].ends[stages_.input_partition_of(static_cast<uint32_t>(event.values[1]))] =
        static_cast<uint64_t>(event.values[3]);
  }

  Finding finish(const Availability& availability) override {
    if (!stages_.uses_watermark) return check_.finding(availability);
    if (!evidence_.complete) {
      check_.waive("the log could not be read back");
      return check_.finding(availability);
    }
    for (const DroppedRows& dropped : evidence_.dropped)
      for (const engine::Record& row : dropped.rows) late_.insert(row.fingerprint);
    for (size_t p = 0; p < evidence_.input.size(); ++p) scan(p);
    check_watermarks();
    for (const DroppedRows& dropped : evidence_.dropped)
      for (const engine::Record& row : dropped.rows) check_dropped(stages_.vertex(dropped.vertex), row);
    return check_.finding(availability);
  }

 private:
  struct BatchSeen {
    std::map<int64_t, Time> watermarks = {};  ///< that its tasks were given
    std::vector<uint64_t> ends;               ///< by input partition
    std::map<size_t, int64_t> latest_ns = {};
    int64_t allowed_ns = engine::kNoWatermark;  ///< the watermark that the input gives it
  };

  void scan(size_t partition) {
    size_t batch = 0;
    for (const InputRun& run : evidence_.input[partition]) {
      int64_t* latest_ns = nullptr;
      for (size_t i = 0; i < run.rows.size(); ++i) {
        for (; batch < batches_.size() && run.offset + i >= batches_[batch].ends[partition]; ++batch)
          latest_ns = nullptr;
        if (batch == batches_.size()) return;
        if (latest_ns == nullptr)
          latest_ns = &batches_[batch].latest_ns.try_emplace(partition, engine::kNoWatermark).first->second;
        *latest_ns = std::max(*latest_ns, run.rows[i].time_ns);
        if (!late_.empty() && late_.contains(run.rows[i].fingerprint)) batch_of_[run.rows[i].fingerprint] = batch;
      }
    }
  }

  /// A source that has been read to its end may or may not have been seen to be sealed.
  bool exhausted(const Source& source, size_t batch) const {
    for (uint32_t p = source.first; p < source.first + source.partitions; ++p) {
      const std::vector<InputRun>& runs = evidence_.input[p];
      const uint64_t read = batch == 0 ? 0 : batches_[batch - 1].ends[p];
      if (!runs.empty() && read < runs.back().offset + runs.back().rows.size()) return false;
    }
    return true;
  }

  void check_watermarks() {
    std::vector<int64_t> reached_ns(stages_.sources.size(), engine::kNoWatermark);
    for (size_t batch = 0; batch < batches_.size(); ++batch) {
      BatchSeen& seen = batches_[batch];
      const int64_t least_ns = std::ranges::min(reached_ns);
      seen.allowed_ns = engine::kFinalWatermark;
      for (size_t s = 0; s < reached_ns.size(); ++s) {
        const Source& source = stages_.sources[s];
        if (!exhausted(source, batch)) seen.allowed_ns = std::min(seen.allowed_ns, reached_ns[s]);
        for (const auto& [p, latest_ns] : seen.latest_ns)
          if (p - source.first < source.partitions)
            reached_ns[s] = std::max(reached_ns[s], latest_ns - source.delay.ns);
      }
      for (const auto& [watermark_ns, at] : seen.watermarks) {
        if (watermark_ns >= least_ns && watermark_ns <= seen.allowed_ns)
          check_.pass();
        else
          check_.expect(false, at,
                        fmt::format("batch {} ran with the watermark {}, but the input of earlier batches gives {}",
                                    batch, watermark_text(watermark_ns), watermark_text(least_ns)));
      }
    }
  }

  /// A row that combines several inputs cannot be traced to its batch, and is compared with the last one.
  void check_dropped(const engine::VertexSpec& vertex, const engine::Record& row) {
    const auto found = batch_of_.find(row.fingerprint);
    const size_t batch = found == batch_of_.end() ? batches_.size() - 1 : found->second;
    const int64_t watermark_ns = batch == 0 ? engine::kNoWatermark : batches_[batch - 1].allowed_ns;
    int64_t due_ns = row.time_ns;
    if (const int64_t size_ns = engine::window_length(vertex).ns; vertex.type == "window")
      due_ns += size_ns - (row.time_ns % size_ns + size_ns) % size_ns;
    if (due_ns <= watermark_ns) return check_.pass();
    check_.fail(fmt::format("{} dropped a row of time {} in batch {}, but the previous batch's watermark was {}",
                            vertex.name, to_string(Time{row.time_ns}), batch, watermark_text(watermark_ns)));
  }

  const Stages& stages_;
  WatermarkEvidence evidence_;
  std::vector<BatchSeen> batches_;
  std::set<uint64_t> late_;              // fingerprints
  std::map<uint64_t, size_t> batch_of_;  // those of input records
  Checker check_;
};

}  // namespace

std::unique_ptr<Invariant> make_watermark_check(const Stages& stages, WatermarkEvidence evidence) {
  return std::make_unique<WatermarkCheck>(stages, std::move(evidence));
}

}  // namespace wavetank::spark
