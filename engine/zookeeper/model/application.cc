// An operation on a register is never retried. If its connection is lost, its outcome stays unknown in the history.
// The fault `resend` repeats only writes that expect a version, because a repeated plain write is just another write.
#include "engine/zookeeper/model/application.h"

#include <vector>

#include "engine/zookeeper/model/events.h"
#include "engine/zookeeper/model/session.h"

namespace wavetank::zookeeper {
namespace {

class Application final : public Actor {
 public:
  Application(std::string name, const Ensemble& ensemble, const ApplicationConfig& config, ClientHistory& history,
              engine::Resends& resends)
      : name_(std::move(name)),
        ensemble_(ensemble),
        config_(config),
        history_(history),
        duplicates_(resends),
        seen_(config.registers) {}

  void start(Env& env) override {
    env_ = &env;
    Session::Listener listener{[this](SessionState state) { changed(state); },
                               [this](const Watch& watch) { notified(watch); }};
    session_ =
        std::make_unique<Session>(env, ensemble_.servers, config_.session_timeout, kSessionTimer, std::move(listener));
    session_->shift_pings(ensemble_.timers);
    for (const Resource resource : {kLock, kLeadership}) {
      if (!(resource == kLock ? config_.lock : config_.election)) continue;
      const Contender::Options options{resource, config_.store, config_.work, config_.on_suspended,
                                       kContenderTimers + TimerId{resource}};
      contenders_[resource] = std::make_unique<Contender>(env, *session_, options);
    }
    if (config_.registers > 0) pause();
  }

  void receive(Address from, Message message) override {
    if (message.type == kTerminate) {
      for_contenders([](Contender& contender) { contender.stop(); });
      return session_->close();
    }
    if (session_->receive(from.node, message)) return;
    on_message<CounterReply>(
        message, [&](const CounterReply& reply) { contenders_.at(reply.request.resource)->replied(reply); });
  }

  void wake(TimerId timer) override {
    if (timer == kSessionTimer) return session_->wake();
    if (timer != kOperationTimer) return contenders_.at(timer - kContenderTimers)->wake();
    if (!session_->connected()) return pause();
    if (const std::optional<Write> duplicate = duplicates_.take(env_->now())) return send(*duplicate);
    const auto key = static_cast<uint32_t>(env_->random().below(config_.registers));
    const uint64_t choice = env_->random().below(4);
    if (choice < 2)
      read(key);
    else
      write(key, choice == 2);
  }

  void unreachable(NodeId peer, uint32_t /*incarnation*/) override { session_->connection_lost(peer); }
  void disconnected(NodeId peer) override { session_->connection_lost(peer); }

  std::string inspect() const override {
    return fmt::format("session {}, {}", session_->id(), session_->connected() ? "connected" : "not connected");
  }

 private:
  enum Timer : TimerId { kSessionTimer, kOperationTimer, kContenderTimers };
  struct Seen {
    int64_t version = 0;
    Operation::Value value;
  };
  struct Write {
    uint32_t key = 0;
    std::string value;
    std::optional<Seen> expected;
  };

  template <class Action>
  void for_contenders(Action action) {
    for (const std::unique_ptr<Contender>& contender : contenders_)
      if (contender) action(*contender);
  }

  void changed(SessionState state) {
    for_contenders([&](Contender& contender) { contender.changed(state); });
  }

  void notified(const Watch& watch) {
    for_contenders([&](Contender& contender) { contender.notified(watch); });
    for (uint32_t key = 0; key < config_.registers; ++key)
      if (watch.path == register_path(key)) env_->report(kWatchFired(key + 1, session_->id()));
  }

  void pause() {
    const uint64_t wait = env_->random().below(2 * static_cast<uint64_t>(config_.interval.ns));
    env_->arm(kOperationTimer, env_->now() + Duration{static_cast<int64_t>(wait)});
  }

  void read(uint32_t key) {
    const Time began = env_->now();
    const std::string path = register_path(key);
    std::optional<OperationId> operation;
    if (config_.sync_reads) {
      operation = history_.invoke(began, {.client = name_, .kind = Operation::kRead, .key = path});
      session_->call({.verb = Verb::kSync, .path = path}, nullptr);
    }
    session_->call({.verb = Verb::kGet, .path = path, .watch = true}, [=, this](const Answer& answer) {
      pause();
      if (answer.code != Code::kOk) return;
      seen_[key].version = answer.version;
      seen_[key].value.reset();
      if (!answer.data.empty()) seen_[key].value.emplace(answer.data.text());
      if (operation) history_.succeed(env_->now(), *operation, seen_[key].value);
      env_->report(kRegisterRead(key + 1, answer.version, session_->id(), (env_->now() - began).ns));
    });
  }

  /// All written values differ, so a write that expects a version is a compare-and-set on that version's value.
  void write(uint32_t key, bool versioned) {
    const Write write{key, std::to_string(history_.entries().size() + 1),
                      versioned ? std::optional(seen_[key]) : std::nullopt};
    if (versioned) duplicates_.offer(env_->now(), write);
    send(write);
  }

  void send(const Write& write) {
    const Time began = env_->now();
    const auto& [key, value, expected] = write;
    const Call call{Verb::kSet, register_path(key), Bytes::copy_of(value), expected ? expected->version : kAnyVersion};
    const OperationId operation =
        history_.invoke(began, {.client = name_,
                                .kind = expected ? Operation::kCompareAndSet : Operation::kWrite,
                                .key = call.path,
                                .value = value,
                                .expected = expected ? expected->value : std::nullopt});
    session_->call(call, [=, this](const Answer& answer) {
      pause();
      if (answer.code == Code::kBadVersion) history_.mismatch(env_->now(), operation);
      if (answer.code != Code::kOk) return;
      seen_[key] = {answer.version, value};
      history_.succeed(env_->now(), operation);
      env_->report(kRegisterWritten(key + 1, answer.version, session_->id(), (env_->now() - began).ns));
    });
  }

  std::string name_;
  const Ensemble& ensemble_;
  const ApplicationConfig& config_;
  ClientHistory& history_;
  engine::ResendQueue<Write> duplicates_;
  Env* env_ = nullptr;
  std::unique_ptr<Session> session_;
  std::array<std::unique_ptr<Contender>, kResources> contenders_;
  std::vector<Seen> seen_;  ///< by register
};

}  // namespace

std::string register_path(uint32_t key) { return fmt::format("/register-{}", key + 1); }

std::unique_ptr<Actor> make_application(std::string name, const Ensemble& ensemble, const ApplicationConfig& config,
                                        ClientHistory& history, engine::Resends& resends) {
  return std::make_unique<Application>(std::move(name), ensemble, config, history, resends);
}

}  // namespace wavetank::zookeeper
