// A walk through the store's names.
#include "engine/flink/model/store/sweep.h"

#include <algorithm>

namespace wavetank::engine::flink {
namespace {

/// A message must hold them, and the store's disk does them all at once.
constexpr size_t kNamesPerDelete = 100;
/// What a disk has refused to delete so often is left to the next sweep: it must not keep all else from going.
constexpr uint32_t kMostRefusals = 3;

}  // namespace

void Sweep::begin() {
  again_ = active_;
  active_ = true;
  attempts_.hurry();  // what was doomed by a new checkpoint shows that the store is there
}

std::optional<Message> Sweep::poll(Time now, Random& random) {
  if (!active_) return std::nullopt;
  // The store may stay away for long; what is doomed waits for it.
  if (attempts_.expired(now)) attempts_.restart();
  attempts_.settle(now, random);
  if (!attempts_.due(now)) return std::nullopt;
  if (request_ == 0) request_ = random.next() | 1;
  attempts_.sent(now, random);
  if (doomed_.empty()) return make_message(ListRequest{request_, std::string(kCheckpointObjects), after_});
  const size_t page = std::min(doomed_.size(), kNamesPerDelete);
  return make_message(DeleteRequest{request_, {doomed_.end() - static_cast<std::ptrdiff_t>(page), doomed_.end()}});
}

bool Sweep::receive(const Message& message) {
  if (message.type == type_of<ListReply>) {
    const auto reply = decode<ListReply>(message.head);
    if (!reply || reply->request != request_) return true;
    if (reply->status != StoreStatus::kOk) return attempts_.refused(), true;
    listed(*reply);
  } else if (message.type == type_of<DeleteReply>) {
    const auto reply = decode<DeleteReply>(message.head);
    if (!reply || reply->request != request_) return true;
    const bool left = reply->status == StoreStatus::kDiskTrouble && attempts_.count() >= kMostRefusals;
    if (reply->status != StoreStatus::kOk && !left) return attempts_.refused(), true;
    doomed_.resize(doomed_.size() - std::min(doomed_.size(), kNamesPerDelete));
  } else {
    return false;
  }
  next();
  return true;
}

void Sweep::listed(const ListReply& reply) {
  for (const std::string& name : reply.names)
    if (catalogue_.doomed(name)) doomed_.push_back(name);
  more_ = reply.more && !reply.names.empty();
  if (more_) after_ = reply.names.back();
  // The partial files of an aborted checkpoint would take the space that the next one needs.
  if (reply.unfinished.value)
    for (const std::string& name : *reply.unfinished.value)
      if (catalogue_.doomed(name)) doomed_.push_back(name);
}

/// The last question is answered: what is left to ask?
void Sweep::next() {
  request_ = 0;
  attempts_.restart(true);  // repetitions have the same number, and are small: no reason to wait longer
  if (!doomed_.empty() || more_) return;
  after_.clear();
  active_ = again_;
  again_ = false;
}

}  // namespace wavetank::engine::flink
