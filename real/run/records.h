// The input of a real run as JSON, and when each result of it was due, written and visible.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "real/judge/timing.h"
#include "real/kafka/clients.h"
#include "systems/pipeline/run/deployment.h"

namespace wavetank::real {

/// The records of the simulation with this seed, without weights, in the order of their arrival.
class JsonInput {
 public:
  /// Generated event times are moved by whole hours to just before `unix_ms`, so that Kafka's retention keeps them.
  JsonInput(scenarios::Scenario scenario, uint64_t seed, int64_t unix_ms);

  /// The inputs first.
  const Topics& topics() const { return topics_; }
  Duration duration() const { return inputs_.end() - Time{}; }
  uint64_t sent() const { return arrivals_.size(); }
  /// Time::never() after the last record.
  Time next_arrival() const { return waiting_.empty() ? Time::never() : std::get<Time>(*waiting_.begin()); }
  InputRecord peek() const;
  void advance();

  /// Time::never() for an id that was not sent, or an event time that the input has not reached.
  Time arrival_of(uint64_t id) const { return id - 1 < arrivals_.size() ? arrivals_[id - 1] : Time::never(); }
  Time reached(int64_t event_time_ms) const;

 private:
  int64_t unix_ms_of(size_t source, int64_t time_ns) const;

  scenarios::Scenario scenario_;
  Topics topics_;
  pipeline::Inputs inputs_;
  std::vector<bool> by_key_;  // by source
  std::string id_field_;
  int64_t shift_ms_;
  std::set<std::tuple<Time, uint32_t, uint32_t, uint64_t>> waiting_;  // arrival, source, partition, index
  std::vector<Time> arrivals_;                                        // by id, from 1
  std::vector<std::pair<int64_t, Time>> event_times_;                 // each new maximum
};

class OutputTimes {
 public:
  /// `input` must outlive it.
  OutputTimes(const JsonInput& input, const std::string& id_field);

  /// A result is due with its id, or else at its `window_end` or `time`. Others, and repetitions, are left out.
  void add(const std::string& sink, std::string_view value, Time written, Time seen);
  const SinkTimes& by_sink() const { return by_sink_; }

 private:
  const JsonInput& input_;
  std::string id_pointer_;
  SinkTimes by_sink_;
  std::map<std::string, std::vector<bool>> seen_ids_;
};

}  // namespace wavetank::real
