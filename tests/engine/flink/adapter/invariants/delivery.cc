// Delivery: output that is covered is seen soon, unless something that can delay it was at work.
#include <gtest/gtest.h>

#include "tests/engine/flink/adapter/invariants/judging.h"

namespace wavetank::flink {
namespace {

using engine::EventKind;

constexpr Time at(int64_t second) { return Time{} + 1_s * second; }

/// Checkpoint 3 was complete at 10 s; what it covers was seen at `seen`.
DeliveryInputs delivered(int64_t seen) { return {{{"totals/0", 3, at(10), at(seen)}}, 8_s}; }

faults::Finding delivery(const DeliveryInputs& inputs, const std::vector<Step>& more = {},
                         const Availability& availability = timeline(60)) {
  std::vector<Step> steps = {{EventKind::kJobRunning, 1, {}, 1}};
  steps.insert(steps.end(), more.begin(), more.end());
  return judged(check_delivery(inputs), steps, availability);
}

TEST(Delivery, holds_when_covered_output_is_seen_soon) {
  EXPECT_EQ(delivery(delivered(18)).verdict, faults::Verdict::kHolds);
  EXPECT_EQ(delivery(delivered(18)).summary, "checkpointed output was readable within 8.00 s, limit 8.00 s");
  EXPECT_EQ(delivery({}).verdict, faults::Verdict::kNotExercised);
}

TEST(Delivery, tells_of_output_that_comes_late) {
  EXPECT_EQ(delivery(delivered(19)).witnesses,
            std::vector<std::string>{"totals/0: checkpoint 3 completed at 10 s, but its output became readable only at "
                                     "19 s, after 9.00 s of healthy time"});
}

TEST(Delivery, tells_of_output_that_never_came) {
  DeliveryInputs inputs = delivered(19);
  inputs.deliveries[0].missing = true;
  EXPECT_EQ(delivery(inputs).summary, "checkpointed output was still missing after 9.00 s, limit 8.00 s");
  EXPECT_EQ(delivery(inputs).witnesses,
            std::vector<std::string>{"totals/0: checkpoint 3 completed at 10 s, but its output was still not readable "
                                     "at 19 s, after 9.00 s of healthy time"});
}

TEST(Delivery, waits_as_long_as_barriers_do_where_tasks_are_behind) {
  const auto completed = [](int64_t checkpoint, int64_t took, int64_t second) {
    return Step{EventKind::kCheckpointCompleted, 1, {checkpoint, took * 1'000'000'000}, second};
  };
  EXPECT_EQ(delivery(delivered(22), {completed(3, 4, 10)}).verdict, faults::Verdict::kHolds);
  EXPECT_EQ(delivery(delivered(22), {completed(3, 4, 10)}).summary,
            "checkpointed output was readable within 12.0 s, limit 12.0 s");
  EXPECT_EQ(delivery(delivered(23), {completed(3, 4, 10)}).violations, 1u);
  EXPECT_EQ(delivery(delivered(23), {completed(3, 4, 10), completed(4, 5, 17)}).verdict, faults::Verdict::kHolds);
  EXPECT_EQ(delivery(delivered(23), {completed(2, 9, 9)}).violations, 1u) << "that was before";
}

TEST(Delivery, does_not_count_the_time_until_a_dead_worker_is_noticed) {
  const Availability crash = timeline(60, {}, {}, {{Disruption::Kind::kDown, {7}, {at(10), at(11)}}});
  const auto restart_after_loss_of = [](int64_t worker) {
    return std::vector<Step>{{EventKind::kWorkerLost, 1, {worker}, 25},
                             {EventKind::kJobFailing, 1, {}, 25},
                             {EventKind::kJobRunning, 2, {}, 29}};
  };
  EXPECT_EQ(delivery(delivered(30), restart_after_loss_of(7), crash).verdict, faults::Verdict::kHolds);
  EXPECT_EQ(delivery(delivered(30), restart_after_loss_of(8), crash).violations, 1u);
  EXPECT_EQ(delivery(delivered(30), {}, crash).summary,
            "checkpointed output was readable only after 20.0 s, limit 8.00 s");
}

TEST(Delivery, counts_only_time_in_which_nothing_delays_it) {
  Availability excused;
  excused = timeline(60, {{at(15), at(24)}});
  EXPECT_EQ(delivery(delivered(30), {}, excused).verdict, faults::Verdict::kHolds)
      << "5 s before the fault, and 6 s after it";
  excused = timeline(60, {{at(15), at(20)}});
  EXPECT_EQ(delivery(delivered(30), {}, excused).violations, 1u);
  excused = timeline(60, {{at(15), at(24)}}, service::kConsumer);
  EXPECT_EQ(delivery(delivered(30), {}, excused).verdict, faults::Verdict::kHolds) << "nobody could see it";
  excused = timeline(60, {{at(5), Time::never()}});
  EXPECT_EQ(delivery(delivered(30), {}, excused).verdict, faults::Verdict::kWaived);
  const std::vector<Step> restart = {{EventKind::kJobFailing, 1, {}, 16}, {EventKind::kJobRunning, 2, {}, 23}};
  EXPECT_EQ(delivery(delivered(30), restart).verdict, faults::Verdict::kHolds);
}

}  // namespace
}  // namespace wavetank::flink
