// Input flows only while a trial needs it, and stops for each verdict, so that a later fault cannot hide a loss.
#include "real/search/campaign.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>

#include "faults/injector.h"
#include "faults/rolling_deploy.h"
#include "real/progress/exits.h"
#include "real/run/finish.h"
#include "real/search/shortcuts.h"

namespace wavetank::real {
namespace {

using State = scenarios::SearchedFault::State;

constexpr Duration kWarmUp = 1500_ms;
constexpr Duration kBoardPoll = 200_ms;
constexpr Duration kFastFlow = 500_ms;
/// Input has its full rate for so long after each change, and otherwise trickles, so that no large backlog builds up.
constexpr Duration kFullFlow = 3_s;
constexpr double kTrickle = 0.15;
constexpr Duration kShortestTail = 500_ms;
/// The record grows, and with it the time of each verdict.
constexpr Duration kLongestCampaign = 180_s;
constexpr double kLastShareOfInput = 0.8;

class Campaign {
 public:
  Campaign(const Experiment& experiment, const RealOptions& options, const World& world, const CampaignOrder& order)
      : experiment_(experiment),
        order_(order),
        deterministic_(options.deterministic),
        deployment_(experiment, 1, options, world) {
    site_.tasks.emplace_back([this] {
      if (injector_ != nullptr) deployment_.copy_ledger(injector_->ledger(), first_entry_);
      if (site_.input_began) shortcuts_.poll(!real_waiting_);
    });
  }

  void run() {
    deployment_.start();
    deployment_.topics().keep_records();
    deployment_.begin_input();
    if (!order_.trials[order_.first].fresh) warm_up();
    TrialOutcome outcome;
    int64_t previous = -1;
    for (std::optional<size_t> index = order_.first; index; index = claim_next()) {
      outcome = {.trial = static_cast<uint32_t>(*index), .previous = previous};
      report(outcome);
      attempt(order_.trials[*index], outcome);
      report(outcome);
      if (outcome.state != State::kPassed && outcome.state != State::kNoEffect) return;
      if (!restore_nodes()) return;
      previous = static_cast<int64_t>(*index);
    }
    judge_late_results(outcome);
  }

 private:
  Record& record() { return site_.recorder.record(); }
  Duration patience() const { return experiment_.scenario().expect.converge_within; }

  void report(const TrialOutcome& outcome) {
    if (outcome.state == State::kFailed) {
      Record failed = deployment_.snapshot();
      experiment_.fit_to_input(failed);
      order_.keep(outcome.trial, failed);
    }
    order_.board.report(order_.run, outcome);
  }

  /// A result that comes after a trial's verdict shows in the next one. The last trial has none after it.
  void judge_late_results(TrialOutcome& last) {
    site_.pause(site_.setup.settle + order_.profile.commit_period());
    if (site_.silence.last_result() == judged_result_) return;
    deployment_.read_back();
    last.reason = deployment_.judge(true).violation;
    last.state = State::kFailed;
    if (!last.reason.empty()) report(last);
  }

  void warm_up() {
    input_.set_speed(order_.speed);
    site_.pause(kWarmUp);
    TrialOutcome outcome;
    settle(Time{}, outcome);
    if (outcome.state != State::kPassed) abandon("before any fault, " + outcome.reason);
  }

  std::optional<size_t> claim_next() {
    if (deterministic_ && order_.board.is_paused()) return std::nullopt;  // waiting would keep a core busy
    while (order_.board.is_paused() && site_.now() <= Time{} + kLongestCampaign) site_.pause(kBoardPoll);
    if (site_.now() > Time{} + kLongestCampaign || input_.progress() > kLastShareOfInput) return std::nullopt;
    for (size_t index = 0; index < order_.trials.size(); ++index)
      if (const Trial& trial = order_.trials[index];
          !trial.fresh && !trial.alone && trial.shape == order_.trials[order_.first].shape && order_.board.claim(index))
        return index;
    return std::nullopt;
  }

  /// Of a fault, a process or a group.
  Time last_change(Time began) const {
    Time last = std::max(began, site_.activity().last_change());
    for (const faults::LedgerEntry& fault : injector_->ledger())
      last = std::max({last, fault.started ? fault.start : last, fault.ended ? fault.end : last});
    return last;
  }

