// Timeout: reports a key that has had no record for a span of event time.
#include <algorithm>

#include "engine/common/model/operators/keyed_operator.h"
#include "engine/common/model/operators/keyed_types.h"

namespace wavetank::engine {
namespace {

const OptionTable& timeout_options() {
  static const OptionTable table(
      "timeout", {option("after", &TimeoutSettings::after, "Event time without a record after which a key is reported.")
                      .must_be_given(),
                  cost_option(&TimeoutSettings::cost), entry_size_option(&TimeoutSettings::entry_size)});
  return table;
}

/// Records may be out of order, so a key can have several periods of activity that the watermark has not passed. An
/// entry is the latest row of one period, with the fingerprints of all its rows and one more column: its first time.
class Timeout final : public KeyedOperator {
 public:
  Timeout(const VertexSpec& vertex, int /*decimals*/)
      : KeyedOperator(vertex.schema.width(), {vertex.schema.width()},
                      settings_from<TimeoutSettings>(vertex).entry_size),
        after_ns_(settings_from<TimeoutSettings>(vertex).after.ns),
        width_(vertex.schema.width() - 1) {}

  Sensitivity sensitivity() const override { return Sensitivity::kOrder; }

  void process(Batch records, Emitted& out) override {
    for (size_t i = 0; i < records.size(); ++i) {
      const Record& record = records[i];
      const int64_t deadline = record.time_ns + after_ns_;
      const Batch periods = state().read(record.key);
      const size_t index = first_from(periods, record.time_ns - after_ns_);
      const bool extends = index < periods.size() && columns_of(periods[index])[width_] <= deadline;
      if (!extends && deadline <= watermark()) {
        out.late.append(records.subspan(i, 1));
        continue;
      }
      Cell& cell = state().modify(record.key);
      if (!extends) first_time(state().insert(cell, index, {.time_ns = record.time_ns})) = record.time_ns;
      absorb(state().at(cell, index), record, record.time_ns);
      if (index + 1 < cell.size && first_time(state().at(cell, index + 1)) <= deadline) {
        Record& next = state().at(cell, index + 1);
        absorb(state().at(cell, index), next, first_time(next));
        next.fingerprint = 0;
        discard(state(), cell, index + 1, index + 2);
      }
      state().set_timer(cell, state().at(cell, 0).time_ns + after_ns_);
    }
  }

 private:
  int64_t& first_time(Record& period) const { return columns_of(period)[width_]; }

  void absorb(Record& period, const Record& row, int64_t first_ns) const {
    const uint64_t fingerprint = period.fingerprint + row.fingerprint;
    if (row.time_ns >= period.time_ns) std::copy_n(slots_of(row), row_slots(width_), slots_of(period));
    period.fingerprint = fingerprint;
    first_time(period) = std::min(first_time(period), first_ns);
  }

  bool fire_timers(size_t room, Rows& out) override {
    return fire_each(state(), room, out, [&](Cell& cell) {
      const Record& period = state().at(cell, 0);
      Record& alert = emit(out, period);
      alert.time_ns += after_ns_;
      *std::copy_n(columns_of(period), width_, columns_of(alert)) = period.time_ns;
      if (discard(state(), cell, 0, 1)) state().set_timer(cell, state().at(cell, 0).time_ns + after_ns_);
    });
  }

  int64_t after_ns_;
  uint32_t width_;  ///< of the input
};

BoundSchema bind_timeout(const VertexSpec& vertex) {
  BoundSchema schema = common_input(vertex);
  if (!schema) return schema;
  if (const Result<void> added = schema->add({"last_seen", ColumnType::kTime}); !added)
    return std::unexpected(SettingError{added.error().message});
  return schema;
}

}  // namespace

VertexType timeout_type() {
  return {.name = "timeout",
          .kind = VertexKind::kOperator,
          .summary = "Emits the last row of a key once the key has been silent for a span of event time.",
          .options = &timeout_options(),
          .make = &make_from_vertex<Timeout>,
          .mistakes = &keyed_mistakes,
          .window =
              [](const std::vector<Setting>& settings) {
                return settings_as<TimeoutSettings>(timeout_options(), settings).after;
              },
          .keyed = true,
          .bind = &bind_timeout};
}

}  // namespace wavetank::engine
