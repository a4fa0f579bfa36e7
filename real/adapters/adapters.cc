// The only place that knows all adapters, and chooses among them.
#include "real/cause/pattern_set.h"
#include "real/flink/analysis/analysis.h"
#include "real/flink/engine.h"
#include "real/judge/review.h"
#include "real/kafka/analysis/analysis.h"
#include "real/kafka/operations.h"
#include "real/progress/tracker.h"

namespace wavetank::real {
namespace {

class TcpAnalysis final : public Analysis {
 public:
  std::unique_ptr<Tracker> tracker(const RecordHeader& /*header*/, ActivityState& /*state*/) const override {
    return std::make_unique<Tracker>();
  }
  const Review& review() const override { return review_; }
  std::unique_ptr<Patterns> patterns(const Calls& calls) const override { return std::make_unique<Patterns>(calls); }

 private:
  Review review_;
};

}  // namespace

const Analysis& analysis_of(const RecordHeader& header) {
  static const TcpAnalysis kAnyTcp;
  if (!header.flink_version.empty()) return flink_analysis();
  if (has_brokers(header.nodes)) return kafka_analysis();
  return kAnyTcp;
}

std::unique_ptr<Engine> engine_of(const scenarios::Scenario& scenario) {
  const ApplicationSpec& spec = *application_of(scenario);
  return spec.flink.given() ? flink_engine(spec, scenario.faults) : std::make_unique<Engine>();
}

Operation operation_of(const Exchange& exchange) { return kafka_operation(exchange.api); }

}  // namespace wavetank::real
