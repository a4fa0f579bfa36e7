// The records are chosen by selection sampling (Knuth's Algorithm S), which gives an exact count in one pass.
#include "engine/common/adapter/workload/resend.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "base/ranges.h"
#include "engine/common/adapter/workload/load_changes.h"
#include "engine/common/adapter/workload/workload_source.h"
#include "engine/common/model/operators/log_source.h"
#include "faults/load_faults.h"

namespace wavetank::adapter {
namespace {

/// The indices are those of the workload without duplicates.
struct Duplicate {
  uint64_t before = 0;  ///< the record that follows it
  Time arrival;
  uint64_t original = 0;
  uint32_t fault = 0;
  uint64_t index = 0;  ///< its own, among all records of the partition
};

using DuplicatesByPartition = std::vector<std::vector<Duplicate>>;

class ResendingSource final : public DecoratedSource {
 public:
  /// The duplicates of each partition ascend by their index.
  ResendingSource(SourcePointer inner, DuplicatesByPartition duplicates)
      : DecoratedSource(std::move(inner)), duplicates_(std::move(duplicates)) {}

  uint64_t count(uint32_t partition) const override { return inner().count(partition) + duplicates_[partition].size(); }
  uint32_t width() const override { return inner().width(); }

  Time arrival(uint32_t partition, uint64_t index) const override {
    const std::vector<Duplicate>& own = duplicates_[partition];
    const auto next = std::ranges::lower_bound(own, index, {}, &Duplicate::index);
    if (next != own.end() && next->index == index) return next->arrival;
    return inner().arrival(partition, index - static_cast<uint64_t>(next - own.begin()));
  }
  uint64_t arrived_by(uint32_t partition, Time now) const override {
    const std::vector<Duplicate>& own = duplicates_[partition];
    const auto later = std::ranges::upper_bound(own, now, {}, &Duplicate::arrival);
    return inner().arrived_by(partition, now) + static_cast<uint64_t>(later - own.begin());
  }

  void fill(uint32_t partition, uint64_t first, uint64_t count, engine::Record* out) const override {
    for_each_run(partition, first, count, [&](uint64_t from, uint64_t records, uint64_t done) {
      inner().fill(partition, from, records, out + done);
    });
    for (uint64_t i = 0; i < count; ++i) out[i].fingerprint = fingerprint_at(partition, first + i);
  }
  void fill_rows(uint32_t partition, uint64_t first, uint64_t count, engine::Record* out) const override {
    const auto row = [&](uint64_t number) {
      return reinterpret_cast<engine::Record*>(engine::slots_of(*out) + number * engine::row_slots(width()));
    };
    for_each_run(partition, first, count, [&](uint64_t from, uint64_t records, uint64_t done) {
      inner().fill_rows(partition, from, records, row(done));
    });
    for (uint64_t i = 0; i < count; ++i) row(i)->fingerprint = fingerprint_at(partition, first + i);
  }

 private:
  uint64_t fingerprint_at(uint32_t partition, uint64_t index) const {
    return engine::fingerprint_of(engine::record_id(target().topic, partition, index));
  }

  /// Splits `count` records from `first` into runs of consecutive inner records. Calls `visit` with the first inner
  /// index of each, its length, and the number of records before it.
  template <class Visit>
  void for_each_run(uint32_t partition, uint64_t first, uint64_t count, Visit visit) const {
    const std::vector<Duplicate>& own = duplicates_[partition];
    auto next = std::ranges::lower_bound(own, first, {}, &Duplicate::index);
    for (uint64_t index = first, end = first + count; index < end;) {
      if (next != own.end() && next->index == index) {
        visit(next->original, 1, index - first);
        ++next;
        ++index;
        continue;
      }
      const uint64_t until = next == own.end() ? end : std::min(end, next->index);
      visit(index - static_cast<uint64_t>(next - own.begin()), until - index, index - first);
      index = until;
    }
  }

  DuplicatesByPartition duplicates_;
};

bool reads_topic(const engine::VertexSpec& source) { return !engine::source_settings(source).captures_changes(); }

bool applies_to(const faults::ResendFault& resend, const engine::VertexSpec& source) {
  return reads_topic(source) && (resend.sources.empty() || ranges::count(resend.sources, source.name) != 0);
}

class DuplicateChoice {
 public:
  DuplicateChoice(const Workload& workload, Random random)
      : workload_(workload), end_(workload.end()), random_(random), chosen_(workload.partitions()) {}

  void choose(const faults::ResendFault& resend, uint32_t fault, Interval period) {
    const auto arrived_before = [&](uint32_t partition, Time at) { return workload_.arrived_by(partition, at - 1_ns); };
    uint64_t records = 0;
    for (uint32_t p = 0; p < workload_.partitions(); ++p)
      records += arrived_before(p, period.ended) - arrived_before(p, period.began);
    constexpr uint64_t kWhole = Probability::always().ppb;
    uint64_t wanted = (records * resend.share.ppb + kWhole - 1) / kWhole;
    for (uint32_t p = 0; p < workload_.partitions(); ++p)
      for (uint64_t index = arrived_before(p, period.began), end = arrived_before(p, period.ended); index < end;
           ++index) {
        if (random_.below(records--) >= wanted) continue;
        --wanted;
        // Duplicates do not lengthen the input.
        const Time sent = workload_.arrival(p, index);
        const Time again = sent + std::min(resend.lag, end_ - sent);
        chosen_[p].push_back({again == sent ? index + 1 : workload_.arrived_by(p, again), again, index, fault});
      }
  }

