// The outages beyond a timeout come first, because they are shorter, and their failure names the limiting setting.
#include "real/search/outages.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace wavetank::real {
namespace {

/// Brokers look for overdue transactions every 10 s, and several records should expire.
constexpr Duration kBeyondTimeout = 30_s;
/// The standard set outlasts shorter timeouts of a consumer.
constexpr Duration kShortestLongTimeout = 60_s;

/// A transaction is already one period old at its commit, and the recovery adds to the outage.
bool can_expire(const ClientTimeout& timeout, const Profile& profile, Duration outage) {
  constexpr Duration kSlowRecovery = 120_s;
  return timeout.value <
         outage + (timeout.kind == ClientTimeout::Kind::kTransaction ? profile.commit_period() + kSlowRecovery : 0_s);
}

faults::Trigger outage_at(const Profile::Step& step) {
  return {.kind = faults::Trigger::Kind::kEvent,
          .message = step.request(),
          .by = step.sender,
          .to = step.is_service() ? step.peer : ""};
}

/// The input still arrives, so the producer gets records that it cannot deliver. A partition would leave it none.
faults::Fault lost_writes(const Profile::Step& step) {
  return {"outage", outage_at(step), "drop", {{"link", {step.sender + " -> brokers"}}, {"type", {"Produce"}}}};
}

class OutageSet {
 public:
  OutageSet(const SearchSubject& subject, Duration longest) : subject_(subject), longest_(longest) {}

  std::vector<Trial> make() {
    const Profile& whole = subject_.profile;
    const std::vector<Profile> programs = whole.programs.empty() ? std::vector{whole} : whole.programs;
    for (const ClientTimeout& timeout : subject_.timeouts)
      for (const Profile& program : programs)
        if (can_expire(timeout, whole, longest_) && (program.program.empty() || program.program == timeout.role))
          add_beyond(timeout, program);
    // Code can set a timeout, or a number of retries, that nothing shows. A transaction would fail as a whole.
    for (const Profile& program : programs)
      if (const Profile::Step* const write = program.step("Produce"); write != nullptr && !program.step("EndTxn"))
        add(program, "no write reaches the brokers", lost_writes(*write), nullptr);
    if (whole.brokers > 0)
      add(whole, "all workers are cut off from the brokers",
          {"outage", {}, "partition", {{"groups", {"workers", "brokers"}}}}, nullptr);
    std::ranges::stable_sort(trials_, {}, &Trial::rank);
    return std::move(trials_);
  }

 private:
  /// Without a timeout, the fault lasts as long as it may.
  void add(const Profile& program, const std::string& what, faults::Fault fault, const ClientTimeout* timeout) {
    const Duration length = timeout != nullptr ? std::min(timeout->value + kBeyondTimeout, longest_) : longest_;
    fault.lasting = length;
    if (std::ranges::any_of(trials_, [&](const Trial& each) { return each.faults.front() == fault; })) return;
    const bool takeover = program.in_group && (fault.kind == "pause" || fault.kind == "hold");
    Trial& trial = trials_.emplace_back(Trial{
        .group = "long outages",
        .description = fmt::format(
            "{}{} for {}{}", program.program.empty() ? "" : "in " + program.program + ", ", what, format_option(length),
            timeout == nullptr ? "" : (length > timeout->value ? ", beyond " : ", close to ") + timeout->text()),
        .faults = {std::move(fault)},
        .shape = {std::max(subject_.profile.workers, takeover ? 2U : 1U), 1},
        .rank = timeout != nullptr ? static_cast<int>(timeout->kind) : 3,
        .alone = true});
    trial.outage = length;
    trial.limit = fmt::format("The outage lasted {}, and --longest-outage asks to survive {}. ", format_option(length),
                              format_option(longest_)) +
                  (timeout != nullptr ? fmt::format("The limiting setting is most likely {}{}.", timeout->text(),
                                                    timeout->kind == ClientTimeout::Kind::kTransaction
                                                        ? ", less the time between two commits and the time to recover"
                                                        : "")
                                      : "Look for a timeout or a number of retries that it outlasted.");
  }

  void add_beyond(const ClientTimeout& timeout, const Profile& program) {
    using enum ClientTimeout::Kind;
    if (timeout.value < kShortestLongTimeout && (timeout.kind != kTransaction || program.in_group)) return;
    const Profile::Step* const write = program.step("Produce");
    const Profile::Step* const commit = program.commit();
    if (timeout.kind == kDelivery && write != nullptr)
      add(program, "no write reaches the brokers", lost_writes(*write), &timeout);
    // A sink that commits after a checkpoint, as Flink's does, cannot write an aborted transaction again.
    if (timeout.kind == kTransaction && commit != nullptr)
      add(program, "all workers are killed at a commit and stay down",
          {"outage", outage_at(*commit), "kill", {{"nodes", {commit->sender}}}}, &timeout);
    if (timeout.kind == kDelivery || !program.in_group) return;
    if (const Profile::Step* const step = timeout.kind == kPollInterval && write != nullptr ? write : commit)
      add(program, step == write ? "a worker is paused at a write" : "a worker is paused at a commit",
          {"outage", outage_at(*step), "pause", {{"nodes", {"here"}}}}, &timeout);
    // Unlike a pause, a blocked call lets the heartbeats go on.
    for (const Profile::Step& step : program.steps)
      if (timeout.kind == kPollInterval && step.is_service())
        add(program, step.peer + " does not answer a worker",
            {"outage", outage_at(step), "hold", {{"link", {step.peer + " -> here"}}, {"type", {step.reply()}}}},
            &timeout);
  }

  const SearchSubject& subject_;
  Duration longest_;
  std::vector<Trial> trials_;
};

}  // namespace

std::vector<Trial> outage_trials(const SearchSubject& subject, Duration longest) {
  return longest > 0_s ? OutageSet(subject, longest).make() : std::vector<Trial>();
}

std::vector<std::string> untried_outages(const SearchSubject& subject, Duration longest, bool deterministic) {
  if (longest == 0_s) return {"No long outage was tried, because --longest-outage is 0s."};
  if (subject.profile.brokers == 0) return {"No long outage of a service was tried."};
  std::vector<std::string> sentences;
  if (!deterministic) {
    std::vector<std::string> faults;
    for (const Trial& trial : outage_trials(subject, longest)) faults.push_back(trial.description);
    sentences.push_back(
        fmt::format("Not tried, because long outages need --deterministic: {}.", fmt::join(faults, "; ")));
  }
  for (const ClientTimeout& timeout : subject.timeouts)
    if (!can_expire(timeout, subject.profile, longest) && timeout.value >= kShortestLongTimeout)
      sentences.push_back(
          fmt::format("{} may limit the outage that {} survives. Testing that needs --longest-outage {}.",
                      timeout.text(), subject.profile.programs.empty() ? "the application" : timeout.role,
                      format_option(timeout.value + kBeyondTimeout)));
  return sentences;
}

}  // namespace wavetank::real
