// RareState: a state that `explore` should reach. The search continues from it, and reports it if no run gets there.
#pragma once

#include <string_view>
#include <vector>

namespace wavetank {

/// A run reaches the state where its code calls mark(), or where its events match `on`. Strings are not copied; use
/// literals. An event is written as its name, optionally followed by a space and a phase.
///
///     const RareState kSplitVote{.name = "split-vote", .sentence = "An election ends without a majority."};
///     if (votes < majority) mark(kSplitVote);  // in an actor
///
///     RareState{.name = "vote-during-restore", .on = {"vote.cast"}, .after = {"restore.begun"},
///               .until = {"restore.done"}, .per = "node"}
struct RareState {
  std::string_view name;  ///< lower case with hyphens
  std::string_view sentence = {};
  std::vector<std::string_view> on = {};     ///< any of these events reaches the state
  std::vector<std::string_view> after = {};  ///< if not empty: only after one of these,
  std::vector<std::string_view> until = {};  ///< and before the next of these
  /// The name of a value that the events must share, or "node". An event without that value matches all.
  std::string_view per = {};
};

/// A System derives from this class too, to declare its rare states.
class RareStates {
 public:
  virtual ~RareStates() = default;
  /// The same for all settings. Naming an event or phase that is not in the vocabulary aborts the run.
  virtual std::vector<RareState> rare_states() const = 0;
};

/// Notes that the running simulation is in `state`; does nothing outside a simulation. It is no event, and changes
/// neither the run nor its digest. A state that the system does not declare guides the search, but is not reported.
void mark(const RareState& state);

}  // namespace wavetank
