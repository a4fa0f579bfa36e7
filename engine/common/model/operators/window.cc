// Tumbling windows: panes by end time, each a flat table of aggregates; snapshots grouped by key group.
#include "engine/common/model/operators/window.h"

#include <algorithm>
#include <numeric>
#include <tuple>
#include <utility>

#include "base/check.h"
#include "wavetank/codec.h"

namespace wavetank::engine {
namespace {

/// Snapshots are written for this many key groups; a restore keeps the groups of its own range.
constexpr uint32_t kSnapshotGroups = 128;

struct PaneEntry {
  int64_t end_ns = 0;
  Aggregate aggregate;
};
BOOST_DESCRIBE_STRUCT(PaneEntry, (), (end_ns, aggregate))

struct WindowState {
  int64_t watermark_ns = kNoWatermark;
  std::vector<uint32_t> group_starts;  ///< where each group begins in `entries`
};
BOOST_DESCRIBE_STRUCT(WindowState, (), (watermark_ns, group_starts))
using Snapshot = std::pair<WindowState, std::vector<PaneEntry>>;

uint32_t group_of(const PaneEntry& entry) { return key_group(entry.aggregate.key, kSnapshotGroups); }

WindowOperator::Kind kind_named(const std::string& name) {
  if (name == "count") return WindowOperator::Kind::kCount;
  if (name == "min") return WindowOperator::Kind::kMin;
  if (name == "max") return WindowOperator::Kind::kMax;
  CHECK(name == "sum", "aggregate {}", name);
  return WindowOperator::Kind::kSum;
}

int64_t window_end(int64_t time_ns, int64_t size_ns) {
  const int64_t remainder = time_ns % size_ns;
  return time_ns - (remainder < 0 ? remainder + size_ns : remainder) + size_ns;
}

template <WindowOperator::Kind kind>
void accumulate(Aggregate& aggregate, int64_t value) {
  if constexpr (kind == WindowOperator::Kind::kCount || kind == WindowOperator::Kind::kSum) {
    aggregate.value = static_cast<int64_t>(static_cast<uint64_t>(aggregate.value) + static_cast<uint64_t>(value));
  } else if constexpr (kind == WindowOperator::Kind::kMin) {
    aggregate.value = aggregate.count == 0 ? value : std::min(aggregate.value, value);
  } else {
    aggregate.value = aggregate.count == 0 ? value : std::max(aggregate.value, value);
  }
}

AggregateSettings settings_of(const std::vector<Setting>& settings) {
  return settings_as<AggregateSettings>(window_options(), settings);
}

}  // namespace

const OptionTable& window_options() {
  static const OptionTable table(
      "window",
      aggregate_options(
          {option("tumbling", &AggregateSettings::size, "Length of the windows, in event time.").must_be_given()},
          true));
  return table;
}

bool is_plain_window(const VertexSpec& vertex) {
  if (vertex.type != "window" || vertex.has_columns()) return false;
  const AggregateSettings settings = settings_of(vertex.settings);
  return settings.allowed_lateness == 0_s && settings.entry_size == ByteSize{};
}

VertexType window_type() {
  return {.name = "window",
          .kind = VertexKind::kOperator,
          .summary = "Aggregates each key over tumbling windows of event time.",
          .options = &window_options(),
          .make = [](const VertexSpec& vertex, int decimals) -> std::unique_ptr<Operator> {
            if (is_plain_window(vertex))
              return std::make_unique<WindowOperator>(settings_of(vertex.settings), decimals);
            return make_fixed_window(settings_of(vertex.settings), vertex.input_schema(0, decimals));
          },
          .mistakes = [](const VertexSpec& vertex) -> std::vector<std::string> {
            AggregateSettings window{.size = 1_ns};
            if (!apply_settings(window_options(), &window, vertex.settings)) return {};
            if (window.size <= 0_s) return {"a window must be longer than 0s"};
            return window.aggregates.empty() && is_plain_window(vertex) ? std::vector<std::string>{}
                                                                        : keyed_mistakes(vertex);
          },
          .window = [](const std::vector<Setting>& settings) { return settings_of(settings).size; },
          .counts = [](const std::vector<Setting>& settings) { return settings_of(settings).aggregate == "count"; },
          .keyed = true,
          .bind = [](const VertexSpec& vertex) { return bind_aggregates(vertex, settings_of(vertex.settings), true); }};
}

WindowOperator::WindowOperator(const AggregateSettings& settings, int decimals)
    : size_ns_(settings.size.ns), kind_(kind_named(settings.aggregate)), one_(saturated_to(1, decimals)) {}

WindowOperator::Pane& WindowOperator::pane_ending(int64_t end_ns) {
  const auto place = std::lower_bound(panes_.begin(), panes_.end(), end_ns,
                                      [](const Pane& pane, int64_t end) { return pane.end_ns < end; });
  if (place != panes_.end() && place->end_ns == end_ns) return *place;
  return *panes_.insert(place, Pane{end_ns, {}});
}

template <WindowOperator::Kind kind>
void WindowOperator::add(Batch records, Emitted& out) {
  // Most neighbours fall into one window: the division is done only when the window changes.
  Pane* pane = nullptr;
  int64_t start = 0;
  int64_t end = 0;
  for (const Record& record : records) {
    if (pane == nullptr || record.time_ns < start || record.time_ns >= end) {
      end = window_end(record.time_ns, size_ns_);
      start = end - size_ns_;
      if (end <= watermark_ns_) {
        out.late.push_back(record);
        pane = nullptr;
        continue;
      }
      pane = &pane_ending(end);
    }
    Aggregate& aggregate = pane->aggregates.at(record.key);
    accumulate<kind>(aggregate, kind == Kind::kCount ? one_ : record.value);
    aggregate.fingerprint += record.fingerprint;
    ++aggregate.count;
  }
}

void WindowOperator::process(Batch records, Emitted& out) {
  switch (kind_) {
    case Kind::kCount:
      return add<Kind::kCount>(records, out);
    case Kind::kSum:
      return add<Kind::kSum>(records, out);
    case Kind::kMin:
      return add<Kind::kMin>(records, out);
    case Kind::kMax:
      return add<Kind::kMax>(records, out);
  }
}

bool WindowOperator::advance(int64_t watermark_ns, size_t room, Emitted& out) {
  watermark_ns_ = std::max(watermark_ns_, watermark_ns);
  auto pane = panes_.begin();
  for (; pane != panes_.end() && pane->end_ns <= watermark_ns_; ++pane, emitted_ = 0) {
    const size_t before = out.results.size();
    out.results.reserve(before + std::min(room, pane->aggregates.size()));
    emitted_ = pane->aggregates.for_some(emitted_, room, [&](const Aggregate& aggregate) {
      out.results.push_back({aggregate.key, pane->end_ns, aggregate.value, aggregate.fingerprint});
    });
    room -= out.results.size() - before;
    if (emitted_ < pane->aggregates.slots()) break;
  }
  const bool all = pane == panes_.end() || pane->end_ns > watermark_ns_;
  panes_.erase(panes_.begin(), pane);
  return all;
}

std::optional<Account> WindowOperator::account() const {
  Account account;
  for (const Pane& pane : panes_)
    pane.aggregates.for_each([&](const Aggregate& aggregate) { account.kept += aggregate.fingerprint; });
  return account;
}

Bytes WindowOperator::snapshot() {
  CHECK(emitted_ == 0, "a snapshot of a window whose results have left in part");
  WindowState state{watermark_ns_, std::vector<uint32_t>(kSnapshotGroups + 1)};
  uint32_t total = 0;
  for (const Pane& pane : panes_)
    pane.aggregates.for_each([&](const Aggregate& aggregate) {
      ++state.group_starts[key_group(aggregate.key, kSnapshotGroups) + 1];
      ++total;
    });
  for (uint32_t group = 0; group < kSnapshotGroups; ++group) state.group_starts[group + 1] += state.group_starts[group];

  std::vector<uint32_t> next = state.group_starts;
  std::vector<PaneEntry> entries(total);
  for (const Pane& pane : panes_)
    pane.aggregates.for_each([&](const Aggregate& aggregate) {
      entries[next[key_group(aggregate.key, kSnapshotGroups)]++] = {pane.end_ns, aggregate};
    });
  return encode(std::pair(std::move(state), std::move(entries)));
}

uint64_t WindowOperator::state_bytes() const {
  uint64_t entries = 0;
  for (const Pane& pane : panes_) entries += pane.aggregates.size();
  return entries * sizeof(PaneEntry);
}

/// An aggregate has changed if it holds more records. What is gone had its window end.
Bytes WindowOperator::changes(const Bytes& before, const Bytes& now) {
  const auto old = decode<Snapshot>(before);
  auto changed = decode<Snapshot>(now);
  if (!old || !changed) return now;
  auto& [state, entries] = *changed;
  const auto place = [](const PaneEntry& entry) { return std::tuple(entry.end_ns, entry.aggregate.key); };
  std::vector<PaneEntry> known = old->second;
  std::ranges::sort(known, {}, place);
  std::erase_if(entries, [&](const PaneEntry& entry) {
    const auto same = std::ranges::lower_bound(known, place(entry), {}, place);
    return same != known.end() && place(*same) == place(entry) && same->aggregate.count == entry.aggregate.count;
  });
  std::ranges::fill(state.group_starts, 0);
  for (const PaneEntry& entry : entries) ++state.group_starts[group_of(entry) + 1];
  std::partial_sum(state.group_starts.begin(), state.group_starts.end(), state.group_starts.begin());
  return encode(*changed);
}

Result<void> WindowOperator::restore_changes(const Bytes& bytes, KeyGroupRange range) {
  if (auto restored = restore(bytes, range); !restored) return restored;
  std::erase_if(panes_, [&](const Pane& pane) { return pane.end_ns <= watermark_ns_; });
  return {};
}

Result<void> WindowOperator::restore(const Bytes& bytes, KeyGroupRange range) {
  auto decoded = decode<Snapshot>(bytes);
  if (!decoded) return std::unexpected(decoded.error());
  const auto& [state, entries] = *decoded;
  if (state.group_starts.size() != kSnapshotGroups + 1 || state.group_starts.back() != entries.size())
    return make_error(ErrorCode::kCorrupt, "the key groups of a window snapshot are inconsistent");
  watermark_ns_ = std::max(watermark_ns_, state.watermark_ns);
  for (const PaneEntry& entry : entries) {
    if (!range.contains(key_group(entry.aggregate.key, range.groups))) continue;
    pane_ending(entry.end_ns).aggregates.at(entry.aggregate.key) = entry.aggregate;
  }
  return {};
}

}  // namespace wavetank::engine
