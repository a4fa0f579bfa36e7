// The laws of the verdict by reference, on generated applications: no correct output is blamed, and no damaged one
// passes. The generator knows what is correct from its own model, and shares no code with the judge.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>

#include "env/calendar.h"
#include "real/application/verdict.h"

namespace wavetank::real {
namespace {

constexpr int64_t kLawsBegan = 1'798'703'827'000;

/// A result before it is encoded. `label` is an input's id or a window, or empty.
struct ModelResult {
  std::string key;
  std::string label;
  int64_t number = 0;
  bool counts = true;  ///< false: a later update replaces it
  std::string idempotency_key = {};
};
using ModelResults = std::vector<ModelResult>;

class GeneratedApplication {
 public:
  explicit GeneratedApplication(uint64_t seed) : random_(seed) {
    const int64_t begin = kLawsBegan / 10'000 * 10'000 - (pick(2) == 0 ? 3'600'000 : 31'000'000'000);
    const bool steady = pick(2) == 0;
    for (int64_t i = 0; i < 18; ++i)
      inputs_.push_back({fmt::format("c{}", steady || i < 4 ? i % 2 : pick(2)), fmt::format("o-{}", i), 100 + pick(900),
                         begin + i * 1667 + 7});
  }

  /// With the repetitions and the cached updates that a fault allows.
  ModelResults correct(bool faulty) {
    ModelResults results = all_results();
    std::erase_if(results, [&](const ModelResult& each) {
      return !each.counts && ((logic_ == kWindows && !cached_) || (cached_ && pick(2) == 0));
    });
    if (faulty && (!exactly_once_ || transport_ == kIdempotentCalls)) {
      const int64_t to = 1 + pick(std::ssize(results));
      const ModelResults replayed(results.begin() + pick(to), results.begin() + to);
      results.insert(results.begin() + to, replayed.begin(), replayed.end());
    }
    return results;
  }

  ModelResults damaged() {
    ModelResults results = correct(true);
    ModelResult victim{.counts = false};
    while (!victim.counts) victim = results.begin()[pick(std::ssize(results))];
    const auto is_victim = [&](const ModelResult& each) {
      return each.counts && each.key == victim.key && each.label == victim.label;
    };
    const int64_t kind = pick(5);
    if (kind == 0 && exactly_once_ && logic_ != kRunningTotal && !(logic_ == kWindows && cached_)) {
      results.emplace_back(victim).idempotency_key += "-fresh";
    } else if (kind == 1 && transport_ == kIdempotentCalls && !is_victim(results.front())) {
      for (ModelResult& each : results)
        if (is_victim(each)) each.idempotency_key = results.front().idempotency_key;
    } else if (kind <= 2) {
      const int64_t error = (exactly_once_ || logic_ == kEvents) && pick(2) == 0 ? 1 : -1;
      for (ModelResult& each : results) each.number += is_victim(each) ? error : 0;
    } else {
      std::erase_if(results, [&](const ModelResult& each) {
        return is_victim(each) || (kind == 3 && each.key == victim.key && each.label == victim.label);
      });
    }
    return results;
  }

  Finding judge(const ModelResults& own) {
    Record record{.header = {.began_unix_ms = kLawsBegan}, .streams = {{"in", Stream::Kind::kInput}}};
    if (encoding_ == kAvro)
      record.header.schemas = {{"out", R"({"type": "record", "name": "r", "fields": [{"name": "who", "type": "string"},
        {"name": "tag", "type": "string"}, {"name": "amount", "type": "long"}, {"name": "note", "type": "string"}]})"}};
    for (const Input& input : inputs_) {
      const int64_t offset = std::ssize(record.input);
      record.input.push_back({.topic = "in", .partition = 0, .offset = offset});
      record.streams[0].records.push_back({.offset = offset,
                                           .key = input.key,
                                           .value = fmt::format(R"({{"id": "{}", "who": "{}", "cents": {}, "ts": {}}})",
                                                                input.id, input.key, input.cents, input.time)});
    }
    for (const uint32_t run : {1U, 2U, 0U}) record.streams.push_back(stream_of(run == 0 ? own : correct(false), run));
    scenarios::RunResult result;
    judge_by_reference({.outputs = {{"out", exactly_once_ ? "exactly_once" : "at_least_once"}}}, record, true, result);
    return result.findings.at(0);
  }

  std::string shape() const {
    return fmt::format("logic {}, cached {}, transport {}, encoding {}, notation {}, note {}", logic_, cached_,
                       transport_, encoding_, notation_, note_);
  }

  /// Nothing marks a bare index as a window, so the judge may ask.
  bool is_ambiguous() const { return logic_ == kWindows && cached_ && notation_ == 2; }

 private:
  enum : int64_t { kEvents, kEventsWithTotal, kRunningTotal, kWindows };
  enum : int64_t { kKeyedTopic, kKeylessTopic, kIdempotentCalls, kArrays, kWrappedArrays, kLines };
  enum : int64_t { kJson, kJsonInText, kCsv, kProtobuf, kAvro };
  struct Input {
    std::string key;
    std::string id;
    int64_t cents = 0;
    int64_t time = 0;
  };

  int64_t pick(int64_t bound) { return static_cast<int64_t>(random_() % static_cast<uint64_t>(bound)); }

  std::string window_of(const Input& input) const {
    const int64_t start = input.time / 10'000 * 10'000;
    return notation_ == 0 ? to_iso8601(start * 1'000'000)
                          : std::to_string(notation_ == 1 ? start : 1 + start / 10'000 - inputs_[0].time / 10'000);
  }

