// Invariant: something that must stay true, judged by folding a run's events and then its evidence.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <span>
#include <string_view>
#include <vector>

#include "faults/finding.h"
#include "faults/history.h"
#include "systems/barrier/evidence/evidence.h"
#include "wavetank/event.h"
#include "wavetank/invariant.h"

namespace wavetank::barrier {

/// A fold, the same live or over a stored history. One file each under systems/barrier/invariants/.
class Invariant {
 public:
  virtual ~Invariant() = default;
  /// Once, before the first event: whoever judges each event as it comes need not keep them. `evidence` outlives this.
  virtual void begin(const Evidence& /*evidence*/) {}
  virtual void observe(const Event& /*event*/) {}
  /// The same evidence. Fills in verdict, summary, witnesses and violations; name and sentence are the registry's.
  virtual faults::Finding finish(const Evidence& evidence) = 0;
  /// The reasons given to waive(), with their counts.
  const std::map<pipeline::WaiverReason, uint64_t>& waived() const { return waived_; }

 protected:
  /// Reports that `count` cases are not checked, or with 0 that a part of the check is off for the whole run. The
  /// invariant's registry entry must list `reason`.
  void waive(pipeline::WaiverReason reason, uint64_t count = 0) { waived_[reason] += count; }
  /// As wavetank::require(), and counts a wait that cannot be judged as waived for WaiverReason::kUnavailable.
  Timeliness require(Interval what, Duration within, const Uptime& needs, Time end);

 private:
  std::map<pipeline::WaiverReason, uint64_t> waived_;
};

/// One entry of the registry: an invariant, and what `wavetank explain` says of it, in whole sentences.
struct InvariantKind {
  std::string_view name;                    ///< "exactly-once"
  std::string_view sentence;                ///< what must be true, in English
  std::string_view checks;                  ///< what is compared with what
  std::string_view witness;                 ///< what a witness of its violation names
  std::string_view causes;                  ///< what usually breaks it
  std::span<const std::string_view> needs;  ///< the services that must be available for its clock to run
  std::vector<pipeline::Waiver> waivers;    ///< every circumstance that switches it off, wholly or in part
  std::unique_ptr<Invariant> (*make)();
};

std::span<const InvariantKind> invariant_kinds();
const InvariantKind* find_invariant(std::string_view name);

/// Every invariant of the registry over one run, in the registry's order.
std::vector<faults::Finding> judge(const faults::History& history, const Evidence& evidence);
/// One of them.
faults::Finding judge(const InvariantKind& kind, const faults::History& history, const Evidence& evidence);

/// What an invariant that has been folded elsewhere (live) has to say, under its registry's name.
faults::Finding named(const InvariantKind& kind, Invariant& invariant, const Evidence& evidence);

/// Applies `reason` to each of `findings` whose invariant lists it.
void waive_all(pipeline::WaiverReason reason, std::span<faults::Finding> findings);

/// "1 checkpoint", "3 checkpoints".
std::string quantity(uint64_t count, std::string_view noun);

/// Gathers violations: counts all, keeps the first few words.
class Violations {
 public:
  void add(std::string witness) {
    if (count_++ < kKept) witnesses_.push_back(std::move(witness));
  }
  uint64_t count() const { return count_; }
  /// The finding: not exercised unless `exercised` or something was violated.
  faults::Finding finding(bool exercised, std::string summary) const;
  static constexpr size_t kKept = 10;

 private:
  uint64_t count_ = 0;
  std::vector<std::string> witnesses_;
};

}  // namespace wavetank::barrier
