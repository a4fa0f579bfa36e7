// EndWatch: learns that a partition has been sealed, without reading through it.
#pragma once

#include "engine/log/reader.h"

namespace wavetank::engine {

/// A pure core, for a source task that has no partition of its own and must still end with the input. Once a second it
/// fetches at the last end offset that it knows.
class EndWatch {
 public:
  EndWatch(PartitionId partition, const RequestConfig& request)
      : options_{.partition = partition, .max_bytes = 0, .max_wait = 0_s, .request = request}, reader_(options_) {}

  std::optional<Message> poll(Time now, Random& random) {
    if (ended_ || now < resume_at_) return std::nullopt;
    asked_at_ = now;
    std::optional<Message> fetch = reader_.poll(now, random);
    if (reader_.failure()) ask_again(reader_.first_left());
    return fetch;
  }
  Time next_wake() const { return ended_ ? Time::never() : std::max(resume_at_, reader_.next_wake()); }

  /// True if the message answered its fetch.
  bool receive(const Message& message) {
    const std::optional<Fetched> fetched = reader_.receive(message);
    if (!fetched) return false;
    ended_ = fetched->reply.sealed;
    reader_.seek(fetched->reply.end_offset);
    resume_at_ = asked_at_ + 1_s;
    return true;
  }

  const PartitionId& partition() const { return options_.partition; }
  bool ended() const { return ended_; }

 private:
  void ask_again(uint64_t offset) {
    reader_ = PartitionReader(options_);
    reader_.seek(offset);
  }

  ReaderOptions options_;
  PartitionReader reader_;
  Time asked_at_;
  Time resume_at_;
  bool ended_ = false;
};

}  // namespace wavetank::engine
