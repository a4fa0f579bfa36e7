// Unlisted keys that expire soon. Most are locks or the entries of a cache, so they are not compared as an output is.
// But one that names an input record may be its result, such as a login code, and must not be missing unnoticed.
// A key with a generated name is in only one run, so it is never missed.
#include <fmt/format.h>

#include "base/counted.h"
#include "tester/outputs/doubts.h"
#include "tester/outputs/unlisted_outputs.h"
#include "tester/samples/fields.h"
#include "tester/services/unlisted.h"

namespace wavetank::tester {
namespace {

/// A program may write a key before the input begins, and the store is read after the run has ended.
constexpr Duration kTimeAroundRun = 30_s;

/// The keys of a table in one run, if they live for longer than `least`.
std::set<std::string> keys_outliving(Duration least, const Record& record, const std::string& table, uint32_t run) {
  std::set<std::string> keys;
  for (const Stream& stream : record.streams) {
    if (stream.name != table || stream.reference != run) continue;
    for (const StoredRecord& row : stream.records)
      for (const harness::ClientFact& header : row.headers)
        if (header.name == kShortLivedKey && number_in(header.value).value_or(0) * 1e9L > least.ns)
          keys.insert(row.value.value_or(""));
  }
  return keys;
}

}  // namespace

std::set<std::string> expected_keys(const Record& record, const std::string& table, Duration length) {
  const std::set<std::string> first = keys_outliving(length + kTimeAroundRun, record, table, 1);
  std::set<std::string> keys = keys_outliving(length + kTimeAroundRun, record, table, 2);
  std::erase_if(keys, [&](const std::string& key) { return !first.contains(key); });
  return keys;
}

std::vector<std::string> missing_key_doubts(const ApplicationSpec& spec, const Record& record, size_t excused) {
  std::vector<std::string> doubts;
  for (const Stream& stream : record.streams) {
    if (stream.reference != 0 || !stream.is_unlisted()) continue;
    std::set<std::string> missing = expected_keys(record, stream.name, record.ending.ended - Time{});
    for (const StoredRecord& row : stream.records) missing.erase(row.value.value_or(""));
    if (missing.size() <= excused) continue;
    const std::string problem = stream.unreadable.empty()
                                    ? fmt::format("lacks {} that had not expired yet", quantity(missing.size(), "key"))
                                    : "could not be read: " + stream.unreadable;
    doubts.push_back(fmt::format("{} {}. {}", stream.name, problem, unlisted_advice(spec, stream)));
  }
  return doubts;
}

}  // namespace wavetank::tester