  /// A fault whose every duplicate comes early tests a shorter lag than it states, so it must have no effect.
  void drop_if_all_early(const faults::ResendFault& resend, uint32_t fault) {
    for (uint32_t p = 0; p < workload_.partitions(); ++p)
      for (const Duplicate& each : chosen_[p])
        if (each.fault == fault && each.arrival - workload_.arrival(p, each.original) == resend.lag) return;
    for (std::vector<Duplicate>& own : chosen_)
      std::erase_if(own, [&](const Duplicate& each) { return each.fault == fault; });
  }

  DuplicatesByPartition in_order() && {
    for (std::vector<Duplicate>& own : chosen_) {
      std::ranges::stable_sort(own, {}, [](const Duplicate& each) { return std::pair(each.before, each.arrival); });
      for (size_t i = 0; i < own.size(); ++i) own[i].index = own[i].before + i;
    }
    return std::move(chosen_);
  }

 private:
  const Workload& workload_;
  Time end_;
  Random random_;
  DuplicatesByPartition chosen_;
};

std::vector<ResentRecord> resent_records(const DuplicatesByPartition& duplicates) {
  std::vector<ResentRecord> resent;
  for (uint32_t p = 0; p < duplicates.size(); ++p)
    for (const Duplicate& duplicate : duplicates[p]) {
      const auto later = std::ranges::upper_bound(duplicates[p], duplicate.original, {}, &Duplicate::before);
      const auto earlier = static_cast<uint64_t>(later - duplicates[p].begin());
      resent.push_back({p, duplicate.fault, duplicate.original + earlier, duplicate.index});
    }
  return resent;
}

/// Why no duplicate can get its lag; "" if one can, or if only a file knows.
std::string wrong_with_lag(const harness::Scenario& scenario, const faults::Fault& fault,
                           const faults::ResendFault& resend) {
  Duration input;
  for (const engine::VertexSpec& source : job_of(scenario).sources()) {
    if (!applies_to(resend, source)) continue;
    const WorkloadSpec& workload = workload_of(scenario, source.name);
    if (!workload.file.empty()) return {};
    input = std::max(input, workload.duration);
  }
  const std::vector<Interval> periods = periods_of(fault, input);
  if (periods.empty() || resend.lag < Time{} + input - periods.front().began) return {};
  return fmt::format(
      "the input ends at {}, before any duplicate with a `lag` of {} is due; set `workload.duration` to at least {}, "
      "or shorten the lag",
      to_string(input), to_string(resend.lag), to_string(periods.front().ended - Time{} + resend.lag));
}

}  // namespace

std::vector<ResentRecord> add_duplicates(const harness::Scenario& scenario, const std::string& source, uint64_t seed,
                                         Workload& workload) {
  const std::vector<faults::Fault>& plan = scenario.faults.faults;
  if (ranges::count(plan, "resend", &faults::Fault::kind) == 0) return {};
  DuplicateChoice choice(workload, Random(seed).child("duplicates").child(source));
  for (uint32_t fault = 0; fault < plan.size(); ++fault)
    if (const auto resend = faults::resend_of(plan[fault]);
        resend && applies_to(*resend, job_of(scenario).vertex(source))) {
      for (const Interval& period : periods_of(plan[fault], workload.end() + 1_ns - Time{}))
        choice.choose(*resend, fault, period);
      choice.drop_if_all_early(*resend, fault);
    }
  DuplicatesByPartition duplicates = std::move(choice).in_order();
  std::vector<ResentRecord> resent = resent_records(duplicates);
  if (!resent.empty())
    workload = workload.with_source(std::make_shared<ResendingSource>(workload.source(), std::move(duplicates)));
  return resent;
}

std::string wrong_with_resend(const harness::Scenario& scenario, const faults::Fault& fault) {
  const std::optional<faults::ResendFault> resend = faults::resend_of(fault);
  if (!resend) return {};
  std::vector<std::string> topics;
  for (const engine::VertexSpec& source : job_of(scenario).sources())
    if (reads_topic(source)) topics.push_back(source.name);
  for (const std::string& source : resend->sources)
    if (ranges::count(topics, source) == 0) return fmt::format("the job has no source '{}' that reads a topic", source);
  if (topics.empty()) return "`resend` needs a source that reads a topic; a table's change log has no producer";
  if (periods_of(fault, workload_of(scenario).duration).size() > kMaxLoadRepetitions)
    return fmt::format("`resend` can be repeated at most {} times", kMaxLoadRepetitions);
  return wrong_with_lag(scenario, fault, *resend);
}

}  // namespace wavetank::adapter
