// Account: where the path of a damaged input left the usual one. It rests on no pattern, and on no protocol's names.
//
// An account states only what the record proves. The steps at an unparsed service are inferred, so it calls a write
// "sent it to", and an acknowledgement "a message that may be its acknowledgement".
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "real/cause/paths.h"
#include "real/cause/usual_path.h"
#include "real/progress/obstacles.h"

namespace wavetank::real {

/// The departures from the usual path that have the same remedy at any service.
enum class Departure : uint8_t {
  kOther,
  kConsumerEnded,             ///< between a service's delivery and the result, and the input never came again
  kUnconfirmedWrite,          ///< a caller got its reply before a service had answered the write
  kRedelivered,               ///< by a service, and its result was written again
  kResent,                    ///< to a service, after a write that got no reply
  kServiceLostPower,          ///< and with it a write that it had answered
  kServiceForgot,             ///< a write that it had answered, in a restart or a failover
  kNotDeliveredAfterRestart,  ///< of a service, which may or may not have kept the write
};

struct Account {
  std::string title = {};
  std::string text = {};  ///< one or two sentences; "": the record does not show the input's path
  std::vector<scenarios::DiagramStep> steps = {};
  Departure departure = Departure::kOther;
  std::string node = {};  ///< these three as in scenarios::FailureCause
  std::string moment = {};
  std::string service = {};
};

class Accounts {
 public:
  /// `results` may include those in the topics between programs. `record` must outlive it.
  Accounts(const Record& record, const std::vector<TracedResult>& results, const std::vector<DamagedResult>& damaged);

  /// `carriers` are the writes that are known to have carried the result or its copies.
  Account of(const DamagedResult& result, std::span<const Carrier> carriers) const;
  Account of(const ResultPair& reordered) const;
  Account of(const Obstacle& obstacle) const;

  const Paths& paths() const { return paths_; }
  const UsualPath& usual_path(size_t input) const { return usual_.at(paths_.record().input[input].topic); }
  /// When a lost result was in its output before it disappeared; Time::never() if it never was.
  Time seen_before_loss(const DamagedResult& lost) const;

 private:
  Paths paths_;
  std::map<std::string, UsualPath> usual_;                              // by the name of the input
  std::map<std::pair<std::string_view, std::string_view>, Time> gone_;  // by output and value
};

}  // namespace wavetank::real
