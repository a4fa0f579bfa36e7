// Which failures without a fault are held against the engine.
#include "scenarios/run/checks/setbacks.h"

#include <gtest/gtest.h>

#include "engine/events/events.h"

namespace wavetank::scenarios {
namespace {

size_t setbacks_of(Probability loss, const std::vector<engine::FailureReason>& failures) {
  Scenario scenario;
  scenario.cluster.network.loss = loss;
  faults::History history;
  uint32_t attempt = 0;
  for (const engine::FailureReason reason : failures)
    history.append(engine::make_event(engine::events::JobFailing{1, static_cast<int64_t>(reason)}, ++attempt));
  return setbacks_in(scenario, history).size();
}

TEST(Setbacks, a_lossy_network_excuses_one_lost_worker) {
  constexpr auto kLost = engine::FailureReason::kWorkerLost;
  const Probability lossy{10'000'000};
  EXPECT_EQ(setbacks_of(Probability::never(), {kLost}), 1u);
  EXPECT_EQ(setbacks_of(lossy, {kLost}), 0u);
  EXPECT_EQ(setbacks_of(lossy, {kLost, kLost}), 1u);
  EXPECT_EQ(setbacks_of(lossy, {engine::FailureReason::kTaskGone}), 1u);
}

}  // namespace
}  // namespace wavetank::scenarios
