// Workload: the same face for generated records and for those of a file.
#include "engine/common/adapter/workload/workload.h"

#include <algorithm>
#include <span>

#include "base/check.h"
#include "engine/common/adapter/workload/scaled_source.h"
#include "engine/common/adapter/workload/table_source.h"
#include "engine/common/adapter/workload/workload_source.h"
#include "engine/common/model/record/schema.h"
#include "wavetank/decimal.h"

namespace wavetank::adapter {

Workload::Workload(std::shared_ptr<const Source> source)
    : source_(std::move(source)), decimals_(source_->value_decimals()) {}

Workload Workload::with_source(std::shared_ptr<const Source> source) const {
  Workload other = *this;
  other.source_ = std::move(source);
  return other;
}

uint32_t Workload::partitions() const { return source_->target().partitions; }
uint64_t Workload::count(uint32_t partition) const { return source_->count(partition); }

uint64_t Workload::total() const { return source_->total(); }

Arrival Workload::at(uint32_t partition, uint64_t index) const {
  CHECK(index < count(partition), "record {} of {}", index, count(partition));
  Arrival arrival{source_->arrival(partition, index), {}};
  fill(partition, index, 1, &arrival.record);
  return arrival;
}

Time Workload::arrival(uint32_t partition, uint64_t index) const { return source_->arrival(partition, index); }

uint64_t Workload::arrived_by(uint32_t partition, Time now) const { return source_->arrived_by(partition, now); }

void Workload::fill(uint32_t partition, uint64_t first, uint64_t count, engine::Record* out) const {
  CHECK(first + count <= this->count(partition), "records {}+{} of {}", first, count, this->count(partition));
  source_->fill(partition, first, count, out);
  if (factor_ != 1)
    for (engine::Record& record : std::span(out, count)) record.value *= factor_;
}

uint32_t Workload::width() const { return source_->width(); }

void Workload::fill_rows(uint32_t partition, uint64_t first, uint64_t count, engine::Record* out) const {
  CHECK(first + count <= this->count(partition), "records {}+{} of {}", first, count, this->count(partition));
  if (count == 0) return;
  source_->fill_rows(partition, first, count, out);
  if (factor_ == 1) return;
  const size_t slots = engine::row_slots(width());
  for (uint64_t i = 0; i < count; ++i) engine::slots_of(*out)[i * slots + engine::kValueSlot] *= factor_;
}

uint64_t Workload::index_of(uint32_t partition, uint64_t number) const { return source_->index_of(partition, number); }
bool Workload::growing(uint32_t partition) const { return source_->growing(partition); }

Time Workload::end() const {
  Time end;
  for (uint32_t partition = 0; partition < partitions(); ++partition)
    if (const uint64_t records = count(partition); records != 0) end = std::max(end, arrival(partition, records - 1));
  return end;
}

std::string Workload::key_text(uint64_t key) const { return source_->key_text(key); }

std::string Workload::value_text(int64_t value) const { return decimal_text(value, decimals_, value_decimals()); }
int Workload::value_decimals() const { return source_->value_decimals(); }

LargestValue Workload::largest_value() const { return source_->largest_value(); }

bool Workload::scale_values(int decimals) {
  CHECK(decimals >= value_decimals(), "{} decimals for a column of {}", decimals, value_decimals());
  const Decimal largest(static_cast<__int128>(largest_value().value), value_decimals());
  if (!scaled_to(largest, decimals)) return false;
  decimals_ = decimals;
  factor_ = saturated_to(1, decimals - value_decimals());
  return true;
}

Extent Workload::extent() const {
  Extent extent = source_->extent();
  // scale_values has checked that each value fits in 64 bits, so none of these products overflows.
  extent.least *= factor_;
  extent.most *= factor_;
  extent.total *= factor_;
  return extent;
}

uint64_t Workload::most_in_window(Duration size) const { return source_->most_in_window(size); }
std::string Workload::description() const { return source_->description(); }

WorkloadResult make_workload(const WorkloadSpec& spec, WorkloadTarget target, const Random& stream,
                             const WorkloadContext& context) {
  WorkloadResult result;
  SourcePointer source = spec.file.empty() ? make_scaled_source(spec, target, context.changes, stream)
                                           : make_file_source(spec, target, result);
  if (!source) return result;
  const std::optional<CapturedTable>& table = context.table;
  if (table) source = (spec.file.empty() ? with_generated_table : with_table_from_file)(std::move(source), table->rows);
  source = with_columns(std::move(source), spec, context.keys, stream);
  if (table && table->adds_op) source = with_change_kinds(std::move(source), *table, stream.child("changes"));
  result.workload.emplace(std::move(source));
  return result;
}

}  // namespace wavetank::adapter
