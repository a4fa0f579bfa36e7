// The two legs: output against the reference, and the input log against what clients sent and were told.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <map>

#include "engine/common/adapter/verdict/output_findings.h"
#include "engine/common/oracle/rows/row_difference.h"
#include "tests/engine/flink/adapter/invariants/judging.h"
#include "wavetank/hash.h"

namespace wavetank::flink {
namespace {

using Words = std::vector<std::string>;

oracle::OutputRow row(uint64_t key, int64_t seconds, int64_t value, std::vector<uint64_t> ids, bool late = false) {
  oracle::OutputRow row{key, seconds * 1'000'000'000, value, 0, late};
  for (uint64_t id : ids) row.fingerprint += mix64(id);
  return row;
}

faults::Finding judged_rows(std::vector<oracle::OutputRow> expected, std::vector<oracle::OutputRow> committed) {
  const oracle::OutputEvidence output{std::move(expected), std::move(committed), name_of_record};
  return judged(adapter::check_guarantee(output));
}

const std::vector<oracle::OutputRow> kExpected = {row(7, 10, 3, {1, 2, 3}), row(7, 20, 1, {4}), row(8, 10, 2, {5, 6})};

TEST(ExactlyOnce, holds_for_the_same_rows_in_any_order) {
  const faults::Finding finding = judged_rows(kExpected, {kExpected[2], kExpected[0], kExpected[1]});
  EXPECT_EQ(finding.verdict, faults::Verdict::kHolds);
  EXPECT_EQ(finding.summary, "3 output records, none lost or duplicated");
  EXPECT_EQ(finding.invariant, "exactly-once");
}

TEST(ExactlyOnce, is_not_exercised_without_output) {
  EXPECT_EQ(judged_rows({}, {}).verdict, faults::Verdict::kNotExercised);
  EXPECT_EQ(adapter::judge_sinks(adapter::guarantee_description(oracle::Guarantee::kExactlyOnce),
                                 adapter::check_guarantee, {})
                .verdict,
            faults::Verdict::kNotExercised);
}

TEST(ExactlyOnce, names_the_record_that_a_result_lacks) {
  const faults::Finding finding = judged_rows(kExpected, {row(7, 10, 2, {1, 3}), kExpected[1], kExpected[2]});
  EXPECT_EQ(finding.verdict, faults::Verdict::kViolated);
  EXPECT_EQ(finding.violations, 1u);
  EXPECT_EQ(finding.summary, "1 input record lost from results");
  EXPECT_EQ(
      finding.witnesses,
      Words{"the result of key 7 at 1970-01-01T00:00:10Z lacks input record events/0 record 2 (value 2, expected 3)"});
}

TEST(ExactlyOnce, names_the_record_that_a_result_counts_twice) {
  const faults::Finding finding = judged_rows(kExpected, {row(7, 10, 4, {1, 2, 2, 3}), kExpected[1], kExpected[2]});
  EXPECT_EQ(finding.witnesses, Words{"the result of key 7 at 1970-01-01T00:00:10Z double-counts input record events/0 "
                                     "record 2 (value 4, expected 3)"});
}

TEST(ExactlyOnce, one_lost_and_one_doubled_are_two_violations_even_when_the_value_is_right) {
  // In two results.
  EXPECT_EQ(judged_rows(kExpected, {row(7, 10, 2, {1, 2}), row(7, 20, 2, {4, 4}), kExpected[2]}).violations, 2u);
  // In one result, whose count is right.
  const faults::Finding one = judged_rows(kExpected, {row(7, 10, 3, {1, 2, 2}), kExpected[1], kExpected[2]});
  EXPECT_EQ(one.violations, 2u);
  EXPECT_EQ(
      one.witnesses,
      Words{"the result of key 7 at 1970-01-01T00:00:10Z differs by more than one input record (value 3, expected 3)"});
}

TEST(ExactlyOnce, tells_missing_doubled_and_extra_results_and_altered_values) {
  const faults::Finding finding =
      judged_rows(kExpected, {row(7, 10, 9, {1, 2, 3}), kExpected[2], kExpected[2], row(9, 10, 1, {7})});
  EXPECT_EQ(finding.violations, 4u);
  EXPECT_EQ(finding.summary, "1 result missing, 1 result duplicated, 1 result unexpected, 1 result wrong");
  EXPECT_EQ(
      finding.witnesses[0],
      "the result of key 7 at 1970-01-01T00:00:10Z has the wrong value for its input records (value 9, expected 3)");
}

TEST(ExactlyOnce, keys_and_values_are_told_as_people_know_them) {
  oracle::OutputEvidence output;
  output.expected = {row(7, 10, 3, {1})};
  output.name_key = [](uint64_t key) { return key == 7 ? "berlin" : "?"; };
  output.name_value = [](int64_t value) { return decimal_text(value, 2, 2); };
  EXPECT_EQ(to_string(oracle::compare_rows(output).at(0), output),
            "the result of key berlin at 1970-01-01T00:00:10Z is missing (value 0.03)");
}

TEST(ExactlyOnce, a_late_record_is_another_cell_than_a_result) {
  const oracle::OutputRow late = row(7, 10, 1, {9}, true);
  EXPECT_EQ(judged_rows({kExpected[0], late}, {late, kExpected[0]}).verdict, faults::Verdict::kHolds);
  EXPECT_EQ(judged_rows({kExpected[0], late}, {kExpected[0], late, late}).witnesses,
            Words{"the late record of key 7 at 1970-01-01T00:00:10Z is duplicated (value 1)"});
  EXPECT_EQ(judged_rows({late}, {row(7, 10, 1, {9})}).violations, 2u);
}

TEST(ExactlyOnce, finds_a_violation_exactly_when_the_sorted_rows_differ) {
  ASSERT_TRUE(rc::check([](const std::vector<uint8_t>& left, const std::vector<uint8_t>& right) {
    const auto rows = [](const std::vector<uint8_t>& seeds) {
      std::vector<oracle::OutputRow> rows;
      for (uint8_t seed : seeds)
        rows.push_back(row(seed % 2, seed / 2 % 2, seed / 4 % 2, {uint64_t{1} + seed / 8 % 2}, seed / 16 % 2 == 1));
      return rows;
    };
    std::map<std::tuple<uint64_t, int64_t, int64_t, uint64_t, bool>, int> balance;
    for (const oracle::OutputRow& r : rows(left)) ++balance[{r.key, r.time_ns, r.value, r.fingerprint, r.late}];
    for (const oracle::OutputRow& r : rows(right)) --balance[{r.key, r.time_ns, r.value, r.fingerprint, r.late}];
    const bool same = std::all_of(balance.begin(), balance.end(), [](const auto& entry) { return entry.second == 0; });
    RC_ASSERT(oracle::compare_rows({rows(left), rows(right), name_of_record}).empty() == same);
  }));
}

faults::Finding ingest(adapter::IngestEvidence partition) {
  partition.partition = "events/0";
  return judged(adapter::check_ingest({std::move(partition)}));
}

/// Records 100, 101, …: so many attempted, so many acknowledged.
adapter::IngestEvidence sent(uint64_t attempted, uint64_t acknowledged, std::vector<uint64_t> logged) {
  return {"", 100, attempted, acknowledged, std::move(logged), {}};
}

TEST(Ingest, holds_when_unacknowledged_records_are_there_or_not) {
  EXPECT_EQ(ingest(sent(4, 3, {100, 101, 102})).verdict, faults::Verdict::kHolds);
  EXPECT_EQ(ingest(sent(4, 3, {100, 101, 102, 103})).verdict, faults::Verdict::kHolds);
  EXPECT_EQ(judged(adapter::check_ingest({})).verdict, faults::Verdict::kNotExercised);
}

TEST(Ingest, judges_the_partitions_that_could_be_read) {
  std::vector<adapter::IngestEvidence> partitions = {sent(4, 3, {100, 101, 102}), sent(4, 3, {})};
  partitions[1].read = false;
  EXPECT_EQ(judged(adapter::check_ingest(partitions)).summary,
            "unread records not checked: the log could not be read back");
  partitions.erase(partitions.begin());
  EXPECT_EQ(judged(adapter::check_ingest(partitions)).verdict, faults::Verdict::kWaived);
}

TEST(Ingest, judges_what_is_below_the_high_watermark_of_a_new_leader) {
  const auto with_inherited_end = [](int64_t end, std::vector<uint64_t> logged) {
    return judged(adapter::check_ingest({{"events/0", 0, 5, 5, std::move(logged), {}}}),
                  {{engine::EventKind::kPartitionLed, 0, {0, 0, 2, end}}});
  };
  EXPECT_EQ(with_inherited_end(5, {0, 1, 2}).violations, 0u);
  EXPECT_EQ(with_inherited_end(5, {0, 2}).witnesses,
            Words{"events/0: record 1 was acknowledged but is not in the log"});
  EXPECT_EQ(with_inherited_end(6, {0, 1, 1}).witnesses, Words{"events/0 offset 2: record 1 is duplicated"});
  EXPECT_EQ(with_inherited_end(3, {0, 1, 2}).violations, 2u);
}

TEST(Ingest, tells_lost_doubled_reordered_unsent_and_altered_records) {
  EXPECT_EQ(ingest(sent(4, 3, {100, 102})).witnesses,
            Words{"events/0: record 1 was acknowledged but is not in the log"});
  EXPECT_EQ(ingest(sent(4, 3, {100, 101, 101, 102})).witnesses, Words{"events/0 offset 2: record 1 is duplicated"});
  EXPECT_EQ(ingest(sent(4, 3, {100, 102, 101})).witnesses, Words{"events/0 offset 2: record 1 comes after record 2"});
  EXPECT_EQ(ingest(sent(3, 3, {100, 101, 102, 103})).witnesses,
            Words{"events/0 offset 3: record id 67 was never sent"});
  EXPECT_EQ(ingest(sent(3, 3, {99, 100, 101, 102})).violations, 1u);
  adapter::IngestEvidence altered = sent(3, 3, {100, 101, 102});
  altered.altered = {101};
  EXPECT_EQ(ingest(altered).summary, "1 record altered");
}

}  // namespace
}  // namespace wavetank::flink