  /// Takes one step, with the input at the rate that the trial needs now.
  void flow(const Trial& trial, Time began, Time deadline) {
    const faults::LedgerEntry& first = injector_->ledger().front();
    const Time fast_until = first.started ? first.start + kFastFlow : Time::never();
    const Time full_until = first.started ? last_change(began) + kFullFlow : Time::never();
    const auto [factor, until] = trial.fast && site_.now() < fast_until
                                     ? std::pair(order_.profile.high_rate() / order_.profile.usual_rate(), fast_until)
                                 : site_.now() < full_until ? std::pair(1.0, full_until)
                                                            : std::pair(kTrickle, Time::never());
    input_.set_speed(order_.speed * factor);
    site_.step(std::min(deadline, until));
  }

  bool are_workers_back(Time since) const {
    return !absent_worker(site_.activity(), {}, {since, site_.now()}).has_value();
  }

  /// Whether a fault that has not started will do so by the clock.
  bool is_scheduled(const faults::Trigger& trigger) const {
    const auto cause = std::ranges::find(injector_->ledger(), trigger.fault, &faults::LedgerEntry::id);
    return trigger.kind == faults::Trigger::Kind::kTime || (cause != injector_->ledger().end() && cause->started);
  }

  /// Until each fault has ended, or waits for a step that the steady application does not take.
  void inject(const Trial& trial, Time began) {
    for (Time deadline;; flow(trial, began, deadline)) {
      bool active = false;
      bool waiting = false;
      for (size_t i = 0; i < injector_->ledger().size(); ++i) {
        const faults::LedgerEntry& fault = injector_->ledger()[i];
        active |= fault.started && !fault.ended && !injector_->plan().faults[i].permanent;
        waiting |= !fault.started;
        active |= !fault.started && is_scheduled(injector_->plan().faults[i].trigger);
      }
      const Time changed = last_change(began);
      deadline = active ? Time::never() : changed + (are_workers_back(changed) ? trial.patience : patience());
      if ((!active && !waiting) || site_.now() >= deadline) return;
    }
  }

  /// Until the workers are back, and then until each partition has had new input.
  void recover(const Trial& trial, Time began, Time healed) {
    const auto takes_requests = [&] {
      return site_.setup.requests.empty() || (input_.requests().idle() && record().last_failed_request() == nullptr);
    };
    while (!(are_workers_back(healed) && takes_requests()) && site_.now() < healed + patience())
      flow(trial, began, healed + patience());
    const Time back = site_.now();
    std::set<TopicPartition> unfed;
    for (const InputEntry& each : record().input)
      if (each.offset >= 0 && each.sent >= Time{}) unfed.insert({each.topic, each.partition});
    input_.set_speed(order_.speed);
    const auto end = [&] { return back + (unfed.empty() ? kShortestTail : kFullFlow); };
    for (size_t fed = record().input.size(); site_.now() < end();) {
      site_.step(end());
      for (; fed < record().input.size() && record().input[fed].acknowledged != Time::never(); ++fed)
        unfed.erase({record().input[fed].topic, record().input[fed].partition});
    }
  }

  void attempt(const Trial& trial, TrialOutcome& outcome) {
    const Time began = site_.now();
    site_.annotate(kNoNode, "next: " + trial.description);
    shortcuts_.take_saved();
    real_waiting_ = trial.real_waiting;
    const Random random = Random(order_.run).child(outcome.trial);
    const faults::FaultPlan plan =
        faults::expand({shifted(trial.faults, began - Time{})}, site_.setup.roster, 0_s, random);
    first_entry_ = record().faults.ledger.size();
    injector_ = &injectors_.emplace_back(site_.cluster, plan, random, &site_.recorder.history(), site_.setup.roster);
    injector_->arm();
    inject(trial, began);
    injector_->heal();
    site_.cluster.forget(injector_);
    const Time healed = site_.now();
    recover(trial, began, healed);
    outcome.length = std::min(site_.now() - began, healed - began + order_.profile.absence()) + shortcuts_.take_saved();
    const bool ran_dry = input_.is_exhausted();
    settle(healed, outcome);
    outcome.orders = orders_in(record(), began);
    outcome.exits = exits_of(deployment_.snapshot());
    std::erase_if(outcome.exits, [&](const scenarios::ProcessExit& exit) { return exit.at < began; });
    if (outcome.state == State::kPassed) qualify(plan, ran_dry, outcome);
  }