  ModelResults all_results() {
    ModelResults results;
    std::map<std::string, int64_t> totals;
    for (const Input& input : inputs_) {
      const std::string label = logic_ == kWindows ? window_of(input) : logic_ == kRunningTotal ? "" : input.id;
      int64_t& total = totals[input.key + (logic_ == kWindows ? label : "")];
      total += sums_ ? input.cents : 1;
      for (ModelResult& earlier : results) earlier.counts &= earlier.key != input.key || earlier.label != label;
      results.push_back(
          {input.key, label, logic_ == kEvents ? 3 * input.cents : total, true, fmt::format("{:x}", random_())});
    }
    return results;
  }

  /// Text with something that varies by itself.
  std::string note(uint32_t run) {
    const int64_t now = kLawsBegan - (run == 0 ? 0 : 300'000) + pick(10'000);
    const std::string notes[] = {"plain",
                                 std::to_string(now),
                                 std::to_string(now / 1000),
                                 "done, at " + to_iso8601(now * 1'000'000),
                                 fmt::format("ref {:08x}-0000-4000-8000-{:012x} ok", random_() >> 32, random_() >> 16),
                                 fmt::format("pay_{:x}", random_())};
    return notes[note_];
  }

  static std::string varint(uint64_t number) {
    std::string bytes;
    for (; number >= 128; number >>= 7) bytes += static_cast<char>(number | 128);
    return bytes + static_cast<char>(number);
  }

  std::string encoded(const ModelResult& result, const std::string& text) const {
    const auto sized = [&](const std::string& bytes) {
      return varint(bytes.size() * (encoding_ == kAvro ? 2 : 1)) + bytes;
    };
    const auto number = static_cast<uint64_t>(result.number);
    if (encoding_ == kCsv) return fmt::format(R"({},{},"{}",{})", result.key, result.label, text, number);
    if (encoding_ == kProtobuf)
      return "\x0a" + sized(result.key) + "\x12" + sized(result.label) + "\x18" + varint(number) + '"' + sized(text);
    if (encoding_ == kAvro)
      return std::string("\0\0\0\0\7", 5) + sized(result.key) + sized(result.label) + varint(2 * number) + sized(text);
    const std::string inner = fmt::format(R"({{"amount": {}, "note": "{}"}})", number, text);
    return fmt::format(R"({{"who": "{}", "tag": "{}", "data": {}}})", result.key, result.label,
                       encoding_ == kJson ? inner : fmt::format("{:?}", inner));
  }

  Stream stream_of(const ModelResults& results, uint32_t run) {
    Stream stream{.name = "out",
                  .kind = transport_ < kIdempotentCalls ? Stream::Kind::kTopic : Stream::Kind::kCalls,
                  .reference = run};
    for (auto next = results.begin(); next != results.end();) {
      StoredRecord record{.offset = std::ssize(stream.records)};
      if (transport_ != kKeylessTopic) record.key = transport_ == kKeyedTopic ? next->key : "POST /results";
      if (transport_ == kIdempotentCalls) record.headers = {{"idempotency-key", next->idempotency_key}};
      std::vector<std::string> items;
      for (int64_t left = transport_ < kArrays || (run != 0 && slow_) ? 1 : 1 + pick(4);
           left > 0 && next != results.end(); --left)
        items.push_back(encoded(*next++, note(run)));
      record.value = transport_ == kArrays ? fmt::format("[{}]", fmt::join(items, ","))
                     : transport_ == kWrappedArrays
                         ? fmt::format(R"({{"size": {}, "items": [{}]}})", items.size(), fmt::join(items, ","))
                         : fmt::format("{}", fmt::join(items, "\n"));
      stream.records.push_back(std::move(record));
    }
    return stream;
  }

  std::mt19937_64 random_;
  int64_t logic_ = pick(4);
  bool cached_ = logic_ >= kRunningTotal && pick(2) == 0;
  int64_t transport_ = cached_ || logic_ == kRunningTotal ? 0 : pick(6);
  int64_t encoding_ = pick(transport_ < kIdempotentCalls ? 5 : transport_ == kLines ? 3 : 2);
  int64_t notation_ = pick(3);
  int64_t note_ = pick(6);
  bool sums_ = pick(2) == 0;
  bool slow_ = pick(2) == 0;  // without faults, each batch has one result
  bool exactly_once_ = pick(2) == 0;
  std::vector<Input> inputs_;
};

constexpr uint64_t kGeneratedApplications = 200;

/// `--gtest_random_seed=N` tries other applications.
uint64_t application_seed(uint64_t number) {
  return static_cast<uint64_t>(GTEST_FLAG_GET(random_seed)) * kGeneratedApplications + number;
}

TEST(ReferenceLaws, property_a_correct_output_passes) {
  for (uint64_t i = 0; i < kGeneratedApplications; ++i) {
    GeneratedApplication application(application_seed(i));
    const Finding finding = application.judge(application.correct(true));
    EXPECT_TRUE(finding.verdict == Verdict::kHolds ||
                (finding.verdict == Verdict::kWaived && application.is_ambiguous()))
        << fmt::format("{}, {}: {} {}", i, application.shape(), finding.witnesses, finding.waivers);
  }
}

TEST(ReferenceLaws, property_no_damaged_output_passes) {
  for (uint64_t i = 0; i < kGeneratedApplications; ++i) {
    GeneratedApplication application(application_seed(i));
    const Finding finding = application.judge(application.damaged());
    EXPECT_NE(finding.verdict, Verdict::kHolds) << fmt::format("{}, {}: {}", i, application.shape(), finding.summary);
  }
}

}  // namespace
}  // namespace wavetank::real
