// Timing as in py-amqp: three ticks per heartbeat interval, and failure after two intervals of silence.
#include "engine/celery/connection.h"

#include "engine/celery/events.h"

namespace wavetank::celery {
namespace {

constexpr Duration kConnectTimeout = 4_s;  // broker_connection_timeout

}  // namespace

Connection::Connection(Env& env, const Config& config, TimerId timer)
    : env_(env),
      heartbeat_(config.celery.heartbeat),
      brokers_(config.cluster.brokers),
      timer_(timer),
      broker_(env.self().node % brokers_) {}

void Connection::connect() {
  id_ = make_id(env_.self().node, env_.incarnation(), ++attempts_ << 3 | timer_);
  state_ = State::kConnecting;
  sent_ = received_ = 0;
  send({Frame::kOpen});
  env_.arm(timer_, env_.now() + kConnectTimeout);
}

void Connection::close(Reason reason) {
  if (!closed()) send({Frame::kClose, reason});
  state_ = State::kClosed;
  env_.disarm(timer_);
}

void Connection::send(Frame frame) {
  frame.connection = id_;
  frame.sequence = sent_++;
  last_sent_ = env_.now();
  env_.send({broker_}, message_of(frame), Delivery::kStream);
}

Connection::News Connection::receive(const Frame& frame) {
  if (closed() || frame.connection != id_) return News::kNone;
  if (frame.kind == Frame::kClose) return fail(frame.reason);
  if (frame.sequence != received_++) return fail(Reason::kConnectionLost);
  last_received_ = env_.now();
  if (frame.kind != Frame::kOpened) return frame.kind == Frame::kHeartbeat ? News::kNone : News::kFrame;
  state_ = State::kOpen;
  env_.arm(timer_, env_.now() + heartbeat_ / 3);
  env_.report(event_of(kConnectionOpened, id_, broker_));
  return News::kOpened;
}

Connection::News Connection::wake() {
  if (!open() || env_.now() > last_received_ + heartbeat_ * 2) return fail(Reason::kHeartbeatTimeout);
  if (env_.now() >= last_sent_ + heartbeat_ / 3) send({Frame::kHeartbeat});
  env_.arm(timer_, env_.now() + heartbeat_ / 3);
  return News::kNone;
}

Connection::News Connection::reset(NodeId peer) {
  return closed() || peer != broker_ ? News::kNone : fail(Reason::kConnectionLost);
}

Connection::News Connection::fail(Reason reason) {
  const bool was_open = open();
  // Only a timeout leaves a socket to close. Writing to a dead one would provoke a reset of the next attempt.
  if (reason == Reason::kHeartbeatTimeout) send({Frame::kClose, reason});
  state_ = State::kClosed;
  env_.disarm(timer_);
  reason_ = reason;
  broker_ = (broker_ + 1) % brokers_;
  if (was_open) env_.report(event_of(kConnectionLost, id_, reason));
  return was_open ? News::kLost : News::kRefused;
}

}  // namespace wavetank::celery
