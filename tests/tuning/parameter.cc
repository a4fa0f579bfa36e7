// Parameters of a tuning: how values are spread, and what cannot be read.
#include "tuning/parameter.h"

#include <gtest/gtest.h>

namespace wavetank::tuning {
namespace {

using Texts = std::vector<std::string>;

std::string parameter_complaint(const std::string& text) {
  const Result<ParameterRange> range = parse_parameter(text);
  return range ? "" : range.error().message;
}

TEST(TuneParameter, a_wide_range_is_spread_by_factors_of_two) {
  const auto range = parse_parameter("engine.checkpoint.interval=1s..16s");
  ASSERT_TRUE(range);
  EXPECT_EQ(range->parameter.key, "engine.checkpoint.interval");
  EXPECT_TRUE(range->parameter.logarithmic);
  EXPECT_EQ(range->values, (Texts{"1s", "2s", "4s", "8s", "16s"}));
  EXPECT_EQ(range->positions, (std::vector<double>{1, 2, 4, 8, 16}));
}

TEST(TuneParameter, both_ends_are_in_it_and_no_step_is_more_than_twice_the_one_before) {
  const auto range = parse_parameter("engine.checkpoint.interval=1s..5min");
  ASSERT_TRUE(range);
  EXPECT_EQ(range->values.front(), "1s");
  EXPECT_EQ(range->values.back(), "5min");
  EXPECT_EQ(range->positions.back(), 300);
  for (size_t i = 1; i < range->positions.size(); ++i)
    EXPECT_LE(range->positions[i] / range->positions[i - 1], 2.06) << range->values[i];
}

TEST(TuneParameter, a_narrow_range_is_spread_evenly) {
  const auto range = parse_parameter("engine.channel.credits=4..9");
  ASSERT_TRUE(range);
  EXPECT_FALSE(range->parameter.logarithmic);
  EXPECT_EQ(range->values, (Texts{"4", "5", "6", "7", "8", "9"}));
}

TEST(TuneParameter, amounts_keep_their_units) {
  const auto size = parse_parameter("engine.channel.buffer=4KiB..64KiB");
  ASSERT_TRUE(size);
  EXPECT_EQ(size->parameter.unit, Unit::kBytes);
  const auto share = parse_parameter("engine.restart.jitter=10%..30%");
  ASSERT_TRUE(share);
  EXPECT_EQ(share->values.front(), "10%");
  EXPECT_EQ(share->parameter.unit, Unit::kShare);
}

TEST(TuneParameter, a_list_is_sorted_by_amount_and_texts_stay_as_given) {
  const auto amounts = parse_parameter("engine.checkpoint.interval=1min,10s,2min");
  ASSERT_TRUE(amounts);
  EXPECT_EQ(amounts->values, (Texts{"10s", "1min", "2min"}));
  EXPECT_FALSE(amounts->parameter.named);
  const auto texts = parse_parameter("workload.keys.skew=uniform,zipf(1.1)");
  ASSERT_TRUE(texts);
  EXPECT_TRUE(texts->parameter.named);
  EXPECT_EQ(texts->values, (Texts{"uniform", "zipf(1.1)"}));
}

TEST(TuneParameter, a_range_of_decimal_numbers_has_no_unit) {
  EXPECT_EQ(parse_parameter("k=0.5..2")->values, (Texts{"0.5", "0.8", "1.1", "1.4", "1.7", "2"}));
  EXPECT_EQ(parse_parameter("k=0.5..0.9")->values, (Texts{"0.5", "0.58", "0.66", "0.74", "0.82", "0.9"}));
  EXPECT_EQ(parse_parameter("k=1.01..1.06")->values, (Texts{"1.01", "1.02", "1.03", "1.04", "1.05", "1.06"}));
  EXPECT_EQ(widened(*parse_parameter("k=0.8..2"), true), "k=0.1..2");
  EXPECT_EQ(parse_parameter("k=2,0.5")->positions, (std::vector<double>{0.5, 2}));
}

TEST(TuneParameter, a_list_is_not_split_within_brackets_quotes_or_paths) {
  EXPECT_EQ(parse_parameter("k=uniform(1ms, 2ms),uniform(5ms, 9ms)")->values,
            (Texts{"uniform(1ms, 2ms)", "uniform(5ms, 9ms)"}));
  EXPECT_EQ(parse_parameter("k=[1, 0.5], {a: 1..2, b: [3]},'x, y'")->values,
            (Texts{"[1, 0.5]", "{a: 1..2, b: [3]}", "'x, y'"}));
  EXPECT_EQ(parse_parameter("k=../a.csv,../b.csv")->values, (Texts{"../a.csv", "../b.csv"}));
}

TEST(TuneParameter, a_single_value_is_measured_alone) {
  const Result<ParameterRange> range = parse_parameter("k=3s");
  ASSERT_TRUE(range);
  EXPECT_EQ(range->values, (Texts{"3s"}));
}

TEST(TuneParameter, mistakes_are_told_with_what_would_be_right) {
  EXPECT_EQ(parameter_complaint("interval"),
            "expected KEY=A..B or KEY=a,b,c, such as engine.checkpoint.interval=1s..5min, but got 'interval'");
  EXPECT_EQ(parameter_complaint("k=5s..1s"), "k: the lower bound '5s' must be less than the upper bound '1s'");
  EXPECT_EQ(parameter_complaint("k=1s..4MB"), "k: '1s' and '4MB' have incompatible units");
  EXPECT_EQ(parameter_complaint("k=often..never"), "k: 'often' is not a number or a quantity, such as 10, 5s or 1MB");
  EXPECT_EQ(parameter_complaint("k=3s,,4s"), "k: the list contains an empty value");
}

TEST(TuneParameter, few_combinations_are_all_tried_and_many_are_thinned_out_evenly) {
  const ParameterRange two = *parse_parameter("a=1,2");
  const ParameterRange five = *parse_parameter("b=1s..16s");
  EXPECT_EQ(combinations({two, five}, 10).size(), 10u);
  const auto some = combinations({five, five, five}, 30);
  EXPECT_EQ(some.size(), 30u);
  std::vector<int> seen(5);
  for (const auto& one : some) ++seen[one[0]];
  for (const int count : seen) EXPECT_GE(count, 4);
}

}  // namespace
}  // namespace wavetank::tuning
