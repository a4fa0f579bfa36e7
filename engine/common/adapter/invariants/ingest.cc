// ingest: acknowledged ⊆ input log ⊆ attempted, each record once and in its client's order.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "engine/common/adapter/invariants/invariants.h"
#include "engine/common/model/events/events.h"
#include "engine/common/model/record/record.h"

namespace wavetank::adapter {

namespace {

class Ingest final : public Invariant {
 public:
  Ingest(std::vector<IngestEvidence> partitions, Waivers& waivers)
      : partitions_(std::move(partitions)), waivers_(waivers) {}

  void observe(const Event& event) override {
    if (engine::kind_of(event) != engine::EventKind::kPartitionLed) return;
    const auto led = engine::read<engine::events::PartitionLed>(event);
    const uint64_t first_id =
        engine::record_id(static_cast<uint32_t>(led.topic), static_cast<uint32_t>(led.partition), 0);
    inherited_ends_[first_id] = static_cast<uint64_t>(led.end_offset);
  }

  Finding finish(const Availability& /*availability*/) override {
    uint64_t acknowledged = 0;
    uint64_t attempted = 0;
    size_t unread = 0;
    size_t partly_read = 0;
    for (const IngestEvidence& partition : partitions_) {
      if (!partition.read) {
        ++unread;
        continue;
      }
      const uint64_t tail = unreadable_tail(partition);
      if (tail > 0) ++partly_read;
      judge_partition(partition, tail);
      acknowledged += partition.acknowledged;
      for (const auto& [first, end] : partition.timed_out) acknowledged -= end - first;
      attempted += partition.attempted;
    }
    if (unread + partly_read > 0) waivers_.add(WaiverReason::kLogUnreadable);
    if (unread == partitions_.size()) return violations_.finding(unread > 0, "no input log could be read");
    std::string summary = violations_.count() == 0
                              ? fmt::format("{} of {} records acknowledged, all in the log", acknowledged, attempted)
                              : violation_counts();
    if (unread + partly_read > 0)
      summary +=
          fmt::format("; {} of {} partitions could not be read in full", unread + partly_read, partitions_.size());
    Finding finding = violations_.finding(attempted > 0, std::move(summary));
    finding.lost = lost_;
    finding.doubled = doubled_;
    return finding;
  }

 private:
  /// A Kafka leader with too few in-sync replicas does not advance its high watermark. Acknowledged records that it has
  /// inherited above that offset are in its log, but no consumer can read them. Returns their number.
  uint64_t unreadable_tail(const IngestEvidence& partition) const {
    const auto inherited = inherited_ends_.find(partition.first_id);
    const uint64_t read = partition.intact + partition.logged.size();
    if (inherited == inherited_ends_.end() || read >= partition.acknowledged) return 0;
    return partition.acknowledged <= inherited->second ? inherited->second - read : 0;
  }

  /// "3 records lost, 1 record duplicated".
  std::string violation_counts() const {
    std::string text;
    for (const auto& [count, what] : {std::pair{lost_, "lost"},
                                      {doubled_, "duplicated"},
                                      {reordered_, "out of order"},
                                      {unsent_, "never sent"},
                                      {altered_, "altered"}})
      if (count > 0) text += fmt::format("{}{} {}", text.empty() ? "" : ", ", quantity(count, "record"), what);
    return text;
  }

  /// The `tail` records after the highest one that was read are not judged.
  void judge_partition(const IngestEvidence& partition, uint64_t tail) {
    std::vector<uint8_t> seen(partition.attempted);
    std::fill_n(seen.begin(), partition.intact, 1);
    uint64_t highest = partition.intact;  // one past the highest index so far
    for (size_t offset = partition.intact; offset < partition.intact + partition.logged.size(); ++offset) {
      const uint64_t id = partition.logged[offset - partition.intact];
      const uint64_t index = id - partition.first_id;  // wraps far out of range for strangers
      if (index >= partition.attempted) {
        ++unsent_;
        violations_.add(fmt::format("{} offset {}: record id {:x} was never sent", partition.partition, offset, id));
      } else if (seen[index]) {
        ++doubled_;
        violations_.add(fmt::format("{} offset {}: record {} is duplicated", partition.partition, offset, index));
      } else {
        seen[index] = 1;
        if (index < highest) {
          ++reordered_;
          violations_.add(fmt::format("{} offset {}: record {} comes after record {}", partition.partition, offset,
                                      index, highest - 1));
        }
        highest = std::max(highest, index + 1);
      }
    }
    for (const auto& [first, end] : partition.timed_out)
      for (uint64_t index = first; index < std::min(end, partition.attempted); ++index) seen[index] = 1;
    for (uint64_t index = 0; index < std::min(partition.acknowledged, partition.attempted); ++index) {
      if (seen[index] || (index >= highest && index < highest + tail)) continue;
      ++lost_;
      violations_.add(fmt::format("{}: record {} was acknowledged but is not in the log", partition.partition, index));
    }
    for (uint64_t id : partition.altered) {
      ++altered_;
      violations_.add(fmt::format("{}: record {} differs from the record that was sent", partition.partition,
                                  id - partition.first_id));
    }
  }

  std::vector<IngestEvidence> partitions_;
  std::map<uint64_t, uint64_t> inherited_ends_;  ///< by first id: the end of the log when its last leader was elected
  Waivers& waivers_;
  Violations violations_;
  uint64_t lost_ = 0;
  uint64_t doubled_ = 0;
  uint64_t reordered_ = 0;
  uint64_t unsent_ = 0;
  uint64_t altered_ = 0;
};

}  // namespace

harness::InvariantDescription ingest_description() {
  return {.name = "ingest",
          .sentence = "Every acknowledged record is in the input log exactly once and in order.",
          .checks =
              "Each source partition is compared with the records that its producer sent. All acknowledged records "
              "must be present, unaltered and in order, with no duplicates and no other records.",
          .witness = "The partition and the records that are missing, duplicated, reordered or altered.",
          .causes =
              "An unclean leader election truncates the log, a broker acknowledges a batch before it is durable, or a "
              "restarted broker forgets producer sequence numbers.",
          .waivers = {waiver(WaiverReason::kLogUnreadable, "unread records")}};
}

NamedInvariant check_ingest(std::vector<IngestEvidence> partitions, const WaiverReasons& of_run) {
  return make_invariant<Ingest>(ingest_description(), of_run, std::move(partitions));
}

}  // namespace wavetank::adapter
