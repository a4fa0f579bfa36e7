// Conversions between simulated and real units. Without weights, each is the identity.
#include "engine/kafka_streams/weights.h"

#include <algorithm>

#include "engine/record/batch.h"

namespace wavetank::kafka_streams {
namespace {

/// The commits in which a task writes 10,000 records, at 600 records a second and one commit a second.
constexpr uint64_t kTypicalCommits = 16;

uint64_t entry_bytes(const Application& application, const Changelog& changelog) {
  return changelog.row_bytes * application.weight.state;
}

uint64_t real_record_bytes(const Application& application, const Changelog& changelog) {
  return std::max<uint64_t>(1, entry_bytes(application, changelog) / entry_weight(application));
}

}  // namespace

uint64_t entry_weight(const Application& application) { return application.weight.state; }

uint64_t changelog_bytes(const Application& application, const Changelog& changelog, uint64_t records) {
  return records * real_record_bytes(application, changelog);
}

uint64_t changelog_records(const Application& application, const Changelog& changelog, uint64_t bytes) {
  return bytes / real_record_bytes(application, changelog);
}

uint64_t real_records(const Application& application, const StoreWrite& write) {
  const uint64_t state = entry_weight(application);
  const uint64_t record = application.weight.record;
  const uint64_t growth = std::min(write.growth, write.rows);
  const uint64_t updates = write.rows - growth;
  const uint64_t inputs = record < state ? std::max(updates, write.processed) : updates;
  const uint64_t entries = record > state ? std::max(updates, write.entries) : updates;
  return growth * state + std::min(inputs * record, entries * state);
}

/// The last row of a flush and the transaction marker take an offset each, whatever the weight.
uint64_t changelog_offsets(const Application& application, uint64_t records) {
  const uint64_t rows = records / std::max<uint64_t>(entry_weight(application), application.weight.record);
  return rows + std::min(records - rows, 2 * std::min(rows + 1, kTypicalCommits));
}

uint32_t changelog_fetch_bytes(const Application& application, const Changelog& changelog) {
  return static_cast<uint32_t>(std::max<uint64_t>(
      1, engine::kMaxBatchBytes * engine::row_bytes(changelog.width) / entry_bytes(application, changelog)));
}

uint64_t end_query_offset(const Application& application) {
  return application.weight.state == 1 && application.weight.record == 1 ? 0 : UINT64_MAX;
}

}  // namespace wavetank::kafka_streams
