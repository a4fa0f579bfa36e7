// Window join: all pairs of one key in one tumbling window, emitted when the window ends.
#include "engine/common/model/operators/join_operator.h"

namespace wavetank::engine {
namespace {

const OptionTable& window_join_options() {
  static const OptionTable table(
      "window_join",
      {option("tumbling", &JoinSettings::tumbling, "Length of the windows, in event time.").must_be_given(),
       join_type_option(), cost_option(&JoinSettings::cost), entry_size_option(&JoinSettings::entry_size)});
  return table;
}

/// Entries are input rows whose time is the end of their window, sorted by that. A row whose window has ended goes to
/// the side output.
class WindowJoin final : public JoinOperator {
 public:
  WindowJoin(const VertexSpec& vertex, int decimals)
      : JoinOperator(vertex, decimals),
        size_ns_(settings().tumbling.ns),
        adds_bounds_(vertex.schema.width() > layout().schema.width()) {}

  Sensitivity sensitivity() const override { return Sensitivity::kLateness; }

  void process(Batch records, Emitted& out) override {
    for (const Record& left : records)
      if (const int64_t end = end_of(left); end <= watermark())
        refuse_left(left, out);
      else
        keep(lefts(), left, end);
  }

  void process_second(Batch records, Emitted& out) override {
    for (const Record& right : records)
      if (const int64_t end = end_of(right); end <= watermark())
        refuse_right(right, out);
      else if (has_null_key(right))
        drop(right);
      else
        keep(rights(), right, end);
  }

 private:
  int64_t end_of(const Record& row) const { return window_start(row.time_ns, size_ns_) + size_ns_; }

  static void keep(KeyedState& side, const Record& row, int64_t end) {
    Cell& cell = side.modify(row.key);
    side.insert_row(cell, first_after(side.entries(cell), end), row).time_ns = end;
    side.set_timer(cell, side.at(cell, 0).time_ns);
  }

  void close_first_window(KeyedState& side, Cell& cell) {
    const Batch rows = side.entries(cell);
    if (discard(side, cell, 0, first_after(rows, rows.front().time_ns))) side.set_timer(cell, side.at(cell, 0).time_ns);
  }

  void join_first_window(const Cell& cell, Rows& out) {
    const Batch left_rows = lefts().entries(cell);
    const int64_t end = left_rows.front().time_ns;
    const Batch right_rows = rights().read(cell.key);
    const Batch partners = right_rows.first(first_after(right_rows, end)).subspan(first_from(right_rows, end));
    const auto pair = [&](const Record& left, const Record* right) {
      int64_t* bounds = emit_pair(out, left, right, end - 1);
      if (!adds_bounds_) return;
      bounds[0] = end - size_ns_;
      bounds[1] = end;
    };
    for (const Record& left : left_rows.first(first_after(left_rows, end))) {
      for (const Record& right : partners) pair(left, &right);
      if (partners.empty() && keeps_unmatched()) pair(left, nullptr);
    }
  }

  /// Right rows are deleted only after all left rows have been joined.
  bool fire_timers(size_t room, Rows& out) override {
    const auto join = [&](Cell& cell) {
      join_first_window(cell, out);
      close_first_window(lefts(), cell);
    };
    return fire_each(lefts(), room, out, join) &&
           fire_each(rights(), room, out, [&](Cell& cell) { close_first_window(rights(), cell); });
  }

  int64_t size_ns_;
  bool adds_bounds_;
};

BoundSchema bind_window_join(const VertexSpec& vertex) {
  BoundSchema schema = bind_join(vertex);
  if (!schema) return schema;
  if (const Result<void> added = add_window_bounds(*schema); !added)
    return std::unexpected(SettingError{added.error().message});
  return schema;
}

}  // namespace

VertexType window_join_type() {
  return {.name = "window_join",
          .kind = VertexKind::kOperator,
          .summary = "Joins rows of the same key in the same tumbling window.",
          .options = &window_join_options(),
          .make = &make_from_vertex<WindowJoin>,
          .mistakes = &keyed_mistakes,
          .window =
              [](const std::vector<Setting>& settings) {
                return settings_as<JoinSettings>(window_join_options(), settings).tumbling;
              },
          .keyed = true,
          .bind = &bind_window_join,
          .two_inputs = true};
}

}  // namespace wavetank::engine
