// Outputs with a transaction id or a serial id, for twelve requests of two customers.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <functional>
#include <numeric>

#include "env/text.h"
#include "real/compare/verdict.h"

namespace wavetank::real {
namespace {

using OrderNumbers = std::vector<int>;
using ResultTexts = std::vector<std::string>;
constexpr int kRequestsOfShop = 12;

/// All orders in sequence, except `lost`, and then `further`.
OrderNumbers orders_except(const OrderNumbers& lost = {}, const OrderNumbers& further = {}) {
  OrderNumbers orders(kRequestsOfShop);
  std::iota(orders.begin(), orders.end(), 0);
  for (const int order : lost) std::erase(orders, order);
  orders.insert(orders.end(), further.begin(), further.end());
  return orders;
}

/// `shape` gets the order's id, its customer, and a number that begins at `first` and rises by `step`.
ResultTexts written_as(const char* shape, const OrderNumbers& orders, int first = 1, int step = 1) {
  ResultTexts results;
  for (const int order : orders)
    results.push_back(fmt::format(fmt::runtime(shape), fmt::format("o-{}", order), 41 + order % 2,
                                  first + step * static_cast<int>(results.size())));
  return results;
}

class OrdinaryOutputs : public testing::Test {
 protected:
  static constexpr const char* kChange = R"({{"xid": {2}, "data": {{"id": "{0}"}}}})";
  static constexpr const char* kRow = R"({{"id": {2}, "customer": {1}}})";

  Record record_with(const ResultTexts& own) const {
    Record record;
    Stream input{"requests", Stream::Kind::kInput};
    for (int order = 0; order < kRequestsOfShop; ++order) {
      input.records.push_back(
          {.partition = -1,
           .offset = order,
           .value = fmt::format(R"({{"request": "o-{}", "customer": {}}})", order, 41 + order % 2)});
      record.input.push_back({.topic = input.name,
                              .acknowledged = order == failed_ ? Time::never() : Time{},
                              .offset = order,
                              .request = InputRequest{input.records.size(), 0, Time{order}, Time{order}}});
    }
    record.streams.push_back(input);
    uint32_t number = 0;
    for (const ResultTexts* results : {&own, &first_, &second_}) {
      record.streams.push_back({.name = "orders", .kind = kind_, .reference = number++});
      for (const std::string& text : *results) record.streams.back().records.push_back({.value = text});
    }
    return record;
  }

  /// The verdict, and the summary after the number of results.
  std::string judged(const ResultTexts& own) {
    scenarios::RunResult run;
    judge_by_reference({.outputs = {spec_}}, record_with(own), true, run);
    const Finding& finding = run.findings.at(0);
    waiver_ = finding.waivers.empty() ? "" : finding.waivers.front();
    const std::string summary = finding.summary.substr(finding.summary.find(','));
    if (finding.verdict == Verdict::kHolds) return "holds" + summary;
    return (finding.verdict == Verdict::kViolated ? "violated" : "waived") + summary;
  }
  LearntOutput learnt() const { return learnt_outputs({.outputs = {spec_}}, record_with(first_)).at(0); }

