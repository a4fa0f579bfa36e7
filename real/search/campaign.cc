// Input flows only while a trial needs it, and stops for each verdict, so that a later fault cannot hide a loss.
#include "real/search/campaign.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>

#include "faults/injector.h"
#include "faults/rolling_deploy.h"
#include "real/judge/account.h"
#include "real/judge/strict.h"
#include "real/run/deployment.h"
#include "real/search/shortcuts.h"

namespace wavetank::real {
namespace {

using State = scenarios::SearchedFault::State;

constexpr Duration kWarmUp = 1500_ms;
constexpr Duration kSettlePoll = 200_ms;
/// Input has its full rate for so long after each change, and otherwise trickles, so that no large backlog builds up.
constexpr Duration kFullFlow = 3_s;
constexpr double kTrickle = 0.15;
constexpr Duration kShortestTail = 500_ms;
/// The record grows, and with it the time of each verdict.
constexpr Duration kLongestCampaign = 180_s;
constexpr double kLastShareOfInput = 0.8;

struct Judgement {
  std::string violation = {};
  std::string doubt = {};
  uint64_t missing = 0;
};

class Campaign {
 public:
  Campaign(const Experiment& experiment, const RealOptions& options, const Sandbox& sandbox, const CampaignOrder& order)
      : experiment_(experiment), order_(order), deployment_(experiment, 1, options, sandbox) {
    site_.tasks.emplace_back([this] {
      if (injector_ != nullptr) deployment_.copy_ledger(injector_->ledger(), first_entry_);
      if (site_.input_began) shortcuts_.poll(!real_waiting_);
    });
  }

  void run() {
    deployment_.start();
    deployment_.topics().keep_records();
    deployment_.begin_input();
    site_.note_result = [this](const std::string&) { last_result_ = site_.now(); };
    if (!order_.trials[order_.first].fresh) warm_up();
    int64_t previous = -1;
    for (std::optional<size_t> index = order_.first; index; index = claim_next()) {
      TrialOutcome outcome{.trial = static_cast<uint32_t>(*index), .previous = previous};
      order_.board.report(order_.run, outcome);
      attempt(order_.trials[*index], outcome);
      if (outcome.state == State::kNotTried) return;
      if (outcome.state == State::kFailed) order_.keep(*index, judged_record());
      order_.board.report(order_.run, outcome);
      if (outcome.state == State::kFailed || outcome.state == State::kDoubtful || !restore_nodes()) return;
      previous = static_cast<int64_t>(*index);
    }
  }

 private:
  Record& record() { return site_.recorder.record(); }
  Duration patience() const { return experiment_.scenario().expect.converge_within; }

  void warm_up() {
    flow_until(site_.now() + kWarmUp, 1);
    TrialOutcome outcome;
    settle(Time{}, false, outcome);
    if (outcome.state != State::kPassed) abandon("before any fault, " + outcome.reason);
  }

  std::optional<size_t> claim_next() {
    while (order_.board.is_paused()) site_.pause(kSettlePoll);
    if (site_.now() > Time{} + kLongestCampaign || input_.progress() > kLastShareOfInput) return std::nullopt;
    for (size_t index = 0; index < order_.trials.size(); ++index)
      if (const Trial& trial = order_.trials[index];
          !trial.fresh && trial.shape == order_.trials[order_.first].shape && order_.board.claim(index))
        return index;
    return std::nullopt;
  }

  void flow_until(Time end, double factor) {
    input_.set_speed(order_.speed * factor);
    while (site_.now() < end) site_.step();
  }

  /// Of a fault, a process or a group.
  Time last_change(Time began) const {
    Time last = std::max(began, site_.activity().last_change());
    for (const faults::LedgerEntry& fault : injector_->ledger())
      last = std::max({last, fault.started ? fault.start : last, fault.ended ? fault.end : last});
    return last;
  }

  void flow(const Trial& trial, Time began) {
    const faults::LedgerEntry& first = injector_->ledger().front();
    const bool fast = trial.fast && (!first.started || site_.now() < first.start + 500_ms);
    const bool full = !first.started || site_.now() < last_change(began) + kFullFlow;
    flow_until(site_.now() + 20_ms, fast   ? order_.profile.high_rate() / order_.profile.usual_rate()
                                    : full ? 1
                                           : kTrickle);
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
    for (;; flow(trial, began)) {
      bool active = false;
      bool waiting = false;
      for (size_t i = 0; i < injector_->ledger().size(); ++i) {
        const faults::LedgerEntry& fault = injector_->ledger()[i];
        active |= fault.started && !fault.ended && !injector_->plan().faults[i].permanent;
        waiting |= !fault.started;
        active |= !fault.started && is_scheduled(injector_->plan().faults[i].trigger);
      }
      const Time changed = last_change(began);
      if (active) continue;
      if (!waiting || site_.now() > changed + (are_workers_back(changed) ? trial.patience : patience())) return;
    }
  }

