// Top-N: the best rows of each key, at the end of each tumbling window or continuously.
#include <fmt/format.h>

#include <algorithm>

#include "engine/common/model/operators/keyed_operator.h"
#include "engine/common/model/operators/keyed_types.h"

namespace wavetank::engine {
namespace {

constexpr uint32_t kMaxRanks = 10'000;

const OptionTable& top_n_options() {
  static const OptionTable table(
      "top_n",
      {option("n", &TopNSettings::n, "Number of ranks for each key.").must_be_given(),
       option("by", &TopNSettings::by, "Column that orders the rows. Null comes last."),
       option("order", &TopNSettings::order, "With descending, the largest value has rank 1.")
           .one_of({"descending", "ascending"}),
       option("window", &TopNSettings::window,
              "Length of the tumbling windows that are ranked. 0s: rank all rows and emit each change of a rank."),
       option("ties", &TopNSettings::ties,
              "Equal rows share a rank, as with RANK() in SQL. Otherwise the first to arrive wins. Needs a window."),
       cost_option(&TopNSettings::cost), entry_size_option(&TopNSettings::entry_size)});
  return table;
}

/// Entries are input rows whose time is the end of their window, or 0 without windows. They are sorted by that, then
/// by rank.
class TopN final : public KeyedOperator {
 public:
  TopN(const VertexSpec& vertex, int decimals)
      : TopN(settings_from<TopNSettings>(vertex), vertex.input_schema(0, decimals), vertex.schema.width()) {}

  Sensitivity sensitivity() const override { return Sensitivity::kOrder; }

  void process(Batch records, Emitted& out) override {
    for (size_t i = 0; i < records.size(); ++i) {
      const Record& record = records[i];
      const int64_t end = size_ns_ == 0 ? 0 : window_start(record.time_ns, size_ns_) + size_ns_;
      if (size_ns_ != 0 && end <= watermark())
        out.late.append(records.subspan(i, 1));
      else
        rank(record, end, out.results);
    }
  }

 private:
  TopN(const TopNSettings& settings, const Schema& input, uint32_t result_width)
      : KeyedOperator(result_width, {input.width()}, settings.entry_size),
        n_(settings.n),
        by_(input.find(settings.by).value_or(ColumnRef{}).slot),
        descending_(settings.order == "descending"),
        ties_(settings.ties),
        size_ns_(settings.window.ns),
        width_(input.width()),
        adds_bounds_(result_width > width_ + 1) {}

  /// Higher is better.
  int64_t score(const Record& row) const {
    const int64_t value = slots_of(row)[by_];
    return descending_ || value == kNull ? value : -value;
  }

  void rank(const Record& record, int64_t end, Rows& out) {
    const Batch entries = state().read(record.key);
    const size_t first = first_from(entries, end);
    const size_t last = first_after(entries, end);
    if (last - first >= n_) {
      const int64_t worst = score(entries[first + n_ - 1]);
      if (ties_ ? score(record) < worst : score(record) <= worst) return drop(record);
    }
    size_t index = last;
    while (index > first && score(entries[index - 1]) < score(record)) --index;
    Cell& cell = state().modify(record.key);
    state().insert_row(cell, index, record).time_ns = end;
    size_t kept = std::min(last + 1, first + n_);
    if (ties_ && score(state().at(cell, last)) == score(state().at(cell, kept - 1))) kept = last + 1;
    while (ties_ && kept <= last && score(state().at(cell, kept)) == score(state().at(cell, kept - 1))) ++kept;
    discard(state(), cell, kept, last + 1);
    if (size_ns_ != 0) return state().set_timer(cell, state().at(cell, 0).time_ns);
    for (size_t place = index; place < kept; ++place) {
      Record head = state().at(cell, place);
      head.time_ns = record.time_ns;
      if (place != index) head.fingerprint += record.fingerprint;
      emit_ranked(head, state().at(cell, place), place + 1, out);
    }
  }

  void emit_ranked(const Record& head, const Record& entry, size_t place, Rows& out) {
    int64_t* next = std::copy_n(columns_of(entry), width_, columns_of(emit(out, head)));
    if (adds_bounds_) {
      *next++ = entry.time_ns - size_ns_;
      *next++ = entry.time_ns;
    }
    *next = static_cast<int64_t>(place);
  }

  bool fire_timers(size_t room, Rows& out) override {
    return fire_each(state(), room, out, [&](Cell& cell) {
      const Batch entries = state().entries(cell);
      const size_t count = first_after(entries, entries.front().time_ns);
      size_t place = 1;
      for (size_t i = 0; i < count; ++i) {
        if (i > 0 && (!ties_ || score(entries[i]) != score(entries[i - 1]))) place = i + 1;
        Record head = entries[i];
        --head.time_ns;
        emit_ranked(head, entries[i], place, out);
      }
      if (discard(state(), cell, 0, count)) state().set_timer(cell, state().at(cell, 0).time_ns);
    });
  }

  size_t n_;
  uint32_t by_;
  bool descending_;
  bool ties_;
  int64_t size_ns_;
  uint32_t width_;
  bool adds_bounds_;
};

std::vector<std::string> top_n_mistakes(const VertexSpec& vertex) {
  std::vector<std::string> mistakes = keyed_mistakes(vertex);
  TopNSettings top;
  if (!apply_settings(top_n_options(), &top, vertex.settings)) return mistakes;
  if (top.n < 1 || top.n > kMaxRanks) mistakes.push_back(fmt::format("n must be 1 to {}", kMaxRanks));
  if (top.ties && top.window == 0_s) mistakes.emplace_back("ties needs a window: continuous ranks are unique");
  return mistakes;
}

BoundSchema bind_top_n(const VertexSpec& vertex) {
  BoundSchema schema = common_input(vertex);
  if (!schema) return schema;
  const auto settings = settings_from<TopNSettings>(vertex);
  const std::optional<ColumnRef> by = schema->find(settings.by);
  if (!by) return std::unexpected(SettingError{schema->unknown(settings.by), "by"});
  if (by->column.type == ColumnType::kText)
    return std::unexpected(SettingError{fmt::format("'{}' is text, which has no order", settings.by), "by"});
  if (by->slot == kTimeSlot)
    return std::unexpected(SettingError{"to rank by event time, copy it first with compute: {at: time}", "by"});
  Result<void> added = settings.window > 0_s ? add_window_bounds(*schema) : Result<void>{};
  if (added) added = schema->add({"rank"});
  if (!added) return std::unexpected(SettingError{added.error().message});
  return schema;
}

}  // namespace

VertexType top_n_type() {
  return {.name = "top_n",
          .kind = VertexKind::kOperator,
          .summary = "Ranks the rows of each key by a column and keeps the best.",
          .options = &top_n_options(),
          .make = &make_from_vertex<TopN>,
          .mistakes = &top_n_mistakes,
          .window =
              [](const std::vector<Setting>& settings) {
                return settings_as<TopNSettings>(top_n_options(), settings).window;
              },
          .keyed = true,
          .bind = &bind_top_n,
          .combines = true};
}

}  // namespace wavetank::engine
