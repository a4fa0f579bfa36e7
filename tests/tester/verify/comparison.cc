// The joins with less memory than the command line allows, and the bounds that late records leave.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <array>
#include <cstring>

#include "tester/verify/ids/join.h"
#include "tester/verify/ids/side.h"
#include "tester/verify/query/staging.h"
#include "tester/verify/rows/grouping.h"
#include "tester/verify/rows/judge.h"
#include "tester/verify/rows/values.h"

namespace wavetank::verify {
namespace {

class Comparing : public testing::Test {
 protected:
  Comparing() { options.temp_dir = testing::TempDir(); }
  /// `csv` must outlive the source.
  Source source_of(std::string_view csv) { return {"rows", records::memory_stream(csv), options, control}; }

  Options options;
  records::Control control;
  const records::GroupOffsets no_offsets;
};

TEST_F(Comparing, ids_are_joined_in_many_passes_from_disk) {
  std::string input_text = "id\n";
  std::string output_text = "id\n";
  for (int i = 0; i < 100'000; ++i) {
    input_text += fmt::format("{}\n", i);
    output_text += fmt::format("{}\n", i % 100 == 1 ? i - 1 : i);
  }
  options.id = {"id"};
  options.memory = 1;
  SpillStore store(options, control);
  Source input_source = source_of(input_text);
  Source output_source = source_of(output_text);
  Side input(Side::Role::kInput, input_source, {}, store, options);
  Side output(Side::Role::kOutput, output_source, {}, store, options);
  ASSERT_TRUE(input.read(no_offsets) && output.read(no_offsets));
  std::atomic<size_t> next = 0;
  const Counts counts = join_ids(input, output, next, {options, 4000, control}).counts;
  EXPECT_GT(store.spilled_bytes(), 2'000'000);
  EXPECT_EQ((std::array{counts.matched, counts.lost, counts.duplicated}),
            (std::array<uint64_t, 3>{99'000, 1000, 1000}));
  input.replay([](const JournalEntry& entry, Marks::Mark mark) {
    const int64_t id = entry.position - 2;
    ASSERT_EQ(entry.id, std::to_string(id));
    ASSERT_EQ(mark, id % 100 == 0 ? Marks::kDuplicated : id % 100 == 1 ? Marks::kUnmatched : Marks::kClean);
  });
}

TEST_F(Comparing, rows_are_judged_in_many_passes_but_one_key_must_fit) {
  options.memory = 500'000;
  const RowLayout layout = RowLayout::of({{{"k"}}}, {"k"}, options).value();
  const RowRules rules;
  const Source output = source_of("");
  const auto missing_rows = [&](uint64_t keys) {
    SpillStore store(options, control);
    SpillStream stream;
    for (uint64_t i = 0; i < 5000; ++i) {
      const StoredRow row{.hash = mix64(i % keys)};
      char* const at = stream.reserve(row.bytes(), store);
      std::memcpy(at, &row, sizeof row);
      stream.commit(at + row.bytes());
    }
    RowJudge judge(layout, rules, output, options);
    const std::array<const SpillStream*, 1> streams{&stream};
    return judge_partition(streams, store, false, judge).transform([&] { return judge.result().counts.lost; });
  };
  EXPECT_EQ(missing_rows(5000), 5000U);
  EXPECT_EQ(missing_rows(1).error().message, "one key has more rows than fit into memory");
}

TEST_F(Comparing, a_count_between_the_bounds_allows_any_sum_and_a_count_at_a_bound_does_not) {
  Source source = source_of("k,sum,count\na,1,1\n");
  const Survey columns = survey(source, {}, {}).value();
  RowLayout layout = RowLayout::of(columns, {"k"}, options).value();
  layout.learn_types(columns, {});
  const auto row = [](std::string_view sum, std::string_view count) {
    std::string cells;
    records::append_cell(sum, cells);
    records::append_cell(count, cells);
    return cells;
  };
  const ValueComparer values(layout);
  EXPECT_TRUE(values.between(row("-90", "6"), row("10", "5"), row("20", "7")));
  EXPECT_FALSE(values.between(row("15", "5"), row("10", "5"), row("20", "7")));
  EXPECT_EQ(values.direction(row("-90", "8"), row("20", "7")), RowDifference::Kind::kTooLarge);
}

TEST_F(Comparing, a_record_may_be_late_once_its_partition_has_passed_the_grace_period) {
  options.time = "t";
  options.window = 10_s;
  options.grace = 2_s;
  Source source = source_of("t\n11\n9\n12\n9\n10\n");
  InputExtent extent;
  ASSERT_TRUE(InputReader(source, no_offsets, extent, options).scan());
  EXPECT_EQ(extent.late, 1);
  EXPECT_EQ(extent.watermark(), Time{} + 12_s);
}

}  // namespace
}  // namespace wavetank::verify