  /// Until the workers are back, and then until each partition has had new input.
  void recover(const Trial& trial, Time began, Time healed) {
    while (!are_workers_back(healed) && site_.now() < healed + patience()) flow(trial, began);
    const Time back = site_.now();
    std::set<TopicPartition> unfed;
    for (const InputEntry& each : record().input)
      if (each.partition >= 0) unfed.insert({each.topic, each.partition});
    for (size_t fed = record().input.size(); site_.now() < back + (unfed.empty() ? kShortestTail : kFullFlow);) {
      flow_until(site_.now() + 20_ms, 1);
      for (; fed < record().input.size() && record().input[fed].partition >= 0; ++fed)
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
    const Time healed = record().ending.healed = site_.now();
    recover(trial, began, healed);
    outcome.length = std::min(site_.now() - began, healed - began + order_.profile.absence()) + shortcuts_.take_saved();
    const bool ran_dry = input_.is_exhausted();
    settle(healed, trial.shape.brokers > 1, outcome);
    outcome.orders = orders_in(record(), began);
    outcome.exits = exits_of({.header = record().header, .events = record().events, .logs = site_.logs()});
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
    if (ran_dry)
      std::tie(outcome.state, outcome.reason) =
          std::pair(outcome.previous >= 0 ? State::kNotTried : State::kDoubtful,
                    "the input ended before the application had recovered; send more records");
    if (most_exits && outcome.exits.size() > *most_exits)
      std::tie(outcome.state, outcome.reason) =
          std::pair(State::kFailed, "processes exited more often than `expect.exits`");
  }

  /// Stops the input, and waits until the output is complete, or until nothing can complete it any more.
  void settle(Time healed, bool read_again, TrialOutcome& outcome) {
    input_.set_speed(0);
    const Time stopped = record().ending.input_ended = site_.now();
    const Duration commit_wait = order_.profile.commit_period() * 5 / 4 + 1_s;
    Time progressed = healed;
    Time judged = Time{INT64_MIN};
    // A survey costs the brokers several requests, so a long wait has fewer.
    for (int64_t furthest = 0;; site_.pause(std::clamp((site_.now() - stopped) / 3, kSettlePoll, 2_s))) {
      const Survey& survey = deployment_.survey(site_.setup.kafka.min_in_sync);
      if (const int64_t progress = deployment_.progress(); progress > furthest)
        progressed = std::exchange(furthest, progress) == 0 ? progressed : survey.at;
      const std::optional<Obstacle> obstacle = obstacle_to_end(site_.activity(), survey, healed);
      // A broker can take long to start on a busy machine.
      const Duration limit = patience() * (obstacle && obstacle->of_kafka ? 3 : 1);
      const bool overdue = survey.at > std::max(progressed + limit, stopped + commit_wait);
      const bool ripe = !obstacle || (obstacle->only_commits && commits_since(healed, obstacle->node) &&
                                      survey.at > std::max(stopped, progressed) + commit_wait);
      if (!ripe && !overdue) continue;
      const Time quiet = std::max({stopped, last_result_, site_.activity().last_change()});
      const bool final = overdue || (!obstacle && survey.at > quiet + wait_for_missing(survey));
      if (judged > quiet && !final) continue;
      judged = survey.at;
      if (const Judgement found = judge(read_again || final); final || (found.missing == 0 && found.violation.empty()))
        return conclude(found, ripe && found.missing == 0 ? std::nullopt : obstacle, outcome);
    }
  }

  /// A process that still commits has only missed its last commit, which the next input makes up for.
  bool commits_since(Time since, NodeId node) {
    const std::vector<Exchange>& all = record().exchanges;
    return std::any_of(std::ranges::lower_bound(all, since, {}, &Exchange::at), all.end(), [&](const Exchange& each) {
      return each.client == node && each.reply && each.api.ends_with("OffsetCommit") && each.any_error() == 0;
    });
  }

  /// Without committed offsets, nothing shows that missing output will not come.
  Duration wait_for_missing(const Survey& survey) const {
    return survey.offsets.empty() ? patience() : site_.setup.settle + order_.profile.commit_period();
  }

  void conclude(const Judgement& found, const std::optional<Obstacle>& obstacle, TrialOutcome& outcome) {
    record().ending.caught_up = obstacle ? Time::never() : site_.now();
    outcome.stuck = obstacle.has_value();
    std::tie(outcome.state, outcome.reason) =
        obstacle && obstacle->of_kafka ? std::pair(State::kDoubtful, "Kafka was unavailable: " + obstacle->text)
        : obstacle                 ? std::pair(State::kFailed, "the application did not catch up: " + obstacle->text)
        : !found.violation.empty() ? std::pair(State::kFailed, found.violation)
        : !found.doubt.empty()     ? std::pair(State::kDoubtful, found.doubt)
                                   : std::pair(State::kPassed, std::string());
  }

  Record judged_record() {
    Record copy = deployment_.snapshot();
    experiment_.fit_to_input(copy);
    return copy;
  }

  Judgement judge(bool read_again) {
    deployment_.read_back(!read_again);
    return site_.await([this, observed = std::make_shared<Record>(judged_record())] {
      scenarios::RunResult run;
      const Result<OutputJudgement> output = experiment_.judge_output(*observed, true, run);
      if (!output) return Judgement{.doubt = output.error().message};
      judge_strictly(experiment_.scenario(), Calls(*observed), *output, run);
      Judgement found{.missing = output->missing};
      for (const Finding& finding : run.findings) {
        if (finding.verdict == Verdict::kViolated && found.violation.empty())
          found.violation = finding.invariant + ": " + finding.summary;
        if (finding.verdict == Verdict::kWaived && !finding.waivers.empty()) found.doubt = finding.waivers.front();
      }
      return found;
    });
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
  Deployment deployment_;
  Site& site_ = deployment_.site();
  InputFeeder& input_ = deployment_.input();
  Shortcuts shortcuts_{site_, order_.profile};
  std::deque<faults::Injector> injectors_;  // an earlier one's rules may still be named by frames in the relay
  faults::Injector* injector_ = nullptr;    // of the latest trial
  size_t first_entry_ = 0;                  // of its faults in the record's ledger
  bool real_waiting_ = false;
  Time last_result_;
};

}  // namespace

void run_campaign(const Experiment& experiment, const RealOptions& options, const Sandbox& sandbox,
                  const CampaignOrder& order) {
  static Campaign* const campaign =
      new Campaign(experiment, options, sandbox, order);  // as a Deployment, it is never destroyed
  campaign->run();
}

}  // namespace wavetank::real
