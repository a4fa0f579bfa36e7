// Only steady progress after the input counts as slowness. A late commit or a flushed cache is a single step.
#include "tester/application/pace.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "tester/run/run_machines.h"

namespace wavetank::tester {
namespace {

constexpr uint32_t kPaceSamples = 4;
constexpr Duration kPaceSamplePeriod = 1_s;

class PaceWatch final : public Output {
 public:
  PaceWatch(RunMachines& machines, Duration longest) : machines_(machines), pace_(longest) {}

  void poll() override {
    const Record& record = machines_.recorder.record();
    uint64_t committed = 0;
    for (const GroupOffset& each : record.ending.survey.offsets) committed += std::max<int64_t>(each.offset, 0);
    // Results miss what the application filters out, and offsets lag by a commit interval.
    const std::optional<uint64_t> affordable =
        pace_.affordable_input({.at = machines_.now(),
                                .sent = record.input.size(),
                                .done = std::max(machines_.silence.results(), committed),
                                .input_ended = record.ending.input_ended > Time{}});
    if (affordable)
      abandon(fmt::format("the application is too slow for this input; records that it can take: {}", *affordable), "",
              {RunError::Kind::kTooSlowForInput, *affordable});
  }

  std::vector<Stream> read_back() override { return {}; }

 private:
  RunMachines& machines_;
  Pace pace_;
};

}  // namespace

std::optional<uint64_t> Pace::affordable_input(const Observation& now) {
  if (now.done <= done_) return std::nullopt;
  done_ = now.done;
  began_ = std::min(began_, now.at);
  if (!now.input_ended || (samples_ > 0 && now.at < latest_sample_ + kPaceSamplePeriod)) return std::nullopt;
  latest_sample_ = now.at;
  if (samples_++ == 0) first_late_ = now;
  if (samples_ < kPaceSamples) return std::nullopt;
  const Duration per_record = (now.at - first_late_.at) / static_cast<int64_t>(now.done - first_late_.done);
  const uint64_t left = now.sent - std::min(now.done, now.sent);
  if ((now.at - began_) + per_record * static_cast<int64_t>(left) <= longest_ * 3 / 2) return std::nullopt;
  // With several results for each record, the measured pace is too high by an unknown factor.
  const uint64_t most = now.sent / (left > 0 ? 2 : 4);
  return std::min(most, static_cast<uint64_t>(longest_ / std::max(per_record, 1_ms)));
}

std::unique_ptr<Output> watch_pace(RunMachines& machines, Duration longest) {
  return std::make_unique<PaceWatch>(machines, longest);
}

}  // namespace wavetank::tester