  OutputSpec spec_{"orders"};
  Stream::Kind kind_ = Stream::Kind::kRows;
  ResultTexts first_;
  ResultTexts second_;
  int failed_ = -1;
  std::string waiver_;
};

TEST_F(OrdinaryOutputs, an_id_shows_a_loss_and_a_duplicate_beside_a_field_that_varies) {
  kind_ = Stream::Kind::kFiles;
  first_ = written_as(kChange, orders_except(), 100, 2);
  second_ = written_as(kChange, orders_except(), 101, 3);
  EXPECT_EQ(judged(written_as(kChange, orders_except({4}), 500)), "violated, 1 lost");
  EXPECT_EQ(judged(written_as(kChange, orders_except({}, {4}), 500)), "waived, 1 duplicated");
  spec_.guarantee = "exactly_once";
  EXPECT_EQ(judged(written_as(kChange, orders_except({}, {4}), 500)), "violated, 1 duplicated");
  failed_ = 4;
  EXPECT_EQ(judged(written_as(kChange, orders_except({4}), 500)), "waived, none missing");
}

TEST_F(OrdinaryOutputs, a_field_that_varies_rules_out_a_pass_until_it_is_ignored) {
  first_ = written_as(kChange, orders_except(), 100, 2);
  second_ = written_as(kChange, orders_except(), 101, 3);
  EXPECT_EQ(judged(first_), "waived, none missing");
  EXPECT_TRUE(mentions(waiver_, "`ignore: [xid]`")) << waiver_;
  EXPECT_TRUE(learnt().can_fail);
  EXPECT_EQ(learnt().spec.ignore, ResultTexts());
  spec_.ignore = {"xid"};
  EXPECT_EQ(judged(written_as(kChange, orders_except(), 500)), "holds, all as without faults");
}

TEST_F(OrdinaryOutputs, less_input_is_tried_only_if_few_results_vary_or_the_sample_was_repeated) {
  first_ = written_as(kChange, orders_except(), 100, 2);
  second_ = written_as(kChange, orders_except(), 101, 3);
  EXPECT_EQ(learnt().helpful_share, 0);
  second_ = written_as(kChange, orders_except({10}, {10}), 100, 2);
  EXPECT_EQ(learnt().helpful_share, 1);
  first_ = second_ = written_as(kRow, orders_except());
  EXPECT_LT(learnt().helpful_share * kRequestsOfShop, 3);  // a third row repeats one of the two customers
}

TEST_F(OrdinaryOutputs, without_an_id_a_field_that_varies_leaves_nothing_to_judge) {
  kind_ = Stream::Kind::kFiles;
  constexpr const char* kTotal = R"({{"total": {2}, "customer": {1}}})";
  first_ = written_as(kTotal, orders_except(), 100, 2);
  second_ = written_as(kTotal, orders_except(), 101, 3);
  EXPECT_EQ(judged(written_as(kTotal, orders_except({4}))), "waived, not judged");
  EXPECT_FALSE(learnt().can_fail);
}

TEST_F(OrdinaryOutputs, a_table_with_a_serial_id_is_judged_by_its_other_columns) {
  constexpr const char* kTraced = R"({{"id": {2}, "request": "{0}"}})";
  spec_.guarantee = "exactly_once";
  first_ = second_ = written_as(kTraced, orders_except());
  EXPECT_EQ(judged(written_as(kTraced, orders_except({4}, {4}), 1, 2)), "holds, all as without faults");
  EXPECT_EQ(judged(written_as(kTraced, orders_except({4}, {5}))), "violated, 1 lost, 1 duplicated");
  spec_.compare = {"id"};
  EXPECT_EQ(judged(written_as(kTraced, orders_except({10}, {10}))), "violated, 2 different");
}

TEST_F(OrdinaryOutputs, the_id_of_another_table_is_compared) {
  constexpr const char* kReferring = R"({{"account_id": {2}, "request": "{0}"}})";
  first_ = second_ = written_as(kReferring, orders_except());
  EXPECT_TRUE(judged(written_as(kReferring, orders_except({10}, {10}))).starts_with("waived"));
}

TEST_F(OrdinaryOutputs, too_few_equal_rows_fail_and_equal_counts_prove_nothing) {
  first_ = written_as(kRow, orders_except());
  for (const char* guarantee : {"at_least_once", "exactly_once"})
    for (const OrderNumbers& second : {orders_except(), orders_except({0}, {0})}) {
      spec_.guarantee = guarantee;
      second_ = written_as(kRow, second);
      EXPECT_EQ(judged(written_as(kRow, orders_except({4}))), "violated, 1 lost");
      EXPECT_EQ(judged(written_as(kRow, orders_except({4}, {6}))), "waived, none missing");
      EXPECT_EQ(judged(written_as(kRow, orders_except({3}, {3}), 1, 2)), "waived, none missing");
      EXPECT_TRUE(mentions(waiver_, "`guarantee: none`")) << waiver_;
      EXPECT_TRUE(learnt().can_fail);
    }
}

TEST_F(OrdinaryOutputs, a_failed_request_excuses_one_missing_row_like_its_own) {
  spec_.guarantee = "exactly_once";
  first_ = second_ = written_as(kRow, orders_except());
  failed_ = 4;
  EXPECT_EQ(judged(first_), "waived, none missing");
  EXPECT_EQ(judged(written_as(kRow, orders_except({4}))), "waived, none missing");
  EXPECT_EQ(judged(written_as(kRow, orders_except({2, 4}))), "violated, 1 lost");
  EXPECT_EQ(judged(written_as(kRow, orders_except({3}))), "violated, 1 lost");
  // If only some requests write a row, a failed one may change which do.
  first_ = second_ = written_as(kRow, orders_except({0, 1}));
  EXPECT_EQ(judged(written_as(kRow, orders_except({0, 1, 2, 4}))), "waived, not judged");
}

}  // namespace
}  // namespace wavetank::real
