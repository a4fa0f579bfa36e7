// Objectives and limits of a tuning as a user writes them.
#include "tuning/expression.h"

#include <gtest/gtest.h>

namespace wavetank::tuning {
namespace {

Values some_values() {
  Values values(metric_kinds().size());
  values[metric_place("capacity_lost")] = 0.02;
  values[metric_place("recovery_time.p99")] = 18;
  values[metric_place("latency.p50")] = 3;
  return values;
}

double value_of(const std::string& text) {
  const Result<Expression> expression = Expression::parse(text);
  return expression ? expression->evaluate(some_values()) : -1;
}

template <class Formula>
std::string complaint(const std::string& text) {
  const Result<Formula> formula = Formula::parse(text);
  return formula ? "" : formula.error().message;
}

TEST(TuneExpression, a_metric_is_an_expression) {
  EXPECT_EQ(value_of("capacity_lost"), 0.02);
  const auto expression = Expression::parse(" recovery_time.p99 ");
  ASSERT_TRUE(expression);
  EXPECT_EQ(expression->metric(), metric_place("recovery_time.p99"));
  EXPECT_EQ(expression->unit(), Unit::kSeconds);
}

TEST(TuneExpression, metrics_add_up_with_numbers_that_carry_units) {
  EXPECT_DOUBLE_EQ(value_of("recovery_time.p99 + 2 * latency.p50"), 24);
  EXPECT_DOUBLE_EQ(value_of("capacity_lost / 1% + recovery_time.p99 / 1min"), 2.3);
  EXPECT_DOUBLE_EQ(value_of("500ms + 1 s + 2m + 1h"), 3721.5);
  EXPECT_DOUBLE_EQ(value_of("4m30s"), 270);
  EXPECT_DOUBLE_EQ(value_of("2*(1h30m-latency.p50)"), 10794);
}

TEST(TuneExpression, an_unknown_metric_is_told_with_the_one_that_was_meant) {
  const std::string text = complaint<Expression>("capacity_last + 1");
  EXPECT_NE(text.find("unknown metric 'capacity_last'"), std::string::npos) << text;
  EXPECT_NE(text.find("did you mean 'capacity_lost'?"), std::string::npos) << text;
  EXPECT_NE(complaint<Expression>("capacity_lost +").find("cannot parse"), std::string::npos);
  EXPECT_EQ(complaint<Expression>("  "), "the expression is empty");
}

TEST(TuneExpression, a_limit_has_a_margin) {
  const auto limit = Limit::parse("recovery_time.p99 < 20s");
  ASSERT_TRUE(limit);
  EXPECT_DOUBLE_EQ(limit->margin(some_values()), 2);
  ASSERT_TRUE(limit->quantile_bound());
  EXPECT_EQ(limit->quantile_bound()->seconds, 20);
  const auto other = Limit::parse("1% >= capacity_lost");
  ASSERT_TRUE(other);
  EXPECT_DOUBLE_EQ(other->margin(some_values()), -0.01);
  EXPECT_FALSE(other->quantile_bound());
  EXPECT_EQ(Limit::parse("recovery_time.p90<4m30s")->quantile_bound()->seconds, 270);
}

TEST(TuneExpression, a_limit_with_a_wrong_or_missing_unit_is_refused) {
  for (const char* text : {"latency.p99 < 5MB", "latency.p99 < 5000", "5000 > latency.p99", "latency.p99 < 5%",
                           "capacity_lost < 5s", "capacity_lost < 5", "checkpoint_bytes < 5", "checkpoint_bytes < 5s",
                           "failures_per_year < 5%", "capacity_lost < failures_per_year", "downtime < checkpoint_bytes",
                           "downtime / rework < 2s", "downtime * rework < 2s", "recovery_per_year < 1GB"})
    EXPECT_NE(complaint<Limit>(text).find("has the wrong unit or none"), std::string::npos) << text;
  for (const char* text : {"downtime + 5 < 20s", "downtime < 1min + 5", "checkpoint_bytes + 1s < 5TB"})
    EXPECT_NE(complaint<Limit>(text).find("adds values of different units"), std::string::npos) << text;
}

TEST(TuneExpression, a_limit_may_compute_with_units) {
  for (const char* text :
       {"latency.p99 < 110% * latency.p50 + 200ms", "downtime / rework < 2", "downtime - rework > 0",
        "checkpoint_bytes / checkpoint_cycle < 5MiB / 1s", "capacity_lost < 0.05", "downtime / 1min < 3",
        "overhead < capacity_lost / 2", "capacity > 5000", "lag_seconds < 1min", "checkpoint_bytes < 900B"})
    EXPECT_EQ(complaint<Limit>(text), "") << text;
}

TEST(TuneExpression, a_duration_is_converted_for_a_metric_in_minutes_per_year) {
  Values values = some_values();
  values[metric_place("recovery_per_year")] = 100;
  for (const char* text : {"recovery_per_year < 1h", "60min > recovery_per_year", "recovery_per_year < 60"})
    EXPECT_DOUBLE_EQ(Limit::parse(text)->margin(values), -40) << text;
}

TEST(TuneExpression, a_limit_that_compares_nothing_or_twice_is_refused) {
  EXPECT_NE(complaint<Limit>("recovery_time.p99").find("is not a comparison"), std::string::npos);
  EXPECT_NE(complaint<Limit>("1s < recovery_time.p99 < 2s").find("has two comparisons"), std::string::npos);
  EXPECT_NE(complaint<Limit>("recovery_time.p98 < 2s").find("did you mean"), std::string::npos);
}

}  // namespace
}  // namespace wavetank::tuning
