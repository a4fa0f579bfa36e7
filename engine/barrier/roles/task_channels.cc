// A task's ends of channels: frames and acknowledgements, each a message of its own or in bundles through its worker.
#include <algorithm>
#include <utility>

#include "engine/barrier/roles/task.h"
#include "engine/events/events.h"

namespace wavetank::engine::barrier {

Address Task::peer_of(uint32_t channel) const {
  return peers_.at(peer_index_.find(peers_, channel, &PeerAddress::channel)).address;
}

/// False: it is another attempt's.
bool Task::take_frame(Address from, const Frame& frame, Bytes records, Time now) {
  if (frame.attempt != deployment_.attempt) return false;
  if (!inputs_.receive(from, frame, std::move(records), now))
    report(events::FrameDiscarded{number(), frame.channel, static_cast<int64_t>(frame.sequence)});
  return true;
}

/// False: they only say that all is well, as most do, and nobody has waited for that.
bool Task::acknowledgements_matter() {
  stirred_ |= was_blocked_ || outputs_.ready();
  if (stirred_) return true;
  others_wake_ = std::min(others_wake_, outputs_.next_wake());
  arm_poll();
  return false;
}

/// False: nothing in it makes work.
bool Task::take_bundle(const Bundle& bundle, const Bytes& body) {
  const auto acks = all_in<RoutedAck>(bundle.acks);
  const auto watermarks = all_in<RoutedWatermark>(bundle.watermarks);
  const auto frames = all_in<RoutedFrame>(bundle.frames);
  for (const RoutedWatermark& each : watermarks) inputs_.prefetch(each.watermark);
  for (const RoutedFrame& each : frames) inputs_.prefetch(each.frame);
  outputs_.prefetch(acks);
  // Each frame and acknowledgement is as much work as a message of its own.
  env_->spend(config_.costs.per_message * (std::ssize(frames) + std::ssize(acks)));
  const Time now = env_->now();
  for (const RoutedAck& each : acks)
    if (each.ack.attempt == deployment_.attempt) outputs_.acknowledged(each.ack, now);
  bool work = !acks.empty() && acknowledgements_matter();
  for (const RoutedWatermark& each : watermarks)
    work |= each.watermark.attempt == deployment_.attempt && inputs_.receive(each.watermark);
  for_each_frame(bundle, body, [&](const RoutedFrame& each, Bytes records) {
    work |= take_frame(each.from, each.frame, std::move(records), now);
  });
  return work;
}

/// Those in channel_out_. What is bundled leaves with the acknowledgements. Repetitions and their answers travel
/// alone: together they would be the same bundle again, which a path may have lost for its size.
void Task::send_frames() {
  const Address self = env_->self();
  for (OutgoingFrame& out : channel_out_) {
    const Address to = peer_of(out.frame.channel);
    if (outputs_.shared() && !out.repeated)
      bundler_.add({self, to, out.frame}, out.records.span());
    else
      env_->send(to, make_message(out.frame, std::move(out.records)));
  }
  channel_out_.clear();
  for (const LooseWatermark& loose : outputs_.loose_watermarks())
    bundler_.add(RoutedWatermark{peer_of(loose.channel), loose});
}

void Task::send_acknowledgements(Time now) {
  inputs_.acknowledge(now, acknowledgements_);
  if (acknowledgements_.empty() && bundler_.empty()) return;
  const Address self = env_->self();
  for (const auto& [to, ack, asked] : acknowledgements_) {
    if (inputs_.shared() && !asked)
      bundler_.add(RoutedAck{self, to, ack});
    else
      env_->send(to, make_message(ack));
  }
  acknowledgements_.clear();
  if (!bundler_.empty()) env_->send({self.node, kRoleActor}, bundler_.take(config_.weight.record));
}

/// Nothing has come yet of the frames that were taken: only their senders are told.
void Task::acknowledge_frames() {
  send_acknowledgements(env_->now());
  arm_poll();
}

}  // namespace wavetank::engine::barrier