  /// A pass counts only if the faults have hit, and input has followed them.
  void qualify(const faults::FaultPlan& plan, bool ran_dry, TrialOutcome& outcome) const {
    const std::optional<uint32_t> most_exits = experiment_.scenario().expect.exits;
    for (size_t i = 0; i < plan.faults.size(); ++i)
      if (const faults::LedgerEntry& fault = injector_->ledger()[i]; fault.touched == 0 && plan.faults[i].must_touch)
        std::tie(outcome.state, outcome.reason) =
            std::pair(State::kNoEffect, fault.started ? "it hit nothing" : fault.what);
    if (ran_dry) std::tie(outcome.state, outcome.ran_dry) = std::pair(State::kNotTried, true);
    if (most_exits && outcome.exits.size() > *most_exits)
      std::tie(outcome.state, outcome.reason) =
          std::pair(State::kFailed, "processes exited more often than `expect.exits`");
  }

  /// Stops the input, waits until the application has finished, and enters the verdict.
  void settle(Time healed, TrialOutcome& outcome) {
    input_.set_speed(0);
    record().ending.input_ended = site_.now();
    const FinishTerms terms{.healed = healed,
                            .input_stopped = site_.now(),
                            .converge_within = patience(),
                            .kafka_within = patience() * 3,  // a broker can take long to start on a busy machine
                            .missing_within = 0_s,           // the confirmation of a candidate waits longer
                            .interim = true,
                            .commit_period = order_.profile.commit_period()};
    const DataVerdict found = await_finish(deployment_, terms);
    judged_result_ = site_.silence.last_result();
    const std::optional<Obstacle> obstacle = final_obstacle(record(), site_.activity());
    outcome.stuck = obstacle.has_value();
    std::tie(outcome.state, outcome.reason) =
        obstacle && obstacle->of_kafka ? std::pair(State::kDoubtful, "Kafka was unavailable: " + obstacle->text)
        : obstacle                 ? std::pair(State::kFailed, "the application did not catch up: " + obstacle->text)
        : !found.violation.empty() ? std::pair(State::kFailed, found.violation)
        : !found.doubt.empty()     ? std::pair(State::kDoubtful, found.doubt)
                                   : std::pair(State::kPassed, std::string());
  }

  /// Brings back a broker that a trial has left down. False if its replicas do not catch up.
  bool restore_nodes() {
    const std::vector<NodeId> brokers = site_.setup.roster.nodes_of("broker");
    if (brokers.size() == 1) return true;
    for (const NodeId broker : brokers)
      if (site_.cluster.incarnation(broker) > 0) site_.cluster.start(broker);
    const Time deadline = site_.now() + patience();
    while (!deployment_.survey(static_cast<uint32_t>(brokers.size())).outage.empty() && site_.now() < deadline)
      site_.pause(1_s);
    return site_.now() < deadline;
  }

  const Experiment& experiment_;
  const CampaignOrder& order_;
  bool deterministic_;
  Deployment deployment_;
  Site& site_ = deployment_.site();
  InputFeeder& input_ = deployment_.input();
  Shortcuts shortcuts_{site_, order_.profile};
  std::deque<faults::Injector> injectors_;  // an earlier one's rules may still be named by frames in the relay
  faults::Injector* injector_ = nullptr;    // of the latest trial
  size_t first_entry_ = 0;                  // of its faults in the record's ledger
  bool real_waiting_ = false;
  Time judged_result_;  // the latest result that a verdict has covered
};

}  // namespace

void run_campaign(const Experiment& experiment, const RealOptions& options, const World& world,
                  const CampaignOrder& order) {
  Campaign(experiment, options, world, order).run();
}

}  // namespace wavetank::real
